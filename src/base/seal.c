// SPDX-License-Identifier: Apache-2.0
#include "base/seal.h"

#include <openssl/core_names.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>
#include <openssl/kdf.h>
#include <openssl/params.h>
#include <openssl/rand.h>
#include <string.h>

#include "base/assert.h"

enum { KEY = 32, FILE_KEY = 16, NONCE = 12, BASE64_32 = 43 }; // digits of 32 bytes, without padding

static const char public_prefix[] = "age", secret_prefix[] = "age-secret-key-";

// The fixed parts of the head. Each is followed by a value of 32 bytes in base64.
static const char words[3][40] = {"age-encryption.org/v1\n-> X25519 ", "\n", "\n--- "};

static int no_crypto(struct wf_err *err)
{
    return wf_fail(err, WF_RESOURCE_EXHAUSTED,
                   "libcrypto failed: out of memory, or its configuration forbids X25519 or "
                   "ChaCha20-Poly1305");
}

// --- libcrypto -----------------------------------------------------------------------------------

// Derives a key with HKDF and SHA-256. salt_len may be 0.
static bool derive(const uint8_t *from, size_t len, const uint8_t *salt, size_t salt_len,
                   const char *info, uint8_t out[KEY])
{
    EVP_KDF *kdf = EVP_KDF_fetch(NULL, "HKDF", NULL);
    EVP_KDF_CTX *ctx = kdf ? EVP_KDF_CTX_new(kdf) : NULL;
    OSSL_PARAM params[5], *p = params;
    *p++ = OSSL_PARAM_construct_utf8_string(OSSL_KDF_PARAM_DIGEST, (char *)"SHA256", 0);
    *p++ = OSSL_PARAM_construct_octet_string(OSSL_KDF_PARAM_KEY, (void *)from, len);
    *p++ = OSSL_PARAM_construct_octet_string(OSSL_KDF_PARAM_INFO, (void *)info, strlen(info));
    if (salt_len > 0)
        *p++ = OSSL_PARAM_construct_octet_string(OSSL_KDF_PARAM_SALT, (void *)salt, salt_len);
    *p = OSSL_PARAM_construct_end();
    bool ok = ctx && EVP_KDF_derive(ctx, out, KEY, params) == 1;
    EVP_KDF_CTX_free(ctx);
    EVP_KDF_free(kdf);
    return ok;
}

// Computes out = secret * point. If point is NULL, out is the public key of secret.
static bool multiply(const uint8_t secret[KEY], const uint8_t *point, uint8_t out[KEY])
{
    size_t n = KEY;
    EVP_PKEY *own = EVP_PKEY_new_raw_private_key(EVP_PKEY_X25519, NULL, secret, KEY);
    if (!point) {
        bool made = own && EVP_PKEY_get_raw_public_key(own, out, &n) == 1;
        EVP_PKEY_free(own);
        return made;
    }
    EVP_PKEY *peer = EVP_PKEY_new_raw_public_key(EVP_PKEY_X25519, NULL, point, KEY);
    EVP_PKEY_CTX *ctx = own ? EVP_PKEY_CTX_new(own, NULL) : NULL;
    // The derivation fails for a point whose product is zero.
    bool ok = peer && ctx && EVP_PKEY_derive_init(ctx) == 1 &&
              EVP_PKEY_derive_set_peer(ctx, peer) == 1 && EVP_PKEY_derive(ctx, out, &n) == 1;
    EVP_PKEY_CTX_free(ctx);
    EVP_PKEY_free(peer);
    EVP_PKEY_free(own);
    return ok;
}

// Encrypts or decrypts with ChaCha20-Poly1305. Encrypted data ends with a tag; when decrypting, n
// includes the tag.
static bool crypt(bool seal, const uint8_t key[KEY], const uint8_t nonce[NONCE], const uint8_t *in,
                  size_t n, uint8_t *out)
{
    EVP_CIPHER_CTX *ctx = EVP_CIPHER_CTX_new();
    size_t text = seal ? n : n - WF_SEAL_TAG;
    int len = 0;
    bool ok =
        ctx && EVP_CipherInit_ex(ctx, EVP_chacha20_poly1305(), NULL, key, nonce, seal) == 1 &&
        (seal ||
         EVP_CIPHER_CTX_ctrl(ctx, EVP_CTRL_AEAD_SET_TAG, WF_SEAL_TAG, (void *)(in + text)) == 1) &&
        (text == 0 || EVP_CipherUpdate(ctx, out, &len, in, (int)text) == 1) &&
        EVP_CipherFinal_ex(ctx, out + len, &len) == 1 &&
        (!seal || EVP_CIPHER_CTX_ctrl(ctx, EVP_CTRL_AEAD_GET_TAG, WF_SEAL_TAG, out + text) == 1);
    EVP_CIPHER_CTX_free(ctx);
    return ok;
}

// --- keys ----------------------------------------------------------------------------------------

int wf_seal_new_keys(char public_key[WF_BECH32_MAX], char secret_key[WF_BECH32_MAX],
                     struct wf_err *err)
{
    uint8_t secret[KEY], point[KEY];
    if (RAND_priv_bytes(secret, KEY) != 1 || !multiply(secret, NULL, point))
        return no_crypto(err);
    wf_bech32_write(public_prefix, point, public_key);
    wf_bech32_write(secret_prefix, secret, secret_key);
    for (char *p = secret_key; *p; p++)
        *p = *p >= 'a' && *p <= 'z' ? (char)(*p - 'a' + 'A') : *p;
    OPENSSL_cleanse(secret, sizeof secret);
    return WF_OK;
}

int wf_seal_check_key(const char *public_key)
{
    uint8_t point[KEY];
    return wf_bech32_read(public_prefix, public_key, point);
}

static int read_secret(const char *secret_key, uint8_t secret[KEY], struct wf_err *err)
{
    if (wf_bech32_read(secret_prefix, secret_key, secret) == WF_OK)
        return WF_OK;
    return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_WRONG_KEY,
                          "this is not a valid backup key: a key begins with AGE-SECRET-KEY-1 "
                          "and has 74 characters; check for typos");
}

int wf_seal_derive(const char *secret_key, const char *purpose, char public_key[WF_BECH32_MAX],
                   uint8_t out[KEY], struct wf_err *err)
{
    uint8_t secret[KEY], point[KEY];
    int rc = read_secret(secret_key, secret, err);
    if (rc != WF_OK)
        return rc;
    bool ok = multiply(secret, NULL, point) && derive(secret, KEY, NULL, 0, purpose, out);
    if (ok)
        wf_bech32_write(public_prefix, point, public_key);
    OPENSSL_cleanse(secret, sizeof secret);
    return ok ? WF_OK : no_crypto(err);
}

// Derives the key that encrypts the file's key. Writer and reader compute the same one.
static bool wrapping_key(const uint8_t secret[KEY], const uint8_t peer[KEY],
                         const uint8_t share[KEY], const uint8_t owner[KEY], uint8_t out[KEY])
{
    uint8_t shared[KEY], salt[2 * KEY];
    memcpy(salt, share, KEY);
    memcpy(salt + KEY, owner, KEY);
    bool ok = multiply(secret, peer, shared) &&
              derive(shared, KEY, salt, sizeof salt, "age-encryption.org/v1/X25519", out);
    OPENSSL_cleanse(shared, sizeof shared);
    return ok;
}

// --- the head ------------------------------------------------------------------------------------

static void put_base64(char **at, const char *word, const uint8_t value[KEY])
{
    char digits[BASE64_32 + 2];
    *at = stpcpy(*at, word);
    EVP_EncodeBlock((uint8_t *)digits, value, KEY);
    memcpy(*at, digits, BASE64_32);
    *at += BASE64_32;
}

// Reads the word and a value as put_base64() writes them. False if either is missing.
static bool get_base64(const char **at, const char *word, uint8_t value[KEY])
{
    char digits[BASE64_32 + 2], again[BASE64_32 + 2];
    uint8_t bytes[KEY + 1];
    if (memcmp(*at, word, strlen(word)) != 0)
        return false;
    *at += strlen(word);
    memcpy(digits, *at, BASE64_32);
    digits[BASE64_32] = '=';
    digits[BASE64_32 + 1] = '\0';
    *at += BASE64_32;
    if (EVP_DecodeBlock(bytes, (uint8_t *)digits, BASE64_32 + 1) != KEY + 1)
        return false;
    EVP_EncodeBlock((uint8_t *)again, bytes, KEY);
    memcpy(value, bytes, KEY);
    return memcmp(digits, again, BASE64_32) == 0;
}

// Computes the MAC of the head, up to and including "---".
static bool sign_head(const uint8_t file_key[FILE_KEY], const uint8_t *head, size_t len,
                      uint8_t mac[KEY])
{
    uint8_t key[KEY];
    bool ok = derive(file_key, FILE_KEY, NULL, 0, "header", key) &&
              HMAC(EVP_sha256(), key, KEY, head, len, mac, NULL);
    OPENSSL_cleanse(key, sizeof key);
    return ok;
}

static bool begin_content(struct wf_seal *s, const uint8_t file_key[FILE_KEY],
                          const uint8_t head[WF_SEAL_HEAD])
{
    s->chunk = 0;
    return derive(file_key, FILE_KEY, head + WF_SEAL_HEAD - FILE_KEY, FILE_KEY, "payload", s->key);
}

static bool write_head(struct wf_seal *s, const uint8_t owner[KEY], uint8_t head[WF_SEAL_HEAD])
{
    static const uint8_t zeros[NONCE];
    uint8_t secret[KEY], share[KEY], wrap[KEY], file_key[FILE_KEY], wrapped[KEY], mac[KEY];
    char text[WF_SEAL_HEAD + 1], *at = text;
    bool ok = RAND_priv_bytes(secret, KEY) == 1 && RAND_priv_bytes(file_key, FILE_KEY) == 1 &&
              multiply(secret, NULL, share) && wrapping_key(secret, owner, share, owner, wrap) &&
              crypt(true, wrap, zeros, file_key, FILE_KEY, wrapped);
    if (ok) {
        put_base64(&at, words[0], share);
        put_base64(&at, words[1], wrapped);
        size_t signed_len = (size_t)(at - text) + strlen("\n---");
        memcpy(at, words[2], strlen(words[2]));
        ok = sign_head(file_key, (uint8_t *)text, signed_len, mac);
    }
    if (ok) {
        put_base64(&at, words[2], mac);
        *at++ = '\n';
        WF_ASSERT(at - text == WF_SEAL_HEAD - FILE_KEY);
        memcpy(head, text, WF_SEAL_HEAD - FILE_KEY);
        ok = RAND_bytes(head + WF_SEAL_HEAD - FILE_KEY, FILE_KEY) == 1 &&
             begin_content(s, file_key, head);
    }
    OPENSSL_cleanse(secret, sizeof secret);
    OPENSSL_cleanse(wrap, sizeof wrap);
    OPENSSL_cleanse(file_key, sizeof file_key);
    return ok;
}

int wf_seal_begin(struct wf_seal *s, const char *public_key, uint8_t head[WF_SEAL_HEAD],
                  struct wf_err *err)
{
    uint8_t owner[KEY];
    *s = (struct wf_seal){.chunk = 0};
    if (wf_bech32_read(public_prefix, public_key, owner) != WF_OK)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_WRONG_KEY, "%s is not a public key",
                              public_key);
    return write_head(s, owner, head) ? WF_OK : no_crypto(err);
}

static int read_head(struct wf_seal *s, const uint8_t secret[KEY], const uint8_t head[WF_SEAL_HEAD],
                     struct wf_err *err)
{
    static const uint8_t zeros[NONCE];
    uint8_t share[KEY], owner[KEY], wrap[KEY], file_key[FILE_KEY], wrapped[KEY], mac[KEY], is[KEY];
    const char *at = (const char *)head;
    if (!get_base64(&at, words[0], share) || !get_base64(&at, words[1], wrapped))
        return wf_fail(err, WF_DATA_LOSS, "it is not an encrypted file");
    size_t signed_len = (size_t)(at - (const char *)head) + strlen("\n---");
    if (!get_base64(&at, words[2], mac) || *at != '\n')
        return wf_fail(err, WF_DATA_LOSS, "it is not an encrypted file");
    if (!multiply(secret, NULL, owner))
        return no_crypto(err);
    int rc = WF_OK;
    if (!wrapping_key(secret, share, share, owner, wrap) ||
        !crypt(false, wrap, zeros, wrapped, KEY, file_key))
        rc = wf_fail_reason(err, WF_PERMISSION_DENIED, WF_WHY_WRONG_KEY,
                            "this key does not decrypt it");
    else if (!sign_head(file_key, head, signed_len, is) || CRYPTO_memcmp(is, mac, KEY) != 0)
        rc = wf_fail(err, WF_DATA_LOSS, "its header was changed");
    else if (!begin_content(s, file_key, head))
        rc = no_crypto(err);
    OPENSSL_cleanse(wrap, sizeof wrap);
    OPENSSL_cleanse(file_key, sizeof file_key);
    return rc;
}

int wf_seal_open(struct wf_seal *s, const char *secret_key, const uint8_t head[WF_SEAL_HEAD],
                 struct wf_err *err)
{
    uint8_t secret[KEY];
    *s = (struct wf_seal){.chunk = 0};
    int rc = read_secret(secret_key, secret, err);
    if (rc == WF_OK)
        rc = read_head(s, secret, head, err);
    OPENSSL_cleanse(secret, sizeof secret);
    return rc;
}

// --- the content ---------------------------------------------------------------------------------

void wf_seal_rewind(struct wf_seal *s)
{
    s->chunk = 0;
}

// Builds the nonce: the chunk's number as eleven bytes, big-endian, and a flag for the last chunk.
static void next_nonce(struct wf_seal *s, bool last, uint8_t out[NONCE])
{
    memset(out, 0, NONCE);
    for (int i = 0; i < 8; i++)
        out[NONCE - 2 - i] = (uint8_t)(s->chunk >> 8 * i);
    out[NONCE - 1] = last;
    s->chunk++;
}

int wf_seal_put(struct wf_seal *s, const uint8_t *in, size_t n, bool last, uint8_t *out,
                struct wf_err *err)
{
    uint8_t nonce[NONCE];
    WF_ASSERT(last ? n <= WF_SEAL_CHUNK && (n > 0 || s->chunk == 0) : n == WF_SEAL_CHUNK);
    next_nonce(s, last, nonce);
    return crypt(true, s->key, nonce, in, n, out) ? WF_OK : no_crypto(err);
}

int wf_seal_get(struct wf_seal *s, const uint8_t *in, size_t n, bool last, uint8_t *out,
                struct wf_err *err)
{
    uint8_t nonce[NONCE];
    uint64_t at = s->chunk;
    size_t most = WF_SEAL_CHUNK + WF_SEAL_TAG, least = last ? WF_SEAL_TAG + (at > 0) : most;
    next_nonce(s, last, nonce);
    if (n >= least && n <= most && crypt(false, s->key, nonce, in, n, out))
        return WF_OK;
    return wf_fail(err, WF_DATA_LOSS, "it is damaged or truncated after byte %llu",
                   (unsigned long long)(at * WF_SEAL_CHUNK));
}

void wf_seal_end(struct wf_seal *s)
{
    OPENSSL_cleanse(s, sizeof *s);
}
