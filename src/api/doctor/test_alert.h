// SPDX-License-Identifier: Apache-2.0
// A test alert is an Events API request with a reserved integration key. It takes the route and the
// parser of a real alert, and stops before it would become a command. The dedup_key of the response
// proves which member answered: it is an HMAC of the request's dedup_key under that member's secret
// (api/services/reports.h), and so tells nothing to a client that is not a member. Front thread.
#ifndef WF_API_TEST_ALERT_H
#define WF_API_TEST_ALERT_H

#include "api/core/visit.h"

#define WF_TEST_ALERT_PATH   "/v2/enqueue"
#define WF_TEST_ALERT_PROOF  "not-paged-" // begins every proof
#define WF_TEST_ALERT_SENDER (UINT64_MAX - 1)

// Returns the body of a test alert.
const char *wf_test_alert_body(struct wf_arena *a, const char *nonce);
// Returns the proof that the member with that secret responds with.
const char *wf_test_alert_proof(struct wf_arena *a, const uint8_t secret[WF_HASH_SIZE],
                                const char *nonce);

bool wf_is_test_alert(const struct wf_visit *v, const char *routing_key);
// Sets v->note to the proof, unless the node would refuse a real alert.
int wf_test_alert_accept(struct wf_visit *v, const char *nonce, struct wf_err *err);

#endif
