// SPDX-License-Identifier: Apache-2.0
// Loads a story's bulletins, and those of the stories that were merged into it, for wf_story_derive()
// (domain/pager/story.h). For the state machine and for readers. Results are in the arena.
#ifndef WF_STATE_SITE_SHOWN_H
#define WF_STATE_SITE_SHOWN_H

#include "domain/pager/story.h"
#include "state/core/machine.h"

struct wf_story_part {
    const Wf__Site *site;
    uint64_t story;
    uint64_t below;                   // only stored bulletins with a lower number; 0: all
    const Wf__Bulletin *const *newer; // bulletins that are not stored, newest first
    size_t n_newer;
    // The whole history is read while *bytes lasts, and at least one bulletin. NULL: only what the present state needs.
    int64_t *bytes;
};

// Returns what wf_story_derive() returns. shown may be NULL.
const Wf__Bulletin *wf_story_read(struct wf_db *db, struct wf_arena *a, struct wf_story_part part,
                                  struct wf_story *shown);
// Returns all updates of a story, followed by draft unless that is NULL.
struct wf_story wf_story_whole(struct wf_db *db, struct wf_arena *a, uint64_t story,
                               const Wf__Bulletin *draft);
// Returns a story's present state, or NULL if it has no bulletin.
const Wf__Bulletin *wf_story_present(struct wf_db *db, struct wf_arena *a, uint64_t story);
// Returns a stored bulletin with all the components that its story had then. Its states may be incomplete.
// b may be NULL.
const Wf__Bulletin *wf_bulletin_with_components(struct wf_db *db, struct wf_arena *a,
                                                const Wf__Bulletin *b);

#endif
