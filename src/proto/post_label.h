// SPDX-License-Identifier: Apache-2.0
// How people are shown the posts that a server has accepted without a quorum.
#ifndef WF_PROTO_POST_LABEL_H
#define WF_PROTO_POST_LABEL_H

#include "proto/arena.h"
#include "watchfire/v1/incident.pb-c.h"

// Returns "Sitrep 3", or only the noun for a post that has no number yet.
const char *wf_numbered(struct wf_arena *a, const char *noun, uint32_t number);
// Returns " [no quorum, region syd]", which also says if the post is superseded; "" for NULL.
const char *wf_post_label(struct wf_arena *a, const Wf__NoQuorumPost *mark);

// Returns " (acting)" if the role's holder took it without a quorum and that is not merged yet; otherwise "".
static inline const char *wf_acting_label(const Wf__RoleAssignment *role)
{
    return role->acting ? " (acting)" : "";
}

#endif
