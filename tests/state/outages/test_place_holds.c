// SPDX-License-Identifier: Apache-2.0
// An incident holds a place. chris commands INC-1.
#include "place_rig.h"
#include "thief.h"

#include "state/outages/cause_ids.h"
#include "state/outages/outage_counts.h"
#include "state/outbox/waiting.h"

#define HOLD(who, matchers)                                                                        \
    ask(who, "hold_place", "'incident_id':'INC-1','matchers':[" matchers "]")
#define state_is(wanted)                                                                           \
    assert_int_equal(outage_of("INC-1")->place_holds[0]->state, WF__PLACE_HOLD_STATE__##wanted)

static void declared(void)
{
    without_dependencies();
    steps(STEP("tia", 86400));
    ok("chris", "declare_incident", "'title':'eu is down'");
}

// ALT-1 of web has paged tia, and waits from second 60 on.
static void held(void)
{
    declared();
    raise_at("web", "web", EU);
    until(60);
    assert_int_equal(HOLD("chris", "'region=eu'"), WF_OK);
    until(60);
    forget_messages();
}

CASE(present_and_future_alerts_of_the_place_wait_and_others_page)
{
    held();
    is(1, SILENCED);
    assert_string_equal(alert(1)->hold->place_hold_id, "HOLD-1");
    assert_string_equal(alert(1)->symptom->description,
                        "Waiting for the outage of eu (Chris Stolt)");
    commanded_until("chris", 14400);
    is(raise_at("shop", "late", "Region=EU zone=b"), SILENCED);
    int other = raise_at("shop", "other", US);
    assert_int_equal(paged("ricardo", other), 14400);
    is(raise_at("shop", "nowhere", ""), TRIGGERED);
    is(raise_at("shop", "both", EU " " US), TRIGGERED);
    assert_int_equal(told("tia", ""), NEVER);
}

CASE(the_response_counts_and_warns)
{
    declared();
    ok("ada", "create_team", "'team':{'name':'t'}");
    change_service("web", "team", "'t'");
    raise_at("web", "a", EU);
    raise_at("web", "b", EU);
    raise_at("shop", "c", EU);
    ok("chris", "hold_place", "'incident_id':'INC-1','matchers':['region=eu'],'dry_run':true");
    const Wf__HoldPlaceResponse *r = response_of(&wf__hold_place_response__descriptor);
    assert_true(r->alerts == 3 && r->n_services == 2 && r->teams == 1);
    assert_true(r->may_hold_everything && !r->unknown_place);
    until(10);
    is(1, TRIGGERED);
    recover(raise_at("db", "d", US));
    HOLD("chris", "'region=eu'");
    r = response_of(&wf__hold_place_response__descriptor);
    assert_false(r->may_hold_everything || r->unknown_place);
    HOLD("chris", "'region=ue'");
    r = response_of(&wf__hold_place_response__descriptor);
    assert_true(r->unknown_place);
    HOLD("chris", "'Region = \\\"EU\\\"'");
    r = response_of(&wf__hold_place_response__descriptor);
    assert_string_equal(r->hold->id, "HOLD-1");
}

CASE(a_monitor_in_another_place_counts_as_seen)
{
    declared();
    ok("ada", "create_heartbeat",
       "'heartbeat':{'name':'h','service':'web','every':'86400s','labels':['region=us']}");
    HOLD("chris", "'region=eu'");
    const Wf__HoldPlaceResponse *r = response_of(&wf__hold_place_response__descriptor);
    assert_false(r->may_hold_everything);
}

CASE(further_matchers_narrow_it)
{
    declared();
    assert_int_equal(HOLD("chris", "'region=eu','env=prod','service!=db'"), WF_OK);
    is(raise_at("web", "a", EU " environment=live"), SILENCED);
    is(raise_at("web", "b", EU " env=staging"), TRIGGERED);
    is(raise_at("db", "c", EU " env=prod"), TRIGGERED);
}

CASE(only_the_commander_of_an_open_real_incident_holds_a_named_place)
{
    declared();
    assert_int_equal(HOLD("ricardo", "'region=eu'"), WF_PERMISSION_DENIED);
    refused(&rig.w, "NOT_COMMANDER", "Chris Stolt");
    assert_int_equal(HOLD("ada", "'region=eu'"), WF_PERMISSION_DENIED);
    assert_int_equal(HOLD("chris", ""), WF_INVALID_ARGUMENT);
    assert_int_equal(HOLD("chris", "'env=prod'"), WF_INVALID_ARGUMENT);
    assert_int_equal(HOLD("chris", "'region!=us'"), WF_INVALID_ARGUMENT);
    assert_int_equal(HOLD("chris", "'region=~.*'"), WF_INVALID_ARGUMENT);
    assert_int_equal(HOLD("chris", "'region='"), WF_INVALID_ARGUMENT);
    refused(&rig.w, "BAD_MATCHER", "region=eu-west-1");
    for (int i = 0; i <= 10; i++)
        assert_int_equal(
            ask("chris", "hold_place", "'incident_id':'INC-1','matchers':['dc=%d']", i),
            i < 10 ? WF_OK : WF_RESOURCE_EXHAUSTED);
    change(&rig.w, "chris", WF__INCIDENT_STATE__RESOLVED);
    assert_int_equal(HOLD("chris", "'region=eu'"), WF_FAILED_PRECONDITION);
}

CASE(tests_and_low_urgency_do_not_wait)
{
    held();
    raise_with("shop", "", "CRITICAL", ",'test':true,'labels':[{'name':'region','value':'eu'}]");
    is(2, TRIGGERED);
    raise_with("shop", "t", "INFO", ",'ticket':true,'labels':[{'name':'region','value':'eu'}]");
    is(3, TRIGGERED);
}

CASE(a_restricted_team_is_not_held_by_an_outsider)
{
    declared();
    ok("ada", "create_team", "'team':{'name':'t','members':['ricardo'],'restricted':true}");
    change_service("shop", "team", "'t'");
    raise_at("shop", "shop", EU);
    HOLD("chris", "'region=eu'");
    const Wf__HoldPlaceResponse *r = response_of(&wf__hold_place_response__descriptor);
    assert_string_equal(r->skipped[0]->reason, "is restricted by the team t");
    until(10);
    is(1, TRIGGERED);
}

CASE(an_acknowledgement_does_not_expire)
{
    declared();
    act("tia", "acknowledge", raise_at("web", "web", EU));
    HOLD("chris", "'region=eu'");
    forget_messages();
    commanded_until("chris", 7000);
    is(1, ACKNOWLEDGED);
    ok("sam", "release_place", "'incident_id':'INC-1'");
    until(7001);
    assert_int_equal(paged("tia", 1), 7000);
}

CASE(a_silent_commander_is_paged_once_and_then_the_alerts_page)
{
    held();
    HOLD("chris", "'dc=other'");
    raise_at("shop", "shop", "dc=other");
    assert_int_equal(predicted(1), 2460);
    assert_int_equal(simulated_in("web", "eu"), 2460);
    until(2500);
    assert_int_equal(paged("chris", 3), 1860);
    assert_int_equal(last_alert(), 3);
    assert_int_equal(alert(3)->kind, WF__ALERT_KIND__HOLD_ENDING);
    assert_int_equal(paged("tia", 1), 2460);
    state_is(UNATTENDED);
    is(raise_at("db", "new", EU), TRIGGERED);
    act_in_incident("chris");
    until(2501);
    state_is(ACTIVE);
    is(1, SILENCED);
    is(3, RESOLVED);
}

CASE(acknowledging_that_page_keeps_the_hold)
{
    held();
    until(2000);
    act("chris", "acknowledge", 2);
    until(3000);
    is(2, RESOLVED);
    assert_int_equal(predicted(1), 4400);
}

CASE(the_commander_is_not_paged_while_nothing_waits)
{
    declared();
    HOLD("chris", "'region=eu'");
    until(2000);
    assert_int_equal(last_alert(), 0);
    raise_at("web", "web", EU);
    until(2401);
    assert_in_range(paged("chris", 2), 2000, 2060);
    assert_int_equal(paged("tia", 1), 2400);
}

CASE(another_person_s_actions_do_not_count)
{
    held();
    commanded_until("ricardo", 2500);
    assert_int_equal(paged("tia", 1), 2460);
}

CASE(it_lasts_a_day_at_most)
{
    held();
    commanded_until("chris", 86500);
    assert_int_equal(paged("tia", 1), 86460);
    state_is(EXPIRED);
    assert_int_equal(wf_db_int(&rig.w.s->db, 0, "SELECT count(*) FROM causes WHERE phase <> 3", ""),
                     0);
}

CASE(a_service_s_own_limit_applies)
{
    held();
    change_service("shop", "inhibitFor", "'300s'");
    raise_at("shop", "shop", EU);
    until(400);
    assert_int_equal(paged("ricardo", 2), 360);
}

CASE(a_handoff_passes_it_on)
{
    held();
    until(1000);
    offer(&rig.w, "chris", WF__INCIDENT_ROLE__COMMANDER, "", "ricardo");
    until(1100);
    accept_role(&rig.w, "ricardo", WF__INCIDENT_ROLE__COMMANDER, "");
    commanded_until("ricardo", 6000);
    is(1, SILENCED);
    assert_string_equal(alert(1)->symptom->worked_on_by, "ricardo");
}

CASE(a_commander_who_cannot_command_holds_nothing)
{
    held();
    until(100);
    set_user(&rig.w, "ada", "chris", WF__ACTOR_KIND__USER, WF__ROLE__VIEWER);
    until(101);
    assert_int_equal(paged("tia", 1), 100);
}

CASE(a_merge_passes_it_to_the_other_incident)
{
    held();
    ok("ricardo", "declare_incident", "'title':'Everything'");
    ok("chris", "merge_incident", "'incident_id':'INC-1','into':'INC-2'");
    until(2000);
    assert_string_equal(outage_of("INC-2")->place_holds[0]->incident_id, "INC-2");
    assert_int_equal(paged("ricardo", 2), 1860);
    ok("tia", "release_place", "'incident_id':'INC-1'");
    until(2001);
    assert_int_equal(paged("tia", 1), 2000);
}

CASE(resolving_gives_ten_minutes_and_holds_nothing_new)
{
    held();
    until(100);
    change(&rig.w, "chris", WF__INCIDENT_STATE__RESOLVED);
    until(200);
    state_is(RESOLVED);
    assert_int_equal(predicted(1), 700);
    is(raise_at("shop", "new", EU), TRIGGERED);
    until(900);
    assert_int_equal(paged("tia", 1), 700);
    assert_int_equal(wf_db_int(&rig.w.s->db, -1, "SELECT count(*) FROM causes", ""), 0);
}

CASE(anybody_releases_one_place_or_all)
{
    held();
    HOLD("chris", "'region=us'");
    raise_at("shop", "shop", US);
    until(100);
    ok("sam", "release_place", "'incident_id':'INC-1','matchers':['region=us']");
    const Wf__ReleasePlaceResponse *r = response_of(&wf__release_place_response__descriptor);
    assert_true(r->n_holds == 1 && r->alerts == 1);
    until(200);
    assert_int_equal(paged("ricardo", 2), 100);
    is(1, SILENCED);
    assert_int_equal(ask("vic", "release_place", "'incident_id':'INC-1'"), WF_PERMISSION_DENIED);
    ok("sam", "release_place", "'incident_id':'INC-1'");
    until(300);
    assert_int_equal(paged("tia", 1), 200);
    HOLD("chris", "'region=eu'");
    until(301);
    assert_string_equal(alert(1)->hold->place_hold_id, "HOLD-3");
}

CASE(the_way_out_is_for_good)
{
    held();
    raise_at("shop", "shop", EU);
    raise_with("db", "db", "ERROR", ",'labels':[{'name':'region','value':'eu'}]");
    until(100);
    ok("tia", "release_alerts", "'behind':'HOLD-1','services':['web']");
    ok("tia", "release_alerts", "'behind':'INC-1','services':['shop']");
    raise_at("db", "db", EU);
    until(200);
    assert_true(paged("tia", 1) == 100 && paged("ricardo", 2) == 100 && paged("sam", 3) == 100);
    ok("chris", "release_place", "'incident_id':'INC-1'");
    HOLD("chris", "'region=eu'");
    const Wf__HoldPlaceResponse *r = response_of(&wf__hold_place_response__descriptor);
    assert_true(r->alerts == 0 && r->n_skipped == 3);
    until(300);
    is(1, TRIGGERED);
    assert_int_equal(ask("tia", "release_alerts", "'behind':'HOLD-9'"), WF_NOT_FOUND);
    assert_int_equal(ask("tia", "release_alerts", "'behind':'HOLD-2','undo':true"),
                     WF_INVALID_ARGUMENT);
}

CASE(a_new_alert_of_a_recovered_service_pages)
{
    held();
    raise_at("shop", "shop", EU);
    raise_at("web", "second", EU);
    recover(1);
    until(1000);
    recover(3);
    until(1599);
    is(raise_at("web", "early", EU), SILENCED);
    recover(4);
    act_in_incident("chris");
    until(2199);
    assert_int_equal(simulated_in("web", "eu"), 2199);
    assert_int_equal(paged("tia", raise_at("web", "relapse", EU)), 2199);
    is(raise_at("db", "late", EU), SILENCED);
}

CASE(after_most_services_have_recovered_every_new_alert_pages)
{
    held();
    with_notices();
    for (char name[] = "a"; *name < 'e'; ++*name) {
        add_service(name, "sam", "");
        int number = raise_at(name, name, EU);
        until(100 + 100 * (*name - 'a'));
        recover(number);
    }
    until(999);
    assert_false(outage_of("INC-1")->place_holds[0]->recovering);
    until(1000);
    assert_int_equal(told("chris", "eu has mostly recovered: 4 of 5 services"), 1000);
    is(raise_at("shop", "new", EU), TRIGGERED);
    is(raise_at("web", "new", EU), TRIGGERED);
    is(1, SILENCED);
    until(1500);
    assert_int_equal(nth_told("chris", "mostly recovered", 1), NEVER);
}

CASE(every_new_problem_is_reported_in_batches_beyond_the_limit_of_notices)
{
    declared();
    with_notices();
    raise_at("web", "web", EU);
    HOLD("chris", "'region=eu'");
    until(10);
    assert_int_equal(told("tia", "You can stand down. 1 alert from eu stopped paging"), 5);
    raise_at("shop", "queue", EU);
    raise_at("shop", "jobs", EU);
    until(185);
    assert_int_equal(told("chris", "New: queue fails (ALT-2, shop); jobs fails (ALT-3, shop)."),
                     185);
    assert_int_equal(told("ricardo", "2 alerts from eu are not paging you"), 185);
    assert_int_equal(nth_told("tia", "from eu", 1), NEVER);
    for (int i = 0; i < 19; i++) {
        act_in_incident("chris");
        raise_at("shop", (char[]){(char)('a' + i), 0}, EU);
        until(185 + 180 * (i + 1));
    }
    assert_int_equal(nth_told("chris", "INC-1 holds eu", 20), 185 + 180 * 19);
    assert_int_equal(nth_told("ricardo", "not paging you", 19), 185 + 180 * 19);
}

CASE(the_links_of_a_page_and_a_notice_hold_and_release)
{
    declared();
    with_notices();
    steps(STEP("chris", 86400));
    raise_at("web", "web", EU);
    unsigned page = got("0 chris NTFY ALT-1")->page;
    raise_at("shop", "shop", EU);
    unsigned other = got("0 ricardo NTFY ALT-2")->page;
#define FROM_LINK "'page':%u,'hold_place':{'incident_id':'INC-1','matchers':['region=eu']}"
    assert_int_equal(ask(NULL, "answer", FROM_LINK, other), WF_PERMISSION_DENIED);
    ok(NULL, "answer", FROM_LINK, page);
    until(10);
    is(2, SILENCED);
    const struct message *m;
    while ((m = next_message()) && !strstr(m->line, "ricardo"))
        continue;
    assert_non_null(m);
    ok(NULL, "answer", "'page':%u,'release':{'behind':'HOLD-1','services':['shop']}", m->page);
    until(20);
    is(2, TRIGGERED);
    ok(NULL, "answer", "'page':%u,'release_place':{'incident_id':'INC-1'}", other);
    until(30);
    is(1, TRIGGERED);
}

CASE(a_private_incident_holds_without_being_named)
{
    without_dependencies();
    with_notices();
    ok("chris", "declare_restricted", "'request':{'title':'Breach'},'visibility':%d,'salt':" KEY,
       WF__INCIDENT_VISIBILITY__PRIVATE);
    assert_int_equal(HOLD("chris", "'region=eu'"), WF_OK);
    raise_at("shop", "shop", EU);
    until(10);
    assert_string_equal(alert(1)->symptom->incident_id, "");
    assert_int_equal(told("ricardo", "not paging you"), 5);
    assert_int_equal(told("ricardo", "INC-1"), NEVER);
    ok("ricardo", "release_alerts", "'behind':'HOLD-1'");
    until(20);
    is(1, TRIGGERED);
}

CASE(revoking_its_credential_ends_it)
{
    without_dependencies();
    ok("tia", "declare_incident", "'title':'eu is down'");
    ok("tia", "create_token", "'secret_hash':" OTHER ",'request':{'name':'t'}");
    assert_int_equal(HOLD(THIEF, "'region=eu'"), WF_OK);
    raise_at("shop", "shop", EU);
    revoke_at(100);
    assert_int_equal(paged("ricardo", 1), 100);
    state_is(REVOKED);
}

CASE(only_the_same_matchers_of_a_current_hold_are_the_same_hold)
{
    held();
    HOLD("chris", "'region=eu'");
    assert_int_equal(outage_of("INC-1")->n_place_holds, 1);
    HOLD("chris", "'region=eu','env=prod'");
    assert_int_equal(outage_of("INC-1")->n_place_holds, 2);
    ok("chris", "release_place", "'incident_id':'INC-1'");
    HOLD("chris", "'region=eu','env=prod'");
    HOLD("chris", "'region=eu'");
    assert_int_equal(outage_of("INC-1")->n_place_holds, 4);
    assert_int_equal(recorded("Chris Stolt holds"), 4);
    assert_string_equal(outage_of("INC-1")->place_holds[0]->held_by, "chris");
    assert_string_equal(outage_of("INC-1")->place_holds[3]->released_by, "chris");
}

CASE(after_a_merge_it_ends_with_the_other_incident)
{
    held();
    ok("ricardo", "declare_incident", "'title':'Everything'");
    ok("chris", "merge_incident", "'incident_id':'INC-1','into':'INC-2'");
    until(100);
    ok("ricardo", "change_incident_state", "'incident_id':'INC-2','to':'INCIDENT_STATE_RESOLVED'");
    until(1000);
    assert_int_equal(paged("tia", 1), 700);
}

CASE(the_commander_s_page_lasts_while_any_of_its_holds_does)
{
    held();
    HOLD("chris", "'dc=other'");
    raise_at("shop", "shop", "dc=other");
    until(1900);
    ok("sam", "release_place", "'incident_id':'INC-1','matchers':['dc=other']");
    is(3, TRIGGERED);
    ok("sam", "release_place", "'incident_id':'INC-1'");
    is(3, RESOLVED);
}

CASE(nobody_is_stood_down_while_another_alert_pages_them)
{
    declared();
    with_notices();
    raise_at("web", "eu", EU);
    raise_at("shop", "eu", EU);
    until(100);
    raise_at("web", "us", US);
    until(200);
    HOLD("chris", "'region=eu'");
    until(300);
    assert_int_equal(told("ricardo", "stand down"), 205);
    assert_int_equal(told("tia", "stand down"), NEVER);
    assert_int_equal(told("tia", "is not paging you"), 205);
}

CASE(an_alert_that_waits_again_counts_once)
{
    held();
    until(2500);
    act_in_incident("chris");
    until(2600);
    const struct wf_symptom_sum sum = wf_symptom_sum(&rig.w.s->db, WF_PLACE_CAUSE + 1, NULL);
    assert_true(sum.waiting == 1 && sum.released == 0 && sum.elsewhere == 0);
}

CASE(its_end_is_shown_before_its_timer_has_run)
{
    held();
    until(1000);
    act_in_incident("chris");
    assert_int_equal(seconds_of(outage_of("INC-1")->place_holds[0]->pages_at), 3400);
    change(&rig.w, "chris", WF__INCIDENT_STATE__RESOLVED);
    assert_int_equal(seconds_of(outage_of("INC-1")->place_holds[0]->pages_at), 1600);
}

CASE(a_due_sitrep_does_not_hide_the_commander_s_page)
{
    held();
    until(1900);
    Wf__Alert sitrep = *alert(last_alert());
    struct wf_op op = {.s = rig.w.s};
    int64_t hold_rank = wf_waiting_rank(&op, &sitrep);
    sitrep.kind = WF__ALERT_KIND__SITREP_DUE;
    assert_true(hold_rank < wf_waiting_rank(&op, &sitrep));
}

CASE(the_place_of_an_ended_hold_can_be_redacted)
{
    declared();
    HOLD("chris", "'cluster=big-customer'");
    ok("chris", "release_place", "'incident_id':'INC-1'");
    ok("chris", "add_note", "'incident_id':'INC-1','text':'big-customer'");
    Wf__GetRedactableTextRequest q = WF__GET_REDACTABLE_TEXT_REQUEST__INIT;
    q.seq = rig.w.s->meta.last_seq;
    const Wf__GetRedactableTextResponse *r = query(&rig.w, &q.base);
    size_t i = 0;
    while (strcmp(r->fields[i]->text, "big-customer") != 0)
        assert_true(++i < r->n_fields);
    ok("ada", "redact_text",
       "'seq':%d,'everywhere':true,'selections':[{'path':'%s','checksum':%u,'length':12}]",
       (int)q.seq, r->fields[i]->path, r->fields[i]->checksum);
    until(100);
    const Wf__PlaceHold *hold = outage_of("INC-1")->place_holds[0];
    assert_true(!strstr(hold->place, "big-customer") && !strstr(hold->matchers[0], "big-customer"));
    assert_int_equal(recorded("big-customer"), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PLACE_TEST(present_and_future_alerts_of_the_place_wait_and_others_page),
        PLACE_TEST(the_response_counts_and_warns),
        PLACE_TEST(a_monitor_in_another_place_counts_as_seen),
        PLACE_TEST(further_matchers_narrow_it),
        PLACE_TEST(only_the_commander_of_an_open_real_incident_holds_a_named_place),
        PLACE_TEST(tests_and_low_urgency_do_not_wait),
        PLACE_TEST(a_restricted_team_is_not_held_by_an_outsider),
        PLACE_TEST(an_acknowledgement_does_not_expire),
        PLACE_TEST(a_silent_commander_is_paged_once_and_then_the_alerts_page),
        PLACE_TEST(acknowledging_that_page_keeps_the_hold),
        PLACE_TEST(the_commander_is_not_paged_while_nothing_waits),
        PLACE_TEST(another_person_s_actions_do_not_count),
        PLACE_TEST(it_lasts_a_day_at_most),
        PLACE_TEST(a_service_s_own_limit_applies),
        PLACE_TEST(a_handoff_passes_it_on),
        PLACE_TEST(a_commander_who_cannot_command_holds_nothing),
        PLACE_TEST(a_merge_passes_it_to_the_other_incident),
        PLACE_TEST(resolving_gives_ten_minutes_and_holds_nothing_new),
        PLACE_TEST(anybody_releases_one_place_or_all),
        PLACE_TEST(the_way_out_is_for_good),
        PLACE_TEST(a_new_alert_of_a_recovered_service_pages),
        PLACE_TEST(after_most_services_have_recovered_every_new_alert_pages),
        PLACE_TEST(every_new_problem_is_reported_in_batches_beyond_the_limit_of_notices),
        PLACE_TEST(the_links_of_a_page_and_a_notice_hold_and_release),
        PLACE_TEST(a_private_incident_holds_without_being_named),
        PLACE_TEST(revoking_its_credential_ends_it),
        PLACE_TEST(only_the_same_matchers_of_a_current_hold_are_the_same_hold),
        PLACE_TEST(after_a_merge_it_ends_with_the_other_incident),
        PLACE_TEST(the_commander_s_page_lasts_while_any_of_its_holds_does),
        PLACE_TEST(nobody_is_stood_down_while_another_alert_pages_them),
        PLACE_TEST(an_alert_that_waits_again_counts_once),
        PLACE_TEST(its_end_is_shown_before_its_timer_has_run),
        PLACE_TEST(a_due_sitrep_does_not_hide_the_commander_s_page),
        PLACE_TEST(the_place_of_an_ended_hold_can_be_redacted),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
