// SPDX-License-Identifier: Apache-2.0
#include "daemon/admin/offline.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/random.h>
#include <unistd.h>
#include <uv.h>

#include "base/assert.h"
#include "base/clock.h"
#include "base/hash.h"
#include "daemon/convert/convert.h"
#include "daemon/admin/living.h"
#include "daemon/admin/spool_takeover.h"
#include "daemon/backup/backup_shelf.h"
#include "daemon/runtime/node_dir.h"
#include "daemon/runtime/thread.h"
#include "cluster/replication/log/log_store_sqlite.h"
#include "cluster/replication/log/manifest.h"
#include "cluster/replication/node/bootstrap.h"
#include "cluster/replication/node/recover.h"
#include "state/core/events/event_verify.h"
#include "state/state.h"

// --- a stopped node ------------------------------------------------------------------------------

struct offline {
    const struct wf_config *config;
    struct wf_node_dir dir;
    uv_loop_t loop;
    bool looped; // loop is open
    struct wf_log_store *store;
    struct wf_node_identity identity;
    struct wf_log_state log;
    bool loaded;
    uint64_t records, last_index, last_term;
    struct wf_state *state;
};

static int open_dir(struct offline *o, const struct wf_config *config, struct wf_err *err)
{
    *o = (struct offline){.config = config};
    int rc = wf_loop_open(&o->loop, err);
    o->looped = rc == WF_OK;
    return rc == WF_OK ? wf_node_dir_open(&o->dir, config->data_dir, err) : rc;
}

static int open_store(struct offline *o, struct wf_err *err)
{
    if (!o->dir.has_log)
        return wf_fail_reason(err, WF_NOT_FOUND, WF_WHY_NO_DATA,
                              "%s has no log.db, and so holds no server", o->dir.path);
    int rc = wf_log_store_sqlite_open(&o->store, o->dir.path, &o->loop, NULL, err);
    if (rc != WF_OK)
        return rc;
    o->store->identity(o->store->ctx, &o->identity);
    if (strcmp(o->identity.name, o->config->node.name) == 0)
        return WF_OK;
    return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_WRONG_IDENTITY,
                          "%s belongs to node %s, not to %s", o->dir.path, o->identity.name,
                          o->config->node.name);
}

static int count(void *arg, uint64_t index, const struct wf_record *record)
{
    struct offline *o = arg;
    o->records++;
    o->last_index = index;
    o->last_term = record->term;
    return WF_OK;
}

static int load(struct offline *o, struct wf_err *err)
{
    o->loaded = true;
    int rc = o->store->load(o->store->ctx, &o->log, count, o, err);
    if (rc == WF_OK && o->records == 0) {
        o->last_index = o->log.manifest.index;
        o->last_term = o->log.manifest.term;
    }
    return rc;
}

static void on_closed(void *arg)
{
    (void)arg;
}

static void close_store(struct offline *o)
{
    if (o->loaded)
        o->store->close(o->store->ctx, on_closed, NULL);
    uv_run(&o->loop, UV_RUN_DEFAULT);
    wf_log_store_sqlite_free(o->store);
    uv_run(&o->loop, UV_RUN_DEFAULT);
    o->store = NULL;
    o->loaded = false;
}

static void close_state(struct offline *o)
{
    wf_state_close(o->state);
    o->state = NULL;
}

static void close_all(struct offline *o)
{
    if (!o->looped)
        return;
    close_store(o);
    close_state(o);
    int rc = uv_loop_close(&o->loop);
    WF_ASSERT(rc == 0);
    wf_node_dir_close(&o->dir);
}

static void print_state(const struct offline *o)
{
    uint8_t digest[WF_HASH_SIZE];
    char hex[WF_HASH_HEX_SIZE];
    wf_state_digest(o->state, digest);
    printf("node %s of cluster %s (%s)\n", o->identity.name, o->config->cluster.name,
           wf_hex(o->identity.cluster_id, WF_UUID_SIZE, hex));
    printf("log: %" PRIu64 " records up to index %" PRIu64 ", term %" PRIu64 " (now %" PRIu64
           "), image at index %" PRIu64 "\n",
           o->records, o->last_index, o->last_term, o->log.term, o->log.manifest.index);
    printf("state: index %" PRIu64 ", newest event %" PRIu64 ", digest %s\n",
           wf_state_applied(o->state), wf_state_last_seq(o->state),
           wf_hex(digest, sizeof digest, hex));
}

// Warns if the node is fenced or has ended, and returns true then. Its files may be whole all the same.
static bool tell_fence(const struct offline *o)
{
    struct wf_fence fence;
    o->store->fence(o->store->ctx, &fence);
    if (fence.ended[0] != '\0')
        printf("Warning: this server has shut down permanently: %s.\n", fence.why);
    else if (fence.why[0] != '\0')
        printf("Warning: this server has fenced itself, and does not use this state:\n  %s\n",
               fence.why);
    return fence.why[0] != '\0';
}

// Opens the state, reads all pages that are in use, and makes none. o->state stays NULL after an error.
// NO_STATE: it is missing or empty. Any other DATA_LOSS: it is damaged.
static int open_state(struct offline *o, struct wf_err *err)
{
    char path[WF_DIR_PATH_MAX + 16];
    snprintf(path, sizeof path, "%s/state.db", o->dir.state);
    int rc = access(path, F_OK) == 0 ? wf_node_dir_open_state(&o->dir, &o->state, err) : WF_OK;
    if (rc == WF_OK && (!o->state || wf_state_applied(o->state) == 0))
        rc = wf_fail_reason(err, WF_DATA_LOSS, WF_WHY_NO_STATE, "%s is missing or empty", path);
    if (rc == WF_OK)
        rc = wf_state_check_pages(o->state, err);
    if (rc != WF_OK)
        close_state(o);
    return rc;
}

// Checks the image that the loaded log begins with, if there is one. advice ends the error.
static int check_image(const struct offline *o, const char *advice, struct wf_err *err)
{
    char path[WF_IMAGE_PATH_MAX];
    struct wf_image_info info;
    wf_unix_ms time;
    if (o->log.manifest.index == 0)
        return WF_OK;
    if (wf_manifest_decode(o->log.manifest.data, &time, &info) != WF_OK ||
        wf_image_path(path, o->dir.images, &info, ".image") != WF_OK)
        return wf_fail(err, WF_DATA_LOSS, "the log names no usable snapshot");
    if (wf_image_check(&wf_files_posix, path, &info, NULL) != WF_OK)
        return wf_fail_reason(err, WF_DATA_LOSS, WF_WHY_IMAGE_DAMAGED,
                              "the snapshot in %s is damaged or gone. %s", o->dir.images, advice);
    return WF_OK;
}

// --- verify --------------------------------------------------------------------------------------

static void print_chain(const struct wf_event_chain *chain)
{
    char hex[WF_HASH_HEX_SIZE];

    printf("events: %" PRIu64 ", the hash chain is valid, head %s\n", chain->seq,
           wf_hex(chain->head, sizeof chain->head, hex));
    for (size_t i = 0; i < chain->n_redactions; i++) {
        const struct wf_chain_redaction *r = &chain->redactions[i];
        printf("redacted by event %" PRIu64 ":", r->seq);
        for (size_t k = 0; k < r->n_events; k++)
            printf(" %" PRIu64, r->events[k]);
        putchar('\n');
    }
}

static int verify_events(struct offline *o, struct wf_err *err)
{
    struct wf_state_reader *reader = NULL;
    struct wf_event_chain chain = {0};
    int rc = wf_state_reader_open(&reader, o->state, err);
    if (rc == WF_OK)
        rc = wf_state_verify_chain(reader, &chain, err);
    if (rc == WF_OK && chain.broken_seq)
        rc = wf_fail(err, WF_DATA_LOSS, "the event log's hash chain is broken at seq %" PRIu64,
                     chain.broken_seq);
    if (rc == WF_OK)
        print_chain(&chain);
    wf_event_chain_free(&chain);
    wf_state_reader_close(reader);
    return rc;
}

static int verify_image(const struct offline *o, struct wf_err *err)
{
    char advice[sizeof err->msg];
    snprintf(advice, sizeof advice,
             "Start the server, and take a new snapshot:\n"
             "  watchfire cluster snapshot --node %s",
             o->config->advertise);
    int rc = check_image(o, advice, err);
    if (rc == WF_OK && o->log.manifest.index != 0)
        printf("image: whole\n");
    return rc;
}

static int need_state(struct offline *o, struct wf_err *err)
{
    int rc = open_state(o, err);
    if (rc != WF_DATA_LOSS)
        return rc;
    bool missing = wf_reason_is(err->reason, WF_WHY_NO_STATE);
    rc = check_image(o,
                     "So is the state. Start the server, and the leader sends both. Without a "
                     "leader, restore a backup",
                     err);
    if (rc != WF_OK)
        return rc;
    if (missing)
        return wf_fail_reason(err, WF_DATA_LOSS, WF_WHY_NO_STATE,
                              "%s/state.db is missing or empty, so the events were not checked. "
                              "The log is intact: %" PRIu64 " records up to index %" PRIu64
                              ". The server rebuilds its state when it starts",
                              o->dir.state, o->records, o->last_index);
    return wf_fail_reason(err, WF_DATA_LOSS, WF_WHY_STATE_DAMAGED,
                          "the state is damaged. Remove it, and the server rebuilds it:\n"
                          "  rm -r %s",
                          o->dir.state);
}

int wf_offline_verify(const struct wf_config *config, struct wf_err *err)
{
    struct offline o;
    int rc = open_dir(&o, config, err);
    if (rc == WF_OK)
        rc = open_store(&o, err);
    if (rc == WF_OK)
        rc = load(&o, err);
    if (rc == WF_OK) {
        tell_fence(&o);
        rc = need_state(&o, err);
    }
    if (rc == WF_OK) {
        print_state(&o);
        rc = verify_events(&o, err);
    }
    if (rc == WF_OK)
        rc = verify_image(&o, err);
    close_all(&o);
    return rc;
}

// --- convert -------------------------------------------------------------------------------------

int wf_offline_convert(const char *from, const char *to, bool force, struct wf_err *err)
{
    struct wf_convert_report r;
    char hex[WF_HASH_HEX_SIZE];
    int rc = wf_convert(from, to, force, &r, err);
    if (rc != WF_OK)
        return rc;
    printf("Converted %s to %s.\n"
           "incidents: %" PRIu64 ", users: %" PRIu64 ", tokens: %" PRIu64 ", events: %" PRIu64 "\n"
           "original head: %s\n",
           from, to, r.incidents, r.users, r.tokens, r.events,
           wf_hex(r.old_head, sizeof r.old_head, hex));
    if (r.dropped > 0)
        printf("Warning: dropped %" PRIu64 " of the Raft log entries, which were not applied.\n",
               r.dropped);
    printf("Copy the file to each server in bootstrap.members. There, with an empty data_dir:\n"
           "  watchfired restore --config FILE --bootstrap --from %s\n",
           to);
    return WF_OK;
}

// --- recover -------------------------------------------------------------------------------------

static int print_report(const struct wf_recover_report *report, struct wf_err *err)
{
    WF_SCOPED_BUF(text, 64 * 1024);
    int rc = wf_recover_print(report, &text);
    if (rc == WF_OK)
        fputs(wf_buf_cstr(&text), stdout);
    return rc == WF_OK ? WF_OK : wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
}

// The lost nodes may have backed up more than this one has heard of.
static void tell_of_backups(const struct offline *o, const struct wf_recover_report *report)
{
    const char *folder = o->config->backup ? o->config->backup->folder : NULL;
    struct wf_backup_shelf shelf = {.n = 0};
    if (folder)
        wf_backup_shelf_glance(&shelf, folder);
    const struct wf_backup_name *last =
        wf_backup_shelf_reach(&shelf, wf_backup_shelf_newest(&shelf, WF_BACKUP_STATE, NULL, NULL));
    if (last && last->incarnation >= report->identity.incarnation && last->to > report->last_index)
        printf("Warning: the backups of %s reach index %" PRIu64 ", and this server only %" PRIu64
               ".\n"
               "A restore loses less than a recovery: see docs/runbooks/restore.md.\n",
               last->node, last->to, report->last_index);
    else if (o->config->backup)
        printf("If another region's backups reach beyond index %" PRIu64 ", a restore loses less:\n"
               "  watchfire cluster restore --inspect FOLDER\n",
               report->last_index);
    wf_backup_shelf_free(&shelf);
}

static void tell_of_spool(const struct offline *o)
{
    struct wf_spool_takeover spool;
    wf_spool_takeover_init(&spool, o->dir.path);
    if (spool.n_own > 0)
        printf("Warning: its spool has %s that the cluster may lack.\n"
               "`watchfired recover` on another server takes them over only while this one runs.\n",
               wf_spool_takeover_describe(&spool));
    wf_spool_takeover_free(&spool);
}

// Remove the state if it was fenced. No other node will be left to replace a wrong state, so this
// node builds it again from its own image and log.
static int drop_fenced_state(struct offline *o, struct wf_err *err)
{
    struct wf_fence fence;
    o->store->fence(o->store->ctx, &fence);
    if (fence.why[0] == '\0')
        return WF_OK;
    if (fence.ended[0] != '\0')
        printf(
            "This server had shut down: %s. It is now a separate cluster.\n"
            "If the others are running, stop one cluster. A recovered server that is still alone "
            "exits when it meets this one.\n"
            "Once started, it acts as the cluster: it pages, pings heartbeats, publishes the "
            "status page and\n"
            "stores backups. If you only want to read it, start it without any network, and take\n"
            "\"backup\" and \"pager.programs\" out of its configuration first.\n",
            fence.why);
    else
        printf("The state of this server was fenced (%s).\n", fence.why);
    printf("Its state is rebuilt from its log.\n");
    int rc = wf_node_dir_drop_state(&o->dir, err);
    return rc == WF_OK ? o->store->set_fence(o->store->ctx, &(struct wf_fence){0}, err) : rc;
}

// prepare may be NULL.
static int force(struct offline *o, const struct wf_recover_report *report,
                 wf_recovery_prepare_fn *prepare, void *ctx, struct wf_err *err)
{
    unsigned random = 0;
    close_state(o);
    close_store(o); // the store was loaded, but a recovery must come before that
    int rc = open_store(o, err);
    if (rc == WF_OK && getrandom(&random, sizeof random, 0) != sizeof random)
        rc = wf_fail(err, WF_INTERNAL, "the kernel gives no random numbers");
    uint64_t incarnation =
        wf_recover_incarnation(report->identity.incarnation, wf_clock_unix_ms(), random);
    if (rc == WF_OK && prepare)
        rc = prepare(ctx, incarnation, err);
    if (rc == WF_OK)
        rc = wf_recover_force(o->store, report, o->config->advertise, incarnation, err);
    return rc == WF_OK ? drop_fenced_state(o, err) : rc;
}

static int recover(struct offline *o, const struct wf_recover_report *report, struct wf_err *err)
{
    int rc = force(o, report, NULL, NULL, err);
    if (rc == WF_OK)
        printf("%s is now the only voter. Start it; then replace each of the others:\n"
               "  watchfire cluster invite NEW@REGION=HOST:PORT\n"
               "  watchfire cluster replace OLD NEW --dir DIR   # instead, with an offline CA\n"
               "What was revoked or removed while this server was cut off is valid again.\n"
               "Check these lists, and revoke it again:\n"
               "  watchfire cluster revoked; watchfire token list; watchfire user list\n"
               "  watchfire session list --all; watchfire key list\n"
               "  watchfire calendar list; watchfire contact list\n",
               o->config->node.name);
    return rc;
}

// Of two recoveries the later one counts, by the clocks of their machines.
int wf_offline_check_clock(const struct wf_state *state, struct wf_err *err)
{
    char now[WF_RFC3339_SIZE], last[WF_RFC3339_SIZE];
    struct wf_state_reader *r = NULL;
    struct wf_state_view view = {.time = 0};
    if (state && wf_state_reader_open(&r, state, err) == WF_OK)
        (void)wf_state_reader_view(r, &view, err);
    wf_state_reader_close(r);
    if (view.time <= wf_clock_unix_ms() + WF_RECOVERY_SKEW_MS)
        return WF_OK;
    return wf_fail(err, WF_FAILED_PRECONDITION,
                   "this machine's clock says %s, but its last entry is dated %s: set the clock. "
                   "If it is right, stop the other servers and add --leave-behind",
                   wf_rfc3339(wf_clock_unix_ms(), now), wf_rfc3339(view.time, last));
}

// Refuse to split a cluster that is still alive. Without a state no moved members are known.
static int check_alone(struct offline *o, const struct wf_recover_report *report,
                       struct wf_err *err)
{
    int rc = wf_living_check(o->config, report, o->state, NULL, err);
    return rc == WF_OK ? wf_offline_check_clock(o->state, err) : rc;
}

// A state that is fenced, damaged, missing or older than the image is made anew from that.
// After a recovery no other node can help.
static int check_rebuild(struct offline *o, uint64_t image_index, struct wf_err *err)
{
    bool fenced = tell_fence(o);
    if (open_state(o, err) == WF_OK && !fenced && wf_state_applied(o->state) >= image_index)
        return WF_OK;
    close_store(o); // a store is loaded only once
    int rc = open_store(o, err);
    if (rc == WF_OK)
        rc = load(o, err);
    if (rc == WF_OK)
        rc = check_image(o,
                         "This server needs it to rebuild its state. Recover another survivor, or "
                         "restore a backup: see docs/runbooks/restore.md",
                         err);
    return rc;
}

static int look(struct offline *o, const struct wf_config *config, struct wf_recover_report *report,
                struct wf_err *err)
{
    int rc = open_dir(o, config, err);
    if (rc == WF_OK)
        rc = open_store(o, err);
    o->loaded = rc == WF_OK;
    return rc == WF_OK ? wf_recover_look(o->store, report, err) : rc;
}

int wf_offline_look(const struct wf_config *config, struct wf_recover_report *report,
                    struct wf_buf *sources, struct wf_err *err)
{
    struct offline o;
    int rc = look(&o, config, report, err);
    if (rc == WF_OK)
        rc = wf_check_not_ended(o.store, err);
    if (rc == WF_OK && (tell_fence(&o) || open_state(&o, err) != WF_OK))
        rc = wf_fail_reason(err, WF_DATA_LOSS, WF_WHY_STATE_DAMAGED,
                            "this server's state is fenced, damaged or missing. Recover another "
                            "survivor, or stop them all and add --force, which rebuilds the state");
    if (rc == WF_OK) {
        struct wf_bytes list = o.store->sources(o.store->ctx);
        wf_buf_append(sources, list.data, list.len);
    }
    close_all(&o);
    return rc;
}

int wf_offline_take_over(const struct wf_config *config, const struct wf_recover_report *seen,
                         wf_recovery_prepare_fn *prepare, void *ctx, struct wf_err *err)
{
    struct offline o;
    struct wf_recover_report report;
    int rc = look(&o, config, &report, err);
    if (rc == WF_OK)
        rc = wf_check_not_ended(o.store, err);
    if (rc == WF_OK &&
        (report.last_index != seen->last_index || report.last_term != seen->last_term))
        rc = wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_CLUSTER_RUNNING,
                            "nothing was changed: this server's log has just grown, so the quorum "
                            "may be back. See `watchfire cluster status`");
    if (rc == WF_OK)
        rc = check_rebuild(&o, report.image_index, err);
    if (rc == WF_OK)
        rc = force(&o, &report, prepare, ctx, err);
    close_all(&o);
    return rc;
}

int wf_offline_recover(const struct wf_config *config, enum wf_recovery how, struct wf_err *err)
{
    struct offline o;
    struct wf_recover_report report;
    int rc = look(&o, config, &report, err);
    if (rc == WF_OK)
        rc = print_report(&report, err);
    if (rc == WF_OK)
        tell_of_backups(&o, &report);
    if (rc == WF_OK && how == WF_INSPECT)
        tell_of_spool(&o);
    if (rc == WF_OK)
        rc = check_rebuild(&o, report.image_index, err);
    if (rc == WF_OK && how == WF_ALONE)
        rc = wf_check_not_ended(o.store, err);
    if (rc == WF_OK && how == WF_ALONE)
        rc = check_alone(&o, &report, err);
    if (rc == WF_OK && how != WF_INSPECT)
        rc = recover(&o, &report, err);
    else if (rc == WF_OK)
        printf("Of the servers that are left, recover the one whose last entry has the highest\n"
               "term, and among those the highest index; only that one.\n");
    close_all(&o);
    return rc;
}
