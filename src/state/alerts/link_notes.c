// SPDX-License-Identifier: Apache-2.0
#include "state/alerts/link_notes.h"

#include <string.h>

#include "base/limits.h"
#include "state/core/db/rows.h"
#include "state/core/refuse.h"
#include "state/alerts/alerts.h"

bool wf_page_is_about(struct wf_op *op, const Wf__Page *page, int64_t alert)
{
    return (int64_t)page->alert == alert ||
           wf_db_int(&op->s->db, 0, "SELECT 1 FROM told WHERE page = ? AND alert = ?", "ii",
                     (int64_t)page->number, alert);
}

static bool repeats_last_note(struct wf_op *op, int64_t alert, const char *author, const char *text)
{
    struct wf_db *db = &op->s->db;
    const Wf__AlertNote *last = wf_rows_doc(
        db, op->arena, &wf__alert_note__descriptor,
        wf_db_query(db, "SELECT doc FROM alert_notes WHERE alert = ? ORDER BY seq DESC LIMIT 1",
                    "i", alert));

    return last && strcmp(last->author, author) == 0 && strcmp(last->text, text) == 0;
}

const char *wf_link_note_request(struct wf_op *op, const Wf__Page *page, const Wf__AnswerCommand *c,
                                 Wf__AddAlertNoteRequest *r)
{
    int64_t number = (int64_t)c->note_alert;
    struct wf_alert a;

    if (op->spooled) {
        wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_NOT_CHANGEABLE,
                  "a note needs a quorum: send it again when the cluster is back");
        return NULL;
    }
    if (!wf_page_is_about(op, page, number) || !wf_alert_load(op, number, &a)) {
        wf_refuse(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_ALERT,
                  "this page is not about that alert: add the note in the console");
        return NULL;
    }
    if (!wf_need_text(op, "note", c->note, 1, WF_BODY_MAX))
        return NULL;
    r->alert_id = a.m->id;
    r->text = repeats_last_note(op, number, page->user, c->note) ? "" : c->note;
    return wf_arena_printf(op->arena, "Your note was added to %s", a.m->id);
}
