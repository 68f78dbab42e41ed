// SPDX-License-Identifier: Apache-2.0
// Finds conflicts in schedules. It only reads the state, and its limit counts work rather than time, so that commands
// can use it. A user has a conflict while they are on call:
//
// - during their time off;
// - without a working contact method for urgent pages;
// - as their own backup: a step of an escalation policy pages only them, and an earlier step pages them, too.
//   Between two schedules, any earlier step counts. A person whom a step names directly counts only against the
//   adjacent step, since a manager at the end of a policy often takes shifts as well. The same schedule in two steps
//   is a deliberate repeat. The schedules of the commander rotation count as the steps of a policy.
#ifndef WF_STATE_CONFLICT_SEARCH_H
#define WF_STATE_CONFLICT_SEARCH_H

#include <glib.h>

#include "state/oncall/coverage.h"
#include "state/forecast/reach.h"

// A unit of work is the look-up of one shift. This much takes some 20 ms.
enum { WF_CONFLICTS_WORK = 250000 };

struct wf_conflict_search {
    struct wf_db *db;
    struct wf_arena *arena;
    struct wf_period period;
    const char *user;       // only this user's conflicts; NULL: everybody's
    bool first_unreachable; // of a user who cannot be paged, only the first period in each schedule
    bool all_reachable;     // assume that everybody can be paged
    // If set, a conflict between schedules is found only from the first of them that this accepts.
    bool (*is_listed)(void *ctx, const char *schedule);
    void *ctx;
    size_t work, max_work;
    bool incomplete; // the search has reached a limit
    size_t n;        // conflicts found so far

    // Private.
    GHashTable *rotas, *pairs, *unreachable;
    struct wf_forecaster forecaster;
    Wf__Conflict **found;
    struct wf_period read; // of the stored shifts
    const char *request;
    bool only_new, time_off;
};

// Begins a search in a period. The struct is usually a WF_SCOPED_CONFLICT_SEARCH, and the results are in the arena.
void wf_conflict_search_begin(struct wf_conflict_search *s, struct wf_db *db, struct wf_arena *a,
                              struct wf_period period);
void wf_conflict_search_clear(struct wf_conflict_search *s);
#define WF_SCOPED_CONFLICT_SEARCH(name)                                                            \
    __attribute__((cleanup(wf_conflict_search_clear))) struct wf_conflict_search name = {0}

// Makes the search use these shifts of a schedule instead of the stored shifts. Call before searching.
void wf_conflict_search_use(struct wf_conflict_search *s, const char *schedule,
                            const struct wf_coverage *before, const struct wf_coverage *after);

// Finds the conflicts that involve a schedule. With only_new, leaves out those that the shifts `before` had, too.
void wf_conflict_search_schedule(struct wf_conflict_search *s, const char *schedule, bool only_new);
// Finds who is their own backup in a policy, which need not be stored.
void wf_conflict_search_policy(struct wf_conflict_search *s, const Wf__Policy *policy);
// Finds the conflicts that o->user would get through an override. They have o's ID as their request.
void wf_conflict_search_override(struct wf_conflict_search *s, const Wf__Override *o);

// True if the user is on call in the schedule at some time in the search's period.
bool wf_conflict_search_on_call(struct wf_conflict_search *s, const char *schedule,
                                const char *user);

// Lists at most max of the conflicts found so far by start, the first of each kind, and forgets them all.
// *total, unless NULL, gets their full number.
size_t wf_conflict_search_take(struct wf_conflict_search *s, size_t max, Wf__Conflict ***out,
                               uint32_t *total);

#endif
