// SPDX-License-Identifier: Apache-2.0
#include "paging_rig.h"

#include <stdio.h>

#include "proto/arena.h"
#include "proto/names.h"
#include "state/core/streaks.h"

enum { MINUTE_S = 60, HOUR_S = 3600, DAY_S = 86400 };
enum verdict { NONE, STALE, FRESH };

static char key_id[WF_ID_SIZE];

static struct wf_streak_clock now(void)
{
    return (struct wf_streak_clock){rig.w.now, INT64_C(1000) * MINUTE_S};
}

static size_t list(enum wf_streak_kind kind, bool *fresh)
{
    struct wf_streak all[WF_STREAKS_MAX];
    struct wf_arena arena;

    wf_arena_init_sure(&arena);
    size_t n = wf_state_streaks(rig.w.r, &arena, kind, now(), all);
    *fresh = n > 0 && all[0].fresh;
    wf_arena_free(&arena);
    return n;
}

static enum verdict key_at(int seconds)
{
    bool fresh;

    until(seconds);
    if (list(WF_STREAK_DELETED_KEY, &fresh) == 0)
        return NONE;
    return fresh ? FRESH : STALE;
}

static enum verdict use_key_at(int seconds)
{
    until(seconds);
    ok(NULL, "rejections", "'rejections':[{'hash_prefix':'AQEBAQEBAQE=','request':{},'count':1}]");
    return key_at(seconds);
}

static void delete_key(void)
{
    Wf__ListRoutingKeysRequest q = WF__LIST_ROUTING_KEYS_REQUEST__INIT;
    const Wf__ListRoutingKeysResponse *keys = query(&rig.w, &q.base);

    (void)snprintf(key_id, sizeof key_id, "%s", keys->keys[0]->id);
    intake("RESOLVE", "a");
    ok("ada", "delete_routing_key", "'id':'%s'", key_id);
}

static void a_key_that_returns_is_not_fresh_again(void **state)
{
    (void)state;
    delete_key();
    assert_int_equal(use_key_at(0), NONE);
    assert_int_equal(use_key_at(MINUTE_S), FRESH);
    assert_int_equal(key_at(16 * MINUTE_S), NONE);
    assert_int_equal(use_key_at(HOUR_S), STALE);
    assert_int_equal(key_at(2 * HOUR_S), STALE); // the quiet time has grown
    assert_int_equal(key_at(3 * HOUR_S), NONE);
}

static void a_key_in_constant_use_is_fresh_for_a_day(void **state)
{
    (void)state;
    delete_key();
    use_key_at(0);
    for (int s = 0; s < DAY_S; s += 10 * MINUTE_S)
        assert_int_equal(use_key_at(s), FRESH);
    assert_int_equal(use_key_at(DAY_S), STALE);
}

static void deleting_the_key_again_ends_its_reports(void **state)
{
    (void)state;
    delete_key();
    assert_int_equal(ask("ada", "delete_routing_key", "'id':'%s'", key_id), WF_NOT_FOUND);
    use_key_at(0);
    ok("ada", "delete_routing_key", "'id':'%s'", key_id);
    use_key_at(0);
    assert_int_equal(use_key_at(0), NONE);
}

static void reports_and_streaks_are_bounded(void **state)
{
    bool fresh;

    (void)state;
    assert_false(wf_state_streak_needs_report(rig.w.r, WF_STREAK_WEBHOOK, "pd", now()));
    for (int i = 0; i <= WF_STREAKS_MAX; i++) {
        until(i);
        ok(NULL, "rejections", "'rejections':[{'streak_kind':%d,'streak_name':'h%d','count':1}]",
           WF_STREAK_HOSTNAME, i);
    }
    assert_int_equal(list(WF_STREAK_HOSTNAME, &fresh), WF_STREAKS_MAX);
    assert_true(
        wf_state_streak_needs_report(rig.w.r, WF_STREAK_HOSTNAME, "h0", now())); // forgotten
    assert_false(wf_state_streak_needs_report(rig.w.r, WF_STREAK_HOSTNAME, "h1", now()));
    until(5 * MINUTE_S + 1);
    assert_true(wf_state_streak_needs_report(rig.w.r, WF_STREAK_HOSTNAME, "h1", now()));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_key_that_returns_is_not_fresh_again),
        PAGING_TEST(a_key_in_constant_use_is_fresh_for_a_day),
        PAGING_TEST(deleting_the_key_again_ends_its_reports),
        PAGING_TEST(reports_and_streaks_are_bounded),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
