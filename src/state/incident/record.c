// SPDX-License-Identifier: Apache-2.0
#include "state/incident/record.h"

#include "base/hash.h"
#include "state/auth/access.h"
#include "state/core/actors.h"
#include "state/core/due.h"
#include "state/core/refuse.h"
#include "state/incident/incident.h"
#include "state/incident/times.h"

// Returns the checked incident as it will be, or NULL after refusing.
static Wf__Incident *draft(struct wf_op *op, const Wf__RecordIncidentRequest *r)
{
    Wf__Incident *inc = WF_NEW(op->arena, Wf__Incident, wf__incident__init);

    inc->title = r->title;
    inc->severity = r->severity ? r->severity : WF__SEVERITY__SEV3;
    inc->services = r->services;
    inc->n_services = r->n_services;
    inc->component_groups = r->component_groups;
    inc->n_component_groups = r->n_component_groups;
    inc->declared_at = inc->resolved_at = wf_arena_time(op->arena, op->time);
    inc->started_at = r->started_at;
    inc->ended_at = r->ended_at;
    inc->recorded_afterwards = true;
    wf_incident_check_facts(op, inc);
    return wf_fits(op) && wf_need_message(op, "started_at", r->started_at) &&
                   wf_need_message(op, "ended_at", r->ended_at) &&
                   wf_incident_correct_times(op, inc, true, true)
               ? inc
               : NULL;
}

// The incident is quiet while it is declared and resolved, so that nobody hears of either.
void wf_incident_record(struct wf_op *op, const Wf__RecordIncidentRequest *r)
{
    const char *commander = *r->commander ? r->commander : op->actor->name;
    int64_t number = (int64_t)op->s->meta.incidents + 1;
    struct wf_db *db = &op->s->db;
    Wf__Incident *inc;

    if (!wf_need_role(op, wf_role_to_hold(op, WF__INCIDENT_ROLE__COMMANDER)) ||
        !(inc = draft(op, r)))
        return;
    if (!*r->commander && op->actor->kind != WF__ACTOR_KIND__USER)
        wf_refuse_field(op, WF_WHY_NOT_A_PERSON, "commander", 0,
                        "a service account cannot command an incident: name its commander");
    else
        wf_need_recipient(op, "commander", commander, WF__INCIDENT_ROLE__COMMANDER);
    if (!wf_fits(op))
        return;
    wf_db_run(db, "INSERT INTO restricted_incidents VALUES(?, ?, zeroblob(?), 0)", "iii", number,
              (int64_t)WF__INCIDENT_VISIBILITY__QUIET, (int64_t)WF_HASH_SIZE);
    inc->resolved_at = NULL;
    wf_incident_open(op, inc, commander);
    inc->call_url = "";
    wf_incident_end(op, inc, wf_arena_printf(op->arena, "resolved %s", inc->id));
    wf_due_set(op, WF_DUE_STAND_DOWN, inc->id, 0);
    wf_db_run(db, "DELETE FROM restricted_incidents WHERE incident = ?", "i", number);
    inc->visibility = WF__INCIDENT_VISIBILITY__UNSPECIFIED;
    wf_incident_store(op, inc);
    WF_ANSWER_INCIDENT(op, inc, Wf__RecordIncidentResponse, wf__record_incident_response__init);
}
