// SPDX-License-Identifier: Apache-2.0
#include "query/reports/reliability/calendar_periods.h"

#include <glib.h>
#include <stdlib.h>

#include "domain/pager/affected.h"
#include "proto/fields.h"
#include "proto/time.h"
#include "state/core/db/marks.h"
#include "state/core/db/rows.h"
#include "state/core/events/event_store.h"

enum { YEAR = 12, QUARTER = 3, DATE = 10, SHOWN_BYTES = 40 };

// Months are counted from January of the year 0.
struct months {
    int first, length;
};

static bool parse(const char *text, struct months *out)
{
    if (!g_regex_match_simple("^2[0-9]{3}-([Qq][1-4]|0[1-9]|1[0-2])$", text, G_REGEX_DOLLAR_ENDONLY,
                              0))
        return false;
    const char *part = text + sizeof "2026";
    bool is_quarter = !g_ascii_isdigit(*part);
    out->length = is_quarter ? QUARTER : 1;
    out->first = (int)strtol(text, NULL, 10) * YEAR +
                 ((int)strtol(part + is_quarter, NULL, 10) - 1) * out->length;
    return true;
}

static void set_names(struct wf_arena *a, struct months months, Wf__ReliabilityPeriod *m)
{
    static const char *const names[YEAR] = {"January",   "February", "March",    "April",
                                            "May",       "June",     "July",     "August",
                                            "September", "October",  "November", "December"};
    int year = months.first / YEAR, month = months.first % YEAR;

    if (months.length == QUARTER) {
        m->period = wf_arena_printf(a, "%d-Q%d", year, month / QUARTER + 1);
        m->label = wf_arena_printf(a, "Q%d %d", month / QUARTER + 1, year);
    } else {
        m->period = wf_arena_printf(a, "%d-%02d", year, month + 1);
        m->label = wf_arena_printf(a, "%s %d", names[month], year);
    }
}

// An incident may begin before the cluster. Its whole month then counts, as on the status page.
static wf_unix_ms history_begins(struct wf_db *db, const struct wf_zone *zone)
{
    wf_unix_ms founded = wf_event_time(db, 1);
    wf_unix_ms first =
        wf_db_int(db, 0, "SELECT min(CAST(part AS INTEGER)) FROM marks WHERE kind = ?", "i",
                  (int64_t)WF_MARK_INCIDENT_TIMES);

    return first != 0 && first < founded
               ? wf_zone_when(zone, wf_site_month_start(wf_site_month(wf_zone_shows(zone, first))))
               : founded;
}

// Counts at most `elapsed` of the months. That is measured on the wall clock, like the months themselves.
static struct wf_calendar_period period_of(struct wf_tally *t,
                                           const struct wf_calendar_periods *both,
                                           struct months months, int64_t elapsed)
{
    const struct wf_zone *zone = &both->zone;
    struct wf_arena *a = &t->r->arena;
    wf_local_ms starts = wf_site_month_start(months.first);
    wf_local_ms ends = wf_site_month_start(months.first + months.length);
    struct wf_calendar_period p = {
        .m = WF_NEW(a, Wf__ReliabilityPeriod, wf__reliability_period__init)};

    p.m->partial = elapsed < ends - starts;
    ends = p.m->partial ? starts + elapsed : ends;
    p.from = wf_zone_when(zone, starts);
    p.until = wf_zone_when(zone, ends);
    set_names(a, months, p.m);
    wf_unix_ms founded = both->history_begins;
    wf_unix_ms counted_from = founded > p.from && founded < p.until ? founded : p.from;
    p.m->starts_at = wf_arena_time(a, counted_from);
    p.m->ends_at = wf_arena_time(a, p.until);
    p.m->start_date = wf_tally_date(t, wf_zone_shows(zone, counted_from), DATE);
    p.m->end_date = wf_tally_date(t, MAX(ends - 1, starts), DATE);
    return p;
}

static void divide(struct wf_calendar_periods *p, struct wf_tally *t, struct months months)
{
    wf_local_ms day = wf_site_month_start(months.first);

    while (p->n_columns < WF_PERIOD_COLUMNS_MAX && wf_zone_when(&p->zone, day) < p->current.until) {
        p->dates[p->n_columns] = wf_tally_date(t, day, DATE);
        p->starts[p->n_columns++] = wf_zone_when(&p->zone, day);
        day = months.length == QUARTER ? wf_tally_monday(day) + 7 * WF_DAY_MS : day + WF_DAY_MS;
    }
    p->starts[p->n_columns] = p->current.until;
}

int wf_calendar_periods_read(struct wf_calendar_periods *p, struct wf_tally *t, const char *user,
                             const ProtobufCMessage *request, struct wf_err *err)
{
    const char *text = wf_field_text(request, "period"),
               *zone = wf_field_text(request, "time_zone");
    struct wf_arena *a = &t->r->arena;
    wf_unix_ms now = t->until;

    *p = (struct wf_calendar_periods){0};
    p->time_zone = *zone ? wf_arena_text(a, zone) : wf_tally_zone(t, user, now, &p->zone);
    if (t->ask->zone(p->time_zone, now - WF_DAY_MS, now + WF_DAY_MS, &p->zone, err) != WF_OK)
        return (int)err->code;
    wf_local_ms local = wf_zone_shows(&p->zone, now - 1) + 1;
    struct months months = {wf_site_month(local - 1) / QUARTER * QUARTER, QUARTER};
    if (*text && !parse(text, &months))
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_OUT_OF_RANGE,
                              "period: \"%s\" is not a quarter such as 2026-Q4, or a month such "
                              "as 2026-12",
                              wf_arena_cut(a, text, SHOWN_BYTES));
    int64_t elapsed = local - wf_site_month_start(months.first);
    if (elapsed <= 0)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_OUT_OF_RANGE,
                              "period: %s has not begun: choose an earlier period", text);
    const struct months before = {months.first - months.length, months.length};
    if (t->ask->zone(p->time_zone, wf_site_month_start(before.first) - WF_DAY_MS,
                     wf_site_month_start(months.first + months.length) + WF_DAY_MS, &p->zone,
                     err) != WF_OK)
        return (int)err->code;
    p->history_begins = history_begins(t->r->db, &p->zone);
    p->current = period_of(t, p, months, elapsed);
    if (p->current.m->partial) { // the clock may show this hour for the second time
        p->current.until = now;
        p->current.m->ends_at = wf_arena_time(a, now);
    }
    p->previous = period_of(t, p, before, p->current.m->partial ? elapsed : INT64_MAX);
    divide(p, t, months);
    return WF_OK;
}
