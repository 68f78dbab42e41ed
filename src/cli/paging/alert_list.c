// SPDX-License-Identifier: Apache-2.0
#include "cli/paging/alert_list.h"

#include "domain/wording/folded.h"
#include "proto/arena.h"

int wf_cli_look_folded(struct wf_cli *cli, Wf__ListAlertsRequest *q, ProtobufCMessage **response)
{
    static const char method[] = "/watchfire.v1.AlertService/ListAlerts";
    struct wf_client_error err = WF_CLIENT_ERROR_INIT;

    q->open = q->fold = q->fold_merged = true;
    int rc = wf_cli_look(cli, method, &q->base, response, &err);
    if (rc != WF_CLIENT_OK && wf_reason_is(err.reason, WF_WHY_UNKNOWN_FIELD)) {
        q->fold = false;
        rc = wf_cli_look(cli, method, &q->base, response, NULL);
    }
    wf_client_error_clear(&err);
    return rc;
}

static bool server_folds(struct wf_cli *cli)
{
    Wf__ListAlertsRequest q = WF__LIST_ALERTS_REQUEST__INIT;
    ProtobufCMessage *response = NULL;

    q.page_size = 1;
    (void)wf_cli_look_folded(cli, &q, &response); // the request that follows reports any failure
    protobuf_c_message_free_unpacked(response, NULL);
    return q.fold;
}

Wf__ListAlertsResponse *wf_cli_with_folded_notes(struct wf_arena *a,
                                                 const Wf__ListAlertsResponse *found)
{
    Wf__ListAlertsResponse *shown = wf_arena_clone(a, &found->base);

    for (size_t i = 0; i < shown->n_alerts && i < shown->n_identical; i++) {
        Wf__Alert *m = shown->alerts[i];
        const char *note = wf_folded_note(a, shown, i);
        if (!*note || !m->signal)
            continue;
        const char **summary =
            m->latest && *m->latest->summary ? &m->latest->summary : &m->signal->summary;
        *summary = wf_arena_printf(a, "%s [%s]", *summary, note);
    }
    return shown;
}

// Names the commands that open the first cause and the first row of similar alerts.
static void hint_at_rows(struct wf_cli *cli, const Wf__ListAlertsResponse *found)
{
    size_t i = 0;

    if (found->n_alerts > 0 && found->alerts[0]->symptoms)
        wf_cli_hint(cli, "watchfire alert list --behind {id}", &found->alerts[0]->base);
    while (i < found->n_identical && found->identical[i] == 0)
        i++;
    if (i < found->n_identical && i < found->n_alerts)
        wf_cli_hint(cli, "watchfire alert list --same-as {id}", &found->alerts[i]->base);
}

static int show_folded(struct wf_cli *cli, const ProtobufCMessage *response)
{
    struct wf_arena arena;

    wf_arena_init_sure(&arena);
    int code = wf_cli_show(cli, &wf_cli_with_folded_notes(&arena, (const void *)response)->base);
    hint_at_rows(cli, (const void *)response);
    wf_arena_free(&arena);
    return code;
}

// A script acts on the ids that it gets, so for -q, --json and --yaml, --fold omits only merged alerts.
int wf_cli_send_alert_list(struct wf_cli *cli, ProtobufCMessage *request)
{
    Wf__ListAlertsRequest *q = (void *)request;
    int code = WF_CLI_EXIT_OK;

    if (!q->fold_merged || !wf_cli_for_people(cli))
        return wf_cli_send(cli, request, wf_cli_show);
    if (!wf_cli_client(cli, &code))
        return code;
    q->fold = server_folds(cli);
    return wf_cli_send(cli, request, show_folded);
}
