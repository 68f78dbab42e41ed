// SPDX-License-Identifier: Apache-2.0
// Loads a probe's TLS client certificate. Any thread.
#ifndef WF_PROBE_CLIENT_CERTIFICATE_H
#define WF_PROBE_CLIENT_CERTIFICATE_H

#include <openssl/types.h>

// Makes the context present the certificates in pem, the leaf first, with the private key in the
// same text. Returns NULL, or a static error message.
const char *wf_client_certificate_use(SSL_CTX *ctx, const char *pem);

#endif
