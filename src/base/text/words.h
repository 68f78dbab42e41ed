// SPDX-License-Identifier: Apache-2.0
// Small helpers for text that comes from outside. Pure, any thread.
#ifndef WF_BASE_WORDS_H
#define WF_BASE_WORDS_H

#include "base/arena.h"

// Copies bytes, with "?" for those that are no text.
char *wf_text_of_bytes(struct wf_arena *a, const void *data, size_t len);

// Returns the place of a word among "one two three", from 1 on, whatever its case; 0: none.
int wf_word_among(const char *word, const char *words);

static inline const char *wf_text_or(const char *text, const char *otherwise)
{
    return *text ? text : otherwise;
}

#endif
