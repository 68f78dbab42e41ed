// SPDX-License-Identifier: Apache-2.0
// What the parsers of the chat services share. Only for the files behind chat_input.h.
#ifndef WF_REPLIES_CHAT_PAYLOAD_H
#define WF_REPLIES_CHAT_PAYLOAD_H

#include <jansson.h>

#include "base/clock.h"
#include "inbound/replies/chat_input.h"

#define WF_LETTERS_AND_DIGITS "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"

// The parsers. They fill an input that has its defaults, and return false if the body is nothing that Watchfire asks
// for.
bool wf_slack_input_read(struct wf_chat_input *in, struct wf_arena *a, const char *body);
bool wf_mattermost_input_read(struct wf_chat_input *in, struct wf_arena *a, const char *body);
bool wf_teams_input_read(struct wf_chat_input *in, struct wf_arena *a, const char *body);

// Initialises the tree's arena, which the caller must free. NULL if the text is no JSON.
const json_t *wf_payload_parse(struct wf_arena *tree, const void *text, size_t len);
// Returns a copy of a string member, or "". object may be NULL.
const char *wf_payload_text(struct wf_arena *a, const json_t *object, const char *name);
// The same, cut to the length of an address.
const char *wf_payload_name(struct wf_arena *a, const json_t *object, const char *name);
// False for an empty string.
bool wf_consists_of(const char *s, const char *characters);

// Appends a value, unless it is empty or the command has too many.
void wf_input_add_value(struct wf_arena *a, Wf__ChatCommand *c, const char *name,
                        const char *value);
// Returns what follows the verb and the incident's ID. NULL if the command has another verb.
const char *wf_input_arguments(const char *text, const char *verb);
// Returns the text of a note that quotes a message.
const char *wf_input_quotation(struct wf_arena *a, const char *author, const char *chat,
                               wf_unix_ms at, const char *text, const char *link);
// Reads a slash command, which is a URL-encoded form.
bool wf_input_slash_command(struct wf_chat_input *in, struct wf_arena *a, Wf__Channel chat,
                            const char *body);
// Reads a press. True if the word is that of an alert's button; otherwise the button runs a command.
bool wf_input_alert_button(struct wf_chat_input *in, const char *word, const char *token);
// Begins to read a submitted form. False if the name is no command's.
bool wf_input_begin_form(struct wf_chat_input *in, struct wf_arena *a, const char *name,
                         const char *subject, const char *read_seq);
// Call after the last value. form_id tells the form from others. False if it is empty.
bool wf_input_end_form(struct wf_chat_input *in, struct wf_arena *a, const char *form_id);

#endif
