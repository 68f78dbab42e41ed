// SPDX-License-Identifier: Apache-2.0
// The table of marks, and the check of their formats that ends every test with a world.
#include "mark_formats.h"
#include "state/core/machine.h"
#include "world.h"

static void a_key_must_have_the_declared_format(void **state)
{
    (void)state;
    assert_true(mark_is_declared(WF_MARK_ALERTS, "INC-1", "ALT-22"));
    assert_false(mark_is_declared(WF_MARK_ALERTS, "INC-1", "22"));
    assert_false(mark_is_declared(WF_MARK_ALERTS, "ALT-22", "INC-1"));
    assert_true(mark_is_declared(WF_MARK_HELD, "7", ""));
    assert_false(mark_is_declared(WF_MARK_HELD, "con-7", ""));
    assert_false(mark_is_declared(WF_MARK_HELD, "7", "unused"));
    assert_true(mark_is_declared(WF_MARK_STAGE, "web", "since"));
    assert_false(mark_is_declared(WF_MARK_STAGE, "web", "since then"));
    assert_false(mark_is_declared(0, "", ""));
}

static void a_stored_mark_of_another_format_is_found(void **state)
{
    struct world w;

    (void)state;
    world_open(&w);
    wf_mark_set(&w.s->db, WF_MARK_LEASE, "ALT-1", "", 1);
    assert_false(marks_are_declared(&w.s->db));
    wf_marks_drop(&w.s->db, WF_MARK_LEASE, "ALT-1");
    world_close(&w);
}

static void the_table_is_in_the_order_of_the_numbers(void **state)
{
#define NUMBER(kind, number, ...) number,
    static const int numbers[] = {WF_MARKS(NUMBER)};

    (void)state;
    for (size_t i = 1; i < G_N_ELEMENTS(numbers); i++)
        assert_in_range(numbers[i], numbers[i - 1] + 1, INT32_MAX);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_key_must_have_the_declared_format),
        cmocka_unit_test(a_stored_mark_of_another_format_is_found),
        cmocka_unit_test(the_table_is_in_the_order_of_the_numbers),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
