// SPDX-License-Identifier: Apache-2.0
// A private copy of the state (state/degraded/alone.h) with a sender of its own, to which it plays the
// cluster. One thread at a time.
#ifndef WF_GASP_COPY_H
#define WF_GASP_COPY_H

#include "delivery/degraded/gasp.h"
#include "cluster/port/hub.h"
#include "state/degraded/alone.h"

struct wf_copy {
    const struct wf_gasp_options *o;
    bool has_hearsay; // it has merged an item of another node
    wf_unix_ms now;   // the owner moves it on
    struct wf_state *state;
    struct wf_state_reader *reader;
    struct wf_sender *sender;
    unsigned outcomes; // counted for the owner
    uint64_t posts;    // the sum of the IDs of its posts
    // For copy.c only.
    struct wf_hub hub;
    struct wf_port port;
    struct wf_metrics *metrics;
    struct wf_buf command;
};

// Both pointers must outlive the copy. Returns NULL after a failure.
// bare: nothing of the state is due in it.
struct wf_copy *wf_copy_new(const struct wf_gasp_options *o, struct wf_alone *alone, wf_unix_ms now,
                            bool bare, struct wf_err *err);
void wf_copy_free(struct wf_copy *c);

// Applies a command of this node. Returns its packed Result, valid until the next; data is NULL if
// the state has failed.
struct wf_bytes wf_copy_apply(struct wf_copy *c, int request_case, const void *request);
// Merges an item, and returns the Result of its command in the arena, or NULL.
const Wf__Result *wf_copy_merge(struct wf_copy *c, struct wf_arena *a, const Wf__SpoolItem *item);
// Merges an integration's items in as few commands as possible.
void wf_copy_merge_alerts(struct wf_copy *c, struct wf_arena *a, const Wf__SpoolItem *items,
                          size_t n);
// Lets the sender work, and applies what it reports.
void wf_copy_turn(struct wf_copy *c);

#endif
