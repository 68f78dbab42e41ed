// SPDX-License-Identifier: Apache-2.0
// The pure part of net/http/browser.h. tests/system/accounts/login.py sends cookies and origins.
#include "check.h"

#include "net/http/browser.h"

static void a_browser_is_named_in_our_words(void **state)
{
    static const char *const cases[][2] = {
        {"Mozilla/5.0 (iPhone; CPU iPhone OS 18_0 like Mac OS X) Version/18.0 Safari/604.1",
         "Safari on iPhone"},
        {"Mozilla/5.0 (Linux; Android 10; K) Chrome/130.0.0.0 Mobile Safari/537.36",
         "Chrome on Android"},
        {"Mozilla/5.0 (Windows NT 10.0) Chrome/130.0.0.0 Safari/537.36 Edg/130.0",
         "Edge on Windows"},
        {"\033[2J root logged in", "unknown browser"},
        {NULL, "unknown browser"},
    };
    char name[WF_BROWSER_NAME_SIZE];
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
        assert_string_equal(wf_browser_name(cases[i][0], name), cases[i][1]);
}

static void an_own_path_leads_to_no_other_host(void **state)
{
    static const char *const foreign[] = {"",         "i/1",      "//evil",   "/\\evil",
                                          "/\t/evil", "/.//evil", "/a;b=c",   "https://evil",
                                          "/a\nb",    "/\"",      "/\xc3\xa4"};
    (void)state;
    assert_true(wf_browser_own_path("/"));
    assert_true(wf_browser_own_path("/oncall/a%20b?at=2026-12-24T18:00&x=1#post"));
    for (size_t i = 0; i < sizeof foreign / sizeof *foreign; i++)
        assert_false(wf_browser_own_path(foreign[i]));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_browser_is_named_in_our_words),
        cmocka_unit_test(an_own_path_leads_to_no_other_host),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
