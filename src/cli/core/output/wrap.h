// SPDX-License-Identifier: Apache-2.0
// Wraps text to the columns of a terminal. Pure functions; any thread. The text must be valid UTF-8
// without control characters, except newlines.
#ifndef WF_CLI_WRAP_H
#define WF_CLI_WRAP_H

#include <stddef.h>
#include <stdio.h>

// Returns the columns that len bytes of text take: two for East Asian wide characters and emoji,
// none for combining characters.
unsigned wf_wrap_width(const char *text, size_t len);

// Print text and a newline. Lines end before column width (0: only at newlines), between words or
// between wide characters. A word that is longer than a line is not broken, so that an address can
// be copied. Each further line begins with indent spaces. The first line starts after that many
// columns.
void wf_wrap_print(FILE *out, const char *text, unsigned indent, unsigned width);

// Prints a text from files or nodes without control characters, wrapped, behind begin.
void wf_cli_put_clean(FILE *out, const char *begin, const char *text, unsigned width);

#endif
