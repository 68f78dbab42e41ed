// SPDX-License-Identifier: Apache-2.0
// Small blocks of memory that were freed and are kept for the next request. nghttp2 allocates nine
// for each, and frees those of hundreds of requests at once; malloc keeps only seven of a size at
// hand (decision 0125). The blocks are malloc's. Zeroed is empty. One thread at a time.
#ifndef WF_HTTP_SPARES_H
#define WF_HTTP_SPARES_H

#include <stddef.h>

enum {
    WF_SPARES_SIZES = 32,          // in steps of 16 bytes; larger blocks are not kept
    WF_SPARES_BYTES = 1024 * 1024, // enough for a thousand requests
};

struct wf_spares {
    struct wf_spare *of_size[WF_SPARES_SIZES];
    size_t bytes;
};

// Like malloc() and free().
void *wf_spares_take(struct wf_spares *s, size_t n);
void wf_spares_give(struct wf_spares *s, void *block);

// Frees all that is kept.
void wf_spares_clear(struct wf_spares *s);

#endif
