// SPDX-License-Identifier: Apache-2.0
// Messages in an arena (base/arena.h), which frees them. One thread at a time.
#ifndef WF_PROTO_ARENA_H
#define WF_PROTO_ARENA_H

#include <protobuf-c/protobuf-c.h>

#include "base/arena.h"
#include "base/buf.h"
#include "base/clock.h"
#include "google/protobuf/timestamp.pb-c.h"

// Unpacks a message of type d. Returns NULL if data is no such message or the arena is full.
void *wf_arena_unpack(struct wf_arena *a, const ProtobufCMessageDescriptor *d, size_t len,
                      const uint8_t *data);

// Packs a message. data is NULL if the arena is full.
struct wf_bytes wf_arena_pack(struct wf_arena *a, const ProtobufCMessage *m);

// Return an empty message of type d, and a deep copy of m. NULL if the arena is full.
void *wf_arena_message(struct wf_arena *a, const ProtobufCMessageDescriptor *d);
void *wf_arena_clone(struct wf_arena *a, const ProtobufCMessage *m);

// Returns a new Timestamp, or NULL if the arena is full.
Google__Protobuf__Timestamp *wf_arena_time(struct wf_arena *a, wf_unix_ms t);

#endif
