// SPDX-License-Identifier: Apache-2.0
#include "net/rpc/reflection.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "base/limits/api.h"
#include "grpc/reflection/v1/reflection.pb-c.h"
#include "proto/arena.h"

// v1 and v1alpha have the same messages in different packages, so the code uses those of v1 for
// both.
typedef Grpc__Reflection__V1__ServerReflectionRequest Request;
typedef Grpc__Reflection__V1__ServerReflectionResponse Response;

enum { NAME = 512, MEMORY_MAX = WF_RESPONSE_MAX };

struct reflection_answer {
    const struct wf_reflection *r;
    const struct wf_schema *schema;
    struct wf_arena arena;
    Response response; // points to one of the following
    Grpc__Reflection__V1__ErrorResponse error;
    Grpc__Reflection__V1__FileDescriptorResponse files;
    Grpc__Reflection__V1__ListServiceResponse services;
};

static void set_error(struct reflection_answer *a, int code, const char *message)
{
    grpc__reflection__v1__error_response__init(&a->error);
    a->error.error_code = code;
    a->error.error_message = message;
    a->response.error_response = &a->error;
    a->response.message_response_case =
        GRPC__REFLECTION__V1__SERVER_REFLECTION_RESPONSE__MESSAGE_RESPONSE_ERROR_RESPONSE;
}

// Adds file i and all that it imports, each once.
static void add_file(struct reflection_answer *a, size_t i, bool *added)
{
    const Google__Protobuf__FileDescriptorProto *f = wf_schema_file(a->schema, i);
    ProtobufCBinaryData *to = &a->files.file_descriptor_proto[a->files.n_file_descriptor_proto++];

    added[i] = true;
    to->data = (uint8_t *)wf_schema_file_bytes(a->schema, i, &to->len);
    for (size_t d = 0; d < f->n_dependency; d++) {
        long found = wf_schema_file_named(a->schema, f->dependency[d]);
        if (found >= 0 && !added[found])
            add_file(a, (size_t)found, added);
    }
}

static void set_files(struct reflection_answer *a, long file)
{
    size_t n = 0;

    if (file < 0) {
        set_error(a, WF_NOT_FOUND, "there is no such file or symbol");
        return;
    }
    while (wf_schema_file(a->schema, n))
        n++;
    bool *added = wf_arena_calloc(&a->arena, n, sizeof *added);
    grpc__reflection__v1__file_descriptor_response__init(&a->files);
    a->files.file_descriptor_proto = wf_arena_calloc(&a->arena, n, sizeof(ProtobufCBinaryData));
    if (!added || !a->files.file_descriptor_proto)
        return;
    add_file(a, (size_t)file, added);
    a->response.file_descriptor_response = &a->files;
    a->response.message_response_case =
        GRPC__REFLECTION__V1__SERVER_REFLECTION_RESPONSE__MESSAGE_RESPONSE_FILE_DESCRIPTOR_RESPONSE;
}

static int put_service(struct reflection_answer *a, Grpc__Reflection__V1__ListServiceResponse *list,
                       const char *package, const char *name)
{
    char full[NAME];
    int n = snprintf(full, sizeof full, "%s.%s", package ? package : "", name);

    WF_ASSERT(n > 0 && (size_t)n < sizeof full);
    if (!a->r->serves(a->r->server, full))
        return 0;
    Grpc__Reflection__V1__ServiceResponse *s = wf_arena_alloc(&a->arena, sizeof *s);
    if (!s)
        return -1;
    grpc__reflection__v1__service_response__init(s);
    s->name = wf_arena_copy(&a->arena, full, (size_t)n);
    list->service[list->n_service++] = s;
    return s->name ? 0 : -1;
}

static void set_services(struct reflection_answer *a)
{
    const Google__Protobuf__FileDescriptorProto *f;
    size_t n = 0;
    int rc = 0;

    for (size_t i = 0; (f = wf_schema_file(a->schema, i)); i++)
        n += f->n_service;
    Grpc__Reflection__V1__ListServiceResponse *list = &a->services;
    grpc__reflection__v1__list_service_response__init(list);
    list->service = wf_arena_calloc(&a->arena, n, sizeof(void *));
    if (!list->service)
        return;
    for (size_t i = 0; (f = wf_schema_file(a->schema, i)) && rc == 0; i++)
        for (size_t j = 0; j < f->n_service && rc == 0; j++)
            rc = put_service(a, list, f->package, f->service[j]->name);
    if (rc != 0)
        return;
    a->response.list_services_response = list;
    a->response.message_response_case =
        GRPC__REFLECTION__V1__SERVER_REFLECTION_RESPONSE__MESSAGE_RESPONSE_LIST_SERVICES_RESPONSE;
}

static void fill(struct reflection_answer *a, Request *q)
{
    a->response.valid_host = q->host;
    a->response.original_request = q;
    switch (q->message_request_case) {
    case GRPC__REFLECTION__V1__SERVER_REFLECTION_REQUEST__MESSAGE_REQUEST_LIST_SERVICES:
        set_services(a);
        break;
    case GRPC__REFLECTION__V1__SERVER_REFLECTION_REQUEST__MESSAGE_REQUEST_FILE_BY_FILENAME:
        set_files(a, wf_schema_file_named(a->schema, q->file_by_filename));
        break;
    case GRPC__REFLECTION__V1__SERVER_REFLECTION_REQUEST__MESSAGE_REQUEST_FILE_CONTAINING_SYMBOL:
        set_files(a, wf_schema_file_of(a->schema, q->file_containing_symbol));
        break;
    default:
        set_error(a, WF_NOT_FOUND, "there are no extensions here");
    }
}

static void send_answer(struct wf_call *call, struct reflection_answer *a)
{
    size_t n = protobuf_c_message_get_packed_size(&a->response.base);
    uint8_t *packed = wf_arena_alloc(&a->arena, n + 1);

    if (a->response.message_response_case == 0 || !packed) {
        wf_call_refuse(call, WF_RESOURCE_EXHAUSTED, WF_WHY_NONE, "out of memory for descriptors");
        return;
    }
    protobuf_c_message_pack(&a->response.base, packed);
    if (!wf_call_send_packed(call, packed, n)) {
        wf_call_refuse(call, WF_RESOURCE_EXHAUSTED, WF_WHY_NONE,
                       "read the answers before asking more");
    }
}

static void on_message(struct wf_call *call, void *user, const ProtobufCMessage *message)
{
    struct wf_reflection *r = user;
    struct reflection_answer a = {.r = r, .schema = r->schema};

    if (!message) {
        wf_call_finish(call);
        return;
    }
    wf_arena_init(&a.arena, MEMORY_MAX);
    grpc__reflection__v1__server_reflection_response__init(&a.response);
    size_t n = protobuf_c_message_get_packed_size(message);
    uint8_t *packed = wf_arena_alloc(&a.arena, n + 1);
    Request *q = NULL;
    if (packed) {
        protobuf_c_message_pack(message, packed);
        q = wf_arena_unpack(&a.arena, &grpc__reflection__v1__server_reflection_request__descriptor,
                            n, packed);
    }
    if (q)
        fill(&a, q);
    send_answer(call, &a);
    wf_arena_reset(&a.arena);
}

void wf_reflection_call(void *ctx, struct wf_call *call)
{
    wf_call_set_user(call, ctx, NULL, NULL);
    wf_call_on_message(call, on_message);
}
