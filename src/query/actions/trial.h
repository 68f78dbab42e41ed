// SPDX-License-Identifier: Apache-2.0
// Runs the checks of the state machine's rules on a reader, to learn whether a command would be refused.
// A check takes an op, refuses as the rule does, and writes nothing: a reader's connection fails if it tries.
//
//     WF_TRY_ACTION(t, "merge", MERGE_INCIDENT, wf_check_merge_source(&t->op, inc));
//     for (each other incident)
//         WF_TRY_TARGET(t, other->id, wf_check_merge_target(&t->op, inc, other));
#ifndef WF_QUERY_TRIAL_H
#define WF_QUERY_TRIAL_H

#include "state/core/machine.h"
#include "watchfire/v1/action.pb-c.h"

struct wf_trial {
    struct wf_op op; // of the caller, at the time of the read
    struct wf_state_reader *reader;
    bool with_targets;
    const char *const *only; // if n_only > 0, the other actions are neither tried nor listed
    size_t n_only;
    size_t candidates, candidates_max; // tried as targets of the last action; max 0: no limit
    bool lists_untried;                // beyond that limit, in place of more_targets
    Wf__ObjectActions *out;
    Wf__ObjectAction *action; // the last one that was tried
    struct wf_db *lender;     // whose connection op.s has borrowed, or NULL
};

// Until wf_trial_close(), the reader's connection is op.s->db. Use it through either.
// Call no wf_state_...() query meanwhile: it would reset the arena, which holds op.s.
void wf_trial_open(struct wf_trial *t, struct wf_state_reader *r, const struct wf_principal *who);
void wf_trial_close(struct wf_trial *t);

// Adds an action to t->out. The check is evaluated only if the caller may send that command.
#define WF_TRY_ACTION(t, name, COMMAND, check)                                                     \
    (wf_trial_begin(t, name, WF__COMMAND__REQUEST_##COMMAND) ? (void)(check) : (void)0,            \
     wf_trial_end(t))

// Adds a target to the last action, unless the check is false or refuses.
#define WF_TRY_TARGET(t, id, check)                                                                \
    wf_trial_target(t, id, wf_trial_wants_targets(t) && (wf_trial_is_spent(t) || (check)))

// False if the answer leaves that action out, so that work for it can be skipped.
bool wf_trial_wants(const struct wf_trial *t, const char *name);
// True if targets were asked for, the last action is possible, and more candidates may be tried.
bool wf_trial_wants_targets(const struct wf_trial *t);

// The parts of the macros. wf_trial_end() returns whether the action is possible.
bool wf_trial_begin(struct wf_trial *t, const char *name, int command_case);
bool wf_trial_end(struct wf_trial *t);
bool wf_trial_is_spent(const struct wf_trial *t);
void wf_trial_target(struct wf_trial *t, const char *id, bool accepted);

// Each sets the status of t->out, and tries the actions of that object. False if the caller cannot see it.
bool wf_try_alert(struct wf_trial *t, const char *id);
bool wf_try_incident(struct wf_trial *t, const char *id);
bool wf_try_maintenance(struct wf_trial *t, const char *name);
bool wf_try_override(struct wf_trial *t, const char *id);
bool wf_try_schedule(struct wf_trial *t, const char *name);
bool wf_try_service(struct wf_trial *t, const char *name);
bool wf_try_server(struct wf_trial *t, const char *name);

#endif
