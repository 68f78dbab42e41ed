// SPDX-License-Identifier: Apache-2.0
// What a spool must not believe: nodes that were ousted, another node's "committed", its own clock.
#include <string.h>

#include "gasp_rig.h"

#define MEMBER(name) "{'name':'" name "','region':'" name "','address':'" name ":1','role':3}"

static void remove_syd(int incarnation)
{
    ok(NULL, "members", "'incarnation':%d,'configuration':2,'members':[%s,%s]", incarnation,
       MEMBER("fra"), MEMBER("iad"));
}

static void revoke_syd(void)
{
    ok("ada", "revoke_certificate", "'kind':'ACTOR_KIND_NODE','name':'syd'");
}

// syd resolves ALT-1 in ada's name, and gives that to iad, which is behind.
static void forge(void)
{
    contact("ada", "NTFY", AFTER(0));
    fire("a");
    got("0 sam NTFY ALT-1");
    nodes[FRA].dead = true;
    nodes[IAD].behind = wf_state_applied(rig.w.s);
    AT(SYD);
    assert_int_equal(ask("ada", "resolve_alert", "'alert_id':'ALT-1'"), WF_OK);
    run(2);
    assert_int_equal(nodes[IAD].records, 1);
    nodes[SYD].dead = true;
}

static void is_refused(void)
{
    heal();
    run(90);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__TRIGGERED);
    assert_int_equal(recorded("from a node that was removed or revoked"), 1);
    assert_int_equal(nodes[IAD].records, 0);
}

static void a_removed_node_writes_nothing_through_one_that_is_behind(void **state)
{
    (void)state;
    forge();
    remove_syd(1);
    is_refused();
}

static void nor_does_a_revoked_one(void **state)
{
    (void)state;
    forge();
    revoke_syd();
    is_refused();
}

static void what_a_node_gave_before_it_was_left_behind_counts(void **state)
{
    (void)state;
    forge();
    remove_syd(2);
    ok("ada", "revoke_certificate", "'kind':'ACTOR_KIND_USER','name':'vic'");
    heal();
    run(90);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__RESOLVED);
    while (next_message())
        continue;
}

static void the_maker_of_a_refused_item_can_still_bring_it(void **state)
{
    (void)state;
    contact("ada", "NTFY", AFTER(0));
    nodes[SYD].dead = true;
    nodes[IAD].behind = wf_state_applied(rig.w.s);
    fire_at(FRA, "a");
    run(2);
    nodes[FRA].dead = true;
    revoke_syd();
    heal();
    run(10);
    assert_int_equal(recorded("A spooled command is refused"), 1);
    got("3 ada NTFY ALT-1");
    nodes[FRA].dead = false;
    run(20);
    got("11 sam NTFY ALT-2");
}

static void lend_to_a_thief(void)
{
    nodes[IAD].dead = nodes[SYD].swallows = true;
    fire_at(FRA, "a");
    run(5);
    assert_false(wf_gasp_holds(nodes[FRA].g));
}

static void comes_with_the_heal(int at)
{
    char line[40];
    nodes[SYD].dead = true;
    heal();
    run(at + 5);
    snprintf(line, sizeof line, "%d sam NTFY ALT-1", at + 1);
    got(line);
    assert_int_equal(nodes[FRA].records, 0);
}

static void an_alert_that_a_thief_has_swallowed_is_not_lost(void **state)
{
    (void)state;
    lend_to_a_thief();
    run(90);
    comes_with_the_heal(90);
}

static void also_not_by_a_restart(void **state)
{
    (void)state;
    lend_to_a_thief();
    end(FRA);
    start(FRA);
    comes_with_the_heal(5);
}

static void what_is_lent_for_long_leaves_room(void **state)
{
    (void)state;
    nodes[IAD].dead = nodes[SYD].swallows = true;
    for (int i = 1; i <= WF_SPOOL_BYTES / 30000; i++) {
        AT(FRA);
        ok(NULL, "intake",
           "'key_hash':" KEY ",'items':[{'action':1,'signal':{'details':'%30000d'}}]", 0);
        run(2 * i);
    }
    assert_in_range(nodes[FRA].records * 30000, WF_SPOOL_LENT_BYTES, 4 * WF_SPOOL_LENT_BYTES);
}

static void a_node_that_has_only_its_slow_clock_loses_no_alert(void **state)
{
    (void)state;
    nodes[SYD].dead = true;
    fire("a");
    got("0 sam NTFY ALT-1");
    heal();
    run(70);
    intake("RESOLVE", "a");
    fire_at(SYD, "a"); // it is still second 0 there
    nodes[SYD].dead = false;
    run(90);
    got("71 sam NTFY ALT-2");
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
    run(40);
    for (int i = 0; i < 2; i++) {
        const char *id = gasped(33, FRA, who[i]);
        AT(FRA);
        ok(who[i], "acknowledge_alert", "'alert_id':'%s'", id);
    }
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
    gasped(33, FRA, "101 unacknowledged");
    nodes[IAD].cut = false;
    run(41);
    nodes[FRA].dead = ticks = nodes[IAD].quorum = true;
    run(43);
    assert_non_null(alert(1));
    nodes[FRA].dead = false;
    heal();
    run(90);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        CASE(a_removed_node_writes_nothing_through_one_that_is_behind),
        CASE(nor_does_a_revoked_one),
        CASE(what_a_node_gave_before_it_was_left_behind_counts),
        CASE(the_maker_of_a_refused_item_can_still_bring_it),
        CASE(an_alert_that_a_thief_has_swallowed_is_not_lost),
        CASE(also_not_by_a_restart),
        CASE(what_is_lent_for_long_leaves_room),
        CASE(a_node_that_has_only_its_slow_clock_loses_no_alert),
        CASE(a_retry_in_the_spool_names_the_alert_of_its_first_try),
        CASE(an_alert_of_the_support_hours_stays_urgent_after_them),
        CASE(the_beginning_of_a_spool_pages_nobody_again),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
