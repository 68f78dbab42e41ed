// SPDX-License-Identifier: Apache-2.0
#include "daemon/consensus/raft_link.h"

#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "base/telemetry/log.h"
#include "cluster/replication/transport/hello.h"
#include "net/tls/revoked.h"
#include "net/tls/signed.h"

// A refusal that is not repeated for this long is forgotten. A member is dialled at least twice as often.
static const wf_mono_ns REFUSAL_NS = 30000000000;

struct raft_link {
    struct wf_link link; // must be first: see link.h
    struct wf_raft_dialer *dialer;
    struct wf_conn *conn;
    char dialled[WF_USER_NAME_MAX + 1]; // the peer that we have dialled and verified; else ""
    bool tells;                         // the teller has dialled it
    bool closed;                        // by the user, or the user was told
    LIST_ENTRY(raft_link) others;       // the dialer's list
};

static int link_write(struct wf_link *link, const uint8_t *data, size_t len)
{
    struct raft_link *l = (struct raft_link *)link;
    if (l->closed || !l->conn)
        return WF_UNAVAILABLE;
    return wf_conn_write(l->conn, data, len) == WF_OK ? WF_OK : WF_UNAVAILABLE;
}

static size_t link_queued(struct wf_link *link)
{
    struct raft_link *l = (struct raft_link *)link;
    return l->conn ? wf_conn_queued(l->conn) : 0;
}

static void link_ip(struct wf_link *link, char out[WF_IP_PORT_SIZE])
{
    wf_conn_ip(((struct raft_link *)link)->conn, out);
}

static void link_close(struct wf_link *link)
{
    struct raft_link *l = (struct raft_link *)link;
    if (l->closed)
        return;
    l->closed = true;
    wf_conn_close(l->conn, false); // on_closed frees the link
}

static void link_stats(struct wf_link *link, struct wf_tcp_stats *out)
{
    wf_conn_stats(((struct raft_link *)link)->conn, out);
}

static bool link_secret(struct wf_link *link, uint8_t out[WF_HASH_SIZE])
{
    return wf_conn_secret(((struct raft_link *)link)->conn, "EXPORTER-watchfire-raft-twin", out);
}

static void link_key(struct wf_link *link, struct wf_node_key *out)
{
    const struct wf_identity *peer = wf_conn_peer(((struct raft_link *)link)->conn);
    strcpy(out->serial, peer->serial);
    out->issued = peer->begins;
}

static const struct wf_link_ops ops = {link_write, link_queued, link_ip, link_close,
                                       link_stats, link_secret, link_key};

static int on_open(void *ctx, struct wf_conn *conn)
{
    struct raft_link *l = ctx;
    l->conn = conn;
    if (l->closed || !l->link.events)
        return WF_OK;
    strcpy(l->dialled, wf_conn_peer(conn)->name);
    l->link.events->on_open(l->link.ctx, &l->link, l->dialled);
    return WF_OK;
}

static bool is_unheard(const struct raft_link *l, const struct wf_conn *conn)
{
    struct wf_revoked *list = l->tells ? wf_tls_revoked(wf_conn_tls(conn)) : NULL;
    return list && wf_revoked_by(list, wf_conn_peer(conn)) != WF_REVOKED_NOT;
}

static void on_read(struct wf_conn *conn, void *user, const uint8_t *data, size_t len)
{
    struct raft_link *l = user;
    if (is_unheard(l, conn))
        return;
    if (*l->dialer->refused_by && strcmp(l->dialer->refused_by, l->dialled) == 0)
        *l->dialer->refused_by = '\0';
    if (!l->closed)
        l->link.events->on_data(l->link.ctx, &l->link, data, len);
}

static void on_writable(struct wf_conn *conn, void *user)
{
    struct raft_link *l = user;
    (void)conn;
    if (!l->closed)
        l->link.events->on_writable(l->link.ctx, &l->link);
}

static void link_drop(struct raft_link *l)
{
    LIST_REMOVE(l, others);
    free(l);
}

static void on_closed(struct wf_conn *conn, void *user, const struct wf_err *err)
{
    struct raft_link *l = user;
    struct wf_raft_dialer *d = l->dialer;
    (void)conn;
    if (*l->dialled && !l->tells && err && wf_reason_is(err->reason, WF_WHY_CERTIFICATE_REFUSED) &&
        strstr(err->msg, WF_ALERT_REVOKED)) {
        strcpy(d->refused_by, l->dialled);
        d->refused_at = wf_clock_mono_ns();
    }
    if (!l->closed && l->link.events) {
        l->closed = true;
        l->link.events->on_close(l->link.ctx, &l->link, err);
    }
    link_drop(l);
    if (LIST_EMPTY(&d->all) && d->idle)
        d->idle(d->ctx);
}

static struct wf_conn_proto proto_of(struct raft_link *l)
{
    return (struct wf_conn_proto){.alpn = WF_RAFT_ALPN,
                                  .needs_node = true,
                                  .open = on_open,
                                  .read = on_read,
                                  .writable = on_writable,
                                  .closed = on_closed,
                                  .ctx = l};
}

// Returns NULL if out of memory. The peer is dialled again later.
static struct raft_link *link_new(struct wf_raft_dialer *d)
{
    struct raft_link *l = calloc(1, sizeof *l);
    if (!l)
        return NULL;
    l->link.ops = &ops;
    l->dialer = d;
    LIST_INSERT_HEAD(&d->all, l, others);
    return l;
}

static struct wf_link *dial_with(struct wf_raft_dialer *d, struct wf_tls *tls, const char *address,
                                 const char *expect_peer, const struct wf_link_events *events,
                                 void *events_ctx)
{
    struct raft_link *l = link_new(d);
    if (!l)
        return NULL;
    struct wf_identity expect = *wf_tls_identity(d->tls); // our cluster, a node, that name
    struct wf_conn_proto proto = proto_of(l);
    bool named = expect_peer && *expect_peer;
    WF_ASSERT(!named || strlen(expect_peer) < sizeof expect.name);
    if (named)
        strcpy(expect.name, expect_peer);
    l->link.events = events;
    l->link.ctx = events_ctx;
    l->tells = tls != d->tls;
    l->conn = wf_conn_dial(d->loop, tls, address, named ? &expect : NULL, &proto);
    if (!l->conn) {
        link_drop(l);
        return NULL;
    }
    wf_conn_set_user(l->conn, l);
    return &l->link;
}

static struct wf_link *dial(void *ctx, const char *address, const char *expect_peer,
                            const struct wf_link_events *events, void *events_ctx)
{
    struct wf_raft_dialer *d = ctx;
    return dial_with(d, d->tls, address, expect_peer, events, events_ctx);
}

static struct wf_link *dial_to_tell(void *ctx, const char *address, const char *expect_peer,
                                    const struct wf_link_events *events, void *events_ctx)
{
    struct wf_raft_dialer *d = ctx;
    struct wf_tls *tls = wf_tls_lenient(d->tls, WF_TAKES_ALL_REVOKED);
    struct wf_link *link = dial_with(d, tls, address, expect_peer, events, events_ctx);
    wf_tls_unref(tls);
    return link;
}

static int read_signed(void *ctx, const uint8_t *data, size_t len, const uint8_t **words,
                       size_t *words_len, char by[WF_NODE_NAME_MAX + 1], struct wf_err *err)
{
    const struct wf_raft_dialer *d = ctx;
    struct wf_identity signer;
    int rc = wf_signed_read(d->tls, data, len, words, words_len, &signer, err);
    if (rc == WF_OK && strlen(signer.name) > WF_NODE_NAME_MAX)
        rc = wf_fail(err, WF_PERMISSION_DENIED, "no node has so long a name");
    if (rc == WF_OK)
        strcpy(by, signer.name);
    return rc;
}

static bool was_left_behind(void *ctx, const char *name)
{
    return wf_state_was_left_behind(((const struct wf_raft_dialer *)ctx)->state, name);
}

static int show_recovery(void *ctx, struct wf_link *link)
{
    struct wf_raft_dialer *d = ctx;
    WF_SCOPED_BUF(letter, WF_SIGNED_MAX);
    bool found = wf_state_recovery(d->state, d->shown++, &letter);
    if (found)
        wf_hello_show(link, (struct wf_bytes){letter.data, letter.len});
    return found ? WF_OK : WF_UNAVAILABLE;
}

void wf_raft_dialer_init(struct wf_raft_dialer *d, uv_loop_t *loop, struct wf_tls *tls,
                         struct wf_state *state)
{
    *d = (struct wf_raft_dialer){.dialer = {.dial = dial,
                                            .read_signed = read_signed,
                                            .was_left_behind = was_left_behind,
                                            .show_recovery = show_recovery},
                                 .loop = loop,
                                 .tls = wf_tls_ref(tls),
                                 .state = state};
    d->dialer.ctx = d;
    d->teller = d->dialer;
    d->teller.dial = dial_to_tell;
}

void wf_raft_dialer_set_tls(struct wf_raft_dialer *d, struct wf_tls *tls)
{
    struct wf_tls *old = d->tls;
    d->tls = wf_tls_ref(tls);
    wf_tls_unref(old);
    *d->refused_by = '\0';
    wf_raft_dialer_review(d);
}

const char *wf_raft_dialer_refused_by(const struct wf_raft_dialer *d)
{
    return wf_clock_mono_ns() - d->refused_at < REFUSAL_NS ? d->refused_by : "";
}

// Drops what was not read yet. ours: our own certificate is the reason, so nothing more may arrive there either.
static void cut_off(struct raft_link *l, bool ours, const char *why)
{
    struct wf_err err;
    wf_fail(&err, ours ? WF_UNAVAILABLE : WF_PERMISSION_DENIED, "%s", why);
    if (ours)
        wf_conn_reset(l->conn);
    else
        wf_conn_close(l->conn, false);
    l->closed = true;
    if (l->link.events)
        l->link.events->on_close(l->link.ctx, &l->link, &err);
}

// Returns the credentials that the link has shown, if the node has another certificate by now; else NULL.
static const struct wf_tls *old_tls(const struct raft_link *l)
{
    const struct wf_tls *shown = wf_conn_tls(l->conn);
    const char *serial = wf_tls_identity(l->dialer->tls)->serial;
    return shown && strcmp(wf_tls_identity(shown)->serial, serial) != 0 ? shown : NULL;
}

// A peer that is behind would go on believing our old certificate, and the others would take it for misled
// (decision 0130).
static bool is_outdated(const struct raft_link *l)
{
    return old_tls(l) && wf_tls_is_revoked(old_tls(l));
}

void wf_raft_dialer_review(struct wf_raft_dialer *d)
{
    struct raft_link *l;
    LIST_FOREACH(l, &d->all, others)
    {
        if (l->closed || !l->conn)
            continue;
        if (wf_conn_review(l->conn)) {
            wf_log(WF_LOG_WARN,
                   "link closed: the peer's certificate was revoked, its CA was dropped, or "
                   "refuse_nodes names it",
                   "address", wf_conn_address(l->conn), NULL);
            cut_off(l, false, "the peer's certificate was revoked");
        } else if (is_outdated(l)) {
            cut_off(l, true, "it began with this node's old certificate");
        }
    }
}

void wf_raft_dialer_look(struct wf_raft_dialer *d, bool leading, bool led)
{
    bool deposed = d->leading && !leading && wf_tls_is_revoked(d->tls);
    struct raft_link *l;
    d->leading = leading;
    LIST_FOREACH(l, &d->all, others)
    {
        if (l->closed || !l->conn)
            continue;
        if (deposed)
            cut_off(l, true, "this node was leader with a revoked certificate");
        else if (!led && old_tls(l))
            cut_off(l, true, "it began with this node's old certificate");
    }
}

void wf_raft_dialer_close(struct wf_raft_dialer *d, void (*idle)(void *ctx), void *ctx)
{
    wf_tls_unref(d->tls);
    d->tls = NULL;
    d->idle = idle;
    d->ctx = ctx;
    if (LIST_EMPTY(&d->all))
        idle(ctx);
}

struct wf_link *wf_raft_link_adopt(struct wf_raft_dialer *d, struct wf_conn_parcel *parcel,
                                   char peer[WF_USER_NAME_MAX + 1])
{
    struct wf_err err;
    struct raft_link *l = link_new(d);
    if (!l) {
        wf_conn_parcel_free(parcel); // the peer dials again
        return NULL;
    }
    struct wf_conn_proto proto = proto_of(l);
    struct wf_conn *conn = wf_conn_adopt(d->loop, parcel, &proto, &err);
    if (!conn) {
        wf_log(WF_LOG_DEBUG, "link lost while it was taken over", "why", err.msg, NULL);
        link_drop(l);
        return NULL;
    }
    l->conn = conn;
    wf_conn_set_user(conn, l);
    if (wf_conn_review(conn) || is_outdated(l)) { // revoked since the handshake on the other thread
        wf_conn_close(conn, false);
        l->closed = true;
        return NULL;
    }
    strcpy(peer, wf_conn_peer(conn)->name);
    return &l->link;
}

void wf_raft_link_is_member(const struct wf_link *link)
{
    wf_conn_is_member(((const struct raft_link *)link)->conn);
}

void wf_raft_dialer_flush(struct wf_raft_dialer *d)
{
    struct raft_link *l;
    LIST_FOREACH(l, &d->all, others)
    if (!l->closed && l->conn)
        wf_conn_flush(l->conn);
}
