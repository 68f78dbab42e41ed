// SPDX-License-Identifier: Apache-2.0
#include "config/code/lines.h"

#include <glib.h>
#include <string.h>

struct wf_lines wf_lines_of(struct wf_bytes text)
{
    if (text.len >= 3 && memcmp(text.data, "\xEF\xBB\xBF", 3) == 0)
        text = (struct wf_bytes){text.data + 3, text.len - 3};
    return (struct wf_lines){.rest = text};
}

bool wf_lines_next(struct wf_lines *l)
{
    for (l->len = 0; l->len == 0 && l->rest.len > 0; l->number++) {
        const uint8_t *end = memchr(l->rest.data, '\n', l->rest.len);
        l->text = (const char *)l->rest.data;
        l->len = end ? (size_t)(end - l->rest.data) + 1 : l->rest.len;
        l->rest = (struct wf_bytes){l->rest.data + l->len, l->rest.len - l->len};
        while (l->len > 0 && g_ascii_isspace(l->text[l->len - 1]))
            l->len--;
    }
    return l->len > 0;
}

void wf_lines_to_utf8(struct wf_buf *text)
{
    gsize len = 0;
    bool utf16 = text->len >= 2 &&
                 (memcmp(text->data, "\xFF\xFE", 2) == 0 || memcmp(text->data, "\xFE\xFF", 2) == 0);
    g_autofree char *converted = utf16 ? g_convert((const char *)text->data, (gssize)text->len,
                                                   "UTF-8", "UTF-16", NULL, &len, NULL)
                                       : NULL;
    if (!converted)
        return;
    text->len = 0;
    (void)wf_buf_append(text, converted, len);
}
