// SPDX-License-Identifier: Apache-2.0
// One page of a table of the audit log or the evidence, and its forms as CSV and as text. The CLI and the console
// both get these from the server, so their exports are the same.
#ifndef WF_STATE_AUDIT_SHEET_H
#define WF_STATE_AUDIT_SHEET_H

#include "query/audit/history.h"
#include "watchfire/v1/evidence.pb-c.h"

// As text, a row is its cells that are not empty, each between `before` and `after`.
struct wf_sheet_column {
    const char *name;
    const char *before; // NULL: the text leaves the column out
    const char *after;  // may be NULL
    bool is_number;     // its cells have only digits, which a spreadsheet may take as a number
};

struct wf_sheet {
    struct wf_audit_history *history;
    const struct wf_sheet_column *columns; // ends with an empty one
    wf_unix_ms starts, ends;               // the period of the evidence
    const char *position;                  // where the page begins; "": at the start
    const char *next;                      // where the next page begins; "": there is none
    Wf__EvidenceRow **rows;
    size_t n_rows, bytes;
};

// A table of the evidence. fill() adds rows until the sheet is full, and then sets `next`.
struct wf_evidence_source {
    const char *name, *title, *description;
    const struct wf_sheet_column *columns;
    void (*fill)(struct wf_sheet *s);
};

// Adds a row with a copy of the cells, one for each column.
#define WF_SHEET_ADD(s, ...)                                                                       \
    wf_sheet_add(s, (const char *[]){__VA_ARGS__},                                                 \
                 sizeof(const char *[]){__VA_ARGS__} / sizeof(const char *))
void wf_sheet_add(struct wf_sheet *s, const char *const *cells, size_t n);
bool wf_sheet_is_full(const struct wf_sheet *s);
size_t wf_sheet_width(const struct wf_sheet *s);

// For tables whose position is a number. The first function returns 0 at the start.
int64_t wf_sheet_position(const struct wf_sheet *s);
void wf_sheet_continue_after(struct wf_sheet *s, int64_t position);

// True if something that lasted from one time until another, or 0 for now, overlaps the period.
bool wf_sheet_covers(const struct wf_sheet *s, wf_unix_ms from, wf_unix_ms until);
// Return a cell in the scratch arena, which is empty for 0.
const char *wf_sheet_time(const struct wf_sheet *s, wf_unix_ms at);
const char *wf_sheet_number(const struct wf_sheet *s, uint64_t n);

// Append the rows.
void wf_sheet_put_csv(const struct wf_sheet *s, bool with_header, struct wf_buf *out);
void wf_sheet_put_text(const struct wf_sheet *s, struct wf_buf *out);
// Copies such a buffer into the response's arena.
int wf_sheet_keep(const struct wf_sheet *s, struct wf_buf *text, const char **out,
                  struct wf_err *err);

#endif
