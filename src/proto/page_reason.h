// SPDX-License-Identifier: Apache-2.0
// Why a person is paged: PageReason, and the released sentence for it in PagedPerson.why. Pure, any thread.
#ifndef WF_PROTO_PAGE_REASON_H
#define WF_PROTO_PAGE_REASON_H

#include "base/arena.h"
#include "watchfire/v1/alert.pb-c.h"

// Returns a copy in the arena, whose unset strings are empty. The strings stay borrowed.
Wf__PageReason *wf_page_reason_copy(struct wf_arena *a, const Wf__PageReason *given);
// WF_PAGE_REASON(arena, ON_CALL, .name = "ops")
#define WF_PAGE_REASON(a, ...)                                                                     \
    wf_page_reason_copy(a, &(Wf__PageReason){.kind = WF__PAGE_REASON_KIND__##__VA_ARGS__})

// Returns "step 2, on call in ops", or "" for NULL. These sentences are replicated, so they never change.
const char *wf_page_reason_sentence(struct wf_arena *a, const Wf__PageReason *reason);

// Records from before schema 7, and chat messages, have only the sentence. This converts it, into the buffer.
// Returns NULL if the text is no such sentence.
struct wf_page_reason_buffer {
    Wf__PageReason reason;
    char text[512];
};
const Wf__PageReason *wf_page_reason_convert(const char *sentence,
                                             struct wf_page_reason_buffer *buffer);

static inline const Wf__PageReason *wf_page_reason_of(const Wf__PagedPerson *p,
                                                      struct wf_page_reason_buffer *buffer)
{
    return p->reason ? p->reason : wf_page_reason_convert(p->why, buffer);
}

#endif
