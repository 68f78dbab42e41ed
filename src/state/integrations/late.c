// SPDX-License-Identifier: Apache-2.0
#include "state/integrations/late.h"

#include <sys/param.h>

#include "base/limits/state.h"
#include "proto/time.h"
#include "state/core/refuse.h"
#include "state/escalation/escalation.h"
#include "state/integrations/episodes.h"
#include "state/integrations/heartbeat.h"
#include "state/alert_rules/route.h"
#include "state/degraded/spooled.h"

static bool is_dated(const struct wf_op *op)
{
    return op->cmd->said_ms > 0 && !(op->spooled && op->spooled->own_clock);
}

static wf_unix_ms if_late(const struct wf_op *op, wf_unix_ms at)
{
    return at < wf_when(op) - WF_UNSURE_MS ? at : wf_when(op);
}

wf_unix_ms wf_said(const struct wf_op *op)
{
    wf_unix_ms said = op->cmd->said_ms;

    if (!is_dated(op))
        return wf_when(op);
    if (!op->spooled && said > op->time + WF_CLOCK_SKEW_MS)
        return 1; // it is from before the clocks were set back, and may have any age
    return if_late(op, said);
}

wf_unix_ms wf_said_earliest(const struct wf_op *op)
{
    return is_dated(op) ? MIN(wf_said(op), op->cmd->said_ms) : wf_said(op);
}

wf_unix_ms wf_taken(const struct wf_op *op)
{
    return is_dated(op) && op->cmd->said_ms < op->time
               ? if_late(op, op->cmd->said_ms + op->cmd->waited_ms)
               : wf_when(op);
}

wf_unix_ms wf_quieted_at(const struct wf_op *op, const Wf__Alert *m)
{
    return MIN(wf_when(op), MAX(wf_said(op), wf_timestamp_ms(m->triggered_at)));
}

bool wf_is_since(const struct wf_op *op, const Google__Protobuf__Timestamp *t, wf_unix_ms at)
{
    return wf_timestamp_ms(t) > at && wf_timestamp_ms(t) <= op->time;
}

static const Wf__Alert *read_alert(struct wf_op *op, int64_t number)
{
    return number ? wf_alert_read(&op->s->db, op->arena, number) : NULL;
}

// --- users --------------------------------------------------------------------------------------

bool wf_answer_outdated(const struct wf_op *op, const Wf__Alert *m, const Wf__Actor *by,
                        Wf__Answer answer)
{
    bool old = op->spooled || (by->kind == WF__ACTOR_KIND__USER && wf_said(op) < op->time);

    // A repeat ends no acknowledgement that came in order, so it does not outdate a spooled one.
    if (by->role == WF__ROLE__INGEST && answer == WF__ANSWER__ACKNOWLEDGE &&
        wf_has_schema(op, WF_SCHEMA_3))
        return old && wf_is_since(op, m->triggered_at, wf_said(op));
    return old && (answer == WF__ANSWER__RESOLVE || by->role == WF__ROLE__INGEST) &&
           wf_timestamp_ms(m->repeated_at) > wf_said(op);
}

bool wf_said_before(const struct wf_op *op, const Wf__Alert *m)
{
    wf_unix_ms later = wf_said(op) + WF_UNSURE_MS;

    if ((!op->spooled && wf_said(op) == op->time) || wf_timestamp_ms(m->repeated_at) <= later)
        return false;
    bool anew = m->step == 0 && wf_timestamp_ms(m->escalates_at) > later;
    for (size_t i = 0; m->step == 1 && i < m->n_people; i++)
        anew |= wf_timestamp_ms(m->people[i]->paged_at) > later;
    // triggered_at stays as it is when the cluster's time is set back.
    return (wf_timestamp_ms(m->triggered_at) > later &&
            wf_timestamp_ms(m->triggered_at) <= op->time) ||
           (anew && m->round == 0 && !m->acknowledged_at);
}

bool wf_answer_overtaken(struct wf_op *op, const Wf__Alert *m, const char *user)
{
    const Wf__PagedPerson *p = wf_alert_person(m, user);

    return wf_said(op) < op->time &&
           (wf_episode_wanted_at(op, m) > wf_said(op) ||
            (p && wf_is_since(op, p->answered_at, wf_said(op) + WF_UNSURE_MS)));
}

bool wf_need_unchanged(struct wf_op *op, const char *id, bool resolves)
{
    if (op->spooled || wf_said(op) == op->time)
        return true;
    const Wf__Alert *m = read_alert(op, wf_spooled_alert(&op->s->db, wf_alert_number(id)));
    bool changed =
        m && (resolves ? wf_is_since(op, m->repeated_at, wf_said(op))
                       : wf_said_before(op, m) || wf_answer_overtaken(op, m, op->actor->name));

    return !changed || wf_refuse(op, WF_UNAVAILABLE, WF_WHY_TOO_LATE,
                                 "the alert has changed while the request was under way: nothing "
                                 "was done, try again");
}

static bool need_unchanged_alert(struct wf_op *op)
{
    const Wf__Command *c = op->cmd;
    bool resolves = c->request_case == WF__COMMAND__REQUEST_RESOLVE_ALERT;
    const char *id =
        resolves                                                    ? c->resolve_alert->alert_id
        : c->request_case == WF__COMMAND__REQUEST_ACKNOWLEDGE_ALERT ? c->acknowledge_alert->alert_id
        : c->request_case == WF__COMMAND__REQUEST_SNOOZE_ALERT      ? c->snooze_alert->alert_id
                                                                    : "";

    return wf_need_unchanged(op, id, resolves);
}

bool wf_need_in_time(struct wf_op *op)
{
    if (op->spooled || wf_said(op) == op->time)
        return true;
    if (wf_said(op) + op->cmd->queued_ms < op->time - WF_COMMAND_AGE_MS)
        return wf_refuse(op, WF_UNAVAILABLE, WF_WHY_TOO_LATE,
                         "the request was under way for over %d s: nothing was done, try again",
                         WF_COMMAND_AGE_MS / 1000);
    return need_unchanged_alert(op);
}

// --- sources ------------------------------------------------------------------------------------

static bool was_resolved_since(struct wf_op *op, const char *service, const Wf__Signal *s)
{
    if (wf_episode_last_resolve(op, s->key) <= wf_taken(op) ||
        wf_route_alert(op, service, s->key) != 0)
        return false;
    const Wf__Alert *m = wf_alert_last(&op->s->db, op->arena, service, s->key);

    return m && wf_is_since(op, m->resolved_at, wf_taken(op)) && wf_alert_settles(op, m, s);
}

// Returns the open alert that the item would end or quiet, or 0.
static int64_t quieted_by(struct wf_op *op, const char *service, const Wf__IntakeItem *item)
{
    if (item->action == WF__INTAKE_ACTION__PING)
        return wf_heartbeat_alert(op, item->signal->key);
    return item->action == WF__INTAKE_ACTION__RESOLVE ||
                   item->action == WF__INTAKE_ACTION__ACKNOWLEDGE
               ? wf_route_alert(op, service, item->signal->key)
               : 0;
}

bool wf_overtaken(struct wf_op *op, const char *service, const Wf__IntakeItem *item)
{
    if (op->spooled || wf_said(op) == op->time)
        return false;
    if (item->action == WF__INTAKE_ACTION__TRIGGER)
        return was_resolved_since(op, service, item->signal);
    const Wf__Alert *m = read_alert(op, quieted_by(op, service, item));

    return m && wf_is_since(op, m->repeated_at, wf_said(op));
}

void wf_leave_out(struct wf_op *op, const char *service, const Wf__IntakeItem *item)
{
    struct wf_alert a;

    op->result.overtaken = true;
    if (item->action != WF__INTAKE_ACTION__ACKNOWLEDGE &&
        wf_alert_load(op, quieted_by(op, service, item), &a))
        wf_alert_fire_anew(op, &a, wf_timestamp_ms(a.m->repeated_at));
}
