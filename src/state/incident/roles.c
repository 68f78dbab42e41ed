// SPDX-License-Identifier: Apache-2.0
#include "state/incident/roles.h"

#include <inttypes.h>
#include <string.h>

#include "base/assert.h"
#include "proto/post_label.h"
#include "proto/time.h"
#include "state/auth/access.h"
#include "state/core/db/marks.h"
#include "state/core/due.h"
#include "state/core/events/events.h"
#include "state/core/hooks.h"
#include "state/core/incident_ids.h"
#include "state/core/methods.h"
#include "state/core/db/rows.h"
#include "state/incident/incident.h"
#include "state/incident/membership.h"

const char *wf_role_label(struct wf_arena *a, int role, const char *group)
{
    switch (role) {
    case WF__INCIDENT_ROLE__COMMANDER:
        return "IC";
    case WF__INCIDENT_ROLE__COMMUNICATIONS:
        return "Comms";
    case WF__INCIDENT_ROLE__SCRIBE:
        return "Scribe";
    case WF__INCIDENT_ROLE__LIAISON:
        return "Liaison";
    default:
        WF_ASSERT(role == WF__INCIDENT_ROLE__OPS_LEAD);
        return group[0] == '\0' ? "Ops" : wf_arena_printf(a, "Ops (%s)", group);
    }
}

Wf__RoleAssignment *wf_role_find(const Wf__Incident *inc, int role, const char *group)
{
    for (size_t i = 0; i < inc->n_roles; i++)
        if ((int)inc->roles[i]->role == role && strcmp(inc->roles[i]->group, group) == 0)
            return inc->roles[i];
    return NULL;
}

Wf__RoleAssignment *wf_role_add(struct wf_op *op, Wf__Incident *inc, int role, const char *group)
{
    Wf__RoleAssignment *r = WF_NEW(op->arena, Wf__RoleAssignment, wf__role_assignment__init);

    WF_ASSERT(!wf_role_find(inc, role, group));
    r->role = (Wf__IncidentRole)role;
    r->group = wf_arena_text(op->arena, group);
    inc->roles = wf_arena_grow(op->arena, inc->roles, inc->n_roles, r);
    inc->n_roles++;
    return r;
}

void wf_role_tidy(Wf__Incident *inc)
{
    size_t kept = 0;

    for (size_t i = 0; i < inc->n_roles; i++) {
        const Wf__RoleAssignment *r = inc->roles[i];
        if (r->epoch != 0 || r->offer || r->claim)
            inc->roles[kept++] = inc->roles[i];
    }
    WF_ASSERT(kept > 0);
    inc->n_roles = kept;
}

void wf_role_give(struct wf_op *op, Wf__Incident *inc, Wf__RoleAssignment *role, const char *holder)
{
    WF_ASSERT(holder[0] != '\0' || role->role != WF__INCIDENT_ROLE__COMMANDER);
    role->holder = wf_arena_text(op->arena, holder);
    role->epoch++;
    role->taken_at = wf_arena_time(op->arena, op->time);
    role->offer = NULL;
    role->claim = NULL;
    role->awaited = false;
    if (role->role == WF__INCIDENT_ROLE__COMMANDER) {
        inc->commander = role->holder;
        inc->command_epoch = role->epoch;
        wf_incident_command_changed(op, inc->id);
        if (inc->rotation)
            op->s->hooks->rotation_turned(op, inc);
    }
    wf_db_run(&op->s->db, "DELETE FROM lapsed WHERE incident = ? AND role = ? AND ops_group = ?",
              "iis", (int64_t)wf_incident_number(inc->id), (int64_t)role->role, role->group);
}

// Creates the event of a claim that ended without success.
static Wf__Event *claim_sentence(struct wf_op *op, const char *label, const char *by,
                                 const char *why)
{
    const char *who = wf_display_name(op, by);

    if (why[0] != '\0')
        return wf_event_new(op, WF__EVENT__WHAT_ROLE, "The claim of %s on %s ended: %s", who, label,
                            why);
    if (wf_is(op, by))
        return wf_event_new(op, WF__EVENT__WHAT_ROLE, "%s withdrew the claim on %s", who, label);
    return wf_event_new(op, WF__EVENT__WHAT_ROLE, "The claim of %s on %s was refused by %s", who,
                        label, op->display);
}

// Creates the event with its sentence for a timeline. who is the display name of the person
// concerned.
static Wf__Event *role_sentence(struct wf_op *op, const char *label, int action, const char *who,
                                const char *from)
{
    switch (action) {
    case WF__ROLE_ACTION__OFFERED:
        return wf_event_new(op, WF__EVENT__WHAT_ROLE, "%s offered %s to %s", op->display, label,
                            who);
    case WF__ROLE_ACTION__ACCEPTED:
        return wf_event_new(op, WF__EVENT__WHAT_ROLE, "%s accepted %s%s%s", who, label,
                            from[0] != '\0' ? " from " : "", from);
    case WF__ROLE_ACTION__DECLINED:
        return wf_event_new(op, WF__EVENT__WHAT_ROLE, "%s declined %s", who, label);
    case WF__ROLE_ACTION__WITHDRAWN:
        return wf_event_new(op, WF__EVENT__WHAT_ROLE, "The offer of %s to %s was withdrawn by %s",
                            label, who, op->display);
    case WF__ROLE_ACTION__EXPIRED:
        return wf_event_new(op, WF__EVENT__WHAT_ROLE, "The offer of %s to %s lapsed", label, who);
    case WF__ROLE_ACTION__CLAIMED:
        return wf_event_new(op, WF__EVENT__WHAT_ROLE, "%s claims %s", who, label);
    case WF__ROLE_ACTION__TAKEN:
        return wf_event_new(op, WF__EVENT__WHAT_ROLE, "%s took %s", who, label);
    default:
        WF_ASSERT(action == WF__ROLE_ACTION__RELEASED);
        if (strcmp(from, op->display) != 0)
            return wf_event_new(op, WF__EVENT__WHAT_ROLE, "%s took %s from %s", op->display, label,
                                from);
        return wf_event_new(op, WF__EVENT__WHAT_ROLE, "%s gave up %s", from, label);
    }
}

void wf_role_event(struct wf_op *op, const Wf__Incident *inc, Wf__RoleAssignment *role, int action,
                   const char *from, const char *to, const char *reason)
{
    const char *label = wf_role_label(op->arena, (int)role->role, role->group);
    const char *who = wf_display_name(op, to);
    Wf__RoleChanged *c = WF_NEW(op->arena, Wf__RoleChanged, wf__role_changed__init);
    Wf__Event *e = action == WF__ROLE_ACTION__REFUSED
                       ? claim_sentence(op, label, to, reason)
                       : role_sentence(op, label, action, who, wf_display_name(op, from));

    if (action == WF__ROLE_ACTION__OFFERED || action == WF__ROLE_ACTION__TAKEN)
        wf_incident_admit(op, inc, &to, 1);
    c->action = (Wf__RoleAction)action;
    c->role = role;
    c->from = from;
    c->to = to;
    c->reason = reason;
    e->role = c;
    if (action == WF__ROLE_ACTION__ACCEPTED || action == WF__ROLE_ACTION__TAKEN)
        e->announcement =
            wf_arena_printf(op->arena, "@all: %s -> %s%s", label, who, wf_acting_label(role));
    if (action == WF__ROLE_ACTION__RELEASED)
        e->announcement = wf_arena_printf(op->arena, "@all: %s -> nobody", label);
    wf_event_append(op, wf_incident_number(inc->id), e);
}

void wf_roles_settle(struct wf_op *op, Wf__Incident *inc, const char *why)
{
    for (size_t i = 0; i < inc->n_roles; i++) {
        Wf__RoleAssignment *r = inc->roles[i];
        const Wf__RoleOffer *offer = r->offer;
        const Wf__RoleClaim *claim = r->claim;
        r->offer = NULL;
        if (offer)
            wf_role_event(op, inc, r, WF__ROLE_ACTION__WITHDRAWN, "", offer->to, why);
        r->claim = NULL;
        if (claim)
            wf_role_event(op, inc, r, WF__ROLE_ACTION__REFUSED, "", claim->by, why);
        r->awaited = false;
    }
    wf_role_tidy(inc);
}

bool wf_holds(const struct wf_op *op, const Wf__RoleAssignment *role)
{
    return role && wf_is(op, role->holder) &&
           wf_role_suffices((int)op->actor->role, wf_role_to_hold(op, (int)role->role));
}

void wf_roles_heard(struct wf_op *op, uint64_t incident)
{
    struct wf_db *db = &op->s->db;
    bool any = false;

    if (op->no_quorum) // a post from before a claim does not show that its author is there now
        return;
    incident = wf_incident_resolve(db, incident);
    if (incident == 0 || wf_db_int(db, 0, "SELECT contested FROM incidents WHERE id = ?", "i",
                                   (int64_t)incident) == 0)
        return;
    Wf__Incident *inc =
        op->incident ? op->incident : wf_incident_read(db, op->arena, incident, false);
    for (size_t i = 0; inc && i < inc->n_roles; i++) {
        Wf__RoleAssignment *r = inc->roles[i];
        const Wf__RoleClaim *claim = r->claim;
        if ((!claim && !r->awaited) || !wf_holds(op, r))
            continue;
        any = true;
        r->awaited = false;
        r->claim = NULL;
        if (claim)
            wf_role_event(op, inc, r, WF__ROLE_ACTION__REFUSED, r->holder, claim->by,
                          wf_arena_printf(op->arena, "%s is there", op->display));
    }
    if (!any)
        return;
    wf_incident_command_changed(op, inc->id);
    wf_incident_store(op, inc);
    wf_incident_derive(db, op->arena, inc); // the answer may show the incident
}

wf_unix_ms wf_roles_due(const Wf__Incident *inc)
{
    wf_unix_ms due = 0;

    for (size_t i = 0; i < inc->n_roles; i++) {
        const Wf__RoleAssignment *r = inc->roles[i];
        wf_unix_ms at = r->offer ? wf_timestamp_ms(r->offer->expires_at) : 0;
        if (at != 0 && (due == 0 || at < due))
            due = at;
        at = r->claim ? wf_timestamp_ms(r->claim->valid_at) : 0;
        if (at != 0 && (due == 0 || at < due))
            due = at;
    }
    return due;
}

void wf_role_lapse(struct wf_op *op, const Wf__Incident *inc, Wf__RoleAssignment *role)
{
    const Wf__RoleOffer *offer = role->offer;

    WF_ASSERT(offer);
    wf_db_run(&op->s->db, "INSERT OR REPLACE INTO lapsed VALUES(?, ?, ?, ?, ?)", "iissi",
              (int64_t)wf_incident_number(inc->id), (int64_t)role->role, role->group, offer->to,
              (int64_t)wf_timestamp_ms(offer->expires_at));
    role->offer = NULL;
    wf_role_event(op, inc, role, WF__ROLE_ACTION__EXPIRED, "", offer->to, "");
}

// The waiting time has ended. The claimant gets the role if they still may hold it.
static void claim_holds(struct wf_op *op, Wf__Incident *inc, Wf__RoleAssignment *role)
{
    const Wf__RoleClaim *claim = role->claim;
    const char *from = role->holder;

    if (wf_may_hold(op, claim->by, (int)role->role)) {
        wf_role_give(op, inc, role, claim->by);
        wf_role_event(op, inc, role, WF__ROLE_ACTION__TAKEN, from, claim->by, claim->reason);
        return;
    }
    role->claim = NULL;
    wf_role_event(op, inc, role, WF__ROLE_ACTION__REFUSED, "", claim->by,
                  "may not hold this role any more");
}

// Go on with the first incident after that one that has a claim.
static void look_after(struct wf_op *op, uint64_t number)
{
    int64_t next =
        wf_db_int(&op->s->db, 0,
                  "SELECT id FROM incidents WHERE contested <> 0 AND id > ? ORDER BY id LIMIT 1",
                  "i", (int64_t)number);

    if (next != 0)
        wf_due_set(op, WF_DUE_ACCESS, wf_arena_printf(op->arena, "INC-%" PRId64, next), op->time);
}

#define ALL_COMMANDERS "commanders" // the ID of a WF_DUE_ACCESS that is for no single incident

void wf_roles_access_changed(struct wf_op *op)
{
    look_after(op, 0);
    wf_incident_command_changed(op, "");
    if (wf_has_schema(op, WF_SCHEMA_10))
        wf_due_set(op, WF_DUE_ACCESS, ALL_COMMANDERS, op->time);
}

// The next tick replaces a commander who can no longer act (state/responders/lost_commander.h).
static void find_lost_commanders(struct wf_op *op)
{
    wf_db_run(&op->s->db,
              WF_DUE_INSERT
              "SELECT ?, 'INC-' || id, ? FROM incidents WHERE state <> 4 AND NOT EXISTS"
              " (SELECT 1 FROM users WHERE name = commander AND role BETWEEN ? AND ? AND NOT"
              " EXISTS (SELECT 1 FROM marks WHERE kind = ? AND name = commander))" WF_DUE_SOONER,
              "iiiii", (int64_t)WF_DUE_SUMMONS, op->time, (int64_t)op->s->meta.command_role,
              (int64_t)WF__ROLE__ADMIN, (int64_t)WF_MARK_DEACTIVATED);
    if (sqlite3_changes(op->s->db.conn) > 0)
        wf_due_count_rows(op);
}

void wf_roles_without_access(struct wf_op *op, const char *id)
{
    if (strcmp(id, ALL_COMMANDERS) == 0) {
        find_lost_commanders(op);
        return;
    }
    uint64_t number = wf_incident_number(id);
    Wf__Incident *inc = wf_incident_read(&op->s->db, op->arena, number, false);
    bool any = false;

    for (size_t i = 0; inc && i < inc->n_roles; i++) {
        Wf__RoleAssignment *r = inc->roles[i];
        if (!r->claim || wf_may_hold(op, r->holder, (int)r->role))
            continue;
        claim_holds(op, inc, r);
        any = true;
    }
    if (any)
        wf_incident_store(op, inc);
    look_after(op, number);
}

void wf_roles_fall_due(struct wf_op *op, const char *id)
{
    Wf__Incident *inc = wf_incident_read(&op->s->db, op->arena, wf_incident_number(id), false);

    for (size_t i = 0; inc && i < inc->n_roles; i++) {
        Wf__RoleAssignment *r = inc->roles[i];
        if (r->offer && wf_timestamp_ms(r->offer->expires_at) <= op->time)
            wf_role_lapse(op, inc, r);
        if (r->claim && wf_timestamp_ms(r->claim->valid_at) <= op->time)
            claim_holds(op, inc, r);
    }
    if (!inc)
        return;
    wf_role_tidy(inc);
    wf_incident_store(op, inc);
}
