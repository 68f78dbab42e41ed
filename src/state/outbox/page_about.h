// SPDX-License-Identifier: Apache-2.0
// Names a page in the stored sentences of the notification log. Old logs replay to the same digest, so these
// words never change.
#ifndef WF_STATE_PAGING_DELIVERY_PAGE_ABOUT_H
#define WF_STATE_PAGING_DELIVERY_PAGE_ABOUT_H

#include "state/core/machine.h"

// Returns "ALT-4 and 2 more", "A report", or the like.
const char *wf_page_about(struct wf_arena *a, const Wf__Page *p);

#endif
