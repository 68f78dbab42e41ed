// SPDX-License-Identifier: Apache-2.0
// Keeps the bytes of only the newest entries in memory (decision 0126). libraft knows term, type and
// length of every entry in the log. The bytes of an older command are only on disk, and are read when
// somebody needs them. Barriers and memberships are few and small, and stay.
#include <stdlib.h>

#include "base/assert.h"
#include "cluster/replication/raft/guard_internal.h"

enum { RECORD_OVERHEAD = 13 }; // in the encoding of wire.h

static size_t length_at(const struct wf_guard *g, uint64_t index)
{
    struct wf_record r;
    bool held = wf_raft_entry(&g->raft, index, &r);

    WF_ASSERT(held);
    return r.data.len;
}

void guard_drop_piece(struct wf_guard *g)
{
    free(g->piece);
    g->piece = NULL;
}

static void weigh_anew(struct wf_guard *g, uint64_t shed)
{
    g->shed = g->weighed = shed;
    g->held = 0;
}

void guard_cut(struct wf_guard *g, uint64_t index)
{
    guard_drop_piece(g);
    if (g->weighed >= index)
        weigh_anew(g, g->shed < index ? g->shed : index - 1);
}

void guard_shed(struct wf_guard *g)
{
    struct raft *r = &g->raft;
    uint64_t applied = wf_raft_applied(r), stored = wf_raft_stored(r);

    if (g->shed + 1 < wf_raft_first(r))
        weigh_anew(g, wf_raft_first(r) - 1); // an image has taken their place
    while (g->weighed < applied && g->weighed < stored)
        g->held += length_at(g, ++g->weighed);
    while (g->held > g->memory_bytes && wf_raft_shed(r, g->shed + 1))
        g->held -= length_at(g, ++g->shed);
}

struct wf_log_piece *guard_piece(const struct wf_guard *g, uint64_t first, uint64_t last,
                                 size_t max, bool with_room)
{
    size_t size = length_at(g, first);
    struct wf_log_piece *p;
    unsigned n = 1;

    for (; first + n <= last; n++) {
        size_t len = length_at(g, first + n);

        if (size + len + (n + 1) * (size_t)RECORD_OVERHEAD > max)
            break;
        size += len;
    }
    if (!with_room)
        size = 0;
    p = malloc(sizeof *p + n * sizeof p->records[0] + size);
    if (!p)
        return NULL;
    *p = (struct wf_log_piece){first, n, (uint8_t *)&p->records[n], size};
    for (unsigned i = 0; i < n; i++)
        (void)wf_raft_entry(&g->raft, first + i, &p->records[i]);
    return p;
}

// The hashes show what the disk has damaged. This shows a whole record that it should have replaced.
bool guard_is_entry(struct wf_guard *g, uint64_t index, const struct wf_record *read)
{
    struct wf_record ours;
    struct wf_err err;

    if (wf_raft_entry(&g->raft, index, &ours) && ours.term == read->term &&
        ours.type == read->type && ours.data.len == read->data.len)
        return true;
    wf_fail_reason(&err, WF_DATA_LOSS, WF_WHY_UNREADABLE_LOG,
                   "record %llu of the log is not the one that was written",
                   (unsigned long long)index);
    wf_guard_fatal(g, &err);
    return false;
}

static bool read_piece(struct wf_guard *g, uint64_t first)
{
    struct wf_err err = {0};

    WF_ASSERT(first <= g->shed);
    guard_drop_piece(g);
    g->piece = guard_piece(g, first, g->shed, g->piece_bytes, true);
    if (!g->piece)
        wf_fail(&err, WF_RESOURCE_EXHAUSTED, "out of memory for reading the log");
    else if (g->store->read_now(g->store->ctx, g->piece, &err) == WF_OK)
        return true;
    guard_drop_piece(g);
    wf_guard_fatal(g, &err);
    return false;
}

bool wf_guard_entry(struct wf_guard *g, uint64_t index, struct wf_record *out)
{
    if (!wf_raft_entry(&g->raft, index, out))
        return false;
    if (out->data.data || out->type != WF_RECORD_COMMAND)
        return true;
    if (g->dead || g->stopping || index < g->kept)
        return false;
    if ((!g->piece || index < g->piece->first || index - g->piece->first >= g->piece->n) &&
        !read_piece(g, index))
        return false;
    *out = g->piece->records[index - g->piece->first];
    return guard_is_entry(g, index, out);
}
