// SPDX-License-Identifier: Apache-2.0
#include "state/chat/commands/chat_commands.h"

#include <string.h>

#include "domain/pager/delivery/channel.h"
#include "state/alerts/alerts.h"
#include "state/alerts/former_holder.h"
#include "state/auth/grants.h"
#include "state/auth/principal.h"
#include "state/chat/commands/chat_help.h"
#include "state/chat/commands/chat_verbs.h"
#include "state/chat/commands/chat_visitors.h"
#include "state/core/db/undo.h"
#include "state/core/refuse.h"
#include "state/core/resources/things.h"
#include "state/incident/acting.h"
#include "state/alerts/answers.h"
#include "state/chat/messages/chat.h"
#include "state/chat/messages/chat_matches.h"
#include "state/contact_methods/contacts.h"
#include "state/chat/messages/incident_channel.h"
#include "state/integrations/late.h"

// contact is NULL if the sender is no user. Logs before schema 9 refuse those.
static bool may_be_served(struct wf_op *op, const Wf__Provider *p, const Wf__ChatCommand *c,
                          const Wf__Contact *contact)
{
    const char *prefix = wf_channel_of(p->channel)->chat_prefix;

    if (!contact && !wf_has_schema(op, WF_SCHEMA_9))
        return wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_UNKNOWN_CONTACT,
                         "nobody has your account as a verified contact that is on: watchfire "
                         "contact add %.*s %s",
                         (int)strcspn(prefix, ":"), prefix, wf_arena_cut(op->arena, c->member, 64));
    return wf_need_trusted_provider(op, p->name, op->time) &&
           (!contact || wf_need_trusted_contact(op, contact));
}

// A message keeps its buttons and its menu after its alert has gone to others. Typing the command is a choice.
static bool is_former_holders_press(struct wf_typed *t)
{
    struct wf_op *op = t->op;

    if (!t->command->pressed || !wf_verb_answers_page(t->command->text, op->s->schema))
        return false;
    const Wf__Alert *m = wf_alert_read(&op->s->db, op->arena, wf_alert_number(wf_typed_peek(t)));
    if (!wf_is_former_holder(op, m, op->actor->name))
        return false;
    wf_typed_say(t, "Nothing was done: %s.", wf_who_has_alert(op, m));
    wf_typed_say(t, "To do it anyway, type: %s %s", t->verb->name, m->id);
    t->reply->rejected = true;
    return true;
}

static void carry_out(struct wf_typed *t)
{
    if (wf_accepted_post(t->op) && t->op->spooled->post->change) { // its words may mean another now
        wf_acting_merge(t->op);
        return;
    }
    if (!(t->verb = wf_verb_find(t->rest, t->op->s->schema))) {
        wf_chat_help(t);
        return;
    }
    if (t->verb->needs_quorum && wf_has_schema(t->op, WF_SCHEMA_9) && !wf_typed_need_quorum(t))
        return;
    wf_typed_word(t);
    if (!is_former_holders_press(t))
        t->verb->run(t);
}

// A form that was not accepted stays open, and may be submitted again as it is.
static void obey_once(struct wf_typed *t, const Wf__Contact *contact, bool newly_matched)
{
    const Wf__ChatCommand *c = t->command;
    int64_t number = wf_contact_number(contact->id);
    // Every visit to the Home tab has the same ID.
    bool repeatable = wf_has_schema(t->op, WF_SCHEMA_9) && strcmp(c->text, "home") == 0;

    bool came_before = !repeatable && wf_answer_came_before(t->op, number, c->id);
    if (!c->from_form && !newly_matched) // the ID belongs to the match, which a refusal takes back
        wf_undo_keep(t->op);
    if (came_before)
        wf_typed_say(t, "%s",
                     c->from_form ? "You have already submitted this form."
                                  : "Nothing was done: this command has had its answer");
    else if ((t->cmd = wf_act_for_contact(t->op, contact, WF_TRAIT_CHAT,
                                          wf_verb_answers_page(c->text, t->op->s->schema))))
        carry_out(t);
    if (c->from_form && (!wf_fits(t->op) || t->reply->rejected))
        wf_db_run(&t->op->s->db, "DELETE FROM replies WHERE contact = ? AND id = ?", "is", number,
                  c->id);
}

void wf_chat_obey(struct wf_op *op, const Wf__ChatCommand *c)
{
    const Wf__Provider *p = (void *)wf_need_thing(op, &wf_kind_provider, "provider", c->provider);
    struct wf_typed t = {.op = op,
                         .command = c,
                         .reply = WF_NEW(op->arena, Wf__AnswerResult, wf__answer_result__init)};

    if (!p || !wf_need_in_time(op) || !wf_need_line(op, "id", c->id, 1, WF_ACCOUNT_MAX) ||
        !wf_need_text(op, "text", c->text, 0, WF_BODY_MAX))
        return;
    if (!wf_is_chat(p->channel) || p->disabled || p->one_way) {
        wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_NO_PROVIDER, "%s takes no commands", p->name);
        return;
    }
    uint64_t seq = op->s->meta.last_seq;
    wf_chat_match_sender(op, p->name, c->sender);
    const Wf__Contact *contact = wf_contact_at(op, p->channel, c->member);
    if (contact && contact->disabled)
        contact = NULL;
    if (!may_be_served(op, p, c, contact))
        return;
    t.rest = wf_arena_text(op->arena, c->text);
    t.chat = p->channel;
    if (wf_channel_of(t.chat)->incident_room != WF_ROOM_PREPARED && wf_has_schema(op, WF_SCHEMA_4))
        t.channel = wf_incident_of_channel(&op->s->db, c->channel_id);
    t.own_channel = t.channel != 0;
    if (!t.own_channel)
        t.channel = wf_chat_incident(op, p->channel, c->channel_id, c->channel_name);
    if (contact)
        obey_once(&t, contact, op->s->meta.last_seq != seq);
    else
        wf_chat_serve_visitor(&t, p);
    t.reply->stale =
        op->s->alone && op->cmd->request_case == WF__COMMAND__REQUEST_CHAT && !t.changed;
    op->contact = NULL;
    if (wf_fits(op))
        op->response = &t.reply->base;
}
