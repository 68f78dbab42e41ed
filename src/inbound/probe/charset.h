// SPDX-License-Identifier: Apache-2.0
// Finds the character set of an HTTP body. Pure function, any thread.
#ifndef WF_PROBE_CHARSET_H
#define WF_PROBE_CHARSET_H

#include "base/buf.h"

enum { WF_CHARSET_PREFIX = 4096 }; // how much of a body is searched for a declaration

// Looks at the byte order mark, then at the Content-Type header, then at a <meta> tag or XML
// declaration. Returns a name for iconv_open(), or NULL for UTF-8 and for unknown or missing names.
const char *wf_charset_detect(const char *content_type, struct wf_bytes prefix);

#endif
