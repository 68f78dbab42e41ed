// SPDX-License-Identifier: Apache-2.0
// A client with a certificate follows NOT_LEADER to the leader's address. A client with a session or
// token may reach only the public hostname, and does not choose the server behind it. So a follower
// forwards its call. Front thread.
#ifndef WF_API_FORWARD_H
#define WF_API_FORWARD_H

#include "api/core/context.h"

// For a unary call that only the leader can answer. Returns false, and does nothing, if this node
// leads or the caller has only a certificate. The leader checks the credential itself, so the
// follower's certificate gives the call no rights.
bool wf_forward_to_leader(struct wf_api *api, struct wf_call *call);

#endif
