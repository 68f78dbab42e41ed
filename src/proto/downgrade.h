// SPDX-License-Identifier: Apache-2.0
// Reduces a packed message to what the previous release understands.
//
// Until a cluster has migrated, nodes of both releases apply the same log. A field that only the
// newer nodes know would make their states differ, so no such field may enter the log or a spool.
// Pure function, any thread.
#ifndef WF_PROTO_DOWNGRADE_H
#define WF_PROTO_DOWNGRADE_H

#include <protobuf-c/protobuf-c.h>
#include <stdbool.h>

struct wf_downgrade {
    size_t len;        // of the message that is left
    const char *newer; // name of the first field that was removed; NULL: nothing was
    // A new enum value or member of a oneof was removed. The rest would mean something else.
    bool meaning_lost;
};

// Removes, in place and at any depth, the fields that are new or hold a new enum value. Requires a
// well-formed message of type d.
struct wf_downgrade wf_proto_downgrade(const ProtobufCMessageDescriptor *d, uint8_t *packed,
                                       size_t len);

// True if the previous release has this field or enum value in the type with that full name.
bool wf_proto_is_released(const char *type, uint64_t number);

#endif
