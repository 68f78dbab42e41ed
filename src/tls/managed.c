// SPDX-License-Identifier: Apache-2.0
#include "tls/managed.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#include "tls/session.h"

struct wf_managed {
    pthread_mutex_t lock;
    struct wf_keypair slots[WF_MANAGED_SLOTS];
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

struct wf_managed *wf_managed_new(SSL_CTX *ctx)
{
    struct wf_managed *m = calloc(1, sizeof *m);
    if (!m)
        return NULL;
    pthread_mutex_init(&m->lock, NULL);
    SSL_CTX_set_alpn_select_cb(ctx, select_protocol, NULL);
    return m;
}

void wf_managed_free(struct wf_managed *m)
{
    if (!m)
        return;
    for (int i = 0; i < WF_MANAGED_SLOTS; i++)
        wf_keypair_clear(&m->slots[i]);
    pthread_mutex_destroy(&m->lock);
    free(m);
}

void wf_managed_set(struct wf_managed *m, enum wf_managed_slot slot, struct wf_keypair pair)
{
    pthread_mutex_lock(&m->lock);
    wf_keypair_clear(&m->slots[slot]);
    m->slots[slot] = pair;
    pthread_mutex_unlock(&m->lock);
}

void wf_managed_present(struct wf_managed *m, SSL *ssl)
{
    enum { LIST_LENGTH = 2 }; // bytes before the protocol list
    const unsigned char *in;
    size_t len;
    bool validation =
        SSL_client_hello_get0_ext(ssl, TLSEXT_TYPE_application_layer_protocol_negotiation, &in,
                                  &len) == 1 &&
        len > LIST_LENGTH && is_validation(in + LIST_LENGTH, len - LIST_LENGTH);
    const struct wf_keypair *pair =
        &m->slots[validation ? WF_MANAGED_CHALLENGE : WF_MANAGED_ISSUED];
    pthread_mutex_lock(&m->lock);
    if (pair->leaf) // without a certificate the handshake fails
        (void)SSL_use_cert_and_key(ssl, pair->leaf, pair->key, pair->intermediates, 1);
    pthread_mutex_unlock(&m->lock);
}
