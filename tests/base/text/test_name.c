// SPDX-License-Identifier: Apache-2.0
#include <string.h>

#include "check.h"

#include "base/text/name.h"

static void a_name_has_few_characters_and_at_most_63(void **state)
{
    (void)state;
    static const char *const good[] = {"a", "fra-1", "eu.fra_2", "..a"};
    static const char *const bad[] = {"",    ".",    "..",  "Fra",  "a b",     "a\"b",
                                      "a|b", "a\nb", "a/b", "a\\b", "\xc3\xa9"};
    for (size_t i = 0; i < sizeof good / sizeof good[0]; i++)
        assert_true(wf_name_ok(good[i]));
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++)
        if (wf_name_ok(bad[i]))
            fail_msg("\"%s\" was taken", bad[i]);
    char long_one[65];
    memset(long_one, 'a', 64);
    long_one[64] = 0;
    assert_false(wf_name_ok(long_one));
    long_one[63] = 0;
    assert_true(wf_name_ok(long_one));
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(a_name_has_few_characters_and_at_most_63)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
