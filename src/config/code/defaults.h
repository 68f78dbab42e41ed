// SPDX-License-Identifier: Apache-2.0
// What an omitted or empty field means to the CLI, to files and to Terraform. Any thread.
//
// The column .initial of proto/field_table.inc declares each default that is not the API's zero value, and the console
// reads the same column (web/kinds.js). Clients write the default into a new resource, so that stored resources never
// change, and the API needs no way to tell an explicit 0 from an omitted field.
#ifndef WF_CODE_DEFAULTS_H
#define WF_CODE_DEFAULTS_H

#include "proto/arena.h"

// How a file says that a duration or a time is absent, where omitting it would keep it or select a default.
#define WF_NO_VALUE "none"

// Returns the default of a field of the resource m, such as "2", "true" or "30s". NULL if the field has none, or if it
// does not apply to this resource: only an HTTP probe that does not expect a redirect follows redirects.
const char *wf_default_of(const ProtobufCMessage *m, const ProtobufCFieldDescriptor *f);

// Sets the field to its default, if it has one.
void wf_default_set(struct wf_arena *a, ProtobufCMessage *m, const ProtobufCFieldDescriptor *f);

// Returns a field's description for files and Terraform, where omitting the field differs from the API.
const char *wf_default_describe(struct wf_arena *a, const char *comment, const char *initial);

// Returns what a filter selects if it is empty, such as "all services", or NULL for other fields. An explicit empty value
// is refused there, because it usually comes from an unset variable.
const char *wf_empty_selects(const ProtobufCMessageDescriptor *d, const char *field);

#endif
