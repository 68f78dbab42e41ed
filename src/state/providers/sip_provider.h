// SPDX-License-Identifier: Apache-2.0
// Validates the settings of SIP providers.
#ifndef WF_STATE_SIP_PROVIDER_H
#define WF_STATE_SIP_PROVIDER_H

#include "state/core/machine.h"

// Refuses invalid settings of a SIP provider, and SIP settings of any other provider.
void wf_sip_provider_check(struct wf_op *op, const Wf__Provider *p);

#endif
