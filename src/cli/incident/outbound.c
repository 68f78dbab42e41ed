// SPDX-License-Identifier: Apache-2.0
#include "cli/incident/outbound.h"

#include <string.h>
#include <unistd.h>

#include "base/file.h"
#include "base/limits.h"
#include "base/limits/delivery.h"
#include "base/text/base64.h"
#include "cli/core/cli.h"
#include "cli/core/input/request.h"
#include "cli/core/output/text.h"
#include "cli/core/output/wrap.h"
#include "domain/pager/logo.h"
#include "proto/fields.h"
#include "watchfire/v1/site.pb-c.h"
#include "watchfire/v1/stakeholder.pb-c.h"
#include "watchfire/v1/tracker.pb-c.h"

enum { POLL_MS = 250, FILE_MAX = 16 * 1024 * 1024 };

typedef int load_fn(const char *path, struct wf_buf *out, struct wf_err *err);

// Replaces the flag's value, a file name, with what load makes of the file.
static int run_with_file(struct wf_cli *cli, const char *flag, const char *field, load_fn *load,
                         wf_cli_show_fn show)
{
    const char *path = wf_cli_args_get(&cli->args, flag);
    WF_SCOPED_BUF(value, FILE_MAX);
    ProtobufCMessage *request;
    struct wf_err err;
    int code = wf_cli_request(cli, &request);

    if (code != WF_CLI_EXIT_OK)
        return code;
    if (!path || strcmp(path, "none") == 0 ||
        (load(path, &value, &err) == WF_OK &&
         wf_cli_request_set(request, field, WF_PARAM_STRING, wf_buf_text(&value), &err) == WF_OK))
        return wf_cli_run_request(cli, request, show);
    protobuf_c_message_free_unpacked(request, NULL);
    return wf_cli_report_local(cli, &err);
}

static int load_template(const char *path, struct wf_buf *out, struct wf_err *err)
{
    int rc = wf_file_load(path, out, err);

    if (rc == WF_OK && (out->len == 0 || strlen(wf_buf_text(out)) != out->len))
        return wf_fail(err, WF_INVALID_ARGUMENT, "%s must contain JSON in UTF-8", path);
    return rc;
}

// Returns the response, which the caller frees, or NULL if the webhook cannot be read.
static Wf__GetWebhookResponse *read_webhook(struct wf_cli *cli, const char *name)
{
    Wf__GetWebhookRequest r = WF__GET_WEBHOOK_REQUEST__INIT;
    ProtobufCMessage *response = NULL;

    r.name = name;
    (void)wf_cli_look(cli, "/watchfire.v1.WebhookService/GetWebhook", &r.base, &response, NULL);
    return (Wf__GetWebhookResponse *)response;
}

static size_t count_secrets(const Wf__GetWebhookResponse *r)
{
    const Wf__OutboundStatus *s = r && r->webhook ? r->webhook->condition : NULL;

    return s ? s->n_secret_headers + (s->has_signing_key != 0) + (s->has_url_suffix != 0) : 0;
}

static void suggest_secret(struct wf_cli *cli, const char *name, const char *flag,
                           const char *header)
{
    WF_SCOPED_BUF(line, WF_COMMAND_MAX);

    wf_buf_printf(&line, "watchfire webhook secret %s%s%s", name, flag, header);
    wf_cli_put_clean(cli->err, "  ", wf_buf_text(&line), 0);
}

static void warn_of_deleted_secrets(struct wf_cli *cli, const Wf__Webhook *before)
{
    const Wf__OutboundStatus *s = before->condition;
    Wf__GetWebhookResponse *after = read_webhook(cli, before->name);
    bool deleted = after && count_secrets(after) == 0;

    protobuf_c_message_free_unpacked((ProtobufCMessage *)after, NULL);
    if (!deleted)
        return;
    fflush(cli->out);
    wf_cli_say(cli, "Warning: ",
               "the secrets were deleted, because the URL names another server. Set them again:");
    if (s->has_signing_key)
        suggest_secret(cli, before->name, "", "");
    if (s->has_url_suffix)
        suggest_secret(cli, before->name, " --url-suffix", "");
    for (size_t i = 0; i < s->n_secret_headers; i++)
        suggest_secret(cli, before->name, " --header ", s->secret_headers[i]);
}

int wf_cli_run_webhook(struct wf_cli *cli)
{
    Wf__GetWebhookResponse *before = NULL;
    int code = WF_CLI_EXIT_OK;

    if (strcmp(cli->args.command->method, "UpdateWebhook") == 0 &&
        wf_cli_args_get(&cli->args, "url") && wf_cli_client(cli, &code))
        before = read_webhook(cli, wf_cli_args_get(&cli->args, "NAME"));
    if (code == WF_CLI_EXIT_OK)
        code = run_with_file(cli, "template", "webhook.body_template", load_template, wf_cli_show);
    if (code == WF_CLI_EXIT_OK && before && count_secrets(before) > 0)
        warn_of_deleted_secrets(cli, before->webhook);
    protobuf_c_message_free_unpacked((ProtobufCMessage *)before, NULL);
    return code;
}

static int load_logo(const char *path, struct wf_buf *out, struct wf_err *err)
{
    WF_SCOPED_BUF(image, FILE_MAX);
    int rc = wf_file_load(path, &image, err);

    if (rc != WF_OK)
        return rc;
    const struct wf_logo_format *format = wf_logo_sniff((struct wf_bytes){image.data, image.len});
    if (!format || image.len > WF_LOGO_MAX)
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "%s must be a PNG, JPEG or WebP image of at most %d KiB; the console "
                       "converts other images",
                       path, WF_LOGO_MAX / 1024);
    wf_buf_printf(out, "data:%s;base64,", format->type);
    wf_base64_put(out, image.data, image.len, true);
    return out->failed ? wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory") : WF_OK;
}

// People see the logo's type instead of its data.
static int show_site(struct wf_cli *cli, const ProtobufCMessage *response)
{
    Wf__Site *site = (Wf__Site *)wf_field_message(response, "site");
    const struct wf_logo_format *format = site ? wf_logo_format(site->logo) : NULL;

    if (!format || cli->printer.format != WF_PRINT_HUMAN)
        return wf_cli_show(cli, response);
    const char *logo = site->logo;
    site->logo = format->type;
    int code = wf_cli_show(cli, response);
    site->logo = logo;
    return code;
}

static void mention_hidden_entries(struct wf_cli *cli, const Wf__Site *site)
{
    const Wf__SiteCondition *c = site->condition;
    WF_SCOPED_BUF(line, 512);

    if (c->hidden_entries > 0 && wf_cli_for_people(cli))
        wf_cli_line(cli,
                    "Earlier posts stay hidden. To publish them, run: watchfire site update {name} "
                    "--show-earlier-posts",
                    &site->base);
    if (c->hidden_open_entries == 0)
        return;
    wf_buf_printf(&line,
                  "the page does not show %u ongoing incident%s with earlier posts. To tell "
                  "customers, post an update with `watchfire status post`.",
                  c->hidden_open_entries, c->hidden_open_entries == 1 ? "" : "s");
    fflush(cli->out);
    wf_cli_say(cli, "Warning: ", wf_buf_text(&line));
}

// Says what the page that was just saved does not show.
static void warn_of_omissions(struct wf_cli *cli, bool created)
{
    Wf__GetSiteRequest r = WF__GET_SITE_REQUEST__INIT;
    struct wf_client_error err = WF_CLIENT_ERROR_INIT;
    ProtobufCMessage *response = NULL;

    r.name = wf_cli_args_get(&cli->args, "SITE");
    if (wf_cli_look(cli, "/watchfire.v1.SiteService/GetSite", &r.base, &response, &err) !=
        WF_CLIENT_OK)
        wf_cli_aside(cli, "the status page could not be checked: %s", err.message);
    const Wf__Site *site = response ? ((Wf__GetSiteResponse *)response)->site : NULL;
    const Wf__SiteCondition *c = site ? site->condition : NULL;
    fflush(cli->out);
    if (c && created)
        mention_hidden_entries(cli, site);
    for (size_t i = 0; c && !created && i < c->n_missing_components; i++) {
        const Wf__MissingComponent *m = c->missing_components[i];
        WF_SCOPED_BUF(line, WF_COMMAND_MAX);
        wf_buf_printf(&line,
                      "%s is no longer a component, but has %u subscriber%s and %u open post%s. To "
                      "move them, run: watchfire site rename-component ",
                      m->name, m->subscribers, m->subscribers == 1 ? "" : "s", m->open_posts,
                      m->open_posts == 1 ? "" : "s");
        wf_text_quote(&line, m->name);
        wf_buf_puts(&line, " NEW_NAME");
        wf_cli_put_clean(cli->err, "Warning: ", wf_buf_text(&line), cli->width_err);
    }
    protobuf_c_message_free_unpacked(response, NULL);
    wf_client_error_clear(&err);
}

int wf_cli_run_site(struct wf_cli *cli)
{
    int code = run_with_file(cli, "logo", "site.logo", load_logo, show_site);
    bool created = strcmp(cli->args.command->method, "CreateSite") == 0;

    if (code == WF_CLI_EXIT_OK && (created || wf_cli_args_get(&cli->args, "group")))
        warn_of_omissions(cli, created);
    return code;
}

// The kinds of resources that have tests.
static const struct tested_kind {
    const ProtobufCMessageDescriptor *started;
    const char *noun, *get, *passed;
} tested_kinds[] = {
    {&wf__test_tracker_response__descriptor, "tracker", "/watchfire.v1.TrackerService/GetTracker",
     "The test passed: {detail}"},
    {&wf__test_webhook_response__descriptor, "webhook", "/watchfire.v1.WebhookService/GetWebhook",
     "The test was delivered ({detail})"},
    {&wf__test_stakeholder_response__descriptor, "stakeholder",
     "/watchfire.v1.StakeholderService/GetStakeholder", "The test was delivered ({detail})"},
};

static int show_test_result(struct wf_cli *cli, const struct tested_kind *kind,
                            const Wf__OutboundResult *r)
{
    if (cli->printer.format != WF_PRINT_HUMAN)
        wf_cli_show(cli, &r->base);
    else if (!cli->quiet)
        wf_cli_line(cli,
                    r->ok           ? kind->passed
                    : *r->recipient ? "The test failed for {recipient}: {detail}"
                                    : "The test failed: {detail}",
                    &r->base);
    return r->ok ? WF_CLI_EXIT_OK : WF_CLI_EXIT_REFUSED;
}

int wf_cli_show_outbound_test(struct wf_cli *cli, const ProtobufCMessage *started)
{
    Wf__GetTrackerRequest tracker = WF__GET_TRACKER_REQUEST__INIT;
    Wf__GetWebhookRequest webhook = WF__GET_WEBHOOK_REQUEST__INIT;
    Wf__GetStakeholderRequest stakeholder = WF__GET_STAKEHOLDER_REQUEST__INIT;
    ProtobufCMessage *const requests[] = {&tracker.base, &webhook.base, &stakeholder.base};
    size_t i = 0;
    struct wf_err err;

    while (i + 1 < sizeof requests / sizeof *requests &&
           tested_kinds[i].started != started->descriptor)
        i++;
    const struct tested_kind *kind = &tested_kinds[i];
    tracker.name = webhook.name = stakeholder.name = wf_cli_args_get(&cli->args, "NAME");
    for (int waited = 0; waited <= WF_SMTP_TOTAL_MS; waited += POLL_MS) {
        ProtobufCMessage *response;
        usleep(POLL_MS * 1000);
        int code = wf_cli_call_unless(cli, kind->get, requests[i], &response, 0);
        if (code != WF_CLI_EXIT_OK)
            return code;
        const ProtobufCMessage *thing = wf_field_message(response, kind->noun);
        const Wf__OutboundStatus *status =
            thing ? (const void *)wf_field_message(thing, "condition") : NULL;
        bool done = status && status->pending_tests == 0 && status->last_test;
        if (done)
            code = show_test_result(cli, kind, status->last_test);
        protobuf_c_message_free_unpacked(response, NULL);
        if (done)
            return code;
        wf_cli_grumble(cli, "waiting for the receiver");
    }
    wf_fail(&err, WF_DEADLINE_EXCEEDED,
            "the test has no result yet: check later with `watchfire %s show %s`", kind->noun,
            webhook.name);
    return wf_cli_report_local(cli, &err);
}
