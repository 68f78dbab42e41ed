// SPDX-License-Identifier: Apache-2.0
#include "tls/chain.h"

#include <string.h>

#include "base/buf.h"

bool wf_chain_has_own_curve(const uint8_t *data, size_t len)
{
    // Each such curve has an OID below 1.2.840.10045.1, and an OID has only one encoding.
    static const uint8_t field_type[] = {0x2a, 0x86, 0x48, 0xce, 0x3d, 0x01};
    return len > 0 && memmem(data, len, field_type, sizeof field_type);
}

// Skips a field that begins with its length in so many bytes.
static void skip(struct wf_reader *r, int width)
{
    size_t n = 0;
    while (width-- > 0)
        n = n << 8 | wf_get_u8(r);
    (void)wf_get_bytes(r, n);
}

unsigned wf_chain_length(const uint8_t *body, size_t len, bool tls13)
{
    struct wf_reader r = wf_reader_of(body, len);
    unsigned n = 0;
    if (tls13)
        skip(&r, 1);           // the request's context
    (void)wf_get_bytes(&r, 3); // the length of the rest
    for (; r.left > 0 && !r.failed; n++) {
        skip(&r, 3);
        if (tls13)
            skip(&r, 2); // extensions
    }
    return n;
}
