// SPDX-License-Identifier: Apache-2.0
#include "state/chat/forms/chat_confirm.h"

#include <string.h>

#include "domain/pager/delivery/chat_command.h"
#include "domain/pager/post_kind.h"
#include "state/chat/commands/chat_brief.h"
#include "state/core/hooks.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/db/savepoint.h"
#include "state/outbound/audience.h"

static Wf__GetRecipientsRequest recipients_of(const Wf__Command *c)
{
    Wf__GetRecipientsRequest r = WF__GET_RECIPIENTS_REQUEST__INIT;

    switch (c->request_case) {
    case WF__COMMAND__REQUEST_DECLARE_INCIDENT:
        r.post_kind = WF__POST_KIND__DECLARATION;
        r.alert_id = c->declare_incident->alert_id;
        r.severity = c->declare_incident->severity;
        r.services = c->declare_incident->services;
        r.n_services = c->declare_incident->n_services;
        break;
    case WF__COMMAND__REQUEST_POST_SITREP:
        r.post_kind = WF__POST_KIND__SITREP;
        r.incident_id = c->post_sitrep->incident_id;
        break;
    case WF__COMMAND__REQUEST_POST_STATUS:
        r.post_kind = WF__POST_KIND__STATUS;
        r.incident_id = c->post_status->request->incident_id;
        break;
    default:
        wf_recipients_of_change(&c->add_note->base, &r); // any member of the oneof
    }
    return r;
}

// Nobody is asked to confirm a post that would be refused. False after refusing.
static bool would_be_accepted(struct wf_op *op)
{
    struct wf_meta before = wf_apply_try(op);

    op->s->hooks->apply_part(op);
    wf_apply_take_back(op, &before);
    op->result.post = NULL;
    op->no_quorum = NULL;
    return wf_fits(op);
}

static void ask(struct wf_typed *t)
{
    const Wf__GetRecipientsRequest request = recipients_of(t->cmd);
    const Wf__ChatCommand *c = t->command;
    struct wf_op *op = t->op;
    size_t n;
    const char **audience = wf_audience_of_post(&op->s->db, op->arena, &request, &n);

    t->reply->rejected = true;
    wf_typed_say(t, "Nothing was done: Watchfire has no quorum. This will not be sent later, "
                    "unless you confirm it.");
    wf_typed_say(t,
                 "Other regions may have handed over or resolved the incident. Server %s can send "
                 "it now, to:",
                 op->spooled->post->node);
    for (size_t i = 0; i < n; i++)
        wf_typed_say(t, "• %s", audience[i]);
    if (c->from_form) {
        wf_mark_set(&op->s->db, WF_MARK_WARNED, c->id, "", 1);
        wf_typed_say(t, "To confirm, submit this form again unchanged.");
        return;
    }
    const char *command = wf_typed_repeated(t);
    if (sizeof WF_CHAT_CONFIRM + strlen(command) <= WF_CHAT_BUTTON_MAX)
        wf_chat_button(op->arena, wf_typed_card(t), "Send without quorum", WF_CHAT_CONFIRM " %s",
                       command);
    t->reply->text = wf_arena_printf(
        op->arena, "%s\nTo confirm, type " WF_CHAT_CONFIRM " before it. Your command:\n%s",
        t->reply->text, command);
}

bool wf_typed_confirms_post(struct wf_typed *t)
{
    const Wf__ChatCommand *c = t->command;

    // A form's ID is made of its values.
    if (c->without_quorum || wf_accepted_post(t->op) ||
        (c->from_form && wf_mark(&t->op->s->db, WF_MARK_WARNED, c->id, "")))
        return true;
    if (would_be_accepted(t->op))
        ask(t);
    t->cmd->request_case = WF__COMMAND__REQUEST_CHAT; // nothing was done, so nothing is spooled
    t->cmd->chat = (Wf__ChatCommand *)c;
    return false;
}
