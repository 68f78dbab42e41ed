// SPDX-License-Identifier: Apache-2.0
// An alert that was merged in shadow mode cannot stay behind a shadow alert once its own service is live.
#include "paging_rig.h"

#include <stdio.h>

#include "state/core/due.h"

// A timer that is due at once leaves no row behind, so a trigger lists them.
static void list_merge_timers(void)
{
    char sql[256];

    snprintf(sql, sizeof sql,
             "CREATE TEMP TABLE seen(id); CREATE TEMP TRIGGER listing AFTER INSERT ON main.due"
             " WHEN new.kind = %d BEGIN INSERT INTO seen VALUES(new.id); END",
             WF_DUE_MERGED);
    assert_int_equal(sqlite3_exec(rig.w.s->db.conn, sql, NULL, NULL, NULL), SQLITE_OK);
}

static void going_live_reviews_the_merged_alert_and_no_other(void **state)
{
    (void)state;
    contact("sam", "NTFY", "");
    steps(STEP("sam", 86400));
    ok("ada", "create_service", "'service':{'name':'db','policy':'p','shadow':true}");
    ok("ada", "update_service", "'service':{'name':'web','shadow':true}");
    ok("ada", "trigger_alert", "'service':'db','signal':{'key':'a'}");
    fire("b");
    fire("c");
    ok("sam", "merge_alert", "'alert_id':'ALT-2','into':'ALT-1'");
    act("sam", "acknowledge", 3);
    list_merge_timers();
    ok("ada", "update_service", "'service':{'name':'web'},'update_mask':'shadow'");
    until(10);
    got("0 sam NTFY ALT-2");
    assert_int_equal(wf_db_int(&rig.w.s->db, 0, "SELECT count(*) FROM seen", ""), 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(going_live_reviews_the_merged_alert_and_no_other),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
