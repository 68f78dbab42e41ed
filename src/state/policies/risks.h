// SPDX-License-Identifier: Apache-2.0
// What may keep a page from its person: gaps, people who cannot be paged, and people who hang on one
// provider. A risk refuses nothing. The rules:
//
// - Schedules are looked at for four weeks, and policies as they are. Each names a person once, and at
//   most WF_PAGED_MAX people.
// - People and gaps are judged by state/forecast.
#ifndef WF_STATE_RISKS_H
#define WF_STATE_RISKS_H

#include "state/forecast/reach.h"
#include "domain/wording/problems.h"

// Adds their risks to the response of a command that has changed a schedule, policy, contact or provider.
void wf_risks_answer(struct wf_op *op);

// List the risks of a user, or of who is on call in an override's hours or these shifts, in the arena.
size_t wf_risks_of_override(struct wf_op *op, const Wf__Override *o, Wf__Risk ***out);
size_t wf_risks_of_user(struct wf_forecaster *f, struct wf_arena *a, const char *user,
                        Wf__Risk ***out);
size_t wf_risks_of_shifts(struct wf_db *db, struct wf_arena *a, Wf__Shift *const *shifts, size_t n,
                          Wf__Risk ***out);

// Calls the manager of a schedule that will soon have no shifts: with low urgency if that reaches them.
void wf_risks_alarm(struct wf_op *op, const char *schedule, wf_unix_ms ends, const char *sentence);

int wf_query_risks(struct wf_state_reader *r, const Wf__ListRisksRequest *q, ProtobufCMessage **out,
                   struct wf_err *err);

// True if only providers name the schedule. It times their tests, and has gaps on purpose.
bool wf_schedule_only_tests(struct wf_db *db, const char *schedule);

// Returns the risk of a person for urgent alerts, or WF_PROBLEM_CODES if they have none.
enum wf_problem_code wf_reach_problem(const struct wf_reachability *r);
enum wf_problem_code wf_obstacle_problem(enum wf_obstacle obstacle);

// True if the user has a risk of the kind UNREACHABLE.
bool wf_user_unreachable(struct wf_forecaster *f, struct wf_arena *a, const char *user);

#endif
