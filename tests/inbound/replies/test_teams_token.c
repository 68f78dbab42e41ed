// SPDX-License-Identifier: Apache-2.0
#include <cjose/cjose.h>
#include <stdlib.h>
#include <string.h>

#include "check.h"
#include "inbound/replies/teams_token.h"

#define ISSUER "\"iss\":\"https://api.botframework.com\""
#define CLAIMS                                                                                     \
    "{" ISSUER ",\"aud\":\"BOT\",\"nbf\":1000,\"exp\":2000,\"serviceurl\":\"https://s/\"}"

enum { MINUTE_MS = 60 * 1000, HOUR_MS = 60 * MINUTE_MS, DAY_MS = 24 * HOUR_MS };

static struct wf_arena arena;
static struct wf_err err;
static cjose_jwk_t *key, *other_key;
static const char *service_url;

static struct wf_bytes bytes(const char *text)
{
    return (struct wf_bytes){(const uint8_t *)text, strlen(text)};
}

static const char *bearer(const cjose_jwk_t *with, const char *alg, const char *id,
                          const char *claims)
{
    cjose_header_t *header = cjose_header_new(NULL);
    const char *token;
    assert_true(cjose_header_set(header, "alg", alg, NULL));
    assert_true(cjose_header_set(header, "kid", id, NULL));
    cjose_jws_t *jws = cjose_jws_sign(with, header, (const uint8_t *)claims, strlen(claims), NULL);
    assert_true(cjose_jws_export(jws, &token, NULL));
    token = wf_arena_printf(&arena, "Bearer %s", token);
    cjose_jws_release(jws);
    cjose_header_release(header);
    return token;
}

// The same key is published as "teams", and as "web" without the endorsement.
static int check_at(const char *authorization, int64_t seconds, int64_t other_seconds)
{
    const wf_unix_ms now[] = {seconds * 1000, other_seconds * 1000};
    char *json = cjose_jwk_to_json(key, false, NULL);
    char *keys = wf_teams_keys_read(
        bytes(wf_arena_printf(&arena,
                              "{\"keys\":[7,{\"kid\":\"web\",\"endorsements\":[\"webchat\"],%s,"
                              "{\"kid\":\"teams\",\"endorsements\":[\"skype\",\"msteams\"],%s]}",
                              json + 1, json + 1)));
    struct wf_teams_token token;
    assert_non_null(keys);
    int rc = wf_teams_token_read(&token, &arena, authorization, &err);
    if (rc == WF_OK)
        rc = wf_teams_token_check(&token, keys, "bot", now, &arena, &service_url, &err);
    free(keys);
    free(json);
    return rc;
}

static int check(const char *authorization)
{
    return check_at(authorization, 1500, 1500);
}

static void only_an_endorsed_key_signs_and_only_with_rs256(void **state)
{
    (void)state;
    assert_int_equal(check(bearer(key, "RS256", "teams", CLAIMS)), WF_OK);
    assert_string_equal(service_url, "https://s/");
    assert_int_equal(check(bearer(key, "RS256", "web", CLAIMS)), WF_NOT_FOUND);
    assert_int_equal(check(bearer(other_key, "RS256", "new", CLAIMS)), WF_NOT_FOUND);
    assert_int_equal(check(bearer(other_key, "RS256", "teams", CLAIMS)), WF_UNAUTHENTICATED);
    assert_int_equal(check(bearer(key, "PS256", "teams", CLAIMS)), WF_UNAUTHENTICATED);
    assert_int_equal(check(bearer(key, "RS256", "", CLAIMS)), WF_UNAUTHENTICATED);
    const char *const malformed[] = {NULL, "", "Basic YTpi", "Bearer ", "Bearer a.b.c"};
    for (size_t i = 0; i < sizeof malformed / sizeof *malformed; i++)
        assert_int_equal(check(malformed[i]), WF_UNAUTHENTICATED);
    assert_null(
        wf_teams_keys_read(bytes("{\"keys\":[{\"kty\":\"RSA\",\"endorsements\":[\"msteams\"]}]}")));
}

static void the_claims_name_microsoft_and_this_bot(void **state)
{
    const char *const wrong[][2] = {
        {"{\"iss\":\"https://sts.windows.net/\",\"aud\":\"bot\",\"exp\":2000}", "issuer"},
        {"{" ISSUER ",\"aud\":\"other\",\"exp\":2000}", "client ID"},
        {"{" ISSUER ",\"aud\":\"bot\"}", "expired"},
        {"[]", "issuer"}};
    (void)state;
    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++) {
        assert_int_equal(check(bearer(key, "RS256", "teams", wrong[i][0])), WF_UNAUTHENTICATED);
        assert_non_null(strstr(err.msg, wrong[i][1]));
    }
}

static void clocks_may_differ_by_five_minutes(void **state)
{
    const char *token = bearer(key, "RS256", "teams", CLAIMS);
    (void)state;
    assert_int_equal(check_at(token, 700, 700), WF_OK);
    assert_int_equal(check_at(token, 2300, 2300), WF_OK);
    assert_int_equal(check_at(token, 699, 2301), WF_UNAUTHENTICATED);
    assert_int_equal(check_at(token, 0, 1500), WF_OK);
}

static void urls_must_match(void **state)
{
    const char *metadata = "https://login.example/v1/metadata";
    (void)state;
    assert_true(wf_teams_same_service("https://s/EMEA/", "https://s/emea"));
    assert_false(wf_teams_same_service("https://s/", "https://s/emea/"));
    assert_false(wf_teams_same_service("", ""));
    assert_string_equal(
        wf_teams_keys_url(&arena, bytes("{\"jwks_uri\":\"https://login.example/k\"}"), metadata),
        "https://login.example/k");
    assert_null(
        wf_teams_keys_url(&arena, bytes("{\"jwks_uri\":\"https://other.example/k\"}"), metadata));
    assert_null(wf_teams_keys_url(&arena, bytes("{}"), metadata));
}

static void keys_are_fetched_daily_and_hourly_for_an_unknown_key(void **state)
{
    struct wf_teams_key_schedule s = {0};
    (void)state;
    assert_true(wf_teams_keys_attempt(&s, 0, true));
    assert_false(wf_teams_keys_attempt(&s, 4999, true));
    assert_true(wf_teams_keys_attempt(&s, 5000, true));
    wf_teams_keys_fetched(&s, 5000);

    assert_false(wf_teams_keys_attempt(&s, MINUTE_MS, false));
    assert_true(wf_teams_keys_attempt(&s, MINUTE_MS, true));
    wf_teams_keys_fetched(&s, MINUTE_MS);
    assert_false(wf_teams_keys_attempt(&s, HOUR_MS, true));
    assert_true(wf_teams_keys_attempt(&s, HOUR_MS + MINUTE_MS, true)); // and it fails

    assert_false(wf_teams_keys_attempt(&s, DAY_MS, false));
    assert_true(wf_teams_keys_attempt(&s, DAY_MS + MINUTE_MS, false)); // this fails too
    assert_false(wf_teams_keys_attempt(&s, DAY_MS + MINUTE_MS + 1, false));
    assert_true(wf_teams_keys_attempt(&s, DAY_MS + 2 * MINUTE_MS, false));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_an_endorsed_key_signs_and_only_with_rs256),
        cmocka_unit_test(the_claims_name_microsoft_and_this_bot),
        cmocka_unit_test(clocks_may_differ_by_five_minutes),
        cmocka_unit_test(urls_must_match),
        cmocka_unit_test(keys_are_fetched_daily_and_hourly_for_an_unknown_key),
    };
    key = cjose_jwk_create_RSA_random(2048, NULL, 0, NULL);
    other_key = cjose_jwk_create_RSA_random(2048, NULL, 0, NULL);
    wf_arena_init_sure(&arena);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    wf_arena_free(&arena);
    cjose_jwk_release(key);
    cjose_jwk_release(other_key);
    return failed;
}
