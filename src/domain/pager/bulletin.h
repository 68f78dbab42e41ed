// SPDX-License-Identifier: Apache-2.0
// What the status site is made of, and the words that its pages and its mails share. A story is an
// incident or a maintenance as customers know it; a bulletin is one update of it. Pure functions,
// any thread; arenas must be those that do not fail.
#ifndef WF_PAGER_BULLETIN_H
#define WF_PAGER_BULLETIN_H

#include <stdbool.h>

#include "base/arena.h"
#include "base/clock.h"
#include "watchfire/internal/v1/bulletin.pb-c.h"
#include "watchfire/v1/site.pb-c.h"

// What stands between the three parts of a post-mortem.
#define WF_BULLETIN_EVENTS "\n\nWhat happened\n"
#define WF_BULLETIN_REMEDY "\n\nWhat we are changing\n"

struct wf_story {
    const Wf__Bulletin **posts; // newest first
    size_t n;                   // at least 1
    // For an outage that was added afterwards: its states, which precede all posts and are no update. Else NULL.
    const Wf__Bulletin *unposted;
};

// All that the site may show.
struct wf_site_facts {
    const Wf__Site *site;
    struct wf_story *stories; // newest story first
    size_t n_stories;
    wf_unix_ms now;
    wf_unix_ms as_of; // nothing was posted until then that is missing here
    // Stories with an edited, withdrawn or redacted post. They need not be among those above.
    struct wf_revised_story {
        uint64_t number;
        wf_unix_ms began;
    } * revised;
    size_t n_revised;
    const wf_unix_ms *added;   // when each of site->groups was added; 0 or NULL: unknown
    wf_unix_ms complete_since; // older stories may be missing; 0: none is
    wf_unix_ms
        upgraded; // stories that were resolved before then keep the duration that 0.6.0 showed
};

static inline wf_unix_ms wf_bulletin_updated(const Wf__Bulletin *b)
{
    return b->edited_ms != 0 ? b->edited_ms : b->at_ms;
}

const char *wf_site_title(const Wf__Site *site);
// Returns the place of a group in a list, whatever its case; n: it is not there.
size_t wf_group_place(const char *const *groups, size_t n, const char *group);
// Returns a component's current name as the site spells it, following renames; NULL: the site does not have it.
const char *wf_site_component(const Wf__Site *site, const char *name);
// Likewise, but returns name itself in place of NULL. site may be NULL in both.
const char *wf_site_current_name(const Wf__Site *site, const char *name);

// How a component is doing, the worst last.
enum wf_impact {
    WF_IMPACT_NONE,
    WF_IMPACT_MAINTENANCE,
    WF_IMPACT_DEGRADED,
    WF_IMPACT_PARTIAL,
    WF_IMPACT_MAJOR,
    WF_IMPACTS,
};
// Returns the state that the lists give a component; NONE: they do not name it. states may be NULL.
enum wf_impact wf_states_impact(const Wf__ComponentStates *states, const char *group);
// Returns a component's state from this bulletin on. With NULL, returns the worst state of the story.
enum wf_impact wf_bulletin_impact(const Wf__Bulletin *b, const char *group);
const char *wf_impact_words(enum wf_impact impact); // "Partial outage"

const char *wf_bulletin_word(Wf__BulletinKind kind); // "Investigating"
// Returns a copy of s with spaces in place of all controls but the line feed.
char *wf_bulletin_plain(struct wf_arena *a, const char *s);
// Returns "30 June 2012, 03:18 UTC" for a format of strftime(); %e has no space before it.
const char *wf_bulletin_time(struct wf_arena *a, const char *format, wf_unix_ms t);
// Returns "30 June 2012, 02:00 to 04:00 UTC" for maintenance, else "".
const char *wf_bulletin_window(struct wf_arena *a, const Wf__Bulletin *b);
// Puts a sentence with the new times before the text of maintenance that was extended or rescheduled.
void wf_bulletin_say_new_times(struct wf_arena *a, Wf__Bulletin *b);
// Returns "a, b and c".
const char *wf_bulletin_list(struct wf_arena *a, const char *const *words, size_t n);

#endif
