// SPDX-License-Identifier: Apache-2.0
// What the status site shows: stories and their bulletins (domain/pager/bulletin.h). The site is made of
// these tables and of its own settings, and of nothing else (decision 0108). The rules:
//
// - A story has an owner: an incident, a maintenance, or the automatic post. Its number is the site's
//   own, and stays when the owner changes.
// - A story is over when customers are told so, not when its incident is resolved.
// - An incident's first post takes the automatic post's story over, if their groups meet.
// - A duplicate's story goes to the other incident. If that has an open one, the duplicate's ends and points there, and
//   from schema 7 passes on its components and subscribers. Otherwise, if that incident is resolved, so is the story.
// - Bulletins are stored as they were posted. What customers see is derived from them (domain/pager/story.h).
// - Bulletins are written while the site is off, too, but then stay hidden (earlier_posts.h). A drill writes none.
#ifndef WF_STATE_STORIES_H
#define WF_STATE_STORIES_H

#include "domain/pager/story.h"
#include "state/core/machine.h"

#define WF_STORY_AUTOMATIC "automatic"
// Stories that begin without a quorum have numbers from here to twice this.
#define WF_PROVISIONAL_STORY UINT64_C(1000000000)
// The text of the automatic post, and the text before the link of a merged story.
#define WF_STORY_DETECTED                                                                          \
    "Our automated systems have detected potential platform errors. We are investigating."
#define WF_STORY_MERGED "This is a part of \"%s\". Updates go on there. "

// Return a bulletin, and an owner's newest one, of an open story if it has one; in the arena, or NULL.
Wf__Bulletin *wf_bulletin_read(struct wf_db *db, struct wf_arena *a, int64_t number);
Wf__Bulletin *wf_story_newest(struct wf_db *db, struct wf_arena *a, const char *owner);
// Likewise, the newest bulletin of the story with that number.
Wf__Bulletin *wf_story_latest(struct wf_db *db, struct wf_arena *a, uint64_t story);
// Returns "" if there is no such story.
const char *wf_story_owner(struct wf_db *db, struct wf_arena *a, uint64_t story);
// Returns the highest number of a story that is not provisional.
uint64_t wf_story_last_number(struct wf_db *db);

// Returns an empty bulletin; or one that goes on from before, with its story, level, title and groups.
Wf__Bulletin *wf_bulletin_after(struct wf_arena *a, const Wf__Bulletin *before);
// True if b tells customers nothing that a, the bulletin before it, has not told them.
bool wf_bulletin_is_same(const Wf__Bulletin *a, const Wf__Bulletin *b);
// Adds it to its story, or to a new one if it has none, and has subscribers told.
void wf_story_add(struct wf_op *op, const char *owner, Wf__Bulletin *b);
// Likewise, as the last bulletin of a story that continues in the story of other.
void wf_story_end_as_part(struct wf_op *op, const char *owner, Wf__Bulletin *b,
                          const Wf__Bulletin *other);
// Likewise, as Watchfire's own announcement of the resolution.
void wf_story_resolve(struct wf_op *op, const char *owner, Wf__Bulletin *b);
// Returns the bulletin that brings a duplicate's story into the story that ends with `last`.
Wf__Bulletin *wf_bulletin_of_merge(struct wf_arena *a, const Wf__Bulletin *last, uint64_t merged);
// Makes b a bulletin without text that follows `last`, and that subscribers are not sent.
void wf_bulletin_drop_text(Wf__Bulletin *b, const Wf__Bulletin *last);
// Returns where customers read it; "": the site is off.
const char *wf_story_url(struct wf_op *op, const Wf__Bulletin *b);

// Returns the heading of a story that was given none.
const char *wf_story_title(struct wf_db *db, struct wf_arena *a, const Wf__Bulletin *b);
// True if the bulletin names one of these groups, or either has none. Renames are followed if there is a site.
bool wf_bulletin_meets(const Wf__Site *site, const Wf__Bulletin *b, const char *const *groups,
                       size_t n);

// Returns the automatic post that the incident's first post, with these components, continues; or NULL.
const Wf__Bulletin *wf_story_to_take_over(struct wf_db *db, struct wf_arena *a,
                                          const Wf__Incident *inc, const char *const *groups,
                                          size_t n);
// Returns the bulletin that a post of the incident would become.
Wf__Bulletin *wf_story_draft(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc,
                             const Wf__StatusPost *post);
// Puts the post on the site, and sets its url.
void wf_story_post(struct wf_op *op, const Wf__Incident *inc, Wf__StatusPost *post);
void wf_story_merge(struct wf_op *op, const char *duplicate, const char *into);
// Call when a story may be open again. Merges have passed it over, so posts might not reach it.
void wf_story_follow_merges(struct wf_op *op, uint64_t story);
// The post-mortem was published. It replaces the one on the site, or takes that off. Subscribers get
// one version: the newest when their turn comes.
void wf_story_postmortem(struct wf_op *op, const Wf__Incident *inc, const Wf__Postmortem *p);

#endif
