// SPDX-License-Identifier: Apache-2.0
// Who would be woken by an alert at a given time. Everything that predicts a page asks here. A forecast
// calls the code that routes, suppresses and escalates real alerts, and changes nothing.
// The test api.agreement compares it with real pages.
#ifndef WF_STATE_PAGING_FORECAST_FORECAST_H
#define WF_STATE_PAGING_FORECAST_FORECAST_H

#include "base/limits/alerts.h"
#include "state/forecast/reach.h"
#include "state/policies/step_walk.h"

enum { WF_FORECAST_HOLDS = 8 }; // an alert that is suppressed more often counts as never paging

struct wf_forecast_person {
    const struct wf_reachability *reach; // has the user's name
    size_t step;                         // from 0
    wf_unix_ms at;                       // when the step begins
    wf_unix_ms rules_from;               // as in PagedPerson; otherwise the same
    const Wf__PageReason *why;
    const char *schedule; // of the step, in which they are on call; or NULL
};

// One round of an escalation policy, if nobody acknowledges.
struct wf_forecast_round {
    struct wf_forecast_person **people; // in order, with those who cannot be paged
    size_t n_people;
    wf_unix_ms step_at[WF_STEPS_MAX];
    // The best result in the first step that has people, and in all steps. Never NULL.
    const struct wf_reachability *first, *best;
};

struct wf_forecast {
    const Wf__Service *service; // after routing. In shadow mode, the round shows who would be paged
    const Wf__Route *route;     // or NULL
    const Wf__Signal *signal;   // as it would be stored
    const Wf__Policy *policy;   // without a name and steps if there is none

    const Wf__Hold *holds[WF_FORECAST_HOLDS]; // that delay it, in order
    size_t n_holds;
    wf_unix_ms starts;   // when it begins to page
    Wf__Urgency urgency; // at that time. UNSPECIFIED: it stays suppressed, and the round is empty
    wf_unix_ms rises;    // when support hours make it urgent, or INT64_MAX
    struct wf_forecast_round round;

    bool routes_too_slow, silences_too_slow; // to match, so they are ignored
    // For an alert with several recipients, which opens an alert in each of their services.
    const Wf__Label *recipients;
    const char *doubt; // why some recipients are not routed, or NULL
    struct wf_forecast *next;
};

// Results are in the arena, and also point into the forecaster.

// For an alert that arrives at the service. It is critical if signal is NULL or has no severity.
struct wf_forecast *wf_forecast(struct wf_forecaster *f, struct wf_arena *a,
                                const Wf__Service *service, const Wf__Signal *signal,
                                wf_unix_ms at);

// True if the route takes every alert during its hours.
static inline bool wf_route_takes_all(const Wf__Route *r)
{
    return r && r->n_matchers + r->n_detail_matchers == 0 && !*r->to_label;
}

// Stands for every critical alert of the service: silences for certain labels do not match it.
const Wf__Signal *wf_any_critical_alert(struct wf_arena *a, const Wf__Service *service);

// The part after routing. A NULL signal means wf_any_critical_alert().
struct wf_forecast *wf_forecast_routed(struct wf_forecaster *f, struct wf_arena *a,
                                       const Wf__Service *service, const Wf__Signal *signal,
                                       wf_unix_ms at);

// What becomes of a step that pages these people.
enum wf_step_result wf_forecast_step(struct wf_forecaster *f, const struct wf_chosen *people,
                                     Wf__Urgency urgency);
// True if a step with these people waits for the delayed rule of person i, whose message then fails. It does not wait
// for an email if it should wake somebody.
bool wf_forecast_awaits_failure(struct wf_forecaster *f, const struct wf_chosen *people, size_t i,
                                Wf__Urgency urgency);

// The part after suppression. The policy need not be stored.
struct wf_forecast_round wf_forecast_policy(struct wf_forecaster *f, struct wf_arena *a,
                                            const Wf__Policy *policy, Wf__Urgency urgency,
                                            wf_unix_ms at);

#endif
