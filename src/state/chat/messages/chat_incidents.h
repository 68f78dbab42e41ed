// SPDX-License-Identifier: Apache-2.0
// What chat channels are told about incidents, and an incident's own channel: its creation, invitations and brief.
// state/chat/messages/chat.h has the rules.
#ifndef WF_STATE_PAGING_DELIVERY_CHAT_INCIDENTS_H
#define WF_STATE_PAGING_DELIVERY_CHAT_INCIDENTS_H

#include "state/core/machine.h"

// Invites the users to the channels that were created for the incident. A thread has no invitations.
void wf_chat_invite(struct wf_op *op, uint64_t incident, const char *const *users, size_t n);
// True if the page's room waits for its channel. The page then creates it.
bool wf_chat_creates_channel(struct wf_op *op, Wf__Page *p);
// Completes the page of an action that was taken from the room's queue.
void wf_chat_action_aim(struct wf_op *op, const char *room, Wf__Page *p);
// An action's page is over. message is the ID that the service has returned, or "".
void wf_chat_action_over(struct wf_op *op, const Wf__Page *p, const char *room,
                         const char *message);

#endif
