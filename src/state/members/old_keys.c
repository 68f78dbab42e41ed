// SPDX-License-Identifier: Apache-2.0
#include "state/members/old_keys.h"

#include "state/core/queries/reader.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"

enum { HOLDERS_SHOWN = 5 };

static const char *const names[] = {[WF_OLD_CA] = "ca", [WF_OLD_ENCRYPTION_KEY] = "encryption"};

static bool held_ca_file(struct wf_op *op, const char *node)
{
    struct wf_db *db = &op->s->db;
    sqlite3_stmt *q = wf_db_query(
        db, "SELECT doc FROM member_certificates WHERE node = ? AND doc IS NOT NULL", "s", node);
    const Wf__MemberCertificate *m =
        wf_db_next(db, q) ? wf_row_doc(db, op->arena, &wf__member_certificate__descriptor, q)
                          : NULL;

    wf_db_done(q);
    return m && m->holds_key;
}

void wf_old_keys_note_removal(struct wf_op *op, const char *node, bool by_restore)
{
    struct wf_db *db = &op->s->db;

    if (!wf_has_schema(op, WF_SCHEMA_5))
        return;
    int64_t ca =
        wf_db_int(db, 0, "SELECT max(id) FROM cluster_cas WHERE id > 0 AND NOT retired", "");
    // A CA that is not replicated gets the next ID when it is shared or replaced. A restore replaces it at once.
    if (ca == 0 && !by_restore && held_ca_file(op, node))
        ca = 1 + wf_db_int(db, 0, "SELECT max(id) FROM cluster_cas", "");
    if (ca == 0)
        return;
    wf_mark_set(db, WF_MARK_OLD_KEYS, names[WF_OLD_CA], node, ca);
    wf_mark_set(db, WF_MARK_OLD_KEYS, names[WF_OLD_ENCRYPTION_KEY], node,
                1 + wf_mark(db, WF_MARK_KEY, "rotation", ""));
}

void wf_old_keys_replaced(struct wf_op *op, enum wf_old_key key, int64_t number)
{
    wf_db_run(&op->s->db, "DELETE FROM marks WHERE kind = ? AND name = ? AND n <= ?", "isi",
              (int64_t)WF_MARK_OLD_KEYS, names[key], number);
}

int wf_state_note_undone_rotation(struct wf_state *s, enum wf_old_key key, int64_t number,
                                  struct wf_err *err)
{
    wf_mark_set(&s->db, WF_MARK_OLD_KEYS, names[key], "", number);
    return wf_db_fault(&s->db, err);
}

static const char *holders_of(struct wf_db *db, struct wf_arena *a, enum wf_old_key key)
{
    const char *list = "";
    sqlite3_stmt *q = wf_db_query(
        db,
        "SELECT part FROM marks WHERE kind = ? AND name = ? AND part > '' ORDER BY part LIMIT ?",
        "isi", (int64_t)WF_MARK_OLD_KEYS, names[key], (int64_t)HOLDERS_SHOWN + 1);

    for (int n = 0; wf_db_next(db, q); n++)
        list = n == HOLDERS_SHOWN
                   ? wf_arena_printf(a, "%s and others", list)
                   : wf_arena_printf(a, "%s%s%s", list, n > 0 ? ", " : "", wf_db_text(q, 0));
    return list;
}

int wf_state_old_keys(struct wf_state_reader *r, struct wf_arena *a, struct wf_old_keys *out,
                      struct wf_err *err)
{
    bool begun = wf_reader_begin(r);
    // The cluster does not learn when an offline CA is replaced.
    bool offline = wf_mark(r->db, WF_MARK_CA, "storage", "") == WF__CA_STORAGE__OFFLINE;

    *out = (struct wf_old_keys){.holders = ""};
    for (enum wf_old_key key = offline ? WF_OLD_ENCRYPTION_KEY : WF_OLD_CA; key < WF_OLD_KEY_KINDS;
         key++) {
        const char *holders = holders_of(r->db, a, key);
        out->held[key] = *holders != '\0';
        out->restored[key] = wf_mark(r->db, WF_MARK_OLD_KEYS, names[key], "") != 0;
        if (!*out->holders)
            out->holders = holders;
    }
    return wf_reader_end(r, begun, WF_OK, err);
}
