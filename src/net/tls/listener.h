// SPDX-License-Identifier: Apache-2.0
// A TLS port of a node. The listener accepts connections, does the handshake, and passes
// each connection to the protocol named by its ALPN (no ALPN: http/1.1; unknown ALPN: a fatal
// alert). One loop thread owns it.
#ifndef WF_TLS_LISTENER_H
#define WF_TLS_LISTENER_H

#include <uv.h>

#include "base/telemetry/metrics.h"
#include "net/tls/conn.h"

struct wf_listener;

struct wf_listener_options {
    const char *address;                // "host:port"; port 0: chosen by the kernel
    const struct wf_conn_proto *protos; // in the server's order of preference
    unsigned n_protos;
    struct wf_metrics *metrics; // may be NULL
    // Most connections of one address; 0: WF_CONNECTIONS_PER_ADDRESS. It never gets more than are
    // left for other addresses.
    unsigned per_address_max;
    // Networks whose connections may name their client (net/tls/proxy_header.h), or NULL. Not copied.
    const char *proxies;
    unsigned siblings; // other listeners of the process; all get equal parts of its descriptors
    bool public;       // its open connections are counted apart
    bool plain;        // no TLS: every connection speaks http/1.1
    bool reuse_port;   // several front threads share the port
    int bound;         // socket from wf_listener_bind(), owned by the listener from now on; 0: none
    // Called when a peer is refused because of its certificate (expired, unknown CA, another
    // cluster, or missing where one is needed), so that the caller can log and audit it. named: see
    // wf_session_refused(). May be NULL.
    void (*on_refused)(void *ctx, const char *address, const struct wf_identity *named,
                       const struct wf_err *why);
    void *ctx;
};

// Makes a socket that is bound to address but does not listen yet. This lets a process take a port
// that needs root and then change its user. The caller closes the socket unless a listener takes
// it. Errors are those of wf_listener_open().
int wf_listener_bind(int *fd, const char *address, bool reuse_port, struct wf_err *err);
// The same for datagrams (net/tls/udp.h).
int wf_listener_bind_udp(int *fd, const char *address, struct wf_err *err);

// Binds and listens. If the port is in use, returns FAILED_PRECONDITION with reason ADDRESS_IN_USE.
// At most WF_CONNECTIONS_MAX connections are open at once, fewer if descriptors are few. Above
// that, or above the limit of one address, new connections are closed at once. Addresses of known
// nodes may have WF_CONNECTIONS_RESERVED more, for links between nodes. While there are no free
// file descriptors, new connections wait.
//
// Reading a client's greeting is cheap and is done immediately; the client has WF_HANDSHAKE_MS to
// send it. The expensive rest of the handshake is done for WF_HANDSHAKES_TURN clients in each turn
// of the loop. Every second place goes to nodes at addresses of known members, and the addresses
// take turns (base/text/line.h). A slow client does not delay others.
int wf_listener_open(struct wf_listener **out, uv_loop_t *loop, struct wf_tls *t,
                     const struct wf_listener_options *opts, struct wf_err *err);

unsigned wf_listener_port(const struct wf_listener *l);
unsigned wf_listener_connections(const struct wf_listener *l); // number of open connections

// Changes the option siblings. Returns how many connections the listener may have from now on.
unsigned wf_listener_set_siblings(struct wf_listener *l, unsigned siblings);

// Returns how many connections the address with most of them has.
unsigned wf_listener_crowd(const struct wf_listener *l);
// Leaves each address its oldest max connections, and admits no more. UINT_MAX ends that.
void wf_listener_shed(struct wf_listener *l, unsigned max);

// Checks every connection again after certificates were revoked (wf_conn_review).
void wf_listener_review(struct wf_listener *l);

// Uses t for new connections. Existing connections keep their own.
void wf_listener_set_tls(struct wf_listener *l, struct wf_tls *t);

// Stops accepting and asks every connection's protocol to drain. Calls done(ctx) when no connection
// is left; after grace_ms the remaining ones are closed.
void wf_listener_drain(struct wf_listener *l, unsigned grace_ms, void (*done)(void *ctx),
                       void *ctx);

// Closes the listener and its connections at once. Then calls done(ctx) and frees the listener.
void wf_listener_close(struct wf_listener *l, void (*done)(void *ctx), void *ctx);

// Returns how many handshakes have failed since the last call because one side did not trust the other's CA.
// It covers all listeners of the process but the public ones. Any thread.
unsigned wf_listeners_take_untrusted(void);

// Returns how many accepted connections the process has open. Any thread.
unsigned wf_listeners_connections(void);

#endif
