// SPDX-License-Identifier: Apache-2.0
#include "check.h"

#include <string.h>

#include "api/services/public_url.h"

static void links_need_a_url_and_a_key(void **state)
{
    (void)state;
    assert_non_null(strstr(wf_public_url_problem(NULL, true), "no public URL"));
    assert_non_null(strstr(wf_public_url_problem("https://example.org", false), "pager.key_file"));
    assert_null(wf_public_url_problem("https://localhost.example.org/pager", true));
    assert_null(wf_public_url_problem("https://127.example.org", true));
    assert_null(wf_public_url_problem("http://10.0.0.1:8411", true));
}

static void a_phone_cannot_open_loopback(void **state)
{
    static const char *const urls[] = {"http://localhost:8411",    "https://A.LocalHost.",
                                       "https://127.0.1.1/x",      "https://[::1]:7411",
                                       "http://0.0.0.0",           "http://[::]:1",
                                       "http://[::ffff:127.0.0.1]"};
    (void)state;
    for (size_t i = 0; i < sizeof urls / sizeof *urls; i++)
        assert_non_null(wf_public_url_problem(urls[i], true));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(links_need_a_url_and_a_key),
        cmocka_unit_test(a_phone_cannot_open_loopback),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
