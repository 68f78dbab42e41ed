// SPDX-License-Identifier: Apache-2.0
// What rows and events hold in place of a private incident's text: "Private incident #" and 32 hexadecimal
// digits of a salted hash. Pure, any thread.
#ifndef WF_PROTO_PLACEHOLDER_H
#define WF_PROTO_PLACEHOLDER_H

#include <stdbool.h>
#include <string.h>

#define WF_PRIVATE_TEXT       "Private incident"
#define WF_PLACEHOLDER_PREFIX WF_PRIVATE_TEXT " #"

enum {
    WF_PLACEHOLDER_DIGITS = 32,
    WF_PLACEHOLDER_PREFIX_LEN = sizeof WF_PLACEHOLDER_PREFIX - 1,
    WF_PLACEHOLDER_LEN = WF_PLACEHOLDER_PREFIX_LEN + WF_PLACEHOLDER_DIGITS,
};

static inline bool wf_starts_with_placeholder(const char *s)
{
    return *s == WF_PLACEHOLDER_PREFIX[0] &&
           strncmp(s, WF_PLACEHOLDER_PREFIX, WF_PLACEHOLDER_PREFIX_LEN) == 0 &&
           strspn(s + WF_PLACEHOLDER_PREFIX_LEN, "0123456789abcdef") >= WF_PLACEHOLDER_DIGITS;
}

// False if a packed message has no placeholder.
static inline bool wf_may_have_placeholder(const void *packed, size_t len)
{
    return len > 0 && memmem(packed, len, WF_PLACEHOLDER_PREFIX, WF_PLACEHOLDER_PREFIX_LEN);
}

#endif
