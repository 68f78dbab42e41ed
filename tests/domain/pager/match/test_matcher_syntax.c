// SPDX-License-Identifier: Apache-2.0
#include "check.h"

#include <string.h>

#include "domain/pager/match/matcher_syntax.h"

#define COUNT(a) (sizeof(a) / sizeof *(a))

static void matchers_are_read_as_prometheus_users_type_them(void **state)
{
    (void)state;
    static const char *const cases[][3] = {
        {"env=prod", "env=prod"},
        {"env=", "env="},
        {"a = \"b,c=d\"", "a = \"b,c=d\""},
        {"summary=it's down", "summary=it's down"},
        {"host=~db[0-9,]{1,3}", "host=~db[0-9,]{1,3}"},
        {"url=http://x/?a=b&c=d", "url=http://x/?a=b&c=d"},
        {"stage!='prod'", "stage!=\"prod\""},
        {"stage!~'prod.*'", "stage!~\"prod.*\""},
        {"team==db", "team=\"db\""},
        {"team !== db", "team!=\"db\""},
        {"\"k8s.app\"=x", "k8s.app=\"x\""},
        {"a='it\\'s \"x\"'", "a=\"it's \\\"x\\\"\""},
        {"a=~`\\d+`", "a=~\"\\\\d+\""},
        {"a!=b,", "a!=\"b\""},
        {"a\u00a0!=\tb\u00a0", "a!=\"b\""},
        {"a=b,c=d", "a=\"b\"", "c=\"d\""},
        {" { a=~x{1,2}, c != 'd,e' } ", "a=~\"x{1,2}\"", "c!=\"d,e\""},
    };
    struct wf_arena a;

    wf_arena_init_sure(&a);
    for (size_t i = 0; i < COUNT(cases); i++) {
        const char *text = cases[i][0], **list = &text;
        size_t n = 1;
        assert_null(wf_matchers_normalize(&a, &list, &n));
        assert_int_equal(n, cases[i][2] ? 2 : 1);
        for (size_t k = 0; k < n; k++) {
            assert_string_equal(list[k], cases[i][1 + k]);
            assert_null(wf_matcher_warning(&a, list[k]));
        }
    }
    wf_arena_free(&a);
}

static void ambiguous_matchers_are_refused(void **state)
{
    (void)state;
    static const char *const cases[] = {
        "",        "{",           "{}",           "{a=b",    "a=b}",     "a",
        "a=b,c",   "a=b c=d",     "a=b and c!~d", "a=b;c=d", "a=b&&c=d", "a='b",
        "a=b'",    "'a=b'",       "a=“b”",        "a===b",   "a!=~b",    "a~=b",
        "a=!b",    "a>=5",        "a=>5",         "a:=b",    "a= ~b",    "a=\\\"b\\\"",
        "up{a=b}", "a='b' c='d'", "a=b,,c=d"};
    struct wf_arena a;

    wf_arena_init_sure(&a);
    for (size_t i = 0; i < COUNT(cases); i++) {
        const char *text = cases[i], **list = &text;
        if (!wf_matchers_normalize(&a, &list, &(size_t){1}))
            fail_msg("%s is accepted", text);
    }
    wf_arena_free(&a);
}

static void stored_matchers_that_look_mistaken_get_advice(void **state)
{
    (void)state;
    static const char *const cases[][2] = {
        {"team==db", "is read as team=\"=db\": you probably meant team=\"db\""},
        {"a=b,c=d", "meant a=\"b\",c=\"d\""},
        {"a=b c=d", "with a comma"},
        {"env!=prod|live", "literally"},
        {"host=\"db.*\"", "literally"},
        {"host=~db*", "write .*"},
        {"host=~/db/", "slashes"},
        {"severity!=Critical", "may match critical"},
        {"severity!=crit", "may match critical"},
        {"severity!=P1", "may match critical"},
        {"severity!~crit|error", "may match critical"},
        {"severity=warn", "unknown severity"},
        {"Severity!=critical", "lower case"},
    };
    struct wf_arena a;

    wf_arena_init_sure(&a);
    for (size_t i = 0; i < COUNT(cases); i++) {
        const char *warning = wf_matcher_warning(&a, cases[i][0]);
        assert_true(warning && strstr(warning, cases[i][1]));
    }
    assert_null(wf_matcher_warning(&a, "severity!~crit.*|error"));
    assert_null(wf_matcher_warning(&a, "severity!=page"));
    wf_arena_free(&a);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(matchers_are_read_as_prometheus_users_type_them),
        cmocka_unit_test(ambiguous_matchers_are_refused),
        cmocka_unit_test(stored_matchers_that_look_mistaken_get_advice),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
