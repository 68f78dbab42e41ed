// SPDX-License-Identifier: Apache-2.0
#include "cluster/replication/log/source_list.h"

#include <string.h>
#include <sys/param.h>

// Nothing that is added to a time can overflow.
static const uint64_t TIME_MAX = INT64_MAX / 2;

static bool is_same(const struct wf_node_key *a, const struct wf_node_key *b)
{
    return a->issued == b->issued && strcmp(a->serial, b->serial) == 0 &&
           strcmp(a->name, b->name) == 0;
}

// Returns l->n if the key is not on the list.
static unsigned find(const struct wf_source_list *l, const struct wf_node_key *key)
{
    unsigned i = 0;

    while (i < l->n && !is_same(&l->all[i].key, key))
        i++;
    return i;
}

wf_unix_ms wf_source_time(const struct wf_source_list *l, const struct wf_node_key *key)
{
    unsigned i = find(l, key);

    return i < l->n ? MAX(l->all[i].at, l->forgotten) : l->forgotten;
}

wf_unix_ms wf_source_horizon(const struct wf_source_list *l)
{
    unsigned half = WF_SOURCES_MAX / 2;

    return l->n < half ? l->forgotten : MAX(l->all[half - 1].at, l->forgotten);
}

bool wf_source_note(struct wf_source_list *l, const struct wf_node_key *key, wf_unix_ms at)
{
    unsigned from = find(l, key), to = 0;

    if (at <= wf_source_time(l, key))
        return false;
    while (to < from && l->all[to].at >= at)
        to++;
    if (from == WF_SOURCES_MAX) {
        from--;
        l->forgotten = MAX(l->forgotten, MIN(l->all[from].at, at));
        if (to > from)
            return true;
    }
    l->n = MAX(l->n, from + 1);
    memmove(&l->all[to + 1], &l->all[to], (from - to) * sizeof *l->all);
    l->all[to] = (struct wf_source){*key, at};
    return true;
}

bool wf_source_inherit(struct wf_source_list *l, const struct wf_source_list *theirs)
{
    bool changed = theirs->forgotten > l->forgotten;

    if (changed)
        l->forgotten = theirs->forgotten;
    for (const struct wf_source *s = theirs->all; s < theirs->all + theirs->n; s++)
        changed |= wf_source_note(l, &s->key, s->at);
    return changed;
}

// --- judging the list of another node ------------------------------------------------------------

// Election timeouts. Until all have applied that a key is shut out, they may rightly take its word.
enum { GRACE = 1 };

wf_unix_ms wf_source_excess(const struct wf_source_judge *j, const struct wf_node_key *key,
                            wf_unix_ms at)
{
    wf_unix_ms ours = key ? wf_source_time(j->own, key) : wf_source_horizon(j->own);

    if (at <= ours)
        return 0; // the judge's own record rests on as much
    wf_unix_ms since = j->shut_out_at(j->ctx, key), last = since + GRACE * j->election_timeout_ms;

    // A revocation that waited long for a quorum has a time long before its commit.
    if (ours > last)
        last = ours + WF_SOURCE_RENEW * j->election_timeout_ms;
    return since == 0 ? 0 : at - last;
}

const struct wf_node_key *wf_source_stranger(const struct wf_source_judge *j,
                                             const struct wf_source_list *l)
{
    static const struct wf_node_key forgotten;

    for (const struct wf_source *s = l->all; s < l->all + l->n; s++)
        if (s->at > wf_source_time(j->own, &s->key) && !j->was_member(j->ctx, s->key.name))
            return &s->key;
    return l->forgotten > wf_source_horizon(j->own) ? &forgotten : NULL;
}

bool wf_source_list_has_excess(const struct wf_source_judge *j, const struct wf_source_list *l)
{
    for (const struct wf_source *s = l->all; s < l->all + l->n; s++)
        if (!wf_source_is_teller(&s->key) && wf_source_excess(j, &s->key, s->at) > 0)
            return true;
    return false;
}

// --- as bytes ------------------------------------------------------------------------------------

void wf_source_list_pack(const struct wf_source_list *l, struct wf_buf *out)
{
    if (l->n > 0)
        wf_buf_put_u64(out, (uint64_t)l->forgotten);
    for (const struct wf_source *s = l->all; s < l->all + l->n; s++) {
        wf_buf_put_text(out, s->key.name);
        wf_buf_put_text(out, s->key.serial);
        wf_buf_put_u64(out, (uint64_t)s->key.issued);
        wf_buf_put_u64(out, (uint64_t)s->at);
    }
}

static wf_unix_ms get_time(struct wf_reader *r)
{
    uint64_t at = wf_get_u64(r);

    r->failed |= at > TIME_MAX;
    return (wf_unix_ms)at;
}

bool wf_source_list_unpack(struct wf_source_list *out, const uint8_t *data, size_t len)
{
    struct wf_reader r = wf_reader_of(data, len);

    out->n = 0;
    out->forgotten = len > 0 ? get_time(&r) : 0;
    while (r.left > 0 && !r.failed && out->n < WF_SOURCES_MAX) {
        struct wf_source s = {0};

        wf_get_text(&r, s.key.name, sizeof s.key.name);
        wf_get_text(&r, s.key.serial, sizeof s.key.serial);
        s.key.issued = (wf_unix_ms)wf_get_u64(&r);
        s.at = get_time(&r);
        r.failed |= s.at == 0 || (out->n > 0 && s.at > out->all[out->n - 1].at) ||
                    find(out, &s.key) < out->n;
        out->all[out->n++] = s;
    }
    if (!r.failed && r.left == 0 && (out->n > 0 || len == 0))
        return true;
    out->forgotten = out->n = 0;
    return false;
}
