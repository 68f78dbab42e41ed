// SPDX-License-Identifier: Apache-2.0
// Connections for the real peer network (cluster/replication/io/link.h), as TCP has them. Bytes arrive in
// order and in pieces of any size. A lost piece holds up all behind it, twice as long after each
// further loss. A window bounds what is on the way. A connection can break after any byte, and each
// end learns that at its own time, or only when it writes.
#ifndef WF_TESTS_SIM_TCP_H
#define WF_TESTS_SIM_TCP_H

#include "cluster/replication/io/link.h"
#include "sim.h"

enum { TCP_HOSTS = 3 };

// The way from one machine to another. All their connections share it.
struct tcp_line {
    uint64_t delay;       // ns
    unsigned loss_pm;     // of pieces, per mille
    uint64_t bytes_per_s; // 0: any
    size_t window;        // of each connection
    uint64_t free_at;     // when all that waits for the line has left
};

struct tcp_host {
    struct tcp *tcp;
    unsigned at;
    struct life *life;       // its events wait while the machine is paused
    char ip[16];             // where it is dialled
    struct wf_dialer dialer; // what it dials with
    struct wf_peer_net *net; // what accepts; NULL: nothing does
    bool older;              // its links have no figures and no secrets, so it knows no twins
    bool dark;               // without power: nobody hears that it closes
};

// One end of a connection. It stays until tcp_free(), so that a use after its close is noticed.
struct tcp_end {
    struct wf_link link; // first
    struct tcp_host *host;
    struct tcp_end *other;
    struct tcp_end *next; // all ends, newest first
    unsigned number;      // of the connection
    uint64_t born;
    bool dialled;
    bool owned;        // its host has got it
    bool closed;       // its host has closed it, or was told that it is closed
    bool broken;       // nothing that it has written arrives any more
    bool doomed;       // its host is about to be told
    bool closing;      // and it takes no more writes
    bool pumping;      // its bytes are about to be looked at
    struct wf_buf out; // written; the first `sent` bytes have left
    size_t sent;
    size_t flying;
    uint64_t clear_at;  // nothing more of it arrives before
    uint64_t breaks_in; // bytes until it breaks; UINT64_MAX: it does not
    struct wf_tcp_stats stats;
    // For the owner of struct tcp.
    unsigned of_link;
    bool twin;
};

struct tcp {
    struct sim *sim;
    struct tcp_host hosts[TCP_HOSTS];
    struct tcp_line lines[TCP_HOSTS][TCP_HOSTS]; // from, to
    struct tcp_end *ends;
    unsigned connections;
    uint64_t horizon;       // all that is under way has happened by then
    struct tcp_end *inside; // the end whose event is being handled
    bool revoking;          // that event is a revocation
    // The owner's eyes: a host has dialled, has written, or is about to close.
    void (*on_dial)(struct tcp_end *e);
    void (*on_write)(struct tcp_end *e, size_t len);
    void (*on_close)(struct tcp_end *e);
};

void tcp_host_init(struct tcp *t, unsigned at, struct life *l);
void tcp_free(struct tcp *t);

size_t tcp_queued(const struct tcp_end *e);
bool tcp_is_sound(const struct tcp_end *e); // both ends are open, and bytes get through

void tcp_stall(struct tcp_end *e, uint64_t ns); // holds up what it writes from now on
void tcp_break(struct tcp_end *e);
void tcp_revoke(struct tcp_end *e); // its host finds that the peer's certificate was revoked

#endif
