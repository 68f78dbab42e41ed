// SPDX-License-Identifier: Apache-2.0
// How long groups were affected. A group is affected from a bulletin of an open incident that names
// it until the story's next bulletin. Maintenance does not count. Pure functions, any thread.
#ifndef WF_SITE_AFFECTED_H
#define WF_SITE_AFFECTED_H

#include "domain/pager/bulletin.h"

enum { WF_SITE_DAYS = 90 };

// A group over all stories. Time in which two of them overlap counts once.
struct wf_affected {
    enum wf_impact impact; // now
    wf_unix_ms changed;    // by its newest bulletin; 0: it has none
    wf_unix_ms since;      // there is no data before this time
    struct wf_affected_day {
        int64_t affected_ms;
        enum wf_impact worst; // may be maintenance
        int64_t worst_ms;     // spent in that state
        const char *title;    // of the first story that caused it
    } days[WF_SITE_DAYS];     // in UTC; today is the last
};
void wf_affected_of(const struct wf_site_facts *f, const char *group, struct wf_arena *a,
                    struct wf_affected *out);

enum { WF_UPTIME_FULL = 10000 };
// Returns the share of the time with data in which the group was not affected, in hundredths of a percent.
// It is rounded down, so that any incident shows.
unsigned wf_affected_uptime(const struct wf_affected *of, wf_unix_ms now);

// Returns how long one story has affected the group; negative: it has not.
int64_t wf_affected_by(const struct wf_story *s, const char *group, wf_unix_ms now);

// Returns the worst state of all open stories.
enum wf_impact wf_site_impact(const struct wf_site_facts *f);
// Returns the words for that state, such as "All systems operational".
const char *wf_site_impact_words(enum wf_impact impact);
// Returns the worst state that a story has ever given the group, or with NULL any group.
enum wf_impact wf_story_worst(const struct wf_story *s, const char *group);
bool wf_story_is_maintenance(const struct wf_story *s);
// Return when it began, or was announced if it has not; and when it was over, or 0.
wf_unix_ms wf_story_began(const struct wf_story *s);
wf_unix_ms wf_story_ended(const struct wf_story *s);

#endif
