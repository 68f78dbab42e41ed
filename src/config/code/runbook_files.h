// SPDX-License-Identifier: Apache-2.0
// Runbooks in Markdown files. An entry of the section "runbooks" names its file with body_file, in
// place of the field body. One thread.
#ifndef WF_CODE_RUNBOOK_FILES_H
#define WF_CODE_RUNBOOK_FILES_H

#include <stdio.h>

#include "config/code/setup.h"

#define WF_BODY_FILE      "body_file"
#define WF_RUNBOOK_FOLDER "runbooks" // where an export puts the files

// Converts a file in UTF-8, or in UTF-16 with a byte order mark, to a runbook's text in the arena, which
// must not fail. INVALID_ARGUMENT if the file has another encoding, is empty, or is too long.
int wf_runbook_decode(struct wf_arena *a, struct wf_bytes file, const char **out,
                      struct wf_err *err);

// Reads a runbook's text into the arena, which must not fail. "-" reads from in. Errors name the file.
int wf_runbook_file_read(struct wf_arena *a, const char *path, FILE *in, const char **out,
                         struct wf_err *err);

// Reads each runbook's body_file, which is relative to its YAML file. Each fault becomes a remark.
// Removes the files that it has read from unused, a set of real paths.
void wf_runbook_files_load(struct wf_setup *s, GHashTable *unused);

// Writes each runbook to DIR/runbooks/NAME.md. With only_check, only fails if such a file exists.
int wf_runbook_files_write(const struct wf_setup *s, const char *dir, bool only_check,
                           struct wf_err *err);

#endif
