// SPDX-License-Identifier: Apache-2.0
#include "query/actions/trial.h"

#include <string.h>

#include "base/text/words.h"
#include "state/alert_rules/holds.h"
#include "state/apply.h"
#include "state/auth/principal.h"
#include "state/core/allowance.h"
#include "state/core/db/schema.h"
#include "state/core/methods.h"
#include "state/core/queries/read_time.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/drills/drill.h"
#include "state/incident/acting.h"
#include "state/services/memo.h"

// The real state belongs to another thread, so the checks get one that has the reader's connection.
static struct wf_state *borrow(struct wf_state_reader *r)
{
    struct wf_state *s = wf_arena_calloc(&r->arena, 1, sizeof *s);

    s->db = *r->db;
    r->db = &s->db;
    s->hooks = r->state->hooks;
    s->schema = wf_schema_version(&s->db);
    wf_memo_init(&s->memo);
    wf_meta_load(&s->db, &s->meta);
    wf_holds_load(s);
    wf_drills_load(s);
    return s;
}

// Forgets the last refusal and what wf_as_admin() has noted, and keeps the command.
static void clear(struct wf_op *op)
{
    wf__result__init(&op->result);
    wf__error_detail__init(&op->detail);
    op->within = "";
    op->display = op->who->display_name;
    op->by_admin = false;
}

void wf_trial_open(struct wf_trial *t, struct wf_state_reader *r, const struct wf_principal *who)
{
    static const Wf__Command nothing = WF__COMMAND__INIT;
    struct wf_op *op = &t->op;

    // A state in memory shares its thread and its connection with the reader.
    *t = (struct wf_trial){.reader = r, .lender = r->dir ? r->db : NULL};
    op->time = wf_reader_now(r);
    op->s = t->lender ? borrow(r) : r->state;
    op->arena = &r->arena;
    op->cmd = &nothing;
    op->dry = true;
    wf__actor__init(&op->self);
    op->actor = &op->self;
    wf_act_as(op, who);
    clear(op);
}

void wf_trial_close(struct wf_trial *t)
{
    if (!t->lender)
        return;
    wf_memo_free(&t->op.s->memo);
    *t->lender = t->op.s->db;
    t->reader->db = t->lender;
}

// Returns a command with an empty request.
static const Wf__Command *command_of(struct wf_arena *a, int command_case)
{
    Wf__Command *c = WF_NEW(a, Wf__Command, wf__command__init);
    const ProtobufCMessageDescriptor *request =
        protobuf_c_message_descriptor_get_field(&wf__command__descriptor, (unsigned)command_case)
            ->descriptor;

    c->request_case = (Wf__Command__RequestCase)command_case;
    c->add_note = wf_arena_alloc(a, request->sizeof_message); // any member of the oneof
    protobuf_c_message_init(request, c->add_note);
    return c;
}

bool wf_trial_wants(const struct wf_trial *t, const char *name)
{
    for (size_t i = 0; i < t->n_only; i++)
        if (strcmp(t->only[i], name) == 0)
            return true;
    return t->n_only == 0;
}

bool wf_trial_begin(struct wf_trial *t, const char *name, int command_case)
{
    struct wf_op *op = &t->op;

    clear(op);
    t->candidates = 0;
    t->action = WF_NEW(op->arena, Wf__ObjectAction, wf__object_action__init);
    if (!wf_trial_wants(t, name)) {
        t->action->refusal_reason = "NOT_TRIED"; // the answer leaves this action out
        return false;
    }
    op->cmd = command_of(op->arena, command_case);
    t->action->name = name;
    t->action->method = wf_method_of(op->cmd);
    t->action->needs_quorum = !wf_command_is(command_case, WF_TRAIT_SPOOLED | WF_TRAIT_POST) &&
                              !wf_is_command_change(command_case);
    t->out->actions = wf_arena_grow(op->arena, t->out->actions, t->out->n_actions, t->action);
    t->out->n_actions++;
    return wf_need_method(op) && wf_need_allowance(op);
}

bool wf_trial_end(struct wf_trial *t)
{
    if (!wf_fits(&t->op)) {
        t->action->refusal_reason = wf_text_or(t->op.detail.reason, "REFUSED");
        t->action->refusal = t->op.result.messages[0];
    }
    clear(&t->op);
    return !*t->action->refusal_reason;
}

bool wf_trial_wants_targets(const struct wf_trial *t)
{
    return t->with_targets && !*t->action->refusal_reason && !t->action->more_targets;
}

bool wf_trial_is_spent(const struct wf_trial *t)
{
    return t->candidates_max > 0 && t->candidates >= t->candidates_max;
}

void wf_trial_target(struct wf_trial *t, const char *id, bool accepted)
{
    Wf__ObjectAction *a = t->action;

    if (accepted && wf_fits(&t->op)) {
        a->targets =
            wf_arena_grow(t->op.arena, a->targets, a->n_targets, wf_arena_text(t->op.arena, id));
        a->n_targets++;
    }
    if (wf_trial_wants_targets(t) && ++t->candidates == t->candidates_max && !t->lists_untried)
        a->more_targets = true;
    clear(&t->op);
}
