// SPDX-License-Identifier: Apache-2.0
// What "alerts like this one" means for a silence. Pure function, any thread. The state machine depends on its result.
#ifndef WF_PAGER_MATCHER_LIKE_H
#define WF_PAGER_MATCHER_LIKE_H

#include "base/arena.h"
#include "watchfire/v1/alert.pb-c.h"

// Lists a matcher for the label alertname, or else for the summary; and then one for each label that gives the alert's
// environment or place, so that a silence for staging spares production. The arena must be one that does not fail.
size_t wf_matchers_like(struct wf_arena *a, const Wf__Signal *s, const char ***out);

#endif
