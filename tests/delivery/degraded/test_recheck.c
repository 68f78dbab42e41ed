// SPDX-License-Identifier: Apache-2.0
// A node that has reached nobody checks again before it sends.
#include <string.h>

#include "delivery/degraded/recheck.h"
#include "gasp_rig.h"

static struct node *const syd = &nodes[SYD];

// The other two keep their quorum.
static void cut_off_syd(bool offline)
{
    heal();
    syd->quorum = false;
    syd->cut = syd->connects = true;
    syd->offline = offline;
    syd->survivors = 1;
}

static void reconnect_syd(void)
{
    syd->cut = syd->offline = false;
}

static void lose_the_others(bool offline)
{
    nodes[FRA].dead = nodes[IAD].dead = true;
    syd->survivors = 1;
    syd->connects = true;
    syd->offline = offline;
}

static void probe_at_syd(bool passes)
{
    AT(SYD);
    ok(NULL, "signal",
       "'service':'web','resolve':%s,'signal':{'key':'probe/shop','summary':'shop is feared down',"
       "'severity':'ALERT_SEVERITY_CRITICAL'}",
       passes ? "true" : "false");
}

// The network returns while no attempt, or each of several attempts, is connecting.
static void return_at_each_second(void **state, bool two_providers)
{
    for (int back = 3; back < 60; back++) {
        set_up(state);
        if (two_providers)
            ok("ada", "create_provider",
               "'provider':{'name':'spare','channel':'CHANNEL_NTFY','url':'https://spare.test'}");
        contact("ada", "NTFY", AFTER(0));
        cut_off_syd(true);
        probe_at_syd(false);
        run(back);
        reconnect_syd();
        run(back + 30);
        assert_int_equal(n_sent, 0);
        assert_false(wf_gasp_pages(syd->g));
        (void)recorded("was not reached");
        (void)recorded("slow to respond");
        assert_int_equal(recorded("feared down"), 0);
        tear_down(state);
    }
}

static void no_page_leaves_when_the_network_returns_to_a_working_cluster(void **state)
{
    return_at_each_second(state, false);
}

static void trying_a_second_provider_does_not_count_as_having_paged(void **state)
{
    return_at_each_second(state, true);
}

static void the_cluster_sends_a_withdrawn_page_that_is_needed(void **state)
{
    (void)state;
    cut_off_syd(true);
    fire_at(SYD, "a");
    run(10);
    reconnect_syd();
    run(40);
    assert_int_equal(n_sent, 0);
    assert_true(recorded("not sent, because the cluster has taken over") > 0);
    assert_true(recorded("was not reached") > 0);
    assert_non_null(strstr(next_message()->line, "sam NTFY ALT-1"));
}

// It would page at 5 if it did not check.
static void the_last_survivor_checks_once(void **state)
{
    (void)state;
    lose_the_others(false);
    fire_at(SYD, "a");
    run(110);
    gasped(8, SYD, "sam");
    gasped(103, SYD, "tia");
    assert_int_equal(wf_gasp_round(syd->g), 1);
}

static void a_round_ends_when_all_members_have_refused(void **state)
{
    (void)state;
    lose_the_others(false);
    fire_at(SYD, "a");
    run(6);
    wf_gasp_all_polled(syd->g, wf_gasp_round(syd->g));
    run(20);
    gasped(7, SYD, "sam");
}

static void survivors_that_reach_each_other_do_not_wait(void **state)
{
    (void)state;
    lose_the_others(false);
    nodes[IAD].dead = false;
    nodes[IAD].survivors = syd->survivors = 2;
    nodes[IAD].rank = 1;
    fire_at(SYD, "a");
    run(20);
    gasped(5, SYD, "sam");
}

static void the_page_leaves_if_no_member_answers_after_the_return(void **state)
{
    (void)state;
    lose_the_others(true);
    fire_at(SYD, "a");
    run(11);
    syd->offline = false;
    run(60);
    gasped(18, SYD, "sam");
}

static void a_probe_that_passes_again_pages_nobody(void **state)
{
    (void)state;
    lose_the_others(true);
    probe_at_syd(false);
    run(11);
    syd->offline = false;
    run(16);
    assert_int_equal(wf_gasp_round(syd->g), 1); // which makes the probe check again
    probe_at_syd(true);
    run(200);
    assert_int_equal(n_sent, 0);
}

static void a_probe_that_still_fails_pages(void **state)
{
    (void)state;
    lose_the_others(true);
    probe_at_syd(false);
    run(11);
    syd->offline = false;
    run(60);
    gasped(18, SYD, "shop is feared down");
}

static void a_later_outage_is_checked_too(void **state)
{
    (void)state;
    cut_off_syd(false);
    fire_at(SYD, "a");
    run(60);
    gasped(8, SYD, "sam");
    syd->offline = true;
    run(109); // tia's page has failed once
    reconnect_syd();
    run(130);
    assert_true(recorded("was not reached") > 0);
    assert_non_null(strstr(next_message()->line, "tia NTFY ALT-1"));
}

static void waiting_is_no_reason_to_try_another_contact_method(void **state)
{
    (void)state;
    contact("sam", "SMS", AFTER(50));
    lose_the_others(false);
    probe_at_syd(false);
    run(40);
    gasped(11, SYD, "sam");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(no_page_leaves_when_the_network_returns_to_a_working_cluster),
        cmocka_unit_test(trying_a_second_provider_does_not_count_as_having_paged),
        CASE(the_cluster_sends_a_withdrawn_page_that_is_needed),
        CASE(the_last_survivor_checks_once),
        CASE(a_round_ends_when_all_members_have_refused),
        CASE(survivors_that_reach_each_other_do_not_wait),
        CASE(the_page_leaves_if_no_member_answers_after_the_return),
        CASE(a_probe_that_passes_again_pages_nobody),
        CASE(a_probe_that_still_fails_pages),
        CASE(a_later_outage_is_checked_too),
        CASE(waiting_is_no_reason_to_try_another_contact_method),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
