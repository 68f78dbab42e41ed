// SPDX-License-Identifier: Apache-2.0
// The reader's open tasks on the page behind their link. A pure function, for any thread.
#ifndef WF_REPLIES_LINK_TASKS_H
#define WF_REPLIES_LINK_TASKS_H

#include "inbound/replies/link_page.h"

// Appends nothing if there are none. Each title takes at most max bytes.
void wf_link_put_tasks(struct wf_buf *out, const struct wf_link_view *v, size_t max);

#endif
