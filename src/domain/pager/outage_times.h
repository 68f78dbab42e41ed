// SPDX-License-Identifier: Apache-2.0
// When a story's outage began and ended. Without a correction, these are the times of its posts. Pure functions,
// any thread.
//
// - The newest bulletin with outage_start_ms sets the start.
// - A story that was reopened has several periods. Each period's end is set by the newest bulletin with outage_end_ms
//   between that end and the next period.
// - Without those, incident_start_ms and incident_end_ms count in the same way.
// - Updates keep their times. A state that was posted outside the corrected period counts for no time.
// - Maintenance has the times of its newest bulletin.
// - A story that begins with its resolution has an outage only if the start is set (wf_story.unposted).
#ifndef WF_PAGER_OUTAGE_TIMES_H
#define WF_PAGER_OUTAGE_TIMES_H

#include "domain/pager/bulletin.h"

// For wf_story_derive(). Takes the bulletins newest first, and sets their effective_ms. Returns wf_story.unposted.
const Wf__Bulletin *wf_outage_apply_times(struct wf_arena *a, Wf__Bulletin *const *posts, size_t n);

// Returns from when a derived bulletin's states count.
static inline wf_unix_ms wf_bulletin_effective(const Wf__Bulletin *b)
{
    return b->effective_ms != 0 ? b->effective_ms : b->at_ms;
}

bool wf_story_is_maintenance(const struct wf_story *s);
// True if the story is maintenance that is in progress or completed.
bool wf_maintenance_has_begun(const struct wf_story *s);

// Returns when the story began, or was announced if it has not begun.
wf_unix_ms wf_story_began(const struct wf_story *s);
// Returns when the story was over, or 0.
wf_unix_ms wf_story_ended(const struct wf_story *s);
// Returns when the story's times were last corrected, or 0.
wf_unix_ms wf_story_corrected(const struct wf_story *s);
// True if somebody has set the story's start or an end, also through its incident.
bool wf_story_has_set_times(const struct wf_story *s);

// A time during which the story was open.
struct wf_outage_period {
    wf_unix_ms from, to;         // to is 0 while it is open
    uint64_t opened_by;          // the number of its first bulletin
    const Wf__Bulletin *closing; // the bulletin that ended it, or NULL
};
// Returns the number of periods in *out, oldest first, in the arena. s may have no bulletins.
size_t wf_story_periods(struct wf_arena *a, const struct wf_story *s,
                        struct wf_outage_period **out);

#endif
