// SPDX-License-Identifier: Apache-2.0
// What follows when other people are on call. The rules:
//
// - A schedule is looked at when a shift ends, and when its shifts were worked out again; but only
//   if it has notices, a chat channel, a group or a handoff note, or tests a provider
//   (state/providers/condition.h).
// - Who is on call is compared with who was at the last look. So a change is announced once,
//   whatever caused it, and after a stall only the present is.
// - Who comes or goes is told at their first contact that takes updates and is no phone call. If a command
//   has moved the pager, its own message stands in for that (shift_news.h).
#ifndef WF_STATE_NOTICES_H
#define WF_STATE_NOTICES_H

#include "state/core/facts.h"

// Checks a schedule's fields for this. old is NULL for a new one.
void wf_notices_check(struct wf_op *op, const Wf__Schedule *old, const Wf__Schedule *s);
// Does what follows from a change of a schedule. One of the two may be NULL.
void wf_notices_changed(struct wf_op *op, const Wf__Schedule *old, const Wf__Schedule *s);
// The schedule's shifts may have changed.
void wf_notices_look(struct wf_op *op, const Wf__Schedule *s);
void wf_notices_fall_due(struct wf_op *op, const char *schedule);

// Returns the user's first contact that takes updates and is no phone call, or NULL.
const Wf__Contact *wf_notices_contact(struct wf_op *op, const char *user);
// Sends a notice to that contact. False if there is none, or it has had WF_NOTICES_HOURLY of the kind.
bool wf_notices_tell(struct wf_op *op, const char *user, Wf__PageKind kind,
                     const struct wf_notice *notice);
// The same for a change of shifts. The message links to the schedule.
void wf_notices_tell_of_shifts(struct wf_op *op, const char *user, const char *schedule,
                               const struct wf_notice *notice);
// True for the answer to a request of any kind, the news that none came, and for wf_is_stand_down(). Those two
// functions send it beyond WF_NOTICES_HOURLY, and the outbox retries it like a page.
bool wf_notice_is_answer(const struct wf_op *op, Wf__NoticeKind kind);
// True for the notices that are sent once and are still useful hours later, so that their retries go on.
bool wf_notice_is_lasting(Wf__NoticeKind kind);
// Sends such an answer to the user's next contact method, because this page has failed.
void wf_notices_pass_on(struct wf_op *op, const Wf__Page *p);
// Sends a notice that the user must get: to each contact that is no phone call, or else by a call.
void wf_notices_warn(struct wf_op *op, const char *user, const struct wf_notice *notice);
// Tells a user of an assignment, unless they are the caller. It must not wake them, so it
// prefers email, is never a call, and is an SMS only to a number that takes low-urgency pages.
// False if nothing was sent.
bool wf_notices_assigned(struct wf_op *op, const char *user, const struct wf_notice *notice);

#endif
