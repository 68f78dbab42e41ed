// SPDX-License-Identifier: Apache-2.0
// The classes of characters that the scanners of domain/wording/filter.h share.
#ifndef WF_WORDING_FILTER_CHARS_H
#define WF_WORDING_FILTER_CHARS_H

#include <ctype.h>
#include <string.h>

#include "base/text/words.h"

#define DIGITS "0123456789"
#define BLANKS " \t\r\n"
#define QUOTES "\"'`"

enum { NAME_MAX_READ = 128, WORD_SIZE = 24 };

static inline bool is_one_of(char c, const char *set)
{
    return c && strchr(set, c);
}

static inline bool is_alnum(char c)
{
    return isalnum((unsigned char)c);
}

static inline bool is_word_character(char c)
{
    return is_alnum(c) || c == '-' || c == '_';
}

static inline bool is_name_character(char c)
{
    return is_word_character(c) || c == '.';
}

static inline size_t count_of(const char *s, size_t n, int (*is)(int))
{
    size_t count = 0;

    for (size_t i = 0; i < n; i++)
        count += is((unsigned char)s[i]) != 0;
    return count;
}

static inline bool is_plain_word(const char *s, size_t n)
{
    return count_of(s, n, isalpha) == n;
}

static inline bool is_among(const char *s, size_t n, const char *words)
{
    char word[WORD_SIZE];

    if (n == 0 || n >= sizeof word)
        return false;
    *(char *)mempcpy(word, s, n) = '\0';
    return wf_word_among(word, words) > 0;
}

// True if the text begins with "name=" or "name:". The name may have quotes.
static inline bool begins_pair(const char *s)
{
    size_t n = 0;

    s += is_one_of(*s, QUOTES);
    while (n < NAME_MAX_READ && is_name_character(s[n]))
        n++;
    return n > 0 && is_one_of(s[n + is_one_of(s[n], QUOTES)], "=:");
}

static inline bool is_cut_here(const char *s)
{
    return strncmp(s, "...", strlen("...")) == 0 || strncmp(s, "…", strlen("…")) == 0;
}

#endif
