// SPDX-License-Identifier: Apache-2.0
// Keys, signatures and certificate requests for ACME. All keys are P-256, in PEM. Any thread.
// Returned strings are freed with g_free(). NULL means that a library failed.
#ifndef WF_ACME_CRYPTO_H
#define WF_ACME_CRYPTO_H

#include <stdbool.h>

#include "net/tls/keypair.h"

enum { WF_ACME_KEY_SIZE = 512 };

bool wf_acme_generate_key(char pem[WF_ACME_KEY_SIZE]);

// Returns a request body in the flattened JWS form (RFC 8555, 6.2). Without account_url, the
// header carries the public key.
char *wf_acme_sign(const EVP_PKEY *key, const char *account_url, const char *url, const char *nonce,
                   const char *payload);
// Returns "TOKEN.THUMBPRINT" (RFC 8555, 8.1).
char *wf_acme_key_authorization(const EVP_PKEY *key, const char *token);
// Returns a certificate signing request in base64url.
char *wf_acme_csr(const char *key_pem, const char *hostname);
// Returns the self-signed certificate that answers a challenge (RFC 8737, 3); empty on failure.
struct wf_keypair wf_acme_challenge_certificate(const char *hostname,
                                                const char *key_authorization);

#endif
