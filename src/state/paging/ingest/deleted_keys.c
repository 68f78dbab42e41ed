// SPDX-License-Identifier: Apache-2.0
#include "state/paging/ingest/deleted_keys.h"

#include <stdlib.h>

#include "state/core/reader.h"
#include "state/core/rows.h"
#include "state/paging/alerts/owners.h"

enum { KEPT_MAX = 10000, REPEAT_MS = 86400000 };

static const char *alert_key(struct wf_op *op, int64_t number)
{
    return wf_arena_printf(op->arena, "deleted/key-%lld", (long long)number);
}

static const Wf__RoutingKey *load(struct wf_op *op, int64_t number)
{
    struct wf_db *db = &op->s->db;

    return wf_rows_doc(
        db, op->arena, &wf__routing_key__descriptor,
        wf_db_query(db, "SELECT doc FROM deleted_keys WHERE number = ?", "i", number));
}

void wf_deleted_keys_keep(struct wf_op *op, const Wf__Service *service)
{
    struct wf_db *db = &op->s->db;
    bool paged = !service->shadow && service->stage < WF__STAGE__DEACTIVATED;

    if (!wf_has_schema(op, WF_SCHEMA_4))
        return;
    // A suspended key may be an attacker's.
    wf_db_run(db,
              "REPLACE INTO deleted_keys SELECT NULL, k.id, secret_hash, ?, 0, doc"
              " FROM routing_keys k WHERE service = ? AND NOT EXISTS (SELECT 1 FROM grants g"
              " WHERE g.id = 'key-' || k.id AND orphan) ORDER BY k.id",
              "is", (int64_t)paged, service->name);
    wf_db_run(db, "DELETE FROM deleted_keys WHERE id <= (SELECT max(id) FROM deleted_keys) - ?",
              "i", (int64_t)KEPT_MAX);
}

static int64_t find(struct wf_op *op, struct wf_bytes first, struct wf_bytes last)
{
    if (!wf_has_schema(op, WF_SCHEMA_4))
        return 0;
    return wf_db_int(&op->s->db, 0,
                     "SELECT number FROM deleted_keys WHERE secret_hash BETWEEN ? AND ?", "bb",
                     first.data, first.len, last.data, last.len);
}

void wf_deleted_key_used(struct wf_op *op, struct wf_bytes first, struct wf_bytes last)
{
    struct wf_db *db = &op->s->db;
    int64_t number = find(op, first, last);
    const Wf__RoutingKey *deleted = number != 0 ? load(op, number) : NULL;

    if (!deleted)
        return;
    wf_unix_ms alerted =
        wf_db_int(db, 0, "SELECT alerted_at FROM deleted_keys WHERE number = ?", "i", number);
    if (llabs(op->time - alerted) < REPEAT_MS)
        return;
    wf_db_run(db, "UPDATE deleted_keys SET alerted_at = ? WHERE number = ?", "ii", op->time,
              number);
    const char *name = *deleted->name ? wf_arena_printf(op->arena, " (%s)", deleted->name) : "";
    wf_owners_raise(
        op, alert_key(op, number),
        wf_db_int(db, 0, "SELECT urgent FROM deleted_keys WHERE number = ?", "i", number),
        wf_arena_printf(op->arena,
                        "A sender still uses the integration key %s%s of the deleted service %s. "
                        "Its alerts are rejected and page nobody",
                        deleted->id, name, deleted->service),
        WF_FACTS(.other_id = deleted->service, .text = deleted->name));
}

void wf_deleted_key_forget(struct wf_op *op, int64_t number, const char *why)
{
    wf_db_run(&op->s->db, "DELETE FROM deleted_keys WHERE number = ?", "i", number);
    wf_owners_resolve(op, alert_key(op, number), why);
}

void wf_deleted_key_revived(struct wf_op *op, struct wf_bytes hash)
{
    int64_t number = find(op, hash, hash);

    if (number != 0)
        wf_deleted_key_forget(op, number, "a new integration key has the same secret");
}

const char *wf_deleted_key_service(struct wf_op *op, int64_t number)
{
    const Wf__RoutingKey *deleted = wf_has_schema(op, WF_SCHEMA_4) ? load(op, number) : NULL;

    return deleted ? deleted->service : NULL;
}

bool wf_state_key_was_deleted(struct wf_state_reader *r, const uint8_t hash[WF_HASH_SIZE])
{
    struct wf_err err;
    bool found = wf_db_int(r->db, 0, "SELECT 1 FROM deleted_keys WHERE secret_hash = ?", "b", hash,
                           (size_t)WF_HASH_SIZE);

    return wf_reader_finish(r, WF_OK, &err) == WF_OK && found;
}
