// SPDX-License-Identifier: Apache-2.0
// A world as outsiders meet it: service "runtime" pages ricardo, and has two routing keys.
#ifndef WF_TESTS_API_OUTSIDE_H
#define WF_TESTS_API_OUTSIDE_H

#include "world_call.h"

#define OUTSIDE_KEY       "0123456789abcdef0123456789abcdef"
#define OUTSIDE_OTHER_KEY "fedcba9876543210fedcba9876543210"
#define OUTSIDE_URL       "https://page.example.org"

// For cmocka: *state is the world.
int outside_make(void **state);
int outside_end(void **state);

// A call that must succeed. The body is a format, with ' for ". Returns as world_text() does.
const char *outside_call(struct world *w, const char *method, const char *body, ...)
    __attribute__((format(printf, 3, 4)));

// Sends a whole request. The world does not turn.
struct wf_exchange *outside_send(struct world *w, struct wf_exchange *ex, const char *body);
// The same as Twilio does it. The form is sorted, and its only escape is %2B.
struct wf_exchange *outside_twilio(struct world *w, const char *path, const char *secret,
                                   const char *form);
// Turns, checks status and words of the answer, and closes the exchange.
void outside_expect(struct world *w, struct wf_exchange *ex, int status, const char *words);

// Gives ricardo a phone on that channel, with provider "twilio" whose secret is "token", and pages
// him for ALT-1. Returns the page's token.
const char *outside_page(struct world *w, const char *channel);

#endif
