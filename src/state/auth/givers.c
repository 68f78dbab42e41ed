// SPDX-License-Identifier: Apache-2.0
#include "state/auth/givers.h"

#include <string.h>
#include <sys/param.h>

#include "base/limits/spool.h"
#include "state/core/queries/reader.h"
#include "state/core/db/rows.h"

enum { BITS = 4 }; // of 64: one giver is taken for another once in 5,000 times

static uint64_t bits_of(const char *name_or_serial)
{
    uint8_t hash[WF_HASH_SIZE];
    uint64_t bits = 0;

    wf_hash_pair(name_or_serial, strlen(name_or_serial), "", 0, hash);
    for (int i = 0; i < BITS; i++)
        bits |= UINT64_C(1) << hash[i] % 64;
    return bits;
}

uint64_t wf_giver_bits(struct wf_giver giver)
{
    return WF_NO_GIVERS | bits_of(giver.name) | bits_of(giver.serial);
}

bool wf_ousting_names(const Wf__Ousting *o, uint64_t givers, wf_unix_ms issued)
{
    return (o->bits & ~givers) == 0 && issued <= o->until_ms;
}

void wf_givers_add(Wf__SpoolCommand *c, struct wf_giver giver, uint64_t good_at, wf_unix_ms now)
{
    uint64_t bits = wf_giver_bits(giver);
    bool behind = !c->clock_checked && c->now_ms < now - WF_SPOOL_SKEW_MS;

    c->clock_checked = false;
    c->n_oustings = 0; // it would name its own teller
    for (size_t i = 0; i < c->n_items; i++) {
        Wf__SpoolItem *item = c->items[i];
        item->own_clock |= behind;
        item->good_at = MIN(item->good_at, good_at);
        item->issued_ms = MIN(item->issued_ms, giver.issued);
        item->givers |= bits;
        item->giver = bits;
    }
}

bool wf_givers_are_one(const Wf__SpoolItem *item)
{
    return __builtin_popcountll(item->givers & ~WF_NO_GIVERS) <= 2 * BITS;
}

void wf_givers_oust(struct wf_op *op, const char *name_or_serial)
{
    wf_mark_set(&op->s->db, WF_MARK_OUSTED, name_or_serial, "", (int64_t)op->s->meta.applied);
}

bool wf_ousted_since(struct wf_db *db, uint64_t index)
{
    return wf_db_int(db, 0, "SELECT 1 FROM marks WHERE kind = ? AND n > ? LIMIT 1", "ii",
                     (int64_t)WF_MARK_OUSTED, (int64_t)index);
}

// Newest first. Only the revocation of a name leaves newer certificates good. The last column is false for a
// bare serial, which may be anybody's.
static sqlite3_stmt *oustings_since(struct wf_db *db, uint64_t index)
{
    return wf_db_query(
        db,
        "SELECT name, n, coalesce((SELECT ?5 FROM marks WHERE kind = ?3 AND name = o.name),"
        " (SELECT max(n) FROM marks WHERE kind = ?4 AND name = o.name), ?5),"
        " (SELECT min(n) FROM marks WHERE kind IN (?3, ?4, ?6) AND name = o.name),"
        " NOT EXISTS(SELECT 1 FROM marks WHERE kind = ?6 AND name = o.name AND part = '')"
        " FROM marks o WHERE kind = ?1 AND n > ?2 ORDER BY n DESC, name",
        "iiiiii", (int64_t)WF_MARK_OUSTED, (int64_t)index, (int64_t)WF_MARK_REMOVED,
        (int64_t)WF_MARK_REVOKED, INT64_MAX, (int64_t)WF_MARK_SERIAL);
}

static Wf__Ousting ousting_of(sqlite3_stmt *q)
{
    Wf__Ousting o = WF__OUSTING__INIT;

    o.bits = bits_of(wf_db_text(q, 0));
    o.index = (uint64_t)sqlite3_column_int64(q, 1);
    o.until_ms = sqlite3_column_int64(q, 2);
    o.at_ms = sqlite3_column_int64(q, 3);
    return o;
}

bool wf_has_ousted_giver(struct wf_db *db, const Wf__SpoolItem *item)
{
    sqlite3_stmt *q = oustings_since(db, item->good_at);
    bool has = false;

    while (wf_db_next(db, q)) {
        Wf__Ousting o = ousting_of(q);
        has |= wf_ousting_names(&o, item->givers, item->issued_ms);
    }
    return has;
}

bool wf_state_ousts_giver(struct wf_state_reader *r, const Wf__SpoolItem *item)
{
    bool has = wf_has_ousted_giver(r->db, item);

    return wf_reader_finish(r, WF_OK, NULL) == WF_OK && has;
}

Wf__SpoolCommand *wf_state_oustings(struct wf_state_reader *r, struct wf_arena *a)
{
    Wf__SpoolCommand *c = wf_arena_message(a, &wf__spool_command__descriptor);
    sqlite3_stmt *q = oustings_since(r->db, 0);

    c->oustings = wf_arena_calloc(a, WF_OUSTINGS_TOLD, sizeof *c->oustings);
    while (c->n_oustings < WF_OUSTINGS_TOLD && wf_db_next(r->db, q)) {
        if (c->n_oustings >= WF_OUSTINGS_TOLD / 2 && !sqlite3_column_int(q, 4))
            continue;
        Wf__Ousting *o = c->oustings[c->n_oustings++] = wf_arena_alloc(a, sizeof *o);
        *o = ousting_of(q);
    }
    wf_db_done(q);
    (void)wf_reader_finish(r, WF_OK, NULL);
    return c;
}
