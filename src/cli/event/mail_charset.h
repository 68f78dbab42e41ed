// SPDX-License-Identifier: Apache-2.0
// Converts an email's text to UTF-8 with GMime. Devices often name no character set or a wrong one, so the
// label is only a hint. Requires g_mime_init(); g_free() the results.
#ifndef WF_CLI_MAIL_CHARSET_H
#define WF_CLI_MAIL_CHARSET_H

#include "base/buf.h"

// label may be NULL. The result has no NUL and no carriage return.
char *wf_mail_to_utf8(struct wf_bytes text, const char *label);
// Decodes a header's unfolded value, with its encoded words (RFC 2047). GMime's own
// g_mime_utils_header_decode_text() cuts valid subjects: 3.2.13 drops the words after a padded base64 word.
char *wf_mail_header_to_utf8(const char *value);
// Returns the length of the encoded word with which the text begins, or 0.
size_t wf_mail_encoded_word_length(const char *text);

#endif
