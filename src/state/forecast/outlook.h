// SPDX-License-Identifier: Apache-2.0
// Forecasts over a period, as timelines whose `who` holds a value. They belong to the outlook.
#ifndef WF_STATE_PAGING_FORECAST_OUTLOOK_H
#define WF_STATE_PAGING_FORECAST_OUTLOOK_H

#include "state/oncall/coverage.h"
#include "state/forecast/forecast.h"

// Caches its results, so the state must not change while it is used. One thread.
struct wf_outlook {
    struct wf_forecaster forecaster;
    struct wf_period period;
    size_t work; // in shifts

    // Private.
    struct wf_arena arena;
    GHashTable *cache;
    GPtrArray *timelines;
};
void wf_outlook_open(struct wf_outlook *o, struct wf_db *db, wf_unix_ms from, int days);
void wf_outlook_close(struct wf_outlook *o);
#define WF_SCOPED_OUTLOOK(name)                                                                    \
    __attribute__((cleanup(wf_outlook_close))) struct wf_outlook name = {.cache = NULL}
#define WF_SCOPED_TIMELINE(name)                                                                   \
    __attribute__((cleanup(wf_timeline_free))) struct wf_timeline name = {0}

// Uses these shifts instead of the stored ones. They must outlive the outlook.
void wf_outlook_set_shifts(struct wf_outlook *o, const char *schedule, const struct wf_coverage *c);

// Returns a timeline's value at that time, and lowers *until to its next change. 0 if t is NULL.
unsigned wf_value_at(const struct wf_timeline *t, wf_unix_ms at, wf_unix_ms *until);
bool wf_timelines_equal(const struct wf_timeline *a, const struct wf_timeline *b);

// The best enum wf_reach_level of an alert in the stored policy.
enum { WF_SHIFTS_UNKNOWN = WF_REACH_WOKEN + 1 };
const struct wf_timeline *wf_outlook_policy(struct wf_outlook *o, const Wf__Policy *policy,
                                            Wf__Urgency urgency);
// The same for an urgent alert that gets the best turn of each round-robin step, instead of the worst.
const struct wf_timeline *wf_outlook_best_turn(struct wf_outlook *o, const Wf__Policy *policy);

// 1 while the signal is urgent in the service. NULL stands for a critical alert.
const struct wf_timeline *wf_outlook_urgent(struct wf_outlook *o, const Wf__Service *service,
                                            const Wf__Signal *signal);
// Before schema 9: 1 during the service's maintenance; NULL if it has none ahead.
const struct wf_timeline *wf_outlook_maintenance(struct wf_outlook *o, const Wf__Service *service);
// 1 while `to`, which may be NULL, is 1 or the silence is active. The silence must outlive the outlook.
const struct wf_timeline *wf_outlook_add_silence(struct wf_outlook *o, const struct wf_timeline *to,
                                                 const Wf__Silence *silence);
// Likewise for the windows of a maintenance.
const struct wf_timeline *wf_outlook_add_maintenance(struct wf_outlook *o,
                                                     const struct wf_timeline *to,
                                                     const Wf__Maintenance *m);
// 1 during the route's hours.
const struct wf_timeline *wf_outlook_route(struct wf_outlook *o, const Wf__Route *route);
// 1 while the policy can get urgent alerts; always if nothing uses it yet.
const struct wf_timeline *wf_outlook_needed(struct wf_outlook *o, const char *policy);
// 0 on the days that the schedule skips on purpose, unless one of its policies would then page nobody.
const struct wf_timeline *wf_outlook_unskipped(struct wf_outlook *o, const char *schedule);
// 1 while nobody is on call in the schedule, unless each step that pages it has another schedule with
// somebody, or is not needed then. Only the times of wf_outlook_unskipped() count.
const struct wf_timeline *wf_outlook_gaps(struct wf_outlook *o, const char *schedule);

// True if services use the policy or schedule, but none for which wf_service_is_live() holds.
bool wf_policy_is_trial(struct wf_outlook *o, const char *policy);
bool wf_schedule_is_trial(struct wf_outlook *o, const char *schedule);

// The periods in which a timeline is not 0.
struct wf_periods {
    size_t n;
    struct wf_period first, longest; // a period without an end lasts until INT64_MAX
    Wf__Recurrence *recurrence;      // in the arena; NULL unless there are several
};
struct wf_periods wf_periods_of(struct wf_arena *a, const struct wf_timeline *t);

#endif
