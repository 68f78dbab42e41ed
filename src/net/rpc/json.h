// SPDX-License-Identifier: Apache-2.0
// Converts protobuf messages to JSON and back, by the rules for proto3
// (protobuf.dev/programming-guides/json). Any thread; the schema is only read.
//
// Any, wrappers and Struct are not supported, because our messages do not use them (a test checks
// this).
#ifndef WF_RPC_JSON_H
#define WF_RPC_JSON_H

#include <protobuf-c/protobuf-c.h>

#include "base/buf.h"
#include "base/result.h"
#include "base/arena.h"
#include "net/rpc/schema.h"

enum {
    WF_JSON_DEFAULTS = 1, // also write fields with default values
    WF_JSON_PRETTY = 2,   // indent by two spaces
};

// Appends msg, whose type must be in the schema. Returns WF_OK, or WF_RESOURCE_EXHAUSTED if it does
// not fit.
int wf_json_write(const struct wf_schema *s, const ProtobufCMessage *msg, unsigned flags,
                  struct wf_buf *out);

// Appends a string in quotes. Bytes that are not UTF-8 become U+FFFD.
int wf_json_put_string(struct wf_buf *out, const char *text, size_t len);

// Returns the most bytes of JSON for a message of type d: WF_JSON_MAX, or more for a request that has
// long texts.
size_t wf_json_max(const ProtobufCMessageDescriptor *d);

// Reads at most wf_json_max(d) bytes of JSON into a new message of type d. The message is in memory of
// *a, which must outlive it; never call protobuf_c_message_free_unpacked(). Enum values are known
// ones, and strings are UTF-8 without NUL. Errors are INVALID_ARGUMENT with the path of the field
// first ("incident.services[3]: ...") and reason MALFORMED, UNKNOWN_FIELD, UNKNOWN_ENUM or
// OUT_OF_RANGE, or RESOURCE_EXHAUSTED past the limits of length, depth or memory of *a.
int wf_json_read(const struct wf_schema *s, const ProtobufCMessageDescriptor *d, const char *text,
                 size_t len, struct wf_arena *a, ProtobufCMessage **out, struct wf_err *err);

#endif
