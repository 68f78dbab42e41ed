// SPDX-License-Identifier: Apache-2.0
// ClusterService.GetCa and AddCa. The state machine answers the other methods about the CA by itself.
#include <openssl/x509v3.h>

#include "api/core/context.h"
#include "api/core/read.h"
#include "api/core/write.h"
#include "api/services/authority.h"
#include "api/services/enrollment.h"
#include "api/services/rules.h"
#include "cluster/pki/pem.h"
#include "proto/arena.h"
#include "proto/wire.h"

// The file may also contain a private key, so it is not copied as it is.
static const char *own_bundle(const struct wf_enrollment *e, struct wf_arena *a)
{
    STACK_OF(X509) *all = e ? wf_pem_load_certs(e->files.ca_file) : NULL;
    WF_SCOPED_BUF(pem, WF_PEM_MAX);
    for (int i = 0; i < sk_X509_num(all); i++)
        (void)wf_pki_cert_pem(sk_X509_value(all, i), &pem, NULL);
    sk_X509_pop_free(all, X509_free);
    return wf_arena_text(a, wf_buf_text(&pem));
}

void wf_get_ca(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
               const Wf__ReadInfo *info)
{
    struct wf_ca_state s;
    struct wf_arena arena;
    struct wf_err err;
    (void)who;
    if (!wf_api_arena(call, &arena))
        return;
    int rc = wf_state_ca(api->reader, &arena, &s, &err);
    if (!s.newest)
        s.shown.bundle = own_bundle(api->o.enrollment, &arena);
    wf_buf_reset(&api->scratch);
    if (rc == WF_OK && wf_wire_pack(&api->scratch, &s.shown.base) != WF_OK)
        rc = wf_fail(&err, WF_RESOURCE_EXHAUSTED, "out of memory");
    wf_read_reply(api, call, rc, info, &err);
    wf_arena_free(&arena);
}

// The CA to replace is the issuer of this node's certificate. The state may lack that CA's key, or
// have it under an encryption key that is lost.
static int load_previous(const struct wf_api *api, const struct wf_ca_state *s,
                         struct wf_pki_pair *previous, struct wf_err *err)
{
    const struct wf_enrollment *e = api->o.enrollment;
    g_autoptr(X509) own = e ? wf_pem_load_cert(e->files.cert_file) : NULL;
    const struct wf_ca *issuer = wf_authority_issuer(s, own);
    if (issuer && wf_authority_load(issuer, api->o.pager_key, NULL, previous, err) == WF_OK)
        return WF_OK;
    previous->cert = e ? wf_pem_load_issuer(e->files.ca_file, e->files.cert_file) : NULL;
    return previous->cert
               ? WF_OK
               : wf_fail(
                     err, WF_FAILED_PRECONDITION,
                     "server %s cannot find the issuer of its certificate in tls.ca: ask another "
                     "server",
                     api->o.node);
}

static int create_ca(const struct wf_api *api, struct wf_arena *a, Wf__AddCaCommand *c,
                     struct wf_err *err)
{
    struct wf_ca_state s;
    WF_SCOPED_PAIR(previous);
    WF_SCOPED_PAIR(added);
    WF_SCOPED_BUF(cross, WF_PEM_MAX);
    if (api->o.port->board->time_unknown)
        return wf_fail(err, WF_UNAVAILABLE, WF_TIME_UNKNOWN);
    int rc = wf_state_ca(api->reader, a, &s, err);
    if (rc == WF_OK)
        rc = load_previous(api, &s, &previous, err);
    unsigned number = s.shown.n_cas > 0 ? s.shown.cas[0]->id + 1 : 2;
    if (rc == WF_OK)
        rc = wf_pki_make_next_ca(api->o.cluster_name, number, wf_api_time(api), &added, err);
    if (rc == WF_OK && previous.key)
        rc = wf_pki_cross_sign(&previous, added.cert, &cross, err);
    if (rc != WF_OK)
        return rc;
    c->previous = wf_authority_record(a, &(struct wf_pki_pair){.cert = previous.cert}, NULL, err);
    c->added = c->previous ? wf_authority_record(a, &added, api->o.pager_key, err) : NULL;
    if (!c->added)
        return (int)err->code;
    c->added->cross_certificate = wf_arena_text(a, wf_buf_text(&cross));
    // The CAs of 0.1.0 and 0.2.0 have a path length of 0.
    c->added->chains = previous.key && X509_get_pathlen(previous.cert) != 0;
    return WF_OK;
}

void wf_add_ca(struct wf_api *api, struct wf_call *call, const struct wf_principal *who)
{
    Wf__AddCaRequest request = *(const Wf__AddCaRequest *)wf_call_request(call);
    Wf__AddCaCommand c = WF__ADD_CA_COMMAND__INIT;
    struct wf_arena arena;
    struct wf_err err;
    if (!wf_api_arena(call, &arena))
        return;
    c.request = &request;
    if (create_ca(api, &arena, &c, &err) != WF_OK)
        wf_api_fail(api, call, &err);
    else
        wf_write_with(api, call, wf_rule_find(wf_call_method(call)->path), who,
                      &(struct wf_write_extra){.body = &c.base});
    wf_arena_free(&arena);
}
