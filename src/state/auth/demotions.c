// SPDX-License-Identifier: Apache-2.0
// A row of the table demotions is one lost team, or with the team '' the lost responder role. Its reason is a
// DemotionReason, or 0 if the loss has taken effect.
#include "state/auth/demotions.h"

#include <stdlib.h>
#include <string.h>

#include "base/limits.h"
#include "proto/arena.h"
#include "state/auth/access.h"
#include "state/core/actors.h"
#include "state/core/db/marks.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/hooks.h"
#include "state/core/methods.h"
#include "state/core/refuse.h"

#define REASON(name)  ((int64_t)WF__DEMOTION_REASON__##name)
#define THING(name)   ((int64_t)WF__CONFIG_CHANGED__THING_##name)
#define DEMOTIONS_KEY "access/demotions"

enum { USERS_MAX = 1000 }; // in a request

static bool is_enabled(const struct wf_op *op)
{
    return wf_has_schema(op, WF_SCHEMA_10);
}

// Returns -1 if there is no row.
static int64_t reason_of(struct wf_db *db, const char *user, const char *team)
{
    return wf_db_int(db, -1, "SELECT reason FROM demotions WHERE user = ? AND team = ?", "ss", user,
                     team);
}

static void store(struct wf_op *op, const char *user, const char *team, int64_t reason)
{
    wf_db_run(&op->s->db,
              "INSERT INTO demotions VALUES(?1, ?2, ?3, ?4) ON CONFLICT DO UPDATE SET reason = ?4",
              "ssii", user, team, op->time, reason);
}

// A user who has lost nothing else no longer counts for the guard.
static void end(struct wf_op *op, const char *user, const char *team)
{
    struct wf_db *db = &op->s->db;

    wf_db_run(db, "DELETE FROM demotions WHERE user = ? AND team = ?", "ss", user, team);
    if (sqlite3_changes(db->conn) > 0 && !wf_user_is_deactivated(db, user) &&
        !wf_db_int(db, 0, "SELECT 1 FROM demotions WHERE user = ?", "s", user))
        wf_mark_set(db, WF_MARK_DEPARTED, "", user, 0);
}

static bool is_active_responder(struct wf_db *db, const char *user)
{
    struct wf_user_row u;

    return wf_user_find(db, user, &u) && u.kind == WF__ACTOR_KIND__USER && !u.deactivated &&
           wf_role_suffices(u.role, WF__ROLE__RESPONDER);
}

// --- roles ---

void wf_demotions_end_role(struct wf_op *op, const char *user)
{
    if (is_enabled(op))
        end(op, user, "");
}

bool wf_demotions_note_role(struct wf_op *op, const char *user, Wf__Role role)
{
    struct wf_db *db = &op->s->db;

    if (!is_enabled(op))
        return false;
    if (role >= WF__ROLE__RESPONDER) {
        end(op, user, "");
        return false;
    }
    if (!is_active_responder(db, user) || reason_of(db, user, "") > 0)
        return false;
    wf_db_run(db, "REPLACE INTO demotions VALUES(?, '', ?, 0)", "si", user, op->time);
    wf_mark_set(db, WF_MARK_DEPARTED, "", user, op->time);
    return true;
}

Wf__Role wf_demotions_least_role(struct wf_op *op, const char *user, Wf__Role role)
{
    struct wf_db *db = &op->s->db;
    Wf__Role least = wf_groups_least_role(op, user);
    struct wf_user_row u;

    if (!is_enabled(op) || role >= WF__ROLE__RESPONDER || !wf_user_find(db, user, &u) ||
        !wf_role_suffices(u.granted_role, WF__ROLE__RESPONDER))
        return least;
    int64_t reason = reason_of(db, user, "");
    if (reason == REASON(MANY_USERS))
        return WF__ROLE__RESPONDER;
    if (least == WF__ROLE__RESPONDER)
        store(op, user, "", REASON(ON_CALL));
    else if (reason > 0)
        store(op, user, "", 0);
    return least;
}

void wf_demotions_collect_roles(struct wf_op *op, struct wf_group_names *users)
{
    if (is_enabled(op))
        wf_groups_collect(op, users,
                          wf_db_query(&op->s->db,
                                      "SELECT user FROM demotions WHERE team = '' ORDER BY user",
                                      ""));
}

// --- teams ---

static int compare_names(const void *left, const void *right)
{
    return strcmp(*(const char *const *)left, *(const char *const *)right);
}

static bool contains(const struct wf_group_names *sorted, const char *name)
{
    return sorted->n > 0 && bsearch(&name, sorted->all, sorted->n, sizeof name, compare_names);
}

static bool is_added_by_hand(const Wf__Team *team, const char *user)
{
    for (size_t i = 0; i < team->n_members; i++)
        if (strcmp(team->members[i], user) == 0)
            return true;
    return false;
}

static bool has_responder(struct wf_db *db, const char *const *users, size_t n)
{
    for (size_t i = 0; i < n; i++)
        if (is_active_responder(db, users[i]))
            return true;
    return false;
}

bool wf_demotions_note_team(struct wf_op *op, const Wf__Team *team,
                            const struct wf_group_names *members)
{
    struct wf_db *db = &op->s->db;
    bool counts = false;

    if (!is_enabled(op))
        return false;
    bool paged = wf_db_int(db, 0, "SELECT 1 FROM named WHERE user = 'team/' || ? AND kind = ?",
                           "si", team->name, THING(POLICY));
    bool deserted = paged && !has_responder(db, members->all, members->n) &&
                    !has_responder(db, team->members, team->n_members);
    if (!deserted)
        wf_db_run(db, "UPDATE demotions SET reason = 0 WHERE team = ? AND reason = ?", "si",
                  team->name, REASON(LAST_MEMBER));
    for (size_t i = 0; i < team->n_synced_members; i++) {
        const char *user = team->synced_members[i];
        if (contains(members, user) || !is_active_responder(db, user) ||
            is_added_by_hand(team, user) || reason_of(db, user, team->name) >= 0)
            continue;
        store(op, user, team->name, deserted ? REASON(LAST_MEMBER) : 0);
        if (paged)
            wf_mark_set(db, WF_MARK_DEPARTED, "", user, op->time);
        counts |= paged;
    }
    return counts;
}

void wf_demotions_add_held(struct wf_op *op, const char *team, struct wf_group_names *members)
{
    struct wf_db *db = &op->s->db;
    struct wf_group_names lost = {0};

    if (!is_enabled(op))
        return;
    bool mapped = wf_db_int(db, 0, "SELECT 1 FROM group_teams WHERE team = ?", "s", team);
    wf_groups_collect(
        op, &lost,
        wf_db_query(db, "SELECT user FROM demotions WHERE team = ? ORDER BY user", "s", team));
    for (size_t i = 0; i < lost.n; i++)
        if (!mapped || contains(members, lost.all[i]))
            end(op, lost.all[i], team);
    wf_groups_collect(
        op, members,
        wf_db_query(db, "SELECT user FROM demotions WHERE team = ? AND reason > 0", "s", team));
    if (members->n > 1)
        qsort(members->all, members->n, sizeof *members->all, compare_names);
}

// --- the guard and the alerts ---

// A deactivated user's demotion waits for nobody: they are offboarded with all their duties.
static bool any_waits(struct wf_db *db, int64_t first_reason, int64_t last_reason)
{
    return wf_db_int(db, 0,
                     "SELECT 1 FROM demotions d WHERE reason BETWEEN ? AND ? AND NOT EXISTS"
                     " (SELECT 1 FROM marks WHERE kind = ? AND name = d.user)",
                     "iii", first_reason, last_reason, (int64_t)WF_MARK_DEACTIVATED);
}

static void set_role(struct wf_op *op, const char *user, Wf__Role from, Wf__Role to)
{
    Wf__User *u = wf_user_read(&op->s->db, op->arena, user);

    if (!u || u->role != from)
        return;
    u->role = to;
    wf_user_put(op, u);
}

bool wf_demotions_hold_since(struct wf_op *op, wf_unix_ms since)
{
    // The losses since ?1 that the guard does not hold yet.
#define RECENT "reason IN (0, ?2, ?3) AND at > ?1"
    struct wf_db *db = &op->s->db;
    struct wf_group_names users = {0}, teams = {0};

    if (!is_enabled(op))
        return false;
    wf_db_run(db, "DELETE FROM demotions WHERE reason = 0 AND at <= ?", "i", since);
    // The guard gives a role back only if groups have taken it, and a team only to a responder.
    wf_db_run(db,
              "DELETE FROM demotions AS d WHERE reason = 0 AND +team > ''"
              " AND NOT EXISTS (SELECT 1 FROM demotions WHERE user = d.user AND team = '')"
              " AND EXISTS (SELECT 1 FROM users WHERE name = d.user AND +role IN (?, ?))",
              "ii", (int64_t)WF__ROLE__VIEWER, (int64_t)WF__ROLE__INGEST);
    wf_groups_collect(
        op, &users,
        wf_db_query(db, "SELECT user FROM demotions WHERE " RECENT " AND +team = '' ORDER BY +user",
                    "iii", since, REASON(ON_CALL), REASON(LAST_MEMBER)));
    wf_groups_collect(op, &teams,
                      wf_db_query(db,
                                  "SELECT DISTINCT +team FROM demotions WHERE " RECENT
                                  " AND +team > '' ORDER BY 1",
                                  "iii", since, REASON(ON_CALL), REASON(LAST_MEMBER)));
    wf_db_run(db, "UPDATE demotions SET reason = ?4 WHERE " RECENT, "iiii", since, REASON(ON_CALL),
              REASON(LAST_MEMBER), REASON(MANY_USERS));
    for (size_t i = 0; i < users.n; i++)
        set_role(op, users.all[i], WF__ROLE__VIEWER, WF__ROLE__RESPONDER);
    if (users.n > 0)
        op->s->hooks->roles_access_changed(op);
    wf_groups_sync_teams(op, &teams);
    return any_waits(db, REASON(MANY_USERS), REASON(MANY_USERS));
}

void wf_demotions_review(struct wf_op *op)
{
    static const char over[] = "no demotion waits for a confirmation any more";
    const struct wf_hooks *hooks = op->s->hooks;

    if (!is_enabled(op))
        return;
    if (any_waits(&op->s->db, REASON(MANY_USERS), REASON(MANY_USERS)))
        hooks->owners_raise(op, WF_MANY_DEMOTIONS_KEY, true, "Many responders have lost groups",
                            NULL);
    else
        hooks->owners_resolve(op, WF_MANY_DEMOTIONS_KEY, over);
    if (any_waits(&op->s->db, REASON(ON_CALL), REASON(LAST_MEMBER)))
        hooks->owners_raise(op, DEMOTIONS_KEY, false, "Somebody on call has lost groups", NULL);
    else
        hooks->owners_resolve(op, DEMOTIONS_KEY, over);
}

void wf_demotions_forget(struct wf_op *op, const char *user)
{
    if (is_enabled(op))
        wf_db_run(&op->s->db, "DELETE FROM demotions WHERE user = ?", "s", user);
}

// --- reading and confirming ---

static size_t read_names(struct wf_db *db, struct wf_arena *a, const char ***out, sqlite3_stmt *q)
{
    size_t n = 0;

    while (wf_db_next(db, q))
        *out = wf_arena_grow(a, *out, n++, wf_arena_text(a, wf_db_text(q, 0)));
    return n;
}

Wf__Demotion *wf_demotion_read(struct wf_db *db, struct wf_arena *a, const char *user)
{
    int64_t reason =
        wf_schema_version(db) < WF_SCHEMA_10
            ? 0
            : wf_db_int(db, 0, "SELECT max(+reason) FROM demotions WHERE user = ?", "s", user);

    if (reason == 0 || wf_user_is_deactivated(db, user))
        return NULL;
    Wf__Demotion *d = WF_NEW(a, Wf__Demotion, wf__demotion__init);
    d->user = user;
    d->reason = (Wf__DemotionReason)reason;
    d->lost_at = wf_arena_time(
        a, wf_db_int(db, 0, "SELECT min(at) FROM demotions WHERE user = ? AND +reason > 0", "s",
                     user));
    d->n_teams = read_names(
        db, a, &d->teams,
        wf_db_query(db,
                    "SELECT team FROM demotions WHERE user = ? AND team > '' AND +reason > 0"
                    " ORDER BY team",
                    "s", user));
    d->becomes_viewer = reason_of(db, user, "") > 0;
    if (!d->becomes_viewer)
        return d;
    d->n_schedules =
        read_names(db, a, &d->schedules,
                   wf_db_query(db,
                               "SELECT thing FROM named WHERE user = ?1 AND kind = ?2 UNION SELECT"
                               " schedule FROM overrides WHERE user = ?1"
                               " AND ends_at > (SELECT time FROM meta) ORDER BY 1",
                               "si", user, THING(SCHEDULE)));
    d->n_policies = read_names(
        db, a, &d->policies,
        wf_db_query(db, "SELECT thing FROM named WHERE user = ? AND kind = ? ORDER BY thing", "si",
                    user, THING(POLICY)));
    return d;
}

static void confirm(struct wf_op *op, const Wf__Demotion *d, struct wf_group_names *teams)
{
    wf_demotions_forget(op, d->user);
    wf_mark_set(&op->s->db, WF_MARK_DEPARTED, "", d->user, 0);
    if (d->becomes_viewer)
        set_role(op, d->user, WF__ROLE__RESPONDER, WF__ROLE__VIEWER);
    for (size_t i = 0; i < d->n_teams; i++)
        if (!contains(teams, d->teams[i])) {
            wf_groups_add_name(op, teams, d->teams[i]);
            qsort(teams->all, teams->n, sizeof *teams->all, compare_names);
        }
}

void wf_demotions_confirm(struct wf_op *op, const Wf__ConfirmDemotionsRequest *r)
{
    Wf__ConfirmDemotionsResponse *response =
        WF_NEW(op->arena, Wf__ConfirmDemotionsResponse, wf__confirm_demotions_response__init);
    struct wf_group_names teams = {0};

    if (!wf_need_range(op, "users", r->n_users, 1, USERS_MAX))
        return;
    for (size_t i = 0; i < r->n_users && wf_need_person(op, "users", r->users[i]); i++) {
        Wf__Demotion *d = wf_demotion_read(&op->s->db, op->arena, r->users[i]);
        if (!d) {
            wf_refuse_at(op, WF_FAILED_PRECONDITION, WF_WHY_NO_DEMOTION, "users", 0,
                         "no demotion of %s waits for a confirmation: they may have their groups "
                         "again",
                         wf_named(op, "user", r->users[i]));
            return;
        }
        response->demotions =
            wf_arena_grow(op->arena, response->demotions, response->n_demotions++, d);
    }
    if (!wf_fits(op))
        return;
    for (size_t i = 0; i < response->n_demotions; i++)
        confirm(op, response->demotions[i], &teams);
    wf_groups_sync_teams(op, &teams);
    op->s->hooks->roles_access_changed(op);
    wf_demotions_review(op);
    op->response = &response->base;
}
