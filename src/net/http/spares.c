// SPDX-License-Identifier: Apache-2.0
#include "net/http/spares.h"

#include <malloc.h>
#include <stdlib.h>

struct wf_spare {
    struct wf_spare *next;
};

// Returns what the blocks of list i have at least. These are the sizes that glibc hands out.
static size_t size_of(size_t i)
{
    return 24 + 16 * i;
}

void *wf_spares_take(struct wf_spares *s, size_t n)
{
    if (n > size_of(WF_SPARES_SIZES - 1))
        return malloc(n);
    size_t i = n <= size_of(0) ? 0 : (n - size_of(0) + 15) / 16;
    struct wf_spare *block = s->of_size[i];
    if (!block)
        return malloc(size_of(i));
    s->of_size[i] = block->next;
    s->bytes -= size_of(i);
    return block;
}

void wf_spares_give(struct wf_spares *s, void *block)
{
    if (!block)
        return;
    size_t n = malloc_usable_size(block);
    if (n < size_of(0) || n >= size_of(WF_SPARES_SIZES) || s->bytes + n > WF_SPARES_BYTES) {
        free(block);
        return;
    }
    size_t i = (n - size_of(0)) / 16;
    struct wf_spare *spare = block;
    spare->next = s->of_size[i];
    s->of_size[i] = spare;
    s->bytes += size_of(i);
}

void wf_spares_clear(struct wf_spares *s)
{
    for (size_t i = 0; i < WF_SPARES_SIZES; i++)
        while (s->of_size[i]) {
            struct wf_spare *block = s->of_size[i];
            s->of_size[i] = block->next;
            free(block);
        }
    s->bytes = 0;
}
