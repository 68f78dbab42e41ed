// SPDX-License-Identifier: Apache-2.0
// Turns a resolved incident's open tasks into action items from chat, from schema 9.
#ifndef WF_STATE_CHAT_FOLLOW_UPS_H
#define WF_STATE_CHAT_FOLLOW_UPS_H

#include "state/chat/commands/chat_typed.h"

// Adds the offer to the reply of a resolution, if the incident has open tasks.
void wf_chat_offer_tasks(struct wf_typed *t, const Wf__Incident *inc);
void wf_verb_keep(struct wf_typed *t);

#endif
