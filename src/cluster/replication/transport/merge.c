// SPDX-License-Identifier: Apache-2.0
#include "cluster/replication/transport/merge.h"

#include "base/assert.h"
#include "base/limits.h"
#include "base/result.h"

enum { HELD_HEAD = 8 + 4 };

void wf_merge_init(struct wf_merge *m)
{
    m->passed = m->first = 0;
    wf_buf_init(&m->held, WF_TWIN_HELD_MAX);
}

void wf_merge_free(struct wf_merge *m)
{
    wf_buf_free(&m->held);
}

// Passes on the part of the bytes that is new.
static int pass(struct wf_merge *m, uint64_t place, struct wf_bytes bytes, wf_merge_next *next,
                void *arg)
{
    WF_ASSERT(place <= m->passed);
    uint64_t known = m->passed - place;
    if (known >= bytes.len)
        return WF_OK;
    m->passed = place + bytes.len;
    return next(arg, (struct wf_bytes){bytes.data + known, bytes.len - known});
}

// Passes on the held copies that are due. They were sent, and so are held, in the stream's order.
static int release(struct wf_merge *m, wf_merge_next *next, void *arg)
{
    size_t done = 0;
    int rc = WF_OK;
    while (rc == WF_OK && done < m->held.len) {
        struct wf_reader r = wf_reader_of(m->held.data + done, m->held.len - done);
        uint64_t place = wf_get_u64(&r);
        size_t len = wf_get_u32(&r);
        if (place > m->passed)
            break;
        rc = pass(m, place, (struct wf_bytes){wf_get_bytes(&r, len), len}, next, arg);
        done += HELD_HEAD + len;
    }
    if (done > 0)
        wf_buf_consume(&m->held, done);
    if (done > 0 && m->held.len == 0)
        wf_buf_free(&m->held);
    return rc;
}

static void hold(struct wf_merge *m, uint64_t place, struct wf_bytes bytes)
{
    if (!wf_buf_reserve(&m->held, HELD_HEAD + bytes.len)) {
        m->held.failed = false;
        return;
    }
    wf_buf_put_u64(&m->held, place);
    wf_buf_put_u32(&m->held, (uint32_t)bytes.len);
    wf_buf_append(&m->held, bytes.data, bytes.len);
}

int wf_merge_first(struct wf_merge *m, struct wf_bytes bytes, wf_merge_next *next, void *arg)
{
    uint64_t place = m->first;
    m->first += bytes.len;
    int rc = pass(m, place, bytes, next, arg);
    return rc == WF_OK ? release(m, next, arg) : rc;
}

int wf_merge_copy(struct wf_merge *m, uint64_t place, struct wf_bytes bytes, wf_merge_next *next,
                  void *arg)
{
    WF_ASSERT(bytes.len <= WF_TWIN_COPY_MAX);
    if (place > m->passed) {
        hold(m, place, bytes);
        return WF_OK;
    }
    int rc = pass(m, place, bytes, next, arg);
    return rc == WF_OK ? release(m, next, arg) : rc;
}
