// SPDX-License-Identifier: Apache-2.0
// The key under which an alert is forwarded to its primary pager, such as "wf-42-1a2b3c". Each alert
// has its own, so that no webhook can be mistaken for another firing. Pure functions, any thread.
#ifndef WF_PAGER_FORWARD_KEY_H
#define WF_PAGER_FORWARD_KEY_H

#include <stdbool.h>

#include "base/arena.h"
#include "base/clock.h"

// The time tells clusters apart, and alerts whose numbers are reused after a restore.
const char *wf_forward_key(struct wf_arena *a, int64_t alert, wf_unix_ms opened_at);
bool wf_is_forward_key(const char *key);

#endif
