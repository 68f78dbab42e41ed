// SPDX-License-Identifier: Apache-2.0
// Corrects libre where its API has no option. libre is linked statically, and the linker's --wrap
// sends its internal calls of four functions through libre_hooks.c.
#ifndef WF_SIP_LIBRE_HOOKS_H
#define WF_SIP_LIBRE_HOOKS_H

#include "delivery/sip/agent.h"

// Must be called before the first request. The agent must last until the process exits.
void wf_libre_hooks_init(struct wf_sip_agent *agent);

#endif
