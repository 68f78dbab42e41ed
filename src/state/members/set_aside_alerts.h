// SPDX-License-Identifier: Apache-2.0
// Alerts about work that nodes have set aside after crashes. The first node that reports some work
// opens its alert, which resolves when no node reports it any more.
#ifndef WF_STATE_SET_ASIDE_ALERTS_H
#define WF_STATE_SET_ASIDE_ALERTS_H

#include <stdbool.h>

#include "watchfire/internal/v1/set_aside.pb-c.h"

struct wf_op;
struct wf_state_reader;

void wf_set_aside_note(struct wf_op *op, const Wf__SetAsideCommand *c);
// The node was removed.
void wf_set_aside_forget(struct wf_op *op, const char *node);

// True if the command would change anything. Its keys must be distinct.
bool wf_state_set_aside_differs(struct wf_state_reader *r, const Wf__SetAsideCommand *c);

#endif
