// SPDX-License-Identifier: Apache-2.0
#include "state/services/service.h"

#include <string.h>

#include "base/limits/responders.h"
#include "domain/pager/time/hours.h"
#include "proto/time.h"
#include "state/auth/grants.h"
#include "state/core/due.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/resources/things.h"
#include "state/oncall/holidays.h"
#include "state/alerts/alerts.h"
#include "state/self_monitoring/operators.h"
#include "state/self_monitoring/owners.h"
#include "state/integrations/deleted_keys.h"
#include "state/integrations/heartbeat.h"
#include "state/alert_rules/clocks.h"
#include "state/outages/dependencies.h"
#include "state/policies/former_steps.h"
#include "state/services/past_teams.h"
#include "state/outages/leaders.h"
#include "state/services/lifecycle.h"
#include "state/services/memo.h"
#include "state/maintenance/service_maintenance.h"
#include "state/services/service_names.h"

enum { ACK_S = 1800, IDLE_MIN_S = 60, IDLE_MAX_S = 365 * 86400 };

// True if the command says what `team` is to be. A change set gives the whole service.
static bool states_team(const struct wf_op *op)
{
    if (op->bulk || op->cmd->request_case != WF__COMMAND__REQUEST_UPDATE_SERVICE)
        return true;
    const Wf__UpdateServiceRequest *r = op->cmd->update_service;
    size_t n = r->update_mask ? r->update_mask->n_paths : 0;
    for (size_t i = 0; i < n; i++)
        if (strcmp(r->update_mask->paths[i], "team") == 0)
            return true;
    return n == 0 && *r->service->team;
}

// `team` defaults to the owner team, and follows it unless the two were set apart.
static void follow_owner_team(struct wf_op *op, Wf__Service *s)
{
    if (!*s->owner_team)
        return;
    const Wf__Service *old =
        states_team(op) ? NULL
                        : (void *)wf_thing_find(&op->s->db, op->arena, &wf_kind_service, s->name);
    if (!*s->team || (old && (!*old->owner_team || strcmp(old->team, old->owner_team) == 0)))
        s->team = s->owner_team;
}

static void check(struct wf_op *op, ProtobufCMessage *thing)
{
    Wf__Service *s = (Wf__Service *)thing;
    int64_t ms;

    follow_owner_team(op, s);
    // It takes the cluster's own pages from the admins.
    if (s->revision == 0 && strcmp(s->name, WF_OWNERS_SERVICE) == 0 && wf_fits(op) &&
        !wf_need_role(op, WF__ROLE__ADMIN))
        return;
    wf_need_url(op, "runbook_url", s->runbook_url, 0);
    wf_need_duration(op, "ack_timeout", s->ack_timeout, ACK_S, 1, WF_ACK_MAX_S, &ms);
    wf_need_duration(op, "idle_timeout", s->idle_timeout, IDLE_MIN_S, IDLE_MIN_S, IDLE_MAX_S, &ms);
    wf_need_hours(op, "support_hours", s->support_hours, s->n_support_hours, s->time_zone);
    wf_need_holidays(op, s->holidays, s->n_holidays, s->n_support_hours);
    if (s->team_holidays)
        wf_need_team_holidays(op, s->n_support_hours, s->team);
    wf_need_duration(op, "wait_before_paging", s->wait_before_paging, 1, 1, WF_WAIT_MAX_S, &ms);
    wf_leaders_check(op, s);
    if (s->n_fixed_responders > WF_FIXED_RESPONDERS_MAX)
        wf_refuse_field(op, WF_WHY_TOO_MANY, "fixed_responders", WF_FIXED_RESPONDERS_MAX,
                        "a service has at most %d fixed responders", WF_FIXED_RESPONDERS_MAX);
    for (size_t i = 0; i < s->n_fixed_responders; i++)
        wf_need_line(op, "fixed_responders", s->fixed_responders[i], 1, WF_NAME_MAX);
    if (s->maintenance_starts_at &&
        wf_timestamp_ms(s->maintenance_ends_at) <= wf_timestamp_ms(s->maintenance_starts_at))
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "maintenance_ends_at", 0,
                        "maintenance must end after it starts");
    wf_service_maintenance_check(op, s);
    wf_lifecycle_check(op, s);
    wf_service_names_check(op, s);
}

static bool may_go(struct wf_op *op, const char *name)
{
    return wf_mark(&op->s->db, WF_MARK_OPEN, name, "") == 0 ||
           wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_STILL_USED,
                     "service %s has open alerts: resolve them first (watchfire alert list "
                     "--service %s)",
                     name, name);
}

static void change_rules(struct wf_op *op, const Wf__Service *old, const Wf__Service *s)
{
    if (!s) {
        wf_db_run(&op->s->db, "DELETE FROM routed WHERE service = ?", "s", old->name);
        return;
    }
    wf_clock_keep(op, s->time_zone);
    if (old && wf_depends_on_more(old, s)) // alerts further up may wait for what it needed
        wf_holds_look(op, "");
    for (size_t i = 0; i < s->n_depends_on; i++) { // their open alerts may lead now
        op->s->may_have.leaders |= !wf_has_schema(op, WF_SCHEMA_9);
        op->s->may_have.causes = true;
        wf_alerts_look(op, s->depends_on[i]);
    }
}

// Until schema 9, the service's own fields suppressed its alerts.
static void change_window_before_schema_9(struct wf_op *op, const Wf__Service *old,
                                          const Wf__Service *s)
{
    wf_unix_ms resumes = s ? wf_timestamp_ms(s->maintenance_ends_at) : 0;

    if (resumes > op->time || (old && old->maintenance_ends_at))
        wf_due_set(op, WF_DUE_RESUME, (s ? s : old)->name, resumes > op->time ? resumes : 0);
    if (s && old && resumes > op->time && strcmp(s->name, WF_OWNERS_SERVICE) == 0 &&
        resumes > wf_timestamp_ms(old->maintenance_ends_at))
        wf_operators_note_silence(op, NULL, s->maintenance_ends_at);
    if (s && old && wf_service_pages_from(old, op->time) > op->time &&
        wf_service_pages_from(s, op->time) == op->time)
        wf_heartbeats_resume(op, s->name, NULL);
}

static const char *updating(struct wf_op *op, const ProtobufCMessage *thing,
                            const Google__Protobuf__FieldMask *mask)
{
    const char *sentence = wf_lifecycle_updating(op, thing, mask);

    return sentence ? sentence : wf_service_maintenance_updating(op, (const Wf__Service *)thing);
}

static void changed(struct wf_op *op, const void *before, const void *after)
{
    const Wf__Service *old = before, *s = after;

    if (!wf_has_schema(op, WF_SCHEMA_9))
        change_window_before_schema_9(op, old, s);
    change_rules(op, old, after);
    wf_former_steps_note_service(op, old, s);
    wf_past_teams_keep(op, old, s);
    wf_lifecycle_changed(op, old, after);
    wf_service_names_changed(op, old, after);
    if (!after) {
        wf_deleted_keys_keep(op, old);
        sqlite3_stmt *q = wf_db_query(
            &op->s->db, "SELECT 'key-' || id FROM routing_keys WHERE service = ?", "s", old->name);
        while (wf_db_next(&op->s->db, q))
            wf_grant_forget(op, WF_GRANT_KEY, wf_db_text(q, 0));
        wf_db_run(&op->s->db, "DELETE FROM routing_keys WHERE service = ?", "s", old->name);
        op->s->access++; // fronts remember good keys
    } else if (old) {
        wf_alerts_look(op, old->name);
    }
}

const struct wf_kind wf_kind_service = {
    .service = &wf__service_service__descriptor,
    .type = &wf__service__descriptor,
    .names = {{.field = "manager"},
              {.field = "owner_team", .kind = &wf_kind_team},
              {.field = "checks.owner"},
              {.field = "depends_on", .kind = &wf_kind_service},
              {.field = "team", .kind = &wf_kind_team},
              {.field = "policy", .kind = &wf_kind_policy}},
    .check = check,
    .updating = updating,
    .is_shared = wf_service_maintenance_is_shared,
    .finish = wf_service_maintenance_finish,
    .may_go = may_go,
    .changed = changed,
    .current_name = wf_service_current_name,
};

const Wf__Service *wf_service_with_policy(struct wf_db *db, struct wf_arena *a,
                                          const Wf__Service *s, const char *policy)
{
    if (!s || !*policy || wf_thing_revision(db, &wf_kind_policy, policy) == 0)
        return s;
    Wf__Service *copy = wf_arena_alloc(a, sizeof *copy);
    *copy = *s;
    copy->policy = policy;
    return copy;
}

const char *wf_service_routed_policy(struct wf_op *op, const Wf__Service *s)
{
    const Wf__Service *stored =
        s && wf_has_schema(op, WF_SCHEMA_3) ? wf_memo_service(op, s->name) : NULL;

    return stored && strcmp(stored->policy, s->policy) != 0 ? s->policy : "";
}

const Wf__Service *wf_service_with_wait(struct wf_arena *a, const Wf__Service *s,
                                        Google__Protobuf__Duration *wait)
{
    if (!s || !wait)
        return s;
    Wf__Service *copy = wf_arena_alloc(a, sizeof *copy);
    *copy = *s;
    copy->wait_before_paging = wait;
    return copy;
}

void wf_service_keep_wait(struct wf_op *op, const Wf__Service *s, Wf__Alert *m)
{
    const char *route = op->wait_route;

    op->wait_route = NULL;
    if (!s || !s->wait_before_paging || !wf_has_schema(op, WF_SCHEMA_6))
        return;
    if (route && wf_has_schema(op, WF_SCHEMA_7))
        m->wait_route = route;
    const Wf__Service *stored = wf_memo_service(op, s->name);
    if (*m->wait_route || (stored && wf_service_wait_ms(stored) != wf_service_wait_ms(s)))
        m->wait_before_paging = s->wait_before_paging;
}

void wf_service_refresh_wait(struct wf_op *op, Wf__Alert *m)
{
    if (!*m->wait_route || m->state == WF__ALERT_STATE__RESOLVED)
        return;
    const Wf__Route *r =
        (void *)wf_thing_find(&op->s->db, op->arena, &wf_kind_route, m->wait_route);
    m->wait_before_paging = r ? r->wait_before_paging : NULL;
    if (!m->wait_before_paging)
        m->wait_route = "";
}

const Wf__Service *wf_service_as_routed(struct wf_op *op, const Wf__Service *s, const Wf__Alert *m)
{
    return wf_service_with_wait(op->arena,
                                wf_service_with_policy(&op->s->db, op->arena, s, m->policy),
                                m->wait_before_paging);
}

int64_t wf_service_wait_ms(const Wf__Service *s)
{
    return s->wait_before_paging ? wf_duration_ms(s->wait_before_paging) : 0;
}

void wf_service_resume(struct wf_op *op, const char *name)
{
    wf_alerts_look(op, name);
    wf_heartbeats_resume(op, name, NULL);
}

wf_unix_ms wf_service_pages_from(const Wf__Service *s, wf_unix_ms at)
{
    wf_unix_ms ends = wf_timestamp_ms(s->maintenance_ends_at);

    return wf_timestamp_ms(s->maintenance_starts_at) <= at && at < ends ? ends : at;
}

Wf__Urgency wf_service_urgency(struct wf_db *db, struct wf_arena *a, const Wf__Service *s,
                               const Wf__Signal *signal, wf_unix_ms at, wf_unix_ms *rises)
{
    struct wf_zone zone;
    bool known = s->n_support_hours > 0 && wf_clock_find(db, a, s->time_zone, &zone);

    return wf_service_urgency_in(db, known ? &zone : NULL, s, signal, at, rises);
}

Wf__Urgency wf_service_urgency_in(struct wf_db *db, const struct wf_zone *zone,
                                  const Wf__Service *s, const Wf__Signal *signal, wf_unix_ms at,
                                  wf_unix_ms *rises)
{
    wf_unix_ms until;

    *rises = INT64_MAX;
    if (signal->ticket || s->never_urgent || (s->urgent_from && signal->severity > s->urgent_from))
        return WF__URGENCY__LOW;
    if (s->n_support_hours == 0 || signal->severity <= s->always_urgent_from || !zone)
        return WF__URGENCY__HIGH;
    struct wf_holidays holidays = {.dates = s->holidays, .n = s->n_holidays};
    if (s->team_holidays)
        wf_team_holidays_add(db, s->team, at, &holidays);
    if (wf_hours_within_except(s->support_hours, s->n_support_hours, holidays, zone, at, &until))
        return WF__URGENCY__HIGH;
    *rises = until;
    return WF__URGENCY__LOW;
}

const char *wf_service_why_low(struct wf_arena *a, wf_unix_ms rises)
{
    char text[WF_RFC3339_SIZE];

    if (rises == INT64_MAX)
        return "has low urgency by its severity";
    return wf_arena_printf(a, "has low urgency until the support hours begin at %s",
                           wf_rfc3339(rises, text));
}

int64_t wf_service_ack_ms(const Wf__Service *s)
{
    return s->ack_timeout ? wf_duration_ms(s->ack_timeout) : ACK_S * 1000;
}
