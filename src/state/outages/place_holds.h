// SPDX-License-Identifier: Apache-2.0
// An incident's hold of a place (docs/spec/outages.md). Requires schema 10.
//
// A hold is a cause without an alert: it has a row in `causes` until it has ended and no alert waits for it, and its
// alerts are symptoms. The table `place_holds` keeps its matchers and its history. The cause's timer follows the
// commander's activity, the incident's end or merge, and the credential of whoever began the hold.
#ifndef WF_STATE_PLACE_HOLDS_H
#define WF_STATE_PLACE_HOLDS_H

#include "state/outages/causes.h"

enum {
    WF_PLACE_HOLDS_MAX = 10,   // of one incident at a time
    WF_PLACE_HOLDS_READ = 50,  // of all incidents; further holds hold nothing
    WF_PLACE_HOLDS_SHOWN = 20, // including those that have ended
    WF_PLACE_RECOVERED_MS = 10 * 60 * 1000,
};

struct wf_place_hold {
    int64_t cause;
    Wf__PlaceHold *m;
    struct wf_named_cause naming;
};

// False if there is no such hold.
bool wf_place_hold_read(struct wf_db *db, struct wf_arena *a, int64_t cause,
                        struct wf_place_hold *out);
// Lists the numbers of an incident's holds as causes, the newest first, and returns how many it has written. With
// `current`, only those that hold alerts now or may do so again. Before schema 10 there are none.
size_t wf_place_holds_of(struct wf_db *db, uint64_t incident, bool current, int64_t *out,
                         size_t max);
// Returns when the hold's alerts page. It includes what its incident has just done, which the hold's timer has yet to store.
wf_unix_ms wf_place_hold_until(struct wf_db *db, struct wf_arena *a, const struct wf_cause *cause);

// True if the hold's matchers fit the alert.
bool wf_place_hold_matches(struct wf_case *c, const Wf__PlaceHold *hold);
// Returns why a matching alert does not wait, in words that follow its ID; or NULL if it may wait.
const char *wf_place_hold_fault(struct wf_case *c, const struct wf_place_hold *hold);
// True if an alert that opened at that time came after the recovery of its service, or of most services.
bool wf_place_has_recovered_for(struct wf_case *c, const struct wf_cause *cause, wf_unix_ms opened);

struct wf_place_recovery {
    unsigned services; // that have had waiting alerts
    unsigned
        recovered; // those that have been recovered for ten minutes; counted in full only if `most` is set
    bool most; // four fifths
};
struct wf_place_recovery wf_place_recovery_at(struct wf_db *db, struct wf_arena *a, int64_t cause,
                                              wf_unix_ms at);
// Call it when an alert is resolved, after its rows in `symptoms` were ended.
void wf_place_holds_note_resolved(struct wf_op *op, const struct wf_alert *a);

// Stores a new hold, whose id it sets, and has the next ticks look at all alerts.
void wf_place_hold_begin(struct wf_op *op, const Wf__Actor *by, struct wf_place_hold *hold);
// Ends a current hold at once. The next ticks page for its alerts.
void wf_place_hold_release(struct wf_op *op, const Wf__Actor *by, struct wf_place_hold *hold);
// The part of the timer WF_DUE_CAUSE that is particular to a hold. False if the hold has ended.
bool wf_place_hold_follow(struct wf_op *op, int64_t cause);
// The credential with which the hold was begun is revoked.
void wf_place_hold_revoked(struct wf_op *op, int64_t cause);

#endif
