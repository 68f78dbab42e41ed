// SPDX-License-Identifier: Apache-2.0
#include "delivery/degraded/spool_time.h"

#include <sys/param.h>

#include "base/clock.h"

enum { AGREE_MS = 60000 }; // silences and support hours go by minutes

static bool differ(int64_t a, int64_t b)
{
    return a > b + AGREE_MS || b > a + AGREE_MS;
}

void wf_spool_time_init(struct wf_spool_time *t, int64_t base, uint64_t applied)
{
    *t = (struct wf_spool_time){.base = base, .sure = base, .applied = applied};
}

int64_t wf_spool_time_now(const struct wf_spool_time *t)
{
    return t->base + (int64_t)(wf_clock_mono_ns() / 1000000);
}

// Without a majority's clocks the cluster's time may stand at the last entry, and nothing would fall due. So it
// may if a thief is part of that majority. The machine's clock may have been wrong at the start, or be so now.
void wf_spool_time_follow(struct wf_spool_time *t, const struct wf_time_sources *s)
{
    if (s->quorum && (!s->cluster_unknown || s->cluster > t->base)) {
        t->base = s->cluster;
        t->sure = s->applied > t->applied && !s->behind ? t->base : t->sure;
        t->applied = s->applied;
    }
    if (s->behind)
        t->base = MAX(t->base, MIN(t->sure, s->machine));
    t->in_doubt = s->behind && (differ(t->base, s->machine) || differ(s->cluster, s->machine));
}
