// SPDX-License-Identifier: Apache-2.0
#include "daemon/admin/restore.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <openssl/crypto.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/file.h"
#include "base/progress.h"
#include "base/s3_url.h"
#include "daemon/admin/begin.h"
#include "daemon/admin/founders.h"
#include "daemon/admin/restored_suppressions.h"
#include "daemon/admin/undone_rotations.h"
#include "daemon/backup/backup_file.h"
#include "daemon/backup/backup_shelf.h"
#include "daemon/backup/prefix_guard.h"
#include "daemon/consensus/access_watch.h"
#include "daemon/consensus/snapshot_file.h"
#include "daemon/runtime/credentials.h"
#include "daemon/runtime/node_dir.h"
#include "daemon/runtime/secret.h"
#include "cluster/replication/io/env.h"
#include "cluster/replication/log/manifest.h"
#include "state/degraded/lost_time.h"
#include "state/state.h"

enum { PATH_SIZE = 4096 + WF_BACKUP_NAME_MAX };
enum { WITNESS_MS = 86400000 }; // a node that has stored nothing for longer need not be compared

struct restore {
    const struct wf_config *config;
    const struct wf_restore_options *o;
    bool has_gap;
    struct wf_founders founders;
    const char *folder; // of the node's own backups
    char around[PATH_SIZE];
    struct wf_node_dir dir;
    struct wf_revoked *revoked; // refuse_nodes; after the backups are read, also what they revoke
    struct wf_tls *tls;
    struct wf_state *state;
    struct wf_backup_shelf shelf, skipped; // skipped: logs that have failed
    bool own_fault;                        // this machine has failed, and not a backup
    struct wf_err unread;                  // a backup could not be read; see note_unread()
    struct wf_backup_name reading, unread_file;
    char key[256];
    char scratch[PATH_SIZE];
    uint64_t incarnation;          // of the state's file, or of the last log; 0: not known
    char by[WF_NODE_NAME_MAX + 1]; // who has made that file
    wf_unix_ms until;              // everything applied up to then is restored; 0: not known
    uint64_t begins;               // the incarnation of the restored cluster
    struct wf_backup_place odd;    // where a node's log led to a state that ours does not reach
    char odd_node[WF_NODE_NAME_MAX + 1]; // name of that node
    struct wf_bytes commands[WF_ENTRY_COMMANDS_MAX], results[WF_ENTRY_COMMANDS_MAX];
    uint64_t via[WF_ENTRY_COMMANDS_MAX];
};

// --- a state -------------------------------------------------------------------------------------

static int fail_here(struct restore *r, int rc, struct wf_err *err)
{
    r->own_fault = true;
    return wf_wrap(err, rc,
                   "this machine cannot store the state; check its disk, and restore again");
}

static int install(struct restore *r, const char *path, struct wf_err *err)
{
    if (r->state)
        wf_state_close(r->state);
    r->state = NULL;
    int rc = wf_node_dir_drop_state(&r->dir, err);
    if (rc == WF_OK)
        rc = wf_state_open(&r->state, r->dir.state, err);
    if (rc != WF_OK)
        return fail_here(r, rc, err);
    rc = wf_state_install(r->state, path, err);
    if (rc != WF_OK && wf_state_image_check(path, &(struct wf_err){0}) == WF_OK)
        return fail_here(r, rc, err);
    return rc == WF_OK ? WF_OK : wf_wrap(err, rc, "this is not a restorable backup");
}

static int take_state(struct restore *r, struct wf_backup_file *f, struct wf_err *err)
{
    const struct wf_backup_label *label = wf_backup_file_label(f);
    if (label->kind != WF_BACKUP_STATE)
        return wf_fail(
            err, WF_DATA_LOSS,
            "this is a log: name it as its server did, in the folder that has its full backup");
    r->until = label->time;
    r->incarnation = label->incarnation;
    snprintf(r->by, sizeof r->by, "%s", wf_backup_file_by(f));
    int fd = open(r->scratch, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    int rc = fd < 0 ? wf_fail_errno(err, errno, "cannot create %s", r->scratch)
                    : wf_backup_file_body(f, fd, NULL, err);
    if (fd >= 0)
        close(fd);
    if (rc == WF_OK)
        rc = install(r, r->scratch, err);
    else if (fd < 0 || wf_backup_file_unwritten(f))
        rc = fail_here(r, rc, err);
    unlink(r->scratch);
    return rc;
}

static int open_state(struct restore *r, const char *path, struct wf_err *err)
{
    struct wf_backup_file *f;
    int rc = wf_backup_file_open(&f, path, r->key, r->tls, err);
    if (rc != WF_OK)
        return rc;
    rc = take_state(r, f, err);
    wf_backup_file_close(f);
    return rc;
}

// Remembers the newest backup that cannot be read. The restore founds nothing unless other files lead past it.
static int note_unread(struct restore *r, int rc, const struct wf_err *err)
{
    if (rc != WF_OK && !r->own_fault && wf_reason_is(err->reason, WF_WHY_DISK_FAILED) &&
        wf_backup_reaches(&r->reading, r->unread_file.incarnation, r->unread_file.to)) {
        r->unread = *err;
        r->unread_file = r->reading;
    }
    return rc;
}

static int check_all_read(const struct restore *r, struct wf_err *err)
{
    uint64_t applied = r->state ? wf_state_applied(r->state) : 0;
    if (r->unread.code == WF_OK || !wf_backup_reaches(&r->unread_file, r->incarnation, applied))
        return WF_OK;
    *err = r->unread;
    return wf_wrap(err, (int)err->code,
                   "a backup cannot be read. Try again, or move it away to restore without it");
}

// Open a file of the folder. Anybody may have renamed it, so its name must match the label that the
// node has signed.
static int open_named(struct restore *r, const struct wf_backup_name *file,
                      struct wf_backup_file **out, struct wf_err *err)
{
    char name[WF_BACKUP_NAME_MAX], real[WF_BACKUP_NAME_MAX], path[PATH_SIZE];
    r->reading = *file;
    wf_backup_name_write(file, name);
    snprintf(path, sizeof path, "%s/%s", r->folder, name);
    int rc = wf_s3_is_url(r->folder)
                 ? wf_backup_source_fetch(r->o->source, name, r->dir.images, path, sizeof path, err)
                 : WF_OK;
    if (rc == WF_OK)
        rc = wf_backup_file_open(out, path, r->key, r->tls, err);
    if (rc != WF_OK)
        return note_unread(r, rc, err);
    wf_backup_label_name(wf_backup_file_label(*out), wf_backup_file_by(*out), real);
    if (strcmp(name, real) == 0)
        return WF_OK;
    wf_backup_file_close(*out);
    return wf_fail(err, WF_DATA_LOSS, "%s: somebody has renamed it: it was %s", path, real);
}

// The same, whatever the dates of its certificate are. One that has ended may only speak against a restore.
static int open_witness(struct restore *r, const struct wf_backup_name *file,
                        struct wf_backup_file **out, bool *ended, struct wf_err *err)
{
    int rc = open_named(r, file, out, err);
    if (!(*ended = rc != WF_OK && wf_reason_is(err->reason, WF_WHY_BACKUP_EXPIRED)))
        return rc;
    wf_tls_take_expired_signers(r->tls, true);
    rc = open_named(r, file, out, err);
    wf_tls_take_expired_signers(r->tls, false);
    return rc;
}

// Returns true if another file may be good: this one is damaged or unreadable, or was put there by somebody else.
// Returns false if this machine is short of something, the key cannot be used, or
// the version is different.
static bool pass_over(struct restore *r, int rc, struct wf_err *err)
{
    note_unread(r, rc, err);
    if (r->own_fault || rc == WF_RESOURCE_EXHAUSTED || rc == WF_INVALID_ARGUMENT ||
        rc == WF_FAILED_PRECONDITION)
        return false;
    if (!wf_reason_is(err->reason, WF_WHY_WRONG_KEY)) // every file may report this
        printf("Skipped: %s\n", err->msg);
    return true;
}

// Refuse a key that opens only older backups. The key was changed since, and newer data would be
// lost.
static int refuse_old_key(const struct restore *r, const struct wf_backup_name *newer,
                          struct wf_err *err)
{
    char name[WF_BACKUP_NAME_MAX];
    wf_backup_name_write(newer, name);
    return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_WRONG_KEY,
                          "this key opens older backups, and not the newest one, %s/%s: the backup "
                          "key was changed. Use the newer key. If it is lost, move its backups out "
                          "of the folder: their data cannot be restored",
                          r->folder, name);
}

static int open_newest_state(struct restore *r, struct wf_err *err)
{
    const struct wf_backup_name *file = NULL, *closed = NULL;
    struct wf_backup_file *f;
    int rc = WF_NOT_FOUND;
    do {
        const struct wf_backup_name *next =
            wf_backup_shelf_newest(&r->shelf, WF_BACKUP_STATE, NULL, file);
        if (!next)
            return check_all_read(r, err) ? (int)err->code : rc; // of the oldest state
        file = next;
        rc = open_named(r, file, &f, err);
        if (rc == WF_OK) {
            rc = closed ? refuse_old_key(r, closed, err) : take_state(r, f, err);
            wf_backup_file_close(f);
        } else if (!closed && wf_reason_is(err->reason, WF_WHY_WRONG_KEY)) {
            closed = file;
        }
    } while (rc != WF_OK && pass_over(r, rc, err));
    return rc;
}

// --- the log since then --------------------------------------------------------------------------

static bool is_at(const struct restore *r, const struct wf_backup_place *place)
{
    uint8_t digest[WF_HASH_SIZE];
    wf_state_digest(r->state, digest);
    return place->index == wf_state_applied(r->state) &&
           memcmp(place->digest, digest, sizeof digest) == 0;
}

// A node whose state differs stores some of its log before that is noticed; another node's may go
// on from here. Where two of them agree it is this program that differs.
static int judge(struct restore *r, const char *node, const struct wf_backup_place *theirs,
                 struct wf_err *err)
{
    bool agree = theirs->index == r->odd.index && strcmp(node, r->odd_node) != 0 &&
                 memcmp(theirs->digest, r->odd.digest, sizeof theirs->digest) == 0;
    r->odd = *theirs;
    snprintf(r->odd_node, sizeof r->odd_node, "%s", node);
    if (agree)
        return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_BACKUP_OTHER_VERSION,
                              "entry %" PRIu64
                              " of the log gives a different state than it originally did: use the "
                              "version of watchfired that the cluster ran, or restore a state "
                              "without its log: --from %s/NAME.state.age",
                              theirs->index, r->folder);
    return wf_fail_reason(
        err, WF_DATA_LOSS, WF_WHY_OTHER_STATE,
        "the log of %s from entry %" PRIu64 " on: it gave a different state there than here. That "
        "server's state was damaged; or it ran "
        "another version of watchfired, and a restore with that version can continue",
        node, theirs->index);
}

// After a failure the state is as it was before the entry.
static int apply(struct restore *r, const char *node, const struct wf_backup_record *record,
                 struct wf_err *err)
{
    const struct wf_batch *b = &record->batch;
    struct wf_backup_place after = {.index = b->index};
    const struct wf_state_batch batch = {.index = b->index,
                                         .term = b->term,
                                         .time = b->time,
                                         .commands = b->commands,
                                         .via = b->via,
                                         .n = b->n,
                                         .digest = record->digest};
    memcpy(after.digest, record->digest, sizeof after.digest);
    int rc = wf_state_apply(r->state, &batch, r->results, err);
    if (rc != WF_OK && wf_reason_is(err->reason, WF_WHY_DISK_FAILED))
        return fail_here(r, rc, err);
    return rc != WF_OK && wf_reason_is(err->reason, WF_WHY_OTHER_STATE)
               ? judge(r, node, &after, err)
               : rc;
}

// Apply the records that the state does not have. The log of another incarnation has a different
// digest at the state's index, so it changes nothing.
static int apply_records(struct restore *r, struct wf_backup_file *f, const struct wf_buf *body,
                         struct wf_err *err)
{
    struct wf_reader records = wf_reader_of(body->data, body->len);
    struct wf_backup_place at = wf_backup_file_label(f)->from;
    bool joined = is_at(r, &at);
    while (records.left > 0) {
        struct wf_backup_record record;
        if (wf_backup_record_read(&records, r->commands, r->via, &record) != WF_OK ||
            record.batch.index != at.index + 1)
            return wf_fail(err, WF_DATA_LOSS, "its records are invalid");
        at.index = record.batch.index;
        memcpy(at.digest, record.digest, sizeof at.digest);
        int rc = joined ? apply(r, wf_backup_file_by(f), &record, err) : WF_OK;
        if (rc != WF_OK)
            return rc;
        joined = joined || is_at(r, &at);
    }
    return WF_OK;
}

static int apply_file(struct restore *r, const struct wf_backup_name *file, struct wf_err *err)
{
    struct wf_backup_file *f;
    uint64_t before = wf_state_applied(r->state);
    int rc = open_named(r, file, &f, err);
    if (rc != WF_OK)
        return rc;
    const struct wf_backup_label *label = wf_backup_file_label(f);
    WF_SCOPED_BUF(body, WF_BACKUP_LOG_MAX);
    rc = wf_backup_file_body(f, -1, &body, err);
    if (rc == WF_OK)
        rc = apply_records(r, f, &body, err);
    if (wf_state_applied(r->state) > before) {
        r->until = rc == WF_OK ? label->time : r->until;
        r->incarnation = label->incarnation;
        snprintf(r->by, sizeof r->by, "%s", wf_backup_file_by(f));
    }
    wf_backup_file_close(f);
    return rc;
}

// Apply the newest log that continues the state. It may begin before the state's index. Sets *more
// to false if there is none.
static int go_on(struct restore *r, bool *more, struct wf_err *err)
{
    const struct wf_backup_name *file = NULL;
    uint64_t applied = wf_state_applied(r->state);
    *more = false;
    while (!*more && (file = wf_backup_shelf_newest(&r->shelf, WF_BACKUP_LOG, NULL, file))) {
        // An incarnation that began at exactly this state does not continue with an older
        // incarnation's log.
        if (file->from > applied || file->to <= applied || file->incarnation < r->incarnation ||
            wf_backup_shelf_find(&r->skipped, file))
            continue;
        int rc = apply_file(r, file, err);
        *more = wf_state_applied(r->state) > applied;
        // A file of which some was applied comes again.
        if (r->own_fault || (rc != WF_OK && !*more && !pass_over(r, rc, err)))
            return rc;
        if (rc != WF_OK && !*more) // a differential backup would be tried again after each log
            (void)wf_backup_shelf_add(&r->skipped, file);
    }
    return WF_OK;
}

static int follow_log(struct restore *r, struct wf_err *err)
{
    const struct wf_backup_name *last =
        wf_backup_shelf_newest(&r->shelf, WF_BACKUP_LOG, NULL, NULL);
    uint64_t first = wf_state_applied(r->state), end = last && last->to > first ? last->to : first;
    struct wf_progress bar;
    bool more = true;
    int rc = WF_OK;
    wf_progress_begin(&bar, isatty(STDERR_FILENO) ? stderr : NULL, "Applying the log", false,
                      wf_clock_mono_ns());
    while (rc == WF_OK && more) {
        rc = go_on(r, &more, err);
        wf_progress_step(&bar, wf_state_applied(r->state) - first, end - first, wf_clock_mono_ns());
    }
    wf_progress_end(&bar);
    r->has_gap = wf_state_applied(r->state) < end;
    if (rc == WF_OK && r->has_gap)
        printf("The log in %s continues after a missing or damaged part.\n"
               "Copy that folder now: the restored server will remove its old logs.\n",
               r->folder);
    return rc;
}

// Refuse if a lower incarnation went on after ours had begun. Ours may be of a node that was started
// alone to be read, or of a trial restore, and the other the real cluster. Only a person knows.
static int check_rivals(struct restore *r, struct wf_err *err)
{
    const struct wf_backup_name *rival = NULL;
    char older[WF_RFC3339_SIZE], newer[WF_RFC3339_SIZE];
    wf_unix_ms latest = wf_clock_unix_ms() + WF_CLOCK_SKEW_MS; // that a good clock can have given
    struct wf_backup_file *f;
    while ((rival = wf_backup_shelf_rival(&r->shelf, r->incarnation, latest, rival))) {
        if (open_witness(r, rival, &f, &(bool){false}, err) == WF_OK)
            wf_backup_file_close(f);
        else if (!wf_reason_is(err->reason, WF_WHY_DISK_FAILED))
            continue;
        return wf_fail_reason(
            err, WF_FAILED_PRECONDITION, WF_WHY_NO_BACKUP,
            "two clusters ran at the same time, or a clock was wrong. %s last wrote "
            "the older cluster's files (*.%" PRIu64 ".*-*.age) at %s, and %s the "
            "newer cluster's (*.%" PRIu64 ".*-*.age) at %s. Decide which cluster is the real "
            "one: a trial restore is the newer. Then move the other's files out of the "
            "folder or prefix, on all machines",
            rival->node, rival->incarnation, wf_rfc3339(rival->time, older), r->by, r->incarnation,
            wf_rfc3339(r->until, newer));
    }
    return WF_OK;
}

// The state of an older incarnation may have what was given up on purpose.
static int refuse_older_life(const struct restore *r, const struct wf_backup_name *newer,
                             struct wf_err *err)
{
    return wf_fail_reason(
        err, WF_FAILED_PRECONDITION, WF_WHY_NO_BACKUP,
        "the cluster continued as incarnation %" PRIu64
        ", and no state of it can be read. Add the folders of the other regions, or see "
        "docs/runbooks/restore.md. To restore the older incarnation %" PRIu64
        " anyway, move *.%" PRIu64 ".*-*.age out of the folder on all machines",
        newer->incarnation, r->incarnation, newer->incarnation);
}

// Refuse if a newer file is of another incarnation, or not signed by a CA that this machine trusts. The CA may have been changed.
static int check_newer(struct restore *r, struct wf_err *err)
{
    struct wf_backup_file *f;
    wf_unix_ms until;
    for (size_t i = r->shelf.n; i-- > 0;) {
        const struct wf_backup_name *file = &r->shelf.files[i];
        if (file->incarnation < r->incarnation ||
            (file->incarnation == r->incarnation && file->to <= wf_state_applied(r->state)))
            break;
        if (wf_revoked_has_node(r->revoked, file->node, &until))
            continue;
        if (open_named(r, file, &f, err) == WF_OK) {
            wf_backup_file_close(f);
            if (file->incarnation > r->incarnation)
                return refuse_older_life(r, file, err);
        } else if (wf_reason_is(err->reason, WF_WHY_BACKUP_EXPIRED))
            return wf_wrap(err, WF_PERMISSION_DENIED, "a newer backup would be lost");
        else if (wf_reason_is(err->reason, WF_WHY_BACKUP_UNSIGNED))
            return wf_wrap(
                err, WF_PERMISSION_DENIED,
                "a newer backup would be lost. Add each CA that the cluster has had to tls.ca. "
                "Only if it belongs to another cluster, move it out of the folder");
    }
    return WF_OK;
}

// --- other stories -------------------------------------------------------------------------------

enum story { UNTOLD, SEALED_AWAY, SAME, OTHER };

// Compares the state with the place in a log that begins at its index or before, and ends behind it.
static enum story story_within(struct restore *r, struct wf_backup_file *f)
{
    struct wf_backup_place at = wf_backup_file_label(f)->from;
    struct wf_backup_record record;
    WF_SCOPED_BUF(body, WF_BACKUP_LOG_MAX);
    struct wf_err err;
    if (note_unread(r, wf_backup_file_body(f, -1, &body, &err), &err) != WF_OK)
        return UNTOLD;
    struct wf_reader records = wf_reader_of(body.data, body.len);
    while (at.index < wf_state_applied(r->state)) {
        if (records.left == 0 ||
            wf_backup_record_read(&records, r->commands, r->via, &record) != WF_OK)
            return UNTOLD;
        at.index = record.batch.index;
        memcpy(at.digest, record.digest, sizeof at.digest);
    }
    return is_at(r, &at) ? SAME : OTHER;
}

// Returns whether the file lies on the way to the restored state, or passes through it.
static enum story story_of(struct restore *r, const struct wf_backup_name *file)
{
    uint64_t applied = wf_state_applied(r->state);
    struct wf_backup_file *f;
    struct wf_err err;
    bool ended;
    if (file->incarnation != r->incarnation || file->from > applied)
        return UNTOLD;
    if (open_witness(r, file, &f, &ended, &err) != WF_OK) {
        if (file->time > r->until - WITNESS_MS) // a false history can have any index
            r->reading.incarnation = UINT64_MAX;
        note_unread(r, (int)err.code, &err);
        return wf_reason_is(err.reason, WF_WHY_WRONG_KEY) ? SEALED_AWAY : UNTOLD;
    }
    const struct wf_backup_event *last = &wf_backup_file_label(f)->last;
    enum story story = file->to > applied                                    ? story_within(r, f)
                       : wf_state_has_event(r->state, last->seq, last->hash) ? SAME
                                                                             : OTHER;
    wf_backup_file_close(f);
    return ended && story == SAME ? UNTOLD : story;
}

// Refuse if a node's newest file tells another story than the restored state. A misled node signs
// what the thief has told it, and he chooses the index. Only a person knows which node was away
// (decision 0143).
static int check_stories(struct restore *r, const struct wf_backup_shelf *shelf, struct wf_err *err)
{
    const char *heard[2 * WF_MEMBERS_MAX]; // of further nodes all files are read
    size_t n = 0;
    for (size_t i = shelf->n; i-- > 0;) {
        const struct wf_backup_name *file = &shelf->files[i];
        size_t k = 0;
        while (k < n && strcmp(heard[k], file->node) != 0)
            k++;
        enum story story = k < n ? UNTOLD : story_of(r, file);
        if (story == SEALED_AWAY)
            printf("Warning: the backups of %s have another key, and are not compared.\n"
                   "If that is the newer key, see docs/runbooks/restore.md.\n",
                   file->node);
        if ((story == SAME || story == SEALED_AWAY) && n < sizeof heard / sizeof *heard)
            heard[n++] = file->node;
        if (story == OTHER)
            return wf_fail_reason(
                err, WF_FAILED_PRECONDITION, WF_WHY_TWO_STORIES,
                "the backups of %s in %s conflict with those of %s. One of the two accepted data "
                "from a removed or revoked peer, or its state was damaged. On all machines, move "
                "that server's files (*.NAME.*.age) out of each folder. docs/runbooks/restore.md "
                "helps to choose",
                file->node, r->folder, r->by);
    }
    return WF_OK;
}

// The folder may be a copy from a node that was misled. This machine's own backups are a witness.
static int check_own_stories(struct restore *r, struct wf_err *err)
{
    const char *copy = r->folder;
    struct wf_backup_shelf own = {.n = 0};
    r->folder = r->config->backup ? r->config->backup->folder : NULL;
    if (r->folder && strcmp(r->folder, copy) != 0)
        wf_backup_shelf_glance(&own, r->folder);
    int rc = check_stories(r, &own, err);
    wf_backup_shelf_free(&own);
    r->folder = copy;
    return rc;
}

// --- what there is -------------------------------------------------------------------------------

int wf_restore_inspect(const struct wf_config *config, const struct wf_restore_options *o,
                       struct wf_err *err)
{
    const char *folder = o->from;
    struct wf_backup_shelf shelf = {.n = 0};
    int rc = wf_backup_source_survey(&shelf, config, o->source, &folder, err);
    wf_backup_shelf_free(&shelf);
    return rc;
}

static int ask_key(struct restore *r, struct wf_err *err)
{
    if (r->o->key) {
        snprintf(r->key, sizeof r->key, "%s", r->o->key);
        return WF_OK;
    }
    return wf_secret_ask("To restore it here, paste the backup key, which begins with\n"
                         "AGE-SECRET-KEY-1 (Ctrl-C cancels): ",
                         r->key, sizeof r->key, err);
}

// Returns true if the person may enter another key. The first one may be incomplete or wrong.
// Nothing is changed until a key fits.
static bool may_ask_again(const struct wf_err *err)
{
    if (!wf_reason_is(err->reason, WF_WHY_WRONG_KEY) || !isatty(STDIN_FILENO))
        return false;
    fprintf(stderr, "%s\n", err->msg);
    return true;
}

// --- where from ----------------------------------------------------------------------------------

// Read the names of all files in the folder of one file.
static int look_around(struct restore *r, const char *file, struct wf_err *err)
{
    const char *slash = strrchr(file, '/');
    snprintf(r->around, sizeof r->around, "%.*s", slash ? (int)(slash - file + 1) : 1,
             slash ? file : ".");
    r->folder = r->around;
    return wf_backup_shelf_read(&r->shelf, r->folder, err);
}

// The same for one state in a bucket, which this downloads to path.
static int download_state(struct restore *r, char path[PATH_SIZE], struct wf_err *err)
{
    struct wf_backup_source *bucket = r->o->source;
    r->folder = bucket->location;
    int rc = wf_backup_source_fetch(bucket, bucket->state, r->dir.images, path, PATH_SIZE, err);
    return rc == WF_OK ? wf_backup_shelf_of_names(&r->shelf, bucket->names, err) : rc;
}

// Restores one state, or the backups up to the end of one log.
static int open_one(struct restore *r, const char *path, struct wf_err *err)
{
    g_autofree char *text = g_path_get_basename(r->o->from);
    const struct wf_backup_name *log = NULL;
    struct wf_backup_name name;
    size_t all = r->shelf.n;
    if (wf_backup_name_read(text, &name) == WF_OK && name.kind == WF_BACKUP_LOG)
        log = wf_backup_shelf_find(&r->shelf, &name);
    if (!log)
        return open_state(r, path, err);
    r->shelf.n = (size_t)(log - r->shelf.files) + 1;
    bool has_state = wf_backup_shelf_newest(&r->shelf, WF_BACKUP_STATE, NULL, NULL);
    int rc = has_state ? open_newest_state(r, err) : WF_OK;
    for (bool more = has_state; rc == WF_OK && more;)
        rc = go_on(r, &more, err);
    r->shelf.n = all;
    if (rc != WF_OK ||
        (has_state && wf_state_applied(r->state) == log->to && r->incarnation == log->incarnation))
        return rc;
    return wf_fail_reason(err, WF_NOT_FOUND, WF_WHY_NO_BACKUP,
                          "cannot restore up to %s: it, or an earlier file that it needs, is "
                          "missing or damaged. Name another file, or add those of other servers",
                          text);
}

static int take(struct restore *r, const char *from, struct wf_err *err)
{
    char download[PATH_SIZE];
    enum wf_backup_source_kind source;
    int rc = wf_backup_source_kind(from, &source, err);
    if (rc != WF_OK || source == WF_SOURCE_PLAIN)
        return rc == WF_OK ? install(r, from, err) : rc;
    r->folder = from;
    if (wf_s3_is_url(from) && r->o->source->state) {
        rc = download_state(r, download, err);
        source = WF_SOURCE_SEALED;
        from = download;
    } else if (source == WF_SOURCE_FOLDER) {
        rc = wf_backup_source_survey(&r->shelf, r->config, r->o->source, &r->folder, err);
    } else {
        rc = look_around(r, from, err);
    }
    bool again = true;
    while (rc == WF_OK && again) {
        rc = ask_key(r, err);
        if (rc != WF_OK)
            return rc;
        rc = source == WF_SOURCE_SEALED ? open_one(r, from, err) : open_newest_state(r, err);
        again = rc != WF_OK && !r->o->key && may_ask_again(err);
        rc = again ? WF_OK : rc;
    }
    if (rc == WF_OK && source == WF_SOURCE_FOLDER)
        rc = follow_log(r, err);
    if (rc == WF_OK && source == WF_SOURCE_FOLDER)
        rc = check_rivals(r, err);
    if (rc == WF_OK && source == WF_SOURCE_FOLDER)
        rc = check_newer(r, err);
    if (rc == WF_OK)
        rc = check_stories(r, &r->shelf, err);
    return rc == WF_OK ? check_own_stories(r, err) : rc;
}

// --- a founder -----------------------------------------------------------------------------------

static int make_image(struct restore *r, struct wf_image_info *info, struct wf_err *err)
{
    struct wf_state_image *image;
    char path[WF_IMAGE_PATH_MAX];
    int rc = wf_state_image_begin(r->state, &image, err);
    if (rc != WF_OK)
        return rc;
    rc = wf_snapshot_write(image, wf_state_schema(r->state), r->scratch, info, err);
    wf_state_image_end(image);
    if (rc == WF_OK && wf_image_path(path, r->dir.images, info, ".image") != WF_OK)
        rc = wf_fail(err, WF_INVALID_ARGUMENT, "data_dir is too long");
    return rc == WF_OK ? wf_files_posix.publish(wf_files_posix.ctx, r->scratch, path, err) : rc;
}

// Returns the highest incarnation of all backups in the folder. The state may be older than a
// recovery or another restore, but the backups of the new cluster must come after all of these.
static uint64_t last_incarnation(struct restore *r)
{
    uint64_t last, configuration;
    struct wf_backup_file *f;
    struct wf_err err;
    wf_state_membership(r->state, &last, &configuration);
    last = last > r->incarnation ? last : r->incarnation;
    last = last > 0 ? last : 1;
    for (size_t i = r->shelf.n; i-- > 0 && r->shelf.files[i].incarnation > last;)
        if (r->shelf.files[i].incarnation >> 52 == 0 && // no cluster comes so far
            open_named(r, &r->shelf.files[i], &f, &err) == WF_OK) {
            last = r->shelf.files[i].incarnation;
            wf_backup_file_close(f);
        }
    return last;
}

// Create the new cluster with a new incarnation. The incarnation separates its nodes from those of
// the old cluster, and the record shows that the cluster was restored. All founders have the same
// files, so they find the same incarnation. The log is created last and in one step. Until then the
// directory counts as empty, so that the restore can be repeated.
static int found(struct restore *r, const char *without, bool configured, struct wf_err *err)
{
    struct wf_image_info info = {.index = wf_state_applied(r->state)};
    wf_state_digest(r->state, info.digest);
    int rc = configured ? WF_OK : wf_founders_find(&r->founders, r->config, r->state, without, err);
    if (!configured)
        r->config = &r->founders.config;
    if (rc == WF_OK)
        rc = wf_access_shut_out(r->state, r->revoked, err);
    r->begins = last_incarnation(r) + 1; // only now: a revoked key has no say in it
    if (rc == WF_OK)
        rc = check_all_read(r, err);
    if (rc == WF_OK)
        rc = wf_begin_check_founders(r->config, r->tls, info.digest, r->begins, err);
    if (rc == WF_OK && !r->o->trial)
        rc = wf_founders_check_others(r->config, r->tls, r->state, err);
    if (rc == WF_OK && !r->o->trial)
        rc = wf_prefix_guard_prepare(r->o->source, r->dir.path, err);
    if (rc == WF_OK)
        wf_founders_revive(r->config->bootstrap, r->state);
    if (rc == WF_OK)
        rc = wf_note_undone_rotations(r->state, r->config, r->o->bundles, r->until, err);
    if (rc == WF_OK)
        rc = wf_state_lose_time(r->state, r->begins, err);
    if (rc == WF_OK)
        rc = make_image(r, &info, err);
    if (rc == WF_OK) // it syncs the state
        rc = wf_state_checkpoint(r->dir.state, err);
    return rc == WF_OK ? wf_begin_found(r->config, &r->dir, &info, r->begins, err) : rc;
}

static void say(const struct restore *r)
{
    char when[WF_RFC3339_SIZE], as_of[WF_RFC3339_SIZE + 16] = "", digest[WF_HASH_HEX_SIZE];
    char founders[WF_FOUNDERS_TEXT];
    uint8_t bytes[WF_HASH_SIZE];
    wf_state_digest(r->state, bytes);
    if (r->until)
        snprintf(as_of, sizeof as_of, "as of %s, ", wf_rfc3339(r->until, when));
    wf_founders_text(r->config->bootstrap, founders);
    g_autofree char *warning = wf_restored_suppressions_warning(r->state);
    printf("%sRestored %sup to index %" PRIu64 ", event %" PRIu64 ",\n"
           "digest %.8s, as incarnation %" PRIu64 " of cluster %.8s.\n"
           "Do the same, with the same files, on each of %s.\n"
           "When all print the same digest, start them.\n"
           "What was revoked or removed after the backup is valid again: revoke it again.\n"
           "Text that was redacted after the backup is back: redact it again.\n"
           "Then check that a page arrives: watchfire contact test CONTACT\n",
           warning, as_of, wf_state_applied(r->state), wf_state_last_seq(r->state),
           wf_hex(bytes, sizeof bytes, digest), r->begins, r->config->cluster.id, founders);
}

static int prepare(struct restore *r, bool configured, struct wf_err *err)
{
    int rc = wf_node_dir_open(&r->dir, r->config->data_dir, err);
    if (rc == WF_OK && r->dir.has_log)
        rc = wf_fail_reason(
            err, WF_FAILED_PRECONDITION, WF_WHY_NOT_EMPTY,
            "%s holds a server already. If its data is not needed, move it aside, as "
            "root: cd %s && mv log.* state images $(mktemp -d old.XXXX)",
            r->dir.path, r->dir.path);
    if (rc == WF_OK && configured && !r->config->bootstrap)
        rc = wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_CONFIG,
                            "--bootstrap needs the section \"bootstrap\" with the initial members");
    if (rc == WF_OK && !r->config->cluster.id)
        rc = wf_fail_reason(
            err, WF_INVALID_ARGUMENT, WF_WHY_CONFIG,
            "restoring needs cluster.id in the configuration, the same on all servers");
    if (rc == WF_OK)
        rc = r->o->replayed ? wf_credentials_load_anonymous(r->config, &r->revoked, &r->tls, err)
                            : wf_credentials_load_offline(r->config, &r->revoked, &r->tls, err);
    snprintf(r->scratch, sizeof r->scratch, "%s/restore.new", r->dir.images);
    return rc;
}

int wf_restore(const struct wf_config *config, const struct wf_restore_options *o,
               struct wf_err *err)
{
    struct restore *r = calloc(1, sizeof *r);
    if (!r)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    r->config = config;
    r->o = o;
    int rc = prepare(r, o->configured, err);
    if (rc == WF_OK)
        wf_tls_take_expired_signers(r->tls, o->expired);
    if (rc == WF_OK)
        rc = take(r, o->from, err);
    if (rc == WF_OK && o->replayed)
        rc = o->replayed(o->ctx, &(struct wf_restored){r->state, r->until, r->has_gap}, err);
    if (rc == WF_OK)
        rc = found(r, o->without, o->configured, err);
    if (rc == WF_OK && !o->replayed) {
        say(r);
        wf_founders_warn_of_revoked(r->config->bootstrap, r->revoked);
        wf_founders_tell_of_rest(r->config->bootstrap, r->state);
    }
    if (r->state)
        wf_state_close(r->state);
    wf_tls_unref(r->tls);
    wf_revoked_free(r->revoked);
    wf_backup_shelf_free(&r->shelf);
    wf_backup_shelf_free(&r->skipped);
    wf_node_dir_close(&r->dir);
    OPENSSL_cleanse(r->key, sizeof r->key);
    free(r);
    return rc;
}
