// SPDX-License-Identifier: Apache-2.0
#include "state/members/set_aside_alerts.h"

#include <string.h>

#include "base/limits/alerts.h"
#include "base/work/crash_table.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/self_monitoring/owners.h"

#define TEXT(...) wf_arena_printf(op->arena, __VA_ARGS__)

enum { KEY_MAX = 128 };

static bool is_member(struct wf_db *db, const char *node)
{
    return wf_db_int(db, 0, "SELECT 1 FROM members WHERE name = ?", "s", node) != 0;
}

static bool is_reported(struct wf_db *db, const char *work)
{
    return wf_db_int(db, 0, "SELECT 1 FROM marks WHERE kind = ? AND part = ? LIMIT 1", "is",
                     (int64_t)WF_MARK_ASIDE, work) != 0;
}

static bool lists(const Wf__SetAsideCommand *c, const char *work)
{
    for (size_t i = 0; i < c->n_work; i++)
        if (strcmp(c->work[i]->key, work) == 0)
            return true;
    return false;
}

static void drop_unlisted(struct wf_op *op, const Wf__SetAsideCommand *c, const char *why)
{
    struct wf_db *db = &op->s->db;
    const char *work = "";

    while ((work = wf_rows_text(db, op->arena,
                                wf_db_query(db,
                                            "SELECT part FROM marks WHERE kind = ? AND name = ?"
                                            " AND part > ? ORDER BY part LIMIT 1",
                                            "iss", (int64_t)WF_MARK_ASIDE, c->node, work)))) {
        if (lists(c, work))
            continue;
        wf_mark_set(db, WF_MARK_ASIDE, c->node, work, 0);
        if (!is_reported(db, work))
            wf_owners_resolve(op, TEXT("crash/%s", work), why);
    }
}

void wf_set_aside_note(struct wf_op *op, const Wf__SetAsideCommand *c)
{
    struct wf_db *db = &op->s->db;

    if (!wf_need_range(op, "work", c->n_work, 0, WF_CRASH_ROWS) || !is_member(db, c->node))
        return;
    for (size_t i = 0; i < c->n_work; i++)
        if (!wf_need_line(op, "key", c->work[i]->key, 1, KEY_MAX) ||
            !wf_need_line(op, "summary", c->work[i]->summary, 1, WF_SUMMARY_MAX))
            return;
    drop_unlisted(op, c,
                  wf_has_schema(op, WF_SCHEMA_6) ? "the crashes have ended"
                                                 : "all servers run it again");
    for (size_t i = 0; i < c->n_work; i++) {
        const Wf__SetAsideWork *w = c->work[i];
        bool urgent = strcmp(w->key, WF_RESTARTS_KEY) != 0 || !wf_has_schema(op, WF_SCHEMA_6);
        if (!is_reported(db, w->key))
            wf_owners_alert(op, TEXT("crash/%s", w->key), urgent, w->summary);
        wf_mark_set(db, WF_MARK_ASIDE, c->node, w->key, 1);
    }
}

void wf_set_aside_forget(struct wf_op *op, const char *node)
{
    Wf__SetAsideCommand none = WF__SET_ASIDE_COMMAND__INIT;

    none.node = node;
    drop_unlisted(op, &none, "the node was removed");
}

bool wf_state_set_aside_differs(struct wf_state_reader *r, const Wf__SetAsideCommand *c)
{
    struct wf_err err;
    bool differs = wf_db_int(r->db, 0, "SELECT count(*) FROM marks WHERE kind = ? AND name = ?",
                             "is", (int64_t)WF_MARK_ASIDE, c->node) != (int64_t)c->n_work;

    for (size_t i = 0; i < c->n_work; i++)
        differs |= wf_mark(r->db, WF_MARK_ASIDE, c->node, c->work[i]->key) == 0;
    differs = differs && is_member(r->db, c->node);
    return wf_reader_finish(r, WF_OK, &err) == WF_OK && differs;
}
