// SPDX-License-Identifier: Apache-2.0
#include "query/reports/reliability/reliability_text.h"

#include <glib.h>
#include <inttypes.h>

#include "base/assert.h"
#include "base/limits/api.h"
#include "base/text/span.h"
#include "proto/names.h"
#include "proto/report_text.h"
#include "query/reports/review/review_text.h"

#define FIGURE(name, unit, ...)                                                                    \
    [WF__RELIABILITY_FIGURE__##name] = {WF__RELIABILITY_UNIT__##unit, __VA_ARGS__}

static const struct {
    Wf__ReliabilityUnit unit;
    const char *label, *description;
} figures[] = {
    FIGURE(INCIDENTS, COUNT, "Incidents",
           "Begun in the period, each under the highest severity that it reached."),
    FIGURE(INCIDENT_TIME, SECONDS, "Incident hours",
           "The time that incidents were open in the period, added up, under the severity that "
           "each had at the time."),
    FIGURE(TIME_TO_DECLARE, SECONDS, "Time to declare",
           "Median time from an incident's first alert to its declaration. Incidents without an "
           "earlier alert are left out."),
    FIGURE(TIME_TO_RESOLVE, SECONDS, "Time to resolve",
           "Median time from start to end, of the incidents that ended in the period. "
           "The pause before a reopening is left out."),
    FIGURE(UPTIME, PERCENT, "Uptime",
           "The share of time with no SEV1 or SEV2 incident open, whether or not customers were "
           "told."),
    FIGURE(COMPONENT_UPTIME, PERCENT, "Status page uptime",
           "What customers see. Only outages and degraded performance that were posted lower it."),
    FIGURE(UNPOSTED_INCIDENTS, COUNT, "SEV1 and SEV2 not posted",
           "These incidents named no component on the status page, so its uptime leaves them out."),
    FIGURE(DISTURBED_NIGHTS, COUNT, "Disturbed nights",
           "Nights on which an urgent alert or a request paged somebody between 22:00 and 07:00, "
           "their time. Each person counts."),
    FIGURE(POSTMORTEMS_PUBLISHED, COUNT, "Post-mortems published",
           "First published in the period, whenever the incident was."),
    FIGURE(POSTMORTEMS_DUE, COUNT, "Post-mortems still due",
           "Neither published nor skipped by today, of the incidents resolved in the period."),
    FIGURE(ACTIONS_DONE, COUNT, "Actions done",
           "Closed as done in the period, whenever the incident was."),
    FIGURE(ACTIONS_DROPPED, COUNT, "Actions dropped",
           "Closed in the period without being done, such as with \"won't do\"."),
    FIGURE(ACTIONS_OPEN, COUNT, "Actions still open",
           "Open today, of the incidents resolved in the period."),
    FIGURE(SERVICE_INCIDENTS, COUNT, "Incidents by service",
           "An incident counts for each service that it names, or whose alerts waited in it."),
    FIGURE(SERVICE_TIME, SECONDS, "Incident hours by service",
           "The time that the service's incidents were open in the period."),
};

Wf__ReliabilityRow *wf_reliability_row(struct wf_arena *a, Wf__ReliabilityFigure figure)
{
    Wf__ReliabilityRow *row = WF_NEW(a, Wf__ReliabilityRow, wf__reliability_row__init);

    WF_ASSERT((size_t)figure < G_N_ELEMENTS(figures) && figures[figure].label);
    row->figure = figure;
    row->unit = figures[figure].unit;
    row->label = figures[figure].label;
    row->description = figures[figure].description;
    return row;
}

// Writes up to two decimals, whatever the locale.
static const char *number_text(struct wf_arena *a, Wf__ReliabilityUnit unit, double value)
{
    int64_t hundredths = (int64_t)(value * 100 + 0.5);

    if (unit != WF__RELIABILITY_UNIT__PERCENT || value == 100)
        return wf_arena_printf(a, "%" PRId64, hundredths / 100);
    return wf_arena_printf(a, "%" PRId64 ".%02" PRId64, hundredths / 100, hundredths % 100);
}

const char *wf_reliability_value_text(struct wf_arena *a, Wf__ReliabilityUnit unit, double value)
{
    enum { MINUTE_S = 60 };
    const char *number = number_text(a, unit, value);

    if (unit == WF__RELIABILITY_UNIT__PERCENT)
        return wf_arena_printf(a, "%s%%", number);
    if (unit == WF__RELIABILITY_UNIT__COUNT || value == 0)
        return number;
    return value < MINUTE_S ? wf_arena_printf(a, "%s s", number)
                            : wf_arena_text(a, WF_SPAN_AS((int64_t)value * 1000, WF_SPAN_MINUTES));
}

const char *wf_reliability_share_text(struct wf_arena *a, const Wf__ReliabilityRow *row,
                                      double value)
{
    if (row->unit != WF__RELIABILITY_UNIT__COUNT)
        return wf_reliability_value_text(a, WF__RELIABILITY_UNIT__SECONDS, value);
    bool counts_actions = row->figure >= WF__RELIABILITY_FIGURE__ACTIONS_DONE &&
                          row->figure <= WF__RELIABILITY_FIGURE__ACTIONS_OPEN;
    return counts_actions ? wf_counted(a, (uint32_t)value, "action") : "";
}

static void put_name(struct wf_buf *out, const ProtobufCEnumDescriptor *type, int value)
{
    g_autofree char *name = g_ascii_strdown(value != 0 ? wf_enum_name(type, value) : "", -1);

    wf_buf_printf(out, "%s,", name);
}

const char *wf_reliability_csv(struct wf_arena *a, const Wf__GetReliabilityReportResponse *report)
{
    WF_SCOPED_BUF(out, WF_RESPONSE_MAX);

    wf_buf_puts(&out, "figure,severity,subject,unit,value,previous_value,start_date,end_date,"
                      "previous_start_date,previous_end_date\n");
    for (size_t i = 0; i < report->n_rows; i++) {
        const Wf__ReliabilityRow *row = report->rows[i];
        put_name(&out, &wf__reliability_figure__descriptor, (int)row->figure);
        put_name(&out, &wf__severity__descriptor, (int)row->severity);
        wf_csv_cell(&out, row->subject);
        put_name(&out, &wf__reliability_unit__descriptor, (int)row->unit);
        wf_buf_printf(&out, "%s,%s,%s,%s,%s,%s\n",
                      row->current ? number_text(a, row->unit, row->current->value) : "",
                      row->previous ? number_text(a, row->unit, row->previous->value) : "",
                      report->current->start_date, report->current->end_date,
                      report->previous->start_date, report->previous->end_date);
    }
    return wf_buf_cstr(&out) ? wf_arena_text(a, wf_buf_cstr(&out)) : NULL;
}
