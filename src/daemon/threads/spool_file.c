// SPDX-License-Identifier: Apache-2.0
#include "daemon/threads/spool_file.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/file.h"
#include "base/hash.h"
#include "base/limits/api.h"
#include "base/limits/spool.h"
#include "base/telemetry/log.h"

enum { SUM = 8, FILE_MAX = 4 * WF_SPOOL_BYTES }; // it also has what is merged, until all is

struct wf_spool_file {
    char path[PATH_MAX];
    void (*wake)(void *ctx);
    void *ctx;
    pthread_t thread;
    pthread_mutex_t lock; // guards the next five
    pthread_cond_t work;
    struct wf_buf queue;
    uint64_t added;
    bool clear, stop;
    _Atomic uint64_t synced;
    // The writer's.
    int fd;
    struct wf_buf unwritten;
    size_t end, stale; // of the records, and of what is behind them and must become zeros
    bool failed, was_read;
};

size_t wf_spool_file_read(struct wf_bytes file, wf_spool_record_fn *each, void *ctx)
{
    struct wf_reader r = wf_reader_of(file.data, file.len);
    uint8_t hash[WF_HASH_SIZE];
    size_t end = 0;
    for (uint32_t len; (len = wf_get_u32(&r)) != 0;) {
        const uint8_t *sum = wf_get_bytes(&r, SUM), *record = wf_get_bytes(&r, len);
        if (r.failed)
            break;
        wf_hash_pair(record, len, "", 0, hash);
        if (memcmp(hash, sum, SUM) != 0)
            continue;
        each(ctx, (struct wf_bytes){record, len});
        end = file.len - r.left;
    }
    return end;
}

// A file that could not be read is not written over.
static bool open_file(struct wf_spool_file *f)
{
    f->fd = open(f->path, O_RDWR | O_CLOEXEC | (f->was_read ? 0 : O_CREAT | O_EXCL), 0600);
    return f->fd >= 0;
}

static bool put(int fd, const uint8_t *data, size_t len, size_t at)
{
    for (ssize_t n; len > 0; data += n, len -= (size_t)n, at += (size_t)n)
        if ((n = pwrite(fd, data, len, (off_t)at)) <= 0)
            return false;
    return true;
}

// After a failure everything is written again, so no sync is believed for an earlier write.
static bool flush(struct wf_spool_file *f)
{
    static const uint8_t zeros[4096];
    struct wf_err err;
    size_t end = f->end + f->unwritten.len;
    bool ok = (f->fd >= 0 || open_file(f)) && !f->unwritten.failed && end < FILE_MAX;
    for (size_t at = f->end, n; ok && at < f->stale; at += n) {
        n = f->stale - at < sizeof zeros ? f->stale - at : sizeof zeros;
        ok = put(f->fd, zeros, n, at);
    }
    ok = ok && put(f->fd, f->unwritten.data, f->unwritten.len, f->end) && fdatasync(f->fd) == 0 &&
         (f->end > 0 || wf_file_sync_parent(f->path, &err) == WF_OK);
    if (ok) {
        f->end = f->stale = end;
        wf_buf_reset(&f->unwritten);
    } else if (!f->failed) {
        wf_log(WF_LOG_ERROR, "the spool cannot be written: new items are held only in memory",
               "file", f->path, "why", strerror(errno), NULL);
    }
    f->failed = !ok;
    return ok;
}

static void *run(void *file)
{
    struct wf_spool_file *f = file;
    pthread_mutex_lock(&f->lock);
    while (f->queue.len > 0 || f->clear || !f->stop) {
        if (f->queue.len == 0 && !f->clear) {
            pthread_cond_wait(&f->work, &f->lock);
            continue;
        }
        uint64_t added = f->added;
        if (f->clear) {
            f->end = 0;
            wf_buf_reset(&f->unwritten);
        }
        wf_buf_append(&f->unwritten, f->queue.data, f->queue.len);
        f->unwritten.failed |= f->queue.failed;
        wf_buf_reset(&f->queue);
        f->clear = false;
        pthread_mutex_unlock(&f->lock);
        if (flush(f))
            f->synced = added;
        pthread_mutex_lock(&f->lock);
        if (!f->stop)
            f->wake(f->ctx);
    }
    pthread_mutex_unlock(&f->lock);
    return NULL;
}

struct loading {
    wf_spool_record_fn *each;
    void *ctx;
    size_t intact; // bytes
};

static void load_record(void *loading, struct wf_bytes record)
{
    struct loading *l = loading;
    l->intact += sizeof(uint32_t) + SUM + record.len;
    l->each(l->ctx, record);
}

static void load(struct wf_spool_file *f, wf_spool_record_fn *each)
{
    WF_SCOPED_BUF(all, 2 * FILE_MAX);
    struct wf_err err;
    if (open_file(f))
        return;
    if (wf_file_load(f->path, &all, &err) != WF_OK) {
        wf_log(WF_LOG_ERROR, "the spool cannot be read", "why", err.msg, NULL);
        return;
    }
    struct loading l = {each, f->ctx, 0};
    f->was_read = true;
    (void)open_file(f); // else each record tries again
    f->end = wf_spool_file_read((struct wf_bytes){all.data, all.len}, load_record, &l);
    if (l.intact < f->end)
        wf_log(
            WF_LOG_ERROR, "the spool has damaged records: their alerts and alert actions are lost",
            "file", f->path, "bytes", wf_log_u(f->end - l.intact), "hint",
            "check the disk, and compare watchfire alert list --open with your monitoring", NULL);
    for (f->stale = all.len; f->stale > f->end && all.data[f->stale - 1] == 0;)
        f->stale--;
    if (f->stale > f->end)
        wf_log(WF_LOG_WARN, "the end of the spool is torn or damaged", "file", f->path, NULL);
}

static void discard(struct wf_spool_file *f)
{
    if (f->fd >= 0)
        close(f->fd);
    wf_buf_free(&f->queue);
    wf_buf_free(&f->unwritten);
    pthread_cond_destroy(&f->work);
    pthread_mutex_destroy(&f->lock);
    free(f);
}

struct wf_spool_file *wf_spool_file_open(const char *path, wf_spool_record_fn *each,
                                         void (*synced)(void *ctx), void *ctx)
{
    struct wf_spool_file *f = calloc(1, sizeof *f);
    if (!f)
        return NULL;
    snprintf(f->path, sizeof f->path, "%s", path);
    f->wake = synced;
    f->ctx = ctx;
    wf_buf_init(&f->queue, WF_SPOOL_BYTES);
    wf_buf_init(&f->unwritten, WF_SPOOL_BYTES);
    pthread_mutex_init(&f->lock, NULL);
    pthread_cond_init(&f->work, NULL);
    load(f, each);
    if (posix_fallocate(f->fd, 0, WF_SPOOL_RESERVED) != 0)
        wf_log(WF_LOG_WARN, "no room is reserved for the spool", "file", path, NULL);
    if (pthread_create(&f->thread, NULL, run, f) == 0)
        return f;
    discard(f);
    return NULL;
}

void wf_spool_file_close(struct wf_spool_file *f)
{
    pthread_mutex_lock(&f->lock);
    f->stop = true;
    pthread_cond_signal(&f->work);
    pthread_mutex_unlock(&f->lock);
    for (int waited = 0; pthread_tryjoin_np(f->thread, NULL) != 0; usleep(1000))
        if (waited++ == WF_DRAIN_MS)
            return; // the thread keeps it
    discard(f);
}

uint64_t wf_spool_file_add(struct wf_spool_file *f, struct wf_bytes record)
{
    uint8_t hash[WF_HASH_SIZE];
    wf_hash_pair(record.data, record.len, "", 0, hash);
    pthread_mutex_lock(&f->lock);
    wf_buf_put_u32(&f->queue, (uint32_t)record.len);
    wf_buf_append(&f->queue, hash, SUM);
    wf_buf_append(&f->queue, record.data, record.len);
    uint64_t number = ++f->added;
    pthread_cond_signal(&f->work);
    pthread_mutex_unlock(&f->lock);
    return number;
}

void wf_spool_file_clear(struct wf_spool_file *f)
{
    pthread_mutex_lock(&f->lock);
    wf_buf_reset(&f->queue);
    f->clear = true;
    pthread_cond_signal(&f->work);
    pthread_mutex_unlock(&f->lock);
}

uint64_t wf_spool_file_synced(const struct wf_spool_file *f)
{
    return f->synced;
}
