// SPDX-License-Identifier: Apache-2.0
// The system's CAs, for outgoing TLS connections. Any thread.
#ifndef WF_NOTIFY_TRUST_H
#define WF_NOTIFY_TRUST_H

#include <openssl/ssl.h>
#include <stdbool.h>

#define WF_SYSTEM_CA_DIRECTORY "/etc/ssl/certs"

// Makes ctx trust the hashed certificates in WF_SYSTEM_CA_DIRECTORY and SSL_CERT_DIR, and one bundle:
// SSL_CERT_FILE if it is readable, or else the distribution's. All connections share the parsed
// bundle, which is read again when the file changes. Returns false when out of memory.
bool wf_trust_system_cas(SSL_CTX *ctx);
// Returns the path of that bundle, for another process; or NULL if there is none.
const char *wf_system_ca_bundle(void);

#endif
