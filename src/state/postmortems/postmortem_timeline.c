// SPDX-License-Identifier: Apache-2.0
#include "state/postmortems/postmortem_timeline.h"

#include <inttypes.h>
#include <string.h>

#include "base/limits/state.h"
#include "state/core/db/marks.h"
#include "state/core/db/rows.h"
#include "state/core/events/events.h"
#include "state/incident/incident.h"

bool wf_postmortem_pick(struct wf_arena *a, Wf__Postmortem *p, uint64_t seq)
{
    size_t n = p->n_timeline_seqs, at = 0;

    while (at < n && p->timeline_seqs[at] < seq)
        at++;
    if (at < n && p->timeline_seqs[at] == seq)
        return true;
    if (n >= WF_PICKED_MAX)
        return false;
    uint64_t *seqs = wf_arena_calloc(a, n + 1, sizeof *seqs);
    for (size_t i = 0; i < n; i++)
        seqs[i < at ? i : i + 1] = p->timeline_seqs[i];
    seqs[at] = seq;
    p->timeline_seqs = seqs;
    p->n_timeline_seqs = n + 1;
    return true;
}

void wf_postmortem_remember_note(struct wf_op *op, const char *incident_id, uint64_t seq)
{
    wf_mark_set(&op->s->db, WF_MARK_DATED_NOTE, incident_id,
                wf_arena_printf(op->arena, "%" PRIu64, seq), (int64_t)seq);
}

// The incident has been resolved by its newest change of state. Returns that event, and in *previous
// the resolution before it, or 0.
static int64_t find_resolutions(struct wf_op *op, int64_t incident, int64_t *previous)
{
    struct wf_db *db = &op->s->db;
    int64_t last = 0;
    sqlite3_stmt *q =
        wf_db_query(db, "SELECT seq FROM events WHERE incident = ? AND kind = ? ORDER BY seq DESC",
                    "ii", incident, (int64_t)WF__EVENT__WHAT_STATE_CHANGED);

    for (*previous = 0; *previous == 0 && wf_db_next(db, q);) {
        int64_t seq = sqlite3_column_int64(q, 0);
        const Wf__Event *e = wf_event_read(db, op->arena, (uint64_t)seq);
        if (last == 0)
            last = seq;
        else if (e && e->state_changed->to == WF__INCIDENT_STATE__RESOLVED)
            *previous = seq;
    }
    wf_db_done(q);
    return last;
}

// What the events before the current one have established.
struct course {
    Wf__Severity severity;
    const char *commander;
};

static bool changes_course(struct wf_arena *a, struct course *c, const Wf__Event *e)
{
    const struct course before = *c;

    switch (e->what_case) {
    case WF__EVENT__WHAT_DECLARED:
        *c = (struct course){e->declared->severity, wf_arena_text(a, e->declared->commander)};
        return true;
    case WF__EVENT__WHAT_UPDATED:
        c->severity = e->updated->severity;
        return c->severity != before.severity;
    case WF__EVENT__WHAT_ROLE:
        if (!e->role->role || e->role->role->role != WF__INCIDENT_ROLE__COMMANDER)
            return false;
        c->commander = wf_arena_text(a, e->role->role->holder);
        return strcmp(c->commander, before.commander) != 0;
    default:
        return true;
    }
}

static void pick_changes(struct wf_op *op, Wf__Postmortem *p, int64_t incident, int64_t after)
{
    struct wf_db *db = &op->s->db;
    struct course course = {.commander = ""};
    sqlite3_stmt *q = wf_db_query(
        db,
        "SELECT seq FROM events WHERE incident = ? AND kind IN (?, ?, ?, ?) ORDER BY seq LIMIT ?",
        "iiiiii", incident, (int64_t)WF__EVENT__WHAT_DECLARED, (int64_t)WF__EVENT__WHAT_UPDATED,
        (int64_t)WF__EVENT__WHAT_ROLE, (int64_t)WF__EVENT__WHAT_STATE_CHANGED,
        (int64_t)WF_SCAN_ROWS);

    while (wf_db_next(db, q)) {
        int64_t seq = sqlite3_column_int64(q, 0);
        const Wf__Event *e = wf_event_read(db, op->arena, (uint64_t)seq);
        if (e && changes_course(op->arena, &course, e) && seq > after &&
            !wf_postmortem_pick(op->arena, p, (uint64_t)seq))
            break;
    }
    wf_db_done(q);
}

static void pick_all(struct wf_op *op, Wf__Postmortem *p, sqlite3_stmt *q)
{
    while (wf_db_next(&op->s->db, q))
        if (!wf_postmortem_pick(op->arena, p, (uint64_t)sqlite3_column_int64(q, 0)))
            break;
    wf_db_done(q);
}

void wf_postmortem_draft_timeline(struct wf_op *op, Wf__Postmortem *p, bool first)
{
    struct wf_db *db = &op->s->db;
    int64_t incident = (int64_t)wf_incident_number(p->incident_id), previous;
    int64_t resolution = find_resolutions(op, incident, &previous), after = first ? 0 : previous;

    if (resolution != 0)
        wf_postmortem_pick(op->arena, p, (uint64_t)resolution);
    pick_changes(op, p, incident, after);
    pick_all(op, p,
             wf_db_query(db,
                         "SELECT seq FROM events WHERE incident = ? AND seq > ? AND kind IN (?, ?)"
                         " ORDER BY seq",
                         "iiii", incident, after, (int64_t)WF__EVENT__WHAT_SITREP,
                         (int64_t)WF__EVENT__WHAT_PLACE_HOLD));
    pick_all(op, p,
             wf_db_query(db, "SELECT n FROM marks WHERE kind = ? AND name = ? ORDER BY n", "is",
                         (int64_t)WF_MARK_DATED_NOTE, p->incident_id));
    wf_marks_drop(db, WF_MARK_DATED_NOTE, p->incident_id);
}
