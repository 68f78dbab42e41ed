// SPDX-License-Identifier: Apache-2.0
#include "client/program.h"

#include <stdlib.h>
#include <string.h>

#include "base/version.h"
#include "proto/downgrade.h"
#include "net/rpc/client_codec.h"
#include "net/rpc/schema.h"

// A new member must make the struct longer. It must not use padding at the end, because that
// padding has arbitrary content in older programs.
#define ENDS_WITH(type, member)                                                                    \
    _Static_assert(offsetof(type, member) + sizeof((type *)0)->member == sizeof(type), #type)
ENDS_WITH(struct wf_client_error, detail);
ENDS_WITH(struct wf_client_options, server_identity);
ENDS_WITH(struct wf_client_call_options, endpoint);
ENDS_WITH(struct wf_client_stream_events, closed);
ENDS_WITH(struct wf_client_watch_options, after_hash);
ENDS_WITH(struct wf_client_watch_events, closed);

int wf_program_struct(void *to, size_t size, const void *from, struct wf_err *err)
{
    size_t theirs = *(const size_t *)from;
    memset(to, 0, size);
    if (theirs <= sizeof theirs)
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "a struct was given without its size: begin it with {.size = sizeof x}");
    for (size_t i = size; i < theirs; i++)
        if (((const char *)from)[i])
            return wf_fail(
                err, WF_INVALID_ARGUMENT,
                "the program asks for more than libwatchfire %s knows: install a newer one",
                WF_VERSION);
    memcpy(to, from, theirs < size ? theirs : size);
    *(size_t *)to = size;
    return WF_OK;
}

void wf_program_error(struct wf_client_error *to, struct wf_client_error *from)
{
    if (!to)
        return;
    wf_client_error_clear(to);
    size_t size = to->size;
    memcpy(to, from, size < from->size ? size : from->size);
    to->size = size;
    from->detail = NULL;
}

const ProtobufCMessageDescriptor *wf_program_type(const ProtobufCMessageDescriptor *const *messages,
                                                  const char *name)
{
    while (*messages && strcmp((*messages)->name, name) != 0)
        messages++;
    return *messages;
}

int wf_program_schema(const struct wf_schema *own,
                      const ProtobufCMessageDescriptor *const *messages)
{
    static const char package[] = "watchfire.v1.";
    int known = WF_SCHEMA_VERSION;
    for (; *messages; messages++) {
        const struct wf_type *type = wf_schema_find(own, (*messages)->name);
        if (!type || strncmp(type->c->name, package, sizeof package - 1) != 0)
            continue;
        for (unsigned i = 0; i < type->c->n_fields; i++) {
            unsigned id = type->c->fields[i].id;
            if (protobuf_c_message_descriptor_get_field(*messages, id))
                continue;
            int before = wf_proto_since(type->c->name, id) - 1;
            known = before < known ? before : known;
        }
    }
    return known;
}

ProtobufCMessage *wf_program_message(const ProtobufCMessageDescriptor *const *messages,
                                     ProtobufCMessage *message)
{
    const ProtobufCMessageDescriptor *type =
        message ? wf_program_type(messages, message->descriptor->name) : NULL;
    if (message && type == message->descriptor)
        return message;
    ProtobufCMessage *theirs = NULL;
    struct wf_err err;
    uint8_t *bytes = type ? malloc(protobuf_c_message_get_packed_size(message) + 1) : NULL;
    if (bytes)
        wf_client_unpack(type, bytes, protobuf_c_message_pack(message, bytes), &theirs, &err);
    free(bytes);
    protobuf_c_message_free_unpacked(message, NULL);
    return theirs;
}
