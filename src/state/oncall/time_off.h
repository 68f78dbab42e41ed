// SPDX-License-Identifier: Apache-2.0
// Stored time off, since schema 4. It never changes who is on call; time_off_cover.h requests cover for it.
//
// - One user's periods do not overlap: a new period is merged with those that it overlaps.
// - A pending cover request belongs to the time off in which it lies. That link is not stored.
// - A period is deleted WF_SHIFTS_DAYS after its end, when anybody next stores time off, and with its user.
#ifndef WF_STATE_TIME_OFF_H
#define WF_STATE_TIME_OFF_H

#include "state/core/machine.h"

// True if anybody has time off that ends after that time.
bool wf_time_off_any(struct wf_db *db, wf_unix_ms after);

// Lists a user's time off that overlaps a period, in order, in the arena.
size_t wf_time_off_between(struct wf_db *db, struct wf_arena *a, const char *user, wf_unix_ms from,
                           wf_unix_ms until, Wf__TimeOff ***out);

// True if o is a pending cover request that belongs to this time off.
bool wf_time_off_contains(const Wf__TimeOff *t, const Wf__Override *o);
// Returns the ID of the time off to which a request belongs, or "".
const char *wf_time_off_of(struct wf_db *db, struct wf_arena *a, const Wf__Override *o);
// Lists the pending requests of time off, by schedule, in op's arena.
size_t wf_time_off_requests(struct wf_op *op, const Wf__TimeOff *t, Wf__Override ***out);

// Returns the time off, or NULL. Needs schema 4.
Wf__TimeOff *wf_time_off_find(struct wf_db *db, struct wf_arena *a, const char *id);
// The same, but refuses if there is none.
Wf__TimeOff *wf_need_time_off(struct wf_op *op, const char *id);

void wf_time_off_request(struct wf_op *op, const Wf__RequestTimeOffRequest *r);
void wf_time_off_delete(struct wf_op *op, const Wf__DeleteTimeOffRequest *r);
// Call when the user is removed.
void wf_time_off_drop_user(struct wf_op *op, const char *user);
// Stores time off again that was deleted with its user. False if it overlaps other time off of theirs.
bool wf_time_off_restore(struct wf_op *op, Wf__TimeOff *t);

// The API handler has filled in starts_at.
int wf_query_time_off(struct wf_state_reader *r, const Wf__ListTimeOffRequest *q,
                      ProtobufCMessage **out, struct wf_err *err);

#endif
