// SPDX-License-Identifier: Apache-2.0
#include "base/hash.h"

// The plain functions of SHA-256, which OpenSSL 3 calls deprecated. Through EVP, each hash of an
// event would allocate, look its provider up and clean up (decision 0125).
#define OPENSSL_SUPPRESS_DEPRECATED
#include <endian.h>
#include <openssl/crypto.h>
#include <openssl/sha.h>
#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "base/memory.h"
#include "base/result.h"

void wf_hash_init(struct wf_hash *h)
{
    h->ctx = wf_need(malloc(sizeof(SHA256_CTX)), "a hash");
    SHA256_Init(h->ctx);
}

void wf_hash_update(struct wf_hash *h, const void *data, size_t n)
{
    WF_ASSERT(h->ctx);
    SHA256_Update(h->ctx, data, n);
}

void wf_hash_u64(struct wf_hash *h, uint64_t v)
{
    v = htole64(v);
    wf_hash_update(h, &v, sizeof v);
}

void wf_hash_final(struct wf_hash *h, uint8_t out[WF_HASH_SIZE])
{
    SHA256_Final(out, h->ctx);
    free(h->ctx);
    h->ctx = NULL;
}

void wf_hash_pair(const void *a, size_t an, const void *b, size_t bn, uint8_t out[WF_HASH_SIZE])
{
    SHA256_CTX ctx;
    SHA256_Init(&ctx);
    SHA256_Update(&ctx, a, an);
    SHA256_Update(&ctx, b, bn);
    SHA256_Final(out, &ctx); // also wipes what it kept of the input
}

char *wf_hex(const uint8_t *data, size_t n, char *out)
{
    static const char digits[] = "0123456789abcdef";
    for (size_t i = 0; i < n; i++) {
        out[2 * i] = digits[data[i] >> 4];
        out[2 * i + 1] = digits[data[i] & 15];
    }
    out[2 * n] = 0;
    return out;
}

int wf_hex_byte(const char *s)
{
    int high = OPENSSL_hexchar2int((unsigned char)s[0]);
    int low = high < 0 ? -1 : OPENSSL_hexchar2int((unsigned char)s[1]);
    return low < 0 ? -1 : high << 4 | low;
}

int wf_unhex(const char *s, uint8_t *out, size_t n)
{
    if (strlen(s) != 2 * n)
        return WF_INVALID_ARGUMENT;
    for (size_t i = 0; i < n; i++) {
        int byte = wf_hex_byte(s + 2 * i);
        if (byte < 0)
            return WF_INVALID_ARGUMENT;
        out[i] = (uint8_t)byte;
    }
    return WF_OK;
}
