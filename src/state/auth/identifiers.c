// SPDX-License-Identifier: Apache-2.0
#include "state/auth/identifiers.h"

#include <string.h>

#include "domain/pager/redactor.h"
#include "state/auth/access.h"
#include "state/auth/oidc.h"
#include "state/core/db/rows.h"

enum { ADDRESS_MIN = 6 };

// The two lists of a sweep for either names or addresses. domain/pager/redactor.h says how they encode a reach.
struct lists {
    uint64_t **shared, **own;
    size_t *n_shared, *n_own;
};

static struct lists lists_of(Wf__Sweep *w, bool names)
{
    return names ? (struct lists){&w->names, &w->own_names, &w->n_names, &w->n_own_names}
                 : (struct lists){&w->addresses, &w->own_addresses, &w->n_addresses,
                                  &w->n_own_addresses};
}

struct wf_identifiers wf_identifiers_in_table(struct wf_op *op, const char *user)
{
    return (struct wf_identifiers){&op->s->db, op->arena, op->s->schema, user, NULL};
}

// Up to WF_IDENTIFIERS_MAX come from events, and as many from the table.
static void reserve(struct wf_arena *a, uint64_t **list, size_t n)
{
    uint64_t *larger = wf_arena_calloc(a, n + 2 * (size_t)WF_IDENTIFIERS_MAX, sizeof *larger);

    for (size_t i = 0; i < n; i++)
        larger[i] = (*list)[i];
    *list = larger;
}

void wf_identifiers_reserve(const struct wf_identifiers *to)
{
    Wf__Sweep *w = to->sweep;

    reserve(to->arena, &w->names, w->n_names);
    reserve(to->arena, &w->own_names, w->n_own_names);
    reserve(to->arena, &w->addresses, w->n_addresses);
    reserve(to->arena, &w->own_addresses, w->n_own_addresses);
}

// Adds a fingerprint, or widens its reach, if its lists have fewer than max entries.
static void widen(struct lists l, uint64_t fingerprint, enum wf_reach reach, size_t max)
{
    bool shared = wf_fingerprint_in(*l.shared, *l.n_shared, fingerprint);
    size_t own = 0;

    while (own < *l.n_own && (*l.own)[own] != fingerprint)
        own++;
    if (own == *l.n_own && (shared || *l.n_own >= max))
        return;
    if (reach != WF_REACH_OWN && !shared) {
        if (*l.n_shared >= max)
            return;
        (*l.shared)[(*l.n_shared)++] = fingerprint;
    }
    if (reach != WF_REACH_ALL && own == *l.n_own)
        (*l.own)[(*l.n_own)++] = fingerprint;
    else if (reach == WF_REACH_ALL && own < *l.n_own)
        (*l.own)[own] = (*l.own)[--*l.n_own];
}

static void store(const struct wf_identifiers *to, int64_t fingerprint, bool is_name,
                  enum wf_reach reach)
{
    wf_db_run(to->db,
              "INSERT OR IGNORE INTO identifiers(user, fingerprint, is_name) SELECT ?1, ?2, ?3"
              " WHERE (SELECT count(*) FROM identifiers WHERE user = ?1 AND is_name = ?3) < ?4",
              "siii", to->user, fingerprint, (int64_t)is_name, (int64_t)WF_IDENTIFIERS_MAX);
    if (to->schema >= WF_SCHEMA_4)
        wf_db_run(to->db,
                  "UPDATE identifiers SET reach = ?3 WHERE user = ?1 AND fingerprint = ?2"
                  " AND (?4 OR reach < ?3)",
                  "siii", to->user, fingerprint, (int64_t)reach,
                  (int64_t)sqlite3_changes(to->db->conn));
}

static void add(const struct wf_identifiers *to, const char *text, bool is_name,
                enum wf_reach reach)
{
    size_t len = strlen(text);

    if (to->schema < WF_SCHEMA_3 || len < 2 || len > WF_IDENTIFIER_MAX ||
        strcmp(text, to->user) == 0 || wf_is_redacted(text))
        return;
    uint64_t fingerprint = (is_name ? wf_name_fingerprint : wf_address_fingerprint)(text, len);
    if (to->sweep)
        widen(lists_of(to->sweep, is_name), fingerprint,
              to->schema >= WF_SCHEMA_4 ? reach : WF_REACH_ALL, WF_IDENTIFIERS_MAX);
    else
        store(to, (int64_t)fingerprint, is_name, reach);
}

void wf_identifiers_add_name(const struct wf_identifiers *to, const char *name, enum wf_reach reach)
{
    add(to, name, true, reach);
}

void wf_identifiers_add_address(const struct wf_identifiers *to, const char *address,
                                enum wf_reach reach)
{
    if (strlen(address) < ADDRESS_MIN || !strpbrk(address, "@0123456789"))
        return;
    add(to, address, false, reach);
    if (*address == '+') // some providers quote a number without it
        add(to, address + 1, false, reach);
}

void wf_identifiers_add_profile(const struct wf_identifiers *to)
{
    const Wf__User *profile = wf_user_read(to->db, to->arena, to->user);
    const Wf__Oidc *sso = wf_oidc_read(to->db, to->arena, NULL);
    const Wf__ProposeContactsResponse *proposed = wf_rows_doc(
        to->db, to->arena, &wf__propose_contacts_response__descriptor,
        wf_db_query(to->db, "SELECT doc FROM proposed_contacts WHERE user = ?", "s", to->user));

    if (profile)
        wf_identifiers_add_name(to, profile->display_name, WF_REACH_DISTINCTIVE);
    if (sso)
        wf_identifiers_add_address(to, wf_arena_printf(to->arena, "%s%s", to->user, sso->suffix),
                                   WF_REACH_ALL);
    // An admin has proposed these, but nobody has verified them.
    for (size_t i = 0; proposed && i < proposed->n_contacts; i++)
        wf_identifiers_add_address(to, proposed->contacts[i]->address, WF_REACH_OWN);
}

static void add_stored_before_schema_4(const struct wf_identifiers *to, bool names)
{
    struct lists l = lists_of(to->sweep, names);
    sqlite3_stmt *q = wf_db_query(
        to->db, "SELECT fingerprint FROM identifiers WHERE user = ? AND is_name = ? ORDER BY 1",
        "si", to->user, (int64_t)names);

    *l.n_shared +=
        wf_rows_numbers(to->db, q, (int64_t *)*l.shared + *l.n_shared, WF_IDENTIFIERS_MAX);
}

void wf_identifiers_add_stored(const struct wf_identifiers *to)
{
    if (to->schema < WF_SCHEMA_4) {
        add_stored_before_schema_4(to, true);
        add_stored_before_schema_4(to, false);
        return;
    }
    if (wf_db_int(to->db, 0, "SELECT 1 FROM identifiers WHERE user = ? AND is_name", "s", to->user))
        to->sweep->n_names = 0;
    sqlite3_stmt *q = wf_db_query(
        to->db, "SELECT fingerprint, is_name, reach FROM identifiers WHERE user = ? ORDER BY 1",
        "s", to->user);
    while (wf_db_next(to->db, q))
        widen(lists_of(to->sweep, sqlite3_column_int(q, 1) != 0),
              (uint64_t)sqlite3_column_int64(q, 0), (enum wf_reach)sqlite3_column_int(q, 2),
              2 * (size_t)WF_IDENTIFIERS_MAX);
}

void wf_identifiers_keep_address(struct wf_op *op, const char *user, const char *address,
                                 bool verified)
{
    struct wf_identifiers table = wf_identifiers_in_table(op, user);

    wf_identifiers_add_address(&table, address, verified ? WF_REACH_ALL : WF_REACH_OWN);
}

void wf_identifiers_keep_profile(struct wf_op *op, const char *user)
{
    struct wf_identifiers table = wf_identifiers_in_table(op, user);

    wf_identifiers_add_profile(&table);
}

void wf_identifiers_forget(struct wf_op *op, const char *user)
{
    wf_db_run(&op->s->db, "DELETE FROM identifiers WHERE user = ?", "s", user);
}
