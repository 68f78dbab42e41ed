// SPDX-License-Identifier: Apache-2.0
#include "state/contact_methods/contact_requests.h"

#include "state/auth/principal.h"
#include "state/core/allowance.h"
#include "state/core/hooks.h"
#include "state/core/refuse.h"
#include "state/incident/private_writes.h"

static void ask(struct wf_op *op, const struct wf_answerer *by, Wf__Command__RequestCase which,
                const void *request)
{
    Wf__Command *cmd = wf_act_for_contact(op, by->contact, by->credential, true);
    // These answer or send pages, which the daily write limit must not prevent.
    bool is_urgent = wf_command_is((int)which, WF_TRAIT_SPOOLED);

    if (!cmd)
        return;
    if (op->spooled && !is_urgent) {
        wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_NOT_CHANGEABLE,
                  "this needs a quorum: try again when the cluster is back");
        return;
    }
    cmd->request_case = which;
    cmd->add_note = wf_arena_clone(op->arena, request); // any member of the oneof
    if (is_urgent || wf_need_allowance(op))
        wf_run_with_privacy(op, op->s->hooks->apply_part);
}

const void *wf_ask_for_contact(struct wf_op *op, const struct wf_answerer *by,
                               Wf__Command__RequestCase which, const void *request)
{
    const struct wf_op before = *op;

    op->actor = &op->self;
    ask(op, by, which, request);
    const void *response = wf_fits(op) ? op->response : nullptr;
    op->cmd = before.cmd;
    op->who = before.who;
    op->self = before.self;
    op->actor = before.actor;
    op->display = before.display;
    op->contact = before.contact;
    op->response = before.response;
    op->incident = before.incident;
    op->private_incident = before.private_incident;
    return response;
}
