// SPDX-License-Identifier: Apache-2.0
#include "query/reports/reliability/reliability.h"

#include <stdlib.h>
#include <string.h>

#include "domain/pager/outage_times.h"
#include "proto/names.h"
#include "proto/time.h"
#include "state/core/queries/page.h"
#include "state/core/resources/display_names.h"
#include "query/reports/reliability/calendar_periods.h"
#include "query/reports/disturbances.h"
#include "query/reports/reliability/measures.h"
#include "query/reports/reliability/reliability_text.h"
#include "query/reports/review/review_text.h"

enum { SERVICES_LISTED = 10, DATE = 10 };

struct reliability {
    struct wf_tally *t;
    struct wf_arena *a;
    struct wf_calendar_periods periods;
    struct wf_measures measures;
    GArray *shares; // of the latest measurement
    Wf__GetReliabilityReportResponse *report;
};

// --- rows ---------------------------------------------------------------------------------------

static Wf__ReliabilityValue *new_value(struct reliability *r, const Wf__ReliabilityRow *row,
                                       double number)
{
    Wf__ReliabilityValue *v = WF_NEW(r->a, Wf__ReliabilityValue, wf__reliability_value__init);

    v->value = number;
    v->text = wf_reliability_value_text(r->a, row->unit, number);
    return v;
}

static Wf__ReliabilityValue *value_in(struct reliability *r, const Wf__ReliabilityRow *row,
                                      const struct wf_calendar_period *period)
{
    double number = 0;

    if (!wf_measure(&r->measures, row, period->from, period->until, r->shares, &number))
        return NULL;
    Wf__ReliabilityValue *v = new_value(r, row, number);
    v->incidents = r->shares->len;
    return v;
}

static void add_columns(struct reliability *r, Wf__ReliabilityRow *row)
{
    row->n_columns = r->periods.n_columns;
    row->columns = wf_arena_calloc(r->a, row->n_columns + 1, sizeof *row->columns);
}

// Only the first row of a figure keeps the description.
static void append(struct reliability *r, Wf__ReliabilityRow *row)
{
    Wf__GetReliabilityReportResponse *report = r->report;

    if (report->n_rows > 0 && report->rows[report->n_rows - 1]->figure == row->figure)
        row->description = "";
    report->rows = wf_arena_grow(r->a, report->rows, report->n_rows++, row);
}

static Wf__ReliabilityRow *measured_row(struct reliability *r, Wf__ReliabilityFigure figure,
                                        Wf__Severity severity, const char *subject)
{
    Wf__ReliabilityRow *row = wf_reliability_row(r->a, figure);

    row->severity = severity;
    row->subject = subject;
    if (severity)
        row->label = wf_enum_name(&wf__severity__descriptor, (int)severity);
    else if (figure == WF__RELIABILITY_FIGURE__COMPONENT_UPTIME)
        row->label = wf_bulletin_plain(r->a, subject);
    else if (*subject)
        row->label = wf_display_name_of(r->t->r->db, r->a, "service", subject);
    row->current = value_in(r, row, &r->periods.current);
    row->previous = value_in(r, row, &r->periods.previous);
    return row;
}

static void add_rows(struct reliability *r, Wf__ReliabilityFigure first, Wf__ReliabilityFigure last)
{
    for (Wf__ReliabilityFigure figure = first; figure <= last; figure++)
        append(r, measured_row(r, figure, WF__SEVERITY__UNSPECIFIED, ""));
}

static void add_by_severity(struct reliability *r, Wf__ReliabilityFigure figure)
{
    const wf_unix_ms *starts = r->periods.starts;

    add_rows(r, figure, figure);
    for (Wf__Severity severity = WF__SEVERITY__SEV1; severity <= WF__SEVERITY__SEV4; severity++) {
        Wf__ReliabilityRow *row = measured_row(r, figure, severity, "");
        add_columns(r, row);
        for (size_t i = 0; i < row->n_columns; i++)
            wf_measure(&r->measures, row, starts[i], starts[i + 1], r->shares, &row->columns[i]);
        append(r, row);
    }
}

static void add_status_page(struct reliability *r)
{
    const Wf__Site *site = r->measures.site.site;

    if (!site || site->n_groups == 0)
        return;
    for (size_t i = 0; i < site->n_groups; i++)
        append(r, measured_row(r, WF__RELIABILITY_FIGURE__COMPONENT_UPTIME,
                               WF__SEVERITY__UNSPECIFIED, site->groups[i]));
    add_rows(r, WF__RELIABILITY_FIGURE__UNPOSTED_INCIDENTS,
             WF__RELIABILITY_FIGURE__UNPOSTED_INCIDENTS);
}

// --- disturbed nights ---------------------------------------------------------------------------

struct nights {
    const struct wf_calendar_periods *periods;
    Wf__ReliabilityRow *row;
    double total;
};

static void count_night(struct wf_disturbances *all, const struct wf_disturbance *d)
{
    struct nights *n = all->ctx;

    if (wf_disturbance_count(all, n, d) != WF_NEW_NIGHT)
        return;
    n->total++;
    for (size_t i = 0; i < n->row->n_columns; i++)
        n->row->columns[i] += d->at >= n->periods->starts[i] && d->at < n->periods->starts[i + 1];
}

static int add_nights(struct reliability *r, struct wf_err *err)
{
    Wf__ReliabilityRow *row = wf_reliability_row(r->a, WF__RELIABILITY_FIGURE__DISTURBED_NIGHTS);
    const struct wf_calendar_period *periods[] = {&r->periods.current, &r->periods.previous};
    Wf__ReliabilityValue **values[] = {&row->current, &row->previous};
    struct nights n = {&r->periods, row, 0};
    struct wf_disturbances all;
    int rc = WF_OK;

    add_columns(r, row);
    append(r, row);
    r->t->until = r->periods.current.until; // people's zones are read up to here
    wf_disturbances_init(&all, r->t, r->periods.previous.from, count_night, &n);
    for (size_t i = 0; i < G_N_ELEMENTS(periods) && rc == WF_OK; i++) {
        if (periods[i]->until <= r->measures.founded)
            continue;
        n.total = 0;
        rc = wf_disturbances_scan(&all, periods[i]->from, periods[i]->until, err);
        *values[i] = new_value(r, row, n.total);
    }
    wf_disturbances_clear(&all);
    return rc;
}

// --- services -----------------------------------------------------------------------------------

struct ranked_service {
    Wf__ReliabilityRow *incidents, *time;
};

static double number_of(const Wf__ReliabilityValue *v)
{
    return v ? v->value : 0;
}

static int most_incidents_first(const void *a, const void *b)
{
    const struct ranked_service *x = a, *y = b;
    const double ahead[] = {number_of(x->incidents->current) - number_of(y->incidents->current),
                            number_of(x->time->current) - number_of(y->time->current),
                            number_of(x->incidents->previous) - number_of(y->incidents->previous)};

    for (size_t i = 0; i < G_N_ELEMENTS(ahead); i++)
        if (ahead[i] != 0)
            return ahead[i] > 0 ? -1 : 1;
    return strcmp(x->time->subject, y->time->subject);
}

static void rank_service(struct reliability *r, const struct wf_tally_row *service,
                         GHashTable *seen, GArray *ranking)
{
    if (!g_hash_table_add(seen, (void *)service))
        return;
    struct ranked_service s = {
        measured_row(r, WF__RELIABILITY_FIGURE__SERVICE_INCIDENTS, 0, service->m.name),
        measured_row(r, WF__RELIABILITY_FIGURE__SERVICE_TIME, 0, service->m.name)};
    if (number_of(s.incidents->current) > 0 || number_of(s.time->current) > 0 ||
        number_of(s.incidents->previous) > 0)
        g_array_append_val(ranking, s);
}

static void add_services(struct reliability *r)
{
    g_autoptr(GHashTable) seen = g_hash_table_new(NULL, NULL);
    g_autoptr(GArray) ranking = g_array_new(false, false, sizeof(struct ranked_service));
    const GPtrArray *all = r->measures.past.all;

    for (unsigned i = 0; i < all->len; i++) {
        const struct wf_past_incident *inc = all->pdata[i];
        for (size_t k = 0; inc->passes && k < inc->n_services; k++)
            if (wf_tally_term_at(inc->services[k], inc->declared_at)->chosen || r->t->all)
                rank_service(r, inc->services[k], seen, ranking);
    }
    g_array_sort(ranking, most_incidents_first);
    g_array_set_size(ranking, MIN(ranking->len, SERVICES_LISTED));
    for (unsigned i = 0; i < ranking->len; i++)
        append(r, g_array_index(ranking, struct ranked_service, i).incidents);
    for (unsigned i = 0; i < ranking->len; i++)
        append(r, g_array_index(ranking, struct ranked_service, i).time);
}

// --- the report ---------------------------------------------------------------------------------

static void add_note(struct reliability *r, const char *note)
{
    r->report->notes = wf_arena_grow(r->a, r->report->notes, r->report->n_notes++, (void *)note);
}

static uint32_t count_without_team(const struct reliability *r)
{
    const GPtrArray *all = r->measures.past.all;
    uint32_t n = 0;

    for (unsigned i = 0; i < all->len; i++) {
        const struct wf_past_incident *inc = all->pdata[i];
        n += !inc->passes && !inc->has_team && inc->started_at >= r->periods.current.from &&
             inc->started_at < r->periods.current.until;
    }
    return n;
}

static const char *length_text(struct reliability *r, int64_t ms)
{
    return wf_reliability_value_text(r->a, WF__RELIABILITY_UNIT__SECONDS, (double)ms / 1000);
}

static bool has_own_times(const struct wf_story *s)
{
    for (size_t i = 0; i < s->n; i++)
        if (s->posts[i]->outage_start_ms != 0 || s->posts[i]->outage_end_ms != 0)
            return true;
    return false;
}

// Explains the incidents whose outage on the status page has other times, although somebody has set times.
static void add_notes_of_outages(struct reliability *r)
{
    enum { NOTES_MAX = 10, SAME_MS = 60 * 1000 };
    const struct wf_measures *m = &r->measures;
    const struct wf_calendar_period *now = &r->periods.current;

    for (size_t i = 0, n = 0; i < m->site.n_stories && n < NOTES_MAX; i++) {
        const struct wf_story *s = &m->site.stories[i];
        const struct wf_past_incident *inc = m->told_of[i];
        if (!inc || inc->ended_at <= now->from || inc->started_at >= now->until ||
            !wf_story_has_set_times(s) || wf_story_ended(s) == 0 ||
            s->posts[0]->kind == WF__BULLETIN_KIND__MERGED)
            continue;
        wf_unix_ms began = wf_story_began(s), ended = wf_story_ended(s);
        if (ABS(began - inc->started_at) < SAME_MS && ABS(ended - inc->ended_at) < SAME_MS)
            continue;
        add_note(r,
                 wf_arena_printf(
                     r->a,
                     "INC-%" G_GUINT64_FORMAT
                     " lasted %s, and its outage on the status page %s, because the outage %s.",
                     inc->number, length_text(r, inc->ended_at - inc->started_at),
                     length_text(r, ended - began),
                     has_own_times(s) ? "has times of its own" : "begins or ends with its posts"));
        n++;
    }
}

static void add_notes(struct reliability *r)
{
    const struct wf_calendar_period *now = &r->periods.current, *before = &r->periods.previous;
    wf_unix_ms founded = r->measures.founded;
    uint32_t without_team = count_without_team(r);

    if (now->m->partial && before->m->partial && founded < before->until)
        add_note(r, wf_arena_printf(r->a,
                                    "%s is not over, so it is compared with the same part of %s, "
                                    "up to %s.",
                                    now->m->label, before->m->label, before->m->end_date));
    else if (now->m->partial)
        add_note(r, wf_arena_printf(r->a, "%s is not over.", now->m->label));
    if (founded > before->from && founded < INT64_MAX)
        add_note(r, wf_arena_printf(
                        r->a, "Watchfire's history begins on %s, so the time before is missing.",
                        wf_tally_date(r->t, wf_zone_shows(&r->periods.zone, founded), DATE)));
    if (without_team > 0)
        add_note(r,
                 wf_arena_printf(r->a,
                                 "The team filter leaves out %s of %s that no team has: private, "
                                 "or without a team's service.",
                                 wf_counted(r->a, without_team, "incident"), now->m->label));
}

static int make_report(struct reliability *r, bool csv, struct wf_err *err)
{
    Wf__GetReliabilityReportResponse *report = r->report =
        WF_NEW(r->a, Wf__GetReliabilityReportResponse, wf__get_reliability_report_response__init);

    report->current = r->periods.current.m;
    report->previous = r->periods.previous.m;
    report->time_zone = r->periods.time_zone;
    for (size_t i = 0; i < r->periods.n_columns; i++)
        report->columns =
            wf_arena_grow(r->a, report->columns, report->n_columns++, (void *)r->periods.dates[i]);
    add_by_severity(r, WF__RELIABILITY_FIGURE__INCIDENTS);
    add_by_severity(r, WF__RELIABILITY_FIGURE__INCIDENT_TIME);
    add_rows(r, WF__RELIABILITY_FIGURE__TIME_TO_DECLARE, WF__RELIABILITY_FIGURE__UPTIME);
    add_status_page(r);
    int rc = add_nights(r, err);
    add_rows(r, WF__RELIABILITY_FIGURE__POSTMORTEMS_PUBLISHED,
             WF__RELIABILITY_FIGURE__ACTIONS_OPEN);
    add_services(r);
    add_notes(r);
    add_notes_of_outages(r);
    if (rc == WF_OK && csv && !(report->csv = wf_reliability_csv(r->a, report)))
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "the server is out of memory: try again");
    return rc;
}

// --- the incidents behind a figure --------------------------------------------------------------

static int newest_first(const void *a, const void *b)
{
    const struct wf_incident_share *x = a, *y = b;

    return (x->incident->number < y->incident->number) -
           (x->incident->number > y->incident->number);
}

static Wf__ReportIncident *listed(struct reliability *r, const Wf__ReliabilityRow *row,
                                  const struct wf_incident_share *share)
{
    const struct wf_past_incident *inc = share->incident;
    Wf__ReportIncident *m = WF_NEW(r->a, Wf__ReportIncident, wf__report_incident__init);
    int64_t amount =
        row->unit == WF__RELIABILITY_UNIT__COUNT ? share->amount : (share->amount + 500) / 1000;

    m->incident_id = wf_arena_printf(r->a, "INC-%" G_GUINT64_FORMAT, inc->number);
    m->title = inc->title;
    m->severity = inc->worst;
    m->declared_at = wf_arena_time(r->a, inc->declared_at);
    m->resolved_at = inc->resolved_at != 0 ? wf_arena_time(r->a, inc->resolved_at) : NULL;
    m->started_at = wf_arena_time(r->a, inc->started_at);
    m->ended_at = inc->ended_at != 0 ? wf_arena_time(r->a, inc->ended_at) : NULL;
    m->service = inc->n_services > 0 ? inc->services[0]->m.name : "";
    m->value = (double)amount;
    m->text = wf_reliability_share_text(r->a, row, m->value);
    return m;
}

// Sets the row's subject to the name that the report uses.
static int read_row(struct reliability *r, const Wf__ListReportIncidentsRequest *q,
                    Wf__ReliabilityRow **out, struct wf_err *err)
{
    Wf__ReliabilityFigure figure = q->figure ? q->figure : WF__RELIABILITY_FIGURE__INCIDENTS;
    const Wf__Site *site = r->measures.site.site;
    bool of_component = figure == WF__RELIABILITY_FIGURE__COMPONENT_UPTIME;

    if ((unsigned)figure > WF__RELIABILITY_FIGURE__SERVICE_TIME ||
        figure == WF__RELIABILITY_FIGURE__DISTURBED_NIGHTS)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_OUT_OF_RANGE,
                              "figure: it counts no incidents. List disturbed nights with "
                              "`watchfire report alerts`");
    if ((unsigned)q->severity > WF__SEVERITY__SEV4 ||
        (q->severity && figure > WF__RELIABILITY_FIGURE__INCIDENT_TIME))
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_OUT_OF_RANGE,
                              "severity: only incidents and their time are counted by severity");
    if ((of_component || figure >= WF__RELIABILITY_FIGURE__SERVICE_INCIDENTS) != (*q->subject != 0))
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_REQUIRED,
                              "subject: the figures of a service or a component need its name, "
                              "and other figures take none");
    const char *subject = !of_component ? wf_tally_current_name(r->t, q->subject)
                          : site        ? wf_site_component(site, q->subject)
                                        : NULL;
    if (!subject)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_OUT_OF_RANGE,
                              "subject: name a component of the status page, and no team");
    *out = wf_reliability_row(r->a, figure);
    (*out)->severity = q->severity;
    (*out)->subject = wf_arena_text(r->a, subject);
    return WF_OK;
}

static int list_incidents(struct reliability *r, const Wf__ListReportIncidentsRequest *q,
                          Wf__ListReportIncidentsResponse *list, struct wf_err *err)
{
    const struct wf_calendar_period *period =
        q->previous ? &r->periods.previous : &r->periods.current;
    struct wf_page page;
    int rc = wf_page_begin(&page, q->page_size, q->page_token, err);

    if (rc == WF_OK)
        rc = read_row(r, q, &list->row, err);
    if (rc != WF_OK || !list->row)
        return rc;
    list->period = period->m;
    list->row->current = value_in(r, list->row, period);
    list->incidents = wf_reader_rows(r->t->r, page.size);
    g_array_sort(r->shares, newest_first);
    for (unsigned i = 0; i < r->shares->len; i++) {
        const struct wf_incident_share *share =
            &g_array_index(r->shares, struct wf_incident_share, i);
        if ((int64_t)share->incident->number >= page.below)
            continue;
        Wf__ReportIncident *m = listed(r, list->row, share);
        if (!wf_page_take(&page, &m->base, (int64_t)share->incident->number))
            break;
        list->incidents[list->n_incidents++] = m;
    }
    list->next_page_token = wf_page_next(&page, r->a);
    return WF_OK;
}

// --- both ---------------------------------------------------------------------------------------

bool wf_reliability_answers(const ProtobufCMessage *request)
{
    return request->descriptor == &wf__get_reliability_report_request__descriptor ||
           request->descriptor == &wf__list_report_incidents_request__descriptor;
}

int wf_reliability_report(struct wf_tally *t, const char *user, const ProtobufCMessage *request,
                          ProtobufCMessage **out, struct wf_err *err)
{
    g_autoptr(GArray) shares = g_array_new(false, false, sizeof(struct wf_incident_share));
    struct reliability r = {.t = t, .a = &t->r->arena, .shares = shares};
    int rc = wf_calendar_periods_read(&r.periods, t, user, request, err);

    if (rc != WF_OK)
        return rc;
    rc = wf_measures_init(&r.measures, t, &r.periods, err);
    if (rc == WF_OK && request->descriptor == &wf__get_reliability_report_request__descriptor) {
        rc = make_report(&r, ((const Wf__GetReliabilityReportRequest *)request)->csv, err);
        *out = &r.report->base;
    } else if (rc == WF_OK) {
        Wf__ListReportIncidentsResponse *list =
            WF_NEW(r.a, Wf__ListReportIncidentsResponse, wf__list_report_incidents_response__init);
        rc = list_incidents(&r, (const void *)request, list, err);
        *out = &list->base;
    }
    wf_measures_clear(&r.measures);
    return rc;
}
