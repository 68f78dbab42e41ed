// SPDX-License-Identifier: Apache-2.0
#include "query/alerts/restored_suppressions.h"

#include <sys/param.h>

#include "base/text/date.h"
#include "proto/time.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/queries/reader.h"
#include "state/maintenance/maintenance_windows.h"
#include "state/alert_rules/silence.h"

#define TIME_FORMAT "%Y-%m-%d %H:%M UTC"

enum { NAMES_SHOWN = 3 };

struct listing {
    struct wf_db *db;
    struct wf_arena *a;
    wf_unix_ms restored_at, now;
    struct wf_suppression **last;
};

static void add(struct listing *l, const char *kind, const char *name, const char *scope,
                const char *times, bool unbroken)
{
    struct wf_suppression *s = wf_arena_alloc(l->a, sizeof *s);

    *s = (struct wf_suppression){wf_arena_printf(l->a, "%s %s: %s, %s", kind, name, scope, times),
                                 unbroken, nullptr};
    *l->last = s;
    l->last = &s->next;
}

// ends is 0 if there is no end.
static const char *times_of(const struct listing *l, wf_unix_ms starts, wf_unix_ms ends,
                            bool repeats)
{
    const char *text = repeats ? "repeating " : "";

    if (starts > l->now)
        text = wf_arena_printf(l->a, "%sfrom %s ", text, WF_UTC_TEXT(starts, TIME_FORMAT));
    return ends ? wf_arena_printf(l->a, "%suntil %s", text, WF_UTC_TEXT(ends, TIME_FORMAT))
                : wf_arena_printf(l->a, "%swithout end", text);
}

static const char *first_names(struct wf_arena *a, const char *const *names, size_t n)
{
    const char *text = names[0];

    for (size_t i = 1; i < MIN(n, NAMES_SHOWN); i++)
        text = wf_arena_printf(a, "%s, %s", text, names[i]);
    return n > NAMES_SHOWN ? wf_arena_printf(a, "%s and %zu more", text, n - NAMES_SHOWN) : text;
}

static void add_silence(struct listing *l, const void *thing)
{
    const Wf__Silence *s = thing;
    wf_unix_ms ends = wf_timestamp_ms(s->ends_at), until;
    const char *scope =
        *s->service ? wf_arena_printf(l->a, "service %s", s->service) : "all services";

    if (wf_timestamp_ms(s->updated_at) >= l->restored_at || (s->ends_at && ends <= l->now))
        return;
    if (s->n_matchers > 0)
        scope = wf_arena_printf(l->a, "some alerts of %s", scope);
    add(l, "silence", s->name, scope,
        times_of(l, wf_timestamp_ms(s->starts_at), ends, s->n_hours > 0 || *s->monthly),
        wf_silence_is_active(l->db, l->a, s, l->restored_at, &until) && until > l->now);
}

static void add_maintenance(struct listing *l, const void *thing)
{
    const Wf__Maintenance *m = thing;
    struct wf_window w;

    if (wf_timestamp_ms(m->updated_at) >= l->restored_at ||
        !wf_window_next(l->db, l->a, m, l->now, &w))
        return;
    const char *scope = m->n_services == 0
                            ? "status page only"
                            : wf_arena_printf(l->a, "service%s %s", m->n_services > 1 ? "s" : "",
                                              first_names(l->a, m->services, m->n_services));
    bool repeats = wf_maintenance_repeats(m);
    add(l, "maintenance", m->name, scope,
        times_of(l, w.starts, repeats ? wf_timestamp_ms(m->ends_at) : w.ends, repeats),
        m->n_services > 0 && w.starts <= l->restored_at);
}

static void add_service(struct listing *l, const void *thing)
{
    const Wf__Service *s = thing;
    wf_unix_ms starts = wf_timestamp_ms(s->maintenance_starts_at);
    wf_unix_ms ends = wf_timestamp_ms(s->maintenance_ends_at);

    if (wf_timestamp_ms(s->updated_at) < l->restored_at && ends > l->now)
        add(l, "service", s->name, "in maintenance", times_of(l, starts, ends, false),
            starts <= l->restored_at);
}

static void add_each(struct listing *l, Wf__ConfigChanged__ThingCase kind,
                     const ProtobufCMessageDescriptor *type,
                     void (*add_one)(struct listing *l, const void *thing))
{
    sqlite3_stmt *q = wf_db_query(l->db, "SELECT doc FROM things WHERE kind = ? ORDER BY name", "i",
                                  (int64_t)kind);

    while (wf_db_next(l->db, q)) {
        const void *thing = wf_row_doc(l->db, l->a, type, q);
        if (thing)
            add_one(l, thing);
    }
}

int wf_state_restored_suppressions(struct wf_state_reader *r, struct wf_arena *a,
                                   wf_unix_ms restored_at, wf_unix_ms now,
                                   struct wf_suppression **first, struct wf_err *err)
{
    struct listing l = {r->db, a, restored_at, now, first};
    bool begun = wf_reader_begin(r);

    *first = nullptr;
    add_each(&l, WF__CONFIG_CHANGED__THING_MAINTENANCE, &wf__maintenance__descriptor,
             add_maintenance);
    if (wf_schema_version(r->db) < WF_SCHEMA_9)
        add_each(&l, WF__CONFIG_CHANGED__THING_SERVICE, &wf__service__descriptor, add_service);
    add_each(&l, WF__CONFIG_CHANGED__THING_SILENCE, &wf__silence__descriptor, add_silence);
    return wf_reader_end(r, begun, WF_OK, err);
}

wf_unix_ms wf_state_restored_at(struct wf_state_reader *r)
{
    struct wf_err ignored; // the next query reports a damaged state
    wf_unix_ms at = wf_mark(r->db, WF_MARK_LOST, "", "end");

    return wf_reader_finish(r, WF_OK, &ignored) == WF_OK ? MAX(at, 0) : 0;
}
