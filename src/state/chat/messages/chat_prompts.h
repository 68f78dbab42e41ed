// SPDX-License-Identifier: Apache-2.0
// From schema 9, the commander gets the prompts of state/commander/loop.h in a direct message, and nobody else does.
// state/chat/commands/chat_posts.h words them when they are sent.
//
// - `chat_prompts` has the prompt that stands in each incident. Each commander gets it once.
// - When that prompt ends, its message loses its buttons.
#ifndef WF_STATE_PAGING_DELIVERY_CHAT_PROMPTS_H
#define WF_STATE_PAGING_DELIVERY_CHAT_PROMPTS_H

#include "state/core/machine.h"

// That prompt stands now; NULL: none does.
void wf_chat_prompt_follow(struct wf_op *op, const Wf__Incident *inc, const Wf__Prompt *p);
// Completes a page that was taken from the queue. False if its prompt has ended.
bool wf_chat_prompt_aim(struct wf_op *op, Wf__Page *p);
// That page is over. message is the ID that the provider has given it, or "".
void wf_chat_prompt_over(struct wf_op *op, const Wf__Page *p, const char *provider,
                         const char *message);

// Returns the address for direct messages to the user in the chat, or "".
const char *wf_chat_address_of(struct wf_db *db, struct wf_arena *a, Wf__Channel chat,
                               const char *user);

#endif
