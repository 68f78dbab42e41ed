// SPDX-License-Identifier: Apache-2.0
#include "net/tls/managed.h"

#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits.h"
#include "net/tls/session.h"

struct entry {
    char name[WF_ADDRESS_MAX + 1]; // empty: unused
    struct wf_keypair pair;
};

struct wf_managed {
    pthread_mutex_t lock;
    char own_host[WF_ADDRESS_MAX + 1];
    struct entry entries[WF_MANAGED_HOSTS][WF_MANAGED_SLOTS];
};

// A validation server offers exactly this protocol list.
static bool is_validation(const unsigned char *protocols, size_t len)
{
    static const char list[] = "\012acme-tls/1";
    return len == sizeof list - 1 && memcmp(protocols, list, len) == 0;
}

static int select_protocol(SSL *ssl, const unsigned char **out, unsigned char *out_len,
                           const unsigned char *in, unsigned in_len, void *arg)
{
    if (!is_validation(in, in_len) || !SSL_get_certificate(ssl))
        return wf_session_select(ssl, out, out_len, in, in_len, arg);
    *out = in + 1;
    *out_len = in[0];
    return SSL_TLSEXT_ERR_OK;
}

struct wf_managed *wf_managed_new(SSL_CTX *ctx, const char *own_address)
{
    struct wf_managed *m = calloc(1, sizeof *m);
    if (!m)
        return NULL;
    snprintf(m->own_host, sizeof m->own_host, "%.*s", (int)strcspn(own_address, ":"), own_address);
    pthread_mutex_init(&m->lock, NULL);
    SSL_CTX_set_alpn_select_cb(ctx, select_protocol, NULL);
    return m;
}

void wf_managed_free(struct wf_managed *m)
{
    if (!m)
        return;
    for (int host = 0; host < WF_MANAGED_HOSTS; host++)
        for (int slot = 0; slot < WF_MANAGED_SLOTS; slot++)
            wf_keypair_clear(&m->entries[host][slot].pair);
    pthread_mutex_destroy(&m->lock);
    free(m);
}

void wf_managed_set(struct wf_managed *m, enum wf_managed_host host, enum wf_managed_slot slot,
                    const char *name, struct wf_keypair pair)
{
    struct entry *e = &m->entries[host][slot];
    pthread_mutex_lock(&m->lock);
    wf_keypair_clear(&e->pair);
    e->pair = pair;
    snprintf(e->name, sizeof e->name, "%s", name ? name : "");
    pthread_mutex_unlock(&m->lock);
}

static bool is_for(const struct entry *e, const char *sni)
{
    return *e->name && strcasecmp(e->name, sni) == 0;
}

bool wf_managed_claims(struct wf_managed *m, const char *sni)
{
    const struct entry *slots = m->entries[WF_MANAGED_MAIN];
    bool named = false;
    pthread_mutex_lock(&m->lock);
    for (int slot = 0; slot < WF_MANAGED_CHALLENGE; slot++)
        named |= is_for(&slots[slot], sni);
    pthread_mutex_unlock(&m->lock);
    return named && strcasecmp(sni, m->own_host) != 0;
}

// Requires the lock. The result may be empty.
static const struct wf_keypair *choose(const struct wf_managed *m, const char *sni, bool validation)
{
    const struct entry *fallback = m->entries[WF_MANAGED_MAIN];
    for (int slot = 0; slot < WF_MANAGED_SLOTS; slot++)
        for (int host = 0; host < WF_MANAGED_HOSTS; host++) {
            const struct entry *e = &m->entries[host][slot];
            if ((slot == WF_MANAGED_CHALLENGE) == validation && e->pair.leaf && is_for(e, sni))
                return &e->pair;
        }
    if (validation)
        return &fallback[WF_MANAGED_CHALLENGE].pair;
    return &fallback[fallback[WF_MANAGED_ISSUED].pair.leaf ? WF_MANAGED_ISSUED : WF_MANAGED_FORMER]
                .pair;
}

void wf_managed_present(struct wf_managed *m, SSL *ssl, const char *sni)
{
    enum { LIST_LENGTH = 2 }; // bytes before the protocol list
    const unsigned char *in;
    size_t len;
    bool validation =
        SSL_client_hello_get0_ext(ssl, TLSEXT_TYPE_application_layer_protocol_negotiation, &in,
                                  &len) == 1 &&
        len > LIST_LENGTH && is_validation(in + LIST_LENGTH, len - LIST_LENGTH);
    pthread_mutex_lock(&m->lock);
    const struct wf_keypair *pair = choose(m, sni, validation);
    if (pair->leaf) // without a certificate the handshake fails
        (void)SSL_use_cert_and_key(ssl, pair->leaf, pair->key, pair->intermediates, 1);
    pthread_mutex_unlock(&m->lock);
}
