// SPDX-License-Identifier: Apache-2.0
#include "inbound/probe/threshold.h"

#include "check.h"

#define STEP(wanted, open, second)                                                                 \
    wf_threshold_step(&t, WF__PROBE_ACTION__##wanted, WF__PROBE_ACTION__##open, 30000,             \
                      INT64_C(1000) * (second))

static void a_spike_neither_pages_nor_resolves(void **state)
{
    struct wf_threshold t = {0};
    (void)state;
    assert_false(STEP(TICKET, NOTE, 1));
    assert_false(STEP(PAGE, NOTE, 31));
    assert_true(STEP(TICKET, NOTE, 32));
    assert_false(STEP(PAGE, TICKET, 40));
    assert_true(STEP(PAGE, TICKET, 70));
    assert_false(STEP(NOTE, PAGE, 80));
    assert_false(STEP(UNSPECIFIED, PAGE, 200));
    assert_false(STEP(NOTE, PAGE, 201));
    assert_true(STEP(NOTE, PAGE, 231));
}

static void an_alert_resolved_too_early_returns_after_a_minute(void **state)
{
    struct wf_threshold t = {0};
    (void)state;
    assert_false(STEP(PAGE, PAGE, 1));
    assert_false(STEP(PAGE, NOTE, 100));
    assert_true(STEP(PAGE, NOTE, 160));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_spike_neither_pages_nor_resolves),
        cmocka_unit_test(an_alert_resolved_too_early_returns_after_a_minute),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
