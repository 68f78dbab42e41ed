// SPDX-License-Identifier: Apache-2.0
// watchfire cluster replace: puts a new node in the place of a member that is dead or leaves. Its
// region and address come from the cluster, or else from cluster.yaml, which also has the lost
// nodes of a recovered cluster. After an interruption, a second run continues.
#include <stdlib.h>
#include <string.h>

#include "base/address.h"
#include "base/text/host.h"
#include "base/text/name.h"
#include "cli/cluster/advice.h"
#include "cli/cluster/init.h"
#include "cli/cluster/promote.h"
#include "cli/cluster/runs.h"
#include "cli/cluster/status.h"
#include "cli/core/output/text.h"
#include "watchfire/v1/cluster.pb-c.h"

enum { PATH_SIZE = 4096 };

typedef Wf__GetClusterStatusResponse status;

struct replacement {
    struct wf_cli *cli;
    const char *old, *dir; // dir may be NULL
    struct wf_cluster_member is;
    bool no_vote;                   // see struct wf_cli_arrival
    bool done;                      // nothing is left to do
    struct wf_cluster_file staying; // the other members, where the cluster knows them to be
};

static bool take_member(struct replacement *r, const status *s, const char *name)
{
    const Wf__Member *m = wf_cli_member(s, name);
    if (m) {
        snprintf(r->is.region, sizeof r->is.region, "%s", m->region);
        snprintf(r->is.address, sizeof r->is.address, "%s", m->address);
    }
    return m != NULL;
}

// Returns a member that waits to take that one's address, or NULL.
static const Wf__Member *heir_of(const status *s, const Wf__Member *m)
{
    for (size_t i = 0; i < s->n_members; i++)
        if (s->members[i] != m && strcmp(s->members[i]->address, m->address) == 0 &&
            !s->members[i]->connected && s->members[i]->role != WF__MEMBER_ROLE__VOTER)
            return s->members[i];
    return NULL;
}

// The old one is stopped for the new one. The others must be a majority then, and stay.
static int check_old(const struct replacement *r, const status *s, struct wf_err *err)
{
    const Wf__Member *old = wf_cli_member(s, r->old), *heir;
    size_t voters = 0, others = 0;
    if (!old || old->role != WF__MEMBER_ROLE__VOTER || !old->connected)
        return WF_OK;
    for (size_t i = 0; i < s->n_members; i++) {
        const Wf__Member *m = s->members[i];
        voters += m->role == WF__MEMBER_ROLE__VOTER;
        if (m->role != WF__MEMBER_ROLE__VOTER || !m->connected || m == old)
            continue;
        if ((heir = heir_of(s, m)))
            return wf_fail(err, WF_FAILED_PRECONDITION,
                           "%s is waiting to replace %s. Replace one voter at a time: finish that "
                           "first, or cancel it with watchfire cluster remove %s",
                           heir->name, m->name, heir->name);
        others++;
    }
    if (others > voters / 2)
        return WF_OK;
    return wf_fail(err, WF_FAILED_PRECONDITION,
                   "the cluster has no majority without %s: leave it running. First start or "
                   "replace the other voters, or add voters until there are three (watchfire "
                   "cluster add --help)",
                   r->old);
}

static void take_staying(struct replacement *r, const status *s)
{
    for (size_t i = 0; i < s->n_members && r->staying.n_members < WF_MEMBERS_MAX; i++) {
        const Wf__Member *m = s->members[i];
        if (strcmp(m->name, r->old) == 0 || strcmp(m->name, r->is.name) == 0 ||
            !wf_address_ok(m->address, 1))
            continue;
        struct wf_cluster_member *to = &r->staying.members[r->staying.n_members++];
        snprintf(to->name, sizeof to->name, "%s", m->name);
        snprintf(to->address, sizeof to->address, "%s", m->address);
    }
}

static int take_file(struct replacement *r, struct wf_err *err)
{
    char path[PATH_SIZE];
    struct wf_cluster_file file;
    snprintf(path, sizeof path, "%s/cluster.yaml", r->dir);
    int rc = wf_cluster_file_load(&file, path, err);
    if (rc != WF_OK || r->is.address[0])
        return rc;
    const struct wf_cluster_member *m = wf_cluster_file_find(&file, r->is.name);
    if (!m)
        m = wf_cluster_file_find(&file, r->old);
    if (m) {
        memcpy(r->is.region, m->region, sizeof r->is.region);
        memcpy(r->is.address, m->address, sizeof r->is.address);
    }
    return WF_OK;
}

static int find_place(struct replacement *r, const status *s, struct wf_err *err)
{
    const char *address = WF_HOST_ASCII(wf_cli_args_get(&r->cli->args, "address"));
    bool there = take_member(r, s, r->is.name);
    if (!there)
        take_member(r, s, r->old);
    take_staying(r, s);
    int rc = r->dir ? take_file(r, err) : WF_OK;
    if (rc == WF_OK && !r->is.address[0])
        return wf_fail(err, WF_NOT_FOUND, "no member is named %s%s", r->old,
                       r->dir ? ": watchfire cluster status shows them"
                       : s->started_by_serve
                           ? ". Add a server with watchfire cluster invite"
                           : ". If quorum was recovered without it, add --dir DIR, the "
                             "directory of watchfire init, which knows where it was");
    if (rc == WF_OK && address && there && strcmp(address, r->is.address) != 0)
        return wf_fail(err, WF_FAILED_PRECONDITION,
                       "%s is a member at %s already. To use another address, remove it with "
                       "watchfire cluster remove %s, and begin again with a new name",
                       r->is.name, r->is.address, r->is.name);
    if (rc == WF_OK && address)
        snprintf(r->is.address, sizeof r->is.address, "%s", address);
    if (rc == WF_OK && (!wf_name_ok(r->is.region) || !wf_address_ok(r->is.address, 1)))
        return wf_fail(err, WF_INVALID_ARGUMENT, "invalid region %s or address %s", r->is.region,
                       r->is.address);
    return rc == WF_OK ? check_old(r, s, err) : rc;
}

// Make the directory of the new node, and say what to do on its machine.
static int prepare(void *ctx, const status *s)
{
    struct replacement *r = ctx;
    struct wf_cli *cli = r->cli;
    struct wf_err err;
    if (check_old(r, s, &err) != WF_OK) // anew: this may have waited long for a quorum
        return wf_cli_report_local(cli, &err);
    if (r->dir && wf_cli_init_replace(cli, r->dir, r->old, &r->is, &r->staying, &err) != WF_OK)
        return wf_cli_report_local(cli, &err);
    if (!r->dir)
        fprintf(cli->err,
                "Next: create its folder on the CA's machine, unless you have it:\n"
                "      watchfire init --ca DIR --remove-node %s --add-node %s@%s=%s\n",
                r->old, r->is.name, r->is.region, r->is.address);
    fprintf(cli->err,
            "Next: copy %s/nodes/%s to its machine (%s)\n"
            "      as /etc/watchfire, replacing its contents.\n"
            "      If %s runs there, stop it, once its watchfire_spool_items is 0.\n"
            "      Move its data aside, and keep it until this command finishes:\n"
            "      cd /var/lib/watchfire && mv * $(mktemp -d .old.XXXX)\n"
            "      Then, there, as root:\n"
            "      " WF_INIT_OWNER "\n      " WF_INIT_START
            "\nWaiting for it. Ctrl-C is safe: repeat this command to resume.\n",
            r->dir ? r->dir : "DIR", r->is.name, r->is.address, r->old);
    return WF_CLI_EXIT_OK;
}

// The lost members of a recovered cluster have no role any more. Their heirs vote until this is true.
static bool has_enough_voters(const status *s)
{
    size_t voters = 0;
    for (size_t i = 0; i < s->n_members; i++)
        voters += s->members[i]->role == WF__MEMBER_ROLE__VOTER;
    return voters >= 3 && voters % 2 == 1;
}

// True if an earlier run has done it all, or the names are wrong.
static bool nothing_is_left(const struct replacement *r, const status *s)
{
    const Wf__Member *m = wf_cli_member(s, r->is.name);
    bool votes = m && m->role == WF__MEMBER_ROLE__VOTER;
    bool stands_by =
        m && m->role == WF__MEMBER_ROLE__STANDBY && m->connected && has_enough_voters(s);
    if (wf_cli_member(s, r->old) || !(votes || stands_by))
        return false;
    fprintf(r->cli->err, "Nothing was changed: %s is not a member, and %s is a %s.\n", r->old,
            m->name, votes ? "voter" : "standby");
    if (stands_by)
        fprintf(r->cli->err, "To make it a voter: watchfire cluster promote %s\n", m->name);
    return true;
}

static int look(struct replacement *r)
{
    Wf__GetClusterStatusRequest request = WF__GET_CLUSTER_STATUS_REQUEST__INIT;
    ProtobufCMessage *response = NULL;
    struct wf_err err;
    int code = wf_cli_call_unless(r->cli, "/watchfire.v1.ClusterService/GetClusterStatus",
                                  &request.base, &response, WF_WHY_NONE);
    if (code == WF_CLI_EXIT_OK)
        response = wf_cli_best_status(r->cli, response);
    if (code == WF_CLI_EXIT_OK && find_place(r, (const status *)response, &err) != WF_OK)
        code = wf_cli_report_local(r->cli, &err);
    r->no_vote = code == WF_CLI_EXIT_OK && has_enough_voters((const status *)response);
    r->done = code == WF_CLI_EXIT_OK && nothing_is_left(r, (const status *)response);
    if (code == WF_CLI_EXIT_OK && !r->done && !r->dir &&
        ((const status *)response)->started_by_serve) {
        WF_SCOPED_BUF(text, PATH_SIZE);
        wf_buf_puts(&text, "this command needs a certificate issued by hand. To let the new server "
                           "join by itself, run these instead:\n");
        wf_cli_put_replacement(&text, (const status *)response, r->old, false);
        wf_cli_say(r->cli, "Note: ", wf_buf_text(&text));
    }
    if (code == WF_CLI_EXIT_OK && !r->done && !((const status *)response)->quorum)
        wf_cli_say(
            r->cli, "Warning: ",
            "the server that answered sees no quorum. Waiting, because a replacement needs a "
            "quorum. For recovery steps:\n"
            "watchfire cluster status");
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}

static void put_again(const struct replacement *r, struct wf_buf *out)
{
    wf_buf_printf(out, "watchfire cluster replace %s %s", r->old, r->is.name);
    if (r->dir) {
        wf_buf_puts(out, " --dir ");
        wf_text_quote(out, r->dir);
    }
}

int wf_cli_run_replace(struct wf_cli *cli)
{
    struct replacement r = {.cli = cli,
                            .old = wf_cli_args_get(&cli->args, "OLD"),
                            .dir = wf_cli_args_get(&cli->args, "dir")};
    const char *name = wf_cli_args_get(&cli->args, "NEW");
    struct wf_err err;
    if (!wf_name_ok(name) || strcmp(name, r.old) == 0) {
        wf_fail(&err, WF_INVALID_ARGUMENT,
                "\"%s\" is not a valid name for the new server: it must differ from %s, and "
                "be " WF_NAME_RULE,
                name, r.old);
        return wf_cli_report_local(cli, &err);
    }
    snprintf(r.is.name, sizeof r.is.name, "%s", name);
    int code = look(&r);
    if (code == WF_CLI_EXIT_OK && !r.done)
        code = wf_cli_confirm(cli);
    if (code != WF_CLI_EXIT_OK || r.done)
        return code;
    WF_SCOPED_BUF(again, PATH_SIZE);
    put_again(&r, &again);
    struct wf_cli_arrival is = {.name = r.is.name,
                                .again = wf_buf_cstr(&again),
                                .leaving = r.old,
                                .no_vote = r.no_vote,
                                .region = r.is.region,
                                .address = r.is.address,
                                .prepare = prepare,
                                .ctx = &r};
    return wf_cli_promote(cli, &is);
}
