// SPDX-License-Identifier: Apache-2.0
// Gives a chat command the warnings that its request would have in the API.
#ifndef WF_STATE_CHAT_WARNINGS_H
#define WF_STATE_CHAT_WARNINGS_H

#include "state/chat/commands/chat_typed.h"

// Like wf_typed_ask(), and puts the response's warnings into the reply.
const void *wf_typed_ask_and_warn(struct wf_typed *t, Wf__Command__RequestCase which,
                                  const void *request);

#endif
