// SPDX-License-Identifier: Apache-2.0
#include "api/http/oidc.h"

#include <glib.h>
#include <openssl/crypto.h>
#include <string.h>

#include "api/core/fetches.h"
#include "api/http/login.h"
#include "api/services/oidc_client.h"
#include "base/text/base64.h"
#include "net/http/browser.h"
#include "inbound/intake/intake.h"
#include "html/login/oidc.h"
#include "proto/arena.h"
#include "state/auth/oidc_checks.h"
#include "state/core/allowance.h"
#include "state/core/db/schema.h"
#include "state/core/methods.h"
#include "state/login.h"

// The browser comes back from another site, and would not send a Strict cookie.
#define COOKIE       "__Host-watchfire-oidc"
#define COOKIE_RULES "; Path=/; Secure; HttpOnly; SameSite=Lax"
// A browser that has logged in here keeps its user's number, signed. That opens no session: it only
// keeps the next login apart from those of strangers.
#define KNOWN "__Host-watchfire-known"

// In the cookie, between the secret and the path: the login has asked for a refresh token.
#define OFFLINE "!"
// After that: it has also asked for the user's consent.
#define CONSENT "?"
// Google has a parameter in place of the scope offline_access.
#define GOOGLE "https://accounts.google.com"

// Seconds: for a person to log in at the provider; for which its documents count; and after which
// its keys are fetched again for a token that none of them has signed.
enum { FLOW_S = 900, GOOD_S = 600, KEYS_AGAIN_S = 2 };
enum { KNOWN_S = 400 * 86400 }; // as long as browsers allow

// One request of a login. begin() runs anew after each wait, so this lasts as long as the request.
struct flow {
    char secret[WF_SECRET_TEXT + 1];
    const char *next;
    const char *to;               // the address at the provider
    uint64_t known;               // the user's number in the cookie KNOWN; 0: a stranger
    bool counted;                 // against the rate of that user, or of the address
    bool offline;                 // it asks for a refresh token
    bool offline_refused;         // so the browser is sent to the provider again, without that
    bool consent;                 // it asks for Google's consent screen
    bool needs_consent;           // so the browser is sent to the provider again, with that
    struct wf_oidc_tokens tokens; // a code is good once
    const Wf__OidcSessionCommand *login; // what the provider has said; NULL: not known yet
    const char *user;                    // whom that logs in
    uint64_t revision;                   // of the settings with which the code was redeemed
};

// What one run of begin() works with.
struct step {
    struct wf_visit *v;
    struct flow *flow;
    const Wf__Oidc *o;
    struct wf_bytes sealed;
    struct wf_oidc_provider provider;
};

static int no_memory(struct wf_err *err)
{
    return wf_fail(err, WF_INTERNAL, "out of memory");
}

static const char *escaped(struct step *s, const char *text)
{
    return wf_oidc_escape(s->v->arena, text);
}

static const char *url_text(struct step *s, const uint8_t hash[WF_HASH_SIZE])
{
    return wf_base64_url(hash, WF_HASH_SIZE, wf_arena_alloc(s->v->arena, WF_SECRET_TEXT + 1));
}

// Returns the login's "state", "nonce" or "verifier". None of them tells the others.
static const char *derived(struct step *s, const char *purpose)
{
    uint8_t hash[WF_HASH_SIZE];
    wf_secret_hash(purpose, s->flow->secret, WF_SECRET_TEXT, hash);
    return url_text(s, hash);
}

// The client names the host. The provider sends codes only to addresses that it was told.
static const char *callback_of(struct step *s)
{
    const char *host = wf_login_host(s->v->http);
    return escaped(s, wf_arena_printf(s->v->arena, "%s%s" WF_OIDC_CALLBACK,
                                      wf_browser_scheme(s->v->http->ex),
                                      host ? host : s->v->api->o.advertise));
}

// Returns an error also while the answer is awaited.
static int ask(struct step *s, const struct wf_dispatch *d, unsigned good_s, struct wf_fetched *got,
               struct wf_err *err)
{
    *got = wf_fetch_for_login(s->v, s->flow->known, d, good_s);
    if (got->status > 0)
        return WF_OK;
    return wf_fail(err, WF_UNKNOWN, "%s has no answer from the provider: %s", s->v->api->o.node,
                   got->failure ? got->failure : "too many logins are under way");
}

static int get(struct step *s, const struct wf_dispatch *d, unsigned good_s, const char *what,
               struct wf_bytes *body, struct wf_err *err)
{
    struct wf_fetched got;
    int rc = ask(s, d, good_s, &got, err);
    *body = got.body;
    return rc != WF_OK || got.status == 200
               ? rc
               : wf_fail(err, WF_UNKNOWN, "the provider has answered %d when asked for %s",
                         got.status, what);
}

static int read_settings(struct step *s, struct wf_err *err)
{
    int rc = wf_state_oidc(s->v->api->reader, s->v->arena, &s->o, &s->sealed, err);
    return rc != WF_OK || s->o
               ? rc
               : wf_fail(err, WF_NOT_FOUND, "this cluster has no OpenID Connect provider");
}

static int discover(struct step *s, struct wf_err *err)
{
    const struct wf_dispatch d = wf_oidc_discovery_request(s->v->arena, s->o);
    struct wf_bytes body;
    int rc = get(s, &d, GOOD_S, "its discovery document", &body, err);
    return rc == WF_OK ? wf_oidc_read_discovery(body, s->o->issuer, s->v->arena, &s->provider, err)
                       : rc;
}

// No page has the key KNOWN, so neither token passes for the other.
static uint64_t known_user(struct wf_visit *v)
{
    struct wf_bytes cookie = wf_browser_cookie(v->http->ex, KNOWN);
    const char *token = cookie.len ? wf_arena_copy(v->arena, cookie.data, cookie.len) : "";
    return wf_lasting_token_ok(v->api->o.pager_key, token, KNOWN) ? wf_page_token_number(token) : 0;
}

static void make_known(struct wf_visit *v, const char *user)
{
    const struct wf_pager_key *key = v->api->o.pager_key;
    char token[WF_PAGE_TOKEN_SIZE];
    if (key)
        wf_request_set_header(
            v->http, "set-cookie",
            wf_arena_printf(v->arena, KNOWN "=%s; Max-Age=%d" COOKIE_RULES,
                            wf_page_token(key, g_str_hash(user) + 1ull, KNOWN, token), KNOWN_S));
}

// Strangers that wait for the provider are one sender, apart from other strangers.
static uint64_t sender_of(const struct flow *f)
{
    return f && f->known ? f->known : g_str_hash(COOKIE);
}

// Returns NULL if out of memory.
static struct flow *flow_of(struct wf_visit *v)
{
    struct flow *f = v->kept;
    if (!f && (v->kept = f = wf_arena_alloc(&v->http->arena, sizeof *f)))
        *f = (struct flow){.next = "/", .known = known_user(v)};
    v->sender = sender_of(f);
    return f;
}

// --- to the provider ---

static const char *scopes_of(struct step *s)
{
    const char *joined = s->o->n_scopes > 0 ? "openid" : "openid email profile";
    bool missing = s->flow->offline && s->provider.offline_access;
    for (size_t i = 0; i < s->o->n_scopes; i++) {
        joined = wf_arena_printf(s->v->arena, "%s %s", joined, s->o->scopes[i]);
        missing &= strcmp(s->o->scopes[i], "offline_access") != 0;
    }
    return escaped(s, missing ? wf_arena_printf(s->v->arena, "%s offline_access", joined) : joined);
}

// Draws the login's secret, and sets its address at the provider.
static int lead_to_provider(struct step *s, struct wf_err *err)
{
    bool google = strcmp(s->o->issuer, GOOGLE) == 0;
    uint8_t challenge[WF_HASH_SIZE];
    int rc = discover(s, err);
    if (rc != WF_OK)
        return rc;
    if (!wf_secret_draw(s->flow->secret))
        return no_memory(err);
    s->flow->offline =
        !s->o->no_checks && !s->flow->offline_refused && (s->provider.offline_access || google);
    s->flow->consent = s->flow->offline && s->flow->needs_consent;
    wf_hash_pair(derived(s, "verifier"), WF_SECRET_TEXT, "", 0, challenge);
    s->flow->to = wf_arena_printf(
        &s->v->http->arena,
        "%s%cresponse_type=code&client_id=%s&redirect_uri=%s&scope=%s&state=%s&nonce=%s"
        "&code_challenge=%s&code_challenge_method=S256%s%s",
        s->provider.authorize, strchr(s->provider.authorize, '?') ? '&' : '?',
        escaped(s, s->o->client_id), callback_of(s), scopes_of(s), derived(s, "state"),
        derived(s, "nonce"), url_text(s, challenge),
        s->flow->offline && google ? "&access_type=offline" : "",
        s->flow->consent ? "&prompt=consent" : "");
    return s->flow->to ? WF_OK : no_memory(err);
}

static int begin_leaving(struct wf_visit *v, struct wf_err *err)
{
    struct step s = {.v = v, .flow = flow_of(v)};
    if (!s.flow)
        return no_memory(err);
    s.flow->next = wf_login_next(wf_login_param(v->http, "next"));
    // The provider may ask nothing, and another site could then open sessions without end.
    if (wf_browser_origin(v->http->ex) == WF_ORIGIN_FOREIGN)
        return wf_fail(err, WF_PERMISSION_DENIED, "a login begins on this page");
    int rc = read_settings(&s, err);
    return rc == WF_OK ? lead_to_provider(&s, err) : rc;
}

// The cookie is the secret, and the path behind it.
static void end_leaving(struct wf_visit *v, const struct wf_err *err)
{
    const struct flow *f = v->kept;
    if (err) {
        wf_login_turn_away(v, err, f ? f->next : "/", NULL);
        return;
    }
    wf_request_set_header(v->http, "set-cookie",
                          wf_arena_printf(v->arena, COOKIE "=%s%s%s%s; Max-Age=%d" COOKIE_RULES,
                                          f->secret, f->offline ? OFFLINE : "",
                                          f->consent ? CONSENT : "", f->next, FLOW_S));
    wf_login_redirect(v->api, v->http, f->to);
}

void wf_on_oidc(void *api, struct wf_request *r, const char *const *parts)
{
    static const struct wf_visit_kind kind = {begin_leaving, end_leaving, .shows = false};
    wf_visit_run(api, r, parts, &kind);
}

// --- back from it ---

// Checks that this browser has begun the login.
static int check_state(struct step *s, struct wf_err *err)
{
    struct wf_request *r = s->v->http;
    struct wf_bytes cookie = wf_browser_cookie(r->ex, COOKIE);
    const char *state = wf_login_param(r, "state");
    if (cookie.len > WF_SECRET_TEXT && strlen(state) == WF_SECRET_TEXT) {
        memcpy(s->flow->secret, cookie.data, WF_SECRET_TEXT);
        if (CRYPTO_memcmp(state, derived(s, "state"), WF_SECRET_TEXT) == 0) {
            const char *next = wf_arena_printf(&r->arena, "%.*s", (int)cookie.len - WF_SECRET_TEXT,
                                               cookie.data + WF_SECRET_TEXT);
            s->flow->offline = next && *next == *OFFLINE;
            s->flow->consent = s->flow->offline && next[1] == *CONSENT;
            s->flow->next = wf_login_next(next ? next + s->flow->offline + s->flow->consent : "");
            return WF_OK;
        }
    }
    return wf_fail(err, WF_PERMISSION_DENIED,
                   "this login has not begun in this browser, or has taken too long");
}

static bool take_code(struct wf_api *api, bool known, uint64_t who)
{
    struct wf_ratelimit *rate = &api->codes_of[known][who % WF_OIDC_BUCKETS];
    wf_ratelimit_refill(rate, wf_api_now(api) / 1000000, WF_OIDC_CODES_RATE);
    return wf_ratelimit_take(rate, 1, WF_OIDC_CODES_BURST);
}

static int check_callback(struct step *s, struct wf_err *err)
{
    struct wf_request *r = s->v->http;
    const char *issuer = wf_login_param(r, "iss"); // RFC 9207
    if (*issuer && strcmp(issuer, s->o->issuer) != 0)
        return wf_fail(err, WF_PERMISSION_DENIED, "the answer is of another provider");
    if (!*wf_login_param(r, "code")) {
        const char *error = wf_oidc_error(wf_login_param(r, "error"));
        s->flow->offline_refused =
            s->flow->consent || // declining the consent keeps nobody out
            (s->flow->offline &&
             wf_oidc_refuses_offline(error, wf_login_param(r, "error_description")));
        return wf_fail(err, WF_PERMISSION_DENIED, "the provider has answered with %s", error);
    }
    // A thief may have kept the user's cookie. It must not leave the user worse off than a stranger.
    if (s->flow->known && !take_code(s->v->api, true, s->flow->known)) {
        s->flow->known = 0;
        s->v->sender = sender_of(s->flow);
    }
    if (!s->flow->known && !take_code(s->v->api, false, r->client))
        return wf_fail(err, WF_RESOURCE_EXHAUSTED,
                       "too many logins come from your address; try again in a moment");
    s->flow->counted = true;
    s->flow->revision = s->o->revision;
    return WF_OK;
}

static int redeem(struct step *s, struct wf_err *err)
{
    const struct wf_oidc_client client = {s->o, s->sealed, s->provider};
    struct wf_arena *a = s->v->arena, *kept = &s->v->http->arena;
    const char *form = wf_arena_printf(
        a, "grant_type=authorization_code&code=%s&redirect_uri=%s&code_verifier=%s",
        escaped(s, wf_login_param(s->v->http, "code")), callback_of(s), derived(s, "verifier"));
    struct wf_oidc_tokens tokens;
    struct wf_dispatch d;
    struct wf_fetched got;
    int rc = wf_oidc_token_request(s->v->api, a, &client, form, &d, err);
    if (rc != WF_OK || (rc = ask(s, &d, 0, &got, err)) != WF_OK)
        return rc;
    if ((rc = wf_oidc_read_tokens(got.status, got.body, a, &tokens, err)) != WF_OK) {
        s->flow->offline_refused = s->flow->offline && tokens.offline_refused;
        return rc;
    }
    s->flow->tokens.id = wf_arena_text(kept, tokens.id);
    s->flow->tokens.access = tokens.access ? wf_arena_text(kept, tokens.access) : NULL;
    s->flow->tokens.refresh = tokens.refresh ? wf_arena_text(kept, tokens.refresh) : NULL;
    return s->flow->tokens.id ? WF_OK : no_memory(err);
}

static int verify(struct step *s, unsigned good_s, struct wf_bytes *claims, struct wf_err *err)
{
    const struct wf_dispatch d = {.kind = WF_DISPATCH_HTTP, .url = s->provider.keys};
    struct wf_bytes keys;
    int rc = get(s, &d, good_s, "its keys", &keys, err);
    return rc == WF_OK ? wf_oidc_verify(s->flow->tokens.id, keys, s->v->arena, claims, err) : rc;
}

static int ask_userinfo(struct step *s, struct wf_oidc_person *p, struct wf_err *err)
{
    struct wf_dispatch d = {.kind = WF_DISPATCH_HTTP, .url = s->provider.userinfo};
    struct wf_bytes body;
    if (!d.url || !s->flow->tokens.access)
        return WF_OK;
    d.headers[0] = wf_arena_printf(s->v->arena, "Authorization: Bearer %s", s->flow->tokens.access);
    int rc = get(s, &d, 0, "userinfo", &body, err);
    return rc == WF_OK ? wf_oidc_read_userinfo(body, s->o, s->v->arena, p, err) : rc;
}

// Copies what the provider has said into the request's arena.
static int keep_login(struct step *s, struct wf_oidc_person *p, const char *name,
                      struct wf_err *err)
{
    Wf__OidcSessionCommand c = WF__OIDC_SESSION_COMMAND__INIT;
    uint8_t subject[WF_HASH_SIZE];
    // Members of an unsupported release may take the missing list for a loss of all groups.
    if (p->sent.groups_claim == WF__GROUPS_CLAIM__OVERAGE &&
        s->o->n_group_roles + s->o->n_group_teams > 0 &&
        s->v->api->o.port->board->schema < WF_SCHEMA_SUPPORTED)
        return wf_fail(err, WF_PERMISSION_DENIED,
                       "the ID token omits your groups because there are too many: ask an admin to "
                       "have the provider send only this application's groups");
    wf_hash_pair(s->o->issuer, strlen(s->o->issuer), p->subject, strlen(p->subject), subject);
    c.user = name;
    c.subject_hash = (ProtobufCBinaryData){sizeof subject, subject};
    c.email = wf_oidc_verified_email(s->o, p);
    c.claimed_email = p->email ? p->email : "";
    c.display_name = s->o->create_users && p->display_name ? p->display_name : "";
    c.group_role = p->group_role;
    c.groups = p->groups;
    c.n_groups = p->n_groups;
    c.sent = &p->sent;
    c.revision = s->flow->revision;
    s->flow->login = wf_arena_clone(&s->v->http->arena, &c.base);
    return s->flow->login ? WF_OK : no_memory(err);
}

static int find_user(struct step *s, struct wf_err *err)
{
    struct wf_oidc_person p;
    struct wf_bytes claims;
    const char *name;
    int rc = discover(s, err);
    if (rc == WF_OK && !s->flow->tokens.id)
        rc = redeem(s, err);
    if (rc == WF_OK && (rc = verify(s, GOOD_S, &claims, err)) == WF_NOT_FOUND &&
        (rc = verify(s, KEYS_AGAIN_S, &claims, err)) == WF_NOT_FOUND)
        rc = WF_PERMISSION_DENIED;
    if (rc == WF_OK)
        rc = wf_oidc_read_claims(claims, s->o, derived(s, "nonce"), wf_api_time(s->v->api),
                                 s->v->arena, &p, err);
    if (rc == WF_OK && wf_oidc_lacks(s->o, &p))
        rc = ask_userinfo(s, &p, err);
    if (rc != WF_OK || (rc = wf_oidc_user(s->o, &p, s->v->arena, &name, err)) != WF_OK)
        return rc;
    return keep_login(s, &p, name, err);
}

static bool is_deactivated(struct wf_visit *v, const char *user)
{
    Wf__GetUserRequest request = WF__GET_USER_REQUEST__INIT;
    ProtobufCMessage *found;
    struct wf_err err;
    request.name = user;
    return wf_state_query(v->api->reader, &request.base, &found, &err) == WF_OK &&
           ((const Wf__GetUserResponse *)found)->user->deactivation;
}

static int need_user(struct step *s, struct wf_principal *who, struct wf_err *err)
{
    struct wf_visit *v = s->v;
    const char *user;
    int rc = wf_state_oidc_user(v->api->reader, v->arena, s->flow->login, &user, err);
    if (rc != WF_OK)
        return rc;
    if (!*user)
        return wf_fail(err, WF_PERMISSION_DENIED,
                       "your email is not the name of a user, nor anybody's login email address; "
                       "ask an admin to invite you with this address");
    if (!(s->flow->user = wf_arena_text(&v->http->arena, user)))
        return no_memory(err);
    rc = wf_state_certificate(v->api->reader, user, WF__ACTOR_KIND__USER, who, err);
    if (rc == WF_OK && who->role == WF__ROLE__UNSPECIFIED && is_deactivated(v, s->flow->user))
        return wf_fail(err, WF_NOT_FOUND, "the user %s is deactivated; ask an admin", who->name);
    if (rc == WF_OK && (v->alone || !s->o->create_users) &&
        !wf_role_suffices(who->role, WF__ROLE__VIEWER))
        rc = wf_fail(err, WF_NOT_FOUND, "%s has no account here; %s", who->name,
                     v->alone ? "creating one needs a quorum" : "ask an admin for an invitation");
    return rc;
}

// Google sends a refresh token only after its consent screen, which it shows by itself only at the first login.
static bool needs_consent(struct step *s)
{
    const struct flow *f = s->flow;
    return f->offline && !f->consent && !f->tokens.refresh && !s->v->alone &&
           strcmp(s->o->issuer, GOOGLE) == 0 &&
           !wf_state_oidc_checks_user(s->v->api->reader, f->user);
}

static bool starts_again(const struct flow *f)
{
    return f->offline_refused || f->needs_consent;
}

// The state decides again. This keeps what it would refuse out of the log.
static int open_session(struct step *s, struct wf_err *err)
{
    Wf__OidcSessionCommand c = *s->flow->login;
    struct wf_visit *v = s->v;
    struct wf_principal who;
    struct wf_login *l;
    int rc = wf_login_choose_way(v, err);
    if (rc == WF_OK)
        rc = need_user(s, &who, err);
    if (rc != WF_OK || (rc = wf_check_allowance(&who, WF__COMMAND__REQUEST_OIDC_SESSION,
                                                wf_api_time(v->api), err)) != WF_OK)
        return rc;
    if ((s->flow->needs_consent = needs_consent(s)))
        return WF_OK;
    if (!(l = wf_login_draw(v, v->alone, err)))
        return WF_INTERNAL;
    c.secret_hash = (ProtobufCBinaryData){sizeof l->hash, l->hash};
    c.browser = l->browser;
    if (s->flow->tokens.refresh && !v->alone)
        c.refresh_token = wf_oidc_seal_refresh_token(v->api, v->arena, s->flow->tokens.refresh);
    v->sender = g_str_hash(s->flow->user);
    return wf_visit_add(v, WF__COMMAND__REQUEST_OIDC_SESSION, &c, 1, err);
}

static int log_in(struct step *s, struct wf_err *err)
{
    int rc = s->flow->counted ? WF_OK : check_state(s, err);
    if (rc == WF_OK)
        rc = read_settings(s, err);
    if (rc == WF_OK && !s->flow->counted)
        rc = check_callback(s, err);
    if (rc == WF_OK &&
        s->o->revision != s->flow->revision) // its tokens must go to no other provider
        rc = wf_fail(err, WF_ABORTED, "the settings of the provider were changed meanwhile");
    if (rc == WF_OK && !s->flow->login)
        rc = find_user(s, err);
    return rc == WF_OK ? open_session(s, err) : rc;
}

static int begin_return(struct wf_visit *v, struct wf_err *err)
{
    struct step s = {.v = v, .flow = flow_of(v)};
    if (!s.flow)
        return no_memory(err);
    int rc = starts_again(s.flow) ? WF_OK : log_in(&s, err);
    if (!starts_again(s.flow))
        return rc;
    rc = read_settings(&s, err);
    return rc == WF_OK ? lead_to_provider(&s, err) : rc;
}

static void end_return(struct wf_visit *v, const struct wf_err *err)
{
    const struct flow *f = v->kept;
    if (f && starts_again(f)) {
        end_leaving(v, err);
        return;
    }
    if (f && f->counted)
        wf_request_set_header(v->http, "set-cookie", COOKIE "=; Max-Age=0" COOKIE_RULES);
    if (err) {
        wf_login_turn_away(v, err, f ? f->next : "/", NULL);
        return;
    }
    make_known(v, f->user);
    wf_login_let_in(v, f->next);
}

void wf_on_oidc_callback(void *api, struct wf_request *r, const char *const *parts)
{
    static const struct wf_visit_kind kind = {begin_return, end_return, .shows = true};
    wf_visit_run(api, r, parts, &kind);
}
