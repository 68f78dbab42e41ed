// SPDX-License-Identifier: Apache-2.0
// The certificates of the cluster: a CA and the leaves that it signs, ECDSA P-256 with SHA-256.
// Names are SPIFFE URIs in the subject alternative name (net/tls/identity.h). Keys and certificates are
// in memory; the caller reads and writes the files (base/file_write.h). Any thread.
#ifndef WF_PKI_PKI_H
#define WF_PKI_PKI_H

#include <openssl/evp.h>
#include <openssl/x509.h>

#include "base/buf.h"
#include "base/result.h"
#include "net/tls/identity.h"

// A certificate and its key, of a CA or a leaf.
struct wf_pki_pair {
    EVP_PKEY *key;
    X509 *cert;
};

void wf_pki_pair_free(struct wf_pki_pair *pair);

enum {
    WF_PKI_CA_DAYS = 3650,
    WF_PKI_BACKDATE_MS = 24 * 3600 * 1000, // covers a clock that shows local time as UTC
};
#define WF_PKI_DAYS(n) ((int64_t)(n)*24 * 3600 * 1000)

// Make a new self-signed CA for the cluster. Its name is the URI spiffe://CLUSTER. It is valid for
// that many days. It is backdated by a year, because nothing can repair a CA that is not valid yet.
int wf_pki_make_ca(const char *cluster, int days, struct wf_pki_pair *out, struct wf_err *err);
// The same for a rotation, at the cluster's time. The number makes the CA's subject unique.
int wf_pki_make_next_ca(const char *cluster, unsigned number, wf_unix_ms now,
                        struct wf_pki_pair *out, struct wf_err *err);
// Appends a copy of the CA next, signed by ca, as PEM.
int wf_pki_cross_sign(const struct wf_pki_pair *ca, const X509 *next, struct wf_buf *out,
                      struct wf_err *err);
// True if the CA has signed cert. Either may be NULL.
bool wf_pki_has_issued(const X509 *ca, X509 *cert);

// Sign a new leaf for id, for client and server authentication. It becomes valid in
// WF_CERTIFICATE_AHEAD_S seconds and ends after that many days, but never after the CA. host (may
// be NULL) is the DNS name or IP address of the leaf. With a loopback address, the leaf is also
// valid for "localhost", 127.0.0.1 and ::1.
int wf_pki_issue(const struct wf_pki_pair *ca, const struct wf_identity *id, const char *host,
                 int days, struct wf_pki_pair *out, struct wf_err *err);

// Like wf_pki_issue(), for the server that creates a cluster. Nothing can have been revoked yet, so the
// leaf is backdated. With a host, it also covers the loopback names.
int wf_pki_issue_initial(const struct wf_pki_pair *ca, const struct wf_identity *id,
                         const char *host, int days, struct wf_pki_pair *out, struct wf_err *err);

// True if cert is valid for that DNS name or IP address.
bool wf_pki_covers(X509 *cert, const char *host);

// What changes when a certificate is signed again. Its other names stay.
struct wf_pki_terms {
    wf_unix_ms start, end; // the end is cut to the CA's
    EVP_PKEY *key;         // NULL: the same key
    const char *host;      // is added; may be NULL
    bool same_serial;
};
int wf_pki_resign(const struct wf_pki_pair *ca, X509 *cert, const struct wf_pki_terms *terms,
                  struct wf_err *err);
// Returns the dates for the successor of cert. The successor keeps the start of cert for as long as
// clients accept the lifetime. A revocation by name that covers cert then also covers the successor,
// and a clock that is up to a year ahead cannot date the successor in the future.
struct wf_pki_terms wf_pki_renewal_terms(const X509 *cert, wf_unix_ms now, int days);
// Returns the terms of an interim certificate, which replaces cert until its node has a quorum. It
// has the same key and serial number, and no later start, so every revocation of cert covers it.
struct wf_pki_terms wf_pki_interim_terms(const X509 *cert, wf_unix_ms now);
// True if cert starts later than now, by more than the allowed clock skew.
bool wf_pki_is_early(const X509 *cert, wf_unix_ms now);
bool wf_pki_has_expired(const X509 *cert, wf_unix_ms now);

// Like wf_pki_issue(), with these terms. With terms->key, out->key does not belong to the result.
int wf_pki_issue_with(const struct wf_pki_pair *ca, const struct wf_identity *id,
                      const struct wf_pki_terms *terms, struct wf_pki_pair *out,
                      struct wf_err *err);

// Copy the name of the cluster from a CA's certificate. Returns INVALID_ARGUMENT if it has none.
int wf_pki_cluster(const X509 *ca, char out[WF_NODE_NAME_MAX + 1], struct wf_err *err);

// Conversions to and from PEM. wf_pki_parse() checks that the key belongs to the certificate.
int wf_pki_cert_pem(const X509 *cert, struct wf_buf *out, struct wf_err *err);
int wf_pki_key_pem(EVP_PKEY *key, struct wf_buf *out, struct wf_err *err);
int wf_pki_parse(const struct wf_buf *cert_pem, const struct wf_buf *key_pem,
                 struct wf_pki_pair *out, struct wf_err *err);

#endif
