// SPDX-License-Identifier: Apache-2.0
#include "state/alert_requests.h"

#include <string.h>

#include "pager/signal.h"
#include "state/access.h"
#include "state/contacts.h"
#include "state/escalation.h"
#include "state/incident.h"
#include "state/refuse.h"
#include "state/service.h"
#include "state/things.h"

void wf_alert_trigger(struct wf_op *op, const Wf__TriggerAlertRequest *r)
{
    static const Wf__Signal nothing = WF__SIGNAL__INIT;
    const Wf__Signal *s = r->signal ? r->signal : &nothing;
    const void *service = wf_need_thing(op, &wf_kind_service, "service", r->service);

    wf_need_text(op, "signal.key", s->key, 0, WF_ALERT_KEY_MAX);
    if (!wf_fits(op) ||
        !wf_need_alert_room(op, r->service, wf_alert_open(&op->s->db, r->service, s->key) == 0))
        return;
    Wf__Alert *m = wf_alert_signal(op, op->actor, service, s);
    WF_ANSWER(op, Wf__TriggerAlertResponse, wf__trigger_alert_response__init)->alert = m;
}

// --- calls by hand ------------------------------------------------------------------------------

enum { USER, TEAM, SCHEDULE, SERVICE, KINDS };

// Returns what the target is, and takes its prefix off; KINDS after refusing.
static int kind_of(struct wf_op *op, const char **target)
{
    static const char *const prefixes[KINDS] = {"user:", "team:", "schedule:", "service:"};
    static const struct wf_kind *const kinds[KINDS] = {NULL, &wf_kind_team, &wf_kind_schedule,
                                                       &wf_kind_service};
    const char *colon = strchr(*target, ':'), *name = colon ? colon + 1 : *target;
    struct wf_user_row u;
    int found = KINDS;

    for (int k = 0; k < KINDS; k++) {
        if ((colon && strncmp(*target, prefixes[k], strlen(prefixes[k])) != 0) ||
            !(k == USER ? wf_user_find(&op->s->db, name, &u) && u.kind == WF__ACTOR_KIND__USER
                        : wf_thing_find(&op->s->db, op->arena, kinds[k], name) != NULL))
            continue;
        if (found != KINDS) {
            wf_refuse_field(op, WF_WHY_AMBIGUOUS_NAME, "targets", 0, "say which: %s%s or %s%s",
                            prefixes[found], name, prefixes[k], name);
            return KINDS;
        }
        found = k;
    }
    if (found == KINDS)
        wf_refuse_at(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_NAME, "targets", 0,
                     "there is no person, team, schedule or service \"%s\"", *target);
    *target = name;
    return found;
}

static bool reaches_somebody(struct wf_op *op, const struct wf_chosen *c)
{
    for (size_t i = 0; i < c->n; i++)
        if (wf_contacts_reach(&op->s->db, op->arena, c->user[i], WF__URGENCY__HIGH))
            return true;
    return false;
}

// Adds the people of the service's first step that reaches somebody.
static void choose_for_service(struct wf_op *op, const char *name, struct wf_chosen *c)
{
    struct wf_db *db = &op->s->db;
    const Wf__Policy *p = wf_policy_of(
        db, op->arena, (Wf__Service *)wf_thing_find(db, op->arena, &wf_kind_service, name));

    for (size_t i = 0; i < p->n_steps; i++) {
        struct wf_chosen step = {0};
        wf_policy_people(db, op->arena, p, i, op->time, WF__URGENCY__HIGH, &step);
        if (reaches_somebody(op, &step)) {
            wf_choose(op->arena, c, step.user, step.n, wf_arena_printf(op->arena, "for %s", name));
            return;
        }
    }
    c->lacks = wf_arena_printf(op->arena, "the service %s pages nobody", name);
}

static void choose(struct wf_op *op, const char *target, struct wf_chosen *c)
{
    Wf__PolicyStep step = WF__POLICY_STEP__INIT;
    int kind = kind_of(op, &target);

    step.users = step.teams = step.schedules = &target;
    step.n_users = kind == USER;
    step.n_teams = kind == TEAM;
    step.n_schedules = kind == SCHEDULE;
    if (kind == SERVICE)
        choose_for_service(op, target, c);
    else
        wf_step_people(&op->s->db, op->arena, &step, op->time, c);
}

void wf_people_call(struct wf_op *op, const Wf__CallPeopleRequest *r)
{
    const char *owner = wf_arena_printf(op->arena, "@%s", op->actor->name);
    Wf__Signal s = WF__SIGNAL__INIT;
    struct wf_chosen c = {0};
    struct wf_alert a;

    wf_need_line(op, "why", r->why, 1, WF_SUMMARY_MAX);
    wf_need_url(op, "url", r->url, 0);
    if (wf_need_range(op, "targets", r->n_targets, 1, WF_TARGETS_MAX) &&
        wf_need_names(op, "targets", r->targets, r->n_targets))
        for (size_t i = 0; i < r->n_targets; i++)
            choose(op, r->targets[i], &c);
    if (!wf_fits(op) || (r->incident_id[0] != '\0' && !wf_need_incident(op, r->incident_id)) ||
        !wf_need_alert_room(op, owner, 1))
        return;
    if (!reaches_somebody(op, &c)) {
        wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_NOBODY_TO_PAGE, "nobody was paged: %s",
                  c.n > 0 ? "they have no contact for urgent pages (watchfire contact list)"
                          : c.lacks);
        return;
    }
    for (size_t i = 0; i < c.n; i++)
        c.why[i] = wf_arena_printf(op->arena, "%s calls, %s", op->actor->name, c.why[i]);
    s.summary = r->why;
    s.severity = WF__ALERT_SEVERITY__CRITICAL;
    s.source = op->display;
    s.url = r->url;
    wf_alert_new(op, owner, NULL, wf_signal_fit(op->arena, &s), &a);
    a.m->incident_id = r->incident_id;
    wf_alert_call(op, &a, &c);
    WF_ANSWER(op, Wf__CallPeopleResponse, wf__call_people_response__init)->alert = a.m;
}

// --- answers ------------------------------------------------------------------------------------

// Returns the alert after the caller's answer, or NULL after refusing.
static Wf__Alert *answer(struct wf_op *op, const char *id, Wf__Answer what, int64_t snooze_ms)
{
    struct wf_alert a;

    if (!wf_need_alert(op, id, &a))
        return NULL;
    if (a.m->state == WF__ALERT_STATE__RESOLVED) {
        wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_ALERT_RESOLVED, "%s is already resolved by %s",
                  id, wf_display_name(op, a.m->resolved_by));
        return NULL;
    }
    wf_alert_answer(op, &a, op->actor, what, snooze_ms);
    return a.m;
}

void wf_alert_acknowledge(struct wf_op *op, const Wf__AcknowledgeAlertRequest *r)
{
    Wf__Alert *m = answer(op, r->alert_id, WF__ANSWER__ACKNOWLEDGE, 0);

    if (m)
        WF_ANSWER(op, Wf__AcknowledgeAlertResponse, wf__acknowledge_alert_response__init)->alert =
            m;
}

void wf_alert_snooze(struct wf_op *op, const Wf__SnoozeAlertRequest *r)
{
    Wf__Alert *m;
    int64_t ms;

    if (wf_need_duration(op, "duration", r->duration, WF_SNOOZE_S, 1, WF_ACK_MAX_S, &ms) &&
        (m = answer(op, r->alert_id, WF__ANSWER__SNOOZE, ms)))
        WF_ANSWER(op, Wf__SnoozeAlertResponse, wf__snooze_alert_response__init)->alert = m;
}

void wf_alert_escalate(struct wf_op *op, const Wf__EscalateAlertRequest *r)
{
    Wf__Alert *m = answer(op, r->alert_id, WF__ANSWER__ESCALATE, 0);

    if (m)
        WF_ANSWER(op, Wf__EscalateAlertResponse, wf__escalate_alert_response__init)->alert = m;
}

void wf_alert_resolve(struct wf_op *op, const Wf__ResolveAlertRequest *r)
{
    struct wf_alert a;

    if (!wf_need_alert(op, r->alert_id, &a))
        return;
    if (a.m->state != WF__ALERT_STATE__RESOLVED)
        a.m->no_action = r->no_action;
    wf_alert_answer(op, &a, op->actor, WF__ANSWER__RESOLVE, 0);
    WF_ANSWER(op, Wf__ResolveAlertResponse, wf__resolve_alert_response__init)->alert = a.m;
}
