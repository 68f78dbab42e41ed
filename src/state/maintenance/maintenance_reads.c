// SPDX-License-Identifier: Apache-2.0
#include "state/maintenance/maintenance_reads.h"

#include <glib.h>
#include <string.h>

#include "proto/time.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/queries/reader.h"
#include "state/core/resources/things.h"
#include "state/maintenance/maintenance_holds.h"
#include "state/maintenance/maintenance_status.h"
#include "state/services/restriction.h"
#include "state/alert_rules/silence.h"

enum { WINDOWS_MAX = 20, SERVICES_SHOWN = 20, ROWS_PER_WORK = 32 };

void wf_maintenance_fill_status(struct wf_db *db, struct wf_arena *a, Wf__Maintenance *m,
                                wf_unix_ms now)
{
    Wf__MaintenanceStatus *status = wf_arena_message(a, &wf__maintenance_status__descriptor);
    struct wf_window next, previous;
    bool ahead = wf_window_next(db, a, m, now, &next);
    bool behind = wf_window_previous(db, a, m, now, &previous);

    m->status = status;
    status->state = !ahead              ? WF__MAINTENANCE_STATE__ENDED
                    : next.starts > now ? WF__MAINTENANCE_STATE__SCHEDULED
                                        : WF__MAINTENANCE_STATE__IN_PROGRESS;
    if (ahead || behind) {
        status->starts_at = wf_arena_time(a, ahead ? next.starts : previous.starts);
        status->ends_at = wf_arena_time(a, ahead ? next.ends : previous.ends);
    }
    if (wf_maintenance_repeats(m)) {
        m->condition = ahead ? wf_window_span(a, next) : NULL;
        status->previous = behind ? wf_window_span(a, previous) : NULL;
    }
    if (status->state != WF__MAINTENANCE_STATE__IN_PROGRESS)
        return;
    status->held_alerts = wf_maintenance_held_alerts(db, a, m, 0);
    if (next.exception) {
        status->resumed_services = next.exception->resumed_services;
        status->n_resumed_services = next.exception->n_resumed_services;
    }
}

// --- windows ---

static Wf__MaintenanceWindow *new_window(struct wf_arena *a, struct wf_window w, wf_unix_ms now)
{
    Wf__MaintenanceWindow *out = wf_arena_message(a, &wf__maintenance_window__descriptor);

    out->starts_at = w.starts != 0 ? wf_arena_time(a, w.starts) : NULL;
    out->ends_at = wf_arena_time(a, w.ends);
    out->running = w.starts <= now && now < w.ends;
    return out;
}

Wf__MaintenanceWindow *wf_window_describe(struct wf_arena *a, const Wf__Maintenance *m,
                                          struct wf_window w, wf_unix_ms now)
{
    Wf__MaintenanceWindow *out = new_window(a, w, now);

    out->maintenance = m->name;
    out->display_name = m->display_name;
    out->services = m->services;
    out->n_services = MIN(m->n_services, SERVICES_SHOWN);
    out->repeats = wf_maintenance_repeats(m);
    out->includes_open_alerts = m->include_open_alerts;
    out->announced = *m->body != '\0';
    return out;
}

// Finds the period in which the silence is active at that time, or else its next.
static bool next_silenced(struct wf_db *db, struct wf_arena *a, const Wf__Silence *s, wf_unix_ms at,
                          struct wf_window *w)
{
    enum { CHANGES_MAX = 8 }; // the hours are judged about a month at a time
    bool repeats = *s->monthly || s->n_hours > 0;

    for (int i = 0; i < CHANGES_MAX && at != INT64_MAX; i++, at = w->ends) {
        *w = (struct wf_window){.starts = repeats ? at : wf_timestamp_ms(s->starts_at)};
        if (wf_silence_is_active(db, a, s, at, &w->ends))
            return true;
    }
    return false;
}

static Wf__MaintenanceWindow *describe_silence(struct wf_arena *a, const Wf__Silence *s,
                                               struct wf_window w, wf_unix_ms now)
{
    Wf__MaintenanceWindow *out = new_window(a, w, now);

    out->silence = s->name;
    out->display_name = s->display_name;
    out->services = (const char **)wf_arena_calloc(a, 1, sizeof *out->services);
    out->services[out->n_services++] = s->service;
    out->repeats = *s->monthly || s->n_hours > 0;
    out->includes_open_alerts = true;
    out->partial = s->n_matchers > 0;
    if (out->repeats && out->running) // only its end is known
        out->starts_at = NULL;
    return out;
}

static int by_start(const void *a, const void *b)
{
    const Wf__MaintenanceWindow *x = *(Wf__MaintenanceWindow *const *)a;
    const Wf__MaintenanceWindow *y = *(Wf__MaintenanceWindow *const *)b;
    wf_unix_ms later = wf_timestamp_ms(x->starts_at) - wf_timestamp_ms(y->starts_at);
    int order = strcmp(x->silence, y->silence);

    if (later != 0)
        return later < 0 ? -1 : 1;
    return order != 0 ? order : strcmp(x->maintenance, y->maintenance);
}

static size_t first_windows(struct wf_arena *a, GPtrArray *all, Wf__MaintenanceWindow ***out)
{
    size_t n = MIN(all->len, WINDOWS_MAX);

    g_ptr_array_sort(all, by_start);
    *out = (Wf__MaintenanceWindow **)wf_arena_calloc(a, n + 1, sizeof **out);
    for (size_t i = 0; i < n; i++)
        (*out)[i] = all->pdata[i];
    return n;
}

// --- of a service ---

static void add_maintenance(struct wf_db *db, struct wf_arena *a, const Wf__Service *service,
                            wf_unix_ms now, GPtrArray *all)
{
    Wf__Maintenance **list = NULL;
    struct wf_window w = {.starts = wf_timestamp_ms(service->maintenance_starts_at),
                          .ends = wf_timestamp_ms(service->maintenance_ends_at)};

    if (wf_schema_version(db) < WF_SCHEMA_9) { // the service has its one window, without a name
        if (w.ends > now)
            g_ptr_array_add(all, new_window(a, w, now));
        return;
    }
    size_t n = wf_maintenance_of_service(db, a, service->name, now, &list);
    for (size_t i = 0; i < n; i++) {
        bool found = wf_window_next(db, a, list[i], now, &w);
        if (found && wf_window_skips(&w, service->name))
            found = wf_window_next(db, a, list[i], w.ends, &w);
        if (found)
            g_ptr_array_add(all, wf_window_describe(a, list[i], w, now));
    }
}

size_t wf_service_windows(struct wf_db *db, struct wf_arena *a, const Wf__Service *service,
                          wf_unix_ms now, Wf__MaintenanceWindow ***out)
{
    g_autoptr(GPtrArray) all = g_ptr_array_new();
    struct wf_window w;

    add_maintenance(db, a, service, now, all);
    sqlite3_stmt *q =
        wf_db_query(db,
                    "SELECT doc FROM silences s CROSS JOIN things t ON kind = ? AND t.name = s.name"
                    " WHERE service = ? AND ends_at > ?",
                    "isi", (int64_t)WF__CONFIG_CHANGED__THING_SILENCE, service->name, now);
    while (wf_db_next(db, q)) {
        const Wf__Silence *s = wf_row_doc(db, a, &wf__silence__descriptor, q);
        if (s && !wf_silence_skips(db, a, s, service) && next_silenced(db, a, s, now, &w))
            g_ptr_array_add(all, describe_silence(a, s, w, now));
    }
    return first_windows(a, all, out);
}

const Wf__MaintenanceWindow *
wf_state_unusual_maintenance(struct wf_state_reader *r, const Wf__Service *service, wf_unix_ms now)
{
    g_autoptr(GPtrArray) all = g_ptr_array_new();
    struct wf_err err;

    add_maintenance(r->db, &r->arena, service, now, all);
    if (wf_reader_finish(r, WF_OK, &err) != WF_OK)
        return NULL;
    g_ptr_array_sort(all, by_start);
    for (unsigned i = 0; i < all->len; i++) {
        const Wf__MaintenanceWindow *w = all->pdata[i];
        if (w->running || !w->repeats)
            return w;
    }
    return NULL;
}

// --- overlaps ---

struct overlap_search {
    struct wf_op *op;
    const Wf__Maintenance *m;
    GHashTable *services; // m's
    struct wf_window periods[2];
};

static bool shares_component(const Wf__Maintenance *a, const Wf__Maintenance *b)
{
    for (size_t i = 0; i < a->n_groups; i++)
        for (size_t k = 0; k < b->n_groups; k++)
            if (strcmp(a->groups[i], b->groups[k]) == 0)
                return true;
    return false;
}

// An announcement without services may be the other half of any maintenance or silence.
static bool is_related(const struct overlap_search *s, const Wf__Maintenance *other)
{
    for (size_t i = 0; i < other->n_services; i++)
        if (g_hash_table_contains(s->services, other->services[i]))
            return true;
    return s->m->n_services == 0 || other->n_services == 0 || shares_component(s->m, other);
}

// Returns the window of a maintenance or silence that overlaps one of the periods and is not over, or NULL.
static Wf__MaintenanceWindow *overlap_with(const struct overlap_search *s, const void *thing)
{
    struct wf_db *db = &s->op->s->db;
    struct wf_arena *a = s->op->arena;
    bool is_silence = ((const ProtobufCMessage *)thing)->descriptor == &wf__silence__descriptor;
    const Wf__Silence *silence = is_silence ? thing : NULL;
    const Wf__Maintenance *other = is_silence ? NULL : thing;
    struct wf_window w;

    if (silence ? !*silence->service || (s->m->n_services > 0 &&
                                         !g_hash_table_contains(s->services, silence->service))
                : strcmp(other->name, s->m->name) == 0 || !is_related(s, other))
        return NULL;
    for (size_t i = 0; i < G_N_ELEMENTS(s->periods); i++) {
        wf_unix_ms from = MAX(s->periods[i].starts, s->op->time);
        if ((silence ? next_silenced(db, a, silence, from, &w)
                     : wf_window_next(db, a, other, from, &w)) &&
            wf_windows_overlap(w, s->periods[i]))
            return silence ? describe_silence(a, silence, w, s->op->time)
                           : wf_window_describe(a, other, w, s->op->time);
    }
    return NULL;
}

static void add_overlaps(const struct overlap_search *s, int64_t kind,
                         const ProtobufCMessageDescriptor *type, GPtrArray *all)
{
    struct wf_db *db = &s->op->s->db;
    sqlite3_stmt *q =
        wf_db_query(db, "SELECT doc FROM things WHERE kind = ? ORDER BY name", "i", kind);
    unsigned rows = 0;

    for (; wf_db_next(db, q); rows++) {
        struct wf_arena_mark mark = wf_arena_here(s->op->arena);
        const void *thing = wf_row_doc(db, s->op->arena, type, q);
        Wf__MaintenanceWindow *w = thing ? overlap_with(s, thing) : NULL;
        if (w)
            g_ptr_array_add(all, w);
        else
            wf_arena_back(s->op->arena, mark);
    }
    s->op->work += rows / ROWS_PER_WORK;
}

size_t wf_maintenance_overlaps(struct wf_op *op, const Wf__Maintenance *m, struct wf_window was,
                               struct wf_window is, Wf__MaintenanceWindow ***out)
{
    g_autoptr(GPtrArray) all = g_ptr_array_new();
    g_autoptr(GHashTable) services = g_hash_table_new(g_str_hash, g_str_equal);
    const struct overlap_search s = {op, m, services, {was, is}};

    for (size_t i = 0; i < m->n_services; i++)
        g_hash_table_add(services, (void *)m->services[i]);
    add_overlaps(&s, WF__CONFIG_CHANGED__THING_MAINTENANCE, &wf__maintenance__descriptor, all);
    add_overlaps(&s, WF__CONFIG_CHANGED__THING_SILENCE, &wf__silence__descriptor, all);
    return first_windows(op->arena, all, out);
}
