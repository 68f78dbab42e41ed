// SPDX-License-Identifier: Apache-2.0
// What an urgent page says about the rest of an outage.
#include "state/outages/outage_rig.h"

#include <string.h>

#include "state/paging.h"
#include "query/wording/delivery_wording.h"

#define CASE(name) static void name(void **state __attribute__((unused)))

// Returns the newest message, which must be that one, as its sender words it now.
static const Wf__Delivery *newest(const char *passage)
{
    const struct message *last = NULL;
    const Wf__Delivery *d;

    for (const struct message *m; (m = next_message());)
        last = strstr(m->line, passage) ? m : last;
    assert_non_null(last);
    assert_int_equal(wf_state_delivery(rig.w.r, last->page, &d, NULL), WF_OK);
    return wf_state_word_delivery(rig.w.r, d, (struct wf_time_zone){0}, rig.w.now);
}

#define says(passage, line) assert_string_equal(newest(passage)->situation, line)

static void declare_for(int number)
{
    ok("sam", "declare_incident",
       "'alert_id':'ALT-%d','title':'db is down','severity':'SEVERITY_SEV1'", number);
}

CASE(a_symptom_that_outlasts_its_cause_says_so_and_names_the_incident)
{
    answered_outage();
    declare_for(1);
    until(1200);
    recover(1);
    recover(3);
    until(1801);
    const Wf__Delivery *d = newest("tia NTFY ALT-2");
    assert_string_equal(d->situation,
                        "Held for 30 min behind ALT-1 (db), which recovered 10 min ago. This alert "
                        "has not. Also open: INC-1, SEV1, db is down. sam commands.");
    assert_string_equal(d->situation_id, "INC-1");
}

CASE(a_symptom_says_that_nobody_works_on_its_cause)
{
    unanswered_outage();
    until(601);
    const Wf__Delivery *d = newest("tia NTFY ALT-2");
    assert_string_equal(d->situation,
                        "Held for 10 min behind ALT-1 (db). Nobody is working on ALT-1.");
    assert_string_equal(d->situation_id, "ALT-1");
}

CASE(a_symptom_says_that_it_has_reached_its_limit)
{
    with_dependencies();
    change_service("web", "inhibitFor", "'300s'");
    raise_in("db");
    raise_in("web");
    act("sam", "acknowledge", 1);
    until(301);
    says("tia NTFY ALT-2", "Held for 5 min behind ALT-1 (db), which is still open. This alert may "
                           "have another cause, so it waits no longer.");
}

CASE(a_symptom_says_that_somebody_asked_or_that_it_got_worse)
{
    with_dependencies();
    raise_in("db");
    act("sam", "acknowledge", 1);
    raise_in("web");
    raise_with("shop", "shop", "ERROR", "");
    until(120);
    ok("ada", "release_alerts", "'behind':'ALT-1','services':['web']");
    until(121);
    says("tia NTFY ALT-2", "Held for 2 min behind ALT-1 (db), until somebody asked for this page.");
    raise_in("shop");
    until(122);
    says("ricardo NTFY ALT-3", "Held for 2 min behind ALT-1 (db). This alert then got worse.");
}

CASE(a_page_names_the_worst_incident_of_the_last_half_hour)
{
    without_dependencies();
    raise_in("db");
    declare_for(1);
    assert_int_equal(declare(&rig.w, "ricardo", "A minor thing"), WF_OK);
    until(120);
    raise_in("web");
    says("tia NTFY ALT-2", "Also open: INC-1, SEV1, db is down. sam commands.");
    until(1900);
    raise_in("shop");
    says("ricardo NTFY ALT-", "");
}

CASE(a_dependency_s_incident_is_named_at_any_age_and_severity)
{
    with_dependencies();
    raise_in("db");
    ok("sam", "declare_incident", "'alert_id':'ALT-1','title':'Slow','severity':'SEVERITY_SEV3'");
    until(1900);
    ok("ricardo", "declare_incident", "'title':'Other','severity':'SEVERITY_SEV1'");
    raise_in("web");
    says("tia NTFY ALT-", "Also open: INC-1, SEV3, Slow. sam commands.");
}

CASE(a_private_incident_shows_no_title_and_no_channel_names_it)
{
    without_dependencies();
    ok("ada", "create_provider",
       "'provider':{'name':'slack','channel':'CHANNEL_SLACK','chat_channel':'#all'}");
    ok("sam", "declare_restricted",
       "'salt':" KEY ",'request':{'title':'A breach','severity':'SEVERITY_SEV1'},"
       "'visibility':'INCIDENT_VISIBILITY_PRIVATE'");
    raise_in("web");
    says("tia NTFY ALT-", "Also open: INC-1, SEV1. sam commands.");
    until(5);
    says("#all card ALT-", "");
}

// An incoming webhook would post this page to its own channel.
CASE(slack_is_told_of_no_quiet_incident)
{
    ok("ada", "create_provider", "'provider':{'name':'slack','channel':'CHANNEL_SLACK'}");
    int number = (int)wf_state_last_seq(rig.w.s) + 1;
    ok("tia", "create_contact",
       "'code':123456,'request':{'contact':{'channel':'CHANNEL_SLACK','address':'U0TIA'}}");
    ok("tia", "verify_contact", "'contact_id':'con-%d','code':'123456'", number);
    steps(STEP("tia", 86400));
    ok("sam", "declare_restricted",
       "'salt':" KEY ",'request':{'title':'A breach'},'visibility':'INCIDENT_VISIBILITY_QUIET'");
    raise_in("web");
    says("tia SLACK ALT-", "");
}

CASE(a_page_counts_the_other_services_that_began_alerting)
{
    without_dependencies();
    add_service("mail", "chris", "");
    add_service("new", "chris", ",'shadow':true");
    raise_in("new");
    ok("ada", "trigger_alert", "'service':'mail','signal':{'summary':'A test','test':true}");
    raise_in("db");
    raise_in("shop");
    says("ricardo NTFY ALT-4", "");
    raise_in("web");
    says("tia NTFY ALT-5", "2 other services began alerting in the last 15 minutes.");
    act("tia", "acknowledge", 5);
    until(901);
    raise_with("web", "later", "CRITICAL", "");
    says("tia NTFY ALT-6", "");
}

CASE(the_cause_s_page_says_who_waits)
{
    with_dependencies();
    add_service("mail", "chris", ",'depends_on':['db']");
    add_service("pay", "chris", ",'depends_on':['db']");
    raise_in("db");
    const uint64_t page = got("0 sam NTFY ALT-1")->page;
    raise_in("web");
    raise_with("web", "b", "CRITICAL", "");
    raise_in("shop");
    raise_in("mail");
    raise_in("pay");
    const Wf__Delivery *d;
    assert_int_equal(wf_state_delivery(rig.w.r, page, &d, NULL), WF_OK);
    d = wf_state_word_delivery(rig.w.r, d, (struct wf_time_zone){0}, rig.w.now);
    assert_string_equal(d->waiting, "5 alerts in web, mail and 2 more services");
    assert_string_equal(d->situation, "");
}

CASE(a_cause_s_summary_that_is_cut_in_a_password_shows_none_of_it)
{
    ok("sam", "update_contact", "'contact':{'id':'con-%d'},'update_mask':'noUpdates'",
       contact("sam", "NTFY", ""));
    contact("tia", "NTFY", "");
    steps(STEP("tia", 86400));
    add_service("db", "sam", "");
    change_service("web", "dependsOn", "['db']");
    rig.shows_symptom_news = true;
    ok("ada", "trigger_alert",
       "'service':'db','signal':{'summary':'%095d postgres://app:quince-pear-42@db.example.org'}",
       0);
    act("sam", "acknowledge", 1);
    raise_with("web", "web", "ERROR", "");
    until(10);
    const char *text = newest("sam NTFY")->page->text;
    assert_non_null(strstr(text, "postgres://[hidden]"));
    assert_null(strstr(text, "qui"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_symptom_that_outlasts_its_cause_says_so_and_names_the_incident),
        PAGING_TEST(a_symptom_says_that_nobody_works_on_its_cause),
        PAGING_TEST(a_symptom_says_that_it_has_reached_its_limit),
        PAGING_TEST(a_symptom_says_that_somebody_asked_or_that_it_got_worse),
        PAGING_TEST(a_page_names_the_worst_incident_of_the_last_half_hour),
        PAGING_TEST(a_dependency_s_incident_is_named_at_any_age_and_severity),
        PAGING_TEST(a_private_incident_shows_no_title_and_no_channel_names_it),
        PAGING_TEST(slack_is_told_of_no_quiet_incident),
        PAGING_TEST(a_page_counts_the_other_services_that_began_alerting),
        PAGING_TEST(the_cause_s_page_says_who_waits),
        PAGING_TEST(a_cause_s_summary_that_is_cut_in_a_password_shows_none_of_it),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
