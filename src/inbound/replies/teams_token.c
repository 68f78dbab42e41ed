// SPDX-License-Identifier: Apache-2.0
#include "inbound/replies/teams_token.h"

#include <jansson.h>
#include <string.h>
#include <strings.h>

#include "base/text/base64.h"
#include "domain/pager/origin.h"
#include "html/login/oidc.h"
#include "inbound/replies/chat_payload.h"

#define ISSUER "https://api.botframework.com"
#define BEARER "Bearer "

enum {
    SKEW_S = 300,
    REFRESH_MS = 24 * 3600 * 1000,
    UNKNOWN_KEY_MS = 3600 * 1000,
    RETRY_MS = 60 * 1000,
    RETRY_WITHOUT_KEYS_MS = 5000,
};

static json_t *parse(const void *text, size_t len)
{
    return len > 0 ? json_loadb(text, len, JSON_REJECT_DUPLICATES, NULL) : NULL;
}

static bool is(const json_t *value, const char *wanted)
{
    return json_is_string(value) && strcmp(json_string_value(value), wanted) == 0;
}

// --- keys ---

const char *wf_teams_keys_url(struct wf_arena *a, struct wf_bytes metadata,
                              const char *metadata_url)
{
    json_auto_t *root = parse(metadata.data, metadata.len);
    const char *url = wf_payload_text(a, root, "jwks_uri");

    return wf_same_origin(url, metadata_url) ? url : NULL;
}

static bool signs_for_teams(const json_t *key)
{
    const json_t *endorsements = json_object_get(key, "endorsements");
    const json_t *use = json_object_get(key, "use");

    for (size_t i = 0; i < json_array_size(endorsements); i++)
        if (is(json_array_get(endorsements, i), "msteams"))
            return is(json_object_get(key, "kty"), "RSA") && (!use || is(use, "sig"));
    return false;
}

char *wf_teams_keys_read(struct wf_bytes body)
{
    json_auto_t *root = parse(body.data, body.len), *kept = json_array();
    const json_t *all = json_object_get(root, "keys");

    for (size_t i = 0; i < json_array_size(all); i++) {
        const json_t *key = json_array_get(all, i);
        if (signs_for_teams(key))
            json_array_append_new(kept, json_pack("{ss ss sO sO sO}", "kty", "RSA", "alg", "RS256",
                                                  "kid", json_object_get(key, "kid"), "n",
                                                  json_object_get(key, "n"), "e",
                                                  json_object_get(key, "e")));
    }
    json_auto_t *set = json_array_size(kept) > 0 ? json_pack("{sO}", "keys", kept) : NULL;
    return set ? json_dumps(set, JSON_COMPACT) : NULL;
}

static bool has_key(const char *keys, const char *id)
{
    json_auto_t *root = parse(keys, strlen(keys));
    const json_t *all = json_object_get(root, "keys");

    for (size_t i = 0; i < json_array_size(all); i++)
        if (is(json_object_get(json_array_get(all, i), "kid"), id))
            return true;
    return false;
}

bool wf_teams_keys_attempt(struct wf_teams_key_schedule *s, uint64_t now_ms, bool key_is_unknown)
{
    if (now_ms >= s->next_ms) {
        s->next_ms = now_ms + (s->have_keys ? RETRY_MS : RETRY_WITHOUT_KEYS_MS);
        return true;
    }
    if (!s->have_keys || !key_is_unknown || now_ms < s->next_unknown_ms)
        return false;
    s->next_unknown_ms = now_ms + UNKNOWN_KEY_MS;
    return true;
}

void wf_teams_keys_fetched(struct wf_teams_key_schedule *s, uint64_t now_ms)
{
    s->have_keys = true;
    s->next_ms = now_ms + REFRESH_MS;
}

// --- tokens ---

int wf_teams_token_read(struct wf_teams_token *out, struct wf_arena *a, const char *authorization,
                        struct wf_err *err)
{
    if (!authorization || strncasecmp(authorization, BEARER, strlen(BEARER)) != 0)
        return wf_fail(err, WF_UNAUTHENTICATED, "the request has no bearer token");
    out->text = authorization + strlen(BEARER);
    size_t encoded = strcspn(out->text, ".");
    uint8_t *decoded = wf_arena_alloc(a, WF_BASE64_DECODED_MAX(encoded) + 1);
    long len = wf_base64_decode(out->text, encoded, decoded);
    json_auto_t *header = len > 0 ? parse(decoded, (size_t)len) : NULL;
    out->key_id = wf_payload_text(a, header, "kid");
    return *out->key_id && is(json_object_get(header, "alg"), "RS256")
               ? WF_OK
               : wf_fail(err, WF_UNAUTHENTICATED, "the token is no JWT with RS256 and a key ID");
}

static bool is_valid_at(const json_t *claims, wf_unix_ms now)
{
    const json_t *from = json_object_get(claims, "nbf"), *until = json_object_get(claims, "exp");
    double seconds = (double)now / 1000;

    return json_is_number(until) && seconds <= json_number_value(until) + SKEW_S &&
           (!from || (json_is_number(from) && seconds >= json_number_value(from) - SKEW_S));
}

int wf_teams_token_check(const struct wf_teams_token *token, const char *keys,
                         const char *client_id, const wf_unix_ms now[static 2], struct wf_arena *a,
                         const char **service_url, struct wf_err *err)
{
    struct wf_bytes text;

    if (wf_oidc_verify(token->text, (struct wf_bytes){(const uint8_t *)keys, strlen(keys)}, a,
                       &text, err) != WF_OK)
        return has_key(keys, token->key_id)
                   ? wf_fail(err, WF_UNAUTHENTICATED, "the token's signature is wrong")
                   : wf_fail(err, WF_NOT_FOUND, "the token's key is none of Microsoft's for Teams");
    json_auto_t *claims = parse(text.data, text.len);
    if (!is(json_object_get(claims, "iss"), ISSUER))
        return wf_fail(err, WF_UNAUTHENTICATED, "the token's issuer is not " ISSUER);
    if (!*client_id || strcasecmp(wf_payload_text(a, claims, "aud"), client_id) != 0)
        return wf_fail(err, WF_UNAUTHENTICATED,
                       "the token is for another bot: check the provider's client ID");
    if (!is_valid_at(claims, now[0]) && !is_valid_at(claims, now[1]))
        return wf_fail(err, WF_UNAUTHENTICATED,
                       "the token has expired, or is not valid yet: check this server's clock");
    *service_url = wf_payload_text(a, claims, "serviceurl");
    return WF_OK;
}

static size_t length_without_slash(const char *url)
{
    size_t len = strlen(url);
    return len > 0 && url[len - 1] == '/' ? len - 1 : len;
}

bool wf_teams_same_service(const char *a, const char *b)
{
    size_t len = length_without_slash(a);
    return len > 0 && len == length_without_slash(b) && strncasecmp(a, b, len) == 0;
}
