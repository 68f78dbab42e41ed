// SPDX-License-Identifier: Apache-2.0
#include "check.h"

#include <stdio.h>

#include "base/limits/delivery.h"
#include "domain/pager/delivery/way.h"

static void another_region_and_then_another_provider(void **state)
{
    (void)state;
    static const struct wf_way_node nodes[] = {{.name = "a1", .region = "a"},
                                               {.name = "a2", .region = "a"},
                                               {.name = "b1", .region = "b"},
                                               {.name = "c1", .region = "c"}};
    static const char *const expected[] = {"first a2 0", "first b1 0", "second c1 0", "second a1 0",
                                           "first b1 2000"};
    Wf__Provider first = WF__PROVIDER__INIT, second = WF__PROVIDER__INIT;
    struct wf_way_provider all[] = {{.m = &second}, {.m = &first}};
    Wf__Attempt attempts[5], *list[5];
    Wf__Page page = WF__PAGE__INIT;
    int64_t pause;
    char way[40];

    first.name = "first";
    second.name = "second";
    second.rank = 1;
    for (page.attempts = list; page.n_attempts < 5; page.n_attempts++) {
        const Wf__Provider *p = wf_way_provider(&page, all, 2, &pause);
        Wf__Attempt *a = list[page.n_attempts] = &attempts[page.n_attempts];
        wf__attempt__init(a);
        a->node = wf_way_node(&page, p, nodes, 4, "a2");
        a->provider = p->name;
        a->outcome = WF__OUTCOME__UNREACHABLE;
        snprintf(way, sizeof way, "%s %s %d", p->name, a->node, (int)pause);
        assert_string_equal(way, expected[page.n_attempts]);
    }
    assert_false(wf_way_may_repeat(&page));
    struct wf_way_node two[] = {nodes[0], {.name = "d1", .region = "d", .down = true}};
    two[0].silent = true;
    assert_string_equal(wf_way_node(&page, &first, two, 2, "a1"), "a1");
    page.n_attempts = 0;
    all[1].failed = true;
    assert_ptr_equal(wf_way_provider(&page, all, 2, &pause), &second);
}

// Returns when the last of n simultaneous calls rings, if the trunk takes one call in each interval.
static int64_t last_ring(size_t n, uint64_t number_step, int64_t interval_ms)
{
    Wf__Provider trunk = WF__PROVIDER__INIT;
    Wf__Attempt busy = WF__ATTEMPT__INIT, *attempts[WF_ATTEMPTS_MAX];
    Wf__Page page = WF__PAGE__INIT;
    int64_t due[64] = {0}, slots[16] = {0}, rang = -interval_ms, pause;
    size_t tries[64] = {0};

    busy.outcome = WF__OUTCOME__BUSY;
    for (size_t i = 0; i < WF_ATTEMPTS_MAX; i++)
        attempts[i] = &busy;
    page.attempts = attempts;
    page.channel = WF__CHANNEL__VOICE;
    for (size_t left = n, next = 0; left > 0;) {
        for (size_t i = 0; i < n; i++)
            next = due[i] < due[next] ? i : next;
        if (due[next] - rang >= interval_ms) {
            rang = due[next];
            due[next] = INT64_MAX;
            left--;
            continue;
        }
        page.number = 1 + next * number_step;
        page.n_attempts = ++tries[next];
        assert_non_null(wf_way_provider(&page, &(struct wf_way_provider){.m = &trunk}, 1, &pause));
        due[next] =
            wf_way_retry_time(&page, "", due[next], pause, &slots[wf_way_retry_queue(pause)]);
    }
    return rang;
}

static void retries_do_not_move_in_lockstep(void **state)
{
    (void)state;
    for (uint64_t step = 1; step <= 10; step++) {
        assert_int_equal(last_ring(2, step, 1000), 2000);
        assert_int_equal(last_ring(8, step, 1000), 11000);
        assert_in_range(last_ring(50, step, 1000), 49000, 120000);
        assert_in_range(last_ring(6, step, 40000), 200000, 280000); // one line
    }
}

static void a_slot_from_before_a_clock_change_delays_nothing(void **state)
{
    (void)state;
    Wf__Page page = WF__PAGE__INIT;
    int64_t slot = 3600000;

    assert_int_equal(wf_way_retry_time(&page, "", 0, 2000, &slot), 2000);
    assert_int_equal(slot, 2000);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(another_region_and_then_another_provider),
        cmocka_unit_test(retries_do_not_move_in_lockstep),
        cmocka_unit_test(a_slot_from_before_a_clock_change_delays_nothing),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
