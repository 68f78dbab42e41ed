// SPDX-License-Identifier: Apache-2.0
// Access to the fields of any message through its descriptor. Pure functions, any thread.
#ifndef WF_PROTO_FIELDS_H
#define WF_PROTO_FIELDS_H

#include <protobuf-c/protobuf-c.h>
#include <stdbool.h>
#include <stddef.h>

// Returns the size of one value of the field, in a struct or a list.
size_t wf_field_width(const ProtobufCFieldDescriptor *f);

// True if the field has a value: not 0, false, "", an empty list or a missing message.
bool wf_field_is_set(const ProtobufCFieldDescriptor *f, const ProtobufCMessage *m);

// True if the field has the same value in two messages of one type.
bool wf_field_equal(const ProtobufCFieldDescriptor *f, const ProtobufCMessage *a,
                    const ProtobufCMessage *b);

// True if all fields of two messages of one type are equal, or both are NULL.
bool wf_messages_equal(const ProtobufCMessage *a, const ProtobufCMessage *b);

// Copies the field's value between two messages of one type. Texts, lists and messages are shared,
// not copied.
void wf_field_share(const ProtobufCFieldDescriptor *f, ProtobufCMessage *to,
                    const ProtobufCMessage *from);

// Iterates over the non-empty strings and the nested messages of one message, by field number and
// then by position in a list. It does not descend into the nested messages.
//
//     for (struct wf_field_iter it = wf_fields_of(m); wf_field_next(&it);)
struct wf_field_iter {
    const ProtobufCFieldDescriptor *field;
    size_t index;             // in a repeated field; otherwise 0
    const char **text;        // where the string is stored, or NULL for a message
    ProtobufCMessage *nested; // NULL for a string

    // Private.
    const ProtobufCMessage *message;
    const ProtobufCFieldDescriptor *end;
    size_t next;
};

// The caller may write through text and nested only if it may change m.
struct wf_field_iter wf_fields_of(const ProtobufCMessage *m);
// The same for the values of one field of m.
struct wf_field_iter wf_field_values(const ProtobufCFieldDescriptor *f, const ProtobufCMessage *m);
// Advances to the next value. False at the end.
bool wf_field_next(struct wf_field_iter *it);

// Returns the place of the field with that name in m. The type must have such a field.
void *wf_field_at(ProtobufCMessage *m, const char *name);

// Return the message, text or flag in the field with that name. NULL, "" or false if the type has
// no such field.
const ProtobufCMessage *wf_field_message(const ProtobufCMessage *m, const char *name);
const char *wf_field_text(const ProtobufCMessage *m, const char *name);
bool wf_field_flag(const ProtobufCMessage *m, const char *name);

#endif
