// SPDX-License-Identifier: Apache-2.0
// Alerts with Signal.test.
#include "paging_rig.h"

#define TEST_ALERT "'service':'web','signal':{'summary':'Test','test':true"

static unsigned send_test(void)
{
    contact("sam", "NTFY", AFTER(0));
    contact("tia", "NTFY", AFTER(0));
    steps(STEP("sam", 60) "," STEP("tia", 60));
    ok("ada", "trigger_alert", TEST_ALERT "}");
    return got("0 sam NTFY ALT-1")->page;
}

static void an_unanswered_test_does_not_escalate_and_expires(void **state)
{
    (void)state;
    send_test();
    until(899);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__TRIGGERED);
    until(900);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__RESOLVED);
    assert_false(alert(1)->test_arrived);
}

static void a_response_to_the_page_shows_its_arrival_and_ends_the_test(void **state)
{
    (void)state;
    ok(NULL, "answer", "'page':%u,'answer':'ANSWER_ACKNOWLEDGE'", send_test());
    until(1);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__RESOLVED);
    assert_true(alert(1)->test_arrived);
    until(4000);
}

static void an_acknowledgement_in_the_console_shows_no_arrival(void **state)
{
    (void)state;
    send_test();
    act("sam", "acknowledge", 1);
    until(1);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__RESOLVED);
    assert_false(alert(1)->test_arrived);
}

static void a_test_takes_no_real_alert_with_it(void **state)
{
    (void)state;
    assert_int_equal(ask("ada", "trigger_alert", TEST_ALERT ",'key':'disk'}"), WF_INVALID_ARGUMENT);
    ok("ada", "update_service", "'service':{'name':'web','group_by':['service']}");
    send_test();
    act("sam", "acknowledge", 1);
    ok("ada", "trigger_alert", "'service':'web','signal':{'summary':'Real'}");
    assert_int_equal(alert(2)->state, WF__ALERT_STATE__TRIGGERED);
    got("0 sam NTFY ALT-2");
    act("sam", "acknowledge", 2);
    until(1);
    assert_int_equal(alert(2)->state, WF__ALERT_STATE__ACKNOWLEDGED);
}

static void a_real_alert_cannot_be_merged_into_a_test(void **state)
{
    (void)state;
    send_test();
    ok("ada", "trigger_alert", "'service':'web','signal':{'summary':'Real'}");
    got("0 sam NTFY ALT-2");
    ask("sam", "merge_alert", "'alert_id':'ALT-2','into':'ALT-1'");
    refused(&rig.w, "CANNOT_MERGE", "into");
}

static void an_undeliverable_test_wakes_no_operator(void **state)
{
    (void)state;
    contact("ada", "NTFY", AFTER(0));
    steps(STEP("sam", 60));
    ok("ada", "trigger_alert", TEST_ALERT "}");
    assert_int_equal(recorded("cannot reach"), 1);
    until(1000);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__RESOLVED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(an_unanswered_test_does_not_escalate_and_expires),
        PAGING_TEST(a_response_to_the_page_shows_its_arrival_and_ends_the_test),
        PAGING_TEST(an_acknowledgement_in_the_console_shows_no_arrival),
        PAGING_TEST(a_test_takes_no_real_alert_with_it),
        PAGING_TEST(a_real_alert_cannot_be_merged_into_a_test),
        PAGING_TEST(an_undeliverable_test_wakes_no_operator),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
