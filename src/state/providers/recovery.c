// SPDX-License-Identifier: Apache-2.0
#include "state/providers/recovery.h"

#include "state/core/due.h"
#include "state/core/hooks.h"
#include "state/core/db/rows.h"
#include "state/outbox/outbox.h"
#include "state/outbox/bulk.h"

#define RECOVERED "recovered" // the part of a WF_MARK_FAILED without a provider

enum { RESUMED_MAX = 200 }; // bounds one entry's work; other messages finish their pause

wf_unix_ms wf_recovery_time(struct wf_db *db)
{
    return wf_mark(db, WF_MARK_FAILED, "", RECOVERED);
}

void wf_recovery_resume_updates(struct wf_op *op)
{
    struct wf_db *db = &op->s->db;

    if (!wf_has_schema(op, WF_SCHEMA_5) || op->s->alone || wf_recovery_time(db) == op->time)
        return;
    wf_mark_set(db, WF_MARK_FAILED, "", RECOVERED, op->time);
    op->s->hooks->outbound_resume(op);
    op->s->hooks->news_resume(op);
    wf_db_run(db,
              "UPDATE due SET at = ?2 WHERE kind = ?1 AND at > ?2 AND id IN"
              " (SELECT id FROM due WHERE kind = ?1 ORDER BY id LIMIT ?3)",
              "iii", (int64_t)WF_DUE_CUSTOMERS, op->time, (int64_t)RESUMED_MAX);
    wf_due_count_rows(op);
}

void wf_recovery_note(struct wf_op *op, const char *provider, const char *node)
{
    struct wf_db *db = &op->s->db;
    int64_t pages[RESUMED_MAX];

    if (!wf_has_schema(op, WF_SCHEMA_5) || op->s->alone)
        return;
    int64_t channel =
        wf_db_int(db, 0, "SELECT channel FROM providers WHERE name = ?", "s", provider);
    size_t n = wf_rows_numbers(
        db,
        wf_db_query(db, "SELECT page FROM outbox WHERE page > 0 AND awaits = ? ORDER BY page", "i",
                    (int64_t)WF_AWAITS_PAUSE),
        pages, RESUMED_MAX);
    for (size_t i = 0; i < n; i++) {
        struct wf_arena_mark mark = wf_arena_here(op->arena);
        const Wf__Page *p = wf_outbox_read(db, op->arena, pages[i]);
        // A page that has left waits for a late receipt, and not for the provider.
        if (p && p->channel == channel && !wf_way_left(p) &&
            wf_way_wait(p, provider, op->time) == 0)
            wf_due_by(op, WF_DUE_PAGE, wf_due_id(op, pages[i]), op->time);
        wf_arena_back(op->arena, mark);
    }
    wf_bulk_forget_failures(op, provider, node);
    // Webhooks have no health check, and the fault may have been the node's own network.
    wf_recovery_resume_updates(op);
}
