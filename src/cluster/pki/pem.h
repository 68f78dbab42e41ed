// SPDX-License-Identifier: Apache-2.0
// Reads and writes single certificates and keys as PEM. Any thread.
#ifndef WF_PKI_PEM_H
#define WF_PKI_PEM_H

#include <openssl/pem.h>

#include "base/buf.h"
#include "base/result.h"

enum { WF_PEM_MAX = 256 * 1024 };

// These return NULL if there is no such object. The caller frees the result.
X509 *wf_pem_cert(const char *text);
EVP_PKEY *wf_pem_public_key(const char *text); // only P-256
X509 *wf_pem_load_cert(const char *path);
EVP_PKEY *wf_pem_load_key(const char *path);
// Returns all certificates in the file, which may be none. Free them with sk_X509_pop_free().
STACK_OF(X509) *wf_pem_load_certs(const char *path);
// Returns the CA in ca_file that has issued the first certificate in cert_file.
X509 *wf_pem_load_issuer(const char *ca_file, const char *cert_file);

// Loads DIR/ca/ca.pem and ca.key. Returns NOT_FOUND if there is no key file.
struct wf_pki_pair;
int wf_pem_load_ca(const char *dir, struct wf_pki_pair *ca, struct wf_err *err);
// For servers. Also returns PERMISSION_DENIED if all users can read or write the key, except for a
// mounted secret.
int wf_pem_load_private_ca(const char *dir, struct wf_pki_pair *ca, struct wf_err *err);

// True if the certificate in the file is on the list, which may be NULL.
struct wf_revoked;
bool wf_pem_is_revoked(const char *path, struct wf_revoked *revoked);

// Replaces the file atomically.
int wf_pem_store_cert(const char *path, const X509 *cert, struct wf_err *err);
int wf_pem_store_key(const char *path, EVP_PKEY *key, struct wf_err *err);
// Creates a private key at path unless the file has one, and appends its public key to out.
int wf_pem_ensure_key(const char *path, struct wf_buf *out, struct wf_err *err);

#endif
