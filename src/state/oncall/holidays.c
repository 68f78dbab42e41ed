// SPDX-License-Identifier: Apache-2.0
// A calendar's days are also kept as marks, so that an alert does not unpack it.
#include "state/oncall/holidays.h"

#include <string.h>
#include <sys/param.h>

#include "base/text/value.h"
#include "domain/pager/time/dates.h"
#include "state/core/actors.h"
#include "state/core/due.h"
#include "state/core/resources/ownership.h"
#include "state/core/queries/page.h"
#include "state/core/queries/read_time.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/queries/team_filter.h"
#include "state/core/resources/things.h"

enum { YEAR_PREFIX = 5, MONTH_LENGTH = 7, LISTED_DAYS_MAX = 400, LISTED_DAYS_DEFAULT = 366 };
static const int64_t KIND = WF__CONFIG_CHANGED__THING_HOLIDAY_CALENDAR;

// Writes "2027-03".
static const char *month_of(int64_t day, char out[WF_RFC3339_SIZE])
{
    wf_date_format(day, out)[MONTH_LENGTH] = '\0';
    return out;
}

// `named` also has the calendars that the team only owns, and anybody can give a calendar to any team.
static sqlite3_stmt *calendars_of(struct wf_db *db, const char *team)
{
    return wf_db_query(db,
                       "SELECT n.thing FROM named n CROSS JOIN marks m"
                       " ON m.kind = ?3 AND m.name = n.thing AND m.part = n.user"
                       " WHERE n.user = 'team/' || ?1 AND n.kind = ?2 ORDER BY n.thing",
                       "sii", team, KIND, (int64_t)WF_MARK_HOLIDAYS);
}

static int count_other_calendars(struct wf_db *db, const char *team, const char *calendar)
{
    sqlite3_stmt *q = calendars_of(db, team);
    int n = 0;

    while (wf_db_next(db, q))
        n += strcmp(wf_db_text(q, 0), calendar) != 0;
    return n;
}

// --- the kind -----------------------------------------------------------------------------------

static void check_holidays(struct wf_op *op, const Wf__HolidayCalendar *c)
{
    struct wf_holiday_days days;
    size_t bytes = 0;

    for (size_t i = 0; i < c->n_holidays; i++)
        bytes += wf__holiday__get_packed_size(c->holidays[i]);
    if (c->n_holidays > WF_CALENDAR_HOLIDAYS_MAX || bytes > WF_CALENDAR_HOLIDAYS_BYTES)
        wf_refuse_field(op, WF_WHY_TOO_MANY, "holidays", WF_CALENDAR_HOLIDAYS_MAX,
                        "a calendar has at most %d holidays, of %d bytes together: remove past "
                        "years, or add a second calendar",
                        WF_CALENDAR_HOLIDAYS_MAX, WF_CALENDAR_HOLIDAYS_BYTES);
    for (size_t i = 0; i < c->n_holidays && wf_fits(op); i++) {
        const char *fault = wf_holiday_days(c->holidays[i], &days);
        if (fault)
            wf_refuse_field(op, WF_WHY_BAD_RULE, "holidays", 0, "holiday \"%s\" %s",
                            wf_arena_cut(op->arena, c->holidays[i]->date, WF_USER_NAME_MAX), fault);
        wf_need_line(op, "holidays.name", c->holidays[i]->name, 0, WF_NAME_MAX);
    }
}

// Holidays change who is paged for a team's services, so only the team chooses them.
static void check_team(struct wf_op *op, const char *calendar, const char *team)
{
    struct wf_db *db = &op->s->db;

    if (wf_thing_revision(db, &wf_kind_team, team) == 0)
        return; // things.c refuses it
    if (!wf_team_has(db, team, op->actor->name) && !op->by_admin && !wf_as_admin(op))
        wf_refuse_at(op, WF_PERMISSION_DENIED, WF_WHY_NOT_MANAGER, "teams", 0,
                     "you are not in the team %s: only its members, or an admin, can change its "
                     "holidays",
                     team);
    else if (count_other_calendars(db, team, calendar) >= WF_TEAM_CALENDARS_MAX)
        wf_refuse_field(
            op, WF_WHY_TOO_MANY, "teams", WF_TEAM_CALENDARS_MAX,
            "the team %s has %d holiday calendars already: add the dates to one of them", team,
            WF_TEAM_CALENDARS_MAX);
}

static void check(struct wf_op *op, ProtobufCMessage *thing)
{
    const Wf__HolidayCalendar *c = (Wf__HolidayCalendar *)thing;

    check_holidays(op, c);
    wf_need_names_up_to(op, "teams", c->teams, c->n_teams, WF_CALENDAR_TEAMS_MAX);
    for (size_t i = 0; i < c->n_teams && wf_fits(op); i++)
        check_team(op, c->name, c->teams[i]);
}

static void mark_days(struct wf_db *db, const char *calendar, const Wf__Holiday *h)
{
    char month[WF_RFC3339_SIZE];
    struct wf_holiday_days d;

    if (wf_holiday_days(h, &d))
        return;
    for (int64_t day = d.first, end; day <= d.last; day = end + 1) {
        const char *part = month_of(day, month) + (d.yearly ? YEAR_PREFIX : 0);
        end = MIN(d.last, wf_date_month_end(day));
        int64_t bits = ((2LL << (end - day)) - 1) << wf_date_day_of_month(day);
        wf_mark_set(db, WF_MARK_HOLIDAYS, calendar, part,
                    wf_mark(db, WF_MARK_HOLIDAYS, calendar, part) | bits);
    }
}

// Open alerts may be waiting for support hours that now begin at another time.
static void review_alerts(struct wf_op *op, const Wf__HolidayCalendar *c)
{
    for (size_t i = 0; c && i < c->n_teams; i++) {
        wf_db_run(&op->s->db,
                  WF_DUE_INSERT "SELECT ?, thing, ? FROM named WHERE user = 'team/' || ?"
                                " AND kind = ?" WF_DUE_SOONER,
                  "iisi", (int64_t)WF_DUE_ALERTS, op->time, c->teams[i],
                  (int64_t)WF__CONFIG_CHANGED__THING_SERVICE);
        wf_due_count_rows(op);
    }
}

static void changed(struct wf_op *op, const void *before, const void *after)
{
    const Wf__HolidayCalendar *old = before, *c = after;

    if (old)
        wf_marks_drop(&op->s->db, WF_MARK_HOLIDAYS, old->name);
    for (size_t i = 0; c && i < c->n_holidays; i++)
        mark_days(&op->s->db, c->name, c->holidays[i]);
    for (size_t i = 0; c && i < c->n_teams; i++)
        wf_mark_set(&op->s->db, WF_MARK_HOLIDAYS, c->name,
                    wf_arena_printf(op->arena, "team/%s", c->teams[i]), 1);
    review_alerts(op, old);
    review_alerts(op, c);
}

// One date in a calendar of yearly holidays is a single day off, and not a list that runs out.
static void complete(struct wf_state_reader *r, ProtobufCMessage *thing)
{
    Wf__HolidayCalendar *c = (Wf__HolidayCalendar *)thing;
    int last_year = 0, dated = 0;
    struct wf_holiday_days d;

    for (size_t i = 0; i < c->n_holidays; i++) {
        if (wf_holiday_days(c->holidays[i], &d) || d.yearly)
            continue;
        dated++;
        last_year = MAX(last_year, wf_date_year(d.first));
    }
    c->condition =
        WF_NEW(&r->arena, Wf__HolidayCalendarCondition, wf__holiday_calendar_condition__init);
    c->condition->last_year = dated > 1 || c->n_holidays == 1 ? (uint32_t)last_year : 0;
}

const struct wf_kind wf_kind_holiday_calendar = {
    .service = &wf__holiday_calendar_service__descriptor,
    .type = &wf__holiday_calendar__descriptor,
    .names = {{.field = "manager"},
              {.field = "owner_team", .kind = &wf_kind_team},
              {.field = "teams", .kind = &wf_kind_team}},
    .check = check,
    .changed = changed,
    .complete = complete,
};

// --- days ---------------------------------------------------------------------------------------

bool wf_day_set_has(const struct wf_day_set *set, int64_t day)
{
    int64_t i = day - set->first;

    return i >= 0 && i < WF_DAY_SET_DAYS && (set->bits[i / 64] >> i % 64 & 1);
}

static void add_calendar(struct wf_db *db, const char *calendar, int64_t last,
                         struct wf_day_set *set)
{
    char month[WF_RFC3339_SIZE];

    for (int64_t day = set->first; day <= last;) {
        int64_t end = MIN(last, wf_date_month_end(day));
        int64_t bits = wf_mark(db, WF_MARK_HOLIDAYS, calendar, month_of(day, month));
        bits |= wf_mark(db, WF_MARK_HOLIDAYS, calendar, month + YEAR_PREFIX);
        for (bits >>= wf_date_day_of_month(day); day <= end; day++, bits >>= 1)
            set->bits[(day - set->first) / 64] |= (uint64_t)(bits & 1) << (day - set->first) % 64;
    }
}

struct wf_day_set wf_team_holidays(struct wf_db *db, const char *team, int64_t first, int64_t last)
{
    struct wf_day_set set = {.first = first};
    sqlite3_stmt *q = calendars_of(db, team);

    while (wf_db_next(db, q))
        add_calendar(db, wf_db_text(q, 0), MIN(last, first + WF_DAY_SET_DAYS - 1), &set);
    return set;
}

void wf_team_holidays_add(struct wf_db *db, const char *team, wf_unix_ms at, struct wf_holidays *to)
{
    to->first_day = wf_holidays_first_day(at);
    to->days =
        wf_team_holidays(db, team, to->first_day, to->first_day + WF_HOLIDAYS_WINDOW - 1).bits[0];
}

// --- listing ------------------------------------------------------------------------------------

struct listing {
    struct wf_db *db;
    struct wf_arena *arena;
    int64_t first, last;
    Wf__HolidayDay **days; // by day; NULL: no holiday so far
};

static const char *name_on(const Wf__HolidayCalendar *c, const char *date)
{
    for (size_t i = 0; i < c->n_holidays; i++) {
        const Wf__Holiday *h = c->holidays[i];
        const char *day = strlen(h->date) < strlen(date) ? date + YEAR_PREFIX : date;
        const char *last = *h->last_date ? h->last_date : h->date;
        bool begun = strcmp(h->date, day) <= 0, goes_on = strcmp(day, last) <= 0;
        if (strcmp(h->date, last) <= 0 ? begun && goes_on : begun || goes_on)
            return h->name;
    }
    return "";
}

// Unpacks the calendar only if it adds a day.
static void list_calendar(struct listing *l, const char *name)
{
    struct wf_day_set set = {.first = l->first};
    const Wf__HolidayCalendar *c = NULL;
    char date[WF_RFC3339_SIZE];

    add_calendar(l->db, name, l->last, &set);
    for (int64_t day = l->first; day <= l->last; day++) {
        if (l->days[day - l->first] || !wf_day_set_has(&set, day))
            continue;
        c = c ? c : (void *)wf_thing_find(l->db, l->arena, &wf_kind_holiday_calendar, name);
        if (!c || c->n_teams == 0)
            return;
        Wf__HolidayDay *d = WF_NEW(l->arena, Wf__HolidayDay, wf__holiday_day__init);
        d->date = wf_arena_text(l->arena, wf_date_format(day, date));
        d->name = name_on(c, date);
        d->calendar = c->name;
        l->days[day - l->first] = d;
    }
}

size_t wf_holidays_list(struct wf_db *db, struct wf_arena *a, const char *const *teams,
                        size_t n_teams, int64_t first, int64_t last, Wf__HolidayDay ***out)
{
    struct listing l = {db, a, first, MIN(last, first + WF_DAY_SET_DAYS - 1),
                        wf_arena_calloc(a, WF_DAY_SET_DAYS, sizeof(void *))};
    size_t n = 0;

    for (size_t i = 0; i < MAX(n_teams, 1); i++) {
        sqlite3_stmt *q =
            n_teams > 0 ? calendars_of(db, teams[i])
                        : wf_db_query(db, "SELECT name FROM things WHERE kind = ? ORDER BY name",
                                      "i", KIND);
        while (wf_db_next(db, q))
            list_calendar(&l, wf_db_text(q, 0));
    }
    for (size_t i = 0; i < WF_DAY_SET_DAYS; i++)
        if (l.days[i])
            l.days[n++] = l.days[i];
    *out = l.days;
    return n;
}

int wf_read_date(const char *field, const char *text, int64_t *day, struct wf_err *err)
{
    enum { YEAR_2200 = 84006 };
    struct wf_datetime t;

    if (!*text)
        return WF_OK;
    if (!wf_parse_datetime(text, &t) || t.has_offset || t.local_ms % WF_DAY_MS != 0 ||
        t.local_ms < 7 * WF_DAY_MS || t.local_ms >= YEAR_2200 * WF_DAY_MS)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_OUT_OF_RANGE,
                              "%s is not a date: write it like 2027-03-26, without a time", field);
    *day = t.local_ms / WF_DAY_MS;
    return WF_OK;
}

static int read_period(struct wf_state_reader *r, const Wf__ListHolidaysRequest *q, int64_t *first,
                       int64_t *last, struct wf_err *err)
{
    *first = *q->start_date ? 0 : wf_reader_now(r) / WF_DAY_MS;
    if (wf_read_date("start_date", q->start_date, first, err) != WF_OK)
        return WF_INVALID_ARGUMENT;
    *last = *first + LISTED_DAYS_DEFAULT - 1;
    if (wf_read_date("end_date", q->end_date, last, err) != WF_OK)
        return WF_INVALID_ARGUMENT;
    if (*last < *first || *last - *first >= LISTED_DAYS_MAX)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_OUT_OF_RANGE,
                              "end_date: a period has 1 to %d days", LISTED_DAYS_MAX);
    return WF_OK;
}

// The page token is the number of days on the pages before.
int wf_query_holidays(struct wf_state_reader *r, const Wf__ListHolidaysRequest *q,
                      ProtobufCMessage **out, struct wf_err *err)
{
    Wf__ListHolidaysResponse *answer =
        WF_NEW(&r->arena, Wf__ListHolidaysResponse, wf__list_holidays_response__init);
    WF_SCOPED_TEAM_FILTER(teams);
    struct wf_page page;
    Wf__HolidayDay **days;
    int64_t first, last;
    int rc = wf_page_begin(&page, q->page_size, q->page_token, err);

    if (rc == WF_OK)
        rc = read_period(r, q, &first, &last, err);
    if (rc == WF_OK)
        rc = wf_team_filter_begin(&teams, r, &q->base, err);
    if (rc != WF_OK)
        return rc;
    size_t n = wf_holidays_list(r->db, &r->arena, q->teams, q->n_teams, first, last, &days);
    size_t i = *q->page_token ? MIN((size_t)page.below, n) : 0;
    answer->days = days + i;
    for (; i < n && wf_page_take(&page, &days[i]->base, (int64_t)i + 1); i++)
        answer->n_days++;
    answer->next_page_token = wf_page_next(&page, &r->arena);
    *out = &answer->base;
    return WF_OK;
}
