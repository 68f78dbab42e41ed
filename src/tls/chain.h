// SPDX-License-Identifier: Apache-2.0
// Looks at a stranger's certificates before OpenSSL does. OpenSSL decodes the keys of all of them
// before it checks one, and a key on a curve of the sender's own making takes very long. Pure.
#ifndef WF_TLS_CHAIN_H
#define WF_TLS_CHAIN_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum { WF_CHAIN_MAX = 10 }; // certificates; usual chains have one to four

// True if these certificates spell out a curve instead of naming one. RFC 5480 forbids that.
bool wf_chain_has_own_curve(const uint8_t *data, size_t len);
// Returns how many certificates the body of a Certificate message of TLS has.
unsigned wf_chain_length(const uint8_t *body, size_t len, bool tls13);

#endif
