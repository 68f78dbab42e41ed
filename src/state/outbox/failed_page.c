// SPDX-License-Identifier: Apache-2.0
#include "state/outbox/failed_page.h"

#include "state/core/due.h"
#include "state/outbox/outbox.h"
#include "state/outbox/reroute.h"
#include "state/outbox/waiting.h"

enum { GOES_LAST = 2 }; // the column may_pass of every low-urgency alert, from schema 7

// The rows of the page ?2, for the alerts from ?3 to ?4, whose person is still to be paged.
#define LIVE                                                                                       \
    " FROM told x INDEXED BY told_live WHERE page = ?2 AND live AND alert BETWEEN ?3 AND ?4"

static void pass_urgent(struct wf_db *db, const Wf__Page *p, const struct wf_slice *s,
                        bool schema_7)
{
    wf_db_run(db,
              "INSERT OR IGNORE INTO " WF_WAITING_ROW
              " SELECT ?1, 1, 1, owner, alert, rank, since, ?5, ?6" LIVE
              " AND rank < ?7" WF_IS_NEWS WF_RENEW_PASSED("?8"),
              "iiiiisii", s->contact, s->page, s->first, s->last, s->at, p->text,
              (int64_t)WF_RANK_LOW, (int64_t)schema_7);
}

static void pass_low(struct wf_db *db, struct wf_arena *a, const Wf__Page *p,
                     const struct wf_slice *s, bool all, int64_t may_pass)
{
    wf_db_run(db,
              "INSERT OR IGNORE INTO " WF_WAITING_ROW
              " SELECT ?1, 1, ?8, owner, alert, rank, since, ?5, ?6" LIVE " AND rank > ?7"
              " AND (?9 OR alert = ?10 OR " WF_TOLD_OPERATORS ")" WF_IS_NEWS,
              "iiiiisiiii", s->contact, s->page, s->first, s->last, s->at, p->text,
              (int64_t)WF_RANK_LOW, may_pass, (int64_t)all, wf_reroute_own_alert(db, a, p));
}

static void tell(struct wf_db *db, const struct wf_slice *s)
{
    wf_db_run(db, WF_DUE_INSERT "SELECT ?1, alert, ?5" LIVE WF_DUE_SOONER, "iiiii",
              (int64_t)WF_DUE_UNREACHED, s->page, s->first, s->last, s->at);
}

static struct wf_slice whole(const Wf__Page *p, int64_t contact, wf_unix_ms at)
{
    return (struct wf_slice){
        .page = (int64_t)p->number, .contact = contact, .at = at, .last = INT64_MAX};
}

bool wf_failed_page_pass(struct wf_op *op, const Wf__Page *p, enum wf_job job, int64_t contact,
                         int64_t may_pass)
{
    struct wf_slice all = whole(p, contact, op->time);

    if (wf_slices_apply_to_failed(op, p)) {
        wf_slices_fail(op, p, job, contact, op->time);
        return true;
    }
    if (job == WF_JOB_PASS_URGENT)
        pass_urgent(&op->s->db, p, &all, wf_has_schema(op, WF_SCHEMA_7));
    else
        pass_low(&op->s->db, op->arena, p, &all, job == WF_JOB_PASS_LOW, may_pass);
    return wf_due_count_rows(op) > 0;
}

void wf_failed_page_tell(struct wf_op *op, const Wf__Page *p, wf_unix_ms at)
{
    struct wf_slice all = whole(p, 0, at);

    if (wf_slices_apply_to_failed(op, p)) {
        wf_slices_fail(op, p, WF_JOB_TELL, 0, at);
        return;
    }
    wf_slices_before_page(op, p);
    tell(&op->s->db, &all);
    wf_due_count_rows(op);
}

bool wf_failed_page_slice(struct wf_db *db, const struct wf_slice *s, enum wf_job job)
{
    struct wf_arena arena;

    if (!wf_db_int(db, 0, "SELECT 1" LIVE, "iiii", s->contact, s->page, s->first, s->last))
        return false;
    if (job == WF_JOB_TELL) {
        tell(db, s);
        return true;
    }
    wf_arena_init_sure(&arena);
    const Wf__Page *p = wf_outbox_read(db, &arena, s->page);
    if (p && job == WF_JOB_PASS_URGENT)
        pass_urgent(db, p, s, true);
    else if (p)
        pass_low(db, &arena, p, s, job == WF_JOB_PASS_LOW, GOES_LAST);
    wf_arena_free(&arena);
    return true;
}
