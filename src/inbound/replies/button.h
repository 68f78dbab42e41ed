// SPDX-License-Identifier: Apache-2.0
// Slack's signature, and the answer to the button of an alert. Pure functions, any thread; the
// arena must be one that does not fail.
#ifndef WF_INTAKE_BUTTON_H
#define WF_INTAKE_BUTTON_H

#include "base/arena.h"
#include "base/buf.h"
#include "base/clock.h"

// True if Slack has signed the body with that secret within five minutes of now. The headers may be
// NULL. Without a secret nothing is signed.
bool wf_button_signed(struct wf_arena *a, const char *body, const char *secret,
                      const char *timestamp, const char *signature, wf_unix_ms now);
// Appends the answer that shows a text to the person alone, in either chat.
void wf_button_answer(struct wf_buf *out, const char *text);

#endif
