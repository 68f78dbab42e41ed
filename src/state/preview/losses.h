// SPDX-License-Identifier: Apache-2.0
// Compares the forecasts for one group of alerts over time, before and after the changes. Alerts can lose their
// responders, lose their urgency, or be suppressed. Entries go to the item that is being compared.
#ifndef WF_STATE_PREVIEW_LOSSES_H
#define WF_STATE_PREVIEW_LOSSES_H

#include "state/preview/comparison.h"

// Where some alerts go, either before or after the changes.
struct wf_alert_path {
    struct wf_destination to;
    const struct wf_surveyed *router; // the service whose routes they pass, or NULL
    // What they look like. Without it, they are critical, and `to` applies unless a route takes every alert.
    const Wf__Signal *sample;

    // Private.
    wf_unix_ms routed_until;    // `to` is valid until then
    const Wf__Route *route;     // that chose `to`, if it is the same before and after; or NULL
    const Wf__Service *service; // to which these timelines belong
    const struct wf_timeline *urgent, *suppressed;
};

struct wf_compared_alerts {
    struct wf_alert_path was, is;
    const Wf__Route *during; // only in its hours; or NULL
    bool minor;              // nobody expects them to wake anybody
    bool unopened;           // their monitor no longer opens them
};

// NULL if there is no such service.
const Wf__Service *wf_service_in(const struct wf_survey *s, const char *name);
// Returns the resource if it is the same before and after, or NULL.
const void *wf_unchanged_thing(const struct wf_survey_diff *c, const char *kind, const char *name);
// True if route a is tried before route b of the same service.
bool wf_route_precedes(const Wf__Route *a, const Wf__Route *b);
// True if the silence matches every critical alert of the service, which is now called `name`.
bool wf_silence_covers(struct wf_survey_diff *c, const Wf__Silence *silence, const Wf__Service *s,
                       const char *name);

// Reports times at which the escalation policy reaches or wakes nobody any more. True if that is all the time.
bool wf_report_lost_reach(struct wf_survey_diff *c, struct wf_compared_alerts *alerts);
// Reports URGENCY_LOST or LONG_SUPPRESSION, unless it is a planned pause that is over within a week. Returns the entry, or NULL.
Wf__Consequence *wf_report_lasting_loss(struct wf_survey_diff *c, struct wf_compared_alerts *alerts,
                                        Wf__ConsequenceKind kind);
// Reports all three kinds. True if other entries about the alerts are needless.
bool wf_report_losses(struct wf_survey_diff *c, struct wf_compared_alerts *alerts);
// True if the alerts lose anything at any time. Reports nothing.
bool wf_has_losses(struct wf_survey_diff *c, struct wf_compared_alerts *alerts);

#endif
