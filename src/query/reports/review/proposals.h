// SPDX-License-Identifier: Apache-2.0
// Tries a wait, grouping and low urgency at night on a noisy alert's history, and proposes the change
// that would have helped most. It also tries a route that makes only this alert wait.
// docs/spec/reports.md says what counts as evidence.
#ifndef WF_STATE_REPORTS_PROPOSALS_H
#define WF_STATE_REPORTS_PROPOSALS_H

#include "query/reports/disturbances.h"
#include "query/reports/review/what_if.h"

struct wf_noisy_message {
    struct wf_noisy_message *next;
    struct wf_duty_person *person;
    wf_unix_ms at;
    int64_t alert;
};

// The alerts that share a wf_noise_key().
struct wf_noisy_alert {
    Wf__ReviewFigures figures;
    uint64_t key;
    const char *service;
    int64_t latest;                        // alert number
    struct wf_noisy_message *first, *last; // of the period
};

enum { WF_AFFECTED_SHOWN = 3 };

// How the alerts that paged ended, and what would have helped.
struct wf_evidence {
    uint32_t alerts, pages;
    uint32_t recovered, recovered_after_answer, no_action; // of these alerts
    int64_t longest_ms;                                    // until one recovered
    uint32_t avoided_since; // pages that the settings avoid since they were changed
    Wf__Proposal *proposal; // in the reader's arena, or NULL
    // The latest of each kind of other alert that the proposal would have delayed or kept from paging.
    const struct wf_past_alert *affected[WF_AFFECTED_SHOWN];
    size_t n_affected;
    bool more_affected;
    Wf__RouteProposal *route;       // in the reader's arena, or NULL
    const char *route_condition;    // for people: the matchers that single out the alert
    const Wf__Heartbeat *heartbeat; // that has opened the alert, or NULL
};

// w has the alerts of the noisy alert's service. The result is valid as long as w.
struct wf_evidence wf_propose(struct wf_what_if *w, struct wf_disturbances *all,
                              const struct wf_noisy_alert *noisy);

#endif
