// SPDX-License-Identifier: Apache-2.0
#include "state/auth/access.h"

#include <string.h>

#include "base/limits.h"
#include "base/text/name.h"
#include "base/text/utf8.h"
#include "base/text/value.h"
#include "proto/names.h"
#include "state/auth/demotions.h"
#include "state/auth/former_users.h"
#include "state/auth/grants.h"
#include "state/auth/groups.h"
#include "state/auth/identifiers.h"
#include "state/auth/leaving.h"
#include "state/auth/login_email.h"
#include "state/auth/oidc_links.h"
#include "state/auth/revoked.h"
#include "state/auth/tokens.h"
#include "state/auth/users.h"
#include "state/core/events/audit.h"
#include "state/core/events/events.h"
#include "state/core/hooks.h"
#include "state/core/methods.h"
#include "state/core/near.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/resources/things.h"

// True if the name looks like what it is: no parentheses of any width, nothing that nobody sees, and
// blanks only between words.
static bool is_plain(const char *s, bool allow_joiners)
{
    static const char *const parentheses[] = {"(",      ")",      "\uFF08", "\uFF09", "\uFE59",
                                              "\uFE5A", "\u207D", "\u207E", "\u208D", "\u208E"};
    size_t n = strlen(s);
    uint32_t code, previous = 0;

    if (s[0] == ' ' || (n > 0 && s[n - 1] == ' ') || strstr(s, "  "))
        return false;
    for (size_t i = 0; i < sizeof parentheses / sizeof *parentheses; i++)
        if (strstr(s, parentheses[i]))
            return false;
    for (size_t i = 0; i < n;) {
        i += wf_utf8_next(s + i, n - i, &code);
        if (wf_utf8_is_hidden(code) && !(allow_joiners && wf_is_spelling_joiner(previous, code)))
            return false;
        previous = code;
    }
    return true;
}

// Routing keys and the pager act under these names, and an alert keeps only the name of who resolved it.
static bool need_own_name(struct wf_op *op, const char *field, const char *name)
{
    const char *whose = wf_id_number("key-", name) != 0        ? "a routing key"
                        : strcmp(name, wf_the_pager.name) == 0 ? "the pager"
                                                               : NULL;

    return !whose || wf_refuse_field(op, WF_WHY_MISLEADING_NAME, field, 0,
                                     "%s is already used by %s: choose another name", name, whose);
}

// A joiner can be invisible, so it does not distinguish two names.
#define WITHOUT_JOINERS(text) "replace(replace(" text ", char(8204), ''), char(8205), '')"

// Returns the prefix of a name that ends where a joiner could first appear, for an index search.
static const char *before_joiners(struct wf_arena *a, const char *s)
{
    size_t n = strlen(s), i = 0;

    for (uint32_t code = 0; i < n && !wf_is_spelling_joiner(code, 0x200C);)
        i += wf_utf8_next(s + i, n - i, &code);
    return wf_arena_copy(a, s, i);
}

bool wf_need_display_name(struct wf_op *op, const char *field, const char *user, const char *s)
{
    if (!wf_need_line(op, field, s, 0, WF_NAME_MAX) ||
        (strcmp(s, user) != 0 && !need_own_name(op, field, s)))
        return false;
    if (!is_plain(s, wf_has_schema(op, WF_SCHEMA_3)))
        return wf_refuse_field(
            op, WF_WHY_MISLEADING_NAME, field, 0,
            "%s must not contain parentheses, invisible characters or repeated spaces", field);
    sqlite3_stmt *q = wf_db_query(
        &op->s->db,
        "SELECT name FROM users WHERE name <> ?1 AND ?2 <> ''"
        " AND (name = lower(?2) OR display_name COLLATE NOCASE BETWEEN ?3 AND ?3 || char(1114111)"
        " AND " WITHOUT_JOINERS("display_name") " = " WITHOUT_JOINERS(
            "?2") " COLLATE NOCASE) LIMIT 1",
        "sss", user, s, before_joiners(op->arena, s));
    if (!wf_db_next(&op->s->db, q))
        return true;
    wf_refuse_field(op, WF_WHY_MISLEADING_NAME, field, 0, "%s is already used by %s", s,
                    wf_db_text(q, 0));
    wf_db_done(q);
    return false;
}

bool wf_may_hold(struct wf_op *op, const char *name, int incident_role)
{
    struct wf_user_row u;

    return wf_user_find(&op->s->db, name, &u) && u.kind == WF__ACTOR_KIND__USER &&
           wf_role_suffices(incident_role == WF__INCIDENT_ROLE__UNSPECIFIED ? u.granted_role
                                                                            : u.role,
                            wf_role_to_hold(op, incident_role));
}

bool wf_need_taker(struct wf_op *op, int incident_role)
{
    return wf_need_role(op, wf_role_to_hold(op, incident_role)) &&
           wf_need_recipient(op, "", op->actor->name, incident_role);
}

uint64_t wf_access_event(struct wf_op *op, int object, const char *name, int action, int role,
                         const char *sentence)
{
    Wf__AccessChanged *c = WF_NEW(op->arena, Wf__AccessChanged, wf__access_changed__init);
    Wf__Event *e = wf_event_new(op, WF__EVENT__WHAT_ACCESS, "%s", sentence);

    op->s->access++;
    c->object = (Wf__AccessObject)object;
    c->name = wf_arena_text(op->arena, name);
    c->action = (Wf__AccessAction)action;
    c->role = (Wf__Role)role;
    e->access = c;
    uint64_t seq = wf_event_append(op, 0, e);
    wf_audit_change(op, name, sentence, seq);
    return seq;
}

// --- users --------------------------------------------------------------------------------------

Wf__User *wf_user_row(struct wf_arena *a, sqlite3_stmt *q)
{
    size_t len = (size_t)sqlite3_column_bytes(q, 8);
    Wf__User *u =
        len > 0 ? wf_arena_unpack(a, &wf__user__descriptor, len, sqlite3_column_blob(q, 8)) : NULL;

    if (!u)
        u = WF_NEW(a, Wf__User, wf__user__init);
    u->name = wf_arena_text(a, wf_db_text(q, 0));
    u->kind = (Wf__ActorKind)sqlite3_column_int(q, 1);
    u->role = (Wf__Role)sqlite3_column_int(q, 2);
    u->display_name = wf_arena_text(a, wf_db_text(q, 3));
    u->revision = (uint64_t)sqlite3_column_int64(q, 4);
    u->updated_at = wf_arena_time(a, sqlite3_column_int64(q, 5));
    u->time_zone = wf_arena_text(a, wf_db_text(q, 6));
    u->no_reports = sqlite3_column_int(q, 7);
    return u;
}

Wf__User *wf_user_read(struct wf_db *db, struct wf_arena *a, const char *name)
{
    Wf__User *u = NULL;
    sqlite3_stmt *q = wf_db_query(db, "SELECT " WF_USER_COLUMNS " WHERE name = ?", "s", name);

    if (wf_db_next(db, q))
        u = wf_user_row(a, q);
    wf_db_done(q);
    return u;
}

// A join token without its creator is refused: see state/members/invitations.c.
static void revoke_join_tokens(struct wf_op *op, const char *user)
{
    if (wf_has_schema(op, WF_SCHEMA_4))
        wf_db_run(&op->s->db,
                  "DELETE FROM marks WHERE kind = ?1 AND part GLOB 'by *' AND name IN"
                  " (SELECT name FROM marks WHERE kind = ?1 AND part = 'of ' || ?2)",
                  "is", (int64_t)WF_MARK_INVITED, user);
}

void wf_user_put(struct wf_op *op, const Wf__User *u)
{
    struct wf_user_row old;
    bool known = wf_user_find(&op->s->db, u->name, &old);
    const char *role = wf_enum_name(&wf__role__descriptor, (int)u->role);

    wf_db_run(&op->s->db,
              "INSERT INTO users VALUES(?1, ?2, ?3, ?4, ?5, ?6, 0, 0, '', 0, x'')"
              " ON CONFLICT DO UPDATE"
              " SET kind = ?2, role = ?3, display_name = ?4, revision = ?5, updated_at = ?6,"
              " written = 0, written_at = 0",
              "siisii", u->name, (int64_t)u->kind, (int64_t)u->role, u->display_name,
              (int64_t)op->s->meta.last_seq + 1, op->time);
    if (!known)
        wf_former_user_returned(&op->s->db, u->name);
    wf_marks_drop(&op->s->db, WF_MARK_WRITTEN, u->name);
    if (known && old.granted_role == WF__ROLE__ADMIN && u->role != WF__ROLE__ADMIN)
        revoke_join_tokens(op, u->name);
    if (known && wf_has_schema(op, WF_SCHEMA_3)) // no credential limits the role of these sessions
        wf_db_run(&op->s->db, "UPDATE tokens SET role = ? WHERE owner = ? AND method IN (?, ?)",
                  "isii", (int64_t)u->role, u->name, (int64_t)WF__LOGIN_METHOD__EMAIL,
                  (int64_t)WF__LOGIN_METHOD__INVITATION);
    if (known && wf_role_suffices(old.granted_role, WF__ROLE__RESPONDER) !=
                     wf_role_suffices(u->role, WF__ROLE__RESPONDER))
        op->s->hooks->alerts_look_for(op, u->name); // only responders are paged
    wf_access_event(
        op, WF__ACCESS_OBJECT__USER, u->name,
        known ? WF__ACCESS_ACTION__ROLE_CHANGED : WF__ACCESS_ACTION__CREATED, (int)u->role,
        wf_arena_printf(op->arena, known ? "%s made %s %s%s" : "%s added %s as %s%s", op->display,
                        u->name, role, op->s->hooks->shifts_without(op, u->name)));
}

// An admin whose revocation reaches into the future does not count: no certificate lets them in.
// Nor does a deactivated admin.
bool wf_other_admins(struct wf_op *op, const char *name)
{
    return wf_db_int(&op->s->db, 0,
                     "SELECT count(*) FROM users u WHERE role = 4 AND name <> ? AND NOT EXISTS"
                     " (SELECT 1 FROM revoked r WHERE r.serial = '' AND r.kind = u.kind"
                     " AND r.name = u.name AND r.at > ?) AND NOT EXISTS (SELECT 1 FROM marks m"
                     " WHERE m.kind = " WF_MARK_SQL(DEACTIVATED) " AND m.name = u.name)",
                     "si", name, op->time) > 0;
}

static bool keeps_an_admin(struct wf_op *op, const char *name, int new_role)
{
    struct wf_user_row old;

    if (new_role == WF__ROLE__ADMIN || !wf_user_find(&op->s->db, name, &old) ||
        old.granted_role != WF__ROLE__ADMIN || wf_other_admins(op, name))
        return true;
    return wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_LAST_ADMIN,
                     "%s is the last admin: make somebody else admin first", name);
}

// Returns the user with the values of the request.
static Wf__User *granted(struct wf_op *op, const Wf__GrantRoleRequest *r, const Wf__User *old)
{
    Wf__User *u = WF_NEW(op->arena, Wf__User, wf__user__init);

    u->name = r->name;
    u->role = r->role;
    u->kind = r->kind != 0 ? r->kind : old ? old->kind : WF__ACTOR_KIND__USER;
    u->display_name = old ? old->display_name : r->display_name;
    return u;
}

// A new user is not called what somebody else is displayed as: the record would take one for the
// other.
static void need_free_name(struct wf_op *op, const char *name)
{
    struct wf_db *db = &op->s->db;

    if (!need_own_name(op, "name", name))
        return;
    sqlite3_stmt *q = wf_db_query(
        db, "SELECT name FROM users WHERE name <> ?1 AND display_name = ?1 COLLATE NOCASE LIMIT 1",
        "s", name);

    if (!wf_db_next(db, q))
        return;
    wf_refuse_field(op, WF_WHY_MISLEADING_NAME, "name", 0,
                    "%s is displayed as %s: change that first, with watchfire user set",
                    wf_db_text(q, 0), name);
    wf_db_done(q);
}

static void check_grant(struct wf_op *op, const Wf__GrantRoleRequest *r, const Wf__User *old)
{
    wf_need_user_name(op, "name", r->name);
    if (r->kind == WF__ACTOR_KIND__NODE)
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "kind", 0, "kind must be USER or SERVICE");
    else if (old && r->kind != 0 && r->kind != old->kind)
        wf_refuse_field(op, WF_WHY_KIND_CHANGED, "kind", 0,
                        "%s exists as another kind of account: remove it first", r->name);
    if (r->role == WF__ROLE__UNSPECIFIED)
        wf_refuse_field(op, WF_WHY_REQUIRED, "role", 0,
                        "role is missing; to take all rights away, revoke the role");
    wf_need_display_name(op, "display_name", r->name, r->display_name);
    if (!old)
        need_free_name(op, r->name);
    if (old && r->display_name[0] != '\0' && strcmp(r->display_name, old->display_name) != 0)
        wf_refuse_field(
            op, WF_WHY_NOT_CHANGEABLE, "display_name", 0,
            "%s already exists, and display_name is for new users: UpdateUser changes it", r->name);
}

static bool need_room(struct wf_op *op)
{
    int max = wf_raised_limit(op, WF_USERS_V2_MAX, WF_USERS_MAX);
    int64_t others = op->bulk && op->bulk->users
                         ? op->bulk->users
                         : wf_db_int(&op->s->db, 0, "SELECT count(*) FROM users", "");

    if (op->bulk) // a change set removes no users, and adds this one if there is room
        op->bulk->users = others + (others < max);
    wf_near(op, "the cluster", others, others + 1, max, "users");
    return others < max || wf_refuse(op, WF_RESOURCE_EXHAUSTED, WF_WHY_TOO_MANY,
                                     "the limit of %d users is reached: remove a user first", max);
}

bool wf_need_new_user(struct wf_op *op, const char *name)
{
    if (wf_need_user_name(op, "name", name))
        need_free_name(op, name);
    return wf_fits(op) && need_room(op);
}

void wf_role_grant(struct wf_op *op, const Wf__GrantRoleRequest *r)
{
    struct wf_db *db = &op->s->db;
    const Wf__User *old = wf_user_read(db, op->arena, r->name);

    check_grant(op, r, old);
    if (!wf_fits(op) || !keeps_an_admin(op, r->name, (int)r->role))
        return;
    if (r->role == WF__ROLE__ADMIN && (!old || old->role != r->role) &&
        !wf_may_promote(op, r->name))
        return;
    if ((!old && !need_room(op)) ||
        (*r->successor && !wf_need_new_owner(op, r->name, r->successor)))
        return;
    if (!old && !r->returning && r->kind != WF__ACTOR_KIND__SERVICE &&
        !wf_need_own_history(op, r->name, r->display_name, ""))
        return;
    if (!old && !wf_revoke_former_certificates(op, granted(op, r, NULL)))
        return;
    if (*r->successor)
        wf_grants_transfer(op, r->name, r->successor, (int)r->role);
    wf_user_put(op, granted(op, r, old));
    if (old) {
        wf_demotions_end_role(op, r->name);
        wf_demotions_review(op);
    }
    op->s->hooks->roles_access_changed(op);
    Wf__GrantRoleResponse *answer =
        WF_ANSWER(op, Wf__GrantRoleResponse, wf__grant_role_response__init);
    answer->user = wf_user_read(db, op->arena, r->name);
    wf_grant_put(op,
                 &(struct wf_new_grant){.kind = WF_GRANT_ROLE,
                                        .name = r->name,
                                        .what = wf_enum_name(&wf__role__descriptor, (int)r->role),
                                        .role = WF__ROLE__ADMIN});
    if (old && old->role != r->role)
        answer->orphans =
            wf_grants_revoke_role(op, r->name, (int)r->role, *r->successor ? 0 : (int)old->role);
}

bool wf_need_removable(struct wf_op *op, const char *name)
{
    struct wf_user_row old;

    if (!wf_need_user_name(op, "name", name))
        return false;
    if (!wf_user_find(&op->s->db, name, &old))
        return wf_refuse_at(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_USER, "name", 0,
                            "there is no user \"%s\"", name);
    return keeps_an_admin(op, name, WF__ROLE__UNSPECIFIED);
}

static void close_account(struct wf_op *op, const char *name)
{
    wf_identifiers_keep_profile(op, name);
    wf_user_keep_zone(op, name, "");
    wf_login_email_store(op, name, "");
    wf_db_run(&op->s->db, "DELETE FROM proposed_contacts WHERE user = ?", "s", name);
    wf_db_run(&op->s->db, "INSERT OR IGNORE INTO removed_users(name) VALUES(?)", "s", name);
    wf_revoked_note_removal(op, name);
    if (wf_has_schema(op, WF_SCHEMA_4)) // reports and old alerts still show the user
        wf_db_run(&op->s->db,
                  "UPDATE removed_users SET display_name ="
                  " (SELECT display_name FROM users WHERE name = ?1) WHERE name = ?1",
                  "s", name);
}

Wf__RevokeRoleResponse *wf_role_revoke(struct wf_op *op, const Wf__RevokeRoleRequest *r)
{
    if (wf_has_schema(op, WF_SCHEMA_3))
        close_account(op, r->name);
    wf_db_run(&op->s->db, "DELETE FROM users WHERE name = ?", "s", r->name);
    if (wf_has_schema(op, WF_SCHEMA_6)) // somebody else may get this name
        wf_db_run(&op->s->db, "DELETE FROM incident_members WHERE user = ?", "s", r->name);
    wf_marks_drop(&op->s->db, WF_MARK_WRITTEN, r->name);
    if (*r->successor) {
        wf_grants_transfer(op, r->name, r->successor, WF__ROLE__UNSPECIFIED);
        wf_db_run(&op->s->db, "UPDATE tokens SET revoked = 1 WHERE owner = ?", "s", r->name);
    } else {
        wf_tokens_revoke_of(op, r->name);
    }
    revoke_join_tokens(op, r->name);
    wf_groups_remove_user(op, r->name);
    wf_oidc_remove_user(op, r->name);
    op->s->hooks->contacts_drop(op, r->name);
    op->s->hooks->calendars_drop_owner(op, r->name);
    const char *naming = wf_things_naming(op, r->name);
    wf_access_event(
        op, WF__ACCESS_OBJECT__USER, r->name, WF__ACCESS_ACTION__REVOKED, WF__ROLE__UNSPECIFIED,
        wf_arena_printf(op->arena, "%s removed %s and revoked their tokens%s%s%s", op->display,
                        r->name, naming[0] != '\0' ? "; still named by " : "", naming,
                        op->s->hooks->shifts_without(op, r->name)));
    op->s->hooks->roles_access_changed(op);
    wf_grant_forget(op, WF_GRANT_ROLE, r->name);
    Wf__RevokeRoleResponse *answer =
        WF_ANSWER(op, Wf__RevokeRoleResponse, wf__revoke_role_response__init);
    answer->orphans = wf_grants_revoke_role(op, r->name, WF__ROLE__UNSPECIFIED,
                                            *r->successor ? 0 : WF__ROLE__ADMIN);
    wf_leaving_tell(op, r->name, answer);
    answer->ends_own_session = wf_has_schema(op, WF_SCHEMA_3) &&
                               wf_db_int(&op->s->db, 0, "SELECT revoked FROM tokens WHERE id = ?",
                                         "i", (int64_t)op->cmd->caller->token) != 0;
    return answer;
}

Wf__Role wf_command_role(struct wf_db *db)
{
    return (Wf__Role)wf_db_int(db, WF__ROLE__RESPONDER, "SELECT command_role FROM meta", "");
}

void wf_command_role_set(struct wf_op *op, const Wf__SetCommandRoleRequest *r)
{
    if (r->role != WF__ROLE__RESPONDER && r->role != WF__ROLE__COMMANDER) {
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "role", 0, "role must be RESPONDER or COMMANDER");
        return;
    }
    op->s->meta.command_role = (int)r->role;
    wf_access_event(op, WF__ACCESS_OBJECT__COMMAND, "", WF__ACCESS_ACTION__ROLE_CHANGED,
                    (int)r->role,
                    wf_arena_printf(op->arena, "%s let %s and above command incidents", op->display,
                                    wf_enum_name(&wf__role__descriptor, (int)r->role)));
    op->s->hooks->roles_access_changed(op);
    WF_ANSWER(op, Wf__SetCommandRoleResponse, wf__set_command_role_response__init)->role = r->role;
}
