// SPDX-License-Identifier: Apache-2.0
// A long spool is merged slowly. The rig fails a test in which an unexpected page is sent.
#include "gasp_rig.h"

#include <stdio.h>
#include <string.h>

#include "state/core/queries/reader.h"

#define assert_state(number, name) assert_int_equal(alert(number)->state, WF__ALERT_STATE__##name)
#define TEST(name)                 static void name([[maybe_unused]] void **state)

enum { FILLER = 350, PART_S = 10 };

static int second(void)
{
    return (int)((rig.w.now - rig.began) / 1000);
}

static const char *key_of(int i)
{
    static char key[20];

    (void)snprintf(key, sizeof key, "k%d", i);
    return key;
}

static int64_t count(const char *query)
{
    return wf_db_int(&rig.w.s->db, 0, query, "");
}

// Items that wake nobody, and push what follows into a later part.
static void fill_spool(void)
{
    for (int i = 0; i < FILLER; i++) {
        AT(FRA);
        assert_int_equal(intake("RESOLVE", key_of(i)), WF_OK);
    }
}

// fra is the last server, and pages sam for a and b together. Their step ends in second 100.
static const char *page_at_fra(void)
{
    nodes[IAD].dead = nodes[SYD].dead = true;
    fire_at(FRA, "a");
    fire_at(FRA, "b");
    run(40);
    const char *first = gasped(33, FRA, "sam");
    fill_spool();
    return first;
}

static void return_in(int at)
{
    nodes[FRA].dead = true; // the test makes its offers
    ticks = true;
    run(at);
}

// Returns false if the spool is empty.
static bool merge_part(void)
{
    struct wf_gasp_way way = {.well = true};

    if (!wf_gasp_holds(nodes[FRA].g))
        return false;
    wf_gasp_set_time(nodes[FRA].g, rig.w.now);
    Wf__SpoolCommand *part = wf_gasp_offer(nodes[FRA].g, &way);
    wf_gasp_answered(nodes[FRA].g, &way, carry(&nodes[FRA], &nodes[FRA], part));
    return true;
}

static void merge_slowly(void)
{
    return_in(95);
    while (merge_part())
        run(second() + PART_S);
    run(200);
}

TEST(an_acknowledgement_in_a_later_part_holds_only_its_alert)
{
    const char *id = page_at_fra();
    AT(FRA);
    ok("sam", "acknowledge_alert", "'alert_id':'%s'", id);
    merge_slowly();
    got("100 tia NTFY ALT-2");
    assert_state(1, ACKNOWLEDGED);
    assert_int_equal(alert(1)->step, 1);
}

TEST(an_answer_to_a_page_holds_all_its_alerts)
{
    page_at_fra();
    struct wf_state_reader *copy = wf_gasp_borrow(nodes[FRA].g);
    int64_t page = wf_db_int(copy->db, 0, "SELECT id FROM spooled WHERE page", "");
    wf_gasp_give_back(nodes[FRA].g);
    AT(FRA);
    ok(NULL, "answer", "'page':%lld,'answer':'ANSWER_ACKNOWLEDGE'", (long long)page);
    merge_slowly();
    assert_state(1, ACKNOWLEDGED);
    assert_state(2, ACKNOWLEDGED);
}

TEST(a_sources_resolve_holds_its_alert)
{
    page_at_fra();
    AT(FRA);
    intake("RESOLVE", "b");
    merge_slowly();
    got("100 tia NTFY ALT-1");
    assert_state(2, RESOLVED);
}

TEST(an_answer_holds_the_clusters_own_alerts)
{
    fire("a");
    unsigned page = got("0 sam NTFY ALT-1")->page;
    nodes[IAD].dead = nodes[SYD].dead = true;
    run(40);
    fill_spool();
    AT(FRA);
    ok(NULL, "answer", "'page':%u,'answer':'ANSWER_ACKNOWLEDGE'", page);
    merge_slowly();
    assert_state(1, ACKNOWLEDGED);
}

TEST(the_step_follows_if_the_answer_never_comes)
{
    const char *id = page_at_fra();
    AT(FRA);
    ok("sam", "acknowledge_alert", "'alert_id':'%s'", id);
    return_in(95);
    merge_part();
    run(124);
    assert_int_equal(alert(1)->step, 1);
    run(125);
    assert_int_equal(alert(1)->step, 2);
    run(170);
    got("100 tia NTFY ALT-2");
    got("160 tia NTFY ALT-1");
}

// --- clocks ---

// Both sides get the alert, and the majority resolves it in second 20.
static void resolve_at_the_majority(void)
{
    heal();
    run(1);
    nodes[FRA].dead = nodes[IAD].dead = true;
    fire_at(FRA, "a");
    fire("a");
    got("1 sam NTFY ALT-1");
    run(20);
    intake("RESOLVE", "a");
    run(70);
}

// Each request takes three seconds. Returns the number of requests.
static int transfer(int behind_s)
{
    struct wf_gasp_way way = {.well = true};
    struct wf_gasp *g = nodes[FRA].g;
    int requests = 0;

    wf_gasp_check_clock(&way, true);
    for (; wf_gasp_holds(g); requests++) {
        wf_gasp_set_time(g, rig.w.now - behind_s * 1000);
        Wf__SpoolCommand *part = wf_gasp_offer(g, &way);
        run(second() + 3);
        enum wf_gasp_answer answer = carry(&nodes[FRA], &nodes[SYD], part);
        wf_gasp_set_time(g, rig.w.now - behind_s * 1000);
        wf_gasp_hear_time(g, &way, rig.w.now);
        wf_gasp_answered(g, &way, answer);
        ok(NULL, "tick", " "); // the rig sends after its own commands
    }
    run(second() + 10);
    return requests;
}

TEST(a_slow_transfer_reopens_nothing)
{
    resolve_at_the_majority();
    assert_int_equal(transfer(0), 2);
    assert_int_equal(count("SELECT count(*) FROM alerts"), 1);
}

TEST(a_clock_that_is_behind_still_pages)
{
    resolve_at_the_majority();
    transfer(30);
    assert_non_null(next_message());
    assert_state(2, TRIGGERED);
}

TEST(a_late_beat_is_no_jump_of_the_clock)
{
    resolve_at_the_majority();
    wf_gasp_set_time(nodes[FRA].g, rig.w.now);
    nodes[FRA].dead = false;
    run(90);
    assert_false(wf_gasp_holds(nodes[FRA].g));
    assert_int_equal(count("SELECT count(*) FROM alerts"), 1);
}

TEST(a_flood_that_people_have_resolved_stays_resolved)
{
    heal();
    run(1);
    nodes[FRA].dead = nodes[IAD].dead = true;
    for (int i = 0; i < FILLER; i++) {
        fire_at(FRA, key_of(i));
        fire(key_of(i));
    }
    run(20);
    for (int i = 1; i <= FILLER; i++)
        i % 2 ? (void)ask("sam", "resolve_alert", "'alert_id':'ALT-%d'", i)
              : (void)intake("RESOLVE", key_of(i - 1));
    run(30);
    while (next_message())
        continue;
    while (merge_part())
        continue;
    run(200);
    assert_int_equal(count("SELECT count(*) FROM alerts"), FILLER);
}

// --- the copy ---

TEST(a_restart_takes_a_long_spool_in_slices)
{
    const char *id = page_at_fra();
    fill_spool();
    AT(FRA);
    ok("sam", "acknowledge_alert", "'alert_id':'%s'", id);
    end(FRA);
    start(FRA);
    while (!wf_gasp_has_copy(nodes[FRA].g))
        wf_gasp_beat(nodes[FRA].g, &(struct wf_gasp_moment){.now = rig.w.now += 1000});
    assert_true(wf_gasp_has_work(nodes[FRA].g));
    assert_null(wf_gasp_borrow(nodes[FRA].g)); // half a spool must page nobody
    run(110);
    assert_false(wf_gasp_has_work(nodes[FRA].g));
    assert_string_not_equal(gasped(103, FRA, "tia"), "");
    assert_null(strstr(sent[n_seen - 1].text, "2 alerts"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        CASE(an_acknowledgement_in_a_later_part_holds_only_its_alert),
        CASE(an_answer_to_a_page_holds_all_its_alerts),
        CASE(a_sources_resolve_holds_its_alert),
        CASE(an_answer_holds_the_clusters_own_alerts),
        CASE(the_step_follows_if_the_answer_never_comes),
        CASE(a_slow_transfer_reopens_nothing),
        CASE(a_clock_that_is_behind_still_pages),
        CASE(a_late_beat_is_no_jump_of_the_clock),
        CASE(a_flood_that_people_have_resolved_stays_resolved),
        CASE(a_restart_takes_a_long_spool_in_slices),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
