// SPDX-License-Identifier: Apache-2.0
// Words a commander's prompt, a team's post about an incident, and a change of role, when they are sent to a chat.
#ifndef WF_STATE_CHAT_CHAT_POSTS_H
#define WF_STATE_CHAT_CHAT_POSTS_H

#include "state/chat/commands/chat_typed.h"

// Sets the text and the card of a delivery with the action PROMPT or TEAM_POST. False for any other delivery.
bool wf_chat_complete_post(struct wf_db *db, struct wf_arena *a, Wf__Delivery *d);
// Adds "Post sitrep" to the page that says that a sitrep is due.
void wf_chat_offer_sitrep(struct wf_db *db, struct wf_arena *a, Wf__Delivery *d);
// Returns the announcement of a change of role as a sentence. stored is the page's text, whose mention is kept.
const char *wf_chat_role_change(struct wf_db *db, struct wf_arena *a, const Wf__Event *e,
                                const char *stored);

// The command behind a prompt's buttons: "prompt INC-42 KIND ANSWER", or "prompt INC-42 KIND Later". It names the
// kind, so that an old button cannot answer a newer question.
void wf_verb_prompt(struct wf_typed *t);

#endif
