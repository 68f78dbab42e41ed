// SPDX-License-Identifier: Apache-2.0
// Base64 (RFC 4648). Pure functions, any thread.
#ifndef WF_RPC_BASE64_H
#define WF_RPC_BASE64_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/buf.h"

// Appends n bytes as base64 in the standard alphabet, filled up with '=' if padded. Returns the
// same as wf_buf_append().
int wf_base64_put(struct wf_buf *out, const uint8_t *data, size_t n, bool padded);

// Writes n bytes in the alphabet for URLs, without padding and with a NUL: (4 * n + 2) / 3 + 1 bytes.
// Returns out.
char *wf_base64_url(const uint8_t *data, size_t n, char *out);

// The largest number of bytes that n characters decode to.
#define WF_BASE64_DECODED_MAX(n) (((n) + 3) / 4 * 3)

// Decodes either alphabet, padded or not, into out (WF_BASE64_DECODED_MAX(n) bytes). Returns the
// number of bytes, or -1 if the text is not base64. It calls no library, because the state machine
// checks logos with it, and its verdict must not depend on a library's version.
long wf_base64_decode(const char *s, size_t n, uint8_t *out);

#endif
