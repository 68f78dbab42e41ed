// SPDX-License-Identifier: Apache-2.0
#include "cli/paging/matchers.h"

#include "cli/core/cli.h"
#include "cli/core/warnings/shift_report.h"
#include "domain/pager/match/matcher_syntax.h"
#include "proto/arena.h"
#include "proto/fields.h"
#include "watchfire/v1/alert.pb-c.h"
#include "watchfire/v1/route.pb-c.h"
#include "watchfire/v1/silence.pb-c.h"

static void print_matches(struct wf_cli *cli, const Wf__MatchAlertsResponse *r, bool route)
{
    if (r->checked == 0 && !r->incomplete)
        fputs("It matches 0 alerts now: there are no open alerts to check.\n", cli->out);
    else
        fprintf(cli->out, "It matches %u of %s%u open alert%s now%s\n", r->matched,
                r->incomplete ? "the newest " : "", r->checked, r->checked == 1 ? "" : "s",
                r->matched == 0 ? "."
                : route         ? " (open alerts are not moved):"
                                : ":");
    for (size_t i = 0; i < r->n_alerts; i++)
        wf_cli_line(cli, "  {id} {service}: {signal.summary}", &r->alerts[i]->base);
    if (r->matched > r->n_alerts)
        fprintf(cli->out, "  and %zu more\n", r->matched - r->n_alerts);
}

// Warns of matchers that look mistaken. False if MatchAlerts would read them differently.
static bool review(struct wf_cli *cli, const Wf__MatchAlertsRequest *q)
{
    const char **read = q->matchers;
    size_t n = q->n_matchers;
    struct wf_arena a;

    wf_arena_init_sure(&a);
    bool same = !wf_matchers_normalize(&a, &read, &n) && n == q->n_matchers;
    fflush(cli->out);
    for (size_t i = 0; i < q->n_matchers; i++) {
        const char *warning = wf_matcher_warning(&a, q->matchers[i]);
        if (warning)
            wf_cli_say(cli, "Warning: ", warning);
        same = same && read[i] == q->matchers[i];
    }
    wf_arena_free(&a);
    return same;
}

// The change is stored, so a failure to list the matches does not fail the command.
static int show(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__Route *route = (const void *)wf_field_message(response, "route");
    const Wf__Silence *silence = (const void *)wf_field_message(response, "silence");
    Wf__MatchAlertsRequest q = WF__MATCH_ALERTS_REQUEST__INIT;
    struct wf_client_error err = WF_CLIENT_ERROR_INIT;
    ProtobufCMessage *found = NULL;
    int code = WF_CLI_EXIT_OK;

    if (!wf_cli_is_dry_run(cli) || !wf_cli_for_people(cli))
        code = wf_cli_show(cli, response);
    else
        fputs("The silence is valid. Nothing was changed.\n", cli->out);
    if (!wf_cli_for_people(cli) || (!route && !silence))
        return code;
    q.route = route != NULL;
    q.service = route ? route->service : silence->service;
    q.matchers = route ? route->matchers : silence->matchers;
    q.n_matchers = route ? route->n_matchers : silence->n_matchers;
    // MatchAlerts tests labels only.
    if (!review(cli, &q) || (route && route->n_hours + route->n_detail_matchers > 0))
        return code;
    if (wf_cli_look(cli, "/watchfire.v1.AlertService/MatchAlerts", &q.base, &found, &err) ==
        WF_CLIENT_OK)
        print_matches(cli, (const void *)found, q.route);
    else
        wf_cli_aside(cli, "the matching alerts could not be listed: %s", err.message);
    protobuf_c_message_free_unpacked(found, NULL);
    wf_client_error_clear(&err);
    return code;
}

// Reports a matcher as the cluster would, with the same exit code.
static int refuse(struct wf_cli *cli, const char *problem)
{
    struct wf_client_error err = {
        .size = sizeof err, .code = WF_CLIENT_INVALID_ARGUMENT, .reason = "BAD_MATCHER"};

    snprintf(err.message, sizeof err.message, "%s", problem);
    return wf_cli_report_call(cli, &err, NULL);
}

// The cluster normalizes, too, but not during an upgrade, and not a matcher that it has stored.
static int normalize(struct wf_cli *cli, struct wf_arena *a, ProtobufCMessage **request)
{
    ProtobufCMessage *copy = wf_arena_clone(a, *request);
    Wf__Route *route = (void *)(uintptr_t)wf_field_message(copy, "route");
    Wf__Silence *silence = (void *)(uintptr_t)wf_field_message(copy, "silence");
    const char *problem = route ? wf_matchers_normalize(a, &route->matchers, &route->n_matchers)
                          : silence
                              ? wf_matchers_normalize(a, &silence->matchers, &silence->n_matchers)
                              : NULL;

    protobuf_c_message_free_unpacked(*request, NULL);
    if (problem)
        return refuse(cli, problem);
    struct wf_bytes packed = wf_arena_pack(a, copy);
    *request = protobuf_c_message_unpack(copy->descriptor, NULL, packed.len, packed.data);
    if (!*request)
        wf_cli_say(cli, "watchfire: ", "out of memory");
    return *request ? WF_CLI_EXIT_OK : WF_CLI_EXIT_LOCAL;
}

int wf_cli_run_with_matchers(struct wf_cli *cli)
{
    ProtobufCMessage *request;
    struct wf_arena a;
    int code = wf_cli_request(cli, &request);

    if (code != WF_CLI_EXIT_OK)
        return code;
    wf_arena_init_sure(&a);
    code = normalize(cli, &a, &request);
    wf_arena_free(&a);
    return code == WF_CLI_EXIT_OK ? wf_cli_run_request(cli, request, show) : code;
}
