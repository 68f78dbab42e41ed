// SPDX-License-Identifier: Apache-2.0
// Logs of schemas 4 to 7 renew the deadlines of held pages without the review pass.
#include "paging_rig.h"

#include "base/version.h"
#include "state/core/machine.h"

static int open_at_schema_7(void **state)
{
    world_schema = WF_SCHEMA_7;
    rig_open(state);
    world_schema = WF_SCHEMA_VERSION;
    return 0;
}

static void a_held_page_gets_the_deadline_of_the_next_step(void **state)
{
    (void)state;
    int phone = contact("sam", "VOICE", "");
    contact("tia", "NTFY", "");
    steps(STEP("sam", 20) "," STEP("tia", 600));
    fire("a");
    until(10);
    fire("b");
    until(15);
    got("0 sam VOICE ALT-1");
    got("10 tia NTFY ALT-2");
    assert_int_equal(recorded("does not wait"), 1);
    assert_int_equal(wf_db_int(&rig.w.s->db, 0, "SELECT ends_at FROM waiting WHERE contact = ?",
                               "i", (int64_t)phone),
                     rig.began + 610 * 1000);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(a_held_page_gets_the_deadline_of_the_next_step,
                                        open_at_schema_7, rig_close),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
