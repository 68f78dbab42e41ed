// SPDX-License-Identifier: Apache-2.0
// What all pages of the site have around them: style, script, head and foot. Pure, any thread.
#ifndef WF_SITE_FRAME_H
#define WF_SITE_FRAME_H

#include "html/site/pen.h"

// Appends the Content-Security-Policy that allows this style and this script, and nothing else.
void wf_frame_policy(struct wf_buf *out);

enum wf_frame_kind {
    WF_FRAME_PLAIN, // has no times and no script
    WF_FRAME_PAST,  // stays the same in every edition, so that the mirror gets it only once
    WF_FRAME_LIVE,  // warns when it is out of date, and reloads itself
};
void wf_frame_begin(const struct wf_pen *p, const char *title, enum wf_frame_kind kind);
void wf_frame_end(const struct wf_pen *p, enum wf_frame_kind kind);

// Writes an icon from its path on a grid of 16.
void wf_frame_icon(const struct wf_pen *p, const char *path);
// Returns the class that gives an element the colours and shape of a state; "" for operational.
const char *wf_frame_class(enum wf_impact impact);
// Writes a state's label. classes may be "".
void wf_frame_state(const struct wf_pen *p, enum wf_impact impact, const char *classes,
                    const char *words);

// These write times in UTC, which the script converts to the reader's time zone.
// A live page omits today's date and the current year.
void wf_frame_time(const struct wf_pen *p, wf_unix_ms t, enum wf_frame_kind kind);
void wf_frame_window(const struct wf_pen *p, const Wf__Bulletin *maintenance);
void wf_frame_date_tile(const struct wf_pen *p, wf_unix_ms t);

#endif
