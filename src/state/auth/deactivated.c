// SPDX-License-Identifier: Apache-2.0
#include "state/auth/deactivated.h"

#include <string.h>

#include "state/auth/oidc.h"
#include "state/core/actors.h"
#include "state/core/db/marks.h"
#include "state/core/methods.h"
#include "state/core/queries/reader.h"

static bool is_shared_with_active_user(struct wf_db *db, const char *address)
{
    return wf_db_int(db, 0,
                     "SELECT 1 FROM (SELECT user FROM login_emails WHERE email = ?1 UNION ALL"
                     " SELECT user FROM contacts WHERE address = ?1 AND code = 0) WHERE NOT EXISTS"
                     " (SELECT 1 FROM marks WHERE kind = ?2 AND name = user)",
                     "si", address, (int64_t)WF_MARK_DEACTIVATED) != 0;
}

bool wf_address_is_deactivated(struct wf_db *db, struct wf_arena *a, const char *address)
{
    if (!wf_db_int(db, 0, "SELECT 1 FROM marks WHERE kind = ?", "i", (int64_t)WF_MARK_DEACTIVATED))
        return false;
    const Wf__Oidc *sso = wf_oidc_read(db, a, NULL);
    return wf_db_int(db, 0,
                     "SELECT 1 FROM marks m WHERE kind = ?1 AND part = '' AND (m.name || ?3 = ?2 "
                     "COLLATE NOCASE"
                     " OR EXISTS (SELECT 1 FROM login_emails WHERE user = m.name AND +email = ?2 "
                     "COLLATE NOCASE)"
                     " OR EXISTS (SELECT 1 FROM contacts WHERE user = m.name AND code = 0"
                     " AND address = ?2 COLLATE NOCASE))",
                     "iss", (int64_t)WF_MARK_DEACTIVATED, address, sso ? sso->suffix : "") &&
           !is_shared_with_active_user(db, address);
}

int wf_state_may_answer(struct wf_state_reader *r, const char *user, bool *out, bool *held,
                        struct wf_err *err)
{
    struct wf_user_row u;

    *out = wf_user_find(r->db, user, &u) && wf_role_suffices(u.role, WF__ROLE__RESPONDER);
    *held = u.held;
    return wf_reader_finish(r, WF_OK, err);
}

bool wf_user_is_skipped(struct wf_db *db, const char *user)
{
    struct wf_user_row u;

    return wf_user_find(db, user, &u) && u.deactivated && !u.held;
}

void wf_add_skipped_users(struct wf_db *db, struct wf_arena *a, const char *const *users, size_t n,
                          const char ***list, size_t *length)
{
    for (size_t i = 0; i < n; i++) {
        size_t k = 0;
        while (k < *length && strcmp((*list)[k], users[i]) != 0)
            k++;
        if (k == *length && wf_user_is_skipped(db, users[i]))
            *list = wf_arena_grow(a, *list, (*length)++, (void *)users[i]);
    }
}
