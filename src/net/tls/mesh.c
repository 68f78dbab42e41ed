// SPDX-License-Identifier: Apache-2.0
#include "net/tls/mesh.h"

#include <inttypes.h>
#include <openssl/hmac.h>
#include <openssl/rand.h>
#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "base/ratelimit.h"
#include "base/telemetry/log.h"
#include "base/telemetry/log_limit.h"
#include "net/tls/per_address.h"
#include "net/tls/revoked.h"
#include "net/tls/session.h"

enum {
    HEAD = DTLS1_RT_HEADER_LENGTH,
    SEAL = EVP_GCM_TLS_EXPLICIT_IV_LEN + EVP_GCM_TLS_TAG_LEN,
    COOKIE_MS = 5000, // a cookie is good in its period and the next
    REDIAL_MS = 1000,
    // A member that is silent for so long may have lost the association. Each sends to one peer after
    // the other, so the time grows with their number.
    QUIET_MS = 2000,
    QUIET_EACH_MS = 700,
    ADDRESS_BUCKETS = 61,
};

_Static_assert(WF_MESH_TAG + HEAD + SEAL + WF_DATAGRAM_PLAIN_MAX == WF_DATAGRAM_MAX, "one record");

struct association {
    struct wf_session *session; // NULL: the place is free
    uint8_t tag[WF_MESH_TAG];
    struct sockaddr_in6 address;
    struct partner *partner; // only claimed, until it is open
    bool open;
    uint64_t at_ms; // when it began, or was heard last
};

// Packets go out on the newest. If both sides have dialled at once, the peer may use the other.
enum { NEWEST, FORMER, DIALLED, ACCEPTED, PLACES };

struct gate {
    struct wf_ratelimit cookies, handshakes;
};

struct partner {
    struct wf_mesh_peer is; // id 0: the place is free
    char alpn[32];
    struct association *places;
    uint64_t heard_ms, dial_ms;
    bool renew; // its address or our certificate has changed
    struct gate gate;
    struct wf_ratelimit packets;
    struct wf_seldom refused;
};

enum { STRANGERS = WF_MEMBERS_MAX * PLACES, ALL = STRANGERS + WF_MESH_STRANGERS_MAX };

struct wf_mesh {
    struct wf_tls *tls;
    struct wf_mesh_events events;
    struct wf_mesh_metrics metric;
    struct partner partners[WF_MEMBERS_MAX];
    struct wf_alpn alpns[WF_MEMBERS_MAX];
    unsigned n;
    struct association all[ALL];
    struct wf_session *listener; // gives cookies, and remembers nobody
    struct gate strangers;
    struct wf_ratelimit addresses[ADDRESS_BUCKETS];
    unsigned next_stranger;
    uint8_t secret[32];
    uint64_t now_ms, reviewed;
};

static bool allows(const struct wf_mesh *m, struct wf_ratelimit *r, unsigned per_second)
{
    wf_ratelimit_refill(r, m->now_ms, per_second);
    return wf_ratelimit_take(r, 1, per_second);
}

static bool same_address(const struct sockaddr_in6 *a, const struct sockaddr_in6 *b)
{
    return a->sin6_port == b->sin6_port && memcmp(&a->sin6_addr, &b->sin6_addr, 16) == 0;
}

static struct partner *partner_of(struct wf_mesh *m, uint64_t id)
{
    for (unsigned i = 0; i < WF_MEMBERS_MAX; i++)
        if (m->partners[i].is.id == id)
            return &m->partners[i];
    return NULL;
}

static bool is_long_ago(const struct wf_mesh *m, uint64_t ms)
{
    return m->now_ms - ms > QUIET_MS + (uint64_t)m->n * QUIET_EACH_MS;
}

static void end(struct association *a)
{
    wf_session_free(a->session);
    *a = (struct association){0};
}

// --- records -------------------------------------------------------------------------------------

// Takes the next record from rest. False if no whole one is left.
static bool next_record(struct wf_bytes *rest, struct wf_bytes *record)
{
    if (rest->len < HEAD)
        return false;
    size_t len = HEAD + ((size_t)rest->data[HEAD - 2] << 8 | rest->data[HEAD - 1]);
    if (len > rest->len)
        return false;
    *record = (struct wf_bytes){rest->data, len};
    *rest = (struct wf_bytes){rest->data + len, rest->len - len};
    return true;
}

// OpenSSL drops a forged record, but ends the association for one that is too short for its seal.
// Of one with another version it drops only the head, and takes the body for further records.
static bool is_sealed(struct wf_bytes record)
{
    static const uint8_t version_and_epoch[] = {0xfe, 0xfd, 0, 1};
    return record.len > HEAD + SEAL &&
           memcmp(record.data + 1, version_and_epoch, sizeof version_and_epoch) == 0;
}

static void emit(struct wf_mesh *m, const struct association *a, const uint8_t *data, size_t len)
{
    wf_metric_add(m->metric.sent, len);
    m->events.send(m->events.ctx, &a->address, (struct wf_bytes){data, len});
}

// Sends what the session has written, in as few datagrams as hold it.
static void flush(struct wf_mesh *m, const struct association *a)
{
    struct wf_buf *out = wf_session_output(a->session);
    uint8_t datagram[WF_DATAGRAM_MAX];
    size_t len = WF_MESH_TAG;
    memcpy(datagram, a->tag, WF_MESH_TAG);
    for (struct wf_bytes rest = {out->data, out->len}, r; next_record(&rest, &r); len += r.len) {
        WF_ASSERT(WF_MESH_TAG + r.len <= sizeof datagram);
        if (len + r.len > sizeof datagram) {
            emit(m, a, datagram, len);
            len = WF_MESH_TAG;
        }
        memcpy(datagram + len, r.data, r.len);
    }
    if (len > WF_MESH_TAG)
        emit(m, a, datagram, len);
    wf_buf_reset(out);
}

// --- handshakes ----------------------------------------------------------------------------------

static void refuse(struct wf_mesh *m, struct association *a, const char *why)
{
    uint64_t before;
    wf_metric_add(m->metric.refused, 1);
    if (a->partner && wf_seldom(&a->partner->refused, m->now_ms, &before))
        wf_log(WF_LOG_INFO, "no DTLS association", "peer", a->partner->is.name, "why", why,
               "times_not_logged", wf_log_u(before), NULL);
    end(a);
}

static void establish(struct wf_mesh *m, struct association *a)
{
    struct partner *p = a->partner;
    if (wf_session_alpn(a->session) < 0 ||
        strcmp(wf_session_peer(a->session)->name, p->is.name) != 0) {
        refuse(m, a, "another node claims to be this member");
        return;
    }
    wf_metric_add(m->metric.handshakes, 1);
    a->open = true;
    a->at_ms = p->heard_ms = m->now_ms;
    p->renew &= a != &p->places[DIALLED];
    end(&p->places[FORMER]);
    p->places[FORMER] = p->places[NEWEST];
    p->places[NEWEST] = *a;
    *a = (struct association){0};
}

// Of two machines that are one member the first stays, as on the links.
static bool is_second(const struct wf_mesh *m, const struct partner *p, const struct association *a)
{
    return p->places[NEWEST].open && !is_long_ago(m, p->heard_ms) &&
           !same_address(&a->address, &p->is.address) &&
           !same_address(&a->address, &p->places[NEWEST].address);
}

// Goes on with a handshake, which may end it or move it to another place.
static void shake(struct wf_mesh *m, struct association *a, struct wf_bytes record)
{
    struct wf_err err;
    bool done;
    wf_session_lend(a->session, record.data, record.len);
    int rc = wf_session_handshake(a->session, &done, &err), alpn = wf_session_alpn(a->session);
    wf_session_drop_input(a->session);
    if (!a->partner && alpn >= 0 && m->partners[alpn].is.id != 0 &&
        !is_second(m, &m->partners[alpn], a))
        a->partner = &m->partners[alpn];
    if (rc != WF_OK || a->partner) // who names no member is not shown our certificate
        flush(m, a);
    if (rc != WF_OK && wf_reason_is(err.reason, WF_WHY_NO_APPLICATION_PROTOCOL))
        refuse(m, a, "it has not met this node over TCP yet, as after a start");
    else if (rc != WF_OK || !a->partner)
        refuse(m, a, rc != WF_OK ? err.msg : "");
    else if (done)
        establish(m, a);
}

static void dial(struct wf_mesh *m, struct partner *p)
{
    struct association *a = &p->places[DIALLED];
    struct wf_identity expect = *wf_tls_identity(m->tls);
    snprintf(expect.name, sizeof expect.name, "%s", p->is.name);
    *a = (struct association){.address = p->is.address, .partner = p, .at_ms = m->now_ms};
    p->dial_ms = m->now_ms + REDIAL_MS;
    if (RAND_bytes(a->tag, sizeof a->tag) == 1)
        a->session = wf_session_datagram_client(m->tls, p->alpn, &expect);
    if (a->session)
        shake(m, a, (struct wf_bytes){0});
}

// Makes the cookies of this period and of the last (RFC 6347, 4.2.1).
static bool bake(const struct wf_mesh *m, const struct association *a, struct wf_cookies *out)
{
    uint8_t in[16 + WF_MESH_TAG + 2 + 8];
    memcpy(in, &a->address.sin6_addr, 16);
    memcpy(in + 16, a->tag, WF_MESH_TAG);
    uint8_t *period = wf_put_le(in + 16 + WF_MESH_TAG, a->address.sin6_port, 2);
    for (unsigned i = 0; i < 2; i++) {
        wf_put_le(period, m->now_ms / COOKIE_MS - i, 8);
        if (!HMAC(EVP_sha256(), m->secret, sizeof m->secret, in, sizeof in, out->good[i], NULL))
            return false;
    }
    return true;
}

// Returns the place for a handshake with an address that has shown its cookie, or NULL. p is the
// member at that address. Strangers take each other's places, and never a member's.
static struct association *admit(struct wf_mesh *m, struct partner *p,
                                 const struct sockaddr_in6 *from)
{
    if (p)
        return allows(m, &p->gate.handshakes, WF_MESH_HANDSHAKES_PER_S) ? &p->places[ACCEPTED]
                                                                        : NULL;
    uint64_t key = wf_per_address_key((const struct sockaddr *)from);
    if (!allows(m, &m->addresses[key % ADDRESS_BUCKETS], WF_MESH_HANDSHAKES_PER_S) ||
        !allows(m, &m->strangers.handshakes, WF_MESH_STRANGERS_MAX))
        return NULL;
    return &m->all[STRANGERS + m->next_stranger++ % WF_MESH_STRANGERS_MAX];
}

// Takes the first record of a datagram of no association. True if a handshake has begun.
static bool greet(struct wf_mesh *m, const struct sockaddr_in6 *from, const uint8_t *tag,
                  struct wf_bytes record)
{
    struct association a = {.address = *from, .at_ms = m->now_ms};
    struct partner *p = NULL;
    struct wf_cookies cookies;
    if (record.data[0] != SSL3_RT_HANDSHAKE || record.len == HEAD ||
        record.data[HEAD] != SSL3_MT_CLIENT_HELLO)
        return false;
    memcpy(a.tag, tag, WF_MESH_TAG);
    for (unsigned i = 0; i < WF_MEMBERS_MAX; i++)
        if (m->partners[i].is.id != 0 && same_address(&m->partners[i].is.address, from))
            p = &m->partners[i];
    if (!allows(m, p ? &p->gate.cookies : &m->strangers.cookies, WF_MESH_COOKIES_PER_S))
        return false;
    if (!m->listener)
        m->listener = wf_session_datagram_server(m->tls, m->alpns, WF_MEMBERS_MAX);
    if (!(a.session = m->listener) || !bake(m, &a, &cookies))
        return false;
    if (!wf_session_listen(a.session, record, &cookies)) {
        flush(m, &a); // the cookie, in fewer bytes than any greeting has
        return false;
    }
    m->listener = NULL;
    struct association *place = admit(m, p, from);
    if (!place) {
        end(&a);
        return false;
    }
    end(place);
    *place = a;
    shake(m, place, (struct wf_bytes){0});
    return true;
}

// --- datagrams -----------------------------------------------------------------------------------

// Ends the associations whose certificates were revoked or refused since the last look.
static void review(struct wf_mesh *m)
{
    const struct wf_revoked *list = wf_tls_revoked(m->tls);
    uint64_t version = list ? wf_revoked_version(list) : 0;
    for (unsigned i = 0; version != m->reviewed && i < ALL; i++)
        if (m->all[i].open && wf_session_review(m->all[i].session))
            end(&m->all[i]);
    m->reviewed = version;
}

static bool unseal(struct wf_mesh *m, struct association *a, struct wf_bytes record)
{
    uint8_t plain[WF_DATAGRAM_MAX];
    struct partner *p = a->partner;
    size_t len;
    bool eof;
    wf_session_lend(a->session, record.data, record.len);
    if (wf_session_read(a->session, plain, sizeof plain, &len, &eof, NULL) != WF_OK || eof) {
        end(a);
        return false;
    }
    wf_session_drop_input(a->session);
    flush(m, a); // the end of the handshake, if the peer has missed it
    if (len == 0 || !allows(m, &p->packets, WF_MESH_PACKETS_PER_S))
        return false;
    a->at_ms = p->heard_ms = m->now_ms;
    wf_metric_add(m->metric.taken, 1);
    m->events.packet(m->events.ctx, p->is.id, (struct wf_bytes){plain, len});
    return true;
}

static bool take(struct wf_mesh *m, const struct sockaddr_in6 *from, struct wf_bytes datagram)
{
    if (datagram.len < WF_MESH_TAG || datagram.len > WF_DATAGRAM_MAX)
        return false;
    struct wf_bytes rest = {datagram.data + WF_MESH_TAG, datagram.len - WF_MESH_TAG}, r;
    struct association *a = m->all;
    bool used = false;
    while (a < m->all + ALL && !(a->session && memcmp(a->tag, datagram.data, WF_MESH_TAG) == 0))
        a++;
    if (a == m->all + ALL)
        return next_record(&rest, &r) && greet(m, from, datagram.data, r);
    while (a->session && next_record(&rest, &r)) {
        if (a->open && is_sealed(r))
            return unseal(m, a, r);
        if (!a->open && r.data[0] != SSL3_RT_APPLICATION_DATA) {
            shake(m, a, r);
            used = true;
        }
    }
    return used;
}

void wf_mesh_receive(struct wf_mesh *m, const struct sockaddr_in6 *from, struct wf_bytes datagram,
                     uint64_t now_ms)
{
    m->now_ms = now_ms;
    review(m);
    wf_metric_add(m->metric.received, datagram.len);
    if (!take(m, from, datagram))
        wf_metric_add(m->metric.dropped, 1);
}

bool wf_mesh_send(struct wf_mesh *m, uint64_t to, struct wf_bytes packet)
{
    WF_ASSERT(to != 0 && packet.len > 0 && packet.len <= WF_DATAGRAM_PLAIN_MAX);
    struct partner *p = partner_of(m, to);
    review(m);
    if (!p || !p->places[NEWEST].session)
        return false;
    if (wf_session_write(p->places[NEWEST].session, packet.data, packet.len, NULL) != WF_OK) {
        end(&p->places[NEWEST]);
        return false;
    }
    flush(m, &p->places[NEWEST]);
    return true;
}

// Silence never ends the newest association: a node that hears nothing is still heard.
static void tend(struct wf_mesh *m, struct partner *p)
{
    if (p->places[FORMER].session && is_long_ago(m, p->places[FORMER].at_ms))
        end(&p->places[FORMER]);
    if (p->places[DIALLED].session)
        p->dial_ms = m->now_ms + REDIAL_MS;
    else if (p->is.address.sin6_port != 0 && m->now_ms >= p->dial_ms &&
             (p->renew || !p->places[NEWEST].session || is_long_ago(m, p->heard_ms)))
        dial(m, p);
}

void wf_mesh_tick(struct wf_mesh *m, uint64_t now_ms)
{
    unsigned associated = 0;
    m->now_ms = now_ms;
    review(m);
    for (struct association *a = m->all; a < m->all + ALL; a++) {
        if (!a->session || a->open)
            continue;
        if (now_ms - a->at_ms > WF_MESH_HANDSHAKE_MS || !wf_session_repeat(a->session))
            end(a);
        else
            flush(m, a);
    }
    for (struct partner *p = m->partners; p < m->partners + WF_MEMBERS_MAX; p++) {
        if (p->is.id == 0)
            continue;
        tend(m, p);
        associated += p->places[NEWEST].open;
    }
    wf_metric_set(m->metric.associated, associated);
}

// --- members -------------------------------------------------------------------------------------

static void renew(struct partner *p)
{
    end(&p->places[DIALLED]);
    p->renew = true;
    p->dial_ms = 0;
}

static void vacate(struct wf_mesh *m, unsigned i)
{
    for (unsigned j = 0; j < ALL; j++)
        if (m->all[j].partner == &m->partners[i])
            end(&m->all[j]);
    m->partners[i] = (struct partner){.places = &m->all[i * PLACES]};
    m->alpns[i] = (struct wf_alpn){.name = m->partners[i].alpn, .needs_node = true};
}

void wf_mesh_set_peers(struct wf_mesh *m, const struct wf_mesh_peer *peers, unsigned n)
{
    WF_ASSERT(n <= WF_MEMBERS_MAX);
    for (unsigned i = 0; i < WF_MEMBERS_MAX; i++) {
        const struct wf_mesh_peer *was = &m->partners[i].is;
        bool kept = false;
        for (unsigned j = 0; j < n; j++)
            kept |= peers[j].id == was->id && peers[j].pact == was->pact &&
                    strcmp(peers[j].name, was->name) == 0;
        if (!kept)
            vacate(m, i);
    }
    for (unsigned j = 0; j < n; j++) {
        struct partner *p = partner_of(m, peers[j].id);
        if (!p)
            p = partner_of(m, 0);
        else if (!same_address(&p->is.address, &peers[j].address))
            renew(p);
        p->is = peers[j];
        snprintf(p->alpn, sizeof p->alpn, "gossip/1/%016" PRIx64, p->is.pact);
    }
    m->n = n;
}

void wf_mesh_set_tls(struct wf_mesh *m, struct wf_tls *tls)
{
    wf_tls_ref(tls);
    wf_tls_unref(m->tls);
    m->tls = tls;
    wf_session_free(m->listener);
    m->listener = NULL;
    for (unsigned i = 0; i < WF_MEMBERS_MAX; i++)
        renew(&m->partners[i]);
}

struct wf_mesh *wf_mesh_new(struct wf_tls *tls, const struct wf_mesh_events *events,
                            struct wf_metrics *metrics)
{
    struct wf_mesh *m = calloc(1, sizeof *m);
    if (!m || RAND_bytes(m->secret, sizeof m->secret) != 1) {
        free(m);
        return NULL;
    }
    m->tls = wf_tls_ref(tls);
    m->events = *events;
    wf_mesh_metrics_init(&m->metric, metrics, NULL);
    wf_mesh_set_peers(m, NULL, 0);
    return m;
}

void wf_mesh_free(struct wf_mesh *m)
{
    if (!m)
        return;
    for (unsigned i = 0; i < ALL; i++)
        end(&m->all[i]);
    wf_session_free(m->listener);
    wf_tls_unref(m->tls);
    free(m);
}
