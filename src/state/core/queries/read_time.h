// SPDX-License-Identifier: Apache-2.0
// The time of a read. The state's own time is that of its last command, which may be hours ago in a quiet cluster.
#ifndef WF_STATE_READ_TIME_H
#define WF_STATE_READ_TIME_H

#include "state/state.h"

// Sets the cluster's time for the reader's next queries.
void wf_reader_set_time(struct wf_state_reader *r, wf_unix_ms now);
// For a query: returns that time, or the state's if that is later.
wf_unix_ms wf_reader_now(struct wf_state_reader *r);
// True if a query has asked for the time since it was set. Its answer must not be cached.
bool wf_reader_used_time(const struct wf_state_reader *r);

#endif
