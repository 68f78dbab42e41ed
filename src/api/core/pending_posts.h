// SPDX-License-Identifier: Apache-2.0
// Adds the posts that this server holds without a quorum to stale reads of incidents. The private copy lacks most of
// an incident's history, so the real state answers, and the copy adds to that.
#ifndef WF_API_CORE_PENDING_POSTS_H
#define WF_API_CORE_PENDING_POSTS_H

#include "api/core/context.h"

// Returns the type of the request's response if it can show pending posts, or NULL.
const ProtobufCMessageDescriptor *wf_pending_posts_response(const ProtobufCMessage *request);
// Adds them to such a response, in the arena.
void wf_pending_posts_add(struct wf_api *api, struct wf_arena *a, const ProtobufCMessage *request,
                          ProtobufCMessage *response);

#endif
