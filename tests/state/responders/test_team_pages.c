// SPDX-License-Identifier: Apache-2.0
// Paging a team pages whoever is on call for it, and the rest only when that person does not come.
#include "paging_rig.h"

#include <stdio.h>
#include <string.h>

#include "domain/pager/alert_kind.h"
#include "state/paging.h"
#include "query/wording/delivery_wording.h"
#include "query/wording/descriptions.h"

#define ONE   "'incident_id':'INC-1'"
#define OWNED "'owner_team':'db',"

static void team(const char *name, const char *members)
{
    ok("ada", "create_team", "'team':{'name':'%s','members':[%s]}", name, members);
}

static void rotation(const char *name, const char *fields, const char *user)
{
    int now = (int)(rig.w.now / 60000);

    ok("ada", "create_schedule",
       "'schedule':{'name':'%s',%s'time_zone':'UTC','layers':[{'users':['%s'],'unit':3,"
       "'first_handover':'2012-01-02T09:00'}]}},'plan':{'time_zones':'a','starts':%d,'ends':%d,"
       "'layers':[{'minutes':[57600],'users':[1]}]",
       name, fields, user, now, now + 57600);
}

static void members_without_rotation(void)
{
    contact("tia", "NTFY", "");
    contact("chris", "NTFY", "");
    contact("ricardo", "NTFY", "");
    team("db", "'tia','chris','ricardo'");
}

static void tia_is_on_call(void)
{
    members_without_rotation();
    rotation("primary", OWNED, "tia");
}

// sam asks, and has no contact method, so the answers to the request stay out of the messages.
static void page(const char *targets)
{
    ok("sam", "call_people", "'targets':[%s],'why':'Help'", targets);
}

static void declare_private(void)
{
    ok("sam", "declare_restricted", "'request':{'title':'Leak'},'visibility':%d,'salt':" KEY,
       WF__INCIDENT_VISIBILITY__PRIVATE);
}

// Takes one page of ALT-1 for each user, in any order, and asserts that no other is left.
static void paged(int s, const char *users)
{
    char left[80], line[80];

    snprintf(left, sizeof left, " %s ", users);
    until(s);
    for (const struct message *m; (m = next_message());) {
        char user[20], *at;
        assert_int_equal(sscanf(m->line, "%*d %19s", user), 1);
        snprintf(line, sizeof line, "%d %s NTFY ALT-1", s, user);
        assert_string_equal(m->line, line);
        assert_non_null(at = strstr(left, user));
        memset(at, ' ', strlen(user));
    }
    assert_string_equal(left + strspn(left, " "), "");
}

static const char *description(void)
{
    Wf__Alert *m = alert(1);

    wf_state_describe(rig.w.r, NULL, &m->base, (struct wf_time_zone){0});
    return m->team_pages[0]->description;
}

static const Wf__PagedPerson *person(const char *user)
{
    const Wf__Alert *m = alert(1);

    for (size_t i = 0; i < m->n_people; i++)
        if (strcmp(m->people[i]->user, user) == 0)
            return m->people[i];
    return NULL;
}

// --- who is paged first ---

static void only_the_person_on_call_is_paged_if_they_accept(void **state)
{
    (void)state;
    tia_is_on_call();
    page("'db'");
    paged(0, "tia");
    assert_string_equal(description(),
                        "tia is on call for db, and is paged first. If tia declines, cannot be "
                        "reached or is silent for 5 minutes, 2 more members are paged.");
    until(299);
    act("tia", "acknowledge", 1);
    paged(3600, "");
    assert_string_equal(description(), "tia has accepted for db.");
}

static void page_for_the_incident(const char *target)
{
    ok("sam", "call_people", ONE ",'targets':['%s'],'why':'Help'", target);
}

static void the_team_sleeps_if_it_has_accepted_a_second_request(void **state)
{
    (void)state;
    tia_is_on_call();
    assert_int_equal(declare(&rig.w, "sam", "Checkout fails"), WF_OK);
    page_for_the_incident("db");
    paged(0, "tia");
    until(120);
    page_for_the_incident("db");
    got("120 tia NTFY ALT-2");
    act("tia", "acknowledge", 2);
    until(600);
    assert_null(person("chris"));
    assert_string_equal(description(), "tia has accepted for db.");
}

static void an_acceptance_from_before_the_request_does_not_count(void **state)
{
    (void)state;
    tia_is_on_call();
    assert_int_equal(declare(&rig.w, "sam", "Checkout fails"), WF_OK);
    page_for_the_incident("db");
    paged(0, "tia");
    act("tia", "acknowledge", 1);
    until(120);
    page_for_the_incident("db");
    got("120 tia NTFY ALT-2");
    until(600);
    got("420 chris NTFY ALT-2");
    got("420 ricardo NTFY ALT-2");
}

static void before_the_migration_every_member_is_paged(void **state)
{
    (void)state;
    tia_is_on_call();
    assert_int_equal(ask("sam", "call_people", "'targets':['all:db'],'why':'Help'"), WF_NOT_FOUND);
    page("'db'");
    paged(0, "tia chris ricardo");
    act("tia", "acknowledge", 1);
    paged(600, "");
    assert_true(person("chris")->needed);
    assert_int_equal(alert(1)->n_team_pages, 0);
}

static void everybody_is_paged_on_request(void **state)
{
    (void)state;
    tia_is_on_call();
    assert_int_equal(ask("sam", "call_people", "'targets':['all:tia'],'why':'Help'"), WF_NOT_FOUND);
    page("'db','all:db'");
    paged(0, "tia chris ricardo");
    assert_string_equal(description(), "Everybody in db is paged: tia, Chris Stolt and Ricardo.");
}

static void a_team_without_a_rotation_is_paged_whole(void **state)
{
    (void)state;
    members_without_rotation();
    rotation("ic", OWNED "'commanders':true,", "chris");
    page("'db'");
    paged(0, "tia chris ricardo");
    assert_int_equal(alert(1)->team_pages[0]->scope, WF__TEAM_PAGE_SCOPE__NO_ROTATION);
}

static void the_secondary_is_not_woken_with_the_primary(void **state)
{
    (void)state;
    tia_is_on_call();
    rotation("backup", OWNED, "chris");
    rotation("apprentices", OWNED, "ricardo");
    steps("{'schedules':['primary']},{'schedules':['backup']}");
    page("'db'");
    paged(0, "tia");
}

static void the_primary_who_asks_gets_the_secondary(void **state)
{
    (void)state;
    tia_is_on_call();
    rotation("backup", OWNED, "chris");
    steps("{'schedules':['primary']},{'schedules':['backup']}");
    ok("tia", "call_people", "'targets':['db'],'why':'Help'");
    paged(0, "chris");
    paged(300, "ricardo");
}

static void the_rotation_of_the_teams_service_counts_but_not_another_teams(void **state)
{
    (void)state;
    members_without_rotation();
    contact("ada", "NTFY", "");
    rotation("noc", "", "ada");
    rotation("dba", "", "chris");
    steps("{'schedules':['noc']},{'schedules':['dba']}");
    ok("ada", "update_service", "'service':{'name':'web','team':'db'},'update_mask':'team'");
    page("'db'");
    paged(0, "chris");
}

static void somebody_on_call_without_a_contact_method_delays_nobody(void **state)
{
    (void)state;
    contact("chris", "NTFY", "");
    team("db", "'tia','chris'");
    rotation("primary", OWNED, "tia");
    page("'db'");
    paged(0, "chris");
    assert_int_equal(alert(1)->team_pages[0]->scope, WF__TEAM_PAGE_SCOPE__NOBODY_ON_CALL);
    recorded("cannot");
}

static void the_preview_names_the_same_people(void **state)
{
    Wf__PreviewTeamPagesRequest q = WF__PREVIEW_TEAM_PAGES_REQUEST__INIT;
    const char *teams[] = {"db"};

    (void)state;
    tia_is_on_call();
    q.teams = teams;
    q.n_teams = 1;
    const Wf__PreviewTeamPagesResponse *r = query(&rig.w, &q.base);
    assert_int_equal(r->team_pages[0]->n_users, 1);
    assert_string_equal(r->team_pages[0]->users[0], "tia");
    assert_int_equal(r->team_pages[0]->other_members, 2);
    q.everybody = true;
    r = query(&rig.w, &q.base);
    assert_int_equal(r->team_pages[0]->n_users, 3);
}

static void chat_says_who_is_paged(void **state)
{
    (void)state;
    tia_is_on_call();
    ok("ada", "create_provider", "'provider':{'name':'slack','channel':'CHANNEL_SLACK'}");
    contact("sam", "SLACK", AFTER(3000));
    ok(NULL, "chat", "'provider':'slack','member':'Us','id':'1','text':'page db Help'");
    assert_non_null(strstr(answered(), "\ntia is on call for db, and is paged first."));
    ok(NULL, "chat", "'provider':'slack','member':'Us','id':'2','text':'page all:db Help'");
    assert_non_null(
        strstr(answered(), "\nEverybody in db is paged: tia, Chris Stolt and Ricardo."));
    while (next_message())
        continue;
}

// --- the rest of the team ---

static void five_silent_minutes_page_the_rest(void **state)
{
    (void)state;
    tia_is_on_call();
    page("'db'");
    paged(0, "tia");
    paged(299, "");
    paged(300, "chris ricardo");
    assert_string_equal(person("chris")->why, "sam calls, in team db");
    assert_true(person("tia")->needed);
    paged(3600, "");
}

static void a_decline_pages_the_rest_at_once_and_the_asker_hears_of_them(void **state)
{
    (void)state;
    tia_is_on_call();
    ok("sam", "update_contact", "'contact':{'id':'con-%d'},'update_mask':'noUpdates'",
       contact("sam", "NTFY", ""));
    page("'db'");
    paged(0, "tia");
    until(20);
    act("tia", "escalate", 1);
    until(21);
    got("20 sam NTFY tia declined your responder request. Still waiting for Chris Stolt, "
        "Ricardo.");
    paged(20, "chris ricardo");
}

static void the_timeline_names_only_those_whom_the_asker_added(void **state)
{
    Wf__GetBriefRequest q = WF__GET_BRIEF_REQUEST__INIT;

    (void)state;
    tia_is_on_call();
    assert_int_equal(declare(&rig.w, "sam", "Checkout fails"), WF_OK);
    ok("sam", "call_people", ONE ",'targets':['db'],'why':'Help'");
    paged(0, "tia");
    paged(300, "chris ricardo");
    q.incident_id = INC;
    const Wf__GetBriefResponse *brief = query(&rig.w, &q.base);
    bool found = false;
    for (size_t i = 0; i < brief->n_alert_timeline; i++)
        found |= strcmp(brief->alert_timeline[i]->text, "Added tia as a responder: Help") == 0;
    assert_true(found);
    assert_int_equal(brief->n_called, 3);
}

static void later_is_no_acceptance(void **state)
{
    (void)state;
    tia_is_on_call();
    page("'db'");
    paged(0, "tia");
    act("tia", "snooze", 1);
    paged(300, "chris ricardo");
}

static const char *sms_is_refused(const char *node, const char *provider)
{
    (void)node;
    return strcmp(provider, "sms") == 0 ? "REFUSED" : "SENT";
}

static void failed_pages_page_the_rest_at_once(void **state)
{
    (void)state;
    contact("tia", "SMS", "");
    contact("chris", "NTFY", "");
    team("db", "'tia','chris'");
    rotation("primary", OWNED, "tia");
    rig.outcome = sms_is_refused;
    page("'db'");
    got("0 tia SMS ALT-1");
    paged(0, "chris");
    recorded("has failed");
    recorded("no provider is left");
}

static void the_rest_join_a_private_incident_only_when_they_are_paged(void **state)
{
    (void)state;
    tia_is_on_call();
    declare_private();
    ok("sam", "call_people", ONE ",'targets':['db'],'why':'Help'");
    paged(0, "tia");
    assert_int_not_equal(note(&rig.w, "chris", "Hello"), WF_OK);
    paged(300, "chris ricardo");
    assert_int_equal(note(&rig.w, "chris", "Hello"), WF_OK);
}

// --- acceptances ---

static void an_acceptance_stands_down_whoever_was_paged(void **state)
{
    (void)state;
    contact("tia", "NTFY", "");
    ok("tia", "update_contact", "'contact':{'id':'con-%d'},'update_mask':'noUpdates'",
       contact("tia", "SMS", "{'urgency':'URGENCY_HIGH'}," AFTER(120)));
    contact("chris", "NTFY", "");
    contact("ricardo", "NTFY", AFTER(60));
    team("db", "'tia','chris','ricardo'");
    page("'db'");
    until(10);
    while (next_message())
        continue;
    act("chris", "acknowledge", 1);
    until(3600);
    got("10 tia SMS Chris Stolt accepted for db, so you can stand down: Help");
    assert_true(person("ricardo")->relieved); // who has had no message gets none
    act("chris", "resolve", 1);
    until(7200);
    assert_null(next_message());
}

static void a_message_that_is_cut_in_a_password_shows_none_of_it(void **state)
{
    const Wf__Delivery *d;

    (void)state;
    ok("tia", "update_contact", "'contact':{'id':'con-%d'},'update_mask':'noUpdates'",
       contact("tia", "NTFY", ""));
    contact("chris", "NTFY", "");
    team("db", "'tia','chris'");
    ok("sam", "call_people", "'targets':['db'],'why':'%099d postgres://app:quince@db.example.org'",
       0);
    paged(0, "tia chris");
    act("chris", "acknowledge", 1);
    until(10);
    const struct message *m = next_message();
    assert_non_null(m);
    assert_int_equal(wf_state_delivery(rig.w.r, m->page, &d, NULL), WF_OK);
    d = wf_state_word_delivery(rig.w.r, d, (struct wf_time_zone){0}, rig.w.now);
    assert_non_null(strstr(d->page->text, "postgres://[hidden]"));
    assert_null(strstr(d->page->text, "app:"));
}

static void two_teams_need_one_member_each(void **state)
{
    (void)state;
    tia_is_on_call();
    contact("ada", "NTFY", "");
    team("net", "'ada','ricardo','tia'");
    rotation("wires", "'owner_team':'net',", "ada");
    page("'db','net'");
    paged(0, "tia ada");
    act("tia", "acknowledge", 1); // a member of net too, but paged only for db
    paged(300, "ricardo");
    assert_true(person("ada")->needed);
    assert_null(person("chris"));
}

static void a_named_person_is_still_needed(void **state)
{
    (void)state;
    members_without_rotation();
    page("'db','tia'");
    paged(0, "tia chris ricardo");
    act("chris", "acknowledge", 1);
    until(10);
    assert_true(person("tia")->needed);
    assert_true(person("ricardo")->relieved);
}

static void a_member_who_volunteers_accepts_for_the_team(void **state)
{
    (void)state;
    tia_is_on_call();
    page("'db'");
    paged(0, "tia");
    act("ada", "acknowledge", 1);
    until(10);
    assert_true(person("tia")->needed);
    act("chris", "acknowledge", 1);
    paged(3600, "");
    assert_true(person("tia")->relieved);
}

static void backing_out_pages_the_team_again(void **state)
{
    (void)state;
    members_without_rotation();
    page("'db'");
    paged(0, "tia chris ricardo");
    act("chris", "acknowledge", 1);
    until(600);
    act("chris", "escalate", 1);
    paged(600, "tia ricardo");
}

// --- reassigning ---

static void reassign_to_team(void)
{
    tia_is_on_call();
    contact("sam", "NTFY", "");
    contact("ada", "NTFY", "");
    steps(STEP("sam", 600) "," STEP("ada", 6000));
    fire("a");
    paged(0, "sam");
    ok("sam", "reassign_alert", "'alert_id':'ALT-1','targets':['db']");
    paged(0, "tia");
}

static void a_reassigned_alert_goes_to_the_rest_when_its_policy_goes_on(void **state)
{
    (void)state;
    reassign_to_team();
    paged(300, "ada chris ricardo");
    assert_string_equal(person("chris")->why, "sam reassigned it, in team db");
}

static void an_acknowledged_reassignment_wakes_nobody_else(void **state)
{
    (void)state;
    reassign_to_team();
    act("tia", "acknowledge", 1);
    paged(1200, "");
    assert_int_equal(alert(1)->n_team_pages, 0);
}

static void escalating_a_reassigned_alert_pages_the_rest(void **state)
{
    (void)state;
    reassign_to_team();
    until(30);
    act("tia", "escalate", 1);
    paged(30, "ada chris ricardo");
}

// --- the incident's name ---

static const char *title_of_next_page(void)
{
    const Wf__Delivery *d;
    const struct message *m = next_message();

    assert_non_null(m);
    assert_int_equal(wf_state_delivery(rig.w.r, m->page, &d, NULL), WF_OK);
    return wf_alert_title(d->alert);
}

static void a_request_names_its_incident(void **state)
{
    (void)state;
    members_without_rotation();
    ok("sam", "declare_incident", "'title':'Checkout fails','severity':'SEVERITY_SEV1'");
    ok("sam", "call_people", ONE ",'targets':['tia'],'why':'we need eyes'");
    assert_string_equal(title_of_next_page(), "[SEV1] Checkout fails: we need eyes");
    ok("sam", "call_people", ONE ",'targets':['chris'],'why':'Checkout fails'");
    assert_string_equal(title_of_next_page(), "[SEV1] Checkout fails");
    assert_int_equal(offer(&rig.w, "sam", WF__INCIDENT_ROLE__COMMANDER, "", "ricardo"), WF_OK);
    until(1);
    assert_string_equal(title_of_next_page(),
                        "sam asks Ricardo to take command of INC-1: [SEV1] Checkout fails");
}

static void a_private_incident_stays_unnamed(void **state)
{
    (void)state;
    members_without_rotation();
    declare_private();
    ok("sam", "call_people", ONE ",'targets':['tia'],'why':'we need eyes'");
    assert_string_equal(title_of_next_page(), "Private incident");
}

static void a_quiet_incident_is_named_only_where_nobody_else_reads(void **state)
{
    (void)state;
    ok("ada", "create_provider", "'provider':{'name':'slack','channel':'CHANNEL_SLACK'}");
    contact("tia", "NTFY", "");
    contact("chris", "SLACK", "");
    ok("sam", "declare_restricted", "'request':{'title':'Leak'},'visibility':%d,'salt':" KEY,
       WF__INCIDENT_VISIBILITY__QUIET);
    ok("sam", "call_people", ONE ",'targets':['tia'],'why':'we need eyes'");
    assert_string_equal(title_of_next_page(), "[SEV3] Leak: we need eyes");
    ok("sam", "call_people", ONE ",'targets':['chris'],'why':'we need eyes'");
    assert_string_equal(title_of_next_page(), "we need eyes");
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
        PAGING_TEST(only_the_person_on_call_is_paged_if_they_accept),
        PAGING_TEST(the_team_sleeps_if_it_has_accepted_a_second_request),
        PAGING_TEST(an_acceptance_from_before_the_request_does_not_count),
        PAGING_TEST(everybody_is_paged_on_request),
        PAGING_TEST(a_team_without_a_rotation_is_paged_whole),
        PAGING_TEST(the_secondary_is_not_woken_with_the_primary),
        PAGING_TEST(the_primary_who_asks_gets_the_secondary),
        PAGING_TEST(the_rotation_of_the_teams_service_counts_but_not_another_teams),
        PAGING_TEST(somebody_on_call_without_a_contact_method_delays_nobody),
        PAGING_TEST(the_preview_names_the_same_people),
        PAGING_TEST(chat_says_who_is_paged),
        PAGING_TEST(five_silent_minutes_page_the_rest),
        PAGING_TEST(a_decline_pages_the_rest_at_once_and_the_asker_hears_of_them),
        PAGING_TEST(the_timeline_names_only_those_whom_the_asker_added),
        PAGING_TEST(later_is_no_acceptance),
        PAGING_TEST(failed_pages_page_the_rest_at_once),
        PAGING_TEST(the_rest_join_a_private_incident_only_when_they_are_paged),
        PAGING_TEST(an_acceptance_stands_down_whoever_was_paged),
        PAGING_TEST(a_message_that_is_cut_in_a_password_shows_none_of_it),
        PAGING_TEST(two_teams_need_one_member_each),
        PAGING_TEST(a_named_person_is_still_needed),
        PAGING_TEST(a_member_who_volunteers_accepts_for_the_team),
        PAGING_TEST(backing_out_pages_the_team_again),
        PAGING_TEST(a_reassigned_alert_goes_to_the_rest_when_its_policy_goes_on),
        PAGING_TEST(an_acknowledged_reassignment_wakes_nobody_else),
        PAGING_TEST(escalating_a_reassigned_alert_pages_the_rest),
        PAGING_TEST(a_request_names_its_incident),
        PAGING_TEST(a_private_incident_stays_unnamed),
        PAGING_TEST(a_quiet_incident_is_named_only_where_nobody_else_reads),
        cmocka_unit_test_setup_teardown(before_the_migration_every_member_is_paged,
                                        open_at_schema_8, rig_close),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
