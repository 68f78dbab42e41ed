// SPDX-License-Identifier: Apache-2.0
// What "alerts like this one" means for a silence. Pure function, any thread. The state machine depends on its result.
#ifndef WF_PAGER_MATCHER_LIKE_H
#define WF_PAGER_MATCHER_LIKE_H

#include "base/arena.h"
#include "watchfire/v1/alert.pb-c.h"

// Returns a matcher for the label alertname, or else for the summary. The arena must be one that does not fail.
const char *wf_matcher_like(struct wf_arena *a, const Wf__Signal *s);

#endif
