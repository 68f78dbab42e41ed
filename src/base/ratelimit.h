// SPDX-License-Identifier: Apache-2.0
// A token bucket. It counts the tokens that are used, so one that is zero is full. The owner embeds
// it, and refills it by the clock or from a timer of its own; one thread.
#ifndef WF_BASE_RATELIMIT_H
#define WF_BASE_RATELIMIT_H

#include <stdbool.h>
#include <stdint.h>

struct wf_ratelimit {
    uint64_t used;
    uint64_t refilled_ms;
};

// Returns the tokens left in a bucket that holds burst.
uint64_t wf_ratelimit_left(const struct wf_ratelimit *r, uint64_t burst);
// Takes n tokens from a bucket that holds burst. False if fewer are left; it then takes none.
bool wf_ratelimit_take(struct wf_ratelimit *r, uint64_t n, uint64_t burst);
// Takes n tokens even if fewer are left: for the further cost of what was admitted.
void wf_ratelimit_charge(struct wf_ratelimit *r, uint64_t n);

// Gives n tokens back, or as many as are used.
void wf_ratelimit_give(struct wf_ratelimit *r, uint64_t n);
// Gives all tokens back.
void wf_ratelimit_reset(struct wf_ratelimit *r);
// Gives back the whole tokens for the time since the last ones. now_ms never goes back.
void wf_ratelimit_refill(struct wf_ratelimit *r, uint64_t now_ms, unsigned per_second);

#endif
