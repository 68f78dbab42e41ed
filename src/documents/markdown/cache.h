// SPDX-License-Identifier: Apache-2.0
// The node's rendered Markdown by the hash of its text, and each reader's queue of missing texts.
// Only src/documents/markdown includes this. Nothing here waits for the parser process.
#ifndef WF_MARKDOWN_CACHE_H
#define WF_MARKDOWN_CACHE_H

#include <glib.h>
#include <stdbool.h>

#include "base/clock.h"

// Any thread. Returns a reference to the rendering (documents/markdown/rendering.h). Returns NULL if the text
// cannot be rendered, or is not rendered yet; after wf_markdown_begin(), it is then queued.
GBytes *wf_markdown_cache_get(const char *text);

// The remaining functions are for the one thread that renders.
struct wf_markdown_queue;

// Texts are queued only while wake is set. It is called when there are new texts. NULL drops the queues.
void wf_markdown_cache_accept(void (*wake)(void));
// Returns the queue whose turn it is, or NULL.
struct wf_markdown_queue *wf_markdown_cache_turn(void);
// Returns the queue's first text that is not cached. If there is none, frees the queue and returns NULL.
const char *wf_markdown_cache_next(struct wf_markdown_queue *q);
// Stores the result for that text, and takes over the reference. NULL records a failure until retry_at.
void wf_markdown_cache_put(struct wf_markdown_queue *q, GBytes *rendering, wf_mono_ns retry_at);
// Drops all renderings and queues.
void wf_markdown_cache_clear(void);

#endif
