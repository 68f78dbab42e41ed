// SPDX-License-Identifier: Apache-2.0
#include "state/chat/commands/link_commands.h"

#include "state/alerts/alerts.h"
#include "state/alerts/former_holder.h"
#include "state/alerts/link_notes.h"
#include "state/alerts/page_actions.h"
#include "state/auth/principal.h"
#include "state/chat/commands/chat_brief.h"
#include "state/chat/commands/chat_verbs.h"
#include "state/core/db/rows.h"
#include "state/core/refuse.h"
#include "state/incident/incident.h"
#include "state/responders/summons.h"

// The next two return the command's arguments, or NULL after refusing.

static char *alert_of(struct wf_op *op, const Wf__Page *p, int64_t number)
{
    const Wf__Alert *m =
        wf_page_is_about(op, p, number) ? wf_alert_read(&op->s->db, op->arena, number) : nullptr;

    if (!m)
        wf_refuse(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_ALERT,
                  "this page is not about that alert: use the console");
    else if (wf_is_former_holder(op, m, p->user))
        wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_NOT_CHANGEABLE, "%s", wf_who_has_alert(op, m));
    return m && wf_fits(op) ? wf_arena_text(op->arena, m->id) : nullptr;
}

static char *offer_of(struct wf_op *op, const Wf__Page *p)
{
    struct wf_db *db = &op->s->db;
    const Wf__Alert *m = wf_alert_read(db, op->arena, (int64_t)p->alert);
    const Wf__Incident *inc =
        m ? wf_incident_read(db, op->arena, wf_incident_number(m->incident_id), false) : nullptr;
    const Wf__RoleAssignment *r = wf_offered_role(op->arena, m, inc, p->user);

    if (inc && r)
        return wf_arena_printf(op->arena, "%s %s", inc->id,
                               wf_chat_role_word(op->arena, r->role, r->group));
    wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_NO_OFFER, "this offer is no longer open");
    return nullptr;
}

static bool may_run(struct wf_op *op, const struct wf_verb *verb, const Wf__Page *p,
                    const struct wf_answerer *by)
{
    // A shared link may accept a role, but only the command that its own request has led to.
    if (!verb || !verb->on_link || by->credential != WF_TRAIT_LINK ||
        p->kind != WF__PAGE_KIND__ALERT)
        return wf_refuse(op, WF_PERMISSION_DENIED, WF_WHY_OUT_OF_SCOPE,
                         "this link cannot do that: log in to the console");
    return !op->spooled || wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_NOT_CHANGEABLE,
                                     "this needs a quorum: try again when the cluster is back");
}

void wf_link_obey(struct wf_op *op, const Wf__AnswerCommand *c)
{
    if (!c->action) {
        wf_answer_page(op, c);
        return;
    }
    Wf__ChatCommand form = *c->action;
    struct wf_answerer by;
    const Wf__Page *p = wf_need_answerable(op, c, &by);
    struct wf_typed t = {.op = op,
                         .command = &form,
                         .verb = wf_verb_find(form.text, op->s->schema),
                         .reply = WF_NEW(op->arena, Wf__AnswerResult, wf__answer_result__init)};

    if (!p || !may_run(op, t.verb, p, &by))
        return;
    form.from_form = true;
    t.rest = t.verb->on_link == WF_VERB_LINK_OFFER ? offer_of(op, p)
                                                   : alert_of(op, p, (int64_t)c->note_alert);
    if (t.rest && (t.cmd = wf_act_for_contact(op, by.contact, by.credential, true)))
        t.verb->run(&t);
    op->contact = nullptr;
    if (wf_fits(op))
        op->response = &t.reply->base;
}
