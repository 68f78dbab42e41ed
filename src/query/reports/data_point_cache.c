// SPDX-License-Identifier: Apache-2.0
#include "query/reports/data_point_cache.h"

#include <pthread.h>
#include <string.h>
#include <zstd.h>

#include "base/memory.h"

// Holds three months of 3,000 alerts a day.
enum { CACHE_BYTES = 16 << 20, LEVEL = 1 };

// Reference-counted, so that it is decompressed without the lock.
struct block {
    struct wf_point_block_key key;
    wf_unix_ms earliest, latest;
    unsigned n_points;
    size_t len;
    uint8_t compressed[];
};

static struct {
    pthread_mutex_t lock;
    GTree *blocks; // each is its own key
    size_t bytes;
} cache = {.lock = PTHREAD_MUTEX_INITIALIZER};

static int by_number(const void *a, const void *b, void *)
{
    const struct wf_point_block_key *x = a, *y = b;

    return (x->number > y->number) - (x->number < y->number);
}

static void drop(void *block)
{
    cache.bytes -= g_atomic_rc_box_get_size(block);
    g_atomic_rc_box_release(block);
}

static void lock(void)
{
    pthread_mutex_lock(&cache.lock);
    if (!cache.blocks)
        cache.blocks = g_tree_new_full(by_number, NULL, drop, NULL);
}

bool wf_point_cache_find(const struct wf_point_block_key *key, wf_unix_ms from, wf_unix_ms until,
                         GArray *points)
{
    lock();
    struct block *b = g_tree_lookup(cache.blocks, key);
    b = b && memcmp(&b->key, key, sizeof *key) == 0 ? g_atomic_rc_box_acquire(b) : NULL;
    pthread_mutex_unlock(&cache.lock);
    if (!b)
        return false;
    if (b->latest >= from && b->earliest < until) {
        size_t size = b->n_points * sizeof(struct wf_data_point);
        g_array_set_size(points, b->n_points);
        if (ZSTD_decompress(points->data, size, b->compressed, b->len) != size)
            wf_out_of_memory("a report");
    }
    g_atomic_rc_box_release(b);
    return true;
}

static struct block *new_block(const struct wf_point_block_key *key, const GArray *points)
{
    size_t size = points->len * sizeof(struct wf_data_point), room = ZSTD_compressBound(size);
    g_autofree uint8_t *compressed = g_malloc(room);
    size_t len = ZSTD_compress(compressed, room, points->data, size, LEVEL);

    if (ZSTD_isError(len))
        wf_out_of_memory("a report");
    struct block *b = g_atomic_rc_box_alloc(sizeof *b + len);
    *b = (struct block){*key, INT64_MAX, INT64_MIN, points->len, len};
    memcpy(b->compressed, compressed, len);
    for (unsigned i = 0; i < points->len; i++) {
        wf_unix_ms at = g_array_index(points, struct wf_data_point, i).at;
        b->earliest = MIN(b->earliest, at);
        b->latest = MAX(b->latest, at);
    }
    return b;
}

void wf_point_cache_add(const struct wf_point_block_key *key, const GArray *points)
{
    struct block *b = new_block(key, points);

    lock();
    cache.bytes += g_atomic_rc_box_get_size(b);
    g_tree_replace(cache.blocks, b, b);
    while (cache.bytes > CACHE_BYTES)
        g_tree_remove(cache.blocks, g_tree_node_key(g_tree_node_first(cache.blocks)));
    pthread_mutex_unlock(&cache.lock);
}
