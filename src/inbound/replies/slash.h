// SPDX-License-Identifier: Apache-2.0
// What Slack and Mattermost post when somebody types a slash command. Pure functions, any thread; the
// arena must be one that does not fail.
#ifndef WF_INTAKE_SLASH_H
#define WF_INTAKE_SLASH_H

#include <jansson.h>

#include "base/arena.h"
#include "base/buf.h"
#include "base/result.h"
#include "watchfire/internal/v1/pager.pb-c.h"

// Returns a field of the form. "" if it is missing or no text.
const char *wf_slash_field(struct wf_arena *a, const char *body, const char *name);
// Returns a ChatCommand's id for a trigger.
const char *wf_slash_id(struct wf_arena *a, const char *trigger);
// Returns a message of Slack without its markup for links, channels and groups. People stay mentions
// (domain/pager/delivery/chat_command.h).
const char *wf_slack_text(struct wf_arena *a, const char *text);

// Reads the form into all of *c but its provider. INVALID_ARGUMENT if it is no slash command.
int wf_slash_read(Wf__ChatCommand *c, struct wf_arena *a, Wf__Channel chat, const char *body,
                  struct wf_err *err);

// True if the form has that token, which is all the proof that Mattermost gives. "" is no token.
// Slack signs instead: see wf_button_signed().
bool wf_slash_has_token(struct wf_arena *a, const char *body, const char *token);

// Appends the answer that shows lines of text to the person alone, as they are. pressed: the command
// came from a button. attachments may be NULL.
void wf_slash_answer(struct wf_buf *out, Wf__Channel chat, const char *text, bool pressed,
                     const json_t *attachments);
void wf_chat_put_json(struct wf_buf *out, const json_t *value);

#endif
