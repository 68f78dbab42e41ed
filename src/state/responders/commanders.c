// SPDX-License-Identifier: Apache-2.0
#include "state/responders/commanders.h"

#include <string.h>

#include "domain/pager/delivery/channel.h"
#include "domain/pager/time/follow.h"
#include "proto/time.h"
#include "state/auth/access.h"
#include "state/core/due.h"
#include "state/core/hooks.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/resources/things.h"
#include "state/incident/incident.h"
#include "state/oncall/schedule.h"
#include "state/alerts/alert_requests.h"
#include "state/responders/command_handover.h"
#include "state/responders/incident_commander.h"
#include "state/alerts/ledger.h"
#include "state/responders/muster.h"
#include "state/escalation/person_state.h"
#include "state/contact_methods/contacts.h"
#include "state/outbox/outbox.h"
#include "state/outages/cause_tables.h"

enum { FIVE_MINUTES_MS = 5 * 60 * 1000 };

// --- the rotation -------------------------------------------------------------------------------

size_t wf_commander_schedules(struct wf_db *db, struct wf_arena *a,
                              const char *out[WF_COMMANDER_SCHEDULES_MAX])
{
    sqlite3_stmt *q = wf_db_query(db, "SELECT name FROM marks WHERE kind = ? ORDER BY name", "i",
                                  (int64_t)WF_MARK_COMMANDERS);
    size_t n = 0;

    while (n < WF_COMMANDER_SCHEDULES_MAX && wf_db_next(db, q))
        out[n++] = wf_arena_text(a, wf_db_text(q, 0));
    wf_db_done(q);
    return n;
}

void wf_commanders_check(struct wf_op *op, const Wf__Schedule *old, const Wf__Schedule *s)
{
    const char *all[WF_COMMANDER_SCHEDULES_MAX];

    if (!s->commanders == !(old && old->commanders))
        return;
    if (op->actor->role != WF__ROLE__ADMIN)
        wf_refuse_at(op, WF_PERMISSION_DENIED, WF_WHY_ROLE_TOO_LOW, "commanders", 0,
                     "only an admin can change the commander rotation");
    else if (s->commanders &&
             wf_commander_schedules(&op->s->db, op->arena, all) == WF_COMMANDER_SCHEDULES_MAX)
        wf_refuse_field(
            op, WF_WHY_TOO_MANY, "commanders", WF_COMMANDER_SCHEDULES_MAX,
            "the commander rotation has reached the limit of %d schedules: remove one first",
            WF_COMMANDER_SCHEDULES_MAX);
}

void wf_commanders_changed(struct wf_op *op, const void *before, const void *after)
{
    const Wf__Schedule *s = after ? after : before;

    wf_mark_set(&op->s->db, WF_MARK_COMMANDERS, s->name, "", after && s->commanders);
}

void wf_commanders_at(struct wf_db *db, struct wf_arena *a, wf_unix_ms at, struct wf_chosen *c)
{
    const char *all[WF_COMMANDER_SCHEDULES_MAX];
    Wf__PolicyStep step = WF__POLICY_STEP__INIT;
    struct wf_chosen now = {0}; // a gap in one schedule is none if another has somebody

    step.schedules = all;
    step.n_schedules = wf_commander_schedules(db, a, all);
    wf_step_people(db, a, &step, at, &now);
    if (step.n_schedules == 0)
        c->lacks = "there is no commander rotation (watchfire schedule update NAME --commanders)";
    wf_choose_targets(db, a, c, now.user, now.n, WF_PAGE_REASON(a, COMMANDER_ON_CALL));
}

void wf_commanders_all(struct wf_op *op, struct wf_chosen *c)
{
    wf_unix_ms at = wf_has_schema(op, WF_SCHEMA_7) ? op->time : 0;
    struct wf_db *db = &op->s->db;
    struct wf_arena *a = op->arena;
    const char *all[WF_COMMANDER_SCHEDULES_MAX];

    for (size_t i = 0, n = wf_commander_schedules(db, a, all); i < n; i++) {
        const Wf__Schedule *s = (void *)wf_thing_find(db, a, &wf_kind_schedule, all[i]);
        if (!s)
            continue;
        const Wf__Schedule rules = wf_rules_of(s);
        for (size_t k = 0; k < rules.n_layers; k++)
            for (size_t u = 0; u < rules.layers[k]->n_users; u++)
                if (*rules.layers[k]->users[u] && !wf_layer_has_ended(rules.layers[k], at))
                    wf_choose(a, c, &rules.layers[k]->users[u], 1, NULL);
    }
}

// --- calling ------------------------------------------------------------------------------------

static const Wf__Incident *incident_of(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m)
{
    const Wf__Incident *inc =
        m->incident_id[0] != '\0'
            ? wf_incident_read(db, a, wf_incident_number(m->incident_id), false)
            : NULL;

    return inc && !inc->resolved_at ? inc : NULL;
}

// Returns the alert's call of the commander if somebody may still come for it, or NULL.
static Wf__Alert *standing_call(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m)
{
    Wf__Alert *call = wf_alert_read(db, a, wf_alert_number(m->commander_call_id));

    for (size_t i = 0; call && !call->resolved_at && i < call->n_people; i++)
        if (call->escalates_at || call->people[i]->answer == WF__ANSWER__ACKNOWLEDGE)
            return call;
    return NULL;
}

// A first responder who commands, and calls, wants a trained commander.
static void choose(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc,
                   const char *caller, wf_unix_ms at, struct wf_chosen *c)
{
    if (inc && strcmp(inc->commander, caller) != 0)
        wf_choose(a, c, &inc->commander, 1, WF_PAGE_REASON(a, COMMANDER));
    else
        wf_commanders_at(db, a, at, c);
}

bool wf_commander_callable(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m,
                           const char *caller, wf_unix_ms at)
{
    struct wf_chosen c = {0};

    if (m->state != WF__ALERT_STATE__ACKNOWLEDGED || m->service[0] == '\0' ||
        standing_call(db, a, m))
        return false;
    choose(db, a, incident_of(db, a, m), caller,
           at != 0 ? at : wf_db_int(db, 0, "SELECT time FROM meta", ""), &c);
    for (size_t i = 0; i < c.n; i++)
        if (strcmp(c.user[i], caller) != 0 &&
            wf_contacts_reach(db, a, c.user[i], WF__URGENCY__HIGH))
            return true;
    return false;
}

// Either finds the call that stands, or chooses whom a new call pages. It may refuse.
static Wf__Alert *plan_call(struct wf_op *op, const Wf__Alert *of, const Wf__Incident *inc,
                            const char *caller, struct wf_chosen *c)
{
    Wf__Alert *m = standing_call(&op->s->db, op->arena, of);

    if (!m && inc && wf_has_schema(op, WF_SCHEMA_9) && strcmp(inc->commander, caller) == 0)
        m = wf_incident_commander_pending(op, inc);
    if (m)
        return m;
    choose(&op->s->db, op->arena, inc, caller, op->time, c);
    if (wf_need_somebody(op, c, WF__URGENCY__HIGH))
        wf_need_alert_room(op, wf_arena_printf(op->arena, "@%s", caller), 1);
    return NULL;
}

bool wf_check_commander_call(struct wf_op *op, const Wf__Alert *m)
{
    plan_call(op, m, incident_of(&op->s->db, op->arena, m), op->actor->name,
              &(struct wf_chosen){0});
    return wf_fits(op);
}

Wf__Alert *wf_commander_call(struct wf_op *op, const char *alert, const Wf__Actor *by)
{
    struct wf_muster_call call = {
        .by = by, .whose = by->name, .escalates_at = op->time + WF_NEXT_COMMANDER_MS};
    const char *caller = wf_display_name(op, by->name);
    struct wf_db *db = &op->s->db;
    struct wf_chosen c = {0};
    struct wf_alert a;
    Wf__Alert *m = NULL;

    if (!wf_need_live_alert(op, alert, &a))
        return NULL;
    call.incident = incident_of(db, op->arena, a.m);
    uint64_t incident = call.incident ? wf_incident_number(call.incident->id) : 0;
    m = plan_call(op, a.m, call.incident, by->name, &c);
    if (m) {
        wf_commander_asked_by(op, m, incident, by->name);
        return m;
    }
    if (!wf_fits(op))
        return NULL;
    wf_muster_dismiss(op, wf_alert_number(a.m->commander_call_id), by, "a new call follows");
    call.summary = wf_arena_printf(op->arena, "%s needs a commander for %s of %s: %s", caller,
                                   a.m->id, a.m->service, a.m->signal->summary);
    call.kind = WF__ALERT_KIND__COMMANDER_REQUEST;
    call.facts = WF_FACTS(.user = by->name, .id = a.m->id, .other_id = a.m->service,
                          .text = a.m->signal->summary);
    m = wf_muster_call(op, &call, &c);
    wf_commander_asked_by(op, m, incident, by->name);
    a.m->commander_call_id = m->id;
    wf_alert_say(op, &a, by, WF__PAGER_ACTION__LINKED,
                 wf_arena_printf(op->arena, "%s called the incident commander for %s: see %s",
                                 caller, a.m->id, m->id));
    wf_alert_go_on(op, &a);
    return m;
}

void wf_commanders_call(struct wf_op *op, const Wf__CallCommanderRequest *r)
{
    Wf__Alert *m = wf_commander_call(op, r->alert_id, op->actor);

    if (m)
        WF_ANSWER(op, Wf__CallCommanderResponse, wf__call_commander_response__init)->alert = m;
}

// True if the commander has taken over since the call was made. Whoever declares an incident becomes its first
// commander, trained or not, so that counts only for somebody whom the call has paged.
static bool answers_call(struct wf_op *op, const Wf__Incident *inc, const Wf__Alert *call)
{
    return wf_timestamp_ms(inc->roles[0]->taken_at) > wf_timestamp_ms(call->triggered_at) &&
           (inc->command_epoch > 1 || wf_alert_person(call, inc->commander)) &&
           wf_incident_is_commanded(op, inc);
}

void wf_commander_call_settle(struct wf_op *op, struct wf_alert *call, const Wf__Incident *inc)
{
    Wf__Actor by = WF__ACTOR__INIT;

    if (!answers_call(op, inc, call->m)) {
        if (wf_commander_offer_ended(op, call->m, inc))
            wf_alert_end(op, call, &wf_the_pager, "the offer of command has ended");
        return;
    }
    Wf__PagedPerson *p = wf_alert_person(call->m, inc->commander);
    if (p && p->answer != WF__ANSWER__ACKNOWLEDGE)
        wf_person_respond(p, WF__ANSWER__ACKNOWLEDGE, inc->roles[0]->taken_at);
    by.name = inc->commander;
    by.kind = WF__ACTOR_KIND__USER;
    wf_alert_end(op, call, &by,
                 wf_arena_printf(op->arena, "%s has taken command of %s", inc->commander, inc->id));
}

void wf_commander_call_follow(struct wf_op *op, const struct wf_alert *a)
{
    const Wf__Incident *inc;
    struct wf_alert call;

    if (!*a->m->incident_id || !wf_has_schema(op, WF_SCHEMA_4) ||
        !wf_alert_load(op, wf_alert_number(a->m->commander_call_id), &call) ||
        call.m->resolved_at || !(inc = wf_muster_incident(op, a)))
        return;
    if (*call.m->requested_by && strcmp(call.m->incident_id, inc->id) != 0)
        wf_muster_move_call(op, &call, inc);
    wf_commander_call_settle(op, &call, inc);
}

void wf_commander_call_resume(struct wf_op *op, Wf__Alert *call)
{
    if (!call->escalates_at && !*call->commander_call_id)
        call->escalates_at = wf_arena_time(op->arena, op->time + WF_NEXT_COMMANDER_MS);
}

bool wf_commander_next(struct wf_op *op, struct wf_alert *call, struct wf_chosen *next)
{
    const char *caller = call->owner + 1;
    struct wf_db *db = &op->s->db;
    struct wf_chosen all = {0};
    Wf__Alert *m = call->m;
    const Wf__Incident *inc =
        wf_is_for_incident_commander(m) ? incident_of(db, op->arena, m) : NULL;

    wf_commanders_at(db, op->arena, op->time, &all);
    wf_commanders_all(op, &all);
    for (size_t i = 0; i < all.n && m->n_people < WF_PAGED_MAX; i++, op->work++) {
        const Wf__PagedPerson *p = wf_alert_person(m, all.user[i]);
        if (strcmp(all.user[i], caller) == 0 || (p && (p->paged_at || p->answer)) ||
            !wf_contacts_reach(db, op->arena, all.user[i], WF__URGENCY__HIGH) ||
            (inc && !op->s->hooks->drill_may_call(op, inc, all.user[i])))
            continue;
        wf_choose(op->arena, next, &all.user[i], 1, WF_PAGE_REASON(op->arena, NEXT_COMMANDER));
        m->escalates_at = wf_arena_time(op->arena, op->time + WF_NEXT_COMMANDER_MS);
        return true;
    }
    const struct wf_muster_call back = {
        .by = &wf_the_pager,
        .whose = caller,
        .kind = WF__ALERT_KIND__COMMANDER_REQUEST,
        .facts = WF_FACTS(.id = m->id),
        .incident = inc,
        .summary = wf_arena_printf(op->arena,
                                   "No incident commander comes for %s: find one yourself", m->id)};
    wf_choose(op->arena, next, &caller, 1, WF_PAGE_REASON(op->arena, REQUESTED_COMMANDER));
    m->commander_call_id = wf_muster_call(op, &back, next)->id; // so they end together
    m->escalates_at = NULL;
    return false;
}

// --- five minutes -------------------------------------------------------------------------------

void wf_five_minutes_begin(struct wf_op *op, const struct wf_alert *a)
{
    const char *all[WF_COMMANDER_SCHEDULES_MAX];

    if (a->m->urgency == WF__URGENCY__HIGH &&
        wf_commander_schedules(&op->s->db, op->arena, all) > 0)
        wf_due_set(op, WF_DUE_REMINDER, a->m->id, op->time + FIVE_MINUTES_MS);
}

// Returns the user's first contact that takes updates, a mail address last; or NULL.
static const Wf__Contact *contact_for(struct wf_op *op, const char *user)
{
    Wf__Contact *all[WF_CONTACTS_MAX], *best = NULL;

    for (size_t i = 0, n = wf_contacts_of(&op->s->db, op->arena, user, all); i < n; i++)
        if (!all[i]->no_updates && !wf_channel_of(all[i]->channel)->spoken &&
            (!best || wf_channel_of(best->channel)->quiet))
            best = all[i];
    return best;
}

void wf_five_minutes_fall_due(struct wf_op *op, const char *alert)
{
    struct wf_db *db = &op->s->db;
    const Wf__Alert *m = wf_alert_read(db, op->arena, wf_alert_number(alert));
    const Wf__PagedPerson *who = m ? wf_alert_person(m, m->acknowledged_by) : NULL;

    if (!who || who->answer != WF__ANSWER__ACKNOWLEDGE || m->merged_into[0] != '\0' ||
        incident_of(db, op->arena, m) ||
        (wf_causes_exist(op) && wf_symptom_cause(db, wf_alert_number(alert)) != 0) ||
        !wf_commander_callable(db, op->arena, m, who->user, op->time))
        return;
    int64_t ago = op->time - wf_mark(db, WF_MARK_REMINDED, who->user, "");
    const Wf__Contact *c = ago >= 0 && ago < FIVE_MINUTES_MS ? NULL : contact_for(op, who->user);
    if (!c)
        return;
    wf_mark_set(db, WF_MARK_REMINDED, who->user, "", op->time);
    Wf__Page *p = wf_outbox_new(op, c, WF__PAGE_KIND__UPDATE);
    p->reminder = true;
    p->alert = (uint64_t)wf_alert_number(alert);
    p->alerts = 1;
    p->text = wf_arena_printf(
        op->arena, "%s is still open after five minutes. Call the incident commander?", alert);
    wf_outbox_send(op, p, "", op->due_at);
}
