// SPDX-License-Identifier: Apache-2.0
// What a user's Home tab in Slack shows. It has nothing of private incidents. For a reader's thread.
#ifndef WF_STATE_READS_CHAT_HOME_H
#define WF_STATE_READS_CHAT_HOME_H

#include "base/arena.h"
#include "state/state.h"
#include "watchfire/internal/v1/chat.pb-c.h"

// The result is in the arena. Its texts have the placeholders of wf_chat_time(), and are not yet filtered for secrets.
const Wf__ChatHome *wf_state_chat_home(struct wf_state_reader *r, struct wf_arena *a,
                                       const char *user, wf_unix_ms now);

#endif
