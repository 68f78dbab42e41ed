// SPDX-License-Identifier: Apache-2.0
// How far an alert has escalated after a merge. tests/api/company has the stories with a working majority.
#include <string.h>

#include "gasp_rig.h"
#include "proto/time.h"
#include "state/core/queries/reader.h"
#include "state/alerts/alerts.h"

static int escalates_at(void)
{
    return (int)((wf_timestamp_ms(alert(1)->escalates_at) - rig.began) / 1000);
}

static int sent_alone_to(const char *user)
{
    const char *topic = wf_arena_printf(&rig.w.s->arena, "\"topic\":\"%s\"", user);
    int n = 0;

    for (n_seen = 0; n_seen < n_sent; n_seen++)
        n += strstr(sent[n_seen].text, topic) != NULL;
    return n;
}

// Takes the cluster's messages, and counts those to the user.
static int sent_by_cluster_to(const char *user)
{
    int n = 0;

    for (const struct message *m; (m = next_message());)
        n += strstr(m->line, user) != NULL;
    return n;
}

static void three_steps(void)
{
    contact("chris", "NTFY", AFTER(0));
    steps(STEP("sam", 600) "," STEP("tia", 600) "," STEP("chris", 600));
}

// Pages to sam hang, so each node ends his step about two minutes after its first page.
static void isolate(void)
{
    for (int i = 0; i < NODES; i++) {
        nodes[i].cut = true;
        nodes[i].survivors = 1;
        nodes[i].hangs = "\"topic\":\"sam\"";
    }
}

static void rejoin(int node)
{
    ticks = nodes[node].quorum = true;
}

static int escalates_on(int node)
{
    struct wf_state_reader *copy = wf_gasp_borrow(nodes[node].g);
    int64_t number = wf_db_int(copy->db, 0, "SELECT id FROM open_alerts WHERE owner = 'web'", "");
    const Wf__Alert *m = wf_alert_read(copy->db, &copy->arena, number);
    int at = (int)((wf_timestamp_ms(m->escalates_at) - rig.began) / 1000);

    assert_int_equal(m->step, 2);
    wf_gasp_give_back(nodes[node].g);
    return at;
}

static void expect_second_step_until(int ends)
{
    assert_int_equal(alert(1)->step, 2);
    assert_int_equal(escalates_at(), ends);
    assert_int_equal(sent_by_cluster_to("tia"), 0);
    n_seen = n_sent;
    assert_true(recorded("push may have it") > 0);
}

static void a_step_that_ended_early_stays_ended(void **state)
{
    (void)state;
    three_steps();
    isolate();
    run(10);
    fire_at(FRA, "a");
    run(400);
    assert_int_equal(sent_alone_to("tia"), 1);
    int ends = escalates_on(FRA);
    heal();
    run(430);
    expect_second_step_until(ends);
}

static void also_after_a_restart_of_the_node(void **state)
{
    (void)state;
    three_steps();
    isolate();
    run(10);
    fire_at(FRA, "a");
    run(300);
    int ends = escalates_on(FRA);
    end(FRA);
    start(FRA);
    run(400);
    assert_int_equal(escalates_on(FRA), ends);
    assert_int_equal(sent_alone_to("tia"), 1);
    heal();
    run(430);
    expect_second_step_until(ends);
}

// The first tick after the outage takes the second step as of 600 s, and the node has paged it long before.
static void the_clusters_late_step_repeats_no_page(void **state)
{
    (void)state;
    contact("chris", "NTFY", AFTER(30));
    steps(STEP("chris", 600) "," STEP("tia", 600) "," STEP("sam", 600));
    fire("a");
    isolate();
    nodes[FRA].hangs = "\"topic\":\"chris\"";
    nodes[IAD].dead = nodes[SYD].dead = true;
    run(650);
    int ends = escalates_on(FRA);
    heal();
    run(680);
    recorded("too many pages wait for the provider");
    expect_second_step_until(ends);
}

static void merge_two_spools(int first, int second)
{
    three_steps();
    isolate();
    run(10);
    fire_at(FRA, "a");
    run(70);
    fire_at(IAD, "a");
    run(400);
    int ends = escalates_on(FRA);
    assert_true(ends < escalates_on(IAD));
    rejoin(first);
    run(402);
    rejoin(second);
    rejoin(SYD);
    run(430);
    expect_second_step_until(ends);
}

static void of_two_spools_the_one_that_is_ahead_counts(void **state)
{
    (void)state;
    merge_two_spools(FRA, IAD);
}

static void also_if_it_is_merged_last(void **state)
{
    (void)state;
    merge_two_spools(IAD, FRA);
}

static void an_unchanged_position_is_spooled_once(void **state)
{
    (void)state;
    isolate();
    nodes[FRA].hangs = NULL;
    run(10);
    fire_at(FRA, "a");
    run(20);
    size_t records = nodes[FRA].records;
    end(FRA);
    start(FRA);
    run(35);
    assert_int_equal(sent_alone_to("sam"), 1);
    assert_int_equal(nodes[FRA].records, records);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        CASE(a_step_that_ended_early_stays_ended),
        CASE(also_after_a_restart_of_the_node),
        CASE(the_clusters_late_step_repeats_no_page),
        CASE(of_two_spools_the_one_that_is_ahead_counts),
        CASE(also_if_it_is_merged_last),
        CASE(an_unchanged_position_is_spooled_once),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
