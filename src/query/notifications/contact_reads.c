// SPDX-License-Identifier: Apache-2.0
// The part of contacts.h that lists contact methods.
#include "state/auth/grants.h"
#include "domain/pager/delivery/channel.h"
#include "state/core/db/rows.h"
#include "state/core/due.h"
#include "state/core/queries/page.h"
#include "state/core/queries/reader.h"
#include "state/chat/messages/chat_matches.h"
#include "state/contact_methods/contacts.h"
#include "state/outbox/page_log.h"

static void add_matches(struct wf_state_reader *r, const char *user,
                        Wf__ListContactsResponse *answer)
{
    answer->matched_channels =
        wf_arena_calloc(&r->arena, wf__channel__descriptor.n_values, sizeof(Wf__Channel));
    WF_EACH_CHAT (chat) {
        const Wf__Contact *match = wf_chat_match_of(r->db, &r->arena, chat, user);
        if (match)
            answer->matched_channels[answer->n_matched_channels++] = chat;
        if (match && chat == WF__CHANNEL__SLACK)
            answer->matched_slack_member = match->address;
    }
}

int wf_query_contacts(struct wf_state_reader *r, const Wf__ListContactsRequest *req,
                      ProtobufCMessage **out, struct wf_err *err)
{
    Wf__ListContactsResponse *answer =
        WF_NEW(&r->arena, Wf__ListContactsResponse, wf__list_contacts_response__init);
    struct wf_page page;
    int rc = wf_page_begin(&page, req->page_size, req->page_token, err);

    if (rc != WF_OK)
        return rc;
    answer->contacts = wf_reader_rows(r, page.size);
    sqlite3_stmt *q = wf_db_query(
        r->db,
        "SELECT doc FROM contacts WHERE id > ?1 AND ?2 IN ('', user) AND code >= 0 ORDER BY id",
        "is", page.below == INT64_MAX ? 0 : page.below, req->user);
    while (wf_db_next(r->db, q)) {
        Wf__Contact *c = wf_row_doc(r->db, &r->arena, &wf__contact__descriptor, q);
        if (!c || !wf_page_take(&page, &c->base, wf_contact_number(c->id)))
            break;
        c->orphaned = wf_orphaned(r->db, c->id);
        c->last_result = wf_page_log_last_result(r->db, &r->arena, page.last);
        wf_unix_ms test =
            wf_db_int(r->db, 0, "SELECT at FROM due WHERE kind = ? AND id = printf('%d', ?)", "ii",
                      (int64_t)WF_DUE_TEST, page.last);
        c->test_at = test != 0 ? wf_arena_time(&r->arena, test) : NULL;
        answer->contacts[answer->n_contacts++] = c;
    }
    wf_db_done(q);
    add_matches(r, req->user, answer);
    answer->next_page_token = wf_page_next(&page, &r->arena);
    *out = &answer->base;
    return WF_OK;
}
