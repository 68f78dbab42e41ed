// SPDX-License-Identifier: Apache-2.0
// Facts that protobuf-c's descriptors leave out: JSON names, maps, services with streaming and
// idempotency, comments, and the descriptor bytes for reflection. Built once at start from the
// FileDescriptorSet in the program, then immutable; any thread.
#ifndef WF_RPC_SCHEMA_H
#define WF_RPC_SCHEMA_H

#include <jansson.h>
#include <protobuf-c/protobuf-c.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/result.h"
#include "google/protobuf/descriptor.pb-c.h"

struct wf_schema;

// Messages with a special JSON form.
enum wf_well_known { WF_WK_NONE, WF_WK_TIMESTAMP, WF_WK_DURATION, WF_WK_FIELD_MASK };

struct wf_type;

struct wf_field {
    const ProtobufCFieldDescriptor *c;
    const char *json;           // lowerCamel
    const struct wf_type *type; // type of a message field, else NULL
    bool map;                   // a map: repeated entries that JSON writes as one object
};

struct wf_type {
    const ProtobufCMessageDescriptor *c;
    enum wf_well_known well_known;
    const struct wf_field *fields; // same number and order as in c: by field number
};

struct wf_schema_source {
    const uint8_t *set; // a packed FileDescriptorSet with all imports; not copied
    size_t len;
    const ProtobufCMessageDescriptor *const *types; // all its messages, then NULL
};

// Returns the schema of proto/, which is part of this program.
struct wf_schema_source wf_schema_embedded(void);

// Creates a schema. Returns INTERNAL if set and types do not match, RESOURCE_EXHAUSTED if out of
// memory. The caller frees *out with wf_schema_free().
int wf_schema_new(const struct wf_schema_source *source, struct wf_schema **out,
                  struct wf_err *err);
void wf_schema_free(struct wf_schema *s);

// Returns the type of a message, or NULL if the schema does not have it.
const struct wf_type *wf_schema_type(const struct wf_schema *s,
                                     const ProtobufCMessageDescriptor *c);
// Finds a type by its full name, such as "watchfire.v1.Incident". NULL if there is none.
const struct wf_type *wf_schema_find(const struct wf_schema *s, const char *name);

// Finds a field by its JSON name or its name in the .proto file. NULL if there is none.
const struct wf_field *wf_type_field(const struct wf_type *t, const char *name);

// Return the i-th file of the set: decoded without source information, its bytes in that form (for
// reflection), and its original bytes. NULL past the end.
const Google__Protobuf__FileDescriptorProto *wf_schema_file(const struct wf_schema *s, size_t i);
const uint8_t *wf_schema_file_bytes(const struct wf_schema *s, size_t i, size_t *len);
const uint8_t *wf_schema_file_source(const struct wf_schema *s, size_t i, size_t *len);

// Return the index of the file that declares a message, enum, service or method with that full
// name, and of the file with that name. -1 if there is none.
long wf_schema_file_of(const struct wf_schema *s, const char *symbol);
long wf_schema_file_named(const struct wf_schema *s, const char *file);

// Returns a new object with the comments on messages, fields, enums, enum values, services and
// methods, each as one line, or NULL if out of memory. A field's key is like
// "watchfire.v1.Incident.title"; an enum value's key has the enum's parent as its prefix, as in
// protobuf. Slow, and only for display: facts about fields belong in proto/traits.h.
json_t *wf_schema_comments(const struct wf_schema *s);

#endif
