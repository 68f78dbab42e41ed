// SPDX-License-Identifier: Apache-2.0
// Creates and replaces the private copy. A copy is always the real state and the spool, so a restart and a heal are
// the same merge. A new copy takes the spool in slices, and the old one goes on paging until the new one has caught up.
#ifndef WF_GASP_COPYING_H
#define WF_GASP_COPYING_H

#include "delivery/degraded/copy.h"

// What wf_copy_new() sets in struct wf_alone, which both copies share.
struct wf_copy_origin {
    int64_t last_alert;
    uint64_t known, known_seq;
    bool pages_only;
};

// Part of struct wf_gasp. Starts as zeros.
struct wf_gasp_copying {
    struct wf_copy *copy; // NULL: none is being made
    struct wf_copy_origin origin;
    uint64_t place;   // it has the spool's items up to this one
    uint64_t applied; // the real state's index in it
    uint32_t told;    // alone.told.distinct at its start
    bool bare;
};

// Begins a copy, and does its first slice. Requires that none is being made. A failure is logged, and changes nothing.
void wf_gasp_make_copy(struct wf_gasp *g);
// Does the next slice, if a copy is being made.
void wf_gasp_continue_copy(struct wf_gasp *g);
// For a request that cannot be judged without a copy. Returns when there is one, or it has failed.
void wf_gasp_need_copy(struct wf_gasp *g);
// Frees the unfinished copy.
void wf_gasp_abandon_copy(struct wf_gasp *g);
// Frees both copies.
void wf_gasp_drop_copy(struct wf_gasp *g);

#endif
