// SPDX-License-Identifier: Apache-2.0
// The links between nodes for replication (cluster/replication/io/link.h), over TLS connections with ALPN
// "raft/1". Consensus thread.
#ifndef WF_DAEMON_RAFT_LINK_H
#define WF_DAEMON_RAFT_LINK_H

#include <sys/queue.h>
#include <uv.h>

#include "cluster/replication/io/link.h"
#include "state/state.h"
#include "net/tls/conn.h"

#define WF_RAFT_ALPN "raft/1"

struct raft_link;

// Dials other nodes of the cluster. The owner embeds it. It must outlive its links.
struct wf_raft_dialer {
    struct wf_dialer dialer; // pass &dialer to others
    // The same, but it reaches revoked nodes, too. What they say is dropped.
    struct wf_dialer teller;
    uv_loop_t *loop;
    struct wf_tls *tls; // a reference, used by the next dial
    struct wf_state *state;
    unsigned shown; // which recovery to show next to nodes that were left behind
    bool leading;   // at the last look
    char refused_by[WF_USER_NAME_MAX + 1]; // see wf_raft_dialer_refused_by()
    wf_mono_ns refused_at;
    LIST_HEAD(, raft_link) all;
    void (*idle)(void *ctx);
    void *ctx;
};

void wf_raft_dialer_init(struct wf_raft_dialer *d, uv_loop_t *loop, struct wf_tls *tls,
                         struct wf_state *state);
void wf_raft_dialer_set_tls(struct wf_raft_dialer *d, struct wf_tls *tls);
// Call after certificates were revoked. Closes the links to peers that used one of them. The users
// of the links are told before this function returns.
void wf_raft_dialer_review(struct wf_raft_dialer *d);
// Call often, and not from inside the node. led: there is a leader, this node or another. Closes links in the
// same way, so that no honest node speaks with a revoked key for long:
// - without a leader, those that show an old certificate. It may be revoked without our knowing.
// - all, if this node has led until now and its certificate is revoked. Entries may wait in a slow line.
void wf_raft_dialer_look(struct wf_raft_dialer *d, bool leading, bool led);
// Returns the name of a node that has just refused our certificate as revoked; "": none. That is often all
// that a revoked node learns: the others cut it off before it applies the revocation.
const char *wf_raft_dialer_refused_by(const struct wf_raft_dialer *d);
// Call idle(ctx) when the last connection has ended, or at once if there is none. Requires that all
// links were closed.
void wf_raft_dialer_close(struct wf_raft_dialer *d, void (*idle)(void *ctx), void *ctx);

// Make a link from a connection that arrived at the listener. Returns NULL if the connection has
// already ended or if out of memory. Frees the parcel. peer receives the node name from the peer's
// certificate.
struct wf_link *wf_raft_link_adopt(struct wf_raft_dialer *d, struct wf_conn_parcel *parcel,
                                   char peer[WF_USER_NAME_MAX + 1]);
// The peer is a member: see wf_conn_is_member(). Requires a link that was just adopted.
void wf_raft_link_is_member(const struct wf_link *link);

// Sends what was written to its links, without waiting for the end of the loop's turn.
void wf_raft_dialer_flush(struct wf_raft_dialer *d);

#endif
