// SPDX-License-Identifier: Apache-2.0
// Follows the log: prints one line for each event, and continues after broken connections.
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/text/value.h"
#include "base/text/words.h"
#include "cli/cluster/runs.h"
#include "cli/core/cli.h"
#include "cli/core/output/text.h"
#include "cli/core/output/wrap.h"
#include "proto/time.h"
#include "watchfire/v1/log.pb-c.h"

enum { GAP = 4 }; // indentation of the further lines of an event

struct watching {
    struct wf_cli *cli;
    struct wf_client_watch *watch;
    const char *what; // "INC-42", "everything"
    char node[64];    // the node watched last; "": none yet
    bool lost;        // the node is lost, and the person was told
    uint64_t left;    // events until the end; 0: no end
    bool bounded;
    int code;
};

static void put_event(struct wf_cli *cli, const Wf__Event *e)
{
    WF_SCOPED_BUF(line, 64 * 1024);
    wf_text_time(&line, wf_timestamp_ms(e->at), 0, WF_TIME_UTC);
    wf_buf_printf(&line, "  %" PRIu64 "  %s  ", e->seq, e->incident_id[0] ? e->incident_id : "-");
    const char *sentence = wf_text_or(e->description, e->text);
    const char *said = e->announcement[0]                                    ? e->announcement
                       : e->what_case == WF__EVENT__WHAT_NOTE && !e->text[0] ? e->note->text
                                                                             : sentence;
    if (e->drill && !e->announcement[0]) // an announcement has the mark
        wf_buf_puts(&line, "[DRILL] ");
    if (said != sentence && e->actor) // a sentence already names the person
        wf_buf_printf(&line, "%s: ", e->actor->name);
    wf_text_clean(&line, said, strlen(said), true);
    bool bold = cli->printer.color && e->announcement[0];
    fputs(bold ? "\033[1m" : "", cli->out);
    wf_wrap_print(cli->out, wf_buf_text(&line), GAP, cli->printer.width);
    fputs(bold ? "\033[0m" : "", cli->out);
}

// Print one line of JSON, or one document of YAML. The next flush notices a failed write.
static int put_data(struct wf_cli *cli, const Wf__Event *e, struct wf_err *err)
{
    if (cli->printer.format == WF_PRINT_JSON)
        return wf_print_json_line(&cli->printer, &e->base, err);
    fputs("---\n", cli->out);
    return wf_print(&cli->printer, &e->base, NULL, err);
}

static void on_event(void *ctx, const Wf__Event *event)
{
    struct watching *w = ctx;
    struct wf_cli *cli = w->cli;
    struct wf_err err;
    if (cli->quiet)
        fprintf(cli->out, "%" PRIu64 "\n", event->seq);
    else if (cli->printer.format == WF_PRINT_HUMAN)
        put_event(cli, event);
    else if (put_data(cli, event, &err) != WF_OK)
        w->code = wf_cli_report_local(cli, &err);
    // A reader of the output sees each event at once. If there is no reader any more, the watch
    // ends.
    if (fflush(cli->out) != 0 || (w->bounded && --w->left == 0)) {
        wf_client_watch_cancel(w->watch);
        w->watch = NULL;
        wf_client_stop(cli->client);
    }
}

static void on_connected(void *ctx, const char *node)
{
    struct watching *w = ctx;
    struct wf_cli *cli = w->cli;
    bool first = !w->node[0], moved = w->lost || strcmp(w->node, node) != 0;
    snprintf(w->node, sizeof w->node, "%s", node);
    w->lost = false;
    if (first && cli->terminal_err)
        wf_cli_aside(cli, "watching %s by %s; Ctrl-C ends it", w->what, node);
    else if (!first && moved)
        wf_cli_aside(cli, "watching by %s, from event %" PRIu64 " on", node,
                     wf_client_watch_seq(w->watch));
}

// Report an interruption once. Errors during the search for another node are reported as for any
// call.
static void on_interrupted(void *ctx, const struct wf_client_error *err)
{
    struct watching *w = ctx;
    struct wf_cli *cli = w->cli;
    if (w->lost) {
        wf_cli_grumble(cli, err->message);
        return;
    }
    cli->began = wf_clock_mono_ns();
    cli->patience = 0;
    cli->grumbled[0] = '\0';
    if (wf_reason_is(err->reason, WF_WHY_DRAINING))
        return; // the connection is old, or its node stops as planned
    w->lost = true;
    wf_cli_aside(cli, "%s; looking for another server", err->message);
}

static void on_closed(void *ctx, const struct wf_client_error *err)
{
    struct watching *w = ctx;
    w->watch = NULL;
    w->code = wf_cli_report_call(w->cli, err, NULL);
    wf_client_stop(w->cli->client);
}

static void follow(struct watching *w, const struct wf_client_watch_options *o)
{
    static const struct wf_client_watch_events events = {sizeof events, on_event, on_connected,
                                                         on_interrupted, on_closed};
    struct wf_cli *cli = w->cli;
    w->what = *o->incident_id ? o->incident_id : "everything";
    w->watch = wf_client_watch_open(cli->client, o, &events, w);
    if (w->watch)
        wf_client_run(cli->client);
    if (w->watch)
        wf_client_watch_cancel(w->watch);
}

int wf_cli_send_watch(struct wf_cli *cli, ProtobufCMessage *request)
{
    int code = WF_CLI_EXIT_OK;
    const Wf__WatchEventsRequest *asked = (const void *)request;
    const char *count = wf_cli_args_get(&cli->args, "count");
    uint64_t left = 0;
    if (count && !wf_parse_uint(count, UINT64_MAX, &left))
        left = 0; // refused below
    struct watching w = {
        .cli = cli, .bounded = count != NULL, .left = left, .code = WF_CLI_EXIT_OK};
    struct wf_client_watch_options o = {.size = sizeof o,
                                        .incident_id = asked->incident_id,
                                        .after_seq = asked->after_seq,
                                        .from_now = !wf_cli_args_get(&cli->args, "after")};
    if (w.bounded && w.left == 0) {
        struct wf_err err;
        wf_fail(&err, WF_INVALID_ARGUMENT, "--count: \"%s\" is not a positive number", count);
        code = wf_cli_report_local(cli, &err);
    } else if (wf_cli_client(cli, &code)) {
        follow(&w, &o);
        code = w.code;
    }
    return code;
}
