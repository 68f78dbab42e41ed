// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/key.h"

#include <inttypes.h>
#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>
#include <stdlib.h>
#include <string.h>

#include "base/assert.h"

// A sealed secret is the key's fingerprint, a nonce, a tag, and the encrypted text. NULs fill the
// text to a multiple of PAD, which hides a password's length.
enum { PRINT = WF_KEY_FINGERPRINT, NONCE = 12, TAG = 16, HEAD = PRINT + NONCE + TAG, PAD = 64 };
_Static_assert(WF_SECRET_MAX % PAD == 0 && WF_SEALED_SECRET_MAX == WF_SECRET_MAX + HEAD, "fits");

enum { SIGNS = 16 }; // of a token: 95 bits

static void sign(const uint8_t key[WF_HASH_SIZE], const char *a, const char *b,
                 uint8_t out[WF_HASH_SIZE])
{
    uint8_t both[WF_HASH_SIZE];
    wf_hash_pair(a, strlen(a) + 1, b, strlen(b), both);
    bool done = HMAC(EVP_sha256(), key, WF_HASH_SIZE, both, sizeof both, out, NULL) != NULL;
    WF_ASSERT(done); // as with every hash (base/hash.h)
}

static void derive(const struct wf_key *key, const char *purpose, uint8_t out[WF_HASH_SIZE])
{
    sign(key->secret, "watchfire pager 1", purpose, out);
}

// Signs with the key that is derived for that purpose.
static void sign_for(const struct wf_key *key, const char *purpose, const char *a, const char *b,
                     uint8_t out[WF_HASH_SIZE])
{
    uint8_t derived[WF_HASH_SIZE];
    derive(key, purpose, derived);
    sign(derived, a, b, out);
    OPENSSL_cleanse(derived, sizeof derived);
}

void wf_pager_key_init(struct wf_pager_key *k, const uint8_t random[WF_HASH_SIZE])
{
    memset(k, 0, sizeof *k);
    wf_pager_key_add(k, random);
    k->keys[0].verifies_pages = true;
}

const struct wf_key *wf_pager_key_add(struct wf_pager_key *k, const uint8_t random[WF_HASH_SIZE])
{
    uint8_t id[WF_HASH_SIZE];
    for (unsigned i = 0; i < k->n; i++)
        if (CRYPTO_memcmp(k->keys[i].secret, random, WF_HASH_SIZE) == 0)
            return &k->keys[i];
    if (k->n == WF_KEYRING_MAX)
        return NULL;
    struct wf_key *key = &k->keys[k->n];
    memcpy(key->secret, random, WF_HASH_SIZE);
    derive(key, "fingerprint", id);
    wf_hex(id, sizeof id, key->id);
    k->n++; // other threads see the key from here on
    return key;
}

int wf_pager_key_find(const struct wf_pager_key *k, const char *id)
{
    for (unsigned i = 0; i < k->n; i++)
        if (strcmp(k->keys[i].id, id) == 0)
            return (int)i;
    return -1;
}

uint32_t wf_key_number(const char *id)
{
    char fingerprint[PRINT + 1];
    snprintf(fingerprint, sizeof fingerprint, "%.*s", PRINT, id);
    return (uint32_t)strtoul(fingerprint, NULL, 16);
}

uint32_t wf_pager_key_number(const struct wf_pager_key *k)
{
    return k ? wf_key_number(k->keys[k->current].id) : 0;
}

void wf_pager_key_push(const struct wf_pager_key *k, uint8_t out[WF_HASH_SIZE])
{
    derive(&k->keys[k->first], "web push", out);
    out[0] &= 0x7f; // below the curve's order
}

static void sign_request(const struct wf_key *key, const uint8_t hash[WF_HASH_SIZE],
                         uint8_t out[WF_HASH_SIZE])
{
    char hex[WF_HASH_HEX_SIZE];
    sign_for(key, "request", wf_hex(hash, WF_HASH_SIZE, hex), "", out);
}

void wf_request_signature(const struct wf_pager_key *k, const uint8_t hash[WF_HASH_SIZE],
                          uint8_t out[WF_HASH_SIZE])
{
    sign_request(&k->keys[k->current], hash, out);
}

bool wf_request_signature_ok(const struct wf_pager_key *k, const uint8_t hash[WF_HASH_SIZE],
                             const uint8_t signature[WF_HASH_SIZE])
{
    uint8_t right[WF_HASH_SIZE];
    for (unsigned i = 0; i < k->n; i++) {
        sign_request(&k->keys[i], hash, right);
        if (CRYPTO_memcmp(right, signature, sizeof right) == 0)
            return true;
    }
    return false;
}

// Encrypts or decrypts text in its place. The tag covers the provider's name.
static bool cipher(const struct wf_key *key, bool seal, const char *provider, uint8_t head[HEAD],
                   uint8_t *text, size_t len)
{
    EVP_CIPHER_CTX *c = EVP_CIPHER_CTX_new();
    uint8_t *tag = head + PRINT + NONCE, derived[WF_HASH_SIZE];
    int n;
    derive(key, "seal", derived);
    bool ok = c && EVP_CipherInit_ex(c, EVP_aes_256_gcm(), NULL, derived, head + PRINT, seal) &&
              EVP_CipherUpdate(c, NULL, &n, (const uint8_t *)provider, (int)strlen(provider)) &&
              EVP_CipherUpdate(c, text, &n, text, (int)len) &&
              (seal || EVP_CIPHER_CTX_ctrl(c, EVP_CTRL_GCM_SET_TAG, TAG, tag) > 0) &&
              EVP_CipherFinal_ex(c, text + len, &n) &&
              (!seal || EVP_CIPHER_CTX_ctrl(c, EVP_CTRL_GCM_GET_TAG, TAG, tag) > 0);
    EVP_CIPHER_CTX_free(c);
    OPENSSL_cleanse(derived, sizeof derived);
    if (!ok)
        OPENSSL_cleanse(text, len);
    return ok;
}

size_t wf_pager_key_seal(const struct wf_pager_key *k, const char *provider, const char *secret,
                         uint8_t out[WF_SEALED_SECRET_MAX])
{
    size_t len = strlen(secret), padded = (len + PAD - 1) / PAD * PAD;
    const struct wf_key *key = &k->keys[k->current];
    uint8_t nonce[WF_HASH_SIZE];
    WF_ASSERT(len > 0 && len <= WF_SECRET_MAX);
    sign_for(key, "nonce", provider, secret, nonce);
    memcpy(out, key->id, PRINT);
    memcpy(out + PRINT, nonce, NONCE);
    memset(out + HEAD, 0, padded);
    memcpy(out + HEAD, secret, len);
    return cipher(key, true, provider, out, out + HEAD, padded) ? HEAD + padded : 0;
}

static bool has_sealed(const struct wf_key *key, struct wf_bytes sealed)
{
    return sealed.len >= PRINT && memcmp(sealed.data, key->id, PRINT) == 0;
}

bool wf_pager_key_opens(const struct wf_pager_key *k, struct wf_bytes sealed)
{
    for (unsigned i = 0; i < k->n; i++)
        if (has_sealed(&k->keys[i], sealed))
            return true;
    return sealed.len == 0;
}

int wf_pager_key_unseal(const struct wf_pager_key *k, const char *provider, struct wf_bytes sealed,
                        char out[WF_SECRET_MAX + 1], struct wf_err *err)
{
    uint8_t head[HEAD];
    *out = 0;
    if (sealed.len == 0)
        return WF_OK;
    if (!k)
        return wf_fail(err, WF_FAILED_PRECONDITION,
                       "the node lacks the encryption key: see pager.key_file");
    if (sealed.len > HEAD && sealed.len <= WF_SEALED_SECRET_MAX) {
        if (!wf_pager_key_opens(k, sealed))
            return wf_fail(err, WF_FAILED_PRECONDITION,
                           "the secret was encrypted with a different key than the node's (%.*s): "
                           "see pager.key_file, or set the secret again",
                           PRINT, k->keys[k->current].id);
        for (unsigned i = 0; i < k->n; i++) { // two keys may have the same fingerprint
            if (!has_sealed(&k->keys[i], sealed))
                continue;
            memcpy(head, sealed.data, HEAD);
            memcpy(out, sealed.data + HEAD, sealed.len - HEAD);
            out[sealed.len - HEAD] = 0;
            if (cipher(&k->keys[i], false, provider, head, (uint8_t *)out, sealed.len - HEAD))
                return WF_OK;
        }
    }
    return wf_fail(err, WF_DATA_LOSS, "the provider's secret is damaged: set it again");
}

// Writes n characters, without a NUL.
static void spell(const uint8_t mac[WF_HASH_SIZE], size_t n, char *out)
{
    // A phone takes punctuation at a link's end for the end of the sentence.
    static const char signs[] = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
    for (size_t i = 0; i < n; i++)
        out[i] = signs[(size_t)(mac[2 * i] << 8 | mac[2 * i + 1]) % (sizeof signs - 1)];
}

static char *token_of(const struct wf_key *key, uint64_t page, const char *page_key,
                      char out[WF_PAGE_TOKEN_SIZE])
{
    uint8_t mac[WF_HASH_SIZE];
    int at = snprintf(out, WF_PAGE_TOKEN_SIZE, "%" PRIu64 "-", page);
    sign_for(key, "link", out, page_key, mac);
    spell(mac, SIGNS, out + at);
    out[at + SIGNS] = 0;
    return out;
}

// Both halves of a stamped token depend on the key, so it is as hard to guess as one without a stamp.
enum { STAMP = SIGNS / 2, STAMPED_MAX = 64 };

// The token has more than STAMP characters.
static char *stamp(const struct wf_key *key, char *token)
{
    uint8_t mac[WF_HASH_SIZE];
    char *end = token + strlen(token) - STAMP;
    *end = 0;
    sign_for(key, "stamp", token, "", mac);
    spell(mac, STAMP, end);
    return token;
}

void wf_token_stamp(const struct wf_pager_key *k, char *token)
{
    WF_ASSERT(strlen(token) > STAMP && strlen(token) <= STAMPED_MAX);
    if (k)
        stamp(&k->keys[k->current], token);
}

bool wf_token_is_stamped(const struct wf_pager_key *k, const char *token)
{
    char right[STAMPED_MAX + 1];
    size_t n = strlen(token);
    if (!k || n <= STAMP || n > STAMPED_MAX)
        return false;
    memcpy(right, token, n + 1);
    for (unsigned i = 0; i < k->n; i++)
        if (k->keys[i].verifies_pages && CRYPTO_memcmp(stamp(&k->keys[i], right), token, n) == 0)
            return true;
    return false;
}

char *wf_page_token(const struct wf_pager_key *k, uint64_t page, const char *page_key,
                    char out[WF_PAGE_TOKEN_SIZE])
{
    return token_of(&k->keys[k->current], page, page_key, out);
}

uint64_t wf_page_token_number(const char *token)
{
    size_t digits = strspn(token, "0123456789");
    bool ok =
        digits > 0 && digits <= 18 && token[digits] == '-' && strlen(token + digits + 1) == SIGNS;
    return ok ? strtoull(token, NULL, 10) : 0;
}

// Also accepts the keys that were retired after that time.
static bool token_ok(const struct wf_pager_key *k, const char *token, const char *page_key,
                     int64_t retired_after)
{
    char right[WF_PAGE_TOKEN_SIZE];
    uint64_t page = wf_page_token_number(token);
    for (unsigned i = 0; k && page && i < k->n; i++)
        if ((k->keys[i].verifies_pages || k->keys[i].retired_at > retired_after) &&
            strlen(token_of(&k->keys[i], page, page_key, right)) == strlen(token) &&
            (CRYPTO_memcmp(right, token, strlen(right)) == 0 ||
             CRYPTO_memcmp(stamp(&k->keys[i], right), token, strlen(token)) == 0))
            return true;
    return false;
}

bool wf_page_token_ok(const struct wf_pager_key *k, const char *token, const char *page_key)
{
    return token_ok(k, token, page_key, INT64_MAX);
}

bool wf_lasting_token_ok(const struct wf_pager_key *k, const char *token, const char *page_key)
{
    return token_ok(k, token, page_key, INT64_MIN);
}

bool wf_dated_token_ok(const struct wf_pager_key *k, const char *token, const char *page_key,
                       int64_t about)
{
    enum { LAG_MS = 3600 * 1000 }; // a node signs with the old key until it has fetched the new one
    return token_ok(k, token, page_key, about > LAG_MS ? about - LAG_MS : 0);
}
