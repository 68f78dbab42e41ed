// SPDX-License-Identifier: Apache-2.0
#include "check.h"

#include "cluster/replication/transport/whereabouts.h"

static void the_addresses_take_turns(void **state)
{
    struct wf_peer is = {.id = 2, .name = "iad-1", .address = "old:1"};
    struct wf_whereabouts w = {.next = 0};

    (void)state;
    assert_string_equal(wf_whereabouts_next(&w, &is), "old:1");
    assert_string_equal(wf_whereabouts_next(&w, &is), "old:1");
    assert_false(wf_whereabouts_tell(&w, &is, "old:1"));
    assert_string_equal(wf_whereabouts_next(&w, &is), "old:1");
    assert_true(wf_whereabouts_tell(&w, &is, "new:1"));
    assert_false(wf_whereabouts_tell(&w, &is, "new:1")); // known
    assert_false(wf_whereabouts_tell(&w, &is, "nonsense"));
    assert_string_equal(wf_whereabouts_next(&w, &is), "new:1");
    assert_string_equal(wf_whereabouts_next(&w, &is), "old:1");
    assert_string_equal(wf_whereabouts_next(&w, &is), "new:1");
}

static void where_it_was_added_is_not_forgotten(void **state)
{
    struct wf_peer is = {.id = 2, .name = "iad-1", .address = "new:1", .former = "old:1"};
    struct wf_whereabouts w = {.next = 0};

    (void)state;
    assert_string_equal(wf_whereabouts_next(&w, &is), "new:1");
    assert_string_equal(wf_whereabouts_next(&w, &is), "old:1");
    assert_string_equal(wf_whereabouts_next(&w, &is), "new:1");
    assert_string_equal(w.at, "new:1");
}

static void without_a_name_it_is_dialled_where_it_answered(void **state)
{
    struct wf_peer is = {.id = 2, .name = "iad-1", .address = "iad:1"};
    struct wf_whereabouts w = {.next = 0};

    (void)state;
    assert_string_equal(wf_whereabouts_next(&w, &is), "iad:1");
    assert_false(wf_whereabouts_met(&w, ""));
    assert_true(wf_whereabouts_met(&w, "192.0.2.2:1"));
    assert_false(wf_whereabouts_met(&w, "192.0.2.2:1"));
    assert_string_equal(wf_whereabouts_next(&w, &is), "192.0.2.2:1");
    assert_string_equal(w.at, "iad:1"); // it is the same place
    assert_string_equal(wf_whereabouts_next(&w, &is), "iad:1");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_addresses_take_turns),
        cmocka_unit_test(where_it_was_added_is_not_forgotten),
        cmocka_unit_test(without_a_name_it_is_dialled_where_it_answered),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
