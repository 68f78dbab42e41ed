// SPDX-License-Identifier: Apache-2.0
// The plugin's gRPC server: mutual TLS on loopback, and a pool of threads for the requests.
//
// It uses the HTTP server directly. The RPC server refuses unknown fields and large messages, and a
// plugin must accept both.
#ifndef WF_TERRAFORM_SERVER_H
#define WF_TERRAFORM_SERVER_H

#include "config/terraform/op.h"

// Prints the handshake line, and serves the client with that certificate until it asks for a
// shutdown or the parent process exits. Threads may still run afterwards, so the caller must _exit().
int wf_tf_serve(struct wf_tf_provider *provider, const char *client_pem, struct wf_err *err);

#endif
