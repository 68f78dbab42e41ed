// SPDX-License-Identifier: Apache-2.0
// The text of a join token: "wfj1_", then a packed JoinToken and a checksum in URL-safe base64.
// Any thread.
#ifndef WF_PKI_JOIN_TOKEN_H
#define WF_PKI_JOIN_TOKEN_H

#include <stdbool.h>

#include "base/arena.h"
#include "base/result.h"
#include "watchfire/internal/v1/join.pb-c.h"

#define WF_JOIN_PATH "/cluster/join"
enum { WF_JOIN_TOKEN_MAX = 4096, WF_JOIN_REQUEST_MAX = 2 * WF_JOIN_TOKEN_MAX };

// Returns false if the token is too long.
bool wf_join_token_format(const Wf__JoinToken *token, char out[WF_JOIN_TOKEN_MAX]);
// Returns the token, in the arena, with valid names and addresses. NULL: err says what is wrong.
const Wf__JoinToken *wf_join_token_parse(struct wf_arena *arena, const char *text,
                                         struct wf_err *err);

#endif
