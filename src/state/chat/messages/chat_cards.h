// SPDX-License-Identifier: Apache-2.0
// An alert's cards in chat channels. state/chat/messages/chat.h has the rules, and the functions that queue them.
#ifndef WF_STATE_PAGING_DELIVERY_CHAT_CARDS_H
#define WF_STATE_PAGING_DELIVERY_CHAT_CARDS_H

#include "state/core/machine.h"

// Points the page to its alert's card, if the provider that made it is still there. The card of a
// resolved alert is forgotten with its last page.
void wf_chat_card_aim(struct wf_op *op, const char *room, Wf__Page *p);
// The timer WF_DUE_CHAT_TEXT, which gives an alert's cards its new text.
void wf_chat_text_fall_due(struct wf_op *op, const char *id);

#endif
