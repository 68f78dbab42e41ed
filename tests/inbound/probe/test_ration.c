// SPDX-License-Identifier: Apache-2.0
#include "inbound/probe/ration.h"

#include "check.h"

enum { DAY_MS = 86400000, A_DAY = DAY_MS / WF_RATION_MS };

static struct wf_ration ration;
static Wf__ProbeCondition logged = WF__PROBE_CONDITION__INIT;

static bool told(Wf__ProbeVerdict verdict, int64_t now)
{
    Wf__Probe p = WF__PROBE__INIT;
    Wf__ProbeCondition c = WF__PROBE_CONDITION__INIT;
    p.service = "web";
    c.verdict = verdict;
    struct wf_probe_record r = {
        .probe = &p, .condition = &logged, .open = wf_probe_action(&p, &logged)};
    if (!wf_ration_allows(&ration, &r, &c, now))
        return false;
    wf_ration_spend(&ration, now);
    logged = c;
    return true;
}

static void a_restless_target_is_bounded_and_down_never_waits(void **state)
{
    int64_t now = 1;
    unsigned n = 0;
    (void)state;
    for (; now < DAY_MS; now += 5000)
        n += told(WF__PROBE_VERDICT__PARTIAL, now);
    assert_in_range(n, A_DAY, A_DAY + WF_RATION / 2);
    assert_true(told(WF__PROBE_VERDICT__UP, now));
    for (n = 0; now < 2 * DAY_MS; now += 5000) {
        n += told(WF__PROBE_VERDICT__PARTIAL, now);
        n += told(WF__PROBE_VERDICT__DOWN, now);
        assert_int_equal(logged.verdict, WF__PROBE_VERDICT__DOWN);
        n += told(WF__PROBE_VERDICT__UP, now);
    }
    assert_in_range(n, A_DAY, 3 * A_DAY + WF_RATION);
    assert_true(told(WF__PROBE_VERDICT__UP, now + WF_RATION_MS));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_restless_target_is_bounded_and_down_never_waits),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
