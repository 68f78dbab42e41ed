// SPDX-License-Identifier: Apache-2.0
// Memory that is allocated piece by piece and freed all at once: of a request, a command, a query.
// The owner embeds the arena, which contains the first bytes, so it must not move. One thread at a
// time.
#ifndef WF_BASE_ARENA_H
#define WF_BASE_ARENA_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum { WF_ARENA_FIRST = 1536 }; // enough for most requests

// A position in an arena.
struct wf_arena_mark {
    struct wf_arena_block *block; // NULL: the built-in memory
    uint8_t *at, *end;            // what is free there
    struct wf_arena_array *array; // the newest long array of wf_arena_grow()
};

struct wf_arena {
    struct wf_arena_mark now, start;
    size_t total; // bytes of all blocks
    size_t max;   // of total
    _Alignas(max_align_t) uint8_t first[WF_ARENA_FIRST];
};

// Initialises an arena that takes at most max bytes from malloc. Allocations return NULL past max,
// or if memory runs out.
void wf_arena_init(struct wf_arena *a, size_t max);
// Initialises an arena without a limit, in which every allocation succeeds: if memory runs out, the
// process ends. It keeps its first 128 KiB until wf_arena_free().
void wf_arena_init_sure(struct wf_arena *a);
// The same, but returns false if there is no memory for those 128 KiB. Nothing needs freeing then.
bool wf_arena_try_sure(struct wf_arena *a);

// Frees everything allocated. The arena is then empty and usable.
void wf_arena_reset(struct wf_arena *a);
// Frees everything, and the block of wf_arena_init_sure(). The arena must then be initialised again.
void wf_arena_free(struct wf_arena *a);

// wf_arena_back() frees everything allocated after wf_arena_here(), for steps that are repeated.
struct wf_arena_mark wf_arena_here(const struct wf_arena *a);
void wf_arena_back(struct wf_arena *a, struct wf_arena_mark to);

// Allocates n bytes, aligned for any type.
void *wf_arena_alloc(struct wf_arena *a, size_t n);
// Allocates n elements filled with zeros, aligned for any type.
void *wf_arena_calloc(struct wf_arena *a, size_t n, size_t size);
// Copies n bytes and adds a NUL. The copy is not aligned.
void *wf_arena_copy(struct wf_arena *a, const void *data, size_t n);
char *wf_arena_text(struct wf_arena *a, const char *s);
// Copies at most the first max bytes of s, cut between characters.
char *wf_arena_cut(struct wf_arena *a, const char *s, size_t max);
char *wf_arena_printf(struct wf_arena *a, const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));
// Returns an array with the n pointers of items, which may be any array, and one more. An array from this
// function doubles as it grows, so the result may share its memory. Appending never changes what another
// holder of items sees, but reordering the result can.
void *wf_arena_grow(struct wf_arena *a, void *items, size_t n, void *item);

#endif
