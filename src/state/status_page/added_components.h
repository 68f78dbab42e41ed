// SPDX-License-Identifier: Apache-2.0
// Remembers the components that were added to an incident after its last status post, so that the next post includes
// them. A component that an earlier post has left out on purpose, or has called operational, stays out. Requires schema 9.
#ifndef WF_STATE_SITE_ADDED_COMPONENTS_H
#define WF_STATE_SITE_ADDED_COMPONENTS_H

#include "state/core/machine.h"

// Call before an incident is stored with other components.
void wf_added_components_update(struct wf_op *op, const Wf__Incident *inc);
// Call when a duplicate that has no entry on the status page brings its components to another incident.
void wf_added_components_merge(struct wf_op *op, const Wf__Incident *duplicate,
                               const Wf__Incident *into);
// Call when the incident has a new post.
void wf_added_components_posted(struct wf_op *op, const Wf__Incident *inc,
                                const Wf__StatusPost *post);

// Returns those added components that the list does not have, in the arena.
const char **wf_added_components(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc,
                                 const char *const *listed, size_t n_listed, size_t *n);

#endif
