// SPDX-License-Identifier: Apache-2.0
// The chat command that shows what customers were told last. Schema 9.
#ifndef WF_STATE_CHAT_CUSTOMERS_H
#define WF_STATE_CHAT_CUSTOMERS_H

#include "state/chat/commands/chat_typed.h"

void wf_verb_customers(struct wf_typed *t);
// Adds the incident's newest status update to the reply.
void wf_typed_say_customer_update(struct wf_typed *t, const Wf__Incident *inc);

#endif
