// SPDX-License-Identifier: Apache-2.0
// From schema 10, a post or an edit leaves the components that it does not name as they are. A component becomes
// operational only through ComponentStates.operational, or a resolution.
#ifndef WF_STATE_STILL_AFFECTED_H
#define WF_STATE_STILL_AFFECTED_H

#include "domain/pager/bulletin.h"
#include "state/core/machine.h"

// Completes a new post whose list already follows its states. It gets the components that its entry shows as affected.
void wf_post_keep_affected(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc,
                           Wf__StatusPost *post);
// Keeps a bulletin that adds a component from lowering the story's level, which gives the others their default state.
// Setting their states instead would overrule what was posted on the other side of a partition. before may be NULL.
void wf_bulletin_keep_level(struct wf_db *db, struct wf_arena *a, const Wf__Bulletin *before,
                            Wf__Bulletin *b);
// Completes an edit with the post's components and states that it does not name.
void wf_edit_keep_affected(struct wf_db *db, struct wf_arena *a, const Wf__StatusPost *post,
                           Wf__EditStatusPostRequest *edit);

#endif
