// SPDX-License-Identifier: Apache-2.0
#include "state/core/queries/page.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits/state.h"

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

bool wf_page_take(struct wf_page *p, const ProtobufCMessage *row, int64_t key)
{
    size_t len = protobuf_c_message_get_packed_size(row);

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
