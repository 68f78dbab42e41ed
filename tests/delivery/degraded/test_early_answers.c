// SPDX-License-Identifier: Apache-2.0
// An alert waits in the spool of a node that is cut off, and the cluster accepts an answer to it.
// The rig fails a test in which an unexpected page is sent.
#include "gasp_rig.h"
#include "state/degraded/early_answers.h"

#define assert_state(number, name) assert_int_equal(alert(number)->state, WF__ALERT_STATE__##name)

// The nodes do not run meanwhile: they share one state, and so would see the answers.
static void cut_off(void)
{
    heal();
    run(1);
    nodes[FRA].dead = nodes[IAD].dead = true;
}

static void spool(int second, int node, const char *action, const char *key)
{
    while (rig.w.now < rig.began + second * 1000) {
        run((int)((rig.w.now - rig.began) / 1000) + 1);
        wf_gasp_set_time(nodes[FRA].g, rig.w.now);
        wf_gasp_set_time(nodes[IAD].g, rig.w.now);
    }
    if (node != SYD)
        AT(node);
    intake(action, key);
}

static void commit(int second, const char *action, const char *key)
{
    spool(second, SYD, action, key);
}

static void merge(int node)
{
    struct wf_gasp_way way = {.own = true, .well = true};
    assert_int_equal(carry(&nodes[node], &nodes[node], wf_gasp_offer(nodes[node].g, &way)),
                     WF_GASP_WELL);
    ok(NULL, "tick", " "); // the rig sends after its own commands
}

static int64_t alerts(void)
{
    return wf_db_int(&rig.w.s->db, 0, "SELECT count(*) FROM alerts", "");
}

static void a_resolve_ends_the_alert_and_its_repeats(void **state)
{
    (void)state;
    cut_off();
    spool(2, FRA, "TRIGGER", "a");
    spool(4, FRA, "TRIGGER", "a");
    spool(6, IAD, "TRIGGER", "a");
    commit(10, "RESOLVE", "a");
    merge(FRA);
    merge(IAD);
    run(200);
    assert_state(1, RESOLVED);
    assert_int_equal(alerts(), 1);
}

static void a_resolve_from_another_spool_counts(void **state)
{
    (void)state;
    cut_off();
    spool(2, FRA, "TRIGGER", "a");
    spool(3, IAD, "RESOLVE", "a");
    merge(IAD);
    merge(FRA);
    assert_state(1, RESOLVED);
}

static void a_resolve_follows_a_route(void **state)
{
    (void)state;
    ok("ada", "create_service", "'service':{'name':'db','policy':'p'}");
    ok("ada", "create_route", "'route':{'name':'all','service':'web','to_service':'db'}");
    a_resolve_ends_the_alert_and_its_repeats(state);
    assert_string_equal(alert(1)->service, "db");
}

static void an_acknowledgement_outlasts_later_repeats(void **state)
{
    (void)state;
    cut_off();
    spool(2, FRA, "TRIGGER", "a");
    commit(5, "ACKNOWLEDGE", "a");
    spool(10, FRA, "TRIGGER", "a");
    merge(FRA);
    run(200);
    assert_state(1, ACKNOWLEDGED);
}

static void a_good_ping_ends_a_spooled_failure(void **state)
{
    (void)state;
    ok("ada", "create_heartbeat", "'heartbeat':{'name':'job','service':'web','every':'3600s'}");
    cut_off();
    spool(2, FRA, "PING_FAILED", "job");
    commit(10, "PING", "job");
    merge(FRA);
    assert_state(1, RESOLVED);
}

static void a_firing_after_the_answers_pages(void **state)
{
    (void)state;
    cut_off();
    spool(2, FRA, "TRIGGER", "a");
    commit(4, "ACKNOWLEDGE", "a");
    commit(6, "RESOLVE", "a");
    spool(6, FRA, "TRIGGER", "a");
    merge(FRA);
    got("6 sam NTFY ALT-1");
}

static void earlier_answers_and_other_keys_stop_nothing(void **state)
{
    (void)state;
    cut_off();
    commit(2, "RESOLVE", "a");
    commit(3, "ACKNOWLEDGE", "a");
    spool(4, FRA, "TRIGGER", "a");
    commit(6, "RESOLVE", "b");
    merge(FRA);
    got("6 sam NTFY ALT-1");
}

// fra has never had a quorum when it takes the alert, so its clock may be behind.
static void fire_with_an_unchecked_clock(void)
{
    fire_at(FRA, "a");
    commits = false;
    nodes[FRA].cut = true;
    cut_off();
    commits = true;
}

static void a_single_resolve_counts_with_an_unchecked_clock(void **state)
{
    (void)state;
    fire_with_an_unchecked_clock();
    commit(6, "RESOLVE", "a");
    merge(FRA);
    assert_state(1, RESOLVED);
}

static void routine_resolves_do_not(void **state)
{
    (void)state;
    fire_with_an_unchecked_clock();
    commit(3, "RESOLVE", "a");
    commit(6, "RESOLVE", "a");
    merge(FRA);
    got("6 sam NTFY ALT-1");
}

static void a_resolve_that_prometheus_repeats_is_written_once(void **state)
{
    (void)state;
    assert_true(wf_early_resolve_is_news(&rig.w.s->db, "web", "a", rig.w.now));
    intake("RESOLVE", "a");
    assert_false(wf_early_resolve_is_news(&rig.w.s->db, "web", "a", rig.w.now + 900000));
    assert_true(wf_early_resolve_is_news(&rig.w.s->db, "db", "a", rig.w.now));
}

static void old_answers_are_forgotten(void **state)
{
    (void)state;
    intake("RESOLVE", "a");
    intake("RESOLVE", "b");
    wf_db_run(&rig.w.s->db, "UPDATE early_answers SET id = 32768 WHERE id = 2", "");
    intake("RESOLVE", "c");
    assert_int_equal(wf_db_int(&rig.w.s->db, 0, "SELECT count(*) FROM early_answers", ""), 2);
}

static void schema_2_leaves_the_alert_open(void **state)
{
    (void)state;
    cut_off();
    spool(2, FRA, "TRIGGER", "a");
    commit(6, "RESOLVE", "a");
    merge(FRA);
    got("6 sam NTFY ALT-1");
}

static void a_resolve_ends_an_alert_that_a_person_triggered_with_its_key(void **state)
{
    (void)state;
    cut_off();
    AT(FRA);
    ok("tia", "trigger_alert", "'service':'web','signal':{'key':'a','summary':'down'}");
    commit(10, "RESOLVE", "a");
    merge(FRA);
    assert_state(1, RESOLVED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        CASE(a_resolve_ends_the_alert_and_its_repeats),
        CASE(a_resolve_from_another_spool_counts),
        CASE(a_resolve_follows_a_route),
        CASE(an_acknowledgement_outlasts_later_repeats),
        CASE(a_good_ping_ends_a_spooled_failure),
        CASE(a_firing_after_the_answers_pages),
        CASE(earlier_answers_and_other_keys_stop_nothing),
        CASE(a_single_resolve_counts_with_an_unchecked_clock),
        CASE(routine_resolves_do_not),
        CASE(a_resolve_that_prometheus_repeats_is_written_once),
        CASE(old_answers_are_forgotten),
        CASE_SCHEMA_2(schema_2_leaves_the_alert_open),
        CASE(a_resolve_ends_an_alert_that_a_person_triggered_with_its_key),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
