// SPDX-License-Identifier: Apache-2.0
#include "state/scim/matching.h"

#include <string.h>

#include "base/limits.h"
#include "base/limits/scim.h"
#include "base/text/name.h"
#include "base/text/words.h"
#include "state/accounts/deactivation.h"
#include "state/accounts/login_change.h"
#include "state/accounts/namesakes.h"
#include "state/auth/access.h"
#include "state/auth/former_users.h"
#include "state/auth/groups.h"
#include "state/auth/login_email.h"
#include "state/auth/oidc.h"
#include "state/auth/oidc_checks.h"
#include "state/auth/oidc_links.h"
#include "state/auth/provided_name.h"
#include "state/auth/scim_links.h"
#include "state/auth/sent_groups.h"
#include "state/auth/session_terms.h"
#include "state/auth/grants.h"
#include "state/auth/users.h"
#include "state/core/actors.h"
#include "state/core/resources/update.h"
#include "state/core/db/marks.h"
#include "state/core/db/rows.h"
#include "state/core/methods.h"
#include "state/core/refuse.h"
#include "state/scim/resources.h"
#include "state/scim/scim.h"

enum {
    NAME_TRIES = 20,    // of numbered names, if the plain name is reserved
    OPAQUE_ID_MIN = 16, // characters; Okta's IDs have 20
};

const char *wf_scim_linked_user(struct wf_op *op, int64_t id)
{
    struct wf_db *db = &op->s->db;

    return wf_rows_text(db, op->arena,
                        wf_db_query(db, "SELECT user FROM scim_links WHERE id = ?", "i", id));
}

bool wf_scim_is_person(struct wf_op *op, const char *name)
{
    struct wf_user_row user;

    return name && wf_user_find(&op->s->db, name, &user) && user.kind == WF__ACTOR_KIND__USER;
}

// --- finding an existing account ----------------------------------------------------------------

// Returns the user name that single sign-on makes of this claim, or NULL.
static const char *name_at_login(struct wf_op *op, const Wf__Oidc *o, const char *claim)
{
    size_t len = strlen(claim), tail = o ? strlen(o->suffix) : 0;

    if (!o || len <= tail || sqlite3_stricmp(claim + len - tail, o->suffix) != 0)
        return NULL;
    char *name = wf_arena_copy(op->arena, claim, len - tail);
    for (char *c = name; *c && (o->suffix[0] == '@' || o->ignore_case); c++)
        if (*c >= 'A' && *c <= 'Z')
            *c = (char)(*c - 'A' + 'a');
    return wf_name_ok(name) ? name : NULL;
}

static const char *by_login_email(struct wf_op *op, const char *address)
{
    struct wf_db *db = &op->s->db;

    return wf_rows_text(
        db, op->arena,
        wf_db_query(db, "SELECT user FROM login_emails WHERE email = ?", "s", address));
}

// A mailbox that several users share identifies nobody.
static const char *by_contact(struct wf_op *op, const char *address)
{
    struct wf_db *db = &op->s->db;

    return wf_rows_text(
        db, op->arena,
        wf_db_query(db,
                    "SELECT min(user) FROM contacts WHERE address = ? COLLATE NOCASE"
                    " AND +channel = ? AND +code = 0 HAVING count(DISTINCT user) = 1",
                    "si", address, (int64_t)WF__CHANNEL__EMAIL));
}

// Like single sign-on, this takes a user with another login email address for a namesake, unless they have logged in
// under their name.
static const char *by_name(struct wf_op *op, const char *address)
{
    struct wf_db *db = &op->s->db;
    const char *name = name_at_login(op, wf_oidc_read(db, op->arena, NULL), address);

    return name && (!*wf_login_email_of(db, op->arena, name).address ||
                    wf_oidc_knows_by_name(db, name))
               ? name
               : NULL;
}

static const char *find_account(struct wf_op *op, const struct wf_scim_row *row)
{
    static const char *(*const rules[])(struct wf_op *, const char *) = {by_login_email, by_name,
                                                                         by_contact};
    const char *addresses[] = {row->email, row->name};

    for (size_t i = 0; i < sizeof rules / sizeof *rules; i++)
        for (size_t k = 0; k < sizeof addresses / sizeof *addresses; k++) {
            const char *name = *addresses[k] ? rules[i](op, addresses[k]) : NULL;
            if (wf_scim_is_person(op, name))
                return name;
        }
    return NULL;
}

// An ID that the provider has generated belongs to one person. A mail alias, which Entra ID sends by default, does not.
static bool is_opaque(const struct wf_scim_row *row)
{
    static const char characters[] =
        "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ-";
    const char *id = row->external_id;
    size_t len = strlen(id);

    return len >= OPAQUE_ID_MIN && strspn(id, characters) == len && strpbrk(id, "0123456789") &&
           sqlite3_strnicmp(id, row->name, (int)len) != 0 &&
           sqlite3_strnicmp(id, row->email, (int)len) != 0;
}

void wf_scim_remember_deleted(struct wf_op *op, const struct wf_scim_row *row, const char *user)
{
    if (wf_has_schema(op, WF_SCHEMA_10) && is_opaque(row))
        wf_db_run(&op->s->db, "REPLACE INTO scim_deleted VALUES(?, ?)", "ss", user,
                  row->external_id);
}

static const char *by_deleted_id(struct wf_op *op, const struct wf_scim_row *row)
{
    struct wf_db *db = &op->s->db;

    return !wf_has_schema(op, WF_SCHEMA_10)
               ? NULL
               : wf_rows_text(db, op->arena,
                              wf_db_query(db, "SELECT user FROM scim_deleted WHERE external_id = ?",
                                          "s", row->external_id));
}

static int64_t resource_of(struct wf_db *db, const char *user)
{
    return wf_db_int(db, 0, "SELECT id FROM scim_links WHERE user = ?", "s", user);
}

static void store_link(struct wf_op *op, const struct wf_scim_row *row, const char *user)
{
    struct wf_db *db = &op->s->db;
    int64_t other = resource_of(db, user);

    if (other != 0 && other != row->id)
        wf_scim_withhold_groups(op, other);
    wf_db_run(db, "REPLACE INTO scim_links VALUES(?, ?, 0)", "si", user, row->id);
    if (wf_has_schema(op, WF_SCHEMA_10))
        wf_db_run(db, "DELETE FROM scim_deleted WHERE user = ?", "s", user);
}

// An inactive resource gives its account up, because the provider may have recreated the person's.
static bool link_account(struct wf_op *op, const struct wf_scim_row *row, const char *user)
{
    struct wf_db *db = &op->s->db;

    if (wf_db_int(
            db, 0,
            "SELECT active FROM scim_links CROSS JOIN scim_resources USING(id) WHERE user = ?", "s",
            user))
        return wf_refuse(op, WF_ALREADY_EXISTS, WF_WHY_ADDRESS_TAKEN,
                         "this address belongs to the Watchfire user %s, who is linked to another "
                         "active SCIM user: deactivate that one, or use another address",
                         user);
    store_link(op, row, user);
    return true;
}

// Only the login email address counts, because a leaver's mailbox may have become a colleague's contact method.
const char *wf_scim_relink(struct wf_op *op, const Wf__ScimCommand *c,
                           const struct wf_scim_row *row)
{
    const char *user = by_login_email(op, wf_text_or(row->email, row->name));

    user = user ? user : by_login_email(op, row->name);
    if (!wf_scim_is_person(op, user) || resource_of(&op->s->db, user) != 0)
        return NULL;
    store_link(op, row, user);
    wf_scim_event(op, c, wf_arena_printf(op->arena, "now manages the user %s", user));
    return user;
}

// --- creating an account ------------------------------------------------------------------------

// Returns "sean.obrien" for Sean.O'Brien@example.com.
static const char *name_from_address(struct wf_op *op, const char *address)
{
    char *name = wf_arena_calloc(op->arena, WF_USER_NAME_MAX + 1, 1);
    size_t n = 0;

    for (const char *p = address; *p && *p != '@' && n < WF_USER_NAME_MAX; p++) {
        char c = (char)(*p >= 'A' && *p <= 'Z' ? *p - 'A' + 'a' : *p);
        if (strchr("abcdefghijklmnopqrstuvwxyz0123456789-_.", c))
            name[n++] = c;
    }
    return wf_name_ok(name) ? name : "user";
}

static bool is_free(const struct wf_op *op, const char *name)
{
    struct wf_op trial = *op;

    return wf_need_new_user(&trial, name);
}

static const char *new_name(struct wf_op *op, const struct wf_scim_row *row)
{
    const Wf__Oidc *o = wf_oidc_read(&op->s->db, op->arena, NULL);
    const char *address = wf_text_or(row->email, row->name);
    bool by_email = o && strcmp(o->claim, "email") == 0;
    const char *plain = name_at_login(op, o, by_email ? address : row->name);

    plain = plain ? plain : name_from_address(op, address);
    const char *name = wf_unused_user_name(op, plain);
    for (int n = 2; n < NAME_TRIES && !is_free(op, name); n++)
        name = wf_unused_user_name(op, wf_arena_printf(op->arena, "%.50s-%d", plain, n));
    return name;
}

const char *wf_scim_usable_display_name(const struct wf_op *op, const char *user, const char *name)
{
    const char *remark = strstr(name, " (");

    name = remark ? wf_arena_copy(op->arena, name, (size_t)(remark - name)) : name;
    return wf_provided_display_name(op, user, name);
}

void wf_scim_set_login_email(struct wf_op *op, const char *user, const char *address)
{
    struct wf_op trial = *op;

    if (wf_need_login_email(&trial, user, address))
        wf_login_email_change(op, user, address);
}

static bool create_account(struct wf_op *op, const struct wf_scim_row *row, const char *name)
{
    const Wf__Oidc *o = wf_oidc_read(&op->s->db, op->arena, NULL);
    Wf__GrantRoleRequest grant = WF__GRANT_ROLE_REQUEST__INIT;

    grant.name = name;
    grant.display_name = wf_scim_usable_display_name(op, name, row->display_name);
    grant.role = o && o->default_role ? o->default_role : WF__ROLE__VIEWER;
    grant.returning = wf_is_former_user(&op->s->db, name);
    wf_role_grant(op, &grant);
    if (wf_fits(op))
        wf_scim_set_login_email(op, name, wf_text_or(row->email, row->name));
    return wf_fits(op);
}

const char *wf_scim_provide_account(struct wf_op *op, const Wf__ScimCommand *c,
                                    const struct wf_scim_row *row, const char *former)
{
    const char *deleted = by_deleted_id(op, row);
    const char *user = wf_scim_is_person(op, deleted) ? deleted : find_account(op, row);

    if (user) {
        if (!link_account(op, row, user))
            return NULL;
        wf_scim_event(op, c, wf_arena_printf(op->arena, "now manages the user %s", user));
        return user;
    }
    if (!row->active)
        return NULL;
    former = former ? former : deleted;
    bool returns = former && wf_is_former_user(&op->s->db, former);
    user = returns ? former : new_name(op, row);
    store_link(op, row, user);
    if (returns && wf_has_schema(op, WF_SCHEMA_10))
        wf_mark_set(&op->s->db, WF_MARK_RETURNED, user, "", op->time);
    return create_account(op, row, user) ? user : NULL;
}

// --- the time zone ------------------------------------------------------------------------------

void wf_scim_follow_zone(struct wf_op *op, int64_t id, const char *user, const char *before)
{
    struct wf_db *db = &op->s->db;
    Wf__UpdateUserRequest update = WF__UPDATE_USER_REQUEST__INIT;
    Wf__User change = WF__USER__INIT;
    const Wf__User *now = wf_user_read(db, op->arena, user);

    update.user = &change;
    change.name = user;
    change.time_zone = wf_scim_zone(op, id);
    if (now && *change.time_zone && strcmp(now->time_zone, change.time_zone) != 0 &&
        (!*now->time_zone || strcmp(now->time_zone, before) == 0))
        wf_user_update(op, &update);
}

const char *wf_scim_zone(struct wf_op *op, int64_t id)
{
    struct wf_db *db = &op->s->db;
    const char *zone =
        !wf_has_schema(op, WF_SCHEMA_10)
            ? NULL
            : wf_rows_text(
                  db, op->arena,
                  wf_db_query(db, "SELECT time_zone FROM scim_resources WHERE id = ?", "i", id));

    return zone ? zone : "";
}

// --- an admin's correction ----------------------------------------------------------------------

static const struct wf_scim_row *need_link_request(struct wf_op *op,
                                                   const Wf__LinkScimUserRequest *r)
{
    struct wf_db *db = &op->s->db;

    if (!wf_need_all_scopes(op, "up SCIM") || !wf_need_lasting(op, "link a SCIM user") ||
        !wf_need_line(op, "user_name", r->user_name, 1, WF_SCIM_TEXT_MAX))
        return NULL;
    const struct wf_scim_row *row = wf_scim_find(
        db, op->arena, false,
        wf_db_int(db, 0, "SELECT id FROM scim_resources WHERE is_group = 0 AND name = ?", "s",
                  r->user_name));
    if (!row)
        wf_refuse_at(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_USER, "user_name", 0,
                     "the identity provider has sent no user %s: enter their user name there, "
                     "which is usually their email address",
                     r->user_name);
    else if (r->create_user == (*r->user != '\0'))
        wf_refuse_field(op, WF_WHY_REQUIRED, "user", 0,
                        "either name an existing user, or ask for a new user");
    else if (r->create_user && !row->active)
        wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_USER_DEACTIVATED,
                  "%s is inactive at the identity provider: activate them there first", row->name);
    else if (!r->create_user && wf_need_person(op, "user", r->user))
        wf_need_change(op, resource_of(db, r->user) != row->id, r->user);
    return wf_fits(op) ? row : NULL;
}

// Revokes the user's sessions from single sign-on, and from links to the address with that grant. Sessions that have ended
// count too, because what was set up in them is suspended.
static void revoke_logins(struct wf_op *op, const char *user, const char *email_grant)
{
    struct wf_group_names sessions = {0};

    wf_groups_collect(
        op, &sessions,
        wf_db_query(&op->s->db,
                    "SELECT id FROM grants g WHERE owner = ?1 AND kind = ?2 AND NOT cut"
                    " AND (+parent GLOB 'oidc/*' OR ?3 <> '' AND +parent = ?3)"
                    " AND EXISTS (SELECT 1 FROM grants WHERE parent = g.id) ORDER BY n",
                    "sis", user, (int64_t)WF_GRANT_SESSION, email_grant));
    for (size_t i = 0; i < sessions.n; i++)
        wf_grants_revoke_token(op, sessions.all[i]);
}

// The SCIM user may have logged in as that user: with the user's login email address, or by single sign-on under the
// user's name. If so, this ends that access, and returns true.
static bool shut_out(struct wf_op *op, const struct wf_scim_row *row, const char *user)
{
    struct wf_db *db = &op->s->db;
    const Wf__Oidc *o = wf_oidc_read(db, op->arena, NULL);
    struct wf_login_email login = wf_login_email_of(db, op->arena, user);
    const char *addresses[] = {wf_text_or(row->email, row->name), row->name};
    bool has_address = false, has_name = false;

    for (size_t i = 0; i < sizeof addresses / sizeof *addresses; i++) {
        const char *name = name_at_login(op, o, addresses[i]);
        has_address |= sqlite3_stricmp(login.address, addresses[i]) == 0;
        has_name |= name && strcmp(name, user) == 0;
    }
    if (!has_address && !has_name)
        return false;
    if (has_address)
        wf_login_email_change(op, user, "");
    wf_oidc_unlink(op, user);
    wf_sent_groups_forget(op, user);
    wf_oidc_checks_log_out(
        op, user,
        wf_arena_printf(op->arena,
                        "%s logged out %s, because another person could log in as that user",
                        op->display, user));
    revoke_logins(op, user, has_address ? login.grant : "");
    return true;
}

// A deactivation that is older than the SCIM user was another SCIM user's.
static bool is_kept_out_by_another(struct wf_db *db, const struct wf_scim_row *row,
                                   const char *user)
{
    return wf_user_is_deactivated(db, user) &&
           (wf_mark(db, WF_MARK_DEACTIVATED, user, "source") != WF__DEACTIVATION_SOURCE__PROVIDER ||
            wf_mark(db, WF_MARK_DEACTIVATED, user, "at") < row->created_at);
}

// Undoes what the wrong match has done to the user. Adds the groups of that person's login to `lost`.
static void release(struct wf_op *op, const struct wf_scim_row *row, const char *user,
                    struct wf_group_names *lost)
{
    bool exposed = shut_out(op, row, user);

    if (!row->active && !is_kept_out_by_another(&op->s->db, row, user))
        wf_user_reactivate(op, user);
    if (!exposed)
        return;
    wf_namesake_disable_contacts(op, user, row->created_at);
    wf_groups_collect(
        op, lost,
        wf_db_query(&op->s->db, "SELECT name FROM user_groups WHERE user = ?", "s", user));
}

void wf_scim_link_user(struct wf_op *op, const Wf__LinkScimUserRequest *r)
{
    struct wf_db *db = &op->s->db;
    const struct wf_scim_row *row = need_link_request(op, r);
    struct wf_group_names lost = {0};

    if (!row)
        return;
    const char *address = wf_text_or(row->email, row->name);
    const char *previous = wf_scim_linked_user(op, row->id);
    const char *user = r->create_user ? new_name(op, row) : r->user;
    previous = wf_scim_is_person(op, previous) ? previous : "";
    wf_groups_collect(op, &lost, wf_db_query(db, WF_SCIM_GROUP_NAMES_OF_USER, "s", previous));
    wf_scim_end_withholding(op, previous, "an admin has linked the SCIM user to another user");
    if (!link_account(op, row, user))
        return;
    wf_access_event(op, WF__ACCESS_OBJECT__SCIM_USER,
                    wf_arena_printf(op->arena, "%016llx", (unsigned long long)row->id),
                    WF__ACCESS_ACTION__CREATED, WF__ROLE__UNSPECIFIED,
                    wf_arena_printf(op->arena, "%s let SCIM manage the user %s%s%s", op->display,
                                    user, *previous ? " instead of " : "", previous));
    if (*previous)
        release(op, row, previous, &lost);
    if (!r->create_user)
        wf_scim_set_login_email(op, user, address);
    else if (!create_account(op, row, user))
        return;
    wf_scim_follow_zone(op, row->id, user, "");
    wf_groups_follow_scim_user(op, user, &(struct wf_group_names){0});
    if (*previous)
        wf_groups_follow_scim_user(op, previous, &lost);
    // Last, because the groups decide who is an admin.
    if (!row->active && wf_user_deactivate(op, user, WF__DEACTIVATION_SOURCE__PROVIDER) ==
                            WF__DEPARTURE_STATE__LAST_ADMIN) {
        wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_LAST_ADMIN,
                  "%s is inactive at the identity provider, and %s is the last admin, who cannot "
                  "be deactivated: "
                  "make somebody else admin first",
                  row->name, user);
        return;
    }
    Wf__LinkScimUserResponse *answer =
        WF_ANSWER(op, Wf__LinkScimUserResponse, wf__link_scim_user_response__init);
    answer->user = user;
    answer->previous_user = previous;
    answer->deactivated = wf_user_is_deactivated(db, user);
}
