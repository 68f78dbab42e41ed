// SPDX-License-Identifier: Apache-2.0
#include "html/login/oidc.h"

#include <cjose/cjose.h>
#include <jansson.h>
#include <openssl/err.h>
#include <string.h>
#include <strings.h>

#include "base/limits.h"
#include "base/limits/delivery.h"
#include "base/limits/state.h"
#include "base/text/name.h"

enum { RSA_BITS_MIN = 2048, KEYS_TRIED_MAX = 8, ERROR_MAX = 40, ACCESS_TOKEN_MAX = 16 * 1024 };
enum { REFRESH_SECONDS_MIN = 86400 };

// Returns NULL unless it is an object. Texts have no NUL, and no member is there twice.
static json_t *parse(struct wf_bytes text)
{
    json_t *root = text.len > 0
                       ? json_loadb((const char *)text.data, text.len, JSON_REJECT_DUPLICATES, NULL)
                       : NULL;
    if (json_is_object(root))
        return root;
    json_decref(root);
    return NULL;
}

static const char *text_of(const json_t *object, const char *name)
{
    return json_string_value(json_object_get(object, name));
}

static bool is(const char *text, const char *wanted)
{
    return text && strcmp(text, wanted) == 0;
}

static bool has(const json_t *list, const char *wanted)
{
    for (size_t i = 0; i < json_array_size(list); i++)
        if (is(json_string_value(json_array_get(list, i)), wanted))
            return true;
    return false;
}

// Returns a copy of a member that is one word of ASCII, or NULL.
static const char *word_of(const json_t *object, const char *name, size_t max, struct wf_arena *a)
{
    const char *text = text_of(object, name), *p = text;
    while (p && *p > ' ' && *p < 0x7f)
        p++;
    return p && p > text && !*p && (size_t)(p - text) <= max ? wf_arena_text(a, text) : NULL;
}

const char *wf_oidc_error(const char *text)
{
    size_t n = text ? strspn(text, "abcdefghijklmnopqrstuvwxyz_") : 0;
    return n > 0 && n <= ERROR_MAX && !text[n] ? text : "an error";
}

// --- endpoints ---

static const char *url_of(const json_t *object, const char *name, struct wf_arena *a)
{
    const char *url = word_of(object, name, WF_URL_MAX, a);
    return url && strncmp(url, "https://", 8) == 0 && !strchr(url, '#') ? url : NULL;
}

int wf_oidc_read_discovery(struct wf_bytes body, const char *issuer, struct wf_arena *a,
                           struct wf_oidc_provider *out, struct wf_err *err)
{
    json_auto_t *root = parse(body);
    const json_t *methods = json_object_get(root, "token_endpoint_auth_methods_supported");
    const char *named = url_of(root, "issuer", a);
    *out = (struct wf_oidc_provider){.authorize = url_of(root, "authorization_endpoint", a),
                                     .token = url_of(root, "token_endpoint", a),
                                     .keys = url_of(root, "jwks_uri", a),
                                     .userinfo = url_of(root, "userinfo_endpoint", a),
                                     .secret_in_form = has(methods, "client_secret_post") &&
                                                       !has(methods, "client_secret_basic")};
    out->offline_access = has(json_object_get(root, "scopes_supported"), "offline_access");
    if (!named || !out->authorize || !out->token || !out->keys)
        return wf_fail(err, WF_UNKNOWN,
                       "the provider's discovery document lacks an https address that is needed");
    if (!is(named, issuer))
        return wf_fail(err, WF_UNKNOWN,
                       "the provider calls itself %.100s; an admin must give exactly that to "
                       "watchfire oidc set",
                       named);
    return WF_OK;
}

// Keycloak says not_allowed. Okta's access_denied names its policy if no rule allows the scopes.
bool wf_oidc_refuses_offline(const char *error, const char *description)
{
    return is(error, "invalid_scope") || is(error, "unauthorized_client") ||
           is(error, "consent_required") || is(error, "not_allowed") ||
           (is(error, "access_denied") && description && strcasestr(description, "policy"));
}

static int fail_with_error(int status, const char *error, struct wf_err *err)
{
    return wf_fail(err, WF_UNKNOWN, "the provider has answered %d with %s%s", status, error,
                   is(error, "invalid_client") ? "; an admin must check client id and secret" : "");
}

// Without offline access, Keycloak's token ends with the browser's session there, after 30 idle minutes by default.
// It would be refused at the first check, although its user is not.
static const char *lasting_refresh_token(const json_t *root, size_t max, struct wf_arena *a)
{
    json_int_t seconds = json_integer_value(json_object_get(root, "refresh_expires_in"));
    return seconds > 0 && seconds < REFRESH_SECONDS_MIN ? NULL
                                                        : word_of(root, "refresh_token", max, a);
}

int wf_oidc_read_tokens(int status, struct wf_bytes body, struct wf_arena *a,
                        struct wf_oidc_tokens *out, struct wf_err *err)
{
    json_auto_t *root = parse(body);
    const char *error = wf_oidc_error(text_of(root, "error"));
    *out = (struct wf_oidc_tokens){.offline_refused =
                                       status != 200 && wf_oidc_refuses_offline(error, NULL)};
    if (status != 200 && is(error, "invalid_grant"))
        return wf_fail(err, WF_PERMISSION_DENIED, "the provider's code was used, or has expired");
    if (status != 200)
        return fail_with_error(status, error, err);
    out->id = word_of(root, "id_token", body.len, a);
    out->access = word_of(root, "access_token", ACCESS_TOKEN_MAX, a);
    out->refresh = lasting_refresh_token(root, body.len, a);
    return out->id ? WF_OK : wf_fail(err, WF_UNKNOWN, "the provider has sent no ID token");
}

// RFC 6749 has status 400 for invalid_grant, and Auth0 has 403.
// OAuth has only invalid_grant for all of these. Entra ID adds numbers, and the others a fixed description.
static const struct {
    json_int_t code;
    const char *description; // its beginning
    enum wf_oidc_refusal means;
} refusals[] = {
    {50057, NULL, WF_OIDC_DISABLED},
    {50034, NULL, WF_OIDC_DISABLED},  // not in the directory
    {500341, NULL, WF_OIDC_DISABLED}, // deleted
    {70008, NULL, WF_OIDC_EXPIRED},   // unused for too long
    {700082, NULL, WF_OIDC_EXPIRED},
    {70043, NULL, WF_OIDC_EXPIRED}, // the sign-in frequency
    {50076, NULL, WF_OIDC_EXPIRED}, // the second factor is needed again
    {50078, NULL, WF_OIDC_EXPIRED},
    {50079, NULL, WF_OIDC_EXPIRED},
    {0, "User disabled", WF_OIDC_DISABLED}, // Keycloak
    {0, "Token is not active", WF_OIDC_EXPIRED},
    {0, "Offline session not active", WF_OIDC_EXPIRED},
    {0, "Refresh token expired", WF_OIDC_EXPIRED},     // Keycloak and Dex
    {0, "Account has been deleted", WF_OIDC_DISABLED}, // Google
    {0, "reauth related error", WF_OIDC_EXPIRED},
};

static bool has_code(const json_t *codes, json_int_t code)
{
    for (size_t i = 0; i < json_array_size(codes); i++)
        if (json_integer_value(json_array_get(codes, i)) == code)
            return true;
    return false;
}

static enum wf_oidc_refusal refusal_of(json_t *root, const char *error)
{
    const char *description = text_of(root, "error_description");
    bool refused = is(error, "invalid_grant") || is(error, "access_denied");

    if (!refused && !is(error, "interaction_required"))
        return WF_OIDC_NOT_REFUSED;
    for (size_t i = 0; i < sizeof refusals / sizeof *refusals; i++) {
        const char *text = refusals[i].description;
        if (text ? description && strncmp(description, text, strlen(text)) == 0
                 : has_code(json_object_get(root, "error_codes"), refusals[i].code))
            return refusals[i].means;
    }
    return refused ? WF_OIDC_REFUSED : WF_OIDC_NOT_REFUSED;
}

int wf_oidc_read_refresh(int status, struct wf_bytes body, struct wf_arena *a, const char **next,
                         enum wf_oidc_refusal *refusal, struct wf_err *err)
{
    json_auto_t *root = parse(body);
    const char *error = wf_oidc_error(text_of(root, "error"));
    *next = NULL;
    *refusal = status == 400 || status == 401 || status == 403 ? refusal_of(root, error)
                                                               : WF_OIDC_NOT_REFUSED;
    if (*refusal != WF_OIDC_NOT_REFUSED)
        return wf_fail(err, WF_PERMISSION_DENIED, "the provider has refused the refresh token");
    if (status != 200 || !text_of(root, "access_token"))
        return fail_with_error(status, error, err);
    *next = word_of(root, "refresh_token", body.len, a);
    return WF_OK;
}

// --- the signature ---

// Returns the type of key for an algorithm; NULL for "none", for HMAC, and for all unknown ones.
static const char *key_type(const char *alg)
{
    if (!alg || strlen(alg) != 5 || alg[1] != 'S' ||
        !(is(alg + 2, "256") || is(alg + 2, "384") || is(alg + 2, "512")))
        return NULL;
    return alg[0] == 'E' ? "EC" : alg[0] == 'R' || alg[0] == 'P' ? "RSA" : NULL;
}

static bool fits(const json_t *key, const json_t *header)
{
    const char *alg = text_of(header, "alg"), *kid = text_of(header, "kid");
    return is(text_of(key, "kty"), key_type(alg)) && (!kid || is(text_of(key, "kid"), kid)) &&
           (!text_of(key, "use") || is(text_of(key, "use"), "sig")) &&
           (!text_of(key, "alg") || is(text_of(key, "alg"), alg));
}

// Returns the length of the base64url at the text's beginning; 0 if it is none. cjose aborts on
// padding in a wrong place, so it never gets any.
static size_t encoded(const char *text)
{
    size_t n =
        text ? strspn(text, "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_") : 0;
    return n % 4 == 1 ? 0 : n;
}

static bool is_compact(const char *token)
{
    for (int part = 0; part < 3; part++) {
        size_t n = encoded(token);
        if (n == 0 || token[n] != (part < 2 ? '.' : '\0'))
            return false;
        token += n + 1;
    }
    return true;
}

// Gives the library a public key's numbers and nothing else.
static cjose_jwk_t *import(const json_t *key)
{
    bool rsa = is(text_of(key, "kty"), "RSA");
    const char *first = rsa ? "n" : "x", *second = rsa ? "e" : "y";
    const char *a = text_of(key, first), *b = text_of(key, second);
    if (encoded(a) == 0 || encoded(b) == 0)
        return NULL;
    json_auto_t *bare = json_pack("{ss ss* ss% ss%}", "kty", text_of(key, "kty"), "crv",
                                  text_of(key, "crv"), first, a, encoded(a), second, b, encoded(b));
    return bare ? cjose_jwk_import_json(bare, NULL) : NULL;
}

static bool is_signed_by(cjose_jws_t *jws, const json_t *key)
{
    cjose_jwk_t *k = import(key);
    bool good = k &&
                (cjose_jwk_get_kty(k, NULL) == CJOSE_JWK_KTY_EC ||
                 cjose_jwk_get_keysize(k, NULL) >= RSA_BITS_MIN) &&
                cjose_jws_verify(jws, k, NULL);
    if (k)
        cjose_jwk_release(k);
    return good;
}

static int check_signature(cjose_jws_t *jws, struct wf_bytes keys, struct wf_err *err)
{
    json_auto_t *root = parse(keys);
    const json_t *header = cjose_jws_get_protected(jws), *list = json_object_get(root, "keys");
    unsigned tried = 0;
    if (!key_type(text_of(header, "alg")) || json_object_get(header, "crit"))
        return wf_fail(err, WF_UNKNOWN, "the ID token is not signed with RSA or ECDSA");
    for (size_t i = 0; i < json_array_size(list) && tried < KEYS_TRIED_MAX; i++) {
        if (!fits(json_array_get(list, i), header))
            continue;
        if (is_signed_by(jws, json_array_get(list, i)))
            return WF_OK;
        tried++;
    }
    return wf_fail(err, WF_NOT_FOUND, "none of the provider's keys has signed the ID token");
}

int wf_oidc_verify(const char *token, struct wf_bytes keys, struct wf_arena *a,
                   struct wf_bytes *claims, struct wf_err *err)
{
    cjose_jws_t *jws = is_compact(token) ? cjose_jws_import(token, strlen(token), NULL) : NULL;
    uint8_t *text = NULL;
    size_t len = 0;
    int rc = jws && cjose_jws_get_plaintext(jws, &text, &len, NULL) && len > 0
                 ? check_signature(jws, keys, err)
                 : wf_fail(err, WF_UNKNOWN, "the ID token is no signed JWT");
    if (rc == WF_OK)
        *claims = (struct wf_bytes){wf_arena_copy(a, text, len), len};
    cjose_jws_release(jws);
    ERR_clear_error(); // TLS shares this thread's queue of errors
    return rc;
}

// --- the person ---

static bool by_email(const Wf__Oidc *o)
{
    return is(o->claim, "email");
}

static const char *groups_claim(const Wf__Oidc *o)
{
    return *o->groups_claim ? o->groups_claim : "groups";
}

// Some providers, such as Amazon Cognito, send booleans as strings.
static bool is_true(const json_t *claims, const char *name)
{
    const char *text = text_of(claims, name);
    return json_is_true(json_object_get(claims, name)) || is(text, "true") || is(text, "True") ||
           is(text, "1");
}

// An address and its verification must come from the same document. Entra ID has no email_verified;
// its xms_edov says that the owner of the address's domain is verified.
static void take_claim(const json_t *claims, const Wf__Oidc *o, struct wf_arena *a,
                       struct wf_oidc_person *p)
{
    const char *value = text_of(claims, o->claim);
    if (!value)
        return;
    p->claim = wf_arena_text(a, value);
    p->verified =
        is_true(claims, json_object_get(claims, "email_verified") ? "email_verified" : "xms_edov");
}

static bool maps_groups(const Wf__Oidc *o)
{
    return o->n_group_roles > 0 || o->n_group_teams > 0;
}

// Adds the group if the claim has it. Some providers send a single group as a string.
static bool take_group(const json_t *groups, const char *group, struct wf_arena *a,
                       struct wf_oidc_person *p)
{
    if (!has(groups, group) && !is(json_string_value(groups), group))
        return false;
    p->groups = wf_arena_grow(a, p->groups, p->n_groups++, wf_arena_text(a, group));
    return true;
}

static bool has_groups(const struct wf_oidc_person *p)
{
    return p->sent.groups_claim == WF__GROUPS_CLAIM__SENT;
}

// Copies as many groups as fit, to show them to admins.
static void take_sent_groups(const json_t *groups, struct wf_arena *a, Wf__OidcLogin *sent)
{
    enum { GROUPS_MAX = 200, BYTES_MAX = 8000 }; // Entra ID sends up to 200 IDs of 36 bytes
    size_t n = json_is_array(groups) ? json_array_size(groups) : 1, bytes = 0;

    wf__oidc_login__init(sent);
    sent->groups_claim = WF__GROUPS_CLAIM__SENT;
    for (size_t i = 0; i < n; i++) {
        const char *group =
            json_string_value(json_is_array(groups) ? json_array_get(groups, i) : groups);
        size_t len = group ? strlen(group) : 0;
        if (len == 0)
            continue;
        if (sent->n_groups == GROUPS_MAX || len > WF_OIDC_CLIENT_MAX || bytes + len > BYTES_MAX) {
            sent->omitted_groups++;
            continue;
        }
        bytes += len;
        sent->groups = wf_arena_grow(a, sent->groups, sent->n_groups++, wf_arena_text(a, group));
    }
}

static void take_profile(const json_t *claims, const Wf__Oidc *o, struct wf_arena *a,
                         struct wf_oidc_person *p)
{
    const json_t *groups = json_object_get(claims, groups_claim(o));
    const char *name = text_of(claims, "name"), *email = text_of(claims, "email");
    if (email && strlen(email) <= WF_CONTACT_ADDRESS_MAX)
        p->email = wf_arena_text(a, email);
    if (name && strlen(name) <= WF_NAME_MAX)
        p->display_name = wf_arena_text(a, name);
    if ((json_is_array(groups) || json_is_string(groups)) && p->sent.n_groups == 0)
        take_sent_groups(groups, a, &p->sent);
    for (size_t i = 0; i < o->n_group_roles; i++) {
        const Wf__GroupRole *m = o->group_roles[i];
        if (take_group(groups, m->group, a, p) && m->role > p->group_role)
            p->group_role = m->role;
    }
    for (size_t i = 0; i < o->n_group_teams; i++)
        take_group(groups, o->group_teams[i]->group, a, p);
}

static bool needs_verification(const Wf__Oidc *o, const struct wf_oidc_person *p)
{
    return by_email(o) && !p->verified && !o->trust_unverified_email;
}

// A personal Google account keeps a verified company address after its owner has left the company.
// Only managed accounts have hd. It need not equal the suffix: an organization can have several domains.
static bool is_in_hosted_domain(const json_t *claims, const Wf__Oidc *o)
{
    const char *domain = text_of(claims, "hd");
    if (*o->hosted_domain)
        return is(o->hosted_domain, "*") || (domain && strcasecmp(domain, o->hosted_domain) == 0);
    return (domain && *domain) || !is(o->issuer, "https://accounts.google.com") || !by_email(o) ||
           strcasecmp(o->suffix, "@gmail.com") == 0 ||
           strcasecmp(o->suffix, "@googlemail.com") == 0;
}

// Entra ID replaces a long list of groups with one of these two claims.
static bool has_overage(const json_t *claims, const Wf__Oidc *o)
{
    return json_object_get(json_object_get(claims, "_claim_names"), groups_claim(o)) ||
           is_true(claims, "hasgroups");
}

static bool is_for(const json_t *claims, const char *client)
{
    const json_t *audience = json_object_get(claims, "aud");
    if (json_object_get(claims, "azp") || json_array_size(audience) > 1)
        if (!is(text_of(claims, "azp"), client))
            return false;
    return is(json_string_value(audience), client) || has(audience, client);
}

int wf_oidc_read_claims(struct wf_bytes claims, const Wf__Oidc *o, const char *nonce,
                        wf_unix_ms now, struct wf_arena *a, struct wf_oidc_person *out,
                        struct wf_err *err)
{
    json_auto_t *root = parse(claims);
    const char *subject = text_of(root, "sub"), *wrong = NULL;
    double seconds = (double)(now / 1000);
    if (!is(text_of(root, "iss"), o->issuer))
        wrong = "is of another issuer";
    else if (!is_for(root, o->client_id))
        wrong = "is for another client";
    else if (!is(text_of(root, "nonce"), nonce))
        wrong = "is of another login";
    else if (json_number_value(json_object_get(root, "exp")) < seconds - WF_OIDC_SKEW_S)
        wrong = "has expired, or a clock is wrong";
    else if (json_number_value(json_object_get(root, "nbf")) > seconds + WF_OIDC_SKEW_S)
        wrong = "is not good yet, or a clock is wrong";
    else if (!subject || !*subject)
        wrong = "names nobody";
    else if (!is_in_hosted_domain(root, o))
        wrong = "is not from your organization's Google Workspace: use your work account, or ask "
                "an admin to check --hosted-domain";
    if (wrong)
        return wf_fail(err, WF_PERMISSION_DENIED, "the ID token %s", wrong);
    *out =
        (struct wf_oidc_person){.subject = wf_arena_text(a, subject), .sent = WF__OIDC_LOGIN__INIT};
    out->sent.groups_claim =
        has_overage(root, o) ? WF__GROUPS_CLAIM__OVERAGE : WF__GROUPS_CLAIM__MISSING;
    take_claim(root, o, a, out);
    take_profile(root, o, a, out);
    return WF_OK;
}

bool wf_oidc_lacks(const Wf__Oidc *o, const struct wf_oidc_person *p)
{
    return !p->claim || needs_verification(o, p) || (maps_groups(o) && !has_groups(p));
}

int wf_oidc_read_userinfo(struct wf_bytes body, const Wf__Oidc *o, struct wf_arena *a,
                          struct wf_oidc_person *p, struct wf_err *err)
{
    json_auto_t *root = parse(body);
    if (!is(text_of(root, "sub"), p->subject))
        return wf_fail(err, WF_UNKNOWN, "the provider's userinfo is not about the same person");
    if (!p->claim || needs_verification(o, p))
        take_claim(root, o, a, p);
    take_profile(root, o, a, p);
    return WF_OK;
}

const char *wf_oidc_verified_email(const Wf__Oidc *o, const struct wf_oidc_person *p)
{
    return by_email(o) && p->claim && p->verified && strlen(p->claim) <= WF_CONTACT_ADDRESS_MAX
               ? p->claim
               : "";
}

// Only addresses are the same in any case: at a provider, "Root" and "root" may be two people.
int wf_oidc_user(const Wf__Oidc *o, const struct wf_oidc_person *p, struct wf_arena *a,
                 const char **name, struct wf_err *err)
{
    if (!p->claim)
        return wf_fail(err, WF_PERMISSION_DENIED,
                       "the provider has sent no claim %s; an admin must check claim and scopes",
                       o->claim);
    if (needs_verification(o, p))
        return wf_fail(err, WF_PERMISSION_DENIED,
                       "the provider has not verified your address; verify it there, or ask an "
                       "admin to have the provider send email_verified (Entra ID: xms_edov)");
    bool fold = by_email(o) || o->suffix[0] == '@' || o->ignore_case;
    char *text = wf_arena_text(a, p->claim);
    size_t len = strlen(text), tail = strlen(o->suffix);
    for (char *c = text; fold && *c; c++)
        *c = *c >= 'A' && *c <= 'Z' ? (char)(*c - 'A' + 'a') : *c;
    if (len < tail || (fold ? strcasecmp : strcmp)(text + len - tail, o->suffix) != 0)
        return wf_fail(err, WF_PERMISSION_DENIED, "your %s does not end with %s", o->claim,
                       o->suffix);
    text[len - tail] = '\0';
    *name = wf_name_ok(text) ? text : "";
    return **name || *wf_oidc_verified_email(o, p)
               ? WF_OK
               : wf_fail(err, WF_PERMISSION_DENIED, "your %s is not the name of a user", o->claim);
}
