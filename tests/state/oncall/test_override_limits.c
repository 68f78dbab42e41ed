// SPDX-License-Identifier: Apache-2.0
// The limits on overrides, before and after the migration to schema 3.
#include "schedule_fixture.h"

#include "base/version.h"

static void schema_2_holds_64_overrides(void **state)
{
    struct world w;
    int n = 0;
    (void)state;
    world_schema = WF_SCHEMA_2;
    begin(&w);
    world_schema = WF_SCHEMA_VERSION;
    while (override(&w, "sam", n + 1, n + 2, "chris", "ricardo") == WF_OK)
        n++;
    assert_int_equal(n, 64);
    world_close(&w);
}

static void overrides_of_a_former_user_hide_no_later_override(void **state)
{
    struct world w;
    char name[16];
    (void)state;
    begin(&w);
    for (int i = 1; i <= 150; i++)
        assert_int_equal(override(&w, "sam", i, i + 1, "chris", "ricardo"), WF_OK);
    for (int i = 1; i <= WF_OVERRIDE_PEOPLE_MAX; i++) {
        snprintf(name, sizeof name, "u%d", i);
        set_user(&w, "ada", name, WF__ACTOR_KIND__USER, WF__ROLE__RESPONDER);
        override(&w, "sam", 400 + i, 401 + i, name, "tia");
    }
    refused(&w, "TOO_MANY", "64 different people");
    assert_int_equal(set_user(&w, "ada", "chris", WF__ACTOR_KIND__USER, WF__ROLE__VIEWER), WF_OK);
    assert_string_equal(at(&w, 1), "ricardo");
    assert_string_equal(at(&w, 150), "ricardo");
    assert_string_equal(at(&w, 463), "u63");
    world_close(&w);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(schema_2_holds_64_overrides),
        cmocka_unit_test(overrides_of_a_former_user_hide_no_later_override),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
