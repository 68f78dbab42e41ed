// SPDX-License-Identifier: Apache-2.0
// What one responder piles up makes no command slow, and no other service's page late (decision 0148).
#include <stdio.h>

#include "paging_rig.h"
#include "state/machine.h"

#define ONE "'incident_id':'INC-1'"

static int count_step(void *n)
{
    ++*(int *)n;
    return 0;
}

// Returns the steps that SQLite takes for a command of ricardo.
static int cost_of(const char *command, const char *json)
{
    int n = 0;

    sqlite3_progress_handler(rig.w.s->db.conn, 1, count_step, &n);
    ask("ricardo", command, "%s", json);
    sqlite3_progress_handler(rig.w.s->db.conn, 0, NULL, NULL);
    return n;
}

static void stays_cheap(void (*pile_up)(int i), const char *command, const char *json)
{
    pile_up(1);
    cost_of(command, json); // prepares its statements
    int few = cost_of(command, json);
    for (int i = 2; i <= 300; i++)
        pile_up(i);
    assert_in_range(cost_of(command, json), 1, few + 200);
}

static void post_sitrep(int i)
{
    (void)i;
    assert_int_equal(sitrep(&rig.w, "ricardo", "x"), WF_OK);
}

static void many_sitreps_make_no_amendment_slow(void **state)
{
    (void)state;
    declare(&rig.w, "ricardo", "Down");
    stays_cheap(post_sitrep, "amend_sitrep", ONE ",'sitrep':{'number':999}");
}

static void close_task(int i)
{
    (void)i;
    ok("ricardo", "add_task", ONE ",'title':'x'");
    ok("ricardo", "update_task", ONE ",'task':{'number':%d,'closed':true}",
       (int)wf_db_int(&rig.w.s->db, 0, "SELECT max(number) FROM tasks", ""));
}

static void closed_tasks_make_no_new_one_slow(void **state)
{
    (void)state;
    declare(&rig.w, "ricardo", "Down");
    stays_cheap(close_task, "add_task", ONE ",'title':'x'");
}

static void fire_one(int i)
{
    (void)i;
    fire("");
}

static void a_dry_run_passes_no_alerts_on(void **state)
{
    char json[100];

    (void)state;
    snprintf(json, sizeof json, "'contact':{'id':'con-%d','disabled':true},'dry_run':true",
             contact("ricardo", "NTFY", AFTER(0)));
    contact("ricardo", "SMS", AFTER(3000));
    steps(STEP("ricardo", 9000));
    fire("");
    got("0 ricardo NTFY ALT-1");
    stays_cheap(fire_one, "update_contact", json);
}

// Ticks come each 100 ms, as a leader's do. db's second step is due after 2 s.
static void a_backlog_holds_up_no_other_service(void **state)
{
    enum { ALERTS = 9000 };

    (void)state;
    int sams = contact("sam", "NTFY", AFTER(9000));
    steps(STEP("sam", 9000));
    ok("ada", "create_policy",
       "'policy':{'name':'q','steps':[" STEP("sam", 2) "," STEP("sam", 9000) "]}");
    ok("ada", "create_service", "'service':{'name':'db','policy':'q'}");
    for (int i = 0; i < ALERTS; i++)
        fire("");
    ok("ada", "trigger_alert", "'service':'db','signal':{'summary':'Down'}");
    ok("sam", "update_contact", "'contact':{'id':'con-%d','rules':[" AFTER(60) "]}", sams);
    for (int tick = 0; tick < 25; tick++) {
        rig.w.now += 100;
        assert_int_equal(world_tick(&rig.w), WF_OK);
    }
    assert_int_equal(alert(ALERTS + 1)->step, 2);
    assert_true(wf_state_next_due(rig.w.s) <= rig.w.now);
    until(61); // and each alert has had its look
    assert_int_equal(wf_db_int(&rig.w.s->db, 0,
                               "SELECT count(*) FROM alerts WHERE id IN (SELECT alert FROM told "
                               "UNION SELECT alert FROM waiting)",
                               ""),
                     ALERTS);
    while (next_message())
        continue;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(many_sitreps_make_no_amendment_slow),
        PAGING_TEST(closed_tasks_make_no_new_one_slow),
        PAGING_TEST(a_dry_run_passes_no_alerts_on),
        PAGING_TEST(a_backlog_holds_up_no_other_service),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
