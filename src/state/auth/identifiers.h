// SPDX-License-Identifier: Apache-2.0
// Fingerprints (pager/redactor.h) of the display names and addresses that users no longer have. An erasure
// needs them to find the text in the history, and then deletes them. Nothing is kept before schema 3.
#ifndef WF_STATE_IDENTIFIERS_H
#define WF_STATE_IDENTIFIERS_H

#include "state/core/machine.h"

// Names per user, and as many addresses. It bounds the cost of an erasure.
enum { WF_IDENTIFIERS_MAX = 100 };

void wf_identifiers_keep_name(struct wf_op *op, const char *user, const char *name);
// Ignores addresses that could be ordinary words, such as the name of a chat room.
void wf_identifiers_keep_address(struct wf_op *op, const char *user, const char *address);
// Keeps the display name, single sign-on identity and proposed addresses of a user who is being removed.
void wf_identifiers_keep_profile(struct wf_op *op, const char *user);

// Moves the fingerprints of sweep->user from the table into the sweep.
void wf_identifiers_take(struct wf_op *op, Wf__Sweep *sweep);

#endif
