// SPDX-License-Identifier: Apache-2.0
// How the primary pager's incidents without keys find their alerts.
#include "primary_rig.h"

static void incidents_with_one_title_keep_their_alerts(void **state)
{
    (void)state;
    following();
    fire_as("a", "ERROR");
    REPORT("OPENED", "Q1");
    REPORT("OPENED", "Q2"); // before its alert
    fire_as("b", "ERROR");
    until(1);
    fire_as("c", "ERROR");
    REPORT("OPENED", "Q3");
    REPORT("RESOLVED", "Q3", .service = "Moved");
    REPORT("ACKNOWLEDGED", "Q2", .title = "Renamed");
    STATE(3, RESOLVED);
    until(400);
    got("300 sam NTFY ALT-1");
}

static void respond_to_one_of_two_incidents(const char *action)
{
    following();
    fire_as("a", "ERROR");
    fire_as("b", "ERROR");
    REPORT("OPENED", "Q1");
    REPORT("OPENED", "Q2");
    REPORT(action, "Q2");
}

static void an_ambiguous_response_counts_for_no_alert(void **state)
{
    (void)state;
    respond_to_one_of_two_incidents("ACKNOWLEDGED");
    REPORT("RESOLVED", "Q1");
    assert_int_equal(recorded("could belong to another alert"), 2);
    until(300);
    got("300 sam NTFY ALT-1+1");
}

static int open_at_schema_8(void **state)
{
    world_schema = 8;
    int rc = rig_open(state);
    world_schema = WF_SCHEMA_VERSION;
    return rc;
}

static void an_ambiguous_resolve_acknowledges_in_schema_8(void **state)
{
    (void)state;
    respond_to_one_of_two_incidents("RESOLVED");
    STATE(1, SILENCED);
    STATE(2, ACKNOWLEDGED);
}

static void an_incident_that_precedes_its_alert_answers_for_no_older_alert(void **state)
{
    (void)state;
    following();
    fire_as("a", "ERROR"); // never reaches the primary pager
    until(60);
    REPORT("OPENED", "Q1", .created_s = 60);
    until(61);
    fire_as("b", "ERROR");
    REPORT("RESOLVED", "Q1", .created_s = 60);
    STATE(1, SILENCED);
    STATE(2, SILENCED);
}

static void a_much_later_alert_casts_no_doubt_on_an_incident(void **state)
{
    (void)state;
    following();
    fire_as("a", "ERROR");
    REPORT("OPENED", "Q1");
    until(30);
    fire_as("b", "ERROR");
    REPORT("ACKNOWLEDGED", "Q1");
    STATE(1, ACKNOWLEDGED);
    STATE(2, SILENCED);
}

static void an_incident_does_not_pass_to_the_next_alert(void **state)
{
    (void)state;
    following();
    fire_as("a", "ERROR");
    REPORT("OPENED", "Q1");
    assert_int_equal(intake("RESOLVE", "a"), WF_OK);
    until(10);
    fire_as("a", "ERROR");
    REPORT("RESOLVED", "Q1");
    STATE(2, SILENCED);
    REPORT("AUTO_RESOLVED", "Q2", .created_s = 10);
    REPORT("ACKNOWLEDGED", "Q3", .created_s = 10);
    STATE(2, ACKNOWLEDGED);
}

static void a_forwarded_incident_can_be_renamed(void **state)
{
    (void)state;
    forwarding();
    fire("a");
    REPORT("OPENED", "Q1", .key = key_of(1));
    REPORT("ACKNOWLEDGED", "Q1", .title = "Renamed");
    REPORT("OPENED", "Q1", .key = key_of(1)); // a repeated webhook
    STATE(1, ACKNOWLEDGED);
}

static void a_service_can_be_renamed_in_either_pager(void **state)
{
    (void)state;
    following();
    ok("ada", "update_service", "'service':{'name':'web','display_name':'Store'}");
    ok("ada", "rename_service", "'name':'web','new_name':'shop'");
    ok("ada", "update_service", "'service':{'name':'shop','display_name':'Market'}");
    fire("a");
    webhook_of("Store", "ACKNOWLEDGED", "a", 0, 0);
    fire_as("b", "ERROR");
    REPORT("ACKNOWLEDGED", "Q2");
    fire_as("c", "ERROR");
    REPORT("ACKNOWLEDGED", "Q3", .service = "Bazaar");
    for (int n = 1; n <= 3; n++)
        STATE(n, ACKNOWLEDGED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(incidents_with_one_title_keep_their_alerts),
        PAGING_TEST(an_ambiguous_response_counts_for_no_alert),
        cmocka_unit_test_setup_teardown(an_ambiguous_resolve_acknowledges_in_schema_8,
                                        open_at_schema_8, rig_close),
        PAGING_TEST(an_incident_that_precedes_its_alert_answers_for_no_older_alert),
        PAGING_TEST(a_much_later_alert_casts_no_doubt_on_an_incident),
        PAGING_TEST(an_incident_does_not_pass_to_the_next_alert),
        PAGING_TEST(a_forwarded_incident_can_be_renamed),
        PAGING_TEST(a_service_can_be_renamed_in_either_pager),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
