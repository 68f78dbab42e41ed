// SPDX-License-Identifier: Apache-2.0
// The fields of API messages that name a host to which Watchfire connects or sends. Any thread, but never the state
// machine.
#ifndef WF_PAGER_HOST_FIELDS_H
#define WF_PAGER_HOST_FIELDS_H

#include <protobuf-c/protobuf-c.h>
#include <stdbool.h>

#include "base/arena.h"

// If the field of that message type names an international host, replaces *value with its ASCII form, in the arena.
// False if the host has no such form.
bool wf_host_field_convert(const ProtobufCMessageDescriptor *type, const char *field,
                           const char **value, struct wf_arena *arena);

#endif
