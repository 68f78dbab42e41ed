// SPDX-License-Identifier: Apache-2.0
#include "query/accounts/offboardings.h"

#include "state/core/queries/page.h"
#include "state/core/queries/reader.h"

int wf_query_offboardings(struct wf_state_reader *r, const Wf__ListOffboardingsRequest *q,
                          ProtobufCMessage **out, struct wf_err *err)
{
    struct wf_page page;

    *out = wf_arena_message(&r->arena, &wf__list_offboardings_response__descriptor);
    return wf_page_begin(&page, q->page_size, "", err);
}
