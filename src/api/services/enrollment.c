// SPDX-License-Identifier: Apache-2.0
#include "api/services/enrollment.h"

#include <arpa/inet.h>
#include <stdlib.h>
#include <string.h>

#include "api/core/authorize.h"
#include "api/core/visit.h"
#include "api/core/write.h"
#include "api/services/authority.h"
#include "api/services/rules.h"
#include "api/services/settings.h"
#include "base/file.h"
#include "base/telemetry/log.h"
#include "delivery/notify/key_files.h"
#include "cluster/pki/cluster_file.h"
#include "cluster/pki/join_token.h"
#include "cluster/pki/pem.h"
#include "cluster/pki/renewal.h"
#include "proto/time.h"
#include "proto/validate.h"
#include "state/members/invitations.h"
#include "net/tls/chain.h"
#include "net/tls/revoked.h"
#include "net/tls/session.h"

// Loads the CA that issues node certificates.
static int load_ca(const struct wf_api *api, struct wf_arena *arena, struct wf_ca_state *s,
                   struct wf_pki_pair *ca, struct wf_err *err)
{
    const struct wf_enrollment *e = api->o.enrollment;
    struct wf_err why = {.msg = "it has no certificate files"};
    int rc = wf_state_ca(api->reader, arena, s, err);
    if (rc != WF_OK)
        return rc;
    rc = e ? wf_authority_load(s->for_nodes, api->o.pager_key, e->ca_dir, ca, &why) : WF_NOT_FOUND;
    if (rc == WF_OK)
        return WF_OK;
    // With the reason CONFIG, the CLI would look for another node.
    if (rc == WF_PERMISSION_DENIED || (rc == WF_NOT_FOUND && s->newest))
        return wf_fail(err, WF_FAILED_PRECONDITION, "server %s cannot use the CA key: %s",
                       api->o.node, why.msg);
    return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_CONFIG,
                          "server %s does not hold the CA key: %s", api->o.node, why.msg);
}

// Returns NULL if the body is empty or is not such a message.
static const void *unpack_body(struct wf_request *r, const ProtobufCMessageDescriptor *type)
{
    struct wf_err ignored;
    if (r->body.len == 0 ||
        wf_proto_check(type, r->body.data, r->body.len, r->body.len, &ignored) != WF_OK)
        return NULL;
    return wf_arena_unpack(&r->arena, type, r->body.len, r->body.data);
}

// --- inviting ---

// The host goes into a certificate, and the other members connect to it.
static int check_host(const char *address, struct wf_err *err)
{
    static const char name_chars[] =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.";
    char host[WF_ADDRESS_MAX + 1];
    struct in6_addr v6;
    struct in_addr v4;
    bool valid;
    if (wf_cluster_host(address, host, err) != WF_OK)
        valid = false;
    else if (inet_pton(AF_INET6, host, &v6) == 1)
        valid =
            !IN6_IS_ADDR_UNSPECIFIED(&v6) && !(IN6_IS_ADDR_V4MAPPED(&v6) && v6.s6_addr32[3] == 0);
    else if (inet_aton(host, &v4))
        valid = v4.s_addr != INADDR_ANY;
    else
        valid = host[0] != '.' && host[strspn(host, name_chars)] == '\0';
    if (valid)
        return WF_OK;
    return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_BAD_ADDRESS,
                          "address must name a single host: use the HOST:PORT at which the other "
                          "servers reach the new server");
}

static int make_token(const struct wf_api *api, const Wf__InviteMemberRequest *r, const X509 *ca,
                      char out[WF_JOIN_TOKEN_MAX], struct wf_err *err)
{
    char secret[WF_SECRET_TEXT + 1], id[2 * WF_UUID_SIZE + 1];
    Wf__JoinToken t = WF__JOIN_TOKEN__INIT;
    int len = wf_secret_draw(secret) ? i2d_X509(ca, &t.ca.data) : 0;
    if (len <= 0)
        return wf_fail(err, WF_INTERNAL, "cannot create a join token");
    t.ca.len = (size_t)len;
    t.secret = secret;
    t.name = r->name;
    t.region = r->region;
    t.address = r->address;
    t.issuer = api->o.advertise;
    t.cluster_id = wf_hex(api->o.identity->cluster_id, WF_UUID_SIZE, id);
    bool fits = wf_join_token_format(&t, out);
    OPENSSL_free(t.ca.data);
    return fits ? WF_OK
                : wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_TOO_LONG,
                                 "name, region or address is too long");
}

// The token names the CA of this node's certificate. During a rotation, another CA may be issuing.
static int load_pinned_ca(const struct wf_api *api, X509 **out, struct wf_err *err)
{
    const struct wf_enrollment *e = api->o.enrollment;
    struct wf_ca_state s;
    struct wf_arena arena;
    WF_SCOPED_PAIR(ca);
    if (!wf_arena_try_sure(&arena))
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    int rc = load_ca(api, &arena, &s, &ca, err);
    wf_arena_free(&arena);
    if (rc != WF_OK)
        return rc;
    *out = wf_pem_load_issuer(e->files.ca_file, e->files.cert_file);
    if (!*out)
        *out = g_steal_pointer(&ca.cert);
    return WF_OK;
}

static void finish_invite(struct wf_api *api, struct wf_call *call, struct wf_bytes response,
                          bool repeated, void *token)
{
    wf_reply_with_secret(
        api, call, response, token, !repeated,
        "the token of this request cannot be shown again: invite the server again with "
        "a new request id");
}

void wf_invite_member(struct wf_api *api, struct wf_call *call, const struct wf_principal *who)
{
    Wf__InviteMemberRequest request = *(const Wf__InviteMemberRequest *)wf_call_request(call);
    Wf__InviteMemberCommand c = WF__INVITE_MEMBER_COMMAND__INIT;
    uint8_t hash[WF_HASH_SIZE];
    g_autoptr(X509) ca = NULL;
    struct wf_err err;
    char *token = malloc(WF_JOIN_TOKEN_MAX);
    int rc = token ? load_pinned_ca(api, &ca, &err)
                   : wf_fail(&err, WF_RESOURCE_EXHAUSTED, "out of memory");
    if (rc == WF_OK)
        rc = check_host(request.address, &err);
    if (rc == WF_OK)
        rc = make_token(api, &request, ca, token, &err);
    if (rc != WF_OK) {
        wf_api_fail(api, call, &err);
        free(token);
        return;
    }
    wf_token_hash(token, hash);
    c.request = &request;
    c.token_hash = (ProtobufCBinaryData){sizeof hash, hash};
    wf_write_with(
        api, call, wf_rule_find(wf_call_method(call)->path), who,
        &(struct wf_write_extra){.body = &c.base, .finish = finish_invite, .extra = token});
}

// --- joining ---

static int certify(const struct wf_visit *v, const Wf__JoinToken *t, const char *public_key,
                   struct wf_buf *out, struct wf_err *err)
{
    struct wf_identity id = {.kind = WF_ID_NODE};
    struct wf_ca_state s;
    char host[WF_ADDRESS_MAX + 1];
    WF_SCOPED_PAIR(ca);
    WF_SCOPED_PAIR(leaf);
    g_autoptr(EVP_PKEY) key = wf_pem_public_key(public_key);
    wf_unix_ms now = wf_api_time(v->api);
    const struct wf_pki_terms terms = {.start = now - WF_PKI_BACKDATE_MS,
                                       .end = now + WF_PKI_DAYS(WF_RENEWAL_DAYS),
                                       .key = key,
                                       .host = host};
    if (!key)
        return wf_fail(err, WF_INVALID_ARGUMENT, "public_key must be a P-256 key in PEM format");
    if (v->api->o.port->board->time_unknown)
        return wf_fail(err, WF_UNAVAILABLE, WF_TIME_UNKNOWN);
    snprintf(id.cluster, sizeof id.cluster, "%s", v->api->o.cluster_name);
    snprintf(id.name, sizeof id.name, "%s", t->name);
    int rc = wf_cluster_host(t->address, host, err);
    if (rc == WF_OK)
        rc = load_ca(v->api, v->arena, &s, &ca, err);
    if (rc == WF_OK)
        rc = wf_pki_issue_with(&ca, &id, &terms, &leaf, err);
    if (rc == WF_OK)
        rc = wf_pki_cert_pem(leaf.cert, out, err);
    if (rc == WF_OK)
        wf_buf_puts(out, s.chain);
    return rc;
}

// The answer is built before the token is used up, so a failure here leaves the token valid.
static int prepare_answer(struct wf_visit *v, const Wf__JoinToken *t, const char *public_key,
                          struct wf_err *err)
{
    const struct wf_enrollment *e = v->api->o.enrollment;
    Wf__JoinResponse r = WF__JOIN_RESPONSE__INIT;
    WF_SCOPED_BUF(certificate, WF_PEM_MAX);
    WF_SCOPED_BUF(ca, WF_PEM_MAX);
    WF_SCOPED_BUF(pager_key, WF_PEM_MAX);
    int rc = certify(v, t, public_key, &certificate, err);
    if (rc == WF_OK)
        rc = wf_file_load(e->files.ca_file, &ca, err);
    if (rc == WF_OK && v->api->o.pager_key)
        rc = wf_pager_key_export(v->api->o.pager_key, &pager_key, err);
    if (rc != WF_OK)
        return rc;
    r.certificate = wf_buf_text(&certificate);
    r.ca = wf_buf_text(&ca);
    r.pager_key = wf_buf_text(&pager_key);
    const struct wf_settings *now = wf_settings_now();
    r.backup_key = now->source.backup_key == WF_SETTING_CLUSTER ? now->backup_key : e->backup_key;
    r.n_settings = e->n_settings;
    r.settings = wf_settings_to_inherit(v->api->reader, v->arena, e->settings, &r.n_settings);
    struct wf_bytes *answer =
        wf_arena_alloc(&v->http->arena, sizeof *answer + wf__join_response__get_packed_size(&r));
    if (!answer)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    uint8_t *data = (uint8_t *)(answer + 1);
    *answer = (struct wf_bytes){data, wf__join_response__pack(&r, data)};
    v->kept = answer;
    return WF_OK;
}

static int begin_join(struct wf_visit *v, struct wf_err *err)
{
    const struct wf_buf *body = &v->http->body;
    uint8_t token_hash[WF_HASH_SIZE], request_hash[WF_HASH_SIZE];
    const Wf__JoinRequest *r = unpack_body(v->http, &wf__join_request__descriptor);
    if (!r || r->retry_secret.len != WF_HASH_SIZE)
        return wf_fail(err, WF_INVALID_ARGUMENT, "the body is not a join request");
    const Wf__JoinToken *t = wf_join_token_parse(v->arena, r->token, err);
    if (!t)
        return (int)err->code;
    wf_token_hash(r->token, token_hash);
    wf_secret_hash("join", body->data, body->len, request_hash);
    Wf__RedeemInvitationCommand c = WF__REDEEM_INVITATION_COMMAND__INIT;
    c.name = t->name;
    c.region = t->region;
    c.address = t->address;
    c.token_hash = (ProtobufCBinaryData){sizeof token_hash, token_hash};
    c.request_hash = (ProtobufCBinaryData){sizeof request_hash, request_hash};
    int rc = wf_invitation_check(v->api->reader, &c, wf_api_time(v->api), err);
    if (rc == WF_OK)
        rc = prepare_answer(v, t, r->public_key, err);
    return rc == WF_OK ? wf_visit_add(v, WF__COMMAND__REQUEST_REDEEM_INVITATION, &c, 1, err) : rc;
}

static void end_join(struct wf_visit *v, const struct wf_err *err)
{
    const struct wf_bytes *answer = v->kept;
    if (err)
        wf_request_reply_text(v->http, wf_http_status((int)err->code), err->msg);
    else
        wf_request_reply(v->http, 200, "application/proto", answer->data, answer->len);
}

void wf_on_join(void *api, struct wf_request *r, const char *const *parts)
{
    static const struct wf_visit_kind kind = {.begin = begin_join, .end = end_join};
    wf_visit_run(api, r, parts, &kind);
}

// --- renewing ---

// A renewal must not undo a revocation.
static int check_renewable(const struct wf_api *api, struct wf_err *err)
{
    const struct wf_enrollment *e = api->o.enrollment;
    if (!e)
        return wf_fail(err, WF_FAILED_PRECONDITION, "this server has no certificate files");
    if (wf_pem_is_revoked(e->files.cert_file, api->o.revoked))
        return wf_fail(err, WF_FAILED_PRECONDITION,
                       "the certificate of %s is revoked: see docs/runbooks/stolen-node-key.md",
                       api->o.node);
    return WF_OK;
}

static int pack(const ProtobufCMessage *m, struct wf_buf *out, struct wf_err *err)
{
    wf_buf_reset(out);
    uint8_t *room = wf_buf_reserve(out, protobuf_c_message_get_packed_size(m));
    if (!room)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    wf_buf_commit(out, protobuf_c_message_pack(m, room));
    return WF_OK;
}

// This and install() leave the packed response in api->scratch.
static int prepare(struct wf_api *api, struct wf_err *err)
{
    Wf__PrepareRenewalResponse r = WF__PREPARE_RENEWAL_RESPONSE__INIT;
    WF_SCOPED_BUF(certificate, WF_PEM_MAX);
    WF_SCOPED_BUF(public_key, WF_PEM_MAX);
    int rc = check_renewable(api, err);
    if (rc == WF_OK)
        rc = wf_renewal_prepare(&api->o.enrollment->files, &certificate, &public_key, err);
    r.certificate = wf_buf_text(&certificate);
    r.public_key = wf_buf_text(&public_key);
    return rc == WF_OK ? pack(&r.base, &api->scratch, err) : rc;
}

static int install(struct wf_api *api, const Wf__InstallCertificateRequest *request, const char *by,
                   struct wf_err *err)
{
    const struct wf_enrollment *e = api->o.enrollment;
    Wf__InstallCertificateResponse r = WF__INSTALL_CERTIFICATE_RESPONSE__INIT;
    Google__Protobuf__Timestamp at;
    wf_unix_ms expires = 0;
    int rc = check_renewable(api, err);
    if (rc == WF_OK)
        rc = wf_renewal_install(&e->files, api->o.node, request ? request->certificate : "",
                                &expires, err);
    if (rc != WF_OK)
        return rc;
    wf_log(WF_LOG_INFO, "new node certificate installed", "by", by, NULL);
    e->reload();
    wf_timestamp_init(&at, expires);
    r.node = api->o.node;
    r.expires_at = &at;
    return pack(&r.base, &api->scratch, err);
}

static void answer_call(struct wf_api *api, struct wf_call *call, int rc, const struct wf_err *err)
{
    if (rc == WF_OK)
        wf_call_reply_packed(call, api->scratch.data, api->scratch.len);
    else
        wf_api_fail(api, call, err);
}

void wf_prepare_renewal(struct wf_api *api, struct wf_call *call, const struct wf_principal *who)
{
    struct wf_err err;
    (void)who;
    answer_call(api, call, prepare(api, &err), &err);
}

void wf_install_certificate(struct wf_api *api, struct wf_call *call,
                            const struct wf_principal *who)
{
    struct wf_err err;
    answer_call(api, call, install(api, (const void *)wf_call_request(call), who->name, &err),
                &err);
}

static bool is_member(const struct wf_api *api, const struct wf_identity *node)
{
    return wf_state_knows_member(api->reader, node->name) &&
           wf_state_read_shut_out_at(api->reader, node->name, node->serial, node->begins) == 0;
}

void wf_on_renewal(void *api, struct wf_request *r, const char *const *parts)
{
    const struct wf_identity *peer = wf_request_peer(r);
    struct wf_err err;
    int rc;
    (void)parts;
    if (peer->kind != WF_ID_NODE)
        rc = wf_fail(&err, WF_PERMISSION_DENIED,
                     "this path is for servers: use `watchfire cluster renew`");
    else if (!is_member(api, peer))
        rc = wf_fail(&err, WF_PERMISSION_DENIED, "server %s is not a member of the cluster",
                     peer->name);
    else if (strcmp(wf_request_route(r)->path, WF_RENEWAL_PREPARE_PATH) == 0)
        rc = prepare(api, &err);
    else
        rc = install(api, unpack_body(r, &wf__install_certificate_request__descriptor), peer->name,
                     &err);
    if (rc == WF_OK)
        wf_visit_reply(api, r, 200, "application/proto");
    else
        wf_request_reply_text(r, wf_http_status(rc), err.msg);
}

// Only the certificate that a member has reported last is extended, so an earlier key stays useless.
// The holder may have no quorum and miss a revocation, which then also covers the result.
static int extend(struct wf_api *api, struct wf_arena *arena, const char *pem, struct wf_err *err)
{
    Wf__PrepareRenewalResponse r = WF__PREPARE_RENEWAL_RESPONSE__INIT;
    g_autoptr(X509) cert = wf_chain_pem_is_usual(pem) ? wf_pem_cert(pem) : NULL;
    wf_unix_ms now = api->o.port->board->time_unknown ? wf_clock_unix_ms() : wf_api_time(api);
    struct wf_identity id;
    struct wf_ca_state s;
    WF_SCOPED_PAIR(ca);
    WF_SCOPED_BUF(interim, WF_PEM_MAX);
    if (!cert || wf_certificate_identity(cert, &id, NULL) != WF_OK)
        return wf_fail(err, WF_INVALID_ARGUMENT, "the body has no certificate of a server");
    if (!wf_pki_has_expired(cert, now) && !wf_pki_is_early(cert, now))
        return wf_fail(err, WF_FAILED_PRECONDITION,
                       "the certificate is valid by this server's clock");
    int rc = load_ca(api, arena, &s, &ca, err);
    if (rc != WF_OK)
        return rc;
    const Wf__MemberCertificate *m = wf_ca_member(&s, id.name);
    if (!m || (api->o.revoked && wf_revoked_has(api->o.revoked, cert, &id)))
        return wf_fail(err, WF_PERMISSION_DENIED, "server %s was revoked or removed", id.name);
    if (strcmp(m->serial, id.serial) != 0)
        return wf_fail(err, WF_FAILED_PRECONDITION, "this is not the latest certificate of %s",
                       id.name);
    rc = wf_authority_interim(api->reader, &s, &ca, cert, now, &interim, err);
    r.certificate = wf_buf_text(&interim);
    return rc == WF_OK ? pack(&r.base, &api->scratch, err) : rc;
}

void wf_on_interim(void *api, struct wf_request *r, const char *const *parts)
{
    const Wf__InstallCertificateRequest *request =
        unpack_body(r, &wf__install_certificate_request__descriptor);
    struct wf_arena arena;
    struct wf_err err;
    int rc;
    (void)parts;
    if (wf_arena_try_sure(&arena)) {
        rc = extend(api, &arena, request ? request->certificate : "", &err);
        wf_arena_free(&arena);
    } else {
        rc = wf_fail(&err, WF_RESOURCE_EXHAUSTED, "out of memory");
    }
    if (rc == WF_OK)
        wf_visit_reply(api, r, 200, "application/proto");
    else
        wf_request_reply_text(r, wf_http_status(rc), err.msg);
}
