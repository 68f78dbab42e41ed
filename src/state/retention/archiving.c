// SPDX-License-Identifier: Apache-2.0
#include "state/retention/archiving.h"

#include "base/limits/state.h"
#include "proto/time.h"
#include "state/core/events/audit.h"
#include "state/core/due.h"
#include "state/core/events/event_archive.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/alerts/alerts.h"
#include "state/alerts/ledger.h"
#include "state/degraded/spooled.h"

// Names the timer and two marks: "days" is the setting, and "next" the seq at which the sweep resumes.
#define NAME "archive"

enum { DAY_MS = 86400000, PAUSE_MS = 50 };
// What counts towards a tick's WF_DUE_STEP.
enum { BLOCK_WORK = WF_DUE_STEP / 4, BYTES_PER_WORK = 8192 };

void wf_archiving_set(struct wf_op *op, const Wf__SetEventArchiveRequest *r)
{
    if (r->days != 0 &&
        !wf_need_range(op, "days", r->days, WF_RETENTION_DAYS_MIN, WF_RETENTION_DAYS_MAX))
        return;
    const char *text =
        r->days ? wf_arena_printf(op->arena, "%s set alert events to be archived after %u days",
                                  op->display, r->days)
                : wf_arena_printf(op->arena, "%s turned off event archiving", op->display);
    wf_marks_drop(&op->s->db, WF_MARK_OLD, NAME);
    wf_mark_set(&op->s->db, WF_MARK_OLD, NAME, "days", r->days);
    wf_due_set(op, WF_DUE_ARCHIVE, NAME, r->days ? op->time : 0);
    wf_ledger_put(op, op->actor, 0, wf_ledger_record(op, WF__PAGER_ACTION__RETENTION, 0), text);
    wf_audit_change(op, "retention", text, op->s->meta.last_seq);
    WF_ANSWER(op, Wf__SetEventArchiveResponse, wf__set_event_archive_response__init)->days =
        r->days;
}

Wf__EventArchive *wf_archiving_status(struct wf_db *db, struct wf_arena *a)
{
    Wf__EventArchive *status = WF_NEW(a, Wf__EventArchive, wf__event_archive__init);
    struct wf_archive_size size = wf_archive_totals(db);

    status->days = (uint32_t)wf_mark(db, WF_MARK_OLD, NAME, "days");
    status->events = (uint64_t)size.events;
    status->original_bytes = (uint64_t)size.original_bytes;
    status->bytes = (uint64_t)size.bytes;
    return status->days != 0 || status->events != 0 ? status : NULL;
}

// The event itself is older than the cutoff.
static bool should_archive(struct wf_op *op, const Wf__Event *e, wf_unix_ms cutoff)
{
    struct wf_db *db = &op->s->db;

    if (!e || e->what_case != WF__EVENT__WHAT_PAGER || e->n_pins > 0)
        return false;
    if (e->pager->alert_id[0] == '\0')
        return e->pager->page_key[0] != '\0';
    const Wf__Alert *alert =
        wf_alert_read(db, op->arena, wf_spooled_alert(db, wf_alert_number(e->pager->alert_id)));
    if (!alert) // retention has deleted it
        return true;
    return alert->state == WF__ALERT_STATE__RESOLVED &&
           wf_timestamp_ms(alert->resolved_at) <= cutoff;
}

// Archives the old events from first to before end, which lie in one block.
static void sweep_block(struct wf_op *op, int64_t first, int64_t end, wf_unix_ms cutoff)
{
    struct wf_db *db = &op->s->db;
    struct wf_archive_cursor archive = {.db = db};
    struct wf_arena_mark start = wf_arena_here(op->arena);
    int64_t moved[WF_BLOCK_SLOTS];
    size_t n = 0, bytes = 0;
    sqlite3_stmt *q =
        wf_db_query(db,
                    "SELECT canonical, hash, seq FROM events WHERE seq >= ? AND seq < ?"
                    " AND incident IS NULL AND at <= ? ORDER BY seq",
                    "iii", first, end, cutoff);

    while (wf_db_next(db, q)) {
        struct wf_arena_mark mark = wf_arena_here(op->arena);
        size_t len = (size_t)sqlite3_column_bytes(q, 0);
        bool old = len <= WF_BLOCK_EVENT_MAX &&
                   should_archive(op, wf_row_doc(db, op->arena, &wf__event__descriptor, q), cutoff);
        wf_arena_back(op->arena, mark);
        bytes += len;
        if (!old)
            continue;
        struct wf_event_slot slot = {
            .canonical = {wf_arena_copy(op->arena, sqlite3_column_blob(q, 0), len), len}};
        wf_db_blob(q, 1, slot.hash, WF_HASH_SIZE);
        moved[n] = sqlite3_column_int64(q, 2);
        wf_archive_put(&archive, (uint64_t)moved[n++], &slot);
    }
    wf_archive_close(&archive);
    wf_arena_back(op->arena, start);
    for (size_t i = 0; i < n; i++)
        wf_db_run(db, "DELETE FROM events WHERE seq = ?", "i", moved[i]);
    op->work += (n > 0 ? BLOCK_WORK : 1) + (unsigned)(bytes / BYTES_PER_WORK);
}

// Sweeps the block of the next live event. Returns the seq at which to resume, or 0 at the end.
static int64_t sweep_from(struct wf_op *op, int64_t seq, wf_unix_ms cutoff)
{
    struct wf_db *db = &op->s->db;
    int64_t newest = (int64_t)op->s->meta.last_seq;
    int64_t first = wf_db_int(db, newest, "SELECT min(seq) FROM events WHERE seq >= ?", "i", seq);
    wf_unix_ms at = wf_db_int(db, op->time, "SELECT at FROM events WHERE seq = ?", "i", first);

    // An event in the future means that time was set back, so older events may follow it.
    if (first >= newest || (at > cutoff && at <= op->time))
        return 0;
    int64_t end = (first / WF_BLOCK_SLOTS + 1) * WF_BLOCK_SLOTS;
    sweep_block(op, first, end < newest ? end : newest, cutoff);
    return end;
}

void wf_archiving_sweep(struct wf_op *op, const char *id)
{
    struct wf_db *db = &op->s->db;
    wf_unix_ms cutoff = op->time - wf_mark(db, WF_MARK_OLD, NAME, "days") * DAY_MS;
    int64_t next = wf_mark(db, WF_MARK_OLD, NAME, "next");

    do
        next = sweep_from(op, next, cutoff);
    while (next != 0 && op->work < WF_DUE_STEP);
    wf_mark_set(db, WF_MARK_OLD, NAME, "next", next);
    wf_due_set(op, WF_DUE_ARCHIVE, id, op->time + (next != 0 ? PAUSE_MS : DAY_MS));
}
