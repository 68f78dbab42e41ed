// SPDX-License-Identifier: Apache-2.0
// Silences: a kind of thing (state/things.h), and which of them holds an alert back.
#ifndef WF_STATE_SILENCE_H
#define WF_STATE_SILENCE_H

#include "state/holds.h"

// Checks the field "matchers" of a silence or a route.
bool wf_need_matchers(struct wf_op *op, const char **matchers, size_t n);

// Returns the hold of the first silence that matches and is newer than that event, or NULL.
Wf__Hold *wf_silence_hold(struct wf_case *c, uint64_t after_seq);

void wf_silence_fall_due(struct wf_op *op, const char *name);

#endif
