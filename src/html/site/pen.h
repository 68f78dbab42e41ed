// SPDX-License-Identifier: Apache-2.0
// Writes the site's HTML and XML. Texts go through wf_put(), which escapes them. One thread.
#ifndef WF_SITE_PEN_H
#define WF_SITE_PEN_H

#include "base/buf.h"
#include "domain/pager/bulletin.h"

struct wf_pen {
    struct wf_buf *out;
    struct wf_arena *arena; // one that does not fail
    const struct wf_site_facts *facts;
    bool preview; // no script, no links to follow
};

// Appends markup. It knows %u, and %s for a text, which is escaped.
void wf_put(const struct wf_pen *p, const char *markup, ...) __attribute__((format(printf, 2, 3)));

// Return "2012-06-30T03:18:00Z"; "1 h 4 min"; the address of a story.
const char *wf_pen_stamp(const struct wf_pen *p, wf_unix_ms t);
const char *wf_pen_duration(const struct wf_pen *p, int64_t ms);
const char *wf_pen_url(const struct wf_pen *p, const Wf__Bulletin *b);

#endif
