// SPDX-License-Identifier: Apache-2.0
// Conversions between the library and a program that was built with another version of it. Structs
// from the program begin with the size that the program knows. Messages have the layout that the
// program's own descriptors give. Any thread.
#ifndef WF_CLIENT_PROGRAM_H
#define WF_CLIENT_PROGRAM_H

#include "base/result.h"
#include "client/watchfire.h"

// Copy a struct of the program to the library's struct at to, which has the given size. Members
// that an older program does not have become 0. Returns INVALID_ARGUMENT, with *to all 0, if the
// program's struct has no size, or if a newer program sets a member that this library does not
// know.
int wf_program_struct(void *to, size_t size, const void *from, struct wf_err *err);

// Move an error, including its detail, which the receiver then frees. If to is NULL, nothing is
// moved.
void wf_program_error(struct wf_client_error *to, struct wf_client_error *from);

// Returns the program's descriptor of the message with that name, or NULL if the program has none.
const ProtobufCMessageDescriptor *wf_program_type(const ProtobufCMessageDescriptor *const *messages,
                                                  const char *name);

struct wf_schema;

// Returns the newest schema version for which the program's types have all fields. own describes the library's types.
// A program that lists only some types is therefore not taken for an old program.
int wf_program_schema(const struct wf_schema *own,
                      const ProtobufCMessageDescriptor *const *messages);

// Convert a message to the program's layout. Frees message, which may be NULL, or returns it.
// Returns NULL if message is NULL, if the program does not know its type, or if out of memory.
ProtobufCMessage *wf_program_message(const ProtobufCMessageDescriptor *const *messages,
                                     ProtobufCMessage *message);

#endif
