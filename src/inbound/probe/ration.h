// SPDX-License-Identifier: Apache-2.0
// Limits what one probe adds to the log and the record: whoever runs its target chooses how often its
// votes change. Bad news never waits. It is bounded too, since other news must come in between. Pure.
#ifndef WF_PROBE_RATION_H
#define WF_PROBE_RATION_H

#include "state/probes/probe.h"

enum {
    WF_RATION = 40,        // verdicts in a row; other votes for the same verdict get only half
    WF_RATION_MS = 300000, // for one more
};

// Begins as zeros. Times are monotonic, in ms.
struct wf_ration {
    int64_t full_at;
};

// True if c may follow what is on record now.
bool wf_ration_allows(const struct wf_ration *r, const struct wf_probe_record *record,
                      const Wf__ProbeCondition *c, int64_t now);
void wf_ration_spend(struct wf_ration *r, int64_t now);

#endif
