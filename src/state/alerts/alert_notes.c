// SPDX-License-Identifier: Apache-2.0
#include "state/alerts/alert_notes.h"

#include <string.h>

#include "base/limits/alerts.h"
#include "proto/names.h"
#include "domain/pager/briefing.h"
#include "domain/pager/match/signal.h"
#include "state/auth/access.h"
#include "state/core/queries/page.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/escalation/escalation.h"
#include "state/alerts/alert_scan.h"

enum { OCCURRENCE_NOTES = 10 };

static bool has_room(struct wf_op *op, const struct wf_alert *a)
{
    return wf_has_schema(op, WF_SCHEMA_3) &&
           wf_db_int(&op->s->db, 0, "SELECT count(*) FROM alert_notes WHERE alert = ?", "i",
                     a->number) < WF_ALERT_NOTES_MAX;
}

bool wf_need_note_room(struct wf_op *op, const struct wf_alert *a)
{
    return has_room(op, a) ||
           wf_refuse_at(op, WF_RESOURCE_EXHAUSTED, WF_WHY_TOO_MANY, "text", WF_ALERT_NOTES_MAX,
                        "%s has the maximum of %d notes: continue in an incident", a->m->id,
                        WF_ALERT_NOTES_MAX);
}

Wf__AlertNote *wf_alert_note_store(struct wf_op *op, const struct wf_alert *a, const Wf__Actor *by,
                                   const char *on_behalf_of, const char *text)
{
    if (!*text || !has_room(op, a))
        return NULL;
    wf_alert_say(op, a, by, WF__PAGER_ACTION__NOTED,
                 wf_arena_printf(op->arena, "%s added a note to %s: %s",
                                 wf_display_name(op, by->name), a->m->id,
                                 wf_signal_line(op->arena, text, WF_SUMMARY_MAX)));
    Wf__AlertNote *note = WF_NEW(op->arena, Wf__AlertNote, wf__alert_note__init);
    note->seq = op->s->meta.last_seq;
    note->author = by->name;
    note->on_behalf_of = wf_signal_line(op->arena, on_behalf_of, WF_NAME_MAX);
    note->text = wf_arena_cut(op->arena, text, WF_BODY_MAX);
    note->created_at = wf_arena_time(op->arena, wf_when(op));
    struct wf_bytes doc = wf_row_pack(op->arena, &note->base);
    wf_db_run(&op->s->db, "REPLACE INTO alert_notes VALUES(?, ?, ?)", "iib", (int64_t)note->seq,
              a->number, doc.data, doc.len);
    return note;
}

void wf_alert_note_add(struct wf_op *op, const Wf__AddAlertNoteRequest *r)
{
    struct wf_alert a;

    if (!wf_need_text(op, "text", r->text, 1, WF_BODY_MAX) || !wf_need_alert(op, r->alert_id, &a) ||
        !wf_need_note_room(op, &a))
        return;
    Wf__AlertNote *note = wf_alert_note_store(op, &a, op->actor, "", r->text);
    WF_ANSWER(op, Wf__AddAlertNoteResponse, wf__add_alert_note_response__init)->note = note;
}

// Returns page->n notes.
static Wf__AlertNote **read_notes(struct wf_state_reader *r, const Wf__Alert *m,
                                  struct wf_page *page)
{
    Wf__AlertNote **notes = wf_reader_rows(r, page->size);

    if (wf_schema_version(r->db) < WF_SCHEMA_3)
        return notes;
    sqlite3_stmt *rows = wf_db_query(
        r->db, "SELECT doc FROM alert_notes WHERE alert = ? AND seq < ? ORDER BY seq DESC", "ii",
        wf_alert_number(m->id), page->below);
    while (wf_db_next(r->db, rows)) {
        Wf__AlertNote *note = wf_row_doc(r->db, &r->arena, &wf__alert_note__descriptor, rows);
        if (!note || !wf_page_take(page, &note->base, (int64_t)note->seq))
            break;
        notes[page->n - 1] = note;
    }
    wf_db_done(rows);
    return notes;
}

int wf_query_alert_notes(struct wf_state_reader *r, const Wf__ListAlertNotesRequest *q,
                         ProtobufCMessage **out, struct wf_err *err)
{
    Wf__ListAlertNotesResponse *answer =
        WF_NEW(&r->arena, Wf__ListAlertNotesResponse, wf__list_alert_notes_response__init);
    struct wf_page page;
    Wf__Alert *m;
    int rc = wf_page_begin(&page, q->page_size, q->page_token, err);

    if (rc == WF_OK)
        rc = wf_alert_get(r, q->alert_id, &m, err);
    if (rc != WF_OK)
        return rc;
    answer->notes = read_notes(r, m, &page);
    answer->n_notes = page.n;
    answer->next_page_token = wf_page_next(&page, &r->arena);
    *out = &answer->base;
    return WF_OK;
}

static bool mentions(struct wf_bytes doc, const char *text)
{
    return *text && memmem(doc.data, doc.len, text, strlen(text));
}

// Many sources use a new key each time, so the summary counts too.
static bool is_occurrence(const Wf__Alert *m, const Wf__Signal *s)
{
    return (*s->key && strcmp(m->signal->key, s->key) == 0) ||
           strcmp(m->signal->summary, s->summary) == 0;
}

// Returns the current alert if it repeats the signal.
static Wf__AlertOccurrence *occurrence_of(struct wf_state_reader *r,
                                          const struct wf_alert_scan *scan, const Wf__Signal *s)
{
    struct wf_page notes = {.size = OCCURRENCE_NOTES, .below = INT64_MAX};
    struct wf_arena_mark mark = wf_arena_here(&r->arena);

    if (!mentions(scan->doc, s->key) && !mentions(scan->doc, s->summary))
        return NULL;
    Wf__Alert *m = wf_row_doc(r->db, &r->arena, &wf__alert__descriptor, scan->rows);
    if (!m || !is_occurrence(m, s)) {
        wf_arena_back(&r->arena, mark);
        return NULL;
    }
    Wf__AlertOccurrence *o = WF_NEW(&r->arena, Wf__AlertOccurrence, wf__alert_occurrence__init);
    o->alert = m;
    o->notes = read_notes(r, m, &notes);
    o->n_notes = notes.n;
    return o;
}

int wf_query_occurrences(struct wf_state_reader *r, const Wf__ListAlertOccurrencesRequest *q,
                         ProtobufCMessage **out, struct wf_err *err)
{
    Wf__ListAlertOccurrencesResponse *answer = WF_NEW(&r->arena, Wf__ListAlertOccurrencesResponse,
                                                      wf__list_alert_occurrences_response__init);
    struct wf_page page;
    Wf__Alert *m;
    int rc = wf_page_begin(&page, q->page_size, q->page_token, err);

    *out = &answer->base;
    if (rc == WF_OK)
        rc = wf_alert_get(r, q->alert_id, &m, err);
    if (rc != WF_OK || !*m->service)
        return rc;
    answer->occurrences = wf_reader_rows(r, page.size);
    struct wf_alert_scan scan = wf_alert_scan_begin(
        r->db, m->service, false, *q->page_token ? page.below : wf_alert_number(m->id));
    while (!page.more && wf_alert_scan_next(r->db, &scan)) {
        Wf__AlertOccurrence *o = occurrence_of(r, &scan, m->signal);
        if (o && wf_page_take(&page, &o->base, scan.number))
            answer->occurrences[answer->n_occurrences++] = o;
    }
    wf_db_done(scan.rows);
    if (scan.incomplete) {
        page.more = true;
        page.last = scan.number;
    }
    answer->next_page_token = wf_page_next(&page, &r->arena);
    return WF_OK;
}

// An integration's own note, such as "Closed by Alertmanager", says nothing about the fix.
static bool is_by_person(const Wf__AlertNote *note)
{
    return *note->on_behalf_of || wf_id_number("key-", note->author) == 0;
}

// Starts from the notes, so that a fix is found however many alerts without a note have followed it.
size_t wf_earlier_notes(struct wf_state_reader *r, const Wf__Alert *m, struct wf_earlier_note *out,
                        size_t max)
{
    enum {
        ALERTS_SEARCHED = 2000,
        ALERTS_READ = 300
    }; // whoever has a link can ask again and again
    int64_t alerts[ALERTS_READ];
    size_t found = 0;

    if (wf_schema_version(r->db) < WF_SCHEMA_3)
        return 0;
    size_t n = wf_rows_numbers(
        r->db,
        wf_db_query(
            r->db,
            "SELECT id FROM (SELECT DISTINCT alert FROM alert_notes WHERE alert < ?1"
            " ORDER BY alert DESC LIMIT ?2) CROSS JOIN alerts ON id = alert"
            " WHERE owner = ?3 OR owner IN (SELECT name FROM marks WHERE kind = ?4 AND part = ?3)",
            "iisi", wf_alert_number(m->id), (int64_t)ALERTS_SEARCHED, m->service,
            (int64_t)WF_MARK_FORMER),
        alerts, ALERTS_READ);
    for (size_t i = 0; i < n && found < max; i++) {
        struct wf_arena_mark mark = wf_arena_here(&r->arena);
        struct wf_page page = {.size = OCCURRENCE_NOTES, .below = INT64_MAX};
        const Wf__Alert *earlier = wf_alert_read(r->db, &r->arena, alerts[i]);
        Wf__AlertNote **notes =
            earlier && is_occurrence(earlier, m->signal) ? read_notes(r, earlier, &page) : NULL;
        size_t before = found;
        for (size_t k = 0; notes && k < page.n && found < max; k++)
            if (is_by_person(notes[k]))
                out[found++] = (struct wf_earlier_note){.note = notes[k], .alert_id = earlier->id};
        if (found == before)
            wf_arena_back(&r->arena, mark);
    }
    return found;
}

size_t wf_own_notes(struct wf_state_reader *r, const Wf__Alert *m, struct wf_earlier_note *out,
                    size_t max, size_t *all)
{
    struct wf_page page = {.size = max, .below = INT64_MAX};

    *all = wf_schema_version(r->db) < WF_SCHEMA_3
               ? 0
               : (size_t)wf_db_int(r->db, 0, "SELECT count(*) FROM alert_notes WHERE alert = ?",
                                   "i", wf_alert_number(m->id));
    Wf__AlertNote **notes = *all > 0 && max > 0 ? read_notes(r, m, &page) : NULL;
    for (size_t i = 0; notes && i < page.n; i++)
        out[i] = (struct wf_earlier_note){.note = notes[i], .alert_id = m->id};
    return page.n;
}
