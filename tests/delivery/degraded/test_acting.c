// SPDX-License-Identifier: Apache-2.0
// Roles, state and severity without a quorum. chaos/scenarios/commanding.py has real receivers.
#include <stdio.h>
#include <string.h>

#include "domain/wording/alerts.h"
#include "gasp_rig.h"
#include "state/core/events/events.h"
#include "state/core/queries/reader.h"
#include "state/incident/incident.h"
#include "state/incident/roles.h"
#include "state/incident/sitrep.h"
#include "state/alerts/alerts.h"

#define IC       "'incident_id':'INC-1','role':1"
#define COMMS    "'incident_id':'INC-1','role':3"
#define TAKE     IC ",'reason':'no answer'"
#define SEVERITY "'incident':{'id':'INC-1','severity':%d}"
#define STATE    "'incident_id':'INC-1','to':%d"
#define SITREP   "'incident_id':'INC-1','what_is_broken':'b','impact':'i','being_done':'d','who':'w'"
#define NOTE     "'incident_id':'INC-1','text':'Rolling back'"
#define DB       (&rig.w.s->db)
#define ARENA    (&rig.w.s->arena)

enum { CONFIRMED = 2, MAJOR, RESOLVED };

static char by_cluster[8192]; // what the cluster has sent since the outage began

// Returns the code of the copy's result.
static int judge(struct wf_bytes command)
{
    struct wf_bytes packed;
    int code = wf_gasp_take(asked->g, command, &packed, NULL);
    Wf__Result *r = code == WF_OK ? wf__result__unpack(NULL, packed.len, packed.data) : NULL;

    code = r ? (int)r->code : code;
    wf__result__free_unpacked(r, NULL);
    return code;
}

#define ask_at(node, ...) (asked = &nodes[node], rig.elsewhere = judge, ask(__VA_ARGS__))
#define post(...)         assert_int_equal(ask_at(SYD, __VA_ARGS__), WF_OK)

static void collect(void)
{
    for (const struct message *m; (m = next_message());) {
        size_t n = strlen(by_cluster);
        snprintf(by_cluster + n, sizeof by_cluster - n, "%s\n", m->line);
    }
}

static int occurrences(const char *text)
{
    int n = 0;

    for (const char *p = by_cluster; (p = strstr(p, text)); p++)
        n++;
    return n;
}

static int sent_alone(const char *text)
{
    int n = 0;

    for (n_seen = 0; n_seen < n_sent; n_seen++)
        n += strstr(sent[n_seen].text, text) != NULL;
    return n;
}

static void declare_outage(void)
{
    rig.sends_outbound = true;
    contact("chris", "NTFY", AFTER(0));
    contact("ricardo", "NTFY", AFTER(0));
    ok("ada", "create_webhook",
       "'webhook':{'name':'w','url':'https://w.example','events':['incident.*'],'min_severity':1}");
    ok("ricardo", "declare_incident", "'title':'Outage','severity':3");
}

static void isolate(void)
{
    until(1);
    collect();
    *by_cluster = '\0';
    for (int i = 0; i < NODES; i++) {
        nodes[i].cut = true;
        nodes[i].survivors = 1;
    }
    run(10);
}

static void declare_and_isolate(void)
{
    declare_outage();
    isolate();
}

static void merge(void)
{
    heal();
    run((int)((rig.w.now - rig.began) / 1000) + 15);
    collect();
    n_seen = n_sent;
}

static const Wf__Incident *merged(void)
{
    return wf_incident_read(DB, ARENA, 1, false);
}

static bool is_acting_on(int node, const char *user)
{
    struct wf_state_reader *copy = wf_gasp_borrow(nodes[node].g);
    const Wf__Incident *inc = wf_incident_read(copy->db, &copy->arena, 1, false);
    bool acting = inc->roles[0]->acting && strcmp(inc->commander, user) == 0;

    wf_gasp_give_back(nodes[node].g);
    return acting;
}

static int64_t open_calls(void)
{
    return wf_db_int(DB, 0, "SELECT count(*) FROM open_alerts", "");
}

static const Wf__Alert *newest_alert(void)
{
    return alert((int)wf_db_int(DB, 0, "SELECT max(id) FROM alerts", ""));
}

static void hand_over_to_ada(void)
{
    ok("ricardo", "offer_role", IC ",'to':'ada'");
    ok("ada", "accept_role", IC);
}

static void a_takeover_applies_at_once_and_is_merged_once(void **state)
{
    (void)state;
    declare_and_isolate();
    assert_int_equal(ask_at(SYD, "chris", "post_sitrep", SITREP), WF_PERMISSION_DENIED);
    post("chris", "claim_role", TAKE);
    assert_true(is_acting_on(SYD, "chris"));
    post("chris", "change_incident_state", STATE, MAJOR);
    post("chris", "update_incident", SEVERITY, 1);
    post("chris", "post_sitrep", SITREP);
    run(15);
    assert_int_equal(sent_alone("Chris Stolt is acting commander of INC-1"), 1);
    assert_int_equal(sent_alone("incident.updated"), 1);
    end(SYD);
    start(SYD);
    run(25);
    assert_true(is_acting_on(SYD, "chris"));
    merge();
    assert_string_equal(merged()->commander, "chris");
    assert_false(merged()->roles[0]->acting);
    assert_int_equal(merged()->command_epoch, 2);
    assert_int_equal(merged()->state, MAJOR);
    assert_int_equal(merged()->severity, 1);
    assert_false(wf_sitrep_read(DB, ARENA, 1, 1)->no_quorum->superseded);
    assert_string_equal(by_cluster, "");
}

static void an_offer_pages_and_counts_after_it_has_expired(void **state)
{
    (void)state;
    declare_and_isolate();
    post("ricardo", "offer_role", COMMS ",'to':'sam','expires_in':'20s'");
    run(15);
    assert_int_equal(sent_alone("to take the"), 1);
    assert_int_equal(ask_at(SYD, "tia", "accept_role", COMMS), WF_FAILED_PRECONDITION);
    post("sam", "accept_role", COMMS);
    run(35);
    merge();
    assert_string_equal(wf_role_find(merged(), 3, "")->holder, "sam");
    assert_int_equal(open_calls(), 0);
    assert_int_equal(occurrences("sam NTFY ALT"), 0);
}

static void an_offer_can_be_declined_or_withdrawn(void **state)
{
    (void)state;
    declare_and_isolate();
    post("ricardo", "offer_role", COMMS ",'to':'sam'");
    post("sam", "decline_role", COMMS);
    post("ricardo", "offer_role", COMMS ",'to':'tia'");
    post("ricardo", "withdraw_offer", COMMS);
    post("ricardo", "offer_role", IC ",'to':'chris'");
    run(15);
    merge();
    assert_null(wf_role_find(merged(), 3, ""));
    assert_string_equal(merged()->roles[0]->offer->to, "chris");
    assert_int_equal(open_calls(), 1);
    assert_int_equal(occurrences("chris NTFY ALT"), 0);
}

static void only_raising_is_accepted(void **state)
{
    (void)state;
    declare_and_isolate();
    assert_int_equal(ask_at(SYD, "ricardo", "change_incident_state", STATE, RESOLVED),
                     WF_UNAVAILABLE);
    assert_int_equal(ask_at(SYD, "ricardo", "update_incident", SEVERITY, 4), WF_UNAVAILABLE);
    assert_int_equal(ask_at(SYD, "ricardo", "update_incident",
                            "'incident':{'id':'INC-1','severity':1,'title':'Other'}"),
                     WF_UNAVAILABLE);
    assert_int_equal(ask_at(SYD, "sam", "update_incident", SEVERITY, 1), WF_PERMISSION_DENIED);
    assert_int_equal(ask_at(SYD, "vic", "claim_role", TAKE), WF_PERMISSION_DENIED);
    assert_int_equal(ask_at(SYD, "chris", "claim_role", TAKE ",'role_epoch':7"), WF_ABORTED);
    assert_false(wf_gasp_holds(nodes[SYD].g));
    post("ricardo", "change_incident_state", STATE, MAJOR);
    assert_int_equal(ask_at(SYD, "ricardo", "change_incident_state", STATE, CONFIRMED),
                     WF_UNAVAILABLE);
    merge();
    assert_int_equal(merged()->state, MAJOR);
}

static void a_handoff_elsewhere_supersedes_and_pages_both_once(void **state)
{
    (void)state;
    contact("ada", "NTFY", AFTER(0));
    declare_and_isolate();
    hand_over_to_ada();
    post("chris", "claim_role", TAKE);
    post("chris", "change_incident_state", STATE, CONFIRMED);
    post("chris", "offer_role", COMMS ",'to':'sam'");
    post("chris", "update_incident", SEVERITY, 1);
    run(15);
    merge();
    assert_string_equal(merged()->commander, "ada");
    assert_int_equal(merged()->command_epoch, 2);
    assert_int_equal(merged()->state, WF__INCIDENT_STATE__INVESTIGATING);
    assert_int_equal(merged()->n_roles, 1);
    assert_int_equal(merged()->severity, 1); // the higher severity wins
    assert_int_equal(wf_db_int(DB, 0, "SELECT count(*) FROM events WHERE kind = ?", "i",
                               (int64_t)WF__EVENT__WHAT_ROLE),
                     3);
    assert_int_equal(open_calls(), 1);
    assert_int_equal(occurrences("ada NTFY ALT"), 1);
    assert_int_equal(occurrences("chris NTFY ALT"), 1);
}

static void of_two_takeovers_the_first_to_be_merged_wins(void **state)
{
    (void)state;
    contact("ada", "NTFY", AFTER(0));
    declare_and_isolate();
    post("chris", "claim_role", TAKE);
    assert_int_equal(ask_at(FRA, "ada", "claim_role", TAKE), WF_OK);
    run(15);
    merge();
    assert_string_equal(merged()->commander, "ada");
    assert_int_equal(merged()->command_epoch, 2);
    assert_int_equal(occurrences("ada NTFY ALT"), 1);
    assert_int_equal(occurrences("chris NTFY ALT"), 1);
}

static void the_same_result_on_both_sides_pages_nobody(void **state)
{
    (void)state;
    declare_and_isolate();
    ok("ricardo", "offer_role", IC ",'to':'chris'");
    ok("chris", "accept_role", IC);
    post("chris", "claim_role", TAKE);
    post("chris", "change_incident_state", STATE, CONFIRMED);
    run(15);
    merge();
    assert_int_equal(merged()->command_epoch, 2);
    assert_int_equal(merged()->state, CONFIRMED);
    assert_int_equal(open_calls(), 0);
    assert_int_equal(occurrences("NTFY ALT"), 0);
}

static void a_higher_severity_elsewhere_is_sent_again(void **state)
{
    (void)state;
    declare_and_isolate();
    ok("ricardo", "update_incident", SEVERITY, 1);
    post("ricardo", "update_incident", SEVERITY, 2);
    merge();
    assert_int_equal(merged()->severity, 1);
    assert_int_equal(occurrences("incident.updated"), 2);
    assert_int_equal(open_calls(), 0);
}

static void a_duplicates_higher_severity_goes_to_the_kept_incident(void **state)
{
    (void)state;
    declare_and_isolate();
    ok("ricardo", "declare_incident", "'title':'Kept','severity':3");
    ok("ricardo", "merge_incident", "'incident_id':'INC-1','into':'INC-2'");
    post("ricardo", "update_incident", SEVERITY, 1);
    run(15);
    merge();
    assert_int_equal(wf_incident_read(DB, ARENA, 2, false)->severity, 1);
    assert_true(occurrences("incident.updated") > 0);
}

static void a_resolution_elsewhere_supersedes_and_wakes_nobody(void **state)
{
    (void)state;
    declare_and_isolate();
    ok("ricardo", "change_incident_state", STATE, RESOLVED);
    post("chris", "claim_role", TAKE);
    post("chris", "update_incident", SEVERITY, 1);
    run(15);
    merge();
    assert_string_equal(merged()->commander, "ricardo");
    assert_int_equal(merged()->severity, 3);
    assert_int_equal(open_calls(), 1);
    assert_int_equal(occurrences("chris NTFY ALT"), 1);
    assert_int_equal(newest_alert()->urgency, WF__URGENCY__LOW);
    assert_int_equal(newest_alert()->signal->severity, WF__ALERT_SEVERITY__INFO);
    assert_int_equal(occurrences("incident.resolved"), 1); // the webhook has heard of a SEV1
}

static void expect_conflict(const char *holder, const char *taker)
{
    assert_int_equal(open_calls(), 1);
    assert_int_equal(newest_alert()->urgency, WF__URGENCY__HIGH);
    assert_int_equal(occurrences(wf_arena_printf(ARENA, "%s NTFY ALT", holder)), 1);
    assert_int_equal(occurrences(wf_arena_printf(ARENA, "%s NTFY ALT", taker)), 1);
    assert_int_equal(recorded("kept working on the incident"), 1);
}

static void a_commander_who_went_on_working_keeps_command(void **state)
{
    (void)state;
    declare_and_isolate();
    post("chris", "claim_role", TAKE);
    run(15);
    ok("ricardo", "post_sitrep", SITREP);
    run(80); // the limit of one page a minute has passed
    merge();
    assert_string_equal(merged()->commander, "ricardo");
    expect_conflict("ricardo", "chris");
}

static void so_does_the_holder_of_another_role(void **state)
{
    (void)state;
    declare_outage();
    ok("ricardo", "offer_role", COMMS ",'to':'sam'");
    ok("sam", "accept_role", COMMS);
    isolate();
    post("tia", "claim_role", COMMS ",'reason':'no answer'");
    run(15);
    ok("sam", "add_note", NOTE);
    run(150);
    merge();
    assert_string_equal(wf_role_find(merged(), 3, "")->holder, "sam");
    expect_conflict("sam", "tia");
}

static void and_a_commander_who_worked_on_another_isolated_node(void **state)
{
    (void)state;
    declare_and_isolate();
    post("chris", "claim_role", TAKE);
    run(15);
    assert_int_equal(ask_at(FRA, "ricardo", "post_sitrep", SITREP), WF_OK);
    run(80);
    merge();
    assert_string_equal(merged()->commander, "ricardo");
    expect_conflict("ricardo", "chris");
}

static void earlier_work_and_other_peoples_work_are_no_conflict(void **state)
{
    (void)state;
    declare_and_isolate();
    ok("ricardo", "add_note", NOTE);
    run(12);
    post("chris", "claim_role", TAKE);
    run(17);
    ok("sam", "add_note", NOTE);
    merge();
    assert_string_equal(merged()->commander, "chris");
    assert_int_equal(occurrences("NTFY ALT"), 0);
}

static void a_removed_user_does_not_get_command(void **state)
{
    (void)state;
    declare_and_isolate();
    post("chris", "claim_role", TAKE);
    ok("ada", "revoke_role", "'name':'chris'");
    merge();
    assert_string_equal(merged()->commander, "ricardo");
    assert_int_equal(recorded("was rejected (NO_ROLE): took IC from ricardo"), 1);
    recorded("ALT-1"); // the rig's admin has no contact method
}

static void expect_rejection(const char *author, const char *noted, const char *audience)
{
    run(15);
    ok("ada", "revoke_role", "'name':'%s'", author);
    merge();
    run((int)((rig.w.now - rig.began) / 1000) + 60); // a contact method gets one page a minute
    collect();
    int64_t seq = wf_db_int(DB, 0, "SELECT max(seq) FROM events WHERE incident = 1 AND kind = ?",
                            "i", (int64_t)WF__EVENT__WHAT_NOTE);
    assert_int_not_equal(seq, 0);
    assert_non_null(strstr(wf_event_read(DB, ARENA, (uint64_t)seq)->note->text, noted));
    assert_non_null(strstr(alert(1)->signal->summary, "INC-1"));
    assert_non_null(strstr(alert(1)->signal->summary, audience));
    recorded("was rejected");
    recorded("ALT-"); // the rig's admin has no contact method
}

static void a_rejected_takeover_pages_the_commander(void **state)
{
    (void)state;
    declare_and_isolate();
    post("chris", "claim_role", TAKE);
    expect_rejection("chris", "took IC from ricardo", "ricardo, by a page");
    assert_int_equal(occurrences("ricardo NTFY ALT-2"), 1);
    Wf__Alert *call = wf_alert_read(DB, ARENA, 2);
    wf_describe_alert(&(struct wf_audience){.arena = ARENA}, call);
    assert_non_null(strstr(call->title, "commands INC-1. Rejected:"));
}

static void a_rejected_acceptance_pages_the_commander(void **state)
{
    (void)state;
    declare_outage();
    ok("ricardo", "offer_role", IC ",'to':'chris'");
    isolate();
    post("chris", "accept_role", IC);
    run(15);
    ok("ada", "revoke_role", "'name':'chris'");
    merge();
    assert_string_equal(merged()->commander, "ricardo");
    assert_non_null(strstr(alert(2)->signal->summary, "INC-1"));
    assert_non_null(strstr(alert(3)->signal->summary, "Rejected: chris accepted IC"));
    assert_int_equal(occurrences("ricardo NTFY ALT-3"), 1);
    recorded("was rejected");
    recorded("ALT-");
}

static void a_rejected_offer_pages_its_recipient(void **state)
{
    (void)state;
    declare_and_isolate();
    post("ricardo", "offer_role", COMMS ",'to':'chris'");
    expect_rejection("ricardo", "to chris", "chris, by a page");
    assert_int_equal(occurrences("chris NTFY ALT"), 1);
}

static void whoever_heard_of_a_rejected_severity_hears_the_end(void **state)
{
    (void)state;
    declare_and_isolate();
    post("ricardo", "update_incident", SEVERITY, 1);
    expect_rejection("ricardo", "raised the severity to SEV1", "Outgoing webhooks: w");
    ok("ada", "change_incident_state", STATE, RESOLVED);
    run((int)((rig.w.now - rig.began) / 1000) + 5);
    collect();
    assert_int_equal(occurrences("incident.resolved"), 1);
}

static void chat_needs_a_confirmation_and_keeps_its_meaning(void **state)
{
    static const char chat[] = "'provider':'slack','member':'Us','id':'%d','text':'%s'";

    (void)state;
    ok("ada", "create_provider", "'provider':{'name':'slack','channel':'CHANNEL_SLACK'}");
    contact("sam", "SLACK", AFTER(3000));
    declare_and_isolate();
    post(NULL, "chat", chat, 1, "take scribe");
    assert_false(wf_gasp_holds(nodes[SYD].g));
    post("ricardo", "offer_role", COMMS ",'to':'sam'");
    post(NULL, "chat",
         "'provider':'slack','member':'Us','id':'2','text':'accept','without_quorum':true");
    ok("ricardo", "offer_role", "'incident_id':'INC-1','role':5,'to':'sam'");
    merge();
    assert_string_equal(wf_role_find(merged(), 3, "")->holder, "sam");
    assert_string_equal(wf_role_find(merged(), 5, "")->holder, "");
    assert_null(wf_role_find(merged(), 4, ""));
}

static int set_up_schema_6(void **state)
{
    world_schema = WF_SCHEMA_6;
    int rc = set_up(state);
    world_schema = WF_SCHEMA_VERSION;
    return rc;
}

static void nothing_is_accepted_before_the_migration(void **state)
{
    (void)state;
    declare_and_isolate();
    assert_int_equal(ask_at(SYD, "chris", "claim_role", TAKE), WF_UNAVAILABLE);
    assert_false(wf_gasp_holds(nodes[SYD].g));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        CASE(a_takeover_applies_at_once_and_is_merged_once),
        CASE(an_offer_pages_and_counts_after_it_has_expired),
        CASE(an_offer_can_be_declined_or_withdrawn),
        CASE(only_raising_is_accepted),
        CASE(a_handoff_elsewhere_supersedes_and_pages_both_once),
        CASE(of_two_takeovers_the_first_to_be_merged_wins),
        CASE(the_same_result_on_both_sides_pages_nobody),
        CASE(a_higher_severity_elsewhere_is_sent_again),
        CASE(a_duplicates_higher_severity_goes_to_the_kept_incident),
        CASE(a_resolution_elsewhere_supersedes_and_wakes_nobody),
        CASE(a_commander_who_went_on_working_keeps_command),
        CASE(so_does_the_holder_of_another_role),
        CASE(and_a_commander_who_worked_on_another_isolated_node),
        CASE(earlier_work_and_other_peoples_work_are_no_conflict),
        CASE(a_removed_user_does_not_get_command),
        CASE(a_rejected_takeover_pages_the_commander),
        CASE(a_rejected_acceptance_pages_the_commander),
        CASE(a_rejected_offer_pages_its_recipient),
        CASE(whoever_heard_of_a_rejected_severity_hears_the_end),
        CASE(chat_needs_a_confirmation_and_keeps_its_meaning),
        cmocka_unit_test_setup_teardown(nothing_is_accepted_before_the_migration, set_up_schema_6,
                                        tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
