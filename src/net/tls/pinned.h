// SPDX-License-Identifier: Apache-2.0
// Credentials for a server on localhost that has exactly one client. Any thread.
#ifndef WF_TLS_PINNED_H
#define WF_TLS_PINNED_H

#include "net/tls/tls.h"

// Creates a key and a self-signed certificate in memory. The handshake fails unless the client
// authenticates with client_pem, which is self-signed too. The caller calls wf_tls_unref().
int wf_tls_pinned(struct wf_tls **out, const char *client_pem, struct wf_err *err);

#endif
