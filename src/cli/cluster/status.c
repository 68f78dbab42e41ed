// SPDX-License-Identifier: Apache-2.0
// watchfire cluster status. A node that is cut off does not know the state of the others. If the
// first node has no leader, all nodes are asked, and the answer of a node with a leader is used.
#include "cli/cluster/status.h"

#include <stdlib.h>
#include <string.h>

#include "base/limits.h"
#include "base/text/name.h"
#include "cli/cluster/advice.h"
#include "cli/cluster/members_health.h"
#include "cli/cluster/runs.h"
#include "cli/core/cli.h"
#include "cli/core/output/text.h"
#include "cli/core/output/wrap.h"
#include "watchfire/v1/cluster.pb-c.h"

enum { ANSWERS_MAX = 64, SOON_MS = 1500, HINT_MAX = 8192 };

typedef Wf__GetClusterStatusResponse status;

struct answers {
    struct wf_cli *cli;
    ProtobufCMessage *list[ANSWERS_MAX]; // the first one is from the node that was asked first
    size_t n;
};

static const char WARNING[] = "Warning: ";

static void put_warning(struct wf_cli *cli, const char *text)
{
    WF_SCOPED_BUF(line, 4096);
    wf_text_clean(&line, text, strlen(text), true);
    fputs(WARNING, cli->out);
    wf_wrap_print(cli->out, wf_buf_text(&line), sizeof WARNING - 1, cli->printer.width);
}

static bool is_silent(const Wf__Member *m)
{
    return !m->connected && m->role != WF__MEMBER_ROLE__SPARE && wf_name_ok(m->name);
}

// A member that is NAME_REVOKED counts as REVOKED, too.
static const char REVOKED[] = "NODE_REVOKED", NAME_REVOKED[] = "NODE_NAME_REVOKED",
                  QUARANTINED[] = "NODE_QUARANTINED", SPLIT_OFF[] = "NODE_SPLIT_OFF",
                  ONE_WAY[] = "NODE_ONE_WAY";

static bool has_code(const Wf__ClusterWarning *w, const char *code)
{
    return strcmp(w->code, code) == 0 || (code == REVOKED && strcmp(w->code, NAME_REVOKED) == 0);
}

// Returns the warning about that member with that code, or NULL.
static const Wf__ClusterWarning *warning_of(const status *s, const char *name, const char *code)
{
    for (size_t i = 0; i < s->n_warning_details; i++)
        if (strcmp(s->warning_details[i]->node, name) == 0 && has_code(s->warning_details[i], code))
            return s->warning_details[i];
    return NULL;
}

// An empty cell in the table is easily overlooked.
static void warn_of_silent(struct wf_cli *cli, const status *s)
{
    WF_SCOPED_BUF(text, HINT_MAX);
    for (size_t i = 0; i < s->n_members; i++)
        if (is_silent(s->members[i]) && !warning_of(s, s->members[i]->name, REVOKED) &&
            !warning_of(s, s->members[i]->name, QUARANTINED) &&
            !warning_of(s, s->members[i]->name, ONE_WAY) &&
            !warning_of(s, s->members[i]->name, SPLIT_OFF))
            wf_buf_printf(&text, "%s%s", text.len > 0 ? ", " : "no link to ", s->members[i]->name);
    wf_buf_printf(&text, " from %s: start what is down, or fix the network", s->node);
    const char *warning = wf_buf_cstr(&text);
    if (warning && *warning != ' ')
        put_warning(cli, warning);
}

static void warn_of_health(struct wf_cli *cli, const status *s, Wf__MemberHealth health,
                           const char *advice)
{
    WF_SCOPED_BUF(text, HINT_MAX);
    for (size_t i = 0; i < s->n_members; i++)
        if (s->members[i]->health == health && !warning_of(s, s->members[i]->name, SPLIT_OFF))
            wf_buf_printf(&text, "%s%s", text.len > 0 ? ", " : "", s->members[i]->name);
    if (text.len == 0)
        return;
    wf_buf_printf(&text, ": %s", advice);
    put_warning(cli, wf_buf_text(&text));
}

static void put_status(struct wf_cli *cli, const status *s)
{
    wf_cli_line(cli, "{cluster_name}, as {node} ({state}, {version}) sees it", &s->base);
    wf_cli_line(cli,
                s->leader[0] ? "Leader {leader}, term {term}; committed {commit_index}, applied "
                               "{applied_index}, event {last_seq}"
                             : "NO LEADER, term {term}; committed {commit_index}, applied "
                               "{applied_index}, event {last_seq}",
                &s->base);
    if (s->incarnation > 1)
        wf_cli_line(cli, "Incarnation {incarnation}: the cluster was recovered or restored before",
                    &s->base);
    if (s->fence_reason[0])
        wf_cli_line(cli, "FENCED: {fence_reason}", &s->base);
    if (s->state_backed_up_at && s->log_backed_up_at)
        wf_cli_line(
            cli, "Backed up by {node}: the state {state_backed_up_at}, the log {log_backed_up_at}",
            &s->base);
    if (!s->ca_shared && s->n_ca_holders > 0)
        wf_cli_line(cli, "The CA key is on {ca_holders}", &s->base);
    if (s->catch_up)
        wf_cli_line(cli, "Catching up: {catch_up.percent} %", &s->base);
    const ProtobufCFieldDescriptor *members =
        protobuf_c_message_descriptor_get_field_by_name(s->base.descriptor, "members");
    fputc('\n', cli->out);
    wf_print_list(&cli->printer, &s->base, members, 0);
    wf_print_members_health(&cli->printer, s);
    if (s->leader[0])
        warn_of_silent(cli, s);
    warn_of_health(cli, s, WF__MEMBER_HEALTH__UDP_IMPAIRED,
                   "reachable over TLS only; if this persists, open the port for UDP");
    warn_of_health(
        cli, s, WF__MEMBER_HEALTH__ASYMMETRIC,
        "unreachable from some servers, or in one direction; check routes and firewalls. "
        "If one has moved: watchfire cluster set-address NAME HOST:PORT");
    for (size_t i = 0; i < s->n_warnings; i++)
        put_warning(cli,
                    i < s->n_warning_details ? s->warning_details[i]->description : s->warnings[i]);
}

// --- asking --------------------------------------------------------------------------------------

static const status *answer(const struct answers *a, size_t i)
{
    return (const status *)a->list[i];
}

// Returns the answer of a node with a leader, or else of a node in contact with a majority, which
// will soon have a leader. What a misled node says does not count.
static const status *best(const struct answers *a)
{
    const status *found = answer(a, 0);
    for (size_t i = 1; i < a->n && !found->leader[0]; i++)
        if ((answer(a, i)->leader[0] || (answer(a, i)->quorum && !found->quorum)) &&
            !warning_of(found, answer(a, i)->node, QUARANTINED))
            found = answer(a, i);
    return found;
}

static void ask(struct answers *a, const char *endpoint)
{
    Wf__GetClusterStatusRequest request = WF__GET_CLUSTER_STATUS_REQUEST__INIT;
    const struct wf_client_call_options o = {
        .size = sizeof o, .timeout_ms = SOON_MS, .endpoint = endpoint};
    if (a->n < ANSWERS_MAX && !best(a)->leader[0] &&
        wf_client_call(a->cli->client, "/watchfire.v1.ClusterService/GetClusterStatus",
                       &request.base, &a->list[a->n], &o, NULL) == WF_CLIENT_OK)
        a->n++;
}

// Ask the nodes in the configuration, and then those that the first answer lists.
static void ask_others(struct answers *a)
{
    const struct wf_client_config *c = &a->cli->config;
    const status *first = answer(a, 0);
    for (size_t i = 0; i < c->n_endpoints; i++)
        ask(a, c->endpoints[i]);
    for (size_t i = 0; i < first->n_members; i++) {
        const char *address = first->members[i]->address;
        bool known = strcmp(first->members[i]->name, first->node) == 0;
        for (size_t k = 0; k < c->n_endpoints; k++)
            known = known || strcmp(c->endpoints[k], address) == 0;
        if (!known)
            ask(a, address);
    }
}

// --- no quorum -----------------------------------------------------------------------------------

static bool answered(const struct answers *a, const char *node)
{
    for (size_t i = 0; i < a->n; i++)
        if (strcmp(answer(a, i)->node, node) == 0)
            return true;
    return false;
}

// Returns such a warning of any node that has answered. A node that was shut out or misled knows least
// about it, so its own comes last. Only a node with a leader is believed while there is one.
static const Wf__ClusterWarning *any_warning_of(const struct answers *a, const char *name,
                                                const char *code)
{
    const status *s = best(a);
    const Wf__ClusterWarning *own = NULL;
    if (s->leader[0])
        return warning_of(s, name, code);
    for (size_t i = 0; i < a->n; i++) {
        const Wf__ClusterWarning *found = warning_of(answer(a, i), name, code);
        if (found && strcmp(answer(a, i)->node, name) != 0)
            return found;
        own = found ? found : own;
    }
    return own;
}

// Prints what only the other nodes know about members that are left out.
static void put_warnings_of_others(const struct answers *a, const status *s)
{
    static const char *const kinds[] = {REVOKED, QUARANTINED};
    for (size_t i = 0; i < s->n_members; i++)
        for (size_t k = 0; k < sizeof kinds / sizeof kinds[0]; k++) {
            const char *name = s->members[i]->name;
            const Wf__ClusterWarning *found = any_warning_of(a, name, kinds[k]);
            if (found && !warning_of(s, name, kinds[k]))
                put_warning(a->cli, found->description);
        }
}

static void put_way_in(struct wf_cli *cli, const status *s, const char *name,
                       const Wf__ClusterWarning *warning)
{
    WF_SCOPED_BUF(hint, HINT_MAX);
    if (has_code(warning, NAME_REVOKED)) {
        wf_buf_printf(&hint, "a new certificate does not help %s; with a quorum:\n", name);
        wf_cli_put_replacement(&hint, s, name, true);
    } else
        wf_buf_printf(&hint,
                      "only if the machine of %s is still yours, start it; it needs\n"
                      "a later certificate, and no server's refuse_nodes may name it:\n"
                      "watchfire init --ca DIR --renew %s",
                      name, name);
    wf_cli_hint(cli, wf_buf_text(&hint), NULL);
}

static void put_way_out(struct wf_cli *cli, const status *s, const char *name)
{
    WF_SCOPED_BUF(hint, HINT_MAX);
    wf_buf_printf(&hint, "stop %s, and do not recover or restore from it; with a quorum:\n", name);
    wf_cli_put_replacement(&hint, s, name, false);
    wf_cli_hint(cli, wf_buf_text(&hint), NULL);
}

// Says what to do about each member that was misled or shut out. Returns true if there is one.
static bool put_left_out(const struct answers *a, const status *s)
{
    bool any = false;
    for (size_t i = 0; i < s->n_members; i++) {
        const Wf__Member *m = s->members[i];
        if (m->role == WF__MEMBER_ROLE__SPARE || !wf_name_ok(m->name))
            continue;
        const Wf__ClusterWarning *misled = any_warning_of(a, m->name, QUARANTINED);
        const Wf__ClusterWarning *shut_out = any_warning_of(a, m->name, REVOKED);
        if (misled)
            put_way_out(a->cli, s, m->name);
        else if (shut_out)
            put_way_in(a->cli, s, m->name, shut_out);
        any |= misled || shut_out;
    }
    return any;
}

static void put_lost(const struct answers *a, const status *s, bool left_out)
{
    WF_SCOPED_BUF(hint, HINT_MAX);
    const char *gap = "start ";
    for (size_t i = 0; i < s->n_members; i++) {
        const Wf__Member *m = s->members[i];
        if (m->role != WF__MEMBER_ROLE__VOTER || !wf_name_ok(m->name) || m->connected ||
            answered(a, m->name) || any_warning_of(a, m->name, REVOKED) ||
            any_warning_of(a, m->name, QUARANTINED))
            continue;
        wf_buf_printf(&hint, "%s%s", gap, m->name);
        gap = ", ";
    }
    if (hint.len > 0)
        wf_buf_puts(&hint, "\n");
    wf_buf_puts(
        &hint,
        hint.len > 0 || left_out
            ? "if they are gone for good: run `watchfired recover` on a survivor\n"
              "(see docs/runbooks/lost-quorum.md)\n"
              "if they are running: run `watchfire cluster status` there, and\n"
              "if they have a quorum, fix this server's network instead"
            : "fix the network between the servers: they are running but cannot reach each other");
    wf_buf_puts(&hint, "\ndo not stop any server: running servers page in degraded mode");
    const char *text = wf_buf_cstr(&hint);
    if (text)
        wf_cli_hint(a->cli, text, NULL);
}

static void put_replacement(struct wf_cli *cli, const status *s)
{
    for (size_t i = 0; i < s->n_members; i++) {
        const Wf__Member *m = s->members[i];
        const Wf__ClusterWarning *shut_out = warning_of(s, m->name, REVOKED);
        // A standby, too: the autopilot makes one of a lost voter.
        if (!is_silent(m) || warning_of(s, m->name, QUARANTINED) ||
            warning_of(s, m->name, ONE_WAY) || (shut_out && has_code(shut_out, NAME_REVOKED)))
            continue;
        WF_SCOPED_BUF(hint, HINT_MAX);
        wf_buf_printf(&hint, "if %s is gone for good%s:\n", m->name,
                      s->started_by_serve ? "" : ", where the folder DIR of `watchfire init` is");
        wf_cli_put_replacement(&hint, s, m->name, shut_out != NULL);
        wf_cli_hint(cli, wf_buf_text(&hint), NULL);
        return;
    }
}

int wf_cli_compare_clock(const struct wf_cli *cli, const Google__Protobuf__Timestamp *time)
{
    wf_unix_ms now = wf_clock_unix_ms(), at = time ? wf_timestamp_ms(time) : now;
    wf_unix_ms began = now - (wf_unix_ms)((wf_clock_mono_ns() - cli->began) / 1000000);
    return (at > now + WF_CLOCK_SKEW_MS) - (at < began - WF_CLOCK_SKEW_MS);
}

// The nodes compare their clocks only with each other.
static void put_other_time(struct wf_cli *cli, const status *s)
{
    char time[WF_RFC3339_SIZE], text[200];
    if (wf_cli_compare_clock(cli, s->time) == 0)
        return;
    snprintf(
        text, sizeof text,
        "the cluster's time is %s, which differs from this machine's: correct the wrong clocks",
        wf_rfc3339(wf_timestamp_ms(s->time), time));
    put_warning(cli, text);
}

static int show(const struct answers *a, bool all)
{
    struct wf_cli *cli = a->cli;
    const status *s = best(a), *first = answer(a, 0);
    if (!wf_cli_for_people(cli))
        return wf_cli_show(cli, &s->base);
    bool lost = all && !s->leader[0] && !s->quorum;
    if (lost)
        wf_cli_line(
            cli, "NO QUORUM: only alerts, alert actions and posts are accepted; read with --stale",
            NULL);
    put_status(cli, s);
    if (s->leader[0] && !first->leader[0]) {
        char text[WF_NODE_NAME_MAX + 64];
        snprintf(text, sizeof text, "%s is cut off from the others", first->node);
        put_warning(cli, text);
        const Wf__ClusterWarning *apart = warning_of(first, s->node, SPLIT_OFF);
        if (apart && !warning_of(s, first->node, REVOKED))
            put_warning(cli, apart->description);
    }
    put_other_time(cli, s);
    put_warnings_of_others(a, s);
    bool left_out = put_left_out(a, s);
    if (lost)
        put_lost(a, s, left_out);
    else if (s->leader[0] && s->quorum)
        put_replacement(cli, s);
    return WF_CLI_EXIT_OK;
}

ProtobufCMessage *wf_cli_best_status(struct wf_cli *cli, ProtobufCMessage *first)
{
    struct answers a = {.cli = cli, .list = {first}, .n = 1};
    ask_others(&a);
    const status *s = best(&a);
    for (size_t i = 0; i < a.n; i++)
        if (answer(&a, i) == s)
            first = a.list[i];
        else
            protobuf_c_message_free_unpacked(a.list[i], NULL);
    return first;
}

int wf_cli_send_status(struct wf_cli *cli, ProtobufCMessage *request)
{
    struct answers a = {.cli = cli};
    bool all = !wf_cli_args_get(&cli->args, "node");
    int code = wf_cli_call(cli, request, &a.list[0]);
    if (code != WF_CLI_EXIT_OK)
        return code;
    a.n = 1;
    if (all)
        ask_others(&a);
    code = show(&a, all);
    for (size_t i = 0; i < a.n; i++)
        protobuf_c_message_free_unpacked(a.list[i], NULL);
    return code;
}
