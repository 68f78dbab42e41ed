// SPDX-License-Identifier: Apache-2.0
// Converts HTML to readable plain text. Any thread.
#ifndef WF_CLI_HTML_TEXT_H
#define WF_CLI_HTML_TEXT_H

// Returns the visible text of UTF-8 HTML: a line for each block or table row, and each link's address
// after its text. HTML that takes too much memory to parse is returned as it is. g_free() the result.
char *wf_html_text(const char *html);

#endif
