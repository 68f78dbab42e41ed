// SPDX-License-Identifier: Apache-2.0
// Checks the marks that a test has stored against the formats in state/core/db/marks.h.
#ifndef WF_TESTS_MARK_FORMATS_H
#define WF_TESTS_MARK_FORMATS_H

#include <glib.h>
#include <stdio.h>
#include <string.h>

#include "state/core/db/marks.h"

static inline bool mark_format_matches(const char *format, const char *text)
{
    static const char *const patterns[][2] = {{"<number>", "[0-9]+"},
                                              {"<hex>", "[0-9a-f]+"},
                                              {"<alert>", "ALT-[0-9]+"},
                                              {"<incident>", "INC-[0-9]+"},
                                              {"<", ".*"}};
    g_autoptr(GString) regex = g_string_new("^(");

    for (const char *at = format; *at; at++) {
        if (*at != '<') {
            g_string_append_c(regex, *at);
            continue;
        }
        size_t i = 0;
        while (!g_str_has_prefix(at, patterns[i][0]))
            i++;
        g_string_append(regex, patterns[i][1]);
        at = strchr(at, '>');
    }
    g_string_append(regex, ")$");
    return g_regex_match_simple(regex->str, text, G_REGEX_RAW | G_REGEX_DOTALL, 0);
}

static inline bool mark_is_declared(int kind, const char *name, const char *part)
{
#define MARK_FORMATS(kind, number, name, part, ...) {number, name, part},
    static const struct {
        int kind;
        const char *name, *part;
    } rows[] = {WF_MARKS(MARK_FORMATS)};

    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++)
        if (rows[i].kind == kind)
            return mark_format_matches(rows[i].name, name) &&
                   mark_format_matches(rows[i].part, part);
    return false;
}

// Prints each mark that does not match. A state that the test has damaged has no readable marks, and passes.
static inline bool marks_are_declared(struct wf_db *db)
{
    sqlite3_stmt *q = wf_db_query(db, "SELECT kind, name, part FROM marks", "");
    bool all = true;

    while (wf_db_next(db, q)) {
        int kind = sqlite3_column_int(q, 0);
        if (mark_is_declared(kind, wf_db_text(q, 1), wf_db_text(q, 2)))
            continue;
        (void)fprintf(stderr, "mark %d with name \"%s\" and part \"%s\" does not match marks.h\n",
                      kind, wf_db_text(q, 1), wf_db_text(q, 2));
        all = false;
    }
    return all;
}

#endif
