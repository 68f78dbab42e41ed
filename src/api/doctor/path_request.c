// SPDX-License-Identifier: Apache-2.0
#include "api/doctor/path_request.h"

#include <errno.h>
#include <glib.h>
#include <openssl/err.h>
#include <string.h>

#include "delivery/notify/trust.h"
#include "net/tls/chain.h"
#include "net/tls/revoked.h"
#include "net/tls/session.h"

enum { CONNECT_MS = 5000, REQUEST_MS = 10000 };

static time_t cluster_time(const struct wf_path_request *r)
{
    return (time_t)(wf_revoked_time(wf_tls_revoked(r->tls), false) / 1000);
}

// Replaces the callback of the node's store, which accepts a certificate that is not valid yet.
static int keep_verdict(int ok, X509_STORE_CTX *x)
{
    (void)x;
    return ok;
}

static bool is_member(const struct wf_path_request *r, X509 *leaf)
{
    struct wf_revoked *revoked = wf_tls_revoked(r->tls);
    struct wf_identity id;
    return wf_certificate_identity(leaf, &id, NULL) == WF_OK && id.kind == WF_ID_NODE &&
           strcmp(id.cluster, wf_tls_cluster(r->tls)) == 0 && strcmp(id.name, r->member) == 0 &&
           !(revoked && wf_revoked_has(revoked, leaf, &id));
}

// Verifies against the CAs that the node has loaded. libcurl checks the host afterwards.
static int verify_by_cluster_ca(X509_STORE_CTX *given, void *request)
{
    const struct wf_path_request *r = request;
    X509 *leaf = X509_STORE_CTX_get0_cert(given);
    SSL *own = wf_tls_new_ssl(r->tls, false);
    X509_STORE_CTX *x = X509_STORE_CTX_new();
    int error = X509_V_ERR_OUT_OF_MEM;
    if (own && x &&
        X509_STORE_CTX_init(x, SSL_CTX_get_cert_store(SSL_get_SSL_CTX(own)), leaf,
                            X509_STORE_CTX_get0_untrusted(given)) == 1 &&
        X509_STORE_CTX_set_default(x, "ssl_server") == 1) {
        X509_STORE_CTX_set_time(x, 0, cluster_time(r));
        if (r->trust == WF_PATH_CLUSTER_CA)
            X509_STORE_CTX_set_verify_cb(x, keep_verdict);
        if (X509_verify_cert(x) == 1)
            error = X509_V_OK;
        else if (X509_STORE_CTX_get_error(x) != X509_V_OK)
            error = X509_STORE_CTX_get_error(x);
    }
    if (error == X509_V_OK && r->trust == WF_PATH_MUTUAL && !is_member(r, leaf))
        error = X509_V_ERR_CERT_REJECTED;
    X509_STORE_CTX_free(x);
    SSL_free(own);
    X509_STORE_CTX_set_error(given, error);
    return error == X509_V_OK;
}

static bool use_own_certificate(const struct wf_path_request *r, SSL_CTX *ctx)
{
    STACK_OF(X509) *chain = NULL;
    SSL *own = wf_tls_new_ssl(r->tls, false);
    bool used = own && SSL_get0_chain_certs(own, &chain) == 1 &&
                SSL_CTX_use_cert_and_key(ctx, SSL_get_certificate(own), SSL_get_privatekey(own),
                                         chain, 1) == 1;
    SSL_free(own);
    return used;
}

// A file that cannot be read shows as an untrusted certificate.
static bool trust_public_cas(const struct wf_path_request *r, SSL_CTX *ctx)
{
    X509_VERIFY_PARAM_set_time(SSL_CTX_get0_param(ctx), cluster_time(r));
    ERR_set_mark();
    for (int i = 0; i < WF_CHECK_CAS; i++)
        if (r->options->cas[i])
            (void)SSL_CTX_load_verify_file(ctx, r->options->cas[i]);
    ERR_pop_to_mark();
    return wf_trust_system_cas(ctx);
}

static CURLcode on_handshake(CURL *curl, void *ctx, void *request)
{
    const struct wf_path_request *r = request;
    (void)curl;
    wf_chain_guard(ctx);
    if (r->trust == WF_PATH_PUBLIC_CA)
        return trust_public_cas(r, ctx) ? CURLE_OK : CURLE_OUT_OF_MEMORY;
    SSL_CTX_set_cert_verify_callback(ctx, verify_by_cluster_ca, request);
    return r->trust != WF_PATH_MUTUAL || use_own_certificate(r, ctx) ? CURLE_OK
                                                                     : CURLE_OUT_OF_MEMORY;
}

static size_t on_data(char *data, size_t size, size_t n, void *response)
{
    return wf_buf_append(response, data, size * n) == WF_OK ? size * n : 0;
}

// A server audits each handshake that a client aborts because of the certificate, which would grow
// the log in every round. A test alert holds no secret, so its handshake is completed, and
// outcome_of() reads OpenSSL's verdict afterwards.
bool wf_path_request_start(struct wf_path_request *r, struct wf_transfers *transfers)
{
#define SET(option, value) (curl_easy_setopt(r->curl, CURLOPT_##option, value) == CURLE_OK)
    bool mutual = r->trust == WF_PATH_MUTUAL;
    g_autofree char *connect_to = g_strconcat("::", r->address, NULL);
    wf_buf_init(&r->response, WF_REPORT_MAX);
    r->curl = wf_transfer_new(r->url, NULL);
    r->connect_to = curl_slist_append(NULL, connect_to);
    r->headers = curl_slist_append(NULL, mutual ? "Content-Type: application/proto"
                                                : "Content-Type: application/json");
    return r->curl && r->connect_to && r->headers && SET(PROTOCOLS_STR, "http,https") &&
           SET(PROXY, "") && SET(CONNECT_TO, r->connect_to) && SET(FORBID_REUSE, 1L) &&
           SET(FRESH_CONNECT, 1L) && SET(SSL_SESSIONID_CACHE, 0L) && SET(DNS_CACHE_TIMEOUT, 0L) &&
           SET(SSL_CTX_FUNCTION, on_handshake) && SET(SSL_CTX_DATA, r) &&
           SET(SSL_VERIFYPEER, (long)mutual) && SET(SSL_VERIFYHOST, mutual ? 0L : 2L) &&
           SET(CONNECTTIMEOUT_MS, (long)CONNECT_MS) && SET(TIMEOUT_MS, (long)REQUEST_MS) &&
           SET(HTTPHEADER, r->headers) && SET(POSTFIELDSIZE, (long)r->body.len) &&
           SET(POSTFIELDS, r->body.data) && SET(ERRORBUFFER, r->error) &&
           SET(WRITEFUNCTION, on_data) && SET(WRITEDATA, &r->response) &&
           wf_transfers_add(transfers, r->curl, r);
#undef SET
}

static bool is_untrusted(long verify_result)
{
    return verify_result == X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT ||
           verify_result == X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY ||
           verify_result == X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE ||
           verify_result == X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT ||
           verify_result == X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN ||
           verify_result == X509_V_ERR_CERT_SIGNATURE_FAILURE;
}

// libcurl reports a silent name server as an ordinary timeout.
static bool timed_out_in_lookup(const struct wf_path_request *r, CURLcode code)
{
    curl_off_t resolved_us = 0;
    curl_easy_getinfo(r->curl, CURLINFO_NAMELOOKUP_TIME_T, &resolved_us);
    return code == CURLE_OPERATION_TIMEDOUT && resolved_us == 0;
}

static Wf__PathOutcome outcome_of(struct wf_path_request *r, CURLcode code)
{
    long verify_result = 0, os_error = 0;
    curl_easy_getinfo(r->curl, CURLINFO_SSL_VERIFYRESULT, &verify_result);
    curl_easy_getinfo(r->curl, CURLINFO_OS_ERRNO, &os_error);
    if (code == CURLE_OK || code == CURLE_WRITE_ERROR) {
        // A response that is too long is not ours, which the caller finds out.
        if (verify_result == X509_V_OK || !g_str_has_prefix(r->url, "https:"))
            return WF__PATH_OUTCOME__OK;
        g_strlcpy(r->error, X509_verify_cert_error_string(verify_result), sizeof r->error);
        code = CURLE_PEER_FAILED_VERIFICATION;
    }
    if (timed_out_in_lookup(r, code)) {
        g_strlcpy(r->error, "the name servers do not answer", sizeof r->error);
        code = CURLE_COULDNT_RESOLVE_HOST;
    }
    switch (code) {
    case CURLE_COULDNT_RESOLVE_HOST:
        return WF__PATH_OUTCOME__DNS_FAILED;
    case CURLE_OUT_OF_MEMORY:
        return WF__PATH_OUTCOME__NOT_CHECKED;
    case CURLE_PEER_FAILED_VERIFICATION:
        return is_untrusted(verify_result) ? WF__PATH_OUTCOME__CERTIFICATE_UNTRUSTED
                                           : WF__PATH_OUTCOME__CERTIFICATE_INVALID;
    case CURLE_SSL_CONNECT_ERROR: // a TCP balancer without a backend closes the connection
        return strstr(r->error, "alert") ? WF__PATH_OUTCOME__CERTIFICATE_INVALID
                                         : WF__PATH_OUTCOME__UNREACHABLE;
    case CURLE_COULDNT_CONNECT:
        if (*r->address != '[' ||
            (os_error != ENETUNREACH && os_error != EADDRNOTAVAIL && os_error != EAFNOSUPPORT))
            return WF__PATH_OUTCOME__UNREACHABLE;
        g_strlcpy(r->error, "the testing server has no IPv6 route", sizeof r->error);
        return WF__PATH_OUTCOME__DISABLED;
    default:
        return WF__PATH_OUTCOME__UNREACHABLE;
    }
}

void wf_path_request_finish(struct wf_path_request *r, CURLcode code)
{
    // libcurl's own texts for these include the elapsed time, and so differ in each round.
    if (!*r->error || code == CURLE_COULDNT_CONNECT || code == CURLE_OPERATION_TIMEDOUT)
        g_strlcpy(r->error, curl_easy_strerror(code), sizeof r->error);
    curl_easy_getinfo(r->curl, CURLINFO_RESPONSE_CODE, &r->status);
    r->outcome = outcome_of(r, code);
}

void wf_path_request_end(struct wf_path_request *r, struct wf_transfers *transfers)
{
    wf_transfers_remove(transfers, r->curl);
    g_clear_pointer(&r->curl, curl_easy_cleanup);
    g_clear_pointer(&r->headers, curl_slist_free_all);
    g_clear_pointer(&r->connect_to, curl_slist_free_all);
    wf_buf_free(&r->response);
}
