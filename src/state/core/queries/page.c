// SPDX-License-Identifier: Apache-2.0
#include "state/core/queries/page.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits/state.h"
#include "proto/fields.h"
#include "proto/placeholder.h"
#include "watchfire/v1/log.pb-c.h"

int wf_page_begin(struct wf_page *p, uint32_t size, const char *token, struct wf_err *err)
{
    size_t n = strlen(token);

    if (size > WF_PAGE_SIZE_MAX)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_OUT_OF_RANGE,
                              "page_size: %u, but must be 0 to %d", size, WF_PAGE_SIZE_MAX);
    if (n > 18 || strspn(token, "0123456789") != n)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_BAD_PAGE_TOKEN,
                              "page_token: not a token from an earlier response");
    *p = (struct wf_page){.size = size != 0 ? size : WF_PAGE_SIZE_DEFAULT,
                          .below = n > 0 ? strtoll(token, NULL, 10) : INT64_MAX};
    return WF_OK;
}

// Returns by how much an event can grow when the API gives a member its private texts.
// NOLINTNEXTLINE(misc-no-recursion): events do not contain themselves
static size_t room_for_private_texts(const ProtobufCMessage *m)
{
    size_t bytes = 0;

    for (struct wf_field_iter it = wf_fields_of(m); wf_field_next(&it);)
        if (!it.text)
            bytes += room_for_private_texts(it.nested);
        else if (wf_starts_with_placeholder(*it.text))
            bytes += it.field->label == PROTOBUF_C_LABEL_REPEATED ? WF_NAME_MAX : WF_BODY_MAX;
    return bytes;
}

static size_t size_of(const ProtobufCMessage *row)
{
    bool of_incident =
        row->descriptor == &wf__event__descriptor && *((const Wf__Event *)row)->incident_id;

    return protobuf_c_message_get_packed_size(row) +
           (of_incident ? room_for_private_texts(row) : 0);
}

bool wf_page_take(struct wf_page *p, const ProtobufCMessage *row, int64_t key)
{
    size_t len = size_of(row);

    p->more = p->n == p->size || (p->n > 0 && p->bytes + len > WF_PAGE_BYTES);
    if (p->more)
        return false;
    p->n++;
    p->bytes += len;
    p->last = key;
    return true;
}

char *wf_page_next(const struct wf_page *p, struct wf_arena *a)
{
    return p->more ? wf_arena_printf(a, "%" PRId64, p->last) : wf_arena_text(a, "");
}
