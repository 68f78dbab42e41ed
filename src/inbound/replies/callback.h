// SPDX-License-Identifier: Apache-2.0
// What Twilio posts to us: a form with a signature. Pure functions, any thread; the arena must be
// one that does not fail.
#ifndef WF_INTAKE_CALLBACK_H
#define WF_INTAKE_CALLBACK_H

#include "base/arena.h"
#include "base/buf.h"
#include "base/limits/intake.h"
#include "base/result.h"
#include "watchfire/internal/v1/pager.pb-c.h"

struct wf_callback {
    struct wf_arena *arena;
    size_t n;
    struct wf_callback_field {
        char *name, *value;
    } fields[WF_FORM_FIELDS_MAX]; // sorted
};

// Reads a form. INVALID_ARGUMENT if it is none, or has too many fields.
int wf_callback_read(struct wf_callback *c, struct wf_arena *a, struct wf_bytes body,
                     struct wf_err *err);
// True if signature is the X-Twilio-Signature of this form at that address. Without a token
// nothing is signed.
bool wf_callback_signed(const struct wf_callback *c, const char *url, const char *token,
                        const char *signature);
// Returns at most max bytes of a field as valid UTF-8, or "".
const char *wf_callback_field(const struct wf_callback *c, const char *name, size_t max);

// Fills in outcome and detail of a message or a call. False while it is still under way.
bool wf_callback_outcome(const struct wf_callback *c, Wf__OutcomeCommand *out);
// Returns the text of an incoming SMS. Twilio's other opt-out and opt-in keywords become STOP and START.
const char *wf_callback_reply(const struct wf_callback *c);

#endif
