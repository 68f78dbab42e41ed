// SPDX-License-Identifier: Apache-2.0
// The thread that has parser processes render the queued Markdown. It also tests the parser: at startup,
// after a failure, and when the binary changes. Any thread may call these; none of them blocks.
#ifndef WF_MARKDOWN_RENDERER_H
#define WF_MARKDOWN_RENDERER_H

#include <stdbool.h>

// Call once. The thread runs until the node exits. If it cannot start, the health says so.
void wf_markdown_renderer_start(void);
// Makes the thread empty the cache, which may hold redacted text.
void wf_markdown_renderer_forget(void);

struct wf_parser_health {
    const char *failure; // static text; NULL if the last test passed, or none has run
    bool unconfined;     // the process works, but without a seccomp filter
};

struct wf_parser_health wf_parser_health(void);

#endif
