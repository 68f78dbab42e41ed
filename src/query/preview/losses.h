// SPDX-License-Identifier: Apache-2.0
// Compares the forecasts for one group of alerts over time, before and after the changes. Alerts can lose their
// responders, lose their urgency, or be suppressed. Entries go to the item that is being compared.
#ifndef WF_STATE_PREVIEW_LOSSES_H
#define WF_STATE_PREVIEW_LOSSES_H

#include "query/preview/comparison.h"

// Where some alerts go, either before or after the changes.
struct wf_alert_path {
    struct wf_destination to;
    const GArray *chains;     // their routes (route_chains.h), which replace `to`; or NULL
    const Wf__Signal *sample; // decides about their urgency. Without it, they are critical

    // Private.
    const Wf__Service *service; // to which these timelines belong
    const struct wf_timeline *urgent, *suppressed;
};

struct wf_compared_alerts {
    struct wf_alert_path was, is;
    const struct wf_timeline *during; // only while that is 1; or NULL
    bool minor;                       // nobody expects them to wake anybody
    bool unopened;                    // their monitor no longer opens them
};

// NULL if there is no such service.
const Wf__Service *wf_service_in(const struct wf_survey *s, const char *name);
// Returns the resource if it is the same before and after, or NULL.
const void *wf_unchanged_thing(const struct wf_survey_diff *c, const char *kind, const char *name);
// True if nothing has changed that decides about the alerts of a destination.
bool wf_destination_is_unchanged(const struct wf_survey_diff *c, struct wf_destination d);
// True if the silence matches every critical alert of the service, which is now called `name`.
bool wf_silence_covers(struct wf_survey_diff *c, const Wf__Silence *silence, const Wf__Service *s,
                       const char *name);

// Reports URGENCY_LOST or LONG_SUPPRESSION, unless it is a planned pause that is over within a week. Returns the entry, or NULL.
Wf__Consequence *wf_report_lasting_loss(struct wf_survey_diff *c, struct wf_compared_alerts *alerts,
                                        Wf__ConsequenceKind kind);
// Reports those two kinds, and times at which the escalation policy reaches or wakes nobody any more.
// True if other entries about the alerts are needless.
bool wf_report_losses(struct wf_survey_diff *c, struct wf_compared_alerts *alerts);

#endif
