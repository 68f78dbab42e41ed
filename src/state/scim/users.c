// SPDX-License-Identifier: Apache-2.0
// What a change of a SCIM user does to the account that it is linked to (state/scim/matching.h).
#include <string.h>

#include "base/limits.h"
#include "base/limits/scim.h"
#include "base/text/words.h"
#include "state/accounts/deactivation.h"
#include "state/accounts/namesakes.h"
#include "state/accounts/offboarding.h"
#include "state/auth/access.h"
#include "state/auth/groups.h"
#include "state/auth/login_email.h"
#include "state/auth/oidc_checks.h"
#include "state/auth/scim_links.h"
#include "state/auth/users.h"
#include "state/core/actors.h"
#include "state/core/db/marks.h"
#include "state/core/db/rows.h"
#include "state/core/refuse.h"
#include "state/scim/matching.h"
#include "state/scim/resources.h"

enum {
    RETURN_MS = 3600 * 1000, // after a return, in which a new external ID means another person
    OFFBOARDING_PARTS = 20,  // in one command: a restored user may have many duties
};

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
        wf_scim_set_login_email(op, u->name, after);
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
    change.display_name = wf_scim_usable_display_name(op, user, row->display_name);
    if (*change.display_name && strcmp(change.display_name, now->display_name) != 0)
        wf_user_update(op, &update);
}

// Okta finds a new colleague's resource by userName, and so takes over that of a namesake who has left.
static bool is_another_person(const struct wf_scim_row *old, const struct wf_scim_row *row)
{
    return old && *old->external_id && *row->external_id &&
           strcmp(old->external_id, row->external_id) != 0;
}

// Okta reactivates the leaver's resource first, and sends the namesake's profile afterwards.
static void undo_return(struct wf_op *op, const Wf__ScimCommand *c, const char *user)
{
    struct wf_db *db = &op->s->db;
    wf_unix_ms returned = wf_mark(db, WF_MARK_RETURNED, user, "");

    if (returned == 0 || returned <= op->time - RETURN_MS || !wf_other_admins(op, user))
        return;
    wf_scim_event(op, c,
                  wf_arena_printf(op->arena,
                                  "took back the return of %s, because the provider has sent "
                                  "another person",
                                  user));
    wf_db_run(db,
              "UPDATE users SET display_name = coalesce((SELECT display_name FROM removed_users r"
              " WHERE r.name = ?1), '') WHERE name = ?1",
              "s", user);
    wf_namesake_disown_contacts(op, user);
    for (int i = 0; i < OFFBOARDING_PARTS && wf_offboard_to_team_owners(op, user)->more; i++)
        continue;
    if (!wf_scim_is_person(op, user))
        wf_mark_set(db, WF_MARK_NAME_RESERVED, user, "", 1);
}

// Returns the linked user. If an admin has removed a duplicate, that is now the real account.
static const char *current_user(struct wf_op *op, const Wf__ScimCommand *c,
                                const struct wf_scim_row *old, const struct wf_scim_row *row)
{
    const char *user = wf_scim_linked_user(op, row->id), *found;

    if (!old || !wf_has_schema(op, WF_SCHEMA_10))
        return user;
    // An admin has restored the user while they were inactive. For the provider, this is their return.
    if (!old->active && row->active && wf_scim_is_person(op, user) &&
        wf_is_disabled_at_provider(&op->s->db, user) && !wf_user_is_deactivated(&op->s->db, user))
        wf_mark_set(&op->s->db, WF_MARK_RETURNED, user, "", op->time);
    if (user && is_another_person(old, row)) {
        undo_return(op, c, user);
    } else if (old->active && !wf_scim_is_person(op, user) &&
               (found = wf_scim_relink(op, c, row))) {
        wf_groups_follow_scim_user(op, found, &(struct wf_group_names){0});
        return found;
    }
    return user;
}

// zone: the time zone that the provider had sent before.
static void follow(struct wf_op *op, const Wf__ScimCommand *c, const struct wf_scim_row *old,
                   const struct wf_scim_row *row, const char *zone)
{
    const char *user = current_user(op, c, old, row);
    bool activated = row->active && (!old || !old->active);

    if (old && wf_scim_is_person(op, user)) {
        follow_profile(op, c, old, row, user);
    } else {
        if (user && is_another_person(old, row)) {
            wf_scim_end_withholding(op, user, "the provider has sent another person");
            wf_db_run(&op->s->db, "DELETE FROM scim_links WHERE id = ?", "i", row->id);
            user = NULL;
            activated = row->active;
        }
        // A user whom an admin has removed stays removed until the provider activates them anew.
        user = activated || !old ? wf_scim_provide_account(op, c, row, user) : NULL;
    }
    if (!user && old && old->active && !row->active)
        wf_scim_withhold_groups(op, row->id);
    if (!user || !wf_fits(op))
        return;
    wf_scim_follow_zone(op, row->id, user, zone);
    if (!row->active) {
        wf_user_deactivate(op, user, WF__DEACTIVATION_SOURCE__PROVIDER);
    } else if (activated) {
        wf_user_reactivate(op, user);
        wf_oidc_checks_enable_user(op, user);
        wf_groups_follow_scim_user(op, user, &(struct wf_group_names){0});
        wf_scim_report_withheld(op, user);
    }
}

static void delete_user(struct wf_op *op, const Wf__ScimCommand *c, const struct wf_scim_row *old)
{
    struct wf_db *db = &op->s->db;
    const char *user = current_user(op, c, old, old);
    struct wf_group_names lost = {0};

    if (user) {
        wf_groups_collect(op, &lost, wf_db_query(db, WF_SCIM_GROUP_NAMES_OF_USER, "s", user));
        wf_scim_remember_deleted(op, old, user);
        wf_scim_end_withholding(op, user, "the provider has deleted the user");
    }
    wf_scim_drop_user(db, (int64_t)c->id);
    if (!wf_scim_is_person(op, user))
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
    if (c->deleted) {
        delete_user(op, c, old);
        return;
    }
    const char *zone = wf_scim_zone(op, row.id);
    if (!wf_need_text(op, "json", sent->json, 1, WF_SCIM_USER_BYTES_MAX) ||
        !wf_need_range(op, "emails", sent->n_emails, 0, WF_SCIM_EMAILS_MAX) ||
        !wf_need_line(op, "timezone", sent->time_zone, 0, WF_NAME_MAX) ||
        !wf_scim_store(op, &row, sent->emails, sent->n_emails))
        return;
    if (*sent->time_zone && wf_has_schema(op, WF_SCHEMA_10))
        wf_db_run(&op->s->db, "UPDATE scim_resources SET time_zone = ? WHERE id = ?", "si",
                  sent->time_zone, row.id);
    follow(op, c, old, &row, zone);
}
