// SPDX-License-Identifier: Apache-2.0
// The alerts in the reply to chat's `status`. Folding reads every open alert, so a reader does it, and not the state
// machine, which would delay pages.
#ifndef WF_STATE_READS_CHAT_STATUS_H
#define WF_STATE_READS_CHAT_STATUS_H

#include "base/arena.h"
#include "state/state.h"

// If the reply ends with WF_CHAT_OPEN_ALERTS, returns a copy in the arena with what was asked for in its place. Returns
// the reply itself otherwise, or if the alerts cannot be read. asked is NULL before schema 10.
const char *wf_state_with_open_alerts(struct wf_state_reader *r, struct wf_arena *a,
                                      const char *reply, const Wf__ChatStatus *asked);

#endif
