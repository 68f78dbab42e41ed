// SPDX-License-Identifier: Apache-2.0
// Serves a follower that needs entries whose bytes have left memory (decision 0126). libraft believes
// that it has sent them all. A feed sends them in its place: it has the store read a piece, sends
// that, and keeps a few pieces ahead of the follower's answers. Meanwhile each append of libraft's
// becomes a heartbeat that names the last entry sent.
//
// A feed may end at any time. To libraft that is a lost message: the follower refuses the next append,
// and is probed.
#include <stdlib.h>

#include "base/assert.h"
#include "cluster/replication/raft/guard_internal.h"

static struct guard_feed *find(struct wf_guard *g, uint64_t to)
{
    for (unsigned i = 0; i < g->n_feeds; i++)
        if (g->feeds[i].to == to)
            return &g->feeds[i];
    return NULL;
}

static bool is_free(const struct guard_feed *f)
{
    return f->next == 0 && !f->reading;
}

// Returns NULL if all slots wait for reads, some for members that have left.
static struct guard_feed *claim(struct wf_guard *g)
{
    for (unsigned i = 0; i < g->n_feeds; i++)
        if (is_free(&g->feeds[i]))
            return &g->feeds[i];
    return g->n_feeds < WF_MEMBERS_MAX ? &g->feeds[g->n_feeds++] : NULL;
}

// Returns true if the feed has not ended, and nothing has happened that ends it.
static bool goes_on(const struct wf_guard *g, const struct guard_feed *f,
                    struct wf_raft_progress *p)
{
    const struct raft *r = &g->raft;

    return f->next != 0 && f->term == wf_raft_term(r) && wf_raft_progress_of(r, f->to, p) &&
           !p->snapshotting && p->probing == f->probe && f->next >= g->kept &&
           f->next >= wf_raft_first(r) && (f->next == 1 || wf_raft_term_of(r, f->next - 1) != 0);
}

static int send_after(struct wf_guard *g, uint64_t to, uint64_t prev, struct wf_record *records,
                      unsigned n, bool probe)
{
    const struct raft *r = &g->raft;
    struct wf_msg m = {
        .kind = WF_MSG_APPEND,
        .append = {wf_raft_term(r), prev, wf_raft_term_of(r, prev), wf_raft_commit(r), records, n}};

    return guard_send_append(g, to, &m, probe);
}

bool guard_feeds(struct wf_guard *g, uint64_t to, const struct raft_append_entries *a, int *rc)
{
    struct guard_feed *f = find(g, to);
    uint64_t prev = a->prev_log_index;
    struct wf_raft_progress p = {0};

    if (f && goes_on(g, f, &p) && !f->probe && prev + 1 >= f->next) {
        prev = f->next - 1;
    } else if (a->n_entries > 0 && prev < g->shed) {
        (void)wf_raft_progress_of(&g->raft, to, &p);
        f = f ? f : claim(g);
        if (f)
            *f = (struct guard_feed){.to = to,
                                     .term = a->term,
                                     .next = prev + 1,
                                     .probe = p.probing,
                                     .reading = f->reading};
    } else {
        if (f && a->n_entries > 0)
            f->next = 0;
        return false;
    }
    *rc = send_after(g, to, prev, NULL, 0, false);
    if (*rc != WF_OK && f)
        f->next = 0; // nothing is read for a follower that cannot be reached
    return true;
}

static void send_piece(struct wf_guard *g, struct guard_feed *f, struct wf_log_piece *piece)
{
    int rc = send_after(g, f->to, piece->first - 1, piece->records, piece->n, f->probe);

    f->next += piece->n;
    f->ends[f->pieces++ % FEED_PIECES] = f->next - 1;
    if (rc != WF_OK || f->probe || f->next > wf_raft_last(&g->raft))
        f->next = 0;
}

static bool is_ours(struct wf_guard *g, const struct wf_log_piece *piece)
{
    for (unsigned i = 0; i < piece->n; i++)
        if (!guard_is_entry(g, piece->first + i, &piece->records[i]))
            return false;
    return true;
}

// A leader cuts nothing off the end of its log. So a piece is right as long as the term lasts in which it
// was asked for.
static void on_read(void *arg, const struct wf_err *err)
{
    struct guard_op *op = arg;
    struct wf_guard *g = op->guard;
    struct guard_feed *f = op->read.feed;
    struct wf_log_piece *piece = op->read.piece;
    uint64_t term = op->read.term;
    struct wf_raft_progress p;

    guard_op_unlink(op, &g->disk);
    free(op);
    f->reading = false;
    if (err)
        guard_fail_stop(g, err, 0);
    if (!g->dead && !g->stopping) {
        guard_enter(g);
        if (goes_on(g, f, &p) && f->term == term && f->next == piece->first && is_ours(g, piece))
            send_piece(g, f, piece);
        guard_leave(g);
    }
    free(piece);
}

static void ask(struct wf_guard *g, struct guard_feed *f, struct wf_log_piece *piece)
{
    struct guard_op *op = guard_op_new(g, GUARD_READ, &g->disk);

    op->read.feed = f;
    op->read.term = f->term;
    op->read.piece = piece;
    f->reading = true;
    g->store->read(g->store->ctx, piece, on_read, op);
}

// Sends or asks for the next piece. Returns false if the feed has to wait, or has ended.
static bool step(struct wf_guard *g, struct guard_feed *f)
{
    struct wf_raft_progress p;

    if (!goes_on(g, f, &p))
        f->next = 0;
    if (f->next == 0 || f->reading || p.match < f->ends[f->pieces % FEED_PIECES])
        return false;
    // A piece from the disk goes on into what is in memory, too. Else, under load, the feed would never
    // get ahead of what leaves memory while it reads.
    bool on_disk = f->next <= g->shed;
    struct wf_log_piece *piece = guard_piece(g, f->next, wf_raft_last(&g->raft),
                                             g->piece_bytes / (f->probe ? PROBE_PART : 1), on_disk);
    if (!piece) {
        f->next = 0;
    } else if (on_disk) {
        ask(g, f, piece);
    } else {
        send_piece(g, f, piece);
        free(piece);
    }
    return true;
}

void guard_feed_all(struct wf_guard *g)
{
    for (unsigned i = 0; i < g->n_feeds; i++)
        while (step(g, &g->feeds[i]))
            continue;
    while (g->n_feeds > 0 && is_free(&g->feeds[g->n_feeds - 1]))
        g->n_feeds--;
}
