// SPDX-License-Identifier: Apache-2.0
// Turns OpenSSL's errors into messages for people. Only net/tls/session.c uses it.
#ifndef WF_TLS_SESSION_ERROR_H
#define WF_TLS_SESSION_ERROR_H

#include <openssl/x509.h>
#include <stdbool.h>

#include "base/result.h"

// Fills err for a peer's certificate that failed with the error e (X509_V_ERR_...). leaf may be
// NULL.
void wf_session_chain_refused(int e, X509 *leaf, struct wf_err *err);

// Fills err from OpenSSL's error queue, which includes alerts from the peer, and empties the queue.
// Returns err's code.
int wf_session_explain(bool server, struct wf_err *err);

#endif
