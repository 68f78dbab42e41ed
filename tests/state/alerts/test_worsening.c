// SPDX-License-Identifier: Apache-2.0
// An alert that gets worse pages again.
#include "paging_rig.h"

static void sam_then_tia(void)
{
    contact("sam", "NTFY", "");
    contact("tia", "NTFY", "");
    steps(STEP("sam", 300) "," STEP("tia", 86400));
}

static void maintenance_until(int s)
{
    char end[WF_RFC3339_SIZE];

    ok("ada", "update_service",
       "'service':{'name':'web','maintenance_ends_at':'%s'},'update_mask':'maintenanceEndsAt'",
       wf_rfc3339(rig.began + s * 1000, end));
}

static void send(const char *key, const char *severity)
{
    ok(NULL, "intake",
       "'key_hash':" KEY ",'items':[{'action':'INTAKE_ACTION_TRIGGER',"
       "'signal':{'key':'%s','summary':'disk','severity':'ALERT_SEVERITY_%s'}}]",
       key, severity);
}

static void a_warning(void)
{
    sam_then_tia();
    send("a", "WARNING");
    got("0 sam NTFY ALT-1");
}

static void each_increase_ends_a_snooze_or_acknowledgement(void **state)
{
    (void)state;
    a_warning();
    ok("sam", "snooze_alert", "'alert_id':'ALT-1','duration':'28800s'");
    until(100);
    send("a", "WARNING");
    send("a", "INFO");
    until(200);
    send("a", "ERROR");
    got("200 sam NTFY ALT-1");
    ok("chris", "declare_incident", "'alert_id':'ALT-1'");
    until(400);
    send("a", "CRITICAL");
    got("400 sam NTFY ALT-1");
    assert_string_equal(alert(1)->acknowledged_by, "");
    until(800);
    got("700 tia NTFY ALT-1");
    assert_int_equal(recorded("its severity has increased"), 2);
}

static void an_escalating_alert_keeps_its_schedule(void **state)
{
    (void)state;
    a_warning();
    contact("sam", "VOICE", AFTER(250));
    until(200);
    send("a", "CRITICAL");
    until(1000);
    got("200 sam NTFY ALT-1");
    got("250 sam VOICE ALT-1");
    got("300 tia NTFY ALT-1");
}

static void a_merged_alert_leaves_the_merge(void **state)
{
    (void)state;
    a_warning();
    send("b", "WARNING");
    ok("sam", "merge_alert", "'alert_id':'ALT-2','into':'ALT-1'");
    until(100);
    send("b", "CRITICAL");
    got("100 sam NTFY ALT-2");
    assert_string_equal(alert(2)->merged_into, "");
}

static void maintenance_postpones_the_page_but_the_snooze_is_over(void **state)
{
    (void)state;
    a_warning();
    ok("sam", "snooze_alert", "'alert_id':'ALT-1','duration':'28800s'");
    maintenance_until(1000);
    until(100);
    send("a", "CRITICAL");
    until(1100);
    got("1000 sam NTFY ALT-1");
}

static void a_delayed_acknowledgement_does_not_quiet_it(void **state)
{
    (void)state;
    a_warning();
    act("sam", "acknowledge", 1);
    until(100);
    send("a", "CRITICAL");
    got("100 sam NTFY ALT-1");
    until(105);
    rig.said = rig.began + 95000;
    assert_int_equal(ask("tia", "acknowledge_alert", "'alert_id':'ALT-1'"), WF_UNAVAILABLE);
}

static void the_rest_of_its_group_gets_a_new_first_alert(void **state)
{
    (void)state;
    ok("ada", "update_service", "'service':{'name':'web','group_by':['service']}");
    a_warning();
    send("b", "WARNING");
    until(100);
    send("a", "CRITICAL");
    until(200);
    got("100 sam NTFY ALT-1");
    got("160 sam NTFY ALT-2");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(each_increase_ends_a_snooze_or_acknowledgement),
        PAGING_TEST(an_escalating_alert_keeps_its_schedule),
        PAGING_TEST(a_merged_alert_leaves_the_merge),
        PAGING_TEST(maintenance_postpones_the_page_but_the_snooze_is_over),
        PAGING_TEST(a_delayed_acknowledgement_does_not_quiet_it),
        PAGING_TEST(the_rest_of_its_group_gets_a_new_first_alert),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
