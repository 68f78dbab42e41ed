// SPDX-License-Identifier: Apache-2.0
// The silences and maintenance that a restore brings back. Somebody may have ended them after the backup, and only a
// person can know.
#ifndef WF_QUERY_RESTORED_SUPPRESSIONS_H
#define WF_QUERY_RESTORED_SUPPRESSIONS_H

#include "base/arena.h"
#include "state/state.h"

struct wf_suppression {
    const char *text; // "maintenance db: service web, until 2027-01-04 17:18 UTC"
    bool unbroken;    // it has suppressed alerts ever since the restore
    struct wf_suppression *next;
};

// Lists those that are not over at `now`, and were last changed before restored_at. In the arena.
int wf_state_restored_suppressions(struct wf_state_reader *r, struct wf_arena *a,
                                   wf_unix_ms restored_at, wf_unix_ms now,
                                   struct wf_suppression **first, struct wf_err *err);

// Returns when the cluster was last restored, or its quorum recovered by force; 0: never.
wf_unix_ms wf_state_restored_at(struct wf_state_reader *r);

#endif
