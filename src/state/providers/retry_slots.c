// SPDX-License-Identifier: Apache-2.0
#include "state/providers/retry_slots.h"

#include "domain/pager/delivery/way.h"
#include "state/core/db/rows.h"

wf_unix_ms wf_retry_slot(struct wf_op *op, const Wf__Page *p, const char *provider,
                         int64_t pause_ms)
{
    if (!wf_has_schema(op, WF_SCHEMA_5))
        return op->time + pause_ms;
    // Other messages have their own queues, so that they never delay a page.
    bool pages = wf_way_is_page(p) && !p->low_priority;
    const char *queue = wf_arena_printf(op->arena, "%s %d", pages ? "pages" : "others",
                                        wf_way_retry_queue(pause_ms));
    int64_t last_slot = wf_mark(&op->s->db, WF_MARK_RETRY, provider, queue);
    wf_unix_ms at = wf_way_retry_time(p, provider, op->time, pause_ms, &last_slot);

    wf_mark_set(&op->s->db, WF_MARK_RETRY, provider, queue, last_slot);
    return at;
}
