// SPDX-License-Identifier: Apache-2.0
// Readers share who can be paged, but only for one state.
#include "paging_rig.h"
#include "state/core/queries/reader.h"
#include "state/forecast/known_reach.h"
#include "query/forecast/pageable.h"

static void pin(struct wf_state_reader *r)
{
    assert_int_equal(wf_state_reader_pin(r, &(struct wf_state_view){0}, &rig.w.err), WF_OK);
}

static bool is_known(struct wf_db *db, const char *user)
{
    return wf_known_reach_find(db, &rig.w.r->arena, user) != NULL;
}

// The second request must get what the first got.
static struct wf_reachability reach(const char *user)
{
    pin(rig.w.r);
    struct wf_reachability first = wf_state_user_reach(rig.w.r, user);
    struct wf_reachability second = wf_state_user_reach(rig.w.r, user);
    assert_int_equal(is_known(rig.w.r->db, user), first.failing_provider == NULL);
    wf_state_reader_unpin(rig.w.r);
    assert_string_equal(second.user, user);
    assert_int_equal(second.level, first.level);
    assert_int_equal(second.obstacle, first.obstacle);
    assert_int_equal(g_strcmp0(second.provider, first.provider), 0);
    return second;
}

static void each_change_shows_at_once(void **state)
{
    (void)state;
    assert_int_equal(reach("sam").obstacle, WF_OBSTACLE_NO_CONTACT);
    contact("sam", "SMS", AFTER(0));
    assert_string_equal(reach("sam").provider, "sms");
    assert_int_equal(reach("tia").obstacle, WF_OBSTACLE_NO_CONTACT);
    ok("ada", "delete_provider", "'name':'sms'");
    assert_int_equal(reach("sam").obstacle, WF_OBSTACLE_NO_PROVIDER);
}

static const char *always_refused(const char *node, const char *provider)
{
    (void)node, (void)provider;
    return "REFUSED";
}

static void a_failure_keeps_its_details(void **state)
{
    (void)state;
    steps(STEP("sam", 600));
    contact("sam", "SMS", AFTER(0));
    until(100);
    assert_int_equal(reach("sam").level, WF_REACH_WOKEN);
    rig.outcome = always_refused;
    fire("a");
    got("100 sam SMS ALT-1");
    act("sam", "resolve", 1);
    assert_string_equal(reach("sam").failing_provider, "sms");
    assert_true(recorded("has failed") && recorded("no provider is left"));
}

static void an_older_snapshot_has_its_own_results(void **state)
{
    struct wf_state_reader *old;

    (void)state;
    assert_int_equal(wf_state_reader_open(&old, rig.w.s, &rig.w.err), WF_OK);
    pin(old);
    contact("sam", "SMS", AFTER(0));
    for (int i = 0; i < 2; i++) {
        assert_int_equal(reach("sam").level, WF_REACH_WOKEN);
        assert_int_equal(wf_state_user_reach(old, "sam").obstacle, WF_OBSTACLE_NO_CONTACT);
    }
    wf_state_reader_unpin(old);
    wf_state_reader_close(old);
}

static void only_pinned_readers_take_part(void **state)
{
    struct wf_db *writer = &rig.w.s->db;

    (void)state;
    reach("sam");
    assert_false(is_known(rig.w.r->db, "sam"));
    wf_db_run(writer, "BEGIN", "");
    assert_false(is_known(writer, "sam"));
    wf_db_run(writer, "COMMIT", "");
}

static enum wf_reach_level level_if_sms_fails(void)
{
    WF_SCOPED_FORECASTER(f, rig.w.r->db);

    pin(rig.w.r);
    wf_provider_assume(&f, "sms", true);
    enum wf_reach_level level = wf_reach_of(&f, "sam", WF__URGENCY__HIGH)->level;
    wf_state_reader_unpin(rig.w.r);
    return level;
}

static void an_assumption_is_not_shared(void **state)
{
    (void)state;
    contact("sam", "SMS", AFTER(0));
    contact("sam", "NTFY", AFTER(0));
    assert_int_equal(level_if_sms_fails(), WF_REACH_WOKEN);
    assert_true(reach("sam").has_fallback);
    ok("ada", "delete_provider", "'name':'push'");
    assert_int_equal(reach("sam").level, WF_REACH_WOKEN);
    assert_int_equal(level_if_sms_fails(), WF_REACH_FAILING);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(each_change_shows_at_once),
        PAGING_TEST(a_failure_keeps_its_details),
        PAGING_TEST(an_older_snapshot_has_its_own_results),
        PAGING_TEST(only_pinned_readers_take_part),
        PAGING_TEST(an_assumption_is_not_shared),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
