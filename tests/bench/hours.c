// SPDX-License-Identifier: Apache-2.0
// A year's on-call hours or review for many people, and what the report costs a page: see README.md.
//
//   bench_hours [--review] [PEOPLE]
#include <glib.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "api/core/zones.h"
#include "domain/pager/time/dates.h"
#include "domain/pager/time/plan.h"
#include "domain/pager/time/rota.h"
#include "proto/time.h"
#include "net/rpc/json.h"
#include "state/core/machine.h"
#include "query/reports/report.h"

enum { TEAM = 6, DAYS = 365, ALERTS = 200, ROUNDS = 5, TARGET_MS = 2000, PAGE_TARGET_MS = 100 };
enum { SERVICES = 3, DAILY_ALERTS = 3, SUMMARIES = 10, REVIEW_TARGET_MS = 3000 }; // for each team
static const char *const zones[] = {"Europe/Berlin", "America/New_York", "Asia/Kolkata",
                                    "Australia/Sydney"};
static const wf_unix_ms BEGIN = 1798761600000; // 2027-01-01

static char dir[] = "/tmp/watchfire-bench-XXXXXX";
static struct wf_state *state;
static struct wf_schema *schema;
static struct wf_arena arena;
static wf_unix_ms now;
static atomic_bool stop;
static bool reviews; // instead of on-call hours

static void must(bool ok, const char *why)
{
    if (ok)
        return;
    (void)fprintf(stderr, "bench_hours: %s\n", why);
    exit(1);
}

// Parses a command of the admin, which is given as JSON with ' for ".
__attribute__((format(printf, 1, 2))) static Wf__Command *command(const char *fmt, ...)
{
    ProtobufCMessage *c;
    struct wf_err err;
    va_list ap;

    va_start(ap, fmt);
    g_autofree char *body = g_strdup_vprintf(fmt, ap);
    va_end(ap);
    char *json =
        wf_arena_printf(&arena, "{'caller':{'name':'ada','kind':'ACTOR_KIND_USER'},%s}", body);
    g_strdelimit(json, "'", '"');
    must(wf_json_read(schema, &wf__command__descriptor, json, strlen(json), &arena, &c, &err) ==
             WF_OK,
         err.msg);
    return (Wf__Command *)c;
}

static void apply(const Wf__Command *c)
{
    struct wf_bytes packed = wf_arena_pack(&arena, &c->base), result;
    const struct wf_state_batch b = {.index = wf_state_applied(state) + 1,
                                     .term = 1,
                                     .time = ++now,
                                     .commands = &packed,
                                     .n = 1};
    struct wf_err err;

    must(wf_state_apply(state, &b, &result, &err) == WF_OK, err.msg);
    const Wf__Result *r = wf_arena_unpack(&arena, &wf__result__descriptor, result.len, result.data);
    must(r->code == WF_OK, r->n_messages > 0 ? r->messages[0] : "");
    wf_arena_reset(&arena);
}

static Wf__SchedulePlan *plan_of(const Wf__Schedule *s)
{
    Wf__SchedulePlan *plan = wf_arena_message(&arena, &wf__schedule_plan__descriptor);
    Wf__PlannedLayer *l = wf_arena_message(&arena, &wf__planned_layer__descriptor);
    wf_unix_ms from = BEGIN - 2 * WF_DAY_MS, until = from + WF_SHIFTS_DAYS * WF_DAY_MS;
    struct wf_timeline t = {0};
    struct wf_zone zone;
    struct wf_err err;

    must(wf_zone_read(s->time_zone, from, until, &zone, &err) == WF_OK, err.msg);
    wf_rota_turns(s->layers[0], &zone, from, until, &t);
    l->minutes = wf_arena_calloc(&arena, t.n + 1, sizeof *l->minutes);
    l->users = wf_arena_calloc(&arena, t.n + 1, sizeof *l->users);
    l->n_minutes = l->n_users = wf_plan_write(&t, from, until, l->minutes, l->users);
    wf_timeline_free(&t);
    plan->starts = (uint32_t)(from / WF_MINUTE_MS);
    plan->ends = (uint32_t)(until / WF_MINUTE_MS);
    plan->layers = wf_arena_grow(&arena, NULL, plan->n_layers++, l);
    return plan;
}

// Six people with a calendar, a schedule of 12-hour shifts, and a weekly schedule that overlaps it.
static void add_team(int team)
{
    const char *zone = zones[team % 4];
    g_autoptr(GString) users = g_string_new("");

    for (int i = team * TEAM; i < (team + 1) * TEAM; i++) {
        apply(command("'grant_role':{'name':'p%d','role':'ROLE_RESPONDER'}", i));
        apply(command("'update_user':{'user':{'name':'p%d','time_zone':'%s'}}", i, zones[i % 4]));
        g_string_append_printf(users, "%s'p%d'", users->len ? "," : "", i);
    }
    apply(command("'create_team':{'team':{'name':'t%d','members':[%s]}}", team, users->str));
    for (int i = team * SERVICES; reviews && i < (team + 1) * SERVICES; i++)
        apply(command("'create_service':{'service':{'name':'s%d','team':'t%d'}}", i, team));
    if (reviews) // a review reads no shifts
        return;
    apply(command(
        "'create_holiday_calendar':{'holiday_calendar':{'name':'t%d','teams':['t%d'],'holidays':"
        "[{'date':'01-01'},{'date':'2027-03-26','last_date':'2027-03-29'},{'date':'12-24','last_"
        "date':'12-26'}]}}",
        team, team));
    for (int weekly = 0; weekly < 2; weekly++) {
        Wf__Command *c = command(
            "'create_schedule':{'schedule':{'name':'s%d-%d','owner_team':'t%d','time_zone':'%s',"
            "'layers':[{'users':[%s],'unit':'TURN_UNIT_HOUR','length':%d,'first_handover':'2026-12-"
            "07T09:00'}]}}",
            team, weekly, team, zone, users->str, weekly ? 168 : 12);
        c->plan = plan_of(c->create_schedule->schedule);
        apply(c);
    }
}

// Writes the table itself: sending that many pages would take an hour.
static void add_pages(int people)
{
    wf_db_run(
        &state->db,
        "WITH RECURSIVE n(i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM n WHERE i + 1 < ?1)"
        " INSERT INTO urgent_pages SELECT ?2 + i * ?3 / ?1, 'p' || (i * 7919 % ?4), i, 1, 1 FROM n",
        "iiii", (int64_t)people * DAYS, BEGIN, (int64_t)(DAYS * WF_DAY_MS), (int64_t)people);
    must(!state->db.broken, state->db.fault.msg);
}

// Two years of alerts that each paged one person and resolved within minutes, so that the year before
// is as full. Like add_pages(), it writes the tables itself.
static void add_alerts(int people)
{
    int64_t teams = people / TEAM, n = teams * DAILY_ALERTS * 2 * DAYS;
    g_autoptr(GRand) random = g_rand_new_with_seed(1);
    const Wf__Command *c = command(
        "'trigger_alert':{'signal':{'key':'f3a9c2d17be04a55','severity':2,'source':'prometheus',"
        "'details':'The volume fills up within four hours at the current rate.','labels':["
        "{'name':'alertname','value':'DiskFull'},{'name':'env','value':'production'},"
        "{'name':'instance','value':'db-7.example.org:9100'},{'name':'job','value':'node'}]}}");
    Wf__Alert *m = wf_arena_message(&arena, &wf__alert__descriptor);
    Wf__PagedPerson *person = wf_arena_message(&arena, &wf__paged_person__descriptor);
    struct wf_db *db = &state->db;

    m->signal = c->trigger_alert->signal;
    m->state = WF__ALERT_STATE__RESOLVED;
    m->people = wf_arena_grow(&arena, NULL, m->n_people++, person);
    wf_db_exec(db, "BEGIN");
    for (int64_t i = 1; i <= n; i++) {
        struct wf_arena_mark mark = wf_arena_here(&arena);
        wf_unix_ms at = BEGIN - DAYS * WF_DAY_MS + (i - 1) * 2 * DAYS * WF_DAY_MS / n;
        int team = g_rand_int_range(random, 0, (int)teams);
        m->id = wf_arena_printf(&arena, "ALT-%d", (int)i);
        m->service = wf_arena_printf(&arena, "s%d", team * SERVICES + (int)(i % SERVICES));
        m->signal->summary = wf_arena_printf(&arena, "Disk %c is %d%% full on db-7",
                                             'A' + g_rand_int_range(random, 0, SUMMARIES), team);
        m->triggered_at = person->paged_at = wf_arena_time(&arena, at);
        m->resolved_at = wf_arena_time(&arena, at + g_rand_int_range(random, 10000, 280000));
        person->user = wf_arena_printf(&arena, "p%d", team * TEAM + (int)(at / WF_DAY_MS % TEAM));
        struct wf_bytes doc = wf_arena_pack(&arena, &m->base);
        wf_db_run(db, "INSERT INTO alerts VALUES(?, ?, 0, ?)", "isb", i, m->service, doc.data,
                  doc.len);
        wf_db_run(db, "INSERT INTO urgent_pages VALUES(?, ?, ?, 1, ?)", "isii", at, person->user, i,
                  (int64_t)WF__CHANNEL__SMS);
        wf_arena_back(&arena, mark);
    }
    wf_db_run(db,
              "INSERT INTO told SELECT alert, -alert, 0, at, 0, '', 2, at, NULL, at"
              " FROM urgent_pages WHERE at >= ?",
              "i", BEGIN);
    wf_db_exec(db, "COMMIT");
    must(!db->broken, db->fault.msg);
}

static void add_responders(void)
{
    apply(command("'create_provider':{'provider':{'name':'hook','channel':'CHANNEL_WEBHOOK','url':'"
                  "https://localhost/'}}"));
    for (int i = 0; i < 2 * ALERTS; i++) {
        apply(command("'grant_role':{'name':'r%d','role':'ROLE_RESPONDER'}", i));
        int contact = (int)wf_state_last_seq(state) + 1;
        Wf__Command *c = command("'create_contact':{'code':123456,'request':{'contact':{'channel':'"
                                 "CHANNEL_WEBHOOK','address':'r%d'}}}",
                                 i);
        c->caller->name = wf_arena_printf(&arena, "r%d", i);
        apply(c);
        c = command("'verify_contact':{'contact_id':'con-%d','code':'123456'}", contact);
        c->caller->name = wf_arena_printf(&arena, "r%d", i);
        apply(c);
        apply(
            command("'create_policy':{'policy':{'name':'r%d','steps':[{'users':['r%d']}]}}", i, i));
        apply(command("'create_service':{'service':{'name':'r%d','policy':'r%d'}}", i, i));
    }
}

static bool never(void *ctx)
{
    (void)ctx;
    return false;
}

static bool is_complete(const ProtobufCMessage *response, int people)
{
    const Wf__GetOnCallHoursResponse *hours = (const void *)response;
    const Wf__GetPagerReviewResponse *review = (const void *)response;
    uint32_t nearly_all = (uint32_t)people / TEAM * DAILY_ALERTS * (DAYS - 5);

    if (reviews)
        return (int)review->n_people == people && review->total->interruptions > nearly_all &&
               review->total->previous_interruptions > nearly_all && review->alerts[0]->proposal;
    return (int)hours->n_people == people &&
           wf_duration_ms(hours->total->total) > (int64_t)people / TEAM * DAYS * WF_DAY_MS &&
           hours->total->interruptions > (uint32_t)people * (DAYS - 2);
}

// Returns the milliseconds for the report of 2027 and its encoding.
static double report(struct wf_state_reader *reader, int people)
{
    const struct wf_report_ask ask = {
        "ada", BEGIN + (DAYS + 2) * WF_DAY_MS, {never, NULL}, wf_zone_read};
    Wf__GetOnCallHoursRequest q = WF__GET_ON_CALL_HOURS_REQUEST__INIT;
    Wf__GetPagerReviewRequest review = WF__GET_PAGER_REVIEW_REQUEST__INIT;
    Google__Protobuf__Timestamp starts, ends;
    wf_mono_ns began = wf_clock_mono_ns();
    ProtobufCMessage *response;
    struct wf_err err;

    q.start_date = "2027-01-01";
    q.end_date = "2027-12-31";
    wf_timestamp_init(review.starts_at = &starts, BEGIN);
    wf_timestamp_init(review.ends_at = &ends, BEGIN + DAYS * WF_DAY_MS);
    must(wf_state_report(reader, &ask, reviews ? &review.base : &q.base, &response, &err) == WF_OK,
         err.msg);
    g_autofree uint8_t *packed = g_malloc(protobuf_c_message_get_packed_size(response));
    protobuf_c_message_pack(response, packed);
    must(is_complete(response, people), "the report is incomplete");
    return (double)(wf_clock_mono_ns() - began) / 1e6;
}

struct load {
    struct wf_state_reader *reader;
    int people;
};

static void *repeat_report(void *ctx)
{
    const struct load *l = ctx;

    while (!stop)
        report(l->reader, l->people);
    return NULL;
}

static int by_value(const void *a, const void *b)
{
    return (*(const double *)a > *(const double *)b) - (*(const double *)a < *(const double *)b);
}

// Returns the 99th percentile of the milliseconds in which an alert is applied and becomes a page.
static double page(int first)
{
    double ms[ALERTS];

    for (int i = 0; i < ALERTS; i++) {
        g_usleep(10000);
        wf_mono_ns began = wf_clock_mono_ns();
        apply(command("'trigger_alert':{'service':'r%d','signal':{'summary':'Down'}}", first + i));
        ms[i] = (double)(wf_clock_mono_ns() - began) / 1e6;
    }
    qsort(ms, ALERTS, sizeof *ms, by_value);
    return ms[ALERTS * 99 / 100 - 1];
}

static void fill(int people)
{
    struct wf_schema_source source = wf_schema_embedded();
    struct wf_err err;

    must(mkdtemp(dir), "no directory can be made in /tmp");
    wf_arena_init_sure(&arena);
    must(wf_schema_new(&source, &schema, &err) == WF_OK, err.msg);
    must(wf_state_open(&state, dir, &err) == WF_OK, err.msg);
    now = BEGIN - WF_DAY_MS;
    Wf__Command *c = command(
        "'genesis':{'cluster_id':'AQEBAQEBAQEBAQEBAQEBAQ==','cluster_name':'bench','schema':%u,"
        "'users':[{'name':'ada','kind':'ACTOR_KIND_USER','role':'ROLE_ADMIN'}]}",
        wf_state_knows(state));
    c->caller->kind = WF__ACTOR_KIND__NODE;
    apply(c);
    for (int team = 0; team < people / TEAM; team++)
        add_team(team);
    add_responders();
    (reviews ? add_alerts : add_pages)(people);
    must(wf_state_checkpoint(dir, &err) == WF_OK, err.msg);
}

int main(int argc, char **argv)
{
    reviews = argc > 1 && strcmp(argv[1], "--review") == 0;
    const char *people = argv[1 + reviews];
    struct load load = {.people = people ? (int)g_ascii_strtoll(people, NULL, 10) : 3000};
    double slowest = 0;
    struct wf_err err;

    must(load.people > 0 && load.people % TEAM == 0,
         "the number of people must be a multiple of 6");
    (void)sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0); // as in a node
    fill(load.people);
    must(wf_state_reader_open(&load.reader, state, &err) == WF_OK, err.msg);
    clock_t cpu = clock();
    for (int i = 0; i < ROUNDS; i++) {
        double ms = report(load.reader, load.people);
        slowest = MAX(slowest, ms);
    }
    double cpu_ms = (double)(clock() - cpu) * 1000 / CLOCKS_PER_SEC / ROUNDS;
    double alone = page(0);
    GThread *thread = g_thread_new("report", repeat_report, &load);
    double beside = page(ALERTS);
    stop = true;
    g_thread_join(thread);
    must(wf_db_int(&state->db, 0, "SELECT count(*) FROM pages WHERE kind = ?", "i",
                   (int64_t)WF__PAGE_KIND__ALERT) == 2LL * ALERTS,
         "an alert has paged nobody");
    printf("people=%d report_ms=%.0f report_cpu_ms=%.0f page_p99_ms=%.1f page_alone_p99_ms=%.1f\n",
           load.people, slowest, cpu_ms, beside, alone);
    wf_state_reader_close(load.reader);
    wf_state_close(state);
    g_spawn_sync(NULL, (char *[]){(char[]){"rm"}, (char[]){"-r"}, dir, NULL}, NULL,
                 G_SPAWN_SEARCH_PATH, NULL, NULL, NULL, NULL, NULL, NULL);
    return slowest > (reviews ? REVIEW_TARGET_MS : TARGET_MS) || beside > PAGE_TARGET_MS;
}
