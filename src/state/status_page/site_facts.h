// SPDX-License-Identifier: Apache-2.0
// Reads what the status page shows, as part of a larger query.
#ifndef WF_STATE_SITE_SITE_FACTS_H
#define WF_STATE_SITE_SITE_FACTS_H

#include "domain/pager/bulletin.h"
#include "state/state.h"

// Like wf_state_site(), but keeps what is in the reader's arena.
void wf_site_facts_read(struct wf_state_reader *r, struct wf_site_facts *out);

#endif
