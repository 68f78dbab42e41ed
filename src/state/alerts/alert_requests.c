// SPDX-License-Identifier: Apache-2.0
#include "state/alerts/alert_requests.h"

#include <string.h>

#include "state/auth/access.h"
#include "state/core/hooks.h"
#include "state/core/incident_ids.h"
#include "state/core/methods.h"
#include "state/core/private_texts.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/resources/things.h"
#include "state/incident/incident.h"
#include "state/incident/membership.h"
#include "state/responders/commanders.h"
#include "state/alerts/decoys.h"
#include "state/escalation/escalation.h"
#include "state/responders/incident_commander.h"
#include "state/responders/muster.h"
#include "state/alerts/quiet.h"
#include "state/responders/team_pages.h"
#include "state/contact_methods/contacts.h"
#include "state/integrations/episodes.h"
#include "state/outages/cause_tables.h"
#include "state/services/restriction.h"
#include "state/alert_rules/route.h"
#include "state/services/service.h"
#include "state/services/service_names.h"

// A private copy may lack the incident (state/degraded/cargo.h). It pages without it then.
static bool names_incident(struct wf_op *op, const char *id)
{
    uint64_t n = wf_incident_number(id);

    // An accepted page still counts if the declaration of its incident was rejected.
    if (n >= WF_PROVISIONAL && op->spooled && *op->spooled->person &&
        wf_has_schema(op, WF_SCHEMA_6))
        return wf_incident_resolve(&op->s->db, n) != 0;
    return id[0] != '\0' && (!op->s->alone || n == 0 || n > op->s->meta.incidents ||
                             wf_incident_read(&op->s->db, op->arena, n, false));
}

// Anybody can page a restricted service for an incident. But attaching its alert would give the incident's commander
// the rights of the team.
static void attach_if_allowed(struct wf_op *op, struct wf_alert *a, const Wf__Incident *inc)
{
    const char *team =
        strcmp(a->m->incident_id, inc->id) != 0 ? wf_restricts(op, a, op->actor) : NULL;

    if (team)
        wf_alert_note(op, a, WF__PAGER_ACTION__UNMATCHED,
                      wf_arena_printf(op->arena, "is not attached to %s: the team %s restricts it",
                                      inc->id, team));
    else
        wf_muster_tie(op, a, inc);
}

// An outsider's repeat of a restricted alert can only raise it. Other labels or texts could lead it to a silence, or
// by a route to another service.
static void keep_restricted_content(struct wf_op *op, const char *service, Wf__Signal *s)
{
    struct wf_keyed_alerts keyed;
    struct wf_alert a;

    if (!*s->key || !wf_restrictions_exist(&op->s->db))
        return;
    wf_route_open_all(&op->s->db, service, s->key, &keyed);
    for (size_t i = 0; i < keyed.n; i++)
        if (wf_alert_load(op, keyed.number[i], &a) && wf_restricts(op, &a, op->actor)) {
            const Wf__Signal given = *s;
            *s = *a.m->signal;
            s->key = given.key;
            s->severity = given.severity;
            s->ticket = given.ticket;
            return;
        }
}

static Wf__Alert *route_for_outsider(struct wf_op *op, const Wf__Service *service,
                                     const Wf__Signal *s)
{
    struct wf_keyed_alerts before, after;
    bool lifted[WF_RECIPIENTS_MAX + 1];

    wf_route_open_all(&op->s->db, service->name, s->key, &before);
    for (size_t i = 0; i < before.n; i++)
        lifted[i] = wf_decoy_before_outsider(op, before.number[i]);
    Wf__Alert *m = wf_route_signal(op, op->actor, service, s);
    wf_route_open_all(&op->s->db, service->name, s->key, &after);
    for (size_t i = 0; i < after.n; i++) {
        bool was_lifted = false;
        for (size_t j = 0; j < before.n; j++)
            was_lifted |= lifted[j] && before.number[j] == after.number[i];
        wf_decoy_after_outsider(op, after.number[i], was_lifted);
    }
    return m;
}

static bool need_room(struct wf_op *op, const Wf__Service *service, const Wf__Signal *s)
{
    struct wf_db *db = &op->s->db;

    if (wf_is_outsider(db, service, op->actor) && wf_route_open(db, service->name, s->key) == 0 &&
        wf_room_for(db, op->arena, service, service->name, op->actor, s) <= 0)
        return wf_refuse_at(op, WF_RESOURCE_EXHAUSTED, WF_WHY_TOO_MANY, "service", 0,
                            "%s is restricted, and keeps its remaining room for its own alerts: "
                            "ask its team to resolve some, or page them directly",
                            service->name);
    return wf_need_alert_room(op, service->name,
                              wf_alert_open(db, service->name, s->key) == 0 &&
                                  !wf_route_spares(op, op->actor, service, s, false, 0));
}

void wf_alert_trigger(struct wf_op *op, const Wf__TriggerAlertRequest *r)
{
    static const Wf__Signal nothing = WF__SIGNAL__INIT;
    Wf__Signal given = r->signal ? *r->signal : nothing, *s = &given;
    const Wf__Incident *inc = NULL;
    struct wf_alert a;
    const char *name = wf_service_current_name(&op->s->db, op->arena, r->service);
    const void *service = wf_need_thing(op, &wf_kind_service, "service", name);

    wf_need_text(op, "signal.key", s->key, 0, WF_ALERT_KEY_MAX);
    if (s->test && *s->key) // a real firing with that key would end with the test
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "signal.key", 0,
                        "a test alert cannot have a deduplication key: leave it empty");
    if (!wf_fits(op) || !need_room(op, service, s))
        return;
    if (names_incident(op, r->incident_id) && !(inc = wf_need_open_incident(op, r->incident_id)))
        return;
    if (inc && s->summary[0] == '\0')
        s->summary = wf_arena_printf(
            op->arena, "%s: %s", inc->id,
            inc->visibility == WF__INCIDENT_VISIBILITY__QUIET ? "Quiet incident" : inc->title);
    if (inc && !inc->visibility && s->url[0] == '\0')
        s->url = inc->call_url;
    // Only a new alert's people become members: anybody can join an existing alert by acknowledging it.
    int64_t admits_after =
        wf_is_private(inc) ? wf_db_int(&op->s->db, 0, "SELECT max(id) FROM alerts", "") : INT64_MAX;
    keep_restricted_content(op, name, s);
    Wf__Alert *m = *s->key && wf_route_reaches_restricted(op, service)
                       ? route_for_outsider(op, service, s)
                       : wf_route_signal(op, op->actor, service, s);
    if (inc && wf_alert_load(op, wf_alert_number(m->id), &a)) {
        attach_if_allowed(op, &a, inc);
        if (op->actor->kind == WF__ACTOR_KIND__USER &&
            wf_role_suffices(op->actor->role, WF__ROLE__RESPONDER))
            wf_alert_insist(op, &a);
        for (size_t i = 0; a.number > admits_after && i < a.m->n_people; i++)
            wf_incident_admit(op, inc, &a.m->people[i]->user, 1);
        m = a.m;
    }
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
    // A reply in chat would hide the name in "user:NAME", as it does in an alert's text.
    if (found == KINDS && strncmp(*target, prefixes[USER], strlen(prefixes[USER])) == 0 &&
        wf_has_schema(op, WF_SCHEMA_10))
        wf_refuse_at(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_NAME, "targets", 0,
                     "there is no person \"%s\" in Watchfire", name);
    else if (found == KINDS)
        wf_refuse_at(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_NAME, "targets", 0,
                     "there is no person, team, schedule or service \"%s\"", *target);
    *target = name;
    return found;
}

static bool reaches_somebody(struct wf_op *op, const struct wf_chosen *c, Wf__Urgency urgency)
{
    for (size_t i = 0; i < c->n; i++)
        if (wf_contacts_reach(&op->s->db, op->arena, c->user[i], urgency))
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
        if (reaches_somebody(op, &step, WF__URGENCY__HIGH)) {
            wf_choose_targets(db, op->arena, c, step.user, step.n,
                              WF_PAGE_REASON(op->arena, SERVICE_RESPONDER, .name = name));
            return;
        }
    }
    c->lacks = wf_arena_printf(op->arena, "the service %s pages nobody", name);
}

// From schema 9, a team only goes into `teams`. Before, it meant all its members.
static void choose(struct wf_op *op, const char *target, struct wf_team_targets *teams,
                   struct wf_chosen *c)
{
    static const char all[] = "all:";
    Wf__PolicyStep step = WF__POLICY_STEP__INIT;
    bool has_team_pages = wf_has_schema(op, WF_SCHEMA_9);

    if (has_team_pages && strncmp(target, all, strlen(all)) == 0) {
        if (wf_need_thing(op, &wf_kind_team, "targets", target + strlen(all)))
            wf_team_targets_add(teams, target + strlen(all), true);
        return;
    }
    int kind = kind_of(op, &target);
    step.users = step.teams = step.schedules = &target;
    step.n_users = kind == USER;
    step.n_teams = kind == TEAM;
    step.n_schedules = kind == SCHEDULE;
    if (kind == SERVICE)
        choose_for_service(op, target, c);
    else if (kind == TEAM && has_team_pages)
        wf_team_targets_add(teams, target, false);
    else
        wf_step_people(&op->s->db, op->arena, &step, op->time, c);
}

// Lists the teams among a request's targets, and adds the people of the other targets.
static void choose_all(struct wf_op *op, const char **targets, size_t n,
                       struct wf_team_targets *teams, struct wf_chosen *c)
{
    if (!wf_need_range(op, "targets", n, 1, WF_TARGETS_MAX) ||
        !wf_need_names(op, "targets", targets, n))
        return;
    for (size_t i = 0; i < n; i++)
        if (strcmp(targets[i], "oncall:ic") == 0)
            wf_commanders_at(&op->s->db, op->arena, op->time, c);
        else
            choose(op, targets[i], teams, c);
}

// Adds the caller to each person's reason.
static void name_caller(struct wf_op *op, bool reassigns, struct wf_chosen *c)
{
    for (size_t i = 0; i < c->n; i++) {
        Wf__PageReason *why = wf_page_reason_copy(op->arena, c->why[i]);
        *(reassigns ? &why->reassigned_by : &why->requested_by) = op->actor->name;
        c->why[i] = why;
    }
}

bool wf_need_somebody(struct wf_op *op, const struct wf_chosen *c, Wf__Urgency urgency)
{
    if (c->n == 0)
        return wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_NOBODY_TO_PAGE, "nobody was paged: %s",
                         c->lacks);
    return reaches_somebody(op, c, urgency) ||
           wf_refuse(
               op, WF_FAILED_PRECONDITION, WF_WHY_NOBODY_TO_PAGE,
               "nobody was paged: they have no contact method for %s (watchfire contact list)",
               urgency == WF__URGENCY__LOW ? "low urgency" : "urgent pages");
}

// True for the commander rotation, and for each of its schedules.
static bool names_commanders(struct wf_op *op, const char *target)
{
    if (strcmp(target, "oncall:ic") == 0)
        return true;
    const char *name = strchr(target, ':') ? strchr(target, ':') + 1 : target;
    return wf_mark(&op->s->db, WF_MARK_COMMANDERS, name, "") && strncmp(target, "all:", 4) != 0 &&
           kind_of(op, &target) == SCHEDULE;
}

// Whom a CallPeopleRequest pages.
struct wanted {
    struct wf_team_targets teams;
    struct wf_chosen responders, commanders;
};

static bool is_chosen(const struct wf_chosen *c, const char *user)
{
    for (size_t i = 0; i < c->n; i++)
        if (strcmp(c->user[i], user) == 0)
            return true;
    return false;
}

// Drops the people whom a drill must not page, and those of `others`, unless a team waits for their answer.
static void thin_out(struct wf_op *op, const Wf__Incident *inc, struct wf_chosen *c,
                     const struct wf_chosen *others)
{
    size_t n = c->n;

    c->n = 0;
    for (size_t i = 0; i < n; i++) {
        if (!op->s->hooks->drill_may_call(op, inc, c->user[i]) ||
            (is_chosen(others, c->user[i]) && !(c->why[i] && *c->why[i]->team)))
            continue;
        c->user[c->n] = c->user[i];
        c->why[c->n++] = c->why[i];
    }
}

// Tells commanders from responders if the request can lead to command. The targets have been checked.
static void choose_commanders(struct wf_op *op, const Wf__CallPeopleRequest *r,
                              const Wf__Incident *inc, struct wanted *w)
{
    struct wanted split = {0};
    bool is_mixed = false;

    if (!wf_has_schema(op, WF_SCHEMA_9) || !inc || inc->resolved_at ||
        op->actor->kind != WF__ACTOR_KIND__USER)
        return;
    for (size_t i = 0; i < r->n_targets; i++)
        if (names_commanders(op, r->targets[i]))
            choose_all(op, &r->targets[i], 1, &split.teams, &split.commanders);
        else
            is_mixed = true;
    thin_out(op, inc, &split.commanders, &split.responders);
    // A spooled command has only one provisional number for the alert that it opens.
    if (split.commanders.n == 0 || (op->spooled && is_mixed))
        return;
    for (size_t i = 0; i < r->n_targets; i++)
        if (!names_commanders(op, r->targets[i]))
            choose_all(op, &r->targets[i], 1, &split.teams, &split.responders);
    *w = split;
}

// Checks that the request can be opened and reaches somebody, and admits its people to a private incident.
static bool need_called(struct wf_op *op, const Wf__Incident *inc, struct wanted *w)
{
    const struct wf_chosen *checked = &w->responders;

    if (w->commanders.n > 0) {
        thin_out(op, inc, &w->responders, &w->commanders);
        if (!reaches_somebody(op, checked, WF__URGENCY__HIGH))
            checked = &w->commanders;
    } else if (!op->s->hooks->drill_choose(op, inc, &w->responders)) {
        return false;
    }
    if (!wf_need_alert_room(op, wf_arena_printf(op->arena, "@%s", op->actor->name),
                            1 + (w->commanders.n > 0 && w->responders.n > 0)) ||
        !wf_need_somebody(op, checked, WF__URGENCY__HIGH))
        return false;
    if (w->responders.n > 0)
        wf_incident_admit(op, inc, w->responders.user, w->responders.n);
    if (w->commanders.n > 0)
        wf_incident_admit(op, inc, w->commanders.user, w->commanders.n);
    return true;
}

void wf_people_call(struct wf_op *op, const Wf__CallPeopleRequest *r)
{
    struct wanted w = {0};
    struct wf_muster_call call = {.by = op->actor,
                                  .whose = op->actor->name,
                                  .summary = r->why,
                                  .url = r->url,
                                  .teams = &w.teams};

    wf_need_line(op, "why", r->why, 1, WF_SUMMARY_MAX);
    wf_need_url(op, "url", r->url, 0);
    choose_all(op, r->targets, r->n_targets, &w.teams, &w.responders);
    if (!wf_fits(op) || (names_incident(op, r->incident_id) &&
                         !(call.incident = wf_incident_load(op, r->incident_id))))
        return;
    choose_commanders(op, r, call.incident, &w);
    wf_team_targets_choose(op, &w.teams, call.incident, WF__URGENCY__HIGH, &w.responders);
    name_caller(op, false, &w.responders);
    name_caller(op, false, &w.commanders);
    if (!need_called(op, call.incident, &w))
        return;
    Wf__Alert *responders = w.responders.n > 0 ? wf_muster_call(op, &call, &w.responders) : NULL;
    Wf__Alert *commander =
        w.commanders.n > 0 ? wf_incident_commander_page(op, call.incident, r, &w.commanders) : NULL;
    Wf__CallPeopleResponse *done =
        WF_ANSWER(op, Wf__CallPeopleResponse, wf__call_people_response__init);
    done->alert = responders ? responders : commander;
    done->commander_request = responders ? commander : NULL;
}

// Adds the teams' people to the others, and checks that somebody would be paged.
static bool need_assignees(struct wf_op *op, const Wf__Alert *m, struct wf_team_targets *teams,
                           struct wf_chosen *c)
{
    wf_team_targets_choose(op, teams, NULL, m->urgency, c);
    name_caller(op, true, c);
    return wf_need_somebody(op, c, m->urgency);
}

bool wf_check_assignee(struct wf_op *op, const struct wf_alert *a, const char *target)
{
    struct wf_team_targets teams = {0};
    struct wf_chosen c = {0};

    choose_all(op, &target, 1, &teams, &c);
    return wf_fits(op) && need_assignees(op, a->m, &teams, &c);
}

void wf_alert_reassign(struct wf_op *op, const Wf__ReassignAlertRequest *r)
{
    struct wf_team_targets teams = {0};
    struct wf_chosen c = {0};
    struct wf_alert a;

    choose_all(op, r->targets, r->n_targets, &teams, &c);
    if (!wf_fits(op) || !wf_need_alert(op, r->alert_id, &a) ||
        !wf_check_control(op, r->alert_id, &a, "reassign") || !need_assignees(op, a.m, &teams, &c))
        return;
    wf_team_pages_begin(op, a.m, &teams);
    wf_alert_give(op, &a, &c);
    wf_quiet_put(op, &a, op->actor, NULL);
    WF_ANSWER(op, Wf__ReassignAlertResponse, wf__reassign_alert_response__init)->alert = a.m;
}

// --- answers ------------------------------------------------------------------------------------

static bool check_open(struct wf_op *op, const char *id, const struct wf_alert *a)
{
    return a->m->state != WF__ALERT_STATE__RESOLVED ||
           wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_ALERT_RESOLVED,
                     "%s is already resolved by %s", id, wf_display_name(op, a->m->resolved_by));
}

bool wf_check_live(struct wf_op *op, const char *id, const struct wf_alert *a)
{
    return check_open(op, id, a) &&
           (a->service || wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_IS_A_CALL,
                                    "%s is a call, and this needs an alert of a service", id));
}

bool wf_need_live_alert(struct wf_op *op, const char *id, struct wf_alert *a)
{
    return wf_need_alert(op, id, a) && wf_check_live(op, id, a);
}

bool wf_check_control(struct wf_op *op, const char *id, const struct wf_alert *a, const char *verb)
{
    return wf_check_live(op, id, a) && wf_need_unrestricted(op, a, op->actor, verb);
}

bool wf_check_answer(struct wf_op *op, const char *id, const struct wf_alert *a, Wf__Answer what)
{
    if (what == WF__ANSWER__RESOLVE)
        return wf_need_unrestricted(op, a, op->actor, "resolve");
    if (!check_open(op, id, a) ||
        (what == WF__ANSWER__SNOOZE && !wf_need_unrestricted(op, a, op->actor, "snooze")))
        return false;
    return a->service || op->actor->kind == WF__ACTOR_KIND__USER ||
           wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_IS_A_CALL,
                     "%s is a call, and only a person answers one", id);
}

// An answer from a page or a card shows that a test alert has arrived.
static bool give_answer(struct wf_op *op, struct wf_alert *a, Wf__Answer what, int64_t snooze_ms)
{
    if ((op->who->credential & ~WF_TRAIT_CHAT) != 0)
        a->m->test_arrived = a->m->signal->test;
    return op->answer_counted = wf_alert_answer(op, a, op->actor, what, snooze_ms);
}

// Returns the alert after the caller's answer, or NULL after refusing.
static Wf__Alert *answer(struct wf_op *op, const char *id, Wf__Answer what, int64_t snooze_ms)
{
    struct wf_alert a;

    if (!wf_need_alert(op, id, &a) || !wf_check_answer(op, id, &a, what))
        return NULL;
    if (give_answer(op, &a, what, snooze_ms))
        wf_quiet_put(op, &a, op->actor, NULL);
    return a.m;
}

void wf_alert_acknowledge(struct wf_op *op, const Wf__AcknowledgeAlertRequest *r)
{
    Wf__Alert *m = answer(op, r->alert_id, WF__ANSWER__ACKNOWLEDGE, 0);

    if (m)
        WF_ANSWER(op, Wf__AcknowledgeAlertResponse, wf__acknowledge_alert_response__init)->alert =
            m;
}

void wf_alert_withdraw_ack(struct wf_op *op, struct wf_alert *a, const char *by)
{
    if (a->m->state != WF__ALERT_STATE__ACKNOWLEDGED)
        return;
    wf_episode_wants(op, a->m, op->time);
    wf_symptom_release(op, a->number, true);
    op->s->hooks->primary_release(op, a); // its incident there stays acknowledged
    wf_alert_begin_again(op, a, wf_arena_printf(op->arena, "%s unacknowledged it", by), true);
}

void wf_alert_unacknowledge(struct wf_op *op, const Wf__UnacknowledgeAlertRequest *r)
{
    struct wf_alert a;

    if (!wf_need_live_alert(op, r->alert_id, &a))
        return;
    wf_alert_withdraw_ack(op, &a, op->display);
    WF_ANSWER(op, Wf__UnacknowledgeAlertResponse, wf__unacknowledge_alert_response__init)->alert =
        a.m;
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

    if (!wf_need_alert(op, r->alert_id, &a) ||
        !wf_check_answer(op, r->alert_id, &a, WF__ANSWER__RESOLVE))
        return;
    if (a.m->state != WF__ALERT_STATE__RESOLVED)
        a.m->no_action = r->no_action;
    give_answer(op, &a, WF__ANSWER__RESOLVE, 0);
    WF_ANSWER(op, Wf__ResolveAlertResponse, wf__resolve_alert_response__init)->alert = a.m;
}
