// SPDX-License-Identifier: Apache-2.0
// What is broken, recovered and unknown in an incident, and the place that its alerts share.
#include "query/outages/source_rig.h"

#include <stdio.h>

#include "query/wording/delivery_wording.h"
#include "state/paging.h"

// Returns "db web | shop | mail": the broken, recovered and unknown services.
static const char *groups(void)
{
    static char text[200];
    const Wf__OutageSummary *s = outage()->summary;
    const Wf__OutageGroup *all[] = {s->broken, s->recovered, s->unknown};
    size_t n = 0;

    for (size_t i = 0; i < 3; i++) {
        for (size_t k = 0; k < all[i]->n_services; k++)
            n += (size_t)snprintf(text + n, sizeof text - n, "%s ", all[i]->services[k]->service);
        n += (size_t)snprintf(text + n, sizeof text - n, "| ");
    }
    text[n - strlen(" | ")] = '\0';
    return text;
}
#define groups_are(text) assert_string_equal(groups(), text)

static const char *situation_of(const char *passage)
{
    const struct message *last = nullptr;
    const Wf__Delivery *d;

    for (const struct message *m; (m = next_message());)
        last = strstr(m->line, passage) ? m : last;
    assert_non_null(last);
    assert_int_equal(wf_state_delivery(rig.w.r, last->page, &d, nullptr), WF_OK);
    return wf_state_word_delivery(rig.w.r, d, (struct wf_time_zone){}, rig.w.now)->situation;
}

static bool timeline_has(const char *text)
{
    Wf__GetBriefRequest q = WF__GET_BRIEF_REQUEST__INIT;

    q.incident_id = "INC-1";
    const Wf__GetBriefResponse *b = query(&rig.w, &q.base);
    for (size_t i = 0; i < b->n_alert_timeline; i++)
        if (strstr(b->alert_timeline[i]->text, text))
            return true;
    return false;
}

// ALT-1 of db is attached, and ALT-2 of web and ALT-3 of shop wait for it.
static void database_fails(void)
{
    company();
    change_service("web", "dependsOn", "['db']");
    change_service("shop", "dependsOn", "['db']");
    prometheus_fires("db", "a", EU);
    declare_from(1);
    prometheus_fires("web", "b", EU);
    prometheus_fires("shop", "c", EU);
}

CASE(symptoms_move_from_broken_to_recovered)
{
    database_fails();
    send_item("mail", "TRIGGER", "unrelated", EU, "");
    groups_are("db shop web | |");
    const Wf__OutageGroup *broken = outage()->summary->broken;
    assert_string_equal(broken->description, "3 services (2 alerts wait)");
    assert_string_equal(broken->services[1]->behind[0], "ALT-1");
    assert_string_equal(broken->services[1]->alerts[0]->id, "ALT-3");
    assert_non_null(broken->services[1]->pages_at);
    until(100);
    source_resolves("web", "b");
    until(200);
    ok("ada", "release_alerts", "'behind':'ALT-1'");
    until(201);
    groups_are("db shop | web |");
    const Wf__OutageSummary *s = outage()->summary;
    assert_int_equal(s->broken->waiting, 0);
    assert_int_equal(seconds_of(s->recovered->services[0]->since), 100);
    assert_int_equal(s->n_history, 2);
    assert_int_equal(s->history[0]->broken, 3);
    assert_int_equal(s->history[1]->recovered, 1);
}

CASE(a_problem_that_comes_back_is_broken_again)
{
    company();
    prometheus_fires("db", "a", EU);
    declare_from(1);
    until(10);
    source_resolves("db", "a");
    groups_are("| db |");
    until(600);
    prometheus_fires("db", "another problem", EU);
    groups_are("| db |");
    prometheus_fires("db", "a", EU);
    groups_are("db | |");
}

CASE(an_expired_alert_is_unknown_until_it_fires_again)
{
    company();
    send_item("db", "TRIGGER", "a", EU, ",'from_prometheus':true,'lease_seconds':240");
    declare_from(1);
    until(600);
    groups_are("| | db");
    assert_string_equal(outage()->summary->unknown->description,
                        "1 alert has expired without a recovery");
    assert_true(timeline_has("ALT-1 expired"));
    prometheus_fires("db", "a", EU);
    until(700);
    source_resolves("db", "a");
    groups_are("| db |");
    assert_string_equal(outage()->summary->unknown->description, "");
}

CASE(a_dead_source_shows_without_a_hold)
{
    database_fails();
    prometheus_fires("mail", "earlier", EU);
    source_resolves("mail", "earlier");
    until(1);
    watchdog("'region=eu-west-1'");
    until(240);
    source_resolves("db", "a");
    until(601);
    groups_are("| | db mail shop web");
    assert_string_equal(
        outage()->summary->unknown->description,
        "Prometheus eu-west-1 has been silent for 10 min. 3 alerts are stale, and 1 "
        "service is unmonitored");
    assert_true(outage()->summary->unknown->services[1]->unmonitored);
    assert_true(timeline_has("ALT-1 was closed while Prometheus eu-west-1 was silent"));
    until(841);
    assert_non_null(strstr(situation_of("ricardo NTFY ALT-3"),
                           "which was closed 10 min ago. Its source is silent"));
    watchdog_pings();
    groups_are("shop web | db |");
    assert_true(timeline_has("ALT-1 was closed while"));
}

CASE(a_source_elsewhere_does_not_concern_the_incident)
{
    company();
    prometheus_fires("db", "earlier", EU);
    source_resolves("db", "earlier");
    until(1);
    watchdog("'region=eu-west-1'");
    prometheus_fires("db", "a", US);
    declare_from(2);
    until(500);
    groups_are("db | |");
    assert_int_equal(outage()->summary->n_sources, 0);
}

CASE(a_resolved_incident_keeps_the_groups_of_its_end)
{
    company();
    watchdog("'region=eu-west-1'");
    prometheus_fires("db", "a", EU);
    declare_from(1);
    until(600);
    ok("sam", "change_incident_state", "'incident_id':'INC-1','to':'INCIDENT_STATE_RESOLVED'");
    until(2000);
    watchdog_pings();
    source_resolves("db", "a");
    groups_are("| | db");
    assert_string_equal(outage()->summary->unknown->description,
                        "Prometheus eu-west-1 had been silent for 10 min. 1 alert was stale");
}

CASE(alerts_that_are_resolved_together_with_the_incident_have_recovered)
{
    company();
    prometheus_fires("db", "a", EU);
    declare_from(1);
    until(600);
    ok("sam", "change_incident_state", "'incident_id':'INC-1','to':'INCIDENT_STATE_RESOLVED'");
    until(602);
    act("sam", "resolve", 1);
    until(2000);
    groups_are("| db |");
}

CASE(a_merged_incident_brings_its_alerts)
{
    company();
    prometheus_fires("db", "a", EU);
    prometheus_fires("mail", "b", EU);
    declare_from(1);
    declare_from(2);
    source_resolves("mail", "b");
    ok("sam", "merge_incident", "'incident_id':'INC-2','into':'INC-1'");
    groups_are("db | mail |");
}

CASE(a_held_place_also_shows_what_pages_anyway)
{
    company();
    prometheus_fires("db", "a", EU);
    prometheus_fires("web", "b", EU);
    prometheus_fires("mail", "elsewhere", US);
    declare_from(1);
    groups_are("db | |");
    hold_place("'region=eu-west-1'");
    prometheus_fires("shop", "late", EU);
    groups_are("db shop web | |");
    assert_string_equal(outage()->summary->broken->services[1]->behind[0], "HOLD-1");
    source_resolves("web", "b");
    until(700);
    groups_are("db shop | web |");
    prometheus_fires("web", "after its recovery", EU);
    assert_null(alert(5)->symptom);
    groups_are("db shop web | |");
    until(800);
    source_resolves("web", "after its recovery");
    assert_int_equal(outage()->summary->recovered->alerts, 2);
}

CASE(a_held_place_shows_what_ended_before_the_hold)
{
    company();
    prometheus_fires("mail", "long before", EU);
    source_resolves("mail", "long before");
    until(2000);
    watchdog("'region=eu-west-1'");
    prometheus_fires("db", "a", EU);
    prometheus_fires("shop", "b", EU);
    send_item("web", "TRIGGER", "c", EU, "");
    until(2300);
    source_resolves("shop", "b");
    source_resolves("web", "c");
    until(2600);
    declare_from(2);
    ok("ada", "update_heartbeat",
       "'heartbeat':{'name':'prom','paused':true},'update_mask':'paused'");
    hold_place("'region=eu-west-1'");
    groups_are("| web | db mail shop");
    const Wf__OutageGroup *unknown = outage()->summary->unknown;
    assert_true(unknown->services[1]->unmonitored);
    assert_int_equal(unknown->services[2]->stale, 1);
}

CASE(the_symptoms_of_a_cause_count_what_has_not_recovered)
{
    database_fails();
    send_item("web", "TRIGGER", "leased", EU, ",'lease_seconds':60");
    source_resolves("web", "b");
    until(200);
    const Wf__ServiceSymptoms *web = outage()->outages[0]->services[1];
    assert_int_equal(web->resolved, 2);
    assert_int_equal(web->unknown, 1);
    assert_true(timeline_has("1 ended without a sign of recovery"));
}

CASE(the_history_is_thinned_and_ends_with_the_present)
{
    company();
    prometheus_fires("db", "a", EU);
    declare_from(1);
    for (int i = 1; i <= 150; i++) {
        until(20 * i - 10);
        source_resolves("db", "a");
        until(20 * i);
        prometheus_fires("db", "a", EU);
    }
    const Wf__OutageSummary *s = outage()->summary;
    assert_in_range(s->n_history, 100, 200);
    assert_int_equal(seconds_of(s->history[0]->at), 0);
    assert_int_equal(seconds_of(s->history[s->n_history - 1]->at), 3000);
    assert_int_equal(s->history[s->n_history - 1]->broken, 1);
}

// --- the shared place ---------------------------------------------------------------------------

CASE(pages_say_which_place_the_alerts_share)
{
    company();
    prometheus_fires("db", "a", EU);
    prometheus_fires("db", "b", EU);
    prometheus_fires("web", "c", EU);
    assert_string_equal(situation_of("tia NTFY ALT-3"), "");
    prometheus_fires("shop", "d", EU);
    assert_string_equal(situation_of("ricardo NTFY ALT-4"),
                        "2 other services began alerting in the last 15 minutes. All 4 recent "
                        "alerts come from eu-west-1.");
    prometheus_fires("mail", "e", US);
    assert_non_null(
        strstr(situation_of("chris NTFY ALT-5"),
               "4 of 5 recent alerts come from eu-west-1, but this one from us-east-1."));
    until(100);
    prometheus_fires("mail", "f", US);
    assert_null(strstr(situation_of("chris NTFY ALT-6"), "come from"));
}

CASE(a_place_is_offered_if_there_is_another_and_until_it_is_held)
{
    company();
    prometheus_fires("db", "a", EU);
    prometheus_fires("web", "b", EU);
    prometheus_fires("shop", "c", EU);
    declare_from(1);
    assert_null(outage()->shared_place);
    prometheus_fires("mail", "d", US);
    assert_null(outage()->shared_place);
    source_resolves("mail", "d");
    const Wf__SharedPlace *place = outage()->shared_place;
    assert_string_equal(place->matcher, "region=eu-west-1");
    assert_int_equal(place->alerts, 3);
    assert_int_equal(place->services, 3);
    hold_place("'region=eu-west-1'");
    assert_null(outage()->shared_place);
}

CASE(a_failed_zone_is_offered_instead_of_its_region)
{
    static const char zone[] = EU ",{'name':'zone','value':'eu-west-1a'}";

    company();
    prometheus_fires("mail", "earlier", US ",{'name':'zone','value':'us-east-1b'}");
    source_resolves("mail", "earlier");
    prometheus_fires("db", "a", zone);
    prometheus_fires("web", "b", zone);
    prometheus_fires("shop", "c", zone);
    declare_from(2);
    assert_string_equal(outage()->shared_place->matcher, "zone=eu-west-1a");
}

CASE(a_page_names_an_incident_for_as_long_as_it_holds_something)
{
    company();
    prometheus_fires("db", "a", EU);
    declare_from(1);
    until(1900);
    hold_place("'region=eu-west-1'");
    prometheus_fires("mail", "b", US);
    assert_string_equal(situation_of("chris NTFY ALT-"),
                        "Also open: INC-1, SEV1, Down. sam commands.");
    ok("sam", "release_place", "'incident_id':'INC-1'");
    until(1910);
    prometheus_fires("shop", "c", US);
    assert_string_equal(situation_of("ricardo NTFY ALT-"), "");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        SOURCE_TEST(symptoms_move_from_broken_to_recovered),
        SOURCE_TEST(a_problem_that_comes_back_is_broken_again),
        SOURCE_TEST(an_expired_alert_is_unknown_until_it_fires_again),
        SOURCE_TEST(a_dead_source_shows_without_a_hold),
        SOURCE_TEST(a_source_elsewhere_does_not_concern_the_incident),
        SOURCE_TEST(a_resolved_incident_keeps_the_groups_of_its_end),
        SOURCE_TEST(alerts_that_are_resolved_together_with_the_incident_have_recovered),
        SOURCE_TEST(a_merged_incident_brings_its_alerts),
        SOURCE_TEST(a_held_place_also_shows_what_pages_anyway),
        SOURCE_TEST(a_held_place_shows_what_ended_before_the_hold),
        SOURCE_TEST(the_symptoms_of_a_cause_count_what_has_not_recovered),
        SOURCE_TEST(the_history_is_thinned_and_ends_with_the_present),
        SOURCE_TEST(pages_say_which_place_the_alerts_share),
        SOURCE_TEST(a_place_is_offered_if_there_is_another_and_until_it_is_held),
        SOURCE_TEST(a_failed_zone_is_offered_instead_of_its_region),
        SOURCE_TEST(a_page_names_an_incident_for_as_long_as_it_holds_something),
    };

    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
