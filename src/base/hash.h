// SPDX-License-Identifier: Apache-2.0
// SHA-256 (FIPS 180-4) from libcrypto. It chains and names the event log, the raft log, images and
// digests.
#ifndef WF_BASE_HASH_H
#define WF_BASE_HASH_H

#include <stddef.h>
#include <stdint.h>

enum { WF_HASH_SIZE = 32, WF_HASH_HEX_SIZE = 65 };

// An incremental hash: call init, then update any number of times, then final once. If memory runs
// out the process ends, because nothing can continue without its hashes.
struct wf_hash {
    void *ctx; // EVP_MD_CTX
};

void wf_hash_init(struct wf_hash *h);
void wf_hash_update(struct wf_hash *h, const void *data, size_t n);
void wf_hash_u64(struct wf_hash *h, uint64_t v); // eight bytes, little-endian
void wf_hash_final(struct wf_hash *h, uint8_t out[WF_HASH_SIZE]);

// Computes hash(a || b) in one call, as each step of the chain does. b may be empty.
void wf_hash_pair(const void *a, size_t an, const void *b, size_t bn, uint8_t out[WF_HASH_SIZE]);

// Writes n bytes as lower-case hexadecimal. out has room for 2n + 1 bytes. Returns out.
char *wf_hex(const uint8_t *data, size_t n, char *out);

// Parses exactly 2n hexadecimal digits in either case. Returns WF_OK or WF_INVALID_ARGUMENT.
int wf_unhex(const char *s, uint8_t *out, size_t n);

// Returns the value of the two hexadecimal digits that the text s begins with, or -1.
int wf_hex_byte(const char *s);

#endif
