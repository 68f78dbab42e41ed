// SPDX-License-Identifier: Apache-2.0
// watchfire debug: collects a support bundle. It asks each member directly and reads stale data, so
// it needs no quorum. What cannot be collected is listed in the bundle, and fails nothing else.
#include <glib.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/text/name.h"
#include "base/version.h"
#include "cli/cluster/status.h"
#include "cli/cluster/tarball.h"
#include "cli/core/cli.h"
#include "cli/core/commands/command_params.h"
#include "cli/core/output/wrap.h"
#include "watchfire/v1/cluster.pb-c.h"
#include "watchfire/v1/debug.pb-c.h"
#include "watchfire/v1/doctor.pb-c.h"

#define GET_STATUS     "/watchfire.v1.ClusterService/GetClusterStatus"
#define GET_DEBUG_INFO "/watchfire.v1.DebugService/GetDebugInfo"
#define DIAGNOSE       "/watchfire.v1.DoctorService/Diagnose"
#define TOP            "watchfire-debug"

enum { ASK_MS = 10000, DOCTOR_PAGES_MAX = 1000 };

struct bundle {
    struct wf_cli *cli;
    struct wf_tarball tarball;
    GString *errors;
};

// endpoint NULL: any server. Returns NULL after a failure, which is noted under the name `what`.
static void *ask(struct bundle *b, const char *endpoint, const char *method,
                 const ProtobufCMessage *request, const char *what)
{
    const struct wf_client_call_options o = {
        .size = sizeof o, .timeout_ms = ASK_MS, .endpoint = endpoint};
    struct wf_client_error err = WF_CLIENT_ERROR_INIT;
    ProtobufCMessage *response = NULL;
    if (wf_client_call(b->cli->client, method, request, &response, &o, &err) != WF_CLIENT_OK)
        g_string_append_printf(b->errors, "%s: %s: %s\n", what, strrchr(method, '/') + 1,
                               err.message);
    wf_client_error_clear(&err);
    return response;
}

static void add_json(struct bundle *b, const char *directory, const char *name,
                     const ProtobufCMessage *message)
{
    struct wf_printer printer = b->cli->printer;
    struct wf_err err = {.msg = "out of memory"};
    char *text = NULL;
    size_t len = 0;
    printer.format = WF_PRINT_JSON;
    printer.out = open_memstream(&text, &len);
    bool printed = printer.out && wf_print(&printer, message, NULL, &err) == WF_OK;
    if (printer.out && fclose(printer.out) == 0 && printed)
        wf_tarball_add(&b->tarball, directory, name, text);
    else
        g_string_append_printf(b->errors, "%s/%s: %s\n", directory, name, err.msg);
    free(text);
}

// Returns the configured endpoint that leads to the member, or else its advertised address. A server
// behind NAT may not reach itself at that address.
static const char *endpoint_of(const struct bundle *b, const Wf__Member *m, const char *local_node)
{
    return strcmp(m->name, local_node) == 0 ? b->cli->config.endpoints[0] : m->address;
}

static void add_member(struct bundle *b, const char *name, const char *endpoint)
{
    Wf__GetClusterStatusRequest status_request = WF__GET_CLUSTER_STATUS_REQUEST__INIT;
    Wf__GetDebugInfoRequest request = WF__GET_DEBUG_INFO_REQUEST__INIT;
    Wf__ReadOptions read = WF__READ_OPTIONS__INIT;
    g_autofree char *directory = g_strconcat(TOP "/nodes/", name, NULL);
    read.stale = true;
    request.read = &read;
    Wf__GetClusterStatusResponse *s = ask(b, endpoint, GET_STATUS, &status_request.base, name);
    bool replaced = s && strcmp(s->node, name) != 0;
    if (replaced)
        g_string_append_printf(b->errors, "%s: %s answers at its address\n", name, s->node);
    else if (s)
        add_json(b, directory, "status.json", &s->base);
    wf__get_cluster_status_response__free_unpacked(s, NULL);
    // A parked node has no status, but it has a log.
    Wf__GetDebugInfoResponse *r =
        replaced ? NULL : ask(b, endpoint, GET_DEBUG_INFO, &request.base, name);
    if (!r)
        return;
    wf_tarball_add(&b->tarball, directory, "versions.txt", r->versions);
    wf_tarball_add(&b->tarball, directory, "configuration.txt", r->configuration);
    wf_tarball_add(&b->tarball, directory, "metrics.txt", r->metrics);
    wf_tarball_add(&b->tarball, directory, "log.txt", r->log);
    if (*r->crashes)
        wf_tarball_add(&b->tarball, directory, "crashes.txt", r->crashes);
    wf__get_debug_info_response__free_unpacked(r, NULL);
}

static void add_members(struct bundle *b, const Wf__GetClusterStatusResponse *s)
{
    Wf__GetClusterStatusRequest request = WF__GET_CLUSTER_STATUS_REQUEST__INIT;
    size_t before = b->errors->len;
    Wf__GetClusterStatusResponse *local =
        ask(b, b->cli->config.endpoints[0], GET_STATUS, &request.base, "");
    g_string_truncate(b->errors, before);
    for (size_t i = 0; i < s->n_members; i++)
        if (wf_name_ok(s->members[i]->name))
            add_member(b, s->members[i]->name,
                       endpoint_of(b, s->members[i], local ? local->node : ""));
    wf__get_cluster_status_response__free_unpacked(local, NULL);
}

// The text of other checks can name people, or quote matchers and providers' replies.
static void put_finding(GString *out, const Wf__DoctorFinding *f)
{
    bool about_servers = f->check == WF__DOCTOR_CHECK__QUORUM ||
                         f->check == WF__DOCTOR_CHECK__REGIONS ||
                         f->check == WF__DOCTOR_CHECK__CERTIFICATES;
    bool named = about_servers || g_str_has_prefix(f->subject, "node ") ||
                 g_str_has_prefix(f->subject, "provider ");
    g_string_append_printf(out, "%s\t%s\t%s\t%s\n",
                           f->severity == WF__DOCTOR_SEVERITY__CRITICAL ? "critical" : "warning",
                           f->code, named ? f->subject : "(omitted)",
                           about_servers ? f->problem : "(omitted)");
}

static void add_findings(struct bundle *b)
{
    Wf__DiagnoseRequest request = WF__DIAGNOSE_REQUEST__INIT;
    Wf__ReadOptions read = WF__READ_OPTIONS__INIT;
    g_autoptr(GString) out = g_string_new("SEVERITY\tCODE\tSUBJECT\tPROBLEM\n");
    g_autoptr(GString) token = g_string_new(NULL);
    read.stale = true;
    request.read = &read;
    for (int page = 0; page < DOCTOR_PAGES_MAX && (page == 0 || token->len > 0); page++) {
        request.page_token = token->str;
        Wf__DiagnoseResponse *r = ask(b, NULL, DIAGNOSE, &request.base, "doctor");
        if (!r)
            break;
        for (size_t i = 0; i < r->n_findings; i++)
            put_finding(out, r->findings[i]);
        g_string_assign(token, r->next_page_token);
        wf__diagnose_response__free_unpacked(r, NULL);
    }
    wf_tarball_add(&b->tarball, TOP, "doctor.tsv", out->str);
}

// The membership comes from any server. If all are parked, each configured endpoint is asked instead.
static int collect(struct bundle *b)
{
    Wf__GetClusterStatusRequest request = WF__GET_CLUSTER_STATUS_REQUEST__INIT;
    ProtobufCMessage *s = ask(b, NULL, GET_STATUS, &request.base, "cluster");
    if (s) {
        s = wf_cli_best_status(b->cli, s);
        add_members(b, (const void *)s);
        add_findings(b);
    }
    for (unsigned i = 0; !s && i < b->cli->config.n_endpoints; i++) {
        g_autofree char *name = g_strdup_printf("endpoint-%u", i + 1);
        add_member(b, name, b->cli->config.endpoints[i]);
    }
    protobuf_c_message_free_unpacked(s, NULL);
    wf_tarball_add(&b->tarball, TOP, "cli-version.txt", "watchfire: " WF_VERSION "\n");
    wf_tarball_add(&b->tarball, TOP, "errors.txt", b->errors->str);
    return s ? WF_CLI_EXIT_OK : WF_CLI_EXIT_UNREACHABLE;
}

static void report(const struct bundle *b, const char *path)
{
    struct wf_cli *cli = b->cli;
    g_auto(GStrv) errors = g_strsplit(b->errors->str, "\n", 0);
    for (char **line = errors; *line && **line; line++)
        wf_cli_put_clean(cli->err, "Not collected: ", *line, cli->width_err);
    if (cli->quiet) {
        fprintf(cli->out, "%s\n", path);
    } else if (cli->printer.format == WF_PRINT_HUMAN) {
        fprintf(cli->out, "Wrote %s\n", path);
        wf_cli_hint(cli, "review it before you share it: it has hostnames and IP addresses", NULL);
    } else { // JSON is also YAML
        fprintf(cli->out, "{\"complete\": %s}\n", b->errors->len == 0 ? "true" : "false");
    }
}

static int run(struct wf_cli *cli)
{
    g_autoptr(GDateTime) now = g_date_time_new_now_utc();
    g_autofree char *dated = g_date_time_format(now, TOP "-%Y%m%dT%H%M%SZ.tar.gz");
    g_autoptr(GString) errors = g_string_new(NULL);
    const char *given = wf_cli_args_get(&cli->args, "FILE"), *path = given ? given : dated;
    bool force = wf_cli_args_get(&cli->args, "force");
    struct bundle b = {.cli = cli, .errors = errors};
    struct wf_err err;
    int code = WF_CLI_EXIT_OK;
    if (!wf_cli_client(cli, &code))
        return code;
    if (!force && access(path, F_OK) == 0) {
        wf_fail(&err, WF_ALREADY_EXISTS, "%s already exists: use --force to replace it", path);
        return wf_cli_report_local(cli, &err);
    }
    if (wf_tarball_begin(&b.tarball, path, &err) != WF_OK)
        return wf_cli_report_local(cli, &err);
    code = collect(&b);
    if (wf_tarball_commit(&b.tarball, force, &err) != WF_OK)
        return wf_cli_report_local(cli, &err);
    report(&b, path);
    return code;
}

static const struct wf_cli_command commands[] = {
    {.noun = "debug",
     .summary = "Write a support bundle without secrets or personal data",
     .service = &wf__debug_service__descriptor,
     .method = "GetDebugInfo",
     .params = PARAMS(OPT_ARG("FILE", NULL, STRING, "where to (watchfire-debug-TIME.tar.gz)"),
                      FLAG("force", 0, NULL, BOOL, "replace the file")),
     .run = run},
    {0},
};

const struct wf_cli_part wf_cli_debug = {.nouns = (const struct wf_cli_noun[]){{0}},
                                         .commands = commands,
                                         .tables = (const struct wf_cli_table[]){{0}}};
