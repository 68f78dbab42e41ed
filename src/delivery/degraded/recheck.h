// SPDX-License-Identifier: Apache-2.0
// A node that reaches nobody cannot tell the loss of the other members from the loss of its own network. When that
// network returns, its pending pages are often unnecessary. So it checks again before a page leaves:
//
// 1. While the node has reached nobody, a page's request stops as soon as it has a connection to its provider.
// 2. That connection starts a round: the node dials all members afresh, and repeats its failing probe checks.
//    Pages wait meanwhile.
// 3. If a member has a working cluster, degraded mode ends, and the pages are withdrawn. If a probe passes, its
//    alert is resolved. All other pages leave when the round ends.
//
// A round has a time limit, and the next one cannot start for half a minute. So no fault keeps a page back for good.
// The thread of degraded mode; no I/O.
#ifndef WF_GASP_RECHECK_H
#define WF_GASP_RECHECK_H

#include "delivery/degraded/gasp.h"
#include "delivery/notify/page_gate.h"

// Starts as zeros. Its times are on `clock`, which is never set back; 0 means never.
struct wf_recheck {
    struct wf_page_gate gate; // of the copy's sender
    uint64_t round;           // the number of the latest round
    bool in_round;
    bool all_polled; // each address has answered or failed in this round
    bool thorough;   // this round takes its whole time
    wf_unix_ms last_beat;
    int64_t clock, round_began, round_limit_ms, round_ended;
    int64_t failing_since; // no request has reached a provider since then
    int64_t member_at;     // when a member last answered
    int64_t cluster_at;    // when there was last a sign of a working cluster
};

// Call on every beat, after g->pages is set.
void wf_recheck_beat(struct wf_gasp *g);
// Records a member's answer to a poll or an offer.
void wf_recheck_answered(struct wf_gasp *g, enum wf_gasp_answer answer);

// For the owner's polls and probes. Returns a number that changes when a round begins.
uint64_t wf_gasp_round(const struct wf_gasp *g);
// Reports that each address that was dialled in that round has answered or failed.
void wf_gasp_all_polled(struct wf_gasp *g, uint64_t round);

#endif
