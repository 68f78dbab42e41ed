// SPDX-License-Identifier: Apache-2.0
// Bounds for clocks that are not known exactly, and for the time on which a majority of them agrees
// even if some clocks are wrong. Pure.
#ifndef WF_REPLICATION_CLOCK_BOUNDS_H
#define WF_REPLICATION_CLOCK_BOUNDS_H

#include "base/clock.h"

struct wf_clock_bounds {
    wf_unix_ms least; // the clock has reached this time; INT64_MIN: not known
    wf_unix_ms most;  // the clock has not passed this time; INT64_MAX: not known
};

// Combines two measurements of one clock. Returns the later one alone if both cannot be true: the
// clock was set between them.
struct wf_clock_bounds wf_clock_measured(struct wf_clock_bounds before, struct wf_clock_bounds now);

// Returns bounds for the time of the majority. clocks[n] are the known clocks of all `voters`; the
// function sorts them. A majority has certainly reached the lower bound and has certainly not
// passed the upper one. If all clocks are known exactly and their number is odd, both bounds are
// the median. A wrong minority cannot move a bound past the clocks that are right.
struct wf_clock_bounds wf_clock_majority(struct wf_clock_bounds *clocks, unsigned n,
                                         unsigned voters);

// Returns the time within the bounds that is nearest to t.
wf_unix_ms wf_clock_hold(struct wf_clock_bounds b, wf_unix_ms t);

#endif
