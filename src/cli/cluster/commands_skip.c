// SPDX-License-Identifier: Apache-2.0
// watchfire cluster skip coordinates a two-phase commit among all voters and standbys (decision
// 0182). It keeps no state, so a second run continues after an interruption. Every run visits the
// members in the same order, so the first member decides between two admins.
#include <glib.h>
#include <inttypes.h>

#include "cli/cluster/skip_survey.h"
#include "cli/core/commands/command_params.h"
#include "cli/core/output/wrap.h"
#include "watchfire/v1/cluster.pb-c.h"

#define RUNBOOK "docs/runbooks/parked-node.md"
#define AGAIN   "run `watchfire cluster skip` again"

enum { PAUSE_US = 300 * 1000, RESTART_MS = 60 * 1000 };

typedef Wf__GetSkipStatusResponse status;

struct skip {
    struct wf_skip_survey survey;
    Wf__SkipOrder order;
    bool decided; // a member has committed the order, so all others must follow
    struct wf_err err;
};

#define EACH_NODE(node, s)                                                                         \
    for (const struct wf_skip_surveyed *(node) = (s)->survey.nodes;                                \
         (node) < (s)->survey.nodes + (s)->survey.n; (node)++)

// Returns the entry before which the node is parked, or 0.
static uint64_t parked_at(const status *r)
{
    return !r ? 0 : r->prepared ? r->prepared->index : r->crashed_index;
}

static const Wf__SkipOrder *committed(const status *r, uint64_t index)
{
    for (size_t i = 0; r && i < r->n_committed; i++)
        if (r->committed[i]->index == index)
            return r->committed[i];
    return NULL;
}

static bool has_committed(const struct skip *s, const status *r)
{
    const Wf__SkipOrder *order = committed(r, s->order.index);
    return order && order->n_work >= s->order.n_work;
}

static bool awaits_order(const struct skip *s, const status *r)
{
    return parked_at(r) == s->order.index && !has_committed(s, r);
}

// Surveys the members until check returns anything but UNAVAILABLE, or the time is up.
static int await(struct skip *s, int (*check)(struct skip *s), unsigned ms)
{
    gint64 deadline = g_get_monotonic_time() + (gint64)ms * 1000;
    for (;; g_usleep(PAUSE_US)) {
        wf_survey_run(&s->survey);
        int rc = s->survey.n > 0 ? check(s) : (int)s->survey.error.code;
        if (rc != WF_UNAVAILABLE || g_get_monotonic_time() > deadline)
            return rc;
    }
}

static int send_step(struct skip *s, const struct wf_skip_surveyed *node, Wf__SkipStep step)
{
    gint64 deadline = g_get_monotonic_time() + (gint64)s->survey.cli->config.timeout_ms * 1000;
    Wf__SkipWorkRequest request = WF__SKIP_WORK_REQUEST__INIT;
    const Wf__SkipWorkResponse *r;
    request.step = step;
    request.order = &s->order;
    while (!(r = wf_survey_call(&s->survey, node->address, "SkipWork", &request.base))) {
        if (s->survey.error.code != WF_CLIENT_UNAVAILABLE || g_get_monotonic_time() > deadline)
            return wf_fail(&s->err, WF_FAILED_PRECONDITION,
                           "%s: %s. Members may stay parked until you " AGAIN, node->name,
                           s->survey.error.message);
        g_usleep(PAUSE_US);
    }
    if (r->order)
        s->order.admin = r->order->admin;
    return WF_OK;
}

// --- choosing the order --------------------------------------------------------------------------

static int check_all_answer(struct skip *s)
{
    EACH_NODE (node, s) {
        if (!node->status)
            return wf_fail(&s->err, WF_UNAVAILABLE,
                           "cannot tell what %s has applied: %s. Every voter and standby must "
                           "answer: see " RUNBOOK,
                           node->name, node->problem);
    }
    return WF_OK;
}

// ABORTED means that the order can never be committed.
static int check_none_applied(struct skip *s)
{
    EACH_NODE (node, s) {
        if (node->status && node->status->applied_index >= s->order.index &&
            !has_committed(s, node->status))
            return wf_fail(&s->err, WF_ABORTED,
                           "%s has already applied entry %" PRIu64 ", so nothing in it can be "
                           "skipped. Repair or replace the parked servers: see " RUNBOOK,
                           node->name, s->order.index);
    }
    return check_all_answer(s);
}

// Continues with a prepared order, or else adds the work that has crashed a member.
static int extend_order(struct skip *s)
{
    const status *crashed = NULL;
    EACH_NODE (node, s) {
        if (parked_at(node->status) != s->order.index)
            continue;
        if (node->status->prepared) {
            s->order = *node->status->prepared;
            return WF_OK;
        }
        crashed = crashed && crashed->crashed_work ? crashed : node->status;
    }
    if (crashed && crashed->upgrade_pending)
        return wf_fail(&s->err, WF_FAILED_PRECONDITION,
                       "nothing can be skipped before the upgrade has finished. Until "
                       "then you can downgrade: see " RUNBOOK);
    if (!crashed || !crashed->crashed_work)
        return wf_fail(&s->err, WF_FAILED_PRECONDITION,
                       "entry %" PRIu64 " did not crash in a command or timer that can be "
                       "skipped. Install a fixed version, or restore a backup: see " RUNBOOK,
                       s->order.index);
    s->order.work =
        wf_arena_grow(&s->survey.arena, s->order.work, s->order.n_work++, crashed->crashed_work);
    s->order.admin = "";
    return WF_OK;
}

static int choose_order(struct skip *s)
{
    wf__skip_order__init(&s->order);
    EACH_NODE (node, s) {
        uint64_t index = parked_at(node->status);
        if (index != 0 && (s->order.index == 0 || index < s->order.index))
            s->order.index = index;
    }
    if (s->order.index == 0)
        return check_all_answer(s) != WF_OK
                   ? WF_UNAVAILABLE
                   : wf_fail(&s->err, WF_FAILED_PRECONDITION,
                             "there is nothing to skip: no log entry has parked a member");
    EACH_NODE (node, s) {
        const Wf__SkipOrder *order = committed(node->status, s->order.index);
        if (order && order->n_work > s->order.n_work)
            s->order = *order;
    }
    EACH_NODE (node, s) {
        s->decided |= s->order.n_work > 0 && awaits_order(s, node->status);
    }
    if (s->decided)
        return WF_OK;
    int rc = extend_order(s);
    return rc == WF_OK ? check_none_applied(s) : rc;
}

// --- the two phases ------------------------------------------------------------------------------

// WF_OK once every member is parked with the order. A node that was running has restarted by then,
// so its applied index is final. The members are those in the parked nodes' Raft logs.
static int prepare_all(struct skip *s)
{
    int rc = check_none_applied(s);
    EACH_NODE (node, s) {
        if (rc == WF_OK)
            rc = send_step(s, node, WF__SKIP_STEP__PREPARE);
    }
    EACH_NODE (node, s) {
        const status *r = node->status;
        if (rc != WF_OK || has_committed(s, r))
            continue;
        if (!r->parked || !r->prepared)
            rc = wf_fail(&s->err, WF_UNAVAILABLE, "%s has not parked: check its log, and " AGAIN,
                         node->name);
        else if (!r->members_from_log)
            rc = wf_fail(&s->err, WF_FAILED_PRECONDITION,
                         "%s has not read its Raft log: check its disk, restart it, and " AGAIN,
                         node->name);
    }
    return rc;
}

// A node that has joined since the decision has not prepared the order yet.
static int commit_all(struct skip *s)
{
    int rc = WF_OK;
    EACH_NODE (node, s) {
        if (awaits_order(s, node->status) && (send_step(s, node, WF__SKIP_STEP__PREPARE) != WF_OK ||
                                              send_step(s, node, WF__SKIP_STEP__COMMIT) != WF_OK))
            rc = WF_FAILED_PRECONDITION;
    }
    return rc;
}

static void abort_all(struct skip *s)
{
    EACH_NODE (node, s) {
        if (node->status && node->status->prepared)
            (void)send_step(s, node, WF__SKIP_STEP__ABORT); // a failure replaces s->err
    }
}

static int check_all_applied(struct skip *s)
{
    EACH_NODE (node, s) {
        if (parked_at(node->status) != 0 && has_committed(s, node->status))
            return wf_fail(&s->err, WF_FAILED_PRECONDITION,
                           "the work is skipped, but other work in entry %" PRIu64
                           " has parked %s: " AGAIN,
                           parked_at(node->status), node->name);
    }
    EACH_NODE (node, s) {
        if (!node->status || node->status->applied_index < s->order.index)
            return wf_fail(&s->err, WF_UNAVAILABLE,
                           "the work is skipped, but %s has not resumed. Start it if it is down; "
                           "if it is parked, " AGAIN,
                           node->name);
    }
    return WF_OK;
}

static int report(struct skip *s, int rc)
{
    struct wf_cli *cli = s->survey.cli;
    if (s->survey.n == 0 && s->survey.error.code != WF_CLIENT_OK)
        return wf_cli_report_call(cli, &s->survey.error, NULL);
    if (s->survey.n == 0)
        wf_fail(&s->err, WF_FAILED_PRECONDITION, "the server knows no members: try another server");
    if (rc == WF_ABORTED)
        abort_all(s);
    (void)wf_cli_report_local(cli, &s->err);
    return rc == WF_UNAVAILABLE ? WF_CLI_EXIT_UNREACHABLE : WF_CLI_EXIT_REFUSED;
}

static int coordinate(struct skip *s)
{
    struct wf_cli *cli = s->survey.cli;
    Wf__SkipWorkResponse done = WF__SKIP_WORK_RESPONSE__INIT;
    unsigned patience = MAX(cli->config.timeout_ms, RESTART_MS);
    int rc = await(s, choose_order, cli->config.timeout_ms);
    if (rc != WF_OK || s->survey.n == 0)
        return report(s, rc);
    if (!cli->quiet || !cli->yes)
        wf_cli_put_clean(cli->err,
                         "To be skipped: ", s->order.work[s->order.n_work - 1]->description,
                         cli->width_err);
    int code = wf_cli_confirm(cli);
    if (code != WF_CLI_EXIT_OK)
        return code;
    if (!s->decided)
        rc = await(s, prepare_all, patience);
    if (rc == WF_OK)
        rc = commit_all(s);
    if (rc == WF_OK) {
        wf_cli_aside(cli, "waiting for the members to restart");
        rc = await(s, check_all_applied, patience);
    }
    done.order = &s->order;
    return rc == WF_OK ? wf_cli_show(cli, &done.base) : report(s, rc);
}

static int run(struct wf_cli *cli)
{
    struct skip s = {.survey = {.cli = cli, .error = WF_CLIENT_ERROR_INIT}};
    int code = WF_CLI_EXIT_OK;
    if (!wf_cli_client(cli, &code))
        return code;
    wf_arena_init_sure(&s.survey.arena);
    code = coordinate(&s);
    wf_client_error_clear(&s.survey.error);
    wf_arena_free(&s.survey.arena);
    return code;
}

static const struct wf_cli_command commands[] = {
    {.noun = "cluster",
     .verb = "skip",
     .summary = "Skip the command or timer that has parked the cluster",
     .service = &wf__cluster_service__descriptor,
     .method = "SkipWork",
     .params = (const struct wf_cli_param[]){{0}},
     CONFIRM("all members will restart, and refuse this work until you run watchfire cluster "
             "unskip"),
     .done = "All members have applied the rest of entry {order.index}",
     .next = "watchfire cluster status\n"
             "watchfire cluster unskip   # once all servers run a fixed version",
     .run = run},
    {.noun = "cluster",
     .verb = "unskip",
     .summary = "Allow skipped commands and timers again",
     .service = &wf__cluster_service__descriptor,
     .method = "UnskipWork",
     .params = (const struct wf_cli_param[]){{0}},
     CONFIRM("unless all servers run a fixed version, the skipped work can crash them again"),
     .done = "Nothing is skipped any more. Skipped timers run within a minute"},
    {0},
};

const struct wf_cli_part wf_cli_skip = {.nouns = (const struct wf_cli_noun[]){{0}},
                                        .commands = commands,
                                        .tables = (const struct wf_cli_table[]){{0}}};
