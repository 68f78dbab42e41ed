// SPDX-License-Identifier: Apache-2.0
// What the status of a SIP call means for its attempt. Pure function, any thread.
#ifndef WF_NOTIFY_SIP_OUTCOME_H
#define WF_NOTIFY_SIP_OUTCOME_H

#include "delivery/notify/provider.h"
#include "delivery/notify/sip/calls.h"

// The outcome is SENT for a call in progress, and for a health check that has passed.
void wf_sip_outcome(const struct wf_sip_status *s, struct wf_fate *f);
// True if the call has ended because of a setting, the trunk or the network, and not of the person.
bool wf_sip_is_fault(const struct wf_sip_status *s);

#endif
