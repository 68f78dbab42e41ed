// SPDX-License-Identifier: Apache-2.0
#include "state/alert_rules/clocks.h"

#include <string.h>

#include "domain/pager/time/hours.h"
#include "domain/pager/time/monthly.h"
#include "domain/pager/time/plan.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/paging.h"
#include "state/alert_rules/holds.h"

enum { DAY_S = 86400 };

static bool read_clock(const Wf__ZoneClock *c, const char *name, struct wf_zone *out)
{
    if (!c || strcmp(c->name, name) != 0 || c->n_starts == 0 || c->n_starts > WF_ZONE_PARTS_MAX ||
        c->n_offsets != c->n_starts || strlen(c->time_zones) > WF_NAME_MAX)
        return false;
    out->n = (unsigned)c->n_starts;
    for (unsigned i = 0; i < out->n; i++) {
        if (c->offsets[i] < -DAY_S || c->offsets[i] > DAY_S ||
            (i > 0 && c->starts[i] < c->starts[i - 1]))
            return false;
        out->parts[i].from = (wf_unix_ms)c->starts[i] * WF_MINUTE_MS;
        out->parts[i].offset = (int64_t)c->offsets[i] * 1000;
    }
    return true;
}

bool wf_clock_find(struct wf_db *db, struct wf_arena *a, const char *time_zone, struct wf_zone *out)
{
    sqlite3_stmt *q = wf_db_query(db, "SELECT doc FROM clocks WHERE name = ?", "s", time_zone);

    return read_clock(wf_rows_doc(db, a, &wf__zone_clock__descriptor, q), time_zone, out);
}

void wf_need_hours(struct wf_op *op, const char *field, Wf__Hours *const *hours, size_t n,
                   const char *time_zone)
{
    struct wf_zone zone;
    const char *fault;

    if (n > WF_HOURS_MAX)
        wf_refuse_field(op, WF_WHY_TOO_MANY, field, WF_HOURS_MAX, "%s has %zu entries, at most %d",
                        field, n, WF_HOURS_MAX);
    else if ((fault = wf_hours_fault(hours, n)))
        wf_refuse_field(op, WF_WHY_BAD_RULE, field, 0, "%s %s", field, fault);
    if (wf_need_line(op, "time_zone", time_zone, n > 0, WF_USER_NAME_MAX) && time_zone[0] != '\0' &&
        !read_clock(op->cmd->clock, time_zone, &zone) &&
        !wf_clock_find(&op->s->db, op->arena, time_zone, &zone))
        wf_refuse_field(op, WF_WHY_UNKNOWN_TIME_ZONE, "time_zone", 0,
                        "there is no time zone \"%s\": write it like \"Europe/Prague\"", time_zone);
}

void wf_need_holidays(struct wf_op *op, const char *const *dates, size_t n, size_t n_hours)
{
    size_t valid = 0;

    while (valid < n && wf_holiday_is_valid(dates[valid]))
        valid++;
    if (n > WF_HOLIDAYS_MAX)
        wf_refuse_field(op, WF_WHY_TOO_MANY, "holidays", WF_HOLIDAYS_MAX,
                        "holidays has %zu dates, at most %d: remove past dates", n,
                        WF_HOLIDAYS_MAX);
    else if (valid < n)
        wf_refuse_field(op, WF_WHY_BAD_RULE, "holidays", 0,
                        "holiday \"%s\" is not a date: write 2027-03-26, or 12-25 for every year",
                        wf_arena_cut(op->arena, dates[valid], WF_USER_NAME_MAX));
    else if (n > 0 && n_hours == 0)
        wf_refuse_field(op, WF_WHY_BAD_RULE, "holidays", 0,
                        "holidays have no effect without hours: add hours or remove the holidays");
}

void wf_need_team_holidays(struct wf_op *op, size_t n_hours, const char *team)
{
    if (n_hours == 0)
        wf_refuse_field(op, WF_WHY_BAD_RULE, "team_holidays", 0,
                        "the team's holidays have no effect without hours: add hours, or turn "
                        "them off");
    else if (!*team)
        wf_refuse_field(op, WF_WHY_BAD_RULE, "team_holidays", 0,
                        "there is no team whose holidays could apply: choose a team, or turn "
                        "them off");
}

void wf_need_monthly(struct wf_op *op, const char *monthly, Wf__Hours *const *hours, size_t n,
                     const char *time_zone)
{
    struct wf_monthly rule;
    size_t weekdays = 0;

    for (size_t i = 0; i < n; i++)
        weekdays += hours[i]->n_weekdays;
    if (!wf_monthly_parse(monthly, &rule))
        wf_refuse_field(op, WF_WHY_BAD_RULE, "monthly", 0,
                        "\"%s\" is not a day of the month: write " WF_MONTHLY_EXAMPLES,
                        wf_arena_cut(op->arena, monthly, WF_USER_NAME_MAX));
    if (weekdays > 0)
        wf_refuse_field(op, WF_WHY_BAD_RULE, "hours", 0,
                        "monthly hours have no weekdays: give only the times, like 22:00-02:00");
    if (n == 0) // wf_need_hours() requires it otherwise
        wf_need_text(op, "time_zone", time_zone, 1, SIZE_MAX);
}

static void keep(struct wf_op *op, const Wf__ZoneClock *c, const char *name)
{
    struct wf_db *db = &op->s->db;
    struct wf_zone zone;

    if (!read_clock(c, name, &zone))
        return;
    struct wf_bytes doc = wf_row_pack(op->arena, &c->base);
    if (wf_db_int(db, 0, "SELECT version < ? FROM clocks WHERE name = ?", "ss", c->time_zones,
                  name))
        wf_holds_look(op, ""); // hours may end at other times now
    wf_db_run(db,
              "INSERT INTO clocks VALUES(?1, ?2, ?3, ?4) ON CONFLICT DO UPDATE SET version = ?2,"
              " starts_at = ?3, doc = ?4 WHERE version <= ?2",
              "ssib", name, c->time_zones, zone.parts[0].from, doc.data, doc.len);
}

void wf_clock_keep(struct wf_op *op, const char *time_zone)
{
    keep(op, op->cmd->clock, time_zone);
}

void wf_clock_renew(struct wf_op *op, const Wf__ZoneClock *c)
{
    struct wf_zone zone;

    if (wf_clock_find(&op->s->db, op->arena, c->name, &zone))
        keep(op, c, c->name);
}

const char *wf_state_clock_wanted(struct wf_state_reader *r, const char *after, const char *version,
                                  wf_unix_ms now)
{
    sqlite3_stmt *q =
        wf_db_query(r->db,
                    "SELECT name FROM clocks WHERE name > ?1 AND (version < ?2 OR"
                    " (version = ?2 AND starts_at NOT BETWEEN ?3 AND ?4)) ORDER BY name",
                    "ssii", after, version, now - (int64_t)365 * DAY_S * 1000, now);
    const char *name = wf_rows_text(r->db, &r->arena, q);
    struct wf_err err;

    return wf_reader_finish(r, WF_OK, &err) == WF_OK ? name : NULL;
}
