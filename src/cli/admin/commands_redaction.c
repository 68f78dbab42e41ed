// SPDX-License-Identifier: Apache-2.0
// `watchfire log redact`, `log redactions` and `user erase`.
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/core/cli.h"
#include "cli/core/commands/command_params.h"
#include "cli/core/input/prompt.h"
#include "cli/core/warnings/shift_report.h"
#include "watchfire/v1/redaction.pb-c.h"

#define REDACTION_CALL(m) .service = &wf__redaction_service__descriptor, .method = m
#define METHOD(m)         "/watchfire.v1.RedactionService/" m

enum { INPUT_MAX = 65536, POLL_US = 500000, RECENT_JOBS = 20 };

static int refuse(struct wf_cli *cli, enum wf_code code, const char *message)
{
    struct wf_err err;

    wf_fail(&err, code, "%s", message);
    return wf_cli_report_local(cli, &err);
}

static void print_field(struct wf_cli *cli, const char *name, const char *text)
{
    WF_SCOPED_BUF(line, 4 * (size_t)INPUT_MAX);

    wf_text_clean(&line, text, strlen(text), true);
    fprintf(cli->err, "  %s: %s\n", name, wf_buf_text(&line));
}

// Polls until the job has finished. *job then points into *list, which the caller frees.
static int await_job(struct wf_cli *cli, Wf__RedactionJob **job, ProtobufCMessage **list)
{
    Wf__ListRedactionsRequest query = WF__LIST_REDACTIONS_REQUEST__INIT;
    uint64_t id = (*job)->id;

    query.page_size = RECENT_JOBS;
    wf_cli_aside(cli, "searching the history; this continues if you press Ctrl-C");
    do {
        usleep(POLL_US);
        protobuf_c_message_free_unpacked(*list, NULL);
        *list = NULL;
        int code =
            wf_cli_call_unless(cli, METHOD("ListRedactions"), &query.base, list, WF_WHY_NONE);
        if (code != WF_CLI_EXIT_OK)
            return code;
        const Wf__ListRedactionsResponse *found = (const void *)*list;
        *job = NULL;
        for (size_t i = 0; i < found->n_jobs; i++)
            if (found->jobs[i]->id == id)
                *job = found->jobs[i];
    } while (*job && !(*job)->finished_at);
    return *job ? WF_CLI_EXIT_OK
                : refuse(cli, WF_NOT_FOUND, "lost track of the job: see watchfire log redactions");
}

// Both responses have only the field "job".
static int show_finished(struct wf_cli *cli, const ProtobufCMessage *response)
{
    Wf__RedactTextResponse last = WF__REDACT_TEXT_RESPONSE__INIT;
    ProtobufCMessage *list = NULL;
    int code = WF_CLI_EXIT_OK;

    last.job = response->descriptor == last.base.descriptor
                   ? ((const Wf__RedactTextResponse *)response)->job
                   : ((const Wf__EraseUserResponse *)response)->job;
    if (last.job && !last.job->finished_at)
        code = await_job(cli, &last.job, &list);
    if (code == WF_CLI_EXIT_OK)
        code = wf_cli_show(cli, &last.base);
    fflush(cli->out);
    for (size_t i = 0; code == WF_CLI_EXIT_OK && last.job && i < last.job->n_remaining; i++)
        print_field(cli, "Still in use in", last.job->remaining[i]);
    if (code == WF_CLI_EXIT_OK)
        wf_cli_hint(cli,
                    "`watchfire cluster status` warns until every server has compacted its files. "
                    "Earlier backups and sent messages still hold the text.",
                    response);
    protobuf_c_message_free_unpacked(list, NULL);
    return code;
}

static void print_line(FILE *out, const char *begin, const char *text)
{
    WF_SCOPED_BUF(line, INPUT_MAX);

    wf_text_clean(&line, text, strlen(text), true);
    fprintf(out, "%s%s", begin, wf_buf_text(&line));
}

static void print_matches(FILE *out, const Wf__PreviewRedactionResponse *preview)
{
    size_t kept = 0;

    for (size_t i = 0; i < preview->n_matches; i++) {
        const Wf__RedactionMatch *m = preview->matches[i];
        print_line(out, "", m->place);
        print_line(out, ", ", m->field);
        print_line(out, m->kept ? " (stays: still in use)\n    " : "\n  - ", m->before);
        if (!m->kept)
            print_line(out, "\n  + ", *m->after ? m->after : "(removed)");
        fputc('\n', out);
        kept += m->kept != 0;
    }
    fprintf(out, "Matches to change: %zu. Still in use: %zu.\n", preview->n_matches - kept, kept);
}

// A dry run's preview is its result. Otherwise only a person who is about to be asked needs it.
static int preview(struct wf_cli *cli, Wf__RedactTextRequest *redact, Wf__EraseUserRequest *erase)
{
    Wf__PreviewRedactionRequest request = WF__PREVIEW_REDACTION_REQUEST__INIT;
    ProtobufCMessage *response = NULL;
    struct wf_err err;

    if (!wf_cli_is_dry_run(cli) && (cli->yes || !cli->terminal_in))
        return WF_CLI_EXIT_OK;
    request.redact = redact;
    request.erase = erase;
    wf_cli_aside(cli, "searching the history for a preview%s",
                 wf_cli_is_dry_run(cli) ? "" : "; -y skips it");
    int code =
        wf_cli_call_pages(cli, METHOD("PreviewRedaction"), &request.base, "matches", &response);
    if (code != WF_CLI_EXIT_OK)
        return code;
    Wf__PreviewRedactionResponse all = *(Wf__PreviewRedactionResponse *)response;
    all.next_page_token = "";
    if (!wf_cli_is_dry_run(cli) || cli->printer.format == WF_PRINT_HUMAN)
        print_matches(wf_cli_is_dry_run(cli) ? cli->out : cli->err, &all);
    else if (wf_print(&cli->printer, &all.base, NULL, &err) != WF_OK)
        code = wf_cli_report_local(cli, &err);
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}

// Selects the first occurrence of text, or without text all default fields. Returns their number.
static size_t select_fields(struct wf_cli *cli, const Wf__GetRedactableTextResponse *target,
                            const char *text, Wf__TextSelection *out)
{
    size_t n = 0;

    for (size_t i = 0; i < target->n_fields && !(text && n > 0); i++) {
        const Wf__RedactableField *f = target->fields[i];
        const char *at = text ? strstr(f->text, text) : f->by_default ? f->text : NULL;
        if (!at)
            continue;
        if (!cli->yes && n == 0)
            fputs(text ? "To redact in all incidents, alerts and events:\n" : "To redact:\n",
                  cli->err);
        if (!cli->yes)
            print_field(cli, f->path, text ? text : f->text);
        wf__text_selection__init(&out[n]);
        out[n].path = f->path;
        out[n].checksum = f->checksum;
        out[n].offset = (uint32_t)(at - f->text);
        out[n++].length = text ? (uint32_t)strlen(text) : 0;
    }
    return n;
}

static int submit(struct wf_cli *cli, Wf__RedactTextRequest request,
                  const Wf__GetRedactableTextResponse *target, const char *text)
{
    Wf__TextSelection *selections = calloc(target->n_fields + 1, sizeof *selections);
    ProtobufCMessage *response = NULL;
    int code;

    request.everywhere = text != NULL;
    request.selections = calloc(target->n_fields + 1, sizeof(Wf__TextSelection *));
    if (!selections || !request.selections) {
        code = refuse(cli, WF_RESOURCE_EXHAUSTED, "out of memory");
    } else if ((request.n_selections = select_fields(cli, target, text, selections)) == 0) {
        code = refuse(cli, WF_INVALID_ARGUMENT,
                      text ? "the target does not contain that text: check its spelling and case"
                           : "the target has no written text left: name a part with --text");
    } else {
        for (size_t i = 0; i < request.n_selections; i++)
            request.selections[i] = &selections[i];
        code = preview(cli, &request, NULL);
    }
    if (code == WF_CLI_EXIT_OK && !wf_cli_is_dry_run(cli) &&
        (code = wf_cli_confirm(cli)) == WF_CLI_EXIT_OK)
        code = wf_cli_call(cli, &request.base, &response);
    if (code == WF_CLI_EXIT_OK && response)
        code = show_finished(cli, response);
    protobuf_c_message_free_unpacked(response, NULL);
    free(request.selections);
    free(selections);
    return code;
}

static int redact(struct wf_cli *cli, Wf__RedactTextRequest request, const char *text)
{
    Wf__GetRedactableTextRequest query = WF__GET_REDACTABLE_TEXT_REQUEST__INIT;
    const char *target = wf_cli_args_get(&cli->args, "TARGET");
    bool is_alert = strncasecmp(target, "ALT-", 4) == 0;
    const char *digits = is_alert ? target + 4 : target;
    unsigned long long number = strtoull(digits, NULL, 10);
    ProtobufCMessage *response = NULL;
    char alert[32];

    if (number == 0 || digits[strspn(digits, "0123456789")])
        return refuse(
            cli, WF_INVALID_ARGUMENT,
            "TARGET is an event's number, as in watchfire log search, or an alert (ALT-7)");
    if (text && !*text) // an unset shell variable must not redact everything
        return refuse(cli, WF_INVALID_ARGUMENT, "--text is empty");
    if (text && strstr(request.reason, text))
        return refuse(cli, WF_INVALID_ARGUMENT, "--reason must not contain the text");
    snprintf(alert, sizeof alert, "ALT-%llu", number);
    query.alert_id = request.alert_id = is_alert ? alert : "";
    query.seq = request.seq = is_alert ? 0 : number;
    int code =
        wf_cli_call_unless(cli, METHOD("GetRedactableText"), &query.base, &response, WF_WHY_NONE);
    if (code == WF_CLI_EXIT_OK)
        code = submit(cli, request, (const void *)response, text);
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}

// Reads one line from a terminal, or else everything.
static const char *read_text(struct wf_cli *cli, char input[INPUT_MAX])
{
    size_t n = cli->terminal_in
                   ? wf_prompt_hidden(cli->in, cli->err, "Text to redact", input, INPUT_MAX - 1)
                   : fread(input, 1, INPUT_MAX - 1, cli->in);

    while (n > 0 && (input[n - 1] == '\n' || input[n - 1] == '\r'))
        n--;
    input[n] = '\0';
    return input;
}

static int send_redact(struct wf_cli *cli, ProtobufCMessage *request)
{
    const char *text = wf_cli_args_get(&cli->args, "text");
    char input[INPUT_MAX];

    if (text && strcmp(text, "-") == 0)
        text = read_text(cli, input);
    return redact(cli, *(Wf__RedactTextRequest *)request, text);
}

static int send_erase(struct wf_cli *cli, ProtobufCMessage *request)
{
    int code = preview(cli, NULL, (Wf__EraseUserRequest *)request);
    if (code == WF_CLI_EXIT_OK && !wf_cli_is_dry_run(cli))
        return wf_cli_send(cli, request, show_finished);
    return code;
}

#define DRY_RUN_FLAG FLAG("dry-run", 0, NULL, BOOL, "only list the matches")
#define COUNTS       " (changed events: {job.events}, other records: {job.records})"

static const struct wf_cli_command commands[] = {
    {.noun = "log",
     .verb = "redact",
     .summary = "Remove the text of an event or an alert for good",
     REDACTION_CALL("RedactText"),
     .params =
         PARAMS(ARG("TARGET", NULL, STRING, "an event's number, or an alert such as ALT-7"),
                FLAG("text", 0, NULL, STRING,
                     "remove only this part, but from the whole history (\"-\": standard input)"),
                FLAG("reason", 0, "reason", STRING, "why, for the event log"), DRY_RUN_FLAG),
     .id = "job.id",
     .done = "Redacted {job.target}" COUNTS,
     CONFIRM("A redaction cannot be undone. If the text is a secret, change the secret too."),
     .send = send_redact},
    {.noun = "log",
     .verb = "redactions",
     .summary = "List redactions and erasures",
     REDACTION_CALL("ListRedactions"),
     .params = PARAMS(PAGE_FLAGS),
     VIEW("jobs", "id")},
    {.noun = "user",
     .verb = "erase",
     .summary = "Erase a removed user's personal data from the history",
     REDACTION_CALL("EraseUser"),
     .params = PARAMS(ARG("NAME", "name", STRING, "the removed user"),
                      FLAG("also", 0, "also", LIST, "another spelling or address to erase"),
                      DRY_RUN_FLAG),
     .id = "job.id",
     .done = "Erased {job.target}" COUNTS,
     CONFIRM("This erases the display names and addresses of {NAME}, and cannot be undone. The "
             "user name, and what the user did and wrote, stay."),
     .send = send_erase},
    {0},
};

const struct wf_cli_part wf_cli_redaction = {
    .nouns = (const struct wf_cli_noun[]){{0}},
    .commands = commands,
    .tables =
        TABLES({&wf__redaction_job__descriptor,
                COLUMNS(NUMBER("ID", "id"), TEXT("TARGET", "target"), TEXT("BY", "started_by"),
                        {.header = "FINISHED",
                         .path = "finished_at",
                         .time = WF_TIME_RELATIVE,
                         .empty = "running"},
                        NUMBER("EVENTS", "events"), TEXT("LEFT IN", "remaining"),
                        TEXT("REASON", "reason"))})};
