// SPDX-License-Identifier: Apache-2.0
#include "base/recovery_key.h"

#include <ctype.h>
#include <openssl/crypto.h>
#include <string.h>

#include "base/hash.h"

enum { FINGERPRINT_DIGITS = 8 };

static void fingerprint(const char *public_key, char out[WF_HASH_HEX_SIZE])
{
    uint8_t hash[WF_HASH_SIZE];
    char lower[WF_BECH32_MAX] = "";
    size_t len = strnlen(public_key, sizeof lower);
    for (size_t i = 0; i < len; i++)
        lower[i] = (char)tolower((unsigned char)public_key[i]);
    wf_hash_pair(lower, len, "", 0, hash);
    wf_hex(hash, FINGERPRINT_DIGITS / 2, out);
}

int wf_recovery_key_derive(const char *secret_key, char public_key[WF_BECH32_MAX],
                           char recovery_key[WF_RECOVERY_KEY_SIZE], struct wf_err *err)
{
    uint8_t key[WF_HASH_SIZE];
    int rc = wf_seal_derive(secret_key, "watchfire recovery key 1", public_key, key, err);
    if (rc != WF_OK)
        return rc;
    fingerprint(public_key, recovery_key);
    recovery_key[FINGERPRINT_DIGITS] = '-';
    wf_hex(key, sizeof key, recovery_key + FINGERPRINT_DIGITS + 1);
    OPENSSL_cleanse(key, sizeof key);
    return WF_OK;
}

bool wf_recovery_key_matches(const char *recovery_key, const char *public_key)
{
    char expected[WF_HASH_HEX_SIZE];
    fingerprint(public_key, expected);
    return strlen(recovery_key) == WF_RECOVERY_KEY_SIZE - 1 &&
           strncmp(recovery_key, expected, FINGERPRINT_DIGITS) == 0 &&
           recovery_key[FINGERPRINT_DIGITS] == '-' &&
           strspn(recovery_key + FINGERPRINT_DIGITS + 1, "0123456789abcdef") ==
               WF_HASH_HEX_SIZE - 1;
}
