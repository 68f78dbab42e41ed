// SPDX-License-Identifier: Apache-2.0
// The health check: OPTIONS, or for a provider that registers, a REGISTER that changes nothing.
#ifndef WF_SIP_CHECK_H
#define WF_SIP_CHECK_H

#include "delivery/sip/agent.h"

// Runs libre's loop until the result is reported.
void wf_sip_run_check(struct wf_sip_agent *agent);

#endif
