// SPDX-License-Identifier: Apache-2.0
// Adds to the reply to a chat command what the state machine leaves to its reader. For a reader's thread.
#ifndef WF_STATE_WORDING_CHAT_REPLY_H
#define WF_STATE_WORDING_CHAT_REPLY_H

#include "domain/wording/describe.h"
#include "state/state.h"

// Words the reply's times in that zone, appends its warnings, and adds the loose ends of its handoff.
void wf_state_complete_chat_reply(struct wf_state_reader *r, struct wf_arena *a,
                                  struct wf_time_zone zone, wf_unix_ms now,
                                  Wf__AnswerResult *reply);

#endif
