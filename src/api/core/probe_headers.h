// SPDX-License-Identifier: Apache-2.0
// The secret headers of probes in requests (domain/pager/secret_header.h). Front thread.
#ifndef WF_API_PROBE_HEADERS_H
#define WF_API_PROBE_HEADERS_H

#include <protobuf-c/protobuf-c.h>

struct wf_api;
struct wf_arena;

// Encrypts the secret headers of the probes in a write, so that the Raft log never has their values.
// The new strings are in the arena.
void wf_encrypt_probe_headers(struct wf_api *api, ProtobufCMessage *request,
                              struct wf_arena *arena);

#endif
