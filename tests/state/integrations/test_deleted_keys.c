// SPDX-License-Identifier: Apache-2.0
#include "paging_rig.h"

#include <stdio.h>
#include <string.h>

#include "base/version.h"
#include "proto/names.h"
#include "state/core/queries/reader.h"
#include "state/core/streaks.h"
#include "state/integrations/deleted_keys.h"

enum { DAY_S = 86400 };

static const Wf__ListDependentsResponse *dependents(void)
{
    Wf__ListDependentsRequest q = WF__LIST_DEPENDENTS_REQUEST__INIT;

    q.kind = "service";
    q.name = "web";
    return query(&rig.w, &q.base);
}

// A node reports a request with the key of web.
static void rejected(void)
{
    ok(NULL, "rejections", "'rejections':[{'hash_prefix':'AQEBAQEBAQE=','request':{}}]");
}

static void delete_web(void)
{
    ok("ada", "delete_service", "'name':'web'");
}

static void dependents_have_the_keys_and_their_last_use(void **state)
{
    (void)state;
    assert_int_equal(dependents()->n_keys, 1);
    assert_null(dependents()->keys[0]->last_used_at);
    intake("RESOLVE", "a");
    assert_int_equal(wf_timestamp_ms(dependents()->keys[0]->last_used_at), rig.w.now);
}

static void its_use_pages_the_owners_once_a_day(void **state)
{
    uint8_t hash[WF_HASH_SIZE];

    (void)state;
    memset(hash, 1, sizeof hash);
    contact("ada", "SMS", AFTER(0));
    assert_false(wf_state_key_was_deleted(rig.w.r, hash));
    delete_web();
    assert_true(wf_state_key_was_deleted(rig.w.r, hash));
    assert_int_equal(intake("TRIGGER", "a"), WF_NOT_FOUND);
    rejected();
    got("0 ada SMS ALT-1");
    assert_non_null(strstr(alert(1)->signal->summary, "of the deleted service web"));
    act("ada", "resolve", 1);
    until(DAY_S - 1);
    rejected();
    assert_null(next_message());
    until(DAY_S);
    rejected();
    got("86400 ada SMS ALT-2");
    ok("ada", "create_service", "'service':{'name':'db'}");
    ok("ada", "create_routing_key", "'service':'db','secret_hash':" KEY);
    assert_int_equal(alert(2)->state, WF__ALERT_STATE__RESOLVED);
    assert_false(wf_state_key_was_deleted(rig.w.r, hash));
}

static void a_key_that_a_person_deletes_raises_nothing(void **state)
{
    char id[WF_ID_SIZE];

    (void)state;
    contact("ada", "SMS", AFTER(0));
    (void)snprintf(id, sizeof id, "%s", dependents()->keys[0]->id);
    delete_web();
    assert_int_equal(ask("sam", "delete_routing_key", "'id':'%s'", id), WF_PERMISSION_DENIED);
    ok("ada", "delete_routing_key", "'id':'%s'", id);
    rejected();
    assert_int_equal(recorded("still uses"), 0);
}

static void a_shadow_service_wakes_nobody(void **state)
{
    (void)state;
    ok("ada", "update_service", "'service':{'name':'web','shadow':true}");
    delete_web();
    rejected();
    assert_int_equal(alert(1)->urgency, WF__URGENCY__LOW);
    assert_int_equal(recorded("cannot reach ada"), 1); // she has no contact method
}

static struct wf_streak streak_after(const char *no_alerts)
{
    struct wf_streak all[WF_STREAKS_MAX];

    ok(NULL, "rejections",
       "'rejections':[{'hash_prefix':'AQEBAQEBAQE=','request':{},'count':2,'no_alerts':%s}]",
       no_alerts);
    assert_int_equal(wf_state_streaks(rig.w.r, &rig.w.r->arena, WF_STREAK_DELETED_KEY,
                                      (struct wf_streak_clock){rig.w.now, 60000}, all),
                     1);
    return all[0];
}

static void a_sender_is_harmless_until_its_first_alert(void **state)
{
    (void)state;
    delete_web();
    assert_true(streak_after("true").harmless);
    until(DAY_S + 1);
    assert_false(streak_after("true").fresh);
    assert_true(streak_after("false").fresh);
    assert_false(streak_after("true").harmless);
}

static int open_at_schema_5(void **state)
{
    world_schema = WF_SCHEMA_5;
    rig_open(state);
    world_schema = WF_SCHEMA_VERSION;
    return 0;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_sender_is_harmless_until_its_first_alert),
        PAGING_TEST(dependents_have_the_keys_and_their_last_use),
        cmocka_unit_test_setup_teardown(its_use_pages_the_owners_once_a_day, open_at_schema_5,
                                        rig_close),
        PAGING_TEST(a_key_that_a_person_deletes_raises_nothing),
        cmocka_unit_test_setup_teardown(a_shadow_service_wakes_nobody, open_at_schema_5, rig_close),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
