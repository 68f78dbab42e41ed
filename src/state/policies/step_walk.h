// SPDX-License-Identifier: Apache-2.0
// The order in which an escalation policy pages people: its steps, its repeats, and then the service's owner.
// Real alerts, the forecast and the previews all use this walk. It only reads the state.
#ifndef WF_STATE_PAGING_RULES_STEP_WALK_H
#define WF_STATE_PAGING_RULES_STEP_WALK_H

#include "base/limits/alerts.h"
#include "state/policies/policy.h"

enum wf_step_result {
    WF_STEP_EMPTY, // nobody in it has a contact method for the alert
    WF_STEP_FAILS, // its messages leave, and will wake nobody. Only a forecast knows that in advance
    WF_STEP_WAITS, // for an acknowledgement
};

struct wf_step_walk {
    struct wf_db *db;
    struct wf_arena *arena;
    struct wf_on_call_source on_call; // optional: replaces the stored shifts
    const Wf__Policy *policy;         // has steps
    const Wf__Service *service;       // may be NULL if the walk ends before its owner
    Wf__Urgency urgency;
    wf_unix_ms at;
    const char *escalated_by; // who is left out, or NULL

    // Pages the people of the step before `step`, or the owner if the PolicyStep is NULL.
    enum wf_step_result (*page)(struct wf_step_walk *w, const Wf__PolicyStep *step,
                                struct wf_chosen *people);
    void *ctx;

    // The position, as in Alert: the steps taken in this round, and the repeats begun.
    uint32_t step, round;
    // The next turn of each round-robin step that the walk has taken.
    struct {
        bool taken;
        int64_t next;
    } turns[WF_STEPS_MAX];
};

// Takes steps until one waits, or until the round ends. True if the wait of the last step taken begins now; false
// if the walk has paged the owner, and is over.
bool wf_step_walk_next(struct wf_step_walk *w);

#endif
