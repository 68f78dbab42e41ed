// SPDX-License-Identifier: Apache-2.0
// Which subscribers get a story's updates. The rules:
//
// - Once a story has named a component, that component's subscribers get the story to its end.
// - A story that begins without components goes to everybody, and so does maintenance without components.
// - An incident whose components have all recovered gains no subscribers by that. Before schema 9, it went to everybody.
// - An incident whose posts were all withdrawn goes on in a new story, and the old story's subscribers follow it.
#ifndef WF_STATE_SITE_STORY_AUDIENCE_H
#define WF_STATE_SITE_STORY_AUDIENCE_H

#include "state/core/machine.h"

// Has the subscribers of these components get the story from that bulletin on.
void wf_story_add_groups(struct wf_db *db, const Wf__Bulletin *b, const char *const *groups,
                         size_t n);
// True if the subscriber is to get the bulletin.
bool wf_story_concerns(struct wf_op *op, const Wf__Site *site, const Wf__Bulletin *b,
                       const Wf__Subscriber *s);

#endif
