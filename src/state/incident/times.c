// SPDX-License-Identifier: Apache-2.0
#include "state/incident/times.h"

#include <inttypes.h>

#include "base/text/date.h"
#include "state/core/db/marks.h"
#include "state/core/db/rows.h"
#include "state/core/hooks.h"
#include "state/core/refuse.h"
#include "state/incident/incident.h"

// How long before its declaration an incident may begin. An earlier time is almost certainly a mistyped year.
static const int64_t EARLIEST_MS = INT64_C(180) * 86400000;

const char *wf_incident_time_text(struct wf_arena *a, wf_unix_ms t)
{
    return wf_arena_text(a, WF_UTC_TEXT(t, "%Y-%m-%d %H:%M:%S UTC"));
}

bool wf_need_incident_time(struct wf_op *op, const Wf__Incident *inc, const char *field,
                           const char *what, const Google__Protobuf__Timestamp *time)
{
    wf_unix_ms t = wf_timestamp_ms(time);

    if (!time)
        return true;
    if (t > op->time)
        return wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, field, 0,
                               "%s, %s, is in the future: check its date and time zone", what,
                               wf_incident_time_text(op->arena, t));
    if (t <= 0 || t < wf_timestamp_ms(inc->declared_at) - EARLIEST_MS)
        return wf_refuse_field(
            op, WF_WHY_OUT_OF_RANGE, field, 0, "%s, %s, is over 180 days %s: check its date", what,
            wf_incident_time_text(op->arena, t),
            *inc->id ? wf_arena_printf(op->arena, "before %s was declared", inc->id) : "ago");
    return true;
}

// An end before the reopening would erase an outage that was posted since. Without one, the reopening was a mistake.
static bool need_end_after_relapse(struct wf_op *op, const Wf__Incident *inc)
{
    wf_unix_ms reopened = wf_timestamp_ms(inc->reopened_at);

    if (wf_incident_end_time(inc) > reopened ||
        !wf_db_int(&op->s->db, 0,
                   "SELECT 1 FROM events WHERE incident = ? AND kind = ? AND +at >= ? AND +at < ?",
                   "iiii", (int64_t)wf_incident_number(inc->id), (int64_t)WF__EVENT__WHAT_STATUS,
                   reopened, wf_timestamp_ms(inc->resolved_at)))
        return true;
    return wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "ended_at", 0,
                           "%s was reopened at %s, and posted again: choose a later end", inc->id,
                           wf_incident_time_text(op->arena, reopened));
}

bool wf_incident_correct_times(struct wf_op *op, Wf__Incident *inc, bool start, bool end)
{
    if (!wf_need_incident_time(op, inc, "started_at", "the start",
                               start ? inc->started_at : NULL) ||
        !wf_need_incident_time(op, inc, "ended_at", "the end", end ? inc->ended_at : NULL))
        return false;
    if (inc->ended_at && !inc->resolved_at)
        return wf_refuse_at(op, WF_FAILED_PRECONDITION, WF_WHY_NOT_RESOLVED, "ended_at", 0,
                            "%s is still open: give its end when you resolve it", inc->id);
    wf_unix_ms from = wf_incident_start(inc), until = wf_incident_end_time(inc);
    if (inc->resolved_at && from >= until && (inc->started_at || inc->ended_at))
        return wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, end ? "ended_at" : "started_at", 0,
                               "the incident would end at %s, which is not after its start at %s: "
                               "check both times",
                               wf_incident_time_text(op->arena, until),
                               wf_incident_time_text(op->arena, from));
    if (end && !need_end_after_relapse(op, inc))
        return false;
    if (start && (inc->start_corrected = inc->started_at != NULL))
        inc->started_at = wf_arena_time(op->arena, from);
    if (end && (inc->end_corrected = inc->ended_at != NULL))
        inc->ended_at = wf_arena_time(op->arena, until);
    return true;
}

void wf_incident_drop_end(Wf__Incident *inc)
{
    inc->ended_at = NULL;
    inc->end_corrected = false;
}

void wf_incident_share_times(struct wf_op *op, const char *id)
{
    Wf__Incident *inc = wf_incident_read(&op->s->db, op->arena, wf_incident_number(id), false);

    if (!inc)
        return;
    wf_unix_ms start = wf_timestamp_ms(inc->started_at), end = wf_timestamp_ms(inc->ended_at);
    op->s->hooks->times_share(op, inc);
    if (wf_timestamp_ms(inc->started_at) != start || wf_timestamp_ms(inc->ended_at) != end)
        wf_incident_store(op, inc);
}

void wf_incident_index_times(struct wf_op *op, const Wf__Incident *inc)
{
    wf_marks_drop(&op->s->db, WF_MARK_INCIDENT_TIMES, inc->id);
    if ((inc->started_at || inc->ended_at) && !inc->drill)
        wf_mark_set(&op->s->db, WF_MARK_INCIDENT_TIMES, inc->id,
                    wf_arena_printf(op->arena, "%" PRId64, wf_incident_start(inc)),
                    inc->resolved_at ? wf_incident_end_time(inc) : INT64_MAX);
}

void wf_incident_times_migrated(struct wf_op *op)
{
    struct wf_db *db = &op->s->db;
    struct wf_arena_mark mark = wf_arena_here(op->arena);

    for (int64_t number = 0;
         (number = wf_db_int(db, 0, "SELECT id FROM incidents WHERE id > ? ORDER BY id", "i",
                             number));) {
        wf_incident_share_times(op, wf_arena_printf(op->arena, "INC-%" PRId64, number));
        wf_arena_back(op->arena, mark);
        if (op->s->on_busy)
            op->s->on_busy(op->s->busy_ctx);
    }
}
