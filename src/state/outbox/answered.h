// SPDX-License-Identifier: Apache-2.0
// Rate limits protect somebody who does not respond. From schema 8, they count only the messages since the person
// last responded to any alert, apart from the limit of one a minute.
#ifndef WF_STATE_PAGING_DELIVERY_ANSWERED_H
#define WF_STATE_PAGING_DELIVERY_ANSWERED_H

#include "domain/pager/delivery/throttle.h"
#include "state/core/machine.h"

// The user has responded to an alert, even if that changes nothing about it.
void wf_answered_note(struct wf_op *op, const char *user);
// Returns those of the user's messages that count.
struct wf_sent wf_answered_since(struct wf_op *op, const char *user, struct wf_sent sent);

#endif
