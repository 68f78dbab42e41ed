// SPDX-License-Identifier: Apache-2.0
// Replaces a node's key and certificate in three steps: the node prepares a key, the CA signs it, and
// the node installs the result. Private keys never leave their machines. Any thread.
#ifndef WF_PKI_RENEWAL_H
#define WF_PKI_RENEWAL_H

#include "cluster/pki/pki.h"
#include "net/tls/tls.h"

enum { WF_RENEWAL_DAYS = 365 };

// On the node. Creates KEY_FILE.next if needed. Appends its public key and the current certificate.
int wf_renewal_prepare(const struct wf_tls_options *files, struct wf_buf *certificate,
                       struct wf_buf *public_key, struct wf_err *err);

// Where the CA is. Appends the successor of certificate, which the CA must have issued for that node.
// The successor also covers address, the node's current HOST:PORT. now is the cluster's time.
int wf_renewal_sign(const struct wf_pki_pair *ca, const char *node, const char *address,
                    const char *certificate, const char *public_key, wf_unix_ms now, int days,
                    struct wf_buf *out, struct wf_err *err);

// On the node. Replaces both files if the node could start with the certificate and the prepared key,
// and if the certificate is valid already.
int wf_renewal_install(const struct wf_tls_options *files, const char *node,
                       const char *certificate, wf_unix_ms *expires, struct wf_err *err);

// All three steps, on a node that has the CA key. Another CA may have issued the current certificate.
// chain is the PEM that follows the new certificate in its file.
int wf_renewal_renew(const struct wf_tls_options *files, const struct wf_pki_pair *ca,
                     const char *chain, const char *node, const char *address, wf_unix_ms now,
                     int days, struct wf_err *err);

// Completes an installation that was interrupted between the two files. Call before loading them.
void wf_renewal_recover(const struct wf_tls_options *files);

#endif
