// SPDX-License-Identifier: Apache-2.0
// Reduces a packed message to the fields and enum values of a cluster's schema version.
//
// Until a cluster has migrated, nodes of different releases apply the same log. A field that only the
// newer nodes know would make their states differ, so no such field may enter the log or a spool.
// Pure function, any thread.
#ifndef WF_PROTO_DOWNGRADE_H
#define WF_PROTO_DOWNGRADE_H

#include <protobuf-c/protobuf-c.h>
#include <stdbool.h>

struct wf_downgrade {
    size_t len;        // of the message that is left
    const char *newer; // name of the first field that was removed; NULL: nothing was
    int needs;         // the schema version that introduced that field or its enum value
    // A new enum value or member of a oneof was removed. The rest would mean something else.
    bool meaning_lost;
};

// Removes, in place and at any depth, the fields that are newer than the schema version or hold a
// newer enum value. Requires a well-formed message of type d.
struct wf_downgrade wf_proto_downgrade(const ProtobufCMessageDescriptor *d, uint8_t *packed,
                                       size_t len, int schema);

// Returns the schema version that introduced a field or enum value of the type with that full name:
// WF_SCHEMA_VERSION if no release has the number, and 1 if the first release has it.
int wf_proto_since(const char *type, uint64_t number);

#endif
