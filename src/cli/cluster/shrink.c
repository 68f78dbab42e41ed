// SPDX-License-Identifier: Apache-2.0
// watchfire cluster shrink: removes all members except one. Each turn reads the membership and takes
// the next step, so a second run continues after an interruption.
#include <glib.h>
#include <string.h>

#include "cli/cluster/promote.h"
#include "cli/cluster/runs.h"
#include "cli/cluster/status.h"
#include "cli/core/output/wrap.h"

#define CLUSTER "/watchfire.v1.ClusterService/"

enum { PAUSE_US = 200 * 1000, ASK_MS = 1000, EXIT_WAIT_S = 15 };

typedef Wf__GetClusterStatusResponse status;

static int look(struct wf_cli *cli, status **out)
{
    Wf__GetClusterStatusRequest request = WF__GET_CLUSTER_STATUS_REQUEST__INIT;
    ProtobufCMessage *response = NULL;
    int code =
        wf_cli_call_unless(cli, CLUSTER "GetClusterStatus", &request.base, &response, WF_WHY_NONE);
    *out = code == WF_CLI_EXIT_OK ? (status *)wf_cli_best_status(cli, response) : NULL;
    return code;
}

static int check_survivor(const status *s, const char *name, struct wf_err *err)
{
    const Wf__Member *m = wf_cli_member(s, name);
    if (!m)
        return wf_fail(err, WF_NOT_FOUND,
                       "no member is named %s: watchfire cluster status shows them", name);
    if (!s->quorum)
        return wf_fail(err, WF_FAILED_PRECONDITION,
                       "the cluster has no quorum, so its members cannot change. If the other "
                       "voters are gone for good, see docs/runbooks/lost-quorum.md");
    if (!m->connected)
        return wf_fail(err, WF_FAILED_PRECONDITION,
                       "%s is not connected: start it, or keep another server", name);
    if (m->role != WF__MEMBER_ROLE__VOTER)
        return wf_fail(err, WF_FAILED_PRECONDITION,
                       "%s is not a voter: first run watchfire cluster promote %s", name, name);
    return WF_OK;
}

// Standbys go first, so that the autopilot has none to promote. Voters that are down go next, so that
// the rest remain a majority.
static int removal_order(const Wf__Member *m)
{
    return m->role != WF__MEMBER_ROLE__VOTER ? 0 : !m->connected ? 1 : 2;
}

static const Wf__Member *next_to_remove(const status *s, const char *survivor)
{
    const Wf__Member *next = NULL;
    for (size_t i = 0; i < s->n_members; i++)
        if (strcmp(s->members[i]->name, survivor) != 0 &&
            (!next || removal_order(s->members[i]) < removal_order(next)))
            next = s->members[i];
    return next;
}

static bool answers(struct wf_cli *cli, const Wf__Member *m)
{
    Wf__GetClusterStatusRequest request = WF__GET_CLUSTER_STATUS_REQUEST__INIT;
    const struct wf_client_call_options o = {
        .size = sizeof o, .timeout_ms = ASK_MS, .endpoint = m->address};
    int rc = wf_client_call(cli->client, CLUSTER "GetClusterStatus", &request.base, NULL, &o, NULL);
    return rc == WF_CLIENT_OK;
}

// A node exits once half of its voters confirm the removal. It needs them before they are removed too.
static void await_exit(struct wf_cli *cli, const Wf__Member *m)
{
    gint64 deadline = g_get_monotonic_time() + (gint64)EXIT_WAIT_S * G_USEC_PER_SEC;
    bool runs = m->connected;
    while (runs && (runs = answers(cli, m)) && g_get_monotonic_time() < deadline)
        g_usleep(PAUSE_US);
    if (runs || !m->connected)
        wf_cli_aside(cli, "%s is removed, but may not know it: stop and disable its service",
                     m->name);
    else
        wf_cli_aside(cli, "%s is removed", m->name);
}

static bool is_temporary(const struct wf_client_error *err)
{
    static const enum wf_reason reasons[] = {WF_WHY_CHANGE_PENDING, WF_WHY_TRANSFER_PENDING,
                                             WF_WHY_NO_MAJORITY, WF_WHY_NOT_LEADER,
                                             WF_WHY_IS_LEADER};
    for (size_t i = 0; i < G_N_ELEMENTS(reasons); i++)
        if (wf_reason_is(err->reason, reasons[i]))
            return true;
    // The last two mean that the status was out of date.
    return err->code == WF_CLIENT_UNAVAILABLE || err->code == WF_CLIENT_NOT_FOUND ||
           err->code == WF_CLIENT_ALREADY_EXISTS;
}

// Moves leadership to the survivor, or else removes one member. Extends *deadline after a removal.
static int take_step(struct wf_cli *cli, const status *s, const char *survivor, gint64 *deadline)
{
    Wf__TransferLeadershipRequest transfer = WF__TRANSFER_LEADERSHIP_REQUEST__INIT;
    Wf__RemoveMemberRequest removal = WF__REMOVE_MEMBER_REQUEST__INIT;
    struct wf_client_error err = WF_CLIENT_ERROR_INIT;
    const Wf__Member *m = next_to_remove(s, survivor);
    bool leads = strcmp(s->leader, survivor) == 0;
    int code = WF_CLI_EXIT_OK;
    transfer.to = survivor;
    removal.name = m->name;
    removal.allow_fewer_voters = true;
    int rc =
        wf_client_call(cli->client, leads ? CLUSTER "RemoveMember" : CLUSTER "TransferLeadership",
                       leads ? &removal.base : &transfer.base, NULL, NULL, &err);
    if (rc == WF_CLIENT_OK && leads) {
        await_exit(cli, m);
        *deadline = g_get_monotonic_time() + (gint64)cli->config.timeout_ms * 1000;
    } else if (rc != WF_CLIENT_OK && (!is_temporary(&err) || g_get_monotonic_time() > *deadline)) {
        code = wf_cli_report_call(cli, &err, NULL);
    }
    wf_client_error_clear(&err);
    g_usleep(PAUSE_US);
    return code;
}

static int confirm(struct wf_cli *cli, const status *s, const char *survivor)
{
    WF_SCOPED_BUF(names, 4096);
    struct wf_err err;
    if (check_survivor(s, survivor, &err) != WF_OK)
        return wf_cli_report_local(cli, &err);
    if (s->n_members == 1)
        return WF_CLI_EXIT_OK;
    for (size_t i = 0; i < s->n_members; i++)
        if (strcmp(s->members[i]->name, survivor) != 0)
            wf_buf_printf(&names, "%s%s", names.len > 0 ? ", " : "", s->members[i]->name);
    if (!cli->yes)
        wf_cli_put_clean(cli->err, "To be removed: ", wf_buf_text(&names), cli->width_err);
    return wf_cli_confirm(cli);
}

int wf_cli_run_shrink(struct wf_cli *cli)
{
    const char *survivor = wf_cli_args_get(&cli->args, "NAME");
    Wf__RemoveMemberResponse done = WF__REMOVE_MEMBER_RESPONSE__INIT;
    status *s = NULL;
    int code = look(cli, &s);
    if (s)
        code = confirm(cli, s, survivor);
    gint64 deadline = g_get_monotonic_time() + (gint64)cli->config.timeout_ms * 1000;
    while (s && code == WF_CLI_EXIT_OK && next_to_remove(s, survivor)) {
        code = take_step(cli, s, survivor, &deadline);
        wf__get_cluster_status_response__free_unpacked(s, NULL);
        s = NULL;
        if (code == WF_CLI_EXIT_OK)
            code = look(cli, &s);
    }
    wf__get_cluster_status_response__free_unpacked(s, NULL);
    return code == WF_CLI_EXIT_OK ? wf_cli_show(cli, &done.base) : code;
}
