// SPDX-License-Identifier: Apache-2.0
// Lets an event loop postpone a response or a message until its Markdown is rendered, without blocking.
//
//     wf_markdown_begin(&job->wait, reader);
//     compose(job);
//     if (!wf_markdown_postpone())
//         send(job);
//     if (wf_markdown_end())
//         ... do it all again when wf_markdown_ready(&job->wait)
//
// Work is postponed for WF_MARKDOWN_WAIT_MS at most, and never while the parser process is known to be
// broken. Any thread; the calls from begin to end apply to the calling thread. cache.c implements this.
#ifndef WF_MARKDOWN_WAIT_H
#define WF_MARKDOWN_WAIT_H

#include <stdbool.h>
#include <stdint.h>

#include "base/clock.h"

// Zeroed for each piece of work. It owns nothing, so the work can be dropped at any time.
struct wf_markdown_wait {
    bool api_call; // set by the caller; see WF_MARKDOWN_CALL_CACHE_BYTES
    bool postponed;
    unsigned tries;
    uint64_t reader;
    uint64_t ticket; // of the last text that the work needs; 0: none is missing
    wf_mono_ns deadline;
    struct wf_markdown_wait *outer;
};

// reader identifies who needs the texts, such as a user or a provider. Readers take turns.
void wf_markdown_begin(struct wf_markdown_wait *w, uint64_t reader);
// Requests a text that the work will show later.
void wf_markdown_request(const char *text);
// True if a text was missing and is worth waiting for. The caller must then discard what it composed.
bool wf_markdown_postpone(void);
// True if wf_markdown_postpone() has returned true.
bool wf_markdown_end(void);
// False while postponed work should go on waiting. Poll it on the loop's beat.
bool wf_markdown_ready(const struct wf_markdown_wait *w);

#endif
