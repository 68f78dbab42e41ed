// SPDX-License-Identifier: Apache-2.0
// Splits sentences into words and matches patterns of words, for the check of drafts (html/site/draft.h).
// ASCII letters are compared in lower case, other characters as they are. No locale, no allocation.
//
// A pattern has elements separated by single spaces:
//     back|online   one word out of these; fail* matches by prefix
//     ?the          the word, or nothing
//     &current|old  up to four words out of these
//     _             up to three words of any kind
//     :             no word: the next word follows a colon
//     #span #clock #day #who   a span of time, a time of day, a day, a provider
#ifndef WF_API_WORDS_H
#define WF_API_WORDS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum { WF_SENTENCE_WORDS = 200 }; // a longer sentence is checked in parts

struct wf_word {
    uint32_t start; // offset in the text
    uint32_t end;
    char text[22];  // lower-case, truncated, with a typographic apostrophe as '
    uint8_t clause; // commas, "and", "or" and "but" begin a new clause
    bool colon;     // the word follows a colon
};

struct wf_sentence {
    struct wf_word words[WF_SENTENCE_WORDS];
    int n;
};

// Reads the next sentence from text[*at..len) and moves *at behind it. False at the end of the
// text.
bool wf_sentence_next(const char *text, size_t len, size_t *at, struct wf_sentence *s);

// Matches a pattern at word i. Returns the index after the match, or -1.
int wf_words_match(const struct wf_sentence *s, const char *pattern, int i);

// True if word i is one of the alternatives, such as "not|no|never".
bool wf_word_is(const struct wf_sentence *s, const char *alternatives, int i);

// True if one of the n words before i (after i if n is negative) is one of the alternatives.
bool wf_word_near(const struct wf_sentence *s, const char *alternatives, int i, int n);

#endif
