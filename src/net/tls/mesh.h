// SPDX-License-Identifier: Apache-2.0
// The DTLS associations of one node with the other members, without a socket: datagrams in and out,
// packets of known members in and out (docs/internals/datagrams.md). Only OpenSSL reads a clock, to repeat what
// a handshake has lost. One thread.
//
// A datagram is four bytes that the dialling side has drawn for the association, then records of
// DTLS 1.2.
#ifndef WF_TLS_MESH_H
#define WF_TLS_MESH_H

#include <netinet/in.h>

#include "base/telemetry/metrics.h"
#include "net/tls/tls.h"

enum { WF_MESH_TAG = 4 };

struct wf_mesh;

struct wf_mesh_peer {
    uint64_t id;
    char name[WF_NODE_NAME_MAX + 1]; // as in its certificate
    // Only this pair of nodes has it, and both the same. It is no secret: it keeps out a machine with
    // the right name and another past.
    uint64_t pact;
    struct sockaddr_in6 address; // IPv4 is mapped; port 0: not known
};

// They may call wf_mesh_send(), and nothing else of the mesh.
struct wf_mesh_events {
    void *ctx;
    void (*send)(void *ctx, const struct sockaddr_in6 *to, struct wf_bytes datagram);
    void (*packet)(void *ctx, uint64_t from, struct wf_bytes packet); // each at most once
};

// tls must have a node's certificate; metrics may be NULL. Returns NULL if out of memory.
struct wf_mesh *wf_mesh_new(struct wf_tls *tls, const struct wf_mesh_events *events,
                            struct wf_metrics *metrics);
void wf_mesh_free(struct wf_mesh *m);

// Sets the other members. Associations with anybody else end.
void wf_mesh_set_peers(struct wf_mesh *m, const struct wf_mesh_peer *peers, unsigned n);
// New associations with these certificates take the place of the old ones.
void wf_mesh_set_tls(struct wf_mesh *m, struct wf_tls *tls);

// now_ms never goes back. Call wf_mesh_tick() twenty times a second.
void wf_mesh_receive(struct wf_mesh *m, const struct sockaddr_in6 *from, struct wf_bytes datagram,
                     uint64_t now_ms);
void wf_mesh_tick(struct wf_mesh *m, uint64_t now_ms);
// Sends 1 to WF_DATAGRAM_PLAIN_MAX bytes. False if there is no association with that member.
bool wf_mesh_send(struct wf_mesh *m, uint64_t to, struct wf_bytes packet);

#endif
