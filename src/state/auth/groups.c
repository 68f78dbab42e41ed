// SPDX-License-Identifier: Apache-2.0
#include "state/auth/groups.h"

#include <string.h>
#include <sys/param.h>

#include "base/limits/state.h"
#include "proto/names.h"
#include "state/auth/access.h"
#include "state/auth/demotions.h"
#include "state/auth/grants.h"
#include "state/auth/oidc.h"
#include "state/auth/scim_links.h"
#include "state/auth/sent_groups.h"
#include "state/auth/tokens.h"
#include "state/core/hooks.h"
#include "state/core/methods.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/resources/things.h"

enum { GROUP_TEAMS_MAX = 1000 };

static const char mapped_teams[] =
    "SELECT DISTINCT team FROM group_teams WHERE team > '' ORDER BY team";

void wf_groups_add_name(struct wf_op *op, struct wf_group_names *to, const char *name)
{
    to->all = wf_arena_grow(op->arena, to->all, to->n++, wf_arena_text(op->arena, name));
}

void wf_groups_collect(struct wf_op *op, struct wf_group_names *to, sqlite3_stmt *q)
{
    while (wf_db_next(&op->s->db, q))
        wf_groups_add_name(op, to, wf_db_text(q, 0));
}

// --- teams ---

void wf_groups_check_teams(struct wf_op *op, const Wf__Oidc *o)
{
    if (!wf_need_range(op, "group_teams", o->n_group_teams, 0, GROUP_TEAMS_MAX))
        return;
    for (size_t i = 0; i < o->n_group_teams && wf_fits(op); i++) {
        wf_need_line(op, wf_arena_printf(op->arena, "group_teams[%zu].group", i),
                     o->group_teams[i]->group, 1, WF_OIDC_CLIENT_MAX);
        if (wf_thing_revision(&op->s->db, &wf_kind_team, o->group_teams[i]->team) == 0)
            wf_need_thing(op, &wf_kind_team, wf_arena_printf(op->arena, "group_teams[%zu].team", i),
                          o->group_teams[i]->team);
    }
}

bool wf_need_unmapped_team(struct wf_op *op, const char *team)
{
    return !wf_has_schema(op, WF_SCHEMA_4) ||
           !wf_db_int(&op->s->db, 0, "SELECT 1 FROM group_teams WHERE team = ?", "s", team) ||
           wf_refuse(
               op, WF_FAILED_PRECONDITION, WF_WHY_STILL_USED,
               "team %s is used by single sign-on: ask an admin to remove its group mapping first",
               wf_named(op, "team", team));
}

// A deactivated user's duties end when they are offboarded, even if the provider has taken their groups away.
// Both lists are sorted, and so is the result.
static struct wf_group_names
with_deactivated(struct wf_op *op, const struct wf_group_names *members, const Wf__Team *team)
{
    struct wf_group_names all = {0};
    struct wf_user_row user;
    size_t next = 0;

    for (size_t i = 0; i < team->n_synced_members; i++) {
        const char *former = team->synced_members[i];
        while (next < members->n && strcmp(members->all[next], former) < 0)
            wf_groups_add_name(op, &all, members->all[next++]);
        if ((next == members->n || strcmp(members->all[next], former) != 0) &&
            wf_user_find(&op->s->db, former, &user) && user.deactivated)
            wf_groups_add_name(op, &all, former);
    }
    while (next < members->n)
        wf_groups_add_name(op, &all, members->all[next++]);
    return all;
}

// Returns the users of the team's groups, sorted.
static struct wf_group_names members_by_group(struct wf_op *op, const char *team)
{
    struct wf_group_names members = {0};

    wf_groups_collect(
        op, &members,
        wf_db_query(&op->s->db,
                    "SELECT DISTINCT user FROM group_teams CROSS JOIN user_groups USING(name) "
                    "WHERE team = ? ORDER BY user",
                    "s", team));
    return members;
}

static void sync_team(struct wf_op *op, const char *name)
{
    Wf__Team *team = (Wf__Team *)wf_thing_find(&op->s->db, op->arena, &wf_kind_team, name);

    if (!team)
        return;
    struct wf_group_names members = members_by_group(op, name);
    wf_demotions_add_held(op, name, &members);
    if (wf_has_schema(op, WF_SCHEMA_9))
        members = with_deactivated(op, &members, team);
    bool same = members.n == team->n_synced_members;
    for (size_t i = 0; same && i < members.n; i++)
        same = strcmp(members.all[i], team->synced_members[i]) == 0;
    if (same)
        return;
    team->synced_members = members.all;
    team->n_synced_members = members.n;
    wf_thing_replace(
        op, &wf_kind_team, &team->base,
        wf_arena_printf(op->arena, "Single sign-on updated the members of the team %s", name));
}

void wf_groups_sync_teams(struct wf_op *op, const struct wf_group_names *teams)
{
    for (size_t i = 0; i < teams->n; i++)
        sync_team(op, teams->all[i]);
}

// Call before the teams are updated, and after wf_demotions_note_role(), whose results are in `counted`.
static void ask_guard(struct wf_op *op, const struct wf_group_names *teams, bool counted)
{
    for (size_t i = 0; i < teams->n && wf_has_schema(op, WF_SCHEMA_10); i++) {
        const Wf__Team *team =
            (Wf__Team *)wf_thing_find(&op->s->db, op->arena, &wf_kind_team, teams->all[i]);
        const struct wf_group_names members = members_by_group(op, teams->all[i]);
        counted |= team && wf_demotions_note_team(op, team, &members);
    }
    if (counted)
        op->s->hooks->deactivations_hold_recent(op);
}

static void collect_teams_naming(struct wf_op *op, struct wf_group_names *teams, const char *user)
{
    wf_groups_collect(
        op, teams,
        wf_db_query(&op->s->db,
                    "SELECT thing FROM named WHERE user = ? AND kind = ? ORDER BY thing", "si",
                    user, (int64_t)WF__CONFIG_CHANGED__THING_TEAM));
}

static void add_scim_groups(struct wf_db *db, const char *user)
{
    wf_db_run(db,
              "INSERT OR IGNORE INTO user_groups SELECT ?1, name FROM (" WF_SCIM_GROUP_NAMES_OF_USER
              ") WHERE EXISTS (SELECT 1 FROM users WHERE name = ?1)",
              "s", user);
}

// login NULL: forgets the user's latest login. counted: see ask_guard().
static void store(struct wf_op *op, const char *user, const Wf__OidcSessionCommand *login,
                  bool counted)
{
    static const char teams_of[] = "SELECT DISTINCT team FROM user_groups CROSS JOIN group_teams "
                                   "USING(name) WHERE user = ? ORDER BY team";
    struct wf_db *db = &op->s->db;
    struct wf_group_names teams = {0};

    if (!wf_has_schema(op, WF_SCHEMA_4))
        return;
    wf_groups_collect(op, &teams, wf_db_query(db, teams_of, "s", user));
    wf_db_run(db, "DELETE FROM user_groups WHERE user = ?", "s", user);
    for (size_t i = 0; login && i <= login->n_groups; i++)
        wf_db_run(db, "INSERT OR IGNORE INTO user_groups VALUES(?, ?)", "ss", user,
                  i < login->n_groups ? login->groups[i] : "");
    if (wf_has_schema(op, WF_SCHEMA_9)) {
        add_scim_groups(db, user);
        collect_teams_naming(op, &teams, user);
    }
    wf_groups_collect(op, &teams, wf_db_query(db, teams_of, "s", user));
    ask_guard(op, &teams, counted);
    wf_groups_sync_teams(op, &teams);
}

void wf_groups_remove_user(struct wf_op *op, const char *user)
{
    wf_demotions_forget(op, user);
    wf_scim_remove_user(op, user);
    store(op, user, NULL, false);
    wf_demotions_review(op);
}

// --- roles ---

static bool has_other_person_as_admin(struct wf_op *op, const char *name)
{
    struct wf_db *db = &op->s->db;
    struct wf_user_row other;
    bool found = false;
    sqlite3_stmt *q =
        wf_db_query(db, "SELECT name FROM users WHERE role = 4 AND kind = ? AND name <> ?", "is",
                    (int64_t)WF__ACTOR_KIND__USER, name);

    while (!found && wf_db_next(db, q))
        found = wf_user_find(db, wf_db_text(q, 0), &other) && !other.deactivated;
    wf_db_done(q);
    return found;
}

// A service account may have no credential that anybody can use.
static bool is_last_admin(struct wf_op *op, const Wf__User *u)
{
    return u->role == WF__ROLE__ADMIN &&
           (!wf_other_admins(op, u->name) || !has_other_person_as_admin(op, u->name));
}

static bool note_role(struct wf_op *op, const char *user, Wf__Role role)
{
    const Wf__User *u =
        wf_has_schema(op, WF_SCHEMA_10) ? wf_user_read(&op->s->db, op->arena, user) : NULL;

    return u && !is_last_admin(op, u) && wf_demotions_note_role(op, user, role);
}

// Returns the role below which a login cannot demote the user, whose groups give `role`.
static Wf__Role least_at_login(struct wf_op *op, const char *user, Wf__Role role)
{
    const Wf__User *u =
        wf_has_schema(op, WF_SCHEMA_10) ? wf_user_read(&op->s->db, op->arena, user) : NULL;

    return u && !is_last_admin(op, u) ? wf_demotions_least_role(op, user, role) : WF__ROLE__VIEWER;
}

// Lowers the user's role, but not below least. If their groups give less, their single sign-on sessions end.
static void demote(struct wf_op *op, const char *name, Wf__Role role, Wf__Role least)
{
    Wf__User *u = wf_user_read(&op->s->db, op->arena, name);
    const char *display = op->display;

    if (!u || u->kind != WF__ACTOR_KIND__USER || is_last_admin(op, u))
        return;
    if (role < least) {
        wf_db_run(&op->s->db,
                  WF_TOKENS_REVOKE("SELECT id FROM tokens WHERE owner = ? AND method = ?"), "si",
                  name, (int64_t)WF__LOGIN_METHOD__OIDC);
        op->s->access++;
        role = least;
    }
    if (u->role == WF__ROLE__INGEST || u->role <= role)
        return;
    u->role = role;
    op->display = "Single sign-on";
    wf_user_put(op, u);
    op->s->hooks->roles_access_changed(op);
    op->display = display;
}

// No group has given anything to a user who has never logged in by single sign-on.
static bool has_signed_on(struct wf_op *op, const char *user)
{
    return wf_db_int(
        &op->s->db, 0,
        "SELECT 1 FROM user_groups WHERE user = ?1"
        " UNION ALL SELECT 1 FROM tokens WHERE owner = ?1 AND method = ?2"
        " UNION ALL SELECT 1 FROM grants WHERE id = 'role/' || ?1 AND parent GLOB 'oidc/*'",
        "si", user, (int64_t)WF__LOGIN_METHOD__OIDC);
}

void wf_groups_check_loss(struct wf_op *op, const Wf__Oidc *o, const Wf__OidcSessionCommand *c)
{
    if (!wf_has_schema(op, WF_SCHEMA_4) || wf_group_effect(&op->s->db, o, c) != WF_GROUPS_DECIDE ||
        c->group_role != WF__ROLE__UNSPECIFIED || o->default_role != WF__ROLE__UNSPECIFIED ||
        !has_signed_on(op, c->user))
        return;
    store(op, c->user, NULL, note_role(op, c->user, WF__ROLE__VIEWER));
    demote(op, c->user, WF__ROLE__UNSPECIFIED, least_at_login(op, c->user, WF__ROLE__VIEWER));
    wf_demotions_review(op);
}

// From schema 10, wf_oidc_provision() leaves the step from responder to viewer to this function, because it depends on
// the teams that the user still has.
void wf_groups_remember(struct wf_op *op, const Wf__Oidc *o, const Wf__OidcSessionCommand *c)
{
    const char *display = op->display;
    Wf__Role role = c->group_role ? c->group_role : o->default_role;
    bool decides =
        wf_has_schema(op, WF_SCHEMA_10) && wf_group_effect(&op->s->db, o, c) == WF_GROUPS_DECIDE;

    if (wf_has_schema(op, WF_SCHEMA_10))
        op->display = "Single sign-on";
    bool counted = decides && note_role(op, c->user, role);
    if (wf_login_has_groups(c)) {
        store(op, c->user, c, counted);
        wf_scim_end_withholding(op, c->user, "a login has shown the user's groups");
    } else {
        ask_guard(op, &(struct wf_group_names){0}, counted);
    }
    if (decides && role == WF__ROLE__VIEWER && least_at_login(op, c->user, role) == role)
        demote(op, c->user, role, role);
    wf_demotions_review(op);
    op->display = display;
}

Wf__Role wf_groups_role(const Wf__Oidc *o, const char *const *groups, size_t n)
{
    Wf__Role role = WF__ROLE__UNSPECIFIED;

    for (size_t i = 0; o && i < o->n_group_roles; i++)
        for (size_t k = 0; k < n; k++)
            if (o->group_roles[i]->role > role && strcmp(o->group_roles[i]->group, groups[k]) == 0)
                role = o->group_roles[i]->role;
    return role;
}

static Wf__Role mapped_role(const Wf__Oidc *o, const char *const *groups, size_t n)
{
    Wf__Role role = wf_groups_role(o, groups, n);

    return role != WF__ROLE__UNSPECIFIED ? role : o->default_role;
}

bool wf_groups_is_mapped(const Wf__Oidc *o, const char *group)
{
    for (size_t i = 0; i < o->n_group_teams; i++)
        if (strcmp(o->group_teams[i]->group, group) == 0)
            return true;
    return wf_groups_role(o, &group, 1) != WF__ROLE__UNSPECIFIED;
}

Wf__Role wf_groups_least_role(struct wf_op *op, const char *user)
{
    return wf_db_int(&op->s->db, 0,
                     "SELECT 1 FROM named WHERE user = ?1 AND kind IN (?2, ?3, ?4)"
                     " UNION ALL SELECT 1 FROM overrides WHERE user = ?1 AND ends_at > ?5",
                     "siiii", user, (int64_t)WF__CONFIG_CHANGED__THING_SCHEDULE,
                     (int64_t)WF__CONFIG_CHANGED__THING_POLICY,
                     (int64_t)WF__CONFIG_CHANGED__THING_TEAM, op->time)
               ? WF__ROLE__RESPONDER
               : WF__ROLE__VIEWER;
}

// Only the groups that were mapped at a user's last login are known, so a renamed group looks like a lost one.
// Whoever may be paged therefore stays a responder until their next login decides.
static void lower_roles(struct wf_op *op, const Wf__Oidc *old, const Wf__Oidc *o)
{
    struct wf_db *db = &op->s->db;
    bool narrower = o->default_role < old->default_role;
    struct wf_group_names users = {0};

    for (size_t i = 0; i < old->n_group_roles; i++)
        narrower |= mapped_role(o, &old->group_roles[i]->group, 1) < old->group_roles[i]->role;
    if (!narrower)
        return;
    // The groups of a login before schema 4 are unknown, so its user has to log in again.
    wf_db_run(db,
              WF_TOKENS_REVOKE("SELECT id FROM tokens WHERE method = ? AND NOT EXISTS (SELECT 1 "
                               "FROM user_groups WHERE user = owner)"),
              "i", (int64_t)WF__LOGIN_METHOD__OIDC);
    op->s->access++;
    wf_groups_collect(
        op, &users,
        wf_db_query(db, "SELECT user FROM user_groups WHERE name = '' ORDER BY user", ""));
    for (size_t i = 0; i < users.n; i++) {
        struct wf_group_names groups = {0};
        wf_groups_collect(
            op, &groups,
            wf_db_query(db, "SELECT name FROM user_groups WHERE user = ?", "s", users.all[i]));
        Wf__Role role = mapped_role(o, groups.all, groups.n);
        if (role < mapped_role(old, groups.all, groups.n))
            demote(op, users.all[i], role, wf_groups_least_role(op, users.all[i]));
    }
}

// --- SCIM ---

// The highest role that a user's groups gave, and give now.
struct move {
    const char *user;
    Wf__Role before, after;
};

static Wf__Role stored_role(struct wf_op *op, const Wf__Oidc *o, const char *user)
{
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    struct wf_group_names groups = {0};

    wf_groups_collect(
        op, &groups,
        wf_db_query(&op->s->db, "SELECT name FROM user_groups WHERE user = ?", "s", user));
    Wf__Role role = wf_groups_role(o, groups.all, groups.n);
    wf_arena_back(op->arena, mark);
    return role;
}

static Wf__Role role_or_default(const Wf__Oidc *o, Wf__Role of_groups)
{
    return MAX(of_groups ? of_groups : o->default_role, WF__ROLE__VIEWER);
}

static void set_kept(struct wf_op *op, const char *user, bool kept)
{
    wf_db_run(&op->s->db, "UPDATE scim_links SET kept = ? WHERE user = ?", "is", (int64_t)kept,
              user);
}

// These two return true if the role has changed.
static bool promote(struct wf_op *op, const char *user, Wf__Role role)
{
    Wf__User *u = wf_user_read(&op->s->db, op->arena, user);

    if (!u || u->kind != WF__ACTOR_KIND__USER || wf_role_suffices(u->role, role))
        return false;
    u->role = role;
    wf_user_put(op, u);
    wf_grant_put(op, &(struct wf_new_grant){.kind = WF_GRANT_ROLE,
                                            .name = u->name,
                                            .what = wf_enum_name(&wf__role__descriptor, (int)role),
                                            .role = WF__ROLE__ADMIN});
    return true;
}

// The last admin, and whoever may be paged, keep more than their groups give. wf_groups_review_kept() tries again.
static bool lower(struct wf_op *op, const Wf__Oidc *o, const char *user, Wf__Role of_groups)
{
    Wf__User *u = wf_user_read(&op->s->db, op->arena, user);
    Wf__Role wanted = role_or_default(o, of_groups);

    if (!u || u->kind != WF__ACTOR_KIND__USER || u->role == WF__ROLE__INGEST)
        return false;
    Wf__Role least =
        is_last_admin(op, u) ? WF__ROLE__ADMIN : wf_demotions_least_role(op, user, wanted);
    Wf__Role role = MIN(u->role, MAX(wanted, least));
    set_kept(op, user, role > wanted);
    if (role == u->role)
        return false;
    u->role = role;
    wf_user_put(op, u);
    return true;
}

void wf_groups_review_kept(struct wf_op *op, const Wf__Oidc *o, const char *user)
{
    if (o && o->n_group_roles > 0 && wf_has_schema(op, WF_SCHEMA_9) &&
        wf_db_int(&op->s->db, 0, "SELECT kept FROM scim_links WHERE user = ?", "s", user) &&
        lower(op, o, user, stored_role(op, o, user)))
        op->s->hooks->roles_access_changed(op);
}

enum wf_role_origin wf_groups_role_origin(struct wf_op *op, const Wf__User *u)
{
    struct wf_db *db = &op->s->db;
    const Wf__Oidc *o = wf_oidc_read(db, op->arena, NULL);
    struct wf_group_names groups = {0};

    if (!o || !wf_role_suffices(u->role, WF__ROLE__RESPONDER) || u->role <= o->default_role)
        return WF_ROLE_FROM_ADMIN;
    wf_groups_collect(op, &groups, wf_db_query(db, WF_SCIM_GROUP_NAMES_OF_USER, "s", u->name));
    if (wf_groups_role(o, groups.all, groups.n) >= u->role)
        return WF_ROLE_FROM_SCIM;
    return stored_role(op, o, u->name) >= u->role ? WF_ROLE_FROM_LOGIN : WF_ROLE_FROM_ADMIN;
}

void wf_groups_review_responder(struct wf_op *op, const char *user)
{
    const Wf__Oidc *o = wf_oidc_read(&op->s->db, op->arena, NULL);
    const Wf__User *u = wf_user_read(&op->s->db, op->arena, user);

    if (!o || o->n_group_roles == 0 || !u || u->role != WF__ROLE__RESPONDER)
        return;
    if (lower(op, o, user, stored_role(op, o, user)))
        op->s->hooks->roles_access_changed(op);
    wf_demotions_review(op);
}

static bool promote_users(struct wf_op *op, const struct move *moves, size_t n)
{
    bool changed = false;

    for (size_t i = 0; i < n; i++)
        if (moves[i].after > moves[i].before)
            changed |= promote(op, moves[i].user, moves[i].after);
    return changed;
}

// Returns true if a loss counts for the guard. Promotions come first, because they decide who is the last admin, and
// whether a team keeps a responder.
static bool note_moves(struct wf_op *op, const Wf__Oidc *o, const struct move *moves, size_t n)
{
    bool counted = false;

    if (promote_users(op, moves, n))
        op->s->hooks->roles_access_changed(op);
    for (size_t i = 0; i < n; i++) {
        Wf__Role role = role_or_default(o, moves[i].after);
        if (moves[i].after < moves[i].before || role >= WF__ROLE__RESPONDER)
            counted |= note_role(op, moves[i].user, role);
    }
    return counted;
}

// A provider sends groups one at a time, so joining a group never lowers a role. Promotions come first, so that an
// admin who is being replaced is not the last.
static void move_users(struct wf_op *op, const Wf__Oidc *o, const struct move *moves, size_t n)
{
    bool changed = promote_users(op, moves, n);

    for (size_t i = 0; i < n; i++)
        if (moves[i].after < moves[i].before)
            changed |= lower(op, o, moves[i].user, moves[i].after);
    if (changed)
        op->s->hooks->roles_access_changed(op);
}

static void follow_scim(struct wf_op *op, const struct wf_group_names *users,
                        const struct wf_group_names *groups, struct wf_group_names teams)
{
    struct wf_db *db = &op->s->db;
    const Wf__Oidc *o = wf_oidc_read(db, op->arena, NULL);
    struct move *moves = wf_arena_calloc(op->arena, users->n, sizeof *moves);

    for (size_t i = 0; i < users->n; i++) {
        const char *user = users->all[i];
        moves[i] = (struct move){.user = user, .before = stored_role(op, o, user)};
        for (size_t k = 0; k < groups->n; k++)
            wf_db_run(db, "DELETE FROM user_groups WHERE user = ? AND name = ?", "ss", user,
                      groups->all[k]);
        add_scim_groups(db, user);
        moves[i].after = stored_role(op, o, user);
    }
    for (size_t k = 0; k < groups->n; k++)
        wf_groups_collect(op, &teams,
                          wf_db_query(db,
                                      "SELECT team FROM group_teams WHERE name = ? ORDER BY team",
                                      "s", groups->all[k]));
    if (o && wf_has_schema(op, WF_SCHEMA_10))
        ask_guard(op, &teams, note_moves(op, o, moves, users->n));
    wf_groups_sync_teams(op, &teams); // first, because a team's member stays a responder
    if (o)
        move_users(op, o, moves, users->n);
    wf_demotions_review(op);
}

void wf_groups_follow_scim(struct wf_op *op, const struct wf_group_names *users,
                           const struct wf_group_names *groups)
{
    if (users->n > 0)
        follow_scim(op, users, groups, (struct wf_group_names){0});
}

void wf_groups_follow_scim_user(struct wf_op *op, const char *user,
                                const struct wf_group_names *lost)
{
    struct wf_group_names groups = *lost, teams = {0};

    wf_groups_collect(op, &groups, wf_db_query(&op->s->db, WF_SCIM_GROUP_NAMES_OF_USER, "s", user));
    collect_teams_naming(op, &teams, user);
    follow_scim(op, &(struct wf_group_names){&user, 1}, &groups, teams);
    wf_groups_review_kept(op, wf_oidc_read(&op->s->db, op->arena, NULL), user);
    wf_demotions_review(op);
}

static void collect_scim_users(struct wf_op *op, struct wf_group_names *users)
{
    wf_groups_collect(
        op, users,
        wf_db_query(&op->s->db, "SELECT user FROM scim_links WHERE user > '' ORDER BY user", ""));
}

void wf_groups_resume_scim(struct wf_op *op)
{
    struct wf_group_names users = {0}, teams = {0};

    collect_scim_users(op, &users);
    wf_groups_collect(op, &teams, wf_db_query(&op->s->db, mapped_teams, ""));
    follow_scim(op, &users, &(struct wf_group_names){0}, teams);
}

void wf_groups_add_scim_role(struct wf_op *op, const Wf__Oidc *o, Wf__OidcSessionCommand *login)
{
    struct wf_group_names groups = {0};

    if (!wf_has_schema(op, WF_SCHEMA_9))
        return;
    wf_groups_collect(op, &groups,
                      wf_db_query(&op->s->db, WF_SCIM_GROUP_NAMES_OF_USER, "s", login->user));
    Wf__Role role = wf_groups_role(o, groups.all, groups.n);
    login->group_role = MAX(login->group_role, role);
}

// The provider does not send its groups again, so a new mapping applies to their members at once.
// old is NULL for another provider.
static void remap_scim_roles(struct wf_op *op, const Wf__Oidc *old, const Wf__Oidc *o,
                             const struct wf_group_names *users)
{
    struct move *moves = wf_arena_calloc(op->arena, users->n, sizeof *moves);

    for (size_t i = 0; i < users->n; i++)
        moves[i] = (struct move){users->all[i], stored_role(op, old, users->all[i]),
                                 stored_role(op, o, users->all[i])};
    move_users(op, o, moves, users->n);
}

// --- changed settings ---

// Ends the demotions of the users to whom the settings give enough, or whose role no longer comes from groups.
static void remap_demotions(struct wf_op *op, const Wf__Oidc *o)
{
    struct wf_group_names users = {0};

    wf_demotions_collect_roles(op, &users);
    for (size_t i = 0; i < users.n; i++)
        if (!o || o->n_group_roles == 0 ||
            role_or_default(o, stored_role(op, o, users.all[i])) >= WF__ROLE__RESPONDER)
            wf_demotions_end_role(op, users.all[i]);
    wf_demotions_review(op);
}

void wf_groups_remap(struct wf_op *op, const Wf__Oidc *old, const Wf__Oidc *o)
{
    struct wf_db *db = &op->s->db;
    struct wf_group_names teams = {0}, managed = {0};
    bool same_provider = old && o && strcmp(old->issuer, o->issuer) == 0;

    if (!wf_has_schema(op, WF_SCHEMA_4))
        return;
    wf_sent_groups_remap(op, old, o); // first, because another provider's groups withdraw no role
    if (old && o && old->n_group_roles > 0 && o->n_group_roles > 0 &&
        !wf_group_roles_pending(db, old))
        lower_roles(op, old, o);
    if (wf_has_schema(op, WF_SCHEMA_9))
        collect_scim_users(op, &managed);
    if (!same_provider)
        wf_db_run(db, "DELETE FROM user_groups WHERE user > ''", "");
    for (size_t i = 0; !same_provider && i < managed.n; i++)
        add_scim_groups(db, managed.all[i]);
    wf_groups_collect(op, &teams, wf_db_query(db, mapped_teams, ""));
    wf_db_run(db, "DELETE FROM group_teams WHERE team > ''", "");
    for (size_t i = 0; o && i < o->n_group_teams; i++)
        wf_db_run(db, "INSERT OR IGNORE INTO group_teams VALUES(?, ?)", "ss",
                  o->group_teams[i]->team, o->group_teams[i]->group);
    wf_groups_collect(op, &teams, wf_db_query(db, mapped_teams, ""));
    wf_groups_sync_teams(op, &teams);
    if (o && o->n_group_roles > 0)
        remap_scim_roles(op, same_provider ? old : NULL, o, &managed);
    remap_demotions(op, o);
}
