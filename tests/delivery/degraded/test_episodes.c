// SPDX-License-Identifier: Apache-2.0
// An alert fires at a node that is cut off, and its resolve goes to the cluster. The next firing pages.
#include <inttypes.h>
#include <string.h>

#include "gasp_rig.h"
#include "state/paging.h"
#include "state/degraded/spooled.h"

// As Prometheus says it: the alert has begun in that second.
static void repeat(int began)
{
    ok(NULL, "intake",
       "'key_hash':" KEY ",'items':[{'action':1,'lease_seconds':3600,'began_ms':%" PRId64
       ",'signal':{'key':'a'}}]",
       rig.began + began * 1000);
}

static void cut_fra_off(void)
{
    heal();
    run(1);
    nodes[FRA].cut = true;
    nodes[FRA].quorum = false;
}

static void sam_acknowledges_at_fra(void)
{
    run(40);
    const char *id = gasped(34, FRA, "sam");
    AT(FRA);
    ok("sam", "acknowledge_alert", "'alert_id':'%s'", id);
    run(50);
}

static void fra_comes_back(int at)
{
    run(at);
    nodes[FRA].cut = false;
    heal();
    run(at + 20);
}

static void a_repeat_after_the_heal_pages_nobody(void **state)
{
    (void)state;
    cut_fra_off();
    fire_at(FRA, "a");
    sam_acknowledges_at_fra();
    fra_comes_back(100);
    fire("a");
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__ACKNOWLEDGED);
}

static void nor_does_one_before_the_resolve(void **state)
{
    (void)state;
    cut_fra_off();
    fire_at(FRA, "a");
    sam_acknowledges_at_fra();
    fire_at(FRA, "a");
    run(60);
    intake("RESOLVE", "a");
    fra_comes_back(100);
}

static void pages_once_after_the_heal(void)
{
    fra_comes_back(100);
    fire("a");
    got("120 sam NTFY ALT-1");
    act("sam", "acknowledge", 1);
    run(200);
    fire("a");
}

static void but_a_firing_after_a_resolve_that_found_no_alert_does(void **state)
{
    (void)state;
    cut_fra_off();
    fire_at(FRA, "a");
    sam_acknowledges_at_fra();
    intake("RESOLVE", "a");
    pages_once_after_the_heal();
}

static void from_schema_3_on_that_firing_opens_a_new_alert(void **state)
{
    (void)state;
    cut_fra_off();
    fire_at(FRA, "a");
    sam_acknowledges_at_fra();
    intake("RESOLVE", "a");
    fra_comes_back(100);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__RESOLVED);
    assert_string_equal(alert(1)->acknowledged_by, "sam");
    fire("a");
    got("120 sam NTFY ALT-2");
}

static void also_if_the_resolve_came_before_the_acknowledgement(void **state)
{
    (void)state;
    cut_fra_off();
    fire_at(FRA, "a");
    run(10);
    intake("RESOLVE", "a");
    sam_acknowledges_at_fra();
    pages_once_after_the_heal();
}

static void or_the_firing_is_in_the_spool(void **state)
{
    (void)state;
    cut_fra_off();
    fire_at(FRA, "a");
    sam_acknowledges_at_fra();
    intake("RESOLVE", "a");
    run(62);
    fire_at(FRA, "a");
    nodes[FRA].dead = true; // all have one state here, so its next copy would know of the resolve
    run(100);
    intake("RESOLVE", "a"); // as one of another key of that row
    nodes[FRA].cut = false;
    nodes[FRA].ways[IAD].well = true;
    carry(&nodes[FRA], &nodes[IAD], wf_gasp_offer(nodes[FRA].g, &nodes[FRA].ways[IAD]));
    run(105);
    ok(NULL, "tick", " "); // the rig sends after its own commands
    got("105 sam NTFY ALT-1");
}

static void a_new_start_pages_without_a_quorum(void **state)
{
    (void)state;
    cut_fra_off();
    AT(FRA);
    repeat(0);
    sam_acknowledges_at_fra();
    AT(FRA);
    repeat(0);
    size_t records = nodes[FRA].records;
    run(120);
    AT(FRA);
    repeat(0);
    assert_int_equal(nodes[FRA].records, records);
    AT(FRA);
    repeat(110);
    run(130);
    gasped(123, FRA, "sam");
    fra_comes_back(130);
}

static void so_does_a_failure_after_a_good_ping(void **state)
{
    (void)state;
    ok("ada", "create_heartbeat", "'heartbeat':{'name':'job','service':'web','every':'3600s'}");
    cut_fra_off();
    AT(FRA);
    intake("PING_FAILED", "job");
    sam_acknowledges_at_fra();
    intake("PING", "job");
    fra_comes_back(100);
    intake("PING_FAILED", "job");
    got("120 sam NTFY ALT-1");
}

// Returns what goes into the log for such a repeat; 0: nothing.
static int news(int began)
{
    Wf__IntakeItem item = WF__INTAKE_ITEM__INIT, *items = &item;
    Wf__Signal signal = WF__SIGNAL__INIT;
    uint8_t hash[WF_HASH_SIZE];
    size_t n = 1;
    sqlite3_stmt *q = wf_db_query(&rig.w.s->db, "SELECT secret_hash FROM routing_keys", "");
    assert_true(wf_db_next(&rig.w.s->db, q));
    memcpy(hash, sqlite3_column_blob(q, 0), sizeof hash);
    wf_db_done(q);
    signal.key = "a";
    item.action = WF__INTAKE_ACTION__TRIGGER;
    item.signal = &signal;
    item.began_ms = rig.began + began * 1000;
    assert_int_equal(wf_state_news(rig.w.r, hash, rig.w.now, &items, &n, NULL), WF_OK);
    return n > 0 ? (int)item.action : 0;
}

static void and_after_the_heal(void **state)
{
    (void)state;
    cut_fra_off();
    AT(FRA);
    repeat(0);
    sam_acknowledges_at_fra();
    fra_comes_back(100);
    assert_int_equal(news(0), 0);
    assert_int_equal(news(4000), 0); // the source's clock is wrong
    assert_int_equal(news(115), WF__INTAKE_ACTION__TRIGGER);
    repeat(115);
    got("120 sam NTFY ALT-1");
    assert_int_equal(news(115), 0);
}

static void so_it_does_after_what_may_have_been_a_resolve(void **state)
{
    (void)state;
    heal();
    repeat(0);
    got("0 sam NTFY ALT-1");
    act("sam", "acknowledge", 1);
    run(70);
    for (int i = 0; i < 2; i++)
        ok(NULL, "intake",
           "'key_hash':" KEY ",'items':[{'action':1,'may_be_over':true,'signal':{'key':'a'}}]");
    run(100);
    assert_int_equal(news(90), WF__INTAKE_ACTION__TRIGGER);
    repeat(90);
    got("100 sam NTFY ALT-1");
}

// A node with two times has got it. By the source's clock the alert fires until that second.
static void in_doubt(int ends)
{
    ok(NULL, "intake",
       "'key_hash':" KEY ",'items':[{'action':1,'may_be_over':true,'lease_seconds':300,"
       "'ends_ms':%" PRId64 ",'signal':{'key':'a'}}]",
       rig.began + ends * 1000);
}

// Each of two nodes then has a spool of its own.
static void sam_acknowledges_and_two_are_cut_off(void)
{
    heal();
    fire("a");
    got("0 sam NTFY ALT-1");
    act("sam", "acknowledge", 1);
    cut_fra_off();
    nodes[IAD].cut = true;
    nodes[IAD].quorum = false;
    nodes[FRA].dead = nodes[IAD].dead = true; // neither pages by itself
    run(10);
}

static void merge_spool_of(int node)
{
    struct wf_gasp_way way = {.well = true};
    nodes[node].cut = false;
    wf_gasp_set_time(nodes[node].g, rig.w.now);
    assert_int_equal(carry(&nodes[node], &nodes[SYD], wf_gasp_offer(nodes[node].g, &way)),
                     WF_GASP_WELL);
    run((int)((rig.w.now - rig.began) / 1000) + 5);
    ok(NULL, "tick", " ");
}

static void at_now(int node)
{
    wf_gasp_set_time(nodes[node].g, rig.w.now);
    AT(node);
}

static void also_if_the_firing_is_merged_first(void **state)
{
    (void)state;
    sam_acknowledges_and_two_are_cut_off();
    at_now(FRA);
    in_doubt(10);
    run(20);
    at_now(IAD);
    fire("a");
    run(30);
    merge_spool_of(IAD);
    merge_spool_of(FRA);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__TRIGGERED);
    run(100);
    got("60 sam NTFY ALT-1"); // a minute after his last page
}

static void an_older_resolve_does_not_end_what_may_have_fired_since(void **state)
{
    (void)state;
    sam_acknowledges_and_two_are_cut_off();
    at_now(FRA);
    intake("RESOLVE", "a");
    run(20);
    at_now(IAD);
    in_doubt(25);
    run(30);
    merge_spool_of(IAD);
    merge_spool_of(FRA);
    run(100);
    got("60 sam NTFY ALT-1"); // a minute after his last page
}

static void but_the_same_resolve_does(void **state)
{
    (void)state;
    sam_acknowledges_and_two_are_cut_off();
    at_now(FRA);
    intake("RESOLVE", "a");
    run(20);
    at_now(IAD);
    in_doubt(10);
    run(30);
    merge_spool_of(IAD);
    merge_spool_of(FRA);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__RESOLVED);
}

// The node has forwarded the resolve, and has spooled it when no answer came. TCP brings the first one after all.
static void a_late_twin_of_a_resolve_drops_no_spooled_firing(void **state)
{
    (void)state;
    sam_acknowledges_and_two_are_cut_off();
    at_now(FRA);
    intake("RESOLVE", "a");
    run(13);
    at_now(FRA);
    fire("a");
    run(16);
    rig.said = rig.began + 9000;
    intake("RESOLVE", "a");
    merge_spool_of(FRA);
    run(100);
    got("60 sam NTFY ALT-2");
}

// It has waited in the socket of a node that stood still.
static void a_spooled_resolve_can_be_late_too(void **state)
{
    (void)state;
    sam_acknowledges_and_two_are_cut_off();
    fire("a");
    run(20);
    at_now(FRA);
    rig.said = rig.began + 5000;
    intake("RESOLVE", "a");
    merge_spool_of(FRA);
    run(100);
    got("60 sam NTFY ALT-1");
}

static void a_doubt_names_the_open_alert(void **state)
{
    (void)state;
    cut_fra_off();
    AT(FRA);
    in_doubt(0);
    sam_acknowledges_at_fra();
    nodes[FRA].dead = true;
    uint64_t id = 0;
    for (size_t i = nodes[FRA].records; i-- > 0;) {
        Wf__SpoolItem *item =
            wf__spool_item__unpack(NULL, nodes[FRA].disk[i].len, nodes[FRA].disk[i].data);
        id = item->id;
        wf__spool_item__free_unpacked(item, NULL);
    }
    fire("a");
    got("50 sam NTFY ALT-1");
    merge_spool_of(FRA);
    assert_int_equal(wf_spooled_alert(&rig.w.s->db, (int64_t)id), 1);
}

static void the_clusters_time_ends_a_doubt(void **state)
{
    (void)state;
    heal();
    in_doubt(1500);
    got("0 sam NTFY ALT-1");
    act("sam", "acknowledge", 1);
    run(70);
    in_doubt(1500);
    run(80);
    fire("a");
    run(1400);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__ACKNOWLEDGED);
}

static void but_not_where_no_spool_had_a_part(void **state)
{
    (void)state;
    heal();
    repeat(0);
    got("0 sam NTFY ALT-1");
    act("sam", "acknowledge", 1);
    run(100);
    assert_int_equal(news(90), WF__INTAKE_ACTION__RENEW);
    repeat(90);
    AT(FRA);
    repeat(90); // the cluster has heard of that start
    run(120);
}

static void a_resolve_from_when_the_clocks_were_ahead_drops_no_alert(void **state)
{
    (void)state;
    fire("a");
    got("0 sam NTFY ALT-1");
    world_pass(&rig.w, 1000);
    intake("RESOLVE", "a");
    world_pass(&rig.w, -1000);
    ok(NULL, "tick", " ");
    cut_fra_off();
    fire_at(FRA, "a");
    run(70);
    assert_int_equal(n_sent, 1);
    n_seen = n_sent;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        CASE(a_repeat_after_the_heal_pages_nobody),
        CASE(nor_does_one_before_the_resolve),
        CASE_SCHEMA_2(but_a_firing_after_a_resolve_that_found_no_alert_does),
        CASE_SCHEMA_2(also_if_the_resolve_came_before_the_acknowledgement),
        CASE_SCHEMA_2(or_the_firing_is_in_the_spool),
        CASE(from_schema_3_on_that_firing_opens_a_new_alert),
        CASE(a_new_start_pages_without_a_quorum),
        CASE_SCHEMA_2(so_does_a_failure_after_a_good_ping),
        CASE(and_after_the_heal),
        CASE(a_resolve_from_when_the_clocks_were_ahead_drops_no_alert),
        CASE(so_it_does_after_what_may_have_been_a_resolve),
        CASE(also_if_the_firing_is_merged_first),
        CASE(an_older_resolve_does_not_end_what_may_have_fired_since),
        CASE(a_late_twin_of_a_resolve_drops_no_spooled_firing),
        CASE(a_spooled_resolve_can_be_late_too),
        CASE(but_the_same_resolve_does),
        CASE(a_doubt_names_the_open_alert),
        CASE(the_clusters_time_ends_a_doubt),
        CASE(but_not_where_no_spool_had_a_part),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
