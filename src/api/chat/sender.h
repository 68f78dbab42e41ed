// SPDX-License-Identifier: Apache-2.0
// Asks a chat service about the sender of a command or a button press whom Watchfire does not know. For a visit's
// begin(). API worker thread.
#ifndef WF_API_CHAT_SENDER_H
#define WF_API_CHAT_SENDER_H

#include "api/core/visit.h"
#include "delivery/notify/dispatch.h"
#include "inbound/replies/chat_input.h"

// Sets *sender, in the visit's arena, if the service has described the member. False while the visit waits for it.
bool wf_chat_identify(struct wf_visit *v, Wf__Channel chat, const char *provider,
                      const struct wf_chat_input *in, Wf__ChatMember **sender);
// Returns the body of the service's response, until the next call. It is empty after a failure, and while the visit
// waits.
struct wf_bytes wf_chat_look_up(struct wf_visit *v, const struct wf_dispatch *e);

#endif
