// SPDX-License-Identifier: Apache-2.0
#include "query/accounts/welcome.h"

#include <string.h>

#include "state/auth/tokens.h"
#include "state/contact_methods/contacts.h"
#include "state/core/actors.h"
#include "state/core/methods.h"
#include "state/core/queries/reader.h"

static bool is_first_session(struct wf_db *db, const Wf__Session *s)
{
    return !wf_db_int(db, 0,
                      "SELECT 1 FROM tokens WHERE owner = ? AND id <> ? AND method <> 0"
                      " AND opened_ends = 0",
                      "si", s->owner, (int64_t)wf_token_number(s->id));
}

static bool needs_welcome(struct wf_state_reader *r, const Wf__Session *s, bool has_target)
{
    bool from_login_page =
        s->method == WF__LOGIN_METHOD__OIDC || s->method == WF__LOGIN_METHOD__EMAIL;
    // An admin who logs in with their own credential, as at a new server, has the setup checklist instead.
    bool sets_up =
        s->role == WF__ROLE__ADMIN && !from_login_page && strcmp(s->created_by, s->owner) == 0;
    struct wf_user_row user;

    if (s->provisional || sets_up || !wf_role_suffices(s->role, WF__ROLE__RESPONDER) ||
        !wf_user_find(r->db, s->owner, &user) || user.kind != WF__ACTOR_KIND__USER ||
        wf_contacts_reach(r->db, &r->arena, s->owner, WF__URGENCY__HIGH))
        return false;
    // Whoever creates a link chooses its screen.
    return !has_target || (from_login_page && is_first_session(r->db, s));
}

bool wf_state_needs_welcome(struct wf_state_reader *r, const Wf__Session *s, bool has_target)
{
    bool needs = needs_welcome(r, s, has_target);

    return wf_reader_finish(r, WF_OK, NULL) == WF_OK && needs;
}
