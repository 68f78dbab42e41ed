// SPDX-License-Identifier: Apache-2.0
// The messages about shifts that are answered in a chat, from schema 9 on. The rules:
//
// - Half an hour before somebody hands a schedule over, their chat contact method gets SHIFT_ENDING. No other contact
//   method does, so it wakes nobody. A gap after which they return is no handoff.
// - Each schedule has one timer for that. It sends what fell due between its time and now, and stores nothing else.
// - A cover request also goes to the recipient's chat contact method, where it has buttons.
// - A matched Slack account (chat_matches.h) gets both messages if no chat contact method does.
#ifndef WF_STATE_SHIFT_CHAT_H
#define WF_STATE_SHIFT_CHAT_H

#include "state/core/facts.h"

// Call after a schedule's shifts may have changed.
void wf_shift_ending_look(struct wf_op *op, const char *schedule);
void wf_shift_ending_fall_due(struct wf_op *op, const char *schedule);

// For wf_notices_tell_of_shifts(). Does nothing for other notices than cover requests and their reminders.
void wf_cover_request_to_chat(struct wf_op *op, const char *user, const char *schedule,
                              const struct wf_notice *notice);
// Returns the sentence that ends the stored text about n requests. From schema 9, it names the first.
const char *wf_cover_request_sentence(struct wf_op *op, const Wf__Override *first, size_t n);
// Returns the ID in that sentence, or NULL if the text has none.
const char *wf_cover_request_in(struct wf_arena *a, const char *text, bool *several);

#endif
