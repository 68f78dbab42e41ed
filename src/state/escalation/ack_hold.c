// SPDX-License-Identifier: Apache-2.0
#include "state/escalation/ack_hold.h"

#include <string.h>
#include <sys/param.h>

#include "proto/time.h"
#include "state/core/db/rows.h"
#include "state/core/resources/things.h"
#include "state/incident/incident.h"
#include "state/responders/muster.h"
#include "state/outages/causes.h"
#include "state/alert_rules/holds.h"
#include "state/alert_rules/route.h"
#include "state/services/service.h"

// The console and the CLI resolve an incident first, and then its alerts.
enum { AFTER_INCIDENT_MS = 60000 };
enum { FLAPPING_RECHECK_MS = 30000 };

static Wf__Hold *incident_hold(struct wf_op *op, const struct wf_alert *a)
{
    const Wf__Incident *inc = wf_muster_incident(op, a);
    struct wf_case c = {.arena = op->arena};

    return inc && wf_incident_is_commanded(op, inc)
               ? wf_hold_new(&c, WF__HOLD_KIND__INCIDENT, inc->id, 0, 0)
               : NULL;
}

// Returns the wait for the support hours, if a new alert like this one would wait for them at that time.
static Wf__Hold *support_hours_hold(struct wf_op *op, const struct wf_alert *a, wf_unix_ms at)
{
    struct wf_case c = {.arena = op->arena};
    wf_unix_ms begin = INT64_MAX;

    if (wf_has_schema(op, WF_SCHEMA_8))
        (void)wf_holds_urgency(op, a->service, a->m->signal, at, &begin);
    return begin != INT64_MAX
               ? wf_hold_new(&c, WF__HOLD_KIND__SUPPORT_HOURS, a->service->name, 0, begin)
               : NULL;
}

// A flapping probe keeps its alert open although the target is back, and reports an outage that lasts as "down".
// Without a quorum the stored verdict may be outdated.
static bool only_flaps(struct wf_op *op, const struct wf_alert *a)
{
    static const char prefix[] = "probe/";
    struct wf_db *db = &op->s->db;
    const char *key = a->m->signal->key;

    if (!wf_has_schema(op, WF_SCHEMA_5) || op->s->alone ||
        strncmp(key, prefix, strlen(prefix)) != 0)
        return false;
    const Wf__Probe *p = (void *)wf_thing_find(db, op->arena, &wf_kind_probe, key + strlen(prefix));
    if (!p || p->on_flapping == WF__PROBE_ACTION__PAGE ||
        wf_route_open(db, p->service, key) != a->number)
        return false;
    const Wf__ProbeCondition *c =
        wf_rows_doc(db, op->arena, &wf__probe_condition__descriptor,
                    wf_db_query(db, "SELECT doc FROM probes WHERE name = ?", "s", p->name));
    return c && c->verdict == WF__PROBE_VERDICT__FLAPPING && (!c->crashing || p->on_flapping);
}

wf_unix_ms wf_ack_hold_follow(struct wf_op *op, struct wf_alert *a)
{
    Wf__Alert *m = a->m;
    const Wf__Hold *was = m->ack_hold;

    if (m->state != WF__ALERT_STATE__ACKNOWLEDGED || (!m->ack_ends_at && !was) ||
        !wf_has_schema(op, WF_SCHEMA_4))
        return INT64_MAX;
    wf_unix_ms ends = m->ack_ends_at ? wf_timestamp_ms(m->ack_ends_at) : op->time;
    Wf__Hold *incident = incident_hold(op, a);
    if (!incident && was && was->kind == WF__HOLD_KIND__INCIDENT)
        ends = MAX(ends, op->time + MIN(AFTER_INCIDENT_MS, wf_service_ack_ms(a->service)));
    Wf__Hold *h = incident && !wf_cause_is_neglected(op, a) ? incident : wf_cause_hold_late(op, a);
    h = h ? h : wf_holds_maintenance(op, a, MAX(ends, op->time));
    m->ack_hold = h = h ? h : support_hours_hold(op, a, MAX(ends, op->time));
    if (!h && ends <= op->time && was && was->kind == WF__HOLD_KIND__DEPENDENCY)
        ends = MAX(wf_timestamp_ms(m->ack_ends_at), wf_cause_hold_ended(op, a, was));
    if (!h && ends <= op->time && only_flaps(op, a))
        ends = op->time + FLAPPING_RECHECK_MS;
    if (!h || ends > op->time) {
        m->ack_ends_at = wf_arena_time(op->arena, ends);
        return INT64_MAX;
    }
    if (m->ack_ends_at || strcmp(was->cause, h->cause) != 0)
        wf_alert_note(op, a, WF__PAGER_ACTION__EXTENDED,
                      wf_arena_printf(op->arena, "stays acknowledged during %s", h->cause));
    m->ack_ends_at = NULL;
    return h->ends_at ? wf_timestamp_ms(h->ends_at) : INT64_MAX;
}
