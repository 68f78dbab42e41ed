// SPDX-License-Identifier: Apache-2.0
#include "query/audit/sheet.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "base/limits/state.h"
#include "domain/wording/value_text.h"
#include "proto/report_text.h"

enum {
    CELL_MAX = 32000, // Excel's cells hold 32,767 characters
    CELL_OVERHEAD = 16,
};

size_t wf_sheet_width(const struct wf_sheet *s)
{
    size_t n = 0;

    while (s->columns[n].name)
        n++;
    return n;
}

void wf_sheet_add(struct wf_sheet *s, const char *const *cells, size_t n)
{
    struct wf_arena *a = s->history->arena;
    Wf__EvidenceRow *row = WF_NEW(a, Wf__EvidenceRow, wf__evidence_row__init);

    WF_ASSERT(n == wf_sheet_width(s));
    row->cells = wf_arena_calloc(a, n, sizeof *row->cells);
    row->n_cells = n;
    for (size_t i = 0; i < n; i++) {
        row->cells[i] = strlen(cells[i]) <= CELL_MAX
                            ? wf_arena_text(a, cells[i])
                            : wf_arena_printf(a, "%s…", wf_arena_cut(a, cells[i], CELL_MAX));
        s->bytes += CELL_OVERHEAD + strlen(row->cells[i]);
    }
    s->rows = wf_arena_grow(a, s->rows, s->n_rows++, row);
}

bool wf_sheet_is_full(const struct wf_sheet *s)
{
    return s->bytes >= WF_PAGE_BYTES / 2 || wf_audit_history_is_spent(s->history);
}

int64_t wf_sheet_position(const struct wf_sheet *s)
{
    return strtoll(s->position, NULL, 10);
}

void wf_sheet_continue_after(struct wf_sheet *s, int64_t position)
{
    s->next = wf_arena_printf(s->history->arena, "%" PRId64, position);
}

bool wf_sheet_covers(const struct wf_sheet *s, wf_unix_ms from, wf_unix_ms until)
{
    return from < s->ends && (until == 0 || until > s->starts || from >= s->starts);
}

const char *wf_sheet_time(const struct wf_sheet *s, wf_unix_ms at)
{
    return at != 0 ? wf_audit_time(&s->history->scratch, at) : "";
}

const char *wf_sheet_number(const struct wf_sheet *s, uint64_t n)
{
    return n != 0 ? wf_arena_printf(&s->history->scratch, "%" PRIu64, n) : "";
}

// row NULL: the header.
static void put_record(const struct wf_sheet *s, const Wf__EvidenceRow *row, struct wf_buf *out)
{
    for (size_t i = 0; s->columns[i].name; i++)
        if (row && s->columns[i].is_number)
            wf_buf_printf(out, "%s,", row->cells[i]);
        else
            wf_csv_cell(out, row ? row->cells[i] : s->columns[i].name);
    if (!out->failed)
        out->data[out->len - 1] = '\n'; // in place of the last comma
}

void wf_sheet_put_csv(const struct wf_sheet *s, bool with_header, struct wf_buf *out)
{
    if (with_header)
        put_record(s, NULL, out);
    for (size_t i = 0; i < s->n_rows; i++)
        put_record(s, s->rows[i], out);
}

// A cell's further lines begin below its first.
static void put_cell(const struct wf_sheet_column *column, const char *cell, struct wf_buf *out)
{
    const char *line = strrchr(column->before, '\n');
    int indent = (int)strlen(line ? line + 1 : column->before);

    wf_buf_puts(out, column->before);
    for (const char *end; (end = strchr(cell, '\n')); cell = end + 1)
        wf_buf_printf(out, "%.*s\n%*s", (int)(end - cell), cell, indent, "");
    wf_buf_printf(out, "%s%s", cell, column->after ? column->after : "");
}

void wf_sheet_put_text(const struct wf_sheet *s, struct wf_buf *out)
{
    for (size_t i = 0; i < s->n_rows; i++) {
        for (size_t k = 0; s->columns[k].name; k++)
            if (s->columns[k].before && *s->rows[i]->cells[k])
                put_cell(&s->columns[k], s->rows[i]->cells[k], out);
        wf_buf_putc(out, '\n');
    }
}

int wf_sheet_keep(const struct wf_sheet *s, struct wf_buf *text, const char **out,
                  struct wf_err *err)
{
    if (!wf_buf_cstr(text))
        return wf_fail_reason(err, WF_RESOURCE_EXHAUSTED, WF_WHY_NO_MEMORY,
                              "the server has no memory for this page: choose a shorter period");
    *out = wf_arena_text(s->history->arena, wf_buf_cstr(text));
    return WF_OK;
}
