// SPDX-License-Identifier: Apache-2.0
// Who is on call when: the one thing that everybody reads. It follows from a schedule's plan, its
// overrides, and who has access, and is worked out again whenever one of them changes, from then on.
// What has been stays as it was, for WF_SHIFTS_DAYS. After that, only reports read it (state/oncall/past.h).
//
// Looking up a moment reads one row, and needs no time zone.
#ifndef WF_STATE_SHIFTS_H
#define WF_STATE_SHIFTS_H

#include "domain/pager/time/timeline.h"
#include "state/core/machine.h"

// Times without anybody that an answer shows.
enum { WF_GAPS_SHOWN = 10 };
// Shifts that the dry run of an override shows.
enum { WF_SHIFTS_PREVIEWED = 100 };

// Keeps a plan that fits the schedule, and works out its shifts.
void wf_shifts_plan(struct wf_op *op, const Wf__Schedule *s, const Wf__SchedulePlan *plan);

// The schedule's plan; NULL: it has none. In the arena.
Wf__SchedulePlan *wf_shifts_plan_of(struct wf_db *db, struct wf_arena *a, const char *schedule);

// Works out who is on call from now on. Call after overrides have changed. A change set puts it off.
void wf_shifts_refresh(struct wf_op *op, const char *schedule);
// Does what a change set has put off for that schedule.
void wf_shifts_catch_up(struct wf_op *op, const char *schedule);
// The same for any one schedule; false if there is none. Unless rest_at is 0, a long plan is worked out for
// the next days only, and the rest falls due then.
bool wf_shifts_catch_up_next(struct wf_op *op, wf_unix_ms rest_at);

// Call after time was set back: from now on somebody is on call, in all schedules with the next ticks.
void wf_shifts_set_back(struct wf_op *op);

// Deletes all that is known of a schedule that is gone.
void wf_shifts_drop(struct wf_op *op, const char *schedule);

// Call after that user has got, changed or lost their access. They leave WF_SHIFTS_STEP schedules at
// once, and the others with the next ticks. Returns what it leaves without anybody, to be put behind a sentence: "; nobody is on call in ops from ... until ..."; or "".
const char *wf_shifts_without(struct wf_op *op, const char *user);

// Lists the schedules that name the user, or have an override for the user, in op's arena.
size_t wf_shifts_schedules_of(struct wf_op *op, const char *user, const char ***out);
// The same for a read. Overrides count if they end after that time.
size_t wf_schedules_of_user(struct wf_db *db, struct wf_arena *a, const char *user, wf_unix_ms at,
                            const char ***out);

struct wf_override_effect {
    Wf__Override *m;
    int64_t ms; // for how long it applies from now on; of an offer: would apply
    // For how long it finds the user whom it replaces, whatever later overrides do, and when that time ends.
    int64_t replaced;
    wf_unix_ms replaced_until;
    const char **passed_on_to; // see cover_chains.h. ms includes their time
    size_t n_passed_on_to;
};

// Who is on call in a schedule from now on.
struct wf_coverage {
    bool exists;               // false: no such schedule, so nobody is on call
    wf_unix_ms ends;           // later shifts are unknown
    struct wf_timeline shifts; // read only; person i is names[i]
    const char **names;
    unsigned n_names;
    wf_unix_ms kept_until;   // an edit waits until then (kept_shifts.h); 0: none does
    wf_people never_on_call; // listed in a layer, but without a shift from the layers
    struct wf_override_effect *overrides;
    size_t n_overrides;
    struct wf_broken_swap **broken; // the swaps that end (swaps.h). The shifts are without them
    size_t n_broken;
    size_t work; // the cost of the evaluation, counted in shifts
};

// Evaluates a schedule's current plan, overrides and users, and stores nothing. The result is in
// keep, which must not be op's arena.
const struct wf_coverage *wf_shifts_evaluate(struct wf_op *op, struct wf_arena *keep,
                                             const char *schedule);

// Returns who is on call by a schedule's layers and kept shifts alone, in op's arena. The plan must fit the schedule.
const struct wf_coverage *wf_shifts_of_rules(struct wf_op *op, const Wf__Schedule *s,
                                             const Wf__SchedulePlan *plan);

// Which shifts are meant: those that have a part between two times.
struct wf_shifts_asked {
    wf_unix_ms from, until;
    size_t max; // the first ones
    enum {
        WF_SHIFTS_ALL,
        WF_SHIFTS_GAPS,    // nobody is on call; see skipped_days.h
        WF_SHIFTS_WITH,    // the user is
        WF_SHIFTS_ALONE,   // the user is, and nobody else
        WF_SHIFTS_WITHOUT, // the user is not
    } which;
    const char *user;
};

// Lists a schedule's shifts in order, whole, in the arena.
size_t wf_shifts_find(struct wf_db *db, struct wf_arena *a, const char *schedule,
                      const struct wf_shifts_asked *q, Wf__Shift ***out);

// Unpacks a row of the table shifts, and fills its crews' users. A damaged row is a failure of db, and NULL.
Wf__ShiftRow *wf_shift_row_unpack(struct wf_db *db, struct wf_arena *a, struct wf_bytes doc);

bool wf_shift_has(const Wf__Shift *s, const char *user);

// The queries.
int wf_query_on_call(struct wf_state_reader *r, const Wf__GetOnCallRequest *q,
                     ProtobufCMessage **out, struct wf_err *err);
int wf_query_shifts(struct wf_state_reader *r, const Wf__GetShiftsRequest *q,
                    ProtobufCMessage **out, struct wf_err *err);

#endif
