// SPDX-License-Identifier: Apache-2.0
// Commands that reach the log after newer ones.
#include <string.h>

#include "paging_rig.h"
#include "proto/time.h"

#define SAID(s)  (rig.said = rig.began + (wf_unix_ms)((s)*1000))
#define is(n, s) assert_int_equal(alert(n)->state, WF__ALERT_STATE__##s)

static void too_late(int code)
{
    assert_int_equal(code, WF_UNAVAILABLE);
    refused(&rig.w, "TOO_LATE", "nothing was done");
}

static int begin(void **state)
{
    rig_open(state);
    contact("sam", "NTFY", "{'urgency':'URGENCY_HIGH','after':'3000s'}");
    steps(STEP("sam", 86400));
    until(0);
    return 0;
}

static void an_old_word_quiets_no_newer_firing(void **state)
{
    (void)state;
    fire("a");
    until(5);
    fire("a");
    until(6);
    too_late((SAID(3), intake("RESOLVE", "a")));
    too_late((SAID(3), intake("ACKNOWLEDGE", "a")));
    is(1, TRIGGERED);
}

static void one_that_nothing_has_overtaken_counts_at_its_time(void **state)
{
    (void)state;
    fire("a");
    until(100);
    assert_int_equal((SAID(3), intake("RESOLVE", "a")), WF_OK);
    assert_int_equal(wf_timestamp_ms(alert(1)->resolved_at), rig.began + 3000);
    assert_int_equal((SAID(4), intake("TRIGGER", "a")), WF_OK);
    assert_int_equal((SAID(0), intake("TRIGGER", "b")), WF_OK);
    is(2, TRIGGERED);
    is(3, TRIGGERED);
}

static void nodes_times_may_differ_a_little(void **state)
{
    (void)state;
    until(5);
    fire("a");
    assert_int_equal((SAID(4.5), intake("RESOLVE", "a")), WF_OK);
    is(1, RESOLVED);
    assert_int_equal((SAID(4.5), intake("TRIGGER", "a")), WF_OK);
    assert_int_equal((SAID(900), intake("RESOLVE", "a")), WF_OK);
    assert_int_equal(wf_timestamp_ms(alert(2)->resolved_at), rig.began + 5000);
}

static void an_old_firing_opens_nothing_that_is_over(void **state)
{
    (void)state;
    until(4);
    fire("a");
    until(5);
    intake("RESOLVE", "a");
    too_late((SAID(3), intake("TRIGGER", "a")));
}

static void an_old_ping_ends_no_newer_failure(void **state)
{
    (void)state;
    ok("ada", "create_heartbeat", "'heartbeat':{'name':'job','service':'web','every':'3600s'}");
    until(5);
    intake("PING_FAILED", "job");
    too_late((SAID(3), intake("PING", "job")));
    is(1, TRIGGERED);
}

static void a_call_has_ten_seconds(void **state)
{
    (void)state;
    until(11);
    rig.request_id = "r";
    too_late((SAID(0), ask("ada", "create_service", "'service':{'name':'db'}")));
    rig.request_id = "r";
    assert_int_equal((SAID(1), ask("ada", "create_service", "'service':{'name':'db'}")), WF_OK);
    rig.request_id = "r"; // it was done, and must not hear that it was not
    assert_int_equal((SAID(0), ask("ada", "create_service", "'service':{'name':'db'}")), WF_OK);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, rig_close)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(an_old_word_quiets_no_newer_firing),
        TEST(one_that_nothing_has_overtaken_counts_at_its_time),
        TEST(nodes_times_may_differ_a_little),
        TEST(an_old_firing_opens_nothing_that_is_over),
        TEST(an_old_ping_ends_no_newer_failure),
        TEST(a_call_has_ten_seconds),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
