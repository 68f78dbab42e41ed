// SPDX-License-Identifier: Apache-2.0
#include "net/http/usual.h"

const struct wf_usual_texts wf_usual = {
    .status = ":status",
    .ok = "200",
    .content_type = "content-type",
    .grpc = "application/grpc",
    .grpc_status = "grpc-status",
    .zero = "0",
    .index = "watchfire-index",
};

const char *wf_usual_or_copy(struct wf_arena *a, const char *text)
{
    return wf_is_usual(text) ? text : wf_arena_text(a, text);
}
