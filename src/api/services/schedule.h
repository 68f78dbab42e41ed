// SPDX-License-Identifier: Apache-2.0
// Turns the rules of on-call schedules into plans: when they are changed, and each day for the day
// that has come into sight, if this node leads. Front thread.
#ifndef WF_API_SCHEDULE_H
#define WF_API_SCHEDULE_H

#include "base/clock.h"
#include "base/result.h"
#include "proto/arena.h"
#include "watchfire/internal/v1/command.pb-c.h"

struct wf_api;
struct wf_state_reader;

// Makes Command.plan for a schedule as it will be, in the arena. before: as it is, or NULL. *out is
// NULL if the rules are wrong, which the state will say. Fails with OLD_TIME_ZONES if this node's
// older tzdata would move the stored handoffs. immediately: as in UpdateScheduleRequest.
int wf_plan_change(struct wf_state_reader *reader, const Wf__Schedule *s,
                   const Wf__Schedule *before, bool immediately, wf_unix_ms now, struct wf_arena *a,
                   Wf__SchedulePlan **out, struct wf_err *err);

// The same for a request to create or update a schedule. For other requests, *out stays as it is.
// Completes a request that changes `follows`.
int wf_plan_request(struct wf_state_reader *reader, ProtobufCMessage *request, wf_unix_ms now,
                    struct wf_arena *a, Wf__SchedulePlan **out, struct wf_err *err);

// Proposes the shifts that follow the schedule's stored plan.
void wf_plan_extend(struct wf_api *api, const Wf__Schedule *s, const Wf__SchedulePlan *old);

#endif
