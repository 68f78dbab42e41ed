// SPDX-License-Identifier: Apache-2.0
#include "daemon/threads/handover.h"

#include <glib.h>
#include <string.h>
#include <sys/param.h>

#include "api/core/spooling.h"
#include "api/core/trust.h"
#include "base/telemetry/log.h"
#include "net/http/client.h"
#include "delivery/degraded/closing.h"
#include "delivery/degraded/recheck.h"
#include "delivery/notify/resolver_cache.h"
#include "proto/wire.h"
#include "state/degraded/alone.h"
#include "net/tls/revoked.h"

static const char *value_of(const struct wf_header *h, size_t n, const char *name)
{
    for (size_t i = 0; i < n; i++)
        if (strcmp(h[i].name, name) == 0)
            return h[i].value;
    return NULL;
}

// A parked node hears no other clocks. Its time goes on as far as a member and its own clock both say.
static void hear_time(struct wf_board *board, const char *text)
{
    wf_unix_ms told, own = wf_clock_unix_ms();
    if (!text || wf_rfc3339_parse(text, &told) != WF_OK)
        return;
    int64_t mono = (int64_t)(wf_clock_mono_ns() / 1000000), base = MIN(told, own) - mono;
    board->told_base = told - mono;
    if (base > board->time_base)
        board->time_base = base;
}

// Over Raft's links a thief can tell this node that the honest members are revoked. It must still hear who he is.
static enum wf_revoked_by revoked_by(const struct wf_handover_peer *p)
{
    return wf_revoked_by(wf_tls_revoked(p->all->tls), &p->who);
}

static void compare_clocks(struct wf_handover_peer *p, const char *text)
{
    wf_unix_ms told;
    if (!text || wf_rfc3339_parse(text, &told) != WF_OK)
        return;
    wf_gasp_set_time(p->all->gasp, wf_spool_time_now(p->all->time));
    wf_gasp_hear_time(p->all->gasp, &p->way, told);
}

static void on_headers(void *peer, int status, const struct wf_header *h, size_t n, bool end)
{
    struct wf_handover_peer *p = peer;
    const struct wf_handover *all = p->all;
    const char *shown = value_of(h, n, WF_TRUST_HEADER);
    struct wf_arena arena;
    (void)end;
    p->status = status;
    compare_clocks(p, value_of(h, n, WF_TIME_HEADER));
    p->doubt = status == 200 ? wf_trust_doubt(all->board, all->reader, p->who.name, shown) : NULL;
    if (all->parked && status == 200 && !p->doubt && !p->only_heard &&
        revoked_by(p) == WF_REVOKED_NOT)
        hear_time(all->board, value_of(h, n, WF_TIME_HEADER));
    wf_arena_init_sure(&arena);
    const Wf__SpoolCommand *news =
        wf_trust_hear(all->board, all->reader, &arena, wf_giver_of(&p->who), shown,
                      value_of(h, n, WF_OUSTED_HEADER));
    if (news)
        wf_gasp_hear(all->gasp, news);
    wf_arena_free(&arena);
}

static void on_data(void *peer, const uint8_t *data, size_t len)
{
    (void)peer, (void)data, (void)len;
}

// What passes before the node pages is not worth a line.
static void warn(struct wf_handover_peer *p, struct wf_seldom *seldom, const char *what,
                 const char *key, const char *value)
{
    uint64_t before;
    if (wf_gasp_pages(p->all->gasp) && wf_seldom(seldom, uv_now(p->all->loop), &before))
        wf_log(WF_LOG_WARN, what, "peer", p->who.name, key, value, "times_not_logged",
               wf_log_u(before), NULL);
}

// "All is well" counts for nothing from a member that may follow a machine that was shut out.
static enum wf_gasp_answer answer_of(const struct wf_handover_peer *p)
{
    if (p->status == 200 && !p->doubt)
        return WF_GASP_WELL;
    return p->status == 202 ? WF_GASP_KEPT : WF_GASP_FAILED;
}

// Notes the answer's status. A member that is shutting down answers 503 for a moment.
static bool is_refusal(struct wf_handover_peer *p)
{
    enum { SHUTDOWN_MS = 5000 };
    uint64_t now = uv_now(p->all->loop);

    if (p->status != 503) {
        p->unavailable_since = 0;
        return p->status >= 400;
    }
    p->unavailable_since = p->unavailable_since != 0 ? p->unavailable_since : now;
    return now - p->unavailable_since > SHUTDOWN_MS;
}

static void on_answer(void *peer, const struct wf_err *err, bool processed)
{
    struct wf_handover_peer *p = peer;
    (void)err, (void)processed;
    if (!p->asking)
        return;
    if (p->status == 200 && !p->doubt) // another member may have spoken since the headers came
        p->doubt = wf_gasp_doubt(p->all->gasp, wf_giver_of(&p->who));
    if (is_refusal(p) && !wf_gasp_is_closed(p->all->gasp)) // expected of a recovered server
        warn(p, &p->refused,
             "a member refuses this node's spool, and this node pages by itself: see that "
             "member's log, and \"A spool that is refused\" in docs/operate/degraded-mode.md",
             "status", wf_log_i(p->status));
    else if (p->status == 200 && p->doubt)
        warn(p, &p->doubted,
             "a member says that the cluster works, and is not believed: this node pages by "
             "itself. See \"A spool that is refused\" in docs/operate/degraded-mode.md",
             "why", p->doubt);
    wf_gasp_answered(p->all->gasp, &p->way,
                     p->only_heard || revoked_by(p) != WF_REVOKED_NOT ? WF_GASP_FAILED
                                                                      : answer_of(p));
    p->asking = p->needs_result = false;
}

static void on_open(void *peer)
{
    struct wf_handover_peer *p = peer;
    p->who = *wf_http_client_peer(p->client);
    p->way.bits = wf_giver_bits(wf_giver_of(&p->who));
    p->way.issued = p->who.begins;
    wf_gasp_check_clock(&p->way, p->all->board->schema >= WF_SCHEMA_10);
    p->open = true;
}

static void on_closed(void *peer, const struct wf_err *err)
{
    struct wf_handover_peer *p = peer;
    (void)err;
    p->client = NULL;
    p->open = p->closing = p->needs_result = false;
    p->all->clients--;
}

static void hang_up(struct wf_handover_peer *p)
{
    on_answer(p, NULL, true);
    p->closing = true;
    wf_http_client_close(p->client);
}

// TLS takes every node's certificate, also one that was removed or never added. Its "all is well"
// would keep this node from paging. So would that of a member that follows such a machine.
static bool is_believed(struct wf_handover_peer *p)
{
    struct wf_pulse member = {0};
    struct wf_err err;
    uint64_t before;
    if (wf_trust_is_misled(p->all->board, p->who.name))
        return false; // the consensus thread has logged it
    if (wf_state_pulse(p->all->reader, p->who.name, &member, &err) == WF_OK && member.rank > 0) {
        p->way.place = member.rank;
        return true;
    }
    if (wf_seldom(&p->stranger, uv_now(p->all->loop), &before))
        wf_log(WF_LOG_WARN,
               "a node that is not a member answers at a member's address, and gets no spool",
               "peer", p->who.name, "address", p->address, "times_not_logged", wf_log_u(before),
               NULL);
    return false;
}

static void offer(struct wf_handover_peer *p)
{
    static const struct wf_http_response_events events = {on_headers, on_data, NULL, on_answer};
    Wf__SpoolCommand *c = wf_gasp_offer(p->all->gasp, &p->way);
    WF_SCOPED_BUF(body, WF_COMMAND_MAX);
    if (!c)
        return;
    p->only_heard =
        revoked_by(p) != WF_REVOKED_NOT || wf_gasp_shuns(p->all->gasp, wf_giver_of(&p->who));
    if (p->only_heard)
        c->n_items = 0;
    p->asking = true;
    p->status = 0;
    p->since = uv_now(p->all->loop);
    char value[WF_TRUST_SHOWN_SIZE]; // read after the items, so it is no older than they are
    struct wf_arena arena;
    wf_arena_init_sure(&arena);
    const struct wf_header headers[] = {{WF_TRUST_HEADER, wf_trust_show(p->all->board, value)},
                                        {WF_OUSTED_HEADER, wf_trust_tell(p->all->reader, &arena)}};
    if (!is_believed(p) || wf_wire_pack(&body, &c->base) != WF_OK ||
        !wf_http_client_request(p->client, "POST", WF_SPOOL_PATH, headers, 2, body.data, body.len,
                                &events, p))
        hang_up(p);
    wf_arena_free(&arena);
}

// Copies the host of "HOST:PORT". False if it needs no DNS.
static bool host_of(const char *address, char out[WF_HOST_SIZE])
{
    g_snprintf(out, WF_HOST_SIZE, "%.*s", (int)strcspn(address, ":"), address);
    return *out && *out != '[' && strchr(address, ':') && !g_hostname_is_ip_address(out) &&
           strcmp(out, "localhost") != 0;
}

void wf_handover_look_up(struct wf_handover *h, const char *const *addresses, size_t n)
{
    char host[WF_HOST_SIZE];
    for (size_t i = 0; i < n; i++)
        if (host_of(addresses[i], host))
            wf_resolver_cache_refresh(host);
    h->look_up_at = uv_now(h->loop) + h->again_ms * (n > 0 ? 60 : 1);
}

// Dials alternate between the name and one of its cached addresses. TLS requires a node's
// certificate either way.
static const char *next_address(struct wf_handover_peer *p, char out[WF_HOST_SIZE])
{
    char cached[WF_HOST_ADDRESSES_SIZE];
    if (p->dials++ % 2 == 0 || !host_of(p->address, out) || !wf_resolver_cache_get(out, cached))
        return p->address;
    char **ips = g_strsplit(cached, ",", 0);
    g_snprintf(out, WF_HOST_SIZE, "%s%s", ips[(p->dials / 2 - 1) % g_strv_length(ips)],
               strchr(p->address, ':'));
    g_strfreev(ips);
    return out;
}

static void go_on(struct wf_handover *h, struct wf_handover_peer *p)
{
    static const struct wf_http_client_events events = {on_open, on_closed};
    uint64_t waited = uv_now(h->loop) - p->since;
    if (p->client &&
        (!p->listed || p->needs_dial || (p->open && revoked_by(p) == WF_REVOKED_HERE) ||
         ((p->asking || !p->open) && waited > WF_SPOOL_OFFER_MS))) {
        hang_up(p);
    } else if (p->open) {
        offer(p);
    } else if (!p->listed) {
        *p->address = 0;
    } else if (!p->client && (p->needs_dial || waited >= h->again_ms)) {
        p->since = uv_now(h->loop);
        char address[WF_HOST_SIZE];
        p->client = wf_http_client_dial(h->loop, h->tls, next_address(p, address), &events, p);
        h->clients += p->client != NULL;
        p->needs_result = p->needs_dial && p->client;
        p->needs_dial = false;
    }
}

// A dial from before the network returned may wait seconds for its next packet, so a round starts new ones.
void wf_handover_turn(struct wf_handover *h)
{
    bool new_round = h->round != wf_gasp_round(h->gasp), all_polled = true;
    h->round = wf_gasp_round(h->gasp);
    for (struct wf_handover_peer *p = h->peers; p < h->peers + WF_HANDOVER_PEERS; p++) {
        if (!*p->address)
            continue;
        p->needs_dial |= new_round && !(p->open && p->way.well);
        if (!p->closing)
            go_on(h, p);
        all_polled &= !p->needs_dial && !p->needs_result;
    }
    if (all_polled)
        wf_gasp_all_polled(h->gasp, h->round);
}

static struct wf_handover_peer *find(struct wf_handover *h, const char *address)
{
    for (struct wf_handover_peer *p = h->peers; p < h->peers + WF_HANDOVER_PEERS; p++)
        if (strcmp(p->address, address) == 0)
            return p;
    return NULL;
}

void wf_handover_list(struct wf_handover *h, const char *const *addresses, size_t n)
{
    for (size_t i = 0; i < WF_HANDOVER_PEERS; i++)
        h->peers[i].listed = false;
    for (size_t i = 0; i < n; i++) {
        struct wf_handover_peer *p = find(h, addresses[i]);
        if (!p && (p = find(h, ""))) {
            *p = (struct wf_handover_peer){.all = h};
            snprintf(p->address, sizeof p->address, "%s", addresses[i]);
        }
        if (p)
            p->listed = true;
    }
}
