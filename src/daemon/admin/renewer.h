// SPDX-License-Identifier: Apache-2.0
// A thread that looks after the node's certificate. It follows the replicated CA (state/members/ca.h),
// renews the certificate and admin/, keeps the member lists in the server's directory current, and
// reports to the cluster. The holder of a CA key that is not replicated also renews the other members.
//
// It issues nothing without a quorum: only then does it know the time, and every revocation.
#ifndef WF_DAEMON_RENEWER_H
#define WF_DAEMON_RENEWER_H

#include "api/services/enrollment.h"
#include "daemon/runtime/config.h"
#include "delivery/notify/key.h"
#include "cluster/port/hub.h"
#include "state/state.h"

struct wf_renewer;

// All pointers must outlive the renewer.
struct wf_renewer_options {
    const struct wf_config *config;
    const char *serve_dir; // NULL: the node was not started with `serve`
    const struct wf_enrollment *enrollment;
    const struct wf_state *state;
    const struct wf_pager_key *key; // may be NULL
    struct wf_hub *hub;
};

// Main thread. Open the renewer before the consensus thread runs, stop it before that thread ends, and
// free it afterwards.
int wf_renewer_open(struct wf_renewer **out, const struct wf_renewer_options *options,
                    struct wf_err *err);
int wf_renewer_start(struct wf_renewer *r, struct wf_tls *tls, struct wf_err *err);
// The node has loaded these credentials.
void wf_renewer_set_tls(struct wf_renewer *r, struct wf_tls *tls);
// Waits for the current request.
void wf_renewer_stop(struct wf_renewer *r);
void wf_renewer_free(struct wf_renewer *r);

#endif
