// SPDX-License-Identifier: Apache-2.0
// What the pages outside the console share: the document with its inline styles (web/style/base.css and
// standalone.css), the logo, icons and notices. They have no scripts, and need no second request.
// Pure functions, any thread. Errors of the buffer stay in the buffer.
#ifndef WF_STANDALONE_FRAME_H
#define WF_STANDALONE_FRAME_H

#include "base/buf.h"

enum wf_icon {
    WF_ICON_BELL,
    WF_ICON_CHECK,
    WF_ICON_CLOCK,
    WF_ICON_DIAMOND,
    WF_ICON_DOC,
    WF_ICON_INFO,
    WF_ICON_KEY,
    WF_ICON_MAIL,
    WF_ICON_OUT,
};

// The first bytes of a page behind a link, up to the inside of <main>. classes are the body's: "solo",
// and others. The header names the reader, unless that is NULL. prose adds the styles for Markdown.
void wf_standalone_begin_link(struct wf_buf *out, const char *title, const char *classes,
                              const char *reader, bool prose);
// The first bytes of a centred page, up to the end of its logo and heading. subheading may be NULL.
void wf_standalone_begin_centred(struct wf_buf *out, const char *title, const char *heading,
                                 const char *subheading);
// Ends either kind of page.
void wf_standalone_end(struct wf_buf *out);

// Appends a whole page that only says something. url may be NULL; otherwise a button leads there.
void wf_standalone_message(struct wf_buf *out, const char *heading, const char *text,
                           const char *url, const char *button);

// Appends the Content-Security-Policy of all these pages.
void wf_standalone_policy(struct wf_buf *out);

// Appends markup, then text that is escaped and cut to max bytes, then markup again.
void wf_standalone_put(struct wf_buf *out, const char *before, const char *text, size_t max,
                       const char *after);
void wf_standalone_icon(struct wf_buf *out, enum wf_icon icon);
// Opens a notice and its paragraph. tone is "ok", "warn", "fire", "you" or "".
void wf_standalone_notice(struct wf_buf *out, const char *tone, enum wf_icon icon);
#define WF_NOTICE_END "</p></div>\n"

#endif
