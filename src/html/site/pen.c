// SPDX-License-Identifier: Apache-2.0
#include "html/site/pen.h"

#include <stdarg.h>
#include <string.h>

#include "base/assert.h"
#include "base/text/markup.h"
#include "base/text/span.h"

void wf_put(const struct wf_pen *p, const char *markup, ...)
{
    va_list args;
    va_start(args, markup);
    for (const char *at; (at = strchr(markup, '%')); markup = at + 2) {
        wf_buf_append(p->out, markup, (size_t)(at - markup));
        WF_ASSERT(at[1] == 's' || at[1] == 'u');
        if (at[1] == 's')
            wf_markup_text(p->out, va_arg(args, const char *), SIZE_MAX);
        else
            wf_buf_printf(p->out, "%u", va_arg(args, unsigned));
    }
    va_end(args);
    wf_buf_puts(p->out, markup);
}

const char *wf_pen_stamp(const struct wf_pen *p, wf_unix_ms t)
{
    return wf_rfc3339(t / 1000 * 1000, wf_arena_alloc(p->arena, WF_RFC3339_SIZE));
}

const char *wf_pen_duration(const struct wf_pen *p, int64_t ms)
{
    return wf_arena_text(p->arena, WF_SPAN_AS(ms, WF_SPAN_ELAPSED));
}

const char *wf_pen_url(const struct wf_pen *p, const Wf__Bulletin *b)
{
    return wf_arena_printf(p->arena, "%s/incidents/%u", p->facts->site->url, (unsigned)b->story);
}
