// SPDX-License-Identifier: Apache-2.0
// From schema 10, a post or an edit leaves the components that it does not name as they are. A component becomes
// operational only through ComponentStates.operational, or a resolution.
#ifndef WF_STATE_STILL_AFFECTED_H
#define WF_STATE_STILL_AFFECTED_H

#include "state/core/machine.h"

// Completes a new post whose list already follows its states. It gets the components that its entry shows as affected.
// If it adds a component, it also gets the states that the default of its kind would otherwise lower.
void wf_post_keep_affected(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc,
                           Wf__StatusPost *post);
// The same for a post that was accepted without a quorum. Its list is complete, and `view` is what its author saw.
void wf_post_keep_states(struct wf_db *db, struct wf_arena *a, const Wf__AuthorView *view,
                         Wf__StatusPost *post);
// Completes an edit with the post's components and states that it does not name.
void wf_edit_keep_affected(struct wf_db *db, struct wf_arena *a, const Wf__StatusPost *post,
                           Wf__EditStatusPostRequest *edit);

#endif
