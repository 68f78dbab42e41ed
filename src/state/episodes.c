// SPDX-License-Identifier: Apache-2.0
#include "state/episodes.h"

#include <string.h>

#include "proto/time.h"
#include "state/alerts.h"
#include "state/reader.h"
#include "state/route.h"
#include "state/rows.h"
#include "state/spooled.h"

// All keys share so many rows. A key that is taken for another costs one page more, at worst.
enum { BUCKETS = 4096 };
enum { NO_END = 1 }; // as WF_MARK_UNENDED: a resolve may be lost, but none is known

static const char *bucket_of(struct wf_op *op, const char *key)
{
    uint8_t hash[WF_HASH_SIZE];

    wf_hash_pair(key, strlen(key), "", 0, hash);
    return wf_arena_printf(op->arena, "%x", (hash[0] << 8 | hash[1]) % BUCKETS);
}

static wf_unix_ms end_of(struct wf_op *op, const Wf__Alert *m)
{
    return op->s->may_have.unended ? wf_mark(&op->s->db, WF_MARK_UNENDED, m->id, "") : 0;
}

void wf_episode_resolved(struct wf_op *op, const char *key)
{
    if (*key)
        wf_db_run(&op->s->db,
                  "INSERT INTO marks VALUES(?, ?, '', ?) ON CONFLICT DO UPDATE SET n = max(n, ?3)",
                  "isi", (int64_t)WF_MARK_RESOLVED, bucket_of(op, key), wf_when(op));
}

void wf_episode_opened(struct wf_op *op, const Wf__Alert *m)
{
    if (!*m->signal->key)
        return;
    wf_unix_ms at = wf_mark(&op->s->db, WF_MARK_RESOLVED, bucket_of(op, m->signal->key), "");

    wf_episode_over(op, m, at > wf_when(op) ? at : NO_END);
}

void wf_episode_over(struct wf_op *op, const Wf__Alert *m, wf_unix_ms at)
{
    if (at > end_of(op, m))
        wf_mark_set(&op->s->db, WF_MARK_UNENDED, m->id, "", at);
    op->s->may_have.unended = true;
}

void wf_episode_forget(struct wf_op *op, const Wf__Alert *m)
{
    if (op->s->may_have.unended)
        wf_marks_drop(&op->s->db, WF_MARK_UNENDED, m->id);
}

bool wf_episode_take(struct wf_op *op, const Wf__Alert *m)
{
    wf_unix_ms end = end_of(op, m);

    if (end <= NO_END || end > wf_when(op))
        return false;
    wf_mark_set(&op->s->db, WF_MARK_UNENDED, m->id, "", NO_END);
    return true;
}

// A Prometheus that restarts says that its alerts begin anew. So that counts only where a spool had a part.
bool wf_episode_begins(struct wf_op *op, const char *service, const Wf__IntakeItem *item)
{
    if (item->began_ms == 0 || !(op->spooled || op->s->may_have.unended))
        return false;
    const Wf__Alert *m =
        wf_alert_read(&op->s->db, op->arena, wf_route_alert(op, service, item->signal->key));

    return m && (op->spooled || end_of(op, m) != 0) &&
           wf_episode_is_later(item->began_ms, wf_timestamp_ms(m->repeated_at), wf_when(op));
}

bool wf_episode_is_news(struct wf_state_reader *r, int64_t alert, const Wf__IntakeItem *item,
                        wf_unix_ms now)
{
    wf_unix_ms end = wf_mark(r->db, WF_MARK_UNENDED, wf_alert_id(&r->arena, alert), "");

    if (end != NO_END)
        return end != 0;
    const Wf__Alert *m = wf_alert_read(r->db, &r->arena, alert);

    return m && wf_episode_is_later(item->began_ms, wf_timestamp_ms(m->repeated_at), now);
}
