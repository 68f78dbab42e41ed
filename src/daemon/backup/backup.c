// SPDX-License-Identifier: Apache-2.0
#include "daemon/backup/backup.h"

#include <errno.h>
#include <openssl/x509v3.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "base/assert.h"
#include "base/disk.h"
#include "base/file_write.h"
#include "base/telemetry/log.h"
#include "base/version.h"
#include "base/work/set_aside.h"
#include "base/work/task.h"
#include "daemon/backup/backup_io.h"
#include "daemon/backup/backup_keys.h"
#include "daemon/backup/backup_program.h"
#include "daemon/backup/backup_shelf.h"
#include "daemon/backup/backup_upload.h"
#include "daemon/backup/backup_write.h"
#include "daemon/backup/migration_backup.h"
#include "daemon/backup/recovery_bundle.h"
#include "daemon/runtime/thread.h"
#include "cluster/replication/io/env.h"

enum { PATH_SIZE = 4096 + WF_BACKUP_NAME_MAX };

struct wf_backup {
    const struct wf_config *config;
    struct wf_backup_policy policy;
    struct wf_backup_shelf spared; // of the policy; the state thread's
    const char *scratch_dir;
    struct wf_backup_feed feed;
    char list[PATH_SIZE]; // path of the file that contains own
    pthread_mutex_t lock; // guards tls, own and newest
    struct wf_tls *tls;
    struct wf_backup_shelf own;   // the node's full and differential backups in the folder
    struct wf_backup_name newest; // its last state in this life
    pthread_t state_thread, log_thread;
    bool started;
    wf_unix_ms pinned;           // when the pinned state was the newest, by the local clock
    _Atomic uint64_t state_size; // of the newest state
    uint64_t body_room;          // for the body of its backup; the state thread's
    uint64_t logged;             // the last stored index; the log thread's, as is look_at
    wf_mono_ns look_at;
    const char
        *followed_key;  // the log thread's: the backup key for which a state was last requested
    struct last_state { // the state thread's
        uint64_t bytes;
        wf_unix_ms time;
        wf_mono_ns at;
    } last;
    uint64_t scheduled_index; // the state thread's: of the last full or differential backup
    wf_mono_ns scheduled_at;
    struct wf_backup_metrics metric;
    struct wf_backup_upload *upload;
    const char *const *settings;     // for the recovery bundle
    pthread_mutex_t bundle_lock;     // held while a bundle is stored
    char bundle[WF_BACKUP_NAME_MAX]; // the last one stored
};

// --- files of their own --------------------------------------------------------------------------

// One step of storing a state that uses the folder.
struct step {
    struct wf_backup *b;
    int (*run)(struct wf_backup *b, const struct wf_backup_label *label,
               const struct wf_backup_body *body, struct wf_err *err);
    const struct wf_backup_label *label;
    const struct wf_backup_body *body;
    struct wf_err *err;
    int rc;
};

static const struct wf_work state_job = {.kind = WF_WORK_JOB, .name = "backup"},
                            log_job = {.kind = WF_WORK_JOB, .name = "log-backup"};

static void run_step(void *arg)
{
    struct step *s = arg;
    wf_backup_own_files();
    s->rc = s->run(s->b, s->label, s->body, s->err);
}

// Run the step on a thread with its own table of descriptors. The caller reads a pinned state,
// whose files are open in the node's table.
static int apart(struct step s)
{
    struct wf_task task = {0};
    int rc = wf_task_start(&task, &state_job, WF_HANG_NEVER, run_step, &s);
    if (rc != 0)
        return wf_fail_errno(s.err, rc, "cannot start a thread for a backup");
    wf_task_join(&task);
    return s.rc;
}

// --- room ----------------------------------------------------------------------------------------

static void find_path(const struct wf_backup *b, const struct wf_backup_name *file,
                      char out[PATH_SIZE])
{
    char name[WF_BACKUP_NAME_MAX];
    wf_backup_name_write(file, name);
    snprintf(out, PATH_SIZE, "%s/%s", b->config->backup->folder, name);
}

static bool drop(struct wf_backup *b, const struct wf_backup_name *file)
{
    char path[PATH_SIZE];
    find_path(b, file, path);
    if (unlink(path) != 0 && errno != ENOENT) {
        wf_log(WF_LOG_WARN, "an old backup cannot be removed", "file", path, "why", strerror(errno),
               NULL);
        return false;
    }
    pthread_mutex_lock(&b->lock);
    wf_backup_shelf_remove(&b->own, file);
    pthread_mutex_unlock(&b->lock);
    return true;
}

// Get the node's i-th oldest state. Returns false if it has no more.
static bool own_state(struct wf_backup *b, size_t i, struct wf_backup_name *out)
{
    bool found = false;
    pthread_mutex_lock(&b->lock);
    for (size_t k = 0; !found && k < b->own.n; k++)
        if ((found = b->own.files[k].kind == WF_BACKUP_STATE && i-- == 0))
            *out = b->own.files[k];
    pthread_mutex_unlock(&b->lock);
    return found;
}

// Remove the i-th oldest state if a newer state is in the folder. The list may name files that are gone.
static bool drop_if_replaced(struct wf_backup *b, size_t i)
{
    struct wf_backup_name oldest, newer;
    char path[PATH_SIZE];
    bool found = false;
    if (!b->config->backup->folder || !own_state(b, i, &oldest))
        return false;
    while (!found && own_state(b, ++i, &newer)) {
        find_path(b, &newer, path);
        found = access(path, F_OK) == 0;
    }
    if (!found || !drop(b, &oldest))
        return false;
    wf_log(WF_LOG_WARN, "removing the oldest backup to free disk space", "index",
           wf_log_u(oldest.to), NULL);
    return true;
}

// Pre-migration backups go last.
static bool drop_oldest(struct wf_backup *b)
{
    struct wf_backup_shelf spared = {.n = 0};
    struct wf_backup_name state;
    size_t i = 0;
    (void)wf_migration_backup_list(b->config->data_dir, wf_clock_unix_ms(), &spared,
                                   &(struct wf_err){0});
    while (own_state(b, i, &state) && wf_backup_shelf_find(&spared, &state))
        i++;
    wf_backup_shelf_free(&spared);
    if (drop_if_replaced(b, i))
        return true;
    if (i == 0 || !drop_if_replaced(b, 0))
        return false;
    wf_migration_backup_report_loss(&b->feed.ages, "it was removed to free disk space");
    return true;
}

// Create the folder, and check whether it is on the disk of the data directory. If that disk fails,
// both are lost. Another file system may be mounted at the folder at any time, and it may hang.
static int open_folder(struct wf_backup *b, struct wf_err *err)
{
    const char *folder = b->config->backup->folder;
    struct stat own, other;
    if (!folder)
        return WF_OK;
    if (mkdir(folder, 0755) == 0)
        (void)chmod(folder, 0755); // whatever the umask is: the files in it are encrypted
    else if (errno != EEXIST)
        return wf_fail_errno(err, errno, "cannot create %s", folder);
    if (stat(folder, &other) != 0 || stat(b->scratch_dir, &own) != 0)
        return wf_fail_errno(err, errno, "cannot look at %s", folder);
    b->feed.ages.own_disk = own.st_dev == other.st_dev;
    return WF_OK;
}

// A snapshot from the leader needs room for itself, its decompressed copy and the state's WAL.
static uint64_t own_disk_reserve(const struct wf_backup *b)
{
    return WF_BACKUP_OWN_DISK_FREE + 2 * b->state_size + b->state_size / 2;
}

static int need_room(const struct wf_backup *b, const char *dir, uint64_t size, struct wf_err *err)
{
    uint64_t reserve = b->feed.ages.own_disk   ? own_disk_reserve(b)
                       : dir == b->scratch_dir ? WF_DISK_LOW
                                               : 0;
    return wf_disk_need(dir, size, reserve, "a backup", err);
}

// Remove old backups until there is room for a new one. On the node's own disk, old backups also
// make room for the node's other files.
static int make_room(struct wf_backup *b, const char *dir, uint64_t size, struct wf_err *err)
{
    int rc;
    do
        rc = need_room(b, dir, size, err);
    while (rc == WF_RESOURCE_EXHAUSTED && (b->feed.ages.own_disk || dir != b->scratch_dir) &&
           drop_oldest(b));
    return rc;
}

// --- one file ------------------------------------------------------------------------------------

static struct wf_tls *signer(struct wf_backup *b)
{
    pthread_mutex_lock(&b->lock);
    struct wf_tls *tls = wf_tls_ref(b->tls);
    pthread_mutex_unlock(&b->lock);
    return tls;
}

static int publish(const struct wf_backup *b, const char *draft, const char *name, uint64_t size,
                   bool scheduled, struct wf_err *err)
{
    const struct wf_config_backup *c = b->config->backup;
    char path[PATH_SIZE];
    if (c->program)
        return wf_backup_program_run(c->program, draft, name,
                                     WF_BACKUP_PROGRAM_MS + (int64_t)(size / 1024), err);
    snprintf(path, sizeof path, "%s/%s", c->folder, name);
    int rc = wf_files_posix.publish(wf_files_posix.ctx, draft, path, err);
    if (rc == WF_OK)
        wf_backup_upload_add(b->upload, name, scheduled);
    return rc;
}

// Returns the public key for a backup that ends at this index. The settings follow the state with a
// delay, during which a node that has just caught up would encrypt to a key that was replaced.
static const char *key_at(struct wf_backup *b, uint64_t index)
{
    enum { PAUSE_MS = 20, PATIENCE_MS = 2000 };
    for (int waited = 0; wf_settings_index() < index && waited < PATIENCE_MS; waited += PAUSE_MS)
        if (!wf_backup_feed_wait(&b->feed, PAUSE_MS, SIZE_MAX, false))
            break;
    return wf_backup_keys_now(b->config->backup).public_key;
}

// Encrypt a backup, read it back and hand it over. A scheduled backup is full or differential.
static int store(struct wf_backup *b, const char *key, const struct wf_backup_label *label,
                 const struct wf_backup_body *body, bool scheduled, struct wf_err *err)
{
    const struct wf_config_backup *c = b->config->backup;
    const char *dir = c->program ? b->scratch_dir : c->folder;
    char name[WF_BACKUP_NAME_MAX], draft[PATH_SIZE];
    wf_backup_label_name(label, b->config->node.name, name);
    // Overwrites a draft that an interrupted run has left. In the data directory, the next start
    // removes such drafts.
    snprintf(draft, sizeof draft, "%s/backup-%s.%s.new", dir, b->config->node.name,
             scheduled ? "state" : "log");
    struct wf_tls *tls = signer(b);
    int rc = make_room(b, dir, body->size, err);
    if (rc == WF_OK)
        rc = wf_backup_write_checked(draft, key, tls, label, body, err);
    if (rc == WF_OK) {
        rc = publish(b, draft, name, body->size, scheduled, err);
        if (rc != WF_OK || c->program)
            unlink(draft);
    }
    wf_tls_unref(tls);
    return rc;
}

// --- the recovery bundle -------------------------------------------------------------------------

static bool has_bundle(const struct wf_backup *b, const char *name)
{
    const struct wf_config_backup *c = b->config->backup;
    g_autofree char *path = c->program ? NULL : g_build_filename(c->folder, name, NULL);
    return strcmp(name, b->bundle) == 0 && (!path || access(path, F_OK) == 0);
}

static int write_bundle(struct wf_backup *b, bool always, struct wf_err *err)
{
    const struct wf_config_backup *c = b->config->backup;
    char name[WF_BACKUP_NAME_MAX], draft[PATH_SIZE];
    WF_SCOPED_BUF(file, WF_RECOVERY_BUNDLE_MAX);
    int rc = wf_recovery_bundle_make(b->config, b->settings, name, &file, err);
    if (rc != WF_OK || (!always && has_bundle(b, name)))
        return rc;
    snprintf(draft, sizeof draft, "%s/backup-%s.recovery.new",
             c->program ? b->scratch_dir : c->folder, b->config->node.name);
    rc = open_folder(b, err);
    if (rc == WF_OK)
        rc = wf_file_write(draft, file.data, file.len, 0644, true, err);
    if (rc == WF_OK)
        rc = publish(b, draft, name, file.len, false, err);
    unlink(draft);
    snprintf(b->bundle, sizeof b->bundle, "%s", rc == WF_OK ? name : "");
    return rc;
}

// Stores the bundle if it has changed or is gone. Each state also stores it, because storage may expire old files.
// Backups continue without a bundle.
static void store_bundle(struct wf_backup *b, bool always)
{
    struct wf_err err;
    b->feed.ages.bundles = wf_backup_keys_now(b->config->backup).recovery_key != NULL;
    if (!b->feed.ages.bundles)
        return;
    pthread_mutex_lock(&b->bundle_lock);
    bool fails = write_bundle(b, always, &err) != WF_OK;
    if (fails && !b->feed.ages.bundle_fails)
        wf_log(WF_LOG_WARN, "cannot store the recovery bundle", "why", err.msg, NULL);
    b->feed.ages.bundle_fails = fails;
    pthread_mutex_unlock(&b->bundle_lock);
}

// --- the state -----------------------------------------------------------------------------------

// Write the newest state to the data directory. The node's database grows while a state is pinned,
// so this function must not use anything that may hang. Returns CANCELLED if no state was pinned.
static int write_image(struct wf_backup *b, const char *path, struct wf_backup_label *label,
                       struct wf_backup_body *body, struct wf_err *err)
{
    struct wf_backup_moment at;
    struct wf_state_image *pin = wf_backup_feed_pin(&b->feed, &at);
    if (!pin)
        return wf_fail(err, WF_CANCELLED, "the node is stopping or has migrated");
    b->pinned = wf_clock_unix_ms();
    *label = wf_backup_state_label(b->config->backup, pin, &at);
    b->state_size = wf_state_image_size(pin);
    b->body_room = label->compressed ? wf_backup_body_room(b->state_size) : b->state_size;
    b->feed.room_needed =
        b->feed.ages.own_disk ? own_disk_reserve(b) + 2 * b->body_room : WF_DISK_LOW + b->body_room;
    int rc = need_room(b, b->scratch_dir, b->body_room, err);
    if (rc == WF_OK)
        rc = wf_backup_body_of_state(pin, path, label, body, err);
    wf_backup_feed_unpin(&b->feed, pin);
    return rc;
}

static void drop_spare(void *ctx, const struct wf_backup_name *file)
{
    (void)drop(ctx, file);
}

static int copy_own(struct wf_backup *b, struct wf_backup_shelf *out, struct wf_err *err)
{
    int rc = WF_OK;
    pthread_mutex_lock(&b->lock);
    for (size_t i = 0; rc == WF_OK && i < b->own.n; i++)
        rc = wf_backup_shelf_add(out, &b->own.files[i]);
    pthread_mutex_unlock(&b->lock);
    return rc == WF_OK ? rc : wf_fail(err, rc, "out of memory for the list of backups");
}

static int trim(struct wf_backup *b, const struct wf_backup_name *stored, struct wf_err *err)
{
    const struct wf_config_backup *c = b->config->backup;
    struct wf_backup_shelf shelf = {.n = 0}, own = {.n = 0};
    int rc = copy_own(b, &own, err);
    if (rc == WF_OK)
        rc = wf_backup_shelf_read(&shelf, c->folder, err);
    if (rc == WF_OK)
        wf_backup_shelf_warn_of_later(&shelf, stored, c->folder);
    if (rc == WF_OK &&
        wf_backup_shelf_trim(&shelf, &own, stored, &b->policy, drop_spare, b) != WF_OK)
        rc = wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory for the list of backups");
    wf_backup_shelf_free(&shelf);
    wf_backup_shelf_free(&own);
    return rc;
}

static int note_own(struct wf_backup *b, const struct wf_backup_name *stored, struct wf_err *err)
{
    pthread_mutex_lock(&b->lock);
    wf_backup_shelf_remove(&b->own, stored);
    int rc = wf_backup_shelf_add(&b->own, stored);
    wf_backup_shelf_sort(&b->own);
    pthread_mutex_unlock(&b->lock);
    return rc == WF_OK ? rc : wf_fail(err, rc, "out of memory for the list of backups");
}

static int save_own(struct wf_backup *b, struct wf_err *err)
{
    pthread_mutex_lock(&b->lock);
    wf_backup_shelf_limit(&b->own, &b->policy);
    int rc = wf_backup_shelf_save(&b->own, b->list, err);
    pthread_mutex_unlock(&b->lock);
    return rc;
}

static int load_spared(struct wf_backup *b, wf_unix_ms now, struct wf_err *err)
{
    wf_backup_shelf_free(&b->spared);
    return wf_migration_backup_list(b->config->data_dir, now, &b->spared, err);
}

static int note_delivered(void *ctx, const struct wf_backup_name *name, struct wf_err *err)
{
    int rc = note_own(ctx, name, err);
    if (rc == WF_OK)
        rc = load_spared(ctx, name->time, err);
    return rc == WF_OK ? save_own(ctx, err) : rc;
}

static void note_failure(struct wf_backup *b, const char *what, const struct wf_err *err)
{
    wf_log(WF_LOG_WARN, "a backup failed", "of", what, "why", err->msg, NULL);
    wf_metric_add(b->metric.failures, 1);
}

// Regular backups continue after a failure, and each of them tries again.
static void deliver_migration_backup(struct wf_backup *b, wf_unix_ms now)
{
    struct wf_err err;
    bool fails = wf_migration_backup_deliver(b->config, now, note_delivered, b, &err) != WF_OK;
    if (fails)
        note_failure(b, "the state before the migration", &err);
    if (!fails || !b->feed.ages.migration_fails)
        b->feed.ages.migration_fails = fails ? wf_clock_unix_ms() : 0;
}

// Check that the new backup is still there, and only then remove old ones. Others can also change the folder.
static int tidy(struct wf_backup *b, const struct wf_backup_label *label, uint64_t size,
                struct wf_err *err)
{
    char text[WF_BACKUP_NAME_MAX], path[PATH_SIZE];
    struct wf_backup_name stored;
    struct wf_err why;
    struct stat st;
    wf_backup_label_name(label, b->config->node.name, text);
    int rc = wf_backup_name_read(text, &stored);
    WF_ASSERT(rc == WF_OK);
    find_path(b, &stored, path);
    if (stat(path, &st) != 0)
        return wf_fail_errno(err, errno, "%s was stored, and is gone", path);
    if ((uint64_t)st.st_size <= size)
        return wf_fail(err, WF_DATA_LOSS, "%s was stored, and is now damaged", path);
    pthread_mutex_lock(&b->lock);
    b->newest = stored.kind == WF_BACKUP_STATE ? stored : b->newest;
    pthread_mutex_unlock(&b->lock);
    if (note_own(b, &stored, &why) != WF_OK || load_spared(b, stored.time, &why) != WF_OK ||
        trim(b, &stored, &why) != WF_OK || save_own(b, &why) != WF_OK)
        wf_log(WF_LOG_WARN, "old backups are not removed", "why", why.msg, NULL);
    return WF_OK;
}

static int look_first(struct wf_backup *b, const struct wf_backup_label *label,
                      const struct wf_backup_body *body, struct wf_err *err)
{
    (void)label;
    (void)body;
    int rc = open_folder(b, err);
    return rc == WF_OK ? make_room(b, b->scratch_dir, b->body_room, err) : rc;
}

static int store_scheduled(struct wf_backup *b, const struct wf_backup_label *label,
                           const struct wf_backup_body *body, struct wf_err *err)
{
    const char *key = key_at(b, label->to.index);
    store_bundle(b, true);
    deliver_migration_backup(b, label->time);
    int rc = store(b, key, label, body, true, err);
    if (rc == WF_OK && !b->config->backup->program) // the program manages its own files
        rc = tidy(b, label, body->size, err);
    if (rc != WF_OK)
        return rc;
    b->scheduled_index = label->to.index;
    b->scheduled_at = wf_clock_mono_ns();
    if (label->kind == WF_BACKUP_STATE && g_strcmp0(key, b->feed.ages.state_key) != 0) {
        b->feed.ages.bucket_status = WF_BUCKET_PENDING;
        b->feed.ages.state_key = key;
    }
    return rc;
}

static int store_state(struct wf_backup *b, struct wf_err *err)
{
    struct wf_backup_label label = {.kind = WF_BACKUP_STATE};
    struct wf_backup_body body = {.size = 0};
    char scratch[PATH_SIZE];
    snprintf(scratch, sizeof scratch, "%s/backup-own.tmp", b->scratch_dir);
    b->feed.state_since = wf_clock_mono_ns();
    int rc = apart((struct step){.b = b, .run = look_first, .err = err});
    b->feed.state_since = 0; // waiting for a leader is not slow
    if (rc == WF_OK)
        rc = write_image(b, scratch, &label, &body, err);
    b->feed.state_since = wf_clock_mono_ns();
    if (rc == WF_OK)
        rc = apart((struct step){b, store_scheduled, &label, &body, err, WF_OK});
    if (rc == WF_OK)
        b->last = (struct last_state){body.size, label.time, wf_clock_mono_ns()};
    unlink(scratch);
    b->feed.state_since = 0;
    return rc;
}

static bool needs_full(const struct wf_backup *b, const struct wf_backup_run *run)
{
    wf_mono_ns now = wf_clock_mono_ns();
    bool idle = run->to.index == b->scheduled_index;
    const struct wf_backup_activity since = {
        .full_bytes = b->last.bytes,
        .log_bytes = run->records.len,
        .full_time = b->last.time,
        .now = run->at.time,
        .elapsed_ms = (int64_t)((now - b->last.at) / 1000000),
        .idle_ms = idle ? (int64_t)((now - b->scheduled_at) / 1000000) : 0};
    return wf_backup_policy_needs_full(&b->policy, &since);
}

static int store_differential(struct wf_backup *b, const struct wf_backup_run *run,
                              struct wf_err *err)
{
    struct wf_backup_label label = wf_backup_log_label(b->config->backup, run);
    struct wf_backup_body body;
    WF_SCOPED_BUF(buffer, 2 * WF_BACKUP_LOG_MAX);
    b->pinned = wf_clock_unix_ms();
    if (run->to.index == b->scheduled_index)
        return WF_OK;
    b->feed.state_since = wf_clock_mono_ns();
    int rc = wf_backup_body_of_log((struct wf_bytes){run->records.data, run->records.len}, &buffer,
                                   &label, &body, err);
    if (rc == WF_OK)
        rc = apart((struct step){b, store_scheduled, &label, &body, err, WF_OK});
    b->feed.state_since = 0;
    return rc;
}

// The feed's records continue the last pinned state, so they are of no use unless that was stored.
static int back_up(struct wf_backup *b, bool last_was_stored, struct wf_err *err)
{
    struct wf_backup_run run;
    bool full =
        !wf_backup_feed_since_state(&b->feed, &run) || !last_was_stored || needs_full(b, &run);
    int rc = full ? WF_OK : store_differential(b, &run, err);
    wf_buf_free(&run.records);
    return full ? store_state(b, err) : rc;
}

static void save_migration_backup(struct wf_backup *b)
{
    struct wf_backup_name newest = {.time = 0};
    for (size_t i = 0; own_state(b, i, &newest); i++)
        ;
    struct wf_tls *tls = signer(b);
    wf_migration_backup_save(b->config, &b->feed, b->scratch_dir, tls,
                             *newest.node ? &newest : NULL);
    wf_tls_unref(tls);
}

// Stores the full and differential backups. A state is stored when the node starts, because the log of the last run
// may have a gap. After a failure, a gap in the log does not shorten the pause.
static void *make_states(void *arg)
{
    struct wf_backup *b = arg;
    struct wf_err err;
    int64_t pause = 0;
    int rc = WF_OK;
    pthread_setname_np(pthread_self(), "wf-backup");
    while (wf_backup_feed_wait_for_state(&b->feed, pause, rc == WF_OK)) {
        WF_WORKING_WITHIN(&state_job, WF_HANG_NEVER);
        save_migration_backup(b);
        if (wf_is_set_aside(&state_job)) {
            rc = WF_UNAVAILABLE;
            pause = WF_BACKUP_AGAIN_MS;
            continue;
        }
        rc = back_up(b, rc == WF_OK && !b->feed.ages.migration_fails, &err);
        if (rc == WF_CANCELLED)
            continue;
        if (rc == WF_OK || !b->feed.ages.state_fails)
            b->feed.ages.state_fails = rc == WF_OK ? 0 : wf_clock_unix_ms();
        pause = rc == WF_OK ? b->policy.every_ms : WF_BACKUP_AGAIN_MS;
        if (rc != WF_OK) {
            note_failure(b, "the state", &err);
            continue;
        }
        b->feed.ages.state = b->pinned;
        wf_log(WF_LOG_INFO, "the state is backed up", NULL);
    }
    save_migration_backup(b);
    return NULL;
}

// --- the log -------------------------------------------------------------------------------------

// Logs are of no use without the state and the logs before them. A disk may have been replaced, or unmounted for a while.
static void look_for_holes(struct wf_backup *b)
{
    pthread_mutex_lock(&b->lock);
    const struct wf_backup_name state = b->newest;
    pthread_mutex_unlock(&b->lock);
    wf_mono_ns now = wf_clock_mono_ns();
    if (!*state.node || now < b->look_at || b->feed.state_since ||
        wf_backup_folder_continues(b->config->backup->folder, &state, b->logged))
        return;
    wf_log(WF_LOG_WARN, "the backups in the folder have a gap: taking a new full backup", "folder",
           b->config->backup->folder, NULL);
    b->look_at = now + WF_BACKUP_AGAIN_MS * 1000000ULL;
    wf_backup_feed_want_state(&b->feed);
}

static int store_log(struct wf_backup *b, const struct wf_backup_run *run, struct wf_err *err)
{
    struct wf_backup_label label = wf_backup_log_label(b->config->backup, run);
    struct wf_backup_body body;
    WF_SCOPED_BUF(buffer, 2 * WF_BACKUP_LOG_MAX);
    int rc = open_folder(b, err);
    if (rc != WF_OK)
        return rc;
    rc = wf_backup_body_of_log((struct wf_bytes){run->records.data, run->records.len}, &buffer,
                               &label, &body, err);
    if (rc == WF_OK)
        rc = store(b, key_at(b, label.to.index), &label, &body, false, err);
    b->logged = rc == WF_OK ? run->to.index : b->logged;
    return rc;
}

// A restore uses one key, so logs under a new key need a new state.
static void follow_key(struct wf_backup *b)
{
    const char *key = wf_backup_keys_now(b->config->backup).public_key;
    if (strcmp(key, b->followed_key) != 0)
        wf_backup_feed_want_state(&b->feed);
    b->followed_key = key;
}

static int back_up_log(struct wf_backup *b, const struct wf_backup_run *run, struct wf_err *err)
{
    if (wf_is_set_aside(&log_job))
        return wf_fail_set_aside(err);
    WF_WORKING_WITHIN(&log_job, WF_HANG_NEVER);
    look_for_holes(b);
    store_bundle(b, false);
    return run->records.len == 0 ? WF_OK : store_log(b, run, err);
}

// Stores the log. A run that could not be stored is tried again, while the node collects the next
// one.
static void *make_logs(void *arg)
{
    struct wf_backup *b = arg;
    struct wf_backup_run run = {.at.time = 0};
    struct wf_err err;
    wf_unix_ms taken = 0;
    bool on = true;
    pthread_setname_np(pthread_self(), "wf-backup-log");
    wf_backup_own_files();
    while (on) {
        on = wf_backup_feed_wait(&b->feed, WF_BACKUP_LOG_MS,
                                 run.records.len > 0 ? SIZE_MAX : WF_BACKUP_LOG_BYTES, false);
        bool late = run.records.len > 0;
        if (!late) {
            taken = wf_clock_unix_ms();
            wf_backup_feed_take(&b->feed, &run);
        }
        b->feed.log_since = wf_clock_mono_ns();
        int rc = back_up_log(b, &run, &err);
        b->feed.log_since = 0;
        follow_key(b);
        if (rc != WF_OK && !b->feed.ages.log_fails)
            note_failure(b, "the log", &err);
        b->feed.ages.log_fails = rc != WF_OK;
        if (rc != WF_OK)
            continue;
        b->feed.ages.log = taken;
        wf_buf_free(&run.records);
        on = on || late; // more has arrived meanwhile, also if the node is stopping
    }
    wf_buf_free(&run.records);
    return NULL;
}

// --- life ----------------------------------------------------------------------------------------

static double age_s(void *ctx)
{
    const _Atomic wf_unix_ms *at = ctx;
    return *at ? (double)(wf_clock_unix_ms() - *at) / 1000 : -1;
}

int wf_backup_new(struct wf_backup **out, const struct wf_config *config, const char *scratch_dir,
                  struct wf_tls *tls, struct wf_metrics *metrics, struct wf_err *err)
{
    struct wf_backup *b = calloc(1, sizeof *b);
    WF_ASSERT(config->backup);
    if (!b)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    b->config = config;
    b->policy = wf_backup_policy_of(config->backup);
    b->policy.spared = &b->spared;
    b->scratch_dir = scratch_dir;
    b->tls = wf_tls_ref(tls);
    pthread_mutex_init(&b->lock, NULL);
    pthread_mutex_init(&b->bundle_lock, NULL);
    wf_backup_feed_init(&b->feed);
    if (b->policy.differential)
        wf_backup_feed_keep_records(&b->feed);
    const struct wf_backup_keys keys = wf_backup_keys_now(config->backup);
    b->followed_key = keys.public_key;
    b->feed.ages.bundles = keys.recovery_key != NULL;
    b->upload = wf_backup_upload_new(config, &b->feed, &b->metric);
    b->feed.ages.since = wf_clock_unix_ms();
    wf_backup_metrics_init(&b->metric, metrics, NULL);
    wf_metric_ask(b->metric.state_age, age_s, (void *)&b->feed.ages.state);
    wf_metric_ask(b->metric.log_age, age_s, (void *)&b->feed.ages.log);
    snprintf(b->list, sizeof b->list, "%s/backups.list", config->data_dir);
    int rc = wf_backup_shelf_load(&b->own, b->list, err);
    if (rc != WF_OK) {
        wf_backup_free(b);
        return rc;
    }
    *out = b;
    return WF_OK;
}

struct wf_backup_feed *wf_backup_feed_of(struct wf_backup *b)
{
    return &b->feed;
}

const struct wf_backup_ages *wf_backup_ages_of(const struct wf_backup *b)
{
    return &b->feed.ages;
}

// The CAs of one cluster have the same name, so only the key identifier tells them apart.
static bool has_another_ca(const struct wf_tls *old, const struct wf_tls *tls)
{
    const ASN1_OCTET_STRING *before = X509_get0_authority_key_id(wf_tls_certificate(old));
    const ASN1_OCTET_STRING *after = X509_get0_authority_key_id(wf_tls_certificate(tls));
    return before && after ? ASN1_OCTET_STRING_cmp(before, after) != 0 : before != after;
}

void wf_backup_set_tls(struct wf_backup *b, struct wf_tls *tls)
{
    pthread_mutex_lock(&b->lock);
    struct wf_tls *old = b->tls;
    b->tls = wf_tls_ref(tls);
    pthread_mutex_unlock(&b->lock);
    // Once the old CA is dropped, a restore with the node's files rejects the earlier backups.
    if (has_another_ca(old, tls))
        wf_backup_feed_want_state(&b->feed);
    wf_tls_unref(old);
}

void wf_backup_set_settings(struct wf_backup *b, const char *const *settings)
{
    b->settings = settings;
}

int wf_backup_start(struct wf_backup *b, struct wf_err *err)
{
    int rc = pthread_create(&b->state_thread, NULL, make_states, b);
    if (rc == 0)
        rc = pthread_create(&b->log_thread, NULL, make_logs, b);
    b->started = rc == 0;
    return rc == 0 ? wf_backup_upload_start(b->upload, err)
                   : wf_fail_errno(err, rc, "cannot start a thread for backups");
}

bool wf_backup_stop(struct wf_backup *b)
{
    struct timespec end = wf_deadline(CLOCK_REALTIME, WF_BACKUP_STOP_MS);
    WF_ASSERT(b->started);
    wf_backup_feed_stop(&b->feed);
    return pthread_timedjoin_np(b->log_thread, NULL, &end) == 0 &&
           pthread_timedjoin_np(b->state_thread, NULL, &end) == 0 &&
           wf_backup_upload_stop(b->upload);
}

void wf_backup_free(struct wf_backup *b)
{
    if (!b)
        return;
    wf_backup_upload_free(b->upload);
    wf_backup_feed_destroy(&b->feed);
    pthread_mutex_destroy(&b->bundle_lock);
    pthread_mutex_destroy(&b->lock);
    wf_tls_unref(b->tls);
    wf_backup_shelf_free(&b->own);
    wf_backup_shelf_free(&b->spared);
    free(b);
}
