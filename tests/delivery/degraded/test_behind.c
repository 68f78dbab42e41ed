// SPDX-License-Identifier: Apache-2.0
// A node that has missed an ousting, and one that knows better. syd is the thief.
#include <string.h>

#include "gasp_rig.h"
#include "state/degraded/spooled.h"

static struct {
    int from, to;
    uint64_t id;
} plant;

// Gives a command as an item that was made now.
static int planted(struct wf_bytes command)
{
    Wf__SpoolCommand part = WF__SPOOL_COMMAND__INIT;
    Wf__SpoolItem item = WF__SPOOL_ITEM__INIT, *items = &item;
    item.id = plant.id++;
    item.at_ms = part.now_ms = rig.w.now;
    item.region = "syd";
    item.good_at = UINT64_MAX;
    item.command = (ProtobufCBinaryData){command.len, (uint8_t *)(uintptr_t)command.data};
    part.items = &items;
    part.n_items = 1;
    assert_int_equal(carry(&nodes[plant.from], &nodes[plant.to], &part), WF_GASP_KEPT);
    return WF_OK;
}

#define THIEF_AT(node) (plant.from = SYD, plant.to = (node), rig.elsewhere = planted)

static int begin(void **state)
{
    plant.id = 20000000000;
    set_up(state);
    nodes[SYD].dead = true;
    return 0;
}

// The thief gives fra an acknowledged "a". Then the true one comes, and pages nobody.
static void hide_an_alert(void)
{
    nodes[IAD].dead = true;
    THIEF_AT(FRA);
    fire("a");
    THIEF_AT(FRA);
    intake("ACKNOWLEDGE", "a");
    fire_at(FRA, "a");
    run(60);
    assert_int_equal(n_sent, 0);
}

static void a_node_that_is_told_pages_behind_a_decoy(void **state)
{
    (void)state;
    hide_an_alert();
    tell(IAD, FRA, SYD);
    run(65);
    gasped(61, FRA, "sam");
}

static void also_after_a_restart(void **state)
{
    (void)state;
    hide_an_alert();
    tell(IAD, FRA, SYD);
    end(FRA);
    start(FRA);
    run(95);
    gasped(74, FRA, "sam");
}

static void and_whatever_the_thief_has_told_it(void **state)
{
    (void)state;
    hide_an_alert();
    tell(SYD, FRA, IAD);
    tell(IAD, FRA, SYD);
    run(65);
    gasped(61, FRA, "sam");
}

static void it_takes_back_what_the_thief_has_swallowed(void **state)
{
    (void)state;
    nodes[SYD].dead = false;
    nodes[IAD].dead = nodes[SYD].swallows = true;
    fire_at(FRA, "a");
    run(90);
    assert_false(wf_gasp_holds(nodes[FRA].g));
    nodes[SYD].mute = true;
    tell(IAD, FRA, SYD);
    run(210);
    gasped(104, FRA, "sam");
    gasped(203, FRA, "tia"); // the overdue first step has its whole wait
}

static void also_another_members_alert(void **state)
{
    (void)state;
    steps(STEP("sam", 3600));
    fire_at(IAD, "a");
    run(1);
    nodes[SYD].dead = false;
    nodes[IAD].dead = nodes[SYD].swallows = nodes[SYD].mute = true;
    run(90);
    assert_false(wf_gasp_holds(nodes[FRA].g));
    tell(IAD, FRA, SYD);
    run(110);
    gasped(104, FRA, "sam");
}

static void but_not_what_it_has_lent_before_the_ousting(void **state)
{
    (void)state;
    nodes[IAD].swallows = nodes[IAD].mute = true;
    fire_at(FRA, "a");
    run(90);
    ousted_at = 80;
    tell(IAD, FRA, SYD);
    assert_false(wf_gasp_holds(nodes[FRA].g));
}

// The decoy has the id of the true alert, and the page its text.
static void its_page_for_a_decoy_covers_nothing(void **state)
{
    (void)state;
    nodes[IAD].dead = true;
    AT(FRA);
    intake("RESOLVE", "b");
    Wf__SpoolItem *seen =
        wf__spool_item__unpack(NULL, nodes[FRA].disk[0].len, nodes[FRA].disk[0].data);
    plant.id = seen->id + 1;
    wf__spool_item__free_unpacked(seen, NULL);
    THIEF_AT(FRA);
    fire("a");
    run(1);
    fire_at(FRA, "a");
    run(40);
    gasped(33, FRA, "sam");
    tell(IAD, FRA, SYD);
    run(90);
    gasped(41, FRA, "sam");
}

// syd names iad, and fills its own room.
static void the_owners_hear_of_an_alert_that_a_lie_keeps_back(void **state)
{
    (void)state;
    contact("ada", "NTFY", AFTER(0));
    tell(SYD, FRA, IAD);
    tell(IAD, FRA, SYD);
    for (int i = 0; i < 80; i++) {
        THIEF_AT(FRA);
        ask(NULL, "reply", "'provider':'push','from':'+49%d','text':'%*d'", i,
            i < 50 ? 20000 : 2000 / (i - 49), 0);
    }
    nodes[IAD].mute = true;
    run(60);
    gasped(33, FRA, "it has no quorum");
    size_t before = nodes[FRA].records;
    fire_at(IAD, "a");
    run(62);
    assert_true(nodes[FRA].records > before);
    gasped(62, FRA, "look at your monitoring");
}

static void all_is_well_counts_from_who_knows_as_much(void **state)
{
    const struct wf_giver iad = {"iad", "1", 0}, gru = {"gru", "2", 0};
    (void)state;
    tell(IAD, FRA, SYD);
    assert_null(wf_gasp_doubt(nodes[FRA].g, iad));
    assert_non_null(wf_gasp_doubt(nodes[FRA].g, gru));
}

static void the_thief_gets_no_items_unless_it_is_word_against_word(void **state)
{
    const struct wf_giver iad = {"iad", "1", 0}, syd = {"syd", "5d", 0};
    (void)state;
    tell(IAD, FRA, SYD);
    assert_true(wf_gasp_shuns(nodes[FRA].g, syd));
    tell(SYD, FRA, IAD);
    assert_false(wf_gasp_shuns(nodes[FRA].g, iad));
}

static void so_does_an_acknowledgement(void **state)
{
    (void)state;
    fire("a");
    got("0 sam NTFY ALT-1");
    tell(IAD, FRA, SYD);
    AT(IAD);
    act("sam", "acknowledge", 1);
    run(2);
    nodes[IAD].dead = true;
    run(200);
}

static void a_node_with_a_new_certificate_is_not_taken_for_the_thief(void **state)
{
    (void)state;
    nodes[IAD].dead = true;
    nodes[SYD].dead = false;
    nodes[SYD].issued = 1;
    tell(SYD, FRA, SYD);
    fire_at(SYD, "a");
    run(2);
    nodes[SYD].dead = true;
    run(40);
    gasped(33, FRA, "sam");
}

static void nor_is_it_at_the_merge(void **state)
{
    (void)state;
    nodes[IAD].dead = true;
    nodes[SYD].dead = false;
    nodes[SYD].issued = rig.w.now + 86400000;
    nodes[FRA].behind = wf_state_applied(rig.w.s);
    ok("ada", "revoke_certificate", "'kind':'ACTOR_KIND_NODE','name':'syd'");
    fire_at(SYD, "a");
    run(2);
    nodes[SYD].dead = true;
    heal();
    run(20);
    got("3 sam NTFY ALT-1");
}

static void a_lie_ends_with_its_tellers_ousting(void **state)
{
    const struct wf_giver iad = {"iad", "1", 0};
    (void)state;
    tell(SYD, FRA, IAD);
    heal(); // the leader may be the thief
    run(30);
    assert_non_null(wf_gasp_doubt(nodes[FRA].g, iad));
    ok("ada", "revoke_certificate", "'serial':'5D'");
    run(32);
    assert_null(wf_gasp_doubt(nodes[FRA].g, iad));
    assert_int_equal(nodes[FRA].records, 0);
}

// It has waited in a queue.
static void also_one_that_comes_after_it(void **state)
{
    (void)state;
    ok("ada", "revoke_certificate", "'serial':'5D'");
    run(2);
    tell(SYD, FRA, IAD);
    run(4);
    assert_false(wf_gasp_is_behind(nodes[FRA].g));
}

static void or_with_a_restore(void **state)
{
    (void)state;
    rig.w.s->meta.incarnation++; // the state has another now
    tell(SYD, FRA, IAD);
    rig.w.s->meta.incarnation--;
    assert_true(wf_gasp_is_behind(nodes[FRA].g));
    run(2);
    assert_false(wf_gasp_is_behind(nodes[FRA].g));
}

static void a_thiefs_time_dates_no_alert(void **state)
{
    (void)state;
    nodes[IAD].dead = true;
    tell(IAD, FRA, SYD);
    rig.said = rig.began - 7200000;
    fire_at(FRA, "a");
    heal();
    run(5);
    got("1 sam NTFY ALT-1");
    assert_int_equal(alert(1)->triggered_at->seconds, rig.began / 1000);
}

static void but_a_resolve_keeps_its_age(void **state)
{
    (void)state;
    nodes[IAD].dead = true;
    tell(IAD, FRA, SYD);
    heal();
    run(5);
    fire("a");
    got("5 sam NTFY ALT-1");
    run(9);
    rig.said = rig.began + 1000;
    AT(FRA);
    intake("RESOLVE", "a");
    run(15);
    assert_false(wf_gasp_holds(nodes[FRA].g));
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__TRIGGERED);
}

static void pages_only_when_the_time_is_in_doubt(void)
{
    nodes[IAD].dead = true;
    tell(IAD, FRA, SYD);
    fire_at(FRA, "a");
    run(60);
    assert_int_equal(n_sent, 0);
    nodes[FRA].time_in_doubt = true;
    run(65);
    gasped(61, FRA, "sam");
}

static void no_silence_holds_while_the_time_is_in_doubt(void **state)
{
    char ends[WF_RFC3339_SIZE];
    (void)state;
    ok("sam", "create_silence", "'silence':{'name':'s','service':'web','ends_at':'%s'}",
       wf_rfc3339(rig.began + 3600000, ends));
    pages_only_when_the_time_is_in_doubt();
}

static void nor_do_the_support_hours(void **state)
{
    (void)state;
    ok("sam", "update_user", "'user':{'name':'sam','no_low_urgency_fallback':true}");
    ok("tia", "update_user", "'user':{'name':'tia','no_low_urgency_fallback':true}");
    ok("ada", "update_service",
       "'service':{'name':'web','always_urgent_from':1,'time_zone':'UTC','support_hours':"
       "[{'starts':'09:00','ends':'17:00'}]}},"
       "'clock':{'name':'UTC','time_zones':'2012b','starts':[0],'offsets':[0]");
    pages_only_when_the_time_is_in_doubt();
}

// iad knows of the revocation. It has the thief's items from a node that does not.
static void iad_knows_better(void)
{
    nodes[IAD].behind = wf_state_applied(rig.w.s);
    ok("ada", "revoke_certificate", "'serial':'5D'");
}

static int as_both(struct wf_bytes command)
{
    planted(command);
    asked = &nodes[FRA];
    return take(command);
}

static void the_thiefs_twin_makes_no_alert_a_duplicate(void **state)
{
    (void)state;
    iad_knows_better();
    fire_at(FRA, "b");
    Wf__SpoolItem *seen =
        wf__spool_item__unpack(NULL, nodes[FRA].disk[0].len, nodes[FRA].disk[0].data);
    plant.id = seen->id + 1;
    wf__spool_item__free_unpacked(seen, NULL);
    THIEF_AT(IAD);
    rig.elsewhere = as_both;
    fire("a");
    run(2);
    assert_int_equal(nodes[IAD].records, 3);
}

static void his_junk_leaves_room_for_answers(void **state)
{
    (void)state;
    fire("a");
    got("0 sam NTFY ALT-1");
    iad_knows_better();
    for (int size = 20000; size > 0; size /= 30)
        for (int i = 0; i < 80; i++) {
            THIEF_AT(IAD);
            ask(NULL, "reply", "'provider':'push','from':'+49%d','text':'%*d'", i, size, 0);
        }
    size_t before = nodes[IAD].records;
    AT(FRA);
    act("sam", "resolve", 1);
    run(2);
    assert_int_equal(nodes[IAD].records, before + 1);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_node_that_is_told_pages_behind_a_decoy),
        TEST(also_after_a_restart),
        TEST(and_whatever_the_thief_has_told_it),
        TEST(it_takes_back_what_the_thief_has_swallowed),
        TEST(also_another_members_alert),
        TEST(but_not_what_it_has_lent_before_the_ousting),
        TEST(its_page_for_a_decoy_covers_nothing),
        TEST(the_owners_hear_of_an_alert_that_a_lie_keeps_back),
        TEST(all_is_well_counts_from_who_knows_as_much),
        TEST(the_thief_gets_no_items_unless_it_is_word_against_word),
        TEST(so_does_an_acknowledgement),
        TEST(a_node_with_a_new_certificate_is_not_taken_for_the_thief),
        TEST(nor_is_it_at_the_merge),
        TEST(a_lie_ends_with_its_tellers_ousting),
        TEST(also_one_that_comes_after_it),
        TEST(or_with_a_restore),
        TEST(a_thiefs_time_dates_no_alert),
        TEST(but_a_resolve_keeps_its_age),
        TEST(no_silence_holds_while_the_time_is_in_doubt),
        TEST(nor_do_the_support_hours),
        TEST(the_thiefs_twin_makes_no_alert_a_duplicate),
        TEST(his_junk_leaves_room_for_answers),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
