// SPDX-License-Identifier: Apache-2.0
// What Prometheus and amtool do not send in tests/system/paging/rules.py.
#include "check.h"

#include <string.h>

#include "inbound/intake/alertmanager.h"

static struct wf_arena arena;
static struct wf_err err;

// JSON with ' for ".
static struct wf_bytes body(const char *text)
{
    char *json = wf_arena_text(&arena, text);
    for (char *p = json; (p = strchr(p, '\''));)
        *p = '"';
    return (struct wf_bytes){(uint8_t *)json, strlen(json)};
}

static int admit(void *ctx, const char *key, struct wf_err *why)
{
    (void)ctx, (void)key, (void)why;
    return WF_OK;
}

// Returns the first item, or NULL for a refusal. It is 1970-01-01T00:01:00Z.
static const Wf__IntakeItem *post(const char *text)
{
    struct wf_intake in = {.arena = &arena,
                           .body = body(text),
                           .now = 60000,
                           .authorization = "Bearer K",
                           .admit = admit};
    static struct wf_past_ends past_ends;
    in.past_ends = &past_ends;
    return wf_prometheus_alerts.read(&in, &err) == WF_OK ? in.items[0] : NULL;
}

static void an_end_becomes_a_lease(void **state)
{
    (void)state;
#define ENDS(at) post("[{'labels':{'a':'b'},'endsAt':'" at "'}]")
    assert_int_equal(ENDS("1970-01-01T00:05:00Z")->lease_seconds, 240);
    assert_int_equal(ENDS("0001-01-01T00:00:00Z")->lease_seconds, 300);
    assert_int_equal(ENDS("soon")->lease_seconds, 300);
    assert_int_equal(ENDS("9999-01-01T00:00:00Z")->lease_seconds, WF_LEASE_MAX_S);
    assert_int_equal(ENDS("1970-01-01T00:01:00.5Z")->action, WF__INTAKE_ACTION__RESOLVE);
}

static void an_end_that_has_passed_and_keeps_rising_fires(void **state)
{
    (void)state;
#define SAYS(second)                                                                               \
    post("[{'labels':{'a':'b'},'startsAt':'1970-01-01T00:00:01Z','endsAt':'1970-01-01T00:"         \
         "00:" second "Z'}]")                                                                      \
        ->action
    for (int i = 0; i < 4; i++)
        assert_int_equal(SAYS("10"), WF__INTAKE_ACTION__RESOLVE);
    assert_int_equal(SAYS("20"), WF__INTAKE_ACTION__RESOLVE);
    assert_int_equal(SAYS("30"), WF__INTAKE_ACTION__TRIGGER);
    assert_int_equal(SAYS("30"), WF__INTAKE_ACTION__TRIGGER);
    assert_int_equal(SAYS("25"), WF__INTAKE_ACTION__RESOLVE);
}

static void labels_are_the_key_in_any_order(void **state)
{
    (void)state;
    assert_string_equal(
        post("[{'labels':{'host':'db1','e':'','alertname':'DiskFull'}}]")->signal->key,
        "93694580d3c0f8fd"); // by Alertmanager 0.25
    assert_null(post("[{'labels':{}}]"));
    assert_null(post("{}"));
}

static void a_matcher_keeps_its_meaning(void **state)
{
    (void)state;
    Wf__Silence s;
#define READ(matcher)                                                                              \
    wf_am_read_silence(&arena,                                                                     \
                       body("{'startsAt':'2030-01-01T00:00:00Z','endsAt':'9999-01-01T00:00:00Z',"  \
                            "'matchers':[{" matcher "}]}"),                                        \
                       &s, &err)
    assert_int_equal(READ("'name':'a','value':'~\\'','isEqual':false"), WF_OK);
    assert_string_equal(s.matchers[0], "a!=\"~\\\"\"");
    assert_null(s.ends_at);
    assert_int_equal(READ("'name':'a!','value':'b'"), WF_INVALID_ARGUMENT);
    assert_int_equal(READ("'name':'watchfire_service','value':'b','isEqual':false"),
                     WF_INVALID_ARGUMENT);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_end_becomes_a_lease),
        cmocka_unit_test(an_end_that_has_passed_and_keeps_rising_fires),
        cmocka_unit_test(labels_are_the_key_in_any_order),
        cmocka_unit_test(a_matcher_keeps_its_meaning),
    };
    wf_arena_init_sure(&arena);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    wf_arena_free(&arena);
    return failed;
}
