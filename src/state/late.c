// SPDX-License-Identifier: Apache-2.0
#include "state/late.h"

#include "proto/time.h"
#include "state/alerts.h"
#include "state/episodes.h"
#include "state/heartbeat.h"
#include "state/refuse.h"
#include "state/route.h"
#include "state/spooled.h"

wf_unix_ms wf_said(const struct wf_op *op)
{
    wf_unix_ms said = op->cmd->said_ms, when = wf_when(op);

    if (op->spooled && op->spooled->own_clock)
        return when;
    return said > 0 && said < when - WF_UNSURE_MS ? said : when;
}

wf_unix_ms wf_resolved_at(const struct wf_op *op, const Wf__Alert *m)
{
    return wf_said(op) < wf_timestamp_ms(m->triggered_at) ? wf_when(op) : wf_said(op);
}

bool wf_need_in_time(struct wf_op *op)
{
    return op->spooled || wf_said(op) >= op->time - WF_COMMAND_AGE_MS ||
           wf_refuse(op, WF_UNAVAILABLE, WF_WHY_TOO_LATE,
                     "the request was under way for over %d s: nothing was done, try again",
                     WF_COMMAND_AGE_MS / 1000);
}

// A time that is to come is from before the cluster's was set back.
static bool is_newer(const struct wf_op *op, const Google__Protobuf__Timestamp *t)
{
    return wf_timestamp_ms(t) > wf_said(op) && wf_timestamp_ms(t) <= op->time;
}

static bool has_fired_since(struct wf_op *op, int64_t alert)
{
    const Wf__Alert *m = alert ? wf_alert_read(&op->s->db, op->arena, alert) : NULL;

    return m && is_newer(op, m->repeated_at);
}

static bool was_resolved_since(struct wf_op *op, const char *service, const char *key)
{
    if (wf_episode_last_resolve(op, key) <= wf_said(op) || wf_route_alert(op, service, key) != 0)
        return false;
    const Wf__Alert *m = wf_alert_last(&op->s->db, op->arena, service, key);

    return m && is_newer(op, m->resolved_at);
}

static bool is_overtaken(struct wf_op *op, const char *service, const Wf__IntakeItem *item)
{
    switch (item->action) {
    case WF__INTAKE_ACTION__TRIGGER:
        return was_resolved_since(op, service, item->signal->key);
    case WF__INTAKE_ACTION__ACKNOWLEDGE:
    case WF__INTAKE_ACTION__RESOLVE:
        return has_fired_since(op, wf_route_alert(op, service, item->signal->key));
    case WF__INTAKE_ACTION__PING:
        return has_fired_since(op, wf_heartbeat_alert(op, item->signal->key));
    default:
        return false;
    }
}

bool wf_need_not_overtaken(struct wf_op *op, const char *service, const Wf__IntakeCommand *c)
{
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    bool overtaken = false;

    if (op->spooled || wf_said(op) == op->time)
        return true;
    for (size_t i = 0; !overtaken && i < c->n_items; i++) {
        overtaken = is_overtaken(op, service, c->items[i]);
        wf_arena_back(op->arena, mark);
    }
    return !overtaken ||
           wf_refuse(op, WF_UNAVAILABLE, WF_WHY_TOO_LATE,
                     "a newer word about the alert has overtaken the request: nothing was done");
}
