// SPDX-License-Identifier: Apache-2.0
#include "inbound/probe/tally_cache.h"

#include <stdlib.h>
#include <string.h>

#include "base/limits/probes.h"

// Returns the link to the key's entry, or the end of its bucket.
static struct wf_cached_tally **link_to(struct wf_tally_cache *c, const struct wf_history_row *key)
{
    struct wf_cached_tally **link = &c->buckets[key->made % WF_TALLY_BUCKETS];
    for (; *link; link = &(*link)->next) {
        const struct wf_history_row *row = &(*link)->row;
        if (row->made == key->made && row->day == key->day && strcmp(row->node, key->node) == 0)
            break;
    }
    return link;
}

// Requires the lock.
static void remove_at(struct wf_tally_cache *c, struct wf_cached_tally **link)
{
    struct wf_cached_tally *entry = *link;
    *link = entry->next;
    c->bytes -= entry->size;
    free(entry);
}

struct wf_cached_tally *wf_tally_cache_find(struct wf_tally_cache *c,
                                            const struct wf_history_row *key)
{
    return *link_to(c, key);
}

struct wf_cached_tally *wf_tally_cache_put(struct wf_tally_cache *c,
                                           const struct wf_history_row *row)
{
    struct wf_cached_tally **link = link_to(c, row);
    size_t node = strlen(row->node) + 1, region = strlen(row->region) + 1;
    size_t size = sizeof **link + node + region + row->doc.len;
    struct wf_cached_tally *entry = c->bytes + size <= WF_TALLY_CACHE_MAX ? malloc(size) : NULL;
    if (!entry)
        return NULL;
    *entry = (struct wf_cached_tally){.row = *row, .size = size, .unwritten = true};
    entry->row.node = memcpy(entry->data, row->node, node);
    entry->row.region = memcpy(entry->data + node, row->region, region);
    entry->row.doc.data = memcpy(entry->data + node + region, row->doc.data, row->doc.len);
    pthread_mutex_lock(&c->lock);
    if (*link)
        remove_at(c, link);
    entry->next = *link;
    *link = entry;
    c->bytes += size;
    pthread_mutex_unlock(&c->lock);
    return entry;
}

void wf_tally_cache_written(struct wf_tally_cache *c, size_t bucket)
{
    pthread_mutex_lock(&c->lock);
    for (struct wf_cached_tally **link = &c->buckets[bucket]; *link;) {
        (*link)->unwritten = false;
        if ((*link)->unsent)
            link = &(*link)->next;
        else
            remove_at(c, link);
    }
    pthread_mutex_unlock(&c->lock);
}

void wf_tally_cache_drop(struct wf_tally_cache *c, const char *node)
{
    pthread_mutex_lock(&c->lock);
    for (size_t i = 0; i < WF_TALLY_BUCKETS; i++)
        for (struct wf_cached_tally **link = &c->buckets[i]; *link;)
            if (node && strcmp((*link)->row.node, node) != 0)
                link = &(*link)->next;
            else
                remove_at(c, link);
    pthread_mutex_unlock(&c->lock);
}

void wf_tally_cache_visit(struct wf_tally_cache *c, uint64_t made,
                          void (*visit)(void *ctx, const struct wf_history_row *row), void *ctx)
{
    pthread_mutex_lock(&c->lock);
    for (const struct wf_cached_tally *e = c->buckets[made % WF_TALLY_BUCKETS]; e; e = e->next)
        if (e->row.made == made)
            visit(ctx, &e->row);
    pthread_mutex_unlock(&c->lock);
}
