// SPDX-License-Identifier: Apache-2.0
// Causes and symptoms without a quorum (docs/spec/outages.md). shop, which pages ricardo, and api, which pages chris,
// depend on web. Only syd is left.
#include <string.h>

#include "gasp_rig.h"

#define TEST(name)    static void name(__attribute__((unused)) void **state)
#define is(n, wanted) assert_int_equal(alert(n)->state, WF__ALERT_STATE__##wanted)

// A server without a quorum pages so many seconds after the cluster would have.
enum { DELAY_MAX = 12 };

static void add_service(const char *name, const char *user, const char *depends_on)
{
    contact(user, "NTFY", AFTER(0));
    ok("ada", "create_policy", "'policy':{'name':'%s','steps':[{'users':['%s'],'wait':'86400s'}]}",
       name, user);
    ok("ada", "create_service", "'service':{'name':'%s','policy':'%s','depends_on':[%s]}", name,
       name, depends_on);
}

static void add_services(const char *depends_on)
{
    steps(STEP("sam", 86400));
    add_service("shop", "ricardo", depends_on);
    add_service("api", "chris", depends_on);
    heal();
}

static void raise_as(const char *service, const char *severity)
{
    ok("ada", "trigger_alert",
       "'service':'%s','signal':{'key':'%s','summary':'%s fails','severity':'ALERT_SEVERITY_%s'}",
       service, service, service, severity);
}

static void raise_in(const char *service)
{
    raise_as(service, "CRITICAL");
}

static void lose_quorum_at(int s)
{
    run(s);
    ticks = nodes[SYD].quorum = false;
    nodes[FRA].dead = nodes[IAD].dead = true;
    nodes[SYD].survivors = 1;
    run(s + 10);
}

// ALT-1 of web has paged sam, and ALT-2 of shop waits for it.
static void outage(void)
{
    add_services("'web'");
    raise_in("web");
    got("0 sam NTFY ALT-1");
    raise_in("shop");
    is(2, SILENCED);
}

static void nothing_until(int s)
{
    run(s);
    if (n_seen < n_sent)
        fail_msg("at %d: %s", sent[n_seen].at, sent[n_seen].text);
    got("nothing");
}

// Asserts that syd pages the user next, at about that time. Returns the alert's ID.
static const char *syd_pages(const char *user, int s)
{
    char topic[40];

    snprintf(topic, sizeof topic, "\"topic\":\"%s\"", user);
    run(s + DELAY_MAX);
    assert_true(n_seen < n_sent);
    assert_in_range(sent[n_seen].at, s, s + DELAY_MAX);
    return gasped(sent[n_seen].at, SYD, topic);
}

static void answer_at_syd(const char *who, const char *command, const char *id)
{
    AT(SYD);
    ok(who, command, "'alert_id':'%s'", id);
}

TEST(a_page_of_the_server_holds_a_new_symptom_for_ten_minutes)
{
    add_services("'web'");
    lose_quorum_at(10);
    AT(SYD);
    raise_in("web");
    syd_pages("sam", 20);
    AT(SYD);
    raise_in("shop");
    nothing_until(619);
    syd_pages("ricardo", sent[0].at + 600);
    heal();
    nothing_until(700);
    is(2, TRIGGERED);
}

TEST(the_merge_keeps_a_new_symptom_waiting_and_pages_it_in_time)
{
    add_services("'web'");
    lose_quorum_at(10);
    AT(SYD);
    raise_in("web");
    syd_pages("sam", 20);
    AT(SYD);
    raise_in("shop");
    nothing_until(200);
    heal();
    nothing_until(610);
    is(2, SILENCED);
    run(640);
    assert_non_null(strstr(next_message()->line, "ricardo NTFY ALT-2"));
}

TEST(a_worse_alert_is_no_symptom)
{
    add_services("'web'");
    raise_as("web", "WARNING");
    got("0 sam NTFY ALT-1");
    lose_quorum_at(10);
    AT(SYD);
    raise_in("shop");
    syd_pages("ricardo", 20);
}

TEST(an_unanswered_cause_releases_its_symptoms)
{
    outage();
    lose_quorum_at(500);
    nothing_until(599);
    syd_pages("ricardo", 600);
    heal();
    nothing_until(700);
    is(2, TRIGGERED);
}

TEST(an_answer_at_the_server_holds_also_through_the_merge)
{
    outage();
    lose_quorum_at(500);
    answer_at_syd("sam", "acknowledge_alert", "ALT-1");
    nothing_until(800);
    heal();
    nothing_until(1799);
    is(2, SILENCED);
    run(1801);
    got("1800 ricardo NTFY ALT-2");
}

TEST(an_expired_answer_pages_only_its_owner)
{
    outage();
    raise_in("api");
    run(60);
    act("sam", "acknowledge", 1);
    lose_quorum_at(1750);
    nothing_until(1859);
    syd_pages("sam", 1860);
    nothing_until(2000);
    heal();
    nothing_until(2400);
    is(2, SILENCED);
    is(3, SILENCED);
    run(2500);
    assert_non_null(next_message());
    assert_non_null(next_message());
}

TEST(the_merge_repeats_no_page_after_an_expired_answer)
{
    outage();
    ok("ada", "update_service", "'service':{'name':'web','ack_timeout':'120s'}");
    act("sam", "acknowledge", 1);
    lose_quorum_at(50);
    syd_pages("sam", 120);
    nothing_until(719);
    syd_pages("ricardo", sent[0].at + 600);
    run(800);
    heal();
    nothing_until(900);
    is(2, TRIGGERED);
}

TEST(the_merge_repeats_no_page_for_an_acknowledged_symptom)
{
    outage();
    ok("ada", "update_service", "'service':{'name':'shop','ack_timeout':'120s'}");
    act("ricardo", "acknowledge", 2);
    lose_quorum_at(500);
    syd_pages("ricardo", 600);
    run(650);
    heal();
    nothing_until(700);
    is(2, TRIGGERED);
}

TEST(a_symptom_s_acknowledgement_does_not_expire_at_the_server)
{
    add_services("'web'");
    ok("ada", "update_service", "'service':{'name':'shop','ack_timeout':'120s'}");
    raise_in("shop");
    got("0 ricardo NTFY ALT-1");
    raise_in("web");
    got("0 sam NTFY ALT-2");
    act("ricardo", "acknowledge", 1);
    act("sam", "acknowledge", 2);
    lose_quorum_at(50);
    nothing_until(300);
    heal();
    nothing_until(330);
    is(1, ACKNOWLEDGED);
}

// The cluster ends the silence before it learns of the recovery.
TEST(a_silenced_cause_has_no_grace_after_the_merge)
{
    add_services("'web'");
    raise_in("shop");
    got("0 ricardo NTFY ALT-1");
    raise_in("web");
    got("0 sam NTFY ALT-2");
    ok("ada", "create_silence", "'silence':{'name':'s','service':'web','ends_at':'%s'}",
       wf_rfc3339(rig.w.now + 100000, (char[WF_RFC3339_SIZE]){0}));
    lose_quorum_at(10);
    answer_at_syd("sam", "resolve_alert", "ALT-2");
    run(200);
    heal();
    nothing_until(230);
    is(1, TRIGGERED);
}

TEST(the_server_knows_that_the_outage_was_widespread)
{
    outage();
    raise_in("api");
    act("chris", "resolve", 3);
    run(500);
    ok("sam", "snooze_alert", "'alert_id':'ALT-1','duration':'86400s'");
    lose_quorum_at(1700);
    run(1900);
    AT(SYD);
    raise_in("shop");
    nothing_until(2299);
    syd_pages("ricardo", 2300);
}

TEST(a_recovery_at_the_server_has_its_grace)
{
    outage();
    act("sam", "acknowledge", 1);
    lose_quorum_at(700);
    answer_at_syd("sam", "resolve_alert", "ALT-1");
    nothing_until(1309);
    syd_pages("ricardo", 1310);
    heal();
    nothing_until(1400);
    is(2, TRIGGERED);
}

TEST(the_grace_goes_on_after_the_merge)
{
    outage();
    lose_quorum_at(500);
    answer_at_syd("sam", "acknowledge_alert", "ALT-1");
    nothing_until(700);
    answer_at_syd("sam", "resolve_alert", "ALT-1");
    nothing_until(900);
    heal();
    nothing_until(1299);
    run(1301);
    got("1300 ricardo NTFY ALT-2");
}

TEST(a_recovery_before_the_answer_expired_has_its_grace_after_the_merge)
{
    outage();
    ok("ada", "update_service", "'service':{'name':'web','ack_timeout':'300s'}");
    act("sam", "acknowledge", 1);
    lose_quorum_at(200);
    answer_at_syd("bot", "resolve_alert", "ALT-1");
    nothing_until(400);
    heal();
    nothing_until(809);
    run(811);
    got("810 ricardo NTFY ALT-2");
}

TEST(a_cause_that_opened_and_ended_without_a_quorum_has_its_grace)
{
    add_services("'web'");
    lose_quorum_at(10);
    AT(SYD);
    raise_in("web");
    const char *id = syd_pages("sam", 20);
    AT(SYD);
    raise_in("shop");
    run(40);
    answer_at_syd("sam", "acknowledge_alert", id);
    run(100);
    answer_at_syd("sam", "resolve_alert", id);
    nothing_until(200);
    heal();
    nothing_until(699);
    run(701);
    got("700 ricardo NTFY ALT-2");
}

TEST(escalating_at_the_server_releases_for_good)
{
    outage();
    act("sam", "acknowledge", 1);
    lose_quorum_at(100);
    answer_at_syd("sam", "escalate_alert", "ALT-2");
    syd_pages("ricardo", 110);
    heal();
    nothing_until(300);
    is(2, TRIGGERED);
    assert_true(alert(2)->symptom->released);
}

TEST(a_late_cause_stops_symptoms_only_after_the_merge)
{
    add_services("'web'");
    ok("ada", "update_policy",
       "'policy':{'name':'shop','steps':[" STEP("ricardo", 200) "," STEP("chris", 200) "," STEP(
           "tia", 200) "]}");
    raise_in("shop");
    got("0 ricardo NTFY ALT-1");
    raise_in("web");
    got("0 sam NTFY ALT-2");
    lose_quorum_at(100);
    answer_at_syd("sam", "acknowledge_alert", "ALT-2");
    syd_pages("chris", 200);
    run(250);
    heal();
    nothing_until(600);
    is(1, SILENCED);
}

TEST(naming_needs_a_quorum_and_earlier_namings_hold)
{
    add_services("");
    raise_in("web");
    got("0 sam NTFY ALT-1");
    raise_in("shop");
    got("0 ricardo NTFY ALT-2");
    act("sam", "acknowledge", 1);
    ok("sam", "hold_alerts", "'behind':'ALT-1'");
    lose_quorum_at(100);
    AT(SYD);
    assert_int_not_equal(ask("sam", "hold_alerts", "'behind':'ALT-1'"), WF_OK);
    AT(SYD);
    ok("ada", "trigger_alert", "'service':'shop','signal':{'key':'more','summary':'more'}");
    nothing_until(200);
    heal();
    nothing_until(300);
    is(2, SILENCED);
    is(3, SILENCED);
}

// --- places -------------------------------------------------------------------------------------

static void raise_at(const char *service, const char *key, const char *region)
{
    ok("ada", "trigger_alert",
       "'service':'%s','signal':{'key':'%s','summary':'%s fails','labels':[{'name':'region',"
       "'value':'%s'}]}",
       service, key, key, region);
}

// sam commands INC-1, which holds eu. ALT-1 of shop waits.
static void held_place(void)
{
    add_services("");
    ok("sam", "declare_incident", "'title':'eu is down'");
    ok("sam", "hold_place", "'incident_id':'INC-1','matchers':['region=eu']");
    raise_at("shop", "shop", "eu");
    is(1, SILENCED);
    lose_quorum_at(100);
}

static void nobody_is_paged_again(int s)
{
    heal();
    nothing_until(s);
}

TEST(a_hold_goes_on_and_no_new_one_is_made)
{
    held_place();
    AT(SYD);
    assert_int_not_equal(ask("sam", "hold_place", "'incident_id':'INC-1','matchers':['region=us']"),
                         WF_OK);
    AT(SYD);
    raise_at("api", "late", "eu");
    nothing_until(200);
    AT(SYD);
    raise_at("api", "other", "us");
    syd_pages("chris", 200);
    nobody_is_paged_again(400);
    is(2, SILENCED);
    is(3, TRIGGERED);
}

TEST(the_server_pages_a_silent_commander_and_then_the_team)
{
    held_place();
    nothing_until(1799);
    run(1800 + DELAY_MAX);
    assert_int_equal(n_sent - n_seen, 1);
    assert_non_null(strstr(sent[n_seen].text, "\"topic\":\"sam\""));
    assert_non_null(strstr(sent[n_seen++].text, "Are you still working on INC-1?"));
    nothing_until(2399);
    syd_pages("ricardo", 2400);
    nobody_is_paged_again(2600);
    is(1, TRIGGERED);
}

TEST(the_commander_s_notes_at_the_server_keep_the_hold)
{
    held_place();
    for (int s = 1200; s <= 3600; s += 1200) {
        nothing_until(s);
        AT(SYD);
        ok("sam", "add_note", "'incident_id':'INC-1','text':'Failing over','without_quorum':true");
    }
    nothing_until(3700);
    heal();
    run(3900);
    for (const struct message *m; (m = next_message());)
        assert_null(strstr(m->line, "ricardo"));
    is(1, SILENCED);
}

TEST(releasing_the_place_at_the_server_pages_once)
{
    held_place();
    AT(SYD);
    ok("chris", "release_place", "'incident_id':'INC-1'");
    syd_pages("ricardo", 110);
    nobody_is_paged_again(400);
    is(1, TRIGGERED);
    assert_int_equal(recorded("The hold of eu has changed"), 1);
}

TEST(a_team_s_release_at_the_server_lasts_through_the_merge)
{
    held_place();
    AT(SYD);
    raise_at("api", "late", "eu");
    nothing_until(200);
    AT(SYD);
    ok("chris", "release_alerts", "'behind':'HOLD-1','services':['api']");
    syd_pages("chris", 200);
    nobody_is_paged_again(400);
    is(1, SILENCED);
    is(2, TRIGGERED);
}

TEST(without_a_quorum_no_planner_is_asked)
{
    char end[WF_RFC3339_SIZE];

    add_services("'web'");
    ok("ada", "create_maintenance",
       "'maintenance':{'name':'m','manager':'chris','services':['web'],'ends_at':'%s'}",
       wf_rfc3339(rig.began + 3600000, end));
    raise_in("web");
    lose_quorum_at(100);
    AT(SYD);
    raise_in("shop");
    syd_pages("ricardo", 110);
    nothing_until(200);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        CASE(a_page_of_the_server_holds_a_new_symptom_for_ten_minutes),
        CASE(the_merge_keeps_a_new_symptom_waiting_and_pages_it_in_time),
        CASE(a_worse_alert_is_no_symptom),
        CASE(an_unanswered_cause_releases_its_symptoms),
        CASE(an_answer_at_the_server_holds_also_through_the_merge),
        CASE(an_expired_answer_pages_only_its_owner),
        CASE(the_merge_repeats_no_page_after_an_expired_answer),
        CASE(the_merge_repeats_no_page_for_an_acknowledged_symptom),
        CASE(a_symptom_s_acknowledgement_does_not_expire_at_the_server),
        CASE(a_silenced_cause_has_no_grace_after_the_merge),
        CASE(the_server_knows_that_the_outage_was_widespread),
        CASE(a_recovery_at_the_server_has_its_grace),
        CASE(the_grace_goes_on_after_the_merge),
        CASE(a_recovery_before_the_answer_expired_has_its_grace_after_the_merge),
        CASE(a_cause_that_opened_and_ended_without_a_quorum_has_its_grace),
        CASE(escalating_at_the_server_releases_for_good),
        CASE(a_late_cause_stops_symptoms_only_after_the_merge),
        CASE(naming_needs_a_quorum_and_earlier_namings_hold),
        CASE(a_hold_goes_on_and_no_new_one_is_made),
        CASE(the_server_pages_a_silent_commander_and_then_the_team),
        CASE(the_commander_s_notes_at_the_server_keep_the_hold),
        CASE(releasing_the_place_at_the_server_pages_once),
        CASE(a_team_s_release_at_the_server_lasts_through_the_merge),
        CASE(without_a_quorum_no_planner_is_asked),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
