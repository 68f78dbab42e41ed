// SPDX-License-Identifier: Apache-2.0
// From schema 10, a new status page hides what was posted before its creation, until Site.show_earlier_posts is set.
// Maintenance that has not ended is shown, because its announcement is part of the present configuration.
// Only readers hide posts: the rules of the state machine see them all.
#ifndef WF_STATE_EARLIER_POSTS_H
#define WF_STATE_EARLIER_POSTS_H

#include "domain/pager/bulletin.h"
#include "state/core/machine.h"

// Call when the site changes. Either site may be NULL.
void wf_earlier_posts_track(struct wf_op *op, const Wf__Site *before, const Wf__Site *after);

// Returns the number up to which the story's bulletins are hidden, or 0.
uint64_t wf_earlier_posts_end(struct wf_db *db, struct wf_arena *a, const Wf__Site *site,
                              uint64_t story);
// Removes the hidden updates from a story, which may have none afterwards.
void wf_earlier_posts_hide(struct wf_db *db, struct wf_arena *a, const Wf__Site *site,
                           struct wf_story *s);
// Fills in hidden_entries and hidden_open_entries.
void wf_earlier_posts_count(struct wf_db *db, const Wf__Site *site, Wf__SiteCondition *c);

#endif
