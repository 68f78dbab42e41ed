// SPDX-License-Identifier: Apache-2.0
#include "state/alert_rules/silence.h"

#include <glib.h>
#include <string.h>

#include "domain/pager/time/monthly.h"
#include "domain/pager/match/labels.h"
#include "domain/pager/match/matcher.h"
#include "domain/pager/match/matcher_syntax.h"
#include "proto/time.h"
#include "state/auth/grants.h"
#include "state/core/due.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/resources/things.h"
#include "state/paging.h"
#include "state/alerts/ledger.h"
#include "state/self_monitoring/operators.h"
#include "state/self_monitoring/owners.h"
#include "state/integrations/heartbeat.h"
#include "state/alert_rules/clocks.h"
#include "state/services/restriction.h"
#include "state/services/service_names.h"

static const int64_t DAY = 24 * 3600000;

// --- which services it applies to ---------------------------------------------------------------

// True for the service "watchfire", and for matchers such as service=~"web|watchfire" and source=Watchfire.
static bool names_self_monitoring(const Wf__Silence *s)
{
    struct wf_matcher m;

    for (size_t i = 0; i < s->n_matchers; i++) {
        if (wf_matcher_read(s->matchers[i], &m) || m.negated ||
            (strcmp(m.name, "service") != 0 && strcmp(m.name, "source") != 0))
            continue;
        g_autofree char *value = g_ascii_strdown(m.value, -1);
        if (strstr(value, WF_OWNERS_SERVICE))
            return true;
    }
    return strcmp(s->service, WF_OWNERS_SERVICE) == 0;
}

static bool spares_self_monitoring(struct wf_db *db, const Wf__Silence *s)
{
    return !names_self_monitoring(s) && wf_schema_version(db) >= WF_SCHEMA_10;
}

bool wf_silence_applies(struct wf_db *db, struct wf_arena *a, const Wf__Silence *s,
                        const Wf__Service *service)
{
    if (strcmp(service->name, WF_OWNERS_SERVICE) == 0 && spares_self_monitoring(db, s))
        return false;
    return !wf_silence_skips(db, a, s, service);
}

// --- the kind -----------------------------------------------------------------------------------

void wf_take_matchers(struct wf_op *op, const char ***matchers, size_t *n,
                      const char *const *stored, size_t n_stored)
{
    size_t bytes = 0;

    for (size_t i = 0; i < *n; i++)
        bytes += strlen((*matchers)[i]);
    if (!wf_has_schema(op, WF_SCHEMA_3) || *n > WF_MATCHERS_MAX || bytes > WF_MATCHERS_BYTES)
        return; // wf_need_matchers() refuses what is too large
    const char *problem = wf_matchers_normalize_new(op->arena, matchers, n, stored, n_stored);
    if (problem)
        wf_refuse_field(op, WF_WHY_BAD_MATCHER, "matchers", 0, "%s", problem);
}

bool wf_need_matchers(struct wf_op *op, const char **matchers, size_t n)
{
    enum { COMPILED = 64 }; // instructions that take about as long as a changed row
    const char *fault;
    size_t bytes = 0;

    if (n > WF_MATCHERS_MAX)
        return wf_refuse_field(op, WF_WHY_TOO_MANY, "matchers", WF_MATCHERS_MAX,
                               "%zu matchers, at most %d", n, WF_MATCHERS_MAX);
    for (size_t i = 0; i < n; i++) {
        if ((bytes += strlen(matchers[i])) > WF_MATCHERS_BYTES)
            return wf_refuse_field(op, WF_WHY_TOO_LONG, "matchers", WF_MATCHERS_BYTES,
                                   "the matchers have more than %d bytes together",
                                   WF_MATCHERS_BYTES);
        if (!wf_need_line(op, "matchers", matchers[i], 1, WF_MATCHERS_BYTES))
            return false;
        if (strchr(matchers[i], '~')) // a change set compiles many; a repetition may fill a program
            op->work +=
                (strchr(matchers[i], '{') ? WF_PATTERN_MAX : (unsigned)strlen(matchers[i])) /
                COMPILED;
        if ((fault = wf_matcher_fault(matchers[i])))
            return wf_refuse_field(op, WF_WHY_BAD_MATCHER, "matchers", 0,
                                   "the matcher %s cannot be read: %s",
                                   wf_arena_cut(op->arena, matchers[i], WF_NAME_MAX), fault);
    }
    return true;
}

static wf_unix_ms end_of(const Wf__Silence *s)
{
    return s->ends_at ? wf_timestamp_ms(s->ends_at) : INT64_MAX;
}

// Makes the caller the silence's author. Its owner can always end it sooner, whatever their rights are by now.
static void take_author(struct wf_op *op, Wf__Silence *s, const Wf__Silence *old)
{
    struct wf_db *db = &op->s->db;

    s->author = wf_silence_author(db, op->arena, op->actor->name,
                                  op->actor->role == WF__ROLE__ADMIN, s->service);
    if (old && s->revision != 0 && strcmp(old->service, s->service) == 0 && end_of(s) < end_of(old))
        return;
    const void *service = wf_thing_find(db, op->arena, &wf_kind_service, s->service);
    const char *team = service ? wf_silence_skips(db, op->arena, s, service) : NULL;
    if (team)
        wf_refuse_holder(op, WF_PERMISSION_DENIED, WF_WHY_TEAM_RESTRICTED, team, 0,
                         "you cannot silence the service %s, because the team %s restricts it: ask "
                         "a member of the team, somebody whom its alerts have paged, or an admin",
                         wf_named(op, "service", s->service), wf_named(op, "team", team));
}

static void check(struct wf_op *op, ProtobufCMessage *thing)
{
    static const Wf__Signal nothing = WF__SIGNAL__INIT;
    Wf__Silence *s = (Wf__Silence *)thing;
    const Wf__Silence *old =
        (void *)wf_thing_find(&op->s->db, op->arena, &wf_kind_silence, s->name);
    int64_t steps = WF_SILENCE_STEPS;

    wf_need_text(op, "comment", s->comment, 0, WF_SUMMARY_MAX);
    wf_need_hours(op, "hours", s->hours, s->n_hours, s->time_zone);
    if (*s->monthly)
        wf_need_monthly(op, s->monthly, s->hours, s->n_hours, s->time_zone);
    else if (!s->ends_at &&
             (s->n_hours == 0 || (wf_fits(op) && wf_hours_endless(s->hours, s->n_hours))))
        wf_refuse_field(op, WF_WHY_REQUIRED, "ends_at", 0,
                        "a silence needs an end, or hours that leave a gap in the week");
    if (s->ends_at && (end_of(s) <= wf_timestamp_ms(s->starts_at) ||
                       end_of(s) > op->time + WF_SILENCE_DAYS * DAY))
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "ends_at", WF_SILENCE_DAYS,
                        "a silence must end after its beginning, and within %d days from now",
                        WF_SILENCE_DAYS);
    wf_take_matchers(op, &s->matchers, &s->n_matchers, old ? old->matchers : NULL,
                     old ? old->n_matchers : 0);
    if (wf_need_matchers(op, s->matchers, s->n_matchers) && s->service[0] == '\0' &&
        wf_matchers_match(s->matchers, s->n_matchers, "", &nothing, &steps))
        wf_refuse_field(
            op, WF_WHY_BAD_MATCHER, "matchers", 0,
            "this would silence nearly every alert: name a service, or a label that must be there");
    if (wf_fits(op) && wf_has_schema(op, WF_SCHEMA_4))
        take_author(op, s, old);
}

// True if the silence names the self-monitoring service, or would suppress its urgent alerts.
static bool covers_self_monitoring(struct wf_op *op, const Wf__Silence *s)
{
    const Wf__Signal urgent = wf_owners_new_signal("", true, "");
    int64_t steps = WF_SILENCE_STEPS;

    if (*s->service)
        return strcmp(s->service, WF_OWNERS_SERVICE) == 0;
    if (spares_self_monitoring(&op->s->db, s))
        return false;
    const Wf__Service *service = wf_owners(&op->s->db, op->arena, &(struct wf_chosen){0});
    return service && wf_matchers_match(s->matchers, s->n_matchers, service->name, &urgent, &steps);
}

static bool is_active(struct wf_op *op, const Wf__Silence *s, wf_unix_ms at)
{
    return s && wf_silence_is_active(&op->s->db, op->arena, s, at, &(wf_unix_ms){0});
}

static void changed(struct wf_op *op, const void *before, const void *after)
{
    const Wf__Silence *old = before, *s = after;
    struct wf_db *db = &op->s->db;

    if (old) {
        wf_db_run(db, "DELETE FROM silences WHERE service = ? AND name = ?", "ss", old->service,
                  old->name);
        wf_due_set(op, WF_DUE_SILENCE, old->name, 0);
        if (end_of(old) > op->time)
            wf_holds_look(op, old->service);
        if (is_active(op, old, op->time) && !is_active(op, s, op->time))
            wf_heartbeats_resume(op, old->service, old);
    }
    if (!s) {
        wf_grant_forget(op, WF_GRANT_SILENCE, old->name);
        return;
    }
    wf_grant_put(op, &(struct wf_new_grant){
                         .kind = WF_GRANT_SILENCE,
                         .name = s->name,
                         .what = wf_arena_printf(op->arena, "silence of %s",
                                                 *s->service ? s->service : "all services"),
                         .role = WF__ROLE__RESPONDER});
    if (covers_self_monitoring(op, s) &&
        (!old || end_of(s) > end_of(old) || !covers_self_monitoring(op, old)))
        wf_operators_note_silence(op, s->name, s->ends_at);
    op->s->may_have.silences = true;
    wf_clock_keep(op, s->time_zone);
    wf_db_run(db, "INSERT INTO silences VALUES(?, ?, ?)", "ssi", s->service, s->name, end_of(s));
    wf_due_set(op, WF_DUE_SILENCE, s->name, op->time);
}

static void complete(struct wf_state_reader *r, ProtobufCMessage *thing)
{
    Wf__Silence *s = (Wf__Silence *)thing;
    Wf__SkippedServices *skipped = wf_silence_skipped(r->db, &r->arena, s);

    if (!skipped)
        return;
    s->condition = WF_NEW(&r->arena, Wf__SilenceCondition, wf__silence_condition__init);
    s->condition->skipped = skipped;
}

const struct wf_kind wf_kind_silence = {
    .service = &wf__silence_service__descriptor,
    .type = &wf__silence__descriptor,
    .names = {{.field = "manager"}, {.field = "service", .kind = &wf_kind_service}},
    .check = check,
    .changed = changed,
    .complete = complete,
};

// --- when it counts -----------------------------------------------------------------------------

// True if the silence counts at that time. That stays so before *until.
static bool counts(struct wf_db *db, struct wf_arena *a, const Wf__Silence *s, wf_unix_ms at,
                   wf_unix_ms *until)
{
    wf_unix_ms starts = wf_timestamp_ms(s->starts_at);
    struct wf_zone zone;

    *until = at < starts ? starts : INT64_MAX;
    if (at < starts || at >= end_of(s))
        return false;
    struct wf_monthly rule;
    bool monthly = wf_monthly_parse(s->monthly, &rule);
    bool within = (s->n_hours == 0 && !monthly) ||
                  (wf_clock_find(db, a, s->time_zone, &zone) &&
                   (monthly ? wf_monthly_within(rule, s->hours, s->n_hours, &zone, at, until)
                            : wf_hours_within(s->hours, s->n_hours, &zone, at, until)));
    *until = *until < end_of(s) ? *until : end_of(s);
    return within;
}

bool wf_state_silence_counts(struct wf_state_reader *r, const Wf__Silence *s, wf_unix_ms at)
{
    wf_unix_ms until;
    struct wf_err err;
    bool within = counts(r->db, &r->arena, s, at, &until);

    return wf_reader_finish(r, WF_OK, &err) == WF_OK && within;
}

bool wf_silence_is_active(struct wf_db *db, struct wf_arena *a, const Wf__Silence *s, wf_unix_ms at,
                          wf_unix_ms *until)
{
    return counts(db, a, s, at, until);
}

// Has open alerts looked at when the silence begins. They know its end themselves.
void wf_silence_fall_due(struct wf_op *op, const char *name)
{
    Wf__Silence *s = (Wf__Silence *)wf_thing_find(&op->s->db, op->arena, &wf_kind_silence, name);
    const Wf__Actor *caller = op->actor;
    wf_unix_ms until;

    if (!s)
        return;
    if (counts(&op->s->db, op->arena, s, op->time, &until))
        wf_holds_look(op, s->service);
    else if (is_active(op, s, op->due_at - 1))
        wf_heartbeats_resume(op, s->service, s);
    if (end_of(s) > op->time - DAY) {
        wf_due_set(op, WF_DUE_SILENCE, name, end_of(s) > op->time ? until : end_of(s) + DAY);
        return;
    }
    op->actor = &wf_the_pager;
    wf_thing_drop(op, &wf_kind_silence, &s->base,
                  wf_arena_printf(op->arena, "The silence %s has ended, and is deleted", name));
    op->actor = caller;
}

Wf__Hold *wf_silence_hold(struct wf_case *c, uint64_t after_seq)
{
    struct wf_arena_mark mark = wf_arena_here(c->arena);
    const Wf__Silence *s;
    wf_unix_ms until;

    if (wf_owners_must_hear(c->db, c->service, c->signal))
        return NULL;
    sqlite3_stmt *q =
        wf_db_query(c->db,
                    "SELECT doc FROM silences s CROSS JOIN things t ON kind = ? AND t.name = s.name"
                    " WHERE service IN ('', ?) AND ends_at > ? ORDER BY service, s.name",
                    "isi", (int64_t)WF__CONFIG_CHANGED__THING_SILENCE, c->service->name, c->at);

    for (; (s = wf_case_next(c, &wf__silence__descriptor, q)); wf_arena_back(c->arena, mark)) {
        if (s->revision <= after_seq ||
            wf_service_matchers_test(c->arena, s->matchers, s->n_matchers, c->service, c->signal,
                                     WF_EVERY_RECIPIENT, &c->steps) != WF_MATCH_YES ||
            !wf_silence_applies(c->db, c->arena, s, c->service))
            continue;
        c->steps -= (int64_t)(s->n_hours + (*s->monthly != 0)) * 4 * WF_ROW_STEPS;
        if (counts(c->db, c->arena, s, c->at, &until)) {
            wf_db_done(q);
            return wf_hold_new(c, WF__HOLD_KIND__SILENCE, s->name, 0, until);
        }
    }
    return NULL;
}

void wf_silence_fill(struct wf_db *db, struct wf_arena *arena, Wf__Alert *m, int64_t *steps)
{
    if (m->state != WF__ALERT_STATE__ACKNOWLEDGED || *steps < 0 ||
        !wf_db_int(db, 0, "SELECT 1 FROM silences WHERE service IN ('', ?)", "s", m->service))
        return;
    // A silence's beginning and end are timers, so the state's time is recent enough.
    wf_unix_ms now = wf_db_int(db, 0, "SELECT time FROM meta", "");
    wf_unix_ms expires = wf_timestamp_ms(m->ack_hold && m->ack_hold->ends_at ? m->ack_hold->ends_at
                                                                             : m->ack_ends_at);
    struct wf_case c = {.db = db,
                        .arena = arena,
                        .service = (void *)wf_thing_find(db, arena, &wf_kind_service, m->service),
                        .signal = m->signal,
                        .at = expires,
                        .steps = *steps};
    if (c.service && expires > now)
        m->silence = wf_silence_hold(&c, m->escalated_seq);
    c.at = now;
    if (c.service && !m->silence)
        m->silence = wf_silence_hold(&c, m->escalated_seq);
    *steps = c.steps;
}

bool wf_silence_misses(struct wf_op *op, const struct wf_alert *a, Wf__Signal *repeat)
{
    const Wf__Signal *first = a->m->signal;

    if (!a->m->hold || a->m->hold->kind != WF__HOLD_KIND__SILENCE ||
        !wf_has_schema(op, WF_SCHEMA_3))
        return false;
    if (wf_labels_equal(repeat, first) && strcmp(repeat->summary, first->summary) == 0 &&
        strcmp(repeat->source, first->source) == 0)
        return false;
    Wf__Signal raised = *repeat;
    raised.severity = first->severity;
    raised.ticket = first->ticket;
    struct wf_case c = {&op->s->db, op->arena, a->service,
                        &raised,    op->time,  .steps = WF_SILENCE_STEPS};
    bool misses = !wf_silence_hold(&c, a->m->escalated_seq);
    wf_holds_count(op, WF_SILENCE_STEPS - c.steps);
    if (misses)
        *repeat = raised;
    return misses;
}
