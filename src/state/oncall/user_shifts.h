// SPDX-License-Identifier: Apache-2.0
// One user's shifts and cover requests, across all schedules.
#ifndef WF_STATE_USER_SHIFTS_H
#define WF_STATE_USER_SHIFTS_H

#include "state/oncall/shifts.h"

// Lists q->user's shifts in a schedule, in order. A shift that other people join or leave counts as
// one. *truncated is set if q->max was reached. The result is in the arena.
size_t wf_user_shifts(struct wf_db *db, struct wf_arena *a, const char *schedule,
                      const struct wf_shifts_asked *q, Wf__Shift ***out, bool *truncated);

bool wf_cover_declined_by(const Wf__Override *request, const char *user);

// For a read: NOT_FOUND if there is no such user.
int wf_need_known_user(struct wf_state_reader *r, const char *user, struct wf_err *err);

// The API handler has filled in the requests' default user and times.
int wf_query_user_shifts(struct wf_state_reader *r, const Wf__ListUserShiftsRequest *q,
                         ProtobufCMessage **out, struct wf_err *err);
int wf_query_cover_requests(struct wf_state_reader *r, const Wf__ListCoverRequestsRequest *q,
                            ProtobufCMessage **out, struct wf_err *err);

#endif
