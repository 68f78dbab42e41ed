// SPDX-License-Identifier: Apache-2.0
// What the descriptors do not say about the API's fields, in one table. An ordinary optional field
// has no row. Pure functions, any thread.
#ifndef WF_PROTO_TRAITS_H
#define WF_PROTO_TRAITS_H

#include <protobuf-c/protobuf-c.h>
#include <stdbool.h>

// The state machine uses SET_BY_CLUSTER and LOSES_SECRETS, so a released field of a resource must
// neither gain nor lose them.
enum wf_trait {
    WF_SET_BY_CLUSTER = 1, // updates ignore it, and files and Terraform omit it
    WF_SENT_BACK = 2,      // set by the cluster, but an update repeats it
    WF_IN_FILES = 4,       // set by the cluster, but exported and read back
    WF_IMMUTABLE = 8,      // Terraform replaces the resource to change it
    WF_REQUIRED = 16,      // OpenAPI lists it, and an MCP tool refuses it as an empty string
    WF_LOSES_SECRETS = 32, // see domain/pager/secret_loss.h
};

// Both lists are separated by spaces. messages has short names, and the classes "requests",
// "non-requests" and "resources" (messages with a name and a revision). "-Name" excludes a message.
struct wf_trait_row {
    const char *messages, *fields;
    unsigned traits;
    const char *example; // the value in example requests
};
extern const struct wf_trait_row wf_trait_rows[]; // ends with an empty row

bool wf_trait_row_matches(const struct wf_trait_row *row, const ProtobufCMessageDescriptor *m,
                          const ProtobufCFieldDescriptor *f);
bool wf_field_has(const ProtobufCMessageDescriptor *m, const ProtobufCFieldDescriptor *f,
                  enum wf_trait trait);
// Returns NULL if the field has no example.
const char *wf_field_example(const ProtobufCMessageDescriptor *m,
                             const ProtobufCFieldDescriptor *f);

#endif
