// SPDX-License-Identifier: Apache-2.0
#include "delivery/gasp/quorum_loss.h"

#include <stddef.h>

#include "base/limits/spool.h"

// A report holds until the next poll, a second later, has timed out.
enum { REPORT_MS = WF_SPOOL_OFFER_MS + 1000 };

bool wf_quorum_loss_update(struct wf_quorum_loss *l, wf_unix_ms now, bool quorum, unsigned rank,
                           unsigned survivors)
{
    if (!l->suspected)
        l->suspected_at = now;
    l->suspected = !quorum && survivors > 0;
    l->confirmed &= !quorum;
    if (!l->suspected)
        return false;
    l->stagger_ms = survivors > 1 ? (int64_t)WF_LOSS_STAGGER_MS * rank / (survivors - 1) : 0;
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
