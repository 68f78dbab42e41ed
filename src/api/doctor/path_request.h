// SPDX-License-Identifier: Apache-2.0
// One POST on a new connection, with a full certificate check and without a proxy. Dates are checked
// by the cluster's time, so that a wrong clock here is not blamed on another node. Front thread.
#ifndef WF_API_PATH_REQUEST_H
#define WF_API_PATH_REQUEST_H

#include "api/services/reports.h"
#include "delivery/notify/transfers.h"

enum wf_path_trust {
    WF_PATH_PUBLIC_CA,  // the system's CAs and the extra ones
    WF_PATH_CLUSTER_CA, // as a sender that has the cluster's CA
    WF_PATH_MUTUAL, // as a peer: sends the node's certificate, and checks the name, not the host
};

// The owner embeds it, and keeps what it points to until wf_path_request_end().
struct wf_path_request {
    const char *url;
    const char *address; // "host:port" to connect to
    struct wf_bytes body;
    enum wf_path_trust trust;
    const char *member; // for WF_PATH_MUTUAL
    struct wf_tls *tls;
    const struct wf_check_options *options;

    // The results.
    Wf__PathOutcome outcome; // OK for every HTTP response
    long status;
    struct wf_buf response;
    char error[CURL_ERROR_SIZE];

    CURL *curl;
    struct curl_slist *headers, *connect_to;
};

// Returns false if out of memory. Otherwise the transfers' callback is called with the request.
bool wf_path_request_start(struct wf_path_request *r, struct wf_transfers *transfers);
// Sets the results, given the code that the callback got.
void wf_path_request_finish(struct wf_path_request *r, CURLcode code);
// Cancels the request if it runs, and frees the response. May be repeated.
void wf_path_request_end(struct wf_path_request *r, struct wf_transfers *transfers);

#endif
