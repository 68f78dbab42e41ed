// SPDX-License-Identifier: Apache-2.0
#include "state/core/streaks.h"

#include <stdio.h>
#include <sys/param.h>

#include "state/core/queries/reader.h"
#include "state/core/db/rows.h"

enum {
    DAY_MS = 86400000,
    QUIET_INTERVALS = 15,
    QUIET_MAX_MS = 2 * DAY_MS,
    REPORTS_PER_QUIET_TIME = 3,
};

static const struct rule {
    int64_t threshold;
    int64_t window_ms;  // failures count for so long after the success; 0: always
    bool needs_success; // failures of what has never worked do not count
    bool ends_silently; // no success will show the fix, so the quiet time is short
    int64_t gap_ms;     // a failure after a longer pause begins a new streak; 0: never
    int schema;         // that has added the kind, if it is later than 6
} rules[WF_STREAK_KINDS] = {
    [WF_STREAK_DELETED_KEY] = {2, .ends_silently = true},
    [WF_STREAK_HEARTBEAT] = {2, .needs_success = true, .ends_silently = true},
    [WF_STREAK_HOTLINE] = {3, .needs_success = true},
    [WF_STREAK_HOTLINE_URL] = {2, .needs_success = true},
    [WF_STREAK_WEBHOOK] = {3, .needs_success = true},
    [WF_STREAK_TAKEOVER] = {.threshold = 1},
    [WF_STREAK_HOSTNAME] = {1, .ends_silently = true},
    [WF_STREAK_MAILBOX] = {.threshold = 3},
    [WF_STREAK_OLD_CA] = {3, INT64_C(7) * DAY_MS, .needs_success = true, .ends_silently = true},
    [WF_STREAK_CHAT] = {.threshold = 1},
    [WF_STREAK_ABSENCE] = {3, .ends_silently = true, .gap_ms = INT64_C(30) * 60000},
    [WF_STREAK_TOKEN_ALERTS] = {1, .ends_silently = true, .schema = WF_SCHEMA_7},
    [WF_STREAK_TOKEN_OTHER] = {2, .ends_silently = true, .schema = WF_SCHEMA_7},
    [WF_STREAK_CHAT_GROUP] = {.threshold = 1, .schema = WF_SCHEMA_9},
};

// A mark's name is the kind and one of these fields, and its part is the streak's name.
enum field {
    CREATED, // when the traffic last worked, or else first failed
    COUNT,
    LAST,  // the time of the last failure
    SINCE, // when the count reached the threshold
    PAUSE, // the longest time between two failures since then
    PAGE,
    HARMLESS,
    FIELDS
};

struct mark_name {
    char text[24];
};

static struct mark_name mark_name(enum wf_streak_kind kind, enum field field)
{
    struct mark_name name;

    (void)snprintf(name.text, sizeof name.text, "%d/%d", kind, field);
    return name;
}

static int64_t get(struct wf_db *db, enum wf_streak_kind kind, const char *name, enum field field)
{
    return wf_mark(db, WF_MARK_REFUSALS, mark_name(kind, field).text, name);
}

static void set(struct wf_db *db, enum wf_streak_kind kind, const char *name, enum field field,
                int64_t value)
{
    wf_mark_set(db, WF_MARK_REFUSALS, mark_name(kind, field).text, name, value);
}

void wf_streak_forget(struct wf_op *op, enum wf_streak_kind kind, const char *name)
{
    struct wf_db *db = &op->s->db;

    if (!wf_has_schema(op, WF_SCHEMA_5) || (name && get(db, kind, name, CREATED) == 0))
        return;
    for (enum field field = CREATED; field < FIELDS; field++) {
        if (name)
            set(db, kind, name, field, 0);
        else
            wf_marks_drop(db, WF_MARK_REFUSALS, mark_name(kind, field).text);
    }
}

static void make_room(struct wf_op *op, enum wf_streak_kind kind)
{
    struct wf_db *db = &op->s->db;
    struct mark_name created = mark_name(kind, CREATED);
    const char *oldest = wf_rows_text(
        db, op->arena,
        wf_db_query(db,
                    "SELECT part, min(n) FROM marks WHERE kind = ? AND name = ?"
                    " GROUP BY name HAVING count(*) >= ?",
                    "isi", (int64_t)WF_MARK_REFUSALS, created.text, (int64_t)WF_STREAKS_MAX));

    if (oldest)
        wf_streak_forget(op, kind, oldest);
}

int64_t wf_streak_count(struct wf_db *db, enum wf_streak_kind kind, const char *name)
{
    return get(db, kind, name, COUNT);
}

void wf_streak_reset(struct wf_op *op, enum wf_streak_kind kind, const char *name)
{
    struct wf_db *db = &op->s->db;

    if (!wf_has_schema(op, WF_SCHEMA_5))
        return;
    if (get(db, kind, name, CREATED) == 0)
        make_room(op, kind);
    else if (wf_streak_count(db, kind, name) > 0)
        wf_streak_forget(op, kind, name);
    set(db, kind, name, CREATED, op->time);
}

static bool counts(struct wf_db *db, enum wf_streak_kind kind, const char *name, wf_unix_ms now)
{
    wf_unix_ms created = get(db, kind, name, CREATED);

    if (created != 0)
        return rules[kind].window_ms == 0 || now - created < rules[kind].window_ms;
    // The call log also has the calls from before schema 5.
    if (kind == WF_STREAK_HOTLINE || kind == WF_STREAK_HOTLINE_URL)
        return wf_db_int(db, 0, "SELECT 1 FROM hotline_calls WHERE hotline = ?", "s", name);
    return !rules[kind].needs_success;
}

void wf_streak_add(struct wf_op *op, enum wf_streak_kind kind, const char *name, uint32_t count)
{
    struct wf_db *db = &op->s->db;

    if (!wf_has_schema(op, MAX(WF_SCHEMA_5, rules[kind].schema)) ||
        !counts(db, kind, name, op->time))
        return;
    int64_t pause = op->time - get(db, kind, name, LAST);
    if (get(db, kind, name, CREATED) == 0 ||
        (rules[kind].gap_ms != 0 && pause > rules[kind].gap_ms))
        wf_streak_reset(op, kind, name);
    int64_t before = wf_streak_count(db, kind, name);
    if (before < rules[kind].threshold)
        set(db, kind, name, SINCE, op->time);
    else if (pause > get(db, kind, name, PAUSE))
        set(db, kind, name, PAUSE, pause);
    set(db, kind, name, COUNT, before + count);
    set(db, kind, name, LAST, op->time);
}

void wf_streak_add_page(struct wf_op *op, enum wf_streak_kind kind, const char *name, int64_t page)
{
    wf_streak_add(op, kind, name, 1);
    if (wf_streak_count(&op->s->db, kind, name) > 0)
        set(&op->s->db, kind, name, PAGE, page);
}

void wf_streak_note_harm(struct wf_op *op, enum wf_streak_kind kind, const char *name,
                         bool harmless)
{
    struct wf_db *db = &op->s->db;

    if (harmless && wf_streak_count(db, kind, name) == 0) {
        set(db, kind, name, HARMLESS, 1);
    } else if (!harmless && get(db, kind, name, HARMLESS)) {
        wf_streak_forget(op, kind, name);
        wf_streak_add(op, kind, name, 1);
    }
}

// The time grows with the sender's pauses, so that an hourly job does not open an alert every hour.
static int64_t quiet_ms(enum wf_streak_kind kind, struct wf_streak_clock clock, int64_t pause)
{
    int64_t ms = MAX(QUIET_INTERVALS * clock.interval_ms, 2 * pause);

    return rules[kind].ends_silently && ms < QUIET_MAX_MS ? ms : QUIET_MAX_MS;
}

bool wf_state_streak_needs_report(struct wf_state_reader *r, enum wf_streak_kind kind,
                                  const char *name, struct wf_streak_clock clock)
{
    bool needed = counts(r->db, kind, name, clock.now) &&
                  (wf_streak_count(r->db, kind, name) < rules[kind].threshold ||
                   clock.now - get(r->db, kind, name, LAST) >=
                       quiet_ms(kind, clock, 0) / REPORTS_PER_QUIET_TIME);

    return wf_reader_finish(r, WF_OK, NULL) == WF_OK && needed;
}

size_t wf_state_streaks(struct wf_state_reader *r, struct wf_arena *a, enum wf_streak_kind kind,
                        struct wf_streak_clock clock, struct wf_streak out[WF_STREAKS_MAX])
{
    struct wf_db *db = r->db;
    struct mark_name count = mark_name(kind, COUNT);
    size_t n = 0;
    sqlite3_stmt *q = wf_db_query(
        db, "SELECT part FROM marks WHERE kind = ? AND name = ? AND n >= ? ORDER BY part LIMIT ?",
        "isii", (int64_t)WF_MARK_REFUSALS, count.text, rules[kind].threshold,
        (int64_t)WF_STREAKS_MAX);

    while (wf_db_next(db, q)) {
        const char *name = wf_db_text(q, 0);
        int64_t pause = get(db, kind, name, PAUSE);
        if (clock.now - get(db, kind, name, LAST) < quiet_ms(kind, clock, pause))
            out[n++] = (struct wf_streak){.name = wf_arena_text(a, name),
                                          .page = get(db, kind, name, PAGE),
                                          .harmless = get(db, kind, name, HARMLESS) != 0,
                                          .fresh = pause < quiet_ms(kind, clock, 0) &&
                                                   clock.now - get(db, kind, name, SINCE) < DAY_MS};
    }
    return wf_reader_finish(r, WF_OK, NULL) == WF_OK ? n : 0;
}
