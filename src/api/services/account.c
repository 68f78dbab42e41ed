// SPDX-License-Identifier: Apache-2.0
// The parts of AccountService that need a secret, the caller's role or the node's files.
#include <glib.h>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <string.h>

#include "api/core/read.h"
#include "api/services/enrollment.h"
#include "api/services/login_link.h"
#include "api/services/rules.h"
#include "state/core/methods.h"
#include "watchfire/internal/v1/login.pb-c.h"

void wf_invite_user(struct wf_api *api, struct wf_call *call, const struct wf_principal *who)
{
    Wf__InviteUserRequest request = *(const Wf__InviteUserRequest *)wf_call_request(call);
    Wf__InviteUserCommand c = WF__INVITE_USER_COMMAND__INIT;
    g_autofree char *origin = wf_console_origin(api, wf_call_http(call));
    struct wf_login_link link;
    struct wf_err err;

    if (wf_login_link_generate(&link, api, false, origin, "/welcome", &err) != WF_OK ||
        (request.send_email && wf_login_link_encrypt(&link, api, &err) != WF_OK)) {
        wf_api_fail(api, call, &err);
        return;
    }
    c.request = &request;
    c.secret_hash = (ProtobufCBinaryData){sizeof link.hash, link.hash};
    c.encrypted_url = (ProtobufCBinaryData){link.encrypted_len, link.encrypted};
    wf_login_link_write(api, call, who, &c.base, &link);
}

void wf_list_accounts(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                      const Wf__ReadInfo *info)
{
    Wf__ListAccountsRequest q = *(const Wf__ListAccountsRequest *)wf_call_request(call);
    bool own = !who->lesser && strcmp(q.user, who->name) == 0;

    q.hide_addresses |= !own && !wf_role_suffices(who->role, WF__ROLE__RESPONDER);
    wf_read_answer(api, call, &q.base, info);
}

// Returns only the certificates of a PEM file, which may also hold a key. NULL: there are none.
static char *read_certificates(const char *path)
{
    BIO *in = BIO_new_file(path, "r"), *out = BIO_new(BIO_s_mem());
    X509 *certificate;
    char *data = NULL;

    while (in && out && (certificate = PEM_read_bio_X509(in, NULL, NULL, NULL))) {
        PEM_write_bio_X509(out, certificate);
        X509_free(certificate);
    }
    long len = out ? BIO_get_mem_data(out, &data) : 0;
    char *pem = len > 0 ? g_strndup(data, (size_t)len) : NULL;
    BIO_free(in);
    BIO_free(out);
    ERR_clear_error(); // TLS shares this thread's error queue
    return pem;
}

void wf_get_client_config(struct wf_api *api, struct wf_call *call, const struct wf_principal *who)
{
    Wf__GetClientConfigResponse response = WF__GET_CLIENT_CONFIG_RESPONSE__INIT;
    g_autofree char *ca =
        api->o.enrollment ? read_certificates(api->o.enrollment->files.ca_file) : NULL;

    (void)who;
    response.ca = ca;
    response.endpoint = api->o.advertise;
    if (ca)
        wf_call_reply(call, &response.base);
    else
        wf_call_refuse(call, WF_FAILED_PRECONDITION, WF_WHY_NONE,
                       "this server cannot read its CA certificate: check tls.ca");
}
