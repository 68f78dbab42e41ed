// SPDX-License-Identifier: Apache-2.0
#include "inbound/replies/button.h"

#include <openssl/crypto.h>
#include <openssl/hmac.h>
#include <stdlib.h>
#include <string.h>

#include "base/hash.h"

enum { FRESH_S = 300 };

bool wf_button_signed(struct wf_arena *a, const char *body, const char *secret,
                      const char *timestamp, const char *signature, wf_unix_ms now)
{
    uint8_t mac[WF_HASH_SIZE];
    char hex[WF_HASH_HEX_SIZE];
    if (!*secret || !timestamp || !signature)
        return false;
    long long at = strtoll(timestamp, NULL, 10);
    const char *text = wf_arena_printf(a, "v0:%s:%s", timestamp, body);
    if (at < now / 1000 - FRESH_S || at > now / 1000 + FRESH_S ||
        !HMAC(EVP_sha256(), secret, (int)strlen(secret), (const uint8_t *)text, strlen(text), mac,
              NULL))
        return false;
    const char *right = wf_arena_printf(a, "v0=%s", wf_hex(mac, sizeof mac, hex));
    return strlen(signature) == strlen(right) &&
           CRYPTO_memcmp(signature, right, strlen(right)) == 0;
}

// The text may have a person's display name, which must be no markup.
void wf_button_answer(struct wf_buf *out, const char *text)
{
    wf_buf_puts(out, "{\"response_type\":\"ephemeral\",\"replace_original\":false");
    for (int i = 0; i < 2; i++) {
        wf_buf_printf(out, ",\"%s\":\"", i ? "ephemeral_text" : "text");
        for (const char *p = text; *p; p++)
            wf_buf_putc(out, (unsigned char)*p < ' ' || strchr("\"\\<[", *p) ? ' ' : *p);
        wf_buf_putc(out, '"');
    }
    wf_buf_putc(out, '}');
}
