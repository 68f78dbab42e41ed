// SPDX-License-Identifier: Apache-2.0
#include "cluster/replication/log/met.h"

#include <inttypes.h>
#include <string.h>

enum { BYTES = 8 + WF_UUID_SIZE + WF_IP_PORT_SIZE };

// Returns the position after the peer's id; NULL: never met.
static uint8_t *find(const struct wf_buf *all, uint64_t id)
{
    for (size_t at = 0; at + BYTES <= all->len; at += BYTES) {
        struct wf_reader r = wf_reader_of(all->data + at, 8);
        if (wf_get_u64(&r) == id)
            return all->data + at + 8;
    }
    return NULL;
}

bool wf_met_find(const struct wf_buf *all, uint64_t id, struct wf_met *out)
{
    const uint8_t *known = find(all, id);
    if (!known)
        return false;
    out->id = id;
    memcpy(out->disk_id, known, WF_UUID_SIZE);
    memcpy(out->ip, known + WF_UUID_SIZE, WF_IP_PORT_SIZE);
    out->ip[WF_IP_PORT_SIZE - 1] = 0;
    return true;
}

unsigned wf_met_disks(const struct wf_buf *all, uint8_t out[][WF_UUID_SIZE], unsigned most)
{
    unsigned n = 0;
    for (size_t at = 0; at + BYTES <= all->len && n < most; at += BYTES)
        memcpy(out[n++], all->data + at + 8, WF_UUID_SIZE);
    return n;
}

void wf_met_ip(const struct wf_buf *all, uint64_t id, char out[WF_IP_PORT_SIZE])
{
    struct wf_met m = {.ip = ""};
    (void)wf_met_find(all, id, &m);
    memcpy(out, m.ip, WF_IP_PORT_SIZE);
}

int wf_met_check(const struct wf_met *m, const uint8_t disk_id[WF_UUID_SIZE], struct wf_err *err)
{
    if (memcmp(m->disk_id, disk_id, WF_UUID_SIZE) == 0)
        return WF_OK;
    return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_DISK_CHANGED,
                          "node %" PRIu64 " came back with another disk and has forgotten its "
                          "votes: replace it under a new name (docs/operate/membership.md)",
                          m->id);
}

int wf_met_put(struct wf_buf *all, const struct wf_met *m, struct wf_err *err)
{
    uint8_t *known = find(all, m->id);
    size_t before = all->len;
    if (known) {
        memcpy(known, m->disk_id, WF_UUID_SIZE);
        memcpy(known + WF_UUID_SIZE, m->ip, WF_IP_PORT_SIZE);
        return WF_OK;
    }
    wf_buf_put_u64(all, m->id);
    wf_buf_append(all, m->disk_id, WF_UUID_SIZE);
    wf_buf_append(all, m->ip, WF_IP_PORT_SIZE);
    if (!all->failed)
        return WF_OK;
    all->len = before;
    all->failed = false;
    return wf_fail(err, WF_RESOURCE_EXHAUSTED, "no room to remember one more peer than %zu",
                   before / BYTES);
}

bool wf_met_keep(struct wf_buf *all, const uint64_t *ids, unsigned n)
{
    size_t before = all->len, kept = 0;
    for (unsigned i = 0; i < n; i++) {
        uint8_t *known = find(all, ids[i]), one[BYTES];
        if (!known || known < all->data + kept)
            continue;
        memcpy(one, known - 8, BYTES);
        memmove(known - 8, all->data + kept, BYTES);
        memcpy(all->data + kept, one, BYTES);
        kept += BYTES;
    }
    all->len = kept;
    return kept < before;
}
