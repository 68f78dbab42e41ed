// SPDX-License-Identifier: Apache-2.0
// Deadlines sorted by time in a binary heap. The owners embed the entries, so the heap needs memory
// only for its array. No I/O; one thread at a time.
#ifndef WF_HTTP_DEADLINE_H
#define WF_HTTP_DEADLINE_H

#include <stdbool.h>
#include <stddef.h>

#include "base/clock.h"

struct wf_deadline {
    wf_mono_ns at;
    size_t pos; // position in the heap, from 1; 0: in no heap
};

// The time stands in the heap, too, so that sorting reads none of the owners.
struct wf_deadline_slot {
    wf_mono_ns at;
    struct wf_deadline *d;
};

struct wf_deadlines {
    struct wf_deadline_slot *heap; // from index 1
    size_t n, cap;
};

void wf_deadlines_init(struct wf_deadlines *h);
// Requires an empty heap.
void wf_deadlines_free(struct wf_deadlines *h);

// Adds d. Returns WF_OK or WF_RESOURCE_EXHAUSTED. Requires that d is in no heap (pos 0).
int wf_deadlines_add(struct wf_deadlines *h, struct wf_deadline *d, wf_mono_ns at);
// Removes d. Does nothing if d is not in the heap.
void wf_deadlines_remove(struct wf_deadlines *h, struct wf_deadline *d);
// Returns the earliest deadline, or NULL.
struct wf_deadline *wf_deadlines_first(const struct wf_deadlines *h);

#endif
