// SPDX-License-Identifier: Apache-2.0
// Iterates over the lines of a JSON Lines file, without blank lines and a byte order mark.
#ifndef WF_CODE_LINES_H
#define WF_CODE_LINES_H

#include "base/buf.h"

struct wf_lines {
    struct wf_bytes rest;
    const char *text; // of the current line, not terminated
    size_t len, number;
};

struct wf_lines wf_lines_of(struct wf_bytes text);
// False at the end.
bool wf_lines_next(struct wf_lines *l);

// Converts a file in UTF-16 with a byte order mark, as PowerShell and Notepad write it, to UTF-8. Other
// files stay as they are. Sets text->failed if the result is too large.
void wf_lines_to_utf8(struct wf_buf *text);

#endif
