// SPDX-License-Identifier: Apache-2.0
// Messages to chat channels (docs/guides/chat.md, decision 0068). The rules:
//
// - An alert that pages somebody has one card in each channel that it concerns. The card is edited
//   when the alert changes, and later pages answer in its thread. From schema 9 it also follows the
//   alert's text, at most every 20 seconds.
// - Each channel has a queue, and one page on its way (state/outbox/outbox.h). What does not fit into the
//   queue is counted, and the channel is told the number.
// - From schema 4 on, an incident's own channel in a chat with commands also shows its sitreps, status
//   updates and tasks. A channel that Slack creates for it has a pinned brief, and its responders are
//   invited. Messages wait until it exists, and go to a prepared channel if Slack refuses.
// - From schema 10, a service may give each incident a thread instead, which begins with the brief. Messages wait until
//   it exists, and go to the general channel if the service refuses. No channel gets a message both in the thread and
//   outside it.
// - From schema 5, an open incident also moves to a prepared channel if its channel refuses a post.
// - Only timers append events, so no page to a person waits for a chat.
//
// Beside this file, chat_edits.h has the queue of edits, chat_pages.h the edits of direct messages, chat_prompts.h the
// commander's questions, chat_groups.h user groups, and team_posts.h what teams hear of incidents.
#ifndef WF_STATE_CHAT_H
#define WF_STATE_CHAT_H

#include "state/alerts/alerts.h"
#include "state/policies/policy.h"

// True for the services that have chat commands.
bool wf_is_chat(Wf__Channel channel);
// Sets s->chat by the tables.
void wf_chat_load(struct wf_state *s);

// The alert has come to these people.
void wf_chat_paged(struct wf_op *op, const struct wf_alert *a, const struct wf_chosen *c);
// The alert was stored, and may have changed.
void wf_chat_follow(struct wf_op *op, const struct wf_alert *a);
// An incident has a new event.
void wf_chat_announce(struct wf_op *op, uint64_t incident, const Wf__Event *e);
// After a redaction: edits the pinned briefs of that incident (0: none), and of the newest open ones.
void wf_chat_refresh_briefs(struct wf_op *op, uint64_t incident);
// Edits the pinned brief of that incident, and its posts in teams' channels, if it has any.
void wf_chat_refresh_brief(struct wf_op *op, uint64_t incident);
// Queues the team's post about that cause, or its edit. False if the room's queue is full.
bool wf_chat_queue_symptoms(struct wf_op *op, const char *room, int64_t cause, const char *team);
// Says a line in a channel that is written as a team's. "": in none.
void wf_chat_say(struct wf_op *op, const char *channel, const char *text);
// Says it there, and in the channels for everything.
void wf_chat_tell_all(struct wf_op *op, const char *channel, const char *text);
// Says a line in the channels of an incident, and in none for everything.
void wf_chat_say_in(struct wf_op *op, uint64_t incident, const char *text);
// True if a chat has channels for incidents.
bool wf_chat_has_channels(struct wf_op *op);
// Returns the incident that has the channel with that id or name, or had it last; 0: none.
uint64_t wf_chat_incident(struct wf_op *op, Wf__Channel chat, const char *id, const char *name);
// True if the incident has the first prepared channel, and a real incident that has none shares it. Requires
// schema 4.
bool wf_chat_is_shared(struct wf_op *op, Wf__Channel chat, uint64_t incident);

// For a new private copy: keeps only the events of incidents in the queue, and adds those under way.
void wf_chat_take_over(struct wf_db *db, struct wf_arena *a);

// Makes a channel's next page.
void wf_chat_fall_due(struct wf_op *op, const char *room);
// True if that page gets no attempt after this pause: a channel's messages wait behind it.
bool wf_chat_gives_up(const Wf__Page *p, int64_t pause_ms);
// That page is over. message is the id that the provider has given it, or "".
void wf_chat_over(struct wf_op *op, const Wf__Page *p, const char *provider, const char *message);

// Returns the IDs that these users have in the chat, with commas.
const char *wf_chat_members(struct wf_db *db, struct wf_arena *a, Wf__Channel chat,
                            const char *users);
// For a service with places: turns the address of a post into the ID that the driver needs, and adds the service's URL.
void wf_chat_locate(struct wf_db *db, struct wf_arena *a, Wf__Delivery *d);

#endif
