// SPDX-License-Identifier: Apache-2.0
// The field "search" of list requests. A row matches if each word occurs in one of its top-level
// text fields. A search in double quotes must equal the name or display name. Case is ignored.
#ifndef WF_STATE_LIST_SEARCH_H
#define WF_STATE_LIST_SEARCH_H

#include <protobuf-c/protobuf-c.h>
#include <stdbool.h>

#include "base/limits/reports.h"
#include "base/result.h"
#include "proto/arena.h"

struct wf_list_search {
    const char **words; // in lower case; none: every row matches
    size_t n_words;
    bool exact, ascii;
    size_t rows, bytes; // searched so far
};

// Parses the request's search, if it has one, into the arena. INVALID_ARGUMENT: it is too long.
int wf_list_search_begin(struct wf_list_search *s, struct wf_arena *a,
                         const ProtobufCMessage *request, struct wf_err *err);

bool wf_list_search_matches(struct wf_list_search *s, const ProtobufCMessage *row);

// True when one call has searched enough. Its page then ends, even if it is empty.
bool wf_list_search_exhausted(const struct wf_list_search *s);

#endif
