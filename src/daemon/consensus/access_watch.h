// SPDX-License-Identifier: Apache-2.0
// Applies revoked access in the rest of the node. TLS gets the revoked certificates, the links to
// nodes that used such a certificate are closed, and the board shows the fronts a new number. While
// the log is behind, TLS uses the list that other nodes have sent. Consensus thread.
#ifndef WF_DAEMON_ACCESS_WATCH_H
#define WF_DAEMON_ACCESS_WATCH_H

#include "daemon/consensus/raft_link.h"
#include "cluster/port/board.h"
#include "cluster/replication/io/revocations.h"
#include "state/state.h"
#include "net/tls/revoked.h"

struct wf_access_watch {
    struct wf_revocations revocations; // for the node
    struct wf_state *state;
    struct wf_revoked *revoked;
    struct wf_raft_dialer *dialer;
    struct wf_board *board;
    uint64_t seen;                 // wf_state_revocations() when the list was last read
    uint64_t index;                // wf_state_revoked_at() of that list
    struct wf_revoked_entry *told; // what other nodes have told; TLS has that, too
    size_t n_told;
    uint64_t reviewed; // wf_revoked_version() when the links were last checked
};

void wf_access_watch_init(struct wf_access_watch *w, struct wf_state *state,
                          struct wf_revoked *revoked, struct wf_raft_dialer *dialer,
                          struct wf_board *board);

// For a node that does not run, and asks others whether the cluster lives. Puts on the list all that
// the state has revoked, and the nodes that it has removed. Main thread.
int wf_access_shut_out(struct wf_state *state, struct wf_revoked *revoked, struct wf_err *err);

void wf_access_watch_free(struct wf_access_watch *w);

// Call after anything that may have changed the state. Costs almost nothing if no access was
// revoked.
void wf_access_watch_look(struct wf_access_watch *w);

#endif
