// SPDX-License-Identifier: Apache-2.0
// From schema 9, a message in Slack or Mattermost that asks for cover is edited once its request is settled: it loses
// its buttons, and says what has happened. A message about time off stays until none of its requests is pending.
//
// `cover_messages` has a row for each message that still has buttons.
#ifndef WF_STATE_PAGING_DELIVERY_COVER_MESSAGES_H
#define WF_STATE_PAGING_DELIVERY_COVER_MESSAGES_H

#include "state/core/machine.h"

// True for the kinds of pages that may ask for cover. Their text then names the request (shift_chat.h).
bool wf_page_may_ask_for_cover(const Wf__Page *p);

// A provider has accepted the page, and given its message that ID, which may be "".
void wf_cover_message_arrived(struct wf_op *op, const Wf__Page *p, const char *provider,
                              const char *message);
// The timer WF_DUE_COVER_MESSAGES. Its ID is the user who asks.
void wf_cover_messages_fall_due(struct wf_op *op, const char *user);

#endif
