// SPDX-License-Identifier: Apache-2.0
#include "state/probes/vital.h"

#include <string.h>
#include <sys/param.h>

#include "state/auth/access.h"
#include "proto/time.h"
#include "state/core/due.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/resources/things.h"
#include "state/alert_rules/monitor_labels.h"

enum { NUMBER_MAX = 40, LONGEST_S = 7 * 86400, ALERT_AFTER_S = 30 };

int64_t wf_vital_alert_after_ms(const Wf__Vital *v)
{
    return v->alert_after ? wf_duration_ms(v->alert_after) : ALERT_AFTER_S * 1000;
}

static struct wf_gauge last_pushed(struct wf_db *db, const Wf__Vital *v)
{
    wf_unix_ms at = wf_mark(db, WF_MARK_VITAL, v->name, "at");

    return (struct wf_gauge){.vital = v,
                             .known = at != 0,
                             .value = wf_mark(db, WF_MARK_VITAL, v->name, "value"),
                             .pushed_at = at};
}

// --- values that stop arriving -------------------------------------------------------------------

void wf_vital_fall_due(struct wf_op *op, const char *name)
{
    // Pushes need a quorum, so after an outage the job gets time for its next push, once.
    enum { OUTAGE_GRACE_MS = 600000, REOPEN_MS = 3600000 };
    const Wf__Vital *v = (void *)wf_thing_find(&op->s->db, op->arena, &wf_kind_vital, name);

    if (!v)
        return;
    struct wf_gauge g = last_pushed(&op->s->db, v);
    int64_t fresh_ms = wf_gauge_fresh_ms(v);
    if (op->due_at == g.pushed_at + fresh_ms + 1 && wf_due_is_late(op, fresh_ms))
        wf_due_set(op, WF_DUE_VITAL, name, op->time + MIN(fresh_ms, OUTAGE_GRACE_MS));
    else if (wf_vital_report_stale(op, &g))
        wf_due_set(op, WF_DUE_VITAL, name, op->time + REOPEN_MS);
    else
        wf_vital_expect_push(op, &g);
}

void wf_vitals_migrated(struct wf_op *op)
{
    wf_db_run(&op->s->db,
              WF_DUE_INSERT
              "SELECT ?, name, ? FROM marks WHERE kind = ? AND part = 'at'" WF_DUE_SOONER,
              "iii", (int64_t)WF_DUE_VITAL, op->time, (int64_t)WF_MARK_VITAL);
    wf_due_count_rows(op);
}

// --- the last hour -------------------------------------------------------------------------------

// Padded, so that parts sort by time.
static const char *minute_part(struct wf_arena *a, int64_t minute)
{
    return wf_arena_printf(a, "%012lld", (long long)minute);
}

static void remember(struct wf_op *op, const char *name, int64_t value)
{
    int64_t minute = op->time / WF_GAUGE_MINUTE_MS;

    if (!wf_has_schema(op, WF_SCHEMA_4))
        return;
    wf_db_run(&op->s->db, "DELETE FROM marks WHERE kind = ? AND name = ? AND part <= ?", "iss",
              (int64_t)WF_MARK_VITAL_MINUTE, name,
              minute_part(op->arena, minute - WF_GAUGE_MINUTES));
    wf_mark_set(&op->s->db, WF_MARK_VITAL_MINUTE, name, minute_part(op->arena, minute),
                2 * value + 1);
}

int wf_state_vital_history(struct wf_state_reader *r, const char *name,
                           struct wf_gauge_history *out, struct wf_err *err)
{
    sqlite3_stmt *q = wf_db_query(r->db, "SELECT part, n FROM marks WHERE kind = ? AND name = ?",
                                  "is", (int64_t)WF_MARK_VITAL_MINUTE, name);

    *out = (struct wf_gauge_history){0};
    while (wf_db_next(r->db, q))
        wf_gauge_history_put(out, (wf_unix_ms)sqlite3_column_int(q, 0) * WF_GAUGE_MINUTE_MS,
                             sqlite3_column_int64(q, 1) >> 1);
    return wf_reader_finish(r, WF_OK, err);
}

// --- the resource --------------------------------------------------------------------------------

// Returns the number, or absent for an empty or a refused text.
static int64_t need_number(struct wf_op *op, const char *field, const char *text, int64_t absent)
{
    int64_t n;

    if (strlen(text) <= NUMBER_MAX && wf_gauge_parse(text, &n))
        return n;
    if (*text)
        wf_refuse_field(
            op, WF_WHY_OUT_OF_RANGE, field, 0,
            "%s must be a number such as 99.95, with at most twelve digits before the point",
            field);
    return absent;
}

static void check_thresholds(struct wf_op *op, const Wf__Vital *v)
{
    int64_t lowest = need_number(op, "bad_below", v->bad_below, INT64_MIN);
    int64_t low = need_number(op, "warn_below", v->warn_below, lowest);
    int64_t highest = need_number(op, "bad_above", v->bad_above, INT64_MAX);
    int64_t high = need_number(op, "warn_above", v->warn_above, highest);

    if (!*v->bad_below && !*v->warn_below && !*v->warn_above && !*v->bad_above)
        wf_refuse_field(op, WF_WHY_REQUIRED, "bad_below", 0,
                        "bad_below, bad_above, warn_below or warn_above is needed: without a "
                        "threshold the health metric is always good");
    else if (lowest > low || low > high || high > highest)
        wf_refuse_field(
            op, WF_WHY_OUT_OF_RANGE, high > highest ? "bad_above" : "bad_below", 0,
            "the thresholds must rise in this order: bad_below, warn_below, warn_above, bad_above");
}

// They may be programs, unlike the users that a kind's table names.
static void check_pushers(struct wf_op *op, const Wf__Vital *v)
{
    struct wf_user_row u;

    if (!wf_need_names(op, "pushers", v->pushers, v->n_pushers))
        return;
    for (size_t i = 0; i < v->n_pushers; i++)
        if (!wf_user_find(&op->s->db, v->pushers[i], &u))
            wf_refuse_at(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_USER, "pushers", 0,
                         "there is no user \"%s\": an admin adds one with watchfire user set",
                         v->pushers[i]);
}

static void check_alerting(struct wf_op *op, const Wf__Vital *v)
{
    int64_t ms;

    wf_need_line(op, "service", v->service, 0, WF_USER_NAME_MAX);
    wf_need_duration(op, "alert_after", v->alert_after, ALERT_AFTER_S, 1, 3600, &ms);
    if (v->alert_after && v->source == WF__VITAL_SOURCE__PUSHED)
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "alert_after", 0,
                        "a pushed value alerts immediately: remove alert_after");
    if (v->on_bad && v->on_warning > v->on_bad)
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "on_warning", 0,
                        "on_warning cannot be more urgent than on_bad");
}

static void check(struct wf_op *op, ProtobufCMessage *thing)
{
    const Wf__Vital *v = (Wf__Vital *)thing;
    bool pushed = v->source == WF__VITAL_SOURCE__PUSHED;
    int64_t ms;

    if (v->source == WF__VITAL_SOURCE__UNSPECIFIED)
        wf_refuse_field(op, WF_WHY_REQUIRED, "source", 0,
                        "source is missing: pushed, availability or latency");
    else if (pushed != (v->n_probes == 0))
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "probes", 0,
                        pushed ? "probes must be empty for a number that is pushed"
                               : "probes is missing: the number comes from them");
    else if (!pushed && (*v->unit || v->fresh_for || v->n_pushers > 0))
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "source", 0,
                        "only a pushed number has unit, fresh_for and pushers");
    if (wf_need_range(op, "probes", v->n_probes, 0, WF_VITAL_PROBES_MAX))
        wf_need_names(op, "probes", v->probes, v->n_probes);
    check_thresholds(op, v);
    wf_need_line(op, "unit", v->unit, 0, WF_VITAL_UNIT_MAX);
    wf_need_duration(op, "fresh_for", v->fresh_for, WF_GAUGE_FRESH_S, 1, LONGEST_S, &ms);
    check_pushers(op, v);
    check_alerting(op, v);
    wf_need_monitor_labels(op, "vital", v->labels, v->n_labels);
    if (wf_db_int(&op->s->db, 0,
                  "SELECT count(*) FROM marks WHERE kind = ? AND part = 'is' AND name <> ?", "is",
                  (int64_t)WF_MARK_VITAL, v->name) >= WF_VITALS_MAX)
        wf_refuse_field(op, WF_WHY_TOO_MANY, "name", WF_VITALS_MAX,
                        "the limit of %d health metrics is reached: delete one first",
                        WF_VITALS_MAX);
}

static void changed(struct wf_op *op, const void *before, const void *after)
{
    const Wf__Vital *old = before, *v = after;

    if (old && (!v || v->source != old->source || strcmp(v->unit, old->unit) != 0)) {
        wf_marks_drop(&op->s->db, WF_MARK_VITAL, old->name);
        if (wf_has_schema(op, WF_SCHEMA_4))
            wf_marks_drop(&op->s->db, WF_MARK_VITAL_MINUTE, old->name);
    }
    wf_vital_alert_changed(op, old, v);
    if (!v)
        return;
    wf_mark_set(&op->s->db, WF_MARK_VITAL, v->name, "is", 1);
    struct wf_gauge g = last_pushed(&op->s->db, v);
    wf_vital_alert_follow(op, &g);
    wf_vital_expect_push(op, &g);
}

const struct wf_kind wf_kind_vital = {
    .service = &wf__vital_service__descriptor,
    .type = &wf__vital__descriptor,
    .names = {{.field = "manager"},
              {.field = "service", .kind = &wf_kind_service},
              {.field = "probes", .kind = &wf_kind_probe}},
    .check = check,
    .changed = changed,
};

static bool may_push(struct wf_op *op, const Wf__Vital *v)
{
    for (size_t i = 0; i < v->n_pushers; i++)
        if (strcmp(v->pushers[i], op->actor->name) == 0)
            return true;
    return strcmp(v->manager, op->actor->name) == 0 || op->actor->role == WF__ROLE__ADMIN ||
           wf_refuse(op, WF_PERMISSION_DENIED, WF_WHY_NOT_MANAGER,
                     "%s is not among the pushers of vital %s: ask %s, its manager",
                     op->actor->name, v->name, v->manager);
}

void wf_vital_push(struct wf_op *op, const Wf__PushVitalRequest *r)
{
    struct wf_gauge g = {.vital = (void *)wf_need_thing(op, &wf_kind_vital, "name", r->name),
                         .known = true,
                         .pushed_at = op->time};

    if (!g.vital || !may_push(op, g.vital) || !wf_need_text(op, "value", r->value, 1, NUMBER_MAX))
        return;
    g.value = need_number(op, "value", r->value, 0);
    if (g.vital->source != WF__VITAL_SOURCE__PUSHED)
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "name", 0, "vital %s takes its number from probes",
                        r->name);
    if (!wf_fits(op))
        return;
    wf_mark_set(&op->s->db, WF_MARK_VITAL, r->name, "value", g.value);
    wf_mark_set(&op->s->db, WF_MARK_VITAL, r->name, "at", op->time);
    remember(op, r->name, g.value);
    wf_vital_alert_follow(op, &g);
    wf_vital_expect_push(op, &g);
    Wf__PushVitalResponse *answer =
        WF_NEW(op->arena, Wf__PushVitalResponse, wf__push_vital_response__init);
    answer->reading = wf_gauge_read(op->arena, &g, op->time);
    op->response = &answer->base;
}

void wf_vitals_set_back(struct wf_op *op, int64_t ms)
{
    wf_db_run(&op->s->db, "UPDATE marks SET n = n - ? WHERE kind = ? AND part = 'at'", "ii", ms,
              (int64_t)WF_MARK_VITAL);
    if (wf_has_schema(op, WF_SCHEMA_4))
        wf_db_run(&op->s->db, "DELETE FROM marks WHERE kind = ?", "i",
                  (int64_t)WF_MARK_VITAL_MINUTE);
}

// The open query keeps one snapshot for the others.
int wf_state_vitals(struct wf_state_reader *r, struct wf_arena *a,
                    struct wf_gauge out[WF_VITALS_MAX], size_t *n, struct wf_err *err)
{
    sqlite3_stmt *q =
        wf_db_query(r->db, "SELECT name FROM marks WHERE kind = ? AND part = 'is' ORDER BY name",
                    "i", (int64_t)WF_MARK_VITAL);

    for (*n = 0; *n < WF_VITALS_MAX && wf_db_next(r->db, q);) {
        const void *v = wf_thing_find(r->db, a, &wf_kind_vital, wf_db_text(q, 0));
        if (v)
            out[(*n)++] = last_pushed(r->db, v);
    }
    wf_db_done(q);
    return wf_reader_finish(r, WF_OK, err);
}
