// SPDX-License-Identifier: Apache-2.0
// Slices change nothing that a person, a reader or degraded mode can see. WF_SLICE_SEEDS sets the number of runs.
#include "paging_rig.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits/delivery.h"
#include "state/core/db/marks.h"
#include "state/outbox/failed_page.h"
#include "state/degraded/alone.h"

#define NOTE(...) assert_true(fprintf(run.transcript, __VA_ARGS__) >= 0)

static struct run {
    uint32_t dice;
    FILE *transcript;
    const char *sms_outcome;
    int contacts[3], keys;
    struct message recent[4];
    unsigned messages;
} run;
static unsigned steps_between_slices;

static int below(int n)
{
    run.dice = run.dice * 1664525 + 1013904223;
    return (int)(run.dice >> 8) % n;
}

static int64_t number_from(const char *sql)
{
    return wf_db_int(&rig.w.s->db, 0, sql, "");
}

static int some_alert(void)
{
    return (int)number_from("SELECT max(id) FROM alerts") - below(8);
}

static void pass(int seconds)
{
    until((rig.w.now - rig.began) / 1000 + seconds);
}

// --- the transcript ---

static void note_rows(struct wf_db *db, const char *sql)
{
    for (sqlite3_stmt *q = wf_db_query(db, sql, ""); wf_db_next(db, q);) {
        for (int i = 0; i < sqlite3_column_count(q); i++)
            NOTE("%s|", wf_db_text(q, i));
        NOTE(" %s\n", sql);
    }
    assert_false(db->broken);
}

static void note_tables(struct wf_db *db)
{
    note_rows(db, "SELECT * FROM told ORDER BY alert, page");
    note_rows(db, "SELECT * FROM waiting ORDER BY alert, contact, kind");
    note_rows(db, "SELECT * FROM paged ORDER BY alert, user");
    // Pages of the same millisecond share a row, which names the alert of either.
    note_rows(db, "SELECT at, user, alerts FROM urgent_pages ORDER BY 1, 2");
}

static void note_messages(void)
{
    for (const struct message *m; (m = next_message());) {
        NOTE("%s, %s, code %u\n", m->line, m->way, m->code);
        run.recent[run.messages++ % 4] = *m;
    }
}

static void note_proof(int number)
{
    Wf__ProveAlertRequest q = WF__PROVE_ALERT_REQUEST__INIT;
    char id[24];

    (void)snprintf(id, sizeof id, "ALT-%d", number);
    q.alert_id = id;
    const Wf__ProveAlertResponse *r = query(&rig.w, &q.base);
    for (size_t i = 0; r && i < r->n_lines; i++)
        NOTE("%s: %s\n", id, r->lines[i]->text);
    for (size_t i = 0; r && i < r->alert->n_people; i++) {
        const Wf__PagedPerson *p = r->alert->people[i];
        NOTE("%s: %s %d\n", id, p->user, p->not_notified ? (int)p->not_notified->reason : -1);
    }
}

static bool add_counts(void *ctx, uint64_t seq, const uint8_t *event, size_t len,
                       const uint8_t hash[WF_HASH_SIZE])
{
    Wf__NotificationCount *sum = ctx;
    Wf__Event *e = wf__event__unpack(NULL, len, event);

    (void)seq, (void)hash;
    for (size_t i = 0; e->what_case == WF__EVENT__WHAT_PAGER && i < e->pager->n_notifications;
         i++) {
        sum->alerts += e->pager->notifications[i]->alerts;
        sum->escalated += e->pager->notifications[i]->escalated;
        sum->late += e->pager->notifications[i]->late;
    }
    wf__event__free_unpacked(e, NULL);
    return true;
}

static Wf__NotificationCount counted(void)
{
    Wf__NotificationCount sum = WF__NOTIFICATION_COUNT__INIT;

    assert_int_equal(wf_state_events(rig.w.r, "", 0, INT32_MAX, add_counts, &sum, NULL), WF_OK);
    return sum;
}

// --- random steps ---

static void trigger_some(void)
{
    int services = below(3) == 0 ? 6 : 1;

    for (int n = 1 + below(6); n > 0; n--) {
        int service = below(services), key = below(5) == 0 ? run.keys - below(8) : ++run.keys;
        ok("ada", "trigger_alert", "'service':'s%d','signal':{'key':'%d','severity':%d}", service,
           key, 1 + below(4));
    }
}

static void answer_message(void)
{
    unsigned page = run.recent[below(4)].page;

    if (ask(NULL, "answer", "'page':%u,'answer':%d", page, 1 + below(4)) == WF_OK)
        NOTE("%s\n", answered());
}

static void answer_alert(void)
{
    static const char *const commands[] = {"acknowledge_alert", "resolve_alert", "escalate_alert"};
    int number = some_alert(), how = below(5);
    char text[32];

    (void)snprintf(text, sizeof text, "ack ALT-%d", number);
    if (how == 3)
        sms_from("sam", text);
    else if (how == 4)
        ask("ada", "reassign_alert", "'alert_id':'ALT-%d','targets':['sam']", number);
    else
        ask("sam", commands[how], "'alert_id':'ALT-%d'", number);
}

static void report_late(void)
{
    const struct message *m = &run.recent[below(4)];

    ask(NULL, "outcome", "'page':%u,'attempt':%u,'outcome':'OUTCOME_%s'", m->page, m->attempt,
        below(3) == 0 ? "REFUSED" : "DELIVERED");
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
    int number = run.contacts[below(3)];

    ask("sam", "update_contact", "'contact':{'id':'con-%d','disabled':%s},'update_mask':'disabled'",
        number, below(3) == 0 ? "true" : "false");
}

static void lose_quorum(void)
{
    struct wf_alone alone = {.node = "fra", .region = "fra", .next = 50000000000};
    struct wf_state *copy;

    assert_int_equal(wf_state_copy(&copy, rig.w.r, &alone, false, &rig.w.err), WF_OK);
    note_tables(&copy->db);
    wf_state_close(copy);
}

static void restart(void)
{
    struct wf_slicing slicing = rig.w.s->slicing;

    world_reopen(&rig.w);
    rig.w.s->slicing = slicing;
    rig.leader = below(2) == 0 ? "fra" : "iad";
}

// Pages for what was wanted before a stall are labelled as possible repeats.
static void note_stall(void)
{
    wf_mark_set(&rig.w.s->db, WF_MARK_STALL, "finding", "", rig.w.now - below(60000));
}

static void set_time_back(void)
{
    assert_int_equal(world_tick(&rig.w), WF_OK); // the step is measured from the last entry
    rig.w.now -= INT64_C(3600) * 1000;
    assert_int_equal(world_tick(&rig.w), WF_OK);
}

static void random_step(void)
{
    static void (*const common[])(void) = {trigger_some,   trigger_some,   trigger_some,
                                           answer_message, answer_alert,   answer_alert,
                                           report_late,    change_provider};
    static void (*const rare[])(void) = {change_contact, change_contact, lose_quorum,
                                         restart,        note_stall,     set_time_back};

    steps_between_slices += number_from("SELECT 1 FROM waiting WHERE rank < 0") != 0;
    rig.w.result->code = WF_OK; // some steps have no command
    (below(5) == 0 ? rare[below(6)] : common[below(8)])();
    NOTE("code %d\n", (int)rig.w.result->code);
    pass(below(2) == 0 ? below(3) : below(90));
    note_messages();
    note_proof(some_alert());
}

// Returns the transcript, which the caller frees.
static char *play(uint32_t seed, struct wf_slicing slicing)
{
    char *text;
    size_t len;

    rig_open(NULL);
    run = (struct run){.dice = seed * 2654435761U,
                       .transcript = open_memstream(&text, &len),
                       .sms_outcome = "SENT"};
    run.contacts[0] = contact("sam", "SMS", AFTER(0));
    run.contacts[1] = contact("sam", "NTFY", below(2) == 0 ? AFTER(0) : AFTER(60));
    run.contacts[2] = contact("sam", "VOICE", AFTER(600));
    contact("tia", "SMS", AFTER(0));
    steps(below(2) == 0 ? STEP("sam", 180) "," STEP("tia", 180) "," STEP("sam", 900)
                        : STEP("sam", 1800));
    for (int i = 0; i < 6; i++)
        ok("ada", "create_service", "'service':{'name':'s%d','policy':'p'}", i);
    rig.outcome = outcome;
    rig.w.s->slicing = slicing;
    for (int i = 0; i < 40; i++)
        random_step();
    rig.w.s->slicing.pause_ms = 0;
    pass(300);
    rig.w.s->slicing.alerts = 0;
    pass(1);
    assert_int_equal(number_from("SELECT 1 FROM slices UNION SELECT 1 FROM slice_counts"), 0);
    note_messages();
    note_tables(&rig.w.s->db);
    Wf__NotificationCount sum = counted();
    NOTE("%u first messages, %u escalated, %u late\n", sum.alerts, sum.escalated, sum.late);
    assert_int_equal(fclose(run.transcript), 0);
    rig_discard();
    return text;
}

static void random_runs_are_the_same_with_and_without_slices(void **state)
{
    const char *wanted = getenv("WF_SLICE_SEEDS");
    uint32_t seeds = wanted ? (uint32_t)strtoul(wanted, NULL, 10) : 8, different = 0;

    (void)state;
    for (uint32_t seed = 1; seed <= seeds; seed++) {
        char *whole = play(seed, (struct wf_slicing){0});
        char *sliced = play(seed, (struct wf_slicing){1 + seed % 3, seed % 2 ? 7001 : 200001});
        size_t line = 0;
        for (size_t i = 0; whole[i] != '\0' && whole[i] == sliced[i]; i++)
            line = whole[i] == '\n' ? i + 1 : line;
        if (strcmp(whole, sliced) != 0) {
            print_error("seed %u without slices:\n%.300s\nwith slices:\n%.300s\n", seed,
                        whole + line, sliced + line);
            different++;
        }
        free(whole);
        free(sliced);
    }
    assert_int_equal(different, 0);
    assert_true(steps_between_slices > 4 * seeds);
}

// --- at the real size ---

enum { STORM = 2 * WF_SLICE_ALERTS + 100 };

static const struct message *large_message(void)
{
    contact("sam", "SMS", AFTER(0));
    steps(STEP("sam", 1800));
    fire("first");
    got("0 sam SMS ALT-1");
    for (int i = 0; i < STORM; i++)
        fire("");
    until(59);
    int64_t rows = wf_db_changed(&rig.w.s->db);
    until(60);
    assert_in_range(wf_db_changed(&rig.w.s->db) - rows, STORM, STORM + 100);
    return got("60 sam SMS ALT-2+1099");
}

static void a_large_message_is_counted_after_it_has_left(void **state)
{
    (void)state;
    const struct message *m = large_message();
    assert_int_equal(counted().alerts, 1);
    assert_null(alert(STORM)->people[0]->not_notified);
    world_reopen(&rig.w);
    until(61);
    ok(NULL, "outcome", "'page':%u,'attempt':1,'outcome':'OUTCOME_DELIVERED'", m->page);
    until(200);
    assert_int_equal(counted().alerts, 1 + STORM);
    assert_int_equal(recorded("The page for ALT-2 and 1099 more is counted in the reports"), 1);
}

static void an_answer_before_the_first_slice_reaches_every_alert(void **state)
{
    (void)state;
    unsigned page = large_message()->page;
    ok(NULL, "answer", "'page':%u,'answer':'ANSWER_RESOLVE'", page);
    until(200);
    assert_int_equal(number_from("SELECT count(*) FROM open_alerts"), 1);
    assert_int_equal(counted().alerts, 1 + STORM);
}

static void a_full_message_leaves_the_mildest_alerts_waiting(void **state)
{
    (void)state;
    contact("sam", "SMS", AFTER(0));
    steps(STEP("sam", 1800));
    fire("first");
    fire("second");
    wf_db_run(&rig.w.s->db,
              "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ?)"
              " INSERT INTO waiting SELECT contact, kind, may_pass, owner, 100 + i,"
              " rank + (i = 7), since, meant_at, text, 0 FROM waiting, n",
              "i", (int64_t)WF_BUNDLE_MAX);
    until(61);
    got("0 sam SMS ALT-1");
    got("60 sam SMS ALT-2+19999");
    assert_int_equal(number_from("SELECT sum(alert) FROM waiting"), 107);
}

// --- a large message that fails ---

static const char *no_outcome_of_sms(const char *node, const char *provider)
{
    (void)node;
    return strcmp(provider, "sms") == 0 ? NULL : "SENT";
}

// Returns the number of rows that the entry with the failure has changed.
static int64_t fail_a_large_message(const char *next_user, const char *rules)
{
    contact("sam", "SMS", AFTER(0));
    contact(next_user, "NTFY", rules);
    steps(STEP("sam", 1800) "," STEP("tia", 1800));
    fire("first");
    got("0 sam SMS ALT-1");
    for (int i = 0; i < STORM; i++)
        fire("");
    rig.outcome = no_outcome_of_sms;
    until(60);
    unsigned page = got("60 sam SMS ALT-2+1099")->page;
    int64_t rows = wf_db_changed(&rig.w.s->db);
    ok(NULL, "outcome", "'page':%u,'attempt':1,'outcome':'OUTCOME_REFUSED'", page);
    assert_int_equal(recorded("sms has failed"), 1);
    assert_int_equal(recorded("no provider is left to try"), 1);
    return wf_db_changed(&rig.w.s->db) - rows;
}

static int64_t rows_of_next_tick(void)
{
    int64_t rows = wf_db_changed(&rig.w.s->db);

    rig.w.now++;
    assert_int_equal(world_tick(&rig.w), WF_OK);
    return wf_db_changed(&rig.w.s->db) - rows;
}

static void a_large_message_fails_over_in_slices(void **state)
{
    (void)state;
    assert_in_range(fail_a_large_message("sam", AFTER(900)), 1, 100);
    for (int i = 0; i < 2; i++) // each alert leaves `waiting`, enters `told`, and waits again
        assert_in_range(rows_of_next_tick(), WF_SLICE_ALERTS, 3 * WF_SLICE_ALERTS + 100);
    until(61);
    got("60.003 sam NTFY ALT-2+1099");
}

static void a_failover_continues_after_an_answer_and_a_restart(void **state)
{
    (void)state;
    fail_a_large_message("sam", AFTER(900));
    rows_of_next_tick();
    act("tia", "acknowledge", 3);
    act("tia", "acknowledge", STORM);
    world_reopen(&rig.w);
    until(61);
    got("60.003 sam NTFY ALT-2+1097");
}

static void the_next_contact_method_does_not_wait_long_for_slow_slices(void **state)
{
    (void)state;
    rig.w.s->slicing.pause_ms = 1500;
    fail_a_large_message("sam", AFTER(900));
    until(60 + WF_PASS_ON_MS / 1000);
    got("62 sam NTFY ALT-2+1099");
}

static void every_alert_escalates_if_there_is_no_next_contact_method(void **state)
{
    (void)state;
    assert_in_range(fail_a_large_message("tia", AFTER(0)), 1, 100);
    until(130);
    assert_int_equal(recorded("does not wait"), STORM);
    assert_int_equal(
        number_from(
            "SELECT count(*) FROM told JOIN contacts c ON c.id = contact WHERE user = 'tia'"),
        STORM);
    while (next_message())
        continue;
}

static void degraded_mode_finishes_a_failover(void **state)
{
    struct wf_alone alone = {.node = "fra", .region = "fra", .next = 50000000000};
    struct wf_state *copy;

    (void)state;
    fail_a_large_message("sam", AFTER(900));
    rows_of_next_tick();
    assert_int_equal(wf_state_copy(&copy, rig.w.r, &alone, false, &rig.w.err), WF_OK);
    assert_int_equal(wf_db_int(&copy->db, 0,
                               "SELECT count(*) FROM waiting JOIN contacts c ON c.id = contact"
                               " WHERE channel = ?",
                               "i", (int64_t)WF__CHANNEL__NTFY),
                     STORM);
    wf_state_close(copy);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(random_runs_are_the_same_with_and_without_slices),
        PAGING_TEST(a_large_message_is_counted_after_it_has_left),
        PAGING_TEST(an_answer_before_the_first_slice_reaches_every_alert),
        PAGING_TEST(a_full_message_leaves_the_mildest_alerts_waiting),
        PAGING_TEST(a_large_message_fails_over_in_slices),
        PAGING_TEST(a_failover_continues_after_an_answer_and_a_restart),
        PAGING_TEST(the_next_contact_method_does_not_wait_long_for_slow_slices),
        PAGING_TEST(every_alert_escalates_if_there_is_no_next_contact_method),
        PAGING_TEST(degraded_mode_finishes_a_failover),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
