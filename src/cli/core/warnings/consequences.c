// SPDX-License-Identifier: Apache-2.0
#include "cli/core/warnings/consequences.h"

#include <glib.h>

#include "cli/core/output/wrap.h"
#include "cli/core/terminal_call.h"
#include "cli/core/warnings/shift_report.h"
#include "proto/fields.h"
#include "proto/previewable.h"

enum { WAIT_MS = 5000 }; // the longest delay of a write
enum { SHOWN_BEFORE_WRITE = 20 };

bool wf_cli_needs_review(const struct wf_cli *cli, const ProtobufCMessage *request)
{
    bool internal_dry_run = wf_field_flag(request, "dry_run") && !wf_cli_is_dry_run(cli);

    return !cli->reviewed && !internal_dry_run && wf_previewable_request(request->descriptor) &&
           wf_cli_changes_configuration(cli->args.command);
}

bool wf_cli_may_ask(const struct wf_cli *cli)
{
    return !cli->yes && cli->terminal_in && cli->terminal_err && wf_cli_is_interactive(cli);
}

int wf_cli_refusal_code(const Wf__PreviewChangesResponse *r)
{
    const Wf__Consequence *first = r->n_consequences > 0 ? r->consequences[0] : NULL;

    if (!first || !first->refusal)
        return WF_CLI_EXIT_OK;
    return first->status_code == 0
               ? WF_CLI_EXIT_REFUSED
               : (int)wf_cli_exit_of_call((int)first->status_code, first->refusal->reason);
}

// Returns NULL after a failure. A timeout of 0 is the client's.
static Wf__PreviewChangesResponse *preview(struct wf_cli *cli,
                                           const ProtobufCMessage *const *requests, size_t n,
                                           bool as_admin, unsigned timeout_ms,
                                           struct wf_client_error *err)
{
    const struct wf_client_call_options options = {.size = sizeof options,
                                                   .timeout_ms = timeout_ms};
    Wf__PreviewChangesRequest q = WF__PREVIEW_CHANGES_REQUEST__INIT;
    g_autoptr(GPtrArray) calls = g_ptr_array_new_with_free_func(g_free);
    ProtobufCMessage *response = NULL;

    for (size_t i = 0; i < n; i++) {
        Wf__PreviewedCall *call =
            g_malloc(sizeof *call + protobuf_c_message_get_packed_size(requests[i]));
        uint8_t *packed = (uint8_t *)(call + 1);
        wf__previewed_call__init(call);
        call->method = wf_previewable_request(requests[i]->descriptor)->method;
        call->request = (ProtobufCBinaryData){protobuf_c_message_pack(requests[i], packed), packed};
        g_ptr_array_add(calls, call);
    }
    q.calls = (Wf__PreviewedCall **)calls->pdata;
    q.n_calls = n;
    q.as_admin = as_admin;
    (void)wf_client_call(cli->client, WF_CLI_PREVIEW_CHANGES, &q.base, &response, &options, err);
    return (Wf__PreviewChangesResponse *)response;
}

static void print_consequence(FILE *out, unsigned width, const Wf__Consequence *c)
{
    const char *label = c->severity == WF__CONSEQUENCE_SEVERITY__NOTICE ? "Note: " : "Warning: ";

    wf_cli_put_clean(out, c->refusal ? "The server will refuse this: " : label, c->description,
                     width);
}

// --- with --dry-run ---

// Reports a refusal as the write would, with the names of the command's flags.
static void report_refusal(struct wf_cli *cli, const Wf__Consequence *c)
{
    struct wf_client_error err = WF_CLIENT_ERROR_INIT;
    Wf__ErrorDetail detail = WF__ERROR_DETAIL__INIT;
    Wf__Violation v = *c->refusal, *violations[] = {&v};
    const char *dot = strchr(v.field, '.'); // after "calls[0]"

    v.field = dot ? dot + 1 : "";
    detail.violations = violations;
    detail.n_violations = 1;
    err.code = c->status_code != 0 ? (int)c->status_code : WF_CLIENT_INVALID_ARGUMENT;
    err.detail = &detail;
    g_strlcpy(err.reason, v.reason, sizeof err.reason);
    (void)wf_cli_report_call(cli, &err, NULL);
}

static int print_dry_run(struct wf_cli *cli, const Wf__PreviewChangesResponse *r)
{
    FILE *out = cli->quiet ? cli->err : cli->out;
    struct wf_err err;

    if (!cli->quiet && cli->printer.format != WF_PRINT_HUMAN)
        return wf_print(&cli->printer, &r->base, NULL, &err) == WF_OK
                   ? WF_CLI_DRY_RUN_DONE
                   : wf_cli_report_local(cli, &err);
    for (size_t i = 0; i < r->n_consequences; i++)
        print_consequence(out, cli->printer.width, r->consequences[i]);
    if (r->total > r->n_consequences)
        (void)fprintf(out, "Consequences not shown: %zu\n", r->total - r->n_consequences);
    if (!cli->quiet)
        (void)fputs("Dry run: the change is valid. Nothing was changed.\n", out);
    return WF_CLI_DRY_RUN_DONE;
}

// Only --dry-run goes on to try a change that the caller's role does not allow.
static Wf__PreviewChangesResponse *preview_for_caller(struct wf_cli *cli,
                                                      const ProtobufCMessage *request,
                                                      unsigned timeout_ms,
                                                      struct wf_client_error *err)
{
    Wf__PreviewChangesResponse *r = preview(cli, &request, 1, false, timeout_ms, err);

    if (r && wf_cli_is_dry_run(cli) && wf_cli_refusal_code(r) != WF_CLI_EXIT_OK &&
        wf_reason_is(r->consequences[0]->refusal->reason, WF_WHY_ROLE_TOO_LOW)) {
        wf_cli_say(cli, "Warning: ",
                   "your access level does not allow this change, so it is checked as if an admin "
                   "made it.");
        wf__preview_changes_response__free_unpacked(r, NULL);
        r = preview(cli, &request, 1, true, timeout_ms, err);
    }
    return r;
}

static int dry_run(struct wf_cli *cli, const ProtobufCMessage *request)
{
    struct wf_client_error err = WF_CLIENT_ERROR_INIT;
    Wf__PreviewChangesResponse *r = preview_for_caller(cli, request, 0, &err);
    int code = r ? wf_cli_refusal_code(r) : wf_cli_report_call(cli, &err, NULL);

    for (size_t i = 0; r && i < r->n_consequences && r->consequences[i]->refusal; i++)
        report_refusal(cli, r->consequences[i]);
    if (r && code == WF_CLI_EXIT_OK)
        code = print_dry_run(cli, r);
    wf__preview_changes_response__free_unpacked(r, NULL);
    wf_client_error_clear(&err);
    return code;
}

// --- before a write ---

static bool response_has(const struct wf_cli *cli, const char *field)
{
    return protobuf_c_message_descriptor_get_field_by_name(wf_cli_response_type(cli->args.command),
                                                           field) != NULL;
}

// Omits what only restates the command, and what the write's own response will say. That includes a refusal, unless a
// question comes first. The write is sent anyway, because a repeated request ID can still succeed.
static bool is_shown(const struct wf_cli *cli, const Wf__Consequence *c, bool shifts_shown)
{
    if (c->refusal)
        return (cli->args.command->traits & WF_CLI_CONFIRM) && wf_cli_may_ask(cli);
    if (c->severity != WF__CONSEQUENCE_SEVERITY__NOTICE)
        return true;
    return wf_cli_for_people(cli) && c->kind != WF__CONSEQUENCE_KIND__RULES_CHANGED &&
           !(c->kind == WF__CONSEQUENCE_KIND__SHIFTS_CHANGED && shifts_shown) &&
           !(c->added && response_has(cli, "risks"));
}

// `settings set --domain none` has a question of its own.
static bool was_confirmed(const struct wf_cli *cli, const Wf__Consequence *c)
{
    return c->kind == WF__CONSEQUENCE_KIND__SETTING_REMOVED && !cli->yes && c->n_fields > 0 &&
           g_str_equal(c->fields[0], "domain");
}

// Returns true if there is a warning.
static bool announce(struct wf_cli *cli, const Wf__PreviewChangesResponse *r, bool shifts_shown)
{
    size_t shown = 0, omitted = r->total - MIN(r->total, r->n_consequences);
    bool warned = false;

    for (size_t i = 0; i < r->n_consequences; i++) {
        const Wf__Consequence *c = r->consequences[i];
        if (was_confirmed(cli, c))
            continue;
        warned |= c->severity == WF__CONSEQUENCE_SEVERITY__WARNING;
        if (!is_shown(cli, c, shifts_shown))
            continue;
        // Hundreds of one kind must not hide the next kind.
        if (shown++ < SHOWN_BEFORE_WRITE || wf_cli_is_dry_run(cli) ||
            c->kind != r->consequences[i - 1]->kind)
            print_consequence(cli->err, cli->width_err, c);
        else
            omitted++;
    }
    if (omitted > 0 && (shown > 0 || r->unpageable || wf_cli_for_people(cli)))
        (void)fprintf(cli->err, "Consequences not shown: %zu\n", omitted);
    return warned;
}

static void announce_failure(struct wf_cli *cli, const struct wf_client_error *err)
{
    bool write_fails_too = err->code == WF_CLIENT_UNAUTHENTICATED ||
                           err->code == WF_CLIENT_PERMISSION_DENIED ||
                           wf_reason_is(err->reason, WF_WHY_CONNECT_FAILED) ||
                           wf_reason_is(err->reason, WF_WHY_NO_QUORUM);

    if (!write_fails_too && wf_cli_for_people(cli))
        wf_cli_aside(cli, "the consequences of this change are unknown: %s", err->message);
}

void wf_cli_announce_equivalent(struct wf_cli *cli, const ProtobufCMessage *const *requests,
                                size_t n, bool shifts_shown)
{
    struct wf_client_error err = WF_CLIENT_ERROR_INIT;

    (void)fflush(cli->out);
    Wf__PreviewChangesResponse *r = preview(cli, requests, n, wf_cli_is_dry_run(cli), 0, &err);
    if (!r)
        announce_failure(cli, &err);
    else if (wf_cli_refusal_code(r) != WF_CLI_EXIT_OK) // the write itself may succeed
        wf_cli_aside(cli, "the consequences of this change are unknown: %s",
                     r->consequences[0]->description);
    else
        (void)announce(cli, r, shifts_shown);
    wf__preview_changes_response__free_unpacked(r, NULL);
    wf_client_error_clear(&err);
}

int wf_cli_review(struct wf_cli *cli, const ProtobufCMessage *request, const char *concern)
{
    struct wf_client_error err = WF_CLIENT_ERROR_INIT;
    unsigned timeout = cli->config.timeout_ms;
    int code = WF_CLI_EXIT_OK;

    if (!wf_cli_client(cli, &code))
        return code;
    // Where --dry-run sets a field of the request, the method's own response is the result.
    if (wf_cli_is_dry_run(cli) && !wf_field_flag(request, "dry_run"))
        return dry_run(cli, request);
    cli->reviewed = true;
    cli->yes |= wf_cli_is_dry_run(cli);
    (void)fflush(cli->out);
    if (concern)
        wf_cli_put_clean(cli->err, "Warning: ", concern, cli->width_err);
    Wf__PreviewChangesResponse *r = preview_for_caller(
        cli, request, timeout > 0 ? MIN(WAIT_MS, timeout / 2 + 1) : WAIT_MS, &err);
    bool warned = (r && announce(cli, r, response_has(cli, "shift_report"))) || concern;
    if (!r)
        announce_failure(cli, &err);
    protobuf_c_message_free_unpacked(cli->preview, NULL);
    cli->preview = (ProtobufCMessage *)r;
    wf_client_error_clear(&err);
    if (cli->args.command->traits & WF_CLI_CONFIRM)
        return wf_cli_confirm(cli);
    return warned && wf_cli_may_ask(cli) ? wf_cli_ask_to_continue(cli) : WF_CLI_EXIT_OK;
}
