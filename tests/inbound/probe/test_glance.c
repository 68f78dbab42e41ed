// SPDX-License-Identifier: Apache-2.0
#include "check.h"
#include "inbound/probe/glance.h"

#define PASSES(us)                                                                                 \
    {                                                                                              \
        .vote = WF__VOTE__PASSES, .ballot.latency_us = us                                          \
    }
#define VOTES(...) (struct wf_region_vote[]){__VA_ARGS__}, 3

static struct wf_glance glance;

static void is(Wf__VitalSource source, const char *second, int64_t now, int tenths, bool lacking)
{
    Wf__Vital v = {.source = source, .probes = (const char *[]){"up", second}, .n_probes = 2};
    struct wf_gauge g = {.vital = &v};
    wf_glance_measure(&glance, &g, now);
    assert_int_equal(g.known ? g.value / (WF_GAUGE_ONE / 10) : -1, tenths);
    assert_int_equal(g.lacking != NULL, lacking);
}

static void only_fresh_votes_of_enough_regions_make_a_whole_number(void **state)
{
    (void)state;
    wf_glance_begin(&glance);
    wf_glance_add(&glance, "up", true, VOTES(PASSES(9000), PASSES(1000), PASSES(2001)));
    wf_glance_add(&glance, "fast", true, VOTES(PASSES(1), PASSES(1), {.vote = WF__VOTE__SILENT}));
    wf_glance_add(&glance, "partial", true, VOTES(PASSES(1), PASSES(1), {.vote = WF__VOTE__FAILS}));
    wf_glance_add(&glance, "alone", false, VOTES(PASSES(1), {0}, {0}));
    wf_glance_end(&glance, 1);
    is(WF__VITAL_SOURCE__AVAILABILITY, "fast", 1, 1000, false);
    is(WF__VITAL_SOURCE__AVAILABILITY, "partial", 1, 833, false);
    is(WF__VITAL_SOURCE__AVAILABILITY, "alone", 1, 1000, true);
    is(WF__VITAL_SOURCE__AVAILABILITY, "paused", 1, 1000, true);
    is(WF__VITAL_SOURCE__AVAILABILITY, "fast", 60000, -1, true);
    is(WF__VITAL_SOURCE__LATENCY, "fast", 1, 21, false);
    is(WF__VITAL_SOURCE__LATENCY, "partial", 1, 21, true);
}

static void a_history_has_the_last_number_of_each_minute(void **state)
{
    enum { START = 1000 * WF_GAUGE_MINUTE_MS };
    Wf__Vital v = {.name = "web",
                   .source = WF__VITAL_SOURCE__LATENCY,
                   .probes = (const char *[]){"up"},
                   .n_probes = 1};
    Wf__VitalReading r = WF__VITAL_READING__INIT;
    struct wf_gauge_history history;
    struct wf_arena a;

    (void)state;
    wf_arena_init_sure(&a);
    for (uint32_t i = 0; i < 4; i++) {
        wf_glance_begin(&glance);
        wf_glance_add(&glance, "up", true, (struct wf_region_vote[]){PASSES(1000 * (i + 1))}, 1);
        wf_glance_end(&glance, 1);
        wf_glance_record(&glance, &v, 1, START + (int64_t)i * 30000);
    }
    wf_glance_record(&glance, &v, 60000, START + 120000); // the votes are stale
    wf_glance_history(&glance, &v, &history);
    wf_gauge_history_show(&a, &history, START + 120000, &r);
    assert_int_equal(r.n_last_hour, WF_GAUGE_MINUTES);
    assert_string_equal(r.last_hour[57], "2");
    assert_string_equal(r.last_hour[58], "4");
    assert_string_equal(r.last_hour[59], "");
    v.source = WF__VITAL_SOURCE__AVAILABILITY;
    wf_glance_history(&glance, &v, &history);
    wf_gauge_history_show(&a, &history, START + 120000, &r);
    assert_int_equal(r.n_last_hour, 0);
    wf_arena_free(&a);
}

static bool one_region(const char *a, const char *b)
{
    Wf__Vital v = {
        .source = WF__VITAL_SOURCE__AVAILABILITY, .probes = (const char *[]){a, b}, .n_probes = 2};
    return wf_glance_one_region_fails(&glance, &v);
}

static void failures_of_one_outvoted_region_are_recognised(void **state)
{
    const struct wf_region_vote fra = {.vote = WF__VOTE__FAILS},
                                syd = {.vote = WF__VOTE__FAILS, .place = 2};
    (void)state;
    wf_glance_begin(&glance);
    wf_glance_add(&glance, "www", true, VOTES(fra, PASSES(1), PASSES(1)));
    wf_glance_add(&glance, "api", true, VOTES(fra, PASSES(1), PASSES(1)));
    wf_glance_add(&glance, "cdn", true, VOTES(PASSES(1), PASSES(1), syd));
    wf_glance_add(&glance, "tie", true, VOTES(fra, PASSES(1), {0}));
    wf_glance_end(&glance, 1);
    assert_true(one_region("www", "api"));
    assert_false(one_region("www", "cdn"));
    assert_false(one_region("www", "tie"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(failures_of_one_outvoted_region_are_recognised),
        cmocka_unit_test(only_fresh_votes_of_enough_regions_make_a_whole_number),
        cmocka_unit_test(a_history_has_the_last_number_of_each_minute),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
