// SPDX-License-Identifier: Apache-2.0
// What the chat commands about shifts share: finding a schedule or a shift, and naming it.
#ifndef WF_STATE_CHAT_SCHEDULES_H
#define WF_STATE_CHAT_SCHEDULES_H

#include "domain/pager/delivery/chat_command.h"
#include "state/chat/commands/chat_typed.h"

enum { WF_SHIFT_DAYS_AHEAD = 100 };

struct wf_user_shift {
    const char *schedule; // NULL: there is none
    wf_unix_ms from, until;
};

// Returns the schedule's display name, or else its ID.
const char *wf_schedule_title(struct wf_op *op, const char *schedule);
// Returns "ops from Mon 18 Jan, 09:00 CET until Tue 19 Jan, 09:00 CET".
const char *wf_override_period(struct wf_op *op, const Wf__Override *o);

// Finds the user's first shift that ends after that time, in that schedule, or in all if it is "". upcoming: the
// shift must also begin later.
struct wf_user_shift wf_next_shift(struct wf_op *op, const char *user, const char *schedule,
                                   wf_unix_ms after, bool upcoming);

// Takes the next word, in lower case.
const char *wf_typed_lower_word(struct wf_typed *t);
// Takes a schedule's name, and returns its ID. Returns "" if the text goes on otherwise, and NULL after asking which is meant.
const char *wf_typed_take_schedule(struct wf_typed *t);
// Rejects the command. schedule may be "". period is NULL if the command asks for the next shift.
void wf_typed_say_no_shift(struct wf_typed *t, const char *user, const char *schedule,
                           const struct wf_chat_period *period);
// Says how to cancel the override, request or time off with that ID, and adds a button for it.
void wf_typed_offer_cancellation(struct wf_typed *t, const char *label, const char *id);

#endif
