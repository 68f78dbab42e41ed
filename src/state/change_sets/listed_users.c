// SPDX-License-Identifier: Apache-2.0
#include "state/change_sets/listed_users.h"

#include "state/accounts/deactivation.h"
#include "state/core/db/marks.h"
#include "state/core/methods.h"
#include "state/core/refuse.h"

static int check_caller(const struct wf_op *op, struct wf_err *why)
{
    return wf_check_call(op->who, WF_METHOD_PATH(Access, RevokeRole), WF__ROLE__ADMIN, why);
}

bool wf_user_is_listed(struct wf_db *db, const char *user)
{
    return wf_mark(db, WF_MARK_LISTED, user, "") != 0;
}

void wf_listed_user_keep(struct wf_op *op, const char *user)
{
    struct wf_db *db = &op->s->db;
    bool returns =
        wf_mark(db, WF_MARK_DEACTIVATED, user, "source") == WF__DEACTIVATION_SOURCE__FILES;
    struct wf_err why;

    if (check_caller(op, &why) != WF_OK) {
        if (returns)
            wf_refuse_err(op, &why);
        return;
    }
    wf_mark_set(db, WF_MARK_LISTED, user, "", 1);
    if (returns)
        wf_user_reactivate(op, user);
}

bool wf_listed_user_delete(struct wf_op *op, const char *user)
{
    struct wf_err why;

    if (check_caller(op, &why) != WF_OK) {
        wf_refuse_err(op, &why);
        return true;
    }
    return wf_user_deactivate(op, user, WF__DEACTIVATION_SOURCE__FILES) !=
           WF__DEPARTURE_STATE__LAST_ADMIN;
}

void wf_listed_users_finish(struct wf_op *op, const char *last_admin,
                            Wf__ApplyChangesResponse *response)
{
    response->n_departures = wf_deactivations_settle_files(op, &response->departures);
    if (!*last_admin)
        return;
    Wf__Departure *d = WF_NEW(op->arena, Wf__Departure, wf__departure__init);
    d->user = wf_arena_text(op->arena, last_admin);
    d->state = WF__DEPARTURE_STATE__LAST_ADMIN;
    response->departures =
        wf_arena_grow(op->arena, response->departures, response->n_departures++, d);
}
