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
#include "state/outbox/stood_down.h"
#include "state/contact_methods/quiet_contact.h"
#include "state/responders/participants.h"

enum { NOTICES_PER_TICK = 50 };

// --- who is told ---

static void list_responders(struct wf_op *op, const Wf__Incident *inc)
{
    const struct wf_participants people = wf_participants_of(&op->s->db, op->arena, inc);

    for (size_t i = 0; i < people.n; i++)
        if (people.all[i]->state != WF__PARTICIPANT_STATE__GONE)
            wf_mark_set(&op->s->db, WF_MARK_STAND_DOWN, inc->id, people.all[i]->user, 1);
    op->work += people.alerts_read;
}

void wf_stand_down_list_now(struct wf_op *op, const Wf__Incident *inc)
{
    if (wf_due_at(&op->s->db, WF_DUE_STAND_DOWN, inc->id) != 0)
        list_responders(op, inc);
}

void wf_stand_down_replaces_update(struct wf_op *op, const struct wf_alert *a)
{
    const Wf__Alert *m = a->m;

    if (!*m->incident_id || !wf_has_schema(op, WF_SCHEMA_10) || op->s->alone ||
        wf_due_at(&op->s->db, WF_DUE_STAND_DOWN, m->incident_id) == 0)
        return;
    for (size_t i = 0; i < m->n_people; i++) {
        const Wf__PagedPerson *p = m->people[i];
        if (p->answer && p->answer != WF__ANSWER__ESCALATE && wf_quiet_contact(op, p->user))
            wf_stood_down_from_alert(op, a->number, p->user);
    }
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
        if (c && notice.kind == WF__NOTICE_KIND__INCIDENT_RESOLVED)
            wf_stood_down_from_incident(op, id, user);
    }
    if (next_responder(op, id)) {
        op->work = WF_DUE_STEP;
        wf_due_set(op, WF_DUE_STAND_DOWN, id, op->time);
    }
}
