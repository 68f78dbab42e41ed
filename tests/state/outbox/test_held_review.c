// SPDX-License-Identifier: Apache-2.0
// The pass over held pages renews only what may have changed. WF_HELD_SEEDS sets the number of random runs.
#include "paging_rig.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/version.h"
#include "state/core/due.h"
#include "state/outbox/overrun.h"

enum { STORM = 400 };

static int64_t number_from(const char *sql)
{
    return wf_db_int(&rig.w.s->db, 0, sql, "");
}

static void pass(int seconds)
{
    until((rig.w.now - rig.began) / 1000 + seconds);
}

// --- the cost ---

static int count_statement(unsigned event, void *count, void *statement, void *sql)
{
    (void)event, (void)statement, (void)sql;
    ++*(int *)count;
    return 0;
}

// Returns the number of statements for the action, and for the pass that follows it.
static int statements_of(void (*action)(void))
{
    int count = 0;

    sqlite3_trace_v2(rig.w.s->db.conn, SQLITE_TRACE_STMT, count_statement, &count);
    action();
    pass(11);
    sqlite3_trace_v2(rig.w.s->db.conn, 0, NULL, NULL);
    return count;
}

static void open_an_alert(void)
{
    fire("");
}

static void acknowledge_an_alert(void)
{
    act("tia", "acknowledge", 7);
}

static void create_a_service(void)
{
    ok("ada", "create_service", "'service':{'name':'other'}");
}

static void hold_a_storm(const char *policy)
{
    contact("sam", "SMS", AFTER(0));
    ok("ada", "update_policy", "'policy':{'name':'p','repeats':1,'steps':[%s]}", policy);
    fire("first");
    got("0 sam SMS ALT-1");
    for (int i = 0; i < STORM; i++)
        ok("ada", "trigger_alert", "'service':'web','signal':{'severity':3,'summary':'down'}");
    pass(11);
}

static void an_event_does_not_renew_the_other_alerts(void **state)
{
    (void)state;
    hold_a_storm(STEP("sam", 1800));
    assert_in_range(statements_of(open_an_alert), 1, STORM);
    assert_in_range(statements_of(acknowledge_an_alert), 1, STORM);
    assert_in_range(statements_of(create_a_service), 1, STORM);
}

static void asked_alerts_are_asked_again_only_after_a_change(void **state)
{
    (void)state;
    hold_a_storm(STEP("sam", 50));
    assert_in_range(statements_of(open_an_alert), 1, STORM);
    assert_in_range(statements_of(acknowledge_an_alert), 1, STORM);
    assert_in_range(statements_of(create_a_service), STORM, 100 * STORM); // it might name an owner
}

static void a_limit_that_ends_early_releases_all_services_whose_step_is_over(void **state)
{
    (void)state;
    contact("sam", "SMS", AFTER(0));
    steps(STEP("sam", 20));
    ok("ada", "create_service", "'service':{'name':'db','policy':'p'}");
    for (int i = 0; i < 7; i++) {
        until(60 * i);
        ok("ada", "trigger_alert", "'service':'%s','signal':{'severity':3,'summary':'down'}",
           i % 2 ? "db" : "web");
    }
    until(700);
    while (next_message())
        continue;
    recorded("does not wait");
    recorded("cannot reach ada");
    act("sam", "acknowledge", 1);
    until(701);
    got("700 sam SMS ALT-6+1");
}

// --- the migration ---

static int open_at_schema_8(void **state)
{
    world_schema = WF_SCHEMA_8;
    rig_open(state);
    world_schema = WF_SCHEMA_VERSION;
    return 0;
}

static void the_first_pass_after_the_migration_renews_every_alert(void **state)
{
    (void)state;
    hold_a_storm(STEP("sam", 1800));
    wf_db_run(&rig.w.s->db, "UPDATE waiting SET ends_at = 0", "");
    ok(NULL, "migrate", "'schema':%d", WF_SCHEMA_9);
    pass(6);
    assert_int_equal(number_from("SELECT count(*) FROM waiting WHERE ends_at > 1"), STORM);
}

// --- random runs ---

static struct run {
    uint32_t seed, dice;
    const char *sms_outcome;
    int contacts[4], keys;
    struct message recent[4];
    unsigned messages;
} run;
static unsigned checks_with_asked_rows;

static int below(int n)
{
    run.dice = run.dice * 1664525 + 1013904223;
    return (int)(run.dice >> 8) % n;
}

static void trigger_some(void)
{
    int services = below(3) == 0 ? 5 : 1;

    for (int n = below(25) == 0 ? 55 : 1 + below(3); n > 0; n--) {
        int service = below(services), key = below(4) == 0 ? run.keys - below(8) : ++run.keys;
        ok("ada", "trigger_alert", "'service':'s%d','signal':{'key':'%d','severity':%d}", service,
           key, 1 + below(4));
    }
}

static void answer_alert(void)
{
    static const char *const commands[] = {"acknowledge_alert", "resolve_alert", "escalate_alert"};
    int number = (int)number_from("SELECT max(id) FROM alerts") - below(8), how = below(4);

    if (how == 3)
        ask("ada", "reassign_alert", "'alert_id':'ALT-%d','targets':['sam']", number);
    else
        ask(below(6) == 0 ? "sam" : "ada", commands[how], "'alert_id':'ALT-%d'", number);
}

static void report_late(void)
{
    const struct message *m = &run.recent[below(4)];

    ask(NULL, "outcome", "'page':%u,'attempt':%u,'outcome':'OUTCOME_%s'", m->page, m->attempt,
        below(2) == 0 ? "REFUSED" : "DELIVERED");
}

static const char *outcome(const char *node, const char *provider)
{
    (void)node;
    return strcmp(provider, "sms") == 0 ? run.sms_outcome : "SENT";
}

static void change_provider(void)
{
    static const char *const outcomes[] = {"SENT", "SENT", "RECEIPT", "REFUSED", "BUSY", NULL};

    run.sms_outcome = outcomes[below(6)];
}

static void change_contact(void)
{
    int i = below(4);

    ask(i < 2 ? "sam" : "tia", "update_contact",
        "'contact':{'id':'con-%d','disabled':%s},'update_mask':'disabled'", run.contacts[i],
        below(2) == 0 ? "true" : "false");
}

static void change_policy(void)
{
    static const char *const policies[] = {
        STEP("sam", 120), STEP("sam", 40) "," STEP("tia", 40), STEP("sam", 900) "," STEP("tia", 60),
        STEP("sam", 180) "," STEP("tia", 180) "," STEP("sam", 900),
        "{'users':['sam','tia'],'wait':'100s'}," STEP("tia", 300)};
    const char *policy = policies[below(5)];

    ask("ada", "update_policy", "'policy':{'name':'p','repeats':%d,'steps':[%s]}", below(2),
        policy);
}

static void set_time_back(void)
{
    assert_int_equal(world_tick(&rig.w), WF_OK); // the step is measured from the last entry
    rig.w.now -= INT64_C(3600) * 1000;
    assert_int_equal(world_tick(&rig.w), WF_OK);
}

// Returns the numbers of events and pages, and a sum over the deadlines.
static const char *summary(char out[80])
{
    (void)snprintf(out, 80, "%" PRIu64 " events, %" PRId64 " pages, deadlines %" PRId64,
                   rig.w.s->meta.last_seq, number_from("SELECT max(id) FROM pages"),
                   number_from("SELECT sum(ends_at % 1000000007 * alert) FROM waiting"));
    return out;
}

// Runs a pass over every waiting alert, unless the state is about to run one.
static void check_that_nothing_was_missed(void)
{
    char before[80], after[80];

    if (wf_db_int(&rig.w.s->db, 0, "SELECT 1 FROM due WHERE kind = ?", "i", (int64_t)WF_DUE_HELD))
        return;
    checks_with_asked_rows += wf_db_int(&rig.w.s->db, 0, "SELECT 1 FROM waiting WHERE ends_at >= ?",
                                        "i", WF_OVERRUN_LEAST_ASKED) != 0;
    summary(before);
    wf_db_run(&rig.w.s->db, WF_DUE_INSERT "SELECT DISTINCT ?, alert, ? FROM waiting WHERE kind = 1",
              "ii", (int64_t)WF_DUE_HELD, rig.w.now);
    rig.w.s->due_changed = true;
    wf_due_look(rig.w.s);
    pass(0);
    if (strcmp(before, summary(after)) != 0)
        fail_msg("seed %u: %s, but after a full pass %s", run.seed, before, after);
}

static void random_step(void)
{
    static void (*const common[])(void) = {trigger_some, trigger_some, trigger_some, trigger_some,
                                           answer_alert, answer_alert, report_late};
    static void (*const rare[])(void) = {change_provider, change_provider, change_contact,
                                         change_contact,  change_policy,   set_time_back};

    (below(5) == 0 ? rare[below(6)] : common[below(7)])();
    pass(below(2) == 0 ? below(8) : below(90));
    check_that_nothing_was_missed();
    for (const struct message *m; (m = next_message());)
        run.recent[run.messages++ % 4] = *m;
}

static void play(uint32_t seed)
{
    rig_open_in_memory();
    run = (struct run){.seed = seed, .dice = seed * 2654435761U, .sms_outcome = "SENT"};
    run.contacts[0] = contact("sam", "SMS", AFTER(0));
    run.contacts[1] = contact("sam", "VOICE", below(2) == 0 ? AFTER(0) : AFTER(120));
    run.contacts[2] = contact("tia", "SMS", AFTER(0));
    run.contacts[3] = contact("tia", below(2) == 0 ? "VOICE" : "NTFY", AFTER(600));
    change_policy();
    for (int i = 0; i < 5; i++)
        ok("ada", "create_service", "'service':{'name':'s%d','policy':'p'}", i);
    rig.outcome = outcome;
    for (int i = 0; i < 50; i++)
        random_step();
    rig_discard();
}

static void in_random_runs_a_pass_over_all_alerts_finds_nothing_more(void **state)
{
    const char *wanted = getenv("WF_HELD_SEEDS");
    uint32_t seeds = wanted ? (uint32_t)strtoul(wanted, NULL, 10) : 6;

    (void)state;
    for (uint32_t seed = 1; seed <= seeds; seed++)
        play(seed);
    assert_true(checks_with_asked_rows > 5 * seeds);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(an_event_does_not_renew_the_other_alerts),
        PAGING_TEST(asked_alerts_are_asked_again_only_after_a_change),
        PAGING_TEST(a_limit_that_ends_early_releases_all_services_whose_step_is_over),
        cmocka_unit_test_setup_teardown(the_first_pass_after_the_migration_renews_every_alert,
                                        open_at_schema_8, rig_close),
        cmocka_unit_test(in_random_runs_a_pass_over_all_alerts_finds_nothing_more),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
