// SPDX-License-Identifier: Apache-2.0
#include "config/code/lines.h"

#include <glib.h>
#include <string.h>

#include "base/text/bom.h"

struct wf_lines wf_lines_of(struct wf_bytes text)
{
    return (struct wf_lines){.rest = wf_bom_skip(text)};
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
