// SPDX-License-Identifier: Apache-2.0
#include "cluster/replication/transport/twin.h"

#include "base/limits.h"
#include "check.h"

static struct wf_twin twin;
static struct wf_tcp_stats first, second;
static uint64_t now;

static int setup(void **state)
{
    (void)state;
    twin = (struct wf_twin){0};
    first = (struct wf_tcp_stats){.shortest_us = 200, .usual_us = 300};
    second = (struct wf_tcp_stats){0};
    now = 5000000;
    return 0;
}

static enum wf_twin_move look(void)
{
    now += WF_TWIN_LOOK_MS;
    return wf_twin_look(&twin, &first, &second, now);
}

// Returns the number of looks up to that move.
static unsigned until(enum wf_twin_move move)
{
    unsigned looks = 1;
    for (enum wf_twin_move m; (m = look()) != move; looks++) {
        assert_int_equal(m, WF_TWIN_STAY);
        assert_true(looks < 1000);
    }
    return looks;
}

static void join_on_a_slow_line(void)
{
    first.shortest_us = first.usual_us = 80000;
    assert_int_equal(look(), WF_TWIN_DIAL);
    assert_false(wf_twin_copies(&twin, 1, 0, now));
    wf_twin_joined(&twin, now);
    second = first;
}

static void a_good_line_gets_none(void **state)
{
    (void)state;
    first.usual_us = 40000; // a busy peer
    for (int i = 0; i < 100; i++) {
        first.sent += 100;
        first.repeated += 5;
        first.needless += 5;
        assert_int_equal(look(), WF_TWIN_STAY);
    }
    for (int i = 0; i < 100; i++) { // a few losses in a flood, while the count wraps around
        first.sent += 100000000;
        first.repeated += 50;
        assert_int_equal(look(), WF_TWIN_STAY);
    }
    for (int i = 0; i < 100; i++) { // rare ones on an idle line
        first.sent += 2;
        first.repeated += i % 8 == 0;
        assert_int_equal(look(), WF_TWIN_STAY);
    }
    assert_false(wf_twin_copies(&twin, 1, 0, now));
}

static void a_slow_line_keeps_its_twin(void **state)
{
    (void)state;
    join_on_a_slow_line();
    for (int i = 0; i < 1000; i++)
        assert_int_equal(look(), WF_TWIN_STAY);
}

static void a_lossy_line_has_one_until_it_is_good_again(void **state)
{
    (void)state;
    look();
    first.sent += 100;
    first.repeated += 3;
    assert_int_equal(look(), WF_TWIN_DIAL);
    wf_twin_joined(&twin, now);
    assert_in_range(until(WF_TWIN_CLOSE), 60, 70);
    wf_twin_ended(&twin, now);
    for (int i = 0; i < 100; i++)
        assert_int_equal(look(), WF_TWIN_STAY);
}

static void a_peer_that_refuses_is_asked_ever_more_rarely(void **state)
{
    static const unsigned waits[] = {1, 1, 2, 4, 8, 16, 32, 64, 128, 256, 512, 600, 600};
    (void)state;
    first.shortest_us = 80000;
    for (size_t i = 0; i < sizeof waits / sizeof *waits; i++) {
        assert_int_equal(until(WF_TWIN_DIAL), waits[i]);
        if (i % 2) // to accept and hang up is no better
            wf_twin_joined(&twin, now);
        wf_twin_ended(&twin, now);
    }
    until(WF_TWIN_DIAL);
    wf_twin_joined(&twin, now);
    now += 10000;
    wf_twin_ended(&twin, now);
    assert_int_equal(until(WF_TWIN_DIAL), 1);
}

static void a_peer_that_does_not_answer_is_given_up(void **state)
{
    (void)state;
    first.shortest_us = 80000;
    until(WF_TWIN_DIAL);
    assert_int_equal(until(WF_TWIN_CLOSE), 10);
}

static void copies_are_short_and_few(void **state)
{
    (void)state;
    join_on_a_slow_line();
    assert_false(wf_twin_copies(&twin, WF_TWIN_COPY_MAX + 1, 0, now));
    assert_false(wf_twin_copies(&twin, 1, WF_TWIN_COPY_MAX + 1, now));
    for (int s = 0; s < 3; s++) {
        size_t bytes = 0;
        while (wf_twin_copies(&twin, WF_TWIN_COPY_MAX, 0, now))
            bytes += WF_TWIN_COPY_MAX;
        assert_int_equal(bytes, WF_TWIN_BYTES_PER_S);
        look();
    }
}

static void a_full_line_gets_no_copies(void **state)
{
    (void)state;
    join_on_a_slow_line();
    first.usual_us = second.usual_us = 500000; // by losses
    first.varies_us = second.varies_us = 600000;
    look();
    assert_true(wf_twin_copies(&twin, 1, 0, now));
    first.varies_us = 100000; // one alone may be chance
    look();
    assert_true(wf_twin_copies(&twin, 1, 0, now));
    second.varies_us = 100000;
    look();
    first.usual_us = 100000; // the idle twin learns of no change
    for (int s = 0; s < 60; s++) {
        assert_false(wf_twin_copies(&twin, 1, 0, now));
        look();
    }
    assert_true(wf_twin_copies(&twin, 1, 0, now));
}

static bool copies_after_a_glance(void)
{
    wf_twin_glance(&twin, &first, now);
    return wf_twin_copies(&twin, 1, 0, now);
}

static void a_line_that_fills_gets_no_copies_until_it_loses(void **state)
{
    (void)state;
    join_on_a_slow_line();
    first.usual_us += 40000; // a late acknowledgement
    assert_true(copies_after_a_glance());
    first.usual_us += 20000;
    assert_false(copies_after_a_glance());
    first.usual_us = first.shortest_us; // because the copies have paused
    first.repeated += 5;
    first.needless += 4;
    assert_false(copies_after_a_glance());
    first.repeated++;
    assert_true(copies_after_a_glance());
    first.usual_us *= 2;
    for (int s = 0; s < 30; s++, look()) // the count of losses begins anew meanwhile
        assert_true(copies_after_a_glance());
    now += 60000;
    assert_false(copies_after_a_glance());
    first.usual_us = first.shortest_us;
    now += 60000;
    assert_true(copies_after_a_glance());
}

static void a_proof_hangs_on_both_connections_and_the_direction(void **state)
{
    static const uint8_t a[WF_HASH_SIZE] = {1}, b[WF_HASH_SIZE] = {2}, c[WF_HASH_SIZE] = {3};
    struct wf_twin_proofs ab, other;
    (void)state;
    wf_twin_prove(&ab, a, b);
    assert_memory_not_equal(ab.ask, ab.answer, WF_HASH_SIZE);
    for (int i = 0; i < 2; i++) {
        wf_twin_prove(&other, i ? a : c, i ? c : b);
        assert_memory_not_equal(ab.ask, other.ask, WF_HASH_SIZE);
        assert_memory_not_equal(ab.answer, other.answer, WF_HASH_SIZE);
    }
}

#define TEST(f) cmocka_unit_test_setup(f, setup)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_good_line_gets_none),
        TEST(a_slow_line_keeps_its_twin),
        TEST(a_lossy_line_has_one_until_it_is_good_again),
        TEST(a_peer_that_refuses_is_asked_ever_more_rarely),
        TEST(a_peer_that_does_not_answer_is_given_up),
        TEST(copies_are_short_and_few),
        TEST(a_full_line_gets_no_copies),
        TEST(a_line_that_fills_gets_no_copies_until_it_loses),
        TEST(a_proof_hangs_on_both_connections_and_the_direction),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
