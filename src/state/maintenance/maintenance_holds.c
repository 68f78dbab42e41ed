// SPDX-License-Identifier: Apache-2.0
#include "state/maintenance/maintenance_holds.h"

#include <string.h>
#include <sys/param.h>

#include "proto/time.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/due.h"
#include "state/self_monitoring/operators.h"
#include "state/self_monitoring/owners.h"
#include "state/maintenance/maintenance_ending.h"
#include "state/integrations/heartbeat.h"
#include "state/services/service.h"

enum { ALERTS_CHECKED_MAX = 1000, SERVICES_PER_ROW = 8 };

// --- which maintenance is running ---

struct running {
    const char *name;
    wf_unix_ms ends; // 0: none is
};

// Returns the end of the window of repeating maintenance that covers the service at that time, or 0.
static wf_unix_ms repeated_end(struct wf_db *db, struct wf_arena *a, const char *name,
                               const char *service, wf_unix_ms at)
{
    struct wf_arena_mark mark = wf_arena_here(a);
    struct wf_window w;
    bool covers = wf_window_running(db, a, wf_maintenance_find(db, a, name), at, &w) &&
                  !wf_window_skips(&w, service);

    wf_arena_back(a, mark);
    return covers ? w.ends : 0;
}

// Only rows whose open_since is greater than after_seq count; -1: all rows.
static struct running find_running(struct wf_db *db, struct wf_arena *a, const char *service,
                                   wf_unix_ms at, int64_t after_seq)
{
    struct running last = {0};
    sqlite3_stmt *q =
        wf_db_query(db,
                    "SELECT name, ends_at, repeats FROM maintenance_services WHERE service = ?1"
                    " AND ends_at > ?2 AND starts_at <= ?2 AND open_since > ?3"
                    " ORDER BY ends_at, name",
                    "sii", service, at, after_seq);

    while (wf_db_next(db, q)) {
        const char *name = wf_db_text(q, 0);
        wf_unix_ms ends = sqlite3_column_int(q, 2) ? repeated_end(db, a, name, service, at)
                                                   : sqlite3_column_int64(q, 1);
        if (ends > last.ends)
            last = (struct running){wf_arena_text(a, name), ends};
    }
    return last;
}

static Wf__Hold *hold_of(struct wf_case *c, struct running running)
{
    if (running.ends <= c->at || wf_owners_must_hear(c->db, c->service, c->signal))
        return NULL;
    Wf__Hold *h = wf_hold_new(c, WF__HOLD_KIND__MAINTENANCE, c->service->name, 0, running.ends);
    h->maintenance = running.name;
    return h;
}

Wf__Hold *wf_maintenance_hold(struct wf_case *c)
{
    if (c->without_maintenance)
        return NULL;
    if (wf_schema_version(c->db) < WF_SCHEMA_9) // the service has its one window
        return hold_of(c, (struct running){"", wf_service_pages_from(c->service, c->at)});
    return hold_of(c, find_running(c->db, c->arena, c->service->name, c->at, -1));
}

Wf__Hold *wf_maintenance_hold_open(struct wf_case *c, uint64_t after_seq)
{
    return hold_of(c, find_running(c->db, c->arena, c->service->name, c->at, (int64_t)after_seq));
}

bool wf_in_maintenance(struct wf_db *db, struct wf_arena *a, const char *service, wf_unix_ms at)
{
    return find_running(db, a, service, at, -1).ends > at;
}

size_t wf_maintenance_of_service(struct wf_db *db, struct wf_arena *a, const char *service,
                                 wf_unix_ms after, Wf__Maintenance ***out)
{
    size_t n = 0;
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT name FROM maintenance_services WHERE service = ?"
                                  " AND ends_at > ? ORDER BY ends_at, name",
                                  "si", service, after);

    *out = NULL;
    while (wf_db_next(db, q)) {
        Wf__Maintenance *m = wf_maintenance_find(db, a, wf_db_text(q, 0));
        if (m)
            *out = wf_arena_grow(a, *out, n++, m);
    }
    return n;
}

// --- the alerts that wait ---

static bool waits_for_maintenance(const Wf__Alert *m)
{
    const Wf__Hold *h = m->hold || m->ack_ends_at ? m->hold : m->ack_hold;

    return h && h->kind == WF__HOLD_KIND__MAINTENANCE && !m->shadow;
}

uint32_t wf_maintenance_held_alerts(struct wf_db *db, struct wf_arena *a, const Wf__Maintenance *m,
                                    wf_unix_ms after)
{
    struct wf_arena_mark mark = wf_arena_here(a);
    int64_t left = ALERTS_CHECKED_MAX;
    uint32_t held = 0;

    for (size_t i = 0; i < m->n_services && left > 0; i++) {
        if (after != 0 && wf_in_maintenance(db, a, m->services[i], after))
            continue;
        sqlite3_stmt *q =
            wf_db_query(db, "SELECT id FROM open_alerts WHERE owner = ? ORDER BY key, id LIMIT ?",
                        "si", m->services[i], left);
        for (; wf_db_next(db, q); left--, wf_arena_back(a, mark)) {
            const Wf__Alert *alert = wf_alert_read(db, a, sqlite3_column_int64(q, 0));
            held += alert && waits_for_maintenance(alert);
        }
    }
    return held;
}

// --- changes ---

// Rewrites the rows, and sets the timer for the next start or end. The row of repeating maintenance starts with the
// running or next window and never ends, so it stays right in a private copy whose timers are late.
static void store_rows(struct wf_op *op, const Wf__Maintenance *m, int64_t open_since)
{
    struct wf_db *db = &op->s->db;
    struct wf_window w;
    bool ahead = wf_window_next(db, op->arena, m, op->time, &w);
    bool repeats = wf_maintenance_repeats(m);

    wf_db_run(db, "DELETE FROM maintenance_services WHERE name = ?", "s", m->name);
    for (size_t i = 0; i < m->n_services && (ahead || !repeats); i++)
        wf_db_run(db, "INSERT INTO maintenance_services VALUES(?, ?, ?, ?, ?, ?)", "sisiii",
                  m->services[i], repeats ? INT64_MAX : w.ends, m->name, w.starts, (int64_t)repeats,
                  open_since);
    op->work += (unsigned)(m->n_services / SERVICES_PER_ROW);
    op->s->may_have.maintenance |= m->n_services > 0;
    wf_unix_ms next = w.starts > op->time ? w.starts : w.ends;
    wf_due_set(op, WF_DUE_MAINTENANCE, m->name, ahead && m->n_services > 0 ? next : 0);
}

static int64_t stored_open_since(struct wf_op *op, const char *name)
{
    return wf_db_int(&op->s->db, 0, "SELECT open_since FROM maintenance_services WHERE name = ?",
                     "s", name);
}

// Has the alerts of m's services judged again. Where a window that ran at that time has left no maintenance,
// heartbeats get their time again.
static void review_services(struct wf_op *op, const Wf__Maintenance *m, wf_unix_ms ran_at)
{
    struct wf_db *db = &op->s->db;
    struct wf_window w;
    bool ran = wf_window_running(db, op->arena, m, ran_at, &w);

    for (size_t i = 0; m && i < m->n_services; i++) {
        wf_alerts_look(op, m->services[i]);
        if (ran && !wf_window_skips(&w, m->services[i]) &&
            !wf_in_maintenance(db, op->arena, m->services[i], op->time))
            wf_heartbeats_resume(op, m->services[i], NULL);
    }
}

static wf_unix_ms last_end(const Wf__Maintenance *m)
{
    wf_unix_ms end = m->ends_at ? wf_timestamp_ms(m->ends_at) : INT64_MAX;

    for (size_t i = 0; i < m->n_exceptions && wf_maintenance_repeats(m); i++)
        end = MAX(end, wf_window_of_span(m->exceptions[i]->actual).ends);
    return end;
}

static void note_self_monitoring(struct wf_op *op, const Wf__Maintenance *old,
                                 const Wf__Maintenance *m)
{
    if (wf_maintenance_has_service(m, WF_OWNERS_SERVICE) && last_end(m) > op->time &&
        (!wf_maintenance_has_service(old, WF_OWNERS_SERVICE) || last_end(m) > last_end(old)))
        wf_operators_note_silence(op, NULL, m->ends_at);
}

void wf_maintenance_holds_changed(struct wf_op *op, const Wf__Maintenance *old,
                                  const Wf__Maintenance *m)
{
    struct wf_db *db = &op->s->db;
    struct wf_window was, is;
    bool was_running = wf_window_running(db, op->arena, old, op->time, &was) && old->n_services > 0;
    bool is_running = wf_window_running(db, op->arena, m, op->time, &is) && m->n_services > 0;
    const char *name = (m ? m : old)->name;

    if (m) {
        // Changing a running window does not suppress an alert that somebody has escalated during it.
        int64_t since = was_running && old->include_open_alerts ? stored_open_since(op, name)
                                                                : (int64_t)m->revision;
        store_rows(op, m, m->include_open_alerts ? since : 0);
        note_self_monitoring(op, old, m);
    } else {
        wf_db_run(db, "DELETE FROM maintenance_services WHERE name = ?", "s", name);
        wf_due_set(op, WF_DUE_MAINTENANCE, name, 0);
        wf_marks_drop(db, WF_MARK_PLANNER, name);
    }
    review_services(op, old, op->time);
    review_services(op, m, op->time);
    if (!is_running)
        wf_due_set(op, WF_DUE_MAINTENANCE_ENDING, name, 0);
    else if (!was_running || was.ends != is.ends)
        wf_maintenance_ending_watch(op, name, is.ends);
}

void wf_maintenance_holds_fall_due(struct wf_op *op, const char *name)
{
    const Wf__Maintenance *m = wf_maintenance_find(&op->s->db, op->arena, name);
    struct wf_window w;

    if (!m)
        return;
    store_rows(op, m, m->include_open_alerts ? MAX(stored_open_since(op, name), 1) : 0);
    review_services(op, m, op->due_at != 0 ? op->due_at - 1 : op->time);
    if (wf_window_running(&op->s->db, op->arena, m, op->time, &w))
        wf_maintenance_ending_watch(op, name, w.ends);
}
