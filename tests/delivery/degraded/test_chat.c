// SPDX-License-Identifier: Apache-2.0
// Chat commands in the spool.
#include "gasp_rig.h"

static void sam_is_paged_and_the_quorum_is_lost(void)
{
    ok("ada", "create_provider", "'provider':{'name':'slack','channel':'CHANNEL_SLACK'}");
    contact("sam", "SLACK", AFTER(3000));
    fire("a");
    got("0 sam NTFY ALT-1");
    nodes[FRA].dead = nodes[IAD].dead = true;
    nodes[SYD].survivors = 1;
    run(1);
    assert_false(wf_gasp_cut_off(nodes[SYD].g));
    run(5);
    assert_true(wf_gasp_cut_off(nodes[SYD].g));
}

static void type(const char *text)
{
    AT(SYD);
    ok(NULL, "chat", "'provider':'slack','member':'Us','id':'%s','text':'%s'", text, text);
}

static void ack_keeps_its_alert_when_the_cluster_has_another(void **state)
{
    (void)state;
    sam_is_paged_and_the_quorum_is_lost();
    type("ack");
    fire("b");
    heal();
    run(10);
    assert_false(wf_gasp_cut_off(nodes[SYD].g));
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__ACKNOWLEDGED);
    assert_int_equal(alert(2)->state, WF__ALERT_STATE__TRIGGERED);
}

// Returns the code of the command's result.
static int judge_in_sydney(struct wf_bytes command)
{
    struct wf_bytes packed;
    assert_int_equal(wf_gasp_take(nodes[SYD].g, command, &packed, &(struct wf_err){0}), WF_OK);
    Wf__Result *result = wf__result__unpack(NULL, packed.len, packed.data);
    int code = (int)result->code;
    wf__result__free_unpacked(result, NULL);
    return code;
}

static void snoozing_works_without_a_quorum_and_cover_does_not(void **state)
{
    (void)state;
    sam_is_paged_and_the_quorum_is_lost();
    rig.elsewhere = judge_in_sydney;
    assert_int_equal(
        ask(NULL, "chat", "'provider':'slack','member':'Us','id':'1','text':'accept ovr-7'"),
        WF_UNAVAILABLE);
    type("snooze 20m");
    fire("b");
    heal();
    run(10);
    assert_true(alert(1)->snoozed);
    assert_int_equal(alert(2)->state, WF__ALERT_STATE__TRIGGERED);
}

static void a_report_is_spooled_only_after_its_confirmation(void **state)
{
    (void)state;
    ok("ada", "create_provider",
       "'provider':{'name':'help','channel':'CHANNEL_SLACK','report_service':'web'}");
    sam_is_paged_and_the_quorum_is_lost();
    AT(SYD);
    ok(NULL, "chat", "'provider':'help','member':'Us','id':'1','text':'report reliability'");
    AT(SYD);
    ok(NULL, "chat", "'provider':'help','member':'Us','id':'2','text':'report now: nothing loads'");
    heal();
    run(10);
    assert_string_equal(alert(2)->signal->summary, "sam reports: nothing loads");
    assert_int_equal(recorded("reliability"), 0);
    while (next_message())
        continue;
}

// Gossip still reaches a majority.
static void an_election_is_no_loss_of_the_quorum(void **state)
{
    (void)state;
    run(7);
    assert_false(wf_gasp_cut_off(nodes[SYD].g));
    run(9);
    assert_true(wf_gasp_cut_off(nodes[SYD].g));
}

static int set_up_schema_4(void **state)
{
    int usual = world_schema;
    world_schema = 4;
    int rc = set_up(state);
    world_schema = usual;
    return rc;
}

static void nothing_is_spooled_before_the_migration(void **state)
{
    (void)state;
    sam_is_paged_and_the_quorum_is_lost();
    type("ack");
    type("page tia come");
    assert_false(wf_gasp_holds(nodes[SYD].g));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        CASE(an_election_is_no_loss_of_the_quorum),
        CASE(snoozing_works_without_a_quorum_and_cover_does_not),
        CASE(a_report_is_spooled_only_after_its_confirmation),
        CASE(ack_keeps_its_alert_when_the_cluster_has_another),
        cmocka_unit_test_setup_teardown(nothing_is_spooled_before_the_migration, set_up_schema_4,
                                        tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
