// SPDX-License-Identifier: Apache-2.0
#include "config/code/import_notes.h"

static int by_topic(const void *a, const void *b)
{
    return (int)(*(Wf__ImportNote *const *)a)->topic - (int)(*(Wf__ImportNote *const *)b)->topic;
}

void wf_import_notes_finish(struct wf_setup *s)
{
    g_autoptr(GPtrArray) sorted = g_ptr_array_new();

    for (size_t i = 0; i < s->report->n_notes; i++)
        g_ptr_array_add(sorted, s->report->notes[i]);
    g_ptr_array_sort(sorted, by_topic); // stable
    g_ptr_array_set_size(s->remarks, 0);
    for (unsigned i = 0; i < sorted->len; i++) {
        const Wf__ImportNote *note = s->report->notes[i] = sorted->pdata[i];
        GString *line = g_string_new("");
        for (size_t k = 0; k < note->n_subjects; k++)
            g_string_append_printf(line, "%s%s", note->subjects[k],
                                   k + 1 < note->n_subjects ? ", " : ": ");
        g_string_append(line, note->text);
        g_ptr_array_add(s->remarks, g_string_free(line, false));
    }
}
