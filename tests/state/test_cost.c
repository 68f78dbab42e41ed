// SPDX-License-Identifier: Apache-2.0
// What one responder piles up makes no command slow, and no other service's page late (decision 0148).
#include <stdio.h>
#include <string.h>

#include "base/limits/alerts.h"
#include "base/limits/state.h"
#include "domain/pager/bulletin.h"
#include "paging_rig.h"
#include "state/apply.h"
#include "state/core/queries/reader.h"
#include "state/degraded/alone.h"

#define ONE "'incident_id':'INC-1'"

static int count_step(void *n)
{
    ++*(int *)n;
    return 0;
}

// Returns the steps that SQLite takes for a command of ricardo, or for a tick.
static int cost_of(const char *command, const char *json)
{
    int n = 0;

    sqlite3_progress_handler(rig.w.s->db.conn, 1, count_step, &n);
    ask(strcmp(command, "tick") == 0 ? NULL : "ricardo", command, "%s", json);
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

static int cost_of_read(ProtobufCMessage *request)
{
    int n = 0;

    assert_non_null(query(&rig.w, request)); // prepares its statements
    sqlite3_progress_handler(rig.w.r->db->conn, 1, count_step, &n);
    assert_non_null(query(&rig.w, request));
    sqlite3_progress_handler(rig.w.r->db->conn, 0, NULL, NULL);
    return n;
}

// Begins a statement that adds a row for each i of n.
#define ROWS(count) "WITH RECURSIVE n(i) AS (SELECT 1 UNION SELECT i + 1 FROM n LIMIT " #count ") "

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

static void use_request_id(int i)
{
    static char id[16];

    snprintf(id, sizeof id, "r%d", i);
    rig.w.request_id = id;
    assert_int_equal(note(&rig.w, "sam", "x"), WF_OK);
}

static void remembered_ids_make_no_tick_slow(void **state)
{
    (void)state;
    declare(&rig.w, "ricardo", "Down");
    rig.w.s->dedup.kept = 0;
    stays_cheap(use_request_id, "tick", "");
}

static void who_has_used_up_their_ids_can_still_acknowledge(void **state)
{
    (void)state;
    declare(&rig.w, "ricardo", "Down");
    use_request_id(1);
    rig.w.s->dedup.day_bytes = rig.w.s->dedup.bytes = 1;
    rig.w.request_id = "r2";
    assert_int_equal(note(&rig.w, "sam", "x"), WF_RESOURCE_EXHAUSTED);
    contact("sam", "NTFY", AFTER(0));
    steps(STEP("sam", 9000));
    fire("");
    got("0 sam NTFY ALT-1");
    rig.request_id = "r2";
    ok("sam", "acknowledge_alert", "'alert_id':'ALT-1'");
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

static void many_versions_make_no_list_of_sitreps_slow(void **state)
{
    Wf__ListSitrepsRequest q = WF__LIST_SITREPS_REQUEST__INIT;

    (void)state;
    declare(&rig.w, "ricardo", "Down");
    post_sitrep(1);
    wf_db_exec(&rig.w.s->db,
               ROWS(5000) "INSERT INTO sitreps SELECT 1, 1, i + 1, seq FROM n, sitreps");
    q.incident_id = "INC-1";
    assert_in_range(cost_of_read(&q.base), 1, 1000);
}

static void a_callers_changes_make_no_refusal_slow(void **state)
{
    static const char json[] = "'name':'ada'";

    (void)state;
    for (int i = 0; i <= WF_AUDIT_REFUSALS_HOURLY; i++)
        assert_int_equal(ask("ricardo", "revoke_role", json), WF_PERMISSION_DENIED);
    int few = cost_of("revoke_role", json);
    wf_db_exec(&rig.w.s->db, ROWS(5000) "INSERT INTO audit SELECT 1000 + i, 0, 'ricardo', 1, 1, "
                                        "'', '', 0, '', '', 1, 0, 0 FROM n");
    assert_in_range(cost_of("revoke_role", json), 1, few + 200);
}

static void an_alerts_long_life_makes_no_answer_or_proof_slow(void **state)
{
    Wf__ProveAlertRequest q = WF__PROVE_ALERT_REQUEST__INIT;

    (void)state;
    contact("ricardo", "NTFY", AFTER(0));
    steps(STEP("ricardo", 9000));
    fire("");
    got("0 ricardo NTFY ALT-1");
    wf_db_exec(&rig.w.s->db, ROWS(5000) "INSERT INTO ledger SELECT 1, 1000 + i FROM n");
    q.alert_id = "ALT-1";
    q.page_size = 1;
    assert_in_range(cost_of_read(&q.base), 1, 4000);
    wf_db_exec(&rig.w.s->db, ROWS(5000) "INSERT INTO told SELECT 1, 1000 + i, contact, at, 0, "
                                        "owner, rank, since, step, due_at FROM n, told");
    assert_in_range(cost_of("acknowledge_alert", "'alert_id':'ALT-1'"), 1, 4000);
    assert_int_equal(rig.w.result->code, WF_OK);
}

static void old_tests_make_no_new_one_slow(void **state)
{
    char json[40];

    (void)state;
    snprintf(json, sizeof json, "'contact_id':'con-%d'", contact("ricardo", "NTFY", AFTER(0)));
    wf_db_exec(&rig.w.s->db,
               ROWS(5000) "INSERT INTO pages SELECT NULL, 0, 0, 'tests of ricardo', i, x'' FROM n");
    assert_in_range(cost_of("test_contact", json), 1, 4000);
    assert_non_null(next_message());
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
                     ALERTS + 1); // db's second step does not postpone sam's rule
    while (next_message())
        continue;
}

// --- wide alerts --------------------------------------------------------------------------------

enum { PEOPLE = 50, WIDE = 60 };

#define COUNT(s, rows) wf_db_int(&(s)->db, -1, "SELECT count(*) FROM " rows, "")

static void drain(void)
{
    while (next_message())
        continue;
}

// Pages PEOPLE for WIDE alerts, and answers all in one command. Returns the rows that it has changed.
static int64_t answer_wide_alerts(const char *action)
{
    WF_SCOPED_BUF(list, 32768);
    char name[32];

    for (int i = 0; i < PEOPLE; i++) {
        snprintf(name, sizeof name, "u%d", i);
        set_user(&rig.w, "ada", name, WF__ACTOR_KIND__USER, WF__ROLE__RESPONDER);
        ok(name, "update_contact", "'contact':{'id':'con-%d'},'update_mask':'noUpdates'",
           contact(name, "NTFY", AFTER(0)));
        wf_buf_printf(&list, "%s'%s'", i ? "," : "", name);
    }
    ok("ada", "create_team", "'team':{'name':'all','members':[%.*s]}", (int)list.len, list.data);
    steps("{'teams':['all'],'wait':'9000s'}");
    wf_buf_reset(&list);
    for (int i = 0; i < WIDE; i++) {
        snprintf(name, sizeof name, "k%d", i);
        fire(name);
        wf_buf_printf(&list, "%s{'action':'INTAKE_ACTION_%s','signal':{'key':'%s'}}", i ? "," : "",
                      action, name);
    }
    until(100);
    drain();
    assert_int_equal(COUNT(rig.w.s, "told WHERE live"), PEOPLE * WIDE);
    int64_t before = wf_db_changed(&rig.w.s->db);
    ok(NULL, "intake", "'key_hash':" KEY ",'items':[%.*s]", (int)list.len, list.data);
    drain();
    return wf_db_changed(&rig.w.s->db) - before;
}

static void an_entry_leaves_the_contacts_of_wide_alerts_to_ticks(void **state)
{
    (void)state;
    assert_in_range(answer_wide_alerts("ACKNOWLEDGE"), 1, 8 * WF_ENTRY_PEOPLE);
    assert_int_equal(alert(WIDE)->state, WF__ALERT_STATE__ACKNOWLEDGED);
    until(1000);
    assert_int_equal(COUNT(rig.w.s, "told WHERE live") + COUNT(rig.w.s, "waiting"), 0);
    for (int i = 0; i < PEOPLE; i++)
        assert_non_null(strstr(next_message()->line, "49 alerts were acknowledged"));
}

static void a_wide_alert_that_pages_again_before_the_tick_loses_no_page(void **state)
{
    (void)state;
    answer_wide_alerts("ACKNOWLEDGE");
    ok("ada", "reassign_alert", "'alert_id':'ALT-%d','targets':['u7']", WIDE);
    until(300);
    assert_int_equal(COUNT(rig.w.s, "told WHERE live"), 1);
    drain();
}

// --- incidents ----------------------------------------------------------------------------------

static void declare_many(int n)
{
    for (int i = 0; i < n; i++)
        assert_int_equal(declare(&rig.w, "sam", "Down"), WF_OK);
}

static int cost_of_removal(const char *user)
{
    char json[100];

    snprintf(json, sizeof json, "'name':'%s'", user);
    int n = cost_of("revoke_role", json);
    assert_int_equal(rig.w.result->code, WF_OK);
    return n;
}

static void many_incidents_make_no_removal_slow(void **state)
{
    (void)state;
    set_user(&rig.w, "ada", "ricardo", WF__ACTOR_KIND__USER, WF__ROLE__ADMIN);
    declare_many(600);
    int few = cost_of_removal("tia");
    declare_many(600);
    assert_in_range(cost_of_removal("chris"), 1, few + 200);
    assert_non_null(memmem(rig.w.result->response.data, rig.w.result->response.len, "older", 5));
}

static void count_beat(void *n)
{
    ++*(int *)n;
}

static void a_node_shows_life_while_it_sets_many_incidents_back(void **state)
{
    int beats = 0;

    (void)state;
    declare_many(300);
    wf_state_on_busy(rig.w.s, count_beat, &beats);
    wf_apply_set_back(rig.w.s, rig.w.now + 60000);
    wf_state_on_busy(rig.w.s, NULL, NULL);
    assert_in_range(beats, 3, 300);
}

static void a_page_of_actions_reads_only_so_many(void **state)
{
    Wf__ListActionsRequest q = WF__LIST_ACTIONS_REQUEST__INIT;
    char token[64];

    (void)state;
    wf_db_exec(&rig.w.s->db,
               ROWS(10001) "INSERT INTO actions(id, state, owner, due_at, doc)"
                           " SELECT i, 1, iif(i > 10000, 'tia', 'sam'), i, x'' FROM n");
    q.owner = "tia";
    const Wf__ListActionsResponse *r = query(&rig.w, &q.base);
    assert_int_equal(r->n_actions, 0);
    snprintf(token, sizeof token, "%s", r->next_page_token);
    q.page_token = token;
    r = query(&rig.w, &q.base);
    assert_int_equal(r->n_actions, 1);
    assert_string_equal(r->next_page_token, "");
}

// Adds 11,000 stories that go on, and returns the steps of an overview.
static int overview_after_more_stories(void)
{
    Wf__GetOverviewRequest q = WF__GET_OVERVIEW_REQUEST__INIT;

    wf_db_run(&rig.w.s->db, ROWS(11000) "INSERT INTO stories SELECT NULL, 'INC-' || i, ?, 0 FROM n",
              "i", (int64_t)WF__STORY_LEVEL__CONFIRMED);
    return cost_of_read(&q.base);
}

static void many_stories_make_no_overview_slow(void **state)
{
    (void)state;
    ok("ada", "create_site", "'site':{'name':'s','url':'https://s.example','groups':['Prod']}");
    int few = overview_after_more_stories();
    assert_in_range(overview_after_more_stories(), 1, few + 200);
}

// Returns how often SQLite has compiled a cached statement again since the last call.
static int recompilations(void)
{
    int n = 0;

    for (sqlite3_stmt *q = NULL; (q = sqlite3_next_stmt(rig.w.s->db.conn, q));)
        n += sqlite3_stmt_status(q, SQLITE_STMTSTATUS_REPREPARE, true);
    return n;
}

static void a_page_compiles_no_statement_again(void **state)
{
    (void)state;
    steps(STEP("sam", 86400));
    contact("sam", "NTFY", AFTER(0));
    fire("a");
    got("0 sam NTFY ALT-1");
    until(600);
    fire("b");
    got("600 sam NTFY ALT-2");
    until(1200);
    recompilations(); // statements from before the migration are compiled again once
    fire("c");
    got("1200 sam NTFY ALT-3");
    assert_int_equal(recompilations(), 0);
}

// --- the copy of last gasp ----------------------------------------------------------------------

static struct wf_state *copy;

static void make_copy(void)
{
    static struct wf_alone alone;

    alone = (struct wf_alone){.node = "fra", .region = "fra", .next = 50000000000};
    assert_int_equal(wf_state_copy(&copy, rig.w.r, &alone, false, &rig.w.err), WF_OK);
}

static int in_the_copy(struct wf_bytes command)
{
    const struct wf_state_batch b = {.index = wf_state_applied(copy) + 1,
                                     .term = 1,
                                     .time = rig.w.now,
                                     .commands = &command,
                                     .n = 1};
    struct wf_bytes result;

    return wf_state_apply(copy, &b, &result, &rig.w.err);
}

static void the_copy_leaves_a_pile_of_incidents_out_and_pages_for_them(void **state)
{
    (void)state;
    contact("tia", "NTFY", AFTER(0));
    declare(&rig.w, "ricardo", "Down");
    ok("sam", "add_task", ONE ",'title':'x'");
    declare_many(400);
    wf_db_exec(&rig.w.s->db, "UPDATE incidents SET doc = zeroblob(60000) WHERE id > 1");
    make_copy();
    assert_in_range(COUNT(copy, "incidents"), 100, 150);
    assert_int_equal(COUNT(copy, "incidents WHERE id <= 2"), 1);
    assert_int_equal(COUNT(copy, "tasks") + COUNT(copy, "due WHERE id GLOB 'INC-*'"), 0);
    rig.elsewhere = in_the_copy;
    ok("sam", "call_people", "'targets':['tia'],'why':'Help','incident_id':'INC-2'");
    rig.elsewhere = in_the_copy;
    ok("sam", "trigger_alert", "'service':'web','incident_id':'INC-2'");
    assert_int_equal(COUNT(copy, "open_alerts"), 2);
    wf_state_close(copy);
}

static void a_pile_of_alerts_takes_no_other_services_place_in_the_copy(void **state)
{
    (void)state;
    contact("sam", "NTFY", AFTER(9000));
    steps(STEP("sam", 9000));
    ok("ada", "create_service", "'service':{'name':'db','policy':'p'}");
    ok("ada", "trigger_alert", "'service':'db','signal':{'summary':'Down'}");
    for (int i = 0; i < 1300; i++)
        fire("");
    wf_db_exec(&rig.w.s->db, "UPDATE alerts SET doc = zeroblob(60000) WHERE id > 1");
    make_copy();
    int64_t n = COUNT(copy, "alerts");
    assert_in_range(n, 1000, 1150);
    assert_int_equal(COUNT(copy, "open_alerts"), n);
    assert_int_equal(COUNT(copy, "due WHERE kind = 9"), n);
    assert_int_equal(COUNT(copy, "open_alerts WHERE id IN (1, 1301)"), 2);
    wf_state_close(copy);
}

// --- grants -------------------------------------------------------------------------------------

static int short_token(const char *user)
{
    rig.w.now += 1000;
    return ask(user, "create_token",
               "'secret_hash':" KEY ",'request':{'name':'t','expires_in':'1s'}");
}

static void a_token_for_each_alert_piles_up_no_grants(void **state)
{
    int n = 0;

    (void)state;
    contact("sam", "NTFY", AFTER(9000));
    steps(STEP("sam", 9000));
    while (n < 1200 && short_token("tia") == WF_OK) {
        Wf__TriggerAlertRequest r = WF__TRIGGER_ALERT_REQUEST__INIT;
        r.service = "web";
        rig.w.token = (uint64_t)++n;
        assert_int_equal(world_do(&rig.w, "tia", &r.base), WF_OK);
    }
    assert_in_range(COUNT(rig.w.s, "grants"), 1, 2100);
    refused(&rig.w, "TOO_MANY", "expired or revoked");
    assert_int_equal(short_token("sam"), WF_OK);
    act("tia", "resolve", 1);
    act("tia", "resolve", 2);
    assert_int_equal(short_token("tia"), WF_OK);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(many_sitreps_make_no_amendment_slow),
        PAGING_TEST(remembered_ids_make_no_tick_slow),
        PAGING_TEST(who_has_used_up_their_ids_can_still_acknowledge),
        PAGING_TEST(closed_tasks_make_no_new_one_slow),
        PAGING_TEST(a_dry_run_passes_no_alerts_on),
        PAGING_TEST(many_versions_make_no_list_of_sitreps_slow),
        PAGING_TEST(a_callers_changes_make_no_refusal_slow),
        PAGING_TEST(an_alerts_long_life_makes_no_answer_or_proof_slow),
        PAGING_TEST(old_tests_make_no_new_one_slow),
        PAGING_TEST(a_backlog_holds_up_no_other_service),
        PAGING_TEST(an_entry_leaves_the_contacts_of_wide_alerts_to_ticks),
        PAGING_TEST(a_wide_alert_that_pages_again_before_the_tick_loses_no_page),
        PAGING_TEST(many_incidents_make_no_removal_slow),
        PAGING_TEST(a_node_shows_life_while_it_sets_many_incidents_back),
        PAGING_TEST(a_page_of_actions_reads_only_so_many),
        PAGING_TEST(many_stories_make_no_overview_slow),
        PAGING_TEST(a_page_compiles_no_statement_again),
        PAGING_TEST(the_copy_leaves_a_pile_of_incidents_out_and_pages_for_them),
        PAGING_TEST(a_pile_of_alerts_takes_no_other_services_place_in_the_copy),
        PAGING_TEST(a_token_for_each_alert_piles_up_no_grants),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
