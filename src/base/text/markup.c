// SPDX-License-Identifier: Apache-2.0
#include "base/text/markup.h"

#include <string.h>

#include "base/text/utf8.h"

static const char *in_place_of(uint32_t code)
{
    static const char *const names[] = {['\n'] = "\n",    ['"'] = "&quot;", ['&'] = "&amp;",
                                        ['\''] = "&#39;", ['<'] = "&lt;",   ['>'] = "&gt;"};
    if (code < sizeof names / sizeof *names && names[code])
        return names[code];
    if (code >= 0xfffd && code <= 0xffff) // an invalid byte, or no character of XML
        return "?";
    return wf_utf8_is_control(code) ? " " : NULL;
}

bool wf_markup_text(struct wf_buf *out, const char *text, size_t max)
{
    for (size_t left = strlen(text), n; left > 0; text += n, left -= n) {
        uint32_t code;
        n = wf_utf8_next(text, left, &code);
        const char *other = in_place_of(code);
        size_t len = other ? strlen(other) : n;
        if (len > max) {
            wf_buf_puts(out, "…");
            return false;
        }
        wf_buf_append(out, other ? other : text, len);
        max -= len;
    }
    return true;
}
