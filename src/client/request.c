// SPDX-License-Identifier: Apache-2.0
// Turns a program's request into the bytes that every try sends.
#include <openssl/rand.h>
#include <string.h>

#include "base/hash.h"
#include "base/limits/api.h"
#include "base/text/utf8.h"
#include "base/text/words.h"
#include "client/internal.h"
#include "proto/fields.h"

// The requests that page people. Invalid text must not stop them.
#define PAGING_REQUESTS "TriggerAlertRequest CallPeopleRequest CallCommanderRequest"

struct copying {
    struct wf_arena *arena;
    bool repairs_text;
    struct wf_err *err;
};

static int copy_message(const struct copying *c, ProtobufCMessage **m, const char *name);

// Replaces a pointer by a pointer to a copy.
static int duplicate(const struct copying *c, void **data, size_t count, size_t size)
{
    void *copy = wf_arena_calloc(c->arena, count, size);

    if (!copy)
        return wf_fail(c->err, WF_RESOURCE_EXHAUSTED, "out of memory");
    *data = memcpy(copy, *data, count * size);
    return WF_OK;
}

static int refuse_length(const struct copying *c, const ProtobufCFieldDescriptor *f)
{
    return wf_fail(c->err, WF_INVALID_ARGUMENT, "%s is NULL, but its length is not 0", f->name);
}

static int copy_value(const struct copying *c, const ProtobufCFieldDescriptor *f, void *value)
{
    if (f->type == PROTOBUF_C_TYPE_MESSAGE) {
        bool absent = f->label != PROTOBUF_C_LABEL_REPEATED && !*(void **)value;
        return absent ? WF_OK : copy_message(c, (ProtobufCMessage **)value, f->name);
    }
    if (f->type == PROTOBUF_C_TYPE_BYTES) {
        const ProtobufCBinaryData *bytes = value;
        return bytes->len > 0 && !bytes->data ? refuse_length(c, f) : WF_OK;
    }
    if (f->type != PROTOBUF_C_TYPE_STRING)
        return WF_OK;
    const char **text = (const char **)value;
    if (!*text)
        *text = protobuf_c_empty_string;
    if (!c->repairs_text || strcmp(f->name, "request_id") == 0) // two IDs must not become one
        return WF_OK;
    int rc = duplicate(c, (void **)value, strlen(*text) + 1, 1);
    if (rc == WF_OK)
        wf_utf8_mend((char *)*text);
    return rc;
}

static int copy_field(const struct copying *c, const ProtobufCFieldDescriptor *f,
                      ProtobufCMessage *m)
{
    void *value = (char *)m + f->offset;

    if (!wf_field_is_set(f, m))
        return WF_OK;
    if (f->label != PROTOBUF_C_LABEL_REPEATED)
        return copy_value(c, f, value);
    void **list = (void **)value;
    size_t count = *(size_t *)((char *)m + f->quantifier_offset), width = wf_field_width(f);
    if (!*list)
        return refuse_length(c, f);
    int rc = duplicate(c, list, count, width);
    for (size_t i = 0; rc == WF_OK && i < count; i++)
        rc = copy_value(c, f, (char *)*list + i * width);
    return rc;
}

static int copy_message(const struct copying *c, ProtobufCMessage **m, const char *name)
{
    if (!*m)
        return wf_fail(c->err, WF_INVALID_ARGUMENT, "%s: a message is NULL", name);
    const ProtobufCMessageDescriptor *type = (*m)->descriptor;
    if (!type)
        return wf_fail(c->err, WF_INVALID_ARGUMENT,
                       "%s is not initialised: assign its WF__...__INIT macro first", name);
    int rc = duplicate(c, (void **)m, 1, type->sizeof_message);
    for (unsigned i = 0; rc == WF_OK && i < type->n_fields; i++)
        rc = copy_field(c, &type->fields[i], *m);
    return rc;
}

ProtobufCMessage *wf_client_request_copy(struct wf_arena *arena, const ProtobufCMessage *request,
                                         struct wf_err *err)
{
    ProtobufCMessage *copy = (ProtobufCMessage *)request;
    bool pages = request && request->descriptor &&
                 wf_word_among(request->descriptor->short_name, PAGING_REQUESTS);

    return copy_message(&(struct copying){arena, pages, err}, &copy, "the request") == WF_OK ? copy
                                                                                             : NULL;
}

// Make a request id. It begins with the time, like a UUID version 7. Requests of the same time are
// then neighbours in the cluster's table of ids, which makes writes cheaper.
static int make_id(char out[33])
{
    uint8_t id[16];
    uint64_t now = (uint64_t)wf_clock_unix_ms();

    if (RAND_bytes(id, sizeof id) != 1)
        return WF_INTERNAL;
    for (int i = 0; i < 6; i++)
        id[i] = (uint8_t)(now >> (40 - 8 * i));
    wf_hex(id, sizeof id, out);
    return WF_OK;
}

int wf_client_request_pack(struct wf_client_op *op, ProtobufCMessage *copy, struct wf_err *err)
{
    const char *given = wf_field_text(copy, "request_id");

    if (given && *given) {
        (void)snprintf(op->request_id, sizeof op->request_id, "%s", given);
    } else if (op->writes) {
        if (make_id(op->request_id) != WF_OK)
            return wf_fail(err, WF_INTERNAL, "cannot create a request id");
        *(const char **)wf_field_at(copy, "request_id") = op->request_id;
    }
    if (wf_client_put(&op->body, copy) == WF_OK)
        return WF_OK;
    return wf_fail(err, WF_INVALID_ARGUMENT, "the request is longer than %d bytes", WF_MESSAGE_MAX);
}
