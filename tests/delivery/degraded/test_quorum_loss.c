// SPDX-License-Identifier: Apache-2.0
// Degraded mode starts early when gossip and the polls agree that the quorum is lost.
#include "gasp_rig.h"

static void only_survivor(int node)
{
    for (int i = 0; i < NODES; i++)
        nodes[i].dead = i != node;
    nodes[node].survivors = 1;
}

static void two_survivors(void)
{
    nodes[FRA].dead = true;
    nodes[IAD].survivors = nodes[SYD].survivors = 2;
    nodes[SYD].rank = 1;
}

static const char *awaits_receipt(const char *node, const char *provider)
{
    (void)node, (void)provider;
    return "RECEIPT";
}

static void alerts_page_early_and_owners_after_40_seconds(void **state)
{
    (void)state;
    contact("ada", "NTFY", AFTER(0));
    only_survivor(SYD);
    fire_at(SYD, "a");
    run(50);
    gasped(5, SYD, "sam");
    gasped(42, SYD, "Watchfire needs you, says syd: it has no quorum");
}

static void a_merge_keeps_the_timing_of_steps_taken_without_a_quorum(void **state)
{
    (void)state;
    contact("ricardo", "NTFY", AFTER(0));
    steps(STEP("sam", 100) "," STEP("tia", 100) "," STEP("ricardo", 3600));
    only_survivor(SYD);
    fire_at(SYD, "a");
    run(180);
    gasped(5, SYD, "sam");
    gasped(103, SYD, "tia");
    heal();
    run(400);
    got("200 ricardo NTFY ALT-1");
}

static void two_survivors_page_once(void **state)
{
    (void)state;
    two_survivors();
    fire_at(SYD, "a");
    run(9);
    gasped(5, IAD, "sam");
    heal();
    run(60);
    assert_false(wf_gasp_stranded(nodes[IAD].g));
}

static void servers_that_only_their_polls_reach_take_turns(void **state)
{
    (void)state;
    for (int node = 0; node < NODES; node++)
        nodes[node].survivors = 1;
    nodes[FRA].mute = true;
    fire_at(SYD, "a");
    run(20);
    gasped(7, IAD, "sam");
}

static void an_accepted_sms_waits_for_its_receipt_after_a_stall(void **state)
{
    (void)state;
    contact("ricardo", "SMS", AFTER(0));
    steps(STEP("ricardo", 900) "," STEP("tia", 900));
    rig.outcome = awaits_receipt;
    fire("a");
    unsigned page = got("0 ricardo SMS ALT-1")->page;
    stall_until(95);
    until(110);
    ok(NULL, "outcome", "'page':%u,'attempt':1,'outcome':'OUTCOME_DELIVERED'", page);
    until(800);
}

static void the_second_survivor_pages_if_the_first_cannot(void **state)
{
    (void)state;
    two_survivors();
    nodes[IAD].mute = true;
    fire_at(IAD, "a");
    run(20);
    gasped(8, SYD, "sam");
}

static void a_failed_page_does_not_cancel_a_simultaneous_delivered_one(void **state)
{
    (void)state;
    nodes[FRA].dead = nodes[SYD].mute = true;
    for (int node = IAD; node <= SYD; node++) {
        nodes[node].cut = true;
        nodes[node].survivors = 1;
        fire_at(node, "a");
    }
    run(9);
    gasped(5, IAD, "sam");
    heal();
    run(95);
    assert_true(recorded("was not reached") > 0);
    got("nothing");
}

static void a_brief_suspicion_pages_nobody(void **state)
{
    (void)state;
    only_survivor(FRA);
    fire_at(FRA, "a");
    run(2);
    nodes[FRA].survivors = 0;
    run(40);
    gasped(33, FRA, "sam");
}

static void a_member_with_a_quorum_overrules_gossip(void **state)
{
    (void)state;
    heal();
    nodes[SYD].quorum = false;
    nodes[SYD].survivors = 1;
    run(20);
    fire_at(SYD, "a");
    run(40);
    assert_string_equal(got("21 sam NTFY ALT-1")->way, "fra push");
    assert_false(wf_gasp_pages(nodes[SYD].g));
    only_survivor(SYD);
    run(43);
    assert_true(wf_gasp_pages(nodes[SYD].g));
}

static void a_hanging_provider_costs_two_seconds_and_steps_keep_their_order(void **state)
{
    (void)state;
    ok("ada", "create_provider",
       "'provider':{'name':'spare','channel':'CHANNEL_NTFY','rank':1,'url':'https://spare.test'}");
    steps(STEP("tia", 1) "," STEP("sam", 3600));
    only_survivor(FRA);
    nodes[FRA].hangs = "ntfy.sh";
    fire_at(FRA, "a");
    run(30);
    gasped(5, FRA, "ntfy.sh");
    gasped(7, FRA, "tia");
    gasped(8, FRA, "sam");
}

static void a_step_waits_only_briefly_for_one_that_hangs(void **state)
{
    (void)state;
    steps(STEP("tia", 1) "," STEP("sam", 3600));
    only_survivor(FRA);
    nodes[FRA].hangs = "tia";
    fire_at(FRA, "a");
    run(20);
    gasped(5, FRA, "tia");
    gasped(15, FRA, "tia");
    gasped(17, FRA, "sam");
}

// Step 2 is due at second 100.
static void stall(int from, int to)
{
    fire("a");
    got("0 sam NTFY ALT-1");
    until(from);
    ok(NULL, "tick", " ");
    stall_until(to);
    until(120);
}

static void an_election_adds_no_label(void **state)
{
    (void)state;
    stall(99, 102);
    assert_string_equal(got("102 tia NTFY ALT-1")->way, "fra push");
}

static void a_short_outage_adds_the_label(void **state)
{
    (void)state;
    stall(99, 104);
    assert_string_equal(got("104 tia NTFY ALT-1")->way, "fra push repeat");
}

static void the_label_delays_no_page(void **state)
{
    (void)state;
    stall(99, 118);
    assert_string_equal(got("118 tia NTFY ALT-1")->way, "fra push repeat");
}

static void schema_2_adds_no_label(void **state)
{
    (void)state;
    stall(99, 108);
    assert_string_equal(got("108 tia NTFY ALT-1")->way, "fra push");
}

static void the_majority_labels_what_a_partitioned_node_may_have_sent(void **state)
{
    (void)state;
    heal();
    nodes[SYD].quorum = false;
    nodes[SYD].cut = true;
    nodes[SYD].survivors = 1;
    ok(NULL, "liveness", "'members':[{'name':'syd','health':'MEMBER_HEALTH_DOWN'}]");
    fire_at(SYD, "a");
    run(10);
    gasped(5, SYD, "(may be a repeat)");
    fire("a");
    assert_string_equal(got("10 sam NTFY ALT-1")->way, "fra push repeat");
}

static void an_alert_spooled_just_before_the_heal_is_labelled(void **state)
{
    (void)state;
    nodes[SYD].cut = true;
    nodes[SYD].survivors = 1;
    fire_at(SYD, "a");
    run(7);
    gasped(5, SYD, "sam");
    fire_at(FRA, "a");
    heal();
    nodes[SYD].quorum = false;
    run(12);
    assert_string_equal(got("8 sam NTFY ALT-1")->way, "fra push repeat");
}

static void an_alert_spooled_during_an_election_is_not_labelled(void **state)
{
    (void)state;
    run(1);
    fire_at(FRA, "a");
    heal();
    run(12);
    assert_string_equal(got("2 sam NTFY ALT-1")->way, "fra push");
}

// With a bare majority and one bad link, too few members agree to call the node down.
static void a_node_that_stays_suspect_also_causes_the_label(void **state)
{
    (void)state;
    ok(NULL, "liveness", "'members':[{'name':'syd','health':'MEMBER_HEALTH_SUSPECT'}]");
    until(10);
    ok(NULL, "liveness", "'members':[{'name':'syd','health':'MEMBER_HEALTH_DOWN'}]");
    fire("a");
    assert_string_equal(got("10 sam NTFY ALT-1")->way, "fra push repeat");
}

static void an_alert_that_waited_for_a_paused_leader_is_labelled(void **state)
{
    (void)state;
    until(5);
    rig.said = rig.began;
    fire("a");
    assert_string_equal(got("5 sam NTFY ALT-1")->way, "fra push repeat");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        CASE(alerts_page_early_and_owners_after_40_seconds),
        CASE(two_survivors_page_once),
        CASE(servers_that_only_their_polls_reach_take_turns),
        CASE(an_accepted_sms_waits_for_its_receipt_after_a_stall),
        CASE(a_merge_keeps_the_timing_of_steps_taken_without_a_quorum),
        CASE(the_second_survivor_pages_if_the_first_cannot),
        CASE(a_failed_page_does_not_cancel_a_simultaneous_delivered_one),
        CASE(a_brief_suspicion_pages_nobody),
        CASE(a_member_with_a_quorum_overrules_gossip),
        CASE(a_hanging_provider_costs_two_seconds_and_steps_keep_their_order),
        CASE(a_step_waits_only_briefly_for_one_that_hangs),
        CASE(an_election_adds_no_label),
        CASE(a_short_outage_adds_the_label),
        CASE(the_label_delays_no_page),
        CASE_SCHEMA_2(schema_2_adds_no_label),
        CASE(an_alert_that_waited_for_a_paused_leader_is_labelled),
        CASE(the_majority_labels_what_a_partitioned_node_may_have_sent),
        CASE(an_alert_spooled_just_before_the_heal_is_labelled),
        CASE(an_alert_spooled_during_an_election_is_not_labelled),
        CASE(a_node_that_stays_suspect_also_causes_the_label),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
