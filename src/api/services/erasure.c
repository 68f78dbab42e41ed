// SPDX-License-Identifier: Apache-2.0
// EraseUser. The command carries fingerprints, so that no personal data enters the Raft log.
#include "api/core/context.h"
#include "api/core/write.h"
#include "api/services/rules.h"
#include "domain/pager/redactor.h"

void wf_erase_user(struct wf_api *api, struct wf_call *call, const struct wf_principal *who)
{
    const Wf__EraseUserRequest *r = (const void *)wf_call_request(call);
    Wf__EraseUserCommand command = WF__ERASE_USER_COMMAND__INIT;
    uint64_t fingerprints[WF_REDACT_TEXTS];
    struct wf_err err;

    if (wf_also_fingerprints(r->also, r->n_also, fingerprints, &err) != WF_OK) {
        wf_api_fail(api, call, &err);
        return;
    }
    command.name = r->name;
    command.fingerprints = fingerprints;
    command.n_fingerprints = r->n_also;
    wf_write_with(api, call, wf_rule_find(wf_call_method(call)->path), who,
                  &(struct wf_write_extra){.body = &command.base, .secret = true});
}
