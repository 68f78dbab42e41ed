// SPDX-License-Identifier: Apache-2.0
// The alerts of health metrics.
#include <string.h>
#include <sys/param.h>

#include "base/text/span.h"
#include "domain/pager/match/signal.h"
#include "state/auth/grants.h"
#include "state/core/due.h"
#include "state/core/resources/ownership.h"
#include "state/core/queries/reader.h"
#include "state/core/resources/things.h"
#include "state/alerts/decoys.h"
#include "state/alert_rules/monitor_labels.h"
#include "state/alert_rules/route.h"
#include "state/probes/monitor_alert.h"
#include "state/probes/vital.h"

static const char *key_of(struct wf_arena *a, const Wf__Vital *v)
{
    return wf_grant_id(a, WF_GRANT_VITAL, v->name);
}

Wf__VitalLevel wf_vital_alert_level(Wf__VitalLevel level, bool one_region)
{
    return one_region && level == WF__VITAL_LEVEL__BAD ? WF__VITAL_LEVEL__WARNING : level;
}

Wf__ProbeAction wf_vital_action(const Wf__Vital *v, Wf__VitalLevel level)
{
    Wf__ProbeAction bad = v->on_bad ? v->on_bad : WF__PROBE_ACTION__PAGE;
    Wf__ProbeAction warning = v->on_warning ? v->on_warning : WF__PROBE_ACTION__TICKET;

    switch (level) {
    case WF__VITAL_LEVEL__BAD:
        return bad;
    case WF__VITAL_LEVEL__WARNING:
        return warning < bad ? warning : bad;
    case WF__VITAL_LEVEL__GOOD:
        return WF__PROBE_ACTION__NOTE;
    default:
        return WF__PROBE_ACTION__UNSPECIFIED;
    }
}

Wf__Signal *wf_vital_signal(struct wf_arena *a, const Wf__Vital *v, const Wf__VitalReading *r)
{
    Wf__Signal s = WF__SIGNAL__INIT;

    s.key = key_of(a, v);
    s.summary =
        wf_arena_printf(a, "%s is %s%s%s, %s", r->display_name, r->value, *r->unit ? " " : "",
                        r->unit, *r->why ? r->why : "within its thresholds");
    s.ticket = wf_vital_action(v, r->level) != WF__PROBE_ACTION__PAGE;
    s.severity = s.ticket ? WF__ALERT_SEVERITY__WARNING : WF__ALERT_SEVERITY__CRITICAL;
    wf_monitor_labels_set(a, &s, "vital", v->name, v->labels, v->n_labels);
    return wf_signal_fit_v2(a, &s);
}

static void follow(struct wf_op *op, const struct wf_gauge *g, bool one_region)
{
    const Wf__Vital *v = g->vital;

    if (!*v->service)
        return;
    Wf__VitalReading reading = *wf_gauge_read(op->arena, g, op->time);
    reading.level = wf_vital_alert_level(reading.level, one_region);
    if (one_region && *reading.why)
        reading.why = wf_arena_printf(op->arena, "%s; only one region sees failures", reading.why);
    struct wf_monitor_finding finding = {.service = v->service,
                                         .signal = wf_vital_signal(op->arena, v, &reading),
                                         .wanted = wf_vital_action(v, reading.level),
                                         .may_lower = true};
    if (finding.wanted)
        wf_monitor_alert_follow(op, &finding);
}

void wf_vital_alert_follow(struct wf_op *op, const struct wf_gauge *g)
{
    follow(op, g, false);
}

static const char *stale_key_of(struct wf_arena *a, const Wf__Vital *v)
{
    return wf_arena_printf(a, "%s/stale", key_of(a, v));
}

static bool watches_pushes(const Wf__Vital *v)
{
    return v->source == WF__VITAL_SOURCE__PUSHED && *v->service &&
           wf_vital_action(v, WF__VITAL_LEVEL__BAD) != WF__PROBE_ACTION__NOTE;
}

static wf_unix_ms stale_at(const struct wf_gauge *g)
{
    return g->pushed_at + wf_gauge_fresh_ms(g->vital) + 1;
}

void wf_vital_expect_push(struct wf_op *op, const struct wf_gauge *g)
{
    const Wf__Vital *v = g->vital;

    if (!wf_has_schema(op, WF_SCHEMA_9) || !watches_pushes(v) || !g->known)
        return;
    wf_due_set(op, WF_DUE_VITAL, v->name, MAX(stale_at(g), op->time));
    if (op->time < stale_at(g))
        wf_monitor_alert_end(op, v->service, stale_key_of(op->arena, v),
                             "the health metric has a fresh value again");
}

bool wf_vital_report_stale(struct wf_op *op, const struct wf_gauge *g)
{
    const Wf__Vital *v = g->vital;
    Wf__Signal s = WF__SIGNAL__INIT;

    if (!watches_pushes(v) || !g->known || op->time < stale_at(g))
        return false;
    const Wf__VitalReading *r = wf_gauge_read(op->arena, g, op->time);
    s.key = stale_key_of(op->arena, v);
    s.summary = wf_arena_printf(op->arena, "%s has had no new value for over %s", r->display_name,
                                WF_SPAN(wf_gauge_fresh_ms(v)));
    s.details = wf_arena_printf(op->arena,
                                "Its last value was %s%s%s. Its thresholds alert nobody until the "
                                "next value arrives: check the job that pushes it.",
                                r->value, *r->unit ? " " : "", r->unit);
    s.ticket = true;
    s.severity = WF__ALERT_SEVERITY__WARNING;
    wf_monitor_labels_set(op->arena, &s, "vital", v->name, v->labels, v->n_labels);
    wf_monitor_alert_follow(op,
                            &(struct wf_monitor_finding){.service = v->service,
                                                         .signal = wf_signal_fit_v2(op->arena, &s),
                                                         .wanted = WF__PROBE_ACTION__TICKET});
    return true;
}

static void stale_alert_changed(struct wf_op *op, const Wf__Vital *before, const Wf__Vital *after)
{
    const char *key = stale_key_of(op->arena, before);

    if (after && watches_pushes(after) && strcmp(before->service, after->service) == 0) {
        wf_monitor_relabel(op, wf_route_open(&op->s->db, before->service, key), "vital",
                           after->name, after->labels, after->n_labels);
        return;
    }
    wf_due_set(op, WF_DUE_VITAL, before->name, 0);
    wf_monitor_alert_end(
        op, before->service, key,
        wf_arena_printf(op->arena, "%s changed or deleted its health metric", op->display));
}

void wf_vital_alert_changed(struct wf_op *op, const Wf__Vital *before, const Wf__Vital *after)
{
    // Whoever only takes their own probe out does not vouch for the metric.
    bool detaches = before && wf_has_schema(op, WF_SCHEMA_5) &&
                    op->actor->role != WF__ROLE__ADMIN && !wf_caller_owns(op, &before->base);

    if (after && *after->service && !detaches)
        wf_grant_source(op, WF_GRANT_VITAL, after->name, after->service);
    if (!before || !*before->service)
        return;
    if (!after || !*after->service)
        wf_grant_forget(op, WF_GRANT_VITAL, before->name);
    if (wf_has_schema(op, WF_SCHEMA_9))
        stale_alert_changed(op, before, after);
    const char *key = key_of(op->arena, before);
    if (after && strcmp(before->service, after->service) == 0) {
        int64_t alert = wf_route_open(&op->s->db, before->service, key);
        wf_decoy_source_changed(op, alert);
        wf_monitor_relabel(op, alert, "vital", after->name, after->labels, after->n_labels);
    } else {
        wf_monitor_alert_end(
            op, before->service, key,
            wf_arena_printf(op->arena, "%s moved or deleted its health metric", op->display));
    }
}

void wf_vital_measured(struct wf_op *op, const Wf__VitalMeasuredCommand *c)
{
    const Wf__Vital *v = (void *)wf_thing_find(&op->s->db, op->arena, &wf_kind_vital, c->name);

    if (v && v->revision == c->revision && v->n_probes > 0)
        follow(op, &(struct wf_gauge){.vital = v, .known = true, .value = c->value}, c->one_region);
}

int wf_state_vital_alerts(struct wf_state_reader *r, struct wf_arena *a,
                          struct wf_vital_alert out[WF_VITALS_MAX], size_t *n, struct wf_err *err)
{
    struct wf_gauge all[WF_VITALS_MAX];
    size_t count;
    int rc = wf_state_vitals(r, a, all, &count, err);

    *n = 0;
    if (rc != WF_OK)
        return rc;
    for (size_t i = 0; i < count; i++) {
        const Wf__Vital *v = all[i].vital;
        if (*v->service && v->n_probes > 0)
            out[(*n)++] = (struct wf_vital_alert){
                v, wf_monitor_alert_action(r->db, a, v->service, key_of(a, v)),
                wf_route_open(r->db, v->service, key_of(a, v)) != 0};
    }
    return wf_reader_finish(r, WF_OK, err);
}
