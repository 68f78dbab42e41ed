// SPDX-License-Identifier: Apache-2.0
// Polls of several nodes that tell each other notes, in steps of 100 ms.
#include "base/limits/probes.h"
#include "inbound/probe/note.h"

#include <stdio.h>
#include <string.h>

#include "check.h"

enum { NODES = 9, TARGETS = 4, STEP_MS = 100 };

static struct {
    struct node {
        struct wf_poll poll;
        struct wf_poll_target targets[TARGETS], *list[TARGETS];
        unsigned checks, notes;
    } nodes[NODES];
    const char *regions;       // a letter for each node
    unsigned failing[TARGETS]; // sets of nodes
    unsigned dead, stuck;
    unsigned told; // the set of verdicts on target 0 that the last node has had
    int64_t now;
    uint64_t number;
} w;

#define V(v)     WF__PROBE_VERDICT__##v
#define LAST     (&w.nodes[strlen(w.regions) - 1])
#define is(k, v) assert_int_equal(LAST->targets[k].ruling.verdict, V(v))

static void step(unsigned i)
{
    struct node *n = &w.nodes[i];
    struct wf_roster roster = {.n = (unsigned)strlen(w.regions)};
    struct wf_rumor r = {.member = i + 1};
    struct wf_arena a;
    for (unsigned k = 0; k < roster.n; k++)
        roster.members[k] = (struct wf_roster_member){
            k + 1, .region = {w.regions[k]}, .self = k == i, .reachable = !(w.dead >> k & 1)};
    wf_poll_roster(&n->poll, &roster);
    wf_poll_step(&n->poll, w.now, w.now);
    for (unsigned k = 0; k < n->poll.n; k++) {
        if (!wf_poll_is_due(n->list[k], w.now))
            continue;
        n->checks++;
        wf_poll_begun(n->list[k], w.now);
        wf_poll_result(
            &n->poll, n->list[k],
            (struct wf_ballot){.vote = w.failing[k] >> i & 1 ? WF__VOTE__FAILS : WF__VOTE__PASSES},
            w.now);
    }
    if (!(r.len = wf_note_of_votes(&n->poll, ++w.number, w.now, r.data, &r.urgent)))
        return;
    n->notes++;
    wf_arena_init(&a, 1 << 16);
    for (unsigned k = 0; k < roster.n; k++)
        assert_true(wf_note_hear(&w.nodes[k].poll, NULL, &a, &r, w.now));
    wf_arena_free(&a);
}

static void run(int64_t ms)
{
    w.told = 0;
    for (unsigned i = 0; i < NODES; i++)
        w.nodes[i].checks = w.nodes[i].notes = 0;
    for (; ms > 0; ms -= STEP_MS) {
        w.now += STEP_MS;
        for (unsigned i = 0; w.regions[i]; i++)
            if (!((w.dead | w.stuck) >> i & 1))
                step(i);
        w.told |= 1u << LAST->targets[0].ruling.verdict & ~1u;
    }
}

static void begin(const char *regions, unsigned targets, int64_t every_ms)
{
    memset(&w, 0, sizeof w);
    w.regions = regions;
    for (struct node *n = w.nodes; n < w.nodes + NODES; n++) {
        n->poll = (struct wf_poll){.targets = n->list, .n = targets};
        for (unsigned k = 0; k < targets; k++)
            *(n->list[k] = &n->targets[k]) =
                (struct wf_poll_target){k + 1, k + 1, every_ms, .ruling.timeout_ms = 1000};
    }
    run(2000);
    is(0, UP);
}

static void the_target_sees_one_check_in_each_interval(void **state)
{
    (void)state;
    begin("aabcc", 1, 2000);
    for (int i = 0; i < 6; i++) {
        run(2000);
        assert_int_equal(w.nodes[0].checks + w.nodes[2].checks + w.nodes[3].checks, 1);
    }
    run(60000);
    for (unsigned i = 0; i < 5; i++) {
        assert_int_equal(w.nodes[i].checks, i == 1 || i == 4 ? 0 : 10);
        assert_int_equal(w.nodes[i].notes, i == 1 || i == 4 ? 0 : 6); // only summaries
    }
    w.dead = 1 << 0 | 1 << 2; // a has another node, and b has none
    run(1000);
    run(60000);
    assert_int_equal(w.nodes[1].checks, 15);
    assert_int_equal(w.nodes[3].checks, 15);
    w.stuck = 1 << 3;
    run(WF_VOTE_LIFE_MS + 1000);
    assert_true(w.nodes[4].checks > 0);
    assert_int_equal(w.told, 1 << V(UP));
}

static void only_chosen_regions_check_and_count(void **state)
{
    (void)state;
    begin("abcde", 1, 2000);
    assert_int_equal(wf_poll_excluded(&LAST->poll, (const char *[]){"gone"}, 1), 0);
    for (struct node *n = w.nodes; n <= LAST; n++)
        n->targets[0].excluded = wf_poll_excluded(&n->poll, (const char *[]){"b", "c"}, 2);
    run(10000); // the other regions withdraw their votes
    run(60000);
    for (unsigned i = 0; i < 5; i++)
        assert_int_equal(w.nodes[i].checks, i == 1 || i == 2 ? 15 : 0);
    w.failing[0] = 1 << 1 | 1 << 2;
    run(5000 + WF_CONFIRM_MS);
    is(0, DOWN);
}

static void one_failure_is_no_vote_and_two_ask_everybody(void **state)
{
    (void)state;
    begin("abcde", 1, 3600000);
    w.failing[0] = ~0u;
    LAST->targets[0].turn = true;
    run(STEP_MS);
    w.failing[0] = 0;
    run(5000);
    assert_int_equal(LAST->checks, 1);
    assert_int_equal(LAST->notes + w.nodes[0].checks, 0);
    w.failing[0] = ~0u;
    LAST->targets[0].turn = true;
    run(WF_CONFIRM_MS + 4 * STEP_MS);
    is(0, DOWN);
    w.failing[0] = 0;
    LAST->targets[0].turn = true;
    run(6000);
    assert_int_equal(w.nodes[0].checks, 3);
    assert_int_equal(w.told, 1 << V(DOWN) | 1 << V(UP)); // and no partial between them
}

// Fails all regions from the next check on. Returns the verdicts during the failure and the next minute.
static unsigned outage(int64_t ms)
{
    w.failing[0] = ~0u;
    LAST->targets[0].turn = true;
    run(ms);
    unsigned told = w.told;
    w.failing[0] = 0;
    run(60000);
    return told | w.told;
}

static void only_a_lasting_failure_changes_the_verdict(void **state)
{
    static const int64_t intervals[] = {1000, 10000, 3600000};
    (void)state;
    for (size_t i = 0; i < 6; i++) {
        begin(i < 3 ? "a" : "abc", 1, intervals[i % 3]);
        assert_int_equal(outage(WF_CONFIRM_MS - STEP_MS), 1 << V(UP));
        for (struct node *n = w.nodes; n <= LAST; n++)
            n->targets[0].ruling.down_after_ms = 30000;
        for (int64_t ms = 2000; ms <= 30000; ms += 2000) {
            assert_int_equal(outage(ms), 1 << V(UP));
            run(WF_FLAP_WINDOW_MS / 2);
        }
        assert_true(outage(42000) & 1 << V(DOWN));
    }
}

// Returns the number of the outage after which the probe is flapping, or 0.
static int outages_until_flapping(const char *regions, int64_t every_s, int64_t down_after_s,
                                  int64_t down_s, int64_t up_s)
{
    begin(regions, 1, every_s * 1000);
    for (struct node *n = w.nodes; n <= LAST; n++) {
        n->targets[0].ruling.down_after_ms = down_after_s * 1000;
        n->targets[0].ruling.every_ms = every_s * 1000;
    }
    for (int i = 1; i <= 2 * WF_FLAP_FALLS; i++) {
        w.failing[0] = ~0u;
        LAST->targets[0].turn = true;
        run(down_s * 1000);
        assert_false(w.told & 1 << V(DOWN));
        w.failing[0] = 0;
        run(up_s * 1000);
        if (w.told & 1 << V(FLAPPING))
            return i;
    }
    return 0;
}

static void repeated_outages_below_down_after_are_flapping(void **state)
{
    (void)state;
    for (int i = 0; i < 2; i++) {
        const char *regions = i ? "abc" : "a";
        assert_int_equal(outages_until_flapping(regions, 10, 600, 540, 360), 3);
        assert_int_equal(outages_until_flapping(regions, 600, 30, 25, 1175), 3);
        assert_int_equal(outages_until_flapping(regions, 10, 3600, 20, 600), 0);
        assert_int_equal(outages_until_flapping(regions, 10, 30, 2, 15), 0);
        assert_int_equal(outages_until_flapping(regions, 10, 30, 30, 15), 3);
        assert_int_equal(outage(20000), 1 << V(FLAPPING));
        assert_true(outage(42000) & 1 << V(DOWN));
        run(WF_FLAP_CALM_MS);
        is(0, UP);
    }
}

static void each_number_of_dead_and_failing_regions_has_its_verdict(void **state)
{
    (void)state;
    for (unsigned n = 1; n <= NODES; n++)
        for (unsigned dead = 0; dead < n; dead++)
            for (unsigned failing = 0, left = n - dead; failing <= left; failing++) {
                begin(&"abcdefghi"[NODES - n], 1, 1000);
                w.dead = (1u << dead) - 1;
                w.failing[0] = (1u << (dead + failing)) - 1;
                run(left > dead ? 16000 : 27000);
                assert_int_equal(LAST->targets[0].ruling.verdict, left <= dead         ? V(UNKNOWN)
                                                                  : failing > left / 2 ? V(DOWN)
                                                                  : failing            ? V(PARTIAL)
                                                                                       : V(UP));
                assert_int_equal(LAST->targets[0].ruling.feared,
                                 left <= dead && failing > left / 2);
            }
    assert_int_equal(wf_ruling_of((struct wf_vote_count){3, 1, 2, 0}, true), V(PARTIAL));
    assert_int_equal(wf_ruling_of((struct wf_vote_count){3, 0, 2, 0}, true), V(DOWN));
}

static void the_first_votes_do_not_decide_what_the_others_can_turn(void **state)
{
    struct wf_ruling r = {.timeout_ms = 1000};
    (void)state;
    wf_ruling_step(&r, (struct wf_vote_count){5, 1, 2, 2}, 1);
    assert_int_equal(r.verdict, V(UNSPECIFIED));
    wf_ruling_step(&r, (struct wf_vote_count){5, 0, 3, 2}, 2);
    assert_int_equal(r.verdict, V(DOWN));
    wf_ruling_step(&r, (struct wf_vote_count){5, 3, 0, 2}, 15000);
    assert_int_equal(r.verdict, V(UP));
}

static void a_region_that_fails_most_abstains_but_an_outage_of_all_is_down(void **state)
{
    (void)state;
    begin("abc", 4, 1000);
    w.failing[0] = w.failing[1] = w.failing[2] = 1;
    run(20000);
    assert_true(wf_poll_is_impaired(&LAST->poll, "a"));
    assert_int_equal(w.told, 1 << V(UP));
    w.failing[0] = w.failing[1] = w.failing[2] = w.failing[3] = ~0u;
    run(3000 + WF_CONFIRM_MS);
    assert_false(wf_poll_is_impaired(&LAST->poll, "a"));
    is(0, DOWN);
}

static void one_makers_probes_take_no_vote_from_anothers(void **state)
{
    (void)state;
    begin("abc", 4, 1000);
    for (unsigned i = 0; i < 3; i++)
        w.nodes[i].targets[0].maker = 1;
    w.failing[1] = w.failing[2] = w.failing[3] = 1;
    w.failing[0] = 3;
    run(20000);
    is(0, DOWN);
    w.failing[0] = 1;
    run(20000);
    assert_true(wf_poll_is_impaired(&LAST->poll, "a"));
}

static void canaries_take_a_vote_unless_they_fail_everywhere(void **state)
{
    (void)state;
    begin("aabc", 2, 1000);
    for (unsigned i = 0; i < 4; i++) {
        w.nodes[i].targets[1].canary = true;
        w.nodes[i].targets[1].every_ms = 3600000;
    }
    run(1000);
    w.failing[0] = w.failing[1] = 1;
    run(20000);
    assert_true(LAST->poll.impaired[0] && w.nodes[1].checks > 0);
    assert_false(wf_poll_is_impaired(&LAST->poll, "a"));
    assert_int_equal(w.told, 1 << V(UP));
    w.failing[0] = w.failing[1] = 7;
    run(40000);
    is(0, UNKNOWN);
    assert_false(w.told & 1 << V(DOWN));
    w.failing[0] = w.failing[1] = ~0u;
    run(5000 + WF_CONFIRM_MS);
    is(0, DOWN);
}

static void flap(void)
{
    w.failing[0] = ~0u;
    run(2000 + WF_CONFIRM_MS);
    w.failing[0] = 0;
    run(8000);
}

static void flapping_keeps_an_alert_and_holds_none_back(void **state)
{
    (void)state;
    begin("abc", 1, 1000);
    for (int i = 0; i < WF_FLAP_FALLS; i++) {
        is(0, UP);
        flap();
    }
    is(0, FLAPPING);
    flap();
    assert_true(w.told & 1 << V(DOWN)); // no alert was open
    LAST->targets[0].ruling.down_is_told = true;
    flap();
    assert_int_equal(w.told, 1 << V(FLAPPING));
    w.failing[0] = ~0u;
    run(WF_FLAP_LASTING_MS + 2000 + WF_CONFIRM_MS);
    is(0, DOWN);
    w.failing[0] = 0;
    run(WF_FLAP_CALM_MS);
    is(0, FLAPPING);
    run(8000);
    is(0, UP);
}

static void only_outages_of_the_target_itself_are_crashes(void **state)
{
    (void)state;
    begin("abc", 1, 1000);
    for (int i = 0; i < WF_FLAP_FALLS; i++) {
        w.failing[0] = 1; // one region's network
        run(30000);
        w.failing[0] = 0;
        run(8000);
    }
    is(0, FLAPPING);
    for (int i = 0; i < WF_FLAP_FALLS; i++) {
        assert_false(LAST->targets[0].ruling.crashing);
        flap();
    }
    assert_true(LAST->targets[0].ruling.crashing);
    run(WF_FLAP_CALM_MS);
    assert_false(LAST->targets[0].ruling.crashing);
}

static void an_overtaken_vote_or_a_strangers_changes_nothing(void **state)
{
    struct wf_heard_ballot h = {{.vote = WF__VOTE__FAILS}, 2000, 0, 1};
    struct wf_region_vote votes[WF_MEMBERS_MAX];
    (void)state;
    begin("abc", 1, 1000);
    wf_poll_hear(&LAST->poll, 1, 1, &h);
    h.boot = 1;
    wf_poll_hear(&LAST->poll, 3, 1, &h);
    wf_poll_hear(&LAST->poll, 4, 1, &h);
    wf_poll_hear(&LAST->poll, 1, 2, &h);
    assert_int_equal(wf_poll_votes(&LAST->poll, LAST->targets, votes).failing, 0);
    wf_poll_hear(&LAST->poll, 1, 1, &h);
    assert_int_equal(wf_poll_votes(&LAST->poll, LAST->targets, votes).failing, 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_chosen_regions_check_and_count),
        cmocka_unit_test(the_target_sees_one_check_in_each_interval),
        cmocka_unit_test(one_failure_is_no_vote_and_two_ask_everybody),
        cmocka_unit_test(only_a_lasting_failure_changes_the_verdict),
        cmocka_unit_test(repeated_outages_below_down_after_are_flapping),
        cmocka_unit_test(each_number_of_dead_and_failing_regions_has_its_verdict),
        cmocka_unit_test(the_first_votes_do_not_decide_what_the_others_can_turn),
        cmocka_unit_test(a_region_that_fails_most_abstains_but_an_outage_of_all_is_down),
        cmocka_unit_test(one_makers_probes_take_no_vote_from_anothers),
        cmocka_unit_test(canaries_take_a_vote_unless_they_fail_everywhere),
        cmocka_unit_test(flapping_keeps_an_alert_and_holds_none_back),
        cmocka_unit_test(only_outages_of_the_target_itself_are_crashes),
        cmocka_unit_test(an_overtaken_vote_or_a_strangers_changes_nothing),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
