// SPDX-License-Identifier: Apache-2.0
// Compares the shifts that the API shows before and after each step with the messages, and with the dry run.
#include <string.h>

#include "../facts.h"
#include "../stage.h"
#include "base/limits/schedules.h"
#include "proto/fields.h"
#include "shifts.h"
#include "state/core/queries/reader.h"

enum { SCHEDULES = 3, HOURLY_LIMIT = 20 };
#define DAY (24 * HOUR)

// A schedule is known by its display name, "r0" to "r2", which a rename keeps.
struct view {
    struct wf_arena arena;
    const Wf__Schedule *schedule[SCHEDULES];
    const Wf__GetShiftsResponse *shifts[SCHEDULES];
};

struct difference {
    int64_t gained, lost;
};

static struct {
    struct view views[2], *before, *after;
    const char *stored; // the rows from which `after` was read
    guint attempts;     // that have been checked
    GArray *changed_at[SHIFT_USERS];
} told;

void told_open(GPtrArray *violations)
{
    facts_open(violations);
    told = (typeof(told)){.before = &told.views[0], .after = &told.views[1], .stored = ""};
    for (int i = 0; i < 2; i++)
        wf_arena_init_sure(&told.views[i].arena);
    for (int u = 0; u < SHIFT_USERS; u++)
        told.changed_at[u] = g_array_new(FALSE, FALSE, sizeof(int64_t));
}

void told_close(void)
{
    for (int i = 0; i < 2; i++)
        wf_arena_free(&told.views[i].arena);
    for (int u = 0; u < SHIFT_USERS; u++)
        g_array_unref(told.changed_at[u]);
    facts_close();
}

// --- shifts ---

const Wf__Schedule *seen_schedule(const char *display_name)
{
    return told.after->schedule[display_name[1] - '0'];
}

// Reading a year of shifts after every timer would take most of a story's time. False if no row has changed.
static bool read_shifts(void)
{
    struct wf_db *db = current_reader()->db;
    char from[WF_RFC3339_SIZE], until[WF_RFC3339_SIZE];
    g_autoptr(GChecksum) sum = g_checksum_new(G_CHECKSUM_MD5);
    sqlite3_stmt *q = wf_db_query(db, "SELECT schedule || starts_at || doc FROM shifts", "");

    while (wf_db_next(db, q)) {
        const void *row = sqlite3_column_blob(q, 0);
        g_checksum_update(sum, row, sqlite3_column_bytes(q, 0));
    }
    if (g_str_equal(told.stored, g_checksum_get_string(sum)))
        return false;
    struct view *v = told.before;
    told.before = told.after;
    told.after = v;
    wf_arena_reset(&v->arena);
    memset(v->schedule, 0, sizeof v->schedule);
    memset(v->shifts, 0, sizeof v->shifts);
    told.stored = wf_arena_text(&v->arena, g_checksum_get_string(sum));
    const Wf__ListSchedulesResponse *all = READ(&v->arena, list_schedules, "{}");
    EACH (s, all, schedules) {
        int i = s->display_name[1] - '0';
        v->schedule[i] = s;
        v->shifts[i] =
            READ(&v->arena, get_shifts, "{'schedule':'%s','startsAt':'%s','endsAt':'%s'}", s->name,
                 wf_rfc3339(stage.now, from), wf_rfc3339(stage.now + 402 * DAY, until));
        g_assert(v->shifts[i] && v->shifts[i]->n_shifts < WF_SHIFTS_SHOWN_MAX);
    }
    return true;
}

static bool has_user(const Wf__Shift *s, const char *user)
{
    EACH (name, s, users)
        if (g_str_equal(name, user))
            return true;
    return false;
}

// Returns when the known shifts end.
static int64_t end_of(const Wf__GetShiftsResponse *r)
{
    return r && r->n_shifts > 0 ? time_of(r->shifts[r->n_shifts - 1]->ends_at) : NEVER;
}

// Whether the user is on call then. *next, at first 0, is the shift to start with, and *until is lowered to its end.
static bool is_on_call(const Wf__GetShiftsResponse *r, const char *user, int64_t at, size_t *next,
                       int64_t *until)
{
    while (r && *next < r->n_shifts && time_of(r->shifts[*next]->ends_at) <= at)
        ++*next;
    if (!r || *next == r->n_shifts)
        return false;
    const Wf__Shift *s = r->shifts[*next];
    bool begun = time_of(s->starts_at) <= at;
    *until = MIN(*until, time_of(begun ? s->ends_at : s->starts_at));
    return begun && has_user(s, user);
}

static struct difference difference_in(int schedule, const char *user, int64_t from, int64_t end)
{
    const Wf__GetShiftsResponse *before = told.before->shifts[schedule];
    const Wf__GetShiftsResponse *after = told.after->shifts[schedule];
    struct difference d = {0};
    size_t i = 0, k = 0;

    end = MIN(end, MIN(end_of(before), end_of(after)));
    for (int64_t at = from, until; at < end; at = until) {
        until = end;
        bool was = is_on_call(before, user, at, &i, &until);
        bool is = is_on_call(after, user, at, &k, &until);
        d.gained += is && !was ? until - at : 0;
        d.lost += was && !is ? until - at : 0;
    }
    return d;
}

static bool has_name(int schedule, const char *name)
{
    const Wf__Schedule *s = told.after->schedule[schedule] ? told.after->schedule[schedule]
                                                           : told.before->schedule[schedule];

    return s && g_str_equal(s->name, name);
}

// --- the dry run's report is complete ---

static int64_t ms_of(const Google__Protobuf__Duration *d)
{
    return d ? d->seconds * SECOND + d->nanos / 1000000 : 0;
}

static void check_report(const ProtobufCMessage *dry_run, int schedule, const char *user,
                         struct difference real)
{
    const Wf__ShiftReport *report = (const void *)wf_field_message(dry_run, "shift_report");
    struct difference said = {0};

    for (size_t i = 0; report && i < report->n_schedules; i++)
        EACH (u, report->schedules[i], users)
            if (has_name(schedule, report->schedules[i]->schedule) && g_str_equal(u->user, user))
                said = (struct difference){ms_of(u->gained), ms_of(u->lost)};
    REQUIRE(said.gained == real.gained && said.lost == real.lost, "S/report-differs",
            "%s gains %" G_GINT64_FORMAT " ms in r%d and loses %" G_GINT64_FORMAT
            ", but the dry run says %" G_GINT64_FORMAT " and %" G_GINT64_FORMAT,
            user, real.gained, schedule, real.lost, said.gained, said.lost);
}

// --- whoever's shifts change is told ---

static bool has_working_contact(const char *user)
{
    const Wf__ListUsersResponse *users = READ(&stage.scratch, list_users, "{}");
    const Wf__ListContactsResponse *contacts = READ(&stage.scratch, list_contacts, "{}");
    const Wf__ListProvidersResponse *providers = READ(&stage.scratch, list_providers, "{}");
    bool active = false;

    EACH (u, users, users)
        active |= g_str_equal(u->name, user) && u->role >= WF__ROLE__RESPONDER && !u->deactivation;
    EACH (c, contacts, contacts)
        EACH (p, providers, providers)
            if (g_str_equal(c->user, user) && c->verified && !c->disabled &&
                p->channel == c->channel && !p->disabled && health_of(p->name) == WORKING)
                return active;
    return false;
}

static bool is_over_limit(const GArray *changed_at)
{
    return changed_at->len >= HOURLY_LIMIT &&
           g_array_index(changed_at, int64_t, changed_at->len - HOURLY_LIMIT) > stage.now - HOUR;
}

static void check_periods(const char *user, const Wf__MessageFacts *f, bool shifts_differ)
{
    EACH (p, f, changed_periods) {
        int64_t from = time_of(p->starts_at), until = p->ends_at ? time_of(p->ends_at) : from + 1;
        struct difference d = {0};
        for (int s = 0; s < SCHEDULES && shifts_differ; s++)
            if (has_name(s, p->schedule))
                d = difference_in(s, user, from, until);
        REQUIRE((p->gained ? d.gained : d.lost) == until - from, "S/told-wrongly",
                "%s is told of %s a period in %s from %s", user, p->gained ? "gaining" : "losing",
                p->schedule, clock_of(from));
    }
}

// A timer's step may have several changes, and also a handoff.
static void check_messages_to(int u, const char *actor, bool shifts_differ, bool changed)
{
    const char *user = shift_users[u];
    int news = 0, handoffs = 0;

    for (guint i = told.attempts; i < seen.attempts->len; i++) {
        const struct attempt *a = seen.attempts->pdata[i];
        if (!a->notice || a->is_retry || a->health != WORKING || !g_str_equal(a->user, user))
            continue;
        news += a->notice->facts->n_changed_periods > 0;
        handoffs += a->notice->notice_kind == WF__NOTICE_KIND__SHIFT_CHANGE;
        if (actor)
            check_periods(user, a->notice->facts, shifts_differ);
    }
    bool is_author = actor && g_str_equal(actor, user);
    REQUIRE(!changed || is_author || news > 0 || is_over_limit(told.changed_at[u]) ||
                !has_working_contact(user),
            "S/untold", "the shifts of %s have changed", user);
    REQUIRE(news == 0 || !is_author, "S/author-told", "%s is told of their own change", user);
    REQUIRE(news == 0 || !actor || news + handoffs == 1, "S/told-twice",
            "%s gets %d messages about one change", user, news + handoffs);
    if (changed)
        g_array_append_val(told.changed_at[u], stage.now);
}

void check_told(const char *actor, const ProtobufCMessage *dry_run)
{
    bool shifts_differ = read_shifts();

    for (int u = 0; u < SHIFT_USERS; u++) {
        bool changed = false;
        for (int s = 0; s < SCHEDULES; s++) {
            struct difference d = shifts_differ ? difference_in(s, shift_users[u], stage.now, NEVER)
                                                : (struct difference){0};
            changed |= d.gained + d.lost > 0;
            if (dry_run)
                check_report(dry_run, s, shift_users[u], d);
        }
        check_messages_to(u, actor, shifts_differ, changed);
    }
    told.attempts = seen.attempts->len;
}
