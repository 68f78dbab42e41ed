// SPDX-License-Identifier: Apache-2.0
#include "state/outages/brief_refresh.h"

#include "state/chat/messages/chat.h"
#include "state/core/db/rows.h"
#include "state/core/due.h"
#include "state/outages/cause_facts.h"
#include "state/outages/cause_tables.h"
#include "state/outages/place_holds.h"
#include "state/outages/symptom_posts.h"

enum {
    GATHER_MS = 20000, // a recovery of many alerts is one edit
    CAUSES_MAX = 20,
};

static void look(struct wf_op *op, const char *id)
{
    wf_due_by(op, WF_DUE_BRIEF, id, op->time + GATHER_MS);
}

static bool may_edit(const struct wf_op *op)
{
    return wf_has_schema(op, WF_SCHEMA_10) && !op->s->alone;
}

void wf_briefs_alert_ended(struct wf_op *op, const struct wf_alert *a)
{
    struct wf_db *db = &op->s->db;
    int64_t causes[CAUSES_MAX];

    if (!may_edit(op) || !op->s->chat || !a->service)
        return;
    size_t n = wf_rows_numbers(
        db, wf_db_query(db, "SELECT cause FROM symptoms WHERE alert = ?", "i", a->number), causes,
        CAUSES_MAX);
    if ((n == 0 && !*a->m->incident_id) || !wf_chat_has_channels(op))
        return;
    if (*a->m->incident_id)
        look(op, a->m->incident_id);
    for (size_t i = 0; i < n; i++)
        look(op, wf_due_id(op, causes[i]));
}

void wf_briefs_source_changed(struct wf_op *op)
{
    struct wf_db *db = &op->s->db;
    int64_t causes[CAUSES_MAX];

    if (!may_edit(op))
        return;
    if (wf_chat_has_channels(op))
        look(op, "");
    size_t n = wf_rows_numbers(
        db,
        wf_db_query(db,
                    "SELECT DISTINCT cause FROM symptom_posts WHERE cause IN"
                    " (SELECT alert FROM causes WHERE alert > 0) ORDER BY cause DESC",
                    ""),
        causes, CAUSES_MAX);
    for (size_t i = 0; i < n; i++)
        wf_symptom_posts_refresh(op, causes[i]);
}

static const char *incident_of_cause(struct wf_op *op, int64_t cause)
{
    struct wf_place_hold hold;

    if (wf_place_hold_read(&op->s->db, op->arena, cause, &hold))
        return hold.m->incident_id;
    const Wf__Alert *m = wf_alert_read(&op->s->db, op->arena, cause);
    const Wf__Incident *inc = m ? wf_open_incident_of(&op->s->db, op->arena, m) : nullptr;
    return inc ? inc->id : "";
}

void wf_brief_fall_due(struct wf_op *op, const char *id)
{
    if (!*id) {
        wf_chat_refresh_briefs(op, 0);
        return;
    }
    uint64_t incident = wf_incident_number(id);
    if (incident == 0)
        incident = wf_incident_number(incident_of_cause(op, wf_due_number(id)));
    if (wf_db_int(&op->s->db, 0, "SELECT state <> ? FROM incidents WHERE id = ?", "ii",
                  (int64_t)WF__INCIDENT_STATE__RESOLVED, (int64_t)incident))
        wf_chat_refresh_brief(op, incident);
}
