// SPDX-License-Identifier: Apache-2.0
#include "proto/report_text.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/text/utf8.h"
#include "proto/time.h"

enum { NAME = 22, BAR = 20, WIDTH = 79, INDENT = 8 };

struct group {
    const char *header, *word;
    Wf__PagerFigures *const *rows;
    size_t n;
};

#define GROUPS(r)                                                                                  \
    {                                                                                              \
        {"WEEK OF", "week", r->weeks, r->n_weeks}, {"TEAM", "team", r->teams, r->n_teams},         \
            {"SERVICE", "service", r->services, r->n_services},                                    \
            {"PERSON", "person", r->people, r->n_people},                                          \
            {"TOTAL", "total", &r->total, r->total != NULL},                                       \
        {                                                                                          \
            0                                                                                      \
        }                                                                                          \
    }

// Writes a row. most is the longest bar of its group.
typedef void row_fn(struct wf_buf *out, const Wf__PagerFigures *f, uint64_t most);

static row_fn put_answers;

// True for a person to whom nothing came, and who did nothing.
static bool is_idle(const Wf__PagerFigures *f)
{
    return *f->time_zone &&
           !(f->pages || f->low_urgency || f->acknowledged || f->resolved || f->repeats || f->late);
}

// A long name has a line of its own.
static void put_name(struct wf_buf *out, const Wf__PagerFigures *f)
{
    const char *mark = f->shadow ? " (shadow)" : "";
    size_t len = wf_utf8_length(f->name, strlen(f->name)) + strlen(mark);
    wf_buf_printf(out, "%s%s%s%*s", f->name, mark, len > NAME ? "\n" : "",
                  len > NAME ? NAME : NAME - (int)len, "");
}

static void put_group(struct wf_buf *out, const struct group *g, const char *header, row_fn *row,
                      size_t max)
{
    uint64_t most = 1;
    for (size_t i = 0; i < g->n; i++) {
        const Wf__PagerFigures *f = g->rows[i];
        most = f->n_weekly_pages == 0 && f->pages > most ? f->pages : most;
        for (size_t k = 0; k < f->n_weekly_pages; k++)
            most = f->weekly_pages[k] > most ? f->weekly_pages[k] : most;
    }
    if (g->n > 0)
        wf_buf_printf(out, "\n%-*s%s\n", NAME, g->header, header);
    for (size_t i = 0; i < g->n && i < max; i++) {
        if (row == put_answers && is_idle(g->rows[i]))
            continue;
        put_name(out, g->rows[i]);
        row(out, g->rows[i], most);
        wf_buf_putc(out, '\n');
    }
    if (g->n > max)
        wf_buf_printf(out, "and %zu more\n", g->n - max);
}

static const char *plural(uint32_t n)
{
    return n == 1 ? "" : "s";
}

// --- weeks --------------------------------------------------------------------------------------

static void put_burden(struct wf_buf *out, const Wf__PagerFigures *f, uint64_t most)
{
    static const char *const bars[] = {"·", "▁", "▂", "▃", "▄", "▅", "▆", "▇", "█"};
    wf_buf_printf(out, " %6u %6u %6u %5u", f->pages, f->after_hours, f->sleeping_hours,
                  f->low_urgency);
    if (f->n_weekly_pages == 0) {
        for (uint64_t i = 0; i * most < (uint64_t)f->pages * BAR; i++)
            wf_buf_puts(out, i ? "█" : "  █");
        return;
    }
    wf_buf_printf(out, " %6u%s  ", f->quiet_weeks, f->n_weekly_pages > BAR ? "\n" : "");
    for (size_t i = 0; i < f->n_weekly_pages; i++)
        wf_buf_puts(out, bars[((uint64_t)f->weekly_pages[i] * 8 + most - 1) / most]);
}

static void put_time(struct wf_buf *out, const Google__Protobuf__Duration *d)
{
    int64_t s = wf_duration_ms(d) / 1000, unit = s < 120 ? 1 : s < 7200 ? 60 : 3600;
    if (d)
        wf_buf_printf(out, " %6" PRId64 "%c", (s + unit / 2) / unit,
                      unit == 1    ? 's'
                      : unit == 60 ? 'm'
                                   : 'h');
    else
        wf_buf_printf(out, " %7s", "-");
}

static void put_answers(struct wf_buf *out, const Wf__PagerFigures *f, uint64_t most)
{
    (void)most;
    if (*f->time_zone)
        wf_buf_printf(out, " %6s", "-"); // a person has no alerts
    else
        wf_buf_printf(out, " %6u", f->alerts);
    put_time(out, f->time_to_acknowledge);
    put_time(out, f->time_to_resolve);
    if (f->resolved_by_people > 0)
        wf_buf_printf(out, " %8.0f%%", 100.0 * f->no_action / f->resolved_by_people);
    else
        wf_buf_printf(out, " %9s", "-");
    wf_buf_printf(out, " %9u %7u %5u", f->escalated, f->repeats, f->late);
}

static void put_noisiest(struct wf_buf *out, const Wf__GetPagerReportResponse *r)
{
    if (r->n_noisiest > 0)
        wf_buf_puts(out, "\nNoisiest alerts\n\n PAGES ALERTS NO ACTION  LATEST\n");
    for (size_t i = 0; i < r->n_noisiest; i++) {
        const Wf__NoisyAlert *n = r->noisiest[i];
        wf_buf_printf(out, "%6u %6u %9u  %s %s: %s\n", n->pages, n->alerts, n->no_action,
                      n->alert_id, n->service, n->summary);
    }
    if (r->noisiest_incomplete)
        wf_buf_puts(out, "There were too many distinct alerts to rank all. Choose fewer weeks.\n");
}

static void put_weeks(struct wf_buf *out, const Wf__GetPagerReportResponse *r, size_t rows)
{
    const struct group groups[] = GROUPS(r);
    if (r->n_weeks == 0)
        return;
    const Wf__PagerFigures *last = r->weeks[r->n_weeks - 1];
    wf_buf_printf(out, "Week of %s: %u page%s, %u after hours, %u in sleeping hours\n", last->name,
                  last->pages, plural(last->pages), last->after_hours, last->sleeping_hours);
    wf_buf_printf(out, "\nPages since %s (%s)\n", r->weeks[0]->name, r->time_zone);
    for (const struct group *g = groups; g->header; g++)
        put_group(out, g,
                  g == groups ? "  PAGES  AFTER ASLEEP   LOW"
                              : "  PAGES  AFTER ASLEEP   LOW  QUIET  BY WEEK",
                  put_burden, rows);
    wf_buf_puts(
        out, "\nAFTER: outside Monday to Friday, 9 to 18, in the person's zone. ASLEEP: 22 to 7.\n"
             "LOW: of low urgency, not among the pages. QUIET: whole weeks without a page.\n"
             "\nResponses\n");
    for (const struct group *g = groups; g->header; g++)
        put_group(out, g, " ALERTS    MTTA    MTTR NO ACTION ESCALATED REPEATS  LATE", put_answers,
                  rows);
    wf_buf_puts(out,
                "\nMTTA, MTTR: mean time to acknowledge and to resolve.\n"
                "NO ACTION: share of manually resolved alerts that needed no action.\n"
                "ESCALATED: pages past the first step. REPEATS: messages that may be a repeat.\n");
    put_noisiest(out, r);
}

// --- shadow mode --------------------------------------------------------------------------------

static void put_would(struct wf_buf *out, const Wf__PagerFigures *f, uint64_t most)
{
    (void)most;
    wf_buf_printf(out, " %10u %12u %12u %7u", f->pages - f->escalated, f->escalated, f->after_hours,
                  f->sleeping_hours);
}

// Appends words to the line that begins at *line, and goes on in indented lines.
static void put_words(struct wf_buf *out, size_t *line, const char *s)
{
    for (size_t n; (n = strcspn(s += strspn(s, " "), " ")) > 0; s += n) {
        if (out->len - *line + 1 + n > WIDTH) {
            *line = out->len + 1;
            wf_buf_printf(out, "\n%*s", INDENT, "");
        }
        wf_buf_printf(out, " %.*s", (int)n, s);
    }
}

static void put_step(struct wf_buf *out, const Wf__ShadowStep *s)
{
    size_t line = out->len;
    wf_buf_printf(out, "  %s  step %u%s:%s", s->local_time, s->step,
                  s->low_urgency ? ", low urgency" : "", *s->fault ? " FAULT" : "");
    put_words(out, &line, *s->fault_description ? s->fault_description : s->fault);
    for (size_t i = 0; i < s->n_users; i++) {
        put_words(out, &line, s->users[i]);
        wf_buf_puts(out, i + 1 < s->n_users ? "," : "");
    }
    wf_buf_putc(out, '\n');
}

// Writes all steps of the alert of step i, if that is its first.
static void put_alert(struct wf_buf *out, const Wf__GetShadowReportResponse *r, size_t i)
{
    const Wf__ShadowStep *s = r->steps[i];
    size_t line = out->len + 1;
    for (size_t k = 0; k < i; k++)
        if (strcmp(r->steps[k]->alert_id, s->alert_id) == 0)
            return;
    wf_buf_printf(out, "\n%s %s:", s->alert_id, s->service);
    put_words(out, &line, s->summary);
    wf_buf_putc(out, '\n');
    for (; i < r->n_steps; i++)
        if (strcmp(r->steps[i]->alert_id, s->alert_id) == 0)
            put_step(out, r->steps[i]);
}

static void put_shadow(struct wf_buf *out, const Wf__GetShadowReportResponse *r, size_t rows)
{
    static const char header[] = " FIRST STEP  LATER STEPS  AFTER HOURS  ASLEEP";
    if (!r->total || r->n_services == 0) {
        wf_buf_puts(out, "No service is in shadow mode: watchfire service shadow SERVICE\n");
        return;
    }
    wf_buf_printf(out, "Shadow mode: %u alert%s would have made %u page%s; %u fault%s\n",
                  r->total->alerts, plural(r->total->alerts), r->total->pages,
                  plural(r->total->pages), r->faults, plural(r->faults));
    if (r->suppressed > 0)
        wf_buf_printf(out, "Silenced on purpose: %u alert%s\n", r->suppressed,
                      plural(r->suppressed));
    wf_buf_printf(out,
                  "\nNobody was paged. Later steps are what follows if nobody acknowledges.\n"
                  "It covers %" PRId64 " hours. Times are those of %s.\n",
                  (wf_timestamp_ms(r->ends_at) - wf_timestamp_ms(r->starts_at)) / 3600000,
                  r->time_zone);
    put_group(out, &(struct group){"SERVICE", "", r->services, r->n_services}, header, put_would,
              rows);
    put_group(out, &(struct group){"PERSON", "", r->people, r->n_people}, header, put_would, rows);
    for (size_t i = 0; i < r->n_steps; i++)
        put_alert(out, r, i);
    if (*r->next_page_token)
        wf_buf_printf(out, "\nThere are more steps: add --page %s\n", r->next_page_token);
}

void wf_report_text(struct wf_buf *out, const ProtobufCMessage *report, size_t rows)
{
    if (report->descriptor == &wf__get_pager_report_response__descriptor)
        put_weeks(out, (const void *)report, rows);
    else
        put_shadow(out, (const void *)report, rows);
}

// --- CSV ----------------------------------------------------------------------------------------

// Texts are names, dates and zones, which need no quotes. An apostrophe keeps a spreadsheet from
// evaluating a name such as "-1-2".
static void put_csv_text(struct wf_buf *out, const char *text)
{
    wf_buf_printf(out, "%s%s", strspn(text, "=+-@") > 0 ? "'" : "", text);
}

static void put_value(struct wf_buf *out, const Wf__PagerFigures *f,
                      const ProtobufCFieldDescriptor *field)
{
    const void *at = (const char *)f + field->offset;
    if (field->type == PROTOBUF_C_TYPE_STRING)
        put_csv_text(out, *(const char *const *)at);
    else if (field->type != PROTOBUF_C_TYPE_MESSAGE)
        wf_buf_printf(out, "%u", *(const uint32_t *)at);
    else if (*(const void *const *)at)
        wf_buf_printf(out, "%" PRId64, wf_duration_ms(*(const void *const *)at) / 1000);
}

// f NULL: the header. Each week's pages have a column, at the end.
static void put_record(struct wf_buf *out, const Wf__GetPagerReportResponse *r, const char *by,
                       const Wf__PagerFigures *f)
{
    wf_buf_puts(out, by);
    for (unsigned i = 0; i < wf__pager_figures__descriptor.n_fields; i++) {
        const ProtobufCFieldDescriptor *field = &wf__pager_figures__descriptor.fields[i];
        if (field->label == PROTOBUF_C_LABEL_REPEATED)
            continue;
        wf_buf_printf(out, ",%s", f ? "" : field->name);
        if (f)
            put_value(out, f, field);
    }
    for (size_t i = 0; i < r->n_weeks; i++) {
        wf_buf_printf(out, ",%s", f ? "" : r->weeks[i]->name);
        if (f && i < f->n_weekly_pages)
            wf_buf_printf(out, "%u", f->weekly_pages[i]);
    }
    wf_buf_putc(out, '\n');
}

void wf_report_csv(struct wf_buf *out, const Wf__GetPagerReportResponse *report)
{
    const struct group groups[] = GROUPS(report);
    put_record(out, report, "by", NULL);
    for (const struct group *g = groups; g->header; g++)
        for (size_t i = 0; i < g->n; i++)
            put_record(out, report, g->word, g->rows[i]);
}

// True if a spreadsheet would evaluate the cell, or read it as a number or date and lose its spelling.
static bool needs_apostrophe(const char *text)
{
    return strspn(text + strspn(text, " \"\t\r\n"), "=+-@") > 0 ||
           (*text && !text[strspn(text, "0123456789.,:/-eE")] && strpbrk(text, "0123456789"));
}

// Where the separator is a semicolon, a spreadsheet begins a cell after each.
void wf_csv_cell(struct wf_buf *out, const char *text)
{
    bool quoted = strpbrk(text, ",;\"\t\r\n") != NULL;
    wf_buf_puts(out, quoted ? "\"" : "");
    for (const char *p = text; *p; p++) {
        if ((p == text || strchr(";\t\r\n", p[-1])) && needs_apostrophe(p))
            wf_buf_putc(out, '\'');
        wf_buf_printf(out, "%c%s", *p, *p == '"' ? "\"" : "");
    }
    wf_buf_puts(out, quoted ? "\"," : ",");
}

void wf_put_hours(struct wf_buf *out, const Google__Protobuf__Duration *d)
{
    int64_t hundredths = (wf_duration_ms(d) + 18000) / 36000;
    wf_buf_printf(out, "%" PRId64 ".%02" PRId64, hundredths / 100, hundredths % 100);
}

void wf_hours_csv(struct wf_buf *out, const Wf__GetOnCallHoursResponse *report)
{
    wf_buf_puts(out, "user,name,time_zone,start_date,end_date,weekday_hours,night_hours,"
                     "weekend_hours,holiday_hours,total_hours,interruptions,wake_ups\n");
    for (size_t i = 0; i < report->n_people; i++) {
        const Wf__PersonHours *p = report->people[i];
        const Google__Protobuf__Duration *hours[] = {p->weekday, p->night, p->weekend, p->holiday,
                                                     p->total};
        wf_csv_cell(out, p->user);
        wf_csv_cell(out, p->display_name);
        for (size_t k = 0; k < p->n_time_zones; k++)
            wf_buf_printf(out, "%s%s", k > 0 ? " " : "", p->time_zones[k]);
        wf_buf_printf(out, ",%s,%s,", report->start_date, report->end_date);
        for (size_t k = 0; k < sizeof hours / sizeof *hours; k++) {
            wf_put_hours(out, hours[k]);
            wf_buf_putc(out, ',');
        }
        wf_buf_printf(out, "%u,%u\n", p->interruptions, p->wake_ups);
    }
}
