// SPDX-License-Identifier: Apache-2.0
#include "state/self_monitoring/operators.h"

#include <string.h>

#include "state/core/resources/things.h"
#include "state/self_monitoring/owners.h"
#include "state/contact_methods/contacts.h"
#include "state/outbox/low_urgency.h"
#include "state/notices/notices.h"
#include "state/outbox/outbox.h"

static const Wf__Policy *operators_policy(struct wf_op *op)
{
    struct wf_db *db = &op->s->db;

    return wf_policy_of(db, op->arena, wf_owners(db, op->arena, &(struct wf_chosen){0}));
}

// True if the user is on a step of the policy now, or among these people.
static bool is_listed(struct wf_op *op, const char *user, struct wf_chosen people)
{
    const Wf__Policy *policy = operators_policy(op);

    for (size_t i = 0; i < policy->n_steps; i++)
        wf_step_people(&op->s->db, op->arena, policy->steps[i], op->time, &people);
    for (size_t i = 0; i < people.n; i++)
        if (strcmp(people.user[i], user) == 0)
            return true;
    return false;
}

bool wf_is_operator(struct wf_op *op, const Wf__Actor *actor)
{
    return actor->role == WF__ROLE__ADMIN || (actor->kind == WF__ACTOR_KIND__USER &&
                                              is_listed(op, actor->name, (struct wf_chosen){0}));
}

// False if the user has no contact method for the notice.
static bool tell_user(struct wf_op *op, const char *user, bool urgent,
                      const struct wf_notice *notice)
{
    Wf__Contact *all[WF_CONTACTS_MAX];
    size_t n = wf_operator_contacts(&op->s->db, op->arena, user, all);

    if (urgent) {
        wf_notices_warn(op, user, notice);
        return n > 0;
    }
    for (size_t i = 0; i < n; i++)
        if (wf_contacts_have_rule((const Wf__Contact *const *)&all[i], 1, WF__URGENCY__LOW))
            return wf_outbox_notice(op, all[i], WF__PAGE_KIND__REMINDER, "", notice);
    return false;
}

// Tells the first step that can be told, or else the admins. Does nothing if the notice's user is an operator.
static void tell_operators(struct wf_op *op, bool urgent, const struct wf_notice *notice)
{
    const Wf__Policy *policy = operators_policy(op);
    struct wf_chosen admins = {0};

    wf_owners_admins(&op->s->db, op->arena, &admins);
    bool done = op->s->alone || is_listed(op, notice->facts.user, admins);
    for (size_t i = 0; i <= policy->n_steps && !done; i++) {
        struct wf_chosen people = {0};
        if (i < policy->n_steps)
            wf_step_people(&op->s->db, op->arena, policy->steps[i], op->time, &people);
        else
            people = admins;
        for (size_t k = 0; k < people.n; k++)
            done |= tell_user(op, people.user[k], urgent, notice);
    }
}

void wf_operators_note_suppression(struct wf_op *op, const Wf__Alert *m, const char *user,
                                   const char *action)
{
    if (wf_has_schema(op, WF_SCHEMA_6) && wf_is_self_alert(m))
        tell_operators(
            op, m->urgency == WF__URGENCY__HIGH,
            WF_NOTICE(PROBLEM_SUPPRESSED, wf_arena_printf(op->arena, "%s was %s", m->id, action),
                      .id = m->id, .user = user, .detail = action, .text = m->signal->summary));
}

void wf_operators_note_hold(struct wf_op *op, const Wf__Alert *m, const Wf__Hold *h)
{
    if (h->kind != WF__HOLD_KIND__SILENCE || !wf_is_self_alert(m))
        return;
    const Wf__Silence *s = (void *)wf_thing_find(&op->s->db, op->arena, &wf_kind_silence, h->name);
    if (s && !(s->author && s->author->admin))
        wf_operators_note_suppression(op, m, s->author ? s->author->name : s->manager, "silenced");
}

void wf_operators_note_silence(struct wf_op *op, const char *name,
                               Google__Protobuf__Timestamp *ends_at)
{
    if (wf_has_schema(op, WF_SCHEMA_6) && op->actor->kind != WF__ACTOR_KIND__NODE &&
        op->actor->role != WF__ROLE__ADMIN)
        tell_operators(op, false,
                       WF_NOTICE(MONITORING_SILENCED, "Self-monitoring was silenced", .id = name,
                                 .user = op->actor->name, .ends_at = ends_at));
}
