// SPDX-License-Identifier: Apache-2.0
// The post that tells a team's channel of an incident of its services. It requires schema 9, and
// state/chat/commands/chat_posts.h words it when it is sent.
//
// - A channel gets one post for an incident, which is then edited. Where it cannot be edited, resolving and reopening
//   the incident get another post.
// - Private and quiet incidents, and drills, get none. Nor does a channel that gets the incident's announcements, or
//   whose post about an outage (state/outages/symptom_posts.h) names the incident.
#ifndef WF_STATE_PAGING_DELIVERY_TEAM_POSTS_H
#define WF_STATE_PAGING_DELIVERY_TEAM_POSTS_H

#include "state/core/machine.h"

// The incident is about to change, or has changed.
void wf_team_posts_look(struct wf_op *op, uint64_t incident);
// The timer WF_DUE_TEAM_POSTS.
void wf_team_posts_fall_due(struct wf_op *op, const char *id);
// Points a page for that room to the message that it edits, if there is one.
void wf_team_post_aim(struct wf_op *op, const char *room, Wf__Page *p);
// That page is over. message is the ID that the provider has given it, or "".
void wf_team_post_over(struct wf_op *op, const char *room, const Wf__Page *p, const char *provider,
                       const char *message);

#endif
