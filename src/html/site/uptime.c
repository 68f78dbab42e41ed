// SPDX-License-Identifier: Apache-2.0
#include "html/site/uptime.h"

#include <inttypes.h>
#include <jansson.h>
#include <sys/param.h>

#include "base/text/bom.h"
#include "html/site/frame.h"
#include "html/site/statuspage.h"
#include "proto/report_text.h"

// --- the figures ---

static void extend_back(struct wf_uptime *u, wf_unix_ms t)
{
    int month = wf_site_month(t);
    if (month < u->first && month > u->last - WF_SITE_MONTHS)
        u->first = month;
}

static size_t count_months(const struct wf_uptime *u)
{
    return (size_t)(u->last - u->first) + 1;
}

struct wf_uptime wf_uptime_of(const struct wf_site_facts *f, struct wf_arena *a)
{
    struct wf_uptime u = {.first = wf_site_month(f->now), .last = wf_site_month(f->now)};
    for (size_t i = 0; i < f->n_stories; i++)
        extend_back(&u, wf_story_began(&f->stories[i]));
    if (f->site->hide_uptime)
        return u;
    for (size_t i = 0; f->added && i < f->site->n_groups; i++)
        extend_back(&u, MAX(f->added[i], f->complete_since));
    size_t months = count_months(&u);
    u.periods = wf_arena_calloc(a, f->site->n_groups * months + 1, sizeof *u.periods);
    for (size_t i = 0; i < f->site->n_groups; i++) {
        struct wf_affected_period *own = &u.periods[i * months];
        for (int month = u.first; month <= u.last; month++) {
            own[month - u.first].from = wf_site_month_start(month);
            own[month - u.first].to = wf_site_month_start(month + 1);
        }
        wf_affected_periods(f, f->site->groups[i], a, own, months);
    }
    return u;
}

// Returns NULL if the component has no data in that month.
static const struct wf_affected_period *period_of(const struct wf_uptime *u, size_t component,
                                                  int month)
{
    const struct wf_affected_period *period =
        &u->periods[component * count_months(u) + (size_t)(month - u->first)];
    return period->from < period->to ? period : NULL;
}

// In hundredths of a percent. It is rounded down, so that any incident shows.
static unsigned uptime_in(const struct wf_affected_period *period)
{
    int64_t total = period->to - period->from;
    return (unsigned)((total - period->outage_ms - period->degraded_ms) * WF_UPTIME_FULL / total);
}

const char *wf_uptime_percent(const struct wf_pen *p, unsigned uptime)
{
    return uptime == WF_UPTIME_FULL
               ? "100%"
               : wf_arena_printf(p->arena, "%u.%02u%%", uptime / 100, uptime % 100);
}

// --- the history's list ---

static void put_times(const struct wf_pen *p, const struct wf_affected_period *period, int month)
{
    if (period->outage_ms > 0)
        wf_put(p, "Outage: %s", wf_pen_duration(p, period->outage_ms));
    else
        wf_put(p, "No outage");
    if (period->degraded_ms > 0)
        wf_put(p, " · Degraded: %s", wf_pen_duration(p, period->degraded_ms));
    if (period->maintenance_ms > 0)
        wf_put(p, " · Maintenance: %s", wf_pen_duration(p, period->maintenance_ms));
    if (period->from > wf_site_month_start(month))
        wf_put(p, " · Measured from %s", wf_bulletin_time(p->arena, "%e %b", period->from));
}

void wf_uptime_list(const struct wf_pen *p, const struct wf_uptime *u, int month)
{
    const Wf__Site *site = p->facts->site;
    if (site->hide_uptime || site->n_groups == 0)
        return;
    wf_put(p,
           "<section id=uptime><div class=row><h2>Uptime in %s%s</h2>"
           "<a class=\"dim end\" href=\"" WF_UPTIME_CSV
           "\" download>Download CSV of all months</a></div>"
           "<ul class=\"card list\">\n",
           wf_bulletin_time(p->arena, "%B", wf_site_month_start(month)),
           month == u->last ? " so far" : "");
    for (size_t i = 0; i < site->n_groups; i++) {
        const struct wf_affected_period *period = period_of(u, i, month);
        wf_put(p, "<li class=row><div class=grow><b><bdi>%s</bdi></b><small>", site->groups[i]);
        if (period)
            put_times(p, period, month);
        wf_put(p, "</small></div><b>%s</b>\n",
               period ? wf_uptime_percent(p, uptime_in(period)) : "No data");
    }
    wf_put(p, "</ul></section><small>Months are in UTC. Outages and degraded performance lower the "
              "uptime. Announced maintenance does not.</small>\n");
}

// --- the files ---

static const char *month_text(const struct wf_pen *p, int month)
{
    return wf_arena_printf(p->arena, "%04d-%02d", month / 12, month % 12 + 1);
}

static void put_csv(const struct wf_pen *p, const struct wf_uptime *u)
{
    const Wf__Site *site = p->facts->site;
    // Without the byte order mark, Excel misreads names that are not ASCII.
    wf_buf_puts(p->out,
                WF_UTF8_BOM "month,component,uptime_percent,outage_seconds,degraded_seconds,"
                            "maintenance_seconds,measured_seconds\n");
    for (int month = u->last; month >= u->first; month--)
        for (size_t i = 0; i < site->n_groups; i++) {
            const struct wf_affected_period *period = period_of(u, i, month);
            if (!period)
                continue;
            wf_buf_printf(p->out, "%s,", month_text(p, month));
            wf_csv_cell(p->out, wf_bulletin_plain(p->arena, site->groups[i]));
            wf_buf_printf(p->out, "%u.%02u,%" PRId64 ",%" PRId64 ",%" PRId64 ",%" PRId64 "\n",
                          uptime_in(period) / 100, uptime_in(period) % 100,
                          period->outage_ms / 1000, period->degraded_ms / 1000,
                          period->maintenance_ms / 1000, (period->to - period->from) / 1000);
        }
}

static json_t *months_of(const struct wf_pen *p, const struct wf_uptime *u, size_t component)
{
    json_t *all = json_array();
    for (int month = u->last; month >= u->first; month--) {
        const struct wf_affected_period *period = period_of(u, component, month);
        if (!period)
            continue;
        json_array_append_new(
            all, json_pack("{ss sf sI sI sI sI}", "month", month_text(p, month), "uptime_percent",
                           uptime_in(period) / 100.0, "outage_seconds",
                           (json_int_t)(period->outage_ms / 1000), "degraded_seconds",
                           (json_int_t)(period->degraded_ms / 1000), "maintenance_seconds",
                           (json_int_t)(period->maintenance_ms / 1000), "measured_seconds",
                           (json_int_t)((period->to - period->from) / 1000)));
    }
    return all;
}

void wf_uptime_add_files(const struct wf_pen *p, const struct wf_uptime *u, struct wf_edition *e)
{
    const Wf__Site *site = p->facts->site;
    if (site->hide_uptime)
        return;
    put_csv(p, u);
    wf_edition_add(e, WF_UPTIME_CSV, "text/csv; charset=utf-8", p->out);
    json_t *components = json_array();
    for (size_t i = 0; i < site->n_groups; i++)
        json_array_append_new(
            components,
            json_pack("{ss ss so}", "id", wf_statuspage_component_id(p, site->groups[i]), "name",
                      wf_bulletin_plain(p->arena, site->groups[i]), "months", months_of(p, u, i)));
    wf_statuspage_add_file(p, e, "uptime", json_pack("{so}", "components", components));
}
