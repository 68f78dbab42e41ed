// SPDX-License-Identifier: Apache-2.0
// The names and values of headers that the answer to nearly every call has. A header that points to
// one of them is not checked or copied on its way out. Immutable; any thread.
#ifndef WF_HTTP_USUAL_H
#define WF_HTTP_USUAL_H

#include <stdbool.h>
#include <stdint.h>

#include "base/arena.h"

struct wf_usual_texts {
    char status[sizeof ":status"], ok[sizeof "200"];
    char content_type[sizeof "content-type"], grpc[sizeof "application/grpc"];
    char grpc_status[sizeof "grpc-status"], zero[sizeof "0"];
    char index[sizeof "watchfire-index"];
};

extern const struct wf_usual_texts wf_usual;

// True if the text is a member of wf_usual. An equal text elsewhere is not.
static inline bool wf_is_usual(const char *text)
{
    return (uintptr_t)text - (uintptr_t)&wf_usual < sizeof wf_usual;
}

// Returns a text that lasts as long as the arena: a usual one itself, or else a copy. NULL if the
// arena is full.
const char *wf_usual_or_copy(struct wf_arena *a, const char *text);

#endif
