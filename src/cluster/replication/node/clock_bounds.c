// SPDX-License-Identifier: Apache-2.0
#include "cluster/replication/node/clock_bounds.h"

#include <stdlib.h>

static int compare(wf_unix_ms x, wf_unix_ms y)
{
    return x < y ? -1 : x > y ? 1 : 0;
}

static int by_least(const void *a, const void *b)
{
    return compare(((const struct wf_clock_bounds *)a)->least,
                   ((const struct wf_clock_bounds *)b)->least);
}

static int by_most(const void *a, const void *b)
{
    return compare(((const struct wf_clock_bounds *)a)->most,
                   ((const struct wf_clock_bounds *)b)->most);
}

struct wf_clock_bounds wf_clock_measured(struct wf_clock_bounds before, struct wf_clock_bounds now)
{
    struct wf_clock_bounds both = {
        before.least > now.least ? before.least : now.least,
        before.most < now.most ? before.most : now.most,
    };

    return both.least <= both.most ? both : now;
}

struct wf_clock_bounds wf_clock_majority(struct wf_clock_bounds *clocks, unsigned n,
                                         unsigned voters)
{
    unsigned majority = voters / 2 + 1;
    struct wf_clock_bounds b = {INT64_MIN, INT64_MAX};

    if (n < majority)
        return b;
    qsort(clocks, n, sizeof *clocks, by_least);
    b.least = clocks[n - majority].least;
    qsort(clocks, n, sizeof *clocks, by_most);
    b.most = clocks[majority - 1].most;
    return b;
}

wf_unix_ms wf_clock_hold(struct wf_clock_bounds b, wf_unix_ms t)
{
    return t < b.least ? b.least : t > b.most ? b.most : t;
}
