// SPDX-License-Identifier: Apache-2.0
// The replicated part of the problems that the doctor finds: their alerts, which of them an operator
// has accepted, and which subjects have ever worked. api/doctor/problem_watch.h proposes the changes.
#ifndef WF_STATE_PROBLEM_ALERTS_H
#define WF_STATE_PROBLEM_ALERTS_H

#include "state/core/machine.h"

// Limits of one ProblemsCommand, which keep its entry short. The next command has the rest.
enum {
    WF_PROBLEMS_BATCH = 20,
    WF_PROBLEM_SUBJECTS_MAX = 20,
    WF_WORKING_BATCH = 1000,
};

void wf_problems_note(struct wf_op *op, const Wf__ProblemsCommand *c);
void wf_problem_accept(struct wf_op *op, const Wf__AcceptProblemRequest *r);
// Opens the alert with that key again.
void wf_problem_acceptance_ends(struct wf_op *op, const char *key);

// A self-monitoring alert that is open, or whose problem is accepted.
struct wf_problem_alert {
    Wf__Alert *alert;
    wf_unix_ms accepted_until; // 0: it is open
    const char *cause;         // for the caller
    struct wf_problem_alert *next;
};

// Lists such alerts, in the arena.
int wf_state_problem_alerts(struct wf_state_reader *r, struct wf_arena *a,
                            struct wf_problem_alert **first, struct wf_err *err);
// Leaves the reader's last response valid.
bool wf_state_has_worked(struct wf_state_reader *r, const char *subject);

#endif
