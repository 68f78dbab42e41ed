// SPDX-License-Identifier: Apache-2.0
// What no honest provider sends. tests/system/accounts/oidc.py has a real one.
#include "check.h"

#include <cjose/cjose.h>
#include <stdlib.h>
#include <string.h>

#include "base/text/base64.h"
#include "html/login/oidc.h"

#define CLAIMS(more) "{\"iss\":\"https://id\",\"sub\":\"7\",\"nonce\":\"N\",\"exp\":1000," more "}"

static struct wf_arena arena;
static struct wf_err err;
static Wf__Oidc settings = WF__OIDC__INIT;

static struct wf_bytes bytes(const char *text)
{
    return (struct wf_bytes){(const uint8_t *)text, strlen(text)};
}

static const char *sign(const cjose_jwk_t *key, const char *alg, const char *name,
                        const char *value)
{
    cjose_header_t *header = cjose_header_new(NULL);
    const char *token;
    assert_true(cjose_header_set(header, "alg", alg, NULL));
    assert_true(cjose_header_set(header, name, value, NULL));
    cjose_jws_t *jws = cjose_jws_sign(key, header, (const uint8_t *)"{}", 2, NULL);
    assert_true(cjose_jws_export(jws, &token, NULL));
    token = wf_arena_text(&arena, token);
    cjose_jws_release(jws);
    cjose_header_release(header);
    return token;
}

// more stands before the key's own members.
static int verify(const char *token, const cjose_jwk_t *key, const char *more)
{
    char *json = cjose_jwk_to_json(key, cjose_jwk_get_kty(key, NULL) == CJOSE_JWK_KTY_OCT, NULL);
    const char *keys = wf_arena_printf(&arena, "{\"keys\":[7,{},{%s%s]}", more, json + 1);
    struct wf_bytes claims;
    free(json);
    return wf_oidc_verify(token, bytes(keys), &arena, &claims, &err);
}

static void only_the_providers_key_signs(void **state)
{
    cjose_jwk_t *rsa = cjose_jwk_create_RSA_random(2048, NULL, 0, NULL),
                *weak = cjose_jwk_create_RSA_random(1024, NULL, 0, NULL),
                *ec = cjose_jwk_create_EC_random(CJOSE_JWK_EC_P_256, NULL),
                *other = cjose_jwk_create_EC_random(CJOSE_JWK_EC_P_256, NULL),
                *shared = cjose_jwk_create_oct_random(256, NULL);
    const char *good = sign(ec, "ES256", "kid", "a"), *kid = "\"kid\":\"a\",";
    (void)state;
    assert_int_equal(verify(good, ec, kid), WF_OK);
    assert_int_equal(verify(sign(rsa, "RS256", "typ", "JWT"), rsa, kid), WF_OK);
    assert_int_equal(verify(sign(rsa, "PS384", "typ", "JWT"), rsa, ""), WF_OK);
    assert_int_equal(verify(good, other, kid), WF_NOT_FOUND);
    assert_int_equal(verify(good, rsa, kid), WF_NOT_FOUND);
    assert_int_equal(verify(good, ec, "\"kid\":\"b\","), WF_NOT_FOUND);
    assert_int_equal(verify(good, ec, "\"kid\":\"a\",\"use\":\"enc\","), WF_NOT_FOUND);
    assert_int_equal(verify(good, ec, "\"kid\":\"a\",\"alg\":\"ES384\","), WF_NOT_FOUND);
    assert_int_equal(verify(sign(weak, "RS256", "typ", "JWT"), weak, ""), WF_NOT_FOUND);
    assert_int_equal(verify(sign(shared, "HS256", "typ", "JWT"), shared, ""), WF_UNKNOWN);
    assert_int_equal(verify(sign(ec, "ES256", "crit", "b64"), ec, ""), WF_UNKNOWN);
    char *changed = wf_arena_text(&arena, good), none[40];
    memcpy(strchr(changed, '.') + 1, "W10", 3); // []
    assert_int_equal(verify(changed, ec, kid), WF_NOT_FOUND);
    wf_base64_url((const uint8_t *)"{\"alg\":\"none\"}", 14, none);
    assert_string_equal(none, "eyJhbGciOiJub25lIn0");
    assert_int_equal(verify(strcat(none, ".e30."), ec, ""), WF_UNKNOWN);
    assert_int_equal(verify("", ec, ""), WF_UNKNOWN);
    cjose_jwk_t *all[] = {rsa, weak, ec, other, shared};
    for (size_t i = 0; i < sizeof all / sizeof *all; i++)
        cjose_jwk_release(all[i]);
}

static void claims_are_for_this_client_login_and_time(void **state)
{
    static const char *const cases[][2] = {
        {CLAIMS("\"aud\":\"us\""), NULL},
        {CLAIMS("\"aud\":[\"us\"],\"nbf\":1100"), NULL},
        {CLAIMS("\"aud\":[\"them\",\"us\"],\"azp\":\"us\""), NULL},
        {CLAIMS("\"aud\":[\"them\",\"us\"]"), "another client"},
        {CLAIMS("\"aud\":\"us\",\"azp\":\"them\""), "another client"},
        {CLAIMS("\"aud\":\"them\",\"azp\":\"us\""), "another client"},
        {CLAIMS("\"aud\":\"us\",\"nbf\":1200"), "not good yet"},
        {CLAIMS("\"aud\":\"us\",\"sub\":\"8\""), "another issuer"}, // twice: no claim counts
        {"{\"iss\":\"https://id/\"}", "another issuer"},
        {"{\"iss\":\"https://id\",\"aud\":\"us\",\"exp\":1000}", "another login"},
        {"{\"iss\":\"https://id\",\"aud\":\"us\",\"nonce\":\"M\"}", "another login"},
        {"{\"iss\":\"https://id\",\"aud\":\"us\",\"nonce\":\"N\"}", "expired"},
        {"{\"iss\":\"https://id\",\"aud\":\"us\",\"nonce\":\"N\",\"exp\":879}", "expired"},
        {"{\"iss\":\"https://id\",\"aud\":\"us\",\"nonce\":\"N\",\"exp\":880}", "nobody"},
    };
    struct wf_oidc_person p;
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        int rc = wf_oidc_read_claims(bytes(cases[i][0]), &settings, "N", 1000000, &arena, &p, &err);
        if (cases[i][1] ? rc != WF_PERMISSION_DENIED || !strstr(err.msg, cases[i][1]) : rc != WF_OK)
            fail_msg("%s: %s", cases[i][0], rc == WF_OK ? "taken" : err.msg);
    }
}

static const char *user_of(const char *userinfo)
{
    struct wf_oidc_person p = {.subject = "7"};
    const char *name;
    return wf_oidc_read_userinfo(bytes(userinfo), &settings, &arena, &p, &err) == WF_OK &&
                   wf_oidc_user(&settings, &p, &arena, &name, &err) == WF_OK
               ? name
               : "";
}

#define MAIL(address) "{\"sub\":\"7\",\"email_verified\":true,\"email\":\"" address "\"}"

static void an_address_names_one_user(void **state)
{
    (void)state;
    assert_string_equal(user_of(MAIL("Dana.K@EXAMPLE.com")), "dana.k");
    assert_string_equal(user_of(MAIL("dana@notexample.com")), "");
    assert_string_equal(user_of(MAIL("dana@example.com.evil")), "");
    assert_string_equal(user_of(MAIL("dana\\u0000x@example.com")), "");
    assert_string_equal(user_of(MAIL("mi\\u212Ae@example.com")), ""); // the sign for Kelvin
    assert_string_equal(user_of(MAIL("@example.com")), "");
    assert_string_equal(user_of(MAIL("")), "");
    assert_string_equal(user_of("{\"sub\":\"7\",\"email\":\"dana@example.com\"}"), "");
    assert_string_equal(
        user_of("{\"sub\":\"8\",\"email_verified\":true,\"email\":\"dana@example.com\"}"), "");
}

// Returns the user whom an ID token with these claims logs in, or "".
static const char *login(const Wf__Oidc *o, const char *claims)
{
    const char *name,
        *token = wf_arena_printf(
            &arena, "{\"iss\":\"%s\",\"aud\":\"us\",\"sub\":\"7\",\"nonce\":\"N\",\"exp\":1000,%s}",
            o->issuer, claims);
    struct wf_oidc_person p;
    return wf_oidc_read_claims(bytes(token), o, "N", 1000000, &arena, &p, &err) == WF_OK &&
                   wf_oidc_user(o, &p, &arena, &name, &err) == WF_OK
               ? name
               : "";
}

#define ADA      "\"email\":\"ada@example.com\""
#define VERIFIED ADA ",\"email_verified\":true"

static void unverified_addresses_need_an_option(void **state)
{
    Wf__Oidc o = settings;
    (void)state;
    assert_string_equal(login(&o, ADA ",\"xms_edov\":true"), "ada");
    assert_string_equal(login(&o, ADA ",\"xms_edov\":\"1\""), "ada");
    assert_string_equal(login(&o, ADA ",\"xms_edov\":false"), "");
    assert_string_equal(login(&o, ADA ",\"xms_edov\":true,\"email_verified\":false"), "");
    assert_string_equal(login(&o, ADA), "");
    o.trust_unverified_email = true;
    assert_string_equal(login(&o, ADA ",\"email_verified\":false"), "ada");
    assert_string_equal(login(&o, "\"email\":\"ada@example.org\""), "");
}

static void case_is_ignored_in_addresses_or_by_option(void **state)
{
    Wf__Oidc o = settings;
    (void)state;
    o.claim = "upn";
    assert_string_equal(login(&o, "\"upn\":\"Ada@Example.com\""), "ada");
    o.suffix = "";
    assert_string_equal(login(&o, "\"upn\":\"Ada\""), "");
    o.ignore_case = true;
    assert_string_equal(login(&o, "\"upn\":\"Ada\""), "ada");
}

static void google_accounts_must_be_managed(void **state)
{
    Wf__Oidc o = settings;
    (void)state;
    o.issuer = "https://accounts.google.com";
    assert_string_equal(login(&o, VERIFIED), "");
    assert_string_equal(login(&o, VERIFIED ",\"hd\":\"example.org\""), "ada");
    o.hosted_domain = "Example.com";
    assert_string_equal(login(&o, VERIFIED ",\"hd\":\"example.org\""), "");
    assert_string_equal(login(&o, VERIFIED ",\"hd\":\"example.com\""), "ada");
    o.hosted_domain = "*";
    assert_string_equal(login(&o, VERIFIED), "ada");
    o.hosted_domain = "";
    o.suffix = "@gmail.com";
    assert_string_equal(login(&o, "\"email\":\"ada@gmail.com\",\"email_verified\":true"), "ada");
}

static int discover(const char *token_endpoint, struct wf_oidc_provider *p)
{
    const char *text = wf_arena_printf(
        &arena,
        "{\"issuer\":\"https://id\",\"authorization_endpoint\":\"https://id/a\",\"jwks_uri\":"
        "\"https://id/k\",\"token_endpoint_auth_methods_supported\":[\"client_secret_post\"],"
        "\"token_endpoint\":\"%s\"}",
        token_endpoint);
    return wf_oidc_read_discovery(bytes(text), "https://id", &arena, p, &err);
}

static void nothing_of_a_provider_breaks_a_header(void **state)
{
    struct wf_oidc_provider p;
    struct wf_oidc_tokens t;
    (void)state;
    assert_int_equal(discover("https://id/t", &p), WF_OK);
    assert_true(p.secret_in_form && !p.userinfo);
    assert_int_equal(discover("http://id/t", &p), WF_UNKNOWN);
    assert_int_equal(discover("https://id/t\\r\\nx: y", &p), WF_UNKNOWN);
    assert_int_equal(wf_oidc_read_tokens(200,
                                         bytes("{\"id_token\":\"a\",\"access_token\":\"b\\nc\"}"),
                                         &arena, &t, &err),
                     WF_OK);
    assert_null(t.access);
    assert_int_equal(wf_oidc_read_tokens(200, (struct wf_bytes){0}, &arena, &t, &err), WF_UNKNOWN);
}

static enum wf_oidc_refusal refusal;

static int refresh(int status, const char *body)
{
    const char *next;
    return wf_oidc_read_refresh(status, bytes(body), &arena, &next, &refusal, &err);
}

static void only_a_refusal_of_the_user_ends_sessions(void **state)
{
    struct wf_oidc_tokens t;
    (void)state;
    assert_int_equal(refresh(200, "{\"access_token\":\"a\"}"), WF_OK);
    assert_int_equal(refresh(400, "{\"error\":\"invalid_grant\"}"), WF_PERMISSION_DENIED);
    assert_int_equal(refresh(403, "{\"error\":\"access_denied\"}"), WF_PERMISSION_DENIED);
    assert_int_equal(refresh(401, "{\"error\":\"invalid_client\"}"), WF_UNKNOWN);
    assert_int_equal(refresh(400, "{\"error\":\"unauthorized_client\"}"), WF_UNKNOWN);
    assert_int_equal(refresh(500, "{\"error\":\"invalid_grant\"}"), WF_UNKNOWN);
    assert_int_equal(refresh(403, "<html>Blocked by the proxy"), WF_UNKNOWN);
    assert_int_equal(refresh(200, "<html>Maintenance"), WF_UNKNOWN);
    const char *short_lived =
        "{\"id_token\":\"a\",\"refresh_token\":\"b\",\"refresh_expires_in\":1800}";
    assert_int_equal(wf_oidc_read_tokens(200, bytes(short_lived), &arena, &t, &err), WF_OK);
    assert_null(t.refresh);
}

static void expiry_is_told_from_a_disabled_account(void **state)
{
#define INVALID(more) "{\"error\":\"invalid_grant\"," more "}"
#define SAYS(text)    INVALID("\"error_description\":\"" text "\"")
    static const struct {
        const char *body;
        enum wf_oidc_refusal means;
    } answers[] = {
        {INVALID("\"error_codes\":[70043]"), WF_OIDC_EXPIRED},
        {INVALID("\"error_codes\":[700082]"), WF_OIDC_EXPIRED},
        {"{\"error\":\"interaction_required\",\"error_codes\":[50076]}", WF_OIDC_EXPIRED},
        {"{\"error\":\"interaction_required\"}", WF_OIDC_NOT_REFUSED},
        {INVALID("\"error_codes\":[70043,50057]"), WF_OIDC_DISABLED},
        {INVALID("\"error_codes\":[50173]"), WF_OIDC_REFUSED}, // a changed password
        {INVALID("\"error_codes\":\"50057\""), WF_OIDC_REFUSED},
        {"{\"error\":\"invalid_client\",\"error_codes\":[50057]}", WF_OIDC_NOT_REFUSED},
        {SAYS("User disabled"), WF_OIDC_DISABLED},
        {SAYS("Offline session not active"), WF_OIDC_EXPIRED},
        {SAYS("The refresh token is invalid or expired."), WF_OIDC_REFUSED}, // Okta, of anybody
        {SAYS("Token has been expired or revoked."), WF_OIDC_REFUSED},
    };

    (void)state;
    for (size_t i = 0; i < sizeof answers / sizeof *answers; i++) {
        refresh(400, answers[i].body);
        if (refusal != answers[i].means)
            fail_msg("%s means %d", answers[i].body, refusal);
    }
}

// Returns the role that these claims get if "ops" are responders; -1: the login is refused.
static int role_by_groups(const char *claims)
{
    Wf__GroupRole ops = WF__GROUP_ROLE__INIT, *all[] = {&ops};
    Wf__Oidc o = settings;
    struct wf_oidc_person p;
    ops.group = "ops";
    ops.role = WF__ROLE__RESPONDER;
    o.group_roles = all;
    o.n_group_roles = 1;
    const char *text = wf_arena_printf(&arena, CLAIMS("\"aud\":\"us\",%s"), claims);
    return wf_oidc_read_claims(bytes(text), &o, "N", 1000000, &arena, &p, &err) == WF_OK
               ? (int)p.group_role
               : -1;
}

static void groups_map_to_roles(void **state)
{
    (void)state;
    assert_int_equal(role_by_groups("\"groups\":[7,null,\"ops\"]"), WF__ROLE__RESPONDER);
    assert_int_equal(role_by_groups("\"groups\":\"ops\""), WF__ROLE__RESPONDER);
    assert_int_equal(role_by_groups("\"groups\":[\"Ops\",\"devops\"]"), WF__ROLE__UNSPECIFIED);
}

static Wf__OidcLogin sent_with(const char *claims)
{
    const char *text = wf_arena_printf(&arena, CLAIMS("\"aud\":\"us\",%s"), claims);
    struct wf_oidc_person p;
    assert_int_equal(wf_oidc_read_claims(bytes(text), &settings, "N", 1000000, &arena, &p, &err),
                     WF_OK);
    return p.sent;
}

static void a_missing_list_of_groups_is_not_an_empty_one(void **state)
{
    (void)state;
    assert_int_equal(sent_with("\"groups\":[]").groups_claim, WF__GROUPS_CLAIM__SENT);
    assert_int_equal(sent_with("\"groups\":null").groups_claim, WF__GROUPS_CLAIM__MISSING);
    assert_int_equal(sent_with("\"hasgroups\":true").groups_claim, WF__GROUPS_CLAIM__OVERAGE);
    assert_int_equal(sent_with("\"_claim_names\":{\"groups\":\"src1\"}").groups_claim,
                     WF__GROUPS_CLAIM__OVERAGE);
    Wf__OidcLogin sent =
        sent_with(wf_arena_printf(&arena, "\"groups\":[7,\"%300s\",\"ops\"]", "long"));
    assert_true(sent.n_groups == 1 && sent.omitted_groups == 1);
    assert_string_equal(sent.groups[0], "ops");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_the_providers_key_signs),
        cmocka_unit_test(claims_are_for_this_client_login_and_time),
        cmocka_unit_test(an_address_names_one_user),
        cmocka_unit_test(unverified_addresses_need_an_option),
        cmocka_unit_test(case_is_ignored_in_addresses_or_by_option),
        cmocka_unit_test(google_accounts_must_be_managed),
        cmocka_unit_test(groups_map_to_roles),
        cmocka_unit_test(a_missing_list_of_groups_is_not_an_empty_one),
        cmocka_unit_test(nothing_of_a_provider_breaks_a_header),
        cmocka_unit_test(only_a_refusal_of_the_user_ends_sessions),
        cmocka_unit_test(expiry_is_told_from_a_disabled_account),
    };
    settings.issuer = "https://id";
    settings.client_id = "us";
    settings.claim = "email";
    settings.suffix = "@example.com";
    wf_arena_init_sure(&arena);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    wf_arena_free(&arena);
    return failed;
}
