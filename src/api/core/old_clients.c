// SPDX-License-Identifier: Apache-2.0
#include "api/core/old_clients.h"

#include "api/core/context.h"
#include "api/core/write.h"
#include "state/core/methods.h"

bool wf_client_is_too_old(const struct wf_api *api, struct wf_call *call)
{
    int schema = wf_call_client_schema(call);

    return schema != 0 && schema < WF_SCHEMA_SUPPORTED && schema < api->o.port->board->schema;
}

int wf_permit_client(const struct wf_api *api, struct wf_call *call, const struct wf_rule *rule,
                     struct wf_err *err)
{
    if (!wf_client_is_too_old(api, call) || wf_method_is(rule->path, WF_TRAIT_OLD_CLIENT))
        return WF_OK;
    return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_CLIENT_TOO_OLD,
                          "this client is too old for the cluster, and can only send and answer "
                          "alerts: upgrade the client to Watchfire " WF_VERSION);
}
