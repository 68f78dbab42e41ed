// SPDX-License-Identifier: Apache-2.0
// The idle timeout resolves only alerts whose source would repeat them.
#include "paging_rig.h"

#include "state/core/resources/things.h"

#define STATE(n, wanted) assert_int_equal(alert(n)->state, WF__ALERT_STATE__##wanted)

static void idle_after_a_minute(void)
{
    contact("sam", "NTFY", "");
    steps(STEP("sam", 86400));
    ok("ada", "update_service", "'service':{'name':'web','idle_timeout':'60s'}");
}

static void a_failed_heartbeat_stays_open_until_its_next_ping(void **state)
{
    (void)state;
    idle_after_a_minute();
    ok("ada", "create_heartbeat", "'heartbeat':{'name':'job','service':'web','every':'86400s'}");
    intake("PING_FAILED", "job");
    until(5000);
    got("0 sam NTFY ALT-1");
    STATE(1, TRIGGERED);
    intake("PING", "job");
    STATE(1, RESOLVED);
}

static void a_probe_that_is_down_stays_open(void **state)
{
    (void)state;
    idle_after_a_minute();
    ok("ada", "create_probe",
       "'probe':{'name':'shop','service':'web','url':'https://shop.example'}");
    ok(NULL, "probe_verdict",
       "'revision':%llu,'changed':{'probe':'shop','condition':{'verdict':'PROBE_VERDICT_DOWN'}}",
       (unsigned long long)wf_thing_revision(&rig.w.s->db, &wf_kind_probe, "shop"));
    until(5000);
    got("0 sam NTFY ALT-1");
    STATE(1, TRIGGERED);
}

static void a_key_that_only_looks_like_a_monitors_is_idle(void **state)
{
    (void)state;
    idle_after_a_minute();
    fire("probe/shop");
    until(70);
    got("0 sam NTFY ALT-1");
    STATE(1, RESOLVED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_failed_heartbeat_stays_open_until_its_next_ping),
        PAGING_TEST(a_probe_that_is_down_stays_open),
        PAGING_TEST(a_key_that_only_looks_like_a_monitors_is_idle),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
