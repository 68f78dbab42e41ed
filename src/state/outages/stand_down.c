// SPDX-License-Identifier: Apache-2.0
#include "state/outages/stand_down.h"

#include <string.h>

#include "base/limits/alerts.h"
#include "base/limits/state.h"
#include "state/core/db/marks.h"
#include "state/core/db/rows.h"
#include "state/core/due.h"
#include "state/core/events/events.h"
#include "state/incident/incident.h"
#include "state/alerts/alerts.h"
#include "state/outbox/outbox.h"
#include "state/contact_methods/quiet_contact.h"

// These bound the work of one tick. The current holders of roles count whatever the number of events is.
enum { ROLE_EVENTS_MAX = 2000, DUPLICATES_MAX = 64, NOTICES_PER_TICK = 50 };

// --- who is told ---

static void add_responder(struct wf_op *op, const char *ended, const char *user)
{
    if (*user)
        wf_mark_set(&op->s->db, WF_MARK_STAND_DOWN, ended, user, 1);
}

// An offer that is open when the incident ends is withdrawn at that moment.
static bool involves_recipient(Wf__RoleAction action)
{
    return action == WF__ROLE_ACTION__ACCEPTED || action == WF__ROLE_ACTION__TAKEN ||
           action == WF__ROLE_ACTION__EXPIRED || action == WF__ROLE_ACTION__WITHDRAWN;
}

static void add_role_holders(struct wf_op *op, const char *ended, const Wf__Incident *inc)
{
    struct wf_db *db = &op->s->db;
    int64_t *seqs = wf_arena_calloc(op->arena, ROLE_EVENTS_MAX, sizeof *seqs);
    size_t n = wf_rows_numbers(
        db,
        wf_db_query(db, "SELECT seq FROM events WHERE incident = ? AND kind = ? ORDER BY seq DESC",
                    "ii", (int64_t)wf_incident_number(inc->id), (int64_t)WF__EVENT__WHAT_ROLE),
        seqs, ROLE_EVENTS_MAX);

    for (size_t i = 0; i < inc->n_roles; i++)
        add_responder(op, ended, inc->roles[i]->holder);
    for (size_t i = 0; i < n; i++) {
        struct wf_arena_mark mark = wf_arena_here(op->arena);
        const Wf__Event *e = wf_event_read(db, op->arena, (uint64_t)seqs[i]);
        if (e && e->what_case == WF__EVENT__WHAT_ROLE && involves_recipient(e->role->action))
            add_responder(op, ended, e->role->to);
        wf_arena_back(op->arena, mark);
    }
}

// A request names its people. An alert's policy may page many who never look at the incident.
static bool is_responder(const Wf__Alert *m, const Wf__PagedPerson *p)
{
    if (p->answer == WF__ANSWER__ESCALATE || (!*m->service && p->relieved))
        return false;
    return p->answer != WF__ANSWER__UNSPECIFIED || (!*m->service && p->paged_at);
}

// list: the incident's requests, or its alerts.
static void add_paged_people(struct wf_op *op, const char *ended, const Wf__Incident *inc,
                             enum wf_pager_mark list)
{
    struct wf_db *db = &op->s->db;
    int64_t alerts[WF_LINKED_MAX];
    size_t n = wf_rows_numbers(db,
                               wf_db_query(db, "SELECT n FROM marks WHERE kind = ? AND name = ?",
                                           "is", (int64_t)list, inc->id),
                               alerts, WF_LINKED_MAX);

    for (size_t i = 0; i < n; i++) {
        struct wf_arena_mark mark = wf_arena_here(op->arena);
        const Wf__Alert *m = wf_alert_read(db, op->arena, alerts[i]);
        for (size_t k = 0; m && k < m->n_people; k++)
            if (is_responder(m, m->people[k]))
                add_responder(op, ended, m->people[k]->user);
        wf_arena_back(op->arena, mark);
    }
    op->work += (unsigned)n;
}

static void add_responders_of(struct wf_op *op, const char *ended, const Wf__Incident *inc)
{
    add_role_holders(op, ended, inc);
    add_paged_people(op, ended, inc, WF_MARK_CALLS);
    add_paged_people(op, ended, inc, WF_MARK_ALERTS);
}

static void list_responders(struct wf_op *op, const Wf__Incident *inc)
{
    struct wf_db *db = &op->s->db;
    const char *survivor = wf_incident_survivor(db, op->arena, inc)->id;
    int64_t duplicates[DUPLICATES_MAX];
    size_t n = wf_rows_numbers(db,
                               wf_db_query(db, "SELECT n FROM marks WHERE kind = ? AND name = ?",
                                           "is", (int64_t)WF_MARK_DUPLICATES, inc->id),
                               duplicates, DUPLICATES_MAX);

    add_responders_of(op, inc->id, inc);
    for (size_t i = 0; i < n; i++) {
        struct wf_arena_mark mark = wf_arena_here(op->arena);
        const Wf__Incident *other = wf_incident_read(db, op->arena, (uint64_t)duplicates[i], false);
        // A duplicate that was reopened since has an ending of its own.
        if (other && strcmp(wf_incident_survivor(db, op->arena, other)->id, survivor) == 0)
            add_responders_of(op, inc->id, other);
        wf_arena_back(op->arena, mark);
    }
}

void wf_stand_down_list_now(struct wf_op *op, const Wf__Incident *inc)
{
    if (wf_due_at(&op->s->db, WF_DUE_STAND_DOWN, inc->id) != 0)
        list_responders(op, inc);
}

// --- the notice ---

// Returns the person who resolved or merged the incident, or "" if a program did.
static const char *ended_by(struct wf_op *op, const Wf__Incident *inc)
{
    struct wf_db *db = &op->s->db;
    int64_t seq = wf_db_int(
        db, 0, "SELECT seq FROM events WHERE incident = ? AND kind = ? ORDER BY seq DESC", "ii",
        (int64_t)wf_incident_number(inc->id), (int64_t)WF__EVENT__WHAT_STATE_CHANGED);
    const Wf__Event *e = wf_event_read(db, op->arena, (uint64_t)seq);

    return e && e->actor && e->actor->kind == WF__ACTOR_KIND__USER ? e->actor->name : "";
}

static struct wf_notice notice_of(struct wf_op *op, const Wf__Incident *inc, const char *by)
{
    const Wf__Incident *survivor = wf_incident_survivor(&op->s->db, op->arena, inc);
    struct wf_notice notice = {
        .kind = WF__NOTICE_KIND__INCIDENT_RESOLVED,
        .text = wf_arena_printf(op->arena, "%s is resolved", inc->id),
        .facts = {.user = by,
                  .id = inc->id,
                  .other_id = survivor != inc ? survivor->id : "",
                  .text = inc->visibility ? "" : inc->title,
                  .drill = inc->drill},
    };

    if (!survivor->resolved_at) {
        notice.kind = WF__NOTICE_KIND__INCIDENT_MERGED;
        notice.text = wf_arena_printf(op->arena, "%s was merged into %s", inc->id, survivor->id);
    }
    return notice;
}

// Returns somebody who has yet to be told, or NULL.
static const char *next_responder(struct wf_op *op, const char *id)
{
    return wf_rows_text(&op->s->db, op->arena,
                        wf_db_query(&op->s->db,
                                    "SELECT part FROM marks WHERE kind = ? AND name = ?"
                                    " ORDER BY part",
                                    "is", (int64_t)WF_MARK_STAND_DOWN, id));
}

void wf_stand_down_fall_due(struct wf_op *op, const char *id)
{
    struct wf_db *db = &op->s->db;
    const Wf__Incident *inc = wf_incident_read(db, op->arena, wf_incident_number(id), false);
    const char *user;

    if (!inc || !inc->resolved_at) { // it was reopened at once
        wf_marks_drop(db, WF_MARK_STAND_DOWN, id);
        return;
    }
    if (!next_responder(op, id))
        list_responders(op, inc);
    const char *by = ended_by(op, inc);
    struct wf_notice notice = notice_of(op, inc, by);
    for (int i = 0; i < NOTICES_PER_TICK && (user = next_responder(op, id)); i++) {
        const Wf__Contact *c = strcmp(user, by) != 0 ? wf_quiet_contact(op, user) : NULL;
        wf_mark_set(db, WF_MARK_STAND_DOWN, id, user, 0);
        if (c)
            wf_outbox_notice(op, c, WF__PAGE_KIND__REMINDER, "", &notice);
    }
    if (next_responder(op, id)) {
        op->work = WF_DUE_STEP;
        wf_due_set(op, WF_DUE_STAND_DOWN, id, op->time);
    }
}
