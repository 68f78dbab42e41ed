// SPDX-License-Identifier: Apache-2.0
// Whom an open alert would page next: for "Escalates to …" and the buttons "Escalate to …".
#ifndef WF_STATE_PAGING_FORECAST_NEXT_STEP_H
#define WF_STATE_PAGING_FORECAST_NEXT_STEP_H

#include "state/core/actors.h"

struct wf_next_step {
    struct wf_chosen paged;
    struct wf_chosen skipped; // their turn comes first, but they cannot be paged
};

// For an escalation at that time (0: the state's time), by the user or, with NULL, because the step's wait is over.
// Changes nothing. Both lists are empty for a responder request.
struct wf_next_step wf_forecast_next_step(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m,
                                          const char *user, wf_unix_ms at);

#endif
