// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/sip/transport.h"

#include <glib.h>
#include <openssl/crypto.h>
#include <string.h>

#include "base/limits/sip.h"
#include "delivery/notify/provider_internal.h"
#include "delivery/notify/resolver_cache.h"
#include "delivery/notify/sip/calls.h"
#include "delivery/notify/trust.h"

enum { REQUEST, CA_FILE }; // in the flight's argv
enum { POLL_US = 10000, NS_PER_MS = 1000000 };

bool wf_sip_transport_init(struct wf_flight *f, const struct wf_dispatch *e, const char *ca)
{
    f->argv[REQUEST] = wf_arena_text(&f->arena, e->body);
    f->argv[CA_FILE] = wf_arena_text(&f->arena, ca ? ca : "");
    return f->argv[REQUEST] && f->argv[CA_FILE];
}

static bool is_over(const struct wf_flight *f)
{
    return f->aborted || wf_clock_mono_ns() >= f->deadline;
}

// Uses the host's last known addresses if DNS does not answer.
static bool resolve(const struct wf_flight *f, const char *host, char out[WF_HOST_ADDRESSES_SIZE])
{
    wf_mono_ns until = f->began + (wf_mono_ns)WF_PROVIDER_CONNECT_MS * NS_PER_MS;
    if (*host == '[' || g_hostname_is_ip_address(host)) {
        g_strlcpy(out, host, WF_HOST_ADDRESSES_SIZE);
        return true;
    }
    wf_resolver_cache_refresh(host);
    while (wf_resolver_cache_pending(host) || !wf_resolver_cache_get(host, out)) {
        if (is_over(f) || wf_clock_mono_ns() >= until)
            return false;
        g_usleep(POLL_US);
    }
    return true;
}

static struct wf_sip_status start_and_wait(struct wf_flight *f, const json_t *request, char *id)
{
    struct wf_sip_status s = {0};
    const char *failure = wf_sip_call_start(request, id);
    if (failure) {
        g_strlcpy(s.word, failure, sizeof s.word);
        return s;
    }
    f->end.left = true;
    for (; !is_over(f); g_usleep(POLL_US)) {
        s = wf_sip_call_status(id);
        if (*s.word)
            return s;
    }
    wf_sip_call_cancel(id);
    return (struct wf_sip_status){.word = "unreachable"};
}

// Tries the server's addresses until one of them responds. A slow attempt is called off when the next
// provider starts, but that provider may fail too. So it continues, and the sender cancels the call
// if it is no longer needed.
static struct wf_sip_status contact_server(struct wf_flight *f, json_t *request, char *id)
{
    char addresses[WF_HOST_ADDRESSES_SIZE], *rest = addresses;
    struct wf_sip_status s = {.word = "unresolved"};
    if (!resolve(f, wf_provider_text(request, "host"), addresses) || f->called_off)
        return s;
    json_object_set_new(request, "system_cas", json_string(wf_system_ca_bundle()));
    json_object_set_new(request, "ca_file", json_string(f->argv[CA_FILE]));
    do {
        json_object_set_new(request, "address", json_string(strsep(&rest, ",")));
        json_object_set_new(request, "response_ms",
                            json_integer(rest ? WF_SIP_NEXT_ADDRESS_MS : WF_SIP_RESPONSE_MS));
        s = start_and_wait(f, request, id);
    } while (rest && !s.accepted && strcmp(s.word, "unreachable") == 0 && !is_over(f));
    return s;
}

void wf_sip_transport_run(struct wf_flight *f)
{
    enum { RESPONSE_SIZE = 512 };
    char id[WF_SIP_ID_SIZE];
    json_t *request = json_loads(f->argv[REQUEST], 0, NULL);
    OPENSSL_cleanse(f->argv[REQUEST], strlen(f->argv[REQUEST]));
    g_strlcpy(id, wf_provider_text(request, "id"), sizeof id);
    if (strcmp(wf_provider_text(request, "action"), "cancel") == 0)
        wf_sip_call_cancel(id);
    struct wf_sip_status s = *id ? wf_sip_call_status(id) : contact_server(f, request, id);
    json_t *response = wf_sip_status_json(&s);
    json_object_set_new(response, "id", json_string(id));
    char *text = wf_arena_alloc(&f->arena, RESPONSE_SIZE);
    size_t n = text ? json_dumpb(response, text, RESPONSE_SIZE, JSON_COMPACT) : 0;
    f->end.status = 200;
    f->end.body = (struct wf_bytes){(const uint8_t *)text, MIN(n, RESPONSE_SIZE)};
    if (!s.accepted && strcmp(s.word, "unreachable") == 0) // the courier marks it as a timeout
        f->end = (struct wf_dispatch_end){.failure = "the SIP server does not respond"};
    json_decref(response);
    json_decref(request);
}
