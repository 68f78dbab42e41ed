// SPDX-License-Identifier: Apache-2.0
#include "daemon/admin/begin.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>
#include <uv.h>

#include "base/assert.h"
#include "base/file.h"
#include "base/hash.h"
#include "base/telemetry/log.h"
#include "daemon/admin/ask_peer.h"
#include "daemon/runtime/thread.h"
#include "cluster/replication/log/log_store_sqlite.h"
#include "cluster/replication/log/manifest.h"
#include "cluster/replication/node/bootstrap.h"

enum { ASK_MS = 2000, JOIN_TRIES = 15 };

typedef Wf__GetClusterStatusResponse status;

static unsigned begin_members(const struct wf_config *config, struct wf_member *out)
{
    const struct wf_config_bootstrap *b = config->bootstrap;
    WF_ASSERT(b && b->members_count <= WF_MEMBERS_MAX);
    for (unsigned i = 0; i < b->members_count; i++) {
        out[i] = (struct wf_member){.id = i + 1, .role = WF_VOTER};
        snprintf(out[i].name, sizeof out[i].name, "%s", b->members[i].name);
        snprintf(out[i].region, sizeof out[i].region, "%s", b->members[i].region);
        snprintf(out[i].address, sizeof out[i].address, "%s", b->members[i].address);
    }
    return b->members_count;
}

// --- a store -------------------------------------------------------------------------------------

// Hash what the cluster starts with: its first members and, if it is restored, the digest of the state
// (NULL: it is not) and the incarnation. Founders with different hashes do not form a cluster.
static int find_origin(const struct wf_config *config, const uint8_t *restored,
                       uint64_t incarnation, uint8_t out[WF_UUID_SIZE], struct wf_err *err)
{
    struct wf_member members[WF_MEMBERS_MAX];
    struct wf_bytes first;
    struct wf_hash all;
    uint8_t hash[WF_HASH_SIZE];
    int rc = wf_bootstrap_encode(members, begin_members(config, members), &first, err);
    if (rc != WF_OK)
        return rc;
    wf_hash_init(&all);
    wf_hash_update(&all, first.data, first.len);
    if (restored) {
        wf_hash_update(&all, restored, WF_HASH_SIZE);
        wf_hash_u64(&all, incarnation);
    }
    wf_hash_final(&all, hash);
    memcpy(out, hash, WF_UUID_SIZE);
    wf_bootstrap_free(first);
    return WF_OK;
}

struct stored {
    bool done;
    struct wf_err err;
};

static void on_stored(void *arg, const struct wf_err *err)
{
    struct stored *s = arg;
    s->done = true;
    if (err)
        s->err = *err;
}

static int ignore(void *arg, uint64_t index, const struct wf_record *record)
{
    (void)arg;
    (void)index;
    (void)record;
    return WF_OK;
}

static void on_closed(void *arg)
{
    (void)arg;
}

// Start the log after the backup's image.
static int begin_behind(struct wf_log_store *store, uv_loop_t *loop,
                        const struct wf_member *members, unsigned n,
                        const struct wf_image_info *backup, struct wf_err *err)
{
    uint8_t data[WF_MANIFEST_SIZE];
    struct wf_manifest m = {.index = backup->index, .term = 1, .configuration_index = 1};
    struct wf_log_state log;
    struct stored stored = {0};
    int rc = store->load(store->ctx, &log, ignore, NULL, err);
    if (rc == WF_OK)
        rc = wf_bootstrap_encode(members, n, &m.configuration, err);
    if (rc == WF_OK) {
        wf_manifest_encode(data, 0, backup);
        m.data = (struct wf_bytes){data, sizeof data};
        store->snapshot_put(store->ctx, &m, WF_KEEP_NONE, on_stored, &stored);
        while (!stored.done)
            uv_run(loop, UV_RUN_ONCE);
        wf_bootstrap_free(m.configuration);
        rc = (int)stored.err.code;
        if (rc != WF_OK)
            *err = stored.err;
    }
    store->close(store->ctx, on_closed, NULL);
    uv_run(loop, UV_RUN_DEFAULT);
    return rc;
}

static int write_beginning(const struct wf_config *config, const char *dir,
                           const struct wf_image_info *backup, struct wf_err *err)
{
    struct wf_member members[WF_MEMBERS_MAX];
    unsigned n = begin_members(config, members);
    struct wf_log_store *store = NULL;
    uv_loop_t loop;
    int rc = wf_loop_open(&loop, err);
    if (rc != WF_OK)
        return rc;
    rc = wf_log_store_sqlite_open(&store, dir, &loop, NULL, err);
    if (rc == WF_OK)
        rc = wf_bootstrap(store, members, n, err);
    if (rc == WF_OK && backup)
        rc = begin_behind(store, &loop, members, n, backup, err);
    wf_log_store_sqlite_free(store);
    uv_run(&loop, UV_RUN_DEFAULT);
    int closed = uv_loop_close(&loop);
    WF_ASSERT(closed == 0);
    return rc;
}

// The log of a founder is made in a separate folder, and moved into place when it has its first
// entry. After a crash in between, the data directory can be used for a new start, and does not
// have a log without members.
static const char *const founding_files[] = {"log.db-wal", "log.mark", "log.db"}; // log.db last

static int complain(const char *path, struct wf_err *err)
{
    return wf_fail(err, wf_code_from_errno(errno), "%s: %s", path, strerror(errno));
}

static int begin_founding(const struct wf_node_dir *dir, const char *founding, struct wf_err *err)
{
    static const char *const left[] = {
        "log.mark",   "log.db",         "log.db-wal",     "log.db-shm",
        "log.db.new", "log.db.new-wal", "log.db.new-shm", "log.db.new-journal"};
    char path[WF_DIR_PATH_MAX + 32];
    for (size_t i = 0; i < sizeof left / sizeof left[0]; i++) {
        snprintf(path, sizeof path, "%s/%s", founding, left[i]);
        if (unlink(path) != 0 && errno != ENOENT)
            return complain(path, err);
    }
    WF_ASSERT(!dir->has_log);
    return mkdir(founding, 0700) == 0 || errno == EEXIST ? WF_OK : complain(founding, err);
}

static int end_founding(const struct wf_node_dir *dir, const char *founding, struct wf_err *err)
{
    char from[WF_DIR_PATH_MAX + 32], to[WF_DIR_PATH_MAX + 32];
    struct stat wal;
    snprintf(from, sizeof from, "%s/log.db-wal", founding);
    if (stat(from, &wal) == 0 && wal.st_size > 0) // SQLite empties it when the log has all of it
        return wf_fail(err, WF_INTERNAL, "%s was not written to the log: start again", from);
    for (size_t i = 0; i < sizeof founding_files / sizeof founding_files[0]; i++) {
        snprintf(from, sizeof from, "%s/%s", founding, founding_files[i]);
        snprintf(to, sizeof to, "%s/%s", dir->path, founding_files[i]);
        if (rename(from, to) != 0 && errno != ENOENT)
            return complain(to, err);
    }
    int rc = access(to, F_OK) == 0 ? wf_file_sync(dir->path, err) : complain(to, err);
    rmdir(founding); // an empty folder does no harm
    return rc;
}

int wf_begin_found(const struct wf_config *config, const struct wf_node_dir *dir,
                   const struct wf_image_info *backup, uint64_t incarnation, struct wf_err *err)
{
    char founding[WF_DIR_PATH_MAX];
    struct wf_member members[WF_MEMBERS_MAX];
    struct wf_node_identity identity = {.incarnation = incarnation};
    unsigned n = begin_members(config, members);
    for (unsigned i = 0; i < n; i++)
        if (strcmp(members[i].name, config->node.name) == 0)
            identity.node_id = members[i].id;
    WF_ASSERT(identity.node_id > 0); // the check of the configuration ensures this
    memcpy(identity.cluster_id, config->cluster_id, WF_UUID_SIZE);
    snprintf(identity.name, sizeof identity.name, "%s", config->node.name);
    snprintf(founding, sizeof founding, "%s/founding", dir->path);
    int rc = find_origin(config, backup ? backup->digest : NULL, incarnation, identity.origin, err);
    if (rc == WF_OK)
        rc = begin_founding(dir, founding, err);
    if (rc == WF_OK)
        rc = wf_log_store_sqlite_create(founding, &identity, NULL, err);
    if (rc == WF_OK)
        rc = write_beginning(config, founding, backup, err);
    return rc == WF_OK ? end_founding(dir, founding, err) : rc;
}

// --- a new cluster -------------------------------------------------------------------------------

static bool is_founder(const struct wf_config *config, const char *name)
{
    for (unsigned i = 0; i < config->bootstrap->members_count; i++)
        if (strcmp(config->bootstrap->members[i].name, name) == 0)
            return true;
    return false;
}

static int check_origin(const struct wf_config *config, const status *s, struct wf_err *err)
{
    char origin[2 * WF_UUID_SIZE + 1];
    uint8_t ours[WF_UUID_SIZE];
    int rc = find_origin(config, NULL, 0, ours, err);
    if (rc == WF_OK && strcmp(s->origin, wf_hex(ours, sizeof ours, origin)) != 0)
        rc = wf_fail_reason(
            err, WF_FAILED_PRECONDITION, WF_WHY_CLUSTER_RUNNING,
            "%s bootstrapped the cluster with other members, or from a backup: bootstrap.members "
            "must be the same on every initial member, in the same order",
            s->node);
    return rc;
}

// Check whether this founder may join a running one. It may not in three cases. The cluster has
// heard from a node with our name: our disk was wiped. The cluster does not have our name: the
// configuration belongs to another cluster. A node has joined since: that node never met our first
// disk, and cannot tell that its data is gone.
static int check_place(const struct wf_config *config, const status *s, const char *instead,
                       struct wf_err *err)
{
    const char *name = config->node.name;
    const Wf__Member *self = NULL;
    const char *joined = NULL;
    for (size_t i = 0; i < s->n_members; i++) {
        if (strcmp(s->members[i]->name, name) == 0)
            self = s->members[i];
        if (!is_founder(config, s->members[i]->name))
            joined = s->members[i]->name;
    }
    if (joined)
        return wf_fail_reason(
            err, WF_FAILED_PRECONDITION, WF_WHY_CLUSTER_RUNNING,
            "the cluster is running and %s, which is not in bootstrap.members, "
            "has joined it: \"watchfire cluster add\" this server under a new name "
            "and start it with \"join\" in its configuration instead of %s",
            joined, instead);
    if (!self && s->n_members > 0)
        return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_CLUSTER_RUNNING,
                              "the cluster is running without %s: \"watchfire cluster add %s ...\" "
                              "and start it with \"join\" in its configuration instead of %s",
                              name, name, instead);
    if (self && self->heard_ago)
        return wf_fail_reason(
            err, WF_FAILED_PRECONDITION, WF_WHY_CLUSTER_RUNNING,
            "the cluster is running and knows a server %s that had data; this one has none and may "
            "not take its place: \"watchfire cluster replace %s NEW --dir DIR\", with a new name "
            "and the directory of watchfire init, prints the next steps",
            name, name);
    return WF_OK;
}

static int check_founder(const struct wf_config *config, const char *address, const status *s,
                         struct wf_err *err)
{
    char id[33];
    if (strcmp(s->cluster_id, wf_hex(config->cluster_id, WF_UUID_SIZE, id)) != 0)
        return wf_fail_reason(
            err, WF_FAILED_PRECONDITION, WF_WHY_CLUSTER_RUNNING,
            "%s belongs to cluster %s already, not to %s: check bootstrap.members "
            "and cluster.id",
            address, s->cluster_id, id);
    int rc = check_origin(config, s, err);
    return rc == WF_OK ? check_place(config, s, "--bootstrap", err) : rc;
}

// Refuse to restore while the old cluster has a leader: two clusters with the same id would both
// accept writes from clients. Without a leader, the old cluster is not alive.
static int check_no_leader(const char *address, const status *s, struct wf_err *err)
{
    if (*s->leader == '\0')
        return WF_OK;
    return wf_fail_reason(
        err, WF_FAILED_PRECONDITION, WF_WHY_CLUSTER_RUNNING,
        "the cluster is running: %s at %s follows its leader %.40s. Nothing has "
        "to be restored: \"watchfire cluster replace\" gives it a new server in "
        "place of this one. To abandon it anyway, stop its servers first. If that "
        "machine is not yours, add \"refuse_nodes: [%s]\" to the configuration",
        s->node, address, s->leader, s->node);
}

int wf_begin_check_gone(const struct wf_config *config, struct wf_tls *tls, const char *address,
                        struct wf_err *err)
{
    char hex[2 * WF_UUID_SIZE + 1];
    struct wf_err unreachable;
    status *s = NULL;
    if (wf_ask_status(tls, address, ASK_MS, &s, &unreachable) != WF_OK)
        return WF_OK;
    int rc = strcmp(s->cluster_id, wf_hex(config->cluster_id, WF_UUID_SIZE, hex)) == 0
                 ? check_no_leader(address, s, err)
                 : WF_OK;
    wf__get_cluster_status_response__free_unpacked(s, NULL);
    return rc;
}

// Check a founder that already runs a cluster of this id: the one restored from this state, or
// another incarnation.
static int check_restored(const struct wf_config *config, const uint8_t *digest,
                          uint64_t incarnation, const char *address, const status *s,
                          struct wf_err *err)
{
    char hex[2 * WF_UUID_SIZE + 1];
    uint8_t origin[WF_UUID_SIZE];
    int rc = find_origin(config, digest, incarnation, origin, err);
    if (rc != WF_OK || strcmp(s->cluster_id, wf_hex(config->cluster_id, WF_UUID_SIZE, hex)) != 0)
        return rc;
    return strcmp(s->origin, wf_hex(origin, sizeof origin, hex)) == 0
               ? check_place(config, s, "restoring", err)
               : check_no_leader(address, s, err);
}

// Ask all founders that can be reached. digest belongs to the restored state; NULL for a new
// cluster.
int wf_begin_check_founders(const struct wf_config *config, struct wf_tls *tls,
                            const uint8_t *digest, uint64_t incarnation, struct wf_err *err)
{
    const struct wf_config_bootstrap *b = config->bootstrap;
    int rc = WF_OK;
    for (unsigned i = 0; rc == WF_OK && i < b->members_count; i++) {
        status *s = NULL;
        struct wf_err unreachable;
        if (strcmp(b->members[i].name, config->node.name) == 0)
            continue;
        // A founder that cannot be reached has not started yet, which is normal for a new cluster.
        // A running founder that does not answer does no harm, either. Nodes that have met the
        // earlier disk of this node refuse this one, and this node takes part only after it has met
        // all founders (decision 0031).
        if (wf_ask_status(tls, b->members[i].address, ASK_MS, &s, &unreachable) != WF_OK)
            continue;
        rc = digest ? check_restored(config, digest, incarnation, b->members[i].address, s, err)
                    : check_founder(config, b->members[i].address, s, err);
        wf__get_cluster_status_response__free_unpacked(s, NULL);
    }
    return rc;
}

static int found(const struct wf_config *config, const struct wf_node_dir *dir, struct wf_tls *tls,
                 struct wf_err *err)
{
    if (!config->bootstrap)
        return wf_fail_reason(
            err, WF_INVALID_ARGUMENT, WF_WHY_CONFIG,
            "--bootstrap needs a section \"bootstrap\" with the first members and "
            "admins in the configuration");
    int rc = wf_begin_check_founders(config, tls, NULL, 1, err);
    if (rc != WF_OK)
        return rc;
    // An old state belongs to an earlier life of this node.
    rc = wf_node_dir_drop_state(dir, err);
    if (rc == WF_OK)
        rc = wf_begin_found(config, dir, NULL, 1, err);
    if (rc == WF_OK)
        wf_log(WF_LOG_INFO, "founded", "cluster", config->cluster.name, NULL);
    return rc;
}

// --- joining -------------------------------------------------------------------------------------

// Create the store of a node that joins. Everything it knows about the cluster comes from the
// status of this member.
static int create(const struct wf_config *config, const char *dir, const status *s,
                  const Wf__Member *self, struct wf_err *err)
{
    struct wf_node_identity identity = {.incarnation = s->incarnation, .node_id = self->id};
    struct wf_member members[WF_MEMBERS_MAX];
    struct wf_membership told = {.index = s->membership_index};
    unsigned n = wf_ask_members(s, members);
    if (wf_unhex(s->cluster_id, identity.cluster_id, WF_UUID_SIZE) != WF_OK ||

        wf_unhex(s->origin, identity.origin, WF_UUID_SIZE) != WF_OK)
        return wf_fail(err, WF_INTERNAL, "%s did not report how its cluster was created", s->node);
    snprintf(identity.name, sizeof identity.name, "%s", config->node.name);
    int rc = wf_bootstrap_encode(members, n, &told.configuration, err);
    if (rc != WF_OK)
        return rc;
    rc = wf_log_store_sqlite_create(dir, &identity, &told, err);
    wf_bootstrap_free(told.configuration);
    return rc;
}

static int take_place(const struct wf_config *config, const struct wf_node_dir *dir,
                      const status *s, const char *address, struct wf_err *err)
{
    uint8_t cluster_id[WF_UUID_SIZE], none[WF_UUID_SIZE] = {0};
    const Wf__Member *self = NULL;
    if (wf_unhex(s->cluster_id, cluster_id, WF_UUID_SIZE) != WF_OK)
        return wf_fail(err, WF_INTERNAL, "%s gave no cluster id", address);
    if (memcmp(config->cluster_id, none, WF_UUID_SIZE) != 0 &&
        memcmp(config->cluster_id, cluster_id, WF_UUID_SIZE) != 0)
        return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_WRONG_IDENTITY,
                              "%s belongs to cluster %s, not to cluster.id of the configuration: "
                              "correct it there, and in cluster.yaml of watchfire init",
                              address, s->cluster_id);
    for (size_t i = 0; i < s->n_members; i++)
        if (strcmp(s->members[i]->name, config->node.name) == 0)
            self = s->members[i];
    if (!self && config->origins.serve)
        return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_NOT_A_MEMBER,
                              "%s is not a member: empty its directory, and join with a token from "
                              "`watchfire cluster invite NEW@%s=%s`",
                              config->node.name, config->node.region, config->advertise);
    if (!self)
        return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_NOT_A_MEMBER,
                              "%s is not a member yet: \"watchfire cluster add %s %s %s\" first",
                              config->node.name, config->node.name, config->node.region,
                              config->advertise);
    // A voter had all data when it became a voter, even if no node has heard from it since the
    // others started. An empty disk has lost the votes.
    if (self->heard_ago || self->role == WF__MEMBER_ROLE__VOTER)
        return wf_fail_reason(
            err, WF_FAILED_PRECONDITION, WF_WHY_CLUSTER_RUNNING,
            "a server %s with data is known to %s; this one has none and may not "
            "take its place: replace it under a new name; `watchfire cluster status` prints the "
            "commands",
            config->node.name, address);
    if (s->membership_index == 0 || s->membership_index > s->commit_index)
        return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_NOT_A_MEMBER,
                              "%s cannot confirm the membership: a change is in progress, or it "
                              "has just started; start again afterwards",
                              address);
    int rc = wf_node_dir_drop_state(dir, err); // an old state is from an earlier life
    if (rc == WF_OK)
        rc = create(config, dir->path, s, self, err);
    if (rc == WF_OK)
        wf_log(WF_LOG_INFO, "joining", "cluster", config->cluster.name, "id", wf_log_u(self->id),
               "by", address, NULL);
    return rc;
}

static int join(const struct wf_config *config, const struct wf_node_dir *dir, struct wf_tls *tls,
                struct wf_err *err)
{
    const struct wf_config_join *j = config->join;
    struct timespec second = {1, 0};
    int rc = WF_UNAVAILABLE;
    for (unsigned attempt = 0; attempt < JOIN_TRIES; attempt++) {
        status *s = NULL;
        const char *address = j->endpoints[attempt % j->endpoints_count];
        rc = wf_ask_status(tls, address, ASK_MS, &s, err);
        if (rc == WF_OK)
            rc = take_place(config, dir, s, address, err);
        wf__get_cluster_status_response__free_unpacked(s, NULL);
        // A follower may not know yet the member that the leader has just added.
        if (rc == WF_OK || (s && !wf_reason_is(err->reason, WF_WHY_NOT_A_MEMBER)) ||
            attempt + 1 == JOIN_TRIES)
            break;
        wf_log(WF_LOG_INFO, "not joined yet", "why", err->msg, NULL);
        nanosleep(&second, NULL);
    }
    return rc;
}

int wf_begin(const struct wf_config *config, const struct wf_node_dir *dir, struct wf_tls *tls,
             bool bootstrap, struct wf_err *err)
{
    if (dir->has_log && bootstrap)
        return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_NOT_EMPTY,
                              "%s holds a server already: start without --bootstrap", dir->path);
    if (dir->has_log)
        return WF_OK;
    if (bootstrap)
        return found(config, dir, tls, err);
    if (config->join)
        return join(config, dir, tls, err);
    return wf_fail_reason(
        err, WF_FAILED_PRECONDITION, WF_WHY_NO_DATA,
        "%s has no log.db. If a server has run here, replace it: watchfire cluster "
        "replace OLD NEW. To create a new cluster, start every initial member "
        "once with --bootstrap; to join one, add \"join: {endpoints: [...]}\" to "
        "the configuration; to restore one, see \"watchfired restore\"",
        dir->path);
}
