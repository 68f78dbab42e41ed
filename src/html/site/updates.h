// SPDX-License-Identifier: Apache-2.0
// The parts of a story that several pages and the feeds show. Pure functions, any thread.
#ifndef WF_SITE_UPDATES_H
#define WF_SITE_UPDATES_H

#include "html/site/frame.h"

// Writes a bulletin's Markdown as HTML. Its outermost headings get the level top_heading.
void wf_site_body(const struct wf_pen *p, const Wf__Bulletin *b, int top_heading);
// Writes the story's update i in an element of that tag. The newest says when the next one is due.
void wf_site_update(const struct wf_pen *p, const struct wf_story *s, size_t i, const char *tag,
                    enum wf_frame_kind kind);
// Writes a story as an item of a list.
void wf_site_row(const struct wf_pen *p, const struct wf_story *s);

// Returns the newest post-mortem of a story, or NULL.
const Wf__Bulletin *wf_story_postmortem_post(const struct wf_story *s);
// Returns "Resolved", "Scheduled", "Partial outage" and so on.
const char *wf_story_state_words(const struct wf_story *s);
// Returns how the state is coloured.
enum wf_impact wf_story_state(const struct wf_story *s);
// Returns "a, b and c", or "a, b, c and 7 more".
const char *wf_site_few(const struct wf_pen *p, const char *const *names, size_t n);

#endif
