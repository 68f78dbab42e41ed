// SPDX-License-Identifier: Apache-2.0
// Checks packed messages against their descriptors before any other code reads them.
//
// protobuf-c accepts any bytes as a string and any number as an enum, and a string ends silently at
// a NUL. So these functions check the bytes first: strings are UTF-8 without NUL, enum values are
// known, lengths fit, nesting is limited, and no message is given in several pieces. Unknown fields
// are skipped, as proto3 requires, except in requests: a request that we understand only in part is
// refused. Pure functions, any thread.
//
// Errors are INVALID_ARGUMENT and begin with the path of the field ("incident.services[3]: ...").
// The reason is INVALID_UTF8 (with the offset of the first bad byte), UNKNOWN_ENUM, UNKNOWN_FIELD,
// MALFORMED or TOO_LONG. The path of an unknown field ends in its number: "incident.77: ...".
#ifndef WF_PROTO_VALIDATE_H
#define WF_PROTO_VALIDATE_H

#include <protobuf-c/protobuf-c.h>
#include <stddef.h>
#include <stdint.h>

#include "base/result.h"

// Checks a packed message of type d and at most max bytes.
int wf_proto_check(const ProtobufCMessageDescriptor *d, const uint8_t *bytes, size_t len,
                   size_t max, struct wf_err *err);

// Like wf_proto_check(), for a client's request. Unknown fields are refused (UNKNOWN_FIELD).
int wf_proto_check_request(const ProtobufCMessageDescriptor *d, const uint8_t *bytes, size_t len,
                           size_t max, struct wf_err *err);

// Checks and unpacks a message with the default allocator. The caller frees *out with
// protobuf_c_message_free_unpacked(*out, NULL). Returns RESOURCE_EXHAUSTED if out of memory.
int wf_proto_unpack(const ProtobufCMessageDescriptor *d, const uint8_t *bytes, size_t len,
                    size_t max, ProtobufCMessage **out, struct wf_err *err);

// Copies the field path from an error of these functions, or "" for other errors. Writes at most
// size bytes and returns out.
char *wf_proto_err_field(const struct wf_err *err, char *out, size_t size);

// One step of the path to the current field. Lives on the stack of the recursive check.
struct wf_field_path {
    const struct wf_field_path *up;
    const char *name;
    long index; // -1: not in a list
    int depth;
    bool strict; // unknown fields are refused
};

// Fails with WF_INVALID_ARGUMENT and the message "PATH: what".
int wf_proto_refuse(struct wf_err *err, const struct wf_field_path *at, enum wf_reason reason,
                    const char *what);

#endif
