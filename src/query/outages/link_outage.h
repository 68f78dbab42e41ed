// SPDX-License-Identifier: Apache-2.0
// Reads what a personal link shows of the outage around its alert.
#ifndef WF_STATE_READS_LINK_OUTAGE_H
#define WF_STATE_READS_LINK_OUTAGE_H

#include "domain/pager/briefing.h"
#include "state/core/machine.h"

struct wf_link_outage wf_link_outage_of(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m);

#endif
