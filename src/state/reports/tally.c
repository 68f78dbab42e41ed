// SPDX-License-Identifier: Apache-2.0
#include "state/reports/tally.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits/delivery.h"
#include "proto/fields.h"
#include "proto/time.h"
#include "state/auth/access.h"
#include "state/auth/users.h"
#include "state/core/events/event_store.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/private_texts.h"
#include "state/incident/incident.h"
#include "state/oncall/holidays.h"
#include "state/paging/alerts/alerts.h"
#include "state/paging/alerts/ledger.h"
#include "state/paging/triage/alert_scan.h"

enum { WORK_DAYS = 5, WORK_FROM = 9, WORK_UNTIL = 18 };
enum { TOTAL, WEEK, TEAM, SERVICE, PERSON, PLACES }; // the rows in which an event counts

// --- rows ---------------------------------------------------------------------------------------

static void init_row(struct wf_tally *t, struct wf_tally_row *row, const char *name)
{
    wf__pager_figures__init(&row->m);
    row->m.name = wf_arena_text(&t->r->arena, name);
    row->m.weekly_pages = wf_arena_calloc(&t->r->arena, WF_REPORT_WEEKS_MAX, sizeof(uint32_t));
}

static struct wf_tally_row *find_or_add_row(struct wf_tally *t, struct wf_tally_rows *rows,
                                            const char *name)
{
    size_t low = 0, high = rows->n;

    while (low < high) {
        size_t middle = (low + high) / 2;
        int order = strcmp(name, rows->by_name[middle]->m.name);
        if (order == 0)
            return rows->by_name[middle];
        if (order < 0)
            high = middle;
        else
            low = middle + 1;
    }
    struct wf_tally_row *row = wf_arena_calloc(&t->r->arena, 1, sizeof *row);
    rows->by_name = wf_arena_grow(&t->r->arena, rows->by_name, rows->n, row);
    memmove(rows->by_name + low + 1, rows->by_name + low, (rows->n++ - low) * sizeof row);
    init_row(t, row, name);
    return rows->by_name[low] = row;
}

// Each event looks up several rows, and a search among a thousand names takes ten comparisons.
enum { FOUND_SLOTS = 1 << 13 };
struct wf_tally_found {
    const struct wf_tally_rows *rows;
    struct wf_tally_row *row;
};

// Finds or adds a row. NULL for "".
static struct wf_tally_row *row_of(struct wf_tally *t, struct wf_tally_rows *rows, const char *name)
{
    if (name[0] == '\0')
        return NULL;
    // The multiplication spreads names that differ only in their last digits.
    struct wf_tally_found *f = &t->found[(g_str_hash(name) * 0x9e3779b1U >> 16) % FOUND_SLOTS];
    if (f->rows != rows || strcmp(f->row->m.name, name) != 0)
        *f = (struct wf_tally_found){rows, find_or_add_row(t, rows, name)};
    return f->row;
}

struct wf_tally_row *wf_tally_team(struct wf_tally *t, const char *name)
{
    return row_of(t, &t->teams, name);
}

static struct wf_tally_term *new_term(struct wf_tally *t, wf_unix_ms until, const char *team,
                                      const char *owner_team)
{
    struct wf_tally_term *term = wf_arena_alloc(&t->r->arena, sizeof *term);

    *term =
        (struct wf_tally_term){until, wf_tally_team(t, team), wf_tally_team(t, owner_team), false};
    return term;
}

// Keeps the term without an end last.
static void add_term(struct wf_tally *t, struct wf_tally_row *service, struct wf_tally_term *term)
{
    size_t n = service->n_terms++;

    service->terms = wf_arena_grow(&t->r->arena, service->terms, n, term);
    if (n > 0 && service->terms[n - 1]->until == INT64_MAX) {
        service->terms[n] = service->terms[n - 1];
        service->terms[n - 1] = term;
    }
}

static void read_past_teams(struct wf_tally *t)
{
    struct wf_db *db = t->r->db;
    sqlite3_stmt *q = wf_db_query(
        db,
        "SELECT service, until, team, owner_team FROM past_teams WHERE until > 0 ORDER BY until",
        "");

    while (wf_db_next(db, q)) {
        struct wf_tally_row *service = wf_tally_service(t, wf_db_text(q, 0));
        if (service)
            add_term(t, service,
                     new_term(t, sqlite3_column_int64(q, 1), wf_db_text(q, 2), wf_db_text(q, 3)));
    }
}

static void read_things(struct wf_tally *t, struct wf_tally_rows *rows, int64_t kind,
                        const ProtobufCMessageDescriptor *type)
{
    struct wf_db *db = t->r->db;
    sqlite3_stmt *q =
        wf_db_query(db, "SELECT doc FROM things WHERE kind = ? ORDER BY name", "i", kind);
    struct wf_arena one;

    wf_arena_init_sure(&one);
    while (wf_db_next(db, q)) {
        wf_arena_reset(&one);
        const ProtobufCMessage *thing = wf_row_doc(db, &one, type, q);
        struct wf_tally_row *row = thing ? row_of(t, rows, wf_field_text(thing, "name")) : NULL;
        if (!row)
            continue;
        row->manager = wf_arena_text(&t->r->arena, wf_field_text(thing, "manager"));
        const Wf__Service *s = type == &wf__service__descriptor ? (const void *)thing : NULL;
        if (s) {
            add_term(t, row, new_term(t, INT64_MAX, s->team, s->owner_team));
            row->m.shadow = s->shadow;
        }
        for (size_t i = 0; s && i < s->n_former_names; i++)
            row_of(t, &t->former_names, s->former_names[i])->renamed = row;
    }
    wf_arena_free(&one);
}

struct wf_tally *wf_tally_new(struct wf_state_reader *r, const struct wf_report_ask *ask)
{
    struct wf_tally *t = wf_arena_calloc(&r->arena, 1, sizeof *t);

    t->r = r;
    t->ask = ask;
    t->found = wf_arena_calloc(&r->arena, FOUND_SLOTS, sizeof *t->found);
    t->schema = wf_schema_version(r->db);
    t->unmarked_until =
        t->schema < WF_SCHEMA_5 ? INT64_MAX : wf_mark(r->db, WF_MARK_UPGRADED, "5", "");
    t->has_moved_alerts =
        wf_db_int(r->db, 0, "SELECT 1 FROM marks WHERE kind = ?", "i", (int64_t)WF_MARK_MOVED);
    init_row(t, &t->total, "all");
    for (int i = 0; i < WF_REPORT_WEEKS_MAX; i++)
        wf__pager_figures__init(&t->weeks[i].m);
    read_things(t, &t->teams, WF__CONFIG_CHANGED__THING_TEAM, &wf__team__descriptor);
    read_things(t, &t->services, WF__CONFIG_CHANGED__THING_SERVICE, &wf__service__descriptor);
    if (t->schema >= WF_SCHEMA_9)
        read_past_teams(t);
    return t;
}

static const struct wf_tally_row *zone_of(struct wf_tally *t, const char *user)
{
    struct wf_arena *a = &t->r->arena;
    struct wf_arena_mark mark = wf_arena_here(a);
    g_autofree char *name = g_strdup(wf_user_zone(t->r->db, a, user));

    wf_arena_back(a, mark);
    struct wf_tally_row *row = row_of(t, &t->zones, name && *name ? name : "UTC");
    if (!row->zone) {
        row->zone = wf_arena_alloc(a, sizeof *row->zone);
        row->m.time_zone = wf_tally_zone(t, user, t->until, row->zone);
    }
    return row;
}

struct wf_tally_row *wf_tally_person(struct wf_tally *t, const char *user)
{
    struct wf_tally_row *row = row_of(t, &t->people, user);

    if (row && !row->chosen) {
        const struct wf_tally_row *zone = zone_of(t, user);
        row->chosen = true;
        row->zone = zone->zone;
        row->m.time_zone = zone->m.time_zone;
    }
    return row;
}

const struct wf_tally_term *wf_tally_term_at(const struct wf_tally_row *service, wf_unix_ms at)
{
    static const struct wf_tally_term none = {.until = INT64_MAX};

    for (size_t i = 0; service && i < service->n_terms; i++)
        if (at < service->terms[i]->until)
            return service->terms[i];
    return &none;
}

static const char *manager_of(const struct wf_tally_row *row)
{
    return row && row->manager ? row->manager : "";
}

// Returns who answers for a service: its own manager, or else that of its owner team.
static const char *owner_in(const struct wf_tally_row *service, const struct wf_tally_term *term)
{
    return *manager_of(service) ? service->manager : manager_of(term->owner_team);
}

bool wf_tally_manages(const struct wf_tally_row *service, wf_unix_ms at, const char *user)
{
    const struct wf_tally_term *term = wf_tally_term_at(service, at);

    return strcmp(owner_in(service, term), user) == 0 || strcmp(manager_of(term->team), user) == 0;
}

static void index_managers(struct wf_tally *t)
{
    g_autoptr(GHashTable) with_services = g_hash_table_new(NULL, NULL);

    for (size_t i = 0; i < t->services.n; i++) {
        const struct wf_tally_row *service = t->services.by_name[i];
        const struct wf_tally_term *term = wf_tally_term_at(service, WF_TALLY_NOW);
        struct wf_tally_rows *managers = &t->managers[service->m.shadow != 0];
        row_of(t, managers, owner_in(service, term));
        row_of(t, managers, manager_of(term->team));
        g_hash_table_add(with_services, term->team);
    }
    for (size_t i = 0; i < t->teams.n; i++)
        if (!g_hash_table_contains(with_services, t->teams.by_name[i]))
            row_of(t, &t->managers[false], manager_of(t->teams.by_name[i]));
}

static int compare_name(const void *name, const void *row)
{
    return strcmp(name, (*(struct wf_tally_row *const *)row)->m.name);
}

bool wf_tally_manages_any(struct wf_tally *t, const char *user, bool shadow)
{
    const struct wf_tally_rows *managers = &t->managers[shadow];

    if (t->managers[false].n + t->managers[true].n == 0)
        index_managers(t);
    return managers->n > 0 &&
           bsearch(user, managers->by_name, managers->n, sizeof(void *), compare_name);
}

// --- clocks -------------------------------------------------------------------------------------

const char *wf_tally_zone(struct wf_tally *t, const char *user, wf_unix_ms until,
                          struct wf_zone *out)
{
    const char *name = wf_user_zone(t->r->db, &t->r->arena, user);
    struct wf_err err;

    if (name && t->ask->zone(name, until - (WF_REPORT_WEEKS_MAX + 1) * 7 * WF_DAY_MS, until, out,
                             &err) == WF_OK)
        return name;
    *out = (struct wf_zone){.n = 1};
    return "UTC";
}

wf_local_ms wf_tally_monday(wf_local_ms at)
{
    const int64_t week = 7 * WF_DAY_MS;

    return at - ((at + 3 * WF_DAY_MS) % week + week) % week; // 1970 began on a Thursday
}

const char *wf_tally_date(struct wf_tally *t, wf_local_ms at, size_t len)
{
    char text[WF_RFC3339_SIZE];

    wf_rfc3339(at, text)[10] = ' ';
    return wf_arena_copy(&t->r->arena, text, len);
}

// --- counting -----------------------------------------------------------------------------------

static void add_pages(Wf__PagerFigures *m, const Wf__NotificationCount *c, unsigned week,
                      wf_local_ms local, bool holiday)
{
    int64_t hours = (local - wf_tally_monday(local)) / 3600000, hour = hours % 24;

    m->late += c->late;
    if (c->low_urgency) {
        m->low_urgency += c->alerts;
        return;
    }
    m->pages += c->alerts;
    if (m->weekly_pages)
        m->weekly_pages[week] += c->alerts;
    if (holiday || hours / 24 >= WORK_DAYS || hour < WORK_FROM || hour >= WORK_UNTIL)
        m->after_hours += c->alerts;
    if (hour >= WF_SLEEP_FROM || hour < WF_SLEEP_UNTIL)
        m->sleeping_hours += c->alerts;
    m->escalated += c->escalated;
}

const Google__Protobuf__Duration *wf_tally_took(const Wf__PagerRecord *r, bool own)
{
    if (own && (r->took_since_notified || r->unprompted))
        return r->took_since_notified;
    // Older events have only the time since the opening.
    return r->took_since_paged || r->unpaged ? r->took_since_paged : r->took;
}

static void add(struct wf_tally_row *row, const Wf__Event *e, const struct wf_tally_row *person)
{
    const Wf__PagerRecord *r = e->pager;
    const Google__Protobuf__Duration *time = wf_tally_took(r, row == person);
    int64_t took = (wf_duration_ms(time) + 500) / 1000;
    Wf__PagerFigures *m = &row->m;

    m->late += wf_figures_late(r, wf_timestamp_ms(e->at));
    m->repeats += r->repeat != 0;
    m->alerts += r->action == WF__PAGER_ACTION__TRIGGERED;
    if (r->low_urgency)
        return;
    if (r->action == WF__PAGER_ACTION__ACKNOWLEDGED) {
        m->acknowledged++;
        row->unprompted += time == NULL;
        row->acknowledge_s += took;
    } else if (r->action == WF__PAGER_ACTION__RESOLVED) {
        m->resolved++;
        row->resolve_s += took;
        m->resolved_by_people += person != NULL;
        m->no_action += person && r->no_action;
    }
}

const char *wf_tally_current_name(const struct wf_tally *t, const char *service)
{
    const struct wf_tally_rows *former = &t->former_names;
    struct wf_tally_row *const *row =
        former->n > 0 ? bsearch(service, former->by_name, former->n, sizeof(void *), compare_name)
                      : NULL;

    return row ? (*row)->renamed->m.name : service;
}

struct wf_tally_row *wf_tally_service(struct wf_tally *t, const char *name)
{
    return row_of(t, &t->services, wf_tally_current_name(t, name));
}

bool wf_tally_includes(const struct wf_tally *t, const struct wf_tally_row *service, wf_unix_ms at)
{
    return t->all || wf_tally_term_at(service, at)->chosen;
}

// Finds and lists the rows in which something counts, and returns its week.
static unsigned find_rows(struct wf_tally *t, struct wf_tally_row *service, const char *user,
                          wf_unix_ms at, struct wf_tally_row *rows[PLACES])
{
    unsigned week = 0;

    while (week + 1 < t->n_weeks && at >= t->mondays[week + 1])
        week++;
    rows[TOTAL] = &t->total;
    rows[WEEK] = &t->weeks[week];
    rows[TEAM] = wf_tally_term_at(service, at)->team;
    rows[SERVICE] = service;
    rows[PERSON] = wf_tally_person(t, user);
    for (int k = TEAM; k <= SERVICE; k++)
        if (rows[k])
            rows[k]->chosen = true;
    return week;
}

static void show_part(struct wf_tally *t, const Wf__Event *e, struct wf_tally_row *rows[PLACES],
                      const Wf__PagerFigures *figures)
{
    t->counted(t, &(struct wf_tally_part){.event = e,
                                          .service = rows[SERVICE] ? rows[SERVICE]->m.name : "",
                                          .user = rows[PERSON] ? rows[PERSON]->m.name : "",
                                          .figures = figures});
}

static bool is_holiday(struct wf_tally *t, struct wf_tally_row *team, wf_local_ms local)
{
    if (team && !team->holidays) {
        team->holidays = wf_arena_alloc(&t->r->arena, sizeof *team->holidays);
        *team->holidays = wf_team_holidays(t->r->db, team->m.name, t->from / WF_DAY_MS - 1,
                                           t->until / WF_DAY_MS + 1);
    }
    return team && wf_day_set_has(team->holidays, local / WF_DAY_MS);
}

// A request has no service. Its holidays are those of the team of its incident's first service.
static struct wf_tally_row *team_of_request(struct wf_tally *t, const char *alert, wf_unix_ms at)
{
    struct wf_arena a;

    wf_arena_init_sure(&a);
    const Wf__Alert *m = wf_alert_read(t->r->db, &a, wf_alert_number(alert));
    const Wf__Incident *inc =
        m && *m->incident_id
            ? wf_incident_read(t->r->db, &a, wf_incident_number(m->incident_id), false)
            : NULL;
    const struct wf_tally_row *service =
        inc && !wf_is_private(inc) && inc->n_services > 0
            ? row_of(t, &t->services, wf_tally_current_name(t, inc->services[0]))
            : NULL;
    wf_arena_free(&a);
    return wf_tally_term_at(service, at)->team;
}

// e is NULL for a message that has not left.
static void count_pages(struct wf_tally *t, const Wf__Event *e, const Wf__NotificationCount *c,
                        const char *user, wf_unix_ms at)
{
    Wf__PagerFigures part = WF__PAGER_FIGURES__INIT;
    struct wf_tally_row *rows[PLACES], *service = wf_tally_service(t, c->service);

    if (!wf_tally_includes(t, service, at))
        return;
    unsigned week = find_rows(t, service, user, at, rows);
    wf_local_ms local = rows[PERSON] ? wf_zone_shows(rows[PERSON]->zone, at) : at;
    bool holiday = is_holiday(
        t, e && !*c->service ? team_of_request(t, e->pager->alert_id, at) : rows[TEAM], local);
    for (int k = 0; k < PLACES; k++)
        if (rows[k])
            add_pages(&rows[k]->m, c, week, local, holiday);
    if (!t->counted || !e)
        return;
    add_pages(&part, c, week, local, holiday);
    show_part(t, e, rows, &part);
}

// True for the opening, acknowledgement or resolution of a test. Its pages count like any others.
static bool is_test(struct wf_tally *t, const Wf__Event *e)
{
    const Wf__PagerRecord *r = e->pager;

    if (!r->counted || !(r->took || r->action == WF__PAGER_ACTION__TRIGGERED))
        return false;
    if (r->test || wf_timestamp_ms(e->at) > t->unmarked_until)
        return r->test;
    sqlite3_stmt *q = wf_db_query(t->r->db, "SELECT doc FROM alerts WHERE id = ?", "i",
                                  wf_alert_number(r->alert_id));
    struct wf_bytes doc = {0};
    if (wf_db_next(t->r->db, q)) {
        doc.data = sqlite3_column_blob(q, 0);
        doc.len = (size_t)sqlite3_column_bytes(q, 0);
    }
    bool test = doc.len > 0 && wf_packed_alert_is_test(doc);
    wf_db_done(q);
    return test;
}

// An alert counts for the service to which it was moved. Its earlier pages count where they were sent.
static const char *service_of(struct wf_tally *t, const Wf__PagerRecord *r)
{
    struct wf_db *db = t->r->db;

    if (!t->has_moved_alerts || !r->counted || r->action != WF__PAGER_ACTION__TRIGGERED)
        return r->service;
    const char *moved_to =
        wf_rows_text(db, &t->r->arena,
                     wf_db_query(db, "SELECT part FROM marks WHERE kind = ? AND name = ?", "is",
                                 (int64_t)WF_MARK_MOVED, r->alert_id));
    return moved_to ? moved_to : r->service;
}

static void count(struct wf_tally *t, const Wf__Event *e)
{
    Wf__PagerRecord *r = e->pager;
    if (is_test(t, e))
        return;
    r->service = wf_tally_current_name(t, service_of(t, r));
    const char *by =
        r->took && e->actor && e->actor->kind == WF__ACTOR_KIND__USER ? e->actor->name : "";
    wf_unix_ms at = wf_timestamp_ms(e->at);
    // In shadow mode and before schema 4, a step stands for the pages of its people.
    const Wf__NotificationCount step = {.service = r->service,
                                        .low_urgency = r->low_urgency,
                                        .alerts = 1,
                                        .escalated = r->step > 1};
    struct wf_tally_row *rows[PLACES], *service = row_of(t, &t->services, r->service);

    for (size_t i = 0; r->n_users > 0 && i < r->n_notifications; i++)
        count_pages(t, e, r->notifications[i], r->users[0], at);
    if (r->n_notifications == 0 && !wf_tally_includes(t, service, at))
        return;
    if (t->each)
        t->each(t, e);
    for (size_t i = 0; r->counted && (i == 0 || i < r->n_users); i++) {
        const char *user = r->n_users > 0 ? r->users[i] : by;
        find_rows(t, service, user, at, rows);
        for (int k = 0; k < PLACES; k++)
            if (rows[k])
                add(rows[k], e, rows[PERSON]);
        if (t->counted) {
            struct wf_tally_row part = {.m = WF__PAGER_FIGURES__INIT};
            add(&part, e, rows[PERSON]);
            show_part(t, e, rows, &part.m);
        }
        if (r->action == WF__PAGER_ACTION__ESCALATED)
            count_pages(t, e, &step, user, at);
    }
}

// Counts the first messages that are overdue now. They have no event until they leave or are dropped.
static void count_overdue(struct wf_tally *t)
{
    struct wf_db *db = t->r->db;
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT iif(owner GLOB '@*', '', owner), user, due_at"
                                  " FROM open_alerts CROSS JOIN paged ON alert = id"
                                  " WHERE due_at >= max(?, 1) AND due_at < ?",
                                  "ii", t->from, t->until - 1 - WF_LATE_MS);

    while (wf_db_next(db, q))
        count_pages(t, NULL, &(Wf__NotificationCount){.service = wf_db_text(q, 0), .late = 1},
                    wf_db_text(q, 1), sqlite3_column_int64(q, 2));
}

static wf_unix_ms time_of(struct wf_db *db, int64_t seq)
{
    return wf_event_time(db, (uint64_t)seq);
}

// Returns the first event from that time on. After time was set back it may be an earlier one.
static int64_t first_event(struct wf_db *db, wf_unix_ms from, int64_t high)
{
    int64_t low = 1;

    while (low < high) {
        int64_t middle = low + (high - low) / 2;
        if (time_of(db, middle) >= from)
            high = middle;
        else
            low = middle + 1;
    }
    return low;
}

struct counting {
    struct wf_tally *tally;
    struct wf_arena *scratch;
};

// Most events are steps and attempts that add to no figure. This finds the others without unpacking them.
static bool may_count(const struct wf_tally *t, struct wf_bytes event)
{
    enum { RECORD_COUNTED = 62, RECORD_NOTIFICATIONS = 1000 };
    struct wf_wire_field f = wf_packed_field(event.data, event.len, WF__EVENT__WHAT_PAGER);

    if (t->shadow)
        return f.number != 0;
    for (struct wf_wire record = wf_wire_of(f.data, f.len); wf_wire_next(&record, &f);)
        if (f.number == RECORD_COUNTED || f.number == RECORD_NOTIFICATIONS)
            return true;
    return false;
}

static bool count_stored(void *ctx, const struct wf_stored_event *stored)
{
    const struct counting *c = ctx;
    struct wf_tally *t = c->tally;

    if (stored->at < t->from || stored->at >= t->until || !may_count(t, stored->canonical))
        return true;
    const Wf__Event *e = wf_stored_event_unpack(t->r->db, c->scratch, stored);
    if (e && e->what_case == WF__EVENT__WHAT_PAGER && !e->pager->shadow == !t->shadow)
        count(t, e);
    wf_arena_reset(c->scratch);
    return true;
}

int wf_tally_check_period(const struct wf_tally *t, struct wf_err *err)
{
    if (t->from >= t->until)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_OUT_OF_RANGE,
                              "starts_at: the period must start before its end, and before now");
    if (t->until - t->from > WF_DAY_MS * 7 * WF_REPORT_WEEKS_MAX)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_OUT_OF_RANGE,
                              "starts_at: a period has at most %d weeks", WF_REPORT_WEEKS_MAX);
    return WF_OK;
}

static int too_slow(struct wf_err *err)
{
    return wf_fail(err, WF_DEADLINE_EXCEEDED,
                   "the report was not done within %d s: ask for a shorter time",
                   WF_REPORT_MS / 1000);
}

int wf_tally_check_time(const struct wf_tally *t, struct wf_err *err)
{
    return t->ask->limit.over(t->ask->limit.ctx) ? too_slow(err) : WF_OK;
}

int wf_tally_count(struct wf_tally *t, struct wf_err *err)
{
    struct wf_db *db = t->r->db;
    int64_t last = wf_db_int(db, 0, "SELECT max(seq) FROM events", ""),
            seq = first_event(db, t->from, last);
    struct wf_arena one;

    if (!t->shadow && t->schema >= WF_SCHEMA_4)
        count_overdue(t);
    wf_arena_init_sure(&one);
    for (; seq <= last && !t->ask->limit.over(t->ask->limit.ctx); seq += WF_REPORT_STEP)
        wf_events_skim(db, (uint64_t)seq - 1, WF_REPORT_STEP, count_stored,
                       &(struct counting){t, &one});
    wf_arena_free(&one);
    return seq > last ? WF_OK : too_slow(err);
}

// --- results ------------------------------------------------------------------------------------

static Google__Protobuf__Duration *mean(struct wf_tally *t, int64_t seconds, uint32_t n)
{
    Google__Protobuf__Duration *d = n > 0 ? wf_arena_alloc(&t->r->arena, sizeof *d) : NULL;

    if (d)
        wf_duration_init(d, seconds / n * 1000);
    return d;
}

Wf__PagerFigures *wf_tally_figures(struct wf_tally *t, struct wf_tally_row *row)
{
    wf_unix_ms founded = time_of(t->r->db, 1);
    Wf__PagerFigures *m = &row->m;

    m->time_to_acknowledge = mean(t, row->acknowledge_s, m->acknowledged - row->unprompted);
    m->time_to_resolve = mean(t, row->resolve_s, m->resolved);
    m->n_weekly_pages = m->weekly_pages ? t->n_weeks : 0;
    for (size_t i = 0; i < m->n_weekly_pages && !m->shadow; i++)
        m->quiet_weeks += m->weekly_pages[i] == 0 && t->mondays[i] >= t->from &&
                          t->mondays[i + 1] > founded && t->mondays[i + 1] <= t->until;
    return m;
}

static int by_pages(const void *a, const void *b)
{
    const Wf__PagerFigures *x = *(Wf__PagerFigures *const *)a, *y = *(Wf__PagerFigures *const *)b;

    return x->pages == y->pages ? strcmp(x->name, y->name) : x->pages > y->pages ? -1 : 1;
}

Wf__PagerFigures **wf_tally_list(struct wf_tally *t, struct wf_tally_rows *rows, size_t *n)
{
    Wf__PagerFigures **list = wf_reader_rows(t->r, rows->n + 1);

    *n = 0;
    for (size_t i = 0; i < rows->n; i++)
        if (rows->by_name[i]->chosen)
            list[(*n)++] = wf_tally_figures(t, rows->by_name[i]);
    qsort(list, *n, sizeof *list, by_pages);
    return list;
}
