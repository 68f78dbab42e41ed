// SPDX-License-Identifier: Apache-2.0
// Terraform's values as jansson trees, and their conversion to and from protobuf messages. Any thread.
//
// An object omits its null attributes. Enums, durations and times are strings, spelled as in the
// files of `watchfire apply`. No resource has a fractional number, so a JSON real stands for a value
// that is unknown until the apply.
#ifndef WF_TERRAFORM_VALUE_H
#define WF_TERRAFORM_VALUE_H

#include <jansson.h>

#include "proto/arena.h"

// Returns a new reference.
json_t *wf_tf_unknown(void);
bool wf_tf_is_unknown(const json_t *value);
// True if the value or any part of it is unknown.
bool wf_tf_has_unknown(json_t *value);

// Return an attribute of an object, which may be NULL. Without a valid one: "", false, 0.
const char *wf_tf_text(const json_t *object, const char *name);
bool wf_tf_flag(const json_t *object, const char *name);
wf_unix_ms wf_tf_time(const json_t *object, const char *name);

// Sets an attribute to a borrowed value. NULL removes the attribute.
void wf_tf_set(json_t *object, const char *name, json_t *value);
bool wf_tf_contains(const json_t *list, const char *text);

// Returns the attribute's name for a field's name. They differ where Terraform reserves the word.
const char *wf_tf_attribute_name(const char *field);
// True if the field's values are objects.
bool wf_tf_is_nested(const ProtobufCFieldDescriptor *f);
// Returns "one of low, high", in the arena.
const char *wf_tf_enum_choices(struct wf_arena *a, const ProtobufCEnumDescriptor *e);

// Returns a new object with the fields that are set.
json_t *wf_tf_from_message(const ProtobufCMessage *m);
// Returns a message that borrows the object's strings. Unknown values and attributes without a field
// are skipped. So are invalid values, which are added to the object problems as path: expectation.
// The arena must not fail.
void *wf_tf_to_message(struct wf_arena *a, const ProtobufCMessageDescriptor *type, json_t *object,
                       json_t *problems);

#endif
