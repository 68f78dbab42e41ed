// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/access_tokens.h"

#include <openssl/crypto.h>
#include <stdlib.h>
#include <string.h>

#include "delivery/notify/provider_internal.h"

enum { LIFETIME_MAX_S = 3600, MARGIN_S = 60 };

const char *wf_access_token_form(struct wf_arena *a, const char *client_id, const char *scope,
                                 struct wf_oauth_secret *secret)
{
    wf_refresh_tokens_update(secret);
    const struct wf_letter *l = &(struct wf_letter){.arena = a, .secret = secret->text};
    const char *refresh_token = wf_secret_second(secret->text);
    struct wf_dispatch form = {0};
    wf_dispatch_field(l, &form, "grant_type",
                      *refresh_token ? "refresh_token" : "client_credentials");
    wf_dispatch_field(l, &form, "client_id", client_id);
    wf_dispatch_field(l, &form, "client_secret", wf_secret_first(l));
    if (!*refresh_token && !*scope)
        scope = "https://outlook.office365.com/.default";
    if (*scope)
        wf_dispatch_field(l, &form, "scope", scope);
    if (*refresh_token) // last: see wf_access_token_id()
        wf_dispatch_field(l, &form, "refresh_token", refresh_token);
    return form.body;
}

void wf_access_token_id(const struct wf_dispatch *e, uint8_t id[WF_HASH_SIZE])
{
    const char *form = e->token_form, *rotating = strstr(form, "&refresh_token=");
    uint8_t request[WF_HASH_SIZE];

    wf_hash_pair(e->token_url, strlen(e->token_url) + 1, form,
                 rotating ? (size_t)(rotating - form) : strlen(form), request);
    wf_hash_pair(request, sizeof request, &e->token_secret->origin, sizeof(uint64_t), id);
}

static void erase(struct wf_access_token *t)
{
    if (t->text)
        OPENSSL_cleanse(t->text, strlen(t->text));
    free(t->text);
    *t = (struct wf_access_token){0};
}

void wf_access_tokens_drop(struct wf_access_tokens *cache, const uint8_t *id)
{
    for (size_t i = 0; i < WF_PROVIDERS_MAX; i++)
        if (!id || memcmp(cache->slots[i].id, id, WF_HASH_SIZE) == 0)
            erase(&cache->slots[i]);
}

const char *wf_access_tokens_get(const struct wf_access_tokens *cache,
                                 const uint8_t id[WF_HASH_SIZE], uint64_t now)
{
    for (size_t i = 0; i < WF_PROVIDERS_MAX; i++)
        if (memcmp(cache->slots[i].id, id, WF_HASH_SIZE) == 0 && now <= cache->slots[i].expires)
            return cache->slots[i].text;
    return NULL;
}

static bool is_token(const char *s)
{
    size_t n = 0;
    while (s[n] > ' ' && s[n] <= '~')
        n++;
    return n > 0 && n <= WF_ACCESS_TOKEN_MAX && !s[n];
}

// Some endpoints send expires_in as a string.
static uint64_t usable_ms(const json_t *j)
{
    long long s = json_integer_value(json_object_get(j, "expires_in"));
    if (s == 0)
        s = strtoll(wf_provider_text(j, "expires_in"), NULL, 10);
    s = s < LIFETIME_MAX_S ? s : LIFETIME_MAX_S;
    return s > MARGIN_S ? (uint64_t)(s - MARGIN_S) * 1000 : 0;
}

static const char *describe_failure(const struct wf_dispatch_end *response, const char *error)
{
    if (response->failure || response->status == 429 || response->status >= 500)
        return "the OAuth2 token endpoint is unreachable, untrusted or overloaded";
    if (strcmp(error, "invalid_client") == 0)
        return "OAuth2 invalid_client: check the client ID and the client secret";
    if (strcmp(error, "invalid_grant") == 0)
        return "OAuth2 invalid_grant: the refresh token has expired or was revoked";
    if (strcmp(error, "invalid_scope") == 0)
        return "OAuth2 invalid_scope: check --oauth-scope";
    return "the OAuth2 token endpoint returned no token: check its URL, the client ID and the "
           "secret";
}

static bool store(struct wf_access_tokens *cache, const uint8_t id[WF_HASH_SIZE], const char *text,
                  uint64_t expires)
{
    struct wf_access_token *t = cache->slots;
    wf_access_tokens_drop(cache, id);
    for (size_t i = 1; i < WF_PROVIDERS_MAX; i++)
        if (cache->slots[i].expires < t->expires)
            t = &cache->slots[i];
    erase(t);
    memcpy(t->id, id, WF_HASH_SIZE);
    t->expires = expires;
    t->text = strdup(text);
    return t->text != NULL;
}

const char *wf_access_tokens_put(struct wf_access_tokens *cache, const uint8_t id[WF_HASH_SIZE],
                                 const struct wf_oauth_secret *used,
                                 const struct wf_dispatch_end *response, uint64_t now)
{
    json_t *j = wf_dispatch_end_json(response);
    const char *token = wf_provider_text(j, "access_token"), *failure = NULL;
    if (response->status != 200 || !is_token(token))
        failure = describe_failure(response, wf_provider_text(j, "error"));
    else if (!store(cache, id, token, now + usable_ms(j)))
        failure = "the node is out of memory";
    if (response->status == 200 && is_token(wf_provider_text(j, "refresh_token")))
        wf_refresh_tokens_add(used, wf_provider_text(j, "refresh_token"));
    json_decref(j);
    return failure;
}
