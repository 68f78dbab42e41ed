// SPDX-License-Identifier: Apache-2.0
// Reads the fields that a command's row declares, from its words or from its submitted form, or asks for them.
#ifndef WF_STATE_CHAT_FIELDS_H
#define WF_STATE_CHAT_FIELDS_H

#include "state/chat/commands/chat_typed.h"

// Takes the fields from the rest of the text, so that wf_typed_value() returns them or their defaults. Returns true if the
// command can run. Otherwise call wf_typed_open_form(): a required field is missing, the text has words that fit no
// field, or a button was pressed in Slack.
bool wf_typed_fill(struct wf_typed *t);
// Answers with the command's form, which starts with the values that are known. subject is the ID that the command is
// about, or "". Returns NULL after refusing: in Mattermost, and after words that fit no field, with what to type.
Wf__ChatForm *wf_typed_open_form(struct wf_typed *t, const char *subject, const char *title);
// Refuses with what to type.
void wf_typed_refuse_usage(struct wf_typed *t, const char *subject);

// Skips words such as "to" and "for", which only make a command read well.
void wf_typed_skip_fillers(struct wf_typed *t);
// Returns the duration at the beginning of a text such as "1h30m" or "2 hours", or 0. Sets *rest, unless that is NULL.
int64_t wf_typed_duration(const char *text, const char **rest);

#endif
