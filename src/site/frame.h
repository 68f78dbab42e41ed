// SPDX-License-Identifier: Apache-2.0
// What all pages of the site have around them: style, script, head and foot. Pure, any thread.
#ifndef WF_SITE_FRAME_H
#define WF_SITE_FRAME_H

#include "site/pen.h"

// Appends the Content-Security-Policy that allows this style and this script, and nothing else.
void wf_frame_policy(struct wf_buf *out);

// Begin and end a page. A live page says how old it is, and so changes with each edition.
void wf_frame_begin(const struct wf_pen *p, const char *title, bool live);
void wf_frame_end(const struct wf_pen *p, bool live);

// Writes the shape of a level.
void wf_frame_mark(const struct wf_pen *p, Wf__StoryLevel level);
// Writes a time in UTC by a format of wf_bulletin_time(). The script adds the reader's own.
void wf_frame_time(const struct wf_pen *p, const char *format, wf_unix_ms t);

#endif
