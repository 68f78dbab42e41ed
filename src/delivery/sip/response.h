// SPDX-License-Identifier: Apache-2.0
// Reads what a SIP response says beyond its status code. Pure functions.
#ifndef WF_SIP_RESPONSE_H
#define WF_SIP_RESPONSE_H

#include "delivery/sip/control.h"
#include "delivery/sip/libre.h"

// response may be NULL.
struct wf_sip_reason wf_sip_reason_of(const struct sip_msg *response);
// True if the server saw the request come from another IP address than it was sent from, which it
// says in Via (RFC 3581). *out is then that address, with its port.
bool wf_sip_outside_address(const struct sip_msg *response, struct sa *out);

#endif
