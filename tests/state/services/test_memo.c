// SPDX-License-Identifier: Apache-2.0
// A memo says what the tables say, whatever has happened to them.
#include <stdio.h>

#include "paging_rig.h"
#include "state/apply.h"
#include "state/core/db/savepoint.h"
#include "state/core/machine.h"
#include "state/services/memo.h"

static struct wf_op op(void)
{
    return (struct wf_op){.s = rig.w.s, .arena = &rig.w.s->arena};
}

static const Wf__Service *web(void)
{
    struct wf_op o = op();

    return wf_memo_service(&o, "web");
}

static void alerts_leave_it_as_it_is(void **state)
{
    (void)state;
    contact("sam", "NTFY", "");
    steps(STEP("sam", 300));
    const Wf__Service *before = web();
    uint64_t edits = rig.w.s->db.edits;
    fire("a");
    fire("b");
    got("0 sam NTFY ALT-1");
    assert_int_equal(rig.w.s->db.edits, edits);
    assert_ptr_equal(web(), before);
}

static void each_change_counts_for_the_next_alert(void **state)
{
    (void)state;
    int sams = contact("sam", "NTFY", "");
    contact("tia", "NTFY", "");
    steps(STEP("sam", 3000) "," STEP("tia", 3000));
    fire("a");
    got("0 sam NTFY ALT-1");
    until(60);
    ok("sam", "update_contact", "'contact':{'id':'con-%d','disabled':true}", sams);
    fire("b");
    got("60 tia NTFY ALT-2");
    until(120);
    got("120 tia NTFY ALT-1"); // its step does not wait for sam any more
    ok("ada", "revoke_role", "'name':'tia'");
    fire("c");
    assert_int_equal(recorded("ALT-3 cannot reach tia"), 1);
    assert_true(recorded("cannot reach sam") >= 2);
    assert_int_equal(recorded("ALT-1 does not wait"), 1);
}

static void what_is_taken_back_is_forgotten(void **state)
{
    struct wf_op o = op();

    (void)state;
    const Wf__Service *first = web();
    struct wf_meta before = wf_apply_try(&o);
    wf_db_run(&o.s->db, "DELETE FROM things", "");
    assert_null(web());
    wf_apply_take_back(&o, &before);
    assert_string_equal(web()->policy, "p");
    assert_string_equal(first->policy, "p"); // the command may still use it
}

// As when an image is taken in.
static void loading_forgets_what_another_connection_has_changed(void **state)
{
    struct wf_db other;
    char path[128];

    (void)state;
    assert_non_null(web());
    snprintf(path, sizeof path, "%s/state.db", rig.w.dir);
    assert_int_equal(wf_db_open_state(&other, path, SQLITE_OPEN_READWRITE, NULL), WF_OK);
    wf_db_run(&other, "DELETE FROM things", "");
    wf_db_close(&other);
    assert_int_equal(wf_state_adopt(rig.w.s, NULL), WF_OK);
    assert_null(web());
}

static void it_has_a_limit(void **state)
{
    enum { MOST = 6 * 1024 * 1024 };
    struct wf_op o = op();

    (void)state;
    for (int i = 0; i < 120000; i++)
        assert_null(wf_memo_service(&o, wf_arena_printf(o.arena, "s%d", i)));
    assert_in_range(o.s->memo.arena.total, MOST / 2, MOST);
    assert_string_equal(web()->policy, "p");
    assert_int_equal(world_tick(&rig.w), WF_OK);
    assert_int_equal(o.s->memo.arena.total, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(alerts_leave_it_as_it_is),
        PAGING_TEST(each_change_counts_for_the_next_alert),
        PAGING_TEST(what_is_taken_back_is_forgotten),
        PAGING_TEST(loading_forgets_what_another_connection_has_changed),
        PAGING_TEST(it_has_a_limit),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
