// SPDX-License-Identifier: Apache-2.0
// Tells a person why something failed, what to do about it, and what comes next.
#include <stdarg.h>
#include <string.h>

#include "cli/core/cli.h"
#include "cli/core/discovery.h"
#include "cli/core/warnings/findings.h"
#include "cli/core/output/text.h"
#include "cli/core/output/wrap.h"

enum { LINE_MAX_BYTES = 64 * 1024 };
static const wf_mono_ns GRUMBLE_NS = 2000000000;
static const char NEXT[] = "Next: ", SELF[] = "watchfire: ";
#define NOBODY_THERE                                                                               \
    "is watchfired running there? Set the servers to contact with --endpoint,\n"                   \
    "WATCHFIRE_ENDPOINTS or the configuration file"
#define PARKED                                                                                     \
    "that server runs and pages by itself; its log says what it needs.\n"                          \
    "See \"When Watchfire itself is the fault\" in docs/operate/degraded-mode.md"
#define ANOTHER_TOKEN                                                                              \
    "create another, with a certificate or as an admin: watchfire token create NAME"

#define NEW_CERTIFICATE                                                                            \
    "issue a new certificate, on the CA's machine:\n"                                              \
    "watchfire init --ca DIR --add-user NAME --force"
#define NEW_NODE_CERTIFICATE                                                                       \
    "connect by the server's name; if DNS is down, add it to /etc/hosts. If the\n"                 \
    "server has moved, restart `watchfired serve` with its new --advertise. For a server\n"        \
    "from `watchfire init`, issue a new certificate on the CA's machine:\n"                        \
    "watchfire init --ca DIR --add-node NAME@REGION=HOST:PORT --force"
#define RENEWAL                                                                                    \
    "renew the server's certificate, copy it there, and reload; on the CA's machine:\n"            \
    "watchfire init --ca DIR --renew NAME"

#define STATUS_TELLS "watchfire cluster status shows what a server sees"
static const char SEE_STATUS[] = STATUS_TELLS "; reads work with --stale";

// Returns advice for a person, as commands of this program, or NULL. If a call got no answer or the
// caller is unknown, the advice depends on the code.
static const char *advice_for(const struct wf_client_error *err)
{
    static const struct {
        enum wf_reason reason;
        const char *advice;
    } known[] = {
        {WF_WHY_STALE_EPOCH,
         "the incident commander has changed; check with watchfire ic who INCIDENT"},
        {WF_WHY_DRAFT_FINDINGS, "change the draft, or post it as it is with --override"},
        {WF_WHY_CONNECT_FAILED, NOBODY_THERE},
        {WF_WHY_NO_QUORUM, "page, ack and reads with --stale still work; watchfire cluster status\n"
                           "shows which servers are missing"},
        {WF_WHY_NOT_BEGUN,
         "a new cluster starts when all initial members are running; the servers' logs name\n"
         "any that is missing"},
        {WF_WHY_RESOLVE_FAILED,
         "check the hostname in --endpoint, WATCHFIRE_ENDPOINTS or the configuration file;\n"
         "if DNS is down, add the hostname to /etc/hosts"},
        {WF_WHY_UNKNOWN_INCIDENT, "watchfire incident list shows them"},
        {WF_WHY_UNKNOWN_SITREP, "watchfire sitrep list INCIDENT shows them"},
        {WF_WHY_UNKNOWN_TASK, "watchfire task list INCIDENT shows them"},
        {WF_WHY_UNKNOWN_EVENT, "watchfire log show INCIDENT --all shows them"},
        {WF_WHY_OTHER_RECORD, "watchfire log show shows where it ends"},
        {WF_WHY_NO_ROLE, "if no admin can, see docs/runbooks/no-admin.md"},
        {WF_WHY_TOKEN_EXPIRED, ANOTHER_TOKEN},
        {WF_WHY_TOKEN_REVOKED, ANOTHER_TOKEN},
        {WF_WHY_CERTIFICATE_REFUSED,
         "if the certificate is new, check the clocks of the servers first, and ask an\n"
         "admin to check `watchfire cluster revoked`; otherwise\n" NEW_CERTIFICATE},
        {WF_WHY_CERTIFICATE_REVOKED, NEW_CERTIFICATE},
        {WF_WHY_CERTIFICATE_OTHER_NAME, NEW_NODE_CERTIFICATE},
        {WF_WHY_CERTIFICATE_UNKNOWN_CA, "is it the cluster's CA (--ca), and the right address?"},
        {WF_WHY_TOO_FEW_VOTERS,
         "to replace a member, add its successor first: see docs/operate/membership.md\n"
         "to keep only one server: watchfire cluster shrink NAME"},
    };
    for (size_t i = 0; i < sizeof known / sizeof known[0]; i++)
        if (wf_reason_is(err->reason, known[i].reason))
            return known[i].advice;
    if (wf_reason_is(err->reason, WF_WHY_UNKNOWN_TOKEN))
        return err->code == WF_CLIENT_UNAUTHENTICATED ? ANOTHER_TOKEN
                                                      : "watchfire token list shows them";
    if (wf_reason_is(err->reason, WF_WHY_CERTIFICATE_EXPIRED)) // of the node, or else of the caller
        return err->code == WF_CLIENT_UNAUTHENTICATED ? RENEWAL : NEW_CERTIFICATE;
    if (err->code == WF_CLIENT_UNAUTHENTICATED)
        return "provide a certificate (--cert, --key) or a token (--token)";
    if (err->code == WF_CLIENT_UNIMPLEMENTED)
        return "the server may be older than this CLI: watchfire cluster status shows its version";
    if (err->code == WF_CLIENT_UNAVAILABLE || err->code == WF_CLIENT_DEADLINE_EXCEEDED)
        return SEE_STATUS;
    return NULL;
}

// Print the command that withdraws the offer that is in the way.
static void put_withdrawal(struct wf_cli *cli)
{
    const char *group = wf_cli_args_get(&cli->args, "group");
    bool command = strcmp(cli->args.command->noun, "ic") == 0;
    WF_SCOPED_BUF(line, LINE_MAX_BYTES);
    wf_text_fill_command(&line,
                         command ? "watchfire ic withdraw {INCIDENT}"
                                 : "watchfire role withdraw {INCIDENT} {ROLE}",
                         NULL, &cli->args, cli->printer.now);
    if (group) {
        wf_buf_puts(&line, " --group ");
        wf_text_quote(&line, group);
    }
    fprintf(cli->err, "%s\n", wf_buf_text(&line));
}

// A copy of the admin's directory from the first start lists only the first server.
static void put_endpoints(struct wf_cli *cli)
{
    const struct wf_client_config *c = &cli->config;
    WF_SCOPED_BUF(text, LINE_MAX_BYTES);
    wf_buf_puts(&text, "no server answered at");
    for (unsigned i = 0; i < c->n_endpoints; i++)
        wf_buf_printf(&text, "%s %s", i > 0 ? "," : "", c->endpoints[i]);
    wf_buf_puts(&text, ". If the cluster has other servers, name one to update this list:");
    wf_cli_say(cli, "", wf_buf_text(&text));
    wf_buf_reset(&text);
    wf_text_quote(&text, c->path);
    fprintf(cli->err, "watchfire cluster status --config %s --endpoint HOST:PORT\n",
            wf_buf_text(&text));
}

void wf_cli_advise(struct wf_cli *cli, const struct wf_client_error *err)
{
    const char *advice = advice_for(err);
    const struct wf_cli_command *c = cli->args.command;
    if (advice == SEE_STATUS && c && (c->traits & WF_CLI_SHOWS_STATUS))
        advice = wf_reason_is(err->reason, WF_WHY_NO_LEADER) ? PARKED : NOBODY_THERE;
    if (advice == SEE_STATUS && cli->repeatable)
        advice = NULL; // a repetition helps more
    if (advice == SEE_STATUS &&
        (wf_reason_is(err->reason, WF_WHY_FENCED) || (c && wf_cli_args_get(&cli->args, "stale"))))
        advice = STATUS_TELLS; // a fenced node refuses stale reads, too
    if (wf_reason_is(err->reason, WF_WHY_UNKNOWN_USER) && c && strcmp(c->noun, "policy") == 0)
        advice = "a step names a schedule as schedule:NAME, and a team as team:NAME";
    if (advice && !cli->quiet)
        wf_cli_say(cli, "", advice);
    if (wf_reason_is(err->reason, WF_WHY_CONNECT_FAILED) && !cli->quiet &&
        wf_cli_uses_automatic_endpoints(cli))
        put_endpoints(cli);
    if (wf_reason_is(err->reason, WF_WHY_OFFER_OPEN) && c && !cli->quiet)
        put_withdrawal(cli);
}

// --- violations ----------------------------------------------------------------------------------

// Returns the parameter that has set a field of the request, also for an item of a list. NULL:
// none.
static const struct wf_cli_param *param_of(const struct wf_cli *cli, const char *field)
{
    const struct wf_cli_command *c = cli->args.command;
    for (const struct wf_cli_param *p = c ? c->params : NULL; p && p->name; p++) {
        size_t n = p->field ? strlen(p->field) : 0;
        if (n > 0 && strncmp(field, p->field, n) == 0 && strchr("[", field[n]))
            return p;
    }
    return NULL;
}

// Append the sentence about a field. It usually begins with the field's name, which is replaced by
// the name of the parameter.
static void put_violation(struct wf_cli *cli, const char *field, const char *said,
                          struct wf_buf *out)
{
    const struct wf_cli_param *p = param_of(cli, field);
    const char *dot = strrchr(field, '.'), *name = dot ? dot + 1 : field;
    size_t n = strcspn(name, "[");
    if (p) {
        bool begins = strncmp(said, name, n) == 0 && strchr(" :[", said[n]);
        wf_buf_printf(out, "%s%s%s", p->flag ? "--" : "", p->flag ? wf_cli_flag_name(p) : p->name,
                      begins ? "" : ": ");
        said += begins ? n : 0;
        if (*said == '[') // the index in the list: the rest names the value
            said += strcspn(said, "]") + 1;
    }
    wf_text_clean(out, said, strlen(said), true);
}

// Returns the field that a sentence begins with, if no violation names one: "owner kim lists ...".
// Returns "" if there is none.
static const char *field_said(const struct wf_cli *cli, const char *said)
{
    const struct wf_cli_command *c = cli->args.command;
    for (const struct wf_cli_param *p = c ? c->params : NULL; p && p->name; p++) {
        size_t n = p->field ? strlen(p->field) : 0;
        if (n > 0 && strncmp(said, p->field, n) == 0 && said[n] == ' ')
            return p->field;
    }
    return "";
}

static void put_line(struct wf_cli *cli, struct wf_buf *text, const char *reason)
{
    if (*reason)
        wf_buf_printf(text, " (%s)", reason);
    const char *s = wf_buf_cstr(text);
    wf_cli_say(cli, SELF, s ? s : "out of memory");
    wf_buf_reset(text);
}

int wf_cli_report_call(struct wf_cli *cli, const struct wf_client_error *err, const char *draft)
{
    const Wf__ErrorDetail *d = err->detail;
    const char *reason = err->reason[0] ? err->reason : wf_client_code_name(err->code);
    WF_SCOPED_BUF(text, LINE_MAX_BYTES);
    size_t told = 0;
    for (size_t i = 0; d && i < d->n_violations; i++) {
        const Wf__Violation *v = d->violations[i];
        const char *said = v->message[0] || d->n_violations > 1 ? v->message : err->message;
        if (!said[0])
            continue;
        put_violation(cli, v->field, said, &text);
        put_line(cli, &text, v->reason[0] ? v->reason : reason);
        told++;
    }
    if (told == 0) {
        put_violation(cli, field_said(cli, err->message), err->message, &text);
        put_line(cli, &text, reason);
    }
    if (draft && d && d->n_findings > 0)
        wf_findings_print(cli->err, draft, d->findings, d->n_findings, cli->width_err,
                          cli->terminal_err && cli->printer.color);
    wf_cli_advise(cli, err);
    return (int)wf_cli_exit_of_call(err->code, err->reason);
}

int wf_cli_report_local(struct wf_cli *cli, const struct wf_err *err)
{
    char text[sizeof err->msg], *rest = text, *line;
    snprintf(text, sizeof text, "%s", err->msg);
    while ((line = strsep(&rest, "\n"))) // a line for each thing that is wrong
        wf_cli_say(cli, SELF, line);
    return (int)wf_cli_exit_of_local(err->code);
}

// --- lines ---------------------------------------------------------------------------------------

void wf_cli_say(struct wf_cli *cli, const char *begin, const char *text)
{
    fflush(cli->out); // keeps the order if both streams are one pipe
    fputs(begin, cli->err);
    wf_wrap_print(cli->err, text, (unsigned)strlen(begin), cli->width_err);
}

void wf_cli_line(struct wf_cli *cli, const char *text, const ProtobufCMessage *response)
{
    WF_SCOPED_BUF(line, LINE_MAX_BYTES);
    wf_text_fill(&line, text, response, &cli->args, cli->printer.now);
    wf_wrap_print(cli->out, wf_buf_text(&line), 0, cli->printer.width);
}

void wf_cli_instruct(struct wf_cli *cli, const char *text)
{
    WF_SCOPED_BUF(line, LINE_MAX_BYTES);
    wf_text_fill_command(&line, text, NULL, &cli->args, cli->printer.now);
    fprintf(cli->err, "%s\n", wf_buf_text(&line));
}

void wf_cli_hint(struct wf_cli *cli, const char *text, const ProtobufCMessage *response)
{
    fflush(cli->out);
    if (cli->quiet)
        return;
    WF_SCOPED_BUF(line, LINE_MAX_BYTES);
    wf_text_fill_command(&line, text, response, &cli->args, cli->printer.now);
    fputs(NEXT, cli->err);
    wf_wrap_print(cli->err, wf_buf_text(&line), sizeof NEXT - 1, 0);
}

void wf_cli_aside(struct wf_cli *cli, const char *fmt, ...)
{
    char text[LINE_MAX_BYTES / 16];
    va_list args;
    if (cli->quiet)
        return;
    va_start(args, fmt);
    vsnprintf(text, sizeof text, fmt, args);
    va_end(args);
    WF_SCOPED_BUF(clean, LINE_MAX_BYTES);
    wf_text_clean(&clean, text, strlen(text), true);
    wf_buf_putc(&clean, ')');
    const char *s = wf_buf_cstr(&clean);
    wf_cli_say(cli, "(", s ? s : ")");
}

void wf_cli_grumble(struct wf_cli *cli, const char *why)
{
    wf_mono_ns waited = wf_clock_mono_ns() - cli->began;
    if (!cli->terminal_err || cli->quiet || waited < GRUMBLE_NS || waited < cli->patience ||
        strncmp(cli->grumbled, why, sizeof cli->grumbled - 1) == 0)
        return;
    cli->patience = 2 * waited;
    snprintf(cli->grumbled, sizeof cli->grumbled, "%s", why);
    wf_cli_aside(cli, "%s; still trying", cli->grumbled);
}
