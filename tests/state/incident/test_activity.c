// SPDX-License-Identifier: Apache-2.0
// Who is working in an incident, and the quiet messages that they get in place of pages.
#include "paging_rig.h"

#define ONE "'incident_id':'INC-1'"
#define IC  WF__INCIDENT_ROLE__COMMANDER
#define OPS WF__INCIDENT_ROLE__OPS_LEAD

// Pages go by SMS, and quiet messages by NTFY.
static void phones(const char *user)
{
    contact(user, "SMS", "");
    contact(user, "NTFY", "{'urgency':'URGENCY_LOW'}");
}

static void sam_commands(void)
{
    assert_int_equal(declare(&rig.w, "sam", "Checkout fails"), WF_OK);
}

static void writes_at(int64_t s, const char *user)
{
    until(s);
    assert_int_equal(note(&rig.w, user, "Looking"), WF_OK);
}

static int64_t active_at(void)
{
    const Wf__Incident *inc = incident(&rig.w, INC);

    return inc->commander_active_at ? (wf_timestamp_ms(inc->commander_active_at) - rig.began) / 1000
                                    : -1;
}

// --- the commander's last action ---

static void every_action_of_the_commander_counts(void **state)
{
    (void)state;
    contact("tia", "NTFY", AFTER(3000));
    sam_commands();
    assert_int_equal(active_at(), 0);
    writes_at(10, "sam");
    assert_int_equal(active_at(), 10);
    writes_at(20, "tia");
    assert_int_equal(active_at(), 10);
    assert_int_equal(sitrep(&rig.w, "sam", "Payments fail"), WF_OK);
    assert_int_equal(active_at(), 20);
    until(30);
    assert_int_equal(change(&rig.w, "sam", WF__INCIDENT_STATE__CONFIRMED), WF_OK);
    assert_int_equal(active_at(), 30);
    until(40);
    ok("sam", "call_people", ONE ",'targets':['tia'],'why':'Help'");
    assert_int_equal(active_at(), 40);
    until(50);
    act("sam", "resolve", 1);
    assert_int_equal(active_at(), 50);
    until(60);
    assert_int_not_equal(note(&rig.w, "sam", ""), WF_OK);
    assert_int_equal(declare(&rig.w, "sam", "Search fails"), WF_OK);
    assert_int_equal(active_at(), 50);
}

static void the_time_belongs_to_the_current_commander(void **state)
{
    (void)state;
    ok("ada", "declare_incident", "'title':'Checkout fails','first_responder':'sam'");
    assert_int_equal(active_at(), -1);
    until(10);
    assert_int_equal(offer(&rig.w, "sam", IC, "", "chris"), WF_OK);
    until(20);
    assert_int_equal(accept_role(&rig.w, "chris", IC, ""), WF_OK);
    writes_at(30, "sam");
    assert_int_equal(active_at(), 20);
    assert_int_equal(change(&rig.w, "chris", WF__INCIDENT_STATE__RESOLVED), WF_OK);
    until(40);
    assert_int_equal(change(&rig.w, "chris", WF__INCIDENT_STATE__INVESTIGATING), WF_OK);
    assert_int_equal(active_at(), 40);
}

static void the_time_moves_back_with_the_clusters_time(void **state)
{
    enum { AHEAD_S = 400 * 86400 };

    (void)state;
    stall_until(AHEAD_S);
    sam_commands();
    stall_until(AHEAD_S + 60);
    assert_int_equal(world_tick(&rig.w), WF_OK);
    world_pass(&rig.w, 100 - AHEAD_S);
    assert_int_equal(world_tick(&rig.w), WF_OK);
    assert_int_equal(active_at(), 100);
    assert_int_equal(note(&rig.w, "sam", "Still here"), WF_OK);
    assert_int_equal(active_at(), 160);
}

// --- sitreps ---

static void a_sitrep_is_due_quietly_until_the_commander_goes_silent(void **state)
{
    (void)state;
    phones("sam");
    sam_commands();
    writes_at(3000, "sam");
    writes_at(4200, "sam");
    got("3600 sam NTFY ALT-1");
    until(5999);
    got("nothing");
    until(20000);
    got("6000 sam SMS ALT-2");
    assert_non_null(alert(1)->resolved_at);
}

static void a_silent_commander_is_paged_until_they_act(void **state)
{
    (void)state;
    contact("sam", "SMS", "{'urgency':'URGENCY_HIGH'}," AFTER(300));
    sam_commands();
    writes_at(3700, "sam");
    got("3600 sam SMS ALT-1");
    until(20000);
}

static void posting_the_sitrep_ends_the_quiet_reminder(void **state)
{
    (void)state;
    phones("sam");
    sam_commands();
    writes_at(3000, "sam");
    until(3700);
    got("3600 sam NTFY ALT-1");
    assert_int_equal(sitrep(&rig.w, "sam", "Payments fail"), WF_OK);
    until(7299);
    assert_non_null(alert(1)->resolved_at);
}

// --- offers ---

static void offer_at(int64_t s)
{
    until(s);
    assert_int_equal(offer(&rig.w, "sam", OPS, "", "tia"), WF_OK);
}

static void tia_works_and_gets_an_offer(void)
{
    phones("tia");
    sam_commands();
    writes_at(10, "tia");
    offer_at(100);
    until(110);
}

static void an_active_person_is_paged_if_they_miss_the_quiet_offer(void **state)
{
    (void)state;
    tia_works_and_gets_an_offer();
    writes_at(200, "tia");
    until(1000);
    got("100 tia NTFY ALT-1");
    got("220 tia SMS ALT-2");
}

static void an_answer_to_the_quiet_offer_spares_the_page(void **state)
{
    (void)state;
    tia_works_and_gets_an_offer();
    assert_int_equal(accept_role(&rig.w, "tia", OPS, ""), WF_OK);
    until(1000);
    got("100 tia NTFY ALT-1");
}

static void the_quiet_offer_does_not_delay_the_page_on_the_same_phone(void **state)
{
    (void)state;
    contact("tia", "NTFY", "");
    sam_commands();
    writes_at(10, "tia");
    ok("sam", "offer_role", ONE ",'role':'INCIDENT_ROLE_SCRIBE','to':'tia','expires_in':'60s'");
    until(1000);
    got("10 tia NTFY ALT-1");
    got("40 tia NTFY ALT-2");
}

static void somebody_who_has_left_is_paged_at_once(void **state)
{
    (void)state;
    phones("tia");
    sam_commands();
    writes_at(10, "tia");
    offer_at(1810);
    until(3000);
    got("1810 tia SMS ALT-1");
}

static void without_a_quiet_method_the_offer_pages_at_once(void **state)
{
    (void)state;
    contact("tia", "SMS", "");
    sam_commands();
    writes_at(10, "tia");
    offer_at(100);
    until(1000);
    got("100 tia SMS ALT-1");
}

static void accepting_a_request_is_work_and_declining_is_not(void **state)
{
    (void)state;
    phones("tia");
    phones("chris");
    sam_commands();
    ok("sam", "call_people", ONE ",'targets':['tia','chris'],'why':'Help'");
    got("0 tia SMS ALT-1");
    got("0 chris SMS ALT-1");
    act("tia", "acknowledge", 1);
    act("chris", "escalate", 1);
    offer_at(100);
    assert_int_equal(offer(&rig.w, "sam", IC, "", "chris"), WF_OK);
    until(110);
    got("100 tia NTFY ALT-3");
    got("100 chris SMS ALT-2");
}

static void before_the_migration_offers_and_sitreps_page(void **state)
{
    (void)state;
    phones("sam");
    tia_works_and_gets_an_offer();
    writes_at(3000, "sam");
    until(4000);
    got("100 tia SMS ALT-1");
    got("3600 sam SMS ALT-2");
    assert_int_equal(active_at(), -1);
}

static int open_at_schema_8(void **state)
{
    int newest = world_schema;

    world_schema = 8;
    int rc = rig_open(state);
    world_schema = newest;
    return rc;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(every_action_of_the_commander_counts),
        PAGING_TEST(the_time_belongs_to_the_current_commander),
        PAGING_TEST(the_time_moves_back_with_the_clusters_time),
        PAGING_TEST(a_sitrep_is_due_quietly_until_the_commander_goes_silent),
        PAGING_TEST(a_silent_commander_is_paged_until_they_act),
        PAGING_TEST(posting_the_sitrep_ends_the_quiet_reminder),
        PAGING_TEST(an_active_person_is_paged_if_they_miss_the_quiet_offer),
        PAGING_TEST(an_answer_to_the_quiet_offer_spares_the_page),
        PAGING_TEST(the_quiet_offer_does_not_delay_the_page_on_the_same_phone),
        PAGING_TEST(somebody_who_has_left_is_paged_at_once),
        PAGING_TEST(without_a_quiet_method_the_offer_pages_at_once),
        PAGING_TEST(accepting_a_request_is_work_and_declining_is_not),
        cmocka_unit_test_setup_teardown(before_the_migration_offers_and_sitreps_page,
                                        open_at_schema_8, rig_close),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
