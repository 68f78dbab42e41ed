// SPDX-License-Identifier: Apache-2.0
// Looks at a stranger's certificates before OpenSSL does. OpenSSL decodes their keys and extensions
// before it checks a signature, and some of those take minutes or gigabytes. Any thread.
#ifndef WF_TLS_CHAIN_H
#define WF_TLS_CHAIN_H

#include <openssl/types.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum { WF_CHAIN_MAX = 10 }; // certificates; usual chains have one to four

// True if these certificates spell out a curve instead of naming one. RFC 5480 forbids that.
bool wf_chain_has_own_curve(const uint8_t *data, size_t len);
// True if the certificate names a CRL relative to its issuer. RFC 5280 advises against that, and
// OpenSSL copies the issuer's whole name for each.
bool wf_chain_has_relative_crl(const X509 *cert);

// True if the body of a Certificate message of TLS has neither, and few enough certificates.
bool wf_chain_is_usual(const uint8_t *body, size_t len, bool tls13);
// True if this PEM has only certificates, and they have neither.
bool wf_chain_pem_is_usual(const char *pem);

// Takes a received handshake message from OpenSSL's message callback. False: it was an unusual
// chain, and the handshake will fail.
bool wf_chain_screen(const SSL *ssl, const void *message, size_t len);
// Screens the chains of all connections of a context, and ends those whose peer sends handshake
// messages without end. A connection with a message callback of its own must do both itself.
void wf_chain_guard(SSL_CTX *ctx);

// Sends the host's name to the server. must_match: its certificate must also carry the name or address,
// because nothing else identifies the server.
bool wf_chain_expect_host(SSL *ssl, const char *host, bool must_match);

#endif
