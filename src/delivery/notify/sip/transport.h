// SPDX-License-Identifier: Apache-2.0
// Carries out WF_DISPATCH_SIP. The body is a JSON request whose "action" is call, check, poll or
// cancel. The response has the status 200, and the call's "id" beside wf_sip_status_json().
#ifndef WF_NOTIFY_SIP_TRANSPORT_H
#define WF_NOTIFY_SIP_TRANSPORT_H

#include "delivery/notify/flight.h"

// Copies the request and the name of the CA file, which may be NULL. False: out of memory.
bool wf_sip_transport_init(struct wf_flight *f, const struct wf_dispatch *e, const char *ca);
// Blocks until the server has accepted or refused the call, and fills f->end.
void wf_sip_transport_run(struct wf_flight *f);

#endif
