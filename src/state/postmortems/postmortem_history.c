// SPDX-License-Identifier: Apache-2.0
#include "state/postmortems/postmortem_history.h"

#include <glib.h>
#include <inttypes.h>
#include <string.h>

#include "domain/pager/postmortem.h"
#include "proto/fields.h"
#include "state/core/db/marks.h"
#include "state/core/events/events.h"
#include "state/core/queries/page.h"
#include "state/core/queries/reader.h"
#include "state/notices/notices.h"

// False if the new text only adds to the old text.
static bool drops_text(const char *old, const char *new)
{
    if (strstr(new, old))
        return false;
    g_auto(GStrv) old_lines = g_strsplit(old, "\n", -1), new_lines = g_strsplit(new, "\n", -1);
    g_autoptr(GTree) kept = g_tree_new((GCompareFunc)strcmp);
    for (char **line = new_lines; *line; line++)
        g_tree_insert(kept, *line, *line);
    for (char **line = old_lines; *line; line++)
        if (**line && !g_tree_lookup(kept, *line))
            return true;
    return false;
}

void wf_postmortem_saved(struct wf_op *op, const Wf__Postmortem *before,
                         const Wf__Postmortem *after, uint64_t seq, bool had_revision)
{
    struct wf_db *db = &op->s->db;
    const char *id = after->incident_id;

    for (size_t i = 0; i < WF_POSTMORTEM_PARTS; i++) {
        const struct wf_postmortem_part *part = &wf_postmortem_parts[i];
        const char *old = wf_field_text(&before->base, part->field);
        const char *new = wf_field_text(&after->base, part->field);
        if (strcmp(old, new) == 0)
            continue;
        int64_t last = wf_mark(db, WF_MARK_POSTMORTEM_SAVED, id, part->field);
        wf_mark_set(db, WF_MARK_POSTMORTEM_SAVED, id, part->field, (int64_t)seq);
        if (had_revision || last == 0 || !drops_text(old, new))
            continue;
        const Wf__Event *replaced = wf_event_read(db, op->arena, (uint64_t)last);
        if (replaced && replaced->actor)
            wf_notices_assigned(
                op, replaced->actor->name,
                WF_NOTICE(POSTMORTEM_REPLACED,
                          wf_arena_printf(op->arena,
                                          "%s replaced your text in the post-mortem of %s",
                                          op->actor->name, id),
                          .user = op->actor->name, .id = id, .text = after->title,
                          .detail = part->label, .drill = after->drill));
    }
}

size_t wf_postmortem_omit_text(Wf__Event *e)
{
    size_t bytes = 0;

    if (e->what_case != WF__EVENT__WHAT_POSTMORTEM || !e->postmortem->postmortem)
        return 0;
    for (size_t i = 0; i < WF_POSTMORTEM_PARTS; i++) {
        const char **text =
            wf_field_at(&e->postmortem->postmortem->base, wf_postmortem_parts[i].field);
        bytes += strlen(*text);
        *text = "";
    }
    return bytes;
}

// A page ends after its events had this many bytes, which are read but not sent.
enum { PAGE_READ_BYTES = 8 * 1024 * 1024 };

// Returns NULL if the event has no text of a post-mortem.
static Wf__PostmortemHistoryEntry *entry_of(struct wf_arena *a, const Wf__Event *e)
{
    if (!e || e->what_case != WF__EVENT__WHAT_POSTMORTEM || !e->postmortem->postmortem)
        return NULL;
    Wf__PostmortemHistoryEntry *entry =
        WF_NEW(a, Wf__PostmortemHistoryEntry, wf__postmortem_history_entry__init);
    entry->seq = e->seq;
    entry->at = e->at;
    entry->author = e->actor ? e->actor->name : "";
    entry->change = e->postmortem->change;
    entry->parts = wf_arena_calloc(a, WF_POSTMORTEM_PARTS, sizeof(void *));
    for (size_t i = 0; i < WF_POSTMORTEM_PARTS; i++) {
        const char *field = wf_postmortem_parts[i].field;
        const char *text = wf_field_text(&e->postmortem->postmortem->base, field);
        if (!*text)
            continue;
        Wf__PostmortemPart *part = WF_NEW(a, Wf__PostmortemPart, wf__postmortem_part__init);
        part->field = field;
        part->characters = (uint32_t)g_utf8_strlen(text, -1);
        part->text = text;
        entry->parts[entry->n_parts++] = part;
    }
    return entry->n_parts > 0 ? entry : NULL;
}

int wf_query_postmortem_history(struct wf_state_reader *r,
                                const Wf__ListPostmortemHistoryRequest *req, ProtobufCMessage **out,
                                struct wf_err *err)
{
    struct wf_arena *a = &r->arena;
    Wf__ListPostmortemHistoryResponse *answer =
        WF_NEW(a, Wf__ListPostmortemHistoryResponse, wf__list_postmortem_history_response__init);
    struct wf_page page;
    uint64_t incident;
    size_t read = 0;
    int rc = wf_reader_need_incident(r, req->incident_id, &incident, err);

    if (rc != WF_OK || (rc = wf_page_begin(&page, req->page_size, req->page_token, err)) != WF_OK)
        return rc;
    answer->entries = wf_reader_rows(r, page.size);
    sqlite3_stmt *q = wf_db_query(
        r->db,
        "SELECT seq FROM events WHERE incident = ? AND seq < ? AND kind = ? ORDER BY seq DESC",
        "iii", (int64_t)incident, page.below, (int64_t)WF__EVENT__WHAT_POSTMORTEM);
    while (wf_db_next(r->db, q)) {
        int64_t seq = sqlite3_column_int64(q, 0);
        Wf__PostmortemHistoryEntry *entry = entry_of(a, wf_event_read(r->db, a, (uint64_t)seq));
        if (!entry)
            continue;
        if (read > PAGE_READ_BYTES)
            page.size = page.n;
        for (size_t i = 0; i < entry->n_parts; i++) {
            read += strlen(entry->parts[i]->text);
            entry->parts[i]->text = "";
        }
        if (!wf_page_take(&page, &entry->base, seq))
            break;
        answer->entries[answer->n_entries++] = entry;
    }
    wf_db_done(q);
    answer->next_page_token = wf_page_next(&page, a);
    *out = &answer->base;
    return WF_OK;
}

int wf_query_postmortem_history_entry(struct wf_state_reader *r,
                                      const Wf__GetPostmortemHistoryEntryRequest *req,
                                      ProtobufCMessage **out, struct wf_err *err)
{
    struct wf_arena *a = &r->arena;
    Wf__GetPostmortemHistoryEntryResponse *answer = WF_NEW(
        a, Wf__GetPostmortemHistoryEntryResponse, wf__get_postmortem_history_entry_response__init);
    uint64_t incident;
    int rc = wf_reader_need_incident(r, req->incident_id, &incident, err);

    if (rc != WF_OK)
        return rc;
    if (wf_db_int(r->db, 0, "SELECT 1 FROM events WHERE seq = ? AND incident = ?", "ii",
                  (int64_t)req->seq, (int64_t)incident))
        answer->entry = entry_of(a, wf_event_read(r->db, a, req->seq));
    if (!answer->entry)
        return wf_fail_reason(err, WF_NOT_FOUND, WF_WHY_UNKNOWN_EVENT,
                              "the post-mortem of %s has no text with the number %" PRIu64
                              ": see watchfire postmortem history %s",
                              req->incident_id, req->seq, req->incident_id);
    *out = &answer->base;
    return WF_OK;
}
