// SPDX-License-Identifier: Apache-2.0
#include "daemon/admin/restored_suppressions.h"

#include "query/alerts/restored_suppressions.h"

// A failure to read them must not keep the pager down.
char *wf_restored_suppressions_warning(struct wf_state *state)
{
    struct wf_suppression *first = nullptr;
    struct wf_state_reader *reader;
    struct wf_arena arena;
    struct wf_err err;
    uint8_t head[WF_HASH_SIZE];
    GString *text = g_string_new(nullptr);
    wf_unix_ms now = wf_clock_unix_ms(), newest = wf_state_head(state, head);
    wf_arena_init_sure(&arena);
    int rc = wf_state_reader_open(&reader, state, &err);
    if (rc == WF_OK) {
        rc =
            wf_state_restored_suppressions(reader, &arena, MAX(now, newest + 1), now, &first, &err);
        wf_state_reader_close(reader);
    }
    if (rc != WF_OK) {
        g_string_printf(text, "Warning: cannot list the restored silences and maintenance: %s\n\n",
                        err.msg);
    } else if (first) {
        g_string_append(text, "Warning: these silence alerts again, even if somebody ended them "
                              "after the backup:\n");
        for (const struct wf_suppression *s = first; s; s = s->next)
            g_string_append_printf(text, "  %s\n", s->text);
        g_string_append(text, "After the start, end those that no longer apply, with `watchfire "
                              "maintenance end NAME`\n"
                              "or `watchfire silence delete NAME`.\n\n");
    }
    wf_arena_free(&arena);
    return g_string_free(text, FALSE);
}
