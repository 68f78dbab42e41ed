// SPDX-License-Identifier: Apache-2.0
#include "query/reports/hours/duty.h"

#include <string.h>

#include "base/limits/state.h"
#include "domain/pager/time/dates.h"
#include "state/auth/users.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/resources/things.h"
#include "state/oncall/past.h"

// 128 MB. 3,000 people with two shifts every day have half as many in a year.
enum { SHIFTS_MAX = 4 * 1024 * 1024 };
static const int64_t LARGEST_OFFSET_MS = 15 * 3600000LL;

// A schedule's settings until some time.
struct term {
    wf_unix_ms until;
    const char *zones, *team;
    const struct wf_duty_zone *zone; // the schedule's own
    bool passes;                     // the team filter
    bool has_layer_zones;
};

struct history {
    Wf__HoursSchedule m;
    struct term **terms; // oldest first
    size_t n_terms;
};

struct shift {
    wf_unix_ms from, until;
    const struct wf_duty_zone *zone; // for a person whose profile has none
    const struct wf_day_set *holidays;
};

// The zone in a person's profile until some time. NULL: it had none.
struct own_zone {
    wf_unix_ms until;
    const struct wf_duty_zone *zone;
};

struct piece {
    wf_unix_ms from, until;
    enum wf_duty_kind kind;
};

static void free_person(void *person)
{
    struct wf_duty_person *p = person;

    g_array_unref(p->shifts);
    g_array_unref(p->zones);
    g_free(p);
}

void wf_duty_init(struct wf_duty *d, struct wf_state_reader *r, const struct wf_report_ask *ask)
{
    *d = (struct wf_duty){.r = r, .ask = ask};
    d->people = g_hash_table_new_full(g_str_hash, g_str_equal, NULL, free_person);
    d->schedules = g_hash_table_new(g_str_hash, g_str_equal);
    d->holidays = g_hash_table_new(g_str_hash, g_str_equal);
    d->zones = g_hash_table_new(g_str_hash, g_str_equal);
    d->histories = g_hash_table_new(g_str_hash, g_str_equal);
}

void wf_duty_clear(struct wf_duty *d)
{
    wf_team_filter_clear(&d->teams);
    g_hash_table_unref(d->people);
    g_hash_table_unref(d->schedules);
    g_hash_table_unref(d->holidays);
    g_hash_table_unref(d->zones);
    g_hash_table_unref(d->histories);
}

wf_unix_ms wf_duty_from(const struct wf_duty *d)
{
    return d->first_day * WF_DAY_MS - LARGEST_OFFSET_MS;
}

wf_unix_ms wf_duty_until(const struct wf_duty *d)
{
    return MIN((d->last_day + 1) * WF_DAY_MS + LARGEST_OFFSET_MS, d->now);
}

// --- time zones and holidays --------------------------------------------------------------------

// A zone that this node does not know counts as UTC, and is named so.
static const struct wf_duty_zone *zone_named(struct wf_duty *d, const char *name)
{
    struct wf_duty_zone *z = g_hash_table_lookup(d->zones, name);
    struct wf_err err;

    if (z)
        return z;
    char *key = wf_arena_text(&d->r->arena, name);
    z = wf_arena_alloc(&d->r->arena, sizeof *z);
    z->name = key;
    if (d->ask->zone(name, wf_duty_from(d) - 2 * WF_DAY_MS, (d->last_day + 3) * WF_DAY_MS,
                     &z->clock, &err) != WF_OK)
        *z = (struct wf_duty_zone){"UTC", {.n = 1}};
    g_hash_table_insert(d->zones, key, z);
    return z;
}

bool wf_duty_is_over(struct wf_duty *d)
{
    GHashTableIter it;
    void *value;

    if (g_hash_table_size(d->zones) == 0)
        zone_named(d, "UTC");
    for (g_hash_table_iter_init(&it, d->zones); g_hash_table_iter_next(&it, NULL, &value);)
        if (wf_zone_shows(&((struct wf_duty_zone *)value)->clock, d->now) / WF_DAY_MS <=
            d->last_day)
            return false;
    return true;
}

static const struct wf_day_set *holidays_of(struct wf_duty *d, const char *team)
{
    struct wf_day_set *set = *team ? g_hash_table_lookup(d->holidays, team) : NULL;

    if (set || !*team)
        return set;
    set = wf_arena_alloc(&d->r->arena, sizeof *set);
    *set = wf_team_holidays(d->r->db, team, d->first_day, d->last_day);
    g_hash_table_insert(d->holidays, wf_arena_text(&d->r->arena, team), set);
    return set;
}

// Selects until, time_zone, team and display_name, oldest first. NULL before schema 4.
static sqlite3_stmt *past_settings(struct wf_duty *d, int64_t kind, const char *name)
{
    if (wf_schema_version(d->r->db) < WF_SCHEMA_4)
        return NULL;
    return wf_db_query(d->r->db,
                       "SELECT until, time_zone, team, display_name FROM past_settings"
                       " WHERE kind = ? AND name = ? AND until > ? ORDER BY until",
                       "isi", kind, name, wf_duty_from(d) - WF_DAY_MS);
}

// --- people -------------------------------------------------------------------------------------

static void add_own_zone(struct wf_duty *d, struct wf_duty_person *p, wf_unix_ms until,
                         const char *name)
{
    struct own_zone z = {until, name && *name ? zone_named(d, name) : NULL};

    g_array_append_val(p->zones, z);
}

struct wf_duty_person *wf_duty_person(struct wf_duty *d, const char *user)
{
    struct wf_duty_person *p = g_hash_table_lookup(d->people, user);
    struct wf_db *db = d->r->db;

    if (p || (*d->user && strcmp(d->user, user) != 0))
        return p;
    char *name = wf_arena_text(&d->r->arena, user);
    p = g_new0(struct wf_duty_person, 1);
    wf__person_hours__init(&p->m);
    p->m.user = name;
    p->shifts = g_array_new(false, false, sizeof(struct shift));
    p->zones = g_array_new(false, false, sizeof(struct own_zone));
    g_hash_table_insert(d->people, name, p);
    if (*d->time_zone) {
        add_own_zone(d, p, INT64_MAX, d->time_zone);
        return p;
    }
    sqlite3_stmt *q = past_settings(d, WF__CONFIG_CHANGED__THING_USER, name);
    while (q && wf_db_next(db, q))
        add_own_zone(d, p, sqlite3_column_int64(q, 0), wf_db_text(q, 1));
    add_own_zone(
        d, p, INT64_MAX,
        wf_rows_text(db, &d->r->arena,
                     wf_db_query(db, "SELECT time_zone FROM users WHERE name = ?", "s", name)));
    return p;
}

static const struct own_zone *own_zone_at(const struct wf_duty_person *p, wf_unix_ms at)
{
    const struct own_zone *z = &g_array_index(p->zones, struct own_zone, 0);

    while (z->until <= at) // the last one has no end
        z++;
    return z;
}

// Returns the last shift that begins by that time, or else the first. NULL if there is none.
static const struct shift *shift_near(const struct wf_duty_person *p, wf_unix_ms at)
{
    size_t low = 0, high = p->shifts->len;

    while (low + 1 < high) {
        size_t middle = (low + high) / 2;
        if (g_array_index(p->shifts, struct shift, middle).from <= at)
            low = middle;
        else
            high = middle;
    }
    return high > 0 ? &g_array_index(p->shifts, struct shift, low) : NULL;
}

bool wf_duty_is_on_call(const struct wf_duty_person *p, wf_unix_ms at)
{
    const struct shift *s = shift_near(p, at);

    return s && s->from <= at && at < s->until;
}

const struct wf_duty_zone *wf_duty_zone_at(struct wf_duty *d, struct wf_duty_person *p,
                                           wf_unix_ms at)
{
    const struct wf_duty_zone *own = own_zone_at(p, at)->zone;
    const struct shift *s = own ? NULL : shift_near(p, at);

    if (own || s)
        return own ? own : s->zone;
    // Somebody who had neither a zone nor a shift. The result serves all their further pages.
    const char *name = wf_user_zone(d->r->db, &d->r->arena, p->m.user);
    struct shift none = {.zone = zone_named(d, name && *name ? name : "UTC")};
    g_array_append_val(p->shifts, none);
    return none.zone;
}

void wf_duty_note_zone(struct wf_duty *d, struct wf_duty_person *p, const struct wf_duty_zone *z)
{
    for (size_t i = 0; i < p->m.n_time_zones; i++)
        if (p->m.time_zones[i] == z->name)
            return;
    p->m.time_zones = wf_arena_grow(&d->r->arena, p->m.time_zones, p->m.n_time_zones++,
                                    (void *)(uintptr_t)z->name);
}

// --- reading shifts -----------------------------------------------------------------------------

static void add_term(struct wf_duty *d, struct history *h, wf_unix_ms until, const char *zones,
                     const char *team)
{
    struct wf_arena *a = &d->r->arena;
    struct term *t = wf_arena_alloc(a, sizeof *t);

    *t = (struct term){.until = until,
                       .zones = wf_arena_text(a, zones),
                       .team = wf_arena_text(a, team),
                       .has_layer_zones = strchr(zones, ' ') != NULL};
    h->terms = wf_arena_grow(a, h->terms, h->n_terms++, t);
}

static bool has_name(const char *const *names, size_t n, const char *name)
{
    while (n > 0 && strcmp(names[n - 1], name) != 0)
        n--;
    return n > 0;
}

// Returns when the schedule's first term with an owner team ended; INT64_MAX if none has.
static wf_unix_ms first_owned_until(struct wf_db *db, const char *schedule)
{
    if (wf_schema_version(db) < WF_SCHEMA_4)
        return INT64_MAX;
    return wf_db_int(db, INT64_MAX,
                     "SELECT until FROM past_settings WHERE kind = ? AND name = ? AND team <> ''"
                     " ORDER BY until LIMIT 1",
                     "is", (int64_t)WF__CONFIG_CHANGED__THING_SCHEDULE, schedule);
}

// A schedule's first owner team also counts for the time before. While it has none, a schedule belongs
// to the teams whose services use it, as in other lists.
static void assign_teams(struct wf_duty *d, struct history *h, const Wf__Schedule *s)
{
    wf_unix_ms first_ended = h->n_terms > 1 ? first_owned_until(d->r->db, h->m.name) : INT64_MAX;

    for (size_t i = h->n_terms; i-- > 0;) {
        struct term *t = h->terms[i];
        if (!*t->team && i + 1 < h->n_terms && t->until < first_ended)
            t->team = h->terms[i + 1]->team;
        t->passes = d->teams.n_teams == 0 || has_name(d->teams.teams, d->teams.n_teams, t->team) ||
                    (!*t->team && s && wf_team_filter_passes(&d->teams, &s->base));
    }
}

static struct history *history_of(struct wf_duty *d, const char *schedule)
{
    struct history *h = g_hash_table_lookup(d->histories, schedule);
    struct wf_arena *a = &d->r->arena;

    if (h)
        return h;
    char *name = wf_arena_text(a, schedule);
    h = wf_arena_calloc(a, 1, sizeof *h);
    wf__hours_schedule__init(&h->m);
    g_hash_table_insert(d->histories, name, h);
    const Wf__Schedule *s = (void *)wf_thing_find(d->r->db, a, &wf_kind_schedule, name);
    sqlite3_stmt *q = past_settings(d, WF__CONFIG_CHANGED__THING_SCHEDULE, name);
    while (q && wf_db_next(d->r->db, q)) {
        add_term(d, h, sqlite3_column_int64(q, 0), wf_db_text(q, 1), wf_db_text(q, 2));
        h->m.display_name = wf_arena_text(a, wf_db_text(q, 3));
    }
    if (s) {
        add_term(d, h, INT64_MAX, wf_past_zones_of(a, s), s->owner_team);
        h->m.display_name = s->display_name;
    }
    h->m.name = name;
    assign_teams(d, h, s);
    h->m.display_name = *h->m.display_name ? h->m.display_name : name;
    h->m.deleted = !s;
    h->m.counted = d->n_only == 0 || has_name(d->only, d->n_only, name);
    return h;
}

static void add_shift(struct wf_duty *d, struct wf_duty_person *p, struct shift s)
{
    struct shift *last =
        p->shifts->len > 0 ? &g_array_index(p->shifts, struct shift, p->shifts->len - 1) : NULL;

    if (last && last->until == s.from && last->zone == s.zone && last->holidays == s.holidays) {
        last->until = s.until;
        return;
    }
    g_array_append_val(p->shifts, s);
    d->n_shifts++;
}

// One name of a row of shifts.
struct member {
    const char *name;
    const struct term *term; // the rest is for this term
    struct wf_duty_person *person;
    const struct wf_duty_zone *zone;
};

static void add_crew(struct wf_duty *d, struct history *h, struct term *t, const Wf__Crew *crew,
                     struct member *members, struct shift s)
{
    struct wf_arena *a = &d->r->arena;

    if (!t->zone)
        t->zone = zone_named(d, wf_past_zone_for(a, t->zones, ""));
    if (wf_zone_shows(&t->zone->clock, s.until - 1) / WF_DAY_MS >= d->first_day &&
        wf_zone_shows(&t->zone->clock, s.from) / WF_DAY_MS <= d->last_day && h->m.team != t->team) {
        h->m.team = t->team;
        g_hash_table_insert(d->schedules, (void *)(uintptr_t)h->m.name, &h->m);
    }
    if (!h->m.counted)
        return;
    s.holidays = holidays_of(d, t->team);
    for (size_t i = 0; i < crew->n_people; i++) {
        struct member *m = &members[crew->people[i]];
        if (m->term != t) {
            m->term = t;
            m->person = wf_duty_person(d, m->name);
            m->zone = t->has_layer_zones ? zone_named(d, wf_past_zone_for(a, t->zones, m->name))
                                         : t->zone;
        }
        s.zone = m->zone;
        if (m->person)
            add_shift(d, m->person, s);
    }
}

static bool is_whole(const Wf__ShiftRow *row)
{
    for (size_t i = 0; i < row->n_crews; i++)
        for (size_t k = 0; k < row->crews[i]->n_people; k++)
            if (row->crews[i]->people[k] >= row->n_names)
                return false;
    for (size_t i = 0; i < row->n_on_call; i++)
        if (row->on_call[i] >= row->n_crews)
            return false;
    return row->n_lasts == row->n_on_call;
}

// The row has doc, starts_at, the time at which it is cut off, and schedule.
static void read_row(struct wf_duty *d, struct wf_arena *scratch, sqlite3_stmt *q)
{
    const Wf__ShiftRow *row = wf_row_doc(d->r->db, scratch, &wf__shift_row__descriptor, q);
    struct history *h = history_of(d, wf_db_text(q, 3));
    wf_unix_ms at = sqlite3_column_int64(q, 1);
    wf_unix_ms end = MIN(sqlite3_column_int64(q, 2), wf_duty_until(d));

    if (!row || !is_whole(row)) {
        d->r->db->broken = true;
        wf_fail(&d->r->db->fault, WF_DATA_LOSS, "the shifts of %s are damaged", h->m.name);
        return;
    }
    struct member *members = wf_arena_calloc(scratch, row->n_names + 1, sizeof *members);
    for (size_t i = 0; i < row->n_names; i++)
        members[i].name = row->names[i];
    for (size_t i = 0, k = 0; i < row->n_on_call && at < end; i++) {
        const Wf__Crew *crew = row->crews[row->on_call[i]];
        wf_unix_ms from = MAX(at, wf_duty_from(d));
        at += (wf_unix_ms)row->lasts[i];
        while (crew->n_people > 0 && from < MIN(at, end) && k < h->n_terms) {
            wf_unix_ms until = MIN(MIN(at, end), h->terms[k]->until);
            if (from < until && h->terms[k]->passes)
                add_crew(d, h, h->terms[k], crew, members, (struct shift){from, until, NULL, NULL});
            from = MAX(from, until);
            k += from >= h->terms[k]->until;
        }
    }
}

static int check_effort(const struct wf_duty *d, struct wf_err *err)
{
    if (d->n_shifts > SHIFTS_MAX)
        return wf_fail_reason(err, WF_RESOURCE_EXHAUSTED, WF_WHY_TOO_MANY,
                              "the period has more than %d shifts: choose a shorter period, or a "
                              "team",
                              SHIFTS_MAX);
    if (d->ask->limit.over(d->ask->limit.ctx))
        return wf_fail(err, WF_DEADLINE_EXCEEDED,
                       "the report was not done within %d s: choose a shorter period, or a team",
                       WF_REPORT_MS / 1000);
    return WF_OK;
}

static int read_rows(struct wf_duty *d, sqlite3_stmt *q, struct wf_err *err)
{
    struct wf_arena scratch;
    int rc = WF_OK;

    wf_arena_init_sure(&scratch);
    while (rc == WF_OK && wf_db_next(d->r->db, q)) {
        read_row(d, &scratch, q);
        wf_arena_reset(&scratch);
        rc = check_effort(d, err);
    }
    wf_db_done(q);
    wf_arena_free(&scratch);
    return rc;
}

// A row that moves to past_shifts between the two queries is read twice, and still counts once.
static int read_shifts(struct wf_duty *d, struct wf_err *err)
{
    struct wf_db *db = d->r->db;
    int rc = read_rows(
        d,
        wf_db_query(db,
                    "SELECT s.doc, starts_at, ?3, schedule FROM things t CROSS JOIN shifts s"
                    " ON schedule = t.name WHERE kind = ?1 AND starts_at < ?3 AND starts_at >="
                    " coalesce((SELECT max(starts_at) FROM shifts WHERE schedule = t.name"
                    " AND starts_at <= ?2), 0)",
                    "iii", (int64_t)WF__CONFIG_CHANGED__THING_SCHEDULE, wf_duty_from(d),
                    wf_duty_until(d)),
        err);

    if (rc != WF_OK || wf_schema_version(db) < WF_SCHEMA_4)
        return rc;
    return read_rows(d,
                     wf_db_query(db,
                                 "SELECT doc, starts_at, ends_at, schedule FROM past_shifts"
                                 " WHERE ends_at > ? AND starts_at < ?",
                                 "ii", wf_duty_from(d), wf_duty_until(d)),
                     err);
}

// --- counting -----------------------------------------------------------------------------------

bool wf_duty_is_night(const struct wf_duty *d, wf_local_ms local)
{
    int64_t time = local % WF_DAY_MS;

    return d->night_starts < d->night_ends ? time >= d->night_starts && time < d->night_ends
                                           : time >= d->night_starts || time < d->night_ends;
}

// Returns the next midnight, beginning or end of the night, or change of the clock.
static wf_unix_ms next_boundary(const struct wf_duty *d, const struct wf_zone *clock, wf_unix_ms at,
                                wf_local_ms local)
{
    int64_t time = local % WF_DAY_MS, next = WF_DAY_MS;

    if (d->night_starts > time)
        next = d->night_starts;
    if (d->night_ends > time)
        next = MIN(next, d->night_ends);
    for (unsigned i = 1; i < clock->n; i++)
        if (clock->parts[i].from > at)
            return MIN(clock->parts[i].from, at + next - time);
    return at + next - time;
}

// Cuts a shift into pieces of one kind each, and keeps those in the period.
static void cut_shift(struct wf_duty *d, struct wf_duty_person *p, const struct shift *s,
                      GArray *pieces)
{
    for (struct piece piece = {.from = s->from}; piece.from < s->until; piece.from = piece.until) {
        const struct own_zone *own = own_zone_at(p, piece.from);
        const struct wf_duty_zone *zone = own->zone ? own->zone : s->zone;
        wf_local_ms local = wf_zone_shows(&zone->clock, piece.from);
        int64_t day = local / WF_DAY_MS;
        piece.until = next_boundary(d, &zone->clock, piece.from, local);
        piece.until = MIN(piece.until, MIN(s->until, own->until));
        if (day < d->first_day || day > d->last_day)
            continue;
        if (s->holidays && wf_day_set_has(s->holidays, day))
            piece.kind = WF_DUTY_HOLIDAY;
        else if (d->weekend >> wf_date_weekday(day) & 1)
            piece.kind = WF_DUTY_WEEKEND;
        else
            piece.kind = wf_duty_is_night(d, local) ? WF_DUTY_NIGHT : WF_DUTY_WEEKDAY;
        g_array_append_val(pieces, piece);
        wf_duty_note_zone(d, p, zone);
    }
}

// Shifts and pieces both begin with their start.
static int by_start(const void *a, const void *b)
{
    wf_unix_ms x = *(const wf_unix_ms *)a, y = *(const wf_unix_ms *)b;

    return (x > y) - (x < y);
}

// Removes the overlaps of sorted shifts, for shift_near(). True if there were any.
static bool remove_overlaps(GArray *shifts)
{
    wf_unix_ms covered = INT64_MIN;
    bool found = false;
    unsigned kept = 0;

    for (unsigned i = 0; i < shifts->len; i++) {
        struct shift s = g_array_index(shifts, struct shift, i);
        found |= s.from < covered;
        s.from = MAX(s.from, covered);
        covered = MAX(covered, s.until);
        if (s.from < s.until)
            g_array_index(shifts, struct shift, kept++) = s;
    }
    g_array_set_size(shifts, kept);
    return found;
}

// For each kind, measures the union of the pieces of that kind or a later one. The differences are the result.
static void count_person(struct wf_duty *d, struct wf_duty_person *p, GArray *pieces)
{
    wf_unix_ms covered[WF_DUTY_KINDS] = {0};

    g_array_set_size(pieces, 0);
    g_array_sort(p->shifts, by_start);
    for (unsigned i = 0; i < p->shifts->len; i++)
        cut_shift(d, p, &g_array_index(p->shifts, struct shift, i), pieces);
    if (remove_overlaps(p->shifts))
        g_array_sort(pieces, by_start);
    for (unsigned i = 0; i < pieces->len; i++) {
        const struct piece *piece = &g_array_index(pieces, struct piece, i);
        for (unsigned k = 0; k <= piece->kind; k++) {
            p->ms[k] += MAX(piece->until - MAX(piece->from, covered[k]), 0);
            covered[k] = MAX(covered[k], piece->until);
        }
    }
    for (int k = 0; k + 1 < WF_DUTY_KINDS; k++)
        p->ms[k] -= p->ms[k + 1];
}

// A misspelt name must not look like a month without shifts.
static int check_schedules(struct wf_duty *d, struct wf_err *err)
{
    struct wf_db *db = d->r->db;
    ProtobufCMessage *s;
    int rc = WF_OK;

    for (size_t i = 0; i < d->n_only && rc == WF_OK; i++)
        if (wf_schema_version(db) < WF_SCHEMA_4 ||
            !wf_db_int(db, 0, "SELECT 1 FROM past_settings WHERE kind = ? AND name = ?", "is",
                       (int64_t)WF__CONFIG_CHANGED__THING_SCHEDULE, d->only[i]))
            rc = wf_thing_get(d->r, &wf_kind_schedule, d->only[i], &s, err);
    return rc;
}

int wf_duty_count(struct wf_duty *d, struct wf_err *err)
{
    g_autoptr(GArray) pieces = g_array_new(false, false, sizeof(struct piece));
    GHashTableIter it;
    void *person;
    int rc = check_schedules(d, err);

    if (rc == WF_OK)
        rc = read_shifts(d, err);
    g_hash_table_iter_init(&it, d->people);
    while (rc == WF_OK && g_hash_table_iter_next(&it, NULL, &person)) {
        count_person(d, person, pieces);
        rc = check_effort(d, err);
    }
    return rc;
}
