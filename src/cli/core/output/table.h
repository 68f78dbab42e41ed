// SPDX-License-Identifier: Apache-2.0
// A table of texts. The owner creates it, fills it row by row, prints it and frees it; one thread.
#ifndef WF_CLI_TABLE_H
#define WF_CLI_TABLE_H

#include <stdbool.h>
#include <stdio.h>

#include "base/buf.h"

enum { WF_TABLE_COLUMNS_MAX = 13, WF_TABLE_ALL_LEFT = WF_TABLE_COLUMNS_MAX };

struct wf_table {
    const char *headers[WF_TABLE_COLUMNS_MAX];
    bool right[WF_TABLE_COLUMNS_MAX]; // aligned right, for numbers
    unsigned columns;
    char **cells; // row by row
    size_t n;
    bool failed; // out of memory: nothing is printed
};

void wf_table_init(struct wf_table *t);
// Initialise a table with these headers, which end with NULL. Columns from first_right on are
// aligned right.
void wf_table_begin(struct wf_table *t, const char *const *headers, unsigned first_right);
#define WF_HEADERS(...) ((const char *const[]){__VA_ARGS__, NULL})
void wf_table_column(struct wf_table *t, const char *header, bool right);
// Append a copy of text as the next cell. Lines of the text are joined with " / ".
void wf_table_cell(struct wf_table *t, const char *text);
// The same for text from a server: control characters and newlines are replaced.
void wf_table_clean_cell(struct wf_table *t, const char *text);
// Print the table. Columns that are empty in all rows are left out. With width > 0, the last column
// is wrapped to fit. If the other columns leave too little room, it goes below them. With color,
// the headers are bold. Returns false if out of memory.
bool wf_table_print(const struct wf_table *t, FILE *out, unsigned indent, unsigned width,
                    bool color);
void wf_table_free(struct wf_table *t);

#endif
