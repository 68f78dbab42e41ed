// SPDX-License-Identifier: Apache-2.0
#include "state/members/paths.h"

#include <string.h>

#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/self_monitoring/owners.h"

#define SAY(...) wf_arena_printf(op->arena, __VA_ARGS__)

enum { CHANGES_MAX = 2 * WF_MEMBERS_MAX + 2, KEY_MAX = WF_NODE_NAME_MAX + 16, SUMMARY_MAX = 1000 };

// Returns NULL if the path is not on record.
static const char *cause_of(struct wf_db *db, struct wf_arena *a, const char *name)
{
    return wf_rows_text(db, a,
                        wf_db_query(db, "SELECT part FROM marks WHERE kind = ? AND name = ?", "is",
                                    (int64_t)WF_MARK_PATH, name));
}

// A node that is down cannot report that its path works again, so it does not count.
static bool has_cause(struct wf_op *op, const char *cause)
{
    struct wf_db *db = &op->s->db;
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT substr(name, 1, instr(name, ' ') - 1) FROM marks"
                                  " WHERE kind = ? AND part = ?",
                                  "is", (int64_t)WF_MARK_PATH, cause);
    bool found = false;

    while (wf_db_next(db, q))
        found = found || !wf_liveness_is_down(db, wf_db_text(q, 0));
    return found;
}

static void drop(struct wf_op *op, const char *name, const char *why)
{
    const char *cause = cause_of(&op->s->db, op->arena, name);

    wf_marks_drop(&op->s->db, WF_MARK_PATH, name);
    if (cause && *cause && !has_cause(op, cause))
        wf_owners_resolve(op, SAY("path/%s", cause), why);
}

static void stop(struct wf_op *op, const char *name, const Wf__PathChange *c)
{
    struct wf_db *db = &op->s->db;

    if (wf_mark(db, WF_MARK_PATH, name, "") != c->target)
        return;
    bool known = has_cause(op, c->cause);
    wf_marks_drop(db, WF_MARK_PATH, name);
    wf_mark_set(db, WF_MARK_PATH, name, c->cause, c->target);
    if (!known)
        wf_owners_alert(op, SAY("path/%s", c->cause), true, c->summary);
}

static bool is_member(struct wf_op *op, const char *name)
{
    return wf_db_int(&op->s->db, 0, "SELECT 1 FROM members WHERE name = ?", "s", name) != 0;
}

static bool is_tested(struct wf_op *op, const char *path)
{
    if (strncmp(path, "address/", strlen("address/")) == 0 ||
        strncmp(path, "public/", strlen("public/")) == 0)
        return is_member(op, strchr(path, '/') + 1);
    return strcmp(path, "url") == 0 || strcmp(path, "addresses") == 0;
}

void wf_paths_note(struct wf_op *op, const Wf__PathsCommand *c)
{
    if (!wf_need_range(op, "changes", c->n_changes, 1, CHANGES_MAX) || !is_member(op, c->node))
        return;
    for (size_t i = 0; i < c->n_changes; i++)
        if (!wf_need_line(op, "cause", c->changes[i]->cause, 0, KEY_MAX) ||
            !wf_need_line(op, "summary", c->changes[i]->summary, *c->changes[i]->cause ? 1 : 0,
                          SUMMARY_MAX))
            return;
    for (size_t i = 0; i < c->n_changes; i++) {
        const Wf__PathChange *change = c->changes[i];
        const char *name = SAY("%s %s", c->node, change->path);
        if (!is_tested(op, change->path))
            continue;
        if (*change->cause && change->target != 0) {
            stop(op, name, change);
        } else {
            drop(op, name,
                 change->target ? "the path works again" : "the path is no longer tested");
            wf_mark_set(&op->s->db, WF_MARK_PATH, name, "", change->target);
        }
    }
}

void wf_paths_forget(struct wf_op *op, const char *node)
{
    struct wf_db *db = &op->s->db;
    const char *name;

    if (!wf_has_schema(op, WF_SCHEMA_4))
        return;
    while ((name = wf_rows_text(db, op->arena,
                                wf_db_query(db,
                                            "SELECT name FROM marks WHERE kind = ?1 AND"
                                            " (substr(name, 1, instr(name, ' ') - 1) = ?2 OR"
                                            " substr(name, instr(name, '/') + 1) = ?2)"
                                            " ORDER BY name LIMIT 1",
                                            "is", (int64_t)WF_MARK_PATH, node))))
        drop(op, name, "the node was removed");
}

int wf_state_path(struct wf_state_reader *r, const char *node, const char *path,
                  struct wf_path_record *out, struct wf_err *err)
{
    wf_arena_reset(&r->arena);
    const char *name = wf_arena_printf(&r->arena, "%s %s", node, path);
    const char *cause = cause_of(r->db, &r->arena, name);

    out->target = cause ? (uint32_t)wf_mark(r->db, WF_MARK_PATH, name, cause) : 0;
    out->stopped = cause && *cause;
    return wf_reader_finish(r, WF_OK, err);
}
