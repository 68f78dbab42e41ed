// SPDX-License-Identifier: Apache-2.0
#include "daemon/acme/order.h"

#include <glib.h>
#include <jansson.h>
#include <string.h>

#include "net/tls/session.h"

enum { NONCE_TRIES = 20, FETCH_TRIES = 5, POLL_MS = 1000, TOKEN_MAX = 256 };

// Returns a string member, or "".
static const char *text_of(const json_t *object, const char *key)
{
    const char *text = json_string_value(json_object_get(object, key));
    return text ? text : "";
}

static bool has_status(const struct wf_acme_order *o, const char *status)
{
    return strcmp(text_of(o->json, "status"), status) == 0;
}

static void clear_response(struct wf_acme_order *o)
{
    g_free(o->response.body);
    g_free(o->response.location);
    g_free(o->response.nonce);
    json_decref(o->json);
    o->response = (struct wf_acme_response){0};
    o->json = NULL;
}

static int missing(const char *what, struct wf_err *err)
{
    return wf_fail(err, WF_FAILED_PRECONDITION, "the CA's response has no %s", what);
}

// --- requests ------------------------------------------------------------------------------------

static int request(struct wf_acme_order *o, const char *url, const char *body, struct wf_err *err)
{
    clear_response(o);
    int rc = o->transport.request(o->transport.ctx, url, body, &o->response, err);
    if (rc != WF_OK)
        return rc;
    o->json = json_loads(o->response.body, 0, NULL);
    if (o->response.status / 100 == 2)
        return WF_OK;
    const char *detail = text_of(o->json, "detail");
    return wf_fail(err, o->response.status >= 500 ? WF_UNAVAILABLE : WF_FAILED_PRECONDITION,
                   "the CA answered HTTP %ld: %s", o->response.status, *detail ? detail : url);
}

static int post_once(struct wf_acme_order *o, const char *url, const char *payload,
                     struct wf_err *err)
{
    int rc = o->response.nonce ? WF_OK : request(o, o->nonce_url, NULL, err);
    if (rc != WF_OK)
        return rc;
    if (!o->response.nonce)
        return missing("nonce", err);
    g_autofree char *body =
        wf_acme_sign(o->account_key, o->account_url, url, o->response.nonce, payload);
    return body ? request(o, url, body, err) : wf_fail(err, WF_INTERNAL, "cannot sign the request");
}

static int post(struct wf_acme_order *o, const char *url, const char *payload, struct wf_err *err)
{
    for (int tries = 1;; tries++) {
        int rc = post_once(o, url, payload, err);
        if (rc == WF_OK || tries == NONCE_TRIES ||
            strcmp(text_of(o->json, "type"), "urn:ietf:params:acme:error:badNonce") != 0)
            return rc;
    }
}

// Takes ownership of payload.
static int post_json(struct wf_acme_order *o, const char *url, json_t *payload, struct wf_err *err)
{
    char *text = json_dumps(payload, JSON_COMPACT);
    int rc =
        text ? post(o, url, text, err) : wf_fail(err, WF_INTERNAL, "cannot encode the request");
    free(text);
    json_decref(payload);
    return rc;
}

static bool wait_to_retry(struct wf_acme_order *o)
{
    return o->transport.wait(o->transport.ctx, MAX(o->response.retry_after_ms, POLL_MS));
}

// POST-as-GET. Temporary errors are retried, because an abandoned order counts against rate limits.
static int fetch(struct wf_acme_order *o, const char *url, struct wf_err *err)
{
    for (int tries = 1;; tries++) {
        int rc = post(o, url, "", err);
        if (rc != WF_UNAVAILABLE || tries == FETCH_TRIES || !wait_to_retry(o))
            return rc;
    }
}

static const json_t *find_challenge(const json_t *authorization)
{
    const json_t *challenges = json_object_get(authorization, "challenges");
    for (size_t i = 0; i < json_array_size(challenges); i++)
        if (strcmp(text_of(json_array_get(challenges, i), "type"), "tls-alpn-01") == 0)
            return json_array_get(challenges, i);
    return NULL;
}

// Polls an order or an authorization until it has that status.
static int await_status(struct wf_acme_order *o, const char *url, const char *status,
                        struct wf_err *err)
{
    for (;;) {
        int rc = fetch(o, url, err);
        if (rc != WF_OK || has_status(o, status))
            return rc;
        if (!has_status(o, "pending") && !has_status(o, "processing"))
            break;
        if (!wait_to_retry(o))
            return wf_fail(err, WF_DEADLINE_EXCEEDED, "the CA did not complete the order in time");
    }
    const json_t *challenge = find_challenge(o->json);
    const char *detail =
        text_of(json_object_get(challenge ? challenge : o->json, "error"), "detail");
    return wf_fail(err, WF_FAILED_PRECONDITION, "%s failed: %s",
                   challenge ? "validation" : "the order",
                   *detail ? detail : "the CA gave no reason");
}

// --- steps ---------------------------------------------------------------------------------------

// For a known key, the CA returns the existing account.
static int register_account(struct wf_acme_order *o, const char *url, struct wf_err *err)
{
    json_t *contact = o->email ? json_pack("[s+]", "mailto:", o->email) : NULL;
    int rc =
        post_json(o, url, json_pack("{sbso*}", "termsOfServiceAgreed", 1, "contact", contact), err);
    if (rc != WF_OK)
        return rc;
    o->account_url = g_strdup(o->response.location);
    return o->account_url ? WF_OK : missing("account URL", err);
}

static int place_order(struct wf_acme_order *o, const char *url, struct wf_err *err)
{
    g_autofree char *hostname = g_ascii_strdown(o->hostname, -1);
    int rc = post_json(
        o, url, json_pack("{s[{ssss}]}", "identifiers", "type", "dns", "value", hostname), err);
    if (rc != WF_OK)
        return rc;
    o->order_url = g_strdup(o->response.location);
    o->authorization_url =
        g_strdup(json_string_value(json_array_get(json_object_get(o->json, "authorizations"), 0)));
    return o->order_url && o->authorization_url ? WF_OK
                                                : missing("order or authorization URL", err);
}

static int read_challenge(struct wf_acme_order *o, struct wf_err *err)
{
    int rc = fetch(o, o->authorization_url, err);
    if (rc != WF_OK || has_status(o, "valid"))
        return rc;
    const json_t *challenge = find_challenge(o->json);
    const char *token = text_of(challenge, "token");
    if (!*token || strlen(token) > TOKEN_MAX)
        return missing("tls-alpn-01 challenge", err);
    o->challenge_url = g_strdup(text_of(challenge, "url"));
    o->key_authorization = wf_acme_key_authorization(o->account_key, token);
    return o->key_authorization ? WF_OK : wf_fail(err, WF_INTERNAL, "cannot read the account key");
}

int wf_acme_order_begin(struct wf_acme_order *o, struct wf_err *err)
{
    int rc = request(o, o->directory, NULL, err);
    if (rc != WF_OK)
        return rc;
    g_autofree char *new_account = g_strdup(text_of(o->json, "newAccount"));
    g_autofree char *new_order = g_strdup(text_of(o->json, "newOrder"));
    o->nonce_url = g_strdup(text_of(o->json, "newNonce"));
    if (!*new_account || !*new_order || !*o->nonce_url)
        return wf_fail(err, WF_FAILED_PRECONDITION, "%s is not an ACME directory", o->directory);
    rc = register_account(o, new_account, err);
    if (rc == WF_OK)
        rc = place_order(o, new_order, err);
    return rc == WF_OK ? read_challenge(o, err) : rc;
}

static int validate(struct wf_acme_order *o, struct wf_err *err)
{
    int rc = post(o, o->challenge_url, "{}", err);
    return rc == WF_OK ? await_status(o, o->authorization_url, "valid", err) : rc;
}

static int finalize(struct wf_acme_order *o, struct wf_err *err)
{
    g_autofree char *url = g_strdup(text_of(o->json, "finalize"));
    g_autofree char *hostname = g_ascii_strdown(o->hostname, -1);
    g_autofree char *csr = wf_acme_generate_key(o->key) ? wf_acme_csr(o->key, hostname) : NULL;
    int rc = post_json(o, url, json_pack("{ss}", "csr", csr), err);
    return rc == WF_OK ? await_status(o, o->order_url, "valid", err) : rc;
}

static int download(struct wf_acme_order *o, struct wf_err *err)
{
    g_autofree char *url = g_strdup(text_of(o->json, "certificate"));
    struct wf_keypair pair;
    int rc = fetch(o, url, err);
    if (rc != WF_OK)
        return rc;
    if (!o->response.body || !g_str_is_ascii(o->response.body))
        return missing("PEM certificate", err);
    rc = wf_keypair_parse(&pair, o->response.body, o->key, o->hostname, err);
    if (rc != WF_OK)
        return rc;
    o->chain = g_strdup(o->response.body);
    o->not_before = wf_certificate_time(X509_get0_notBefore(pair.leaf));
    o->not_after = wf_certificate_time(X509_get0_notAfter(pair.leaf));
    wf_keypair_clear(&pair);
    return WF_OK;
}

int wf_acme_order_finish(struct wf_acme_order *o, struct wf_err *err)
{
    int rc = o->key_authorization ? validate(o, err) : WF_OK;
    if (rc == WF_OK)
        rc = await_status(o, o->order_url, "ready", err);
    if (rc == WF_OK)
        rc = finalize(o, err);
    return rc == WF_OK ? download(o, err) : rc;
}

void wf_acme_order_clear(struct wf_acme_order *o)
{
    clear_response(o);
    EVP_PKEY_free(o->account_key);
    g_free(o->key_authorization);
    g_free(o->chain);
    g_free(o->nonce_url);
    g_free(o->account_url);
    g_free(o->order_url);
    g_free(o->authorization_url);
    g_free(o->challenge_url);
    OPENSSL_cleanse(o, sizeof *o);
}
