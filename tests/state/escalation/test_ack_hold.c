// SPDX-License-Identifier: Apache-2.0
// An incident or maintenance keeps an acknowledgement from expiring.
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

static void acknowledged(void)
{
    sam_then_tia();
    fire("a");
    got("0 sam NTFY ALT-1");
    act("sam", "acknowledge", 1);
}

// The commander has no contact method, so the incident itself pages nobody.
static void in_incident(void)
{
    acknowledged();
    ok("chris", "declare_incident", "'alert_id':'ALT-1'");
}

static void incident_becomes(const char *who, int number, const char *state)
{
    ok(who, "change_incident_state", "'incident_id':'INC-%d','to':'INCIDENT_STATE_%s'", number,
       state);
}

static void an_incident_holds_until_a_minute_after_its_end(void **state)
{
    (void)state;
    in_incident();
    assert_string_equal(alert(1)->ack_hold->name, "INC-1");
    until(9000);
    fire("a");
    assert_string_equal(alert(1)->acknowledged_by, "sam");
    assert_null(alert(1)->ack_ends_at);
    assert_int_equal(recorded("ALT-1 stays acknowledged during the incident INC-1"), 1);
    incident_becomes("chris", 1, "RESOLVED");
    until(9400);
    got("9060 sam NTFY ALT-1");
    got("9360 tia NTFY ALT-1");
    assert_null(alert(1)->ack_hold);
}

static void a_short_incident_does_not_shorten_an_acknowledgement(void **state)
{
    (void)state;
    in_incident();
    until(100);
    incident_becomes("chris", 1, "RESOLVED");
    until(1900);
    got("1800 sam NTFY ALT-1");
}

static void a_commander_without_access_holds_nothing(void **state)
{
    (void)state;
    in_incident();
    until(5000);
    ok("ada", "grant_role", "'name':'chris','kind':'ACTOR_KIND_USER','role':'ROLE_VIEWER'");
    until(5100);
    got("5000 sam NTFY ALT-2"); // the offer of command
    got("5060 sam NTFY ALT-1");
}

static void an_appointed_commander_counts_after_acting(void **state)
{
    (void)state;
    acknowledged();
    ok("sam", "declare_incident", "'alert_id':'ALT-1','first_responder':'chris'");
    until(1900);
    got("1800 sam NTFY ALT-1");
    act("sam", "acknowledge", 1);
    incident_becomes("chris", 1, "CONFIRMED");
    until(9000);
}

static void a_merged_incident_passes_its_alerts_on(void **state)
{
    (void)state;
    in_incident();
    declare(&rig.w, "ricardo", "the same");
    until(2000);
    ok("chris", "merge_incident", "'incident_id':'INC-1','into':'INC-2'");
    until(3000);
    assert_string_equal(alert(1)->ack_hold->name, "INC-2");
    incident_becomes("chris", 1, "INVESTIGATING");
    until(3100);
    incident_becomes("chris", 1, "RESOLVED");
    until(3200);
    assert_null(next_message()); // reopening the duplicate has taken nothing back
    incident_becomes("ricardo", 2, "RESOLVED");
    until(3300);
    got("3260 sam NTFY ALT-1");
}

static void a_revoked_acknowledgement_is_not_held(void **state)
{
    (void)state;
    sam_then_tia();
    fire("a");
    got("0 sam NTFY ALT-1");
    ok("chris", "declare_incident", "'title':'down'");
    ok("chris", "attach_alert", "'incident_id':'INC-1','alert_id':'ALT-1'");
    act("ricardo", "acknowledge", 1);
    maintenance_until(9000);
    until(2000);
    ok("ada", "revoke_role", "'name':'ricardo'");
    until(2100);
    got("2000 sam NTFY ALT-1");
}

static void maintenance_holds_until_it_ends(void **state)
{
    (void)state;
    acknowledged();
    maintenance_until(7200);
    until(7000);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__ACKNOWLEDGED);
    until(7300);
    got("7200 sam NTFY ALT-1");
}

static void a_snooze_pages_when_maintenance_is_ended_early(void **state)
{
    (void)state;
    acknowledged();
    ok("sam", "snooze_alert", "'alert_id':'ALT-1','duration':'100s'");
    maintenance_until(7200);
    until(1000);
    maintenance_until(1000);
    until(1100);
    got("1000 sam NTFY ALT-1");
}

static void a_merge_that_ends_in_maintenance_waits(void **state)
{
    (void)state;
    acknowledged();
    fire("b");
    ok("sam", "merge_alert", "'alert_id':'ALT-2','into':'ALT-1'");
    maintenance_until(7200);
    intake("RESOLVE", "a");
    until(7300);
    got("7200 sam NTFY ALT-2");
}

static void unacknowledging_pages_during_maintenance(void **state)
{
    (void)state;
    acknowledged();
    maintenance_until(7200);
    until(2000);
    act("sam", "unacknowledge", 1);
    got("2000 sam NTFY ALT-1");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(an_incident_holds_until_a_minute_after_its_end),
        PAGING_TEST(a_short_incident_does_not_shorten_an_acknowledgement),
        PAGING_TEST(a_commander_without_access_holds_nothing),
        PAGING_TEST(an_appointed_commander_counts_after_acting),
        PAGING_TEST(a_merged_incident_passes_its_alerts_on),
        PAGING_TEST(a_revoked_acknowledgement_is_not_held),
        PAGING_TEST(maintenance_holds_until_it_ends),
        PAGING_TEST(a_snooze_pages_when_maintenance_is_ended_early),
        PAGING_TEST(a_merge_that_ends_in_maintenance_waits),
        PAGING_TEST(unacknowledging_pages_during_maintenance),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
