// SPDX-License-Identifier: Apache-2.0
// Calls to a world as JSON, without a connection.
#ifndef WF_TESTS_API_WORLD_CALL_H
#define WF_TESTS_API_WORLD_CALL_H

#include "fake_exchange.h"
#include "world.h"

// POST body to "Service/Method" of watchfire.v1, with a token unless NULL; turn; the exchange is to
// be closed with fake_close(ex, WF_OK).
struct wf_exchange *world_call(struct world *w, const char *method, const char *token,
                               const char *body);
// The same without the turn.
struct wf_exchange *world_send(struct world *w, const char *method, const char *token,
                               const char *body);
// A call of which only the answer's text matters; valid until the next. *status may be NULL.
const char *world_text(struct world *w, const char *method, const char *token, const char *body,
                       int *status);
// The value of "key":"..." in an answer, copied.
void world_value(const char *text, const char *key, char *out, size_t size);

void assert_has(const char *text, const char *words);
// INC-1.
void world_declare(struct world *w);
// A token of ricardo's with that role; its id if wanted.
void world_token(struct world *w, const char *role, char secret[64], char id[32]);

#endif
