// SPDX-License-Identifier: Apache-2.0
// The table of SCIM users and groups: state/scim/resources.h and state/scim/reads.h.
#include "state/scim/resources.h"

#include "base/limits/scim.h"
#include "state/auth/access.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"

#define COLUMNS                                                                                    \
    "SELECT id, is_group, name, external_id, revision, created_at, updated_at, json, email,"       \
    " display_name, active FROM scim_resources"

// The strings belong to the statement.
static struct wf_scim_row row_of(sqlite3_stmt *q)
{
    return (struct wf_scim_row){.id = sqlite3_column_int64(q, 0),
                                .is_group = sqlite3_column_int(q, 1) != 0,
                                .name = wf_db_text(q, 2),
                                .external_id = wf_db_text(q, 3),
                                .revision = sqlite3_column_int64(q, 4),
                                .created_at = sqlite3_column_int64(q, 5),
                                .updated_at = sqlite3_column_int64(q, 6),
                                .json = wf_db_text(q, 7),
                                .email = wf_db_text(q, 8),
                                .display_name = wf_db_text(q, 9),
                                .active = sqlite3_column_int(q, 10) != 0};
}

static sqlite3_stmt *select_rows(struct wf_db *db, const struct wf_scim_selection *which)
{
    int64_t is_group = which->is_group;

    if (which->id != 0)
        return wf_db_query(db, COLUMNS " WHERE id = ? AND +is_group = ?", "ii", which->id,
                           is_group);
    if (which->key)
        return wf_db_query(db,
                           COLUMNS " WHERE id IN (SELECT id FROM scim_keys WHERE key = ?)"
                                   " AND +is_group = ? ORDER BY +n",
                           "si", which->key, is_group);
    return wf_db_query(db,
                       COLUMNS " WHERE is_group = ?1 AND n >= (SELECT n FROM scim_resources"
                               " WHERE is_group = ?1 ORDER BY n LIMIT 1 OFFSET ?2) ORDER BY n",
                       "ii", is_group, which->offset);
}

struct wf_scim_row *wf_scim_find(struct wf_db *db, struct wf_arena *a, bool is_group, int64_t id)
{
    const struct wf_scim_selection which = {.is_group = is_group, .id = id};
    sqlite3_stmt *q = id != 0 ? select_rows(db, &which) : NULL;

    if (!q || !wf_db_next(db, q))
        return NULL;
    struct wf_scim_row *row = wf_arena_alloc(a, sizeof *row);
    *row = row_of(q);
    const char **texts[] = {&row->name, &row->external_id, &row->json, &row->email,
                            &row->display_name};
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++)
        *texts[i] = wf_arena_text(a, *texts[i]);
    wf_db_done(q);
    return row;
}

static int64_t count(struct wf_db *db, bool is_group)
{
    return wf_db_int(db, 0, "SELECT count(*) FROM scim_resources WHERE is_group = ?", "i",
                     (int64_t)is_group);
}

// --- writing ------------------------------------------------------------------------------------

bool wf_scim_need_resource(struct wf_op *op, const Wf__ScimCommand *c,
                           const struct wf_scim_row **old)
{
    struct wf_db *db = &op->s->db;
    bool is_group = c->group != NULL;
    const char *noun = is_group ? "group" : "user";
    int max = is_group ? WF_SCIM_GROUPS_MAX : WF_SCIM_USERS_MAX;

    *old = wf_scim_find(db, op->arena, is_group, (int64_t)c->id);
    if (!c->create && !*old)
        return wf_refuse(op, WF_NOT_FOUND, WF_WHY_NONE, "there is no %s with this ID", noun);
    if (!c->create)
        return c->revision == 0 || (int64_t)c->revision == (*old)->revision ||
               wf_refuse(op, WF_ABORTED, WF_WHY_STALE_REVISION,
                         "another request has changed the %s: try again", noun);
    if (c->id == 0 || c->deleted ||
        wf_db_int(db, 0, "SELECT 1 FROM scim_resources WHERE id = ?", "i", (int64_t)c->id))
        return wf_refuse(op, WF_ALREADY_EXISTS, WF_WHY_NAME_EXISTS, "the ID is taken: try again");
    return count(db, is_group) < max ||
           wf_refuse(op, WF_RESOURCE_EXHAUSTED, WF_WHY_TOO_MANY,
                     "the limit of %d SCIM %ss is reached: delete a %s first", max, noun, noun);
}

static void add_key(struct wf_db *db, int64_t id, const char *key)
{
    if (*key)
        wf_db_run(db, "INSERT OR IGNORE INTO scim_keys VALUES(?, ?)", "si", key, id);
}

bool wf_scim_store(struct wf_op *op, const struct wf_scim_row *row, const char *const *keys,
                   size_t n_keys)
{
    struct wf_db *db = &op->s->db;
    const char *field = row->is_group ? "displayName" : "userName";

    wf_need_line(op, field, row->name, 1, WF_SCIM_TEXT_MAX);
    wf_need_line(op, "externalId", row->external_id, 0, WF_SCIM_TEXT_MAX);
    if (!wf_fits(op))
        return false;
    if (wf_db_int(db, 0, "SELECT 1 FROM scim_resources WHERE is_group = ? AND name = ? AND id <> ?",
                  "isi", (int64_t)row->is_group, row->name, row->id))
        return wf_refuse(op, WF_ALREADY_EXISTS, WF_WHY_NAME_EXISTS, "a %s with this %s exists",
                         row->is_group ? "group" : "user", field);
    wf_db_run(db,
              "INSERT INTO scim_resources(id, is_group, name, external_id, revision, created_at,"
              " updated_at, json, email, display_name, active, members)"
              " VALUES(?1, ?2, ?3, ?4, 1, ?5, ?5, ?6, ?7, ?8, ?9, 0)"
              " ON CONFLICT(id) DO UPDATE SET name = ?3, external_id = ?4, revision = revision + 1,"
              " updated_at = ?5, json = ?6, email = ?7, display_name = ?8, active = ?9",
              "iississsi", row->id, (int64_t)row->is_group, row->name, row->external_id, op->time,
              row->json, row->email, row->display_name, (int64_t)row->active);
    wf_db_run(db, "DELETE FROM scim_keys WHERE id = ?", "i", row->id);
    add_key(db, row->id, row->name);
    add_key(db, row->id, row->external_id);
    for (size_t i = 0; i < n_keys; i++)
        add_key(db, row->id, keys[i]);
    return true;
}

void wf_scim_event(struct wf_op *op, const Wf__ScimCommand *c, const char *sentence)
{
    wf_access_event(op, c->group ? WF__ACCESS_OBJECT__SCIM_GROUP : WF__ACCESS_OBJECT__SCIM_USER,
                    wf_arena_printf(op->arena, "%016llx", (unsigned long long)c->id),
                    c->deleted ? WF__ACCESS_ACTION__REVOKED : WF__ACCESS_ACTION__CREATED,
                    WF__ROLE__UNSPECIFIED, wf_arena_printf(op->arena, "SCIM %s", sentence));
}

// --- reading ------------------------------------------------------------------------------------

int wf_state_scim_each(struct wf_state_reader *r, const struct wf_scim_selection *which,
                       bool (*each)(void *ctx, const struct wf_scim_row *row), void *ctx,
                       struct wf_err *err)
{
    sqlite3_stmt *q = select_rows(r->db, which);

    while (wf_db_next(r->db, q)) {
        struct wf_scim_row row = row_of(q);
        if (!each(ctx, &row))
            break;
    }
    wf_db_done(q);
    return wf_reader_finish(r, WF_OK, err);
}

int64_t wf_state_scim_count(struct wf_state_reader *r, bool is_group)
{
    return count(r->db, is_group);
}

void wf_state_scim_references(struct wf_state_reader *r, const struct wf_scim_row *of, int64_t only,
                              void (*each)(void *ctx, struct wf_scim_reference reference),
                              void *ctx)
{
    sqlite3_stmt *q = wf_db_query(
        r->db,
        of->is_group
            ? "SELECT id, name FROM scim_members CROSS JOIN scim_resources ON id = member"
              " WHERE group_id = ? AND member BETWEEN ? AND ? ORDER BY member"
            : "SELECT id, name FROM scim_members CROSS JOIN scim_resources ON id = group_id"
              " WHERE member = ? AND group_id BETWEEN ? AND ? ORDER BY group_id",
        "iii", of->id, only != 0 ? only : INT64_MIN, only != 0 ? only : INT64_MAX);

    while (wf_db_next(r->db, q))
        each(ctx, (struct wf_scim_reference){sqlite3_column_int64(q, 0), wf_db_text(q, 1)});
}
