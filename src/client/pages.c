// SPDX-License-Identifier: Apache-2.0
// Goes through the pages of a list.
#include "client/internal.h"
#include "proto/fields.h"

// Returns the request for the page after previous, or NULL after an error.
static ProtobufCMessage *continue_after(struct wf_arena *arena, const ProtobufCMessage *request,
                                        const ProtobufCMessage *previous, struct wf_err *err)
{
    ProtobufCMessage *copy = wf_client_request_copy(arena, request, err);

    if (copy && !protobuf_c_message_descriptor_get_field_by_name(copy->descriptor, "page_token")) {
        wf_fail(err, WF_INVALID_ARGUMENT, "%s has no pages: use wf_client_call()",
                copy->descriptor->name);
        return NULL;
    }
    if (copy && previous)
        *(const char **)wf_field_at(copy, "page_token") =
            wf_field_text(previous, "next_page_token");
    return copy;
}

bool wf_client_next_page(struct wf_client *client, const char *method,
                         const ProtobufCMessage *request, ProtobufCMessage **page,
                         const struct wf_client_call_options *options, struct wf_client_error *err)
{
    struct wf_arena arena;
    struct wf_err why;

    wf_client_error_clear(err);
    if (!page) {
        (void)wf_client_fail(err, WF_INVALID_ARGUMENT, "the pointer for the page is NULL");
        return false;
    }
    ProtobufCMessage *previous = *page;
    *page = NULL;
    wf_arena_init(&arena, WF_CLIENT_COPY_MAX);
    const ProtobufCMessage *continued = continue_after(&arena, request, previous, &why);
    if (!continued)
        wf_client_error_set(err, &why);
    else if (!previous || *wf_field_text(continued, "page_token"))
        (void)wf_client_call(client, method, continued, page, options, err);
    wf_arena_free(&arena);
    protobuf_c_message_free_unpacked(previous, NULL);
    return *page != NULL;
}
