// SPDX-License-Identifier: Apache-2.0
// IncidentService beyond commands and queries: the reads that name the caller, and the salt of a
// private incident.
#include <openssl/rand.h>

#include "api/core/context.h"
#include "api/core/read.h"
#include "api/core/write.h"
#include "api/services/rules.h"
#include "proto/wire.h"

// Answers with the overview, which is the same for everybody and often cached, and adds the caller
// as field 4.
void wf_get_overview(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                     const Wf__ReadInfo *info)
{
    enum { CALLER = 4 };
    Wf__Actor actor = WF__ACTOR__INIT;
    Wf__ReadInfo now = *info;
    struct wf_err err;
    actor.name = who->name;
    actor.kind = (Wf__ActorKind)who->kind;
    actor.role = (Wf__Role)who->role;
    int rc = wf_read_query(api, wf_call_request(call), &now, &err);
    if (rc == WF_OK)
        wf_wire_put_message(&api->scratch, CALLER, &actor.base);
    wf_read_reply(api, call, rc, &now, &err);
}

void wf_list_assigned_tasks(struct wf_api *api, struct wf_call *call,
                            const struct wf_principal *who, const Wf__ReadInfo *info)
{
    Wf__ListAssignedTasksRequest q = *(const Wf__ListAssignedTasksRequest *)wf_call_request(call);

    q.user = *q.user ? q.user : who->name;
    wf_read_answer(api, call, &q.base, info);
}

void wf_declare_restricted(struct wf_api *api, struct wf_call *call, const struct wf_principal *who)
{
    const Wf__DeclareRestrictedIncidentRequest *q = (const void *)wf_call_request(call);
    Wf__DeclareIncidentRequest declaration = WF__DECLARE_INCIDENT_REQUEST__INIT;
    Wf__DeclareRestrictedCommand c = WF__DECLARE_RESTRICTED_COMMAND__INIT;
    uint8_t salt[WF_HASH_SIZE];
    if (RAND_bytes(salt, sizeof salt) != 1) {
        wf_call_refuse(call, WF_UNAVAILABLE, WF_WHY_NONE,
                       "this server has no random numbers: try another server");
        return;
    }
    declaration.title = q->title;
    declaration.severity = q->severity;
    declaration.services = q->services;
    declaration.n_services = q->n_services;
    declaration.component_groups = q->component_groups;
    declaration.n_component_groups = q->n_component_groups;
    declaration.first_responder = q->first_responder;
    declaration.alert_id = q->alert_id;
    declaration.call_url = q->call_url;
    c.request = &declaration;
    c.visibility = q->visibility;
    c.salt = (ProtobufCBinaryData){sizeof salt, salt};
    wf_write_with(api, call, wf_rule_find(wf_call_method(call)->path), who,
                  &(struct wf_write_extra){.body = &c.base});
}
