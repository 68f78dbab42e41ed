// SPDX-License-Identifier: Apache-2.0
// The routes that Twilio calls, and those of Telnyx, whose rows have a `with`.
// Each request must be signed with the secret of the provider that it
// is about. Functions of rows (net/http/routes.h); front thread.
#ifndef WF_API_CALLBACKS_H
#define WF_API_CALLBACKS_H

#include "net/http/routes.h"

struct wf_callback;
struct wf_visit;

// For begin(): reads the form, and checks that the provider has signed it. The name must not be in
// the reader's memory. The reason BAD_URL means that the provider has signed it for another URL.
int wf_callbacks_verify(struct wf_visit *v, struct wf_callback *c, const char *provider,
                        struct wf_err *err);
// Returns the header with the signature, or NULL.
const char *wf_callbacks_signature(struct wf_visit *v);
// For end(): answers with the error.
void wf_callbacks_refuse(struct wf_visit *v, const struct wf_err *err);

// What became of a message or a call. parts: a page's token, and the attempt.
void wf_on_twilio_status(void *api, struct wf_request *r, const char *const *parts);
// A key was pressed in a call. parts: the page's token.
void wf_on_twilio_key(void *api, struct wf_request *r, const char *const *parts);
// An SMS has come. parts: the provider's name.
void wf_on_twilio_sms(void *api, struct wf_request *r, const char *const *parts);

#endif
