// SPDX-License-Identifier: Apache-2.0
#include "net/http/url.h"

#include "check.h"
#include <string.h>

static void parameters_are_found_and_decoded(void **state)
{
    static const char query[] = "aa=0&a=1+1%3d2%2B&empty=&flag&a=3&bad=%4&x%79=1";
    static const struct {
        const char *name, *value;
    } cases[] = {{"a", "1 1=2+"}, {"aa", "0"}, {"empty", ""},
                 {"flag", ""},    {"b", NULL}, {"f", NULL}};
    struct wf_arena a;
    struct wf_err err;
    char *value;
    size_t len;
    (void)state;
    wf_arena_init(&a, 8192);
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        assert_int_equal(wf_url_param(query, cases[i].name, &a, &value, &len, &err), WF_OK);
        if (!cases[i].value) {
            assert_null(value);
            continue;
        }
        assert_string_equal(value, cases[i].value);
        assert_int_equal(len, strlen(cases[i].value));
    }
    assert_int_equal(wf_url_param(query, "bad", &a, &value, &len, &err), WF_INVALID_ARGUMENT);
    wf_arena_reset(&a);
}

static void escapes_are_whole(void **state)
{
    struct wf_arena a;
    struct wf_err err;
    char *text;
    size_t len;
    (void)state;
    wf_arena_init(&a, 8192);
    assert_int_equal(wf_url_decode("%41+%00b", 8, &a, &text, &len, &err), WF_OK);
    assert_int_equal(len, 4);
    assert_memory_equal(text, "A+\0b", 5);
    assert_int_equal(wf_url_decode("%41", 2, &a, &text, &len, &err), WF_INVALID_ARGUMENT);
    assert_int_equal(wf_url_decode("%", 1, &a, &text, &len, &err), WF_INVALID_ARGUMENT);
    assert_int_equal(wf_url_decode("%+1", 3, &a, &text, &len, &err), WF_INVALID_ARGUMENT);
    wf_arena_reset(&a);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(parameters_are_found_and_decoded),
        cmocka_unit_test(escapes_are_whole),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
