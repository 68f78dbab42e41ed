// SPDX-License-Identifier: Apache-2.0
// When nodes page by themselves, and what the merge makes of it.
#include <stdlib.h>
#include <string.h>

#include "gasp_rig.h"

#include "base/limits/alerts.h"
#include "base/limits/spool.h"

static void the_first_member_pages_for_all_and_the_merge_pages_nobody(void **state)
{
    (void)state;
    fire_at(SYD, "a");
    fire_at(IAD, "a");
    run(120);
    gasped(33, FRA, "sam");
    gasped(103, FRA, "tia");
    heal();
    run(300);
    assert_int_equal(alert(1)->step, 2);
    assert_int_equal(alert(1)->count, 2);
    assert_int_equal(recorded("fra sent through push [no quorum, region fra"), 2);
    assert_int_equal(nodes[FRA].records + nodes[IAD].records + nodes[SYD].records, 0);
}

static void a_rate_limit_lets_no_step_pass_and_merged_pages_count(void **state)
{
    struct wf_db *db = &rig.w.s->db;

    (void)state;
    steps(STEP("sam", 50) "," STEP("tia", 9000));
    fire("earlier");
    got("0 sam NTFY ALT-1");
    act("sam", "resolve", 1);
    AT(FRA);
    ask("ada", "trigger_alert",
        "'service':'web','signal':{'key':'a','summary':'down','severity':1}");
    run(38);
    gasped(33, FRA, "sam");
    AT(FRA);
    ask("ada", "trigger_alert",
        "'service':'web','signal':{'key':'b','summary':'down','severity':1}");
    run(45);
    gasped(43, FRA, "tia");
    heal();
    run(48);
    while (next_message()) // the cluster now pages for the second alert, which sam has not had
        continue;
    recorded("a rate limit would hold");
    assert_int_equal(
        wf_db_int(db, 0, "SELECT count(*) FROM told WHERE alert = 2 AND due_at > 0", ""), 1);
    assert_int_equal(wf_db_int(db, -1, "SELECT due_at FROM paged WHERE alert = 2", ""), 0);
}

static void nodes_that_cannot_talk_all_page_and_the_repeat_is_counted(void **state)
{
    (void)state;
    nodes[IAD].cut = nodes[SYD].cut = true;
    fire_at(SYD, "a");
    fire_at(IAD, "a");
    run(60);
    gasped(39, IAD, "sam");
    gasped(45, SYD, "(may be a repeat)");
    heal();
    run(110);
    assert_int_equal(recorded("sent through push, a repeat"), 1);
    assert_string_equal(got("100 tia NTFY ALT-1")->way, "fra push repeat"); // soon after the heal
}

static void the_next_member_pages_if_the_first_reaches_no_provider(void **state)
{
    (void)state;
    nodes[FRA].mute = true;
    contact("ada", "NTFY", AFTER(0));
    fire_at(FRA, "a");
    run(60);
    gasped(39, IAD, "Watchfire needs you, says iad: it has no quorum");
    gasped(39, IAD, "sam");
}

static void an_old_alert_of_a_node_that_is_back_is_paged_once(void **state)
{
    (void)state;
    nodes[SYD].cut = nodes[SYD].mute = true;
    fire_at(SYD, "a");
    run(60);
    nodes[SYD].cut = false;
    run(90);
    gasped(64, FRA, "sam");
}

static void a_page_that_has_failed_covers_nothing(void **state)
{
    (void)state;
    nodes[FRA].mute = nodes[FRA].cut = true;
    fire_at(FRA, "a");
    run(40);
    heal();
    run(60);
    got("41 sam NTFY ALT-1");
    assert_true(recorded("was not reached") > 0);
}

static void an_acknowledgement_at_another_node_counts_there_and_afterwards(void **state)
{
    (void)state;
    fire_at(FRA, "a");
    run(40);
    const char *id = gasped(33, FRA, "sam");
    AT(SYD);
    assert_int_equal(ask("sam", "acknowledge_alert", "'alert_id':'%s'", id), WF_OK);
    AT(SYD);
    ask("vic", "resolve_alert", "'alert_id':'%s'", id); // a viewer
    run(150);
    heal();
    run(200);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__ACKNOWLEDGED);
    assert_int_equal(wf_timestamp_ms(alert(1)->acknowledged_at), rig.began + 40000);
    ok("sam", "resolve_alert", "'alert_id':'%s'", id);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__RESOLVED);
}

static void a_node_hands_over_to_a_quorum_and_stays_silent(void **state)
{
    (void)state;
    contact("ada", "NTFY", AFTER(0));
    heal();
    nodes[SYD].quorum = false;
    run(50);
    fire_at(SYD, "a");
    run(140);
    got("51 sam NTFY ALT-1");
    assert_int_equal(nodes[SYD].records, 0);
}

static void a_restart_pages_nobody_again(void **state)
{
    (void)state;
    nodes[IAD].dead = nodes[SYD].dead = true;
    contact("ada", "NTFY", AFTER(0));
    fire_at(FRA, "a");
    run(40);
    gasped(33, FRA, "Watchfire needs you");
    gasped(33, FRA, "sam");
    end(FRA);
    start(FRA);
    run(130);
    gasped(103, FRA, "tia");
}

static void the_cluster_waits_for_spools_before_it_catches_up(void **state)
{
    (void)state;
    fire("a");
    got("0 sam NTFY ALT-1");
    run(120);
    gasped(103, FRA, "tia");
    heal();
    run(200);
}

static void without_the_spool_it_says_that_it_may_repeat(void **state)
{
    (void)state;
    fire("a");
    got("0 sam NTFY ALT-1");
    stall_until(120);
    until(130);
    assert_string_equal(got("124 tia NTFY ALT-1")->way, "fra push repeat");
}

static const char *no_word(const char *node, const char *provider)
{
    (void)node, (void)provider;
    return NULL;
}

static void a_page_that_was_under_way_is_taken_over(void **state)
{
    (void)state;
    rig.outcome = no_word;
    fire("a");
    got("0 sam NTFY ALT-1");
    run(50);
    gasped(33, FRA, "sam");
    heal();
    run(90);
    assert_int_equal(recorded("no word from fra"), 1);
    assert_int_equal(recorded("not needed any more"), 1);
}

static void a_leader_that_does_not_tick_is_as_none(void **state)
{
    (void)state;
    fire("a");
    got("0 sam NTFY ALT-1");
    heal();
    ticks = false;
    run(220);
    gasped(133, FRA, "tia");
    ticks = true;
    run(240);
    assert_false(wf_gasp_pages(nodes[FRA].g));
}

static void so_is_a_quorum_that_takes_nothing(void **state)
{
    (void)state;
    heal();
    commits = false;
    fire_at(IAD, "a");
    run(60);
    gasped(33, FRA, "sam");
    commits = true;
    run(99);
    assert_int_equal(alert(1)->step, 1);
}

static void an_old_word_undoes_no_newer_one(void **state)
{
    (void)state;
    wf_gasp_beat(nodes[SYD].g, &(struct wf_gasp_moment){.now = rig.w.now, .quorum = true});
    ticks = nodes[FRA].quorum = nodes[IAD].quorum = nodes[SYD].cut = true;
    fire_at(SYD, "over");
    AT(SYD);
    intake("RESOLVE", "burns");
    run(2);
    fire("burns");
    fire("over");
    intake("RESOLVE", "over");
    got("2 sam NTFY ALT-1");
    heal();
    run(90);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__TRIGGERED);
    assert_int_equal(recorded("ALT-3"), 0);
}

static void only_syd_lives(void)
{
    nodes[FRA].dead = nodes[IAD].dead = true;
}

static void a_time_out_does_not_end_what_it_has_not_heard(void **state)
{
    (void)state;
    ok("ada", "update_service", "'service':{'name':'web','idle_timeout':'70s'}");
    fire("a");
    got("0 sam NTFY ALT-1");
    heal();
    run(60);
    nodes[SYD].dead = true;
    fire_at(SYD, "a");
    run(75);
    nodes[SYD].dead = false;
    run(90);
    got("76 sam NTFY ALT-2");
}

static void an_alert_is_not_idle_while_it_is_spooled(void **state)
{
    (void)state;
    only_syd_lives();
    ok("ada", "update_service", "'service':{'name':'web','idle_timeout':'60s'}");
    steps(STEP("sam", 3600));
    fire_at(SYD, "a");
    end(SYD);
    rig.w.now += 100000;
    start(SYD);
    run(150);
    assert_int_equal(n_sent, 1);
    gasped(sent[0].at, SYD, "sam");
}

static void who_resolves_a_warning_has_not_seen_that_it_got_worse(void **state)
{
    (void)state;
    fire("a");
    got("0 sam NTFY ALT-1");
    heal();
    run(70);
    nodes[SYD].dead = true;
    AT(SYD);
    ask(NULL, "intake",
        "'key_hash':" KEY ",'items':[{'action':1,'signal':{'key':'a','severity':1}}]");
    run(75);
    act("sam", "resolve", 1);
    nodes[SYD].dead = false;
    run(90);
    got("76 sam NTFY ALT-2");
}

static void a_clock_that_is_a_little_behind_loses_no_alert(void **state)
{
    (void)state;
    fire("a");
    got("0 sam NTFY ALT-1");
    heal();
    run(70);
    intake("RESOLVE", "a");
    wf_gasp_set_time(nodes[SYD].g, rig.w.now - 200);
    fire_at(SYD, "a");
    run(90);
    got("71 sam NTFY ALT-2");
}

static void an_old_acknowledgement_silences_no_new_firing(void **state)
{
    (void)state;
    fire("a");
    got("0 sam NTFY ALT-1");
    act("sam", "acknowledge", 1);
    heal();
    run(70);
    nodes[SYD].dead = true;
    AT(SYD);
    intake("RESOLVE", "a");
    run(75);
    fire("a");
    nodes[SYD].dead = false;
    run(90);
    got("76 sam NTFY ALT-1");
}

static void a_spooled_acknowledgement_silences_no_later_alert(void **state)
{
    (void)state;
    only_syd_lives();
    fire_at(SYD, "a");
    run(50);
    AT(SYD);
    ask("sam", "acknowledge_alert", "'alert_id':'%s'", gasped(45, SYD, "sam"));
    run(60);
    intake("RESOLVE", "a");
    fire("a");
    got("60 sam NTFY ALT-1");
    heal();
    run(170);
    got("160 tia NTFY ALT-1");
    assert_int_equal(recorded("an earlier firing"), 1);
}

static void nor_one_that_has_become_urgent(void **state)
{
    (void)state;
    ok("ada", "update_service", "'service':{'name':'web','urgent_from':1}");
    fire("a");
    AT(SYD);
    ask("sam", "acknowledge_alert", "'alert_id':'ALT-1'");
    run(5);
    ok(NULL, "intake",
       "'key_hash':" KEY ",'items':[{'action':1,'signal':{'key':'a','severity':1}}]");
    heal();
    run(110);
    assert_int_equal(alert(1)->step, 2);
    got("0 sam NTFY ALT-1"); // with low urgency
    while (next_message())
        continue;
}

static void the_owners_hear_of_a_failed_job_without_a_heartbeat(void **state)
{
    (void)state;
    contact("ada", "NTFY", AFTER(0));
    AT(SYD);
    intake("PING_FAILED", "job");
    heal();
    run(20);
    assert_int_equal(recorded("refused: node/intake"), 1);
    got("1 ada NTFY ALT-1");
}

static void a_repeat_counts_after_a_person_has_resolved(void **state)
{
    (void)state;
    fire("a");
    got("0 sam NTFY ALT-1");
    for (int i = 0; i < 4; i++)
        if (AT(SYD), i == 1)
            ask("sam", "resolve_alert", "'alert_id':'ALT-1'");
        else
            ask(NULL, "intake",
                "'key_hash':" KEY
                ",'items':[{'action':1,'lease_seconds':60,'signal':{'key':'a'}}]");
    assert_int_equal(nodes[SYD].records, 3);
}

static void the_owners_hear_of_an_alert_that_the_merge_refuses(void **state)
{
    (void)state;
    contact("ada", "NTFY", AFTER(0));
    fire_at(SYD, "a");
    ok("ada", "delete_routing_key", "'id':'key-%d'",
       (int)wf_db_int(&rig.w.s->db, 0, "SELECT id FROM routing_keys", ""));
    heal();
    run(20);
    assert_int_equal(recorded("A spooled command is refused"), 1);
    got("1 ada NTFY ALT-1");
    assert_int_equal(recorded("(UNKNOWN_KEY): down"), 1);
    assert_null(strstr(alert(1)->signal->summary, "down")); // the key may have been stolen
}

static void short_quorums_hold_a_page_back_only_once(void **state)
{
    (void)state;
    only_syd_lives();
    steps(STEP("sam", 20) "," STEP("tia", 3600));
    fire("a");
    got("0 sam NTFY ALT-1");
    for (int at = 35; at < 300; at += 35) {
        ticks = nodes[SYD].quorum = false;
        run(at - 1);
        heal();
        run(at + 1);
    }
    got("70 tia NTFY ALT-1");
}

static void caution_ends_with_the_heal(void **state)
{
    (void)state;
    only_syd_lives();
    end(SYD);
    nodes[SYD].caution = WF_CAUTION_NO_ALERTS;
    start(SYD);
    heal();
    run(10);
    ticks = nodes[SYD].quorum = false;
    fire_at(SYD, "a");
    run(60);
    gasped(55, SYD, "down");
}

static void a_finding_that_is_said_again_is_kept_once(void **state)
{
    (void)state;
    for (int i = 0; i < 5; i++) {
        AT(SYD);
        ask(NULL, "signal", "'service':'web','signal':{'key':'probe/x'},'resolve':%s",
            i == 2 ? "true" : "false");
    }
    assert_int_equal(nodes[SYD].records, 3);
}

static void a_spool_in_many_parts_pages_nobody_again(void **state)
{
    (void)state;
    nodes[IAD].dead = nodes[SYD].dead = true;
    for (int i = 0; i < 130; i++) {
        AT(FRA); // the merge takes half a minute
        ask(NULL, "intake",
            "'key_hash':" KEY ",'items':[{'action':1,'signal':{'key':'%d','url':'%15000d'}}]", i,
            0);
    }
    run(40);
    gasped(33, FRA, "130 alerts");
    heal();
    run(99);
    assert_int_equal(alert(130)->step, 1);
}

static void a_node_limits_its_rate(void **state)
{
    (void)state;
    char user[16];
    nodes[IAD].dead = nodes[SYD].dead = true;
    for (int i = 0; i < 2 * (WF_GASP_PAGES_MINUTE + 1); i++) {
        snprintf(user, sizeof user, "u%d", i % (WF_GASP_PAGES_MINUTE + 1));
        if (i <= WF_GASP_PAGES_MINUTE) {
            ok("ada", "grant_role", "'name':'%s','kind':1,'role':2", user);
            contact(user, "NTFY", AFTER(0));
        } else {
            AT(FRA);
            assert_int_equal(ask("sam", "call_people", "'targets':['%s'],'why':'x'", user), WF_OK);
        }
    }
    run(100);
    n_seen = WF_GASP_PAGES_MINUTE;
    assert_true(sent[n_seen - 1].at < 40);
    gasped(93, FRA, "Please ");
}

static void repeats_take_no_room_and_one_sender_not_all(void **state)
{
    (void)state;
    static const char item[] = "'key_hash':" KEY ",'items':[{'action':1,'lease_seconds':60,"
                               "'signal':{'key':'%d','details':'%30000d'}}]";
    int taken = 0;
    while (AT(FRA), ask(NULL, "intake", item, taken < 10 ? 0 : taken, 0) == WF_OK)
        taken++;
    assert_int_equal(nodes[FRA].records, taken - 9);
    assert_in_range(taken * 30000, WF_SPOOL_BYTES / 4, WF_SPOOL_BYTES / 2);
    AT(FRA);
    assert_int_equal(ask(NULL, "signal", "'service':'web','signal':{'key':'probe/x'}"), WF_OK);
}

static void answers_and_many_senders_leave_room_for_an_alert(void **state)
{
    (void)state;
    static const char sms[] = "'provider':'push','from':'+49%d','text':'%*d'";
    static const char item[] = "'key_hash':'%04d','items':[{'signal':{'details':'%*d'}}]";
    while (AT(FRA), ask(NULL, "reply", sms, 0, 30000, 0) == WF_OK)
        continue;
    AT(FRA);
    assert_int_equal(ask(NULL, "reply", sms, 1, 30000, 0), WF_OK);
    for (int key = 0; key < 30; key++)
        while (AT(IAD), ask(NULL, "intake", item, key, key < 12 ? 30000 : 1, 0) == WF_OK)
            continue;
    fire_at(FRA, "a");
    AT(IAD);
    assert_int_equal(ask(NULL, "intake", item, 99, 2000, 0), WF_OK);
}

static void one_makers_many_keys_leave_room_for_an_alert(void **state)
{
    (void)state;
    static const char item[] =
        "'key_hash':'%04d','key_maker':'%s','items':[{'signal':{'details':'%*d'}}]";
    for (int key = 0; key < 400; key++)
        while (AT(IAD), ask(NULL, "intake", item, key, "eve", key < 12 ? 30000 : 7000, 0) == WF_OK)
            continue;
    AT(IAD);
    assert_int_equal(ask(NULL, "intake", item, 999, "sam", 7500, 0), WF_OK);
}

static void a_clock_that_is_behind_after_a_restart_loses_no_alert(void **state)
{
    (void)state;
    nodes[IAD].dead = nodes[SYD].dead = true;
    run(20);
    fire_at(FRA, "a");
    AT(FRA);
    intake("RESOLVE", "a");
    end(FRA);
    rig.w.now -= 10000;
    start(FRA);
    fire_at(FRA, "a");
    rig.w.now += 10000;
    heal();
    run(40);
    assert_true(recorded("ALT-2") > 0);
    while (next_message())
        continue;
}

static void the_admins_are_paged_if_the_owners_service_reaches_nobody(void **state)
{
    (void)state;
    contact("ada", "NTFY", AFTER(0));
    ok("ada", "grant_role", "'name':'mute','kind':1,'role':2");
    steps(STEP("mute", 100));
    ok("ada", "create_service", "'service':{'name':'watchfire','policy':'p'}");
    run(40);
    gasped(33, FRA, "Watchfire needs you");
}

static void a_finding_is_merged_only_if_it_has_paged(void **state)
{
    (void)state;
    nodes[SYD].cut = nodes[SYD].mute = true;
    AT(SYD);
    ask(NULL, "signal", "'service':'web','signal':{'key':'probe/false'}");
    AT(IAD);
    ask(NULL, "signal", "'service':'web','signal':{'key':'probe/true'}");
    run(40);
    gasped(33, FRA, "sam");
    AT(IAD);
    ask(NULL, "signal", "'service':'web','signal':{'key':'probe/true'},'resolve':true");
    heal();
    run(120);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__RESOLVED);
    assert_int_equal(recorded("ALT-2"), 0);
}

static void an_item_brings_no_other_command(void **state)
{
    (void)state;
    Wf__GrantRoleRequest grant = WF__GRANT_ROLE_REQUEST__INIT;
    Wf__SpoolCommand part = WF__SPOOL_COMMAND__INIT;
    Wf__SpoolItem item = WF__SPOOL_ITEM__INIT;
    item.command.data = world_pack(&rig.w, "ada", &grant.base, &item.command.len);
    item.id = 12345678901;
    item.at_ms = rig.w.now;
    item.region = "fra";
    part.items = (Wf__SpoolItem *[]){&item, &item};
    part.n_items = 2;
    carry(nodes, nodes, &part);
    free(item.command.data);
    assert_int_equal(recorded("A spooled command is refused: it is not known"), 1);
}

static void a_node_whose_spool_is_jammed_leaves_the_clusters_alerts_alone(void **state)
{
    (void)state;
    fire("a");
    got("0 sam NTFY ALT-1");
    heal();
    commits = false;
    AT(FRA);
    ok("ada", "call_people", "'targets':['sam'],'why':'come'");
    run(95);
    gasped(63, FRA, "Please ");
    act("sam", "acknowledge", 1);
    run(130);
}

static void a_retry_in_the_spool_names_the_alert_of_its_first_try(void **state)
{
    static const char *const tries[][2] = {
        {"trigger_alert", "'service':'web','signal':{'summary':'down'}"},
        {"call_people", "'targets':['tia'],'why':'come'"}};
    const char *who[] = {"sam", "tia"};
    (void)state;
    nodes[IAD].dead = nodes[SYD].dead = true;
    for (int i = 0; i < 2; i++) {
        AT(FRA);
        rig.request_id = who[i];
        ok("ada", tries[i][0], "%s", tries[i][1]);
    }
    Wf__Result *result = wf__result__unpack(NULL, taken_result.len, taken_result.data);
    Wf__CallPeopleResponse *request =
        wf__call_people_response__unpack(NULL, result->response.len, result->response.data);
    wf__result__free_unpacked(result, NULL);
    run(40);
    for (int i = 0; i < 2; i++) {
        const char *id = gasped(33, FRA, who[i]); // a request's page shows none
        AT(FRA);
        ok(who[i], "acknowledge_alert", "'alert_id':'%s'", i == 0 ? id : request->alert->id);
    }
    wf__call_people_response__free_unpacked(request, NULL);
    rig.w.now -= 40000;
    for (int i = 0; i < 2; i++) {
        rig.request_id = who[i];
        ok("ada", tries[i][0], "%s", tries[i][1]);
    }
    rig.w.now += 40000;
    heal();
    run(50);
    for (int i = 0; i < 2; i++)
        assert_string_equal(alert(i + 1)->acknowledged_by, who[i]);
    while (next_message())
        continue;
}

static void an_alert_of_the_support_hours_stays_urgent_after_them(void **state)
{
    (void)state;
    time_t now = rig.w.now / 1000 + 60;
    char ends[8];
    strftime(ends, sizeof ends, "%H:%M", gmtime(&now));
    ok("ada", "update_service",
       "'service':{'name':'web','support_hours':[{'starts':'00:00','ends':'%s'}],'time_zone':'UTC'}"
       "},"
       "'clock':{'name':'UTC','time_zones':'2026a','starts':[0],'offsets':[0]",
       ends);
    fire_at(FRA, "a");
    run(70);
    gasped(33, FRA, "sam");
    heal();
    run(110);
    got("100 tia NTFY ALT-1");
}

static void the_beginning_of_a_spool_pages_nobody_again(void **state)
{
    (void)state;
    nodes[IAD].cut = nodes[SYD].dead = true;
    for (int i = 0; i < WF_INTAKE_MAX + 1; i++) {
        AT(FRA);
        ok(NULL, "intake", "'key_hash':" KEY ",'items':[{'action':1,'signal':{'key':'%d'}}]", i);
    }
    run(40);
    gasped(33, FRA, "101 alerts");
    nodes[IAD].cut = false;
    run(41);
    nodes[FRA].dead = ticks = nodes[IAD].quorum = true;
    run(43);
    assert_non_null(alert(1));
    nodes[FRA].dead = false;
    heal();
    run(90);
}

static void a_call_may_name_a_resolved_incident(void **state)
{
    (void)state;
    assert_int_equal(declare(&rig.w, "ada", "Over"), WF_OK);
    ok("ada", "change_incident_state", "'incident_id':'INC-1','to':4");
    AT(FRA);
    ask("ada", "call_people", "'targets':['sam'],'why':'again','incident_id':'INC-1'");
    run(40);
    gasped(33, FRA, "again");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        CASE(the_first_member_pages_for_all_and_the_merge_pages_nobody),
        CASE(a_rate_limit_lets_no_step_pass_and_merged_pages_count),
        CASE(nodes_that_cannot_talk_all_page_and_the_repeat_is_counted),
        CASE(the_next_member_pages_if_the_first_reaches_no_provider),
        CASE(an_old_alert_of_a_node_that_is_back_is_paged_once),
        CASE(a_page_that_has_failed_covers_nothing),
        CASE(an_acknowledgement_at_another_node_counts_there_and_afterwards),
        CASE(a_node_hands_over_to_a_quorum_and_stays_silent),
        CASE(a_restart_pages_nobody_again),
        CASE(the_cluster_waits_for_spools_before_it_catches_up),
        CASE(without_the_spool_it_says_that_it_may_repeat),
        CASE(a_page_that_was_under_way_is_taken_over),
        CASE(a_leader_that_does_not_tick_is_as_none),
        CASE(so_is_a_quorum_that_takes_nothing),
        CASE(an_old_word_undoes_no_newer_one),
        CASE(a_time_out_does_not_end_what_it_has_not_heard),
        CASE(an_alert_is_not_idle_while_it_is_spooled),
        CASE(who_resolves_a_warning_has_not_seen_that_it_got_worse),
        CASE(a_clock_that_is_a_little_behind_loses_no_alert),
        CASE(an_old_acknowledgement_silences_no_new_firing),
        CASE(a_spooled_acknowledgement_silences_no_later_alert),
        CASE(nor_one_that_has_become_urgent),
        CASE(the_owners_hear_of_a_failed_job_without_a_heartbeat),
        CASE(a_repeat_counts_after_a_person_has_resolved),
        CASE(the_owners_hear_of_an_alert_that_the_merge_refuses),
        CASE(short_quorums_hold_a_page_back_only_once),
        CASE(caution_ends_with_the_heal),
        CASE(a_finding_that_is_said_again_is_kept_once),
        CASE(a_spool_in_many_parts_pages_nobody_again),
        CASE(a_node_limits_its_rate),
        CASE(one_makers_many_keys_leave_room_for_an_alert),
        CASE(repeats_take_no_room_and_one_sender_not_all),
        CASE(answers_and_many_senders_leave_room_for_an_alert),
        CASE(a_clock_that_is_behind_after_a_restart_loses_no_alert),
        CASE(the_admins_are_paged_if_the_owners_service_reaches_nobody),
        CASE(a_finding_is_merged_only_if_it_has_paged),
        CASE(an_item_brings_no_other_command),
        CASE(a_node_whose_spool_is_jammed_leaves_the_clusters_alerts_alone),
        CASE(a_retry_in_the_spool_names_the_alert_of_its_first_try),
        CASE(an_alert_of_the_support_hours_stays_urgent_after_them),
        CASE(the_beginning_of_a_spool_pages_nobody_again),
        CASE(a_call_may_name_a_resolved_incident),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
