// SPDX-License-Identifier: Apache-2.0
#include "check.h"

#include <stdlib.h>

#include "base/text/date.h"

static const wf_unix_ms AT = 1341026280999;

static void only_local_text_follows_the_process_zone(void **state)
{
    (void)state;
    assert_int_equal(setenv("TZ", "EST5", 1), 0);
    assert_string_equal(WF_LOCAL_TEXT(AT, "%a %d %b %H:%M %Z"), "Fri 29 Jun 22:18 EST");
    assert_string_equal(WF_UTC_TEXT(AT, WF_DATE_EMAIL), "Sat, 30 Jun 2012 03:18:00 +0000");
    assert_string_equal(WF_UTC_TEXT(0, WF_DATE_ICAL), "19700101T000000Z");
    assert_string_equal(WF_UTC_TEXT(-1000, WF_DATE_ICAL), "19691231T235959Z");
}

static void text_that_does_not_fit_is_empty(void **state)
{
    (void)state;
    assert_string_equal(WF_UTC_TEXT(AT, WF_DATE_EMAIL WF_DATE_EMAIL WF_DATE_EMAIL), "");
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(only_local_text_follows_the_process_zone),
                                       cmocka_unit_test(text_that_does_not_fit_is_empty)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
