// SPDX-License-Identifier: Apache-2.0
// Adds the data points of a tally's period to its rows.
#include "base/limits/delivery.h"
#include "state/core/db/marks.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/private_texts.h"
#include "state/incident/incident.h"
#include "state/oncall/holidays.h"
#include "state/alerts/alerts.h"
#include "query/reports/tally.h"

enum { WORK_DAYS = 5, WORK_FROM = 9, WORK_UNTIL = 18 };
enum { TOTAL, WEEK, TEAM, SERVICE, PERSON, PLACES }; // the rows in which a point counts

struct counting {
    struct wf_tally *t;
    GPtrArray *services, *people; // their rows by quark, once they are known
    GHashTable *moved_to;         // a service's quark by alert number
    unsigned week;                // of the previous point
};

static struct wf_tally_row *row_named(struct wf_tally *t, GPtrArray *rows, GQuark name,
                                      struct wf_tally_row *find(struct wf_tally *, const char *))
{
    if (name >= rows->len)
        g_ptr_array_set_size(rows, (int)name + 1);
    if (!rows->pdata[name] && name != 0)
        rows->pdata[name] = find(t, wf_point_name(name));
    return rows->pdata[name];
}

static void read_moves(struct counting *c)
{
    struct wf_db *db = c->t->r->db;
    sqlite3_stmt *q =
        wf_db_query(db, "SELECT name, part FROM marks WHERE kind = ?", "i", (int64_t)WF_MARK_MOVED);

    while (wf_db_next(db, q)) {
        int64_t alert = wf_alert_number(wf_db_text(q, 0));
        g_hash_table_insert(c->moved_to, g_memdup2(&alert, sizeof alert),
                            GUINT_TO_POINTER(g_quark_from_string(wf_db_text(q, 1))));
    }
}

// An alert counts for the service to which it was moved. Its earlier pages count where they were sent.
static struct wf_tally_row *service_of(const struct counting *c, const struct wf_data_point *p)
{
    GQuark moved_to = p->kind == WF_POINT_ACTION && p->action.what == WF__PAGER_ACTION__TRIGGERED
                          ? GPOINTER_TO_UINT(g_hash_table_lookup(c->moved_to, &p->alert))
                          : 0;

    return row_named(c->t, c->services, moved_to != 0 ? moved_to : p->service, wf_tally_service);
}

// Finds and lists the rows in which the point counts, and sets c->week.
static void find_rows(struct counting *c, const struct wf_data_point *p,
                      struct wf_tally_row *service, struct wf_tally_row *rows[PLACES])
{
    struct wf_tally *t = c->t;

    if (p->at < t->mondays[c->week])
        c->week = 0;
    while (c->week + 1 < t->n_weeks && p->at >= t->mondays[c->week + 1])
        c->week++;
    rows[TOTAL] = &t->total;
    rows[WEEK] = &t->weeks[c->week];
    rows[TEAM] = wf_tally_term_at(service, p->at)->team;
    rows[SERVICE] = service;
    rows[PERSON] = row_named(t, c->people, p->user, wf_tally_person);
    for (int k = TEAM; k <= SERVICE; k++)
        if (rows[k])
            rows[k]->chosen = true;
}

static void show_part(struct wf_tally *t, const struct wf_data_point *p,
                      struct wf_tally_row *rows[PLACES], const Wf__PagerFigures *figures)
{
    t->counted(t, &(struct wf_tally_part){.point = p,
                                          .service = rows[SERVICE] ? rows[SERVICE]->m.name : "",
                                          .user = rows[PERSON] ? rows[PERSON]->m.name : "",
                                          .figures = figures});
}

// --- pages ---

static void add_pages(Wf__PagerFigures *m, const struct wf_data_point *p, unsigned week,
                      wf_local_ms local, bool holiday)
{
    int64_t hours = (local - wf_tally_monday(local)) / 3600000, hour = hours % 24;
    uint32_t alerts = p->pages.alerts;

    m->late += p->pages.late;
    if (p->low_urgency) {
        m->low_urgency += alerts;
        return;
    }
    m->pages += alerts;
    if (m->weekly_pages)
        m->weekly_pages[week] += alerts;
    if (holiday || hours / 24 >= WORK_DAYS || hour < WORK_FROM || hour >= WORK_UNTIL)
        m->after_hours += alerts;
    if (hour >= WF_SLEEP_FROM || hour < WF_SLEEP_UNTIL)
        m->sleeping_hours += alerts;
    m->escalated += p->pages.escalated;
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
static struct wf_tally_row *team_of_request(struct wf_tally *t, const struct wf_data_point *p)
{
    struct wf_arena a;

    wf_arena_init_sure(&a);
    const Wf__Alert *m = wf_alert_read(t->r->db, &a, p->alert);
    const Wf__Incident *inc =
        m && *m->incident_id
            ? wf_incident_read(t->r->db, &a, wf_incident_number(m->incident_id), false)
            : NULL;
    const struct wf_tally_row *service = inc && !wf_is_private(inc) && inc->n_services > 0
                                             ? wf_tally_service(t, inc->services[0])
                                             : NULL;
    wf_arena_free(&a);
    return wf_tally_term_at(service, p->at)->team;
}

static void count_pages(struct counting *c, const struct wf_data_point *p,
                        struct wf_tally_row *service)
{
    struct wf_tally *t = c->t;
    struct wf_tally_row *rows[PLACES];

    find_rows(c, p, service, rows);
    wf_local_ms local = rows[PERSON] ? wf_zone_shows(rows[PERSON]->zone, p->at) : p->at;
    bool holiday = is_holiday(t, service ? rows[TEAM] : team_of_request(t, p), local);
    for (int k = 0; k < PLACES; k++)
        if (rows[k])
            add_pages(&rows[k]->m, p, c->week, local, holiday);
    if (!t->counted)
        return;
    Wf__PagerFigures part = WF__PAGER_FIGURES__INIT;
    add_pages(&part, p, c->week, local, holiday);
    show_part(t, p, rows, &part);
}

// --- actions ---

static void add_action(struct wf_tally_row *row, const struct wf_data_point *p,
                       const struct wf_tally_row *person)
{
    int64_t ms = p->action.took_ms[row == person], seconds = (MAX(ms, 0) + 500) / 1000;
    Wf__PagerFigures *m = &row->m;

    m->late += p->action.late;
    m->repeats += p->action.repeat;
    m->alerts += p->action.what == WF__PAGER_ACTION__TRIGGERED;
    if (p->low_urgency)
        return;
    if (p->action.what == WF__PAGER_ACTION__ACKNOWLEDGED) {
        m->acknowledged++;
        row->unprompted += ms < 0;
        row->acknowledge_s += seconds;
    } else if (p->action.what == WF__PAGER_ACTION__RESOLVED) {
        m->resolved++;
        row->resolve_s += seconds;
        m->resolved_by_people += person != NULL;
        m->no_action += person && p->action.no_action;
    }
}

static void count_action(struct counting *c, const struct wf_data_point *p,
                         struct wf_tally_row *service)
{
    struct wf_tally_row *rows[PLACES];

    find_rows(c, p, service, rows);
    for (int k = 0; k < PLACES; k++)
        if (rows[k])
            add_action(rows[k], p, rows[PERSON]);
    if (!c->t->counted)
        return;
    struct wf_tally_row part = {.m = WF__PAGER_FIGURES__INIT};
    add_action(&part, p, rows[PERSON]);
    show_part(c->t, p, rows, &part.m);
}

// --- the period ---

static void count_point(void *ctx, const struct wf_data_point *p)
{
    struct counting *c = ctx;
    struct wf_tally *t = c->t;

    if (p->shadow != t->shadow)
        return;
    struct wf_tally_row *service = service_of(c, p);
    if (!wf_tally_includes(t, service, p->at))
        return;
    if (p->kind == WF_POINT_PAGES)
        count_pages(c, p, service);
    else if (p->kind == WF_POINT_ACTION)
        count_action(c, p, service);
    else if (t->each)
        t->each(t, p, service);
}

// Counts the first messages that are overdue now. They have no event until they leave or are dropped.
static void count_overdue(struct counting *c)
{
    struct wf_db *db = c->t->r->db;
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT iif(owner GLOB '@*', NULL, owner), user, due_at"
                                  " FROM open_alerts CROSS JOIN paged ON alert = id"
                                  " WHERE due_at >= max(?, 1) AND due_at < ?",
                                  "ii", c->t->from, c->t->until - 1 - WF_LATE_MS);

    while (wf_db_next(db, q))
        count_point(c, &(struct wf_data_point){
                           .at = sqlite3_column_int64(q, 2),
                           .service = g_quark_from_string((const char *)sqlite3_column_text(q, 0)),
                           .user = g_quark_from_string(wf_db_text(q, 1)),
                           .kind = WF_POINT_PAGES,
                           .pages.late = 1});
}

int wf_tally_count(struct wf_tally *t, struct wf_err *err)
{
    g_autoptr(GPtrArray) services = g_ptr_array_new(), people = g_ptr_array_new();
    g_autoptr(GHashTable) moved_to =
        g_hash_table_new_full(g_int64_hash, g_int64_equal, g_free, NULL);
    struct counting c = {t, services, people, moved_to, 0};

    read_moves(&c);
    if (!t->shadow && t->schema >= WF_SCHEMA_4)
        count_overdue(&c);
    return wf_data_points_each(t->r->db, t->ask, t->from, t->until, count_point, &c)
               ? WF_OK
               : wf_tally_too_slow(err);
}
