// SPDX-License-Identifier: Apache-2.0
// Stops the emails that a leaver gets as a stakeholder, or as a subscriber of the status page.
//
// An address is the leaver's if it is their login address or a verified contact method, and no other
// user's. A stakeholder that loses its last recipient is deleted.
#ifndef WF_STATE_UNSUBSCRIBING_H
#define WF_STATE_UNSUBSCRIBING_H

#include "state/core/machine.h"

// Call while the user still exists. Adds what was removed to report->transfers. Adds a line to
// report->left if subscriptions remain for the user's unverified or shared addresses.
void wf_unsubscribe_user(struct wf_op *op, const char *user, Wf__RevokeRoleResponse *report);

#endif
