// SPDX-License-Identifier: Apache-2.0
// The post that tells a team's channel of its alerts that wait for a cause. It requires schema 9, and
// state/chat/commands/chat_outage.h words it when it is sent.
//
// - `symptom_posts` has a row for each cause and team. The row without a team stands for the brief of the cause's incident.
// - A post is edited when its text would change, at most every 20 seconds.
// - Where it cannot be edited, only the end of the wait gets a second post.
#ifndef WF_STATE_PAGING_DELIVERY_SYMPTOM_POSTS_H
#define WF_STATE_PAGING_DELIVERY_SYMPTOM_POSTS_H

#include "state/outages/cause_facts.h"

// Queues the posts and edits that the cause needs. It may set WF_DUE_SYMPTOM_NEWS for the rest.
void wf_symptom_posts_follow(struct wf_op *op, const struct wf_cause_facts *cause);
// The alert's text was redacted. If it is a cause, its posts are edited.
void wf_symptom_posts_refresh(struct wf_op *op, int64_t cause);
// Points a page for that room to the message that it edits, if there is one.
void wf_symptom_post_aim(struct wf_op *op, const char *room, Wf__Page *p);
// That page is over. message is the ID that the provider has given it, or "".
void wf_symptom_post_over(struct wf_op *op, const char *room, const Wf__Page *p,
                          const char *provider, const char *message);

#endif
