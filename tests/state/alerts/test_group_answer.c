// SPDX-License-Identifier: Apache-2.0
// A group keeps its acknowledgement or snooze when its first alert recovers.
#include "thief.h"

static void trigger(const char *key, int severity)
{
    ok("ada", "trigger_alert",
       "'service':'web','signal':{'key':'%s','severity':%d,'labels':[{'name':'rack','value':'r'}]}",
       key, severity);
}

static void fire_group(void)
{
    ok("ada", "update_service", "'service':{'name':'web','group_by':['rack']}");
    trigger("a", 2);
    trigger("b", 2);
    trigger("c", 2);
    trigger("d", 2);
}

static void sam_is_paged(void)
{
    contact("sam", "NTFY", "");
    contact("tia", "NTFY", "");
    steps(STEP("sam", 86400));
    fire_group();
    got("0 sam NTFY ALT-1");
}

static void recover_at(int64_t s, const char *key)
{
    until(s);
    intake("RESOLVE", key);
}

static void the_snooze_lasts_while_hosts_recover(void **state)
{
    (void)state;
    sam_is_paged();
    act("sam", "snooze", 1);
    recover_at(100, "a");
    recover_at(2000, "b");
    until(2100);
    assert_true(alert(3)->snoozed);
    assert_string_equal(alert(4)->hold->alert_id, "ALT-3");
    until(3700);
    got("3600 sam NTFY ALT-3");
}

static void two_recoveries_at_once_keep_it(void **state)
{
    (void)state;
    sam_is_paged();
    act("sam", "acknowledge", 1);
    until(100);
    ok(NULL, "intake",
       "'key_hash':" KEY ",'items':[{'action':'INTAKE_ACTION_RESOLVE','signal':{'key':'a'}},"
       "{'action':'INTAKE_ACTION_RESOLVE','signal':{'key':'b'}}]");
    until(1900);
    got("1800 sam NTFY ALT-3");
}

static void the_group_stays_with_the_colleague(void **state)
{
    (void)state;
    sam_is_paged();
    ok("sam", "reassign_alert", "'alert_id':'ALT-1','targets':['tia']");
    got("0 tia NTFY ALT-1");
    act("tia", "acknowledge", 1);
    recover_at(100, "a");
    until(2100);
    got("1800 tia NTFY ALT-2");
    got("2100 sam NTFY ALT-2");
}

static void the_colleague_keeps_a_group_that_is_paging_them(void **state)
{
    (void)state;
    sam_is_paged();
    ok("sam", "reassign_alert", "'alert_id':'ALT-1','targets':['tia']");
    got("0 tia NTFY ALT-1");
    recover_at(100, "a");
    until(500);
    got("100 tia NTFY ALT-2");
    got("400 sam NTFY ALT-2");
}

static void the_group_stays_in_its_incident(void **state)
{
    (void)state;
    sam_is_paged();
    ok("chris", "declare_incident", "'alert_id':'ALT-1'");
    recover_at(5000, "a");
    until(9000);
    assert_string_equal(alert(2)->ack_hold->name, "INC-1");
}

static void an_alert_of_a_resolved_incident_joins_the_open_one(void **state)
{
    (void)state;
    sam_is_paged();
    ok("chris", "declare_incident", "'alert_id':'ALT-1'");
    ok("chris", "attach_alert", "'alert_id':'ALT-2','incident_id':'INC-1'");
    ok("chris", "change_incident_state", "'incident_id':'INC-1','to':'INCIDENT_STATE_RESOLVED'");
    ok("chris", "declare_incident", "'alert_id':'ALT-1'");
    recover_at(5000, "a");
    until(9000);
    assert_string_equal(alert(2)->incident_id, "INC-2");
    assert_string_equal(alert(2)->ack_hold->name, "INC-2");
}

static void an_alert_that_gets_worse_pages(void **state)
{
    (void)state;
    sam_is_paged();
    act("sam", "snooze", 1);
    recover_at(100, "a");
    until(200);
    trigger("c", 1);
    got("200 sam NTFY ALT-3");
}

static void a_group_without_an_answer_pages(void **state)
{
    (void)state;
    sam_is_paged();
    recover_at(100, "a");
    until(200);
    got("100 sam NTFY ALT-2");
}

static void a_revocation_ends_the_inherited_snooze(void **state)
{
    (void)state;
    steal();
    fire_group();
    ok(THIEF, "snooze_alert", "'alert_id':'ALT-1'");
    recover_at(100, "a");
    until(200);
    assert_int_equal(alert(2)->state, WF__ALERT_STATE__ACKNOWLEDGED);
    revoke_at(300);
    until(310);
    assert_int_equal(alert(2)->state, WF__ALERT_STATE__TRIGGERED);
    while (next_message())
        continue;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(the_snooze_lasts_while_hosts_recover),
        PAGING_TEST(two_recoveries_at_once_keep_it),
        PAGING_TEST(the_group_stays_with_the_colleague),
        PAGING_TEST(the_colleague_keeps_a_group_that_is_paging_them),
        PAGING_TEST(the_group_stays_in_its_incident),
        PAGING_TEST(an_alert_of_a_resolved_incident_joins_the_open_one),
        PAGING_TEST(an_alert_that_gets_worse_pages),
        PAGING_TEST(a_group_without_an_answer_pages),
        PAGING_TEST(a_revocation_ends_the_inherited_snooze),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
