// SPDX-License-Identifier: Apache-2.0
// Chooses the chat channels of teams and incidents, for the files behind state/chat/messages/chat.h.
#ifndef WF_STATE_CHAT_ROOMS_H
#define WF_STATE_CHAT_ROOMS_H

#include "domain/pager/delivery/channel_table.h"
#include "state/chat/messages/incident_channel.h"

#define WF_ROOMS_CHANNEL_(value, ...) WF_ROOMS_OF_##value,
enum { WF_CHANNELS(WF_ROOMS_CHANNEL_) WF_ROOMS_CHANNELS };
// A team's channel, and in each chat the general channel and the incident's.
enum { WF_ROOMS_MAX = 1 + 2 * WF_ROOMS_CHANNELS };

struct wf_rooms {
    const char *name[WF_ROOMS_MAX];
    const char *parent[WF_ROOMS_MAX]; // for a thread, the room of its channel; otherwise NULL
    size_t n;
    const char *own; // an incident's channel, or NULL
};

// The providers whose channels count in a chat: the first that names some. Each may be NULL.
struct wf_room_hosts {
    const Wf__Provider *general, *pool, *creator;
};

// A room is a chat's prefix and a channel there: "slack:#ops".
const char *wf_room_prefix(Wf__Channel chat);
// Schema 2 knows only the prefixes of Slack and Mattermost.
Wf__Channel wf_room_chat(struct wf_op *op, const char *room);
const char *wf_room_in(struct wf_op *op, Wf__Channel c, const char *channel);
// True for a chat service that has an enabled provider.
bool wf_room_is_served(struct wf_db *db, Wf__Channel c);
// Returns the room of the provider's chat_channel. p may be NULL, and then so is the result.
const char *wf_room_general(struct wf_op *op, const Wf__Provider *p);
// Returns the room's channel as people know it.
const char *wf_room_title(struct wf_op *op, Wf__Channel c, const char *room);
// Returns the room of a team's or a schedule's channel; NULL: it has none, or no provider.
const char *wf_room_named(struct wf_op *op, const char *channel);
bool wf_rooms_have(const struct wf_rooms *r, const char *room);
void wf_rooms_add(struct wf_rooms *r, const char *room);
// True if one of the rooms is a thread in that room.
bool wf_rooms_have_thread_in(const struct wf_rooms *r, const char *room);
// Where the list has both a thread and its channel, these keep only the thread, or only the channel.
void wf_rooms_prefer_threads(struct wf_rooms *r);
void wf_rooms_prefer_channels(struct wf_rooms *r);
// 0: it is over; 1: a drill; 2: a real incident.
int64_t wf_room_need(struct wf_db *db, int64_t incident);
struct wf_room_hosts wf_room_hosts(struct wf_op *op, Wf__Channel c);
// Returns the room of the channel or thread that is created for the incident, or NULL. Until the service has created
// it, its messages wait in a room that is named after the incident.
const char *wf_room_created(struct wf_op *op, Wf__Channel c, uint64_t incident);
// Returns the room of the channel that has the incident's thread, or will have it. NULL if there is no thread.
const char *wf_room_of_thread(struct wf_op *op, Wf__Channel c, uint64_t incident);
// Lists the channels of an incident (0: none), and with general those for everything.
struct wf_rooms wf_rooms_of(struct wf_op *op, uint64_t incident, bool general);
// Returns the incident's own room in that chat, or NULL. A resolved incident takes none.
const char *wf_room_own(struct wf_op *op, Wf__Channel c, uint64_t incident);

// Returns the incident that has the channel, or had it last; or 0.
uint64_t wf_room_holder(struct wf_op *op, Wf__Channel c, const char *channel);
// Gives the incident a prepared channel in place of a channel that refuses posts, and returns its room. An incident
// with a thread continues in the general channel.
// Returns NULL, and changes nothing, if there is no other channel. Requires schema 5.
const char *wf_room_replace(struct wf_op *op, Wf__Channel c, const char *channel,
                            uint64_t incident);
// True if the room was created for an incident, which has left it.
bool wf_room_is_abandoned(struct wf_db *db, const char *room);

#endif
