// SPDX-License-Identifier: Apache-2.0
// The certificates of the cluster: a CA and the leaves that it signs, ECDSA P-256 with SHA-256.
// Names are SPIFFE URIs in the subject alternative name (tls/identity.h). Keys and certificates are
// in memory; the caller reads and writes the files (base/file_write.h). Any thread.
#ifndef WF_PKI_PKI_H
#define WF_PKI_PKI_H

#include <openssl/evp.h>
#include <openssl/x509.h>

#include "base/buf.h"
#include "base/result.h"
#include "tls/identity.h"

// A certificate and its key, of a CA or a leaf.
struct wf_pki_pair {
    EVP_PKEY *key;
    X509 *cert;
};

void wf_pki_pair_free(struct wf_pki_pair *pair);

// Make a new self-signed CA for the cluster. Its name is the URI spiffe://CLUSTER. It is valid for
// that many days.
int wf_pki_make_ca(const char *cluster, int days, struct wf_pki_pair *out, struct wf_err *err);

// Sign a new leaf for id, for client and server authentication. It becomes valid in
// WF_CERTIFICATE_AHEAD_S seconds and ends after that many days, but never after the CA. host (may
// be NULL) is the DNS name or IP address of the leaf. With a loopback address, the leaf is also
// valid for "localhost", 127.0.0.1 and ::1.
int wf_pki_issue(const struct wf_pki_pair *ca, const struct wf_identity *id, const char *host,
                 int days, struct wf_pki_pair *out, struct wf_err *err);

// Like wf_pki_issue(), for the server that creates a cluster. Nothing can have been revoked yet, so the
// leaf is valid at once. With a host, it also covers the loopback names.
int wf_pki_issue_initial(const struct wf_pki_pair *ca, const struct wf_identity *id,
                         const char *host, int days, struct wf_pki_pair *out, struct wf_err *err);

// True if cert is valid for that DNS name or IP address.
bool wf_pki_covers(X509 *cert, const char *host);

// Signs cert again, with a new serial number and validity, and for key unless that is NULL. The names
// stay, and host (may be NULL) is added. Fails unless ca has issued cert. The result is valid at once.
int wf_pki_reissue(const struct wf_pki_pair *ca, X509 *cert, EVP_PKEY *key, const char *host,
                   int days, struct wf_err *err);
// Like wf_pki_issue(), for another machine's public key, and valid at once. Appends the PEM to out.
int wf_pki_certify(const struct wf_pki_pair *ca, const struct wf_identity *id, const char *host,
                   EVP_PKEY *key, int days, struct wf_buf *out, struct wf_err *err);

// Copy the name of the cluster from a CA's certificate. Returns INVALID_ARGUMENT if it has none.
int wf_pki_cluster(const X509 *ca, char out[WF_NODE_NAME_MAX + 1], struct wf_err *err);

// Conversions to and from PEM. wf_pki_parse() checks that the key belongs to the certificate.
int wf_pki_cert_pem(const X509 *cert, struct wf_buf *out, struct wf_err *err);
int wf_pki_key_pem(EVP_PKEY *key, struct wf_buf *out, struct wf_err *err);
int wf_pki_parse(const struct wf_buf *cert_pem, const struct wf_buf *key_pem,
                 struct wf_pki_pair *out, struct wf_err *err);

#endif
