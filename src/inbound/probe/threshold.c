// SPDX-License-Identifier: Apache-2.0
#include "inbound/probe/threshold.h"

enum { REOPEN_MS = 60000 };

static void track(int64_t *since, bool holds, int64_t now)
{
    *since = !holds ? 0 : *since ? *since : now;
}

bool wf_threshold_step(struct wf_threshold *t, Wf__ProbeAction wanted, Wf__ProbeAction open,
                       int64_t hold_ms, int64_t now)
{
    for (unsigned action = WF__PROBE_ACTION__NOTE; action <= WF__PROBE_ACTION__PAGE; action++) {
        if ((wanted >= action) != (t->reached_at[action] != 0))
            t->reopen_at = 0;
        track(&t->reached_at[action], wanted >= action, now);
    }
    track(&t->lower_at, wanted && wanted < open, now);
    if (open < t->open && wanted == t->open)
        t->reopen_at = now + REOPEN_MS;
    t->open = open;
    if (wanted > open)
        return now - t->reached_at[wanted] >= hold_ms && now >= t->reopen_at;
    return t->lower_at != 0 && now - t->lower_at >= hold_ms;
}
