// SPDX-License-Identifier: Apache-2.0
#include "cli/incident/places.h"

#include "cli/core/input/typed.h"
#include "cli/paging/outage.h"
#include "domain/pager/hold_text.h"
#include "proto/fields.h"

static void put_hold(struct wf_cli *cli, const Wf__HoldPlaceResponse *r, bool dry_run, bool warn)
{
    struct wf_arena arena;

    wf_arena_init_sure(&arena);
    if (wf_cli_for_people(cli)) {
        wf_cli_put_sentence(cli, wf_held_place_text(&arena, r, dry_run));
        wf_cli_put_skipped(cli, r->skipped, r->n_skipped);
        wf_cli_put_sentence(cli, wf_arena_printf(&arena,
                                                 "New alerts from there %s too, while you act in "
                                                 "the incident at least every 30 minutes.",
                                                 dry_run ? "would wait" : "wait"));
    }
    const char *warning = wf_held_place_warning(&arena, r);
    fflush(cli->out);
    if (warn && *warning)
        wf_cli_say(cli, "warning: ", warning);
    wf_arena_free(&arena);
}

static int preview(struct wf_cli *cli, const Wf__HoldPlaceRequest *request)
{
    Wf__HoldPlaceRequest trial = *request;
    ProtobufCMessage *response = nullptr;

    trial.request_id = ""; // the client draws another
    trial.dry_run = true;
    int code = wf_cli_call(cli, &trial.base, &response);
    if (code != WF_CLI_EXIT_OK)
        return code;
    if (((const Wf__HoldPlaceResponse *)response)->hold)
        put_hold(cli, (const void *)response, true, true);
    protobuf_c_message_free_unpacked(response, nullptr);
    return wf_cli_ask_to_continue(cli);
}

int wf_cli_send_place_hold(struct wf_cli *cli, ProtobufCMessage *request)
{
    const Wf__HoldPlaceRequest *q = (const void *)request;
    bool asks = !q->dry_run && !cli->yes && wf_cli_for_people(cli) && wf_cli_was_typed(cli);
    ProtobufCMessage *response = nullptr;
    int code = asks ? preview(cli, q) : WF_CLI_EXIT_OK;

    if (code != WF_CLI_EXIT_OK || (code = wf_cli_call(cli, request, &response)) != WF_CLI_EXIT_OK)
        return code;
    const Wf__HoldPlaceResponse *r = (const void *)response;
    if (!wf_cli_for_people(cli))
        code = wf_cli_show(cli, response);
    if (r->hold)
        put_hold(cli, r, q->dry_run, !asks);
    if (!q->dry_run && wf_cli_for_people(cli))
        wf_cli_hint(cli,
                    "what is broken: watchfire brief {INCIDENT}\n"
                    "to page them after all: watchfire incident release {INCIDENT}",
                    response);
    protobuf_c_message_free_unpacked(response, nullptr);
    return code;
}

int wf_cli_show_place_release(struct wf_cli *cli, const ProtobufCMessage *response)
{
    struct wf_arena arena;

    if (!wf_cli_for_people(cli))
        return wf_cli_show(cli, response);
    wf_arena_init_sure(&arena);
    wf_cli_put_sentence(cli, wf_released_places_text(&arena, (const void *)response));
    wf_arena_free(&arena);
    return WF_CLI_EXIT_OK;
}

int wf_cli_show_role_change(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__RoleAssignment *role = (const void *)wf_field_message(response, "role");
    int code = wf_cli_show(cli, response);

    if (code != WF_CLI_EXIT_OK || !wf_cli_for_people(cli) || !role ||
        role->role != WF__INCIDENT_ROLE__COMMANDER)
        return code;
    Wf__GetOutageResponse *outage = wf_cli_outage_of(cli, wf_cli_args_get(&cli->args, "INCIDENT"));
    if (outage)
        wf_cli_put_place_holds(cli, outage->place_holds, outage->n_place_holds);
    protobuf_c_message_free_unpacked((ProtobufCMessage *)outage, nullptr);
    return code;
}
