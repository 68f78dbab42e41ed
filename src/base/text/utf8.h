// SPDX-License-Identifier: Apache-2.0
// Checks and repairs text. Valid text here is well-formed UTF-8 (RFC 3629) without NUL.
#ifndef WF_BASE_UTF8_H
#define WF_BASE_UTF8_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

// Returns the length of the longest valid prefix of s[0..n), or n if all is valid. Overlong forms,
// surrogates, code points past U+10FFFF and NUL end the prefix.
size_t wf_utf8_valid_prefix(const char *s, size_t n);

bool wf_utf8_valid(const char *s, size_t n);

// Removes invalid bytes, such as half of a cut character or bytes of another encoding.
void wf_utf8_mend(char *s);

// Copies as many whole characters of s as fit into size bytes, including the NUL.
void wf_utf8_copy(char *out, size_t size, const char *s);

// Reads the character at s and returns its length in bytes. An invalid byte gives U+FFFD and length
// 1. Requires n > 0.
size_t wf_utf8_next(const char *s, size_t n, uint32_t *code);

// True if a character controls a terminal, begins a line, or changes the text direction: the
// controls C0, DEL and C1, the separators U+2028 and U+2029, and the embeddings, overrides and
// isolates of right-to-left text.
bool wf_utf8_is_control(uint32_t code);

// True if nobody sees the character, or takes it for a plain blank: two texts can look alike and
// differ in these.
bool wf_utf8_is_hidden(uint32_t code);

// Returns the number of code points. Requires valid UTF-8.
size_t wf_utf8_length(const char *s, size_t n);

#endif
