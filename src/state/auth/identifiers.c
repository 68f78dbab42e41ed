// SPDX-License-Identifier: Apache-2.0
#include "state/auth/identifiers.h"

#include <string.h>

#include "pager/redactor.h"
#include "state/auth/access.h"
#include "state/auth/oidc.h"
#include "state/core/rows.h"

enum { ADDRESS_MIN = 6 };

static void keep(struct wf_op *op, const char *user, const char *text, bool is_name)
{
    size_t len = strlen(text);

    if (!wf_has_schema(op, WF_SCHEMA_3) || len < 2 || len > WF_IDENTIFIER_MAX ||
        strcmp(text, user) == 0 || wf_is_redacted(text))
        return;
    uint64_t fingerprint = (is_name ? wf_name_fingerprint : wf_address_fingerprint)(text, len);
    wf_db_run(&op->s->db,
              "INSERT OR IGNORE INTO identifiers SELECT ?1, ?2, ?3"
              " WHERE (SELECT count(*) FROM identifiers WHERE user = ?1 AND is_name = ?3) < ?4",
              "siii", user, (int64_t)fingerprint, (int64_t)is_name, (int64_t)WF_IDENTIFIERS_MAX);
}

void wf_identifiers_keep_name(struct wf_op *op, const char *user, const char *name)
{
    keep(op, user, name, true);
}

void wf_identifiers_keep_address(struct wf_op *op, const char *user, const char *address)
{
    if (strlen(address) < ADDRESS_MIN || !strpbrk(address, "@0123456789"))
        return;
    keep(op, user, address, false);
    if (*address == '+') // some providers quote a number without it
        keep(op, user, address + 1, false);
}

void wf_identifiers_keep_profile(struct wf_op *op, const char *user)
{
    struct wf_db *db = &op->s->db;
    const Wf__User *profile = wf_user_read(db, op->arena, user);
    const Wf__Oidc *sso = wf_oidc_read(db, op->arena, NULL);
    const Wf__ProposeContactsResponse *proposed =
        wf_rows_doc(db, op->arena, &wf__propose_contacts_response__descriptor,
                    wf_db_query(db, "SELECT doc FROM proposed_contacts WHERE user = ?", "s", user));

    if (profile)
        wf_identifiers_keep_name(op, user, profile->display_name);
    if (sso)
        wf_identifiers_keep_address(op, user,
                                    wf_arena_printf(op->arena, "%s%s", user, sso->suffix));
    for (size_t i = 0; proposed && i < proposed->n_contacts; i++)
        wf_identifiers_keep_address(op, user, proposed->contacts[i]->address);
}

static void append(struct wf_op *op, const char *user, bool names, uint64_t **list, size_t *n)
{
    struct wf_db *db = &op->s->db;
    uint64_t *all = wf_arena_calloc(op->arena, *n + WF_IDENTIFIERS_MAX, sizeof *all);
    sqlite3_stmt *q = wf_db_query(
        db, "SELECT fingerprint FROM identifiers WHERE user = ? AND is_name = ? ORDER BY 1", "si",
        user, (int64_t)names);

    for (size_t i = 0; i < *n; i++)
        all[i] = (*list)[i];
    *n += wf_rows_numbers(db, q, (int64_t *)all + *n, WF_IDENTIFIERS_MAX);
    *list = all;
}

void wf_identifiers_take(struct wf_op *op, Wf__Sweep *sweep)
{
    append(op, sweep->user, true, &sweep->names, &sweep->n_names);
    append(op, sweep->user, false, &sweep->addresses, &sweep->n_addresses);
    wf_db_run(&op->s->db, "DELETE FROM identifiers WHERE user = ?", "s", sweep->user);
}
