// SPDX-License-Identifier: Apache-2.0
#include "state/degraded/lost_time.h"

#include "base/limits/delivery.h"
#include "state/core/db/rows.h"
#include "state/outbox/slices.h"
#include "state/integrations/episodes.h"
#include "state/outages/cause_tables.h"

// A code lasts a day at most, and a phone hardly has a block of them in use (domain/pager/delivery/throttle.h).
// The first block is for ordinary days; incarnations take turns with the others.
enum { BLOCK = 200, BLOCKS = WF_REPLY_CODE_MAX / BLOCK };
enum { NOT_YET = -1 };

static void mark(struct wf_db *db, uint64_t incarnation, wf_unix_ms end)
{
    if (wf_mark(db, WF_MARK_LOST, "", "end") != NOT_YET) {
        wf_mark_set(db, WF_MARK_LOST, "", "alert",
                    wf_db_int(db, 0, "SELECT max(id) FROM alerts", ""));
        wf_mark_set(db, WF_MARK_LOST, "", "page",
                    wf_db_int(db, 0, "SELECT max(id) FROM pages", ""));
    }
    wf_mark_set(db, WF_MARK_LOST, "", "end", end);
    wf_mark_set(db, WF_MARK_LOST, "", "code",
                (int64_t)((incarnation - 2) % BLOCKS + 1) * BLOCK + 1);
}

int wf_state_lose_time(struct wf_state *s, uint64_t incarnation, struct wf_err *err)
{
    mark(&s->db, incarnation, NOT_YET);
    wf_mark_set(&s->db, WF_MARK_LOST, "", "backup", s->meta.time);
    wf_episodes_doubt_all(s); // a spool may be merged before the record says "restored"
    return wf_db_fault(&s->db, err);
}

void wf_lost_time_end(struct wf_op *op)
{
    mark(&op->s->db, op->s->meta.incarnation, op->time);
    wf_episodes_doubt_all(op->s);
    if (wf_db_int(&op->s->db, 0, "SELECT 1 FROM leaders", "") || wf_has_causes(op))
        wf_alerts_look(op, "*");
}

// Returns when the lost time has ended; 0 if that is more than a day from now, or there was none.
static wf_unix_ms ended(struct wf_op *op)
{
    wf_unix_ms at = wf_mark(&op->s->db, WF_MARK_LOST, "", "end");

    if (at == NOT_YET)
        return op->time;
    return at > op->time - WF_ANSWER_MS && at < op->time + WF_ANSWER_MS ? at : 0;
}

bool wf_lost_time_had(struct wf_op *op, const Wf__Page *p, wf_unix_ms meant)
{
    wf_unix_ms end = ended(op);

    return end != 0 &&
           (meant < end || (p->n_attempts > 0 && p->attempts[p->n_attempts - 1]->repeat) ||
            wf_page_wanted_before(&op->s->db, p, end));
}

bool wf_lost_time_gave(struct wf_op *op, const char *what, uint64_t number, wf_unix_ms said)
{
    return said < ended(op) && number > (uint64_t)wf_mark(&op->s->db, WF_MARK_LOST, "", what);
}

bool wf_lost_time_ended_after(struct wf_op *op, wf_unix_ms at)
{
    return at < ended(op);
}

bool wf_is_from_backup(struct wf_op *op, wf_unix_ms at)
{
    wf_unix_ms end = wf_mark(&op->s->db, WF_MARK_LOST, "", "backup");

    return wf_has_schema(op, WF_SCHEMA_6) && at <= end && end <= op->time;
}

bool wf_lost_time_exists(struct wf_db *db)
{
    return wf_mark(db, WF_MARK_LOST, "", "end") != 0;
}

int64_t wf_lost_time_first_code(struct wf_op *op)
{
    return ended(op) != 0 ? wf_mark(&op->s->db, WF_MARK_LOST, "", "code") : 1;
}
