// SPDX-License-Identifier: Apache-2.0
#include "state/auth/scim_links.h"

#include "state/auth/groups.h"
#include "state/auth/oidc.h"
#include "state/core/db/marks.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/hooks.h"

enum { GROUPS_NAMED = 5 }; // in an alert

bool wf_scim_names_user(struct wf_db *db, const char *user, const char *user_name)
{
    return wf_schema_version(db) >= WF_SCHEMA_9 &&
           wf_db_int(db, 0,
                     "SELECT 1 FROM scim_links CROSS JOIN scim_resources USING(id)"
                     " WHERE user = ? AND name = ?",
                     "ss", user, user_name);
}

bool wf_scim_has_group(struct wf_db *db, const char *name)
{
    return wf_schema_version(db) >= WF_SCHEMA_9 &&
           wf_db_int(db, 0, "SELECT 1 FROM scim_group_names, scim_token WHERE name = ? AND id = 1",
                     "s", name);
}

const char *wf_scim_user_name(struct wf_db *db, struct wf_arena *a, const char *user)
{
    const char *name =
        wf_schema_version(db) < WF_SCHEMA_9
            ? NULL
            : wf_rows_text(db, a,
                           wf_db_query(db,
                                       "SELECT name FROM scim_links CROSS JOIN scim_resources"
                                       " USING(id) WHERE user = ?",
                                       "s", user));

    return name ? name : "";
}

static int64_t id_of(struct wf_db *db, const char *user)
{
    return wf_db_int(db, 0, "SELECT id FROM scim_links WHERE user = ?", "s", user);
}

// Call while the member is in scim_members.
static void count_member(struct wf_db *db, int64_t member, int64_t change)
{
    wf_db_run(db,
              "UPDATE scim_resources SET members = members + ?"
              " WHERE id IN (SELECT group_id FROM scim_members WHERE member = ?)",
              "ii", change, member);
}

static void drop_memberships(struct wf_db *db, int64_t member)
{
    count_member(db, member, -1);
    wf_db_run(db, "DELETE FROM scim_members WHERE member = ?", "i", member);
}

// --- withheld groups ---

static const char *return_key(struct wf_op *op, const char *user)
{
    return wf_arena_printf(op->arena, "returned/%s", user);
}

void wf_scim_withhold_groups(struct wf_op *op, int64_t id)
{
    if (!wf_has_schema(op, WF_SCHEMA_10))
        return;
    wf_db_run(&op->s->db,
              "INSERT OR IGNORE INTO scim_withheld SELECT member, group_id FROM scim_members"
              " WHERE member = ?",
              "i", id);
    drop_memberships(&op->s->db, id);
}

// Returns the display names of the member's withheld groups that give a role or a team.
static struct wf_group_names withheld_names(struct wf_op *op, int64_t member)
{
    struct wf_db *db = &op->s->db;
    const Wf__Oidc *o = wf_oidc_read(db, op->arena, NULL);
    struct wf_group_names names = {0};
    int64_t named = 0;
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT r.id, r.name, n.name FROM scim_withheld w"
                                  " CROSS JOIN scim_resources r ON r.id = w.group_id"
                                  " CROSS JOIN scim_group_names n ON n.group_id = w.group_id"
                                  " WHERE member = ? ORDER BY r.name",
                                  "i", member);

    while (wf_db_next(db, q))
        if (o && sqlite3_column_int64(q, 0) != named && wf_groups_is_mapped(o, wf_db_text(q, 2))) {
            named = sqlite3_column_int64(q, 0);
            wf_groups_add_name(op, &names, wf_db_text(q, 1));
        }
    return names;
}

void wf_scim_report_withheld(struct wf_op *op, const char *user)
{
    const char *list = "";

    if (!wf_has_schema(op, WF_SCHEMA_10))
        return;
    struct wf_group_names names = withheld_names(op, id_of(&op->s->db, user));
    for (size_t i = 0; i < names.n && i <= GROUPS_NAMED; i++)
        list = i < GROUPS_NAMED ? wf_arena_printf(op->arena, "%s%s%s", list, i > 0 ? ", " : "",
                                                  wf_arena_cut(op->arena, names.all[i], 40))
                                : wf_arena_printf(op->arena, "%s and %zu more", list, names.n - i);
    if (names.n > 0)
        op->s->hooks->owners_raise(
            op, return_key(op, user), false,
            wf_arena_printf(op->arena,
                            "%s is back, without the role and teams of their former groups: %s. "
                            "Add them again at the identity provider if they still apply",
                            user, list),
            NULL);
}

void wf_scim_settle_withheld(struct wf_op *op, int64_t group, int64_t member)
{
    struct wf_db *db = &op->s->db;

    if (!wf_has_schema(op, WF_SCHEMA_10))
        return;
    wf_db_run(db, "DELETE FROM scim_withheld WHERE member = ? AND group_id = ?", "ii", member,
              group);
    if (sqlite3_changes(db->conn) == 0 || withheld_names(op, member).n > 0)
        return;
    const char *user = wf_rows_text(
        db, op->arena, wf_db_query(db, "SELECT user FROM scim_links WHERE id = ?", "i", member));
    if (user)
        op->s->hooks->owners_resolve(op, return_key(op, user),
                                     "the provider has sent the user's groups");
}

void wf_scim_end_withholding(struct wf_op *op, const char *user, const char *why)
{
    struct wf_db *db = &op->s->db;

    if (!wf_has_schema(op, WF_SCHEMA_10))
        return;
    wf_db_run(db, "DELETE FROM scim_withheld WHERE member = ?", "i", id_of(db, user));
    if (sqlite3_changes(db->conn) > 0)
        op->s->hooks->owners_resolve(op, return_key(op, user), why);
}

void wf_scim_restore_groups(struct wf_op *op, const char *user)
{
    struct wf_db *db = &op->s->db;
    int64_t id = id_of(db, user);

    if (id == 0)
        return;
    count_member(db, id, -1);
    wf_db_run(db,
              "INSERT OR IGNORE INTO scim_members SELECT group_id, member FROM scim_withheld"
              " WHERE member = ?",
              "i", id);
    count_member(db, id, 1);
    wf_scim_end_withholding(op, user, "the offboarding was undone");
    wf_groups_follow_scim_user(op, user, &(struct wf_group_names){0});
}

// --- removing ---

void wf_scim_remove_user(struct wf_op *op, const char *user)
{
    struct wf_db *db = &op->s->db;

    if (!wf_has_schema(op, WF_SCHEMA_10))
        return;
    int64_t id = id_of(db, user);
    wf_mark_set(db, WF_MARK_RETURNED, user, "", 0);
    wf_scim_end_withholding(op, user, "the user was removed");
    if (wf_db_int(db, 0, "SELECT NOT active FROM scim_resources WHERE id = ?", "i", id))
        wf_scim_withhold_groups(op, id);
}

void wf_scim_drop_user(struct wf_db *db, int64_t id)
{
    drop_memberships(db, id);
    if (wf_schema_version(db) >= WF_SCHEMA_10)
        wf_db_run(db, "DELETE FROM scim_withheld WHERE member = ?", "i", id);
    wf_db_run(db, "DELETE FROM scim_links WHERE id = ?", "i", id);
    wf_db_run(db, "DELETE FROM scim_keys WHERE id = ?", "i", id);
    wf_db_run(db, "DELETE FROM scim_resources WHERE id = ?", "i", id);
}

void wf_scim_erase_user(struct wf_op *op, const char *user)
{
    struct wf_db *db = &op->s->db;

    if (wf_has_schema(op, WF_SCHEMA_9))
        wf_scim_drop_user(db, id_of(db, user));
    if (wf_has_schema(op, WF_SCHEMA_10))
        wf_db_run(db, "DELETE FROM scim_deleted WHERE user = ?", "s", user);
}
