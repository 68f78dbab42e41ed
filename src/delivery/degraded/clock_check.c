// SPDX-License-Identifier: Apache-2.0
#include "delivery/degraded/clock_check.h"

#include "base/limits/spool.h"
#include "delivery/degraded/gasp_internal.h"

void wf_gasp_check_clock(struct wf_gasp_way *way, bool wanted)
{
    way->clock = (struct wf_clock_check){.wanted = wanted};
}

// The other node read its clock between our request and now. If that interval is long, an earlier verdict stands.
void wf_gasp_hear_time(struct wf_gasp *g, struct wf_gasp_way *way, wf_unix_ms told)
{
    if (g->now - way->asked_at > WF_SPOOL_OFFER_MS)
        return;
    if (told - g->now > WF_SPOOL_SKEW_MS)
        way->clock.behind = true;
    else if (told - way->asked_at <= WF_SPOOL_SKEW_MS)
        way->clock.behind = false;
    way->clock.checked = way->clock.asked;
}

uint64_t wf_clock_check_limit(const struct wf_clock_check *check)
{
    return check->wanted ? check->checked : UINT64_MAX;
}

void wf_clock_check_stamp(struct wf_clock_check *check, uint64_t last, Wf__SpoolCommand *part)
{
    check->asked = last;
    part->clock_checked = check->wanted;
    for (size_t i = 0; check->behind && i < part->n_items; i++)
        part->items[i]->own_clock = true;
}
