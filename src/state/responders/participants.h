// SPDX-License-Identifier: Apache-2.0
// Who takes part in an incident: the one list behind its screens and the notice of its end.
//
// Whoever has an open request to join that they have not accepted is asked, even if they have worked before. Working in the
// incident answers such a request (state/responders/joining.h). The people of a duplicate also belong to the incident that
// was kept.
#ifndef WF_STATE_RESPONDERS_PARTICIPANTS_H
#define WF_STATE_RESPONDERS_PARTICIPANTS_H

#include "state/core/machine.h"

struct wf_participants {
    Wf__Participant **all; // in the arena, by user name
    size_t n;
    unsigned alerts_read;
};

// Before schema 10, tasks and takeovers do not count.
struct wf_participants wf_participants_of(struct wf_db *db, struct wf_arena *a,
                                          const Wf__Incident *inc);

#endif
