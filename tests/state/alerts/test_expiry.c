// SPDX-License-Identifier: Apache-2.0
// The idle timeout resolves only alerts whose source would repeat them.
#include "paging_rig.h"

#include "domain/pager/forward_key.h"
#include "state/core/resources/things.h"
#include "state/outbound/next_job.h"

#define SECRET_HASH      "'dcj9BK2Rauw+PVy3akUrEWs9TQkSoKSF6fuOPSQOIQw='" // of the bytes AQEB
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

static void a_low_urgency_alert_that_stays_in_the_primary_pager_is_idle(void **state)
{
    struct wf_outbound_job job;
    char lane[WF_LANE_SIZE] = "";

    (void)state;
    idle_after_a_minute();
    ok("ada", "create_primary_pager",
       "'primary_pager':{'name':'pd','type':1,'services':['web'],'forward':true}");
    ok("ada", "set_primary_pager_secret", "'name':'pd','sealed':'AQEB'");
    ok("ada", "set_primary_pager_secret", "'name':'pd','service':'web','sealed':'AgIC'");
    ok("ada", "update_service", "'service':{'name':'web','never_urgent':true}");
    fire("a");
    assert_true(outbound_next_lane(rig.w.r, lane) &&
                outbound_next_job(rig.w.r, lane, rig.w.now, &job));
    ok(NULL, "outbound_result", "'id':%d,'attempts':%u,'ok':true", (int)job.row.id,
       job.row.attempts);
    ok(NULL, "primary_event",
       "'name':'pd','secret_hash':" SECRET_HASH
       ",'action':'PRIMARY_ACTION_OPENED','key':'%s','created_ms':%lld,'at_ms':%lld",
       wf_forward_key(&rig.w.s->arena, 1, rig.began), (long long)rig.began, (long long)rig.began);
    until(50);
    assert_int_equal(alert(1)->hold->kind, WF__HOLD_KIND__PRIMARY_PAGER);
    until(70);
    STATE(1, RESOLVED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_failed_heartbeat_stays_open_until_its_next_ping),
        PAGING_TEST(a_probe_that_is_down_stays_open),
        PAGING_TEST(a_key_that_only_looks_like_a_monitors_is_idle),
        PAGING_TEST(a_low_urgency_alert_that_stays_in_the_primary_pager_is_idle),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
