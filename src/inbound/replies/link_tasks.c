// SPDX-License-Identifier: Apache-2.0
#include "inbound/replies/link_tasks.h"

#include "html/standalone/frame.h"

enum { TASKS_SHOWN = 3, ADDRESS_MAX = 400 };

void wf_link_put_tasks(struct wf_buf *out, const struct wf_link_view *v, size_t max)
{
    const struct wf_briefing *b = &v->briefing;

    if (b->n_tasks == 0)
        return;
    wf_buf_printf(out, "<section class=\"card body stack tight\"><h2>Your task%s</h2>",
                  b->n_tasks == 1 ? "" : "s");
    for (size_t i = 0; i < b->n_tasks && i < TASKS_SHOWN; i++)
        wf_standalone_put(out, "<p dir=\"auto\">", b->tasks[i]->title, max, "</p>");
    wf_standalone_put(out, "<a href=\"", v->console ? v->console : "", ADDRESS_MAX, "/i/");
    wf_standalone_put(out, "", b->incident->id, ADDRESS_MAX, "?tab=tasks\">");
    if (b->n_tasks > TASKS_SHOWN)
        wf_buf_printf(out, "%zu more in the console", b->n_tasks - TASKS_SHOWN);
    else
        wf_buf_puts(out, "Open the tasks");
    wf_buf_puts(out, "</a></section>\n");
}
