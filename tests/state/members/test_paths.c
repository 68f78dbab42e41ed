// SPDX-License-Identifier: Apache-2.0
// The record of tested paths and its alerts.
#include "paging_rig.h"
#include "state/members/paths.h"

static void tell_path(const char *node, const char *path, int target, const char *cause)
{
    ok(NULL, "paths",
       "'node':'%s','changes':[{'path':'%s','target':%d,'cause':'%s','summary':'it is broken'}]",
       node, path, target, cause);
}

static struct wf_path_record path_record(const char *node, const char *path)
{
    struct wf_path_record found;
    struct wf_err err;
    assert_int_equal(wf_state_path(rig.w.r, node, path, &found, &err), WF_OK);
    return found;
}

static void only_a_path_that_has_worked_can_stop(void **state)
{
    (void)state;
    tell_path("fra", "url", 7, "dns");
    assert_int_equal(path_record("fra", "url").target, 0);
    tell_path("fra", "url", 7, "");
    tell_path("fra", "url", 9, "dns"); // another URL
    assert_false(path_record("fra", "url").stopped);
    tell_path("fra", "public/nobody", 7, "");
    assert_int_equal(path_record("fra", "public/nobody").target, 0);
    assert_int_equal(recorded("ALT-1"), 0);
}

static void a_cause_pages_once_and_ends_with_its_last_path(void **state)
{
    (void)state;
    contact("ada", "SMS", AFTER(0));
    tell_path("fra", "public/syd", 7, "");
    tell_path("iad", "url", 7, "");
    tell_path("fra", "public/syd", 7, "public/syd");
    tell_path("iad", "url", 7, "public/syd");
    until(10);
    got("0 ada SMS ALT-1");
    tell_path("fra", "public/syd", 7, "");
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__TRIGGERED);
    tell_path("iad", "url", 0, ""); // no longer tested
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__RESOLVED);
    assert_int_equal(recorded("ALT-2"), 0);
    while (next_message())
        continue;
}

static void users_cannot_write_the_record(void **state)
{
    (void)state;
    assert_int_equal(ask("ada", "paths", "'node':'fra','changes':[{'path':'url','target':1}]"),
                     WF_PERMISSION_DENIED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(only_a_path_that_has_worked_can_stop),
        PAGING_TEST(a_cause_pages_once_and_ends_with_its_last_path),
        PAGING_TEST(users_cannot_write_the_record),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
