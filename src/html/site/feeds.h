// SPDX-License-Identifier: Apache-2.0
// The site as XML: Atom (RFC 4287) and RSS 2.0 with an entry for each of the newest updates, and a
// badge. Pure functions, any thread.
#ifndef WF_SITE_FEEDS_H
#define WF_SITE_FEEDS_H

#include "html/site/pen.h"

void wf_site_atom(const struct wf_pen *p);
void wf_site_rss(const struct wf_pen *p);
void wf_site_badge(const struct wf_pen *p);

// Returns when the site has last got a bulletin, or other settings.
wf_unix_ms wf_site_updated(const struct wf_site_facts *f);
wf_unix_ms wf_story_updated(const struct wf_story *s);

#endif
