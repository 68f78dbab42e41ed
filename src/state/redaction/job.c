// SPDX-License-Identifier: Apache-2.0
// Runs a redaction batch by batch, and records it.
#include "state/core/actors.h"
#include "state/core/events/audit.h"
#include "state/core/compaction_marks.h"
#include "state/core/due.h"
#include "state/core/events/events.h"
#include "state/core/queries/page.h"
#include "state/core/refuse.h"
#include "state/core/db/schema.h"
#include "state/alerts/alerts.h"
#include "state/chat/messages/chat.h"
#include "state/redaction/batch.h"
#include "state/redaction/redaction.h"

enum { PAUSE_MS = 10 };

#define NEWEST " FROM redaction_jobs WHERE id = (SELECT max(id) FROM redaction_jobs)"

bool wf_need_no_redaction(struct wf_op *op)
{
    return !wf_db_int(&op->s->db, 0, "SELECT length(sweep)" NEWEST, "") ||
           wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_REDACTION_RUNNING,
                     "another redaction is running: try again when it has finished");
}

static void prepare(struct wf_sweep_batch *b)
{
    size_t steps = b->redactor.steps;

    wf_redactor_init(&b->redactor, b->sweep);
    b->redactor.steps = steps;
    b->redactor.spare = wf_erasure_spares;
    b->redactor.ctx = b;
    b->redactor.keeps_placeholders = b->schema >= WF_SCHEMA_6;
    b->redactor.short_ends = b->schema >= WF_SCHEMA_4 && b->job->everywhere;
    b->archive.db = b->db;
}

// The cursor's cached block must not outlive a rewrite.
static void close_archive(struct wf_sweep_batch *b)
{
    wf_archive_close(&b->archive);
    b->archive = (struct wf_archive_cursor){.db = b->db};
}

static bool visit_events(struct wf_sweep_batch *b,
                         void (*visit)(struct wf_sweep_batch *b, uint64_t seq))
{
    _Static_assert(WF_SWEEP_STEPS / WF_SWEEP_WRITE < WF_EVENT_REWRITE_MAX,
                   "one event pins a batch");
    while (b->sweep->after_seq < (b->op ? b->op->s->meta.last_seq : b->last_seq)) {
        if (!wf_sweep_has_time(b))
            return false;
        visit(b, ++b->sweep->after_seq);
    }
    return true;
}

// True if the phase is complete.
static bool run_phase(struct wf_sweep_batch *b)
{
    switch (b->sweep->phase) {
    case WF_SWEEP_LEARN:
        wf_erasure_begin_learning(b);
        if (!visit_events(b, wf_erasure_learn))
            return false;
        b->sweep->after_seq = 0;
        wf_erasure_end_learning(b);
        prepare(b);
        return true;
    case WF_SWEEP_TABLES:
    case WF_SWEEP_TABLES_AGAIN:
        return wf_sweep_tables(b);
    default:
        return visit_events(b, wf_sweep_event);
    }
}

void wf_sweep_until(struct wf_sweep_batch *b, enum wf_sweep_phase end)
{
    prepare(b);
    while (b->sweep->phase < end && run_phase(b))
        b->sweep->phase++;
    close_archive(b);
}

// Appends an event that pins the events changed so far. It can never be redacted, so it has no display
// names, and no names of places that may contain the text.
static void record(struct wf_sweep_batch *b, const char *sentence)
{
    Wf__Event *e = wf_event_new(b->op, WF__EVENT__WHAT_REDACTION_JOB, "%s", sentence);

    e->redaction_job = wf_arena_clone(b->op->arena, &b->job->base);
    e->redaction_job->n_remaining = 0;
    if (b->rewrite.n > 0)
        wf_event_rewrite_commit(b->op, &b->rewrite, 0, e);
    else
        wf_event_append(b->op, 0, e);
}

static void record_progress(struct wf_sweep_batch *b)
{
    const Wf__RedactionJob *job = b->job;
    const Wf__Actor *caller = b->op->actor;

    b->op->actor = &wf_the_pager;
    record(b, wf_arena_printf(b->op->arena, "The %s of %s by %s %s",
                              *b->sweep->user ? "erasure" : "redaction", job->target,
                              job->started_by, job->finished_at ? "has finished" : "made changes"));
    b->op->actor = caller;
}

static void run_batch(struct wf_sweep_batch *b)
{
    struct wf_op *op = b->op;
    struct wf_bytes sweep = {(const uint8_t *)"", 0};

    wf_sweep_until(b, WF_SWEEP_FINISHED);
    if (b->sweep->phase < WF_SWEEP_FINISHED) {
        sweep = wf_row_pack(op->arena, &b->sweep->base);
        wf_due_set(op, WF_DUE_REDACTION, "", op->time + PAUSE_MS);
    } else {
        b->job->finished_at = wf_arena_time(op->arena, op->time);
        wf_compaction_request(op);
        wf_chat_refresh_briefs(op, (uint64_t)b->sweep->incident);
    }
    if (b->rewrite.n > 0 || b->job->finished_at)
        record_progress(b);
    struct wf_bytes doc = wf_row_pack(op->arena, &b->job->base);
    wf_db_run(&op->s->db, "REPLACE INTO redaction_jobs VALUES(?, ?, ?)", "ibb", (int64_t)b->job->id,
              doc.data, doc.len, sweep.data, sweep.len);
}

void wf_redaction_start(struct wf_sweep_batch *b)
{
    struct wf_op *op = b->op;
    Wf__RedactionJob *job = b->job;
    const Wf__Sweep *sweep = b->sweep;

    prepare(b);
    const char *reason = wf_redactor_replace(&b->redactor, op->arena, job->reason);
    job->reason = reason ? reason : job->reason;
    job->id = op->s->meta.last_seq + 1;
    job->started_by = op->actor->name;
    job->started_at = wf_arena_time(op->arena, op->time);
    if (sweep->seq != 0)
        wf_sweep_event(b, sweep->seq);
    close_archive(b);
    const char *sentence =
        wf_arena_printf(op->arena, "%s %s %s%s%s", job->started_by,
                        *sweep->user ? "erased the personal data of" : "redacted text of",
                        job->target, *job->reason ? ": " : "", job->reason);
    record(b, sentence);
    wf_audit_change(op, job->target, sentence, job->id);
    run_batch(b);
}

static void redact_key(struct wf_op *op, int64_t number)
{
    Wf__Alert *m = wf_alert_read(&op->s->db, op->arena, number);

    if (!m)
        return;
    m->signal->key = WF_REDACTED;
    m->redact_key = false;
    struct wf_bytes doc = wf_row_pack(op->arena, &m->base);
    wf_db_run(&op->s->db, "UPDATE alerts SET doc = ? WHERE id = ?", "bi", doc.data, doc.len,
              number);
    wf_compaction_request(op);
}

void wf_redaction_fall_due(struct wf_op *op, const char *id)
{
    struct wf_db *db = &op->s->db;
    struct wf_sweep_batch b = wf_sweep_batch_of(op);

    if (*id) {
        redact_key(op, wf_alert_number(id));
        return;
    }
    b.job = wf_rows_doc(db, op->arena, &wf__redaction_job__descriptor,
                        wf_db_query(db, "SELECT doc" NEWEST, ""));
    b.sweep = wf_rows_doc(db, op->arena, &wf__sweep__descriptor,
                          wf_db_query(db, "SELECT sweep" NEWEST, ""));
    if (!b.job || !b.sweep || b.job->finished_at)
        return;
    run_batch(&b);
}

int wf_query_redactions(struct wf_state_reader *r, const Wf__ListRedactionsRequest *q,
                        ProtobufCMessage **out, struct wf_err *err)
{
    Wf__ListRedactionsResponse *answer =
        WF_NEW(&r->arena, Wf__ListRedactionsResponse, wf__list_redactions_response__init);
    struct wf_page page;
    int rc = wf_page_begin(&page, q->page_size, q->page_token, err);

    *out = &answer->base;
    if (rc != WF_OK || wf_schema_version(r->db) < WF_SCHEMA_3)
        return rc;
    answer->jobs = wf_reader_rows(r, page.size);
    sqlite3_stmt *rows = wf_db_query(
        r->db, "SELECT doc FROM redaction_jobs WHERE id < ? ORDER BY id DESC", "i", page.below);
    while (wf_db_next(r->db, rows)) {
        Wf__RedactionJob *job = wf_row_doc(r->db, &r->arena, &wf__redaction_job__descriptor, rows);
        if (!job || !wf_page_take(&page, &job->base, (int64_t)job->id))
            break;
        answer->jobs[answer->n_jobs++] = job;
    }
    wf_db_done(rows);
    answer->next_page_token = wf_page_next(&page, &r->arena);
    return WF_OK;
}
