// SPDX-License-Identifier: Apache-2.0
// From the number of votes to a verdict, and when that is told (decision 0091). Pure.
#ifndef WF_PROBE_RULING_H
#define WF_PROBE_RULING_H

#include <stdbool.h>
#include <stdint.h>

#include "watchfire/v1/probe.pb-c.h"

enum {
    WF_FLAP_FALLS = 3,          // so many falls
    WF_FLAP_WINDOW_MS = 900000, // within this time are flapping,
    WF_FLAP_CALM_MS = 300000,   // until nothing has changed for so long,
    WF_FLAP_LASTING_MS = 30000, // but for the times when it is down for so long
};

// Numbers of regions.
struct wf_vote_count {
    unsigned regions, passing, failing;
    unsigned awaited; // are in reach, and have not voted
};

// The owner sets the first six, and reads the next two.
struct wf_ruling {
    bool all; // down needs all eligible regions
    int64_t timeout_ms, every_ms;
    bool down_is_told;     // the alert that down or partial would open is open
    int64_t down_after_ms; // how long a failure must last
    bool recovering;       // this node's vote fails, but its latest check has passed

    Wf__ProbeVerdict verdict; // UNSPECIFIED: the last one stands, and the votes do not bear it out
    bool feared;              // unknown, and down by those that are left

    Wf__ProbeVerdict seen, settled; // by the last count, and by the last one that has lasted
    int64_t seen_at, agreed_at;     // since when it is seen; when the two were last the same
    int64_t complete_at;            // when last nobody was awaited
    int64_t pending_at;             // the start of an outage that waits for down_after_ms, or 0
    struct wf_ruling_fall {
        int64_t at;
        int64_t hidden_ms;  // its length, if it ended within down_after_ms
    } falls[WF_FLAP_FALLS]; // newest first
    bool fallen;            // partial, and then down, is one fall
    bool flapping;

    struct wf_ruling_fall crashes[WF_FLAP_FALLS]; // the outages in which it was seen down
    int64_t down_at, crash_ended_at; // when the current one began, or 0; when the last one ended
    bool crashing; // these alone are flapping. The owner may clear it, until the next crash
};

// Returns up, partial, down or unknown.
Wf__ProbeVerdict wf_ruling_of(struct wf_vote_count c, bool all);

// Returns when the current failure has lasted for down_after_ms, or 0 if no verdict waits for that.
int64_t wf_ruling_wait_ends(const struct wf_ruling *r);

// Call some times a second. now is monotonic, in ms, and above 0.
void wf_ruling_step(struct wf_ruling *r, struct wf_vote_count c, int64_t now);

#endif
