// SPDX-License-Identifier: Apache-2.0
// Checks one resource at a time with the state machine's own rules, on an empty state in memory. This gives
// `watchfire validate` the required fields and ranges without a second copy of them. One thread.
#ifndef WF_STATE_OFFLINE_CHECK_H
#define WF_STATE_OFFLINE_CHECK_H

#include "state/state.h"

// The caller closes *out with wf_state_close().
int wf_offline_open(struct wf_state **out, wf_unix_ms now, struct wf_err *err);

// Reports each invalid field of an entry in the files of `apply`, except where the verdict depends on what a cluster
// has. field is a path such as "policy.steps[0].wait". The state stays empty.
void wf_offline_check(struct wf_state *s, const ProtobufCMessage *resource,
                      void (*report)(void *ctx, const char *field, const char *message), void *ctx);

#endif
