// SPDX-License-Identifier: Apache-2.0
// The operators' alert about urgent alerts that find no escalation step.
#include <stdio.h>

#include "base/version.h"
#include "paging_rig.h"
#include "state/self_monitoring/owners.h"

#define UNPAGED(n) assert_int_equal(recorded("its policy has no steps"), n)

// Returns the number of the open alert about that service, or 0.
static int reported(const char *service)
{
    char key[80];

    snprintf(key, sizeof key, "no-steps/%s", service);
    while (next_message())
        continue;
    return (int)wf_owners_find(&rig.w.s->db, key);
}

static void ada_reads_low_urgency_alerts(void)
{
    contact("ada", "NTFY", "{'urgency':'URGENCY_LOW'}");
}

static void the_first_urgent_alert_is_reported_until_there_is_a_step(void **state)
{
    (void)state;
    ada_reads_low_urgency_alerts();
    fire("a");
    assert_int_equal(intake("RESOLVE", "a"), WF_OK); // the next one may last
    fire("b");
    until(100);
    assert_int_equal(reported("web"), 3);
    assert_int_equal(alert(3)->urgency, WF__URGENCY__LOW);
    assert_string_equal(alert(3)->worded_from->other_id, "ALT-1");
    fire("c");
    until(200);
    assert_int_equal(reported("web"), 3);
    contact("sam", "SMS", AFTER(0));
    steps(STEP("sam", 3600));
    until(300);
    assert_int_equal(reported("web"), 0);
    UNPAGED(3);
}

static void a_resolved_report_returns_with_the_next_urgent_alert(void **state)
{
    (void)state;
    ada_reads_low_urgency_alerts();
    fire("a");
    until(100);
    act("ada", "resolve", 2);
    until(1000);
    assert_int_equal(reported("web"), 0);
    fire("b");
    until(1100);
    assert_int_equal(reported("web"), 4);
    UNPAGED(2);
}

static void a_report_follows_a_renamed_service(void **state)
{
    (void)state;
    ada_reads_low_urgency_alerts();
    fire("a");
    until(100);
    ok("ada", "rename_service", "'name':'web','new_name':'shop'");
    until(200);
    assert_int_equal(reported("web"), 0);
    assert_int_equal(reported("shop"), 3);
    UNPAGED(1);
}

static void alerts_that_are_not_meant_to_page_are_not_reported(void **state)
{
    static const char *const settings[] = {"'never_urgent':true", "'shadow':true",
                                           "'stage':'STAGE_DEVELOPMENT'"};

    (void)state;
    for (int i = 0; i < 3; i++) {
        ok("ada", "create_service", "'service':{'name':'s%d','policy':'p',%s}", i, settings[i]);
        ok("ada", "trigger_alert", "'service':'s%d','signal':{'summary':'Down'}", i);
    }
    until(100);
    assert_int_equal(reported("s0") + reported("s1") + reported("s2"), 0);
    UNPAGED(3);
}

static int open_at_schema_8(void **state)
{
    world_schema = 8;
    int rc = rig_open(state);
    world_schema = WF_SCHEMA_VERSION;
    return rc;
}

static void schema_8_reports_nothing(void **state)
{
    (void)state;
    fire("a");
    until(100);
    assert_int_equal(reported("web"), 0);
    UNPAGED(1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(the_first_urgent_alert_is_reported_until_there_is_a_step),
        PAGING_TEST(a_resolved_report_returns_with_the_next_urgent_alert),
        PAGING_TEST(a_report_follows_a_renamed_service),
        PAGING_TEST(alerts_that_are_not_meant_to_page_are_not_reported),
        cmocka_unit_test_setup_teardown(schema_8_reports_nothing, open_at_schema_8, rig_close),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
