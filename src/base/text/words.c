// SPDX-License-Identifier: Apache-2.0
#include "base/text/words.h"

#include <string.h>
#include <strings.h>

#include "base/text/utf8.h"

char *wf_text_of_bytes(struct wf_arena *a, const void *data, size_t len)
{
    char *s = wf_arena_copy(a, len ? data : "", len);
    for (size_t i = 0; (i += wf_utf8_valid_prefix(s + i, len - i)) < len;)
        s[i] = '?';
    return s;
}

int wf_word_among(const char *word, const char *words)
{
    size_t len = strlen(word), n;
    for (int place = 1; *words; place++, words += n + (words[n] == ' ')) {
        n = strcspn(words, " ");
        if (n == len && strncasecmp(word, words, n) == 0)
            return place;
    }
    return 0;
}
