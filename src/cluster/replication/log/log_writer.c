// SPDX-License-Identifier: Apache-2.0
#include "cluster/replication/log/log_writer.h"

#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "cluster/replication/log/manifest.h"

enum {
    // 1 MiB of write-ahead log: a checkpoint takes one to five milliseconds.
    CHECKPOINT_FRAMES = 256,
    SWEEP_BYTES = 512 * 1024, // bytes of dropped records removed at a time
    TRANSACTION_OPS = 256,    // most operations in one transaction
};

// --- lists and locks -----------------------------------------------------------------------------

static struct wf_log_op *list_take(struct wf_log_ops *l)
{
    struct wf_log_op *op = STAILQ_FIRST(l);
    if (op)
        STAILQ_REMOVE_HEAD(l, next);
    return op;
}

static void lock(struct wf_log_writer *w)
{
    int rc = pthread_mutex_lock(&w->lock);
    WF_ASSERT(rc == 0);
}

static void unlock(struct wf_log_writer *w)
{
    int rc = pthread_mutex_unlock(&w->lock);
    WF_ASSERT(rc == 0);
}

// --- the log thread ------------------------------------------------------------------------------

static int do_append(struct wf_log_writer *w, const struct wf_log_op *op, struct wf_err *err)
{
    struct wf_log_db *db = &w->db;
    WF_ASSERT(op->first == db->last_index + 1);
    for (unsigned i = 0; i < op->n; i++) {
        w->unswept += op->records[i].data.len;
        int rc = wf_log_db_append(db, &op->records[i], err);
        if (rc != WF_OK)
            return rc;
    }
    return WF_OK;
}

static int carry_out(struct wf_log_writer *w, struct wf_log_op *op, struct wf_err *err)
{
    struct wf_log_db *db = &w->db;
    switch (op->kind) {
    case WF_LOG_APPEND:
        return do_append(w, op, err);
    case WF_LOG_TRUNCATE:
        return wf_log_db_truncate(db, op->first, err);
    case WF_LOG_SNAPSHOT:
        return wf_log_db_snapshot(db, &op->manifest, op->first, err);
    case WF_LOG_VOTE:
        return wf_log_db_set_vote(db, op->first, op->vote, err);
    case WF_LOG_VALUE:
        return wf_log_db_set(db, op->key, op->value, err);
    case WF_LOG_READ:
        return wf_log_db_read(db, op->piece, err);
    case WF_LOG_VACUUM:
        return wf_log_db_vacuum(db, op->vacuumed, err);
    }
    WF_UNREACHABLE();
}

// Writes the operations in one transaction.
static int commit_group(struct wf_log_writer *w, struct wf_log_op *group, struct wf_err *err)
{
    int rc = WF_OK;
    if (group->kind == WF_LOG_VACUUM)
        return carry_out(w, group, err); // a transaction and a group of its own
    for (; group && group->kind == WF_LOG_READ && rc == WF_OK; group = STAILQ_NEXT(group, next))
        rc = carry_out(w, group, err); // needs no transaction
    if (!group || rc != WF_OK)
        return rc;
    wf_mono_ns begin = wf_clock_mono_ns();
    rc = wf_log_db_begin(&w->db, err);
    for (struct wf_log_op *op = group; op && rc == WF_OK; op = STAILQ_NEXT(op, next))
        rc = carry_out(w, op, err);
    // Remove dropped records in the same transaction, faster than new ones arrive. This needs no
    // fsync of its own.
    if (rc == WF_OK && !w->db.swept && w->db.loaded)
        rc = wf_log_db_sweep(&w->db, SWEEP_BYTES + w->unswept, err);
    w->unswept = 0;
    if (rc == WF_OK)
        rc = wf_log_db_commit(&w->db, err);
    if (rc != WF_OK) {
        wf_log_db_rollback(&w->db);
        return rc;
    }
    wf_metric_observe(w->metric.commit_seconds, (double)(wf_clock_mono_ns() - begin) / 1e9);
    wf_metric_add(w->metric.transactions, 1);
    return WF_OK;
}

// Stops all further writes. Requires the lock.
static void break_down(struct wf_log_writer *w, const struct wf_err *why)
{
    if (w->broken)
        return;
    w->broken = true;
    w->broken_why = *why;
}

// Completes the group. Requires the lock.
static void finish_group(struct wf_log_writer *w, struct wf_log_op *group)
{
    for (struct wf_log_op *next, *op = group; op; op = next) {
        next = STAILQ_NEXT(op, next);
        op->rc = w->broken ? (int)w->broken_why.code : WF_OK;
        op->done = true;
        if (op->cb)
            STAILQ_INSERT_TAIL(&w->finished, op, next);
    }
    int rc = pthread_cond_broadcast(&w->reply);
    WF_ASSERT(rc == 0);
}

// Returns the next group, or NULL. Requires the lock.
static struct wf_log_op *take_group(struct wf_log_writer *w)
{
    struct wf_log_ops group = STAILQ_HEAD_INITIALIZER(group);
    struct wf_log_op *vacuum = w->vacuum;
    if (vacuum && (w->db.swept || w->broken)) {
        w->vacuum = NULL;
        return vacuum;
    }
    for (int i = 0; i < TRANSACTION_OPS && !STAILQ_EMPTY(&w->asked); i++) {
        struct wf_log_op *op = list_take(&w->asked);
        STAILQ_INSERT_TAIL(&group, op, next);
    }
    return STAILQ_FIRST(&group);
}

// Keeps the files small, a little at a time, between transactions. busy: more transactions wait.
static int tidy(struct wf_log_writer *w, bool busy, bool *more, struct wf_err *err)
{
    struct wf_log_db *db = &w->db;
    int rc = WF_OK;
    if (!db->swept && db->loaded && !busy)
        rc = wf_log_db_sweep(db, SWEEP_BYTES, err);
    if (rc == WF_OK && db->wal_frames >= CHECKPOINT_FRAMES) {
        wf_mono_ns begin = wf_clock_mono_ns();
        rc = wf_log_db_checkpoint(db, err);
        wf_metric_observe(w->metric.checkpoint_seconds, (double)(wf_clock_mono_ns() - begin) / 1e9);
    }
    wf_metric_set(w->metric.wal_frames, db->wal_frames);
    *more = !db->swept && db->loaded;
    return rc;
}

static void *log_thread(void *arg)
{
    struct wf_log_writer *w = arg;
    bool more = true; // there may be old garbage
    pthread_setname_np(pthread_self(), "wf-log");
    lock(w);
    for (;;) {
        while (STAILQ_EMPTY(&w->asked) && !w->vacuum && !w->stopping && (w->broken || !more))
            pthread_cond_wait(&w->wake, &w->lock);
        if (w->stopping && (w->broken || STAILQ_EMPTY(&w->asked)))
            break;
        struct wf_log_op *group = take_group(w);
        bool broken = w->broken;
        unlock(w);
        struct wf_err err = {.code = WF_OK};
        atomic_store(&w->busy_since, wf_clock_mono_ns());
        int rc = group && !broken ? commit_group(w, group, &err) : WF_OK;
        atomic_store(&w->busy_since, 0);
        lock(w);
        if (rc != WF_OK)
            break_down(w, &err);
        if (group)
            finish_group(w, group);
        bool busy = !STAILQ_EMPTY(&w->asked);
        broken = w->broken;
        unlock(w);
        if (group)
            wf_bell_ring(&w->bell);
        atomic_store(&w->busy_since, wf_clock_mono_ns());
        rc = broken ? WF_OK : tidy(w, busy, &more, &err);
        atomic_store(&w->busy_since, 0);
        lock(w);
        if (rc != WF_OK)
            break_down(w, &err);
    }
    w->exited = true;
    unlock(w);
    wf_bell_ring(&w->bell);
    return NULL;
}

// --- the loop's side -----------------------------------------------------------------------------

void wf_log_op_free(struct wf_log_op *op)
{
    if (!op)
        return;
    wf_manifest_free(&op->manifest);
    free(op->owned);
    free(op);
}

struct wf_log_op *wf_log_op_new(enum wf_log_op_kind kind, unsigned n, wf_store_cb cb, void *arg)
{
    struct wf_log_op *op = calloc(1, sizeof *op + n * sizeof op->records[0]);
    if (!op)
        return NULL;
    op->kind = kind;
    op->n = n;
    op->cb = cb;
    op->arg = arg;
    return op;
}

void wf_log_writer_ask(struct wf_log_writer *w, struct wf_log_op *op)
{
    lock(w);
    WF_ASSERT(w->running && !w->stopping);
    if (op->kind == WF_LOG_VACUUM)
        w->vacuum = op;
    else
        STAILQ_INSERT_TAIL(&w->asked, op, next);
    unlock(w);
    int rc = pthread_cond_signal(&w->wake);
    WF_ASSERT(rc == 0);
}

void wf_log_writer_no_memory(struct wf_log_writer *w, wf_store_cb cb, void *arg)
{
    struct wf_log_op *op = w->oom;
    w->oom = NULL;
    struct wf_err err;
    wf_fail(&err, WF_RESOURCE_EXHAUSTED, "out of memory for the log");
    lock(w);
    break_down(w, &err);
    unlock(w);
    if (!op)
        return; // already reported
    op->cb = cb;
    op->arg = arg;
    wf_log_writer_ask(w, op);
}

int wf_log_writer_wait(struct wf_log_writer *w, struct wf_log_op *op, struct wf_err *err)
{
    if (!op)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory for the log");
    struct wf_err why;
    if (w->running) {
        wf_log_writer_ask(w, op);
        lock(w);
        while (!op->done)
            pthread_cond_wait(&w->reply, &w->lock);
        unlock(w);
    } else if (!w->broken) {
        op->rc = commit_group(w, op, &why);
        if (op->rc != WF_OK)
            break_down(w, &why);
    }
    wf_log_op_free(op);
    lock(w);
    int rc = w->broken ? (int)w->broken_why.code : WF_OK;
    if (rc != WF_OK && err)
        *err = w->broken_why;
    unlock(w);
    return rc;
}

static void on_closed(void *writer)
{
    struct wf_log_writer *w = writer;
    if (w->bell_open)
        wf_bell_close(&w->bell);
    w->bell_open = false;
    w->closed(w->closed_arg);
}

static void on_later(uv_handle_t *later)
{
    on_closed(later->data);
}

// Runs when the log thread has ended and all callbacks were called.
static void finish_close(struct wf_log_writer *w)
{
    int rc = pthread_join(w->thread, NULL);
    WF_ASSERT(rc == 0);
    w->running = false;
    w->db.broken |= w->broken; // the log thread no longer owns the database
    wf_log_db_close(&w->db);
    wf_bell_stop(&w->bell, on_closed);
}

// Calls the callbacks in order. After a callback has reported a failure, no more are called.
static void on_finished(void *writer)
{
    struct wf_log_writer *w = writer;
    for (;;) {
        lock(w);
        struct wf_log_op *op = list_take(&w->finished);
        bool exited = w->exited;
        unlock(w);
        if (!op && exited)
            finish_close(w);
        if (!op)
            return;
        wf_store_cb cb = op->cb;
        void *arg = op->arg;
        bool failed = op->rc != WF_OK;
        if (op->kind == WF_LOG_APPEND && !failed)
            wf_metric_add(w->metric.appended, op->n);
        wf_log_op_free(op);
        if (w->told)
            continue;
        w->told = failed;
        cb(arg, failed ? &w->broken_why : NULL);
    }
}

int wf_log_writer_start(struct wf_log_writer *w, struct wf_err *err)
{
    WF_ASSERT(!w->running);
    int rc = wf_bell_open(&w->bell, w->loop, on_finished, w, err);
    if (rc != WF_OK)
        return rc;
    w->bell_open = true;
    rc = pthread_create(&w->thread, NULL, log_thread, w);
    if (rc != 0)
        return wf_fail(err, wf_code_from_errno(rc), "cannot start the log thread: %s",
                       strerror(rc));
    w->running = true;
    return WF_OK;
}

// --- life ----------------------------------------------------------------------------------------

void wf_log_writer_close(struct wf_log_writer *w, void (*done)(void *arg), void *arg)
{
    WF_ASSERT(!w->stopping && done);
    w->closed = done;
    w->closed_arg = arg;
    if (!w->running) { // the writer was not started, or the start failed
        w->stopping = true;
        wf_log_db_close(&w->db);
        if (w->bell_open) {
            wf_bell_stop(&w->bell, on_closed);
            return;
        }
        uv_timer_init(w->loop, &w->later);
        w->later.data = w;
        uv_close((uv_handle_t *)&w->later, on_later);
        return;
    }
    lock(w);
    w->stopping = true;
    int rc = pthread_cond_signal(&w->wake);
    WF_ASSERT(rc == 0);
    unlock(w);
}

int wf_log_writer_init(struct wf_log_writer *w, uv_loop_t *loop, struct wf_metrics *metrics,
                       struct wf_err *err)
{
    *w = (struct wf_log_writer){.loop = loop, .oom = calloc(1, sizeof *w->oom)};
    STAILQ_INIT(&w->asked);
    STAILQ_INIT(&w->finished);
    pthread_mutex_init(&w->lock, NULL);
    pthread_cond_init(&w->wake, NULL);
    pthread_cond_init(&w->reply, NULL);
    wf_log_metrics_init(&w->metric, metrics, NULL);
    return w->oom ? WF_OK : wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
}

void wf_log_writer_free(struct wf_log_writer *w)
{
    WF_ASSERT(!w->running && !w->bell_open);
    for (struct wf_log_op *op; (op = list_take(&w->asked));) // left after a failure
        wf_log_op_free(op);
    pthread_cond_destroy(&w->wake);
    pthread_cond_destroy(&w->reply);
    pthread_mutex_destroy(&w->lock);
    wf_log_op_free(w->oom);
    wf_log_op_free(w->vacuum);
}

wf_mono_ns wf_log_writer_busy_ns(struct wf_log_writer *w)
{
    wf_mono_ns since = atomic_load(&w->busy_since), now = wf_clock_mono_ns();
    return since != 0 && now > since ? now - since : 0;
}
