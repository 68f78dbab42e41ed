// SPDX-License-Identifier: Apache-2.0
#include "state/notices/handoff_notes.h"

#include <string.h>
#include <sys/param.h>

#include "base/limits/schedules.h"
#include "proto/time.h"
#include "state/core/due.h"
#include "state/core/refuse.h"
#include "state/core/db/schema.h"
#include "state/core/resources/things.h"
#include "state/oncall/shifts.h"
#include "state/alerts/ledger.h"
#include "state/notices/notices.h"

static const wf_unix_ms DAY = 86400000;
enum { NOTE_MAX = 2000, SHOWN_DAYS = 35, WAITING_DAYS = 100 };

struct note {
    Wf__HandoffNote *m;
    bool sent;
    const Wf__Shift *to; // the recipients' first shift; NULL: none is known
    wf_unix_ms arrives;  // the start of that shift, or INT64_MAX
    wf_unix_ms ends;
};

static bool shift_has_all(const Wf__Shift *s, const Wf__Shift *others)
{
    for (size_t i = 0; i < others->n_users; i++)
        if (!wf_shift_has(s, others->users[i]))
            return false;
    return true;
}

// Finds the recipients of a note that belongs to the author's shift at the time during.
static void address(struct wf_db *db, struct wf_arena *a, const char *schedule, wf_unix_ms during,
                    struct note *note)
{
    const struct wf_shifts_asked q = {.from = during,
                                      .until = during + (WAITING_DAYS + SHOWN_DAYS) * DAY,
                                      .max = WF_SHIFTS_SHOWN_MAX};
    const char *author = note->m->author;
    Wf__Shift **list;
    size_t n = wf_shifts_find(db, a, schedule, &q, &list), i = 0;

    while (i < n && (list[i]->n_users == 0 || wf_shift_has(list[i], author)))
        i++;
    note->to = i < n ? list[i] : NULL;
    note->arrives = note->to ? wf_timestamp_ms(note->to->starts_at) : INT64_MAX;
    note->ends = note->to ? note->arrives + SHOWN_DAYS * DAY : during + WAITING_DAYS * DAY;
    while (i < n && (list[i]->n_users == 0 ||
                     (shift_has_all(list[i], note->to) && !wf_shift_has(list[i], author))))
        i++;
    if (i < n)
        note->ends = MIN(note->ends, wf_timestamp_ms(list[i]->starts_at));
}

// Reads the schedule's first note whose author's name follows after.
static bool next_note(struct wf_db *db, struct wf_arena *a, const char *schedule, const char *after,
                      struct note *out)
{
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT author, text, written_at, during, sent FROM handoff_notes"
                                  " WHERE schedule = ? AND author > ? ORDER BY author LIMIT 1",
                                  "ss", schedule, after);

    if (!wf_db_next(db, q))
        return false;
    *out = (struct note){.m = WF_NEW(a, Wf__HandoffNote, wf__handoff_note__init),
                         .sent = sqlite3_column_int(q, 4) != 0};
    out->m->author = wf_arena_text(a, wf_db_text(q, 0));
    out->m->text = wf_arena_text(a, wf_db_text(q, 1));
    out->m->written_at = wf_arena_time(a, sqlite3_column_int64(q, 2));
    wf_unix_ms during = sqlite3_column_int64(q, 3);
    wf_db_done(q);
    address(db, a, schedule, during, out);
    return true;
}

void wf_handoff_notes_read(struct wf_db *db, struct wf_arena *a, wf_unix_ms at, Wf__Handoff *h)
{
    struct note note;

    if (wf_schema_version(db) < WF_SCHEMA_4)
        return;
    for (const char *after = ""; next_note(db, a, h->schedule, after, &note);
         after = note.m->author) {
        if (at < note.arrives && at < note.ends)
            h->outgoing_notes = wf_arena_grow(a, h->outgoing_notes, h->n_outgoing_notes++, note.m);
        else if (at < note.ends)
            h->notes = wf_arena_grow(a, h->notes, h->n_notes++, note.m);
    }
}

bool wf_handoff_notes_exist(struct wf_op *op, const char *schedule)
{
    return wf_has_schema(op, WF_SCHEMA_4) &&
           wf_db_int(&op->s->db, 0, "SELECT 1 FROM handoff_notes WHERE schedule = ?", "s",
                     schedule) != 0;
}

static void delete_note(struct wf_op *op, const char *schedule, const char *author)
{
    wf_db_run(&op->s->db, "DELETE FROM handoff_notes WHERE schedule = ? AND author = ?", "ss",
              schedule, author);
}

static void send_note(struct wf_op *op, const char *schedule, const struct note *note,
                      const Wf__Shift *told)
{
    const char *text = wf_arena_printf(op->arena, "%s left you a note in %s: %s", note->m->author,
                                       schedule, note->m->text);

    wf_db_run(&op->s->db, "UPDATE handoff_notes SET sent = 1 WHERE schedule = ? AND author = ?",
              "ss", schedule, note->m->author);
    for (size_t i = 0; i < note->to->n_users; i++)
        if (!told || !wf_shift_has(told, note->to->users[i]))
            wf_notices_tell_of_shifts(op, note->to->users[i], schedule,
                                      WF_NOTICE(HANDOFF_NOTE, text, .user = note->m->author,
                                                .id = schedule, .text = note->m->text));
}

void wf_handoff_notes_settle(struct wf_op *op, const char *schedule, const Wf__Shift *told)
{
    struct note note;

    if (!wf_has_schema(op, WF_SCHEMA_4))
        return;
    for (const char *after = ""; next_note(&op->s->db, op->arena, schedule, after, &note);
         after = note.m->author) {
        op->work++;
        if (op->time >= note.ends)
            delete_note(op, schedule, note.m->author);
        else if (op->time >= note.arrives && !note.sent)
            send_note(op, schedule, &note, told);
    }
}

void wf_handoff_notes_drop(struct wf_op *op, const char *schedule)
{
    if (wf_has_schema(op, WF_SCHEMA_4))
        wf_db_run(&op->s->db, "DELETE FROM handoff_notes WHERE schedule = ?", "s", schedule);
}

// Returns the latest moment, up to now, at which the caller was on call; 0: none lately.
static wf_unix_ms last_on_call(struct wf_op *op, const char *schedule)
{
    const struct wf_shifts_asked q = {op->time - SHOWN_DAYS * DAY, op->time + 1,
                                      (size_t)2 * WF_SHIFTS_SHOWN_MAX, WF_SHIFTS_WITH,
                                      op->actor->name};
    Wf__Shift **list;
    size_t n = wf_shifts_find(&op->s->db, op->arena, schedule, &q, &list);

    op->shifts += n;
    return n > 0 ? MIN(op->time, wf_timestamp_ms(list[n - 1]->ends_at) - 1) : 0;
}

static void record(struct wf_op *op, const char *schedule, const char *verb)
{
    wf_ledger_put(
        op, op->actor, 0, wf_ledger_record(op, WF__PAGER_ACTION__HANDOFF_NOTE, 0),
        wf_arena_printf(op->arena, "%s %s a handoff note in %s", op->display, verb, schedule));
}

static void write_note(struct wf_op *op, const Wf__SetHandoffNoteRequest *r)
{
    struct note note = {.m = WF_NEW(op->arena, Wf__HandoffNote, wf__handoff_note__init)};
    wf_unix_ms during = last_on_call(op, r->schedule);

    note.m->author = wf_arena_text(op->arena, op->actor->name);
    note.m->text = r->text;
    note.m->written_at = wf_arena_time(op->arena, op->time);
    if (during != 0)
        address(&op->s->db, op->arena, r->schedule, during, &note);
    if (op->time >= note.ends) {
        wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_NOT_ON_CALL,
                  "you cannot leave a note in %s: only the person on call and the person before "
                  "them can",
                  r->schedule);
        return;
    }
    wf_db_run(&op->s->db, "REPLACE INTO handoff_notes VALUES(?, ?, ?, ?, 0, ?)", "ssiis",
              r->schedule, note.m->author, during, op->time, r->text);
    record(op, r->schedule, "wrote");
    // The timer sends a late note at once, and otherwise waits for the handoff.
    wf_due_by(op, WF_DUE_ON_CALL, r->schedule, op->time);
    Wf__SetHandoffNoteResponse *answer =
        WF_ANSWER(op, Wf__SetHandoffNoteResponse, wf__set_handoff_note_response__init);
    answer->note = note.m;
    if (!note.to)
        return;
    answer->recipients = note.to->users;
    answer->n_recipients = note.to->n_users;
    answer->handoff_at = note.to->starts_at;
}

void wf_handoff_note_set(struct wf_op *op, const Wf__SetHandoffNoteRequest *r)
{
    if (!wf_need_text(op, "text", r->text, 0, NOTE_MAX) ||
        !wf_need_thing(op, &wf_kind_schedule, "schedule", r->schedule))
        return;
    if (*r->text) {
        write_note(op, r);
        return;
    }
    if (wf_db_int(&op->s->db, 0, "SELECT 1 FROM handoff_notes WHERE schedule = ? AND author = ?",
                  "ss", r->schedule, op->actor->name)) {
        delete_note(op, r->schedule, op->actor->name);
        record(op, r->schedule, "deleted");
    }
    (void)WF_ANSWER(op, Wf__SetHandoffNoteResponse, wf__set_handoff_note_response__init);
}
