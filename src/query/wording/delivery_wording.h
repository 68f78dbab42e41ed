// SPDX-License-Identifier: Apache-2.0
// Words a page for its recipient, just before it is sent. For a reader's thread.
#ifndef WF_STATE_DELIVERY_WORDING_H
#define WF_STATE_DELIVERY_WORDING_H

#include "state/state.h"
#include "domain/wording/describe.h"

// Returns a copy of d, the reader's latest delivery, with its notice and extent, and with times in the
// recipient's zone. In the alert of a chat card, display names replace user names. For push, SMS, calls
// and chat, it is filtered (query/wording/filtered.h). Only zone.lookup is used. The copy stays until
// the reader's next query. If the database fails, parts are missing, and that query reports the failure.
const Wf__Delivery *wf_state_word_delivery(struct wf_state_reader *r, const Wf__Delivery *d,
                                           struct wf_time_zone zone, wf_unix_ms now);

// Puts display names, and times in that zone, into the reply to a chat command or its refusal. The
// result is in the arena.
const char *wf_state_word_chat_reply(struct wf_state_reader *r, struct wf_arena *a,
                                     struct wf_time_zone zone, const char *text);

#endif
