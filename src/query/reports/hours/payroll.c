// SPDX-License-Identifier: Apache-2.0
#include "query/reports/hours/payroll.h"

#include <stdlib.h>
#include <string.h>

#include "base/text/value.h"
#include "base/text/weekly.h"
#include "proto/report_text.h"
#include "proto/time.h"
#include "state/core/resources/display_names.h"
#include "state/core/events/event_store.h"
#include "state/core/queries/reader.h"
#include "state/oncall/schedule_names.h"
#include "query/reports/hours/interruptions.h"

enum { DAYS_MAX = 7 * WF_REPORT_WEEKS_MAX, SCHEDULES_MAX = 100, MINUTE_MS = 60000 };

// --- the request --------------------------------------------------------------------------------

static int read_period(struct wf_duty *d, struct wf_tally *t, const Wf__GetOnCallHoursRequest *q,
                       struct wf_err *err)
{
    struct wf_zone zone;

    if (!*q->start_date && *q->end_date)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_REQUIRED,
                              "start_date is required with end_date");
    const char *chosen = q->rules ? q->rules->time_zone : "";
    struct wf_err unknown; // reported with the rules
    if (!*chosen ||
        t->ask->zone(chosen, d->now - WF_DAY_MS, d->now + WF_DAY_MS, &zone, &unknown) != WF_OK)
        wf_tally_zone(t, t->ask->user, d->now, &zone);
    int64_t today = wf_zone_shows(&zone, d->now) / WF_DAY_MS;
    int64_t last_month = today - wf_date_day_of_month(today);
    d->first_day = last_month + 1 - wf_date_day_of_month(last_month);
    if (wf_read_date("start_date", q->start_date, &d->first_day, err) != WF_OK)
        return WF_INVALID_ARGUMENT;
    d->last_day = wf_date_month_end(d->first_day);
    if (wf_read_date("end_date", q->end_date, &d->last_day, err) != WF_OK)
        return WF_INVALID_ARGUMENT;
    if (d->last_day < d->first_day)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_OUT_OF_RANGE,
                              "end_date is before the first day");
    if (d->last_day - d->first_day >= DAYS_MAX)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_OUT_OF_RANGE,
                              "end_date: a period has at most %d days", DAYS_MAX);
    return WF_OK;
}

static bool read_time(const char *text, const char *otherwise, int64_t *ms)
{
    if (!wf_parse_time_of_day(*text ? text : otherwise, ms))
        return false;
    *ms %= WF_DAY_MS;
    return *ms % MINUTE_MS == 0;
}

static int read_rules(struct wf_duty *d, const Wf__HoursRules *rules, struct wf_err *err)
{
    struct wf_zone zone;

    if (!read_time(rules->night_starts, "22:00", &d->night_starts) ||
        !read_time(rules->night_ends, "07:00", &d->night_ends) || d->night_starts == d->night_ends)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_BAD_RULE,
                              "rules: the night needs two different times of day, such as 22:00 "
                              "and 07:00");
    for (size_t i = 0; i < rules->n_weekend; i++) {
        if (rules->weekend[i] < WF__WEEKDAY__MONDAY || rules->weekend[i] > WF__WEEKDAY__SUNDAY)
            return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_BAD_RULE,
                                  "rules.weekend: use the days MONDAY to SUNDAY");
        d->weekend |= 1U << rules->weekend[i];
    }
    if (rules->n_weekend == 0)
        d->weekend = 1U << WF__WEEKDAY__SATURDAY | 1U << WF__WEEKDAY__SUNDAY;
    d->time_zone = rules->time_zone;
    return *d->time_zone ? d->ask->zone(d->time_zone, d->now, d->now, &zone, err) : WF_OK;
}

// A saved link may have a former name of a schedule.
static const char **current_names(struct wf_state_reader *r, const char **names, size_t n)
{
    const char **current = wf_reader_rows(r, n + 1);

    for (size_t i = 0; i < n; i++)
        current[i] = wf_schedule_current_name(r->db, &r->arena, names[i]);
    return current;
}

static int read_request(struct wf_duty *d, struct wf_tally *t, const Wf__GetOnCallHoursRequest *q,
                        struct wf_err *err)
{
    static const Wf__HoursRules defaults = WF__HOURS_RULES__INIT;
    int rc = read_period(d, t, q, err);

    if (rc == WF_OK)
        rc = read_rules(d, q->rules ? q->rules : &defaults, err);
    if (rc == WF_OK)
        rc = wf_team_filter_begin(&d->teams, d->r, &q->base, err);
    if (rc == WF_OK && q->n_schedules > SCHEDULES_MAX)
        rc = wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_TOO_MANY,
                            "schedules has %zu names: filter by at most %d", q->n_schedules,
                            SCHEDULES_MAX);
    d->user = q->user;
    d->only = rc == WF_OK ? current_names(d->r, q->schedules, q->n_schedules) : q->schedules;
    d->n_only = q->n_schedules;
    return rc;
}

// A misspelt name must not look like a month without shifts.
static int check_user(struct wf_duty *d, struct wf_err *err)
{
    char name[WF_DISPLAY_NAME_SIZE];

    if (!*d->user || g_hash_table_size(d->people) > 0 ||
        wf_display_name_find(d->r->db, "user", d->user, name))
        return WF_OK;
    return wf_fail_reason(err, WF_NOT_FOUND, WF_WHY_UNKNOWN_USER, "there is no user \"%s\"",
                          wf_arena_cut(&d->r->arena, d->user, WF_USER_NAME_MAX));
}

// --- the response -------------------------------------------------------------------------------

static Google__Protobuf__Duration *duration(struct wf_arena *a, int64_t ms)
{
    Google__Protobuf__Duration *d = wf_arena_alloc(a, sizeof *d);

    wf_duration_init(d, ms);
    return d;
}

static Wf__PersonHours *figures_of(struct wf_arena *a, const struct wf_duty_person *p)
{
    Wf__PersonHours *m = wf_arena_alloc(a, sizeof *m);

    *m = p->m;
    m->weekday = duration(a, p->ms[WF_DUTY_WEEKDAY]);
    m->night = duration(a, p->ms[WF_DUTY_NIGHT]);
    m->weekend = duration(a, p->ms[WF_DUTY_WEEKEND]);
    m->holiday = duration(a, p->ms[WF_DUTY_HOLIDAY]);
    m->total = duration(a, p->ms[WF_DUTY_WEEKDAY] + p->ms[WF_DUTY_NIGHT] + p->ms[WF_DUTY_WEEKEND] +
                               p->ms[WF_DUTY_HOLIDAY]);
    return m;
}

static int by_hours(const void *a, const void *b)
{
    const Wf__PersonHours *x = *(Wf__PersonHours *const *)a, *y = *(Wf__PersonHours *const *)b;
    int64_t more = wf_duration_ms(y->total) - wf_duration_ms(x->total);

    return more != 0 ? (more > 0) - (more < 0) : strcmp(x->user, y->user);
}

static void list_people(struct wf_duty *d, Wf__GetOnCallHoursResponse *r)
{
    struct wf_arena *a = &d->r->arena;
    struct wf_duty_person total = {.m = WF__PERSON_HOURS__INIT};
    GHashTableIter it;
    void *value;

    r->people = wf_reader_rows(d->r, g_hash_table_size(d->people) + 1);
    for (g_hash_table_iter_init(&it, d->people); g_hash_table_iter_next(&it, NULL, &value);) {
        struct wf_duty_person *p = value;
        if (p->m.n_time_zones == 0) // nothing was counted
            continue;
        p->m.display_name = wf_display_name_of(d->r->db, a, "user", p->m.user);
        r->people[r->n_people++] = figures_of(a, p);
        for (int k = 0; k < WF_DUTY_KINDS; k++)
            total.ms[k] += p->ms[k];
        total.m.interruptions += p->m.interruptions;
        total.m.wake_ups += p->m.wake_ups;
    }
    qsort(r->people, r->n_people, sizeof *r->people, by_hours);
    r->total = figures_of(a, &total);
}

static int by_text(const void *a, const void *b)
{
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

// Free the result with g_free().
static const char **sorted_keys(GHashTable *table, unsigned *n)
{
    const char **keys = (const char **)g_hash_table_get_keys_as_array(table, n);

    qsort(keys, *n, sizeof *keys, by_text);
    return keys;
}

static void list_sources(struct wf_duty *d, Wf__GetOnCallHoursResponse *r)
{
    unsigned n_schedules, n_teams;
    g_autofree const char **schedules = sorted_keys(d->schedules, &n_schedules);
    g_autofree const char **teams = sorted_keys(d->holidays, &n_teams);

    r->schedules = wf_reader_rows(d->r, n_schedules + 1);
    for (; r->n_schedules < n_schedules; r->n_schedules++)
        r->schedules[r->n_schedules] = g_hash_table_lookup(d->schedules, schedules[r->n_schedules]);
    if (n_teams > 0)
        r->n_holidays = wf_holidays_list(d->r->db, &d->r->arena, teams, n_teams, d->first_day,
                                         d->last_day, &r->holidays);
}

static Wf__HoursRules *rules_of(const struct wf_duty *d)
{
    struct wf_arena *a = &d->r->arena;
    Wf__HoursRules *rules = WF_NEW(a, Wf__HoursRules, wf__hours_rules__init);
    char time[WF_HHMM_SIZE];

    wf_format_hhmm(d->night_starts, time);
    rules->night_starts = wf_arena_text(a, time);
    wf_format_hhmm(d->night_ends, time);
    rules->night_ends = wf_arena_text(a, time);
    rules->time_zone = wf_arena_text(a, d->time_zone);
    rules->weekend = wf_arena_calloc(a, WF_WEEK_DAYS, sizeof *rules->weekend);
    for (int day = WF__WEEKDAY__MONDAY; day <= WF__WEEKDAY__SUNDAY; day++)
        if (d->weekend >> day & 1)
            rules->weekend[rules->n_weekend++] = (Wf__Weekday)day;
    return rules;
}

static int respond(struct wf_duty *d, bool csv, ProtobufCMessage **out, struct wf_err *err)
{
    struct wf_arena *a = &d->r->arena;
    Wf__GetOnCallHoursResponse *r =
        WF_NEW(a, Wf__GetOnCallHoursResponse, wf__get_on_call_hours_response__init);
    wf_unix_ms upgraded = wf_interruptions_kept_since(d->r->db, d->now);
    char date[WF_RFC3339_SIZE];

    *out = &r->base;
    r->start_date = wf_arena_text(a, wf_date_format(d->first_day, date));
    r->end_date = wf_arena_text(a, wf_date_format(d->last_day, date));
    r->rules = rules_of(d);
    list_people(d, r);
    list_sources(d, r);
    if (!wf_duty_is_over(d))
        r->counted_until = wf_arena_time(a, d->now);
    // A cluster may migrate right after it is created.
    if (upgraded > wf_duty_from(d) && upgraded - wf_event_time(d->r->db, 1) > MINUTE_MS)
        r->upgraded_at = wf_arena_time(a, upgraded);
    if (!csv)
        return WF_OK;
    WF_SCOPED_BUF(text, WF_RESPONSE_MAX);
    wf_hours_csv(&text, r);
    if (!wf_buf_cstr(&text))
        return wf_fail_reason(err, WF_RESOURCE_EXHAUSTED, WF_WHY_TOO_MANY,
                              "the report has too many people for one response: choose a team");
    r->csv = wf_arena_text(a, wf_buf_cstr(&text));
    r->n_people = 0;
    return WF_OK;
}

bool wf_payroll_answers(const ProtobufCMessage *request)
{
    return request->descriptor == &wf__get_on_call_hours_request__descriptor ||
           request->descriptor == &wf__list_interruptions_request__descriptor;
}

static Wf__GetOnCallHoursRequest selection_of(const Wf__ListInterruptionsRequest *list)
{
    Wf__GetOnCallHoursRequest q = WF__GET_ON_CALL_HOURS_REQUEST__INIT;

    q.start_date = list->start_date;
    q.end_date = list->end_date;
    q.teams = list->teams;
    q.n_teams = list->n_teams;
    q.schedules = list->schedules;
    q.n_schedules = list->n_schedules;
    q.user = list->user;
    q.rules = list->rules;
    return q;
}

int wf_payroll_report(struct wf_tally *t, const ProtobufCMessage *request, wf_unix_ms now,
                      ProtobufCMessage **out, struct wf_err *err)
{
    const Wf__ListInterruptionsRequest *list =
        request->descriptor == &wf__list_interruptions_request__descriptor ? (const void *)request
                                                                           : NULL;
    const Wf__GetOnCallHoursRequest q =
        list ? selection_of(list) : *(const Wf__GetOnCallHoursRequest *)request;
    struct wf_duty d;

    if (list && !*list->user)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_REQUIRED, "user is required");
    wf_duty_init(&d, t->r, t->ask);
    d.now = now;
    int rc = read_request(&d, t, &q, err);
    if (rc == WF_OK)
        rc = wf_duty_count(&d, err);
    if (rc == WF_OK)
        rc = list ? wf_interruptions_list(&d, t, list, out, err)
                  : wf_interruptions_count(&d, t, err);
    if (rc == WF_OK)
        rc = check_user(&d, err);
    if (rc == WF_OK && !list)
        rc = respond(&d, q.csv, out, err);
    wf_duty_clear(&d);
    return rc;
}
