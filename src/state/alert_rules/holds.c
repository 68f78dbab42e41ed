// SPDX-License-Identifier: Apache-2.0
#include "state/alert_rules/holds.h"

#include <string.h>

#include "base/assert.h"
#include "base/limits/alerts.h"
#include "base/limits/state.h"
#include "proto/time.h"
#include "state/core/db/schema.h"
#include "state/core/due.h"
#include "state/core/hooks.h"
#include "state/core/db/rows.h"
#include "state/core/resources/things.h"
#include "state/escalation/escalation.h"
#include "state/alerts/move.h"
#include "state/self_monitoring/operators.h"
#include "state/self_monitoring/owners.h"
#include "state/escalation/primary_step.h"
#include "state/alerts/quiet.h"
#include "state/integrations/heartbeat.h"
#include "state/integrations/lease.h"
#include "state/outages/cause_tables.h"
#include "state/alert_rules/flapping.h"
#include "state/outages/leaders.h"
#include "state/maintenance/maintenance_holds.h"
#include "state/services/service.h"
#include "state/alert_rules/silence.h"
#include "state/degraded/alone.h"

const void *wf_case_next(struct wf_case *c, const ProtobufCMessageDescriptor *d, sqlite3_stmt *q)
{
    const void *rule =
        c->steps >= 0 && wf_db_next(c->db, q) ? wf_row_doc(c->db, c->arena, d, q) : NULL;

    if (rule)
        c->steps -= WF_ROW_STEPS + sqlite3_column_bytes(q, 0) / 8;
    else
        wf_db_done(q);
    return rule;
}

// Returns the words of a hold's cause, which stand between its alert and its name.
static const char *words_of(Wf__HoldKind kind)
{
    switch (kind) {
    case WF__HOLD_KIND__MAINTENANCE:
        return "the maintenance of";
    case WF__HOLD_KIND__DEPENDENCY:
        return " of its dependency";
    case WF__HOLD_KIND__GROUP:
        return " of its group in";
    case WF__HOLD_KIND__WAIT:
        return "the wait before paging of";
    case WF__HOLD_KIND__INCIDENT:
        return "the incident";
    case WF__HOLD_KIND__SUPPORT_HOURS:
        return "the time outside the support hours of";
    case WF__HOLD_KIND__HEARTBEAT:
        return "the wait for the next ping of";
    default:
        WF_ASSERT(kind == WF__HOLD_KIND__SILENCE);
        return "the silence";
    }
}

Wf__Hold *wf_hold_new(struct wf_case *c, Wf__HoldKind kind, const char *name, int64_t leader,
                      wf_unix_ms ends)
{
    Wf__Hold *h = WF_NEW(c->arena, Wf__Hold, wf__hold__init);

    h->kind = kind;
    h->name = name;
    h->alert_id = leader != 0 ? wf_alert_id(c->arena, leader) : "";
    h->ends_at = ends != 0 ? wf_arena_time(c->arena, ends) : NULL;
    h->cause = wf_arena_printf(c->arena, "%s%s %s", h->alert_id, words_of(kind), name);
    if (kind == WF__HOLD_KIND__WAIT && c->wait_route && *c->wait_route) {
        h->route = c->wait_route;
        h->cause = wf_arena_printf(c->arena, "the wait before paging of the route %s", h->route);
    }
    return h;
}

const char *wf_hold_words(struct wf_arena *a, const Wf__Hold *h)
{
    char end[WF_RFC3339_SIZE];

    if (!h->ends_at)
        return wf_arena_printf(a, "is held back by %s", h->cause);
    return wf_arena_printf(a, "is held back by %s until %s%s", h->cause,
                           wf_rfc3339(wf_timestamp_ms(h->ends_at) / 1000 * 1000, end),
                           h->alert_id[0] != '\0' ? " at the latest" : "");
}

Wf__Hold *wf_holds_wait(struct wf_case *c, wf_unix_ms since)
{
    const Google__Protobuf__Duration *wait = c->service->wait_before_paging;
    wf_unix_ms ends = wait ? since + wf_duration_ms(wait) - c->waited_ms : since;

    // An alert from the future pages: the cluster's time was set back.
    return since <= c->at && c->at < ends
               ? wf_hold_new(c, WF__HOLD_KIND__WAIT, c->service->name, 0, ends)
               : NULL;
}

Wf__Hold *wf_holds_early(struct wf_case *c, int64_t alert, wf_unix_ms since, Wf__Urgency urgency)
{
    Wf__Hold *h = wf_maintenance_hold(c);

    h = h ? h : wf_holds_wait(c, since);
    return h ? h : wf_leaders_hold(c, alert, since, urgency);
}

static bool has_begun(const Wf__Alert *m)
{
    for (size_t i = 0; i < m->n_people; i++)
        if (m->people[i]->paged_at)
            return true;
    return m->step > 0 || m->escalated_seq != 0;
}

static void note_hold(struct wf_op *op, const struct wf_alert *a, const Wf__Hold *h)
{
    Wf__Hold shown = *h;

    if (h->kind == WF__HOLD_KIND__DEPENDENCY && wf_has_schema(op, WF_SCHEMA_9))
        shown.ends_at = NULL; // a second service's symptoms raise the limit
    wf_alert_note(op, a, WF__PAGER_ACTION__SUPPRESSED, wf_hold_words(op->arena, &shown));
    wf_operators_note_hold(op, a->m, h);
}

// True if no query is needed to tell that the service is not in maintenance.
static bool lacks_maintenance(const struct wf_op *op, const Wf__Service *service)
{
    return wf_has_schema(op, WF_SCHEMA_9) ? !op->s->may_have.maintenance
                                          : !service->maintenance_ends_at;
}

Wf__Hold *wf_holds_find(struct wf_op *op, const struct wf_alert *a)
{
    const Wf__Alert *m = a->m;
    Wf__Service service = *a->service;
    service.shadow = m->shadow; // an alert that came before the shadow mode still pages
    struct wf_case c = {&op->s->db,       op->arena,           &service,  m->signal, op->time,
                        WF_SILENCE_STEPS, .policy = m->policy, .alert = m};
    c.waited_ms = m->waited_before ? wf_duration_ms(m->waited_before) : 0;
    c.wait_route = m->wait_route;
    c.without_causes = !op->s->may_have.causes;
    c.without_maintenance = lacks_maintenance(op, &service);
    bool timed = !wf_alone_doubts_time(op);
    Wf__Hold *h = timed && op->s->may_have.silences ? wf_silence_hold(&c, m->escalated_seq) : NULL;

    if (!h && c.steps < 0 && m->step == 0)
        wf_alert_note(op, a, WF__PAGER_ACTION__UNMATCHED,
                      "is not silenced: the silences take too long to match");
    if (!h && timed && op->s->may_have.maintenance)
        h = wf_maintenance_hold_open(&c, m->escalated_seq);
    bool judged =
        !h && (wf_suppression(op, m) || !(has_begun(m) || op->s->hooks->primary_has_begun(op, a)));
    if (judged)
        h = (timed && !wf_move_keeps_paging(op, m) ? wf_holds_early : wf_leaders_hold)(
            &c, a->number, wf_timestamp_ms(m->triggered_at), m->urgency);
    Wf__Hold *next_ping =
        timed && !(h && wf_hold_is_planned(h)) && !has_begun(m) ? wf_heartbeat_hold(op, a) : NULL;
    h = next_ping ? next_ping : h;
    wf_holds_count(op, WF_SILENCE_STEPS - c.steps);
    // Another leader is no new cause: thousands may follow one after the other.
    if (h && (!m->hold || m->hold->kind != h->kind || strcmp(m->hold->name, h->name) != 0 ||
              strcmp(m->hold->route, h->route) != 0 ||
              strcmp(m->hold->place_hold_id, h->place_hold_id) != 0))
        note_hold(op, a, h);
    if (!h && !has_begun(m))
        h = op->s->hooks->primary_hold(op, a);
    // Its cause may have come later. An alert that was judged above has no cause.
    if (!h && !judged && (h = wf_cause_hold_late(op, a)))
        note_hold(op, a, h);
    // Its steps count from the end of its hold.
    if (!h && m->hold && m->hold->kind == WF__HOLD_KIND__DEPENDENCY &&
        wf_has_schema(op, WF_SCHEMA_9))
        m->hold->ends_at = wf_arena_time(op->arena, wf_cause_hold_ended(op, a, m->hold));
    return h;
}

Wf__Hold *wf_holds_maintenance(struct wf_op *op, const struct wf_alert *a, wf_unix_ms at)
{
    struct wf_case c = {&op->s->db, op->arena, a->service, a->m->signal, .at = at};

    c.without_maintenance = lacks_maintenance(op, a->service);
    return wf_alone_doubts_time(op) || !wf_has_schema(op, WF_SCHEMA_4) ? NULL
                                                                       : wf_maintenance_hold(&c);
}

Wf__Hold *wf_holds_restart(struct wf_op *op, const struct wf_alert *a)
{
    Wf__Hold *h = wf_holds_maintenance(op, a, op->time);

    if (h)
        wf_alert_note(op, a, WF__PAGER_ACTION__SUPPRESSED, wf_hold_words(op->arena, h));
    return h;
}

Wf__Urgency wf_holds_urgency(struct wf_op *op, const Wf__Service *service, const Wf__Signal *s,
                             wf_unix_ms at, wf_unix_ms *rises)
{
    Wf__Urgency urgency = wf_service_urgency(&op->s->db, op->arena, service, s, at, rises);

    if (*rises == INT64_MAX || !wf_alone_doubts_time(op))
        return urgency;
    *rises = INT64_MAX;
    return WF__URGENCY__HIGH;
}

// An entry has the steps of four alerts that need them all.
void wf_holds_count(struct wf_op *op, int64_t steps)
{
    op->s->people += (size_t)(steps * WF_ENTRY_PEOPLE / (4 * WF_SILENCE_STEPS));
    op->work += (unsigned)(steps * WF_DUE_STEP / (4 * WF_SILENCE_STEPS));
}

void wf_holds_look(struct wf_op *op, const char *service)
{
    wf_alerts_look(op, service[0] != '\0' ? service : "*");
}

void wf_holds_store(struct wf_op *op, const struct wf_alert *a)
{
    if (a->m->state != WF__ALERT_STATE__SILENCED)
        a->m->hold = NULL;
    if (a->m->state != WF__ALERT_STATE__ACKNOWLEDGED)
        a->m->ack_hold = NULL;
    wf_leaders_store(op, a);
    wf_causes_store(op, a);
    if (a->m->state != WF__ALERT_STATE__RESOLVED)
        return;
    if (op->s->may_have.routes)
        wf_db_run(&op->s->db, "DELETE FROM routed WHERE alert = ?", "i", a->number);
    if (!a->m->group_ack_ends_at) // state/alerts/group_answer.h
        wf_quiet_forget(op, a);
    wf_owners_note_resolved(op, a);
    wf_flapping_resolved(op, a);
    if (a->m->leased)
        wf_lease_drop(op, a->number);
}

// True if *ends has changed. It is NULL if the hold is over.
static bool cut_short(struct wf_op *op, const Google__Protobuf__Timestamp *starts,
                      Google__Protobuf__Timestamp **ends, wf_unix_ms before)
{
    wf_unix_ms end = wf_timestamp_ms(*ends);

    if (end <= op->time || wf_timestamp_ms(starts) > before)
        return false;
    end -= before - op->time;
    *ends = end > op->time && end > wf_timestamp_ms(starts) ? wf_arena_time(op->arena, end) : NULL;
    return true;
}

static void set_service_back(struct wf_op *op, ProtobufCMessage *thing, wf_unix_ms before)
{
    Wf__Service *s = (Wf__Service *)thing;

    if (!cut_short(op, s->maintenance_starts_at, &s->maintenance_ends_at, before))
        return;
    if (!s->maintenance_ends_at)
        s->maintenance_starts_at = NULL;
    wf_thing_replace(op, &wf_kind_service, thing,
                     wf_arena_printf(op->arena,
                                     "The maintenance of %s %s, as the cluster's time was set back",
                                     s->name, s->maintenance_ends_at ? "ends earlier" : "is over"));
}

static void set_silence_back(struct wf_op *op, ProtobufCMessage *thing, wf_unix_ms before)
{
    Wf__Silence *s = (Wf__Silence *)thing;
    Google__Protobuf__Timestamp *ends = s->ends_at;

    if (!cut_short(op, s->starts_at, &ends, before))
        return;
    if (!ends) {
        wf_thing_drop(op, &wf_kind_silence, thing,
                      wf_arena_printf(
                          op->arena,
                          "The silence %s is over and deleted, as the cluster's time was set back",
                          s->name));
        return;
    }
    s->ends_at = ends;
    // With a new revision it would hold what was escalated.
    wf_thing_amend(op, &wf_kind_silence, thing);
}

// Repeating maintenance goes by the calendar, so only its rows and timers are renewed.
static void set_maintenance_back(struct wf_op *op, ProtobufCMessage *thing, wf_unix_ms before)
{
    Wf__Maintenance *m = (Wf__Maintenance *)thing;
    Google__Protobuf__Timestamp *ends = m->ends_at;

    if (m->n_services == 0)
        return;
    if (wf_maintenance_repeats(m) || !cut_short(op, m->starts_at, &ends, before)) {
        wf_maintenance_holds_fall_due(op, m->name);
        return;
    }
    const char *sentence =
        wf_arena_printf(op->arena, "The maintenance %s %s, as the cluster's time was set back",
                        m->name, ends ? "ends earlier" : "is over and deleted");
    if (ends && wf_timestamp_ms(m->began_at) > op->time)
        m->began_at = wf_arena_time(op->arena, op->time);
    m->ends_at = ends ? ends : m->ends_at;
    (ends ? wf_thing_replace : wf_thing_drop)(op, &wf_kind_maintenance, thing, sentence);
}

void wf_holds_set_back(struct wf_op *op, wf_unix_ms before)
{
    wf_things_each(op, &wf_kind_service, set_service_back, before);
    wf_things_each(op, &wf_kind_maintenance, set_maintenance_back, before);
    wf_things_each(op, &wf_kind_silence, set_silence_back, before);
}

void wf_holds_load(struct wf_state *s)
{
    s->may_have.silences = wf_db_int(&s->db, 0, "SELECT 1 FROM silences", "");
    s->may_have.site = wf_db_int(&s->db, 0, "SELECT 1 FROM things WHERE kind = ?", "i",
                                 (int64_t)WF__CONFIG_CHANGED__THING_SITE);
    s->may_have.unended = wf_db_int(&s->db, 0, "SELECT 1 FROM marks WHERE kind = ? AND part = ''",
                                    "i", (int64_t)WF_MARK_UNENDED);
    s->may_have.routes =
        wf_db_int(&s->db, 0, "SELECT 1 FROM routes UNION ALL SELECT 1 FROM routed", "");
    bool dependencies = wf_db_int(
        &s->db, 0, "SELECT 1 FROM named WHERE user > 'service/' AND user < 'service0' AND kind = ?",
        "i", (int64_t)WF__CONFIG_CHANGED__THING_SERVICE);
    bool has_causes = wf_schema_version(&s->db) >= WF_SCHEMA_9;
    s->may_have.maintenance =
        has_causes && wf_db_int(&s->db, 0, "SELECT 1 FROM maintenance_services", "");
    s->may_have.leaders =
        (dependencies && !has_causes) ||
        wf_db_int(&s->db, 0, "SELECT 1 FROM leaders UNION ALL SELECT 1 FROM followers", "");
    s->may_have.causes =
        dependencies || (has_causes && wf_db_int(&s->db, 0, "SELECT max(alert) FROM causes", ""));
}
