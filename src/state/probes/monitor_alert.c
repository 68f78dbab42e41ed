// SPDX-License-Identifier: Apache-2.0
#include "state/probes/monitor_alert.h"

#include "state/core/resources/things.h"
#include "state/escalation/escalation.h"
#include "state/alerts/ledger.h"
#include "state/integrations/episodes.h"
#include "state/alert_rules/route.h"
#include "state/degraded/covers.h"

static const Wf__Alert *open_alert(struct wf_db *db, struct wf_arena *a, const char *service,
                                   const char *key)
{
    int64_t number = wf_route_open(db, service, key);

    return number != 0 ? wf_alert_read(db, a, number) : NULL;
}

static Wf__ProbeAction open_action(const Wf__Alert *m)
{
    if (!m)
        return WF__PROBE_ACTION__NOTE;
    return m->signal->severity == WF__ALERT_SEVERITY__CRITICAL && !m->signal->ticket
               ? WF__PROBE_ACTION__PAGE
               : WF__PROBE_ACTION__TICKET;
}

// An alert that is doubted or may have been over counts for less, so the verdict is told once more.
static Wf__ProbeAction told_action(struct wf_db *db, const Wf__Alert *m)
{
    return open_action(m) - (m && (m->doubted || wf_episode_doubted_until(db, m) != 0));
}

Wf__ProbeAction wf_monitor_alert_action(struct wf_db *db, struct wf_arena *a, const char *service,
                                        const char *key)
{
    return told_action(db, open_alert(db, a, service, key));
}

void wf_monitor_alert_end(struct wf_op *op, const char *service, const char *key, const char *why)
{
    struct wf_alert a;

    if (wf_alert_load(op, wf_route_open(&op->s->db, service, key), &a))
        wf_alert_end(op, &a, &wf_the_pager, why);
}

void wf_monitor_alert_follow(struct wf_op *op, const struct wf_monitor_finding *f)
{
    const void *service = wf_thing_find(&op->s->db, op->arena, &wf_kind_service, f->service);
    const Wf__Alert *m = open_alert(&op->s->db, op->arena, f->service, f->signal->key);
    Wf__ProbeAction open = told_action(&op->s->db, m);

    if (open_action(m) > f->wanted && f->may_lower) {
        wf_monitor_alert_end(op, f->service, f->signal->key, f->signal->summary);
        open = WF__PROBE_ACTION__NOTE;
    }
    if (f->late && f->wanted > open && f->wanted == WF__PROBE_ACTION__PAGE)
        wf_covers_before_finding(op);
    if (f->wanted > open && service)
        wf_route_signal(op, &wf_the_pager, service, f->signal);
}
