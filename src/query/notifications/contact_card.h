// SPDX-License-Identifier: Apache-2.0
// What a person needs so that pages ring through silent mode: where they come from, and advice.
#ifndef WF_STATE_CONTACT_CARD_H
#define WF_STATE_CONTACT_CARD_H

#include "state/core/machine.h"

int wf_query_contact_card(struct wf_state_reader *r, const Wf__GetContactCardRequest *q,
                          ProtobufCMessage **out, struct wf_err *err);

#endif
