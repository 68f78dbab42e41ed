// SPDX-License-Identifier: Apache-2.0
// The queue of a chat channel, for the files behind state/chat/messages/chat.h.
#ifndef WF_STATE_PAGING_DELIVERY_CHAT_QUEUE_H
#define WF_STATE_PAGING_DELIVERY_CHAT_QUEUE_H

#include "state/core/machine.h"

// Kinds of rows in the queue. The numbers are stored.
//
// - A row of the kind WF_CHAT_ACTION + Wf__ChatAction has the incident in place of an alert, and an event as its n.
// - From schema 6, a line that announces an event has that event as its n, which is otherwise 1.
// - A row that only repeats the last update of a user group has 0 as its n.
// - A row for SYMPTOMS has the cause as its alert, and the team as its text.
enum wf_chat_row {
    WF_CHAT_LINE = 1,
    WF_CHAT_CARD = 2,
    WF_CHAT_REPLY = 3,
    WF_CHAT_EDIT = 4,
    WF_CHAT_MORE = 5,
    WF_CHAT_GROUP = 6,
    WF_CHAT_ACTION = 100,
};

enum { WF_CHAT_INVITED_AT_ONCE = 100 };

bool wf_chat_waits(struct wf_op *op, const char *room, enum wf_chat_row kind, int64_t alert);
// Has the room look at its queue, unless it is sending or pausing.
void wf_chat_wake(struct wf_op *op, const char *room);

void wf_chat_put(struct wf_op *op, const char *room, enum wf_chat_row kind, int64_t alert,
                 const char *text);
// Like wf_chat_put(), but only counts a row that does not fit. False then.
bool wf_chat_offer(struct wf_op *op, const char *room, enum wf_chat_row kind, int64_t alert,
                   const char *text);
// Queues an action, unless the same one waits, or too many do.
void wf_chat_put_action(struct wf_op *op, const char *room, Wf__ChatAction action,
                        uint64_t incident, uint64_t event, const char *user);
// Puts a refused page back at the head of its room's queue.
void wf_chat_put_back(struct wf_op *op, const char *room, const Wf__Page *p);
// Moves what has waited for a channel to that room. NULL drops it.
void wf_chat_move(struct wf_op *op, const char *from, const char *to);

// Makes a page with an empty post, as wf_outbox_new() does.
Wf__Page *wf_chat_page_new(struct wf_op *op, Wf__Channel chat);
// Takes the room's next row off the queue, into the page. Lines go first, and from schema 9 edits go last. False if
// there is none.
bool wf_chat_take(struct wf_op *op, const char *room, Wf__Page *p);
// Takes the other invitations that wait in the room, and returns their users after the first.
const char *wf_chat_take_invited(struct wf_op *op, const char *room, const char *users);

#endif
