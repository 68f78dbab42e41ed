// SPDX-License-Identifier: Apache-2.0
#include "base/text/base64.h"

#include <limits.h>
#include <openssl/evp.h>
#include <string.h>

#include "base/assert.h"
#include "base/result.h"

int wf_base64_put(struct wf_buf *out, const uint8_t *data, size_t n, bool padded)
{
    uint8_t *p = wf_buf_reserve(out, (n + 2) / 3 * 4 + 1); // libcrypto adds a NUL

    if (!p)
        return WF_RESOURCE_EXHAUSTED;
    WF_ASSERT(n <= INT_MAX / 2);
    size_t len = (size_t)EVP_EncodeBlock(p, data, (int)n);
    wf_buf_commit(out, padded ? len : (4 * n + 2) / 3);
    return WF_OK;
}

static int digit(char c)
{
    if (c >= 'A' && c <= 'Z')
        return c - 'A';
    if (c >= 'a' && c <= 'z')
        return c - 'a' + 26;
    if (c >= '0' && c <= '9')
        return c - '0' + 52;
    if (c == '+' || c == '-')
        return 62;
    return c == '/' || c == '_' ? 63 : -1;
}

long wf_base64_decode(const char *s, size_t n, uint8_t *out)
{
    uint32_t v = 0;
    unsigned bits = 0;
    long len = 0;

    WF_ASSERT(s || n == 0);
    if (n > 0 && n % 4 == 0)
        n -= s[n - 1] == '=' ? 1 + (s[n - 2] == '=') : 0;
    if (n % 4 == 1)
        return -1;
    for (size_t i = 0; i < n; i++) {
        int d = digit(s[i]);
        if (d < 0)
            return -1;
        v = v << 6 | (uint32_t)d;
        bits += 6;
        if (bits >= 8) {
            bits -= 8;
            out[len++] = (uint8_t)(v >> bits);
        }
    }
    return len;
}

char *wf_base64_url(const uint8_t *data, size_t n, char *out)
{
    size_t whole = n / 3 * 3;
    uint8_t last[5]; // out has no room for the last group's padding

    WF_ASSERT(n <= INT_MAX / 2);
    char *end = out + EVP_EncodeBlock((uint8_t *)out, data, (int)whole);
    if (whole < n) {
        (void)EVP_EncodeBlock(last, data + whole, (int)(n - whole));
        *(char *)mempcpy(end, last, n - whole + 1) = '\0';
    }
    for (char *p = out; (p = strpbrk(p, "+/"));)
        *p = *p == '+' ? '-' : '_';
    return out;
}
