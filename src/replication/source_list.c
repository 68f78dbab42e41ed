// SPDX-License-Identifier: Apache-2.0
#include "replication/source_list.h"

#include <string.h>
#include <sys/param.h>

#include "base/assert.h"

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

    return i < l->n ? l->all[i].at : 0;
}

// Puts the key at place `to`, which is not behind its present one.
static void put(struct wf_source_list *l, unsigned to, struct wf_source source)
{
    unsigned from = MIN(find(l, &source.key), WF_SOURCES_MAX - 1);

    l->n = MAX(l->n, from + 1);
    memmove(&l->all[to + 1], &l->all[to], (from - to) * sizeof *l->all);
    l->all[to] = source;
}

bool wf_source_note(struct wf_source_list *l, const struct wf_node_key *key, wf_unix_ms at)
{
    if (at <= wf_source_time(l, key))
        return false;
    put(l, 0, (struct wf_source){*key, at});
    return true;
}

bool wf_source_inherit(struct wf_source_list *l, const struct wf_node_key *key,
                       const struct wf_source_list *theirs)
{
    unsigned sender = find(l, key), behind = 1;
    bool changed = false;

    WF_ASSERT(sender < l->n);
    for (const struct wf_source *s = theirs->all; s < theirs->all + theirs->n; s++) {
        if (is_same(&s->key, key) || s->at <= wf_source_time(l, &s->key))
            continue;
        if (!changed)
            put(l, 0, l->all[sender]);
        changed = true;
        unsigned now = find(l, &s->key), to = MIN(behind, now);

        while (to < now && l->all[to].at >= s->at)
            to++;
        if (to == WF_SOURCES_MAX)
            continue;
        put(l, to, *s);
        behind = MAX(behind, to + 1);
    }
    return changed;
}

// --- as bytes ------------------------------------------------------------------------------------

void wf_source_list_pack(const struct wf_source_list *l, struct wf_buf *out)
{
    for (const struct wf_source *s = l->all; s < l->all + l->n; s++) {
        wf_buf_put_text(out, s->key.name);
        wf_buf_put_text(out, s->key.serial);
        wf_buf_put_u64(out, (uint64_t)s->key.issued);
        wf_buf_put_u64(out, (uint64_t)s->at);
    }
}

bool wf_source_list_unpack(struct wf_source_list *out, const uint8_t *data, size_t len)
{
    struct wf_reader r = wf_reader_of(data, len);

    out->n = 0;
    while (r.left > 0 && !r.failed && out->n < WF_SOURCES_MAX) {
        struct wf_source s = {0};

        wf_get_text(&r, s.key.name, sizeof s.key.name);
        wf_get_text(&r, s.key.serial, sizeof s.key.serial);
        s.key.issued = (wf_unix_ms)wf_get_u64(&r);
        s.at = (wf_unix_ms)wf_get_u64(&r);
        r.failed |= s.at <= 0 || s.at > INT64_MAX / 2 || find(out, &s.key) < out->n;
        out->all[out->n++] = s;
    }
    if (!r.failed && r.left == 0)
        return true;
    out->n = 0;
    return false;
}
