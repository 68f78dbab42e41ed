// SPDX-License-Identifier: Apache-2.0
#include "state/oncall/shifts.h"

#include <string.h>
#include <sys/param.h>

#include "base/assert.h"
#include "base/limits/schedules.h"
#include "base/limits/state.h"
#include "domain/pager/time/follow.h"
#include "domain/pager/time/plan.h"
#include "proto/arena.h"
#include "proto/time.h"
#include "state/auth/access.h"
#include "state/auth/rotation_sessions.h"
#include "state/core/due.h"
#include "state/core/hooks.h"
#include "state/core/db/rows.h"
#include "state/core/resources/things.h"
#include "state/oncall/calendars.h"
#include "state/oncall/followers.h"
#include "state/oncall/impossible_requests.h"
#include "state/oncall/kept_shifts.h"
#include "state/oncall/override_review.h"
#include "state/oncall/overrides.h"
#include "state/oncall/past.h"
#include "state/oncall/schedule.h"
#include "state/oncall/shift_journal.h"
#include "state/oncall/stacking.h"
#include "state/oncall/swaps.h"
#include "state/oncall/time_off_cover.h"

enum { ROW = 128, SAID = 3 }; // shifts in a row; schedules that a sentence names

// --- rows ---------------------------------------------------------------------------------------

// A shift that lasts until the next one begins.
struct stint {
    wf_unix_ms at;
    Wf__Crew *crew; // of the past; NULL: who says it
    wf_people who;
};

// Gives the crews their names. False: the row lacks one.
static bool name_crews(struct wf_arena *a, Wf__ShiftRow *row)
{
    for (size_t k = 0; k < row->n_crews; k++) {
        Wf__Crew *c = row->crews[k];
        if (c->n_people == 0)
            continue;
        c->users = wf_arena_alloc(a, c->n_people * sizeof *c->users);
        for (c->n_users = 0; c->n_users < c->n_people; c->n_users++) {
            if (c->people[c->n_users] >= row->n_names)
                return false;
            c->users[c->n_users] = row->names[c->people[c->n_users]];
        }
    }
    return true;
}

Wf__ShiftRow *wf_shift_row_unpack(struct wf_db *db, struct wf_arena *a, struct wf_bytes doc)
{
    Wf__ShiftRow *row = wf_arena_unpack(a, &wf__shift_row__descriptor, doc.len, doc.data);

    if (row && !name_crews(a, row))
        row = NULL;
    if (!row && !db->broken) {
        db->broken = true;
        wf_fail(&db->fault, WF_DATA_LOSS, "shifts in the state file are damaged");
    }
    return row;
}

static Wf__ShiftRow *unpack_row(struct wf_db *db, struct wf_arena *a, sqlite3_stmt *q)
{
    return wf_shift_row_unpack(
        db, a, (struct wf_bytes){sqlite3_column_blob(q, 0), (size_t)sqlite3_column_bytes(q, 0)});
}

// A row that is being made.
struct making {
    Wf__ShiftRow row;
    const struct wf_shift_roster *roster;
    uint32_t place[WF_PEOPLE_MAX]; // of the roster's people in the row's names, from 1 on
};

static uint32_t place_of(Wf__ShiftRow *row, const char *name)
{
    uint32_t k = 0;

    while (k < row->n_names && strcmp(row->names[k], name) != 0)
        k++;
    if (k == row->n_names)
        row->names[row->n_names++] = name;
    return k;
}

// A shift's crew as it is stored.
static Wf__Crew *crew_of(struct wf_arena *a, struct making *m, const struct stint *s)
{
    Wf__Crew *c = WF_NEW(a, Wf__Crew, wf__crew__init);

    c->people = wf_arena_alloc(a, (s->crew ? s->crew->n_users : m->roster->n) * sizeof *c->people);
    for (size_t i = 0; s->crew && i < s->crew->n_users; i++)
        c->people[c->n_people++] = place_of(&m->row, s->crew->users[i]);
    for (unsigned i = 0; i < m->roster->n; i++) {
        if (!(s->who & WF_PERSON(i)))
            continue;
        if (m->place[i] == 0)
            m->place[i] = place_of(&m->row, m->roster->names[i]) + 1;
        c->people[c->n_people++] = m->place[i] - 1;
    }
    return c;
}

static void put_row(struct wf_op *op, const char *schedule, const struct wf_shift_roster *r,
                    const struct stint *s, size_t n, wf_unix_ms end)
{
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    struct making m = {.row = WF__SHIFT_ROW__INIT, .roster = r};
    Wf__Crew *crews[ROW];
    uint32_t on_call[ROW];
    uint64_t lasts[ROW];
    size_t names = r->n;

    for (size_t i = 0; i < n && s[i].crew; i++)
        names += s[i].crew->n_users;
    m.row.names = wf_arena_alloc(op->arena, names * sizeof *m.row.names);
    m.row.crews = crews;
    m.row.on_call = on_call;
    m.row.lasts = lasts;
    m.row.n_on_call = m.row.n_lasts = n;
    for (size_t i = 0; i < n; i++) {
        size_t k = 0;
        while (s[k].crew != s[i].crew || s[k].who != s[i].who)
            k++;
        on_call[i] = k < i ? on_call[k] : (uint32_t)m.row.n_crews;
        if (k == i)
            crews[m.row.n_crews++] = crew_of(op->arena, &m, &s[i]);
        lasts[i] = (uint64_t)((i + 1 < n ? s[i + 1].at : end) - s[i].at);
    }
    size_t len = wf__shift_row__get_packed_size(&m.row);
    uint8_t *doc = wf_arena_alloc(op->arena, len);
    wf__shift_row__pack(&m.row, doc);
    wf_db_run(&op->s->db, "INSERT INTO shifts VALUES(?, ?, ?)", "sib", schedule, s[0].at, doc, len);
    wf_arena_back(op->arena, mark);
}

static bool has_crew(const struct stint *s, struct wf_shift_roster *r, wf_people who)
{
    wf_people has = s->who;

    for (size_t i = 0; s->crew && i < s->crew->n_users; i++) {
        wf_people one = wf_roster_person(r, s->crew->users[i]) & who;
        if (!one)
            return false;
        has |= one;
    }
    return has == who;
}

// The beginning of the row that has the time now, with what has begun before.
static size_t keep_past(struct wf_op *op, const char *schedule, struct stint *list, wf_unix_ms *row)
{
    struct wf_db *db = &op->s->db;
    size_t n = 0;
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT doc, starts_at FROM shifts WHERE schedule = ? AND"
                                  " starts_at < ? ORDER BY starts_at DESC LIMIT 1",
                                  "si", schedule, op->time);

    *row = op->time;
    if (!wf_db_next(db, q))
        return 0;
    wf_unix_ms at = *row = sqlite3_column_int64(q, 1);
    Wf__ShiftRow *past = unpack_row(db, op->arena, q);
    wf_db_done(q);
    for (; past && n < past->n_on_call && at < op->time; n++) {
        list[n] = (struct stint){at, past->crews[past->on_call[n]], 0};
        at += (wf_unix_ms)past->lasts[n];
    }
    return n;
}

static void store(struct wf_op *op, const char *schedule, const struct wf_timeline *t,
                  struct wf_shift_roster *r, wf_unix_ms end)
{
    const struct wf_step *s = wf_timeline_at(t, op->time), *last = t->steps + t->n;
    struct stint *list = wf_arena_alloc(op->arena, (ROW + t->n + 1) * sizeof *list);
    wf_unix_ms row;
    size_t n = keep_past(op, schedule, list, &row);

    for (wf_unix_ms at = op->time; at < end; at = s < last ? s->at : end) {
        wf_people who = s ? s->who : 0;
        if (n == 0 || !has_crew(&list[n - 1], r, who))
            list[n++] = (struct stint){at, NULL, who};
        s = s ? s + 1 : t->steps;
    }
    wf_shift_journal_note(op, schedule);
    wf_db_run(&op->s->db, "DELETE FROM shifts WHERE schedule = ? AND starts_at >= ?", "si",
              schedule, row);
    for (size_t i = 0; i < n; i += ROW)
        put_row(op, schedule, r, list + i, n - i < ROW ? n - i : ROW,
                i + ROW < n ? list[i + ROW].at : end);
}

// --- plans --------------------------------------------------------------------------------------

Wf__SchedulePlan *wf_shifts_plan_of(struct wf_db *db, struct wf_arena *a, const char *schedule)
{
    Wf__SchedulePlan *plan = NULL;
    sqlite3_stmt *q = wf_db_query(db, "SELECT doc FROM plans WHERE schedule = ?", "s", schedule);

    if (!wf_db_next(db, q))
        return NULL;
    plan = wf_arena_unpack(a, &wf__schedule_plan__descriptor, (size_t)sqlite3_column_bytes(q, 0),
                           sqlite3_column_blob(q, 0));
    wf_db_done(q);
    if (!plan && !db->broken) {
        db->broken = true;
        wf_fail(&db->fault, WF_DATA_LOSS, "the plan of schedule %s is damaged", schedule);
    }
    return plan;
}

static void refresh(struct wf_op *op, const Wf__Schedule *s, const Wf__SchedulePlan *plan)
{
    struct wf_timeline t = {0};
    struct wf_shift_roster r = {.n = 0};
    Wf__Override **list;
    size_t n = wf_overrides_between(&op->s->db, op->arena, s->name, op->time, INT64_MAX, &list);

    wf_shifts_stack(op, (struct wf_planned_schedule){s, plan}, list, n, &r, &t);
    store(op, s->name, &t, &r, (wf_unix_ms)plan->ends * WF_MINUTE_MS);
    wf_timeline_free(&t);
    op->s->hooks->notices_look(op, s);
    wf_calendars_revise(op, s->name);
    wf_cover_watch(op, s->name);
    wf_requests_watch(op, list, n);
}

void wf_shifts_plan(struct wf_op *op, const Wf__Schedule *s, const Wf__SchedulePlan *plan)
{
    size_t len = wf__schedule_plan__get_packed_size(plan);
    uint8_t *doc = wf_arena_alloc(op->arena, len);

    wf__schedule_plan__pack(plan, doc);
    wf_db_run(&op->s->db, "INSERT OR REPLACE INTO plans VALUES(?, ?, 0, ?)", "sib", s->name,
              (wf_unix_ms)plan->ends * WF_MINUTE_MS, doc, len);
    wf_past_keep_shifts(op, s->name, op->time - WF_SHIFTS_DAYS * 86400000ll);
    // Rows that end too long ago: those before the one that has that time.
    wf_db_run(&op->s->db,
              "DELETE FROM shifts WHERE schedule = ?1 AND starts_at <"
              " (SELECT max(starts_at) FROM shifts WHERE schedule = ?1 AND starts_at <= ?2)",
              "si", s->name, op->time - WF_SHIFTS_DAYS * 86400000ll);
    wf_rotation_sessions_extend(op, s);
    if (op->bulk && wf_has_schema(op, WF_SCHEMA_10)) {
        // Not wf_shifts_refresh(), which would reorder the followers before they can keep their shifts.
        wf_mark_set(&op->s->db, WF_MARK_STALE, s->name, "", 1);
        return;
    }
    if (op->bulk) {
        wf_shifts_refresh(op, s->name);
        return;
    }
    wf_overrides_review(op, s->name);
    refresh(op, s, plan);
}

// Cuts a plan that needs several rows off after the next days. False for any other.
static bool shorten(Wf__SchedulePlan *plan, wf_unix_ms now)
{
    enum { MINUTES = 3 * 24 * 60 };
    uint32_t ends = (uint32_t)(now / WF_MINUTE_MS) + MINUTES;
    size_t turns = 0;

    for (size_t i = 0; i < plan->n_layers; i++)
        turns += plan->layers[i]->n_minutes;
    if (turns <= ROW || ends <= plan->starts || ends >= plan->ends)
        return false;
    plan->ends = ends;
    for (size_t i = 0; i < plan->n_layers; i++) {
        Wf__PlannedLayer *l = plan->layers[i];
        size_t n = 0;
        for (uint32_t at = plan->starts; n < l->n_minutes && at < ends; n++)
            at += l->minutes[n];
        l->n_minutes = l->n_users = n;
    }
    return true;
}

static void refresh_now(struct wf_op *op, const char *schedule, wf_unix_ms rest_at)
{
    struct wf_db *db = &op->s->db;
    ProtobufCMessage *s = wf_thing_find(db, op->arena, &wf_kind_schedule, schedule);
    Wf__SchedulePlan *plan = wf_shifts_plan_of(db, op->arena, schedule);

    if (!s || !plan)
        return;
    uint32_t ends = plan->ends;
    wf_kept_shifts_expire(op, (Wf__Schedule *)s);
    if (rest_at != 0 && shorten(plan, op->time))
        wf_due_by(op, WF_DUE_ROSTER, schedule, rest_at);
    else
        wf_overrides_review(op, schedule);
    refresh(op, (Wf__Schedule *)s, plan);
    if (plan->ends < ends)
        wf_shift_journal_keep_rest(op, schedule, (wf_unix_ms)plan->ends * WF_MINUTE_MS,
                                   (wf_unix_ms)ends * WF_MINUTE_MS);
}

void wf_shifts_refresh(struct wf_op *op, const char *schedule)
{
    wf_followers_reorder(op, schedule); // at once, because a plan evaluates the stored rules
    if (op->bulk)
        wf_mark_set(&op->s->db, WF_MARK_STALE, schedule, "", 1);
    else
        refresh_now(op, schedule, 0);
}

void wf_shifts_catch_up(struct wf_op *op, const char *schedule)
{
    if (!wf_mark(&op->s->db, WF_MARK_STALE, schedule, ""))
        return;
    wf_marks_drop(&op->s->db, WF_MARK_STALE, schedule);
    refresh_now(op, schedule, 0);
}

bool wf_shifts_catch_up_next(struct wf_op *op, wf_unix_ms rest_at)
{
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    struct wf_db *db = &op->s->db;
    const char *schedule =
        wf_rows_text(db, op->arena,
                     wf_db_query(db, "SELECT name FROM marks WHERE kind = ? ORDER BY name", "i",
                                 (int64_t)WF_MARK_STALE));

    if (!schedule)
        return false;
    wf_marks_drop(db, WF_MARK_STALE, schedule);
    refresh_now(op, schedule, rest_at);
    wf_arena_back(op->arena, mark);
    return true;
}

void wf_shifts_set_back(struct wf_op *op)
{
    wf_db_run(&op->s->db,
              "INSERT OR REPLACE INTO due(kind, id, at) SELECT ?, schedule, ? FROM plans", "ii",
              (int64_t)WF_DUE_ROSTER, op->time);
    op->s->due_changed = true;
}

void wf_shifts_drop(struct wf_op *op, const char *schedule)
{
    struct wf_db *db = &op->s->db;

    wf_db_run(db, "DELETE FROM plans WHERE schedule = ?", "s", schedule);
    wf_past_keep_shifts(op, schedule, op->time);
    wf_db_run(db, "DELETE FROM shifts WHERE schedule = ?", "s", schedule);
    wf_requests_close_all(op, schedule);
    wf_swaps_end_all(op, schedule);
    wf_db_run(db, "DELETE FROM overrides WHERE schedule = ?", "s", schedule);
    wf_cover_watch(op, schedule);
}

// --- reading ------------------------------------------------------------------------------------

static bool is_meant(const Wf__Crew *c, const struct wf_shifts_asked *q)
{
    size_t i = 0;

    if (q->which == WF_SHIFTS_ALL || q->which == WF_SHIFTS_GAPS)
        return q->which == WF_SHIFTS_ALL || c->n_users == 0;
    while (i < c->n_users && strcmp(c->users[i], q->user) != 0)
        i++;
    return q->which == WF_SHIFTS_WITHOUT
               ? i == c->n_users
               : i < c->n_users && (q->which == WF_SHIFTS_WITH || c->n_users == 1);
}

bool wf_shift_has(const Wf__Shift *s, const char *user)
{
    for (size_t i = 0; i < s->n_users; i++)
        if (strcmp(s->users[i], user) == 0)
            return true;
    return false;
}

static Wf__Shift *new_shift(struct wf_arena *a, wf_unix_ms from, wf_unix_ms until,
                            const Wf__Crew *crew)
{
    Wf__Shift *s = WF_NEW(a, Wf__Shift, wf__shift__init);

    s->starts_at = wf_arena_time(a, from);
    s->ends_at = wf_arena_time(a, until);
    s->users = crew->users;
    s->n_users = crew->n_users;
    return s;
}

// True if only one user's shifts are wanted, and the packed row does not name them. A manager is in many such schedules.
static bool lacks_user(sqlite3_stmt *row, const struct wf_shifts_asked *q)
{
    const void *doc = sqlite3_column_blob(row, 0);

    return q->which == WF_SHIFTS_WITH && doc &&
           !memmem(doc, (size_t)sqlite3_column_bytes(row, 0), q->user, strlen(q->user));
}

size_t wf_shifts_find(struct wf_db *db, struct wf_arena *a, const char *schedule,
                      const struct wf_shifts_asked *asked, Wf__Shift ***out)
{
    size_t n = 0;
    sqlite3_stmt *q = wf_db_query(
        db,
        "SELECT doc, starts_at FROM shifts WHERE schedule = ?1 AND starts_at < ?3 AND starts_at >="
        " coalesce((SELECT max(starts_at) FROM shifts WHERE schedule = ?1 AND starts_at <= ?2), 0)"
        " ORDER BY starts_at",
        "sii", schedule, asked->from, asked->until);

    *out = wf_arena_alloc(a, asked->max * sizeof **out);
    while (n < asked->max && wf_db_next(db, q)) {
        if (lacks_user(q, asked))
            continue;
        Wf__ShiftRow *row = unpack_row(db, a, q);
        wf_unix_ms at = sqlite3_column_int64(q, 1);
        for (size_t i = 0; row && i < row->n_on_call && n < asked->max && at < asked->until; i++) {
            const Wf__Crew *crew = row->crews[row->on_call[i]];
            wf_unix_ms end = at + (wf_unix_ms)row->lasts[i];
            if (end > asked->from && is_meant(crew, asked))
                (*out)[n++] = new_shift(a, at, end, crew);
            at = end;
        }
    }
    wf_db_done(q);
    return n;
}

// The first time that somebody was to have alone, and nobody has now: of both lists, in order. False:
// there is none.
static bool first_loss(Wf__Shift *const *before, size_t n, Wf__Shift *const *gaps, size_t m,
                       wf_unix_ms *from, wf_unix_ms *until)
{
    for (size_t i = 0, k = 0; i < n && k < m;) {
        wf_unix_ms a = wf_timestamp_ms(before[i]->starts_at),
                   b = wf_timestamp_ms(gaps[k]->starts_at);
        wf_unix_ms c = wf_timestamp_ms(before[i]->ends_at), d = wf_timestamp_ms(gaps[k]->ends_at);
        *from = a > b ? a : b;
        *until = c < d ? c : d;
        if (*from < *until)
            return true;
        if (c < d)
            i++;
        else
            k++;
    }
    return false;
}

// Works out a schedule's shifts again. True: that user leaves nobody for some time.
static bool lose(struct wf_op *op, const char *schedule, const char *user, wf_unix_ms *from,
                 wf_unix_ms *until)
{
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    struct wf_db *db = &op->s->db;
    Wf__Shift **before, **gaps;
    struct wf_shifts_asked q = {op->time, INT64_MAX, 2 * WF_HANDOVERS_MAX, WF_SHIFTS_ALONE, user};
    size_t n = wf_shifts_find(db, op->arena, schedule, &q, &before);

    wf_shifts_refresh(op, schedule);
    q.which = WF_SHIFTS_GAPS;
    size_t m = wf_shifts_find(db, op->arena, schedule, &q, &gaps);
    bool lost = first_loss(before, n, gaps, m, from, until);
    wf_arena_back(op->arena, mark);
    *from = *from > op->time ? *from : op->time;
    return lost;
}

size_t wf_shifts_schedules_of(struct wf_op *op, const char *user, const char ***out)
{
    return wf_schedules_of_user(&op->s->db, op->arena, user, op->time, out);
}

size_t wf_schedules_of_user(struct wf_db *db, struct wf_arena *a, const char *user, wf_unix_ms at,
                            const char ***out)
{
    const char **schedules = NULL;
    size_t n = 0;
    sqlite3_stmt *q = wf_db_query(
        db,
        "SELECT p.schedule FROM plans p JOIN named n ON n.thing = p.schedule"
        " WHERE n.user = ?1 AND n.kind = ?2"
        " UNION SELECT schedule FROM overrides WHERE user = ?1 AND ends_at > ?3 ORDER BY 1",
        "sii", user, (int64_t)WF__CONFIG_CHANGED__THING_SCHEDULE, at);

    while (wf_db_next(db, q))
        schedules = wf_arena_grow(a, schedules, n++, wf_arena_text(a, wf_db_text(q, 0)));
    *out = schedules;
    return n;
}

const char *wf_shifts_without(struct wf_op *op, const char *user)
{
    const char *said = "", **schedules;
    char a[WF_RFC3339_SIZE], b[WF_RFC3339_SIZE];
    wf_unix_ms from = 0, until = 0;
    size_t n = wf_shifts_schedules_of(op, user, &schedules), gaps = 0;

    while (op->bulk && n > 0)
        wf_shifts_refresh(op, schedules[--n]);
    for (size_t i = WF_SHIFTS_STEP; i < n; i++)
        wf_due_set(op, WF_DUE_ROSTER, schedules[i], op->time);
    for (size_t i = 0; i < n && i < WF_SHIFTS_STEP; i++)
        if (lose(op, schedules[i], user, &from, &until) && gaps++ < SAID)
            said = wf_arena_printf(op->arena, "%s; nobody is on call in %s from %s until %s", said,
                                   schedules[i], wf_rfc3339(from / 1000 * 1000, a),
                                   wf_rfc3339(until / 1000 * 1000, b));
    return gaps <= SAID
               ? said
               : wf_arena_printf(op->arena, "%s; and in %zu more schedules", said, gaps - SAID);
}
