// SPDX-License-Identifier: Apache-2.0
#include "state/responders/joining.h"

#include <string.h>

#include "base/limits/alerts.h"
#include "proto/names.h"
#include "proto/time.h"
#include "state/alerts/alerts.h"
#include "state/alerts/answers.h"
#include "state/core/db/marks.h"
#include "state/core/db/rows.h"
#include "state/core/due.h"
#include "state/escalation/escalation.h"
#include "state/responders/muster.h"

#define JOINED "joined " // and a user's name: a part of the request's WF_MARK_REQUEST

static bool asks_to_join(const Wf__Alert *m, const char *user)
{
    const Wf__PagedPerson *p = m ? wf_alert_person(m, user) : nullptr;

    return p && m->kind == WF__ALERT_KIND__RESPONDER_REQUEST && !m->resolved_at && !p->relieved &&
           (!p->answer || p->answer == WF__ANSWER__SNOOZE);
}

void wf_joining_note_work(struct wf_op *op, const char *incident, const Wf__Actor *by)
{
    struct wf_db *db = &op->s->db;
    int64_t requests[WF_LINKED_MAX];

    if (!*incident || by->kind != WF__ACTOR_KIND__USER || !wf_has_schema(op, WF_SCHEMA_10))
        return;
    size_t n = wf_rows_numbers(
        db,
        wf_db_query(
            db,
            "SELECT n FROM marks CROSS JOIN open_alerts ON id = n WHERE kind = ? AND name = ?"
            " AND EXISTS(SELECT 1 FROM paged WHERE alert = n AND user = ?) ORDER BY n DESC",
            "iss", (int64_t)WF_MARK_CALLS, incident, by->name),
        requests, WF_LINKED_MAX);
    for (size_t i = 0; i < n; i++) {
        struct wf_arena_mark mark = wf_arena_here(op->arena);
        const Wf__Alert *m = wf_alert_read(db, op->arena, requests[i]);
        // Work that comes from a spool may be older than the request.
        if (asks_to_join(m, by->name) &&
            wf_timestamp_ms(wf_alert_person(m, by->name)->paged_at) <= wf_when(op)) {
            wf_mark_set(db, WF_MARK_REQUEST, m->id,
                        wf_arena_printf(op->arena, JOINED "%s", by->name), 1);
            wf_due_by(op, WF_DUE_REQUEST, m->id, op->time);
        }
        wf_arena_back(op->arena, mark);
    }
}

void wf_joining_follow_event(struct wf_op *op, uint64_t incident, const Wf__Event *e)
{
    char id[WF_ID_SIZE];

    // A request's own events, such as the note of a private one, do not answer it.
    if (op->cmd && op->cmd->request_case == WF__COMMAND__REQUEST_CALL_PEOPLE)
        return;
    if (e->what_case != WF__EVENT__WHAT_ROLE || e->role->action != WF__ROLE_ACTION__DECLINED)
        wf_joining_note_work(op, wf_id_text("INC-", incident, id), e->actor);
}

static const char *next_joined(struct wf_op *op, const char *request)
{
    return wf_rows_text(&op->s->db, op->arena,
                        wf_db_query(&op->s->db,
                                    "SELECT part FROM marks WHERE kind = ? AND name = ?"
                                    " AND part BETWEEN ? AND ? ORDER BY part",
                                    "isss", (int64_t)WF_MARK_REQUEST, request, JOINED, JOINED "~"));
}

void wf_joining_accept(struct wf_op *op, const char *request)
{
    const char *part;
    struct wf_alert a;

    while (wf_has_schema(op, WF_SCHEMA_10) && (part = next_joined(op, request))) {
        const Wf__Actor *by = wf_answering_actor(op, part + strlen(JOINED));
        if (by && wf_alert_load(op, wf_alert_number(request), &a) && asks_to_join(a.m, by->name))
            wf_alert_answer(op, &a, by, WF__ANSWER__ACKNOWLEDGE, 0);
        // The acceptance is work too, and has set the mark again.
        wf_mark_set(&op->s->db, WF_MARK_REQUEST, request, part, 0);
    }
}
