// SPDX-License-Identifier: Apache-2.0
#include "state/degraded/logins.h"

#include "proto/time.h"
#include "state/core/events/audit.h"
#include "state/core/hooks.h"

bool wf_is_login(int request_case)
{
    return request_case == WF__COMMAND__REQUEST_CREATE_SESSION ||
           request_case == WF__COMMAND__REQUEST_EMAIL_LOGIN ||
           request_case == WF__COMMAND__REQUEST_OPEN_SESSION ||
           request_case == WF__COMMAND__REQUEST_OIDC_SESSION ||
           request_case == WF__COMMAND__REQUEST_LOG_OUT;
}

void wf_login_reject(struct wf_op *op, const char *reason)
{
    const Wf__SpoolItem *item = op->spooled;
    Wf__RefusalsCommand refusals = WF__REFUSALS_COMMAND__INIT;
    Wf__AuditEntry entry = WF__AUDIT_ENTRY__INIT, *entries = &entry;
    Wf__Actor user = WF__ACTOR__INIT;
    char when[WF_RFC3339_SIZE];

    if (op->s->alone)
        return;
    user.name = item->person;
    user.kind = WF__ACTOR_KIND__USER;
    entry.actor = &user;
    entry.method = "/login";
    entry.node = item->login->node;
    entry.code = WF_PERMISSION_DENIED;
    entry.message = wf_arena_printf(
        op->arena, "the provisional login of %s at %s, without a quorum, is rejected: %s",
        item->person, wf_rfc3339(wf_when(op), when), reason);
    refusals.entries = &entries;
    refusals.n_entries = 1;
    wf_audit_refusals(op, &refusals);
}

const Wf__Result *wf_login_merge(struct wf_op *op, const Wf__Command *c)
{
    const Wf__Result *r = c ? op->s->hooks->apply_spooled(op, c) : NULL;

    if (!r)
        wf_login_reject(op, "malformed");
    else if (r->code != WF_OK && c->request_case != WF__COMMAND__REQUEST_LOG_OUT)
        wf_login_reject(op, r->n_messages > 0 ? r->messages[0] : "refused");
    return r;
}
