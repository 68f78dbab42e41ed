// SPDX-License-Identifier: Apache-2.0
#include "state/integrations/episodes.h"

#include <string.h>
#include <sys/param.h>

#include "proto/time.h"
#include "state/core/queries/reader.h"
#include "state/core/db/rows.h"
#include "state/alerts/alerts.h"
#include "state/escalation/escalation.h"
#include "state/degraded/early_answers.h"
#include "state/degraded/spooled.h"

// All keys share so many rows. A key that is taken for another costs one page more, at worst.
enum { BUCKETS = 4096 };
enum { AHEAD_MS = 60000 };
enum { NO_END = 1 };    // as WF_MARK_UNENDED: a resolve may be lost, but none is known
#define FROM   "from"   // as its part: the earliest time at which it may have been over
#define WANTED "wanted" // as its part: see wf_episode_wants()
#define START  "start"  // as its part: the latest that the source has named

static int64_t bucket_of(const char *key)
{
    uint8_t hash[WF_HASH_SIZE];

    wf_hash_pair(key, strlen(key), "", 0, hash);
    return (hash[0] << 8 | hash[1]) % BUCKETS;
}

static wf_unix_ms end_of(struct wf_op *op, const Wf__Alert *m)
{
    return op->s->may_have.unended ? wf_mark(&op->s->db, WF_MARK_UNENDED, m->id, "") : 0;
}

void wf_episode_resolved(struct wf_op *op, const char *key)
{
    if (*key)
        wf_db_run(&op->s->db,
                  "INSERT INTO resolves VALUES(?1, ?2, 0) ON CONFLICT DO UPDATE"
                  " SET latest = max(latest, ?2), previous = max(previous, min(latest, ?2))",
                  "ii", bucket_of(key), wf_when(op));
}

wf_unix_ms wf_episode_last_resolve(struct wf_op *op, const char *key)
{
    return wf_db_int(&op->s->db, 0, "SELECT latest FROM resolves WHERE bucket = ?", "i",
                     bucket_of(key));
}

void wf_episode_opened(struct wf_op *op, const Wf__Alert *m)
{
    if (!*m->signal->key)
        return;
    wf_unix_ms last = wf_episode_last_resolve(op, m->signal->key), opened = wf_when(op);
    bool several = wf_db_int(&op->s->db, 0, "SELECT previous FROM resolves WHERE bucket = ?", "i",
                             bucket_of(m->signal->key)) > opened;

    wf_episode_over(op, m, several ? opened : last, last > opened ? last : NO_END);
}

void wf_episode_over(struct wf_op *op, const Wf__Alert *m, wf_unix_ms from, wf_unix_ms until)
{
    struct wf_db *db = &op->s->db;
    wf_unix_ms end = end_of(op, m);

    if (until > NO_END && (end <= NO_END || from < wf_mark(db, WF_MARK_UNENDED, m->id, FROM)))
        wf_mark_set(db, WF_MARK_UNENDED, m->id, FROM, from);
    if (until > end)
        wf_mark_set(db, WF_MARK_UNENDED, m->id, "", until);
    op->s->may_have.unended = true;
}

void wf_episode_unheard(struct wf_op *op, const Wf__Alert *m)
{
    wf_episode_over(op, m, 0, NO_END);
}

wf_unix_ms wf_episode_doubted_until(struct wf_db *db, const Wf__Alert *m)
{
    wf_unix_ms end = wf_mark(db, WF_MARK_UNENDED, m->id, "");

    return end > NO_END ? end : 0;
}

void wf_episode_may_be_over(struct wf_op *op, struct wf_alert *a)
{
    if (wf_timestamp_ms(a->m->repeated_at) > wf_when(op))
        wf_alert_fire_anew(op, a, wf_timestamp_ms(a->m->repeated_at));
    else
        wf_episode_over(op, a->m, wf_when(op), wf_when(op));
}

void wf_episode_wants(struct wf_op *op, const Wf__Alert *m, wf_unix_ms at)
{
    if (m->service[0] != '\0' && at > wf_episode_wanted_at(op, m))
        wf_mark_set(&op->s->db, WF_MARK_UNENDED, m->id, WANTED, at);
}

wf_unix_ms wf_episode_wanted_at(struct wf_op *op, const Wf__Alert *m)
{
    return wf_mark(&op->s->db, WF_MARK_UNENDED, m->id, WANTED);
}

void wf_episodes_doubt_all(struct wf_state *s)
{
    wf_db_run(&s->db, "DELETE FROM marks WHERE kind = ? AND part = ?", "is",
              (int64_t)WF_MARK_UNENDED, FROM);
    wf_db_run(&s->db,
              "REPLACE INTO marks SELECT ?, 'ALT-' || id, '', ? FROM open_alerts"
              " WHERE owner NOT GLOB '@*'",
              "ii", (int64_t)WF_MARK_UNENDED, s->meta.time);
    s->may_have.unended = true;
}

void wf_episodes_set_back(struct wf_op *op)
{
    wf_early_answers_set_back(op);
    wf_db_run(&op->s->db,
              "UPDATE marks SET n = ?1 WHERE n > ?1 AND (kind = ?2 OR kind = ?3 AND part = 'well')",
              "iii", op->time, (int64_t)WF_MARK_UNENDED, (int64_t)WF_MARK_BEAT);
    wf_db_run(&op->s->db,
              "UPDATE resolves SET latest = ?1, previous = min(previous, ?1) WHERE latest > ?1",
              "i", op->time);
}

void wf_episode_forget(struct wf_op *op, const Wf__Alert *m)
{
    wf_marks_drop(&op->s->db, WF_MARK_UNENDED, m->id);
}

// A firing that only may be new begins now. By its own time all steps would be due at once.
wf_unix_ms wf_episode_take(struct wf_op *op, const Wf__Alert *m)
{
    wf_unix_ms end = end_of(op, m);

    if (end <= NO_END || wf_when(op) < wf_mark(&op->s->db, WF_MARK_UNENDED, m->id, FROM))
        return 0;
    if (wf_when(op) < end)
        return op->s->alone ? wf_when(op) : op->time;
    wf_mark_set(&op->s->db, WF_MARK_UNENDED, m->id, "", NO_END);
    return wf_when(op);
}

wf_unix_ms wf_episode_start(const Wf__IntakeItem *item, wf_unix_ms now)
{
    return item->began_ms > 0 && item->began_ms <= now + AHEAD_MS ? item->began_ms : 0;
}

bool wf_episode_has_moved(struct wf_op *op, int64_t alert, const Wf__IntakeItem *item)
{
    wf_unix_ms start = alert ? wf_episode_start(item, wf_when(op)) : 0;

    return start > 0 &&
           start > wf_mark(&op->s->db, WF_MARK_UNENDED, wf_alert_id(op->arena, alert), START);
}

void wf_episode_first(struct wf_op *op, const Wf__Alert *m, const Wf__IntakeItem *item)
{
    wf_mark_set(&op->s->db, WF_MARK_UNENDED, m->id, START, wf_episode_start(item, wf_when(op)));
}

// A Prometheus that restarts says that its alerts begin anew. So that counts only where a spool had a part.
bool wf_episode_begins(struct wf_op *op, int64_t alert, const Wf__IntakeItem *item)
{
    wf_unix_ms start = wf_episode_start(item, wf_when(op));
    struct wf_db *db = &op->s->db;

    if (start == 0 || alert == 0)
        return false;
    const char *id = wf_alert_id(op->arena, alert);
    wf_unix_ms heard = wf_mark(db, WF_MARK_UNENDED, id, START);

    if (start <= heard)
        return false;
    wf_mark_set(db, WF_MARK_UNENDED, id, START, start);
    if (heard == 0 || op->spooled)
        return heard != 0;
    if (wf_mark(db, WF_MARK_UNENDED, id, "") == 0)
        return false;
    wf_mark_set(db, WF_MARK_UNENDED, id, "", 0); // the cluster hears all resolves from here on
    return true;
}

enum wf_episode_news wf_episode_news(struct wf_state_reader *r, int64_t alert,
                                     const Wf__IntakeItem *item, wf_unix_ms now)
{
    sqlite3_stmt *q =
        wf_db_query(r->db, "SELECT part, n FROM marks WHERE kind = ? AND name = 'ALT-' || ?", "ii",
                    (int64_t)WF_MARK_UNENDED, alert);
    wf_unix_ms end = 0, start = 0;

    while (wf_db_next(r->db, q)) {
        const char *part = wf_db_text(q, 0);
        if (*part == '\0')
            end = sqlite3_column_int64(q, 1);
        else if (strcmp(part, START) == 0)
            start = sqlite3_column_int64(q, 1);
    }
    bool moved = wf_episode_start(item, now) > start;

    return end > NO_END || (end == NO_END && moved) ? WF_FIRES_ANEW
           : moved                                  ? WF_START_MOVED
                                                    : WF_REPEATS;
}
