// SPDX-License-Identifier: Apache-2.0
#include "cli/core/input/team_flags.h"

#include <string.h>

#include "cli/core/input/request.h"
#include "proto/fields.h"
#include "watchfire/v1/access.pb-c.h"
#include "watchfire/v1/team.pb-c.h"

static bool has_field(const ProtobufCMessage *m, const char *name)
{
    return protobuf_c_message_descriptor_get_field_by_name(m->descriptor, name) != NULL;
}

// The request has the value of --owner in the field manager of its resource `word`.
static int set_owner(const struct wf_cli_args *args, ProtobufCMessage *request, const char *word,
                     const char *owner, struct wf_err *err)
{
    ProtobufCMessage *resource = *(ProtobufCMessage **)wf_field_at(request, word);
    const char *team =
        strncmp(owner, "team:", strlen("team:")) == 0 ? strchr(owner, ':') + 1 : NULL;
    int rc = WF_OK;

    if (wf_cli_args_get(args, "manager"))
        return wf_fail(err, WF_INVALID_ARGUMENT, "use --owner or --manager, not both");
    if (!*(team ? team : owner))
        return wf_fail(err, WF_INVALID_ARGUMENT, "--owner needs a name");
    if (!has_field(resource, "owner_team"))
        return team ? wf_fail(err, WF_INVALID_ARGUMENT,
                              "--owner: a team cannot own a %s: name a user", word)
                    : WF_OK;
    if (team)
        rc = wf_cli_request_set(resource, "manager", WF_PARAM_STRING, "", err);
    if (team && rc == WF_OK)
        rc = wf_cli_request_set(resource, "owner_team", WF_PARAM_STRING, team, err);
    if (rc == WF_OK && has_field(request, "update_mask"))
        rc = wf_cli_request_set(request, "update_mask.paths", WF_PARAM_STRING, "owner_team", err);
    return rc;
}

// One team stays in the field team, which every release knows. Several move to teams.
static int set_teams(const struct wf_cli_args *args, ProtobufCMessage *request, struct wf_err *err)
{
    const char *team = wf_cli_args_get(args, "team");

    if (!team || !has_field(request, "team") || !has_field(request, "teams") ||
        !(wf_cli_args_at(args, "team", 1) || strchr(team, ',') ||
          wf_cli_args_get(args, "my-teams")))
        return WF_OK;
    int rc = wf_cli_request_set(request, "team", WF_PARAM_STRING, "", err);
    for (size_t i = 0; rc == WF_OK && (team = wf_cli_args_at(args, "team", i)); i++)
        rc = wf_cli_request_set(request, "teams", WF_PARAM_LIST, team, err);
    return rc;
}

static int add_teams_of(struct wf_cli *cli, const char *user, ProtobufCMessage *request)
{
    Wf__ListTeamsRequest q = WF__LIST_TEAMS_REQUEST__INIT;
    ProtobufCMessage *response = NULL;
    struct wf_err err;
    int rc = WF_OK;

    q.member = user;
    q.read = *(Wf__ReadOptions **)wf_field_at(request, "read");
    int code =
        wf_cli_call_pages(cli, "/watchfire.v1.TeamService/ListTeams", &q.base, "teams", &response);
    const Wf__ListTeamsResponse *mine = (const void *)response;
    if (code == WF_CLI_EXIT_OK && mine->n_teams == 0 && !wf_cli_args_get(&cli->args, "team"))
        rc = wf_fail(&err, WF_INVALID_ARGUMENT,
                     "--my-teams: %s is in no team: see watchfire team list", user);
    for (size_t i = 0; code == WF_CLI_EXIT_OK && rc == WF_OK && i < mine->n_teams; i++)
        rc = wf_cli_request_set(request, "teams", WF_PARAM_LIST, mine->teams[i]->name, &err);
    protobuf_c_message_free_unpacked(response, NULL);
    return rc == WF_OK ? code : wf_cli_report_local(cli, &err);
}

static int add_my_teams(struct wf_cli *cli, ProtobufCMessage *request)
{
    Wf__WhoAmIRequest q = WF__WHO_AM_IREQUEST__INIT;
    ProtobufCMessage *response = NULL;
    struct wf_err err;

    int code = wf_cli_call_unless(cli, "/watchfire.v1.AccessService/WhoAmI", &q.base, &response,
                                  WF_WHY_NONE);
    if (code != WF_CLI_EXIT_OK)
        return code;
    const Wf__Actor *me = ((const Wf__WhoAmIResponse *)response)->actor;
    const char *user = me ? me->name : "";
    if (!has_field(request, "member"))
        code = add_teams_of(cli, user, request);
    else if (wf_cli_request_set(request, "member", WF_PARAM_STRING, user, &err) != WF_OK)
        code = wf_cli_report_local(cli, &err);
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}

int wf_cli_apply_team_flags(struct wf_cli *cli, ProtobufCMessage *request)
{
    struct wf_err err;
    int rc = set_teams(&cli->args, request, &err);

    for (size_t i = 0; rc == WF_OK && i < cli->args.n; i++) {
        const struct wf_cli_value *v = &cli->args.values[i];
        const char *dot = v->param->field ? strchr(v->param->field, '.') : NULL;
        char word[64];
        if (!dot || strcmp(dot, ".manager") != 0 || strcmp(v->param->name, "owner") != 0)
            continue;
        snprintf(word, sizeof word, "%.*s", (int)(dot - v->param->field), v->param->field);
        rc = set_owner(&cli->args, request, word, v->text, &err);
    }
    if (rc != WF_OK)
        return wf_cli_report_local(cli, &err);
    return wf_cli_args_get(&cli->args, "my-teams") ? add_my_teams(cli, request) : WF_CLI_EXIT_OK;
}
