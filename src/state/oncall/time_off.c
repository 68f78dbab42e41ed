// SPDX-License-Identifier: Apache-2.0
#include "state/oncall/time_off.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/limits/schedules.h"
#include "proto/names.h"
#include "proto/time.h"
#include "state/auth/access.h"
#include "state/auth/users.h"
#include "state/core/hooks.h"
#include "state/core/queries/page.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/queries/team_filter.h"
#include "state/core/resources/things.h"
#include "state/oncall/override_rules.h"
#include "state/oncall/time_off_cover.h"
#include "state/oncall/user_shifts.h"

// --- the table ----------------------------------------------------------------------------------

static bool has_table(struct wf_db *db)
{
    return wf_schema_version(db) >= WF_SCHEMA_4;
}

bool wf_time_off_any(struct wf_db *db, wf_unix_ms after)
{
    return has_table(db) &&
           wf_db_int(db, 0, "SELECT 1 FROM time_off WHERE ends_at > ? LIMIT 1", "i", after);
}

size_t wf_time_off_between(struct wf_db *db, struct wf_arena *a, const char *user, wf_unix_ms from,
                           wf_unix_ms until, Wf__TimeOff ***out)
{
    size_t n = 0;

    *out = NULL;
    if (!has_table(db))
        return 0;
    sqlite3_stmt *q = wf_db_query(
        db, "SELECT doc, starts_at FROM time_off WHERE user = ? AND ends_at > ? ORDER BY ends_at",
        "si", user, from);
    while (wf_db_next(db, q) && sqlite3_column_int64(q, 1) < until) {
        Wf__TimeOff *t = wf_row_doc(db, a, &wf__time_off__descriptor, q);
        if (t)
            *out = wf_arena_grow(a, *out, n++, t);
    }
    wf_db_done(q);
    return n;
}

bool wf_time_off_contains(const Wf__TimeOff *t, const Wf__Override *o)
{
    return o->offered && !o->in_return && strcmp(o->instead_of, t->user) == 0 &&
           wf_timestamp_ms(t->starts_at) <= wf_timestamp_ms(o->starts_at) &&
           wf_timestamp_ms(o->ends_at) <= wf_timestamp_ms(t->ends_at);
}

const char *wf_time_off_of(struct wf_db *db, struct wf_arena *a, const Wf__Override *o)
{
    wf_unix_ms from = wf_timestamp_ms(o->starts_at);
    Wf__TimeOff **list;

    return o->offered && wf_time_off_between(db, a, o->instead_of, from, from + 1, &list) > 0 &&
                   wf_time_off_contains(list[0], o)
               ? list[0]->id
               : "";
}

// Lists the overrides and requests in the user's schedules that overlap the time off, and that `matches` accepts.
static size_t find_overrides(struct wf_op *op, const Wf__TimeOff *t,
                             bool (*matches)(const Wf__TimeOff *t, const Wf__Override *o),
                             Wf__Override ***out)
{
    const char **schedules;
    size_t n = 0;

    *out = NULL;
    for (size_t s = 0, all = wf_shifts_schedules_of(op, t->user, &schedules); s < all; s++) {
        Wf__Override **list;
        size_t found = wf_overrides_between(&op->s->db, op->arena, schedules[s],
                                            MAX(op->time, wf_timestamp_ms(t->starts_at)),
                                            wf_timestamp_ms(t->ends_at), &list);
        for (size_t i = 0; i < found; i++)
            if (matches(t, list[i]))
                *out = wf_arena_grow(op->arena, *out, n++, list[i]);
    }
    return n;
}

size_t wf_time_off_requests(struct wf_op *op, const Wf__TimeOff *t, Wf__Override ***out)
{
    return find_overrides(op, t, wf_time_off_contains, out);
}

Wf__TimeOff *wf_time_off_find(struct wf_db *db, struct wf_arena *a, const char *id)
{
    return wf_rows_doc(db, a, &wf__time_off__descriptor,
                       wf_db_query(db, "SELECT doc FROM time_off WHERE id = ?", "i",
                                   (int64_t)wf_id_number("off-", id)));
}

Wf__TimeOff *wf_need_time_off(struct wf_op *op, const char *id)
{
    Wf__TimeOff *t = wf_time_off_find(&op->s->db, op->arena, id);

    if (!t)
        wf_refuse_at(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_NAME, "id", 0, "there is no time off \"%s\"",
                     wf_arena_cut(op->arena, id, WF_USER_NAME_MAX));
    return t;
}

static void record(struct wf_op *op, Wf__TimeOff *t, int action, const char *verb)
{
    wf_thing_event(op, action, &t->base,
                   wf_arena_printf(op->arena, "%s %s time off for %s from %s until %s", op->display,
                                   verb, t->user, wf_override_time(op, t->starts_at),
                                   wf_override_time(op, t->ends_at)));
}

static void drop(struct wf_op *op, Wf__TimeOff *t, const char *verb)
{
    wf_db_run(&op->s->db, "DELETE FROM time_off WHERE id = ?", "i",
              (int64_t)wf_id_number("off-", t->id));
    record(op, t, WF__CONFIG_ACTION__DELETED, verb);
}

static void put(struct wf_op *op, Wf__TimeOff *t)
{
    enum { EXPIRED_AT_ONCE = 20 };
    struct wf_db *db = &op->s->db;
    bool known = *t->id;

    if (!known)
        t->id = wf_arena_printf(op->arena, "off-%" PRIu64, op->s->meta.last_seq + 1);
    record(op, t, known ? WF__CONFIG_ACTION__UPDATED : WF__CONFIG_ACTION__CREATED,
           known ? "changed" : "added");
    struct wf_bytes doc = wf_row_pack(op->arena, &t->base);
    wf_db_run(db, "INSERT OR REPLACE INTO time_off VALUES(?, ?, ?, ?, ?)", "isiib",
              (int64_t)wf_id_number("off-", t->id), t->user, wf_timestamp_ms(t->starts_at),
              wf_timestamp_ms(t->ends_at), doc.data, doc.len);
    wf_db_run(db,
              "DELETE FROM time_off WHERE id IN (SELECT id FROM time_off WHERE ends_at < ?"
              " ORDER BY ends_at, id LIMIT ?)",
              "ii", op->time - WF_SHIFTS_DAYS * INT64_C(86400000), (int64_t)EXPIRED_AT_ONCE);
    wf_db_run(db,
              "DELETE FROM time_off WHERE user = ?1 AND ends_at <= (SELECT ends_at FROM time_off"
              " WHERE user = ?1 AND ends_at <= ?2 ORDER BY ends_at DESC LIMIT 1 OFFSET ?3)",
              "sii", t->user, op->time, (int64_t)WF_TIME_OFF_MAX);
}

void wf_time_off_drop_user(struct wf_op *op, const char *user)
{
    if (wf_has_schema(op, WF_SCHEMA_4))
        wf_db_run(&op->s->db, "DELETE FROM time_off WHERE user = ?", "s", user);
}

bool wf_time_off_restore(struct wf_op *op, Wf__TimeOff *t)
{
    const char **schedules;
    Wf__TimeOff **others;

    if (wf_time_off_between(&op->s->db, op->arena, t->user, wf_timestamp_ms(t->starts_at),
                            wf_timestamp_ms(t->ends_at), &others) > 0)
        return false;
    put(op, t);
    for (size_t i = 0, n = wf_shifts_schedules_of(op, t->user, &schedules); i < n; i++)
        wf_cover_watch(op, schedules[i]);
    return true;
}

// --- changes ------------------------------------------------------------------------------------

static bool need_own(struct wf_op *op, const char *user)
{
    return wf_is(op, user) || wf_as_admin(op) ||
           wf_refuse(op, WF_PERMISSION_DENIED, WF_WHY_ROLE_TOO_LOW,
                     "only an admin can change somebody else's time off");
}

static const char *zone_of(struct wf_db *db, struct wf_arena *a, const char *user)
{
    const char *zone = wf_user_zone(db, a, user);

    return zone ? zone : "";
}

// Completes time off for a response, after it is stored. Tells its user what somebody else has done.
static void finish(struct wf_op *op, Wf__TimeOff *t, Wf__NoticeKind kind, bool has_cover)
{
    if (!wf_has_schema(op, WF_SCHEMA_9))
        return;
    t->time_zone = zone_of(&op->s->db, op->arena, t->user);
    if (!kind || op->dry || wf_is(op, t->user))
        return;
    struct wf_notice notice = {
        kind,
        wf_arena_printf(op->arena, "%s changed your time off.", op->display),
        {.starts_at = t->starts_at, .ends_at = t->ends_at, .number = has_cover}};
    wf_facts_set_caller(op, &notice.facts);
    op->s->hooks->notices_tell_of_shifts(op, t->user, "", &notice);
}

// Cancels the hours of the time off's requests that lie outside a period. Returns the number of deleted requests.
static size_t cancel_requests(struct wf_op *op, const Wf__TimeOff *t, struct wf_period kept)
{
    Wf__Override **list;
    size_t n = wf_time_off_requests(op, t, &list), cancelled = 0;

    for (size_t i = 0; i < n; i++) {
        Wf__Override *o = list[i];
        struct wf_period was = {wf_timestamp_ms(o->starts_at), wf_timestamp_ms(o->ends_at)};
        struct wf_period rest = {MAX(was.from, kept.from), MIN(was.until, kept.until)};
        if (rest.from >= rest.until) {
            wf_override_drop(op, o,
                             wf_arena_printf(op->arena, "%s cancelled the cover request %s in %s",
                                             op->display, o->id, o->schedule));
            list[cancelled++] = o;
        } else if (rest.from != was.from || rest.until != was.until) {
            o->starts_at = wf_arena_time(op->arena, rest.from);
            o->ends_at = wf_arena_time(op->arena, rest.until);
            wf_override_put(op, o,
                            wf_arena_printf(op->arena, "%s shortened the cover request %s in %s",
                                            op->display, o->id, o->schedule));
        }
    }
    if (cancelled > 0)
        op->s->hooks->notify_cover(op, WF_COVER_CANCELLED, list, cancelled);
    return cancelled;
}

// The pending requests show the reason too, and the user may have changed it because it says too much.
static void replace_reason(struct wf_op *op, const Wf__TimeOff *t, const char *before)
{
    Wf__Override **list;

    if (strcmp(before, t->reason) == 0)
        return;
    for (size_t i = 0, n = wf_time_off_requests(op, t, &list); i < n; i++) {
        Wf__Override *o = list[i];
        if (strcmp(o->reason, before) != 0)
            continue;
        o->reason = t->reason;
        wf_override_put(op, o,
                        wf_arena_printf(op->arena, "%s changed the cover request %s in %s",
                                        op->display, o->id, o->schedule));
    }
}

// Stores the period, merged with those that it overlaps. old is the time off that it replaces, or NULL.
// Returns NULL if the user has too many periods: a released client does not expect a refusal.
static Wf__TimeOff *store(struct wf_op *op, const struct wf_absence *asked, Wf__TimeOff *old)
{
    struct wf_db *db = &op->s->db;
    struct wf_period p = asked->period;
    Wf__TimeOff **overlapped, *t = old;
    size_t n = wf_time_off_between(db, op->arena, asked->user, p.from, p.until, &overlapped);

    if (!old && n == 0 &&
        wf_db_int(db, 0, "SELECT count(*) FROM time_off WHERE user = ? AND ends_at > ?", "si",
                  asked->user, op->time) >= WF_TIME_OFF_MAX)
        return NULL;
    if (old && p.from == op->time) // it has begun, and its past stays
        p.from = MIN(p.from, wf_timestamp_ms(old->starts_at));
    for (size_t i = 0; i < n; i++) {
        if (old && strcmp(old->id, overlapped[i]->id) == 0)
            continue;
        p.from = MIN(p.from, wf_timestamp_ms(overlapped[i]->starts_at));
        p.until = MAX(p.until, wf_timestamp_ms(overlapped[i]->ends_at));
        if (t)
            drop(op, overlapped[i], "merged");
        else
            t = overlapped[i];
    }
    if (old)
        cancel_requests(op, old, p);
    if (!t)
        t = WF_NEW(op->arena, Wf__TimeOff, wf__time_off__init);
    const char *reason = old || *asked->reason ? asked->reason : t->reason;
    if (p.from == wf_timestamp_ms(t->starts_at) && p.until == wf_timestamp_ms(t->ends_at) &&
        strcmp(reason, t->reason) == 0)
        return t;
    t->user = asked->user;
    t->starts_at = wf_arena_time(op->arena, p.from);
    t->ends_at = wf_arena_time(op->arena, p.until);
    const char *before = t->reason;
    t->reason = reason;
    put(op, t);
    if (old)
        replace_reason(op, t, before);
    return t;
}

// Returns whose time off is meant, and sets *old to the period that the request replaces. NULL after refusing.
static const char *need_absentee(struct wf_op *op, const Wf__RequestTimeOffRequest *r,
                                 Wf__TimeOff **old)
{
    *old = *r->id ? wf_need_time_off(op, r->id) : NULL;
    if (!wf_fits(op))
        return NULL;
    if (!*old && !*r->user)
        return op->actor->name;
    const char *user = *old ? (*old)->user : r->user;
    if (*r->user && strcmp(r->user, user) != 0)
        wf_refuse_field(op, WF_WHY_NOT_CHANGEABLE, "user", 0,
                        "this time off belongs to %s: delete it, and add new time off", user);
    else if (*old && wf_timestamp_ms((*old)->ends_at) <= op->time)
        wf_refuse_field(op, WF_WHY_NOT_CHANGEABLE, "id", 0,
                        "this time off has ended: add new time off");
    return wf_fits(op) && need_own(op, user) && wf_need_person(op, "user", user) ? user : NULL;
}

void wf_time_off_request(struct wf_op *op, const Wf__RequestTimeOffRequest *r)
{
    Wf__TimeOff *old;
    const struct wf_absence absence = {
        .user = need_absentee(op, r, &old),
        .period = {MAX(op->time, wf_timestamp_ms(r->starts_at)), wf_timestamp_ms(r->ends_at)},
        .to = r->to,
        .reason = r->reason};

    if (!absence.user)
        return;
    bool person = old || *r->user || wf_is(op, absence.user);
    wf_need_line(op, "reason", r->reason, 0, WF_TITLE_MAX);
    if (*r->to && wf_need_recipient(op, "to", r->to, WF__INCIDENT_ROLE__UNSPECIFIED) &&
        strcmp(r->to, absence.user) == 0)
        wf_refuse_field(op, WF_WHY_TWICE, "to", 0,
                        "you cannot cover for yourself: choose someone else");
    if (absence.period.until <= absence.period.from)
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "ends_at", 0,
                        "the absence must end in the future, and after it starts");
    const struct wf_cover_plan *plan = wf_need_cover_plan(op, &absence);
    if (!plan)
        return;
    Wf__RequestTimeOffResponse *response =
        WF_ANSWER(op, Wf__RequestTimeOffResponse, wf__request_time_off_response__init);
    uint64_t seq = op->s->meta.last_seq;
    if (person && wf_has_schema(op, WF_SCHEMA_4))
        response->time_off = store(op, &absence, old);
    response->n_requests = wf_cover_request(op, plan, &response->requests);
    for (size_t i = 0; response->time_off && i < response->n_requests; i++)
        response->requests[i]->time_off = response->time_off->id;
    if (response->time_off) // an HR system may send the same period every day
        finish(op, response->time_off,
               op->s->meta.last_seq == seq ? WF__NOTICE_KIND__UNSPECIFIED
               : wf_id_number("off-", response->time_off->id) > seq
                   ? WF__NOTICE_KIND__TIME_OFF_ADDED
                   : WF__NOTICE_KIND__TIME_OFF_CHANGED,
               response->n_requests > 0);
}

static bool covers(const Wf__TimeOff *t, const Wf__Override *o)
{
    return !o->offered && !o->no_effect && strcmp(o->instead_of, t->user) == 0;
}

void wf_time_off_delete(struct wf_op *op, const Wf__DeleteTimeOffRequest *r)
{
    Wf__TimeOff *t = wf_need_time_off(op, r->id);
    Wf__Override **overrides;

    if (!t || !need_own(op, t->user))
        return;
    Wf__DeleteTimeOffResponse *response =
        WF_ANSWER(op, Wf__DeleteTimeOffResponse, wf__delete_time_off_response__init);
    drop(op, t, "deleted");
    response->time_off = t;
    response->cancelled_requests = (uint32_t)cancel_requests(op, t, (struct wf_period){0, 0});
    bool upcoming = wf_timestamp_ms(t->ends_at) > op->time;
    if (upcoming)
        response->remaining_overrides = (uint32_t)find_overrides(op, t, covers, &overrides);
    finish(op, t, upcoming ? WF__NOTICE_KIND__TIME_OFF_DELETED : WF__NOTICE_KIND__UNSPECIFIED,
           response->remaining_overrides > 0);
}

// --- the list -----------------------------------------------------------------------------------

// True if the user is in one of the filter's teams, or in one of their schedules. verdicts caches the result.
static bool in_teams(struct wf_team_filter *teams, GHashTable *verdicts, const char *user,
                     wf_unix_ms at)
{
    struct wf_state_reader *r = teams->reader;
    const char **schedules = NULL;
    void *known;

    if (g_hash_table_lookup_extended(verdicts, user, NULL, &known))
        return known != NULL;
    struct wf_arena_mark mark = wf_arena_here(&r->arena);
    bool passes = wf_team_filter_passes_user(teams, user);
    size_t n = passes ? 0 : wf_schedules_of_user(r->db, &r->arena, user, at, &schedules);
    for (size_t i = 0; i < n && !passes; i++)
        passes = wf_team_filter_passes_name(teams, &wf_kind_schedule, schedules[i]);
    wf_arena_back(&r->arena, mark);
    teams->rows += teams->n_teams;
    g_hash_table_insert(verdicts, g_strdup(user), passes ? teams : NULL);
    return passes;
}

// A page token is the end and the number of the last row that was read: "1798572498000/17".
static sqlite3_stmt *select_rows(struct wf_db *db, const Wf__ListTimeOffRequest *q)
{
    char *slash = NULL;
    int64_t ends = *q->page_token ? strtoll(q->page_token, &slash, 10) : 0;
    int64_t id = slash && *slash ? strtoll(slash + 1, NULL, 10) : INT64_MAX;

    if (!*q->page_token)
        ends = wf_timestamp_ms(q->starts_at);
    if (*q->user)
        return wf_db_query(db,
                           "SELECT doc, user, starts_at, ends_at, id FROM time_off"
                           " WHERE user = ? AND ends_at > ? ORDER BY ends_at",
                           "si", q->user, ends);
    return wf_db_query(db,
                       "SELECT doc, user, starts_at, ends_at, id FROM time_off"
                       " WHERE (ends_at, id) > (?, ?) ORDER BY ends_at, id",
                       "ii", ends, id);
}

// Finding a zone may unpack a schedule, and a user has many periods.
static const char *cached_zone(struct wf_state_reader *r, GHashTable *zones, const char *user)
{
    const char *zone = g_hash_table_lookup(zones, user);

    if (zone)
        return zone;
    struct wf_arena_mark mark = wf_arena_here(&r->arena);
    g_autofree char *found = g_strdup(zone_of(r->db, &r->arena, user));
    wf_arena_back(&r->arena, mark);
    zone = wf_arena_text(&r->arena, found);
    g_hash_table_insert(zones, (void *)user, (void *)zone);
    return zone;
}

static void fill_page(struct wf_team_filter *teams, const Wf__ListTimeOffRequest *q,
                      struct wf_page *page, Wf__ListTimeOffResponse *response)
{
    g_autoptr(GHashTable) verdicts = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    g_autoptr(GHashTable) zones = g_hash_table_new(g_str_hash, g_str_equal);
    struct wf_state_reader *r = teams->reader;
    wf_unix_ms until = q->ends_at ? wf_timestamp_ms(q->ends_at) : INT64_MAX, last_end = 0;
    sqlite3_stmt *rows = select_rows(r->db, q);
    int64_t last_id = 0;

    for (; wf_db_next(r->db, rows); teams->rows++) {
        page->more = wf_team_filter_exhausted(teams);
        if (!page->more && sqlite3_column_int64(rows, 2) < until &&
            in_teams(teams, verdicts, wf_db_text(rows, 1), wf_timestamp_ms(q->starts_at))) {
            Wf__TimeOff *t = wf_row_doc(r->db, &r->arena, &wf__time_off__descriptor, rows);
            if (t)
                t->time_zone = cached_zone(r, zones, t->user);
            if (t && wf_page_take(page, &t->base, 0))
                response->time_off[response->n_time_off++] = t;
        }
        if (page->more)
            break;
        last_end = sqlite3_column_int64(rows, 3);
        last_id = sqlite3_column_int64(rows, 4);
    }
    wf_db_done(rows);
    if (page->more)
        response->next_page_token =
            wf_arena_printf(&r->arena, "%" PRId64 "/%" PRId64, last_end, last_id);
}

int wf_query_time_off(struct wf_state_reader *r, const Wf__ListTimeOffRequest *q,
                      ProtobufCMessage **out, struct wf_err *err)
{
    Wf__ListTimeOffResponse *response =
        WF_NEW(&r->arena, Wf__ListTimeOffResponse, wf__list_time_off_response__init);
    size_t digits = strspn(q->page_token, "0123456789");
    bool valid = !*q->page_token || (digits > 0 && q->page_token[digits] == '/');
    WF_SCOPED_TEAM_FILTER(teams);
    struct wf_page page;
    int rc = wf_page_begin(&page, q->page_size, valid ? "" : "invalid", err);

    if (rc == WF_OK)
        rc = wf_team_filter_begin(&teams, r, &q->base, err);
    if (rc == WF_OK && *q->user)
        rc = wf_need_known_user(r, q->user, err);
    if (rc != WF_OK)
        return rc;
    response->time_off = wf_reader_rows(r, page.size);
    if (*q->user)
        response->time_zone = zone_of(r->db, &r->arena, q->user);
    if (has_table(r->db))
        fill_page(&teams, q, &page, response);
    *out = &response->base;
    return WF_OK;
}
