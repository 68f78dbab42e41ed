// SPDX-License-Identifier: Apache-2.0
#include "net/tls/listener.h"

#include <errno.h>
#include <inttypes.h>
#include <netdb.h>
#include <netinet/in.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/assert.h"
#include "base/limits.h"
#include "base/limits/api.h"
#include "base/networks.h"
#include "base/telemetry/log.h"
#include "base/telemetry/log_limit.h"
#include "net/tls/conn_internal.h"
#include "net/tls/neighbours.h"
#include "net/tls/per_address.h"
#include "net/tls/proxy_header.h"

enum {
    PROTOS_MAX = 8,
    BACKLOG = 1024,
    ACCEPTS_AT_ONCE = 64, // then the existing connections have their turn
};

static _Atomic unsigned all_connections;

unsigned wf_listeners_connections(void)
{
    return all_connections;
}

struct wf_listener {
    struct conn_owner owner; // must be first; the functions that connections call
    uv_loop_t *loop;
    int fd;          // -1 once closed
    uv_poll_t ready; // Not a uv_tcp_t: that would repeat a failing accept at once, for ever.
    uv_timer_t pause, grace;
    int holds; // handles that are not closed yet
    struct wf_tls *tls;
    struct wf_conn_proto protos[PROTOS_MAX];
    struct wf_alpn alpns[PROTOS_MAX];
    unsigned n_protos;
    unsigned port;
    bool plain;
    const char *proxies;
    void (*on_refused)(void *ctx, const char *address, const struct wf_identity *named,
                       const struct wf_err *why);
    void *ctx;
    LIST_HEAD(, wf_conn) conns;     // all connections
    TAILQ_HEAD(, wf_conn) nameless; // those of proxies that have sent nothing yet, oldest first
    unsigned n_conns, conns_max;
    struct wf_per_address *guests;
    unsigned per_address_max, per_address_usual; // they differ while memory is short
    struct wf_repeats crowds; // limits how often an address with too many connections is logged
    struct wf_seldom failures, unlisted;
    struct wf_turn *turn;
    struct wf_turn_entry entry; // listed while the line is not empty
    struct wf_line line;        // clients that wait for the expensive part of the handshake
    bool draining, grace_over, closing, closed;
    void (*done)(void *ctx);
    void *done_ctx;
    struct wf_listener_metrics metric;
    bool public;
};

static struct wf_listener *listener_of(struct conn_owner *o)
{
    return (struct wf_listener *)o;
}

// --- who shakes hands next ---

// Does the expensive part of handshakes, a few at the end of each turn. A peer that is silent, slow
// or sends garbage has cost nothing by then and delays nobody.
static void take_turns(struct wf_turn_entry *e)
{
    struct wf_listener *l = (struct wf_listener *)((char *)e - offsetof(struct wf_listener, entry));
    uint64_t until = uv_hrtime() + WF_READING_MS * 1000000ull; // certificates may have come along
    for (int i = 0; i < WF_HANDSHAKES_TURN && uv_hrtime() < until; i++) {
        struct wf_line_place *p = wf_line_next(&l->line);
        if (!p)
            return;
        conn_shake((struct wf_conn *)((char *)p - offsetof(struct wf_conn, place)));
    }
    if (l->line.n > 0)
        wf_turn_add(l->turn, &l->entry);
}

static void greeted(struct conn_owner *o, struct wf_conn *c, enum wf_greeting who)
{
    struct wf_listener *l = listener_of(o);
    WF_ASSERT(c->guest);
    bool node = who == WF_GREETING_NODE;
    if (c->reserved && !node) {
        struct wf_err err = {0};
        wf_metric_add(l->metric.over_address, 1);
        wf_fail(&err, WF_RESOURCE_EXHAUSTED, "the last connections are for links between nodes");
        conn_destroy(c, &err);
        return;
    }
    bool neighbour = node && wf_neighbours_has(c->guest->key);
    wf_line_enter(&l->line, neighbour ? &c->guest->fast_lane : &c->guest->lane, &c->place);
    wf_metric_add(l->metric.queued, l->line.n > WF_HANDSHAKES_TURN);
    wf_turn_add(l->turn, &l->entry);
}

// --- what becomes of a connection ---

static const struct wf_conn_proto *shaken(struct conn_owner *o, struct wf_conn *c)
{
    struct wf_listener *l = listener_of(o);
    wf_metric_add(l->metric.handshakes, 1);
    int i = wf_session_alpn(c->session);
    if (i >= 0)
        return &l->protos[i];
    for (unsigned k = 0; k < l->n_protos; k++)
        if (strcmp(l->protos[k].alpn, "http/1.1") == 0)
            return &l->protos[k];
    return &l->protos[l->n_protos - 1];
}

static atomic_uint untrusted;

unsigned wf_listeners_take_untrusted(void)
{
    return atomic_exchange(&untrusted, 0);
}

static void failed(struct conn_owner *o, struct wf_conn *c, const struct wf_err *err)
{
    struct wf_listener *l = listener_of(o);
    wf_metric_add(l->metric.failed, 1);
    if (err->code != WF_UNAUTHENTICATED) {
        wf_log(WF_LOG_DEBUG, "TLS handshake failed", "peer", c->address, "error", err->msg, NULL);
        return;
    }
    wf_metric_add(l->metric.refused, 1);
    if (!l->public && (wf_reason_is(err->reason, WF_WHY_CERTIFICATE_REFUSED) ||
                       wf_reason_is(err->reason, WF_WHY_CERTIFICATE_UNKNOWN_CA)))
        untrusted++;
    if (l->on_refused)
        l->on_refused(l->ctx, c->address, wf_session_refused(c->session), err);
}

static void listener_settle(struct wf_listener *l);

// The connection counts for no address any more.
static void dismiss(struct wf_listener *l, struct wf_conn *c)
{
    if (c->guest)
        wf_per_address_leave(l->guests, c->guest);
    c->guest = NULL;
}

// Returns true if the connection was in that list.
static bool leave_nameless(struct wf_listener *l, struct wf_conn *c)
{
    bool was = c->by_proxy;
    if (was)
        TAILQ_REMOVE(&l->nameless, c, nameless);
    c->by_proxy = false;
    return was;
}

static void gone(struct conn_owner *o, struct wf_conn *c)
{
    struct wf_listener *l = listener_of(o);
    wf_line_leave(&l->line, &c->place);
    LIST_REMOVE(c, others);
    (void)leave_nameless(l, c);
    dismiss(l, c);
    WF_ASSERT(l->n_conns > 0);
    l->n_conns--;
    all_connections--;
    wf_metric_set(l->metric.open, l->n_conns);
    listener_settle(l);
}

// --- accepting ---

static struct wf_conn *new_server_conn(struct wf_listener *l)
{
    struct wf_conn *c = conn_new(l->loop);
    if (!c)
        return NULL;
    c->session = wf_session_server(l->tls, l->alpns, l->n_protos);
    if (!c->session || conn_init_handles(c) != WF_OK) {
        conn_free_unused(c);
        return NULL;
    }
    if (l->plain)
        wf_session_skip_tls(c->session);
    else
        wf_session_hold(c->session);
    c->owner = &l->owner;
    LIST_INSERT_HEAD(&l->conns, c, others);
    l->n_conns++;
    all_connections++;
    WF_ASSERT(l->n_conns <= WF_CONNECTIONS_MAX + WF_CONNECTIONS_RESERVED);
    wf_metric_set(l->metric.open, l->n_conns);
    return c;
}

static void complain(struct wf_listener *l, const struct wf_conn *c, uint64_t key)
{
    uint64_t left_out;
    char who[20];
    snprintf(who, sizeof who, "%" PRIx64, key);
    wf_metric_add(l->metric.over_address, 1);
    if (wf_repeats_say(&l->crowds, who, "", uv_now(l->loop), &left_out))
        wf_log(WF_LOG_WARN, "connections closed: their address has too many", "peer", c->address,
               "limit", wf_log_u(l->per_address_max), "setting",
               l->per_address_max < l->per_address_usual ? "front.memory_mib"
                                                         : "front.connections_per_address",
               "times_not_logged", wf_log_u(left_out), NULL);
}

// Returns true if the address may have one more connection, and else ends it. Addresses of nodes
// have reserved places for their links.
static bool admit(struct wf_listener *l, struct wf_conn *c, uint64_t key, bool neighbour)
{
    c->guest = wf_per_address_enter(l->guests, key, 0);
    c->reserved = !c->guest;
    if (!c->guest && neighbour)
        c->guest = wf_per_address_enter(l->guests, key, WF_CONNECTIONS_RESERVED);
    if (!c->guest) {
        struct wf_err err = {0};
        complain(l, c, key);
        wf_fail(&err, WF_RESOURCE_EXHAUSTED, "its address has too many connections");
        conn_destroy(c, &err);
        return false;
    }
    return true;
}

// Some proxies name a client only when it speaks, so silent clients could use up the proxy's own share.
// The oldest gives way: to its client's share if it has spoken by now, and else for good.
static void make_way(struct wf_listener *l, uint64_t key)
{
    struct wf_conn *c = TAILQ_FIRST(&l->nameless), *next;
    struct wf_err err = {0};
    for (; c && wf_per_address_is_full(l->guests, key); c = next) {
        next = TAILQ_NEXT(c, nameless);
        if (c->guest->key != key)
            continue;
        conn_read_now(c);
        if (!leave_nameless(l, c))
            continue;
        wf_fail(&err, WF_RESOURCE_EXHAUSTED, "its proxy has too many silent connections");
        conn_destroy(c, &err);
        dismiss(l, c);
    }
}

static void greet(struct wf_listener *l, int fd, const struct sockaddr *from)
{
    struct wf_conn *c = NULL;
    bool proxy = wf_networks_longest(l->proxies, from) >= 0;
    uint64_t key = proxy ? wf_per_address_host(from) : wf_per_address_key(from);
    bool neighbour = wf_neighbours_has(key);
    if (l->n_conns < l->conns_max + (neighbour ? WF_CONNECTIONS_RESERVED : 0))
        c = new_server_conn(l);
    if (!c) {
        wf_metric_add(l->metric.over_limit, 1);
        close(fd);
        return;
    }
    wf_metric_add(l->metric.accepted, 1);
    int rc = uv_tcp_open(&c->tcp, fd);
    if (rc != 0) {
        struct wf_err err = {0};
        close(fd);
        wf_fail(&err, WF_UNAVAILABLE, "accept: %s", uv_strerror(rc));
        conn_destroy(c, &err);
        return;
    }
    conn_set_address(c);
    if (proxy)
        make_way(l, key);
    if (!admit(l, c, key, neighbour))
        return;
    c->by_proxy = proxy;
    if (proxy)
        TAILQ_INSERT_TAIL(&l->nameless, c, nameless);
    conn_start_handshake(c, WF_HANDSHAKE_MS);
}

// The connection has counted for the proxy's address so far. Now it counts for the client's.
static size_t proxied(struct conn_owner *o, struct wf_conn *c, struct wf_bytes first)
{
    struct wf_listener *l = listener_of(o);
    struct sockaddr_storage client;
    size_t header = wf_proxy_header_read(first, &client);
    uint64_t left_out;
    if (header > 0 && !c->by_proxy && wf_seldom(&l->unlisted, uv_now(l->loop), &left_out))
        wf_log(
            WF_LOG_WARN,
            "the PROXY protocol is refused: if this is your load balancer, add it to front.proxies",
            "peer", c->address, "times_not_logged", wf_log_u(left_out), NULL);
    if (!leave_nameless(l, c))
        return 0;
    if (client.ss_family == AF_UNSPEC)
        return header;
    uint64_t key = wf_per_address_key((struct sockaddr *)&client);
    conn_format_address(&client, c->address, sizeof c->address);
    dismiss(l, c);
    (void)admit(l, c, key, wf_neighbours_has(key));
    return header;
}

static void on_ready(uv_poll_t *ready, int status, int events);

static void on_pause_over(uv_timer_t *pause)
{
    struct wf_listener *l = pause->data;
    int rc = uv_poll_start(&l->ready, UV_READABLE, on_ready);
    WF_ASSERT(rc == 0 && l->fd >= 0); // the call only records the wanted events
}

// Stops accepting for a moment, because there are no file descriptors or no memory. Without the
// pause the same error would repeat at once and take all the loop's time. New connections wait in
// the backlog.
static void pause_accepting(struct wf_listener *l, int errnum)
{
    uint64_t left_out;
    bool descriptors = errnum == EMFILE || errnum == ENFILE;
    (void)uv_poll_stop(&l->ready);
    uv_timer_start(&l->pause, on_pause_over, WF_ACCEPT_PAUSE_MS, 0);
    if (wf_seldom(&l->failures, uv_now(l->loop), &left_out))
        wf_log(WF_LOG_WARN, "cannot accept connections; they wait", "error", strerror(errnum),
               "hint",
               descriptors ? "raise LimitNOFILE= of the service, or close idle clients"
                           : "check the machine's other processes",
               NULL);
}

static void on_ready(uv_poll_t *ready, int status, int events)
{
    struct wf_listener *l = ready->data;
    WF_ASSERT(!l->draining && !l->closing && l->fd >= 0);
    (void)status; // accept gives a better error
    (void)events;
    for (int i = 0; i < ACCEPTS_AT_ONCE; i++) {
        struct sockaddr_storage from = {0};
        socklen_t len = sizeof from;
        int fd = accept4(l->fd, (struct sockaddr *)&from, &len, SOCK_CLOEXEC | SOCK_NONBLOCK);
        if (fd >= 0) {
            greet(l, fd, (struct sockaddr *)&from);
        } else if (errno == EAGAIN) {
            return;
        } else if (errno != EINTR && errno != ECONNABORTED) {
            pause_accepting(l, errno);
            return;
        }
    }
}

// --- opening ---

static int no_such_address(const char *address, const char *why, enum wf_code code,
                           struct wf_err *err)
{
    return wf_fail(err, code,
                   "cannot listen on %s: %s. To listen at every address of this machine write "
                   "`listen: \"[::]%s\"`; `advertise` sets the address that others use",
                   address, why, strrchr(address, ':'));
}

// Returns the address that covers all others: IPv6 with IPv4 mapped into it, or 0.0.0.0 if the
// kernel has no IPv6.
static const char *everywhere(void)
{
    int fd = socket(AF_INET6, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (fd < 0)
        return "0.0.0.0";
    close(fd);
    return "::";
}

// Resolves "host:port", "[v6]:port" or ":port" (all addresses, like "[::]:port").
static int resolve(const char *address, struct addrinfo **out, struct wf_err *err)
{
    char host[WF_ADDRESS_MAX + 1];
    const char *colon = strrchr(address, ':');
    struct addrinfo hints = {
        .ai_family = AF_UNSPEC, .ai_socktype = SOCK_STREAM, .ai_flags = AI_PASSIVE};
    if (!colon || !colon[1] || strlen(address) >= sizeof host)
        return wf_fail(err, WF_INVALID_ARGUMENT, "'%.260s' is not HOST:PORT", address);
    size_t n = (size_t)(colon - address);
    bool bracketed = n >= 2 && address[0] == '[' && address[n - 1] == ']';
    snprintf(host, sizeof host, "%.*s", (int)(bracketed ? n - 2 : n), address + bracketed);
    bool all = n == 0 || strcmp(host, "*") == 0 || strcmp(host, "::") == 0;
    int rc = getaddrinfo(all ? everywhere() : host, colon + 1, &hints, out);
    return rc == 0 ? WF_OK : no_such_address(address, gai_strerror(rc), WF_INVALID_ARGUMENT, err);
}

static int refused_port(const char *address, int errnum, struct wf_err *err)
{
    if (errnum == EADDRINUSE)
        return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_ADDRESS_IN_USE,
                              "cannot listen on %s: another process has the port", address);
    if (errnum == EACCES)
        return wf_fail_reason(err, WF_PERMISSION_DENIED, WF_WHY_PERMISSIONS,
                              "cannot listen on %s: ports below 1024 need root; start as root with "
                              "\"user\" in the configuration, or choose another port",
                              address);
    if (errnum == EADDRNOTAVAIL)
        return no_such_address(address, "this machine does not have that address",
                               WF_FAILED_PRECONDITION, err);
    return wf_fail(err, wf_code_from_errno(errnum), "cannot listen on %s: %s", address,
                   strerror(errnum));
}

static int bind_socket(int *fd, int type, const char *address, bool reuse_port, struct wf_err *err)
{
    struct addrinfo *to;
    int on = 1, off = 0, rc = resolve(address, &to, err);
    if (rc != WF_OK)
        return rc;
    int s = socket(to->ai_family, type | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
    if (s < 0 ||
        (type == SOCK_STREAM && setsockopt(s, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on) != 0) ||
        (reuse_port && setsockopt(s, SOL_SOCKET, SO_REUSEPORT, &on, sizeof on) != 0) ||
        (to->ai_family == AF_INET6 && // with any net.ipv6.bindv6only
         setsockopt(s, IPPROTO_IPV6, IPV6_V6ONLY, &off, sizeof off) != 0) ||
        bind(s, to->ai_addr, to->ai_addrlen) != 0)
        rc = refused_port(address, errno, err);
    freeaddrinfo(to);
    if (rc == WF_OK)
        *fd = s;
    else if (s >= 0)
        close(s);
    return rc;
}

int wf_listener_bind(int *fd, const char *address, bool reuse_port, struct wf_err *err)
{
    return bind_socket(fd, SOCK_STREAM, address, reuse_port, err);
}

int wf_listener_bind_udp(int *fd, const char *address, struct wf_err *err)
{
    return bind_socket(fd, SOCK_DGRAM, address, false, err);
}

// Listens on fd and takes ownership of it.
static int listen_on(struct wf_listener *l, int fd, const char *address, struct wf_err *err)
{
    l->fd = fd;
    if (listen(fd, BACKLOG) != 0)
        return refused_port(address, errno, err);
    int rc = uv_poll_init(l->loop, &l->ready, fd);
    if (rc != 0)
        return refused_port(address, -rc, err);
    l->ready.data = l;
    l->holds++;
    rc = uv_poll_start(&l->ready, UV_READABLE, on_ready);
    WF_ASSERT(rc == 0); // the call only records the wanted events
    struct sockaddr_storage bound;
    socklen_t len = sizeof bound;
    rc = getsockname(fd, (struct sockaddr *)&bound, &len);
    WF_ASSERT(rc == 0);
    l->port = ntohs(bound.ss_family == AF_INET6 ? ((struct sockaddr_in6 *)&bound)->sin6_port
                                                : ((struct sockaddr_in *)&bound)->sin_port);
    return WF_OK;
}

static void on_handle_closed(uv_handle_t *h)
{
    struct wf_listener *l = h->data;
    l->holds--;
    listener_settle(l);
}

// Returns how many connections each of so many listeners may have.
static unsigned connections_max(unsigned listeners)
{
    struct rlimit files = {RLIM_INFINITY, RLIM_INFINITY};
    (void)getrlimit(RLIMIT_NOFILE, &files);
    rlim_t n = files.rlim_cur > 2 * WF_DESCRIPTORS_KEPT ? files.rlim_cur - WF_DESCRIPTORS_KEPT
                                                        : files.rlim_cur / 2;
    n /= listeners;
    return n < WF_CONNECTIONS_MAX ? (unsigned)n : WF_CONNECTIONS_MAX;
}

int wf_listener_open(struct wf_listener **out, uv_loop_t *loop, struct wf_tls *t,
                     const struct wf_listener_options *o, struct wf_err *err)
{
    WF_ASSERT(o->n_protos > 0 && o->n_protos <= PROTOS_MAX && o->bound >= 0);
    int fd = o->bound, rc = fd > 0 ? WF_OK : wf_listener_bind(&fd, o->address, o->reuse_port, err);
    if (rc != WF_OK)
        return rc;
    unsigned per_address = o->per_address_max ? o->per_address_max : WF_CONNECTIONS_PER_ADDRESS;
    unsigned all = connections_max(1 + o->siblings);
    struct wf_per_address *guests = wf_per_address_new(per_address, all);
    struct wf_turn *turn = wf_turn_acquire(loop);
    struct wf_listener *l = guests && turn ? calloc(1, sizeof *l) : NULL;
    if (!l) {
        if (turn)
            wf_turn_release(turn);
        wf_per_address_free(guests);
        close(fd);
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory for a listener");
    }
    l->guests = guests;
    l->conns_max = all;
    l->per_address_max = l->per_address_usual = per_address;
    l->owner = (struct conn_owner){proxied, greeted, shaken, failed, gone};
    l->turn = turn;
    l->entry.run = take_turns;
    wf_line_init(&l->line);
    TAILQ_INIT(&l->nameless);
    l->tls = wf_tls_ref(t);
    l->loop = loop;
    l->fd = -1;
    l->n_protos = o->n_protos;
    for (unsigned i = 0; i < o->n_protos; i++) {
        l->protos[i] = o->protos[i];
        l->alpns[i] =
            (struct wf_alpn){o->protos[i].alpn, o->protos[i].needs_node, o->protos[i].no_tickets};
    }
    l->on_refused = o->on_refused;
    l->ctx = o->ctx;
    l->plain = o->plain;
    l->proxies = o->proxies;
    wf_listener_metrics_init(&l->metric, o->metrics, NULL);
    l->public = o->public;
    if (o->public)
        l->metric.open = l->metric.open_public;
    uv_timer_init(loop, &l->grace);
    uv_timer_init(loop, &l->pause);
    l->grace.data = l->pause.data = l;
    l->holds = 2;
    rc = listen_on(l, fd, o->address, err);
    if (rc != WF_OK) {
        wf_listener_close(l, NULL, NULL);
        return rc;
    }
    *out = l;
    return WF_OK;
}

unsigned wf_listener_port(const struct wf_listener *l)
{
    return l->port;
}

unsigned wf_listener_connections(const struct wf_listener *l)
{
    return l->n_conns;
}

unsigned wf_listener_set_siblings(struct wf_listener *l, unsigned siblings)
{
    l->conns_max = connections_max(1 + siblings);
    wf_per_address_set_all(l->guests, l->conns_max);
    return l->conns_max;
}

unsigned wf_listener_crowd(const struct wf_listener *l)
{
    unsigned most = 0;
    for (struct wf_conn *c = LIST_FIRST(&l->conns); c; c = LIST_NEXT(c, others))
        if (c->guest && c->guest->n > most)
            most = c->guest->n;
    return most;
}

void wf_listener_shed(struct wf_listener *l, unsigned max)
{
    struct wf_err err = {0};
    l->per_address_max = max < l->per_address_usual ? max : l->per_address_usual;
    wf_per_address_set_max(l->guests, l->per_address_max);
    wf_fail(&err, WF_RESOURCE_EXHAUSTED, "the node is short of memory");
    for (struct wf_conn *c = LIST_FIRST(&l->conns); c; c = LIST_NEXT(c, others))
        if (c->guest)
            c->guest->spare = c->guest->n > max ? c->guest->n - max : 0;
    for (struct wf_conn *c = LIST_FIRST(&l->conns); c; c = LIST_NEXT(c, others)) {
        if (!c->guest || c->guest->spare == 0)
            continue;
        c->guest->spare--;
        if (!c->reserved) // it stays in the list until its handles are closed
            conn_destroy(c, &err);
    }
}

void wf_listener_review(struct wf_listener *l)
{
    struct wf_conn *c;
    LIST_FOREACH(c, &l->conns, others)
    (void)wf_conn_review(c);
}

void wf_listener_set_tls(struct wf_listener *l, struct wf_tls *t)
{
    wf_tls_ref(t);
    wf_tls_unref(l->tls);
    l->tls = t;
}

// --- ending ---

static void tell_done(struct wf_listener *l)
{
    void (*done)(void *) = l->done;
    l->done = NULL;
    if (done)
        done(l->done_ctx);
}

// Call this after each event that may complete draining or closing.
static void listener_settle(struct wf_listener *l)
{
    if (l->n_conns > 0)
        return;
    if (!l->closing) {
        if (l->draining) {
            uv_timer_stop(&l->grace);
            tell_done(l);
        }
        return;
    }
    if (l->holds > 0 || l->closed)
        return;
    l->closed = true;
    tell_done(l);
    wf_turn_remove(&l->entry);
    wf_turn_release(l->turn);
    wf_tls_unref(l->tls);
    wf_per_address_free(l->guests);
    free(l);
}

static void close_socket(struct wf_listener *l)
{
    if (l->fd < 0)
        return;
    uv_timer_stop(&l->pause);
    if (l->ready.data)
        uv_close((uv_handle_t *)&l->ready, on_handle_closed);
    close(l->fd);
    l->fd = -1;
}

// When the grace time is over, closes the remaining connections with a TLS goodbye, and a moment
// later those that are still there without one.
static void on_grace(uv_timer_t *timer)
{
    struct wf_listener *l = timer->data;
    for (struct wf_conn *c = LIST_FIRST(&l->conns), *next; c; c = next) {
        next = LIST_NEXT(c, others);
        wf_conn_close(c, !l->grace_over);
    }
    if (!l->grace_over)
        uv_timer_start(timer, on_grace, WF_LINGER_MS, 0);
    l->grace_over = true;
}

void wf_listener_drain(struct wf_listener *l, unsigned grace_ms, void (*done)(void *ctx), void *ctx)
{
    WF_ASSERT(!l->draining && !l->closing);
    l->draining = true;
    l->done = done;
    l->done_ctx = ctx;
    close_socket(l);
    uv_timer_start(&l->grace, on_grace, grace_ms, 0);
    for (struct wf_conn *c = LIST_FIRST(&l->conns), *next; c; c = next) {
        next = LIST_NEXT(c, others);
        if (c->state == CONN_OPEN && c->proto.drain)
            c->proto.drain(c, c->user);
        else
            wf_conn_close(c, true);
    }
}

void wf_listener_close(struct wf_listener *l, void (*done)(void *ctx), void *ctx)
{
    WF_ASSERT(!l->closing);
    l->closing = true;
    l->done = done;
    l->done_ctx = ctx;
    close_socket(l);
    uv_close((uv_handle_t *)&l->grace, on_handle_closed);
    uv_close((uv_handle_t *)&l->pause, on_handle_closed);
    for (struct wf_conn *c = LIST_FIRST(&l->conns), *next; c; c = next) {
        next = LIST_NEXT(c, others);
        wf_conn_close(c, false);
    }
}
