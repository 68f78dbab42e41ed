// SPDX-License-Identifier: Apache-2.0
// Reads text with a byte order mark, as Notepad, PowerShell and Excel save it. Any thread.
#ifndef WF_BASE_BOM_H
#define WF_BASE_BOM_H

#include <stdio.h>

#include "base/buf.h"
#include "base/result.h"

#define WF_UTF8_BOM "\xEF\xBB\xBF"

// Returns the text without UTF-8's mark. It calls no library, so the state machine may use it.
struct wf_bytes wf_bom_skip(struct wf_bytes text);

// Returns "UTF-16LE" or "UTF-16BE" if the text begins with that encoding's mark, or else NULL.
const char *wf_bom_utf16(struct wf_bytes text);

// Converts marked text to UTF-8 without a mark. Other text and damaged UTF-16 stay as they are. Leaves no
// copy in memory, because the text may be a secret. Sets text->failed if the result is too large.
void wf_bom_decode(struct wf_buf *text);

// wf_file_read(), followed by wf_bom_decode(). If `in` is NULL, "-" is a file's name.
int wf_text_file_read(const char *path, FILE *in, struct wf_buf *out, struct wf_err *err);

#endif
