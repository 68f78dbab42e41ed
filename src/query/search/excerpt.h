// SPDX-License-Identifier: Apache-2.0
// The passage of a search's hit, with the words found between « and ». It takes time in proportion to the text.
// FTS5's snippet() takes the square of the number of words found, and cannot be interrupted.
#ifndef WF_STATE_EXCERPT_H
#define WF_STATE_EXCERPT_H

#include <sqlite3.h>
#include <stdint.h>

// Supplies the text of a row's first column, which the table does not store.
struct wf_excerpt_source {
    const char *(*text)(struct wf_excerpt_source *source, int64_t rowid);
};
#define WF_EXCERPT_SOURCE "wf_excerpt_source" // its type for sqlite3_bind_pointer()

// An auxiliary function of FTS5, whose argument is a pointer to that source.
// It shows the first place that has the query's first term.
void wf_excerpt(const Fts5ExtensionApi *api, Fts5Context *fts, sqlite3_context *result, int n,
                sqlite3_value **arguments);

#endif
