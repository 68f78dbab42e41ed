// SPDX-License-Identifier: Apache-2.0
// Expands the all-day events of an iCalendar file, with libical.
//
// Dates are taken as they are written. No time zone is ever resolved, because libical would expand the
// file's own rules for it without a limit.
#include <libical/ical.h>
#include <limits.h>
#include <string.h>

#include "base/limits/schedules.h"
#include "documents/holidays/found.h"
#include "domain/pager/time/dates.h"

enum { YEARS_AHEAD = 10, OCCURRENCES_MAX = 20000, INTERVAL_MAX = 100 };
enum { HOUR_S = 3600, DAY_S = 24 * HOUR_S, FIRST_YEAR = 1600, LAST_YEAR = 2500 };

// Why an event is left out.
enum omission { CANCELLED, WORKDAY, OBSERVANCE, TIMED, TOO_LONG, UNREADABLE, RULE, OMISSIONS };

struct expansion {
    struct wf_found *f;
    int first_year, last_year; // that are read
    GHashTable *replaced;      // "UID day" of the occurrences that have an event of their own
    unsigned occurrences;
    bool marks_days_off; // as Apple does for China, so that unmarked events are none
    int first_single_year, last_single_year; // of the events that do not recur
    struct {
        unsigned n;
        const char *example;
    } omitted[OMISSIONS];
};

struct event {
    const char *name, *uid;
    int64_t days;
    GHashTable *excluded; // days
};

// libical would drop an unfinished component without an error.
static bool is_cut_off(const char *text)
{
    int depth = 0;

    for (const char *line = text; *line; line += strcspn(line, "\n")) {
        line += strspn(line, " \t\n");
        depth += g_ascii_strncasecmp(line, "BEGIN", strlen("BEGIN")) == 0;
        depth -= depth > 0 && g_ascii_strncasecmp(line, "END:", strlen("END:")) == 0;
    }
    return depth > 0;
}

// --- times --------------------------------------------------------------------------------------

static bool is_usable(struct icaltimetype t)
{
    return t.year >= FIRST_YEAR && t.year <= LAST_YEAR && t.month >= 1 && t.month <= 12 &&
           t.day >= 1 && t.day <= icaltime_days_in_month(t.month, t.year) &&
           (t.is_date || (t.hour >= 0 && t.hour <= 24 && t.minute >= 0 && t.minute < 60));
}

// Seconds since 1970 on the clock that the time is written in. Requires is_usable().
static int64_t seconds_of(struct icaltimetype t)
{
    enum { JULIAN_1970 = 719163 };
    GDate date;

    g_date_clear(&date, 1);
    g_date_set_dmy(&date, (GDateDay)t.day, (GDateMonth)t.month, (GDateYear)t.year);
    return ((int64_t)g_date_get_julian(&date) - JULIAN_1970) * DAY_S +
           (t.is_date ? 0 : t.hour * HOUR_S + t.minute * 60);
}

// Returns the midnight nearest to a time, as a day. Days before 1970 are negative.
static int64_t nearest_day(int64_t seconds)
{
    int64_t noon = seconds + DAY_S / 2;

    return noon / DAY_S - (noon % DAY_S < 0);
}

// The day of an occurrence or an exception, which may be written as a date.
static int64_t day_of(struct icaltimetype t)
{
    return is_usable(t) ? nearest_day(seconds_of(t)) : INT32_MIN;
}

static struct icaltimetype time_in(icalcomponent *c, icalproperty_kind kind)
{
    icalproperty *p = icalcomponent_get_first_property(c, kind);
    icalvalue *v = p ? icalproperty_get_value(p) : NULL;

    return v && (icalvalue_isa(v) == ICAL_DATE_VALUE || icalvalue_isa(v) == ICAL_DATETIME_VALUE)
               ? icalvalue_get_datetimedate(v)
               : icaltime_null_time();
}

// Returns the event's length in days; 0 if it is not made of whole days. Outlook writes whole days as
// midnight in UTC, others as 00:00 to 23:59.
static int64_t days_of(icalcomponent *c, struct icaltimetype start)
{
    struct icaltimetype end = time_in(c, ICAL_DTEND_PROPERTY);
    icalproperty *duration = icalcomponent_get_first_property(c, ICAL_DURATION_PROPERTY);
    bool at_midnight = seconds_of(start) % DAY_S == 0;
    int64_t seconds = 0;

    if (is_usable(end)) {
        seconds = seconds_of(end) - seconds_of(start);
    } else if (duration) {
        struct icaldurationtype d = icalproperty_get_duration(duration);
        seconds = ((int64_t)d.weeks * 7 + d.days) * DAY_S + (int64_t)d.hours * HOUR_S +
                  (int64_t)d.minutes * 60 + d.seconds;
    }
    int64_t days = nearest_day(seconds);
    if (start.is_date || (at_midnight && seconds == 0))
        return MAX(days, 1);
    return (at_midnight || icaltime_is_utc(start)) && ABS(seconds - days * DAY_S) <= HOUR_S
               ? MAX(days, 0)
               : 0;
}

// --- events -------------------------------------------------------------------------------------

static int omit(struct expansion *x, enum omission why, const char *name)
{
    if (x->omitted[why].n++ == 0)
        x->omitted[why].example = name;
    return WF_OK;
}

// Public calendars also list days on which people work. Google's say how to hide them, in any language.
static bool is_observance(icalcomponent *c)
{
    const char *text = icalcomponent_get_description(c);

    if (!text)
        return false;
    const char *word = strcasestr(text, "observance");
    size_t label = strcspn(text, "\n-.");
    return (word && (size_t)(word - text) < label &&
            label <= strlen("United Nations observance ")) ||
           (strstr(text, "Google") && strchr(text, '>') && !strchr(text, '<'));
}

static bool has_apple_mark(icalcomponent *c, const char *mark)
{
    for (icalproperty *p = icalcomponent_get_first_property(c, ICAL_X_PROPERTY); p;
         p = icalcomponent_get_next_property(c, ICAL_X_PROPERTY))
        if (g_strcmp0(icalproperty_get_x_name(p), "X-APPLE-SPECIAL-DAY") == 0)
            return g_strcmp0(icalproperty_get_x(p), mark) == 0;
    return false;
}

// Of a description, only a short label at its start counts. The rest may speak of other days.
static bool is_workday(icalcomponent *c, const char *name)
{
    enum { LABEL_MAX = 48 };
    const char *text = icalcomponent_get_description(c);
    g_autofree char *label = text ? g_strndup(text, strcspn(text, "\n.")) : g_strdup("");
    char *dash = strstr(label, " - ");

    if (dash)
        *dash = '\0';
    for (icalproperty *p = icalcomponent_get_first_property(c, ICAL_CATEGORIES_PROPERTY); p;
         p = icalcomponent_get_next_property(c, ICAL_CATEGORIES_PROPERTY))
        if (wf_found_says_work(icalproperty_get_categories(p)))
            return true;
    return has_apple_mark(c, "ALTERNATE-WORKDAY") || wf_found_says_work(name) ||
           (strlen(label) <= LABEL_MAX && wf_found_says_work(label));
}

static char *occurrence_key(const char *uid, int64_t day)
{
    return g_strdup_printf("%.200s %" G_GINT64_FORMAT, uid ? uid : "", day);
}

// `own` is true for an event that replaces an occurrence of another.
static int add_occurrence(struct expansion *x, const struct event *e, int64_t day, bool own)
{
    char first[WF_RFC3339_SIZE], last[WF_RFC3339_SIZE];

    if (day < 0 || wf_date_year(day + e->days - 1) < x->first_year ||
        wf_date_year(day) > x->last_year)
        return WF_OK;
    g_autofree char *key = occurrence_key(e->uid, day);
    if (!own && (g_hash_table_contains(x->replaced, key) ||
                 g_hash_table_contains(e->excluded, GINT_TO_POINTER((int)day))))
        return WF_OK;
    if (++x->occurrences > OCCURRENCES_MAX)
        return WF_FOUND_FAIL(
            x->f, "the calendar has more than %d holidays: export only those of one region",
            OCCURRENCES_MAX);
    wf_found_add(x->f, wf_date_format(day, first), wf_date_format(day + e->days - 1, last),
                 e->name);
    return WF_OK;
}

// libical 3.0 searches for a rule's next date without a limit. If one of these rules has a date at all, it
// repeats within the 400 years of the Gregorian cycle.
static bool is_bounded(const struct icalrecurrencetype *r)
{
    bool by_month = r->by_month[0] != ICAL_RECURRENCE_ARRAY_MAX;

    return r->freq >= ICAL_DAILY_RECURRENCE && r->freq <= ICAL_YEARLY_RECURRENCE && !r->rscale &&
           r->interval >= 1 && r->interval <= INTERVAL_MAX &&
           r->by_week_no[0] == ICAL_RECURRENCE_ARRAY_MAX &&
           !(r->freq == ICAL_MONTHLY_RECURRENCE && by_month && r->interval > 1);
}

static bool skips_month(const struct icalrecurrencetype *r, int month)
{
    size_t n = 0;

    for (; n < ICAL_BY_MONTH_SIZE && r->by_month[n] != ICAL_RECURRENCE_ARRAY_MAX; n++)
        if (r->by_month[n] == month)
            return false;
    return n > 0 && r->freq == ICAL_MONTHLY_RECURRENCE;
}

// For a monthly or yearly rule without any date, libical searches until the year 20000. That can take
// minutes, and cannot be interrupted. So this asks about one period at a time: with the longest interval,
// libical returns an iterator only if the first period has a date.
static bool has_date(struct expansion *x, struct icalrecurrencetype rule, struct icaltimetype start)
{
    int months = rule.interval * (rule.freq == ICAL_YEARLY_RECURRENCE ? 12 : 1);

    if (rule.freq < ICAL_MONTHLY_RECURRENCE)
        return true;
    if (rule.by_day[0] == ICAL_RECURRENCE_ARRAY_MAX &&
        rule.by_month_day[0] == ICAL_RECURRENCE_ARRAY_MAX &&
        rule.by_year_day[0] == ICAL_RECURRENCE_ARRAY_MAX) {
        rule.by_month_day[0] = (short)start.day;
        rule.by_month_day[1] = ICAL_RECURRENCE_ARRAY_MAX;
    }
    rule.interval = SHRT_MAX;
    start.day = 1;
    do {
        icalrecur_iterator *it =
            skips_month(&rule, start.month) ? NULL : icalrecur_iterator_new(rule, start);
        if (it) {
            icalrecur_iterator_free(it);
            return true;
        }
        start.year += (start.month - 1 + months) / 12;
        start.month = (start.month - 1 + months) % 12 + 1;
    } while (start.year <= x->last_year && !x->f->limit.over(x->f->limit.ctx));
    return false;
}

static int add_rule(struct expansion *x, const struct event *e, struct icalrecurrencetype rule,
                    struct icaltimetype start)
{
    struct icaltimetype until = rule.until;
    int rc = WF_OK;

    if (!is_bounded(&rule))
        return omit(x, RULE, e->name);
    // Without zones, and once a day. UNTIL is in UTC, so it may end on the day before or after.
    start.zone = NULL;
    rule.by_hour[0] = rule.by_minute[0] = rule.by_second[0] = ICAL_RECURRENCE_ARRAY_MAX;
    int64_t last_day = is_usable(until) ? nearest_day(seconds_of(until)) : INT64_MAX;
    if (is_usable(until) && !until.is_date && until.hour == 23 && until.minute == 59)
        last_day--;
    rule.until = icaltime_from_day_of_year(365, x->last_year + 1);
    icalrecur_iterator *it = has_date(x, rule, start) ? icalrecur_iterator_new(rule, start) : NULL;
    if (!it)
        return omit(x, RULE, e->name);
    for (struct icaltimetype t; rc == WF_OK && !x->f->limit.over(x->f->limit.ctx) &&
                                is_usable(t = icalrecur_iterator_next(it)) &&
                                day_of(t) <= last_day;)
        rc = add_occurrence(x, e, day_of(t), false);
    icalrecur_iterator_free(it);
    return rc;
}

static int add_recurrences(struct expansion *x, icalcomponent *c, const struct event *e,
                           struct icaltimetype start)
{
    int rc = WF_OK;

    for (icalproperty *p = icalcomponent_get_first_property(c, ICAL_ANY_PROPERTY); p && rc == WF_OK;
         p = icalcomponent_get_next_property(c, ICAL_ANY_PROPERTY)) {
        if (icalproperty_isa(p) == ICAL_RRULE_PROPERTY) {
            rc = add_rule(x, e, icalproperty_get_rrule(p), start);
        } else if (icalproperty_isa(p) == ICAL_RDATE_PROPERTY) {
            struct icaldatetimeperiodtype d = icalproperty_get_rdate(p);
            rc = add_occurrence(x, e, day_of(is_usable(d.time) ? d.time : d.period.start), false);
        }
        if (rc == WF_OK && x->f->limit.over(x->f->limit.ctx))
            rc = WF_FOUND_FAIL(
                x->f, "the recurring events take too long to expand, such as \"%s\": remove them",
                e->name);
    }
    return rc;
}

// libical replaces a property that it cannot parse with an error.
static bool has_unreadable_date(icalcomponent *c)
{
    static const char *const dates[] = {"DTEND", "DURATION", "RRULE", "RDATE", "EXDATE"};

    for (icalproperty *p = icalcomponent_get_first_property(c, ICAL_XLICERROR_PROPERTY); p;
         p = icalcomponent_get_next_property(c, ICAL_XLICERROR_PROPERTY)) {
        const char *error = icalproperty_get_xlicerror(p);
        for (size_t i = 0; error && i < sizeof dates / sizeof *dates; i++)
            if (strstr(error, dates[i]) && !g_str_has_prefix(error, "No value"))
                return true;
    }
    return false;
}

static int add_event(struct expansion *x, icalcomponent *c)
{
    struct icaltimetype start = time_in(c, ICAL_DTSTART_PROPERTY);
    g_autoptr(GHashTable) excluded = g_hash_table_new(NULL, NULL);
    struct event e = {.name = wf_found_name(x->f, icalcomponent_get_summary(c)),
                      .uid = icalcomponent_get_uid(c),
                      .excluded = excluded};
    bool own = is_usable(time_in(c, ICAL_RECURRENCEID_PROPERTY));
    bool recurs = icalcomponent_count_properties(c, ICAL_RRULE_PROPERTY) > 0;

    if (icalcomponent_get_status(c) == ICAL_STATUS_CANCELLED)
        return omit(x, CANCELLED, e.name);
    if (!is_usable(start) || has_unreadable_date(c))
        return omit(x, UNREADABLE, e.name);
    bool day_off = has_apple_mark(c, "WORK-HOLIDAY");
    if (!day_off && is_workday(c, e.name))
        return omit(x, WORKDAY, e.name);
    if (!day_off && (x->marks_days_off || is_observance(c)))
        return omit(x, OBSERVANCE, e.name);
    e.days = days_of(c, start);
    if (e.days == 0 || e.days > WF_HOLIDAY_DAYS_MAX)
        return omit(x, e.days == 0 ? TIMED : TOO_LONG, e.name);
    if (!recurs && !own && icalcomponent_count_properties(c, ICAL_RDATE_PROPERTY) == 0) {
        x->first_single_year = MIN(x->first_single_year, start.year);
        x->last_single_year = MAX(x->last_single_year, start.year);
    }
    for (icalproperty *p = icalcomponent_get_first_property(c, ICAL_EXDATE_PROPERTY); p;
         p = icalcomponent_get_next_property(c, ICAL_EXDATE_PROPERTY))
        g_hash_table_add(excluded, GINT_TO_POINTER((int)day_of(icalproperty_get_exdate(p))));
    int rc = add_occurrence(x, &e, day_of(start), own);
    return rc == WF_OK && !own ? add_recurrences(x, c, &e, start) : rc;
}

// --- the file -----------------------------------------------------------------------------------

static void find_events(struct wf_found *f, icalcomponent *calendar, GPtrArray *events)
{
    for (icalproperty *p = icalcomponent_get_first_property(calendar, ICAL_X_PROPERTY);
         p && !*f->out->title; p = icalcomponent_get_next_property(calendar, ICAL_X_PROPERTY))
        if (g_strcmp0(icalproperty_get_x_name(p), "X-WR-CALNAME") == 0)
            f->out->title = wf_found_name(f, icalproperty_get_x(p));
    for (icalcomponent *c = icalcomponent_get_first_component(calendar, ICAL_VEVENT_COMPONENT); c;
         c = icalcomponent_get_next_component(calendar, ICAL_VEVENT_COMPONENT))
        g_ptr_array_add(events, c);
}

// Easter has no rule, so a file lists it year by year. Later years would look complete without it.
static void stop_with_single_events(struct expansion *x)
{
    GPtrArray *all = x->f->holidays;
    unsigned kept = 0;

    if (x->first_single_year >= x->last_single_year)
        return;
    for (unsigned i = 0; i < all->len; i++)
        if (g_ascii_strtoll(((Wf__Holiday *)all->pdata[i])->date, NULL, 10) <= x->last_single_year)
            all->pdata[kept++] = all->pdata[i];
    if (kept == all->len)
        return;
    g_ptr_array_set_size(all, (int)kept);
    wf_found_warn(x->f,
                  "The holidays that the file lists year by year end in %d, so its recurring "
                  "holidays were also read only until then.",
                  x->last_single_year);
}

static int sum_up(struct expansion *x)
{
    static const char *const reasons[OMISSIONS] = {
        [WORKDAY] = WF_FOUND_WORKDAYS,
        [OBSERVANCE] = "Observances are not days off: left out",
        [TIMED] = "Holidays must be whole days: left out",
        [TOO_LONG] = "A holiday has at most 92 days: left out",
        [UNREADABLE] = "Some dates cannot be read: left out",
        [RULE] = ("Some rules of repetition are not supported or give no date: left out the "
                  "repetitions of")};
    struct wf_found *f = x->f;

    stop_with_single_events(x);
    for (int i = CANCELLED + 1; i < OMISSIONS; i++)
        wf_found_left_out(f, reasons[i], x->omitted[i].example, x->omitted[i].n);
    if (f->holidays->len > 0)
        return WF_OK;
    if (x->last_single_year > 0 && x->last_single_year < x->first_year)
        return WF_FOUND_FAIL(f, "the calendar's holidays end in %d: use a newer file",
                             x->last_single_year);
    return WF_FOUND_FAIL(f, "the calendar has no holidays from %d to %d%s%s", x->first_year,
                         x->last_year, f->out->n_warnings > 0 ? ". " : "",
                         f->out->n_warnings > 0 ? f->out->warnings[f->out->n_warnings - 1] : "");
}

static int expand(struct wf_found *f, icalcomponent *root)
{
    g_autoptr(GPtrArray) events = g_ptr_array_new();
    g_autoptr(GHashTable) replaced = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    struct expansion x = {.f = f,
                          .first_year = wf_date_year(f->today) - 1,
                          .last_year = wf_date_year(f->today) + YEARS_AHEAD,
                          .replaced = replaced,
                          .first_single_year = LAST_YEAR};
    int rc = WF_OK;

    find_events(f, root, events);
    // A file with several calendars has a root above them.
    for (icalcomponent *c = icalcomponent_get_first_component(root, ICAL_VCALENDAR_COMPONENT); c;
         c = icalcomponent_get_next_component(root, ICAL_VCALENDAR_COMPONENT))
        find_events(f, c, events);
    for (unsigned i = 0; i < events->len; i++) {
        struct icaltimetype original = time_in(events->pdata[i], ICAL_RECURRENCEID_PROPERTY);
        x.marks_days_off |= has_apple_mark(events->pdata[i], "WORK-HOLIDAY");
        if (is_usable(original))
            g_hash_table_add(replaced, occurrence_key(icalcomponent_get_uid(events->pdata[i]),
                                                      day_of(original)));
    }
    for (unsigned i = 0; i < events->len && rc == WF_OK; i++)
        rc = add_event(&x, events->pdata[i]);
    return rc == WF_OK ? sum_up(&x) : rc;
}

int wf_found_in_ical(struct wf_found *f, const char *text)
{
    if (is_cut_off(text))
        return WF_FOUND_FAIL(f, "the calendar is cut off, or lacks an END line: download it again");
    icalcomponent *root = icalparser_parse_string(text);
    int rc = root ? expand(f, root)
                  : WF_FOUND_FAIL(f, "the file is not valid iCalendar: export it again");
    if (root)
        icalcomponent_free(root);
    return rc;
}
