// SPDX-License-Identifier: Apache-2.0
// Reads the fields that a command's row declares, from its words or from its submitted form, or asks for them.
#ifndef WF_STATE_CHAT_FIELDS_H
#define WF_STATE_CHAT_FIELDS_H

#include "domain/pager/delivery/chat_command.h"
#include "state/chat/commands/chat_typed.h"

// Takes the fields from the rest of the text, so that wf_typed_value() returns them or their defaults. Returns true if the
// command can run. Otherwise call wf_typed_open_form(): a required field is missing, the text has words that fit no
// field, or a button was pressed in a chat with forms.
bool wf_typed_fill(struct wf_typed *t);
// Answers with the command's form, which starts with the values that are known. subject is the ID that the command is
// about, or "". Returns NULL after refusing: in a chat without forms, and after words that fit no field, with what to type.
Wf__ChatForm *wf_typed_open_form(struct wf_typed *t, const char *subject, const char *title);
// The same with an explanation above the fields. From schema 10, it also opens the form after words that fit no field.
Wf__ChatForm *wf_typed_offer_form(struct wf_typed *t, const char *subject, const char *text);
// Refuses with what to type.
void wf_typed_refuse_usage(struct wf_typed *t, const char *subject);

// Skips words such as "to" and "for", which only make a command read well.
void wf_typed_skip_fillers(struct wf_typed *t);
// Returns the duration at the beginning of a text such as "1h30m" or "2 hours", or 0. Sets *rest, unless that is NULL.
int64_t wf_typed_duration(const char *text, const char **rest);
// Takes days or times, such as "tomorrow 6pm to 8am". Call it before wf_typed_fill(). False if the text goes on otherwise.
bool wf_typed_take_period(struct wf_typed *t, struct wf_chat_period *out);
// Returns the time in the value of a WF_CHAT_TIME field, or 0.
wf_unix_ms wf_typed_seconds(const char *seconds);
void wf_typed_prefill_time(struct wf_typed *t, const char *name, wf_unix_ms at);

#endif
