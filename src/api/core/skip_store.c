// SPDX-License-Identifier: Apache-2.0
#include "api/core/skip_store.h"

#include <errno.h>
#include <inttypes.h>
#include <string.h>
#include <unistd.h>

#include "base/file.h"
#include "base/file_write.h"
#include "base/hash.h"
#include "proto/fields.h"
#include "proto/wire.h"

enum { FILE_MAX = 1024 * 1024 }; // thousands of orders

static int save(struct wf_skip_store *s, Wf__SkipFile file, struct wf_err *err)
{
    WF_SCOPED_BUF(bytes, FILE_MAX);
    uint8_t hash[WF_HASH_SIZE];
    (void)wf_wire_pack(&bytes, &file.base); // a failure also fails the append
    wf_hash_pair("", 0, bytes.data, bytes.len, hash);
    if (wf_buf_append(&bytes, hash, sizeof hash) != WF_OK)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "%s has no room for another order", s->path);
    int rc = wf_file_write(s->path, bytes.data, bytes.len, 0600, true, err);
    if (rc == WF_OK)
        s->file = file;
    return rc;
}

static int load(struct wf_skip_store *s, struct wf_err *err)
{
    WF_SCOPED_BUF(bytes, FILE_MAX);
    uint8_t hash[WF_HASH_SIZE];
    const Wf__SkipFile *file = NULL;
    if (access(s->path, F_OK) != 0 && errno == ENOENT)
        return WF_OK;
    int rc = wf_file_load(s->path, &bytes, err);
    if (rc != WF_OK)
        return rc;
    if (bytes.len >= sizeof hash) {
        size_t len = bytes.len - sizeof hash;
        wf_hash_pair("", 0, bytes.data, len, hash);
        if (memcmp(hash, bytes.data + len, sizeof hash) == 0)
            file = wf_arena_unpack(&s->arena, &wf__skip_file__descriptor, len, bytes.data);
    }
    if (!file)
        return wf_fail(err, WF_DATA_LOSS,
                       "%s is damaged: copy it from another member, and restart this server",
                       s->path);
    s->file = *file;
    return WF_OK;
}

static int set_prepared(struct wf_skip_store *s, const Wf__SkipOrder *order, struct wf_err *err)
{
    Wf__SkipFile file = s->file;
    file.prepared = order ? wf_arena_clone(&s->arena, &order->base) : NULL;
    return save(s, file, err);
}

int wf_skip_store_open(struct wf_skip_store *s, const char *dir, uint64_t applied,
                       struct wf_err *err)
{
    memset(s, 0, sizeof *s);
    wf__skip_file__init(&s->file);
    wf__skipped_work__init(&s->crashed_work);
    pthread_mutex_init(&s->lock, NULL);
    wf_arena_init_sure(&s->arena);
    s->path = wf_arena_printf(&s->arena, "%s/skips", dir);
    int rc = load(s, err);
    if (rc != WF_OK)
        s->unreadable = *err;
    if (s->file.prepared && s->file.prepared->index <= applied) { // the node parked too late
        s->file.prepared = NULL;
        (void)save(s, s->file, err); // the next start tries again
    }
    return rc;
}

void wf_skip_store_close(struct wf_skip_store *s)
{
    wf_arena_free(&s->arena);
    pthread_mutex_destroy(&s->lock);
}

Wf__SkipFile wf_skip_store_orders(struct wf_skip_store *s)
{
    pthread_mutex_lock(&s->lock);
    Wf__SkipFile file = s->file;
    pthread_mutex_unlock(&s->lock);
    return file;
}

static const Wf__SkipOrder *find(Wf__SkipFile file, uint64_t index)
{
    for (size_t i = 0; i < file.n_committed; i++)
        if (file.committed[i]->index == index)
            return file.committed[i];
    return NULL;
}

const Wf__SkipOrder *wf_skip_store_find(struct wf_skip_store *s, uint64_t index)
{
    return find(wf_skip_store_orders(s), index);
}

static bool same(const Wf__SkipOrder *stored, const Wf__SkipOrder *order)
{
    const ProtobufCMessageDescriptor *d = &wf__skip_order__descriptor;
    for (unsigned i = 0; stored && i < d->n_fields; i++)
        if (!wf_field_equal(&d->fields[i], &stored->base, &order->base))
            return false;
    return stored != NULL;
}

static int prepare(struct wf_skip_store *s, const Wf__SkipOrder *order, uint64_t applied,
                   struct wf_err *err)
{
    const Wf__SkipOrder *committed = find(s->file, order->index);
    if (applied >= order->index)
        return wf_fail(err, WF_FAILED_PRECONDITION,
                       "this server has already applied entry %" PRIu64, order->index);
    if (s->file.prepared || (committed && committed->n_work >= order->n_work))
        return wf_fail(err, WF_FAILED_PRECONDITION,
                       "this server has another order: run `watchfire cluster skip` again");
    int rc = set_prepared(s, order, err);
    s->restart = rc == WF_OK && (!s->parked || s->n_members == 0);
    return rc;
}

// The prepared order keeps the node parked if it stops between the two writes.
static int commit(struct wf_skip_store *s, struct wf_err *err)
{
    Wf__SkipFile file = WF__SKIP_FILE__INIT;
    file.committed = wf_arena_calloc(&s->arena, s->file.n_committed + 1, sizeof(Wf__SkipOrder *));
    for (size_t i = 0; i < s->file.n_committed; i++)
        if (s->file.committed[i]->index != s->file.prepared->index)
            file.committed[file.n_committed++] = s->file.committed[i];
    file.committed[file.n_committed++] = s->file.prepared;
    if (!s->forget_crashes())
        return wf_fail_errno(err, errno, "cannot write the file crashes in the data directory");
    return save(s, file, err);
}

static int take_step(struct wf_skip_store *s, Wf__SkipStep step, const Wf__SkipOrder *order,
                     uint64_t applied, struct wf_err *err)
{
    bool prepared = same(s->file.prepared, order), aborts = step == WF__SKIP_STEP__ABORT;
    if (s->unreadable.code != WF_OK)
        return wf_fail(err, WF_FAILED_PRECONDITION, "%s", s->unreadable.msg);
    if (same(find(s->file, order->index), order))
        return aborts ? wf_fail(err, WF_FAILED_PRECONDITION, "the order is already committed")
                      : WF_OK;
    if (s->restart)
        return wf_fail(err, WF_UNAVAILABLE, "this server is restarting: try again in a moment");
    if (step == WF__SKIP_STEP__PREPARE)
        return prepared ? WF_OK : prepare(s, order, applied, err);
    if (!prepared)
        return aborts ? WF_OK
                      : wf_fail(
                            err, WF_FAILED_PRECONDITION,
                            "this server has not prepared the order: use `watchfire cluster skip`");
    int rc = aborts ? set_prepared(s, NULL, err) : commit(s, err);
    s->restart = rc == WF_OK;
    return rc;
}

int wf_skip_store_step(struct wf_skip_store *s, Wf__SkipStep step, const Wf__SkipOrder *order,
                       uint64_t applied, struct wf_err *err)
{
    pthread_mutex_lock(&s->lock);
    int rc = take_step(s, step, order, applied, err);
    pthread_mutex_unlock(&s->lock);
    return rc;
}
