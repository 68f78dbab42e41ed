// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/outbound/update_token.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "proto/time.h"
#include "state/core/machine.h"

enum { DIGITS_MAX = 18 };

// After a restore, another event can have the same sequence number, but not the same time.
static const char *signed_text(struct wf_arena *a, const Wf__Stakeholder *s, const char *address,
                               const Wf__Event *e, uint64_t number)
{
    if (number != e->seq) // the ID of a post without a quorum, whose event changes at the merge
        return wf_arena_printf(a, "post %" PRIu64 " %s %s", number, s->name, address);
    return wf_arena_printf(a, "update %s %" PRId64 " %s %s", e->incident_id, wf_timestamp_ms(e->at),
                           s->name, address);
}

const char *wf_update_token(struct wf_arena *a, const struct wf_pager_key *k, uint64_t holder,
                            const Wf__Stakeholder *s, const char *address, const Wf__Event *e)
{
    char token[WF_PAGE_TOKEN_SIZE];
    uint64_t number = e->no_quorum && e->no_quorum->pending ? e->no_quorum->id : e->seq;

    return wf_arena_printf(a, "%" PRIu64 "-%s", holder,
                           wf_page_token(k, number, signed_text(a, s, address, e, number), token));
}

bool wf_update_token_parse(const char *token, uint64_t *holder, uint64_t *seq)
{
    size_t digits = strspn(token, "0123456789");

    if (digits == 0 || digits > DIGITS_MAX || token[0] == '0' || token[digits] != '-')
        return false;
    *holder = strtoull(token, NULL, 10);
    *seq = wf_page_token_number(token + digits + 1);
    return *seq != 0;
}

bool wf_update_token_ok(struct wf_arena *a, const struct wf_pager_key *k, const char *token,
                        const Wf__Stakeholder *s, const Wf__Event *e)
{
    uint64_t holder, seq;

    if (!wf_update_token_parse(token, &holder, &seq) || (seq != e->seq && seq < WF_PROVISIONAL))
        return false;
    for (size_t i = 0; i < s->n_emails + (*s->chat_provider != '\0'); i++) {
        const char *address = i < s->n_emails    ? s->emails[i]
                              : *s->chat_channel ? s->chat_channel
                                                 : s->chat_provider;
        if (wf_dated_token_ok(k, strchr(token, '-') + 1, signed_text(a, s, address, e, seq),
                              wf_timestamp_ms(e->at)))
            return true;
    }
    return false;
}
