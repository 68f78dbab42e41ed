// SPDX-License-Identifier: Apache-2.0
// watchfire event: puts an event into the spool, then sends all that wait there (decision 0061).
#include <jansson.h>
#include <pwd.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/limits/intake.h"
#include "cli/core/cli.h"
#include "cli/core/output/text.h"
#include "cli/event/event_body.h"
#include "cli/event/event_mail.h"
#include "cli/event/post.h"
#include "cli/event/runs.h"
#include "cli/event/spool.h"

enum { ROUND_PAUSE_US = 250000, CLAIM_PAUSE_US = 20000 };

enum fate {
    TAKEN,
    REFUSED, // for ever
    HELD,    // its routing key is over a limit
    UNSENT,  // the time is up
};

struct sending {
    struct wf_cli *cli;
    struct wf_tls *tls;
    struct wf_spool spool;
    unsigned node; // the endpoint to ask first
    json_t *held;  // the set of routing keys whose events stay
    size_t count[UNSENT + 1];
    struct wf_err said; // by the node that was asked last
};

static int64_t patience_ms(const struct wf_cli *cli)
{
    return cli->config.timeout ? cli->config.timeout_ms : WF_EVENT_MS;
}

static bool in_time(const struct wf_cli *cli)
{
    return (int64_t)((wf_clock_mono_ns() - cli->began) / 1000000) < patience_ms(cli);
}

static void tell(struct sending *s, const char *what)
{
    struct wf_buf line;
    wf_buf_init(&line, WF_SPOOL_EVENT_MAX);
    wf_buf_puts(&line, what);
    wf_text_clean(&line, s->said.msg, strlen(s->said.msg), true);
    const char *text = wf_buf_cstr(&line);
    wf_cli_say(s->cli, "watchfire: ", text ? text : what);
    wf_buf_free(&line);
}

// Ask the nodes in turn. One node's refusal is not the end: it may not know a new key yet.
static enum fate offer(struct sending *s, const char *event)
{
    const struct wf_client_config *c = &s->cli->config;
    int64_t share = patience_ms(s->cli) / c->n_endpoints; // silent nodes leave time for the last
    unsigned ms = share < WF_EVENT_TRY_MS ? (unsigned)share : WF_EVENT_TRY_MS;
    enum fate fate = UNSENT;
    for (unsigned asked = 1; in_time(s->cli); asked++) {
        struct wf_err said;
        int status =
            wf_cli_http_post(s->tls, c->endpoints[s->node], "/v2/enqueue", event, ms, &said);
        if (status == 202)
            return TAKEN;
        if (fate == UNSENT || status == 429) {
            fate = status == 429 ? HELD : status == 400 || status == 413 ? REFUSED : UNSENT;
            s->said = said;
        }
        s->node = (s->node + 1) % c->n_endpoints;
        if (asked % c->n_endpoints != 0)
            continue;
        if (fate != UNSENT)
            return fate;
        usleep(ROUND_PAUSE_US);
    }
    return UNSENT;
}

// No event overtakes one with the same routing key.
static enum fate send_one(struct sending *s, const char *event)
{
    json_t *parsed = json_loads(event, 0, NULL);
    const char *key = json_string_value(json_object_get(parsed, "routing_key"));
    enum fate fate = key && json_object_get(s->held, key) ? HELD : offer(s, event);
    if (fate == HELD && key && json_object_set_new(s->held, key, json_true()) != 0)
        fate = UNSENT;
    json_decref(parsed);
    if (fate == REFUSED)
        tell(s, "an event was rejected and will not be retried: ");
    s->count[fate]++;
    return fate;
}

static int flush(struct sending *s, struct wf_err *err)
{
    bool mine;
    while (!(mine = wf_spool_claim(&s->spool)) && in_time(s->cli))
        usleep(CLAIM_PAUSE_US);
    wf_fail(&s->said, WF_UNAVAILABLE, "%s",
            mine ? "timed out" : "another watchfire event is still sending");
    int rc = wf_spool_list(&s->spool, err);
    for (size_t i = 0; rc == WF_OK && i < s->spool.n; i++) {
        if (!mine || s->count[UNSENT] > 0) {
            s->count[UNSENT]++;
            continue;
        }
        struct wf_buf file;
        wf_buf_init(&file, WF_SPOOL_EVENT_MAX);
        const char *event =
            wf_spool_read(&s->spool, i, &file, &s->said) == WF_OK ? wf_buf_cstr(&file) : NULL;
        enum fate fate = event ? send_one(s, event) : HELD;
        s->count[HELD] += !event; // a file that cannot be read holds up no other
        if (fate == TAKEN || fate == REFUSED)
            rc = wf_spool_remove(&s->spool, i, fate == REFUSED, err);
        wf_buf_free(&file);
    }
    return rc;
}

// Nagios gives its commands no HOME, or root's. The user's own entry is the same for it and for cron.
static int open_spool(struct sending *s, struct wf_err *err)
{
    const char *dir = wf_cli_args_get(&s->cli->args, "spool");
    char usual[PATH_MAX] = "";
    dir = dir ? dir : getenv("WATCHFIRE_SPOOL");
    const struct passwd *user = dir ? NULL : getpwuid(geteuid());
    if (user)
        snprintf(usual, sizeof usual, "%s/.local/state/watchfire/spool", user->pw_dir);
    return wf_spool_open(&s->spool, dir ? dir : usual, err);
}

static int conclude(struct sending *s)
{
    char text[PATH_MAX + 100];
    size_t waiting = s->count[HELD] + s->count[UNSENT];
    if (waiting > 0) {
        tell(s, "");
        snprintf(text, sizeof text,
                 "%zu %s in %s for the next event, or for watchfire event --flush", waiting,
                 waiting == 1 ? "event waits" : "events wait", s->spool.dir);
        wf_cli_say(s->cli, "watchfire: ", text);
        return WF_CLI_EXIT_UNREACHABLE;
    }
    if (s->cli->terminal_out && !s->cli->quiet) // cron mails all output
        fprintf(s->cli->out, "%zu sent, none queued\n", s->count[TAKEN]);
    return s->count[REFUSED] > 0 ? WF_CLI_EXIT_REFUSED : WF_CLI_EXIT_OK;
}

// event may be NULL. A full disk is worth a page: an event that cannot be spooled is still sent.
static int spool_and_send(struct sending *s, const char *event)
{
    struct wf_err err;
    bool open = open_spool(s, &err) == WF_OK;
    bool kept = open && (!event || wf_spool_add(&s->spool, event, WF_SPOOL_MAX, &err) == WF_OK);
    if (!kept)
        wf_cli_report_local(s->cli, &err);
    if (open && flush(s, &err) != WF_OK) {
        wf_cli_report_local(s->cli, &err);
        if (kept)
            return WF_CLI_EXIT_LOCAL;
    }
    if (kept)
        return conclude(s);
    enum fate fate = event ? send_one(s, event) : REFUSED;
    if (fate == TAKEN) {
        wf_cli_say(s->cli, "watchfire: ", "the event was sent without the spool");
        return WF_CLI_EXIT_OK;
    }
    if (fate == REFUSED)
        return WF_CLI_EXIT_LOCAL;
    if (open && wf_spool_add(&s->spool, event, WF_SPOOL_MAX, &err) == WF_OK)
        return conclude(s); // what was sent has made room
    tell(s, "the event is lost: ");
    return WF_CLI_EXIT_LOCAL;
}

// The routing key is all the right that it takes. A certificate is not shown, so none can expire.
static int prepare(struct sending *s, struct wf_err *err)
{
    struct wf_client_config *c = &s->cli->config;
    int rc = wf_cli_config_load(c, &s->cli->args, getenv, err);
    if (rc != WF_OK)
        return rc;
    if (c->n_endpoints == 0 || !c->ca)
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "no server is configured: give --endpoint HOST:PORT and --ca FILE, or "
                       "--config FILE with both");
    return wf_tls_load(&s->tls, &(struct wf_tls_options){.ca_file = c->ca}, err);
}

static int run(struct wf_cli *cli)
{
    const struct wf_cli_args *a = &cli->args;
    struct wf_err err;
    char *event = NULL;
    if (!wf_cli_args_get(a, "flush") || wf_cli_args_get(a, "summary") ||
        wf_cli_args_get(a, "dedup")) {
        if (wf_cli_event_body(a, &event, &err) != WF_OK)
            return wf_cli_report_local(cli, &err);
        if (!event)
            return WF_CLI_EXIT_OK;
    }
    struct sending s = {.cli = cli, .held = json_object(), .spool = {.fd = -1, .sender = -1}};
    int code =
        prepare(&s, &err) == WF_OK ? spool_and_send(&s, event) : wf_cli_report_local(cli, &err);
    wf_spool_close(&s.spool);
    wf_tls_unref(s.tls);
    json_decref(s.held);
    free(event);
    return code;
}

int wf_cli_run_event(struct wf_cli *cli)
{
    struct wf_err err;
    if (!wf_cli_args_get(&cli->args, "mail"))
        return run(cli);
    bool read = wf_cli_event_mail(&cli->args, cli->in, &err) == WF_OK;
    return wf_cli_event_mail_exit(read ? run(cli) : wf_cli_report_local(cli, &err));
}
