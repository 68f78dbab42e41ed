// SPDX-License-Identifier: Apache-2.0
// What people are told about the services that depend on a maintenance. Pure, any thread. Arenas must not fail.
// The state machine queues these texts for chat channels, so a change needs a schema check there.
#ifndef WF_WORDING_MAINTENANCE_H
#define WF_WORDING_MAINTENANCE_H

#include "base/arena.h"

// Returns "db", "db and web", or the first ten names "and 3 more".
const char *wf_service_list_text(struct wf_arena *a, const char *const *names, size_t n);

// Names n > 0 dependents, and says what happens if they alert. owner is the maintenance's, as it is shown.
const char *wf_dependents_text(struct wf_arena *a, const char *const *names, size_t n,
                               const char *owner);

#endif
