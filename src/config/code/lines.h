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

#endif
