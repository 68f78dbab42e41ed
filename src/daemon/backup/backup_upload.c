// SPDX-License-Identifier: Apache-2.0
#include "daemon/backup/backup_upload.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <pthread.h>
#include <string.h>
#include <unistd.h>

#include "base/version.h"
#include "base/work/set_aside.h"
#include "daemon/backup/backup_io.h"
#include "daemon/backup/backup_keys.h"
#include "daemon/backup/backup_source.h"
#include "daemon/backup/bucket_check.h"
#include "daemon/backup/migration_backup.h"
#include "daemon/backup/prefix_guard.h"
#include "daemon/runtime/thread.h"

enum {
    POLL_MS = 1000, // for changed settings
    RETRY_MIN_MS = 1000,
    RETRY_MAX_MS = 30000,
    WATCH_POLL_MS = 5000,
    LAST_UPLOADS_MS = 2000,
    DENIED_PAUSE_MS = 24 * 3600 * 1000, // listing a bucket that only grows is not free
    LISTED_MAX = 50000, // log files, and states, that one round of retention holds in memory
};

// Listings are a job of their own, so that their crashes do not stop uploads.
static const struct wf_work upload_job = {.kind = WF_WORK_JOB, .name = "backup-upload"},
                            listing_job = {.kind = WF_WORK_JOB, .name = "bucket-check"};

// What the node has stored in this run, or what the bucket has of that.
struct progress {
    struct wf_backup_name state;        // the newest; its node is "" if there is none
    struct wf_backup_name differential; // the newest; its index `to` is 0 if there is none
    char bundle[WF_BACKUP_NAME_MAX];
    unsigned bundles;        // how often a bundle was stored
    wf_unix_ms spared_until; // the time of the newest pre-migration backup that was uploaded
    bool spared_due;         // the folder may have a newer one
};

struct wf_backup_upload {
    const struct wf_config *config;
    struct wf_backup_feed *feed;
    struct wf_backup_ages *ages;
    const struct wf_backup_metrics *metrics;
    pthread_t thread;
    _Atomic int64_t stop_at; // 0: not stopping

    pthread_mutex_t lock; // guards this group
    pthread_cond_t wake;
    bool woken;
    struct progress stored;
    struct wf_backup_shelf logs; // since the second newest full or differential backup

    // The thread's own.
    const struct wf_settings *settings;
    struct wf_s3 *s3;
    char *address; // of the target that sent and reach describe
    struct progress sent;
    uint64_t reach;                 // the index that a restore from this run's uploads reaches
    struct wf_backup_name last_log; // that was sent
    int64_t retry_at, retry_ms, trim_at;
    int64_t check_at, repair_at;
    bool check_all; // the next check lists the files from before the newest state too
    bool repaired;  // files were uploaded again, and no check has found them yet
    struct wf_prefix_guard guard;
    bool owns_prefix;     // the guard has allowed uploads, and a state has arrived
    int64_t marker_at;    // when a marker is due, unless a log is uploaded first
    int64_t announced_ms; // the interval in the last marker
    bool marker_fails;
    char marker[WF_BACKUP_NAME_MAX]; // the last one, or ""
};

static int64_t now_ms(void)
{
    return (int64_t)(wf_clock_mono_ns() / 1000000);
}

// Between markers, and between checks of a healthy bucket. Vendors bill requests and object versions.
static int64_t routine_ms(const struct wf_backup_upload *u)
{
    enum { CHECK_INTERVALS = 10 };
    int64_t interval_ms = u->config->checks.interval_seconds * INT64_C(1000);
    return MIN(CHECK_INTERVALS * interval_ms, WF_MARKER_MAX_MS);
}

static int64_t marker_interval_ms(const struct wf_backup_upload *u)
{
    return MAX(routine_ms(u), WF_MARKER_MIN_MS);
}

// --- uploading ---

static int put(struct wf_backup_upload *u, const char *name, bool *missing, struct wf_err *err)
{
    g_autofree char *path = g_build_filename(u->config->backup->folder, name, NULL);
    int fd = open(path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC); // others may write there
    *missing = fd < 0 && errno == ENOENT;
    if (fd < 0)
        return wf_fail_errno(err, errno, "cannot read %s", path);
    int rc = wf_s3_put(u->s3, name, fd, err);
    close(fd);
    return rc;
}

static struct progress stored(struct wf_backup_upload *u)
{
    pthread_mutex_lock(&u->lock);
    struct progress copy = u->stored;
    pthread_mutex_unlock(&u->lock);
    return copy;
}

static int send_bundle(struct wf_backup_upload *u, struct wf_err *err)
{
    const struct progress now = stored(u);
    bool missing;
    if (now.bundles == u->sent.bundles)
        return WF_OK;
    int rc = put(u, now.bundle, &missing, err);
    if (rc != WF_OK && !missing) // the log thread stores it again
        return rc;
    u->sent.bundles = now.bundles;
    g_strlcpy(u->sent.bundle, now.bundle, sizeof u->sent.bundle);
    return WF_OK;
}

static bool next_log(struct wf_backup_upload *u, struct wf_backup_name *out)
{
    bool found = false;
    pthread_mutex_lock(&u->lock);
    for (size_t i = u->logs.n; !found && i-- > 0;) {
        *out = u->logs.files[i];
        found = out->from <= u->reach && u->reach < out->to;
    }
    pthread_mutex_unlock(&u->lock);
    return found;
}

// Sends the logs that continue what the bucket has. After a gap, the next state takes over.
static int send_logs(struct wf_backup_upload *u, struct wf_err *err)
{
    struct wf_backup_name log;
    char name[WF_BACKUP_NAME_MAX];
    bool missing;
    int rc = send_bundle(u, err); // it has the key for the secrets in these logs
    while (rc == WF_OK && *u->sent.state.node && next_log(u, &log)) {
        wf_backup_name_write(&log, name);
        rc = put(u, name, &missing, err);
        if (missing)
            return WF_OK;
        if (rc == WF_OK) {
            u->reach = log.to;
            u->last_log = log;
        }
        if (rc == WF_OK && u->marker_at != 0 && !u->marker_fails)
            u->marker_at = now_ms() + u->announced_ms;
    }
    return rc;
}

// Shows a restored copy that this cluster still runs. Backups do not depend on markers, and credentials need
// not allow deletions, so failures are left to the uploads and checks.
static void send_marker(struct wf_backup_upload *u)
{
    const int64_t interval_ms = marker_interval_ms(u);
    char name[WF_BACKUP_NAME_MAX];
    struct wf_err err;
    if (!*u->sent.state.node || !u->feed->current || u->stop_at || now_ms() < u->marker_at)
        return;
    wf_prefix_marker_name(&u->sent.state, interval_ms, name);
    int rc = wf_s3_put_empty(u->s3, name, &err);
    if (rc != WF_OK && rc != WF_CANCELLED && !u->marker_fails)
        wf_log(WF_LOG_WARN, "cannot upload the marker that keeps restored copies out of the bucket",
               "why", err.msg, NULL);
    u->marker_fails = rc != WF_OK;
    u->marker_at = now_ms() + (u->marker_fails ? WF_MARKER_MIN_MS : interval_ms);
    if (u->marker_fails)
        return;
    u->announced_ms = interval_ms;
    if (*u->marker && strcmp(u->marker, name) != 0 && now_ms() >= u->trim_at)
        (void)wf_s3_delete(u->s3, u->marker, &err);
    g_strlcpy(u->marker, name, sizeof u->marker);
}

// Keeps the log current during slow work. A failure is repeated, and reported, after that work.
static void send_logs_meanwhile(void *ctx)
{
    struct wf_err ignored;
    if (send_logs(ctx, &ignored) == WF_OK)
        ((struct wf_backup_upload *)ctx)->ages->bucket_ok = wf_clock_unix_ms();
    send_marker(ctx);
}

// Sends the pre-migration backups, which newer states may have overtaken.
static int send_spared(struct wf_backup_upload *u, struct wf_err *err)
{
    struct wf_backup_shelf spared = {.n = 0};
    if (!u->sent.spared_due)
        return WF_OK;
    int rc = wf_migration_backup_list(u->config->data_dir, u->sent.state.time, &spared, err);
    for (size_t i = 0; rc == WF_OK && i < spared.n; i++) {
        char name[WF_BACKUP_NAME_MAX];
        bool missing;
        if (spared.files[i].time <= u->sent.spared_until)
            continue;
        wf_backup_name_write(&spared.files[i], name);
        rc = put(u, name, &missing, err);
        if (rc == WF_OK)
            u->sent.spared_until = spared.files[i].time;
        rc = missing ? WF_OK : rc;
    }
    u->sent.spared_due = rc != WF_OK;
    wf_backup_shelf_free(&spared);
    return rc;
}

// --- retention ---

struct trimming {
    struct wf_backup_upload *u;
    const struct wf_backup_name *newest; // the backup that was just uploaded
    struct wf_backup_shelf own;    // the node's full and differential backups, from bucket.list
    struct wf_backup_shelf listed; // this node's files in the bucket
    size_t n_logs, n_own;
    GPtrArray *expired;
};

// Files that are left out stay in the bucket until a later round.
static void note_listed(void *ctx, const char *name)
{
    struct trimming *t = ctx;
    struct wf_backup_name file;
    if (wf_backup_marker_read(name, &file) == WF_OK && t->expired->len < LISTED_MAX &&
        strcmp(file.node, t->u->sent.state.node) == 0 && strcmp(name, t->u->marker) != 0)
        g_ptr_array_add(t->expired, g_strdup(name));
    if (wf_backup_name_read(name, &file) != WF_OK || strcmp(file.node, t->u->sent.state.node) != 0)
        return;
    if (wf_backup_shelf_find(&t->own, &file)
            ? t->n_own++ < LISTED_MAX
            : file.kind == WF_BACKUP_LOG && t->n_logs++ < LISTED_MAX)
        (void)wf_backup_shelf_add(&t->listed, &file);
}

static void note_expired(void *ctx, const struct wf_backup_name *file)
{
    char name[WF_BACKUP_NAME_MAX];
    wf_backup_name_write(file, name);
    g_ptr_array_add(((struct trimming *)ctx)->expired, g_strdup(name));
}

static int delete_expired(struct trimming *t, const struct wf_backup_policy *policy,
                          struct wf_err *err)
{
    struct wf_backup_upload *u = t->u;
    if (wf_is_set_aside(&listing_job))
        return wf_fail_set_aside(err);
    WF_WORKING_WITHIN(&listing_job, WF_HANG_NEVER);
    int rc = wf_s3_list(u->s3, "", note_listed, t, err);
    wf_backup_shelf_sort(&t->listed);
    if (rc == WF_OK &&
        wf_backup_shelf_trim(&t->listed, &t->own, t->newest, policy, note_expired, t) != WF_OK)
        rc = wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory for the list of backups");
    wf_backup_shelf_free(&t->listed);
    for (unsigned i = 0; rc == WF_OK && i < t->expired->len; i++) {
        struct wf_backup_name file;
        rc = wf_s3_delete(u->s3, t->expired->pdata[i], err);
        if (rc == WF_OK && wf_backup_name_read(t->expired->pdata[i], &file) == WF_OK)
            wf_backup_shelf_remove(&t->own, &file);
        send_logs_meanwhile(u);
    }
    return rc;
}

// Applies the folder's retention. As there, only states on the node's own list count, because others
// may write to the bucket.
static int trim(struct wf_backup_upload *u, const struct wf_backup_name *newest, struct wf_err *err)
{
    struct wf_backup_shelf spared = {.n = 0};
    struct wf_backup_policy policy = wf_backup_policy_of(u->config->backup);
    g_autofree char *list = g_build_filename(u->config->data_dir, "bucket.list", NULL);
    g_autoptr(GPtrArray) expired = g_ptr_array_new_with_free_func(g_free);
    struct trimming t = {.u = u, .newest = newest, .expired = expired};
    int rc = wf_backup_shelf_load(&t.own, list, err);
    if (rc == WF_OK)
        rc = wf_migration_backup_list(u->config->data_dir, newest->time, &spared, err);
    policy.spared = &spared;
    for (size_t i = 0; rc == WF_OK && i <= spared.n; i++) {
        const struct wf_backup_name *state = i < spared.n ? &spared.files[i] : newest;
        if (!wf_backup_shelf_find(&t.own, state) && wf_backup_shelf_add(&t.own, state) != WF_OK)
            rc = wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory for the list of backups");
    }
    if (rc == WF_OK) // before slow work, which a restart may interrupt
        rc = wf_backup_shelf_save(&t.own, list, err);
    if (rc == WF_OK) {
        wf_backup_shelf_sort(&t.own);
        int deleted = now_ms() >= u->trim_at ? delete_expired(&t, &policy, err) : WF_OK;
        wf_backup_shelf_limit(&t.own, &policy);
        rc = wf_backup_shelf_save(&t.own, list, err);
        rc = rc == WF_OK ? deleted : rc;
    }
    wf_backup_shelf_free(&t.own);
    wf_backup_shelf_free(&spared);
    return rc;
}

static void apply_retention(struct wf_backup_upload *u, const struct wf_backup_name *newest)
{
    struct wf_err err;
    int rc = trim(u, newest, &err);
    if (rc == WF_PERMISSION_DENIED) {
        u->trim_at = now_ms() + DENIED_PAUSE_MS;
        wf_log(WF_LOG_INFO, "old backups stay in the bucket: let a lifecycle rule expire them",
               "why", err.msg, NULL);
    } else if (rc != WF_OK && rc != WF_CANCELLED) {
        wf_log(WF_LOG_WARN, "old backups are not removed from the bucket", "why", err.msg, NULL);
    }
}

// --- checking ---

static struct wf_bucket_expected expected_in_bucket(struct wf_backup_upload *u)
{
    const struct wf_backup_name *state = &u->sent.state;
    struct wf_bucket_expected e = {*state,      u->sent.bundle, state->incarnation,
                                   state->time, state->to,      u->feed};
    pthread_mutex_lock(&u->lock);
    for (const struct wf_backup_name *log = u->logs.files; log < u->logs.files + u->logs.n; log++) {
        e.incarnation = MAX(e.incarnation, log->incarnation);
        e.reach = MAX(e.reach, log->to);
        if (log->to > state->to) // it is dated before the state if the clock was set back
            e.since = MIN(e.since, log->time);
    }
    pthread_mutex_unlock(&u->lock);
    e.since = u->check_all ? 0 : e.since;
    return e;
}

// Has the next round of uploads send the missing files.
static void forget_missing(struct wf_backup_upload *u, const struct wf_bucket_contents *found)
{
    u->reach = MIN(u->reach, found->reach);
    if (!found->has_bundle)
        u->sent.bundles = 0;
    if (!found->has_state) {
        *u->sent.state.node = '\0';
        u->sent.spared_until = 0;
        u->reach = 0;
    }
}

// Missing files are a failure only if uploading them again has not helped.
static int repair(struct wf_backup_upload *u, const struct wf_bucket_contents *found,
                  int64_t interval_ms, struct wf_err *err)
{
    const char *missing = !found->has_state         ? "the newest full backup"
                          : found->reach < u->reach ? "a log file"
                          : !found->has_bundle      ? "the recovery bundle"
                                                    : NULL;
    bool again = u->repaired;
    u->repaired = missing != NULL;
    if (missing && now_ms() >= u->repair_at) {
        wf_log(WF_LOG_WARN, "uploading a backup again that is missing in the bucket", "missing",
               missing, NULL);
        forget_missing(u, found);
        u->repair_at = now_ms() + interval_ms;
    }
    if (!missing || !again)
        return WF_OK;
    return wf_fail(err, WF_DATA_LOSS,
                   "%s keeps disappearing from %s: check the bucket's lifecycle rules and clean-up "
                   "jobs",
                   missing, u->settings->s3_url);
}

static int fail_other_writer(const struct wf_backup_upload *u, const struct wf_backup_name *file,
                             struct wf_err *err)
{
    char when[WF_RFC3339_SIZE];
    return wf_fail(err, WF_FAILED_PRECONDITION,
                   "%s also has backups of a second cluster (incarnation %" PRIu64
                   ", last written by %s at %s), so a restore would fail or restore the wrong one. "
                   "Stop the cluster that is a copy, and move its files away",
                   u->settings->s3_url, file->incarnation, file->node,
                   wf_rfc3339(file->time, when));
}

static int fail_unrelated(const struct wf_backup_upload *u, const struct wf_backup_name *file,
                          struct wf_err *err)
{
    char when[WF_RFC3339_SIZE];
    return wf_fail(err, WF_FAILED_PRECONDITION,
                   "%s also has backups of an unrelated cluster (last written by %s at %s), which "
                   "can make a restore fail. Give each cluster its own prefix with `watchfire "
                   "settings set --s3-url`",
                   u->settings->s3_url, file->node, wf_rfc3339(file->time, when));
}

// A successful upload does not prove that a restore will find the file. After a failure, the check
// is repeated with each retry.
static int check_bucket(struct wf_backup_upload *u, struct wf_err *err)
{
    int64_t interval_ms = u->config->checks.interval_seconds * INT64_C(1000);
    struct wf_bucket_contents found;
    if (!*u->sent.state.node || u->stop_at || now_ms() < u->check_at)
        return WF_OK;
    if (wf_is_set_aside(&listing_job)) {
        u->ages->bucket_status = WF_BUCKET_SET_ASIDE;
        return WF_OK;
    }
    WF_WORKING_WITHIN(&listing_job, WF_HANG_NEVER);
    const struct wf_bucket_expected expected = expected_in_bucket(u);
    int rc = wf_bucket_check(u->s3, &expected, &found, err);
    if (rc == WF_PERMISSION_DENIED) { // credentials that can only write are supported
        u->ages->bucket_status = WF_BUCKET_DENIED;
        u->check_at = INT64_MAX;
        return WF_OK;
    }
    if (rc == WF_NOT_FOUND)
        g_strlcat(err->msg, ". The S3 endpoint must not contain the bucket's name",
                  sizeof err->msg);
    if (rc != WF_OK)
        return rc;
    rc = repair(u, &found, interval_ms, err);
    u->check_all = *found.other_writer.node || *found.unrelated.node;
    u->ages->bucket_status = u->repaired || u->check_all ? WF_BUCKET_PENDING : WF_BUCKET_COMPLETE;
    if (*found.other_writer.node)
        return fail_other_writer(u, &found.other_writer, err);
    if (*found.unrelated.node)
        return fail_unrelated(u, &found.unrelated, err);
    if (rc == WF_OK)
        u->check_at = now_ms() + (u->repaired ? interval_ms : MAX(interval_ms, routine_ms(u)));
    return rc;
}

// --- the thread ---

// False until the folder has a state under the current backup key. Nothing is uploaded meanwhile, because the
// previous key may be an attacker's.
static bool has_usable_state(struct wf_backup_upload *u)
{
    return g_strcmp0(u->ages->state_key, wf_backup_keys_now(u->config->backup).public_key) == 0;
}

static int catch_up(struct wf_backup_upload *u, struct wf_err *err)
{
    char name[WF_BACKUP_NAME_MAX];
    bool missing;
    int rc = send_logs(u, err);
    const struct wf_backup_name state = stored(u).state;
    if (rc != WF_OK || !*state.node ||
        (*u->sent.state.node && state.time == u->sent.state.time && state.to == u->sent.state.to))
        return rc;
    wf_backup_name_write(&state, name);
    rc = put(u, name, &missing, err);
    if (rc != WF_OK)
        return rc;
    u->sent.state = state;
    u->sent.differential.to = u->last_log.to = 0;
    u->owns_prefix = true;
    wf_prefix_guard_reset(&u->guard);
    u->marker_at = 0; // a lifecycle rule would expire an old marker
    send_marker(u);
    u->sent.spared_due = true;
    u->check_at = 0;
    u->check_all = true;
    u->reach = MAX(u->reach, state.to);
    wf_log(WF_LOG_INFO, "the state is uploaded", "bucket", u->settings->s3_url, NULL);
    rc = send_logs(u, err);
    apply_retention(u, &state);
    return rc;
}

// The logs in the bucket may reach further already, but retention replaces them with this file.
static int send_differential(struct wf_backup_upload *u, struct wf_err *err)
{
    const struct wf_backup_name log = stored(u).differential;
    char name[WF_BACKUP_NAME_MAX];
    bool missing = false;
    if (!*u->sent.state.node || log.from != u->sent.state.to || log.to <= u->sent.differential.to)
        return WF_OK;
    wf_backup_name_write(&log, name);
    bool sent = u->last_log.from == log.from && u->last_log.to == log.to;
    int rc = sent ? WF_OK : put(u, name, &missing, err);
    if (rc != WF_OK)
        return missing ? WF_OK : rc;
    u->sent.differential = log;
    u->reach = MAX(u->reach, log.to);
    u->marker_at = 0; // a lifecycle rule would expire an old marker
    u->check_at = 0;
    u->check_all = true;
    apply_retention(u, &log);
    return WF_OK;
}

static int ask_guard(struct wf_backup_upload *u, bool *is_free, struct wf_err *err)
{
    const struct wf_prefix_request request = {u->s3, u->settings->s3_url, u->config->data_dir,
                                              stored(u).state.incarnation,
                                              !wf_is_set_aside(&listing_job)};
    WF_WORKING_WITHIN(&listing_job, WF_HANG_NEVER);
    int rc = wf_prefix_guard_ask(&u->guard, &request, is_free, err);
    u->ages->bucket_status = *is_free ? WF_BUCKET_PENDING : WF_BUCKET_WATCHED;
    if (!*is_free)
        u->retry_at = now_ms() + WATCH_POLL_MS;
    return rc;
}

static int upload_and_check(struct wf_backup_upload *u, struct wf_err *err)
{
    bool is_free = u->owns_prefix;
    if (wf_is_set_aside(&upload_job))
        return wf_fail_set_aside(err);
    WF_WORKING_WITHIN(&upload_job, WF_HANG_NEVER);
    int rc = is_free ? WF_OK : ask_guard(u, &is_free, err);
    if (!is_free)
        return rc;
    rc = catch_up(u, err);
    if (rc == WF_OK)
        rc = send_differential(u, err);
    if (rc == WF_OK)
        rc = send_spared(u, err);
    if (rc != WF_OK)
        return rc;
    send_marker(u);
    return check_bucket(u, err);
}

// err is NULL after a success.
static void report(struct wf_backup_upload *u, const struct wf_err *err)
{
    struct wf_backup_ages *ages = u->ages;
    pthread_mutex_lock(&ages->lock);
    g_strlcpy(ages->bucket_error, err ? err->msg : "", sizeof ages->bucket_error);
    pthread_mutex_unlock(&ages->lock);
    if (!err) {
        if (ages->bucket_fails && u->s3)
            wf_log(WF_LOG_INFO, "backups reach the bucket again", NULL);
        ages->bucket_fails = 0;
        ages->bucket_ok = ages->bucket ? wf_clock_unix_ms() : 0;
        u->retry_ms = 0;
        return;
    }
    if (u->retry_ms == 0)
        wf_log(WF_LOG_WARN, "a backup failed", "of", "the bucket", "why", err->msg, NULL);
    if (!ages->bucket_fails)
        ages->bucket_fails = wf_clock_unix_ms();
    wf_metric_add(u->metrics->failures, 1);
    u->retry_ms = CLAMP(2 * u->retry_ms, RETRY_MIN_MS, RETRY_MAX_MS);
    u->retry_at = now_ms() + u->retry_ms;
}

static bool same_bucket(const struct wf_settings *a, const struct wf_settings *b)
{
    return a && a->uploads_suspended == b->uploads_suspended &&
           g_strcmp0(a->s3_url, b->s3_url) == 0 && g_strcmp0(a->s3_endpoint, b->s3_endpoint) == 0 &&
           g_strcmp0(a->s3_region, b->s3_region) == 0 &&
           g_strcmp0(a->s3_access_key_id, b->s3_access_key_id) == 0 &&
           g_strcmp0(a->s3_secret_access_key, b->s3_secret_access_key) == 0;
}

static bool is_cancelled(void *ctx)
{
    const struct wf_backup_upload *u = ctx;
    return (u->stop_at && now_ms() > u->stop_at) || !same_bucket(u->settings, wf_settings_now());
}

static void follow_settings(struct wf_backup_upload *u)
{
    const struct wf_settings *now = wf_settings_now();
    const struct wf_s3_hooks hooks = {is_cancelled, send_logs_meanwhile, u};
    struct wf_err err;
    if (same_bucket(u->settings, now))
        return;
    WF_WORKING_WITHIN(&now->work, WF_HANG_NEVER);
    u->ages->bucket_ok = wf_clock_unix_ms();
    u->settings = now;
    u->retry_at = u->retry_ms = u->trim_at = u->check_at = u->repair_at = 0;
    u->repaired = false;
    u->ages->bucket_status = WF_BUCKET_PENDING;
    wf_prefix_guard_reset(&u->guard);
    if (now->uploads_suspended) // the logs of the pause must not be sent afterwards
        g_clear_pointer(&u->address, g_free);
    u->sent.bundles = 0; // uploading it again tests the new settings at once
    g_clear_pointer(&u->s3, wf_s3_close);
    u->ages->bucket = now->s3_url && !u->config->backup->program;
    if (now->s3_url && !u->ages->bucket)
        wf_log(WF_LOG_WARN, "this node ignores backup.s3_url, because it has backup.program", NULL);
    if (!u->ages->bucket) {
        report(u, NULL);
    } else if (now->uploads_suspended) {
        wf_fail(&err, WF_PERMISSION_DENIED,
                "uploads are paused, because a revoked credential has set both the backup key and "
                "the bucket: see `watchfire grant list`");
        report(u, &err);
    } else if (wf_s3_open(&u->s3, now, &hooks, &err) != WF_OK) {
        report(u, &err);
    } else if (g_strcmp0(u->address, wf_s3_address(u->s3)) != 0) {
        g_free(u->address);
        u->address = g_strdup(wf_s3_address(u->s3));
        u->sent = (struct progress){.bundles = 0};
        u->owns_prefix = false;
        *u->marker = '\0';
        u->reach = 0;
    }
}

static void await_work(struct wf_backup_upload *u)
{
    struct timespec until = wf_deadline(CLOCK_MONOTONIC, POLL_MS);
    pthread_mutex_lock(&u->lock);
    while (!u->woken && pthread_cond_clockwait(&u->wake, &u->lock, CLOCK_MONOTONIC, &until) == 0)
        ;
    u->woken = false;
    pthread_mutex_unlock(&u->lock);
}

static void *run(void *arg)
{
    struct wf_backup_upload *u = arg;
    struct wf_err err;
    pthread_setname_np(pthread_self(), "wf-backup-s3");
    wf_backup_own_files();
    for (bool last = false; !last;) {
        await_work(u);
        last = u->stop_at != 0;
        follow_settings(u);
        if (!u->s3 || now_ms() < u->retry_at || !has_usable_state(u))
            continue;
        int rc = upload_and_check(u, &err);
        if (rc != WF_CANCELLED)
            report(u, rc == WF_OK ? NULL : &err);
    }
    g_clear_pointer(&u->s3, wf_s3_close); // its sockets are in this thread's table
    return NULL;
}

// --- other threads ---

static void unlock_and_wake(struct wf_backup_upload *u)
{
    u->woken = true;
    pthread_cond_signal(&u->wake);
    pthread_mutex_unlock(&u->lock);
}

static void forget_logs_until(struct wf_backup_shelf *logs, uint64_t index)
{
    size_t n = 0;
    for (size_t i = 0; i < logs->n; i++)
        if (logs->files[i].to > index)
            logs->files[n++] = logs->files[i];
    logs->n = n;
}

void wf_backup_upload_add(struct wf_backup_upload *u, const char *name, bool scheduled)
{
    struct wf_backup_name file;
    pthread_mutex_lock(&u->lock);
    if (wf_backup_name_read(name, &file) != WF_OK) {
        g_strlcpy(u->stored.bundle, name, sizeof u->stored.bundle);
        u->stored.bundles++;
    } else if (file.kind == WF_BACKUP_STATE) {
        forget_logs_until(&u->logs, u->stored.state.to);
        u->stored.state = file;
        u->stored.differential.to = 0;
    } else {
        if (scheduled) {
            forget_logs_until(&u->logs, u->stored.differential.to);
            u->stored.differential = file;
        }
        (void)wf_backup_shelf_add(&u->logs, &file); // out of memory: a gap until the next state
    }
    unlock_and_wake(u);
}

struct wf_backup_upload *wf_backup_upload_new(const struct wf_config *config,
                                              struct wf_backup_feed *feed,
                                              const struct wf_backup_metrics *metrics)
{
    struct wf_backup_upload *u = g_new0(struct wf_backup_upload, 1);
    u->config = config;
    u->feed = feed;
    u->ages = &feed->ages;
    u->metrics = metrics;
    pthread_mutex_init(&u->lock, NULL);
    pthread_cond_init(&u->wake, NULL);
    return u;
}

int wf_backup_upload_start(struct wf_backup_upload *u, struct wf_err *err)
{
    int failure = pthread_create(&u->thread, NULL, run, u);
    return failure ? wf_fail_errno(err, failure, "cannot start a thread for backups") : WF_OK;
}

bool wf_backup_upload_stop(struct wf_backup_upload *u)
{
    struct timespec end = wf_deadline(CLOCK_REALTIME, WF_BACKUP_STOP_MS);
    pthread_mutex_lock(&u->lock);
    u->stop_at = now_ms() + LAST_UPLOADS_MS;
    unlock_and_wake(u);
    return pthread_timedjoin_np(u->thread, NULL, &end) == 0;
}

void wf_backup_upload_free(struct wf_backup_upload *u)
{
    if (!u)
        return;
    wf_backup_shelf_free(&u->logs);
    pthread_cond_destroy(&u->wake);
    pthread_mutex_destroy(&u->lock);
    wf_prefix_guard_reset(&u->guard);
    g_free(u->address);
    g_free(u);
}
