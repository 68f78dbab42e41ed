// SPDX-License-Identifier: Apache-2.0
#include "inbound/intake/key_mask.h"

#include <glib.h>
#include <string.h>

#include "base/hash.h"
#include "proto/fields.h"

enum {
    FRAGMENT_MIN = 16, // half of the shortest key
    UNCUT_MAX = 60,    // no limit cuts a text to this length; a short label may resemble a key
};

static void put_mask(char *at, size_t n, const char *key)
{
    static const char prefix[] = "masked_key_";
    uint8_t hash[WF_HASH_SIZE];
    char hex[WF_HASH_HEX_SIZE];

    wf_hash_pair(prefix, strlen(prefix), key, strlen(key), hash);
    wf_hex(hash, sizeof hash, hex);
    memcpy(at, prefix, sizeof prefix - 1);
    for (size_t i = sizeof prefix - 1; i < n; i++)
        at[i] = hex[i % (sizeof hex - 1)];
}

// Returns how many bytes at the start of two strings are equal.
static size_t common_length(const char *a, const char *b)
{
    size_t n = 0;

    while (a[n] && g_ascii_tolower(a[n]) == g_ascii_tolower(b[n]))
        n++;
    return n;
}

static bool ends_line(const char *s)
{
    return !*s || *s == '\n' || g_str_has_prefix(s, "…");
}

// Finds the first FRAGMENT_MIN bytes of fragment, ignoring case. strcasestr() would take longer to
// prepare its search than this takes for a typical label.
static const char *find_fragment(const char *text, const char *fragment)
{
    const char first[] = {g_ascii_tolower(*fragment), g_ascii_toupper(*fragment), '\0'};

    while ((text = strpbrk(text, first)) && g_ascii_strncasecmp(text, fragment, FRAGMENT_MIN) != 0)
        text++;
    return text;
}

// Finds the key, or its start before a cut. *n is the length of what was found.
static const char *find_start(const char *text, const char *key, bool may_be_cut, size_t *n)
{
    for (; (text = find_fragment(text, key)); text++) {
        *n = common_length(text, key);
        if (!key[*n] || (may_be_cut && ends_line(text + *n)))
            return text;
    }
    return NULL;
}

// Finds the key's end at the start of a line. Of a job's output, only the end is kept.
static const char *find_end(const char *text, const char *key, size_t *n)
{
    size_t len = strlen(key);

    for (const char *p = text; (p = find_fragment(p, key + len - FRAGMENT_MIN)); p++) {
        const char *line = p;
        for (*n = FRAGMENT_MIN; *n < len && line > text && line[-1] != '\n'; ++*n)
            line--;
        if (*n < len && common_length(line, key + len - *n) == *n)
            return line;
    }
    return NULL;
}

const char *wf_key_mask_text(struct wf_arena *a, const char *key, const char *text)
{
    size_t len = strnlen(text, UNCUT_MAX + 1), n;
    bool may_be_cut = len > UNCUT_MAX;
    char *copy = NULL;

    if (len < FRAGMENT_MIN || strnlen(key, FRAGMENT_MIN) < FRAGMENT_MIN)
        return text;
    for (const char *p = text; (p = find_start(p, key, may_be_cut, &n)); p += n) {
        copy = copy ? copy : wf_arena_text(a, text);
        put_mask(copy + (p - text), n, key);
    }
    for (const char *p = text; may_be_cut && (p = find_end(p, key, &n)); p += n) {
        copy = copy ? copy : wf_arena_text(a, text);
        put_mask(copy + (p - text), n, key);
    }
    return copy ? copy : text;
}

// NOLINTNEXTLINE(misc-no-recursion): the node builds these messages, with three levels at most
void wf_key_mask_message(struct wf_arena *a, const char *key, ProtobufCMessage *m)
{
    for (struct wf_field_iter it = wf_fields_of(m); wf_field_next(&it);) {
        if (it.nested)
            wf_key_mask_message(a, key, it.nested);
        else
            *it.text = wf_key_mask_text(a, key, *it.text);
    }
}
