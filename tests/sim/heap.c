// SPDX-License-Identifier: Apache-2.0
#include "heap.h"

#include <malloc.h>
#include <sqlite3.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>

#ifndef SIM_PLAIN_MALLOC

// A block has its size before it. SQLite asks for an alignment of 8 bytes.
enum { GRAIN = 16, SMALL_MAX = 2048, SLAB = 16384 };

static void *spare[SMALL_MAX / GRAIN + 1]; // by size; each block points to the next

static int round_up(int n)
{
    return (n + GRAIN - 1) / GRAIN * GRAIN;
}

static int size_of(void *p)
{
    return (int)((size_t *)p)[-1];
}

static void *block_at(void *head, int size)
{
    if (!head)
        abort();
    *(size_t *)head = (size_t)size;
    return (size_t *)head + 1;
}

static void give(void *p)
{
    int size = size_of(p);

    if (size > SMALL_MAX) {
        free((size_t *)p - 1);
        return;
    }
    *(void **)p = spare[size / GRAIN];
    spare[size / GRAIN] = p;
}

static void *take(int n)
{
    int size = round_up(n);
    size_t step = sizeof(size_t) + (size_t)size;

    if (size > SMALL_MAX)
        return block_at(malloc(step), size);
    if (!spare[size / GRAIN]) {
        char *slab = malloc(SLAB);

        for (size_t at = 0; at + step <= SLAB; at += step)
            give(block_at(slab + at, size));
    }
    void *p = spare[size / GRAIN];
    spare[size / GRAIN] = *(void **)p;
    __builtin_prefetch(*(void **)p, 1);
    return p;
}

static void *resize(void *old, int n)
{
    void *p = take(n);

    memcpy(p, old, (size_t)(n < size_of(old) ? n : size_of(old)));
    give(old);
    return p;
}

static int begin(void *ctx)
{
    (void)ctx;
    return SQLITE_OK;
}

static const sqlite3_mem_methods methods = {.xMalloc = take,
                                            .xFree = give,
                                            .xRealloc = resize,
                                            .xSize = size_of,
                                            .xRoundup = round_up,
                                            .xInit = begin};

// A run touches tens of megabytes at random. Huge pages spare it most misses of the TLB.
static void ask_for_huge_pages(void)
{
    enum { HUGE = 2 << 20, HEAP = 512 << 20 };
    char *heap = malloc(HEAP);

    if (heap)
        (void)madvise(heap + -(uintptr_t)heap % HUGE, HEAP - HUGE, MADV_HUGEPAGE);
    free(heap);
}

#endif

void sim_heap_setup(void)
{
    // Runs are alike: memory is kept for the next one rather than given back.
    mallopt(M_MMAP_MAX, 0);
    mallopt(M_TRIM_THRESHOLD, 1 << 30);
    if (sqlite3_config(SQLITE_CONFIG_SINGLETHREAD) != SQLITE_OK ||
        sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0) != SQLITE_OK)
        abort();
#ifndef SIM_PLAIN_MALLOC
    ask_for_huge_pages();
    if (sqlite3_config(SQLITE_CONFIG_MALLOC, &methods) != SQLITE_OK)
        abort();
#endif
}
