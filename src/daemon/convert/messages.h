// SPDX-License-Identifier: Apache-2.0
// Decodes messages that release ed3c0644 stored. Three of them have changed their encoding since:
// Incident, AccessChanged and ClusterChanged. Pure functions, any thread.
#ifndef WF_CONVERT_MESSAGES_H
#define WF_CONVERT_MESSAGES_H

#include "proto/arena.h"
#include "watchfire/v1/log.pb-c.h"

// Return the equivalent current message, allocated in the arena, or NULL if the bytes are malformed.
Wf__Incident *wf_convert_incident(struct wf_arena *a, struct wf_bytes old);
Wf__Event *wf_convert_event(struct wf_arena *a, struct wf_bytes old);

// True unless the Raft entry holds only timer ticks and token usage times, which can be dropped.
bool wf_convert_entry_has_writes(struct wf_bytes entry);

#endif
