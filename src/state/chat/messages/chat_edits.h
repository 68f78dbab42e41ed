// SPDX-License-Identifier: Apache-2.0
// From schema 9, the edits of messages in Slack and Mattermost have one queue for each chat, apart from the queues of
// its channels. So no edit delays a new message, and a rate limit on edits holds up only edits.
//
// - One edit is on its way at a time, and Slack gets at most 50 in any minute.
// - A message waits in the queue once, and is worded when it is sent.
// - A limited edit stays at the head of the queue until its Retry-After has passed.
// - After a refused edit, the next change posts a new message, because somebody may have deleted the old one.
#ifndef WF_STATE_PAGING_DELIVERY_CHAT_EDITS_H
#define WF_STATE_PAGING_DELIVERY_CHAT_EDITS_H

#include "state/core/machine.h"

struct wf_chat_edit {
    Wf__Channel chat;
    Wf__ChatAction action; // UNSPECIFIED: an alert's card
    int64_t
        subject; // the alert, the page for EDIT_PAGE, the cause for SYMPTOMS, or else the incident
    const char
        *text; // the team for SYMPTOMS, the question for PROMPT, a cover request's outcome, or ""
    const char *address; // what the notification log calls the recipient
    const char *provider, *message;
    bool minor; // it goes after all other edits
};

// True if the chat's edits use this queue.
bool wf_chat_has_edit_queue(const struct wf_op *op, Wf__Channel chat);
void wf_chat_edit_queue(struct wf_op *op, const struct wf_chat_edit *e);
// Queues what a page would edit, in place of sending that page.
void wf_chat_edit_queue_page(struct wf_op *op, const Wf__Page *p);

// The timer WF_DUE_CHAT_EDIT. Its ID is the chat's prefix.
void wf_chat_edits_fall_due(struct wf_op *op, const char *prefix);
// Call it when a page to a chat has arrived or is given up. False if the page was not from this queue.
bool wf_chat_edit_over(struct wf_op *op, const Wf__Page *p, bool arrived);

#endif
