// SPDX-License-Identifier: Apache-2.0
// A message whose acceptance is reported late still gets the time of its receipt.
#include "paging_rig.h"

static const char *no_outcome(const char *node, const char *provider)
{
    (void)node;
    (void)provider;
    return NULL;
}

static void the_page_is_given_up_only_when_that_receipt_is_overdue(void **state)
{
    (void)state;
    contact("sam", "SMS", "");
    steps(STEP("sam", 86400));
    rig.outcome = no_outcome;
    fire("a");
    unsigned page = got("0 sam SMS ALT-1")->page;
    int second = 0;
    do
        until(++second);
    while (second < 60 && !next_message());
    ok(NULL, "outcome",
       "'page':%u,'attempt':1,'outcome':'OUTCOME_SENT','receipt':'r','receipt_seconds':90", page);
    ok(NULL, "outcome", "'page':%u,'attempt':2,'outcome':'OUTCOME_UNREACHABLE'", page);
    rig.outcome = NULL;
    until(second + 89);
    assert_int_equal(recorded("no provider is left"), 0);
    until(second + 90);
    assert_int_equal(recorded("no provider is left"), 1);
    assert_int_equal(recorded("no word from"), 1);
    assert_int_equal(recorded("was not reached"), 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(the_page_is_given_up_only_when_that_receipt_is_overdue),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
