// SPDX-License-Identifier: Apache-2.0
// watchfire service board, service checklist, service check and service advance.
#include <string.h>

#include "cli/core/cli.h"
#include "cli/core/output/table.h"
#include "cli/core/output/text.h"
#include "cli/paging/runs.h"
#include "watchfire/v1/service.pb-c.h"

static void put_cell(struct wf_cli *cli, struct wf_table *t, const char *form,
                     const ProtobufCMessage *m)
{
    WF_SCOPED_BUF(text, 4096);
    wf_text_fill(&text, form, m, &cli->args, cli->printer.now);
    wf_table_cell(t, wf_buf_text(&text));
}

int wf_cli_show_checklist(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__GetReadinessResponse *r = (const void *)response;
    struct wf_table t;
    bool typed = false; // an open point takes evidence
    if (!wf_cli_for_people(cli))
        return wf_cli_show(cli, response);
    wf_cli_line(cli,
                r->n_points == 0 ? "{SERVICE} has no checklist to complete"
                : r->open == 0   ? "{SERVICE} has completed the checklist of {stage}"
                                 : "Items that {SERVICE} lacks for {stage}: {open}",
                response);
    wf_table_begin(&t, WF_HEADERS("IS", "POINT", "OWNER", "WHAT"), WF_TABLE_ALL_LEFT);
    for (size_t i = 0; i < r->n_points; i++) {
        const Wf__ReadinessPoint *p = r->points[i];
        wf_table_cell(&t, p->waived ? "waived" : *p->evidence ? "done" : "OPEN");
        put_cell(cli, &t, "{point}", &p->base);
        put_cell(cli, &t, p->computed && !*p->owner ? "(computed)" : "{owner}", &p->base);
        put_cell(cli, &t,
                 p->waived      ? "{text}: {missing}. Waiver: {evidence}"
                 : *p->evidence ? "{text}: {evidence}"
                 : *p->missing  ? "{text}: {missing}"
                                : "{text}",
                 &p->base);
        typed |= !*p->evidence && !p->computed;
    }
    if (r->n_points > 0)
        wf_table_print(&t, cli->out, 0, cli->printer.width, cli->printer.color);
    wf_table_free(&t);
    if (typed)
        wf_cli_hint(cli, "watchfire service check {SERVICE} POINT --evidence LINK", response);
    else if (r->open == 0 && r->stage > r->entry->stage)
        wf_cli_hint(cli, "watchfire service advance {SERVICE} {stage}", response);
    return WF_CLI_EXIT_OK;
}

static void warn_of_waiver(struct wf_cli *cli, const Wf__ReadinessPoint *p)
{
    WF_SCOPED_BUF(text, 4096);
    wf_text_fill(&text,
                 "{SERVICE} does not meet the item {point}, which its evidence waives. {missing}.",
                 &p->base, &cli->args, cli->printer.now);
    wf_cli_say(cli, "warning: ", wf_buf_text(&text));
}

int wf_cli_show_advance(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__AdvanceServiceResponse *r = (const void *)response;
    int code = wf_cli_show(cli, response);

    fflush(cli->out);
    for (size_t i = 0; i < r->n_waivers && !cli->quiet; i++)
        warn_of_waiver(cli, r->waivers[i]);
    return code;
}

// A cluster at schema 4 stores evidence for a computed point, but does not count it.
static void warn_if_computed(struct wf_cli *cli, const char *point)
{
    Wf__GetReadinessRequest get = WF__GET_READINESS_REQUEST__INIT;
    ProtobufCMessage *response = NULL;

    get.name = wf_cli_args_get(&cli->args, "SERVICE");
    get.stage = WF__STAGE__PRODUCTION;
    (void)wf_cli_call_unless(cli, "/watchfire.v1.ServiceService/GetReadiness", &get.base, &response,
                             WF_WHY_NONE); // the check is saved anyway
    if (!response)
        return;
    const Wf__GetReadinessResponse *r = (const void *)response;
    for (size_t i = 0; i < r->n_points; i++) {
        const Wf__ReadinessPoint *p = r->points[i];
        if (!*p->missing || strcmp(p->point, point) != 0)
            continue;
        if (p->waived)
            warn_of_waiver(cli, p);
        else
            wf_cli_aside(cli, "%s is computed for production, so evidence does not complete it. %s",
                         point, p->missing);
    }
    protobuf_c_message_free_unpacked(response, NULL);
}

int wf_cli_show_set_check(struct wf_cli *cli, const ProtobufCMessage *response)
{
    int code = wf_cli_show(cli, response);

    if (wf_cli_for_people(cli) && wf_cli_args_get(&cli->args, "evidence")) {
        fflush(cli->out);
        warn_if_computed(cli, wf_cli_args_get(&cli->args, "POINT"));
    }
    return code;
}

static int show_board(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__GetBoardResponse *r = (const void *)response;
    struct wf_table t;
    if (!wf_cli_for_people(cli) || r->n_entries == 0)
        return wf_cli_show(cli, response);
    wf_table_begin(&t, WF_HEADERS("STAGE", "SERVICE", "GROUP", "TEAM", "OWNER", "CHECKLIST"),
                   WF_TABLE_ALL_LEFT);
    for (size_t i = 0; i < r->n_entries; i++) {
        const Wf__BoardEntry *e = r->entries[i];
        char done[48] = "";
        put_cell(cli, &t, e->stage ? "{stage}" : "(none)", &e->base);
        put_cell(cli, &t, "{service}", &e->base);
        put_cell(cli, &t, "{board_group}", &e->base);
        put_cell(cli, &t, "{team}", &e->base);
        put_cell(cli, &t, "{manager}", &e->base);
        if (e->owed > 0)
            snprintf(done, sizeof done, "%u due", e->owed);
        else if (e->next_points > 0)
            snprintf(done, sizeof done, "%u of %u", e->next_done, e->next_points);
        wf_table_cell(&t, done);
    }
    wf_table_print(&t, cli->out, 0, cli->printer.width, cli->printer.color);
    wf_table_free(&t);
    if (r->entries[0]->stage == WF__STAGE__UNSPECIFIED)
        wf_cli_hint(cli, "to put one on the board: watchfire service advance SERVICE STAGE", NULL);
    return WF_CLI_EXIT_OK;
}

int wf_cli_send_board(struct wf_cli *cli, ProtobufCMessage *request)
{
    ProtobufCMessage *response = NULL;
    int code = wf_cli_call_pages(cli, "/watchfire.v1.ServiceService/GetBoard", request, "entries",
                                 &response);
    if (code == WF_CLI_EXIT_OK)
        code = show_board(cli, response);
    if (response)
        protobuf_c_message_free_unpacked(response, NULL);
    return code;
}
