// SPDX-License-Identifier: Apache-2.0
// Keeps what an older client does not know when that client replaces a message. Pure function, any thread.
//
// The state machine calls this, so a change of its results needs a new schema version.
#ifndef WF_PROTO_OLDER_CLIENT_H
#define WF_PROTO_OLDER_CLIENT_H

#include <protobuf-c/protobuf-c.h>

#include "base/arena.h"

// Gives each empty field of `given` that is newer than client_schema its value in `stored`, at any depth.
// The values are shared, not copied. Does nothing if client_schema is 0 or either message is NULL. The
// arena must be one that does not fail.
//
// The elements of two lists are paired by the fields that the client knows: first equal elements, then
// those of the same name, then those that agree in most fields. If the length is unchanged, the rest
// are paired by position. An element without a partner is new, and inherits nothing.
void wf_keep_newer_fields(struct wf_arena *a, ProtobufCMessage *given,
                          const ProtobufCMessage *stored, int client_schema);

// The same for the messages within one field. The field itself stays empty if it is.
void wf_keep_newer_fields_in(struct wf_arena *a, const ProtobufCFieldDescriptor *f,
                             ProtobufCMessage *given, const ProtobufCMessage *stored,
                             int client_schema);

#endif
