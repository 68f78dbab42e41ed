// SPDX-License-Identifier: Apache-2.0
// watchfire cluster invite and renew.
#include <limits.h>
#include <string.h>

#include "base/loopback.h"
#include "base/text/value.h"
#include "cli/cluster/commands_ca.h"
#include "cli/cluster/runs.h"
#include "cli/core/cli.h"
#include "cluster/pki/cluster_file.h"
#include "cluster/pki/join_token.h"
#include "cluster/pki/pem.h"
#include "cluster/pki/renewal.h"
#include "proto/time.h"
#include "watchfire/v1/cluster.pb-c.h"

#define CLUSTER "/watchfire.v1.ClusterService/"
enum { DAYS_MAX = 3650 };

// The members, and the configured endpoint at which one of them has answered.
struct cluster_view {
    Wf__GetClusterStatusResponse *status;
    const char *endpoint; // NULL: not known
};

// The first endpoint may reach its node where the advertised address does not, as behind NAT.
static int look(struct wf_cli *cli, struct cluster_view *view)
{
    Wf__GetClusterStatusRequest request = WF__GET_CLUSTER_STATUS_REQUEST__INIT;
    ProtobufCMessage **status = (ProtobufCMessage **)&view->status;
    int code = WF_CLI_EXIT_OK;
    if (!wf_cli_client(cli, &code))
        return code;
    const struct wf_client_call_options o = {.size = sizeof o,
                                             .endpoint = cli->config.endpoints[0]};
    if (wf_is_loopback(o.endpoint) &&
        wf_client_call(cli->client, CLUSTER "GetClusterStatus", &request.base, status, &o, NULL) ==
            WF_CLIENT_OK)
        view->endpoint = o.endpoint;
    else
        code =
            wf_cli_call_unless(cli, CLUSTER "GetClusterStatus", &request.base, status, WF_WHY_NONE);
    return code;
}

static const char *endpoint_of(const struct cluster_view *view, const Wf__Member *m)
{
    return view->endpoint && strcmp(m->name, view->status->node) == 0 ? view->endpoint : m->address;
}

static bool call_at(struct wf_client *client, const char *endpoint, const char *method,
                    const ProtobufCMessage *request, ProtobufCMessage **response,
                    struct wf_client_error *err)
{
    const struct wf_client_call_options o = {.size = sizeof o, .endpoint = endpoint};
    return wf_client_call(client, method, request, response, &o, err) == WF_CLIENT_OK;
}

// --- invite ---

static int invite_at_ca_holder(struct wf_cli *cli, const ProtobufCMessage *request,
                               ProtobufCMessage **response)
{
    struct cluster_view view = {0};
    int code = look(cli, &view);
    for (size_t i = 0;
         view.status && code == WF_CLI_EXIT_OK && !*response && i < view.status->n_members; i++) {
        const Wf__Member *m = view.status->members[i];
        struct wf_client_error err = WF_CLIENT_ERROR_INIT;
        if (m->connected &&
            !call_at(cli->client, endpoint_of(&view, m), CLUSTER "InviteMember", request, response,
                     &err) &&
            !wf_reason_is(err.reason, WF_WHY_CONFIG) &&
            !wf_reason_is(err.reason, WF_WHY_CONNECT_FAILED))
            code = wf_cli_report_call(cli, &err, NULL);
        wf_client_error_clear(&err);
    }
    wf__get_cluster_status_response__free_unpacked(view.status, NULL);
    if (code != WF_CLI_EXIT_OK || *response)
        return code;
    wf_cli_say(
        cli, "watchfire: ",
        "no reachable server holds the CA key. Start the server that `watchfire ca show` names. If "
        "the key is offline or lost, see docs/operate/offline-ca.md");
    return WF_CLI_EXIT_REFUSED;
}

static void warn_of_loopback(struct wf_cli *cli, const char *token)
{
    struct wf_arena arena;
    struct wf_err ignored;
    wf_arena_init_sure(&arena);
    const Wf__JoinToken *t = wf_join_token_parse(&arena, token, &ignored);
    if (t && wf_is_loopback(t->issuer) && !wf_is_loopback(t->address))
        wf_cli_say(cli, "watchfire: ",
                   "warning: the inviting server advertises a loopback address, so other machines "
                   "cannot use this token (docs/start/adding-regions.md)");
    wf_arena_free(&arena);
}

static int show_invitation(struct wf_cli *cli, const char *name, const Wf__InviteMemberResponse *r)
{
    warn_of_loopback(cli, r->token);
    if (cli->quiet)
        fprintf(cli->out, "%s\n", r->token);
    else if (cli->printer.format != WF_PRINT_HUMAN)
        return wf_cli_show(cli, &r->base);
    else {
        fprintf(cli->out, "Run this on %s:\n\n  watchfired serve --join %s\n\n", name, r->token);
        fputs("With the package, set WATCHFIRED_JOIN to the token in /etc/default/watchfired,\n"
              "and run: systemctl enable --now watchfired\n\n",
              cli->out);
        wf_cli_line(cli, "The token works once and expires {expires_at}", &r->base);
    }
    return WF_CLI_EXIT_OK;
}

int wf_cli_run_invite(struct wf_cli *cli)
{
    ProtobufCMessage *flags = NULL, *response = NULL;
    struct wf_cluster_member m;
    struct wf_err err;
    if (wf_cluster_member_parse(wf_cli_args_get(&cli->args, "NODE"), &m, &err) != WF_OK)
        return wf_cli_report_local(cli, &err);
    int code = wf_cli_request(cli, &flags);
    if (code != WF_CLI_EXIT_OK)
        return code;
    Wf__InviteMemberRequest request = *(Wf__InviteMemberRequest *)flags;
    request.name = m.name;
    request.region = m.region;
    request.address = m.address;
    code = wf_cli_call_unless(cli, CLUSTER "InviteMember", &request.base, &response, WF_WHY_CONFIG);
    if (code == WF_CLI_EXIT_OK && !response)
        code = invite_at_ca_holder(cli, &request.base, &response);
    if (response)
        code = show_invitation(cli, m.name, (const void *)response);
    protobuf_c_message_free_unpacked(flags, NULL);
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}

// --- renew ---

// The configuration is DIR/admin/config.yaml after `serve`, and DIR/users/NAME/config.yaml after `init`.
static int find_ca(const struct wf_cli *cli, struct wf_pki_pair *ca, struct wf_err *err)
{
    static const char *const parents[] = {"..", "../.."};
    const char *given = wf_cli_args_get(&cli->args, "dir"), *config = cli->config.path;
    if (given)
        return wf_pem_load_ca(given, ca, err);
    for (size_t i = 0; config && i < sizeof parents / sizeof *parents; i++) {
        const char *slash = strrchr(config, '/');
        char dir[PATH_MAX];
        snprintf(dir, sizeof dir, "%.*s%s", slash ? (int)(slash + 1 - config) : 0, config,
                 parents[i]);
        int rc = wf_pem_load_ca(dir, ca, err);
        if (rc != WF_NOT_FOUND)
            return rc;
    }
    return wf_fail(err, WF_INVALID_ARGUMENT,
                   "cannot find the CA key: run this on the server that holds it, or give --dir "
                   "DIR, the directory that contains ca/ca.key");
}

// The outcome of a renewal: the members that have a new certificate, and the exit code.
struct renewed {
    Wf__InstallCertificateResponse *list[WF_MEMBERS_MAX];
    size_t n;
    int code;
};

static void note_failure(struct wf_cli *cli, struct renewed *all, const char *node,
                         struct wf_err *err)
{
    wf_wrap(err, (int)err->code, "%s was not renewed", node);
    wf_cli_say(cli, "watchfire: ", err->msg);
    all->code = (int)wf_cli_exit_of_call((int)err->code, "");
}

static void show_renewed(struct wf_cli *cli, const struct renewed *all)
{
    bool structured = !cli->quiet && cli->printer.format != WF_PRINT_HUMAN; // JSON is also YAML
    char when[WF_RFC3339_SIZE];
    if (structured)
        fputs("{\"renewed\": [", cli->out);
    for (size_t i = 0; i < all->n; i++) {
        const Wf__InstallCertificateResponse *r = all->list[i];
        if (structured)
            fprintf(cli->out, "%s{\"node\": \"%s\", \"expiresAt\": \"%s\"}", i ? ", " : "", r->node,
                    wf_rfc3339(r->expires_at ? wf_timestamp_ms(r->expires_at) : 0, when));
        else
            wf_cli_show(cli, &r->base);
    }
    if (structured)
        fputs("]}\n", cli->out);
}

// A member that has moved has no certificate for its address, so this client checks the member's name.
static struct wf_client *connect_to(const struct wf_cli *cli, const struct cluster_view *view,
                                    const Wf__Member *m, struct wf_client_error *err)
{
    const char *endpoint = endpoint_of(view, m);
    struct wf_client *client = NULL;
    char identity[200];
    snprintf(identity, sizeof identity, "spiffe://%s/node/%s", view->status->cluster_name, m->name);
    const struct wf_client_options o = {.size = sizeof o,
                                        .endpoints = &endpoint,
                                        .n_endpoints = 1,
                                        .ca_file = cli->config.ca,
                                        .cert_file = cli->config.cert,
                                        .key_file = cli->config.key,
                                        .token = cli->config.token,
                                        .timeout_ms = cli->config.timeout_ms,
                                        .server_identity = identity};
    return wf_client_new(&client, NULL, &o, err) == WF_CLIENT_OK ? client : NULL;
}

// A member without a link may be one whose certificate was revoked.
static int renew_member(struct wf_cli *cli, const struct cluster_view *view, const Wf__Member *m,
                        const struct wf_pki_pair *ca, int days, ProtobufCMessage **installed,
                        struct wf_err *err)
{
    Wf__PrepareRenewalRequest prepare = WF__PREPARE_RENEWAL_REQUEST__INIT;
    Wf__InstallCertificateRequest install = WF__INSTALL_CERTIFICATE_REQUEST__INIT;
    struct wf_client_error why = WF_CLIENT_ERROR_INIT;
    const char *endpoint = endpoint_of(view, m);
    ProtobufCMessage *prepared = NULL;
    WF_SCOPED_BUF(renewed, WF_PEM_MAX);
    int rc = WF_OK;
    if (!m->connected)
        return wf_fail(err, WF_UNAVAILABLE,
                       "it is not connected to the cluster. Run this again when it is back");
    if (!view->status->time)
        return wf_fail(err, WF_UNAVAILABLE,
                       "the cluster's time is not known: start a majority of the voters");
    struct wf_client *client = connect_to(cli, view, m, &why);
    if (client &&
        call_at(client, endpoint, CLUSTER "PrepareRenewal", &prepare.base, &prepared, &why)) {
        const Wf__PrepareRenewalResponse *p = (const void *)prepared;
        rc = wf_renewal_sign(ca, m->name, m->address, p->certificate, p->public_key,
                             wf_timestamp_ms(view->status->time), days, &renewed, err);
        install.certificate = wf_buf_text(&renewed);
        if (rc == WF_OK)
            call_at(client, endpoint, CLUSTER "InstallCertificate", &install.base, installed, &why);
    }
    if (why.code != WF_CLIENT_OK)
        rc = wf_fail(err, (enum wf_code)why.code, "%s", why.message);
    wf_client_error_clear(&why);
    protobuf_c_message_free_unpacked(prepared, NULL);
    if (client)
        wf_client_free(client);
    return rc;
}

static int renew_with_local_key(struct wf_cli *cli, const struct cluster_view *view, int days)
{
    struct wf_pki_pair ca = {0};
    struct renewed all = {0};
    struct wf_err err;
    if (find_ca(cli, &ca, &err) != WF_OK)
        return wf_cli_report_local(cli, &err);
    for (size_t i = 0; i < view->status->n_members && i < WF_MEMBERS_MAX; i++) {
        const Wf__Member *m = view->status->members[i];
        if (renew_member(cli, view, m, &ca, days, (ProtobufCMessage **)&all.list[all.n], &err) !=
            WF_OK)
            note_failure(cli, &all, m->name, &err);
        all.n += all.list[all.n] != NULL;
    }
    show_renewed(cli, &all);
    for (size_t i = 0; i < all.n; i++)
        wf__install_certificate_response__free_unpacked(all.list[i], NULL);
    wf_pki_pair_free(&ca);
    return all.code;
}

static bool is_connected(const Wf__GetClusterStatusResponse *s, const char *node)
{
    for (size_t i = 0; i < s->n_members; i++)
        if (strcmp(s->members[i]->name, node) == 0)
            return s->members[i]->connected;
    return false;
}

static bool have_renewed(const Wf__GetCaResponse *r, const void *status)
{
    for (size_t i = 0; i < r->n_members; i++)
        if (r->members[i]->pending_days > 0 && is_connected(status, r->members[i]->node))
            return false;
    return true;
}

// Each member signs its own certificate with the replicated key.
static int renew_in_cluster(struct wf_cli *cli, const struct cluster_view *view, int days)
{
    Wf__RenewCertificatesRequest request = WF__RENEW_CERTIFICATES_REQUEST__INIT;
    Wf__InstallCertificateResponse done[WF_MEMBERS_MAX];
    ProtobufCMessage *response = NULL;
    Wf__GetCaResponse *r = NULL;
    struct renewed all = {0};
    struct wf_err err;
    request.days = (uint32_t)days;
    all.code =
        wf_cli_call_unless(cli, CLUSTER "RenewCertificates", &request.base, &response, WF_WHY_NONE);
    protobuf_c_message_free_unpacked(response, NULL);
    if (all.code == WF_CLI_EXIT_OK)
        all.code = wf_cli_await_ca(cli, have_renewed, view->status, &r);
    if (!r)
        return all.code;
    for (size_t i = 0; i < r->n_members && i < WF_MEMBERS_MAX; i++) {
        const Wf__MemberCertificate *m = r->members[i];
        if (m->pending_days > 0) {
            wf_fail(&err, WF_UNAVAILABLE, "%s",
                    *m->problem
                        ? m->problem
                        : "it renews its certificate when it is back, unless it is revoked");
            note_failure(cli, &all, m->node, &err);
            continue;
        }
        wf__install_certificate_response__init(&done[i]);
        done[i].node = m->node;
        done[i].expires_at = m->expires_at;
        all.list[all.n++] = &done[i];
    }
    show_renewed(cli, &all);
    wf__get_ca_response__free_unpacked(r, NULL);
    return all.code;
}

int wf_cli_run_renew(struct wf_cli *cli)
{
    const char *given = wf_cli_args_get(&cli->args, "days");
    uint64_t days = WF_RENEWAL_DAYS;
    struct cluster_view view = {0};
    struct wf_err err;
    if (given && (!wf_parse_uint(given, DAYS_MAX, &days) || days == 0)) {
        wf_fail(&err, WF_INVALID_ARGUMENT, "--days must be 1 to %d", DAYS_MAX);
        return wf_cli_report_local(cli, &err);
    }
    int code = look(cli, &view);
    if (view.status && view.status->ca_shared && !wf_cli_args_get(&cli->args, "dir"))
        code = renew_in_cluster(cli, &view, (int)days);
    else if (view.status)
        code = renew_with_local_key(cli, &view, (int)days);
    wf__get_cluster_status_response__free_unpacked(view.status, NULL);
    return code;
}
