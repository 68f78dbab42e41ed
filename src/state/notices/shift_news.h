// SPDX-License-Identifier: Apache-2.0
// Tells everybody who gains or loses on-call time through a command or a timer, except its author. A person gets one
// message, whatever the number of schedules. Rules need not call anything here: state/oncall/shift_journal.h records
// their changes. From schema 10.
#ifndef WF_STATE_SHIFT_NEWS_H
#define WF_STATE_SHIFT_NEWS_H

#include "state/core/facts.h"

// Call after a successful command, and after each timer. Empties the journal.
void wf_shift_news_send(struct wf_op *op);

// Holds a notice that explains a change of shifts, such as the end of a swap, so that it and the difference become
// one message. False if the caller is to send it. schedule: the one to which it links, or "".
bool wf_shift_news_hold(struct wf_op *op, const char *user, const char *schedule,
                        const struct wf_notice *notice);

// True if that message has stood in for the user's handoff message, as they come on call or go off call.
bool wf_shift_news_had_handoff(struct wf_op *op, const char *schedule, const char *user,
                               bool comes);
// Call after a handoff has been announced.
void wf_shift_news_forget_handoff(struct wf_op *op, const char *schedule);

// Call when a user is active again. Tells them if their shifts have changed while they could get no message.
void wf_shift_news_catch_up(struct wf_op *op, const char *user);

// The handler of WF_DUE_SHIFT_NEWS.
void wf_shift_news_fall_due(struct wf_op *op, const char *user);

#endif
