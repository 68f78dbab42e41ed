// SPDX-License-Identifier: Apache-2.0
// The responders of an incident get one quiet notice when it is resolved or merged.
#include "paging_rig.h"

#include <stdio.h>
#include <string.h>

#define ONE      "'incident_id':'INC-1'"
#define RESOLVED "INC-1 is resolved, and you can stand down: Checkout fails"
#define LOW      "{'urgency':'URGENCY_LOW'}"

static void reachable(const char *user, const char *channel)
{
    ok(user, "update_contact", "'contact':{'id':'con-%d'},'update_mask':'noUpdates'",
       contact(user, channel, ""));
}

static void skip_messages(int64_t s)
{
    until(s);
    while (next_message())
        continue;
}

static void sam_commands(void)
{
    reachable("sam", "NTFY");
    assert_int_equal(declare(&rig.w, "sam", "Checkout fails"), WF_OK);
}

static void ask_to_join(const char *user)
{
    ok("sam", "call_people", ONE ",'targets':['%s'],'why':'Help'", user);
}

static void resolve_at(int64_t s, const char *by)
{
    skip_messages(s);
    assert_int_equal(change(&rig.w, by, WF__INCIDENT_STATE__RESOLVED), WF_OK);
    until(s + 3600);
}

static void whoever_joined_or_has_not_answered_is_told_but_not_who_declined(void **state)
{
    (void)state;
    reachable("tia", "NTFY");
    reachable("chris", "NTFY");
    reachable("ricardo", "NTFY");
    sam_commands();
    ok("sam", "call_people", ONE ",'targets':['tia','chris','ricardo'],'why':'Help'");
    ask_to_join("tia");
    act("tia", "acknowledge", 1);
    act("ricardo", "escalate", 1);
    resolve_at(100, "sam");
    got("100 chris NTFY " RESOLVED);
    got("100 tia NTFY " RESOLVED);
}

static void earlier_holders_of_roles_and_open_offers_count(void **state)
{
    (void)state;
    reachable("tia", "NTFY");
    reachable("chris", "NTFY");
    reachable("ricardo", "NTFY");
    sam_commands();
    assert_int_equal(offer(&rig.w, "sam", WF__INCIDENT_ROLE__COMMANDER, "", "chris"), WF_OK);
    assert_int_equal(accept_role(&rig.w, "chris", WF__INCIDENT_ROLE__COMMANDER, ""), WF_OK);
    assert_int_equal(offer(&rig.w, "chris", WF__INCIDENT_ROLE__SCRIBE, "", "ricardo"), WF_OK);
    assert_int_equal(decline(&rig.w, "ricardo", WF__INCIDENT_ROLE__SCRIBE, ""), WF_OK);
    assert_int_equal(offer(&rig.w, "chris", WF__INCIDENT_ROLE__SCRIBE, "", "tia"), WF_OK);
    resolve_at(100, "chris");
    got("100 sam NTFY " RESOLVED);
    got("100 tia NTFY " RESOLVED);
}

static void whoever_acknowledged_the_incidents_alert_is_told(void **state)
{
    (void)state;
    reachable("tia", "NTFY");
    reachable("chris", "NTFY");
    sam_commands();
    steps("{'users':['tia','chris'],'wait':'600s'}");
    fire("a");
    act("tia", "acknowledge", 1);
    ok("sam", "attach_alert", ONE ",'alert_id':'ALT-1'");
    act("sam", "resolve", 1);
    resolve_at(200, "sam");
    got("200 tia NTFY " RESOLVED);
}

static void it_takes_the_quietest_method_and_is_never_a_call(void **state)
{
    (void)state;
    reachable("tia", "VOICE");
    reachable("chris", "SMS");
    reachable("chris", "NTFY");
    reachable("ricardo", "VOICE");
    reachable("ricardo", "SMS");
    sam_commands();
    ok("sam", "call_people", ONE ",'targets':['tia','chris','ricardo'],'why':'Help'");
    resolve_at(100, "sam");
    got("100 chris NTFY " RESOLVED);
    got("100 ricardo SMS " RESOLVED);
}

static const char *push_fails(const char *node, const char *provider)
{
    (void)node;
    return strcmp(provider, "push") == 0 ? "REFUSED" : "SENT";
}

static void a_failing_method_does_not_make_a_phone_ring(void **state)
{
    (void)state;
    reachable("tia", "SMS");
    reachable("tia", "NTFY");
    sam_commands();
    ask_to_join("tia");
    skip_messages(50);
    rig.outcome = push_fails;
    resolve_at(100, "sam");
    got("100 tia NTFY " RESOLVED);
    for (const struct message *m; (m = next_message());)
        assert_null(strstr(m->line, " SMS "));
    assert_true(recorded("has failed") > 0);
    recorded("no provider is left");
}

static void a_duplicates_responders_hear_of_the_merge_and_then_of_the_end(void **state)
{
    (void)state;
    reachable("tia", "NTFY");
    sam_commands();
    assert_int_equal(declare(&rig.w, "chris", "Database down"), WF_OK);
    ask_to_join("tia");
    act("tia", "acknowledge", 1);
    skip_messages(100);
    ok("sam", "merge_incident", ONE ",'into':'INC-2'");
    until(200);
    got("100 tia NTFY INC-1 was merged into INC-2, where the response continues: Checkout fails");
    ok("chris", "change_incident_state", "'incident_id':'INC-2','to':%d",
       WF__INCIDENT_STATE__RESOLVED);
    until(300);
    got("200 sam NTFY INC-2 is resolved, and you can stand down: Database down");
    got("200 tia NTFY INC-2 is resolved, and you can stand down: Database down");
}

static void a_private_incidents_title_stays_out(void **state)
{
    (void)state;
    reachable("tia", "NTFY");
    ok("sam", "declare_restricted", "'request':{'title':'Leak'},'visibility':%d,'salt':" KEY,
       WF__INCIDENT_VISIBILITY__PRIVATE);
    ask_to_join("tia");
    resolve_at(100, "sam");
    got("100 tia NTFY INC-1 is resolved, and you can stand down");
}

static void nobody_is_stood_down_from_an_incident_that_is_open_again(void **state)
{
    (void)state;
    reachable("tia", "NTFY");
    sam_commands();
    ask_to_join("tia");
    act("tia", "acknowledge", 1);
    skip_messages(100);
    assert_int_equal(change(&rig.w, "sam", WF__INCIDENT_STATE__RESOLVED), WF_OK);
    assert_int_equal(change(&rig.w, "sam", WF__INCIDENT_STATE__INVESTIGATING), WF_OK);
    until(200);
    assert_null(next_message());
}

static void a_large_response_is_told_over_several_ticks(void **state)
{
    enum { PEOPLE = 60 };
    char name[16];
    int told = 0;

    (void)state;
    sam_commands();
    for (int i = 0; i < PEOPLE; i++) {
        snprintf(name, sizeof name, "user%d", i);
        assert_int_equal(set_user(&rig.w, "ada", name, WF__ACTOR_KIND__USER, WF__ROLE__RESPONDER),
                         WF_OK);
        contact(name, "NTFY", LOW);
        ok(name, "claim_role", ONE ",'role':%d", WF__INCIDENT_ROLE__SCRIBE);
        ok(name, "release_role", ONE ",'role':%d", WF__INCIDENT_ROLE__SCRIBE);
    }
    resolve_at(100, "sam");
    for (const struct message *m; (m = next_message());)
        told += strstr(m->line, RESOLVED) != NULL;
    assert_int_equal(told, PEOPLE);
}

static int open_at_schema_7(void **state)
{
    int newest = world_schema;

    world_schema = 7;
    int rc = rig_open(state);
    world_schema = newest;
    return rc;
}

static void before_the_migration_nobody_is_told(void **state)
{
    (void)state;
    reachable("tia", "NTFY");
    sam_commands();
    ask_to_join("tia");
    resolve_at(100, "sam");
    assert_null(next_message());
}

static void an_alert_that_ends_after_the_stand_down_sends_no_resolved(void **state)
{
    (void)state;
    reachable("tia", "NTFY");
    sam_commands();
    steps(STEP("tia", 600));
    fire("a");
    act("tia", "acknowledge", 1);
    ok("sam", "attach_alert", ONE ",'alert_id':'ALT-1'");
    skip_messages(100);
    assert_int_equal(change(&rig.w, "sam", WF__INCIDENT_STATE__RESOLVED), WF_OK);
    until(200);
    got("100 tia NTFY " RESOLVED);
    act("sam", "resolve", 1);
    until(3600);
    assert_null(next_message());
}

static void resolving_with_the_alerts_sends_only_the_stand_down(void **state)
{
    (void)state;
    reachable("tia", "NTFY");
    sam_commands();
    steps(STEP("tia", 600));
    fire("a");
    act("tia", "acknowledge", 1);
    ok("sam", "attach_alert", ONE ",'alert_id':'ALT-1'");
    skip_messages(100);
    ok("sam", "resolve_incident", "'request':{" ONE ",'resolve_alerts':true}");
    until(3600);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__RESOLVED);
    got("100 tia NTFY " RESOLVED);
    assert_null(next_message());
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(resolving_with_the_alerts_sends_only_the_stand_down),
        PAGING_TEST(an_alert_that_ends_after_the_stand_down_sends_no_resolved),
        PAGING_TEST(whoever_joined_or_has_not_answered_is_told_but_not_who_declined),
        PAGING_TEST(earlier_holders_of_roles_and_open_offers_count),
        PAGING_TEST(whoever_acknowledged_the_incidents_alert_is_told),
        PAGING_TEST(it_takes_the_quietest_method_and_is_never_a_call),
        PAGING_TEST(a_failing_method_does_not_make_a_phone_ring),
        PAGING_TEST(a_duplicates_responders_hear_of_the_merge_and_then_of_the_end),
        PAGING_TEST(a_private_incidents_title_stays_out),
        PAGING_TEST(nobody_is_stood_down_from_an_incident_that_is_open_again),
        PAGING_TEST(a_large_response_is_told_over_several_ticks),
        cmocka_unit_test_setup_teardown(before_the_migration_nobody_is_told, open_at_schema_7,
                                        rig_close),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
