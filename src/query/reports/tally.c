// SPDX-License-Identifier: Apache-2.0
#include "query/reports/tally.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

#include "proto/fields.h"
#include "proto/time.h"
#include "state/auth/access.h"
#include "state/auth/users.h"
#include "state/core/events/event_store.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"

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

// --- filters ------------------------------------------------------------------------------------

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

int wf_tally_too_slow(struct wf_err *err)
{
    return wf_fail(err, WF_DEADLINE_EXCEEDED,
                   "the report was not done within %d s: ask for a shorter time",
                   WF_REPORT_MS / 1000);
}

int wf_tally_check_time(const struct wf_tally *t, struct wf_err *err)
{
    return t->ask->limit.over(t->ask->limit.ctx) ? wf_tally_too_slow(err) : WF_OK;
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
    wf_unix_ms founded = wf_event_time(t->r->db, 1);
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
