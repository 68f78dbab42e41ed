// SPDX-License-Identifier: Apache-2.0
// Slack's modals. inbound/replies/chat_input.h reads their submissions. Users' text is only ever plain_text,
// which has no markup and no mentions. Pure functions, any thread; the arena must be one that does
// not fail. The caller frees each result, which is NULL if memory runs out.
#ifndef WF_REPLIES_SLACK_FORM_H
#define WF_REPLIES_SLACK_FORM_H

#include <jansson.h>

#include "base/arena.h"
#include "domain/pager/delivery/chat_form.h"
#include "watchfire/internal/v1/chat.pb-c.h"

// In private_metadata, separates an incident from the form's hidden value "read_seq": "INC-7@1234".
#define WF_SLACK_READ_SEQ "@"
// Follows the subject in the private_metadata of a form that was opened from the Home tab.
#define WF_SLACK_FROM_HOME " home"

// Returns the view of a form.
json_t *wf_slack_form(struct wf_arena *a, const struct wf_chat_form *layout,
                      const Wf__ChatForm *form, bool from_home);
// Returns a view that only shows a text.
json_t *wf_slack_notice(struct wf_arena *a, const char *text);
// Returns the response to a submission that keeps the form open, with an error below a field. layout may be NULL.
json_t *wf_slack_form_error(struct wf_arena *a, const struct wf_chat_form *layout,
                            const char *text);

#endif
