// SPDX-License-Identifier: Apache-2.0
// One POST of JSON to a node, outside of the RPC API. It blocks; any thread.
#ifndef WF_CLI_POST_H
#define WF_CLI_POST_H

#include "net/tls/tls.h"

// Returns the HTTP status, or 0 if there was none in time. *said gets the beginning of the answer,
// or why there was none.
int wf_cli_http_post(struct wf_tls *tls, const char *endpoint, const char *path, const char *json,
                     unsigned timeout_ms, struct wf_err *said);

#endif
