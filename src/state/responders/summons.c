// SPDX-License-Identifier: Apache-2.0
#include "state/responders/summons.h"

#include <string.h>
#include <sys/param.h>

#include "base/limits/state.h"
#include "domain/pager/alert_kind.h"
#include "proto/time.h"
#include "state/auth/access.h"
#include "state/core/due.h"
#include "state/core/hooks.h"
#include "state/core/db/rows.h"
#include "state/core/private_texts.h"
#include "state/incident/activity.h"
#include "state/incident/handoff.h"
#include "state/incident/incident.h"
#include "state/incident/roles.h"
#include "state/responders/incident_commander.h"
#include "state/alerts/ledger.h"
#include "state/responders/lost_commander.h"
#include "state/responders/muster.h"
#include "state/contact_methods/contacts.h"

enum { QUIET_OFFER_MS = 2 * 60 * 1000 };

// The causes that an incident has now, each by a key that no other cause has had.
struct causes {
    struct wf_op *op;
    const Wf__Incident *inc;
    const char **keys;
    size_t n;
    wf_unix_ms due; // when a quiet call may have to become urgent; 0: never
};

// One cause, and the message about it.
struct cause {
    const char *user;
    const Wf__PageReason *why;
    int64_t which; // tells it from others with the same why
    Wf__AlertKind kind;
    Wf__MessageFacts facts;
    const char *summary;
};

void wf_summons_look(struct wf_op *op, const Wf__Incident *inc)
{
    // A cluster that pages nobody is spared the tick.
    if (inc->rotation || wf_db_int(&op->s->db, 0, "SELECT 1 FROM providers", ""))
        wf_due_set(op, WF_DUE_SUMMONS, inc->id, op->time);
}

static char *key_of(const struct causes *c, const struct cause *cause, Wf__Urgency urgency)
{
    struct wf_arena *a = c->op->arena;

    return wf_arena_printf(a, "%s %lld %s%s", cause->user, (long long)cause->which,
                           wf_page_reason_sentence(a, cause->why),
                           urgency == WF__URGENCY__LOW ? ", quietly" : "");
}

// Notes that the cause still stands. Returns the number of its call of that urgency, or 0.
static int64_t keep(struct causes *c, const struct cause *cause, Wf__Urgency urgency)
{
    char *key = key_of(c, cause, urgency);

    c->keys = wf_arena_grow(c->op->arena, c->keys, c->n++, key);
    return wf_mark(&c->op->s->db, WF_MARK_SUMMONS, c->inc->id, key);
}

// Calls the user, unless that was done for this cause and urgency. Returns the call's number, or 0 if there is none.
static int64_t summon(struct causes *c, const struct cause *cause, Wf__Urgency urgency)
{
    struct wf_op *op = c->op;
    struct wf_db *db = &op->s->db;
    int64_t number = keep(c, cause, urgency);
    Wf__MessageFacts facts = cause->facts;

    if (number != 0 || !op->s->hooks->drill_may_call(op, c->inc, cause->user) ||
        !wf_contacts_reach(db, op->arena, cause->user, urgency))
        return number;
    facts.id = c->inc->id;
    facts.to_users = wf_arena_grow(op->arena, NULL, 0, wf_arena_text(op->arena, cause->user));
    facts.n_to_users = 1;
    const struct wf_muster_call call = {.by = &wf_the_pager,
                                        .whose = c->inc->id,
                                        .summary = cause->summary,
                                        .kind = cause->kind,
                                        .facts = &facts,
                                        .incident = c->inc,
                                        .low = urgency == WF__URGENCY__LOW};
    number =
        wf_alert_number(wf_muster_call(op, &call, &WF_ONE_CHOSEN(cause->user, cause->why))->id);
    wf_mark_set(db, WF_MARK_SUMMONS, c->inc->id, key_of(c, cause, urgency), number);
    return number;
}

static void look_again_at(struct causes *c, wf_unix_ms at)
{
    if (at != 0 && (c->due == 0 || at < c->due))
        c->due = at;
}

// Pages the user, in place of the quiet call if there is one.
static void ring(struct causes *c, const struct cause *cause)
{
    int64_t quiet = keep(c, cause, WF__URGENCY__LOW);

    if (summon(c, cause, WF__URGENCY__HIGH) != 0 && quiet != 0)
        wf_muster_dismiss(c->op, quiet, &wf_the_pager, "an urgent page follows");
}

// Before schema 9, nobody is known to be active.
static wf_unix_ms active_until(const struct causes *c, const char *user)
{
    return wf_active_until(&c->op->s->db, c->inc, user);
}

static void summon_for_offer(struct causes *c, const struct cause *cause, wf_unix_ms expires)
{
    struct wf_op *op = c->op;

    if (keep(c, cause, WF__URGENCY__HIGH) != 0) {
        keep(c, cause, WF__URGENCY__LOW);
        return;
    }
    int64_t number = active_until(c, cause->user) > op->time ? summon(c, cause, WF__URGENCY__LOW)
                                                             : keep(c, cause, WF__URGENCY__LOW);
    const Wf__Alert *quiet = number != 0 ? wf_alert_read(&op->s->db, op->arena, number) : NULL;
    const Wf__PagedPerson *p = quiet ? wf_alert_person(quiet, cause->user) : NULL;
    if (p && p->answer) // they know of the offer
        return;
    wf_unix_ms sent = p ? wf_timestamp_ms(p->paged_at) : 0;
    wf_unix_ms rings = sent + MIN(QUIET_OFFER_MS, (expires - sent) / 2);
    if (p && rings > op->time)
        look_again_at(c, rings);
    else
        ring(c, cause);
}

// Returns when the recipient of Watchfire's own offer of command has accepted the request for a commander, or 0.
static wf_unix_ms request_accepted_at(const struct causes *c, const Wf__RoleAssignment *r)
{
    struct wf_op *op = c->op;
    const Wf__Alert *request =
        wf_has_schema(op, WF_SCHEMA_9) && r->role == WF__INCIDENT_ROLE__COMMANDER
            ? wf_alert_read(&op->s->db, op->arena, wf_offer_request(&op->s->db, c->inc, r->offer))
            : NULL;
    const Wf__PagedPerson *p = request ? wf_alert_person(request, r->offer->to) : NULL;

    return p ? wf_timestamp_ms(p->answered_at) : 0;
}

// The response to their acceptance has led them to the offer, unless there was no incident yet.
static void remind_of_offer(struct causes *c, const struct cause *cause, wf_unix_ms accepted)
{
    bool knows = wf_timestamp_ms(c->inc->declared_at) <= accepted;

    if (keep(c, cause, WF__URGENCY__HIGH) != 0)
        return;
    if (knows && accepted + QUIET_OFFER_MS > c->op->time)
        look_again_at(c, accepted + QUIET_OFFER_MS);
    else if (summon(c, cause, WF__URGENCY__LOW) == 0 && !knows)
        ring(c, cause);
}

static void summon_for_sitrep(struct causes *c, wf_unix_ms due)
{
    struct wf_op *op = c->op;
    const char *id = c->inc->id;
    const struct cause cause = {
        c->inc->commander,
        WF_PAGE_REASON(op->arena, COMMANDER),
        due,
        WF__ALERT_KIND__SITREP_DUE,
        *WF_FACTS(.id = id),
        wf_arena_printf(op->arena, "A sitrep is due: watchfire sitrep post %s", id)};
    wf_unix_ms silent_from = active_until(c, cause.user);

    if (silent_from <= op->time) {
        ring(c, &cause);
        return;
    }
    int64_t urgent = keep(c, &cause, WF__URGENCY__HIGH);
    if (urgent != 0) {
        wf_muster_dismiss(op, urgent, &wf_the_pager, "the commander is active again");
        return;
    }
    summon(c, &cause, WF__URGENCY__LOW);
    look_again_at(c, silent_from);
}

// Returns the command line that does something with a role.
static const char *line_for(const struct causes *c, const Wf__RoleAssignment *r, const char *verb)
{
    struct wf_arena *a = c->op->arena;
    const char *role = r->group[0] != '\0'                      ? "ops/GROUP"
                       : r->role == WF__INCIDENT_ROLE__OPS_LEAD ? "ops"
                       : r->role == WF__INCIDENT_ROLE__SCRIBE   ? "scribe"
                       : r->role == WF__INCIDENT_ROLE__LIAISON  ? "liaison"
                                                                : "comms";

    if (r->role == WF__INCIDENT_ROLE__COMMANDER)
        return wf_arena_printf(a, "watchfire ic %s %s", verb, c->inc->id);
    if (r->group[0] != '\0' && !wf_is_private(c->inc) &&
        !strchr(r->group, '\'')) // people paste it into a shell
        role = wf_arena_printf(a, "'ops/%s'", r->group);
    return wf_arena_printf(a, "watchfire role %s %s %s", verb, c->inc->id, role);
}

// at_once: the role's offer pages even somebody who is active.
static void for_role(struct causes *c, const Wf__RoleAssignment *r, bool at_once)
{
    struct wf_arena *a = c->op->arena;
    const char *label = wf_role_label(a, (int)r->role, wf_is_private(c->inc) ? "" : r->group);
    const char *role = r->role == WF__INCIDENT_ROLE__COMMANDER ? "" : label;

    if (r->offer) {
        wf_unix_ms expires = wf_timestamp_ms(r->offer->expires_at);
        bool lost = r->role == WF__INCIDENT_ROLE__COMMANDER && wf_commander_is_lost(c->op, c->inc);
        const char *what =
            wf_arena_printf(a, lost ? "%s can no longer hold %s" : "%s offers you %s",
                            wf_display_name(c->op, lost ? r->holder : r->offer->by), label);
        const struct cause offer = {
            r->offer->to,
            WF_PAGE_REASON(a, ROLE_OFFERED, .role = label),
            expires,
            WF__ALERT_KIND__HANDOFF,
            *WF_FACTS(.user = lost ? r->holder : r->offer->by, .detail = role, .number = lost),
            wf_arena_printf(a, "%s. To take it: %s", what, line_for(c, r, "accept"))};
        wf_unix_ms accepted = request_accepted_at(c, r);
        if (at_once)
            ring(c, &offer);
        else if (accepted != 0)
            remind_of_offer(c, &offer, accepted);
        else
            summon_for_offer(c, &offer, expires);
    }
    if (r->claim)
        ring(c, &(struct cause){r->holder, WF_PAGE_REASON(a, ROLE_HOLDER, .role = label),
                                wf_timestamp_ms(r->claim->valid_at), WF__ALERT_KIND__TAKEOVER,
                                *WF_FACTS(.user = r->claim->by, .detail = role),
                                wf_arena_printf(a, "%s claims %s. To keep it: %s",
                                                wf_display_name(c->op, r->claim->by), label,
                                                line_for(c, r, "refuse"))});
    if (r->awaited && !c->inc->drill)
        ring(c,
             &(struct cause){r->holder, WF_PAGE_REASON(a, FIRST_RESPONDER), 0,
                             WF__ALERT_KIND__COMMANDER_ASSIGNED, *WF_FACTS(.text = c->inc->title),
                             wf_arena_printf(a, "You are its commander. %s", c->inc->title)});
}

void wf_summons_offer(struct wf_op *op, const Wf__Incident *inc, const Wf__RoleAssignment *role)
{
    for_role(&(struct causes){.op = op, .inc = inc}, role, true);
    wf_summons_look(op, inc);
}

// Ends the calls whose causes are gone.
static void dismiss_others(const struct causes *c)
{
    struct wf_db *db = &c->op->s->db;
    const char *key = "";

    while ((key = wf_rows_text(db, c->op->arena,
                               wf_db_query(db,
                                           "SELECT part FROM marks WHERE kind = ? AND name = ?"
                                           " AND part > ? ORDER BY part",
                                           "iss", (int64_t)WF_MARK_SUMMONS, c->inc->id, key)))) {
        size_t i = 0;
        while (i < c->n && strcmp(c->keys[i], key) != 0)
            i++;
        if (i < c->n)
            continue;
        int64_t call = wf_mark(db, WF_MARK_SUMMONS, c->inc->id, key);
        wf_muster_dismiss(c->op, call, &wf_the_pager, "its cause is settled");
        wf_mark_set(db, WF_MARK_SUMMONS, c->inc->id, key, 0);
        wf_mark_set(db, WF_MARK_CALLS, c->inc->id, wf_alert_id(c->op->arena, call), 0);
    }
}

void wf_summons_fall_due(struct wf_op *op, const char *id)
{
    Wf__Incident *inc = wf_incident_read(&op->s->db, op->arena, wf_incident_number(id), false);
    struct causes c = {.op = op, .inc = inc};

    if (!inc)
        return;
    wf_lost_commander_replace(op, inc);
    c.due = op->s->hooks->rotation_go_on(op, inc);
    wf_unix_ms sitrep = wf_timestamp_ms(inc->next_sitrep_due_at);
    for (size_t i = 0; i < inc->n_roles; i++)
        for_role(&c, inc->roles[i], false);
    if (inc->rotation && inc->rotation->missed > 0)
        ring(&c, &(struct cause){
                     inc->commander, WF_PAGE_REASON(op->arena, STILL_COMMANDER),
                     inc->rotation->missed, WF__ALERT_KIND__HANDOFF, *WF_FACTS(.id = id),
                     wf_arena_printf(op->arena,
                                     "Nobody of the rotation takes over. Find somebody: %s NAME",
                                     line_for(&c, inc->roles[0], "offer"))});
    if (sitrep > op->time)
        look_again_at(&c, sitrep);
    else if (sitrep != 0)
        summon_for_sitrep(&c, sitrep);
    dismiss_others(&c);
    wf_incident_commander_follow(op, inc);
    // Who is called to a duplicate is still needed, unless it was merged into a resolved incident.
    bool needed =
        *inc->duplicate_of && !(wf_has_schema(op, WF_SCHEMA_7) &&
                                wf_incident_survivor(&op->s->db, op->arena, inc)->resolved_at);
    if (inc->resolved_at && !needed && !wf_muster_dismiss_all(op, inc)) {
        op->work = WF_DUE_STEP;
        c.due = op->time;
    }
    wf_due_set(op, WF_DUE_SUMMONS, id, c.due);
}

const Wf__RoleAssignment *wf_offered_role(struct wf_arena *a, const Wf__Alert *call,
                                          const Wf__Incident *inc, const char *user)
{
    if (!call || !inc || !wf_alert_is_offer(call) || call->resolved_at)
        return NULL;
    for (size_t i = 0; i < inc->n_roles; i++) {
        const Wf__RoleAssignment *r = inc->roles[i];
        const char *label =
            r->role == WF__INCIDENT_ROLE__COMMANDER ? "" : wf_role_label(a, (int)r->role, r->group);
        if (r->offer && strcmp(r->offer->to, user) == 0 &&
            strcmp(label, call->worded_from->detail) == 0)
            return r;
    }
    return NULL;
}
