// SPDX-License-Identifier: Apache-2.0
// `watchfire alert silence`: creates a silence from an alert.
#include <glib.h>

#include "cli/core/input/request.h"
#include "base/limits/alerts.h"
#include "cli/core/warnings/risks.h"
#include "cli/paging/triage.h"
#include "domain/pager/match/matcher_like.h"
#include "proto/arena.h"
#include "watchfire/v1/silence.pb-c.h"

static int create(struct wf_cli *cli, struct wf_arena *a, const Wf__Alert *alert, uint64_t seconds)
{
    Wf__CreateSilenceRequest q = WF__CREATE_SILENCE_REQUEST__INIT;
    Wf__Silence s = WF__SILENCE__INIT;
    ProtobufCMessage *response = NULL;
    struct wf_err err;
    g_autofree char *id = g_ascii_strdown(alert->id, -1);
    s.name = wf_arena_printf(a, "like-%s-%06x", id, g_random_int() >> 8);
    s.service = alert->service;
    s.n_matchers = wf_matchers_like(a, alert->signal, &s.matchers);
    s.ends_at = wf_arena_time(a, cli->printer.now + (int64_t)seconds * 1000);
    s.comment = wf_arena_printf(a, "Alerts like %s", alert->id);
    q.silence = &s;
    int code = wf_cli_call_unless(cli, "/watchfire.v1.SilenceService/CreateSilence", &q.base,
                                  &response, WF_WHY_NONE);
    if (code != WF_CLI_EXIT_OK)
        return code;
    if (cli->quiet) {
        wf_print_id(&cli->printer, response, "silence.name");
    } else if (cli->printer.format == WF_PRINT_HUMAN) {
        wf_cli_line(cli,
                    "Silenced alerts of {service} with {matchers}\nThe silence expires {ends_at}",
                    &s.base);
        wf_cli_hint(cli, "to undo it: watchfire silence delete {name}", &s.base);
    } else if (wf_print(&cli->printer, response, NULL, &err) != WF_OK) {
        code = wf_cli_report_local(cli, &err);
    }
    wf_cli_warn_of_silenced(cli, response);
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}

int wf_cli_run_silence_like(struct wf_cli *cli)
{
    Wf__GetAlertRequest q = WF__GET_ALERT_REQUEST__INIT;
    const char *time = wf_cli_args_get(&cli->args, "TIME");
    ProtobufCMessage *response = NULL;
    struct wf_arena arena;
    struct wf_err err;
    uint64_t seconds;
    if (wf_cli_duration(time ? time : "1h", 60, WF_SILENCE_DAYS * UINT64_C(86400), &seconds,
                        &err) != WF_OK)
        return wf_cli_report_local(cli, &err);
    q.alert_id = wf_cli_args_get(&cli->args, "ALERT");
    int code = wf_cli_call(cli, &q.base, &response);
    if (code != WF_CLI_EXIT_OK)
        return code;
    const Wf__Alert *alert = ((Wf__GetAlertResponse *)response)->alert;
    wf_arena_init_sure(&arena);
    if (alert && alert->signal && *alert->service) {
        code = create(cli, &arena, alert, seconds);
    } else {
        wf_cli_say(cli,
                   "watchfire: ", "a responder request cannot be silenced: resolve it instead");
        code = WF_CLI_EXIT_REFUSED;
    }
    wf_arena_free(&arena);
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}
