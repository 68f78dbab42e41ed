// SPDX-License-Identifier: Apache-2.0
#include "daemon/runtime/boot.h"

#include <unistd.h>

#include "check.h"
#include "testcert.h"

static void each_start_counts_and_damage_stops_none(void **state)
{
    struct testcert_dir d = testcert_new();
    uint32_t boot;
    (void)state;
    for (uint32_t i = 0; i < 12; i++) {
        assert_int_equal(wf_boot_count(d.path, &boot, NULL), WF_OK);
        assert_int_equal(boot, i % 10 + 1);
        if (boot == 10)
            assert_int_equal(truncate(testcert_file(&d, "boot", ""), 3), 0);
    }
    testcert_remove(&d);
    assert_int_not_equal(wf_boot_count(d.path, &boot, NULL), WF_OK);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(each_start_counts_and_damage_stops_none)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
