// SPDX-License-Identifier: Apache-2.0
// IncidentService beyond commands and queries: the overview, which also names the caller.
#include "api/core/context.h"
#include "api/core/read.h"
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
