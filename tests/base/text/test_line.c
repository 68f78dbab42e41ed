// SPDX-License-Identifier: Apache-2.0
#include "base/text/line.h"

#include "check.h"

static void addresses_take_turns(void **state)
{
    enum { CROWD = 1000 };
    static struct wf_line_place crowd[CROWD];
    struct wf_line_place one = {0}, node = {0};
    struct wf_line_lane noisy, quiet, fast;
    struct wf_line line;
    (void)state;
    wf_line_init(&line);
    wf_line_lane_init(&noisy, false);
    wf_line_lane_init(&quiet, false);
    wf_line_lane_init(&fast, true);
    for (int i = 0; i < CROWD; i++)
        wf_line_enter(&line, &noisy, &crowd[i]);
    wf_line_enter(&line, &quiet, &one);
    wf_line_enter(&line, &fast, &node);
    assert_ptr_equal(wf_line_next(&line), &node);
    assert_ptr_equal(wf_line_next(&line), &crowd[0]);
    assert_ptr_equal(wf_line_next(&line), &one); // not behind the thousand
    assert_ptr_equal(wf_line_next(&line), &crowd[1]);
    wf_line_enter(&line, &quiet, &one); // again
    assert_ptr_equal(wf_line_next(&line), &crowd[2]);
    assert_ptr_equal(wf_line_next(&line), &one);
    for (int i = 3; i < CROWD; i++)
        assert_ptr_equal(wf_line_next(&line), &crowd[i]);
    assert_null(wf_line_next(&line));
    assert_int_equal(line.n, 0);
}

// Whoever sends thousands into the fast lane of a member's address keeps neither clients out nor
// other members.
static void fast_lanes_have_every_other_turn(void **state)
{
    enum { CROWD = 100 };
    static struct wf_line_place crowd[CROWD];
    struct wf_line_place clients[3] = {0}, member = {0};
    struct wf_line_lane shared, other, client;
    struct wf_line line;
    (void)state;
    wf_line_init(&line);
    wf_line_lane_init(&shared, true);
    wf_line_lane_init(&other, true);
    wf_line_lane_init(&client, false);
    for (int i = 0; i < CROWD; i++)
        wf_line_enter(&line, &shared, &crowd[i]);
    for (int i = 0; i < 3; i++)
        wf_line_enter(&line, &client, &clients[i]);
    wf_line_enter(&line, &other, &member);
    assert_ptr_equal(wf_line_next(&line), &crowd[0]);
    assert_ptr_equal(wf_line_next(&line), &clients[0]);
    assert_ptr_equal(wf_line_next(&line), &member);
    assert_ptr_equal(wf_line_next(&line), &clients[1]);
    assert_ptr_equal(wf_line_next(&line), &crowd[1]);
    assert_ptr_equal(wf_line_next(&line), &clients[2]);
    for (int i = 2; i < CROWD; i++)
        assert_ptr_equal(wf_line_next(&line), &crowd[i]);
    assert_null(wf_line_next(&line));
}

static void who_leaves_is_not_called(void **state)
{
    struct wf_line_place a = {0}, b = {0}, c = {0};
    struct wf_line_lane lane, fast;
    struct wf_line line;
    (void)state;
    wf_line_init(&line);
    wf_line_lane_init(&lane, false);
    wf_line_lane_init(&fast, true);
    wf_line_enter(&line, &lane, &a);
    wf_line_enter(&line, &lane, &b);
    wf_line_enter(&line, &fast, &c);
    wf_line_leave(&line, &a);
    wf_line_leave(&line, &a); // it is not there any more
    wf_line_leave(&line, &c);
    assert_int_equal(line.n, 1);
    assert_ptr_equal(wf_line_next(&line), &b);
    assert_null(wf_line_next(&line));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(addresses_take_turns),
        cmocka_unit_test(fast_lanes_have_every_other_turn),
        cmocka_unit_test(who_leaves_is_not_called),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
