// SPDX-License-Identifier: Apache-2.0
#include "state/integrations/deleted_keys.h"

#include <stdlib.h>

#include "proto/names.h"
#include "state/core/queries/reader.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/streaks.h"
#include "state/self_monitoring/owners.h"

enum { KEPT_MAX = 10000, REPEAT_MS = 86400000 };
enum { DELETED_ALONE = -1 }; // in alerted_at

static const char *key_id(struct wf_op *op, int64_t number)
{
    return wf_arena_printf(op->arena, "key-%lld", (long long)number);
}

static const char *alert_key(struct wf_op *op, int64_t number)
{
    return wf_arena_printf(op->arena, "deleted/key-%lld", (long long)number);
}

static struct wf_deleted_key load(struct wf_db *db, struct wf_arena *a, int64_t number)
{
    struct wf_deleted_key deleted = {0};
    sqlite3_stmt *q = wf_db_query(
        db, "SELECT doc, urgent, alerted_at FROM deleted_keys WHERE number = ?", "i", number);

    while (wf_db_next(db, q)) {
        deleted.paged = sqlite3_column_int(q, 1);
        deleted.with_service = sqlite3_column_int64(q, 2) != DELETED_ALONE;
        deleted.key = wf_row_doc(db, a, &wf__routing_key__descriptor, q);
    }
    return deleted;
}

// A number of 0 keeps all keys of the service.
static void keep(struct wf_op *op, const Wf__Service *service, int64_t number)
{
    struct wf_db *db = &op->s->db;
    bool paged = !service->shadow && service->stage < WF__STAGE__DEACTIVATED;

    // A suspended key may be an attacker's.
    wf_db_run(db,
              "REPLACE INTO deleted_keys SELECT NULL, k.id, secret_hash, ?1, ?2, doc"
              " FROM routing_keys k WHERE service = ?3 AND (?4 = 0 OR (k.id = ?4 AND used_at > 0))"
              " AND NOT EXISTS (SELECT 1 FROM grants g"
              " WHERE g.id = 'key-' || k.id AND orphan) ORDER BY k.id",
              "iisi", (int64_t)paged, (int64_t)(number != 0 ? DELETED_ALONE : 0), service->name,
              number);
    wf_db_run(db, "DELETE FROM deleted_keys WHERE id <= (SELECT max(id) FROM deleted_keys) - ?",
              "i", (int64_t)KEPT_MAX);
}

void wf_deleted_keys_keep(struct wf_op *op, const Wf__Service *service)
{
    if (wf_has_schema(op, WF_SCHEMA_4))
        keep(op, service, 0);
}

void wf_deleted_key_keep(struct wf_op *op, int64_t number, const Wf__Service *service)
{
    if (wf_has_schema(op, WF_SCHEMA_5))
        keep(op, service, number);
}

static int64_t find(struct wf_op *op, struct wf_bytes first, struct wf_bytes last)
{
    if (!wf_has_schema(op, WF_SCHEMA_4))
        return 0;
    return wf_db_int(&op->s->db, 0,
                     "SELECT number FROM deleted_keys WHERE secret_hash BETWEEN ? AND ?", "bb",
                     first.data, first.len, last.data, last.len);
}

void wf_deleted_key_used(struct wf_op *op, struct wf_bytes first, struct wf_bytes last,
                         const Wf__KeyRejection *r)
{
    struct wf_db *db = &op->s->db;
    int64_t number = find(op, first, last);
    struct wf_deleted_key kept =
        number != 0 ? load(db, op->arena, number) : (struct wf_deleted_key){0};
    const Wf__RoutingKey *deleted = kept.key;

    if (!deleted)
        return;
    if (!kept.with_service || wf_has_schema(op, WF_SCHEMA_6)) {
        // One stray request is expected when a key is replaced, but a deleted service has no new key.
        bool lost = kept.with_service && !r->no_alerts;
        bool begins = wf_streak_count(db, WF_STREAK_DELETED_KEY, deleted->id) == 0;
        wf_streak_note_harm(op, WF_STREAK_DELETED_KEY, deleted->id, r->no_alerts);
        wf_streak_add(op, WF_STREAK_DELETED_KEY, deleted->id, r->count + lost);
        if (!lost || !begins) // self-monitoring opens and resolves the alert from the streak
            return;
    }
    wf_unix_ms alerted =
        wf_db_int(db, 0, "SELECT alerted_at FROM deleted_keys WHERE number = ?", "i", number);
    if (llabs(op->time - alerted) < REPEAT_MS)
        return;
    wf_db_run(db, "UPDATE deleted_keys SET alerted_at = ? WHERE number = ?", "ii", op->time,
              number);
    const char *name = *deleted->name ? wf_arena_printf(op->arena, " (%s)", deleted->name) : "";
    wf_owners_raise(
        op, alert_key(op, number), kept.paged,
        wf_arena_printf(op->arena,
                        "A sender still uses the integration key %s%s of the deleted service %s. "
                        "Its alerts are rejected and page nobody",
                        deleted->id, name, deleted->service),
        WF_FACTS(.other_id = deleted->service, .text = deleted->name));
}

void wf_deleted_key_forget(struct wf_op *op, int64_t number, const char *why)
{
    wf_db_run(&op->s->db, "DELETE FROM deleted_keys WHERE number = ?", "i", number);
    wf_streak_forget(op, WF_STREAK_DELETED_KEY, key_id(op, number));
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
    struct wf_db *db = &op->s->db;

    if (!wf_has_schema(op, WF_SCHEMA_4))
        return NULL;
    struct wf_deleted_key kept = load(db, op->arena, number);
    bool known = kept.key && (kept.with_service ||
                              wf_streak_count(db, WF_STREAK_DELETED_KEY, kept.key->id) > 0);
    return known ? kept.key->service : NULL;
}

struct wf_deleted_key wf_state_deleted_key(struct wf_state_reader *r, struct wf_arena *a,
                                           const char *id)
{
    struct wf_deleted_key kept = load(r->db, a, (int64_t)wf_id_number("key-", id));

    return wf_reader_finish(r, WF_OK, NULL) == WF_OK ? kept : (struct wf_deleted_key){0};
}

bool wf_state_key_was_deleted(struct wf_state_reader *r, const uint8_t hash[WF_HASH_SIZE])
{
    struct wf_err err;
    bool found = wf_schema_version(r->db) >= WF_SCHEMA_4 &&
                 wf_db_int(r->db, 0, "SELECT 1 FROM deleted_keys WHERE secret_hash = ?", "b", hash,
                           (size_t)WF_HASH_SIZE);

    return wf_reader_finish(r, WF_OK, &err) == WF_OK && found;
}
