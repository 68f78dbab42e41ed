// SPDX-License-Identifier: Apache-2.0
#include "state/alerts/group_answer.h"

#include <string.h>

#include "base/limits/alerts.h"
#include "proto/time.h"
#include "state/core/due.h"
#include "state/alerts/decoys.h"
#include "state/escalation/escalation.h"
#include "state/responders/muster.h"
#include "state/escalation/person_state.h"
#include "state/alerts/quiet.h"
#include "state/outages/leaders.h"

// The followers have this long to be looked at. A later one pages.
enum { KEPT_MS = 10 * 60 * 1000 };

void wf_group_answer_leave(struct wf_op *op, struct wf_alert *a)
{
    Wf__Alert *m = a->m;
    bool answered = m->state == WF__ALERT_STATE__ACKNOWLEDGED && !m->escalates_at &&
                    wf_alert_person(m, m->acknowledged_by);

    if (!wf_has_schema(op, WF_SCHEMA_8) || m->kind || !a->service ||
        (a->service->n_group_by == 0 && !*m->moved_group) || !(answered || m->n_returns_to > 0) ||
        !wf_leaders_has_followers(op, a->number))
        m->n_returns_to = 0;
    else if (answered)
        m->group_ack_ends_at = m->ack_ends_at ? m->ack_ends_at : wf_arena_time(op->arena, op->time);
}

// False if the alert has left the leader's group, for example by getting worse, or if the group has a new leader.
static bool is_next_in_group(struct wf_op *op, const struct wf_alert *a, const Wf__Alert *leader)
{
    const Wf__Alert *m = a->m;
    struct wf_case own = {.db = &op->s->db,
                          .arena = op->arena,
                          .service = a->service,
                          .signal = m->signal,
                          .at = op->time,
                          .steps = WF_SILENCE_STEPS,
                          .policy = m->policy,
                          .alert = m};
    struct wf_case other = own;
    uint8_t own_key[WF_HASH_SIZE], other_key[WF_HASH_SIZE];

    other.alert = leader;
    other.signal = leader->signal;
    other.policy = leader->policy;
    if (!wf_group_key(&own, own_key) || !wf_group_key(&other, other_key) ||
        memcmp(own_key, other_key, WF_HASH_SIZE) != 0 ||
        m->signal->ticket != leader->signal->ticket)
        return false;
    const Wf__Hold *h =
        wf_leaders_hold(&own, a->number, wf_timestamp_ms(m->triggered_at), m->urgency);
    return !h || h->kind != WF__HOLD_KIND__GROUP;
}

static void copy_person(struct wf_op *op, Wf__Alert *m, const Wf__Alert *leader, const char *user)
{
    const Wf__PagedPerson *from = wf_alert_person(leader, user);

    if (!from)
        return;
    Wf__PagedPerson *p = wf_alert_add_person(op, m, from->user);
    p->why = from->why;
    p->reason = from->reason;
    wf_person_respond(p, from->answer, from->answered_at);
}

static void copy_holders(struct wf_op *op, Wf__Alert *m, const Wf__Alert *leader)
{
    for (size_t i = 0; i < leader->n_returns_to; i++)
        copy_person(op, m, leader, leader->returns_to[i]);
    m->returns_to = leader->returns_to;
    m->n_returns_to = leader->n_returns_to;
}

bool wf_group_answer_take(struct wf_op *op, struct wf_alert *a, const Wf__Alert *leader)
{
    Wf__Alert *m = a->m;
    const Wf__PagedPerson *by = wf_alert_person(leader, leader->acknowledged_by);

    if (leader->state != WF__ALERT_STATE__RESOLVED ||
        (!leader->group_ack_ends_at && leader->n_returns_to == 0) || wf_may_be_decoy(op, leader) ||
        wf_may_be_decoy(op, m) || !is_next_in_group(op, a, leader))
        return false;
    if (!leader->group_ack_ends_at) { // it was paging the people who have it
        copy_holders(op, m, leader);
        return false;
    }
    if (!by || !wf_quiet_inherit(op, a, wf_alert_number(leader->id)))
        return false;
    m->state = WF__ALERT_STATE__ACKNOWLEDGED;
    m->hold = NULL;
    m->held_at = m->acknowledged_at = wf_arena_time(op->arena, op->time);
    m->acknowledged_by = by->user;
    m->snoozed = by->answer == WF__ANSWER__SNOOZE;
    // The acknowledgement of a low-urgency alert does not expire.
    if (m->snoozed || leader->urgency == WF__URGENCY__HIGH)
        m->ack_ends_at = leader->group_ack_ends_at;
    copy_person(op, m, leader, by->user);
    copy_holders(op, m, leader);
    wf_muster_inherit(op, a, leader);
    wf_alert_note(op, a, WF__PAGER_ACTION__EXTENDED,
                  wf_arena_printf(op->arena, "keeps the %s of %s, which led its group",
                                  m->snoozed ? "snooze" : "acknowledgement", leader->id));
    return true;
}

void wf_group_answer_clean_up(struct wf_op *op, int64_t leader, bool has_followers)
{
    if (!wf_has_schema(op, WF_SCHEMA_8))
        return;
    const Wf__Alert *m = wf_alert_read(&op->s->db, op->arena, leader);
    if (m && !m->group_ack_ends_at)
        return;
    if (has_followers)
        wf_due_by(op, WF_DUE_FOLLOWERS, wf_due_id(op, leader), op->time + KEPT_MS);
    else
        wf_quiet_forget(op, &(struct wf_alert){.number = leader});
}
