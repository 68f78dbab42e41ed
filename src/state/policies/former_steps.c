// SPDX-License-Identifier: Apache-2.0
#include "state/policies/former_steps.h"

#include <string.h>

#include "state/core/db/marks.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/policies/policy.h"

// Open alerts follow an edit with the next tick, so this is the number of edits that may come before that tick.
enum { VERSIONS_KEPT = 10 };

void wf_former_steps_keep(struct wf_op *op, const Wf__Policy *old)
{
    struct wf_db *db = &op->s->db;

    if (!wf_has_schema(op, WF_SCHEMA_9))
        return;
    int64_t print = wf_policy_print(op->arena, old);
    for (size_t i = 0; i < old->n_steps; i++) {
        struct wf_bytes doc = wf_row_pack(op->arena, &old->steps[i]->base);
        wf_db_run(db, "REPLACE INTO former_steps VALUES(?, ?, ?, ?, ?)", "siiib", old->name, print,
                  (int64_t)i, (int64_t)op->s->meta.last_seq, doc.data, doc.len);
    }
    wf_db_run(db,
              "DELETE FROM former_steps WHERE policy = ?1 AND seq <= (SELECT seq FROM former_steps"
              " WHERE policy = ?1 AND step = 0 ORDER BY seq DESC LIMIT 1 OFFSET ?2)",
              "si", old->name, (int64_t)VERSIONS_KEPT);
}

void wf_former_steps_drop(struct wf_op *op, const char *policy)
{
    if (wf_has_schema(op, WF_SCHEMA_9))
        wf_db_run(&op->s->db, "DELETE FROM former_steps WHERE policy = ?", "s", policy);
}

void wf_former_steps_note_service(struct wf_op *op, const Wf__Service *old, const Wf__Service *s)
{
    if (!old || !wf_has_schema(op, WF_SCHEMA_9))
        return;
    if (!s || strcmp(old->name, s->name) != 0)
        wf_marks_drop(&op->s->db, WF_MARK_POLICY_GIVEN, old->name);
    if (s && strcmp(old->policy, s->policy) != 0)
        wf_mark_set(&op->s->db, WF_MARK_POLICY_GIVEN, s->name, "", (int64_t)op->s->meta.last_seq);
}

const Wf__Policy *wf_former_steps(struct wf_db *db, struct wf_arena *a, const Wf__Service *service,
                                  bool routed, int64_t print)
{
    if (wf_schema_version(db) < WF_SCHEMA_9)
        return NULL;
    int64_t since = routed ? 0 : wf_mark(db, WF_MARK_POLICY_GIVEN, service->name, "");
    Wf__Policy *former = WF_NEW(a, Wf__Policy, wf__policy__init);
    sqlite3_stmt *q = wf_db_query(
        db,
        "SELECT doc FROM former_steps WHERE policy = ? AND print = ? AND seq >= ? ORDER BY step",
        "sii", service->policy, print, since);

    while (wf_db_next(db, q)) {
        Wf__PolicyStep *step = wf_row_doc(db, a, &wf__policy_step__descriptor, q);
        if (step)
            former->steps = wf_arena_grow(a, former->steps, former->n_steps++, step);
    }
    return former->n_steps > 0 ? former : NULL;
}
