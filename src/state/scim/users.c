// SPDX-License-Identifier: Apache-2.0
// SCIM users, and the accounts that they are linked to.
//
// A link outlasts the account, so that a person who comes back gets their former name and history. It ends when the
// provider deletes the user, or gives the resource of somebody who has left to another person.
#include <string.h>

#include "base/limits.h"
#include "base/limits/scim.h"
#include "base/text/name.h"
#include "base/text/words.h"
#include "state/accounts/deactivation.h"
#include "state/accounts/login_change.h"
#include "state/auth/access.h"
#include "state/auth/former_users.h"
#include "state/auth/groups.h"
#include "state/auth/login_email.h"
#include "state/auth/oidc.h"
#include "state/auth/oidc_links.h"
#include "state/auth/scim_links.h"
#include "state/auth/users.h"
#include "state/core/db/rows.h"
#include "state/core/refuse.h"
#include "state/scim/resources.h"
#include "state/scim/scim.h"

enum { NAME_TRIES = 20 }; // of numbered names, if the plain name is reserved

static const char *linked_user(struct wf_op *op, int64_t id)
{
    struct wf_db *db = &op->s->db;

    return wf_rows_text(db, op->arena,
                        wf_db_query(db, "SELECT user FROM scim_links WHERE id = ?", "i", id));
}

static bool is_person(struct wf_op *op, const char *name)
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
            if (is_person(op, name))
                return name;
        }
    return NULL;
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
    wf_db_run(db, "REPLACE INTO scim_links VALUES(?, ?, 0)", "si", user, row->id);
    return true;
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

// Returns "" for a name that is misleading or somebody else's. Directories add remarks, as in "Ada King (Contractor)".
static const char *usable_display_name(const struct wf_op *op, const char *user, const char *name)
{
    const char *remark = strstr(name, " (");
    struct wf_op trial = *op;

    name = remark ? wf_arena_copy(op->arena, name, (size_t)(remark - name)) : name;
    return wf_need_display_name(&trial, "displayName", user, name) ? name : "";
}

static void set_login_email(struct wf_op *op, const char *user, const char *address)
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
    grant.display_name = usable_display_name(op, name, row->display_name);
    grant.role = o && o->default_role ? o->default_role : WF__ROLE__VIEWER;
    grant.returning = wf_is_former_user(&op->s->db, name);
    wf_role_grant(op, &grant);
    if (wf_fits(op))
        set_login_email(op, name, wf_text_or(row->email, row->name));
    return wf_fits(op);
}

// Links the resource to an account, which it creates if necessary. Returns the user, or NULL.
static const char *provide_account(struct wf_op *op, const Wf__ScimCommand *c,
                                   const struct wf_scim_row *row, const char *former)
{
    const char *user = find_account(op, row);

    if (user) {
        if (!link_account(op, row, user))
            return NULL;
        wf_scim_event(op, c, wf_arena_printf(op->arena, "now manages the user %s", user));
        return user;
    }
    if (!row->active)
        return NULL;
    user = former && wf_is_former_user(&op->s->db, former) ? former : new_name(op, row);
    wf_db_run(&op->s->db, "REPLACE INTO scim_links VALUES(?, ?, 0)", "si", user, row->id);
    return create_account(op, row, user) ? user : NULL;
}

// --- changing an account ------------------------------------------------------------------------

// Whoever chooses a user's login email address can log in as that user. For these users, only a person may.
static bool has_protected_login(struct wf_op *op, const Wf__User *u)
{
    return u->role == WF__ROLE__ADMIN || u->auditor ||
           wf_db_int(&op->s->db, 0, "SELECT 1 FROM incident_members WHERE user = ?", "s", u->name);
}

static void follow_address(struct wf_op *op, const Wf__ScimCommand *c, const Wf__User *u,
                           const char *before, const char *after)
{
    if (sqlite3_stricmp(before, after) == 0 ||
        sqlite3_stricmp(before, wf_login_email_of(&op->s->db, op->arena, u->name).address) != 0)
        return;
    if (has_protected_login(op, u))
        wf_scim_event(op, c,
                      wf_arena_printf(op->arena,
                                      "kept the login email address of %s, although the provider "
                                      "has changed it: an admin must set the new address",
                                      u->name));
    else
        set_login_email(op, u->name, after);
}

static void follow_profile(struct wf_op *op, const Wf__ScimCommand *c,
                           const struct wf_scim_row *old, const struct wf_scim_row *row,
                           const char *user)
{
    Wf__UpdateUserRequest update = WF__UPDATE_USER_REQUEST__INIT;
    Wf__User change = WF__USER__INIT;
    const Wf__User *now = wf_user_read(&op->s->db, op->arena, user);

    if (!now) // the database has failed
        return;
    follow_address(op, c, now, wf_text_or(old->email, old->name),
                   wf_text_or(row->email, row->name));
    if (strcmp(old->display_name, row->display_name) == 0)
        return;
    update.user = &change;
    change.name = user;
    change.display_name = usable_display_name(op, user, row->display_name);
    if (*change.display_name && strcmp(change.display_name, now->display_name) != 0)
        wf_user_update(op, &update);
}

// Okta finds a new colleague's resource by userName, and so takes over that of a namesake who has left.
static bool is_another_person(const struct wf_scim_row *old, const struct wf_scim_row *row)
{
    return old && *old->external_id && *row->external_id &&
           strcmp(old->external_id, row->external_id) != 0;
}

static void follow(struct wf_op *op, const Wf__ScimCommand *c, const struct wf_scim_row *old,
                   const struct wf_scim_row *row)
{
    const char *user = linked_user(op, row->id);
    bool activated = row->active && (!old || !old->active);

    if (old && is_person(op, user)) {
        follow_profile(op, c, old, row, user);
    } else {
        if (user && is_another_person(old, row)) {
            wf_db_run(&op->s->db, "DELETE FROM scim_links WHERE id = ?", "i", row->id);
            user = NULL;
            activated = row->active;
        }
        // A user whom an admin has removed stays removed until the provider activates them anew.
        user = activated || !old ? provide_account(op, c, row, user) : NULL;
    }
    if (!user || !wf_fits(op))
        return;
    if (!row->active) {
        wf_user_deactivate(op, user, WF__DEACTIVATION_SOURCE__PROVIDER);
    } else if (activated) {
        wf_user_reactivate(op, user);
        wf_groups_follow_scim_user(op, user, &(struct wf_group_names){0});
    }
}

static void delete_user(struct wf_op *op, const Wf__ScimCommand *c)
{
    struct wf_db *db = &op->s->db;
    const char *user = linked_user(op, (int64_t)c->id);
    struct wf_group_names lost = {0};

    if (user)
        wf_groups_collect(op, &lost, wf_db_query(db, WF_SCIM_GROUP_NAMES_OF_USER, "s", user));
    wf_scim_drop_user(db, (int64_t)c->id);
    if (!is_person(op, user))
        return;
    wf_scim_event(op, c, wf_arena_printf(op->arena, "no longer manages the user %s", user));
    wf_user_deactivate(op, user, WF__DEACTIVATION_SOURCE__PROVIDER);
    wf_groups_follow_scim_user(op, user, &lost);
}

void wf_scim_change_user(struct wf_op *op, const Wf__ScimCommand *c)
{
    const Wf__ScimUserChange *sent = c->user;
    const struct wf_scim_row *old;
    const struct wf_scim_row row = {.id = (int64_t)c->id,
                                    .name = sent->user_name,
                                    .external_id = sent->external_id,
                                    .json = sent->json,
                                    .email = sent->n_emails > 0 ? sent->emails[0] : "",
                                    .display_name = sent->display_name,
                                    .active = sent->active};

    if (!wf_scim_need_resource(op, c, &old))
        return;
    if (c->deleted)
        delete_user(op, c);
    else if (wf_need_text(op, "json", sent->json, 1, WF_SCIM_USER_BYTES_MAX) &&
             wf_need_range(op, "emails", sent->n_emails, 0, WF_SCIM_EMAILS_MAX) &&
             wf_scim_store(op, &row, sent->emails, sent->n_emails))
        follow(op, c, old, &row);
}

void wf_scim_link_user(struct wf_op *op, const Wf__LinkScimUserRequest *r)
{
    wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_NOT_CHANGEABLE,
              "the link of the SCIM user %s cannot be changed",
              wf_arena_cut(op->arena, r->user_name, WF_SCIM_TEXT_MAX));
}
