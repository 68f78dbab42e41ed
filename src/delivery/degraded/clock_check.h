// SPDX-License-Identifier: Apache-2.0
// Tells a slow transfer from a clock that is behind. The receiver of a part cannot: both make the part look old.
// So the giver compares its clock with the time in each response, and gives away an alert or an answer only after a
// comparison that began later than that item. A node that was suspended meanwhile thus finds out first.
#ifndef WF_GASP_CLOCK_CHECK_H
#define WF_GASP_CLOCK_CHECK_H

#include "base/clock.h"
#include "watchfire/internal/v1/command.pb-c.h"

struct wf_gasp;
struct wf_gasp_way;

// Part of struct wf_gasp_way. Starts as zeros.
struct wf_clock_check {
    bool wanted, behind;
    uint64_t asked, checked; // the spool's last place at the latest request, and comparison
};

// Call when the way leads to a new connection. wanted false: the receiver judges the clock, as before schema 10.
void wf_gasp_check_clock(struct wf_gasp_way *way, bool wanted);
// The response to the current offer has this time. Call wf_gasp_set_time() first.
void wf_gasp_hear_time(struct wf_gasp *g, struct wf_gasp_way *way, wf_unix_ms told);

// For gasp.c. Returns the last place up to which alerts and answers may be offered.
uint64_t wf_clock_check_limit(const struct wf_clock_check *check);
// Adds the verdict to a part that is about to be offered. last is the spool's last place.
void wf_clock_check_stamp(struct wf_clock_check *check, uint64_t last, Wf__SpoolCommand *part);

#endif
