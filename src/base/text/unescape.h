// SPDX-License-Identifier: Apache-2.0
// Reads text whose escaping is not known, in order to search it. Pure, any thread.
#ifndef WF_BASE_UNESCAPE_H
#define WF_BASE_UNESCAPE_H

#include <stddef.h>

// Decodes the first byte of s, which must not be empty: %3D, \u003d, \", &amp;, &quot;, or a byte
// as it is. Never writes a NUL. Returns how many bytes it has read.
size_t wf_unescape_byte(const char *s, char *out);

#endif
