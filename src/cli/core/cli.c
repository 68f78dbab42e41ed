// SPDX-License-Identifier: Apache-2.0
#include "cli/core/cli.h"

#include <inttypes.h>
#include <openssl/rand.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include "base/assert.h"
#include "base/hash.h"
#include "base/text/words.h"
#include "cli/core/discovery.h"
#include "cli/core/warnings/consequences.h"
#include "cli/core/warnings/findings.h"
#include "base/text/words.h"
#include "cli/core/commands/guess.h"
#include "cli/core/commands/help.h"
#include "cli/core/input/input_checks.h"
#include "cli/core/input/open_incident.h"
#include "cli/core/warnings/orphans.h"
#include "cli/core/input/request_defaults.h"
#include "cli/core/warnings/risks.h"
#include "cli/core/warnings/shift_report.h"
#include "cli/core/commands/suggest.h"
#include "cli/core/input/team_flags.h"
#include "cli/core/output/text.h"
#include "cli/core/output/wrap.h"
#include "cli/core/terminal_call.h"
#include "cli/core/without_quorum.h"
#include "client/change_reason.h"
#include "client/interactive.h"
#include "cli/core/input/typed.h"
#include "proto/fields.h"

enum { LINE_MAX_BYTES = 64 * 1024, PATH_SIZE = 128 };
enum { SOON_MS = 1500 }; // until a waiting person is shown older data
static const char NEXT[] = "Next: ";
static void method_path(const struct wf_cli_command *c, char out[PATH_SIZE])
{
    WF_ASSERT(c->service && c->method);
    snprintf(out, PATH_SIZE, "/%s/%s", c->service->name, c->method);
}

// --- calling -------------------------------------------------------------------------------------

static void on_retry(void *ctx, const struct wf_client_error *err)
{
    if (!wf_reason_is(err->reason, WF_WHY_NO_QUORUM))
        wf_cli_grumble(ctx, err->message);
}

// Only for changes of configuration or access, so that a bad reason holds up no page.
static int set_change_reason(struct wf_cli *cli, struct wf_err *err)
{
    const struct wf_cli_command *c = cli->args.command;
    if (c && strcmp(c->noun, "apply") == 0)
        return wf_set_change_reason(cli->client, wf_cli_args_get(&cli->args, "reason"), err);
    return c && (wf_cli_changes_configuration(c) || wf_word_among(c->noun, "user token"))
               ? wf_set_change_reason(cli->client, NULL, err)
               : WF_OK;
}

struct wf_client *wf_cli_client(struct wf_cli *cli, int *code)
{
    if (cli->client)
        return cli->client;
    const struct wf_client_config *c = &cli->config;
    struct wf_err err;
    if (c->n_endpoints == 0 || !c->ca) {
        wf_fail(&err, WF_INVALID_ARGUMENT,
                "%s: run `watchfire login URL` with the console's address, use sudo on the server "
                "that created the cluster, copy your certificate's directory to "
                "~/.config/watchfire, or give %s",
                c->n_endpoints == 0 ? "no server is configured" : "no CA certificate is configured",
                c->n_endpoints == 0 ? "--endpoint HOST:PORT" : "--ca FILE");
        *code = wf_cli_report_local(cli, &err);
        return NULL;
    }
    struct wf_client_options o = {.size = sizeof o};
    o.endpoints = (const char *const *)c->endpoints;
    o.n_endpoints = c->n_endpoints;
    o.ca_file = c->ca;
    o.cert_file = c->cert;
    o.key_file = c->key;
    o.token = c->token;
    o.timeout_ms = c->timeout_ms;
    o.on_retry = on_retry;
    o.on_retry_ctx = cli;
    struct wf_client_error why = WF_CLIENT_ERROR_INIT;
    if (wf_client_new(&cli->client, NULL, &o, &why) != WF_CLIENT_OK) {
        wf_fail(&err, WF_INVALID_ARGUMENT, "%s", why.message);
        *code = wf_cli_report_local(cli, &err);
        wf_cli_advise(cli, &why);
        wf_client_error_clear(&why);
        return NULL;
    }
    if (set_change_reason(cli, &err) != WF_OK) {
        wf_client_free(cli->client);
        cli->client = NULL;
        *code = wf_cli_report_local(cli, &err);
        return NULL;
    }
    if (wf_cli_is_interactive(cli))
        wf_client_set_interactive(cli->client);
    return cli->client;
}

// Returns a text field of the request, or NULL if the request has no such field.
static const char *text_of(const ProtobufCMessage *request, const char *field)
{
    const ProtobufCFieldDescriptor *f =
        protobuf_c_message_descriptor_get_field_by_name(request->descriptor, field);
    bool text = f && f->type == PROTOBUF_C_TYPE_STRING && f->label != PROTOBUF_C_LABEL_REPEATED;
    return text ? *(char *const *)((const char *)request + f->offset) : NULL;
}

// Add a request id to a change that has none. The library would also do this, but then a person
// could not be told which id to repeat.
static int put_request_id(ProtobufCMessage *request, struct wf_err *err)
{
    uint8_t random[16];
    char hex[2 * sizeof random + 1];
    const char *id = text_of(request, "request_id");
    if (!id || id[0])
        return WF_OK;
    if (RAND_bytes(random, sizeof random) != 1)
        return wf_fail(err, WF_INTERNAL, "cannot create a request id");
    return wf_cli_request_set(request, "request_id", WF_PARAM_STRING,
                              wf_hex(random, sizeof random, hex), err);
}

int wf_cli_request(struct wf_cli *cli, ProtobufCMessage **request)
{
    struct wf_err err;
    int rc = wf_cli_request_build(&cli->args, cli->in, request, &err);
    if (rc != WF_OK)
        return wf_cli_report_local(cli, &err);
    rc = wf_cli_request_defaults(&cli->args, *request, &err);
    if (rc == WF_OK)
        rc = put_request_id(*request, &err);
    int code =
        rc == WF_OK ? wf_cli_apply_team_flags(cli, *request) : wf_cli_report_local(cli, &err);
    if (code != WF_CLI_EXIT_OK)
        protobuf_c_message_free_unpacked(*request, NULL);
    return code;
}

// Warn of a limit that is near, and of what looks as if it paged and does not.
static void warn(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const char *near = wf_field_text(response, "near_limit");
    bool shadow = false;
    for (unsigned i = 0; i < response->descriptor->n_fields && cli->args.command->done; i++) {
        const ProtobufCFieldDescriptor *f = &response->descriptor->fields[i];
        if (f->type == PROTOBUF_C_TYPE_MESSAGE && f->label != PROTOBUF_C_LABEL_REPEATED &&
            !(f->flags & PROTOBUF_C_FIELD_FLAG_ONEOF) && wf_text_sub(response, f))
            shadow = shadow || wf_field_flag(wf_text_sub(response, f), "shadow");
    }
    if (*near)
        wf_cli_aside(cli, "a limit is near: %s", near);
    if (*wf_field_text(response, "warning"))
        wf_cli_put_clean(cli->err, "Warning: ", wf_field_text(response, "warning"), cli->width_err);
    if (shadow)
        wf_cli_aside(cli, "SHADOW MODE: the service pages nobody");
}

int wf_cli_call(struct wf_cli *cli, const ProtobufCMessage *request, ProtobufCMessage **response)
{
    char path[PATH_SIZE];
    method_path(cli->args.command, path);
    return wf_cli_call_unless(cli, path, request, response, WF_WHY_NONE);
}

int wf_cli_call_unless(struct wf_cli *cli, const char *path, const ProtobufCMessage *request,
                       ProtobufCMessage **response, enum wf_reason reason)
{
    int code = WF_CLI_EXIT_OK;
    struct wf_client *client = wf_cli_client(cli, &code);
    if (!client)
        return code;
    if (wf_cli_needs_review(cli, request) &&
        (code = wf_cli_review(cli, request, NULL)) != WF_CLI_EXIT_OK)
        return code;
    bool at_node = cli->args.command->traits & WF_CLI_AT_NODE;
    struct wf_client_call_options o = {
        .size = sizeof o, .endpoint = at_node ? wf_cli_args_get(&cli->args, "node") : NULL};
    struct wf_err wrong;
    if (o.endpoint && wf_client_endpoint_check(o.endpoint, &wrong) != WF_OK)
        return wf_cli_report_local(cli, &wrong);
    struct wf_client_error err = WF_CLIENT_ERROR_INIT;
    int rc = wf_cli_is_post(request) ? wf_cli_post(cli, path, request, response, &err)
             : wf_cli_is_interactive(cli)
                 ? wf_cli_terminal_call(cli, path, request, response, &o, &err)
                 : wf_client_call(client, path, request, response, &o, &err);
    // An earlier try may have carried out the other request with this id.
    bool other = reason != WF_WHY_NONE && (wf_reason_is(err.reason, reason) ||
                                           wf_reason_is(err.reason, WF_WHY_REQUEST_ID_REUSED));
    if (rc != WF_CLIENT_OK && !other)
        code = wf_cli_report_call(cli, &err, text_of(request, "body"));
    if (rc == WF_CLIENT_OK)
        warn(cli, *response);
    if (code == WF_CLI_EXIT_UNREACHABLE)
        wf_cli_tell_outcome(cli, request, &err);
    wf_client_error_clear(&err);
    return code;
}

int wf_cli_look(struct wf_cli *cli, const char *method, ProtobufCMessage *request,
                ProtobufCMessage **response, struct wf_client_error *err)
{
    const struct wf_client_call_options soon = {.size = sizeof soon, .timeout_ms = SOON_MS};
    Wf__ReadOptions **read = wf_field_at(request, "read"), *asked = *read;
    Wf__ReadOptions stale = WF__READ_OPTIONS__INIT;
    int rc = wf_client_call(cli->client, method, request, response, &soon, err);
    if ((asked && asked->stale) ||
        (rc != WF_CLIENT_UNAVAILABLE && rc != WF_CLIENT_DEADLINE_EXCEEDED))
        return rc;
    if (asked)
        stale.time_zone = asked->time_zone;
    stale.stale = 1;
    if (wf_client_lacks_quorum(cli->client))
        wf_cli_tell_stale(cli);
    *read = &stale;
    rc = wf_client_call(cli->client, method, request, response, &soon, err);
    *read = asked;
    return rc == WF_CLIENT_NOT_FOUND ? WF_CLIENT_UNAVAILABLE : rc; // that node may be behind
}

int wf_cli_download(struct wf_cli *cli, const char *what, bool bytes, wf_cli_take_fn take,
                    void *ctx)
{
    char path[PATH_SIZE];
    ProtobufCMessage *request, *message = NULL;
    struct wf_client_error err = WF_CLIENT_ERROR_INIT;
    struct wf_client_reader *reader;
    struct wf_progress bar;
    struct wf_err why;
    int rc = WF_OK, code = wf_cli_request(cli, &request);
    if (code != WF_CLI_EXIT_OK)
        return code;
    method_path(cli->args.command, path);
    if (wf_cli_client(cli, &code) &&
        wf_client_read_open(&reader, cli->client, path, request, NULL, &err) == WF_CLIENT_OK) {
        wf_progress_begin(&bar, cli->terminal_err && !cli->quiet ? cli->err : NULL, what, bytes,
                          wf_clock_mono_ns());
        for (bool more = true; more && wf_client_read(reader, &message, 0, &err) == WF_CLIENT_OK;) {
            rc = take(cli, ctx, message, &bar, &why);
            more = message && rc == WF_OK;
            protobuf_c_message_free_unpacked(message, NULL);
        }
        wf_progress_end(&bar);
        wf_client_read_close(reader);
    }
    if (err.code != WF_CLIENT_OK)
        code = wf_cli_report_call(cli, &err, NULL);
    wf_client_error_clear(&err);
    protobuf_c_message_free_unpacked(request, NULL);
    return rc == WF_OK ? code : wf_cli_report_local(cli, &why);
}

// --- showing -------------------------------------------------------------------------------------

bool wf_cli_for_people(const struct wf_cli *cli)
{
    return !cli->quiet && cli->printer.format == WF_PRINT_HUMAN;
}

// True if the command for the next page needs the value too. A token must not reach the screen.
static bool is_repeated(const struct wf_cli_value *v)
{
    return strcmp(v->param->name, "token") == 0 && !v->param->field
               ? v->text[0] == '@'
               : !wf_word_among(v->param->name, "page request-id");
}

// Print the command that shows the next page.
static void put_again(struct wf_cli *cli, const char *token)
{
    const struct wf_cli_command *c = cli->args.command;
    WF_SCOPED_BUF(line, LINE_MAX_BYTES);
    wf_buf_printf(&line, "watchfire %s%s%s", c->noun, c->verb ? " " : "", c->verb ? c->verb : "");
    for (size_t i = 0; i < cli->args.n; i++) {
        const struct wf_cli_param *p = cli->args.values[i].param;
        if (!is_repeated(&cli->args.values[i]))
            continue;
        wf_buf_puts(&line, " ");
        if (p->flag)
            wf_buf_printf(&line, "--%s%s", p->name, p->kind == WF_PARAM_BOOL ? "" : " ");
        if (p->kind != WF_PARAM_BOOL)
            wf_text_quote(&line, cli->args.values[i].text);
    }
    wf_buf_puts(&line, " --page ");
    wf_text_quote(&line, token);
    fflush(cli->out);
    fprintf(cli->err, "%sthere is more:\n%*s%s\n", NEXT, (int)sizeof NEXT - 1, "",
            wf_buf_text(&line));
}

// Warn if a search did not look at all events. Its result is then no proof that there is nothing.
static void tell_incomplete(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__SearchEventsResponse *r = (const void *)response;
    if (response->descriptor != &wf__search_events_response__descriptor)
        return;
    if (r->archived_events > 0 && r->next_page_token[0] == '\0')
        wf_cli_hint(cli,
                    "read the {archived_events} archived events, which were not searched:\n"
                    "watchfire log show --all",
                    response);
    if (!r->incomplete)
        return;
    wf_cli_say(
        cli, "",
        "results may be incomplete: the server is still indexing older events, or the search "
        "took too long; search again in a moment, or for words that are less common");
}

void wf_cli_tell_no_quorum(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const ProtobufCFieldDescriptor *f =
        protobuf_c_message_descriptor_get_field_by_name(response->descriptor, "alert");
    const ProtobufCMessage *alert =
        f && f->type == PROTOBUF_C_TYPE_MESSAGE ? wf_field_message(response, "alert") : NULL;
    const char *region = alert ? text_of(alert, "no_quorum") : NULL;
    if (region && *region)
        wf_cli_line(cli,
                    "There is no quorum: regions other than {alert.no_quorum} may not see this yet",
                    response);
}

int wf_cli_show(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const struct wf_cli_command *c = cli->args.command;
    if (cli->quiet) {
        if (c->id)
            wf_print_id(&cli->printer, response, c->id);
        if (c->verb && strcmp(c->verb, "list") == 0 && !wf_cli_args_get(&cli->args, "limit") &&
            *wf_field_text(response, "next_page_token"))
            wf_cli_say(cli, "Warning: ", "the list is incomplete: raise the limit with -n");
        return WF_CLI_EXIT_OK;
    }
    if (cli->printer.format == WF_PRINT_HUMAN && c->done) {
        if (wf_cli_show_pending(cli, response))
            return WF_CLI_EXIT_OK;
        wf_cli_line(cli, c->done, response);
        wf_cli_tell_no_quorum(cli, response);
    } else {
        struct wf_err err;
        if (wf_print(&cli->printer, response, c->view, &err) != WF_OK)
            return wf_cli_report_local(cli, &err);
    }
    if (cli->printer.format == WF_PRINT_HUMAN) {
        if (c->next)
            wf_cli_hint(cli, c->next, response);
        const char *token = text_of(response, "next_page_token");
        if (token && *token)
            put_again(cli, token);
        tell_incomplete(cli, response);
    }
    return WF_CLI_EXIT_OK;
}

bool wf_cli_agree(struct wf_cli *cli, const char *question)
{
    char answer[16];
    fputs(question, cli->err);
    fflush(cli->err);
    return fgets(answer, sizeof answer, cli->in) && strncasecmp(answer, "y", 1) == 0;
}

static int ask(struct wf_cli *cli)
{
    if (wf_cli_agree(cli, "Continue? [y/N] "))
        return WF_CLI_EXIT_OK;
    fputs("Nothing was changed.\n", cli->err);
    return WF_CLI_EXIT_USAGE;
}

int wf_cli_confirm(struct wf_cli *cli)
{
    const struct wf_cli_command *c = cli->args.command;
    if (!(c->traits & WF_CLI_CONFIRM) || cli->yes)
        return WF_CLI_EXIT_OK;
    WF_SCOPED_BUF(line, LINE_MAX_BYTES);
    wf_text_fill(&line, c->warning, NULL, &cli->args, cli->printer.now);
    wf_cli_say(cli, "", wf_buf_text(&line));
    if (!cli->terminal_in) {
        wf_cli_say(cli, "watchfire: ",
                   "nothing was changed: there is no terminal to ask; repeat it with -y");
        return WF_CLI_EXIT_USAGE;
    }
    return ask(cli);
}

int wf_cli_ask_to_continue(struct wf_cli *cli)
{
    return wf_cli_was_typed(cli) ? ask(cli) : WF_CLI_EXIT_OK;
}

static const Wf__ReadInfo *read_info(const ProtobufCMessage *response)
{
    return (const void *)wf_field_message(response, "read");
}

// Ask for the newest data. While it is not available, show a person the data that a node has. If
// the result is WF_CLI_EXIT_OK with a response, the response must still be shown.
static int call_and_show_meanwhile(struct wf_cli *cli, ProtobufCMessage *request,
                                   ProtobufCMessage **response, wf_cli_show_fn show)
{
    char path[PATH_SIZE];
    int code = WF_CLI_EXIT_OK;
    if (!wf_cli_client(cli, &code))
        return code;
    struct wf_client_error err = WF_CLIENT_ERROR_INIT;
    method_path(cli->args.command, path);
    int rc = wf_cli_look(cli, path, request, response, &err);
    bool silent = rc == WF_CLIENT_UNAVAILABLE || rc == WF_CLIENT_DEADLINE_EXCEEDED;
    if (rc != WF_CLIENT_OK && !silent)
        code = wf_cli_report_call(cli, &err, NULL);
    wf_client_error_clear(&err);
    const Wf__ReadInfo *info = rc == WF_CLIENT_OK ? read_info(*response) : NULL;
    if (!silent && (!(info && info->stale) || cli->told_stale))
        return code;
    uint64_t seen = info ? info->seq : 0;
    if (info) {
        show(cli, *response);
        wf_cli_aside(cli, "checking for newer data");
        protobuf_c_message_free_unpacked(*response, NULL);
        *response = NULL;
    }
    code = wf_cli_call(cli, request, response);
    info = code == WF_CLI_EXIT_OK ? read_info(*response) : NULL;
    if (seen && info && info->seq == seen) {
        if (!info->stale)
            wf_cli_aside(cli, "the data above is current");
        protobuf_c_message_free_unpacked(*response, NULL);
        *response = NULL;
    } else if (seen && info) {
        fputs("\n", cli->out);
    }
    return code;
}

// Returns true if a person waits for a read that may be stale and did not ask for stale data.
static bool may_show_meanwhile(const struct wf_cli *cli, const ProtobufCMessage *request)
{
    return wf_cli_is_interactive(cli) &&
           protobuf_c_message_descriptor_get_field_by_name(request->descriptor, "read") &&
           !wf_cli_args_get(&cli->args, "stale");
}

int wf_cli_run_shown(struct wf_cli *cli, wf_cli_show_fn show)
{
    ProtobufCMessage *request;
    int code = wf_cli_request(cli, &request);
    return code == WF_CLI_EXIT_OK ? wf_cli_run_request(cli, request, show) : code;
}

int wf_cli_send(struct wf_cli *cli, ProtobufCMessage *request, wf_cli_show_fn show)
{
    ProtobufCMessage *response = NULL;
    int code =
        wf_cli_needs_review(cli, request) ? wf_cli_review(cli, request, NULL) : wf_cli_confirm(cli);
    if (code == WF_CLI_EXIT_OK && wf_cli_spans_pages(request))
        code = wf_cli_call_joined(cli, request, &response);
    else if (code == WF_CLI_EXIT_OK)
        code = may_show_meanwhile(cli, request)
                   ? call_and_show_meanwhile(cli, request, &response, show)
                   : wf_cli_call(cli, request, &response);
    if (code == WF_CLI_EXIT_OK && response && wf_cli_page_is_short(request, response)) {
        protobuf_c_message_free_unpacked(response, NULL);
        code = wf_cli_call_joined(cli, request, &response);
    }
    if (code == WF_CLI_EXIT_OK && response &&
        (code = wf_cli_check_user_filter(cli, request, response)) != WF_CLI_EXIT_OK)
        protobuf_c_message_free_unpacked(response, NULL);
    if (code != WF_CLI_EXIT_OK || !response)
        return code;
    code = show(cli, response);
    wf_cli_tell_of_orphans(cli, response);
    wf_cli_warn_of_risks(cli, response);
    wf_cli_warn_of_conflicts(cli, response);
    wf_cli_warn_of_silenced(cli, response);
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}

int wf_cli_run_request(struct wf_cli *cli, ProtobufCMessage *request, wf_cli_show_fn show)
{
    int code = wf_cli_send(cli, request, show);
    protobuf_c_message_free_unpacked(request, NULL);
    return code;
}

int wf_cli_default_run(struct wf_cli *cli)
{
    return wf_cli_run_shown(cli, wf_cli_show);
}

// --- the whole run -------------------------------------------------------------------------------

static unsigned terminal_width(FILE *out)
{
    struct winsize size;
    if (!isatty(fileno(out)) || ioctl(fileno(out), TIOCGWINSZ, &size) != 0)
        return 0;
    return size.ws_col;
}

static bool is_terminal(FILE *f)
{
    return fileno(f) >= 0 && isatty(fileno(f));
}

static void set_up(struct wf_cli *cli)
{
    const char *no_color = getenv("NO_COLOR"), *term = getenv("TERM");
    bool json = wf_cli_args_get(&cli->args, "json"), yaml = wf_cli_args_get(&cli->args, "yaml");
    cli->quiet = wf_cli_args_get(&cli->args, "quiet");
    cli->yes = wf_cli_args_get(&cli->args, "yes");
    cli->terminal_in = is_terminal(cli->in);
    cli->terminal_out = is_terminal(cli->out);
    cli->terminal_err = is_terminal(cli->err);
    cli->printer =
        (struct wf_printer){.out = cli->out,
                            .format = json   ? WF_PRINT_JSON
                                      : yaml ? WF_PRINT_YAML
                                             : WF_PRINT_HUMAN,
                            .schema = cli->schema,
                            .now = wf_clock_unix_ms(),
                            .width = is_terminal(cli->out) ? terminal_width(cli->out) : 0,
                            .color = is_terminal(cli->out) && !(no_color && no_color[0]) &&
                                     !(term && strcmp(term, "dumb") == 0)};
}

static int usage_error(struct wf_cli *cli, const struct wf_err *err, int argc, char *const argv[])
{
    const struct wf_cli_command *c = cli->args.command;
    wf_cli_say(cli, "watchfire: ", err->msg);
    if (cli->args.misplaced) {
        wf_cli_instruct(cli, c->instead);
        return WF_CLI_EXIT_USAGE;
    }
    if (cli->args.unknown && wf_cli_guess(cli->err, argc, argv, cli->args.unknown))
        return WF_CLI_EXIT_USAGE;
    fprintf(cli->err, "See: watchfire help%s%s%s%s\n", cli->args.noun ? " " : "",
            cli->args.noun ? cli->args.noun : "", c && c->verb ? " " : "",
            c && c->verb ? c->verb : "");
    return WF_CLI_EXIT_USAGE;
}

static void warn_of_token(struct wf_cli *cli)
{
    const char *token = wf_cli_args_get(&cli->args, "token");
    if (token && token[0] != '@' && !cli->quiet)
        wf_cli_say(cli, "watchfire: ",
                   "other users can read the token in the process list; use --token @FILE or "
                   "WATCHFIRE_TOKEN");
}

static int build_and_send(struct wf_cli *cli, const struct wf_cli_command *c)
{
    ProtobufCMessage *request;
    int code = wf_cli_request(cli, &request);
    if (code != WF_CLI_EXIT_OK)
        return code;
    code = c->send ? c->send(cli, request)
                   : wf_cli_send(cli, request, c->show ? c->show : wf_cli_show);
    protobuf_c_message_free_unpacked(request, NULL);
    return code;
}

static int run_command(struct wf_cli *cli)
{
    const struct wf_cli_command *c = cli->args.command;
    struct wf_err err;
    if (!cli->args.noun && !wf_cli_args_get(&cli->args, "help")) {
        wf_help_print_daily(cli->out);
        return WF_CLI_EXIT_OK;
    }
    if (wf_cli_args_get(&cli->args, "help") || !c) {
        wf_help_print(cli->out, cli->args.noun, c);
        return wf_cli_args_get(&cli->args, "help") ? WF_CLI_EXIT_OK : WF_CLI_EXIT_USAGE;
    }
    if (wf_cli_args_get(&cli->args, "json") && wf_cli_args_get(&cli->args, "yaml")) {
        wf_fail(&err, WF_INVALID_ARGUMENT, "give --json or --yaml, not both");
        return usage_error(cli, &err, 0, NULL);
    }
    struct wf_schema_source source = wf_schema_embedded();
    if (wf_schema_new(&source, &cli->schema, &err) != WF_OK ||
        (c->service && wf_cli_config_load(&cli->config, &cli->args, getenv, &err) != WF_OK))
        return wf_cli_report_local(cli, &err);
    set_up(cli);
    warn_of_token(cli);
    wf_cli_warn_of_bare_numbers(cli);
    int code;
    if ((c->traits & WF_CLI_OPEN_INCIDENT) && !wf_cli_args_get(&cli->args, c->params->name) &&
        !wf_cli_choose_incident(cli, &code))
        return code;
    code = c->run ? c->run(cli) : build_and_send(cli, c);
    if (code == WF_CLI_DRY_RUN_DONE)
        code = WF_CLI_EXIT_OK;
    if (code == WF_CLI_EXIT_OK)
        wf_cli_refresh_endpoints(cli);
    return code;
}

int wf_cli_main(int argc, char *const argv[], FILE *in, FILE *out, FILE *err)
{
    if (argc == 3 && strcmp(argv[1], WF_COMPLETE_COMMAND) == 0)
        return wf_cli_suggest(argv[2], out) ? WF_CLI_EXIT_OK : WF_CLI_EXIT_NOT_FOUND;
    struct wf_cli cli = {.in = in,
                         .out = out,
                         .err = err,
                         .began = wf_clock_mono_ns(),
                         .width_err = terminal_width(err)};
    struct wf_err why;
    int code = wf_cli_args_parse(&cli.args, argc, argv, &why) == WF_OK
                   ? run_command(&cli)
                   : usage_error(&cli, &why, argc, argv);
    if ((fflush(out) != 0 || ferror(out)) && code == WF_CLI_EXIT_OK) {
        fputs("watchfire: cannot write the output\n", err);
        code = WF_CLI_EXIT_LOCAL;
    }
    wf_client_free(cli.client);
    wf_schema_free(cli.schema);
    protobuf_c_message_free_unpacked(cli.preview, NULL);
    wf_client_config_free(&cli.config);
    wf_cli_args_free(&cli.args);
    return code;
}
