// SPDX-License-Identifier: Apache-2.0
#include "query/accounts/offboardings.h"

#include "state/core/actors.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/due.h"
#include "state/core/queries/page.h"
#include "state/core/queries/reader.h"
#include "watchfire/internal/v1/offboarding.pb-c.h"

static Wf__Offboarding *describe(struct wf_state_reader *r, const Wf__OffboardedAccount *account,
                                 wf_unix_ms at)
{
    Wf__Offboarding *o = WF_NEW(&r->arena, Wf__Offboarding, wf__offboarding__init);
    struct wf_user_row present;

    o->user = account->user->name;
    o->display_name = account->user->display_name;
    o->role = account->user->role;
    o->offboarded_at = wf_arena_time(&r->arena, at);
    o->offboarded_by = account->offboarded_by;
    o->restorable_until = wf_arena_time(&r->arena, wf_due_at(r->db, WF_DUE_RESTORABLE, o->user));
    o->returned = wf_user_find(r->db, o->user, &present);
    return o;
}

// The page token is the last user name of the previous page.
int wf_query_offboardings(struct wf_state_reader *r, const Wf__ListOffboardingsRequest *q,
                          ProtobufCMessage **out, struct wf_err *err)
{
    Wf__ListOffboardingsResponse *answer =
        WF_NEW(&r->arena, Wf__ListOffboardingsResponse, wf__list_offboardings_response__init);
    struct wf_page page;
    int rc = wf_page_begin(&page, q->page_size, "", err);

    *out = &answer->base;
    if (rc != WF_OK || wf_schema_version(r->db) < WF_SCHEMA_10)
        return rc;
    answer->offboardings = wf_reader_rows(r, page.size);
    sqlite3_stmt *rows =
        wf_db_query(r->db, "SELECT doc, at FROM offboarded_accounts WHERE user > ? ORDER BY user",
                    "s", q->page_token);
    while (wf_db_next(r->db, rows)) {
        const Wf__OffboardedAccount *account =
            wf_row_doc(r->db, &r->arena, &wf__offboarded_account__descriptor, rows);
        Wf__Offboarding *o = account ? describe(r, account, sqlite3_column_int64(rows, 1)) : NULL;
        if (!o || !wf_page_take(&page, &o->base, 0))
            break;
        answer->offboardings[answer->n_offboardings++] = o;
    }
    wf_db_done(rows);
    if (page.more)
        answer->next_page_token = answer->offboardings[answer->n_offboardings - 1]->user;
    return WF_OK;
}
