// SPDX-License-Identifier: Apache-2.0
// Packs a message in one pass, byte for byte as protobuf-c does in two (decision 0124). Any thread.
#ifndef WF_PROTO_PACK_H
#define WF_PROTO_PACK_H

#include <protobuf-c/protobuf-c.h>
#include <stddef.h>
#include <stdint.h>

enum { WF_PACK_USUAL = 2048 }; // room on a stack that is enough for most messages

// Returns the size of the packed message. If that is at most room, out has it. If not, out has
// nothing of use, and the caller tries again with enough room. out may be NULL if room is 0.
size_t wf_pack(const ProtobufCMessage *m, uint8_t *out, size_t room);

#endif
