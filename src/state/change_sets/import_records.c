// SPDX-License-Identifier: Apache-2.0
#include "state/change_sets/import_records.h"

#include <string.h>

#include "state/core/db/rows.h"
#include "state/core/queries/page.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"

bool wf_need_import_record(struct wf_op *op, const Wf__ImportRecord *record)
{
    return wf_need_role(op, WF__ROLE__ADMIN) &&
           wf_need_line(op, "import_record.source", record->source, 1, WF_NAME_MAX) &&
           wf_need_line(op, "import_record.name", record->name, 1, WF_USER_NAME_MAX);
}

void wf_import_record_store(struct wf_op *op, const Wf__ImportRecord *record)
{
    wf_marks_drop(&op->s->db, WF_MARK_IMPORTED, record->source);
    wf_mark_set(&op->s->db, WF_MARK_IMPORTED, record->source, record->name, record->fingerprint);
}

bool wf_import_has_key(struct wf_op *op, const Wf__HashedKey *key)
{
    struct wf_db *db = &op->s->db;
    bool found = false;

    if (!wf_has_schema(op, WF_SCHEMA_7))
        return false;
    sqlite3_stmt *q =
        wf_db_query(db, "SELECT doc FROM routing_keys WHERE secret_hash = ? AND service = ?", "bs",
                    key->sha256.data, key->sha256.len, key->service);
    while (wf_db_next(db, q)) {
        const Wf__RoutingKey *stored = wf_row_doc(db, op->arena, &wf__routing_key__descriptor, q);
        found = stored && strcmp(stored->name, key->name) == 0;
    }
    return found;
}

int wf_query_import_records(struct wf_state_reader *r, const Wf__ListImportRecordsRequest *q,
                            ProtobufCMessage **out, struct wf_err *err)
{
    Wf__ListImportRecordsResponse *response =
        WF_NEW(&r->arena, Wf__ListImportRecordsResponse, wf__list_import_records_response__init);
    struct wf_page page;
    int rc = wf_page_begin(&page, q->page_size, "", err);

    if (rc != WF_OK)
        return rc;
    response->records = (Wf__ImportRecord **)wf_reader_rows(r, page.size);
    sqlite3_stmt *rows = wf_db_query(
        r->db, "SELECT name, part, n FROM marks WHERE kind = ? AND name > ? ORDER BY name", "is",
        (int64_t)WF_MARK_IMPORTED, q->page_token);
    while (wf_db_next(r->db, rows)) {
        Wf__ImportRecord *record = WF_NEW(&r->arena, Wf__ImportRecord, wf__import_record__init);
        record->source = wf_arena_text(&r->arena, wf_db_text(rows, 0));
        record->name = wf_arena_text(&r->arena, wf_db_text(rows, 1));
        record->fingerprint = sqlite3_column_int64(rows, 2);
        if (!wf_page_take(&page, &record->base, 0))
            break;
        response->records[response->n_records++] = record;
    }
    wf_db_done(rows);
    if (page.more)
        response->next_page_token = response->records[response->n_records - 1]->source;
    *out = &response->base;
    return WF_OK;
}
