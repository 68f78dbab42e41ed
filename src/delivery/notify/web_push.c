// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/web_push.h"

#include <glib.h>
#include <openssl/core_names.h>
#include <openssl/ec.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/kdf.h>
#include <openssl/param_build.h>
#include <string.h>

#include "base/assert.h"
#include "base/text/base64.h"

// A body is one record of RFC 8188: salt, record size, the length of our public key and that key,
// then the encrypted text with a delimiter, and the tag.
enum { KEY_AT = WF_PUSH_SALT_SIZE + 5, HEAD = KEY_AT + WF_PUSH_KEY_SIZE, TAG = 16, LAST = 2 };
enum { NUMBER = 32, AES_KEY = 16, NONCE = 12 };
_Static_assert(HEAD + WF_PUSH_TEXT_MAX + 1 + TAG == WF_PUSH_BODY_MAX, "fits");

// Half of the day that RFC 8292 allows, so the clocks may differ either way.
enum { SIGNATURE_S = 12 * 3600 };

// --- keys ----------------------------------------------------------------------------------------

bool wf_push_public_key(const uint8_t private_key[WF_PUSH_PRIVATE_SIZE],
                        uint8_t out[WF_PUSH_KEY_SIZE])
{
    EC_GROUP *curve = EC_GROUP_new_by_curve_name(NID_X9_62_prime256v1);
    EC_POINT *point = curve ? EC_POINT_new(curve) : NULL;
    BIGNUM *d = BN_bin2bn(private_key, WF_PUSH_PRIVATE_SIZE, NULL);
    bool ok = point && d && EC_POINT_mul(curve, point, d, NULL, NULL, NULL) &&
              EC_POINT_point2oct(curve, point, POINT_CONVERSION_UNCOMPRESSED, out, WF_PUSH_KEY_SIZE,
                                 NULL) == WF_PUSH_KEY_SIZE;
    BN_clear_free(d);
    EC_POINT_free(point);
    EC_GROUP_free(curve);
    return ok;
}

// private_key may be NULL. Returns NULL for a point that is not on the curve.
static EVP_PKEY *key_of(const uint8_t public_key[WF_PUSH_KEY_SIZE], const uint8_t *private_key)
{
    EVP_PKEY_CTX *c = EVP_PKEY_CTX_new_from_name(NULL, "EC", NULL);
    OSSL_PARAM_BLD *b = OSSL_PARAM_BLD_new();
    BIGNUM *d = BN_secure_new();
    OSSL_PARAM *params = NULL;
    EVP_PKEY *key = NULL;
    if (c && b && d && OSSL_PARAM_BLD_push_utf8_string(b, OSSL_PKEY_PARAM_GROUP_NAME, "P-256", 0) &&
        OSSL_PARAM_BLD_push_octet_string(b, OSSL_PKEY_PARAM_PUB_KEY, public_key,
                                         WF_PUSH_KEY_SIZE) &&
        (!private_key || (BN_bin2bn(private_key, WF_PUSH_PRIVATE_SIZE, d) &&
                          OSSL_PARAM_BLD_push_BN(b, OSSL_PKEY_PARAM_PRIV_KEY, d))) &&
        (params = OSSL_PARAM_BLD_to_param(b)) && EVP_PKEY_fromdata_init(c) > 0)
        EVP_PKEY_fromdata(c, &key, EVP_PKEY_KEYPAIR, params);
    OSSL_PARAM_free(params);
    BN_clear_free(d);
    OSSL_PARAM_BLD_free(b);
    EVP_PKEY_CTX_free(c);
    return key;
}

// Writes the public key, too.
static EVP_PKEY *pair_of(const uint8_t *private_key, uint8_t public_key[WF_PUSH_KEY_SIZE])
{
    return wf_push_public_key(private_key, public_key) ? key_of(public_key, private_key) : NULL;
}

// --- the message ---------------------------------------------------------------------------------

static bool agree(EVP_PKEY *ours, const uint8_t their_key[WF_PUSH_KEY_SIZE], uint8_t out[NUMBER])
{
    EVP_PKEY *theirs = key_of(their_key, NULL);
    EVP_PKEY_CTX *c = ours ? EVP_PKEY_CTX_new(ours, NULL) : NULL;
    size_t n = NUMBER;
    bool ok = theirs && c && EVP_PKEY_derive_init(c) > 0 &&
              EVP_PKEY_derive_set_peer(c, theirs) > 0 && EVP_PKEY_derive(c, out, &n) > 0;
    EVP_PKEY_CTX_free(c);
    EVP_PKEY_free(theirs);
    return ok;
}

// Both salts of RFC 8291 have 16 bytes.
static bool hkdf(const uint8_t *salt, const uint8_t secret[NUMBER], const void *info,
                 size_t info_len, uint8_t *out, size_t n)
{
    _Static_assert((int)WF_PUSH_AUTH_SIZE == WF_PUSH_SALT_SIZE, "alike");
    EVP_PKEY_CTX *c = EVP_PKEY_CTX_new_id(EVP_PKEY_HKDF, NULL);
    bool ok = c && EVP_PKEY_derive_init(c) > 0 && EVP_PKEY_CTX_set_hkdf_md(c, EVP_sha256()) > 0 &&
              EVP_PKEY_CTX_set1_hkdf_salt(c, salt, WF_PUSH_SALT_SIZE) > 0 &&
              EVP_PKEY_CTX_set1_hkdf_key(c, secret, NUMBER) > 0 &&
              EVP_PKEY_CTX_add1_hkdf_info(c, info, (int)info_len) > 0 &&
              EVP_PKEY_derive(c, out, &n) > 0;
    EVP_PKEY_CTX_free(c);
    return ok;
}

struct secrets {
    uint8_t agreed[NUMBER], mixed[NUMBER], key[AES_KEY], nonce[NONCE];
};

// Each label counts with its NUL.
static bool derive(const Wf__PushSubscription *to, const uint8_t head[HEAD], struct secrets *s)
{
    static const char both[] = "WebPush: info", key[] = "Content-Encoding: aes128gcm",
                      nonce[] = "Content-Encoding: nonce";
    uint8_t info[sizeof both + 2 * WF_PUSH_KEY_SIZE];
    memcpy(info, both, sizeof both);
    memcpy(info + sizeof both, to->p256dh.data, WF_PUSH_KEY_SIZE);
    memcpy(info + sizeof both + WF_PUSH_KEY_SIZE, head + KEY_AT, WF_PUSH_KEY_SIZE);
    return hkdf(to->auth.data, s->agreed, info, sizeof info, s->mixed, NUMBER) &&
           hkdf(head, s->mixed, key, sizeof key, s->key, AES_KEY) &&
           hkdf(head, s->mixed, nonce, sizeof nonce, s->nonce, NONCE);
}

// Encrypts text in its place, and puts the tag behind it.
static bool seal(const struct secrets *s, uint8_t *text, size_t len)
{
    EVP_CIPHER_CTX *c = EVP_CIPHER_CTX_new();
    int n;
    bool ok = c && EVP_EncryptInit_ex(c, EVP_aes_128_gcm(), NULL, s->key, s->nonce) &&
              EVP_EncryptUpdate(c, text, &n, text, (int)len) &&
              EVP_EncryptFinal_ex(c, text + len, &n) &&
              EVP_CIPHER_CTX_ctrl(c, EVP_CTRL_GCM_GET_TAG, TAG, text + len) > 0;
    EVP_CIPHER_CTX_free(c);
    return ok;
}

size_t wf_push_encrypt(const Wf__PushSubscription *to, const struct wf_push_draw *draw,
                       const char *text, uint8_t out[WF_PUSH_BODY_MAX])
{
    static const uint8_t sizes[] = {0, 0, WF_PUSH_BODY_MAX >> 8, 0, WF_PUSH_KEY_SIZE};
    size_t len = strlen(text);
    struct secrets s;
    WF_ASSERT(len <= WF_PUSH_TEXT_MAX);
    if (to->p256dh.len != WF_PUSH_KEY_SIZE || to->auth.len != WF_PUSH_AUTH_SIZE)
        return 0;
    memcpy(out, draw->salt, WF_PUSH_SALT_SIZE);
    memcpy(out + WF_PUSH_SALT_SIZE, sizes, sizeof sizes);
    memcpy(out + HEAD, text, len);
    out[HEAD + len++] = LAST;
    EVP_PKEY *ours = pair_of(draw->private_key, out + KEY_AT);
    bool ok =
        agree(ours, to->p256dh.data, s.agreed) && derive(to, out, &s) && seal(&s, out + HEAD, len);
    EVP_PKEY_free(ours);
    OPENSSL_cleanse(&s, sizeof s);
    ERR_clear_error(); // TLS on this thread would take them for its own
    return ok ? HEAD + len + TAG : 0;
}

// --- the signature -------------------------------------------------------------------------------

static const char *base64url(struct wf_arena *a, const void *data, size_t n)
{
    return wf_base64_url(data, n, wf_arena_alloc(a, (4 * n + 2) / 3 + 1));
}

// ES256 has the two numbers side by side, where OpenSSL has DER.
static bool sign(EVP_PKEY *key, const char *text, uint8_t out[2 * NUMBER])
{
    EVP_MD_CTX *c = EVP_MD_CTX_new();
    ECDSA_SIG *s = NULL;
    uint8_t der[2 * NUMBER + 8];
    const uint8_t *at = der;
    size_t n = sizeof der;
    bool ok = c && EVP_DigestSignInit(c, NULL, EVP_sha256(), NULL, key) > 0 &&
              EVP_DigestSign(c, der, &n, (const uint8_t *)text, strlen(text)) > 0 &&
              (s = d2i_ECDSA_SIG(NULL, &at, (long)n)) &&
              BN_bn2binpad(ECDSA_SIG_get0_r(s), out, NUMBER) > 0 &&
              BN_bn2binpad(ECDSA_SIG_get0_s(s), out + NUMBER, NUMBER) > 0;
    ECDSA_SIG_free(s);
    EVP_MD_CTX_free(c);
    return ok;
}

const char *wf_push_authorization(struct wf_arena *a,
                                  const uint8_t private_key[WF_PUSH_PRIVATE_SIZE],
                                  const char *origin, const char *mail, wf_unix_ms now)
{
    static const char head[] = "{\"typ\":\"JWT\",\"alg\":\"ES256\"}";
    const char *claims = wf_arena_printf(a, "{\"aud\":\"%s\",\"exp\":%lld,\"sub\":\"mailto:%s\"}",
                                         origin, (long long)(now / 1000 + SIGNATURE_S), mail);
    const char *token = wf_arena_printf(a, "%s.%s", base64url(a, head, strlen(head)),
                                        base64url(a, claims, strlen(claims)));
    uint8_t public_key[WF_PUSH_KEY_SIZE], signature[2 * NUMBER];
    EVP_PKEY *key = pair_of(private_key, public_key);
    bool ok = key && sign(key, token, signature);
    EVP_PKEY_free(key);
    return ok ? wf_arena_printf(a, "vapid t=%s.%s, k=%s", token,
                                base64url(a, signature, sizeof signature),
                                base64url(a, public_key, sizeof public_key))
              : NULL;
}

const char *wf_push_cached_authorization(struct wf_push_tokens *cache, struct wf_arena *a,
                                         const uint8_t private_key[WF_PUSH_PRIVATE_SIZE],
                                         const char *origin, const char *mail, wf_unix_ms now)
{
    struct wf_push_token fresh = {.made = now}, *oldest = NULL;
    wf_hash_pair(origin, strlen(origin) + 1, mail, strlen(mail), fresh.id);
    for (size_t i = 0; cache && i < sizeof cache->slots / sizeof *cache->slots; i++) {
        struct wf_push_token *t = &cache->slots[i];
        if (memcmp(t->id, fresh.id, sizeof t->id) == 0 &&
            llabs(now - t->made) < SIGNATURE_S * 1000 / 2)
            return wf_arena_text(a, t->header);
        if (!oldest || t->made < oldest->made)
            oldest = t;
    }
    const char *header = wf_push_authorization(a, private_key, origin, mail, now);
    if (header && oldest &&
        g_strlcpy(fresh.header, header, sizeof fresh.header) < sizeof fresh.header)
        *oldest = fresh;
    return header;
}
