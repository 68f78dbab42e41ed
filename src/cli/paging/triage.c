// SPDX-License-Identifier: Apache-2.0
#include "cli/paging/triage.h"

#include <glib.h>
#include <string.h>

#include "base/hash.h"
#include "base/limits/alerts.h"
#include "cli/core/input/request.h"
#include "proto/arena.h"
#include "proto/fields.h"
#include "cli/core/input/typed.h"
#include "watchfire/v1/alert.pb-c.h"
#include "watchfire/v1/heartbeat.pb-c.h"

#define METHOD(name) "/watchfire.v1.AlertService/" name

// Up to SINGLY_MAX alerts get one request each, because those requests also work without a quorum.
enum { SINGLY_MAX = 20, PREVIEWED = 10, NOTES_WAIT_MS = 1000 };

static const struct {
    const char *method, *verb, *done;
} actions[] = {
    [WF__BULK_ACTION__ACKNOWLEDGE] = {METHOD("AcknowledgeAlert"), "Acknowledge", "Acknowledged"},
    [WF__BULK_ACTION__RESOLVE] = {METHOD("ResolveAlert"), "Resolve", "Resolved"},
    [WF__BULK_ACTION__ESCALATE] = {METHOD("EscalateAlert"), "Escalate", "Escalated"},
    [WF__BULK_ACTION__SNOOZE] = {METHOD("SnoozeAlert"), "Snooze", "Snoozed"},
    [WF__BULK_ACTION__REASSIGN] = {METHOD("ReassignAlert"), "Reassign", "Reassigned"},
    [WF__BULK_ACTION__MERGE] = {METHOD("MergeAlert"), "Merge", "Merged"},
    [WF__BULK_ACTION__MOVE] = {METHOD("MoveAlert"), "Move", "Moved"},
};

struct job {
    struct wf_cli *cli;
    struct wf_arena arena;
    ProtobufCMessage *single; // the request for one alert
    Wf__BulkUpdateAlertsRequest bulk;
    Wf__BulkUpdateAlertsResponse result;
    const Wf__ListAlertsResponse *found; // by the filter
    const char **ids;
    size_t n, done;
    bool singly;
};

static bool has_filter(const struct wf_cli *cli)
{
    for (size_t i = 0; i < cli->args.n; i++)
        if (cli->args.values[i].param->filter)
            return true;
    return false;
}

bool wf_cli_selects_many(const struct wf_cli *cli)
{
    return has_filter(cli) || wf_cli_args_at(&cli->args, "ALERT", 1);
}

static void job_init(struct job *j, struct wf_cli *cli, const ProtobufCMessage *single)
{
    *j = (struct job){.cli = cli,
                      .bulk = WF__BULK_UPDATE_ALERTS_REQUEST__INIT,
                      .result = WF__BULK_UPDATE_ALERTS_RESPONSE__INIT};
    wf_arena_init_sure(&j->arena);
    j->single = wf_arena_clone(&j->arena, single);
    for (size_t i = 1; i < G_N_ELEMENTS(actions); i++)
        if (g_str_has_prefix(strrchr(single->descriptor->name, '.') + 1, actions[i].verb))
            j->bulk.action = (Wf__BulkAction)i;
    j->bulk.request_id = wf_field_text(j->single, "request_id");
    j->bulk.no_action = wf_field_flag(j->single, "no_action");
    j->bulk.into = wf_field_text(j->single, "into");
    j->bulk.service = wf_field_text(j->single, "service");
    if (j->bulk.action == WF__BULK_ACTION__SNOOZE)
        j->bulk.duration = ((Wf__SnoozeAlertRequest *)j->single)->duration;
    if (j->bulk.action == WF__BULK_ACTION__REASSIGN) {
        j->bulk.targets = ((Wf__ReassignAlertRequest *)j->single)->targets;
        j->bulk.n_targets = ((Wf__ReassignAlertRequest *)j->single)->n_targets;
    }
}

// Moves a response into the job's arena.
static void *keep(struct job *j, ProtobufCMessage *response)
{
    void *copy = wf_arena_clone(&j->arena, response);
    protobuf_c_message_free_unpacked(response, NULL);
    return copy;
}

// --- selecting ----------------------------------------------------------------------------------

static int find(struct job *j, Wf__ListAlertsRequest *q)
{
    struct wf_client_error err = WF_CLIENT_ERROR_INIT;
    ProtobufCMessage *response = NULL;
    int code = WF_CLI_EXIT_OK;
    q->open = q->all_ids = q->count = q->problems_first = true;
    q->page_size = PREVIEWED;
    if (wf_cli_client(j->cli, &code) &&
        wf_cli_look(j->cli, METHOD("ListAlerts"), &q->base, &response, &err) != WF_CLIENT_OK)
        code = wf_cli_report_call(j->cli, &err, NULL);
    wf_client_error_clear(&err);
    if (code != WF_CLI_EXIT_OK)
        return code;
    j->found = keep(j, response);
    if (!j->found->counts) {
        wf_cli_say(j->cli, "watchfire: ", "this server is too old to filter alerts: use their ids");
        return WF_CLI_EXIT_REFUSED;
    }
    if (j->found->incomplete)
        wf_cli_say(j->cli,
                   "watchfire: ", "older alerts may match too: repeat the command afterwards");
    j->ids = j->found->alert_ids;
    j->n = j->found->n_alert_ids;
    j->singly = j->found->read && j->found->read->stale;
    return WF_CLI_EXIT_OK;
}

// A filter flag means what the flag of that name means for `alert list`.
static int find_by_flags(struct job *j)
{
    const struct wf_cli_command *list = wf_cli_command_find("alert", "list", NULL);
    Wf__ListAlertsRequest *q = g_new(Wf__ListAlertsRequest, 1);
    struct wf_err err;
    int rc = WF_OK;
    wf__list_alerts_request__init(q);
    for (size_t i = 0; i < j->cli->args.n && rc == WF_OK; i++) {
        const struct wf_cli_value *v = &j->cli->args.values[i];
        if (v->param->many)
            rc = wf_fail(&err, WF_INVALID_ARGUMENT, "use alert ids or a filter, not both");
        for (const struct wf_cli_param *p = list->params; p->name && rc == WF_OK; p++)
            if (v->param->filter && strcmp(p->name, v->param->name) == 0)
                rc = wf_cli_request_set(&q->base, p->field, p->kind, v->text, &err);
    }
    int code = rc == WF_OK ? find(j, q) : wf_cli_report_local(j->cli, &err);
    protobuf_c_message_free_unpacked(&q->base, NULL);
    return code;
}

static bool agrees(struct job *j)
{
    struct wf_printer preview = j->cli->printer;
    preview.out = j->cli->err;
    fflush(j->cli->out);
    wf_print_named_list(&preview, &j->found->base, "alerts", 0);
    return j->cli->terminal_in &&
           wf_cli_agree(j->cli,
                        wf_arena_printf(&j->arena, "%s %zu alert%s? [y/N] ",
                                        actions[j->bulk.action].verb, j->n, j->n == 1 ? "" : "s"));
}

static int select_alerts(struct job *j)
{
    if (!has_filter(j->cli)) {
        j->ids = wf_arena_calloc(&j->arena, j->cli->args.n + 1, sizeof *j->ids);
        while ((j->ids[j->n] = wf_cli_args_at(&j->cli->args, "ALERT", j->n)))
            j->n++;
        j->singly = true; // nothing has shown that there is a quorum
        return WF_CLI_EXIT_OK;
    }
    int code = find_by_flags(j);
    if (code != WF_CLI_EXIT_OK || j->n == 0 || j->cli->yes || agrees(j))
        return code;
    fprintf(j->cli->err, "Nothing was changed. Matching alerts: %zu. Add -y to confirm.\n", j->n);
    return WF_CLI_EXIT_USAGE;
}

// --- acting -------------------------------------------------------------------------------------

// Derived from the command's request id, so that repeating it with --request-id is safe.
static const char *request_id(struct job *j, const char *kind)
{
    const char *part = wf_arena_printf(&j->arena, " %s %s", kind, j->ids[j->done]);
    uint8_t hash[WF_HASH_SIZE];
    wf_hash_pair(j->bulk.request_id, strlen(j->bulk.request_id), part, strlen(part), hash);
    return wf_hex(hash, sizeof hash / 2, wf_arena_alloc(&j->arena, WF_HASH_HEX_SIZE));
}

static bool send_one(struct job *j, struct wf_client_error *err)
{
    const char *id = j->ids[j->done];
    ProtobufCMessage *response = NULL;
    *(const char **)wf_field_at(j->single, "request_id") = request_id(j, "single");
    *(const char **)wf_field_at(j->single, "alert_id") = id;
    j->done++;
    if (strcmp(id, j->bulk.into) == 0)
        return true;
    int rc = wf_client_call(j->cli->client, actions[j->bulk.action].method, j->single, &response,
                            NULL, err);
    if (rc == WF_CLIENT_OK) {
        if (j->result.n_updated == 0 && wf_cli_for_people(j->cli))
            wf_cli_tell_no_quorum(j->cli, response);
        protobuf_c_message_free_unpacked(response, NULL);
        j->result.updated[j->result.n_updated++] = id;
        return true;
    }
    if (rc != WF_CLIENT_FAILED_PRECONDITION && !wf_reason_is(err->reason, WF_WHY_UNKNOWN_ALERT))
        return false;
    Wf__BulkFailure *f = wf_arena_message(&j->arena, &wf__bulk_failure__descriptor);
    f->alert_id = id;
    f->reason = wf_arena_text(&j->arena, err->reason);
    f->message = wf_arena_text(&j->arena, err->message);
    j->result.failures[j->result.n_failures++] = f;
    return true;
}

static bool send_batch(struct job *j, struct wf_client_error *err)
{
    Wf__BulkUpdateAlertsRequest q = j->bulk;
    ProtobufCMessage *response = NULL;
    q.request_id = request_id(j, "bulk");
    q.alert_ids = j->ids + j->done;
    q.n_alert_ids = MIN(j->n - j->done, (size_t)WF_INTAKE_MAX);
    if (wf_client_call(j->cli->client, METHOD("BulkUpdateAlerts"), &q.base, &response, NULL, err) !=
        WF_CLIENT_OK)
        return false;
    const Wf__BulkUpdateAlertsResponse *r = keep(j, response);
    for (size_t i = 0; i < r->n_updated && j->result.n_updated < j->n; i++)
        j->result.updated[j->result.n_updated++] = r->updated[i];
    for (size_t i = 0; i < r->n_failures && j->result.n_failures < j->n; i++)
        j->result.failures[j->result.n_failures++] = r->failures[i];
    j->done += q.n_alert_ids - r->n_remaining;
    return true;
}

static int act(struct job *j)
{
    int code = WF_CLI_EXIT_OK;
    if (!wf_cli_client(j->cli, &code))
        return code;
    j->result.updated = wf_arena_calloc(&j->arena, j->n, sizeof(void *));
    j->result.failures = wf_arena_calloc(&j->arena, j->n, sizeof(void *));
    while (code == WF_CLI_EXIT_OK && j->done < j->n) {
        struct wf_client_error err = WF_CLIENT_ERROR_INIT;
        if (!(j->singly || j->n <= SINGLY_MAX ? send_one : send_batch)(j, &err))
            code = wf_cli_report_call(j->cli, &err, NULL);
        wf_client_error_clear(&err);
    }
    for (size_t i = 0; i < j->result.n_failures; i++)
        wf_cli_say(j->cli, "watchfire: ", j->result.failures[i]->message);
    if (wf_cli_for_people(j->cli))
        fprintf(j->cli->out, "%s %zu alert%s\n", actions[j->bulk.action].done, j->result.n_updated,
                j->result.n_updated == 1 ? "" : "s");
    return code == WF_CLI_EXIT_OK && j->result.n_failures > 0 ? WF_CLI_EXIT_REFUSED : code;
}

static int act_and_print(struct job *j)
{
    struct wf_cli *cli = j->cli;
    struct wf_err err;
    int code = act(j);
    if (cli->quiet)
        wf_print_id(&cli->printer, &j->result.base, "updated");
    else if (!wf_cli_for_people(cli) &&
             wf_print(&cli->printer, &j->result.base, NULL, &err) != WF_OK)
        code = wf_cli_report_local(cli, &err);
    return code;
}

int wf_cli_run_bulk(struct wf_cli *cli)
{
    ProtobufCMessage *request;
    struct job j;
    int code = wf_cli_request(cli, &request);
    if (code != WF_CLI_EXIT_OK)
        return code;
    job_init(&j, cli, request);
    protobuf_c_message_free_unpacked(request, NULL);
    code = select_alerts(&j);
    if (code == WF_CLI_EXIT_OK)
        code = act_and_print(&j);
    wf_arena_free(&j.arena);
    return code;
}

int wf_cli_run_merge(struct wf_cli *cli)
{
    return wf_cli_selects_many(cli) ? wf_cli_run_bulk(cli) : wf_cli_default_run(cli);
}

char **wf_cli_offer_alerts_of(struct wf_cli *cli, const char *incident_id, size_t *n)
{
    Wf__ResolveAlertRequest single = WF__RESOLVE_ALERT_REQUEST__INIT;
    Wf__ListAlertsRequest q = WF__LIST_ALERTS_REQUEST__INIT;
    ProtobufCMessage *response = NULL;
    int code = WF_CLI_EXIT_OK;
    char **agreed = NULL;
    struct job j;

    q.incident_id = incident_id;
    q.open = q.all_ids = q.count = q.problems_first = true;
    q.page_size = PREVIEWED;
    *n = 0;
    if (!wf_cli_client(cli, &code) ||
        wf_cli_look(cli, METHOD("ListAlerts"), &q.base, &response, NULL) != WF_CLIENT_OK)
        return NULL;
    job_init(&j, cli, &single.base);
    j.found = keep(&j, response);
    *n = j.n = j.found->n_alert_ids;
    if (j.n > 0 && !cli->yes && wf_cli_was_typed(cli) && agrees(&j)) {
        agreed = g_new0(char *, j.n + 1);
        for (size_t i = 0; i < j.n; i++)
            agreed[i] = g_strdup(j.found->alert_ids[i]);
    }
    wf_arena_free(&j.arena);
    return agreed;
}

// Shows the first of the alerts, as the preview of a filter does.
static int find_unrepeated(struct job *j, const Wf__SilentSource *source)
{
    Wf__ListAlertsResponse *found =
        wf_arena_message(&j->arena, &wf__list_alerts_response__descriptor);
    Wf__GetAlertRequest q = WF__GET_ALERT_REQUEST__INIT;
    ProtobufCMessage *response;

    j->ids = source->unrepeated_alert_ids;
    j->n = source->n_unrepeated_alert_ids;
    j->found = found;
    if (j->cli->yes)
        return WF_CLI_EXIT_OK;
    for (size_t i = 0; i < j->n && i < PREVIEWED; i++) {
        q.alert_id = j->ids[i];
        if (wf_cli_look(j->cli, METHOD("GetAlert"), &q.base, &response, NULL) == WF_CLIENT_OK)
            found->alerts = wf_arena_grow(&j->arena, found->alerts, found->n_alerts++,
                                          ((Wf__GetAlertResponse *)keep(j, response))->alert);
    }
    wf_cli_hint(j->cli, "{description} An alert that still fires opens again with its next repeat.",
                &source->base);
    if (agrees(j))
        return WF_CLI_EXIT_OK;
    fprintf(j->cli->err, "Nothing was changed. Stale alerts: %zu. Add -y to confirm.\n", j->n);
    return WF_CLI_EXIT_USAGE;
}

int wf_cli_close_stale(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__Heartbeat *h = ((const Wf__GetHeartbeatResponse *)response)->heartbeat;
    const Wf__SilentSource *source = h && h->condition ? h->condition->silent_source : NULL;
    Wf__ResolveAlertRequest single = WF__RESOLVE_ALERT_REQUEST__INIT;
    g_autofree char *id = g_uuid_string_random();
    int code = WF_CLI_EXIT_OK;
    struct job j;

    if (source && !source->returned_at) {
        wf_cli_say(cli, "watchfire: ",
                   "the source is still silent, so nobody knows which of its alerts are over");
        return WF_CLI_EXIT_REFUSED;
    }
    single.request_id = id;
    job_init(&j, cli, &single.base);
    if (source)
        code = find_unrepeated(&j, source);
    if (code == WF_CLI_EXIT_OK)
        code = act_and_print(&j);
    wf_arena_free(&j.arena);
    return code;
}

// --- notes --------------------------------------------------------------------------------------

void wf_cli_put_alert_notes(struct wf_cli *cli, const char *id)
{
    const struct wf_client_call_options soon = {.size = sizeof soon, .timeout_ms = NOTES_WAIT_MS};
    Wf__ListAlertNotesRequest q = WF__LIST_ALERT_NOTES_REQUEST__INIT;
    Wf__ReadOptions read = WF__READ_OPTIONS__INIT;
    ProtobufCMessage *response = NULL;
    q.alert_id = id;
    q.page_size = PREVIEWED;
    q.read = &read;
    read.stale = true;
    if (wf_client_call(cli->client, METHOD("ListAlertNotes"), &q.base, &response, &soon, NULL) ==
            WF_CLIENT_OK &&
        ((Wf__ListAlertNotesResponse *)response)->n_notes > 0) {
        wf_print_heading(&cli->printer, "Latest notes");
        wf_print_named_list(&cli->printer, response, "notes", 2);
    }
    protobuf_c_message_free_unpacked(response, NULL);
}

int wf_cli_show_history(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__ListAlertOccurrencesResponse *r = (const void *)response;
    if (!wf_cli_for_people(cli))
        return wf_cli_show(cli, response);
    for (size_t i = 0; i < r->n_occurrences; i++) {
        const Wf__AlertOccurrence *o = r->occurrences[i];
        wf_cli_line(cli,
                    o->alert && o->alert->expired
                        ? "{alert.id}, {alert.triggered_at}, expired: {alert.signal.summary}"
                        : "{alert.id}, {alert.triggered_at}, {alert.state}: {alert.signal.summary}",
                    &o->base);
        if (o->n_notes > 0)
            wf_print_named_list(&cli->printer, &o->base, "notes", 2);
    }
    if (*r->next_page_token)
        wf_cli_hint(cli, "watchfire alert history {ALERT} --page {next_page_token}", response);
    else if (r->n_occurrences == 0)
        wf_cli_line(cli, "No earlier occurrences.", NULL);
    wf_print_staleness(&cli->printer, response);
    return WF_CLI_EXIT_OK;
}
