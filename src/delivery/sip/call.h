// SPDX-License-Identifier: Apache-2.0
// The signalling of the process's one call: register, dial, ring and hang up.
#ifndef WF_SIP_CALL_H
#define WF_SIP_CALL_H

#include "delivery/sip/agent.h"

// Runs libre's loop until the call is over and its result is reported. Requires wf_menu_open().
void wf_sip_run_call(struct wf_sip_agent *agent);
// Ends a call that was picked up.
void wf_sip_hang_up(void);

#endif
