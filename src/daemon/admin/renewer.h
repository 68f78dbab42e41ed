// SPDX-License-Identifier: Apache-2.0
// A thread on the node that holds the CA key (tls.ca_dir). It renews the certificates of all members
// and of the first admin before they expire, and keeps the member lists in that directory current.
#ifndef WF_DAEMON_RENEWER_H
#define WF_DAEMON_RENEWER_H

#include "api/services/enrollment.h"
#include "daemon/runtime/config.h"
#include "state/state.h"

struct wf_renewer;

// Renews this node's certificate if it expired while the node was stopped. Call before loading it.
void wf_renew_if_expired(const struct wf_config *config, const struct wf_enrollment *e);

// *out stays NULL without tls.ca_dir. The arguments must outlive the renewer.
int wf_renewer_start(struct wf_renewer **out, const struct wf_config *config,
                     const struct wf_enrollment *e, const struct wf_state *state,
                     struct wf_err *err);
// Waits for the current request, and frees r, which may be NULL.
void wf_renewer_stop(struct wf_renewer *r);

#endif
