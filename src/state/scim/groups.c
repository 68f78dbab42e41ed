// SPDX-License-Identifier: Apache-2.0
// SCIM groups and their members. state/auth/groups.h turns memberships into roles and teams.
#include "state/auth/groups.h"

#include <stdlib.h>
#include <string.h>

#include "base/limits/scim.h"
#include "state/auth/oidc.h"
#include "state/auth/scim_links.h"
#include "state/core/db/rows.h"
#include "state/core/refuse.h"
#include "state/scim/resources.h"

#define MEMBERS  "SELECT member FROM scim_members WHERE group_id = ?1"
#define WITHHELD " UNION ALL SELECT member FROM scim_withheld WHERE group_id = ?1"

enum { USERS_NAMED = 5 }; // in an event

struct group_change {
    struct wf_op *op;
    int64_t id;
    struct wf_group_names names;          // of the group, before and after
    struct wf_group_names joined, parted; // users
    int64_t n_joined, n_parted;           // members, of whom some may have no user
};

static void note_member(struct group_change *c, int64_t member, struct wf_group_names *users)
{
    struct wf_db *db = &c->op->s->db;

    wf_groups_collect(c->op, users,
                      wf_db_query(db, "SELECT user FROM scim_links WHERE id = ?", "i", member));
}

static void add_member(struct group_change *c, int64_t member)
{
    struct wf_db *db = &c->op->s->db;

    wf_scim_settle_withheld(c->op, c->id, member);
    wf_db_run(db,
              "INSERT OR IGNORE INTO scim_members SELECT ?, id FROM scim_resources"
              " WHERE id = ? AND +is_group = 0",
              "ii", c->id, member);
    if (sqlite3_changes(db->conn) == 0)
        return;
    c->n_joined++;
    note_member(c, member, &c->joined);
}

static void remove_member(struct group_change *c, int64_t member)
{
    struct wf_db *db = &c->op->s->db;

    wf_scim_settle_withheld(c->op, c->id, member);
    wf_db_run(db, "DELETE FROM scim_members WHERE group_id = ? AND member = ?", "ii", c->id,
              member);
    if (sqlite3_changes(db->conn) == 0)
        return;
    c->n_parted++;
    note_member(c, member, &c->parted);
}

static int compare_ids(const void *left, const void *right)
{
    uint64_t a = *(const uint64_t *)left, b = *(const uint64_t *)right;

    return (a > b) - (a < b);
}

static void remove_others(struct group_change *c, const uint64_t *kept, size_t n_kept)
{
    struct wf_db *db = &c->op->s->db;
    bool withholds = wf_has_schema(c->op, WF_SCHEMA_10);
    size_t n = (size_t)wf_db_int(db, 0,
                                 withholds ? "SELECT count(*) FROM (" MEMBERS WITHHELD ")"
                                           : "SELECT count(*) FROM (" MEMBERS ")",
                                 "i", c->id);
    int64_t *members = wf_arena_calloc(c->op->arena, n + 1, sizeof *members);

    n = wf_rows_numbers(
        db,
        wf_db_query(db, withholds ? MEMBERS WITHHELD " ORDER BY 1" : MEMBERS " ORDER BY 1", "i",
                    c->id),
        members, n + 1);
    for (size_t i = 0; i < n; i++)
        if (n_kept == 0 || !bsearch(&members[i], kept, n_kept, sizeof *kept, compare_ids))
            remove_member(c, members[i]);
}

static void collect_names(struct group_change *c)
{
    wf_groups_collect(c->op, &c->names,
                      wf_db_query(&c->op->s->db,
                                  "SELECT name FROM scim_group_names WHERE group_id = ?", "i",
                                  c->id));
}

// The provider may not send the members again, so a renamed group keeps the names that are mapped, until another
// group takes them.
static void set_names(struct group_change *c, const Wf__ScimGroupChange *group)
{
    struct wf_db *db = &c->op->s->db;
    const Wf__Oidc *o = wf_oidc_read(db, c->op->arena, NULL);
    const char *names[] = {group->display_name, group->external_id};

    wf_db_run(db, "DELETE FROM scim_group_names WHERE group_id = ?", "i", c->id);
    for (size_t i = 0; o && i < c->names.n; i++)
        if (wf_groups_is_mapped(o, c->names.all[i]))
            wf_db_run(db, "INSERT INTO scim_group_names VALUES(?, ?, 1)", "is", c->id,
                      c->names.all[i]);
    for (size_t i = 0; i < sizeof names / sizeof *names && *names[i]; i++) {
        struct wf_group_names others = {0};
        wf_groups_collect(
            c->op, &others,
            wf_db_query(db,
                        "SELECT user FROM scim_group_names n CROSS JOIN scim_members"
                        " USING(group_id) CROSS JOIN scim_links ON id = member"
                        " WHERE name = ? AND former AND n.group_id <> ? ORDER BY user",
                        "si", names[i], c->id));
        wf_db_run(db, "DELETE FROM scim_group_names WHERE name = ? AND former", "s", names[i]);
        wf_db_run(db, "REPLACE INTO scim_group_names VALUES(?, ?, 0)", "is", c->id, names[i]);
        wf_groups_follow_scim(c->op, &others, &(struct wf_group_names){&names[i], 1});
    }
    collect_names(c);
}

// Returns "ada, bo and 3 more".
static const char *list_members(struct wf_op *op, const struct wf_group_names *users, int64_t total)
{
    size_t named = users->n < USERS_NAMED ? users->n : USERS_NAMED;
    const char *text = "";

    for (size_t i = 0; i < named; i++)
        text = wf_arena_printf(op->arena, "%s%s%s", text, i > 0 ? ", " : "", users->all[i]);
    if (named == 0)
        return wf_arena_printf(op->arena, "%lld inactive %s", (long long)total,
                               total == 1 ? "user" : "users");
    return total > (int64_t)named ? wf_arena_printf(op->arena, "%s and %lld more", text,
                                                    (long long)total - (long long)named)
                                  : text;
}

static void record_members(const struct group_change *c, const Wf__ScimCommand *command)
{
    struct wf_op *op = c->op;
    const char *name = command->group->display_name;

    if (c->n_joined > 0)
        wf_scim_event(op, command,
                      wf_arena_printf(op->arena, "added %s to the group %s",
                                      list_members(op, &c->joined, c->n_joined), name));
    if (c->n_parted > 0)
        wf_scim_event(op, command,
                      wf_arena_printf(op->arena, "removed %s from the group %s",
                                      list_members(op, &c->parted, c->n_parted), name));
}

static void delete_group(struct group_change *c, const Wf__ScimCommand *command, const char *name)
{
    struct wf_db *db = &c->op->s->db;

    remove_others(c, NULL, 0);
    wf_db_run(db, "DELETE FROM scim_group_names WHERE group_id = ?", "i", c->id);
    wf_db_run(db, "DELETE FROM scim_keys WHERE id = ?", "i", c->id);
    wf_db_run(db, "DELETE FROM scim_resources WHERE id = ?", "i", c->id);
    wf_scim_event(c->op, command, wf_arena_printf(c->op->arena, "deleted the group %s", name));
    wf_groups_follow_scim(c->op, &c->parted, &c->names);
}

static bool rename_group(struct group_change *c, const Wf__ScimCommand *command,
                         const struct wf_scim_row *old)
{
    const Wf__ScimGroupChange *group = command->group;
    struct wf_arena *a = c->op->arena;
    const struct wf_scim_row row = {.id = c->id,
                                    .is_group = true,
                                    .name = group->display_name,
                                    .external_id = group->external_id,
                                    .json = "",
                                    .email = "",
                                    .display_name = ""};

    if (!wf_scim_store(c->op, &row, NULL, 0))
        return false;
    wf_scim_event(c->op, command,
                  !old ? wf_arena_printf(a, "created the group %s", row.name)
                  : strcmp(old->name, row.name) != 0
                      ? wf_arena_printf(a, "renamed the group %s to %s", old->name, row.name)
                      : wf_arena_printf(a, "changed the external ID of the group %s", row.name));
    set_names(c, group);
    return true;
}

static bool need_ascending(struct wf_op *op, const uint64_t *ids, size_t n)
{
    for (size_t i = 1; i < n; i++)
        if (ids[i - 1] >= ids[i])
            return wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "added", 0,
                                   "IDs must be in ascending order");
    return true;
}

void wf_scim_change_group(struct wf_op *op, const Wf__ScimCommand *command)
{
    const Wf__ScimGroupChange *group = command->group;
    struct group_change c = {.op = op, .id = (int64_t)command->id};
    struct wf_db *db = &op->s->db;
    const struct wf_scim_row *old;

    if (!wf_scim_need_resource(op, command, &old) ||
        !wf_need_range(op, "members", group->n_added + group->n_removed, 0, WF_SCIM_MEMBERS_MAX) ||
        !need_ascending(op, group->added, group->n_added))
        return;
    collect_names(&c);
    if (command->deleted) {
        delete_group(&c, command, old->name);
        return;
    }
    bool renamed = !old || strcmp(old->name, group->display_name) != 0 ||
                   strcmp(old->external_id, group->external_id) != 0;
    if (renamed && !rename_group(&c, command, old))
        return;
    if (group->replace_members)
        remove_others(&c, group->added, group->n_added);
    for (size_t i = 0; i < group->n_removed; i++)
        remove_member(&c, (int64_t)group->removed[i]);
    for (size_t i = 0; i < group->n_added; i++)
        add_member(&c, (int64_t)group->added[i]);
    if (c.n_joined + c.n_parted > 0)
        wf_db_run(db,
                  "UPDATE scim_resources SET members = members + ?, updated_at = ? WHERE id = ?",
                  "iii", c.n_joined - c.n_parted, op->time, c.id);
    record_members(&c, command);
    if (renamed)
        wf_groups_collect(op, &c.joined,
                          wf_db_query(db,
                                      "SELECT user FROM scim_members CROSS JOIN scim_links"
                                      " ON id = member WHERE group_id = ? ORDER BY member",
                                      "i", c.id));
    for (size_t i = 0; i < c.parted.n; i++)
        wf_groups_add_name(op, &c.joined, c.parted.all[i]);
    wf_groups_follow_scim(op, &c.joined, &c.names);
}
