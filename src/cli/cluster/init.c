// SPDX-License-Identifier: Apache-2.0
// watchfire init: makes all files that a new cluster needs, and changes them later.
#include <openssl/crypto.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "base/limits.h"
#include "base/limits/state.h"
#include "base/text/value.h"
#include "cluster/pki/cluster_dir.h"
#include "cli/cluster/init.h"
#include "cli/cluster/runs.h"
#include "cli/core/cli.h"
#include "cli/core/output/text.h"

enum { LEAF_DAYS = 365, DAYS_MAX = 36500, TEXT_MAX = 64 * 1024, PATH_SIZE = 4096 };

struct init {
    struct wf_cli *cli;
    struct wf_cluster_dir d;
    const char *admins[WF_LIST_MAX + 1];
    char backup_secret[WF_BECH32_MAX];
};

// --- users and services --------------------------------------------------------------------------

// Make the directories of all users or services that a list flag names.
static int for_each(struct init *in, const char *flag, enum wf_identity_kind kind)
{
    const char *text;
    int rc = WF_OK;
    for (size_t i = 0; rc == WF_OK && (text = wf_cli_args_at(&in->cli->args, flag, i)); i++) {
        rc = wf_cluster_dir_caller(&in->d, kind, text);
        if (rc == WF_OK)
            fprintf(in->cli->out, "%s/%ss/%s\n", in->d.path,
                    kind == WF_ID_USER ? "user" : "service", text);
    }
    return rc;
}

// Returns the node whose settings the node m gets, or NULL. That is the one it replaces, or itself
// if it has a folder, or else the first that has one. A new cluster has no settings yet.
static const char *model_for(const struct init *in, const struct wf_cluster_member *m,
                             const char *in_place_of)
{
    if (in->d.admins)
        return NULL;
    if (in_place_of && wf_cluster_dir_has(&in->d, in_place_of))
        return in_place_of;
    if (wf_cluster_dir_has(&in->d, m->name))
        return m->name;
    for (unsigned i = 0; i < in->d.cluster.n_members; i++)
        if (wf_cluster_dir_has(&in->d, in->d.cluster.members[i].name))
            return in->d.cluster.members[i].name;
    return NULL;
}

// Say where the settings of a new node come from, and what they still need.
static void put_settings(const struct init *in, const char *node, const char *model)
{
    WF_SCOPED_BUF(files, TEXT_MAX);
    if (model)
        fprintf(in->cli->err,
                "%s has the settings of nodes/%s/watchfired.yaml.\n"
                "Next: add what was changed on the machines only, such as `pager.public_url`\n"
                "      or `backup.folder`, to nodes/%s/watchfired.yaml\n",
                node, model, node);
    else
        fprintf(in->cli->err,
                "Next: copy the sections `pager`, `public`, `probes` and `backup` of another\n"
                "      server to nodes/%s/watchfired.yaml\n",
                node);
    wf_cluster_dir_lacks(&in->d, node, &files);
    if (files.len > 0 && wf_buf_cstr(&files))
        fprintf(in->cli->err,
                "Next: before it starts, put these into its folder, or on its machine:\n%s",
                wf_buf_cstr(&files));
}

static int make_node(struct init *in, const struct wf_cluster_member *m, const char *in_place_of)
{
    const char *model = model_for(in, m, in_place_of);
    int rc = wf_cluster_dir_node(&in->d, m, model);
    if (rc == WF_OK && !in->d.admins && model != m->name)
        put_settings(in, m->name, model);
    return rc;
}

// Make the directories of the nodes from index first on. in_place_of may be NULL.
static int make_nodes(struct init *in, unsigned first, const char *in_place_of)
{
    int rc = WF_OK;
    for (unsigned i = first; rc == WF_OK && i < in->d.cluster.n_members; i++) {
        const struct wf_cluster_member *m = &in->d.cluster.members[i];
        rc = make_node(in, m, in_place_of);
        if (rc == WF_OK)
            fprintf(in->cli->out, "%s/nodes/%s\n", in->d.path, m->name);
    }
    return rc;
}

static int take_nodes(struct init *in, const char *flag)
{
    const char *text;
    int rc = WF_OK;
    for (size_t i = 0; rc == WF_OK && (text = wf_cli_args_at(&in->cli->args, flag, i)); i++) {
        struct wf_cluster_member m;
        rc = wf_cluster_member_parse(text, &m, in->d.err);
        if (rc == WF_OK)
            rc = wf_cluster_file_add(&in->d.cluster, &m, in->d.force && !in->d.admins, in->d.err);
    }
    return rc;
}

// --- a new cluster -------------------------------------------------------------------------------

static int check_fresh(const struct init *in)
{
    const char *name = wf_cli_args_get(&in->cli->args, "cluster"), *admin;
    if (!name)
        return wf_fail(in->d.err, WF_INVALID_ARGUMENT,
                       "--cluster NAME is missing (or --ca DIR, to add "
                       "to an earlier init)");
    int rc = wf_cluster_check_name("cluster", name, in->d.err);
    if (rc == WF_OK && in->d.cluster.n_members == 0)
        rc = wf_fail(
            in->d.err, WF_INVALID_ARGUMENT,
            "--node NAME@REGION=HOST:PORT is missing: three regions survive the loss of one");
    if (rc == WF_OK && !wf_cli_args_get(&in->cli->args, "admin"))
        rc = wf_fail(in->d.err, WF_INVALID_ARGUMENT,
                     "--admin NAME is missing: the cluster needs at least one admin");
    for (size_t i = 0; rc == WF_OK && (admin = wf_cli_args_at(&in->cli->args, "admin", i)); i++)
        rc = wf_cluster_check_name("user", admin, in->d.err);
    return rc;
}

// Print the secret key. It is stored nowhere else.
static void put_backup_key(struct init *in)
{
    fprintf(in->cli->err,
            "The backup key, which is shown only now:\n\n"
            "      %s\n\n"
            "Store it where on-call staff can find it, but not on a server. Only this key\n"
            "decrypts the automatic backups.\n",
            in->backup_secret);
    OPENSSL_cleanse(in->backup_secret, sizeof in->backup_secret);
}

static unsigned count_regions(const struct wf_cluster_file *c)
{
    unsigned regions = 0;
    for (unsigned i = 0; i < c->n_members; i++) {
        bool seen = false;
        for (unsigned k = 0; k < i; k++)
            seen = seen || strcmp(c->members[k].region, c->members[i].region) == 0;
        regions += !seen;
    }
    return regions;
}

static void put_beginning(const struct init *in)
{
    const char *admin = wf_cli_args_at(&in->cli->args, "admin", 0);
    WF_SCOPED_BUF(dir, TEXT_MAX);
    wf_text_quote(&dir, in->d.path);
    const char *quoted = wf_buf_cstr(&dir);
    fprintf(in->cli->err,
            "Keep %s/ca/ca.key safe: it can impersonate any user or server.\n"
            "Keep %s/pager.key, too: no backup has it, and a restore needs it.\n"
            "Next: copy each nodes/NAME to its machine as /etc/watchfire, and there, as root,\n"
            "      the first time:\n"
            "      " WF_INIT_OWNER "\n"
            "      watchfired --config /etc/watchfire/watchfired.yaml --bootstrap\n"
            "      then, as %s:\n"
            "      watchfire --config %s/users/%s/config.yaml cluster status\n",
            in->d.path, in->d.path, admin, quoted ? quoted : in->d.path, admin);
}

static int ask_for_name(struct init *in, const char *name)
{
    struct wf_cli *cli = in->cli;
    char answer[WF_NODE_NAME_MAX + 2] = "";
    if (!cli->terminal_in)
        return wf_fail(in->d.err, WF_INVALID_ARGUMENT,
                       "nothing was changed: there is no terminal to ask; repeat it with -y");
    fprintf(cli->err, "To destroy that key, type the cluster's name: ");
    fflush(cli->err);
    if (fgets(answer, sizeof answer, cli->in))
        answer[strcspn(answer, "\n")] = '\0';
    return strcmp(answer, name) == 0
               ? WF_OK
               : wf_fail(in->d.err, WF_INVALID_ARGUMENT, "nothing was changed");
}

// Protect a CA's key that already exists. Without this key, nobody can be added to its cluster.
static int protect_ca(struct init *in)
{
    char path[PATH_SIZE], text[PATH_SIZE + 600];
    struct wf_cluster_file old;
    struct wf_err none;
    snprintf(path, sizeof path, "%s/ca/ca.key", in->d.path);
    if (access(path, F_OK) != 0 || (in->d.force && in->cli->yes))
        return WF_OK;
    snprintf(path, sizeof path, "%s/cluster.yaml", in->d.path);
    if (!in->d.force && access(path, F_OK) != 0) // an init writes this file last
        return wf_fail(
            in->d.err, WF_ALREADY_EXISTS,
            "%s has the key of a CA and no cluster.yaml: an earlier init was interrupted. "
            "Nothing was changed. If no file of that folder is in use, remove it and try "
            "again:\nrm -r %s",
            in->d.path, in->d.path);
    if (!in->d.force)
        return wf_fail(
            in->d.err, WF_ALREADY_EXISTS,
            "%s is a cluster's folder, with the key of its CA: nothing was changed. For another "
            "cluster name another folder with --dir; to add a user to this cluster:\n"
            "watchfire init --ca %s --add-user NAME",
            in->d.path, in->d.path);
    const char *name =
        wf_cluster_file_load(&old, path, &none) == WF_OK ? old.name : in->d.cluster.name;
    snprintf(text, sizeof text,
             "%s has the only key of the CA of cluster %s. Without it that cluster cannot issue "
             "certificates, and each of its servers and users is locked out when their certificate "
             "expires.",
             in->d.path, name);
    wf_cli_say(in->cli, "", text);
    return ask_for_name(in, name);
}

static int init_fresh(struct init *in)
{
    for (size_t i = 0; i <= WF_LIST_MAX; i++)
        in->admins[i] = wf_cli_args_at(&in->cli->args, "admin", i);
    if (in->admins[WF_LIST_MAX])
        return wf_fail(in->d.err, WF_INVALID_ARGUMENT, "give --admin at most %d times",
                       WF_LIST_MAX);
    in->d.admins = in->admins;
    int rc = take_nodes(in, "node");
    if (rc == WF_OK)
        rc = check_fresh(in);
    if (rc != WF_OK)
        return rc;
    snprintf(in->d.cluster.name, sizeof in->d.cluster.name, "%s",
             wf_cli_args_get(&in->cli->args, "cluster"));
    if (!in->d.path)
        in->d.path = in->d.cluster.name;
    const char *like = wf_cli_args_get(&in->cli->args, "like");
    rc = protect_ca(in);
    if (rc == WF_OK)
        rc = wf_cluster_dir_begin(&in->d, like);
    if (rc == WF_OK && !*in->d.cluster.backup_key)
        rc = wf_seal_new_keys(in->d.cluster.backup_key, in->backup_secret, in->d.err);
    if (rc == WF_OK)
        rc = make_nodes(in, 0, NULL);
    if (rc == WF_OK)
        rc = for_each(in, "admin", WF_ID_USER);
    if (rc == WF_OK)
        rc = for_each(in, "user", WF_ID_USER);
    if (rc == WF_OK)
        rc = wf_cluster_dir_save(&in->d, in->d.force);
    if (rc == WF_OK && count_regions(&in->d.cluster) < 3)
        fputs("Warning: fewer than three regions cannot survive the loss of one.\n", in->cli->err);
    if (rc != WF_OK)
        return rc;
    if (*in->backup_secret)
        put_backup_key(in);
    if (like)
        fprintf(in->cli->err,
                "%s has the cluster's id, encryption key and backup key, and a new CA.\n"
                "Next: if the servers run, docs/runbooks/stolen-ca-key.md; if their disks\n"
                "      are lost, docs/runbooks/restore.md\n",
                in->d.path);
    else
        put_beginning(in);
    return rc;
}

// --- additions and removals ----------------------------------------------------------------------

static int change_ca(struct init *in)
{
    if (!wf_cli_args_get(&in->cli->args, "new-ca"))
        return WF_OK;
    int rc = wf_cluster_dir_change_ca(&in->d);
    if (rc == WF_OK)
        fprintf(in->cli->err,
                "Next: copy %s/ca/ca.pem over the ca.pem of every server\n"
                "      and every user, before you create certificates: it has both CAs.\n"
                "      Then, on each node:\n"
                "      systemctl reload watchfired\n"
                "      The next steps are in docs/operate/offline-ca.md.\n",
                in->d.path);
    return rc;
}

static int drop_old_ca(struct init *in)
{
    if (!wf_cli_args_get(&in->cli->args, "drop-old-ca"))
        return WF_OK;
    WF_SCOPED_BUF(behind, TEXT_MAX);
    int rc = wf_cluster_dir_drop_old_ca(&in->d, &behind);
    if (rc != WF_OK)
        return rc;
    if (behind.len > 0)
        fprintf(in->cli->err,
                "Warning: these have a certificate of the old CA, and will be refused:\n%s",
                wf_buf_text(&behind));
    fprintf(in->cli->err,
            "Next: copy %s/ca/ca.pem over the ca.pem of every server\n"
            "      and every user: they trust the old CA until then.\n"
            "      Then, on one server after the other:\n"
            "      systemctl restart watchfired\n"
            "      Replace every copy of this folder: those trust the old CA, too.\n",
            in->d.path);
    return WF_OK;
}

static unsigned count_values(const struct init *in, const char *flag)
{
    unsigned n = 0;
    while (wf_cli_args_at(&in->cli->args, flag, n))
        n++;
    return n;
}

// Suggest to give the new users a role. With --force, it may be a new certificate for a user who
// already has a role.
static void put_roles(const struct init *in, const char *flag, const char *more)
{
    const char *name;
    for (size_t i = 0; (name = wf_cli_args_at(&in->cli->args, flag, i)); i++)
        fprintf(in->cli->err, "Next: %swatchfire user set %s ROLE%s\n",
                in->d.force ? "unless they have an access level: " : "", name, more);
}

// Warn if no node has this address any more. Files that were handed out earlier still contain it.
static void put_outdated(const struct init *in, const char *address)
{
    for (unsigned i = 0; i < in->d.cluster.n_members; i++)
        if (strcmp(in->d.cluster.members[i].address, address) == 0)
            return; // another node has it now
    fprintf(in->cli->err,
            "Next: no server is at %s any more: correct `endpoints` in the users'\n"
            "      config.yaml and `join` in the servers' watchfired.yaml\n",
            address);
}

static void put_copying(const struct init *in, const char *node, bool moved)
{
    fprintf(in->cli->err,
            "Next: copy node.pem and node.key over those of %s, then, there:\n"
            "%s      systemctl %s watchfired\n",
            node, moved ? "      change `advertise` and `listen` in watchfired.yaml\n" : "",
            moved ? "restart" : "reload");
}

// Print what to do next with the nodes in cluster.yaml from index first on. before is the old
// content.
static void put_nodes(const struct init *in, const struct wf_cluster_file *before, unsigned first)
{
    for (unsigned i = first; i < in->d.cluster.n_members; i++) {
        const struct wf_cluster_member *m = &in->d.cluster.members[i];
        const struct wf_cluster_member *old = wf_cluster_file_find(before, m->name);
        if (!old && count_values(in, "add-node") == 1 && count_values(in, "remove-node") == 1)
            fprintf(in->cli->err, "Next: watchfire cluster replace %s %s\n",
                    wf_cli_args_get(&in->cli->args, "remove-node"), m->name);
        else if (!old)
            fprintf(in->cli->err,
                    "Next: watchfire cluster add %s %s %s\n"
                    "      then copy nodes/%s to its machine as /etc/watchfire,\n"
                    "      and there, as root:\n"
                    "      " WF_INIT_OWNER "\n      " WF_INIT_START
                    "\nNext: add %s to `endpoints` in the users' config.yaml:\n"
                    "      the CLI needs a listed server that is up\n",
                    m->name, m->region, m->address, m->name, m->address);
        else
            put_copying(in, m->name, strcmp(old->address, m->address) != 0);
        if (old && strcmp(old->address, m->address) != 0)
            put_outdated(in, old->address);
    }
}

// Remove nodes from cluster.yaml. This comes before new nodes are added, because a new node may
// have the address of an old one.
static int forget_nodes(struct init *in)
{
    const char *name;
    int rc = WF_OK;
    for (size_t i = 0; rc == WF_OK && (name = wf_cli_args_at(&in->cli->args, "remove-node", i));
         i++)
        rc = wf_cluster_file_remove(&in->d.cluster, name, in->d.err);
    return rc;
}

static int change_nodes(struct init *in)
{
    struct wf_cluster_file before = in->d.cluster;
    unsigned added = count_values(in, "add-node"), removed = count_values(in, "remove-node");
    int rc = forget_nodes(in);
    if (rc == WF_OK)
        rc = take_nodes(in, "add-node");
    if (rc == WF_OK && in->d.cluster.n_members == 0)
        rc = wf_fail(
            in->d.err, WF_INVALID_ARGUMENT,
            "cannot remove the last server: new users and servers need an address to connect to");
    if (rc != WF_OK || added + removed == 0)
        return rc;
    unsigned first = in->d.cluster.n_members - added; // new nodes are last
    bool one = added == 1 && removed == 1;
    rc = make_nodes(in, first, one ? wf_cli_args_get(&in->cli->args, "remove-node") : NULL);
    if (rc == WF_OK)
        rc = wf_cluster_dir_save(&in->d, true);
    if (rc != WF_OK)
        return rc;
    put_nodes(in, &before, first);
    for (unsigned i = 0; i < before.n_members; i++)
        if (!wf_cluster_file_find(&in->d.cluster, before.members[i].name))
            put_outdated(in, before.members[i].address);
    return rc;
}

// Issue new certificates for nodes, and do nothing else.
static int renew_nodes(struct init *in)
{
    const char *name;
    int rc = WF_OK;
    for (size_t i = 0; rc == WF_OK && (name = wf_cli_args_at(&in->cli->args, "renew", i)); i++) {
        const struct wf_cluster_member *m = wf_cluster_file_find(&in->d.cluster, name);
        if (!m)
            return wf_fail(in->d.err, WF_NOT_FOUND, "cluster.yaml has no server %s", name);
        rc = wf_cluster_dir_renew(&in->d, m);
        if (rc == WF_OK)
            put_copying(in, name, false);
    }
    return rc;
}

// Make a new backup key. Only the old key opens earlier backups.
static int change_backup_key(struct init *in)
{
    if (!wf_cli_args_get(&in->cli->args, "new-backup-key"))
        return WF_OK;
    int rc = wf_seal_new_keys(in->d.cluster.backup_key, in->backup_secret, in->d.err);
    if (rc == WF_OK)
        rc = wf_cluster_dir_save(&in->d, true);
    if (rc != WF_OK)
        return rc;
    put_backup_key(in);
    fprintf(in->cli->err,
            "Next: give the key to `watchfire settings backup-key --import`, which changes it\n"
            "      on all servers. Keep the old key for earlier backups. The public key is\n"
            "      %s\n",
            in->d.cluster.backup_key);
    return WF_OK;
}

static int init_change(struct init *in)
{
    int rc = wf_cluster_dir_load(&in->d);
    if (rc == WF_OK) // before a renewal, which the machines would not have yet
        rc = drop_old_ca(in);
    if (rc == WF_OK)
        rc = change_backup_key(in);
    if (rc == WF_OK)
        rc = change_ca(in);
    if (rc == WF_OK)
        rc = change_nodes(in);
    if (rc == WF_OK)
        rc = renew_nodes(in);
    if (rc == WF_OK)
        rc = for_each(in, "add-user", WF_ID_USER);
    if (rc == WF_OK)
        rc = for_each(in, "add-service", WF_ID_SERVICE);
    if (rc != WF_OK)
        return rc;
    put_roles(in, "add-user", "");
    put_roles(in, "add-service", " --kind service");
    return rc;
}

// --- the command ---------------------------------------------------------------------------------

static int check_flags(struct init *in)
{
    static const char *const fresh_only[] = {"cluster", "dir", "node", "admin", "user", "like"};
    static const char *const adding_only[] = {"add-user",    "add-node",      "add-service",
                                              "remove-node", "renew",         "new-ca",
                                              "drop-old-ca", "new-backup-key"};
    const struct wf_cli_args *a = &in->cli->args;
    bool adding = wf_cli_args_get(a, "ca"), any = false;
    for (size_t i = 0; i < sizeof fresh_only / sizeof fresh_only[0]; i++)
        if (adding && wf_cli_args_get(a, fresh_only[i]))
            return wf_fail(in->d.err, WF_INVALID_ARGUMENT,
                           "--%s is for a new cluster, --ca for an "
                           "earlier one",
                           fresh_only[i]);
    for (size_t i = 0; i < sizeof adding_only / sizeof adding_only[0]; i++) {
        any = any || wf_cli_args_get(a, adding_only[i]);
        if (!adding && wf_cli_args_get(a, adding_only[i]))
            return wf_fail(in->d.err, WF_INVALID_ARGUMENT,
                           "--%s needs --ca DIR, the directory of an "
                           "earlier init",
                           adding_only[i]);
    }
    if (adding && !any)
        return wf_fail(in->d.err, WF_INVALID_ARGUMENT,
                       "nothing to do: --add-user, --add-node, --add-service, --remove-node, "
                       "--renew, --new-ca, --drop-old-ca or --new-backup-key");
    const char *days = wf_cli_args_get(a, "days");
    uint64_t n = LEAF_DAYS;
    int64_t ms;
    if (days && !wf_parse_uint(days, DAYS_MAX, &n))
        n = wf_parse_duration(days, &ms) ? (uint64_t)ms / 86400000 : 0;
    if (n < 1 || n > DAYS_MAX)
        return wf_fail(in->d.err, WF_INVALID_ARGUMENT, "--days must be from 1 to %d", DAYS_MAX);
    in->d.days = (int)n;
    return WF_OK;
}

// Wait until the new certificates are valid, so that they can be used at once. Programs such as
// openssl(1) ask time(), which the kernel lets lag a few milliseconds behind the clock.
static void wait_until_valid(void)
{
    const time_t valid = time(NULL) + WF_CERTIFICATE_AHEAD_S;
    const struct timespec pause = {.tv_nsec = 10 * 1000000};
    while (time(NULL) < valid)
        nanosleep(&pause, NULL);
}

static void finish(struct init *in)
{
    char when[WF_RFC3339_SIZE];
    if (in->d.cut_at)
        fprintf(in->cli->err,
                "Warning: the CA expires on %.10s, and the new certificates with it.\n"
                "      See docs/operate/offline-ca.md.\n",
                wf_rfc3339(in->d.cut_at, when));
    wf_cluster_dir_free(&in->d);
    if (in->d.issued)
        wait_until_valid();
}

// Make the directory of a node that replaces another one. cluster.yaml is written last, so that
// each node in it has its directory.
static int take_place(struct init *in, const char *leaving, const struct wf_cluster_member *m)
{
    const struct wf_cluster_member *old = wf_cluster_file_find(&in->d.cluster, m->name);
    if (old && strcmp(old->address, m->address) == 0)
        return WF_OK;
    old = wf_cluster_file_find(&in->d.cluster, leaving);
    char before[WF_ADDRESS_MAX + 1] = "";
    if (old) {
        snprintf(before, sizeof before, "%s", old->address);
        wf_cluster_file_remove(&in->d.cluster, leaving, in->d.err);
    }
    int rc = wf_cluster_file_add(&in->d.cluster, m, true, in->d.err);
    if (rc == WF_OK)
        rc = make_node(in, m, leaving);
    if (rc == WF_OK)
        rc = wf_cluster_dir_save(&in->d, true);
    if (rc == WF_OK && before[0])
        put_outdated(in, before);
    return rc;
}

int wf_cli_init_replace(struct wf_cli *cli, const char *dir, const char *leaving,
                        const struct wf_cluster_member *m, const struct wf_cluster_file *staying,
                        struct wf_err *err)
{
    struct init in = {.cli = cli};
    wf_cluster_dir_init(&in.d, dir, LEAF_DAYS, err);
    in.d.force = true;
    in.d.joined = staying->n_members > 0 ? staying : NULL;
    int rc = wf_cluster_dir_load(&in.d);
    if (rc == WF_OK)
        rc = take_place(&in, leaving, m);
    finish(&in);
    return rc;
}

int wf_cli_run_init(struct wf_cli *cli)
{
    struct wf_err err;
    const char *earlier = wf_cli_args_get(&cli->args, "ca");
    struct init in = {.cli = cli};
    wf_cluster_dir_init(&in.d, earlier ? earlier : wf_cli_args_get(&cli->args, "dir"), LEAF_DAYS,
                        &err);
    in.d.force = wf_cli_args_get(&cli->args, "force");
    int rc = check_flags(&in);
    if (rc == WF_OK)
        rc = earlier ? init_change(&in) : init_fresh(&in);
    finish(&in);
    return rc == WF_OK ? WF_CLI_EXIT_OK : wf_cli_report_local(cli, &err);
}
