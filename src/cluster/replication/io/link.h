// SPDX-License-Identifier: Apache-2.0
// The byte link to a peer that replication needs. The daemon implements it with TLS (ALPN
// "raft/1"), tests with a pair of buffers. A link carries frames in one direction and their
// acknowledgements back. A node dials each peer to send, and accepts a link from each peer to
// receive.
//
// Consensus thread only.
#ifndef WF_REPLICATION_LINK_H
#define WF_REPLICATION_LINK_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/clock.h"
#include "base/hash.h"
#include "base/limits.h"
#include "base/result.h"
#include "base/telemetry/tcp_stats.h"

struct wf_link;

// A node's certificate, as far as a removal or a revocation can name it.
struct wf_node_key {
    char name[WF_NODE_NAME_MAX + 1];
    char serial[WF_SERIAL_MAX + 1]; // lower-case hexadecimal
    wf_unix_ms issued;              // its "not before"
};

// Events for the user of a link. After on_close the link is gone.
struct wf_link_events {
    // A dialled link is up. The peer's certificate was checked; peer is the node name in it.
    void (*on_open)(void *ctx, struct wf_link *link, const char *peer);
    void (*on_data)(void *ctx, struct wf_link *link, const uint8_t *data, size_t len);
    // All written bytes have gone to the kernel: more may be written.
    void (*on_writable)(void *ctx, struct wf_link *link);
    // The dial failed, the peer closed the link, or an error occurred. Reason RESOLVE_FAILED: the
    // name has no address. Code WF_UNAUTHENTICATED: one side refuses the other's certificate. Code
    // WF_PERMISSION_DENIED: the peer's certificate was revoked. Not called after wf_link_ops.close.
    void (*on_close)(void *ctx, struct wf_link *link, const struct wf_err *why);
};

// A link's implementation embeds this as its first member.
struct wf_link {
    const struct wf_link_ops *ops;
    const struct wf_link_events *events;
    void *ctx; // for the user; passed to events
};

struct wf_link_ops {
    // Queues bytes (copied). Returns 0, or WF_UNAVAILABLE if the link is closing.
    int (*write)(struct wf_link *link, const uint8_t *data, size_t len);
    // Returns the bytes that are queued and not yet given to the kernel.
    size_t (*queued)(struct wf_link *link);
    // Writes the IP address and port of the peer; "": not known.
    void (*ip)(struct wf_link *link, char out[WF_IP_PORT_SIZE]);
    // Closes the link now. No event follows.
    void (*close)(struct wf_link *link);
    // The next two are for a second connection (twin.h). Both may be NULL: the link then has none.
    // Writes what is known about the line.
    void (*stats)(struct wf_link *link, struct wf_tcp_stats *out);
    // Writes a secret that only the two ends of this link know. Returns false if it cannot.
    bool (*secret)(struct wf_link *link, uint8_t out[WF_HASH_SIZE]);
    // Writes serial and time of the peer's certificate. May be NULL: the link knows only the name.
    void (*key)(struct wf_link *link, struct wf_node_key *out);
};

// Opens links to other nodes. dial returns NULL only if memory runs out. Otherwise on_open or
// on_close is called later, never inside dial.
struct wf_dialer {
    void *ctx;
    struct wf_link *(*dial)(void *ctx, const char *address, const char *expect_peer,
                            const struct wf_link_events *events, void *events_ctx);
    // Verifies a signed message, whoever passes it on. Sets *words to the content, which points
    // into data, and by to the name of the signer. Returns WF_PERMISSION_DENIED if the signature or
    // its certificate is not valid. May be NULL: no signed message is accepted.
    int (*read_signed)(void *ctx, const uint8_t *data, size_t len, const uint8_t **words,
                       size_t *words_len, char by[WF_NODE_NAME_MAX + 1], struct wf_err *err);
    // Returns true if that node was a member until quorum was recovered without it. May be NULL: no
    // node was.
    bool (*was_left_behind)(void *ctx, const char *name);
    // Sends the proof of a recovery from lost quorum on this link (wf_hello_show). If there were
    // several recoveries, each call sends the next proof. Returns WF_UNAVAILABLE if there was no
    // recovery or its proof is not stored yet. May be NULL: there was none.
    int (*show_recovery)(void *ctx, struct wf_link *link);
};

#endif
