// SPDX-License-Identifier: Apache-2.0
// A certificate chain with its private key, held in memory. Any thread.
#ifndef WF_TLS_KEYPAIR_H
#define WF_TLS_KEYPAIR_H

#include <openssl/x509.h>

#include "base/result.h"

// All NULL: empty.
struct wf_keypair {
    X509 *leaf;
    STACK_OF(X509) *intermediates;
    EVP_PKEY *key;
};

// Parses an unencrypted private key. Returns NULL on failure. The caller frees the key.
EVP_PKEY *wf_keypair_parse_key(const char *pem);
// Parses PEM, and checks that the leaf matches the key and the hostname. On failure *out is empty.
int wf_keypair_parse(struct wf_keypair *out, const char *chain, const char *key,
                     const char *hostname, struct wf_err *err);
// Frees the contents and leaves the pair empty.
void wf_keypair_clear(struct wf_keypair *pair);

#endif
