// SPDX-License-Identifier: Apache-2.0
// watchfire ca: where the CA key is kept, and the rotation of the CA.
#include "cli/cluster/commands_ca.h"

#include <string.h>
#include <unistd.h>

#include "cli/cluster/runs.h"
#include "cli/core/commands/command_params.h"
#include "cluster/pki/pem.h"
#include "cluster/pki/pki.h"

#define CA_CALL(m) .noun = "ca", CLUSTER_CALL(m)
#define NO_PARAMS                                                                                  \
    (const struct wf_cli_param[])                                                                  \
    {                                                                                              \
        {                                                                                          \
            0                                                                                      \
        }                                                                                          \
    }

enum { PATIENCE_S = 20, POLL_US = 200000, STATUS_TIMEOUT_MS = 3000 };

static int get_ca(struct wf_cli *cli, Wf__GetCaResponse **out)
{
    Wf__GetCaRequest request = WF__GET_CA_REQUEST__INIT;
    *out = NULL;
    return wf_cli_call_unless(cli, "/watchfire.v1.ClusterService/GetCa", &request.base,
                              (ProtobufCMessage **)out, WF_WHY_NONE);
}

int wf_cli_await_ca(struct wf_cli *cli, bool (*done)(const Wf__GetCaResponse *, const void *ctx),
                    const void *ctx, Wf__GetCaResponse **out)
{
    wf_mono_ns deadline = wf_clock_mono_ns() + (wf_mono_ns)PATIENCE_S * 1000000000;
    for (;; usleep(POLL_US)) {
        int code = get_ca(cli, out);
        if (!*out || done(*out, ctx) || wf_clock_mono_ns() > deadline)
            return code;
        wf__get_ca_response__free_unpacked(*out, NULL);
        wf_cli_grumble(cli, "waiting for the members");
    }
}

// --- show ---

static void put_storage(struct wf_cli *cli, const Wf__GetCaResponse *r)
{
    if (r->shared)
        wf_cli_line(cli, "The CA key is replicated: every server can invite and renew", NULL);
    else if (r->n_holders > 0)
        wf_cli_line(cli, "The CA key is on {holders}, and is not replicated", &r->base);
    else
        wf_cli_line(cli, "No member holds the CA key", NULL);
}

static void put_list(struct wf_cli *cli, const Wf__GetCaResponse *r, const char *field)
{
    fputc('\n', cli->out);
    wf_print_named_list(&cli->printer, &r->base, field, 0);
}

static int show(struct wf_cli *cli, const ProtobufCMessage *response)
{
    static const char *const rotations[] = {
        [WF__CA_ROTATION__DISTRIBUTING] = "Rotation: the members are adding the new CA",
        [WF__CA_ROTATION__RENEWING] = "Rotation: the members are renewing their certificates",
        [WF__CA_ROTATION__READY] = "Rotation: both CAs are trusted, and the old CA can be dropped",
        [WF__CA_ROTATION__DROPPING] = "Rotation: the members are dropping the old CA"};
    const Wf__GetCaResponse *r = (const void *)response;
    if (cli->quiet) {
        fputs(r->bundle, cli->out);
        return WF_CLI_EXIT_OK;
    }
    if (cli->printer.format != WF_PRINT_HUMAN)
        return wf_cli_show(cli, response);
    put_storage(cli, r);
    if (r->rotation > 0 && r->rotation <= WF__CA_ROTATION__DROPPING)
        wf_cli_line(cli, rotations[r->rotation], NULL);
    if (r->n_cas > 0)
        put_list(cli, r, "cas");
    put_list(cli, r, "members");
    if (r->rotation == WF__CA_ROTATION__READY)
        wf_cli_hint(cli,
                    "watchfire ca show -q >ca.pem   # give this file to all senders and clients\n"
                    "watchfire ca drop",
                    NULL);
    else if (r->rotation != WF__CA_ROTATION__UNSPECIFIED)
        wf_cli_hint(cli,
                    "the rotation continues by itself. Start a waiting member that is down.\n"
                    "If it is lost, this shows how to replace it:\n"
                    "watchfire cluster status",
                    NULL);
    return WF_CLI_EXIT_OK;
}

static int show_with_bundle(struct wf_cli *cli, const ProtobufCMessage *response)
{
    int code = show(cli, response);
    if (wf_cli_for_people(cli))
        fprintf(cli->out, "\n%s", ((const Wf__GetCaResponse *)response)->bundle);
    return code;
}

// --- changes ---

static int change(struct wf_cli *cli, bool (*done)(const Wf__GetCaResponse *, const void *))
{
    ProtobufCMessage *request = NULL, *response = NULL;
    Wf__GetCaResponse *r = NULL;
    int code = wf_cli_request(cli, &request);
    if (code == WF_CLI_EXIT_OK)
        code = wf_cli_confirm(cli);
    if (code == WF_CLI_EXIT_OK)
        code = wf_cli_call(cli, request, &response);
    if (code == WF_CLI_EXIT_OK)
        code = wf_cli_await_ca(cli, done, NULL, &r);
    if (r)
        code = show(cli, &r->base);
    if (r && !done(r, NULL)) {
        wf_cli_say(cli, "watchfire: ",
                   "the change is stored, but not all members have made it yet: follow it with "
                   "`watchfire ca show`");
        code = (int)wf_cli_exit_of_call(WF_DEADLINE_EXCEEDED, "");
    }
    protobuf_c_message_free_unpacked(request, NULL);
    protobuf_c_message_free_unpacked(response, NULL);
    wf__get_ca_response__free_unpacked(r, NULL);
    return code;
}

static bool is_shared(const Wf__GetCaResponse *r, const void *unused)
{
    (void)unused;
    return r->shared;
}

static bool is_ready(const Wf__GetCaResponse *r, const void *unused)
{
    (void)unused;
    return r->rotation == WF__CA_ROTATION__READY;
}

static bool is_finished(const Wf__GetCaResponse *r, const void *unused)
{
    (void)unused;
    return r->rotation == WF__CA_ROTATION__UNSPECIFIED;
}

static int run_share(struct wf_cli *cli)
{
    return change(cli, is_shared);
}

// Returns the file of this CLI that would stop working without the old CA, or NULL.
static const char *outdated_file(const struct wf_cli *cli, const Wf__GetCaResponse *r)
{
    X509 *added = wf_pem_cert(r->cas[0]->certificate), *old = wf_pem_cert(r->cas[1]->certificate);
    X509 *own = cli->config.cert && !cli->config.token ? wf_pem_load_cert(cli->config.cert) : NULL;
    STACK_OF(X509) *trusted = wf_pem_load_certs(cli->config.ca);
    bool has_added = false, has_old = false;
    for (int i = 0; added && old && i < sk_X509_num(trusted); i++) {
        has_added |= X509_cmp(sk_X509_value(trusted, i), added) == 0;
        has_old |= X509_cmp(sk_X509_value(trusted, i), old) == 0;
    }
    const char *file = has_old && !has_added ? cli->config.ca : NULL;
    if (wf_pki_has_issued(old, own))
        file = cli->config.cert;
    sk_X509_pop_free(trusted, X509_free);
    X509_free(added);
    X509_free(old);
    X509_free(own);
    return file;
}

// A server renews its admin/ a moment after the rotation is ready. `ca drop` would refuse until then.
static int run_add(struct wf_cli *cli)
{
    enum { RENEWAL_US = 5000000 };
    Wf__GetCaResponse *r = NULL;
    int code = change(cli, is_ready);
    if (code == WF_CLI_EXIT_OK)
        code = get_ca(cli, &r);
    for (int waited = 0; r && r->n_cas > 1 && waited < RENEWAL_US && outdated_file(cli, r);
         waited += POLL_US)
        usleep(POLL_US);
    wf__get_ca_response__free_unpacked(r, NULL);
    return code;
}

static int run_drop(struct wf_cli *cli)
{
    Wf__GetCaResponse *r;
    struct wf_err err;
    int code = get_ca(cli, &r);
    const char *file = r && is_ready(r, NULL) && r->n_cas > 1 ? outdated_file(cli, r) : NULL;
    wf__get_ca_response__free_unpacked(r, NULL);
    if (!file)
        return code == WF_CLI_EXIT_OK ? change(cli, is_finished) : code;
    wf_fail(&err, WF_FAILED_PRECONDITION,
            "nothing was changed: %s depends on the old CA, so you would lose your access. Copy "
            "admin/ from a server again, or run this command on a server",
            file);
    return wf_cli_report_local(cli, &err);
}

// --- cluster remove ---

static void warn_of_holder(struct wf_cli *cli)
{
    const struct wf_client_call_options o = {.size = sizeof o, .timeout_ms = STATUS_TIMEOUT_MS};
    Wf__GetClusterStatusRequest request = WF__GET_CLUSTER_STATUS_REQUEST__INIT;
    Wf__GetClusterStatusResponse *s = NULL;
    struct wf_client_error ignored = WF_CLIENT_ERROR_INIT; // the removal reports it
    if (wf_client_call(cli->client, "/watchfire.v1.ClusterService/GetClusterStatus", &request.base,
                       (ProtobufCMessage **)&s, &o, &ignored) == WF_CLIENT_OK &&
        !s->ca_shared && s->n_ca_holders == 1 &&
        strcmp(s->ca_holders[0], wf_cli_args_get(&cli->args, "NAME")) == 0)
        wf_cli_say(cli, "watchfire: ",
                   "warning: no other member holds the CA key, so afterwards no server can be "
                   "invited and no certificate renewed. If the server still runs, first run "
                   "`watchfire ca share`");
    wf__get_cluster_status_response__free_unpacked(s, NULL);
    wf_client_error_clear(&ignored);
}

int wf_cli_run_remove(struct wf_cli *cli)
{
    int code = WF_CLI_EXIT_OK;
    if (!wf_cli_client(cli, &code))
        return code;
    warn_of_holder(cli);
    return wf_cli_default_run(cli);
}

static const struct wf_cli_command commands[] = {
    {CA_CALL("GetCa"), .verb = "show",
     .summary = "Show who has the CA key, the rotation, and the CAs to trust (-q)",
     .params = PARAMS(STALE_FLAG), .traits = WF_CLI_ALONE, .id = "bundle",
     .show = show_with_bundle},
    {CA_CALL("SetCaStorage"), .verb = "share",
     .summary = "Replicate the CA key, so that every server can invite and renew",
     .params = NO_PARAMS, .presets = PRESETS({"storage", "CLUSTER"}), .run = run_share},
    {CA_CALL("SetCaStorage"), .verb = "keep",
     .summary = "Keep the CA key on one server or offline, instead of replicating it",
     .params = PARAMS({.name = "PLACE",
                       .field = "storage",
                       .kind = WF_PARAM_ENUM,
                       .values = "server, offline",
                       .help = "where the key is",
                       .required = true}),
     .done = "The CA key is not replicated. Its storage is: {PLACE}"},
    {CA_CALL("AddCa"), .verb = "add", .summary = "Start a rotation: add a new CA",
     .params = NO_PARAMS, .run = run_add},
    {CA_CALL("DropCa"), .verb = "drop", .summary = "Finish a rotation: stop trusting the old CA",
     .params = NO_PARAMS, .traits = WF_CLI_CONFIRM,
     .warning = "senders that trust only the old CA, certificates of the old CA, and unused join "
                "tokens will stop working",
     .run = run_drop},
    {0},
};

const struct wf_cli_part wf_cli_ca = {
    .nouns = NOUNS({"ca", NULL, "The cluster's certificate authority"}),
    .commands = commands,
    .tables = TABLES({&wf__cluster_ca__descriptor,
                      COLUMNS(NUMBER("CA", "id"), UTC("EXPIRES", "expires_at"),
                              TEXT("RETIRED", "retired"), TEXT("SHA-256", "fingerprint"))},
                     {&wf__member_certificate__descriptor,
                      COLUMNS(TEXT("NODE", "node"), NUMBER("ISSUED BY CA", "issuer"),
                              UTC("EXPIRES", "expires_at"), TEXT("WAITING", "waiting"),
                              TEXT("PROBLEM", "problem"))})};
