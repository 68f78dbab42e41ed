// SPDX-License-Identifier: Apache-2.0
// What overrides.c shares with the rules of time off and of cover in parts. Only state/oncall and
// query/actions include this.
#ifndef WF_STATE_OVERRIDE_RULES_H
#define WF_STATE_OVERRIDE_RULES_H

#include "state/oncall/coverage.h"
#include "state/oncall/overrides.h"

// Stores an override or a request, with an event. Without an ID it gets one, and without made_by it is the caller's.
void wf_override_put(struct wf_op *op, Wf__Override *o, const char *sentence);
void wf_override_drop(struct wf_op *op, Wf__Override *o, const char *sentence);
// Stores what the cluster derives for a stored override, or its schedule's new name, without an event.
void wf_override_amend(struct wf_op *op, const Wf__Override *o);
// Returns the override or request, or NULL after refusing.
Wf__Override *wf_need_override(struct wf_op *op, const char *id);

// Call when the user's requests may have been settled. Sets WF_DUE_COVER_MESSAGES.
void wf_cover_messages_watch(struct wf_op *op, const char *user);

// Keeps a dropped half of a swap out of all lists, so that a script can still delete it once.
void wf_override_keep_cancelled(struct wf_op *op, const Wf__Override *o);
Wf__Override *wf_override_find_cancelled(struct wf_op *op, const char *id);
void wf_override_delete_row(struct wf_op *op, const Wf__Override *o);

// A time for an event's sentence, and the sentence for a new override.
const char *wf_override_time(struct wf_op *op, const Google__Protobuf__Timestamp *t);
const char *wf_override_sentence(struct wf_op *op, const Wf__Override *o);

// Checks that the hours are in the future, and that the schedule's shifts are known for them. Moves *starts to now if
// it is earlier.
bool wf_need_shift_period(struct wf_op *op, const char *schedule,
                          Google__Protobuf__Timestamp **starts,
                          const Google__Protobuf__Timestamp *ends);
// Checks that the schedule has room for more overrides of the caller.
bool wf_need_override_room(struct wf_op *op, const char *schedule, size_t more);
// Checks that the schedule's roster has room for a user, and for the partner of a swap. Either may be "".
bool wf_need_roster_room(struct wf_op *op, const char *schedule, const char *user,
                         const char *partner);

// True if the user is on call at some time in the period that is still to come.
bool wf_has_hours(struct wf_op *op, const char *schedule, const char *user,
                  const Google__Protobuf__Timestamp *starts,
                  const Google__Protobuf__Timestamp *ends);

// Deletes the cover requests for which a new override leaves no hours. Call after the refresh.
void wf_close_covered_requests(struct wf_op *op, const Wf__Override *cover);

#endif
