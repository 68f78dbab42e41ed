// SPDX-License-Identifier: Apache-2.0
// A ChatCard as the attachments of a message in Slack or Mattermost. These functions use the letter's
// arena, provider, secret and URLs. The caller frees each JSON value, which is NULL if memory runs
// out. Pure functions, any thread.
#ifndef WF_NOTIFY_CHAT_CARD_H
#define WF_NOTIFY_CHAT_CARD_H

#include <jansson.h>

#include "delivery/notify/provider.h"
#include "domain/wording/describe.h"

// Returns the word of the secret with which requests are checked: Slack's signing secret, or the
// token of Mattermost's slash command. "" if there is none.
const char *wf_chat_signing_secret(const char *secret);
// Mattermost signs nothing, but hides a button's context from its users. Returns the proof for that
// context, or "" without a token. It allows no more than the token does.
const char *wf_card_proof(struct wf_arena *a, const char *token, const char *command);

// Escapes users' text, so that it has no markup and mentions nobody. Its URLs become links.
const char *wf_card_escape(const struct wf_letter *l, const char *s);
// Returns a fact's value as plain text of limited length, without its time. It is not escaped.
const char *wf_card_fact_text(const struct wf_letter *l, const Wf__ChatFact *fact);
const char *wf_card_colour(Wf__ChatTone tone);

// Returns a Block Kit button.
json_t *wf_slack_button(const char *action_id, const char *label, const char *value);
// Returns an array with the card's buttons. It is empty if their presses could not reach Watchfire,
// or if card is NULL.
json_t *wf_card_actions(const struct wf_letter *l, const Wf__ChatCard *card);
// False if a press of a button could not come back, so that cards have none.
bool wf_card_has_actions(const struct wf_letter *l);
// Returns the attachments for that content and those buttons, and takes both over. content may be NULL.
json_t *wf_chat_attachments(const struct wf_letter *l, Wf__ChatTone tone, json_t *content,
                            json_t *actions);
// Returns the attachments of a whole card. Slack shows times in each reader's zone, and Mattermost in
// this one.
json_t *wf_card_attachments(const struct wf_letter *l, const Wf__ChatCard *card,
                            struct wf_time_zone zone);

#endif
