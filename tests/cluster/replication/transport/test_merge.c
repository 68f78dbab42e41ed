// SPDX-License-Identifier: Apache-2.0
#include "cluster/replication/transport/merge.h"

#include <string.h>

#include "base/limits.h"
#include "base/result.h"
#include "check.h"

enum { STREAM = 4 * WF_TWIN_HELD_MAX };

static uint8_t stream[STREAM];
static struct wf_merge merge;
static size_t got, stop_at;

static int next(void *arg, struct wf_bytes bytes)
{
    (void)arg;
    assert_true(bytes.len > 0);
    assert_memory_equal(bytes.data, stream + got, bytes.len);
    got += bytes.len;
    return got < stop_at ? WF_OK : WF_CANCELLED;
}

// Both return how much of the stream has been passed on.
static size_t first(size_t len)
{
    struct wf_bytes bytes = {stream + merge.first, len};
    assert_int_equal(wf_merge_first(&merge, bytes, next, NULL), WF_OK);
    return got;
}

static size_t copy(size_t place, size_t len)
{
    struct wf_bytes bytes = {stream + place, len};
    assert_int_equal(wf_merge_copy(&merge, place, bytes, next, NULL), WF_OK);
    return got;
}

static int setup(void **state)
{
    (void)state;
    for (size_t i = 0; i < STREAM; i++)
        stream[i] = (uint8_t)(i % 251);
    wf_merge_init(&merge);
    got = 0;
    stop_at = SIZE_MAX;
    return 0;
}

static int teardown(void **state)
{
    (void)state;
    wf_merge_free(&merge);
    return 0;
}

static void what_arrives_first_counts(void **state)
{
    (void)state;
    assert_int_equal(first(10), 10);
    assert_int_equal(copy(0, 10), 10);
    assert_int_equal(copy(10, 5), 15);
    assert_int_equal(first(3), 15);
    assert_int_equal(first(4), 17); // two of them are new
    assert_int_equal(copy(15, 5), 20);
    assert_int_equal(copy(20, 0), 20);
    assert_null(merge.held.data);
}

static void copies_wait_for_the_bytes_before_them(void **state)
{
    (void)state;
    assert_int_equal(copy(100, 10), 0);
    assert_int_equal(copy(110, 10), 0);
    assert_int_equal(copy(200, 10), 0);
    assert_int_equal(first(99), 99);
    assert_int_equal(first(1), 120);
    assert_int_equal(first(105), 210);
    assert_null(merge.held.data);
}

static void too_many_copies_are_dropped_and_nothing_is_lost(void **state)
{
    (void)state;
    for (size_t at = 1; at + 1000 <= STREAM; at += 1000) {
        assert_int_equal(copy(at, 1000), 0);
        assert_in_range(merge.held.cap, 1, WF_TWIN_HELD_MAX);
    }
    assert_in_range(first(1), WF_TWIN_HELD_MAX * 9 / 10, WF_TWIN_HELD_MAX);
    assert_int_equal(first(STREAM - 21), STREAM - 20);
    assert_int_equal(copy(STREAM - 10, 10), STREAM - 20); // there is room again
    assert_int_equal(first(10), STREAM);
}

static void a_copy_that_is_never_due_holds_nothing_up(void **state)
{
    (void)state;
    assert_int_equal(wf_merge_copy(&merge, INT64_MAX, (struct wf_bytes){stream, 9}, next, NULL),
                     WF_OK);
    assert_int_equal(first(10), 10);
    assert_int_equal(copy(10, 10), 20);
}

static void nothing_follows_a_refusal(void **state)
{
    (void)state;
    copy(10, 10);
    copy(20, 10);
    stop_at = 20;
    assert_int_equal(wf_merge_first(&merge, (struct wf_bytes){stream, 10}, next, NULL),
                     WF_CANCELLED);
    assert_int_equal(got, 20);
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, setup, teardown)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(what_arrives_first_counts),
        TEST(copies_wait_for_the_bytes_before_them),
        TEST(too_many_copies_are_dropped_and_nothing_is_lost),
        TEST(a_copy_that_is_never_due_holds_nothing_up),
        TEST(nothing_follows_a_refusal),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
