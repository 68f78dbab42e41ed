// SPDX-License-Identifier: Apache-2.0
// watchfire ic loop: asks the commander at a terminal as the prompts come; elsewhere shows the one that
// stands.
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include "base/limits.h"
#include "cli/core/cli.h"
#include "cli/core/input/prompt.h"
#include "cli/core/output/text.h"
#include "cli/incident/runs.h"
#include "proto/time.h"
#include "watchfire/v1/incident.pb-c.h"

enum { LOOK_S = 3, GO_ON = -1 };

// Returns the command that settles a prompt better than words, or NULL.
static const char *deed_for(const Wf__Prompt *p)
{
    switch (p->kind) {
    case WF__PROMPT_KIND__SITREP:
    case WF__PROMPT_KIND__SITREP_DUE:
        return "watchfire sitrep post {INCIDENT}";
    case WF__PROMPT_KIND__HAND_OVER:
        return "watchfire ic offer {INCIDENT} NAME";
    case WF__PROMPT_KIND__CUSTOMERS:
        return "watchfire status post {INCIDENT} update TEXT";
    case WF__PROMPT_KIND__KEY_CUSTOMERS:
        return "watchfire customer affected {INCIDENT} --waiting";
    default:
        return NULL;
    }
}

static int show(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__GetPromptResponse *r = (const void *)response;
    if (!wf_cli_for_people(cli))
        return wf_cli_show(cli, response);
    wf_cli_line(cli,
                r->prompt ? "To {commander}: {prompt.text}"
                : r->next ? "No question is due.\n"
                            "At {next.asked_at}: {next.text}"
                          : "{INCIDENT} is resolved: there are no more questions.",
                response);
    if (r->prompt && *r->prompt->detail)
        wf_cli_line(cli, "{prompt.detail}", response);
    wf_print_staleness(&cli->printer, response);
    if (r->prompt && deed_for(r->prompt))
        wf_cli_hint(cli, deed_for(r->prompt), response);
    if (r->prompt)
        wf_cli_hint(cli, "watchfire ic answer {INCIDENT} TEXT\nwatchfire ic later {INCIDENT}",
                    response);
    return WF_CLI_EXIT_OK;
}

// --- at a terminal -------------------------------------------------------------------------------

// Asks the prompt that stands, and sends the answer. Returns GO_ON or an exit code.
static int ask(struct wf_cli *cli, const char *incident, const Wf__GetPromptResponse *r)
{
    Wf__AnswerPromptRequest request = WF__ANSWER_PROMPT_REQUEST__INIT;
    ProtobufCMessage *response = NULL;
    WF_SCOPED_BUF(answer, WF_COMMAND_MAX);
    struct wf_err err;
    fputs("\a\n", cli->out);
    wf_cli_line(cli, "{prompt.text}", &r->base);
    if (*r->prompt->detail)
        wf_cli_line(cli, "{prompt.detail}", &r->base);
    fflush(cli->out);
    if (deed_for(r->prompt))
        wf_cli_hint(cli, deed_for(r->prompt), &r->base);
    struct wf_prompt *prompt = wf_prompt_new(cli->in, cli->err);
    if (!prompt) {
        wf_fail(&err, WF_INTERNAL, "cannot prompt on this terminal: use watchfire ic answer");
        return wf_cli_report_local(cli, &err);
    }
    wf_prompt_forget(prompt);
    bool answered = wf_prompt_ask(prompt, "Answer, or Enter for later: ", &answer);
    wf_prompt_free(prompt);
    if (!answered)
        return WF_CLI_EXIT_OK;
    request.incident_id = incident;
    request.command_epoch = r->command_epoch;
    request.kind = r->prompt->kind;
    request.later = answer.len == 0 || strcasecmp(wf_buf_text(&answer), "later") == 0;
    request.answer = request.later ? "" : wf_buf_text(&answer);
    int code = wf_cli_call_unless(cli, "/watchfire.v1.IncidentService/AnswerPrompt", &request.base,
                                  &response, WF_WHY_NO_PROMPT);
    if (code == WF_CLI_EXIT_OK && !response)
        wf_cli_aside(cli, "the question is already closed; your answer is not recorded");
    protobuf_c_message_free_unpacked(response, NULL);
    // Whatever else went wrong, the next look shows how things stand.
    return code == WF_CLI_EXIT_PERMISSION ? code : GO_ON;
}

struct session {
    uint64_t epoch;  // of the command when it began; 0: not known yet
    wf_unix_ms told; // when the prompt comes that the person knows of
};

static int take_turn(struct wf_cli *cli, struct session *s, const char *incident,
                     const Wf__GetPromptResponse *r)
{
    if (!r->prompt && !r->next)
        return show(cli, &r->base);
    if (s->epoch != 0 && r->command_epoch > s->epoch) {
        wf_cli_line(cli, "{commander} commands {INCIDENT} now.", &r->base);
        return WF_CLI_EXIT_OK;
    }
    if (s->epoch == 0)
        wf_cli_line(cli, "The loop of {INCIDENT}, which {commander} commands. Ctrl-C leaves it.",
                    &r->base);
    s->epoch = r->command_epoch > s->epoch ? r->command_epoch : s->epoch;
    if (r->prompt)
        return ask(cli, incident, r);
    if (s->told != wf_timestamp_ms(r->next->asked_at))
        wf_cli_line(cli, "Next prompt: {next.asked_at}", &r->base);
    s->told = wf_timestamp_ms(r->next->asked_at);
    fflush(cli->out);
    sleep(LOOK_S);
    return GO_ON;
}

// A cluster that does not answer ends nothing: the commander needs the loop most then.
static int converse(struct wf_cli *cli, ProtobufCMessage *request)
{
    struct session s = {0};
    int code = GO_ON;
    cli->repeatable = true; // the question comes again
    while (code == GO_ON) {
        struct wf_client_error err = WF_CLIENT_ERROR_INIT;
        ProtobufCMessage *response = NULL;
        int rc =
            wf_cli_look(cli, "/watchfire.v1.IncidentService/GetPrompt", request, &response, &err);
        cli->printer.now = wf_clock_unix_ms();
        if (rc == WF_CLIENT_OK) {
            code = take_turn(cli, &s, ((const Wf__GetPromptRequest *)request)->incident_id,
                             (const void *)response);
        } else if (s.epoch != 0 &&
                   (rc == WF_CLIENT_UNAVAILABLE || rc == WF_CLIENT_DEADLINE_EXCEEDED)) {
            wf_cli_grumble(cli, "no server is reachable; retrying");
            sleep(LOOK_S);
        } else {
            code = wf_cli_report_call(cli, &err, NULL);
        }
        wf_client_error_clear(&err);
        protobuf_c_message_free_unpacked(response, NULL);
    }
    return code;
}

int wf_cli_run_loop(struct wf_cli *cli)
{
    ProtobufCMessage *request = NULL;
    if (!cli->terminal_in || !cli->terminal_err || !wf_cli_for_people(cli) ||
        wf_cli_args_get(&cli->args, "once"))
        return wf_cli_run_shown(cli, show);
    int code = wf_cli_request(cli, &request);
    if (code == WF_CLI_EXIT_OK && wf_cli_client(cli, &code))
        code = converse(cli, request);
    protobuf_c_message_free_unpacked(request, NULL);
    return code;
}
