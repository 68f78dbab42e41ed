// SPDX-License-Identifier: Apache-2.0
// Checks that talk by themselves, on a socket that libcurl has connected: TCP, TLS, DNS and ICMP.
#include <errno.h>
#include <fcntl.h>
#include <netinet/icmp6.h>
#include <netinet/ip_icmp.h>
#include <resolv.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/limits/probes.h"
#include "base/result.h"
#include "inbound/probe/check_internal.h"

enum { LENGTH = 2, TRUNCATED = 0x02 }; // of DNS: the prefix over TCP, and a flag of the third byte

static const char *with_port(struct wf_check *k, const char *host, int port)
{
    const char *first = strchr(host, ':'), *last = strrchr(host, ':');
    if (last && (first == last || last[-1] == ']'))
        return host;
    return wf_arena_printf(&k->arena, first && *host != '[' ? "[%s]:%d" : "%s:%d", host, port);
}

static bool dial(struct wf_check *k, const char *address)
{
    return !k->out.failed && wf_check_dial(k, wf_check_url(k, address, "/")) &&
           SET(CONNECT_ONLY, 1L) && SET(SSL_ENABLE_ALPN, 0L);
}

// --- DNS -----------------------------------------------------------------------------------------

static bool ask_dns(struct wf_check *k)
{
    struct __res_state resolver = {0};
    uint8_t query[LENGTH + NS_PACKETSZ];
    char own[INET6_ADDRSTRLEN] = "";
    int type = wf_check_record_type(k->spec.record);

    if (res_ninit(&resolver) != 0)
        return false;
    int n = res_nmkquery(&resolver, ns_o_query, k->spec.target, ns_c_in, type, NULL, 0, NULL,
                         query + LENGTH, NS_PACKETSZ);
    if (resolver.nsaddr_list[k->server].sin_family == AF_INET)
        uv_ip4_name(&resolver.nsaddr_list[k->server], own, sizeof own);
    else if (resolver._u._ext.nsaddrs[k->server])
        uv_ip6_name(resolver._u._ext.nsaddrs[k->server], own, sizeof own);
    if (!*k->spec.server && k->servers == 0)
        k->servers = (unsigned)resolver.nscount;
    if (k->servers > 1)
        wf_check_share_time(k);
    res_nclose(&resolver);
    if (n < 0 || type == 0)
        return wf_check_stop(k, WF_CHECK_INVALID, "the name or the record's type is wrong");
    ns_put16((unsigned)n, query);
    wf_buf_reset(&k->out);
    wf_buf_append(&k->out, query, LENGTH + (size_t)n);
    k->sent = k->datagrams ? LENGTH : 0;
    k->own_server = !*k->spec.server;
    k->spec.family = k->own_server ? 0 : k->spec.family;
    return dial(k, with_port(k, k->own_server ? own : k->spec.server, NS_DEFAULTPORT));
}

static void ask_again(struct wf_check *k, bool datagrams)
{
    k->datagrams = datagrams;
    wf_buf_reset(&k->in);
    if (ask_dns(k))
        return;
    wf_check_hang_up(k);
    wf_check_stop(k, WF_CHECK_LOCAL, "the Watchfire server is out of memory");
}

bool wf_check_next_server(struct wf_check *k)
{
    if (k->server + 1 >= k->servers)
        return false;
    k->server++;
    ask_again(k, true);
    return true;
}

static void hear_dns(struct wf_check *k, struct wf_bytes m)
{
    if (m.len < NS_HFIXEDSZ || memcmp(m.data, k->out.data + LENGTH, 2) != 0) {
        wf_check_stop(k, WF_CHECK_PROTOCOL, "the answer is not for the question");
    } else if (k->datagrams && m.data[2] & TRUNCATED) {
        ask_again(k, false);
    } else {
        wf_check_judge_dns(&k->spec, m, &k->result);
        wf_check_end(k);
    }
}

// --- sending and receiving -----------------------------------------------------------------------

// The kernel hands a ping socket only the replies to its own requests.
static void exchange_datagrams(struct wf_check *k)
{
    uint8_t data[8 * NS_PACKETSZ];
    bool sends = k->sent < k->out.len;
    ssize_t n = sends ? send(k->fd, k->out.data + k->sent, k->out.len - k->sent, 0)
                      : recv(k->fd, data, sizeof data, 0);
    if (n < 0 && (errno == EAGAIN || wf_check_next_server(k)))
        return;
    if (n < 0 && errno == ECONNREFUSED)
        wf_check_stop(k, WF_CHECK_REFUSED, "nothing listens on the port");
    else if (n < 0)
        wf_check_stop(k, WF_CHECK_UNREACHABLE, "no route leads to the host");
    else if (sends)
        k->sent = k->out.len;
    else if (k->spec.kind == WF_CHECK_DNS)
        hear_dns(k, (struct wf_bytes){data, (size_t)n});
    else
        wf_check_end(k);
}

// Looks only where the new bytes count: a target may send them one by one.
static void hear_stream(struct wf_check *k, size_t fresh)
{
    struct wf_buf *in = &k->in;
    size_t n = strlen(k->spec.expect), tail = fresh + n < in->len ? fresh + n : in->len;
    k->body_bytes += fresh;
    if (k->spec.kind == WF_CHECK_DNS) {
        if (in->len >= LENGTH && in->len - LENGTH >= ns_get16(in->data))
            hear_dns(k, (struct wf_bytes){in->data + LENGTH, ns_get16(in->data)});
    } else if (memmem(in->data + in->len - tail, tail, k->spec.expect, n)) {
        wf_check_end(k);
    } else if (k->body_bytes > WF_CHECK_BODY_MAX) {
        wf_check_stop(k, WF_CHECK_TOO_LARGE, "the answer goes on without the expected text");
    } else {
        k->waiting = WF_CHECK_MISMATCH;
        wf_buf_consume(in, in->len > n ? in->len - n : 0);
    }
}

// Reads until nothing is left: what TLS holds back wakes nobody.
static void exchange_bytes(struct wf_check *k)
{
    CURLcode code = CURLE_OK;
    size_t n = 0;
    while (k->sent < k->out.len && (code = curl_easy_send(k->curl, k->out.data + k->sent,
                                                          k->out.len - k->sent, &n)) == CURLE_OK)
        k->sent += n;
    if (code == CURLE_OK && !*k->spec.expect && k->spec.kind != WF_CHECK_DNS)
        wf_check_end(k);
    while (code == CURLE_OK && !k->result.total_us) {
        uint8_t data[4096];
        size_t room = k->in.max - k->in.len;
        code = curl_easy_recv(k->curl, data, room < sizeof data ? room : sizeof data, &n);
        if (code != CURLE_OK || n == 0)
            break;
        if (wf_buf_append(&k->in, data, n) == WF_OK)
            hear_stream(k, n);
        else
            wf_check_stop(k, WF_CHECK_LOCAL, "the Watchfire server is out of memory");
    }
    if (code == CURLE_AGAIN || k->result.total_us)
        return;
    if (k->waiting == WF_CHECK_MISMATCH)
        wf_check_stop(k, WF_CHECK_MISMATCH, "the answer lacks the expected text");
    else
        wf_check_broken(k, CURLE_GOT_NOTHING);
}

static void on_ready(uv_poll_t *p, int status, int events)
{
    struct wf_check *k = p->data;
    WF_WORKING_ON(&k->work);
    (void)status, (void)events; // the next call meets the error
    (k->datagrams ? exchange_datagrams : exchange_bytes)(k);
    if (k->poll && !k->result.total_us)
        uv_poll_start(p, k->sent < k->out.len ? UV_WRITABLE : UV_READABLE, on_ready);
}

// The kernel fills in the id and the checksum.
static void put_echo(struct wf_check *k)
{
    int family = AF_INET;
    getsockopt(k->fd, SOL_SOCKET, SO_DOMAIN, &family, &(socklen_t){sizeof family});
    k->out.data[0] = family == AF_INET ? ICMP_ECHO : ICMP6_ECHO_REQUEST;
}

// The loop watches a copy of the socket, which libcurl cannot close under it.
void wf_check_connected(struct wf_check *k)
{
    curl_socket_t fd = CURL_SOCKET_BAD;
    uv_poll_t *p = malloc(sizeof *p);
    curl_easy_getinfo(k->curl, CURLINFO_ACTIVESOCKET, &fd);
    k->fd = fcntl(fd, F_DUPFD_CLOEXEC, 0);
    if (!p || k->fd < 0 || uv_poll_init_socket(k->checker->loop, p, k->fd) != 0) {
        if (k->fd >= 0)
            close(k->fd);
        free(p);
        wf_check_stop(k, WF_CHECK_LOCAL, "the Watchfire server gets no socket");
        return;
    }
    k->poll = p;
    p->data = k;
    if (k->spec.kind == WF_CHECK_ICMP)
        put_echo(k);
    on_ready(p, 0, 0);
}

bool wf_check_connect(struct wf_check *k)
{
    k->datagrams = k->spec.kind == WF_CHECK_DNS || k->spec.kind == WF_CHECK_ICMP;
    if (k->spec.kind == WF_CHECK_DNS)
        return ask_dns(k);
    if (k->spec.kind == WF_CHECK_ICMP) {
        wf_buf_append(&k->out, (uint8_t[64]){0}, 64);
        return dial(k, with_port(k, k->spec.target, IPPORT_ECHO));
    }
    wf_buf_puts(&k->out, k->spec.send);
    return dial(k, k->spec.target);
}
