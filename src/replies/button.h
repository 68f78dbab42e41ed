// SPDX-License-Identifier: Apache-2.0
// What Slack and Mattermost post when somebody presses a button. Pure functions, any thread; the
// arena must be one that does not fail.
#ifndef WF_INTAKE_BUTTON_H
#define WF_INTAKE_BUTTON_H

#include "base/arena.h"
#include "base/buf.h"
#include "base/clock.h"
#include "base/result.h"
#include "watchfire/internal/v1/pager.pb-c.h"

struct wf_button {
    Wf__Channel channel; // by the body's form
    Wf__Answer answer;
    const char *token;  // of the page
    const char *member; // as the address of a contact
};

// INVALID_ARGUMENT if the body is not about a button of ours.
int wf_button_read(struct wf_button *b, struct wf_arena *a, const char *body, struct wf_err *err);
// True if Slack has signed the body with that secret within five minutes of now. The headers may be
// NULL. Without a secret nothing is signed.
bool wf_button_signed(struct wf_arena *a, const char *body, const char *secret,
                      const char *timestamp, const char *signature, wf_unix_ms now);
// Appends the answer that shows a text to the person alone, in either chat.
void wf_button_answer(struct wf_buf *out, const char *text);

#endif
