// SPDX-License-Identifier: Apache-2.0
// Guarantee A for a move: an urgent alert keeps paging. Guarantee D for an edit of a policy: no alert starts again.
#include "facts.h"

static guint hash_of_steps(const Wf__Policy *policy)
{
    guint hash = 0;

    for (size_t i = 0; policy && i < policy->n_steps; i++) {
        const ProtobufCMessage *step = &policy->steps[i]->base;
        uint8_t *packed = g_malloc(protobuf_c_message_get_packed_size(step) + 1);
        g_autoptr(GBytes) bytes = g_bytes_new_take(packed, protobuf_c_message_pack(step, packed));
        hash = hash * 31 + g_bytes_hash(bytes);
    }
    return hash;
}

void remember_configuration(struct track *t)
{
    const Wf__Policy *policy = policy_of(t->alert);

    t->was.urgency = t->alert->urgency;
    t->was.service = g_intern_string(t->alert->service);
    t->was.policy = policy ? g_intern_string(policy->name) : NULL;
    t->was.steps = hash_of_steps(policy);
}

bool keeps_place_after_edit(const struct track *t)
{
    const Wf__Policy *policy = policy_of(t->alert);

    return policy && g_strcmp0(policy->name, t->was.policy) == 0 && t->was.step > 0 &&
           t->was.step <= policy->n_steps && hash_of_steps(policy) != t->was.steps;
}

// Steps that fail, or whose wait is over, may page anybody again.
static void check_edit(const struct track *t)
{
    const Wf__Alert *a = t->alert;
    bool is_due = t->was.escalates_at != 0 && t->was.escalates_at <= seen.now;

    if (t->was.state != WF__ALERT_STATE__TRIGGERED || a->state != WF__ALERT_STATE__TRIGGERED ||
        !t->step_holds || is_due || commands_on(t->key)->last_at > t->was.until ||
        seen.ways_changed_at > t->was.until || near_outage(seen.now))
        return;
    REQUIRE(a->step >= t->was.step && a->round == t->was.round &&
                !(newly_paged(t) & t->step_people),
            "D/edit-restarts", "%s was at step %u, and an edit of its policy has started it again",
            t->name, t->was.step);
}

static void check_moved(const struct track *t)
{
    const Wf__Alert *a = t->alert;

    if (t->was.urgency != WF__URGENCY__HIGH || seen.changed_at > t->was.until ||
        near_outage(seen.now))
        return;
    REQUIRE(a->urgency == WF__URGENCY__HIGH && (!a->hold || a->hold->kind == WF__HOLD_KIND__GROUP),
            "A/moved-goes-quiet", "%s was urgent, and wakes nobody in %s", t->name, a->service);
    EACH (p, a, people)
        REQUIRE(!(newly_paged(t) & user_bit(p->user)) || p->relieved || p->reason->step == 0 ||
                    *p->reason->moved_by,
                "C/mover-not-named", "the page of %s to %s does not say who moved it", t->name,
                p->user);
}

void check_changes(const struct track *t)
{
    if (!t->was.state)
        return;
    if (t->alert->moved && !g_str_equal(t->alert->service, t->was.service))
        check_moved(t);
    else if (keeps_place_after_edit(t))
        check_edit(t);
}
