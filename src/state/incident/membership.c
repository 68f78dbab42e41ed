// SPDX-License-Identifier: Apache-2.0
#include "state/incident/membership.h"

#include "proto/time.h"
#include "state/core/db/rows.h"
#include "state/core/events/audit.h"
#include "state/core/events/events.h"
#include "state/core/hooks.h"
#include "state/core/private_texts.h"
#include "state/core/refuse.h"
#include "state/core/resources/ownership.h"
#include "state/core/resources/things.h"
#include "state/incident/incident.h"
#include "state/incident/private_writes.h"
#include "state/incident/roles.h"
#include "state/incident/tasks.h"

size_t wf_incident_members(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc,
                           const char ***out)
{
    int64_t incident = (int64_t)wf_incident_number(inc->id);
    size_t n = 0;

    if (!wf_is_private(inc))
        return 0;
    size_t count = (size_t)wf_db_int(
        db, 0, "SELECT count(*) FROM incident_members WHERE incident = ?", "i", incident);
    sqlite3_stmt *q = wf_db_query(
        db, "SELECT user FROM incident_members WHERE incident = ? ORDER BY user", "i", incident);
    *out = (const char **)wf_arena_calloc(a, count + 1, sizeof **out);
    while (n < count && wf_db_next(db, q))
        (*out)[n++] = wf_arena_text(a, wf_db_text(q, 0));
    wf_db_done(q);
    return n;
}

Wf__Event *wf_privacy_event(struct wf_op *op, Wf__PrivacyAction action, const char *sentence)
{
    Wf__Event *e = wf_event_new(op, WF__EVENT__WHAT_PRIVACY, "%s", sentence);

    e->privacy = WF_NEW(op->arena, Wf__PrivacyChanged, wf__privacy_changed__init);
    e->privacy->action = action;
    return e;
}

bool wf_need_private(struct wf_op *op, const Wf__Incident *inc)
{
    return wf_is_private(inc) || wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_NOT_PRIVATE,
                                           "%s is not private: every user can read it", inc->id);
}

// --- adding -------------------------------------------------------------------------------------

static void warn_members(struct wf_op *op, const Wf__Incident *inc, const Wf__Event *e)
{
    const char **members = NULL;
    size_t n = wf_incident_members(&op->s->db, op->arena, inc, &members);
    bool joined = e->privacy->action == WF__PRIVACY_ACTION__ADMIN_JOINED;

    for (size_t i = 0; i < n; i++)
        if (!wf_is(op, members[i]))
            op->s->hooks->notices_warn(op, members[i],
                                       WF_NOTICE(ADMIN_ADDED_MEMBER, e->text, .id = inc->id,
                                                 .user = op->actor->name,
                                                 .to_users = e->privacy->users,
                                                 .n_to_users = joined ? 0 : e->privacy->n_users));
}

// True if the command is spooled, and the user was removed after it or without its server's knowledge.
static bool was_removed_meanwhile(struct wf_op *op, uint64_t incident, const char *user)
{
    struct wf_db *db = &op->s->db;

    if (!op->spooled || !wf_has_schema(op, WF_SCHEMA_7))
        return false;
    uint64_t known = op->spooled->private_page ? op->spooled->private_page->known_seq : 0;
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    sqlite3_stmt *q = wf_db_query(db, "SELECT seq FROM events WHERE incident = ? AND kind = ?",
                                  "ii", (int64_t)incident, (int64_t)WF__EVENT__WHAT_PRIVACY);
    bool removed = false;
    while (!removed && wf_db_next(db, q)) {
        const Wf__Event *e = wf_event_read(db, op->arena, (uint64_t)sqlite3_column_int64(q, 0));
        // A restore gives out the numbers of lost events again, so the time counts too.
        removed = e && e->privacy->action == WF__PRIVACY_ACTION__MEMBER_REMOVED &&
                  strcmp(e->privacy->users[0], user) == 0 &&
                  (e->seq > known || wf_timestamp_ms(e->at) > wf_when(op));
        wf_arena_back(op->arena, mark);
    }
    wf_db_done(q);
    return removed;
}

// Returns the event, or NULL if nobody is added.
static const Wf__Event *admit(struct wf_op *op, const Wf__Incident *inc, const char *const *users,
                              size_t n)
{
    struct wf_db *db = &op->s->db;
    uint64_t incident = wf_incident_number(inc->id);
    bool by_outsider = op->actor->kind != WF__ACTOR_KIND__NODE &&
                       !wf_incident_has_member(db, incident, op->actor->name);
    const char **added = (const char **)wf_arena_calloc(op->arena, n + 1, sizeof *added);
    struct wf_user_row user;
    size_t n_added = 0;

    for (size_t i = 0; i < n; i++) {
        if (wf_incident_has_member(db, incident, users[i]) || !wf_user_find(db, users[i], &user) ||
            was_removed_meanwhile(op, incident, users[i]))
            continue;
        wf_db_run(db, "INSERT INTO incident_members VALUES(?, ?)", "is", (int64_t)incident,
                  users[i]);
        added[n_added++] = users[i];
    }
    if (n_added == 0)
        return NULL;
    Wf__Event *e = wf_privacy_event(
        op,
        wf_is(op, added[0]) ? WF__PRIVACY_ACTION__ADMIN_JOINED : WF__PRIVACY_ACTION__MEMBERS_ADDED,
        wf_arena_printf(op->arena, "%s added %s%s to %s", op->display, added[0],
                        n_added > 1 ? " and others" : "", inc->id));
    e->privacy->users = added;
    e->privacy->n_users = n_added;
    wf_event_append(op, incident, e);
    if (by_outsider) {
        wf_audit_change(op, inc->id, e->text, e->seq);
        warn_members(op, inc, e);
    }
    return e;
}

void wf_incident_admit(struct wf_op *op, const Wf__Incident *inc, const char *const *users,
                       size_t n)
{
    if (wf_is_private(inc))
        admit(op, inc, users, n);
}

// Responders and role holders are paged instead.
static void admit_and_notify(struct wf_op *op, const Wf__Incident *inc, const char *const *users,
                             size_t n)
{
    const Wf__Event *e = admit(op, inc, users, n);

    for (size_t i = 0; e && i < e->privacy->n_users; i++)
        op->s->hooks->notices_assigned(
            op, e->privacy->users[i],
            WF_NOTICE(ADDED_TO_INCIDENT, e->text, .id = inc->id, .user = op->actor->name));
}

static bool may_add(struct wf_op *op, uint64_t incident, const Wf__AddIncidentMembersRequest *r)
{
    bool admin_joins = op->actor->role == WF__ROLE__ADMIN && r->n_teams == 0 && r->n_users == 1 &&
                       strcmp(r->users[0], wf_member_name(op->who)) == 0;

    return admin_joins || wf_need_incident_member(op, incident);
}

static bool need_people(struct wf_op *op, const Wf__AddIncidentMembersRequest *r)
{
    if (r->n_users + r->n_teams == 0)
        return wf_refuse_field(op, WF_WHY_REQUIRED, "users", 0, "name at least one user or team");
    wf_need_names(op, "users", r->users, r->n_users);
    wf_need_names(op, "teams", r->teams, r->n_teams);
    for (size_t i = 0; wf_fits(op) && i < r->n_users; i++)
        if (!wf_is(op, r->users[i]))
            wf_need_person(op, "users", r->users[i]);
    for (size_t i = 0; wf_fits(op) && i < r->n_teams; i++)
        wf_need_thing(op, &wf_kind_team, "teams", r->teams[i]);
    return wf_fits(op);
}

const Wf__Incident *wf_check_add_members(struct wf_op *op, const Wf__AddIncidentMembersRequest *r)
{
    uint64_t incident = wf_incident_number(r->incident_id);

    if (!may_add(op, incident, r))
        return NULL;
    op->private_incident = incident; // the request has no text
    const Wf__Incident *inc = wf_incident_load(op, r->incident_id);
    return inc && wf_need_private(op, inc) && need_people(op, r) ? inc : NULL;
}

void wf_incident_add_members(struct wf_op *op, const Wf__AddIncidentMembersRequest *r)
{
    struct wf_db *db = &op->s->db;
    const Wf__Incident *inc = wf_check_add_members(op, r);

    if (!inc)
        return;
    admit_and_notify(op, inc, r->users, r->n_users);
    for (size_t i = 0; i < r->n_teams; i++) {
        const Wf__Team *team = (void *)wf_thing_find(db, op->arena, &wf_kind_team, r->teams[i]);
        const char *const *users = NULL;
        size_t n = team ? wf_team_members(op->arena, team, &users) : 0;
        admit_and_notify(op, inc, users, n);
    }
    Wf__AddIncidentMembersResponse *answer =
        WF_ANSWER(op, Wf__AddIncidentMembersResponse, wf__add_incident_members_response__init);
    answer->n_members = wf_incident_members(db, op->arena, inc, &answer->members);
}

// --- removing -----------------------------------------------------------------------------------

static void leave_role(struct wf_op *op, Wf__Incident *inc, Wf__RoleAssignment *role,
                       const char *user)
{
    const char *why = "no longer a member";

    if (role->offer && strcmp(role->offer->to, user) == 0) {
        role->offer = NULL;
        wf_role_event(op, inc, role, WF__ROLE_ACTION__WITHDRAWN, "", user, why);
    }
    if (role->claim && strcmp(role->claim->by, user) == 0) {
        role->claim = NULL;
        wf_role_event(op, inc, role, WF__ROLE_ACTION__REFUSED, "", user, why);
    }
    if (strcmp(role->holder, user) == 0) {
        wf_role_give(op, inc, role, "");
        wf_role_event(op, inc, role, WF__ROLE_ACTION__RELEASED, user, "", why);
    }
}

// The rotation's next offer would add the user again.
static void leave_rotation(Wf__Incident *inc, const char *user)
{
    Wf__CommandRotation *rotation = inc->rotation;
    size_t kept = 0;

    for (size_t i = 0; i < rotation->n_users; i++)
        if (strcmp(rotation->users[i], user) != 0)
            rotation->users[kept++] = rotation->users[i];
    rotation->n_users = kept;
    if (strcmp(rotation->next, user) == 0)
        rotation->next = "";
    if (kept < 2)
        inc->rotation = NULL;
}

bool wf_check_member_removal(struct wf_op *op, const Wf__Incident *inc, const char *user)
{
    if (!wf_incident_has_member(&op->s->db, op->private_incident, user))
        return wf_refuse_at(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_USER, "user", 0,
                            "%s is not a member of %s", user, inc->id);
    return strcmp(user, inc->commander) != 0 ||
           wf_refuse_holder(op, WF_FAILED_PRECONDITION, WF_WHY_COMMAND_NEVER_VACANT, user,
                            inc->command_epoch,
                            "%s commands %s, and cannot be removed: hand off or take over first",
                            wf_display_name(op, user), inc->id);
}

void wf_incident_remove_member(struct wf_op *op, const Wf__RemoveIncidentMemberRequest *r)
{
    Wf__Incident *inc = wf_incident_load(op, r->incident_id);
    const char *user = r->user;

    if (!inc || !wf_need_private(op, inc) || !wf_need_user_name(op, "user", user) ||
        !wf_check_member_removal(op, inc, user))
        return;
    for (size_t i = 0; i < inc->n_roles; i++)
        leave_role(op, inc, inc->roles[i], user);
    wf_role_tidy(inc);
    if (inc->rotation)
        leave_rotation(inc, user);
    wf_db_run(&op->s->db, "DELETE FROM incident_members WHERE incident = ? AND user = ?", "is",
              (int64_t)op->private_incident, user);
    Wf__Event *e = wf_privacy_event(
        op, WF__PRIVACY_ACTION__MEMBER_REMOVED,
        wf_arena_printf(op->arena, "%s removed %s from %s", op->display, user, inc->id));
    e->privacy->users = &user;
    e->privacy->n_users = 1;
    wf_event_append(op, op->private_incident, e);
    wf_incident_store(op, inc);
    if (wf_has_schema(op, WF_SCHEMA_9)) {
        op->s->hooks->excuse_from_incident(op, inc, user);
        wf_tasks_unassign(op, op->private_incident, user);
    }
    Wf__RemoveIncidentMemberResponse *answer =
        WF_ANSWER(op, Wf__RemoveIncidentMemberResponse, wf__remove_incident_member_response__init);
    answer->n_members = wf_incident_members(&op->s->db, op->arena, inc, &answer->members);
}
