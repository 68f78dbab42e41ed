// SPDX-License-Identifier: Apache-2.0
// EraseUser. The command carries fingerprints, so that no personal data enters the Raft log.
#include <string.h>

#include "api/core/context.h"
#include "api/core/write.h"
#include "pager/redactor.h"

void wf_erase_user(struct wf_api *api, struct wf_call *call, const struct wf_principal *who)
{
    const Wf__EraseUserRequest *r = (const void *)wf_call_request(call);
    Wf__EraseUserCommand command = WF__ERASE_USER_COMMAND__INIT;
    uint64_t fingerprints[WF_REDACT_TEXTS];
    struct wf_err err;

    for (size_t i = 0; i < r->n_also; i++) {
        size_t len = strlen(r->also[i]);
        if (i == WF_REDACT_TEXTS || len < WF_REDACT_MIN || len > WF_IDENTIFIER_MAX) {
            wf_fail_reason(&err, WF_INVALID_ARGUMENT, WF_WHY_OUT_OF_RANGE,
                           "also: give at most %d texts, each of %d to %d bytes", WF_REDACT_TEXTS,
                           WF_REDACT_MIN, WF_IDENTIFIER_MAX);
            wf_api_fail(api, call, &err);
            return;
        }
        fingerprints[i] = wf_address_fingerprint(r->also[i], len);
    }
    command.name = r->name;
    command.fingerprints = fingerprints;
    command.n_fingerprints = r->n_also;
    wf_write_with(api, call, wf_rule_find(wf_call_method(call)->path), who,
                  &(struct wf_write_extra){.body = &command.base, .secret = true});
}
