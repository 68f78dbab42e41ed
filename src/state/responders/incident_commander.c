// SPDX-License-Identifier: Apache-2.0
#include "state/responders/incident_commander.h"

#include <inttypes.h>
#include <string.h>

#include "state/auth/access.h"
#include "state/core/db/rows.h"
#include "state/core/private_texts.h"
#include "state/incident/incident.h"
#include "state/responders/command_handover.h"
#include "state/responders/commanders.h"
#include "state/responders/muster.h"
#include "state/chat/messages/chat_incidents.h"

#define ASKED "asked " // and a user's name: a part of the request's WF_MARK_REQUEST

// Lists the numbers of the incident's open requests of all kinds, newest first.
static size_t open_requests(struct wf_db *db, const char *incident, int64_t out[WF_LINKED_MAX])
{
    return wf_rows_numbers(db,
                           wf_db_query(db,
                                       "SELECT n FROM marks CROSS JOIN open_alerts ON id = n"
                                       " WHERE kind = ? AND name = ? ORDER BY n DESC",
                                       "is", (int64_t)WF_MARK_CALLS, incident),
                           out, WF_LINKED_MAX);
}

Wf__Alert *wf_incident_commander_pending(struct wf_op *op, const Wf__Incident *inc)
{
    const Wf__RoleOffer *offer = inc->roles[0]->offer;
    int64_t open[WF_LINKED_MAX];

    for (size_t i = 0, n = open_requests(&op->s->db, inc->id, open); i < n; i++) {
        Wf__Alert *m = wf_alert_read(&op->s->db, op->arena, open[i]);
        if (m && wf_is_for_incident_commander(m) && wf_commander_request_offers(op, m, inc) &&
            (m->escalates_at || (offer && strcmp(offer->to, m->acknowledged_by) == 0)))
            return m;
    }
    return NULL;
}

Wf__Alert *wf_incident_commander_page(struct wf_op *op, const Wf__Incident *inc,
                                      const Wf__CallPeopleRequest *r, const struct wf_chosen *c)
{
    const char *user = op->actor->name;
    // The console suggests the incident's title as the message, and the page shows that title anyway.
    const Wf__MessageFacts facts = {.user = user,
                                    .text = strcmp(r->why, inc->title) == 0 ? "" : r->why};
    const struct wf_muster_call call = {
        .by = op->actor,
        .whose = user,
        .summary = wf_arena_printf(op->arena, "%s needs a commander for %s: %s",
                                   wf_display_name(op, user), inc->id, r->why),
        .kind = WF__ALERT_KIND__COMMANDER_REQUEST,
        .facts = &facts,
        .url = r->url,
        .incident = inc,
        .escalates_at = op->time + WF_NEXT_COMMANDER_MS};
    Wf__Alert *m = wf_incident_commander_pending(op, inc);

    if (!m)
        m = wf_muster_call(op, &call, c);
    wf_commander_asked_by(op, m, wf_incident_number(inc->id), user);
    return m;
}

void wf_incident_commander_follow(struct wf_op *op, const Wf__Incident *inc)
{
    int64_t open[WF_LINKED_MAX];
    size_t n = wf_has_schema(op, WF_SCHEMA_9) && !inc->resolved_at
                   ? open_requests(&op->s->db, inc->id, open)
                   : 0;

    for (size_t i = 0; i < n; i++) {
        struct wf_arena_mark mark = wf_arena_here(op->arena);
        struct wf_alert request;
        if (wf_alert_load(op, open[i], &request) && !request.m->resolved_at &&
            wf_is_for_incident_commander(request.m))
            wf_commander_call_settle(op, &request, inc);
        wf_arena_back(op->arena, mark);
    }
    op->work += (unsigned)n / 8;
}

// --- the chat channel ---------------------------------------------------------------------------

static void invite(struct wf_op *op, uint64_t incident, const char *user)
{
    struct wf_db *db = &op->s->db;

    if (op->s->chat &&
        (!wf_incident_is_private(db, incident) || wf_incident_has_member(db, incident, user)))
        wf_chat_invite(op, incident, &user, 1);
}

void wf_commander_asked_by(struct wf_op *op, const Wf__Alert *request, uint64_t incident,
                           const char *user)
{
    if (!wf_has_schema(op, WF_SCHEMA_9) || !*request->requested_by)
        return;
    if (strcmp(request->requested_by, user) != 0)
        wf_mark_set(&op->s->db, WF_MARK_REQUEST, request->id,
                    wf_arena_printf(op->arena, ASKED "%s", user), 1);
    if (incident != 0)
        invite(op, incident, user);
}

void wf_commander_invite_askers(struct wf_op *op, int64_t request, uint64_t incident)
{
    struct wf_db *db = &op->s->db;
    const Wf__Alert *m =
        wf_has_schema(op, WF_SCHEMA_9) ? wf_alert_read(db, op->arena, request) : NULL;

    if (!m || !m->for_commander || !*m->requested_by)
        return;
    invite(op, incident, m->requested_by);
    for (const char *part = ASKED;
         (part = wf_rows_text(db, op->arena,
                              wf_db_query(db,
                                          "SELECT part FROM marks WHERE kind = ? AND name = ?"
                                          " AND part > ? ORDER BY part",
                                          "iss", (int64_t)WF_MARK_REQUEST, m->id, part))) &&
         strncmp(part, ASKED, strlen(ASKED)) == 0;)
        invite(op, incident, part + strlen(ASKED));
}

void wf_commander_invite_all_askers(struct wf_op *op, uint64_t incident)
{
    int64_t all[WF_LINKED_MAX];
    const char *id = wf_arena_printf(op->arena, "INC-%" PRIu64, incident);
    size_t n = wf_has_schema(op, WF_SCHEMA_9) ? wf_muster_calls(&op->s->db, id, all) : 0;

    for (size_t i = 0; i < n; i++)
        wf_commander_invite_askers(op, all[i], incident);
}
