// SPDX-License-Identifier: Apache-2.0
#include "state/auth/former_users.h"

#include <string.h>

#include "base/limits.h"
#include "domain/pager/redactor.h"
#include "state/auth/grants.h"
#include "state/auth/oidc_checks.h"
#include "state/core/actors.h"
#include "state/core/db/marks.h"
#include "state/core/db/rows.h"
#include "state/core/due.h"
#include "state/core/refuse.h"

enum {
    NUMBER_MAX = 6,        // digits after a name
    UNDO_MS = 3600 * 1000, // after a removal
};

bool wf_is_former_user(struct wf_db *db, const char *name)
{
    return wf_db_int(db, 0,
                     "SELECT 1 FROM removed_users WHERE name = ?1"
                     " AND NOT EXISTS (SELECT 1 FROM users WHERE name = ?1)",
                     "s", name) != 0;
}

const char *wf_unused_user_name(struct wf_op *op, const char *name)
{
    const char *candidate = name;
    struct wf_user_row user;

    for (int n = 2;
         wf_user_find(&op->s->db, candidate, &user) || wf_is_former_user(&op->s->db, candidate);
         n++)
        candidate = wf_arena_printf(op->arena, "%.*s%d", WF_USER_NAME_MAX - NUMBER_MAX, name, n);
    return candidate;
}

static bool had_address(struct wf_db *db, const char *name, const char *email)
{
    return wf_db_int(db, 0, "SELECT 1 FROM identifiers WHERE user = ? AND fingerprint = ?", "si",
                     name, (int64_t)wf_address_fingerprint(email, strlen(email))) != 0;
}

static bool had_addresses(struct wf_db *db, const char *name)
{
    return wf_db_int(db, 0, "SELECT 1 FROM identifiers WHERE user = ? AND NOT is_name", "s",
                     name) != 0;
}

// Creating such a user again undoes a mistake, or completes Terraform's replacement.
static bool was_just_removed(struct wf_op *op, const char *name)
{
    return wf_db_int(&op->s->db, 0, "SELECT removed_at > ? FROM removed_users WHERE name = ?", "is",
                     op->time - UNDO_MS, name) != 0;
}

// An address outweighs no display name, because companies reuse mailboxes such as noor@example.org.
static bool is_same_person(struct wf_op *op, const char *name, const char *former_display_name,
                           const char *display_name, const char *email)
{
    struct wf_db *db = &op->s->db;
    bool known_address = *email && had_address(db, name, email);

    if (wf_mark(db, WF_MARK_NAME_RESERVED, name, "") ||
        (*email && !known_address && had_addresses(db, name)))
        return false;
    if (*display_name)
        return sqlite3_stricmp(former_display_name, display_name) == 0;
    return known_address || (!*former_display_name && was_just_removed(op, name));
}

bool wf_need_own_history(struct wf_op *op, const char *name, const char *display_name,
                         const char *email)
{
    struct wf_db *db = &op->s->db;

    if (!wf_has_schema(op, WF_SCHEMA_9) || !wf_is_former_user(db, name))
        return true;
    const char *former = wf_rows_text(
        db, op->arena,
        wf_db_query(db, "SELECT display_name FROM removed_users WHERE name = ?", "s", name));
    return !former || is_same_person(op, name, former, display_name, email) ||
           wf_refuse_at(op, WF_FAILED_PRECONDITION, WF_WHY_FORMER_USER, "name", 0,
                        "%s is the name of a former user, and has their history: choose another "
                        "name, such as %s. If the same person is back, add them with watchfire "
                        "user set --returning",
                        name, wf_unused_user_name(op, name));
}

// --- successors ---------------------------------------------------------------------------------

void wf_former_user_note_successor(struct wf_op *op, const char *user, const char *successor,
                                   enum wf_inheritance what)
{
    struct wf_db *db = &op->s->db;

    if (*successor && wf_has_schema(op, WF_SCHEMA_10))
        wf_mark_set(db, WF_MARK_SUCCESSOR, user, successor,
                    wf_mark(db, WF_MARK_SUCCESSOR, user, successor) | what);
}

Wf__Removal *wf_former_user_removal(struct wf_db *db, struct wf_arena *a, const char *user)
{
    Wf__Removal *r = WF_NEW(a, Wf__Removal, wf__removal__init);
    sqlite3_stmt *q =
        wf_db_query(db, "SELECT part, n FROM marks WHERE kind = ? AND name = ? ORDER BY part", "is",
                    (int64_t)WF_MARK_SUCCESSOR, user);

    while (wf_db_next(db, q)) {
        char *successor = wf_arena_text(a, wf_db_text(q, 0));
        int what = sqlite3_column_int(q, 1);
        if (what & WF_INHERITS_RESOURCES)
            r->successor = successor;
        r->shifts_successors =
            wf_arena_grow(a, r->shifts_successors, r->n_shifts_successors++, successor);
        if (what & WF_INHERITS_SHIFTS) {
            r->shifts_successors[r->n_shifts_successors - 1] = r->shifts_successors[0];
            r->shifts_successors[0] = successor;
        }
    }
    r->overrules_files =
        wf_mark(db, WF_MARK_NAME_RESERVED, user, "") || wf_mark(db, WF_MARK_LEFT_LISTED, user, "");
    return r;
}

void wf_former_user_returned(struct wf_db *db, const char *user)
{
    wf_marks_drop(db, WF_MARK_NAME_RESERVED, user);
    wf_marks_drop(db, WF_MARK_SUCCESSOR, user);
    wf_marks_drop(db, WF_MARK_LEFT_LISTED, user);
}

void wf_former_user_drop_record(struct wf_op *op, const char *user)
{
    if (!wf_has_schema(op, WF_SCHEMA_10))
        return;
    wf_db_run(&op->s->db, "DELETE FROM offboarded_accounts WHERE user = ?", "s", user);
    wf_db_run(&op->s->db, "DELETE FROM offboarded_duties WHERE user = ?", "s", user);
    wf_due_set(op, WF_DUE_RESTORABLE, user, 0);
    wf_grants_release(op, user);
    if (wf_is_former_user(&op->s->db, user))
        wf_oidc_checks_enable_user(op, user);
}
