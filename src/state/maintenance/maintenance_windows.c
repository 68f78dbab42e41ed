// SPDX-License-Identifier: Apache-2.0
#include "state/maintenance/maintenance_windows.h"

#include <string.h>
#include <sys/param.h>

#include "domain/pager/time/monthly.h"
#include "proto/time.h"
#include "state/core/db/schema.h"
#include "state/core/resources/things.h"
#include "state/alert_rules/clocks.h"

static const int64_t DAY_MS = 86400000;

Wf__Maintenance *wf_maintenance_find(struct wf_db *db, struct wf_arena *a, const char *name)
{
    return (Wf__Maintenance *)wf_thing_find(db, a, &wf_kind_maintenance, name);
}

int64_t wf_maintenance_kept_ms(struct wf_db *db, const Wf__Maintenance *m)
{
    return *m->body && wf_schema_version(db) >= WF_SCHEMA_10 ? WF_ANNOUNCEMENT_KEPT_MS
                                                             : WF_MAINTENANCE_KEPT_MS;
}

Wf__TimeSpan *wf_window_span(struct wf_arena *a, struct wf_window w)
{
    Wf__TimeSpan *span = WF_NEW(a, Wf__TimeSpan, wf__time_span__init);

    span->starts_at = wf_arena_time(a, w.starts);
    span->ends_at = wf_arena_time(a, w.ends);
    return span;
}

struct wf_window wf_window_of_span(const Wf__TimeSpan *span)
{
    return span ? (struct wf_window){.starts = wf_timestamp_ms(span->starts_at),
                                     .ends = wf_timestamp_ms(span->ends_at)}
                : (struct wf_window){0};
}

struct wf_window wf_window_only(const Wf__Maintenance *m)
{
    return (struct wf_window){.starts = wf_timestamp_ms(m->starts_at ? m->starts_at : m->began_at),
                              .ends = wf_timestamp_ms(m->ends_at),
                              .exception = m->n_exceptions > 0 ? m->exceptions[0] : NULL};
}

// --- the rule ---

static bool next_weekly(const Wf__Hours *hours, const struct wf_zone *zone, wf_unix_ms after,
                        struct wf_window *w)
{
    enum { DAYS_AHEAD = 16 }; // a change of the clocks can skip one week's window
    int64_t from = 0, until = 0, yesterday = wf_zone_shows(zone, after) / DAY_MS - 1;

    (void)wf_hour_parse(hours->starts, &from);
    (void)wf_hour_parse(hours->ends, &until);
    until += until <= from ? DAY_MS : 0;
    for (int64_t day = yesterday; day < yesterday + DAYS_AHEAD; day++) {
        w->starts = wf_zone_when(zone, day * DAY_MS + from);
        w->ends = wf_zone_when(zone, day * DAY_MS + until);
        if (wf_hours_on_day(hours, day) && w->ends > after && w->ends > w->starts)
            return true;
    }
    return false;
}

// Finds the rule's first window that ends after a time, within the start and end of the series.
static bool next_by_rule(const Wf__Maintenance *m, const struct wf_zone *zone, wf_unix_ms after,
                         struct wf_window *w)
{
    wf_unix_ms earliest = wf_timestamp_ms(m->starts_at);
    const Wf__Hours *hours = m->n_hours > 0 ? m->hours[0] : NULL;
    struct wf_monthly rule;

    *w = (struct wf_window){0};
    if (wf_monthly_parse(m->monthly, &rule)
            ? !wf_monthly_window(rule, hours, zone, MAX(after, earliest), &w->starts, &w->ends)
            : !hours || !next_weekly(hours, zone, MAX(after, earliest), w))
        return false;
    w->starts = MAX(w->starts, earliest);
    w->ends = m->ends_at ? MIN(w->ends, wf_timestamp_ms(m->ends_at)) : w->ends;
    return w->ends > after && w->ends > w->starts;
}

static bool is_replaced(const Wf__Maintenance *m, struct wf_window w)
{
    for (size_t i = 0; i < m->n_exceptions; i++)
        if (wf_windows_overlap(w, wf_window_of_span(m->exceptions[i]->planned)))
            return true;
    return false;
}

static bool next_repeated(const Wf__Maintenance *m, const struct wf_zone *zone, wf_unix_ms at,
                          struct wf_window *out)
{
    bool found = next_by_rule(m, zone, at, out);

    while (found && is_replaced(m, *out))
        found = next_by_rule(m, zone, out->ends, out);
    for (size_t i = 0; i < m->n_exceptions; i++) {
        struct wf_window w = wf_window_of_span(m->exceptions[i]->actual);
        if (w.ends <= at || (found && out->starts <= w.starts))
            continue;
        *out = w;
        out->exception = m->exceptions[i];
        found = true;
    }
    return found;
}

// --- finding windows ---

bool wf_window_next(struct wf_db *db, struct wf_arena *a, const Wf__Maintenance *m, wf_unix_ms at,
                    struct wf_window *out)
{
    struct wf_zone zone;

    *out = m ? wf_window_only(m) : (struct wf_window){0};
    if (!m || !wf_maintenance_repeats(m))
        return m && out->ends > at;
    return wf_clock_find(db, a, m->time_zone, &zone) && next_repeated(m, &zone, at, out);
}

bool wf_window_running(struct wf_db *db, struct wf_arena *a, const Wf__Maintenance *m,
                       wf_unix_ms at, struct wf_window *out)
{
    return wf_window_next(db, a, m, at, out) && out->starts <= at;
}

static bool last_between(struct wf_db *db, struct wf_arena *a, const Wf__Maintenance *m,
                         wf_unix_ms since, wf_unix_ms at, struct wf_window *out)
{
    struct wf_window w;
    bool found = false;

    since = MAX(since, wf_timestamp_ms(m->began_at));
    for (; wf_window_next(db, a, m, since, &w) && w.ends <= at; since = w.ends) {
        *out = w;
        found = true;
    }
    return found;
}

bool wf_window_previous(struct wf_db *db, struct wf_arena *a, const Wf__Maintenance *m,
                        wf_unix_ms at, struct wf_window *out)
{
    *out = m ? wf_window_only(m) : (struct wf_window){0};
    if (!m || !wf_maintenance_repeats(m))
        return m && out->ends <= at;
    if (last_between(db, a, m, at - WF_MAINTENANCE_KEPT_MS, at, out))
        return true;
    // An edited rule also yields windows from before the edit, which never took place.
    return last_between(db, a, m, at - wf_maintenance_kept_ms(db, m), at, out) &&
           (out->exception || out->ends > wf_timestamp_ms(m->updated_at));
}

static bool contains(const char *const *names, size_t n, const char *name)
{
    for (size_t i = 0; i < n; i++)
        if (strcmp(names[i], name) == 0)
            return true;
    return false;
}

bool wf_window_skips(const struct wf_window *w, const char *service)
{
    return w->exception &&
           contains(w->exception->resumed_services, w->exception->n_resumed_services, service);
}

bool wf_maintenance_has_service(const Wf__Maintenance *m, const char *service)
{
    return m && contains(m->services, m->n_services, service);
}

// --- changing windows ---

static bool ended_before(const Wf__MaintenanceException *e, wf_unix_ms at)
{
    return MAX(wf_window_of_span(e->planned).ends, wf_window_of_span(e->actual).ends) < at;
}

Wf__MaintenanceException *wf_window_except(struct wf_op *op, Wf__Maintenance *m, struct wf_window w)
{
    Wf__MaintenanceException **kept =
        (Wf__MaintenanceException **)wf_arena_calloc(op->arena, m->n_exceptions + 1, sizeof *kept);
    wf_unix_ms forgotten = op->time - wf_maintenance_kept_ms(&op->s->db, m);
    size_t n = 0;

    for (size_t i = 0; i < m->n_exceptions; i++) {
        if (m->exceptions[i] == w.exception)
            return m->exceptions[i];
        if (!ended_before(m->exceptions[i], forgotten))
            kept[n++] = m->exceptions[i];
    }
    kept[n] = wf_arena_message(op->arena, &wf__maintenance_exception__descriptor);
    kept[n]->planned = wf_window_span(op->arena, w);
    if (!wf_maintenance_repeats(m))
        kept[n]->planned->starts_at = m->starts_at; // as a file has it
    kept[n]->actual = wf_window_span(op->arena, w);
    m->exceptions = kept;
    m->n_exceptions = n + 1;
    return kept[n];
}

Wf__MaintenanceException *wf_window_move(struct wf_op *op, Wf__Maintenance *m, struct wf_window w,
                                         struct wf_window to)
{
    Wf__MaintenanceException *e = wf_window_except(op, m, w);

    e->actual = to.ends != 0 ? wf_window_span(op->arena, to) : NULL;
    if (wf_maintenance_repeats(m))
        return e;
    if (to.starts != w.starts) {
        m->starts_at = wf_arena_time(op->arena, to.starts);
        m->began_at = NULL;
    }
    m->ends_at = wf_arena_time(op->arena, to.ends);
    return e;
}
