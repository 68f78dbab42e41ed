// SPDX-License-Identifier: Apache-2.0
#include "state/status_page/announcement.h"

#include <string.h>
#include <sys/param.h>

#include "proto/time.h"
#include "state/core/db/rows.h"
#include "state/maintenance/maintenance_windows.h"
#include "state/status_page/auto_post.h"
#include "state/status_page/post_edit.h"
#include "state/status_page/stories.h"

#define OWNER_PREFIX   "maintenance/"
#define COMPLETED_TEXT "The maintenance is over."

static const int64_t NOTICE_MS = INT64_C(7) * 24 * 3600000;

// A maintenance's newest entries, each as its newest bulletin. Repeating work may have a window that overruns, the
// next window, and a cancelled one between them.
enum { RECENT = 3 };
struct entries {
    Wf__Bulletin *newest_first[RECENT];
    size_t n;
};

static const char *owner_of(struct wf_op *op, const char *name)
{
    return wf_arena_printf(op->arena, OWNER_PREFIX "%s", name);
}

static struct entries read_entries(struct wf_op *op, const char *name)
{
    struct wf_db *db = &op->s->db;
    struct entries entries = {0};
    int64_t numbers[RECENT];
    size_t n = wf_rows_numbers(
        db,
        wf_db_query(db, "SELECT newest FROM stories WHERE owner = ? ORDER BY id DESC LIMIT ?", "si",
                    owner_of(op, name), (int64_t)RECENT),
        numbers, RECENT);

    for (size_t i = 0; i < n; i++) {
        entries.newest_first[entries.n] = wf_bulletin_read(db, op->arena, numbers[i]);
        entries.n += entries.newest_first[entries.n] != NULL;
    }
    return entries;
}

static void publish(struct wf_op *op, const Wf__Maintenance *m, Wf__Bulletin *b)
{
    wf_story_add(op, owner_of(op, m->name), b);
    wf_auto_post_maintenance_changed(op);
}

static void describe(Wf__Bulletin *b, const Wf__Maintenance *m, struct wf_work_window window)
{
    b->title = m->display_name;
    b->groups = m->groups;
    b->n_groups = m->n_groups;
    b->starts_ms = window.starts;
    b->ends_ms = window.ends;
}

// --- the end ---

static void cancel(struct wf_op *op, const Wf__Maintenance *m, const Wf__Bulletin *last)
{
    Wf__Bulletin *b = wf_bulletin_after(op->arena, last);

    b->kind = WF__BULLETIN_KIND__CANCELLED;
    b->level = WF__STORY_LEVEL__UNSPECIFIED;
    b->body = "This maintenance will not take place.";
    publish(op, m, b);
}

// b continues the entry, and has the times at which the work really took place. A text that has changed since
// customers last read it is the closing text.
static void complete(struct wf_op *op, const Wf__Maintenance *m, Wf__Bulletin *b)
{
    b->kind = WF__BULLETIN_KIND__COMPLETED;
    b->level = WF__STORY_LEVEL__UNSPECIFIED;
    b->outage_end_ms = b->ends_ms;
    b->body = strcmp(m->body, b->body) != 0 ? m->body : COMPLETED_TEXT;
    publish(op, m, b);
}

static void complete_before_schema_8(struct wf_op *op, const Wf__Maintenance *m,
                                     const Wf__Bulletin *last)
{
    Wf__Bulletin *b = wf_bulletin_after(op->arena, last);

    b->kind = WF__BULLETIN_KIND__COMPLETED;
    b->level = WF__STORY_LEVEL__UNSPECIFIED;
    b->body = COMPLETED_TEXT;
    publish(op, m, b);
}

// Completes the entry at its own end, at the end of the whole series, or now, whichever comes first.
static void complete_by_now(struct wf_op *op, const Wf__Maintenance *m, const Wf__Bulletin *last)
{
    Wf__Bulletin *b = wf_bulletin_after(op->arena, last);
    wf_unix_ms limit = wf_timestamp_ms(m->ends_at);

    if (!wf_has_schema(op, WF_SCHEMA_8)) {
        complete_before_schema_8(op, m, last);
        return;
    }
    if (limit > b->starts_ms)
        b->ends_ms = MIN(b->ends_ms, limit);
    b->ends_ms = MAX(b->starts_ms, MIN(b->ends_ms, op->time));
    complete(op, m, b);
}

// For an open entry whose window the maintenance no longer has.
static void close_entry(struct wf_op *op, const Wf__Maintenance *m, const Wf__Bulletin *last)
{
    if (last->level == WF__STORY_LEVEL__PLANNED && last->starts_ms > op->time)
        cancel(op, m, last);
    else
        complete_by_now(op, m, last);
}

// Rewrites the bulletin that has completed the entry.
static void correct(struct wf_op *op, const Wf__Maintenance *m, const Wf__Bulletin *last,
                    struct wf_work_window window)
{
    const Wf__Bulletin *announced = wf_bulletin_before(op, last->story, last->number);
    Wf__Bulletin b = *last;

    describe(&b, m, window);
    if (!announced || strcmp(m->body, announced->body) != 0)
        b.body = m->body;
    if (wf_bulletin_is_same(last, &b))
        return;
    if (b.starts_ms != last->starts_ms || b.ends_ms != last->ends_ms)
        b.corrected_ms = op->time;
    b.outage_end_ms = b.ends_ms;
    b.edited_ms = op->time;
    wf_story_mark_revised(op, (int64_t)b.story, last->starts_ms);
    wf_bulletin_store(op, &b);
    wf_story_refresh(op, b.story);
}

// last is the open entry, or NULL for work that is announced only after its end.
static void finish(struct wf_op *op, const Wf__Maintenance *m, const Wf__Bulletin *last,
                   struct wf_work_window window)
{
    Wf__Bulletin *b = wf_bulletin_after(op->arena, last);

    describe(b, m, window);
    b->same = !last;
    complete(op, m, b);
}

// --- work that is scheduled or in progress ---

// last is the entry to continue, or NULL.
static Wf__Bulletin *next_bulletin(struct wf_op *op, const Wf__Maintenance *m,
                                   const Wf__Bulletin *last, struct wf_work_window window)
{
    Wf__Bulletin *b = wf_bulletin_after(op->arena, last);
    bool begun = window.starts <= op->time;

    describe(b, m, window);
    b->body = m->body;
    b->level = begun ? WF__STORY_LEVEL__MAINTENANCE : WF__STORY_LEVEL__PLANNED;
    b->kind = last && b->level == last->level ? WF__BULLETIN_KIND__UPDATE
              : begun                         ? WF__BULLETIN_KIND__BEGUN
                                              : WF__BULLETIN_KIND__SCHEDULED;
    return b;
}

static Wf__BulletinKind kind_of_change(const Wf__Bulletin *last, const Wf__Bulletin *b)
{
    bool later = b->ends_ms > last->ends_ms;

    if (b->level == WF__STORY_LEVEL__MAINTENANCE)
        return later && last->level != WF__STORY_LEVEL__PLANNED ? WF__BULLETIN_KIND__EXTENDED
                                                                : b->kind;
    if (b->starts_ms != last->starts_ms || b->ends_ms < last->ends_ms)
        return WF__BULLETIN_KIND__RESCHEDULED;
    return later ? WF__BULLETIN_KIND__EXTENDED : b->kind;
}

static void announce(struct wf_op *op, const Wf__Maintenance *m, const Wf__Bulletin *last,
                     struct wf_work_window window)
{
    Wf__Bulletin *b = next_bulletin(op, m, last, window);

    if (last && wf_bulletin_is_same(last, b))
        return;
    if (last)
        b->kind = kind_of_change(last, b);
    if (last && last->starts_ms <= op->time && last->starts_ms != b->starts_ms)
        wf_story_mark_revised(op, (int64_t)b->story, last->starts_ms); // it may leave that month
    publish(op, m, b);
}

static bool is_too_early(const struct wf_op *op, struct wf_work_window window)
{
    return window.repeats && window.starts - NOTICE_MS > op->time;
}

static wf_unix_ms next_change(const struct wf_op *op, struct wf_work_window window)
{
    if (window.ends <= op->time)
        return 0;
    if (is_too_early(op, window))
        return window.starts - NOTICE_MS;
    return window.starts > op->time ? window.starts : window.ends;
}

// Returns the entry that stands for the window, although the window may have moved. NULL: it needs a new entry.
static const Wf__Bulletin *find_entry(const struct wf_op *op, const struct entries *entries,
                                      struct wf_work_window window)
{
    if (entries->n == 0 || window.ends == 0)
        return NULL;
    const Wf__Bulletin *newest = entries->newest_first[0];
    if (!window.repeats && newest->level != 0)
        return newest;
    for (size_t i = 0; i < entries->n; i++) {
        const Wf__Bulletin *b = entries->newest_first[i];
        if (b->kind != WF__BULLETIN_KIND__CANCELLED && b->starts_ms < window.ends &&
            window.starts < b->ends_ms)
            return b;
    }
    if (window.ends <= op->time)
        return newest->kind == WF__BULLETIN_KIND__COMPLETED ? newest : NULL;
    return newest->level != 0 && newest->starts_ms > op->time && !is_too_early(op, window) ? newest
                                                                                           : NULL;
}

// Until schema 9, a change after the end never reached the finished entry.
static void follow_before_schema_9(struct wf_op *op, const Wf__Maintenance *m,
                                   struct wf_work_window window)
{
    Wf__Bulletin *last = wf_story_newest(&op->s->db, op->arena, owner_of(op, m->name));

    if (last && last->level == 0)
        last = NULL;
    if (window.ends > op->time && !is_too_early(op, window)) {
        publish(op, m, next_bulletin(op, m, last, window));
    } else if (last && window.repeats) {
        close_entry(op, m, last);
    } else if (last && !wf_has_schema(op, WF_SCHEMA_8)) {
        complete_before_schema_8(op, m, last);
    } else if (last) {
        last->starts_ms = window.starts;
        last->ends_ms = window.ends;
        complete(op, m, wf_bulletin_after(op->arena, last));
    }
}

static void follow(struct wf_op *op, const Wf__Maintenance *m, struct wf_work_window window)
{
    const struct entries entries = read_entries(op, m->name);
    const Wf__Bulletin *entry = find_entry(op, &entries, window);
    bool over = window.ends <= op->time;

    for (size_t i = 0; i < entries.n; i++) {
        const Wf__Bulletin *other = entries.newest_first[i];
        bool is_next = window.repeats && entry && other->starts_ms >= window.ends;
        if (other != entry && other->level != 0 && !is_next)
            close_entry(op, m, other);
    }
    if (window.ends == 0 || (!entry && is_too_early(op, window)))
        return;
    if (!over)
        announce(op, m, entry, window);
    else if (entry && entry->level == 0)
        correct(op, m, entry, window);
    else
        finish(op, m, entry, window);
}

wf_unix_ms wf_announcement_follow(struct wf_op *op, const Wf__Maintenance *m,
                                  struct wf_work_window window)
{
    if (wf_has_schema(op, WF_SCHEMA_9))
        follow(op, m, window);
    else
        follow_before_schema_9(op, m, window);
    return next_change(op, window);
}

void wf_announcement_begin(struct wf_op *op, const char *name)
{
    if (wf_has_schema(op, WF_SCHEMA_9))
        wf_db_run(&op->s->db, "UPDATE stories SET owner = ? WHERE owner = ?", "ss", OWNER_PREFIX,
                  owner_of(op, name));
}

void wf_announcement_end(struct wf_op *op, const Wf__Maintenance *m)
{
    const struct entries entries = read_entries(op, m->name);

    for (size_t i = 0; i < entries.n; i++) {
        const Wf__Bulletin *last = entries.newest_first[i];
        if (last->level == WF__STORY_LEVEL__PLANNED)
            cancel(op, m, last);
        else if (last->level != 0)
            complete_by_now(op, m, last);
    }
}

bool wf_announcement_is_open(struct wf_op *op, const char *name)
{
    return wf_db_int(&op->s->db, 0, "SELECT 1 FROM stories WHERE owner = ? AND level <> 0", "s",
                     owner_of(op, name)) != 0;
}

// --- while the cluster stands still ---

static Wf__Bulletin *overdue_bulletin(struct wf_arena *a, const Wf__Bulletin *last,
                                      Wf__BulletinKind kind)
{
    Wf__Bulletin *b = wf_bulletin_after(a, last);
    bool over = kind == WF__BULLETIN_KIND__COMPLETED;

    b->kind = kind;
    b->number = last->number + 1;
    b->at_ms = MAX(over ? b->ends_ms : b->starts_ms, last->at_ms);
    b->level = over ? WF__STORY_LEVEL__UNSPECIFIED : WF__STORY_LEVEL__MAINTENANCE;
    b->outage_end_ms = over ? b->ends_ms : 0;
    b->body = over ? COMPLETED_TEXT : b->body;
    return b;
}

static struct wf_overdue_entry follow_times(struct wf_arena *a, const Wf__Bulletin *last,
                                            wf_unix_ms now)
{
    bool begins = last->level == WF__STORY_LEVEL__PLANNED && last->starts_ms <= now;
    const Wf__Bulletin *begun = begins ? overdue_bulletin(a, last, WF__BULLETIN_KIND__BEGUN) : last;
    struct wf_overdue_entry e = {0};

    if (last->ends_ms <= now)
        e.newer[e.n++] = overdue_bulletin(a, begun, WF__BULLETIN_KIND__COMPLETED);
    if (begins)
        e.newer[e.n++] = begun;
    return e;
}

size_t wf_announcement_overdue(struct wf_db *db, struct wf_arena *a, const Wf__Maintenance *m,
                               wf_unix_ms now, struct wf_overdue_entry out[WF_OVERDUE_ENTRIES])
{
    struct wf_window w;
    bool unannounced = wf_maintenance_repeats(m) && wf_window_running(db, a, m, now, &w);
    size_t n = 0;
    sqlite3_stmt *q =
        wf_db_query(db, "SELECT newest FROM stories WHERE owner = ? ORDER BY id DESC LIMIT ?", "si",
                    wf_arena_printf(a, OWNER_PREFIX "%s", m->name), (int64_t)RECENT);

    static_assert(RECENT + 1 <= WF_OVERDUE_ENTRIES);
    while (wf_db_next(db, q)) {
        const Wf__Bulletin *last = wf_bulletin_read(db, a, sqlite3_column_int64(q, 0));
        if (!last || last->level == 0)
            continue;
        unannounced = unannounced && (last->ends_ms <= w.starts || last->starts_ms >= w.ends);
        out[n] = follow_times(a, last, now);
        n += out[n].n > 0;
    }
    if (unannounced) {
        Wf__Bulletin *b = wf_bulletin_after(a, NULL);
        describe(b, m, (struct wf_work_window){w.starts, w.ends, true});
        b->body = m->body;
        out[n++] = (struct wf_overdue_entry){{overdue_bulletin(a, b, WF__BULLETIN_KIND__BEGUN)}, 1};
    }
    return n;
}
