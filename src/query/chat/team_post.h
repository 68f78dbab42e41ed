// SPDX-License-Identifier: Apache-2.0
// The post that tells a team's channel of its alerts that wait for a cause or a place. For a reader's thread.
#ifndef WF_QUERY_CHAT_TEAM_POST_H
#define WF_QUERY_CHAT_TEAM_POST_H

#include "state/outages/cause_facts.h"

// Sets the text and the card of a post with the action SYMPTOMS. Its facts get the IDs of the cause and its incident.
void wf_team_post_complete(struct wf_db *db, struct wf_arena *a, Wf__Delivery *d);

// Adds the post's button for these services, unless their names are too long for a button.
void wf_team_post_offer_services(struct wf_arena *a, Wf__ChatCard *card,
                                 const struct wf_cause_facts *cause, const char *const *services,
                                 size_t n);

#endif
