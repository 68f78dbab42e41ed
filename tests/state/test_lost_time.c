// SPDX-License-Identifier: Apache-2.0
// What a restored cluster sends.
#include "state/lost_time.h"

#include "paging_rig.h"

static void recorded_as(int incarnation)
{
    ok(NULL, "members",
       "'incarnation':%d,'configuration':1,'restored':true,"
       "'members':[{'name':'fra','region':'fra','address':'fra:1','role':3}]",
       incarnation);
}

static void what_was_due_meanwhile_may_be_a_repeat(void **state)
{
    (void)state;
    contact("sam", "SMS", AFTER(100) "," AFTER(3000));
    steps(STEP("sam", 86400));
    ok("ada", "create_service", "'service':{'name':'zoo','policy':'p'}");
    fire("a");
    ok("tia", "trigger_alert", "'service':'zoo'");
    assert_int_equal(wf_state_lose_time(rig.w.s, 2, NULL), WF_OK);
    stall_until(1000); // the first tick comes before the record says so
    recorded_as(2);
    until(3000);
    assert_string_equal(got("1000 sam SMS ALT-1")->way, "fra sms repeat");
    assert_string_equal(got("1060 sam SMS ALT-2")->way, "fra sms repeat");
    assert_string_equal(got("3000 sam SMS ALT-1")->way, "fra sms");
}

static void a_code_of_the_lost_time_answers_nothing(void **state)
{
    (void)state;
    contact("sam", "SMS", "");
    steps(STEP("sam", 86400));
    assert_int_equal(wf_state_lose_time(rig.w.s, 2, NULL), WF_OK);
    fire("a");
    recorded_as(2);
    assert_int_equal(got("0 sam SMS ALT-1")->code, 201);
    sms_from("sam", "1c");
    got("0 sam SMS Nothing was done: no such alert was sent to this phone in the last day");
    sms_from("sam", "201c");
    got("0 sam SMS ALT-1 is resolved");
    until(100);
    recorded_as(3);
    fire("b");
    assert_int_equal(got("100 sam SMS ALT-2")->code, 401);
    act("sam", "resolve", 2);
    until(90000);
    fire("c");
    assert_int_equal(got("90000 sam SMS ALT-3")->code, 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(what_was_due_meanwhile_may_be_a_repeat),
        PAGING_TEST(a_code_of_the_lost_time_answers_nothing),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
