// SPDX-License-Identifier: Apache-2.0
#include "state/outages/nearby_alerts.h"

#include "proto/time.h"
#include "state/core/db/rows.h"

enum {
    READ_MAX = 15000, // in each direction, to limit the work of one command
    // Numbers follow the time, except for alerts that a server accepted without a quorum.
    MISSES_MAX = 100,
};

void wf_nearby_alerts(struct wf_db *db, int64_t near, wf_unix_ms from, wf_unix_ms until,
                      void (*visit)(void *ctx, const Wf__Alert *m), void *ctx)
{
    static const char *const directions[] = {
        "SELECT doc FROM open_alerts CROSS JOIN alerts USING(id) WHERE id < ? ORDER BY id DESC",
        "SELECT doc FROM open_alerts CROSS JOIN alerts USING(id) WHERE id >= ? ORDER BY id"};
    struct wf_arena own;

    wf_arena_init(&own, SIZE_MAX);
    for (size_t i = 0; i < 2; i++) {
        sqlite3_stmt *q = wf_db_query(db, directions[i], "i", near);
        for (int n = 0, misses = 0; n < READ_MAX && misses < MISSES_MAX && wf_db_next(db, q); n++) {
            struct wf_arena_mark mark = wf_arena_here(&own);
            const Wf__Alert *m = wf_row_doc(db, &own, &wf__alert__descriptor, q);
            wf_unix_ms opened = m ? wf_timestamp_ms(m->triggered_at) : 0;
            misses = m && from <= opened && opened <= until ? 0 : misses + 1;
            if (misses == 0 && m->urgency == WF__URGENCY__HIGH &&
                wf_is_ordinary_alert(db, m->signal, m))
                visit(ctx, m);
            wf_arena_back(&own, mark);
        }
        wf_db_done(q);
    }
    wf_arena_free(&own);
}

void wf_alerts_near_cause(struct wf_db *db, const struct wf_cause *cause,
                          void (*visit)(void *ctx, const Wf__Alert *m), void *ctx)
{
    wf_nearby_alerts(db, cause->alert, cause->opened_at - WF_CAUSE_WINDOW_MS,
                     cause->planned ? INT64_MAX : cause->began_at + WF_CAUSE_WINDOW_MS, visit, ctx);
}
