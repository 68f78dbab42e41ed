// SPDX-License-Identifier: Apache-2.0
// Escalation policies: a kind of thing (state/core/resources/things.h), and whom a step means at a moment.
#ifndef WF_STATE_POLICY_H
#define WF_STATE_POLICY_H

#include "state/core/actors.h"
#include "state/core/machine.h"

// Adds the people of a step's targets at that time. Round-robin does not count here.
void wf_step_people(struct wf_db *db, struct wf_arena *a, const Wf__PolicyStep *step, wf_unix_ms at,
                    struct wf_chosen *c);

// The same for step i (from 0 on) of a policy, into an empty c. Of a round-robin step it is the person whose turn it is.
void wf_policy_people(struct wf_db *db, struct wf_arena *a, const Wf__Policy *p, size_t i,
                      wf_unix_ms at, Wf__Urgency urgency, struct wf_chosen *c);

// Keeps the first person from that turn on who has a contact method for the urgency. Returns the next turn.
int64_t wf_step_take_turn(struct wf_db *db, struct wf_arena *a, Wf__Urgency urgency, int64_t turn,
                          struct wf_chosen *c);
// Read and store the turn of a round-robin step.
int64_t wf_policy_turn(struct wf_db *db, struct wf_arena *a, const Wf__Policy *p, size_t i);
void wf_policy_turned(struct wf_op *op, const Wf__Policy *p, size_t i, int64_t turn);
// Adds the step (from 0 on) to the reasons of its people.
void wf_step_mark_reasons(struct wf_arena *a, struct wf_chosen *c, size_t step, bool round_robin);

// Replaces the stored shifts, unless find is NULL or returns false. The names must stay valid, and the
// list until the next call.
struct wf_on_call_source {
    bool (*find)(void *ctx, const char *schedule, wf_unix_ms at, const char *const **users,
                 size_t *n);
    void *ctx;
};
size_t wf_on_call_in(struct wf_db *db, struct wf_arena *a, struct wf_on_call_source source,
                     const char *schedule, wf_unix_ms at, const char *const **users);
void wf_step_people_from(struct wf_db *db, struct wf_arena *a, struct wf_on_call_source source,
                         const Wf__PolicyStep *step, wf_unix_ms at, struct wf_chosen *c);

// Lists the step's schedules, and then those of the commander rotation if it pages that.
#define WF_STEP_SCHEDULES_MAX (WF_TARGETS_MAX + WF_COMMANDER_SCHEDULES_MAX)
size_t wf_step_schedules(struct wf_db *db, struct wf_arena *a, const Wf__PolicyStep *step,
                         const char **out);

// Counts the look-up of a step as work. people is the number of those who were looked at, and not paged.
void wf_step_count(struct wf_op *op, const Wf__PolicyStep *step, size_t people);

int64_t wf_step_wait_ms(const Wf__PolicyStep *step);

// Returns the service's policy; an empty one if it has none, or service is NULL.
const Wf__Policy *wf_policy_of(struct wf_db *db, struct wf_arena *a, const Wf__Service *service);

// Returns a number that changes when the steps do.
int64_t wf_policy_print(struct wf_arena *a, const Wf__Policy *p);

int wf_query_simulation(struct wf_state_reader *r, const Wf__SimulateAlertRequest *q,
                        ProtobufCMessage **out, struct wf_err *err);

// Returns the policy with turns of its own: an alert in shadow mode takes nobody's turn away.
const Wf__Policy *wf_policy_in_shadow(struct wf_arena *a, const Wf__Policy *p);

int wf_query_policy_preview(struct wf_state_reader *r, const Wf__PreviewPolicyRequest *q,
                            ProtobufCMessage **out, struct wf_err *err);

#endif
