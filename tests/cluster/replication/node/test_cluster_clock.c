// SPDX-License-Identifier: Apache-2.0
// Two nodes tell each other their clocks over lines that take their time.
#include "check.h"

#include "cluster/replication/node/cluster_clock.h"
#include "cluster/replication/node/node_internal.h"

// Their monotonic clocks began at different times.
enum { BOOTED_APART_MS = 7000, AHEAD_MS = 300 };

static uint64_t passed_ms;

static wf_mono_ns our_mono(void *ctx)
{
    (void)ctx;
    return (1000 + passed_ms) * 1000000;
}

static wf_mono_ns their_mono(void *ctx)
{
    return our_mono(ctx) + BOOTED_APART_MS * UINT64_C(1000000);
}

static wf_unix_ms our_clock(void *ctx)
{
    (void)ctx;
    return WF_CLOCK_SET + (wf_unix_ms)passed_ms;
}

static wf_unix_ms their_clock(void *ctx)
{
    return our_clock(ctx) + AHEAD_MS;
}

static struct wf_env our_env = {.mono_ns = our_mono, .unix_ms = our_clock};
static struct wf_env their_env = {.mono_ns = their_mono, .unix_ms = their_clock};

// One status each way, with a pause in between.
static void meet(struct peer_clock *them, struct peer_clock *us, uint64_t there_ms,
                 uint64_t back_ms)
{
    struct wf_node we = {.env = &our_env}, they = {.env = &their_env};
    struct wf_msg_clock m;

    clock_tell(&we, them, &m);
    passed_ms += there_ms;
    clock_heard(&they, us, &m);
    passed_ms += 500;
    clock_tell(&they, us, &m);
    passed_ms += back_ms;
    clock_heard(&we, them, &m);
}

static void assert_known(const struct peer_clock *them, int64_t early_ms, int64_t late_ms)
{
    wf_unix_ms now = their_clock(NULL) - (wf_unix_ms)(our_mono(NULL) / 1000000);

    assert_true(them->measured_ms != 0);
    assert_int_equal(them->bounds.least, now - early_ms);
    assert_int_equal(them->bounds.most, now + late_ms);
}

static void a_clock_lies_within_the_way_there_and_back(void **state)
{
    struct peer_clock them = {0}, us = {0};

    (void)state;
    meet(&them, &us, 10, 20);
    assert_known(&them, 20, 10);
}

// The very first measurement may be one over a line that is clogged one way.
static void one_that_took_long_says_little_and_nothing_wrong(void **state)
{
    struct peer_clock them = {0}, us = {0};

    (void)state;
    meet(&them, &us, 4600, 10);
    assert_known(&them, 10, 4600);
    meet(&them, &us, 20, 4600);
    assert_known(&them, 10, 20);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_clock_lies_within_the_way_there_and_back),
        cmocka_unit_test(one_that_took_long_says_little_and_nothing_wrong),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
