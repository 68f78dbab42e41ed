// SPDX-License-Identifier: Apache-2.0
// `watchfire probe credentials`. Secrets come from files or standard input, never from arguments.
#include <openssl/crypto.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits/probes.h"
#include "base/text/bom.h"
#include "cli/core/cli.h"
#include "cli/core/input/request.h"
#include "cli/paging/runs.h"
#include "watchfire/v1/probe.pb-c.h"

static int add_headers(ProtobufCMessage *request, char *text, struct wf_err *err)
{
    int rc = WF_OK;
    char *rest;
    for (char *line = strtok_r(text, "\r\n", &rest); line && rc == WF_OK;
         line = strtok_r(NULL, "\r\n", &rest))
        if (line[strspn(line, " \t")])
            rc = wf_cli_request_set(request, "headers", WF_PARAM_FORM, line, err);
    return rc;
}

// Fills the field from the file that the flag names, if the flag is given.
static int load(struct wf_cli *cli, const char *flag, ProtobufCMessage *request, const char *field,
                struct wf_err *err)
{
    const char *path = wf_cli_args_get(&cli->args, flag);
    if (!path)
        return WF_OK;
    WF_SCOPED_BUF(file, WF_PROBE_CREDENTIALS_MAX);
    int rc = wf_text_file_read(path, cli->in, &file, err);
    if (rc != WF_OK)
        return rc;
    if (!wf_buf_cstr(&file) || strlen((char *)file.data) != file.len)
        return wf_fail(err, WF_INVALID_ARGUMENT, "--%s: %s is not a UTF-8 text file", flag, path);
    char *text = (char *)file.data;
    if (strcmp(field, "proxy_password") == 0)
        text[strcspn(text, "\r\n")] = '\0';
    if (!text[strspn(text, " \t\r\n")])
        rc = wf_fail(err, WF_INVALID_ARGUMENT, "--%s: %s is empty", flag, path);
    else if (strcmp(field, "headers") == 0)
        rc = add_headers(request, text, err);
    else
        rc = wf_cli_request_set(request, field, WF_PARAM_STRING, text, err);
    OPENSSL_cleanse(file.data, file.len);
    return rc;
}

static int fill(struct wf_cli *cli, ProtobufCMessage *request, struct wf_err *err)
{
    const Wf__SetProbeCredentialsRequest *r = (const void *)request;
    int rc = load(cli, "header-file", request, "headers", err);
    if (rc == WF_OK)
        rc = load(cli, "client-cert", request, "client_certificate", err);
    if (rc == WF_OK)
        rc = load(cli, "client-key", request, "client_key", err);
    if (rc == WF_OK)
        rc = load(cli, "proxy-password-file", request, "proxy_password", err);
    if (rc != WF_OK)
        return rc;
    bool any = r->n_headers > 0 || *r->username || *r->client_certificate || *r->client_key ||
               *r->proxy_username || *r->proxy_password;
    if (any == (wf_cli_args_get(&cli->args, "clear") != NULL))
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "pass either credentials (--header-file, --username, --client-cert, "
                       "--proxy-username) or --clear");
    return *r->username ? wf_cli_read_secret(cli, request, "password", err) : WF_OK;
}

int wf_cli_send_probe_credentials(struct wf_cli *cli, ProtobufCMessage *request)
{
    struct wf_err err;
    if (fill(cli, request, &err) == WF_OK)
        return wf_cli_send(cli, request, wf_cli_show);
    return wf_cli_report_local(cli, &err);
}
