// SPDX-License-Identifier: Apache-2.0
#include "paging_rig.h"

static void report(const char *action, int began_s)
{
    ok(NULL, "intake",
       "'key_hash':" KEY ",'items':[{'action':'INTAKE_ACTION_%s','began_ms':'%lld','signal':{'key':"
       "'k','summary':'down'}}]",
       action, (long long)rig.began + began_s * 1000LL);
}

static void fire_and_resolve(void)
{
    contact("sam", "SMS", AFTER(0));
    steps(STEP("sam", 86400));
    report("TRIGGER", 0);
    got("0 sam SMS ALT-1");
    until(100);
    report("RESOLVE", 0);
    until(115);
}

static void a_replicas_late_copy_pages_nobody(void **state)
{
    (void)state;
    fire_and_resolve();
    report("TRIGGER", 0);
    until(415);
    report("RESOLVE", 0);
    until(2000);
    assert_int_equal(recorded("sent again after its resolve"), 1);
    assert_int_equal(recorded("ALT-2"), 0);
}

static void without_a_second_resolve_it_pages_later(void **state)
{
    (void)state;
    fire_and_resolve();
    report("TRIGGER", 0);
    world_reopen(&rig.w);
    until(2000);
    got("475 sam SMS ALT-2");
    report("RESOLVE", 0);
    assert_int_equal(alert(2)->state, WF__ALERT_STATE__RESOLVED);
}

static void a_new_start_pages_at_once_and_replaces_the_copy(void **state)
{
    (void)state;
    fire_and_resolve();
    report("TRIGGER", 0);
    report("TRIGGER", 110);
    got("115 sam SMS ALT-2");
    report("RESOLVE", 110);
    until(2000);
    assert_int_equal(recorded("ALT-3"), 0);
}

static void the_same_start_pages_at_once_after_a_minute(void **state)
{
    (void)state;
    fire_and_resolve();
    until(161);
    report("TRIGGER", 0);
    got("161 sam SMS ALT-2");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_replicas_late_copy_pages_nobody),
        PAGING_TEST(without_a_second_resolve_it_pages_later),
        PAGING_TEST(a_new_start_pages_at_once_and_replaces_the_copy),
        PAGING_TEST(the_same_start_pages_at_once_after_a_minute),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
