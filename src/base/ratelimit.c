// SPDX-License-Identifier: Apache-2.0
#include "base/ratelimit.h"

uint64_t wf_ratelimit_left(const struct wf_ratelimit *r, uint64_t burst)
{
    return r->used < burst ? burst - r->used : 0;
}

bool wf_ratelimit_take(struct wf_ratelimit *r, uint64_t n, uint64_t burst)
{
    if (n > wf_ratelimit_left(r, burst))
        return false;
    r->used += n;
    return true;
}

void wf_ratelimit_charge(struct wf_ratelimit *r, uint64_t n)
{
    r->used += n;
}

void wf_ratelimit_give(struct wf_ratelimit *r, uint64_t n)
{
    r->used -= r->used < n ? r->used : n;
}

void wf_ratelimit_reset(struct wf_ratelimit *r)
{
    r->used = 0;
}

void wf_ratelimit_refill(struct wf_ratelimit *r, uint64_t now_ms, unsigned per_second)
{
    uint64_t more = (now_ms - r->refilled_ms) * per_second / 1000;
    if (more == 0)
        return; // the time counts toward the next token
    wf_ratelimit_give(r, more);
    r->refilled_ms = now_ms;
}
