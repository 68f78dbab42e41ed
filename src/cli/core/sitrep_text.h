// SPDX-License-Identifier: Apache-2.0
// A sitrep as text. It has four parts, and each begins with a line "broken:", "impact:", "doing:"
// or "who:". Pure functions; any thread.
#ifndef WF_CLI_SITREP_TEXT_H
#define WF_CLI_SITREP_TEXT_H

#include <stdbool.h>

#include "base/buf.h"
#include "base/result.h"

enum { WF_SITREP_PARTS = 4 };
// The names of the parts: "broken" and so on. The flags have the same names.
extern const char *const wf_sitrep_names[WF_SITREP_PARTS];

struct wf_sitrep_text {
    struct wf_buf part[WF_SITREP_PARTS]; // empty: not given
};

void wf_sitrep_text_init(struct wf_sitrep_text *t);
void wf_sitrep_text_free(struct wf_sitrep_text *t);
bool wf_sitrep_text_empty(const struct wf_sitrep_text *t);

// Add the parts in text. Returns INVALID_ARGUMENT if text begins with anything else.
int wf_sitrep_text_read(struct wf_sitrep_text *t, const char *text, struct wf_err *err);
// Append the sitrep as text that wf_sitrep_text_read() can read. Empty parts are included, so that
// a person can fill them in.
int wf_sitrep_text_write(struct wf_sitrep_text *t, struct wf_buf *out);

#endif
