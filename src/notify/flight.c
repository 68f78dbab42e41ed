// SPDX-License-Identifier: Apache-2.0
#include "notify/flight.h"

#include <string.h>
#include <sys/socket.h>

#include "base/limits.h"
#include "base/result.h"
#include "notify/outside.h"
#include "notify/program.h"
#include "notify/transfers.h"

#define SET(option, value) (curl_easy_setopt(f->curl, CURLOPT_##option, value) == CURLE_OK)

static bool is_over(void *flight)
{
    struct wf_flight *f = flight;
    return f->aborted || wf_clock_mono_ns() > f->deadline;
}

// The last look before the message leaves.
static bool may_leave(struct wf_flight *f)
{
    f->end.left = f->end.left || (!f->called_off && !is_over(f));
    return f->end.left;
}

static bool add_to_list(struct wf_flight *f, const char *text)
{
    struct curl_slist *list = curl_slist_append(f->list, text);
    f->list = list ? list : f->list;
    return list != NULL;
}

static size_t on_answer(char *data, size_t size, size_t n, void *flight)
{
    struct wf_flight *f = flight;
    return wf_buf_append(&f->bytes, data, size * n) == WF_OK ? n : 0;
}

static int on_connected(void *flight, char *ip, char *own_ip, int port, int own_port)
{
    (void)ip, (void)own_ip, (void)port, (void)own_port;
    return may_leave(flight) ? CURL_PREREQFUNC_OK : CURL_PREREQFUNC_ABORT;
}

// Looks at the address that is dialled, so that no name server can answer one thing and then another.
static curl_socket_t open_outside(void *unused, curlsocktype purpose, struct curl_sockaddr *to)
{
    (void)unused, (void)purpose;
    return wf_is_outside(&to->addr) ? socket(to->family, to->socktype | SOCK_CLOEXEC, to->protocol)
                                    : CURL_SOCKET_BAD;
}

// Each request has a connection of its own: libcurl sends a request again if a used one breaks.
static bool init_http(struct wf_flight *f, const struct wf_dispatch *e)
{
    bool ok = add_to_list(f, "Expect:");
    if (e->outside_only)
        ok = ok && SET(PROXY, "") && SET(OPENSOCKETFUNCTION, open_outside);
    for (size_t i = 0; ok && e->headers[i]; i++)
        ok = add_to_list(f, e->headers[i]);
    wf_buf_init(&f->bytes, WF_PROVIDER_ANSWER_MAX);
    return ok && SET(PROTOCOLS_STR, "http,https") && SET(DEFAULT_PROTOCOL, "none") &&
           SET(HTTP_VERSION, (long)CURL_HTTP_VERSION_1_1) && SET(FORBID_REUSE, 1L) &&
           SET(HTTPHEADER, f->list) && SET(WRITEFUNCTION, on_answer) && SET(WRITEDATA, f) &&
           SET(PREREQFUNCTION, on_connected) && SET(PREREQDATA, f) &&
           SET(CUSTOMREQUEST, e->method) &&
           (!e->body_len || SET(POSTFIELDSIZE, (long)e->body_len)) &&
           (!e->body || SET(COPYPOSTFIELDS, e->body));
}

static size_t on_mail(char *out, size_t size, size_t n, void *flight)
{
    struct wf_flight *f = flight;
    if (!may_leave(f))
        return CURL_READFUNC_ABORT;
    n = size * n < f->bytes.len ? size * n : f->bytes.len;
    if (n > 0)
        memcpy(out, f->bytes.data, n);
    wf_buf_consume(&f->bytes, n);
    return n;
}

static int on_progress(void *flight, curl_off_t a, curl_off_t b, curl_off_t c, curl_off_t d)
{
    (void)a, (void)b, (void)c, (void)d;
    return is_over(flight);
}

static bool is_this_machine(const char *url)
{
    CURLU *u = curl_url();
    char *host = NULL;
    bool is = u && curl_url_set(u, CURLUPART_URL, url, 0) == CURLUE_OK &&
              curl_url_get(u, CURLUPART_HOST, &host, 0) == CURLUE_OK &&
              (strcmp(host, "localhost") == 0 || strcmp(host, "127.0.0.1") == 0 ||
               strcmp(host, "[::1]") == 0);
    curl_free(host);
    curl_url_cleanup(u);
    return is;
}

static bool init_mail(struct wf_flight *f, const struct wf_dispatch *e, unsigned ms)
{
    long tls = !e->user && is_this_machine(e->url) ? CURLUSESSL_NONE : CURLUSESSL_ALL;
    wf_buf_init(&f->bytes, strlen(e->body) + 1);
    return wf_buf_puts(&f->bytes, e->body) == WF_OK && add_to_list(f, e->to) &&
           SET(PROTOCOLS_STR, "smtp,smtps") && SET(USE_SSL, tls) && SET(MAIL_FROM, e->from) &&
           SET(MAIL_RCPT, f->list) && SET(UPLOAD, 1L) && SET(READFUNCTION, on_mail) &&
           SET(READDATA, f) && SET(SERVER_RESPONSE_TIMEOUT, (long)ms / 1000 + 1) &&
           SET(NOPROGRESS, 0L) && SET(XFERINFOFUNCTION, on_progress) && SET(XFERINFODATA, f);
}

static bool copy(struct wf_flight *f, char **to, const char *const *from)
{
    for (; *from; from++)
        if (!(*to++ = wf_arena_text(&f->arena, *from)))
            return false;
    return true;
}

bool wf_flight_init(struct wf_flight *f, const struct wf_dispatch *e, unsigned ms, const char *ca)
{
    f->kind = e->kind;
    f->knock = e->knock;
    f->deadline = wf_clock_mono_ns() + (wf_mono_ns)ms * 1000000;
    wf_arena_init(&f->arena, 4 * WF_COMMAND_MAX);
    if (e->kind == WF_DISPATCH_PROGRAM)
        return copy(f, f->argv, e->argv) && copy(f, f->env, e->env);
    f->curl = wf_transfer_new(e->url, ca);
    return f->curl && SET(TIMEOUT_MS, (long)ms) &&
           SET(CONNECTTIMEOUT_MS, (long)WF_PROVIDER_CONNECT_MS) && SET(USERNAME, e->user) &&
           SET(PASSWORD, e->password) && SET(CONNECT_ONLY, (long)e->knock) &&
           (e->kind == WF_DISPATCH_MAIL ? init_mail(f, e, ms) : init_http(f, e));
}

void wf_flight_free(struct wf_flight *f)
{
    curl_easy_cleanup(f->curl);
    curl_slist_free_all(f->list);
    wf_buf_free(&f->bytes);
    wf_arena_free(&f->arena);
}

// A status counts also if the rest of the answer is too long, or never comes. libcurl's own message
// may quote the address, so only the name of its code is passed on.
void wf_flight_land(struct wf_flight *f, CURLcode code)
{
    long status = 0;
    bool http = f->kind == WF_DISPATCH_HTTP;
    curl_easy_getinfo(f->curl, CURLINFO_RESPONSE_CODE, &status);
    if (http)
        f->end.body = (struct wf_bytes){f->bytes.data, f->bytes.len};
    if (code == CURLE_OK || (http ? f->end.left && status >= 200 : status >= 400))
        f->end.status = (int)status;
    else if (code == CURLE_OPERATION_TIMEDOUT || code == CURLE_ABORTED_BY_CALLBACK)
        f->end.failure = f->end.left ? "the provider has not answered in time"
                                     : "the provider was not reached in time";
    else if (code == CURLE_USE_SSL_FAILED)
        f->end.failure = "the mail server offers no STARTTLS";
    else if (code == CURLE_PEER_FAILED_VERIFICATION)
        f->end.failure = "the provider's certificate is not believed: see pager.provider_ca";
    else
        f->end.failure = curl_easy_strerror(code);
}

void wf_flight_run(struct wf_flight *f)
{
    curl_socket_t fd = CURL_SOCKET_BAD;
    if (f->kind == WF_DISPATCH_PROGRAM) {
        f->end = f->knock ? wf_exec_look(f->argv[0]) : wf_exec_run(f->argv, f->env, is_over, f);
        return;
    }
    wf_flight_land(f, curl_easy_perform(f->curl));
    curl_easy_getinfo(f->curl, CURLINFO_ACTIVESOCKET, &fd);
    if (fd != CURL_SOCKET_BAD)
        shutdown(fd, SHUT_RD); // QUIT is sent, and the outcome does not wait for its answer
    curl_easy_cleanup(f->curl);
    f->curl = NULL;
}
