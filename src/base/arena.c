// SPDX-License-Identifier: Apache-2.0
#include "base/arena.h"

#include <stdarg.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "base/memory.h"
#include "base/text/utf8.h"

enum { BLOCK = 4096, KEPT = 128 * 1024, ALIGN = _Alignof(max_align_t), SHORT_ARRAY = 16 };

struct wf_arena_block {
    struct wf_arena_block *older;
    size_t size;
    _Alignas(max_align_t) uint8_t data[];
};

// The arena lists its long arrays, because wf_arena_grow() also gets arrays that have no such header.
struct wf_arena_array {
    struct wf_arena_array *older;
    size_t n, capacity;
    void *items[];
};

void wf_arena_init(struct wf_arena *a, size_t max)
{
    a->start = a->now = (struct wf_arena_mark){NULL, a->first, a->first + sizeof a->first, NULL};
    a->total = 0;
    a->max = max;
}

// Takes a block of that size from malloc and goes on in it. The rest of the one before is lost.
static struct wf_arena_block *add_block(struct wf_arena *a, size_t size)
{
    struct wf_arena_block *b = size <= a->max - a->total ? malloc(sizeof *b + size) : NULL;
    if (!b && a->max == SIZE_MAX)
        wf_out_of_memory("a command or a query");
    if (!b)
        return NULL;
    b->older = a->now.block;
    b->size = size;
    a->total += size;
    a->now = (struct wf_arena_mark){b, b->data, b->data + size, a->now.array};
    return b;
}

bool wf_arena_try_sure(struct wf_arena *a)
{
    wf_arena_init(a, KEPT);
    if (!add_block(a, KEPT))
        return false;
    a->max = SIZE_MAX;
    a->start = a->now;
    return true;
}

void wf_arena_init_sure(struct wf_arena *a)
{
    if (!wf_arena_try_sure(a))
        wf_out_of_memory("a command or a query");
}

struct wf_arena_mark wf_arena_here(const struct wf_arena *a)
{
    return a->now;
}

void wf_arena_back(struct wf_arena *a, struct wf_arena_mark to)
{
    while (a->now.block != to.block) {
        struct wf_arena_block *b = a->now.block;
        WF_ASSERT(b && b->size <= a->total);
        a->now.block = b->older;
        a->total -= b->size;
        free(b);
    }
    a->now = to;
}

void wf_arena_reset(struct wf_arena *a)
{
    wf_arena_back(a, a->start);
}

void wf_arena_free(struct wf_arena *a)
{
    wf_arena_back(a, (struct wf_arena_mark){0});
}

// Allocates from a new block. Blocks grow with the arena, so that a large one has few.
static void *take_more(struct wf_arena *a, size_t n)
{
    size_t size = BLOCK;
    if (n > SIZE_MAX / 4) // more than there is memory, and safe to double
        return a->max == SIZE_MAX ? wf_need(NULL, "a command or a query") : NULL;
    while (size < n || size < a->total / 4)
        size *= 2;
    if (size > a->max - a->total)
        size = n; // close to the limit: take only what is needed
    if (!add_block(a, size))
        return NULL;
    a->now.at += n;
    return a->now.at - n;
}

void *wf_arena_alloc(struct wf_arena *a, size_t n)
{
    size_t left = (size_t)(a->now.end - a->now.at), skip = -(uintptr_t)a->now.at % ALIGN;
    if (skip > left || n > left - skip)
        return take_more(a, n);
    uint8_t *p = a->now.at + skip;
    a->now.at = p + n;
    return p;
}

void *wf_arena_calloc(struct wf_arena *a, size_t n, size_t size)
{
    size_t bytes;
    if (__builtin_mul_overflow(n, size, &bytes))
        return NULL;
    void *p = wf_arena_alloc(a, bytes);
    if (p)
        memset(p, 0, bytes);
    return p;
}

void *wf_arena_copy(struct wf_arena *a, const void *data, size_t n)
{
    bool fits = n < (size_t)(a->now.end - a->now.at);
    char *p = fits ? (char *)a->now.at : take_more(a, n + 1);
    if (!p)
        return NULL;
    if (fits)
        a->now.at += n + 1;
    if (n > 0)
        memcpy(p, data, n);
    p[n] = '\0';
    return p;
}

char *wf_arena_text(struct wf_arena *a, const char *s)
{
    return wf_arena_copy(a, s, strlen(s));
}

char *wf_arena_cut(struct wf_arena *a, const char *s, size_t max)
{
    return wf_arena_copy(a, s, wf_utf8_valid_prefix(s, strnlen(s, max)));
}

char *wf_arena_printf(struct wf_arena *a, const char *fmt, ...)
{
    va_list ap, again;
    va_start(ap, fmt);
    va_copy(again, ap);
    char *s = (char *)a->now.at;
    size_t left = (size_t)(a->now.end - a->now.at);
    int n = vsnprintf(s, left, fmt, ap);
    va_end(ap);
    WF_ASSERT(n >= 0);
    if ((size_t)n < left)
        a->now.at += n + 1;
    else if ((s = take_more(a, (size_t)n + 1)))
        vsnprintf(s, (size_t)n + 1, fmt, again);
    va_end(again);
    return s;
}

static void **new_array(struct wf_arena *a, size_t n, size_t capacity)
{
    struct wf_arena_array *array = wf_arena_alloc(a, sizeof *array + capacity * sizeof(void *));
    if (!array)
        return NULL;
    *array = (struct wf_arena_array){a->now.array, n, capacity};
    a->now.array = array;
    return array->items;
}

void *wf_arena_grow(struct wf_arena *a, void *items, size_t n, void *item)
{
    struct wf_arena_array *own = n > SHORT_ARRAY ? a->now.array : NULL;
    while (own && own->items != items)
        own = own->older;
    bool at_end = own && own->n == n; // otherwise the next slot may be in use
    if (at_end && n < own->capacity) {
        own->items[own->n++] = item;
        return items;
    }
    void **grown = n < SHORT_ARRAY ? wf_arena_alloc(a, (n + 1) * sizeof(void *))
                                   : new_array(a, n + 1, at_end ? 2 * n : n + 1);
    if (!grown)
        return NULL;
    if (n > 0)
        memcpy(grown, items, n * sizeof(void *));
    grown[n] = item;
    return grown;
}
