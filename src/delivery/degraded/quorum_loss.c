// SPDX-License-Identifier: Apache-2.0
#include "delivery/degraded/quorum_loss.h"

#include <stdlib.h>

#include "base/limits/spool.h"

// A report holds until the next poll, a second later, has timed out.
enum { REPORT_MS = WF_SPOOL_OFFER_MS + 1000 };

// Gossip does not use second addresses, so the polls may reach more members.
static int64_t stagger_ms(const struct wf_quorum_loss *l, wf_unix_ms now,
                          struct wf_survivor_count gossip, unsigned place)
{
    struct wf_survivor_count polled = {.n = 1};

    for (unsigned other = 1; other <= WF_MEMBERS_MAX; other++) {
        if (other == place || l->shared_at[other] == 0 ||
            llabs(now - l->shared_at[other]) >= REPORT_MS)
            continue;
        polled.n++;
        polled.rank += other < place;
    }
    struct wf_survivor_count all = polled.n > gossip.n ? polled : gossip;
    return (int64_t)all.rank * (all.n > 2 ? WF_LOSS_GAP_MS : WF_LOSS_STAGGER_MS);
}

bool wf_quorum_loss_update(struct wf_quorum_loss *l, wf_unix_ms now, bool quorum,
                           struct wf_survivor_count gossip, unsigned place)
{
    if (!l->suspected)
        l->suspected_at = now;
    l->suspected = !quorum && gossip.n > 0;
    l->confirmed &= !quorum;
    if (!l->suspected)
        return false;
    l->stagger_ms = stagger_ms(l, now, gossip, place);
    if (l->confirmed || now - l->suspected_at < WF_LOSS_CONFIRM_MS ||
        now - l->reported_at < (l->reporter ? REPORT_MS : WF_LOSS_CONFIRM_MS))
        return false;
    l->confirmed = true;
    l->confirmed_at = now;
    return true;
}

void wf_quorum_loss_polled(struct wf_quorum_loss *l, wf_unix_ms now, const void *peer, bool works)
{
    if (works) {
        l->reporter = peer;
        l->reported_at = now;
        l->confirmed = false;
    } else if (peer == l->reporter) {
        l->reporter = NULL;
    }
}

void wf_quorum_loss_shared(struct wf_quorum_loss *l, wf_unix_ms now, unsigned place)
{
    if (place <= WF_MEMBERS_MAX)
        l->shared_at[place] = now;
}
