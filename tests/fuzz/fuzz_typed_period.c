// SPDX-License-Identifier: Apache-2.0
// links: wf_pager
// The bytes as the days and times of a chat command. A period ends at a word, and comes back from its value unchanged.
#include <string.h>

#include "base/assert.h"
#include "domain/pager/delivery/chat_command.h"
#include "domain/pager/time/typed_period.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const wf_local_ms now = 1800000000000;
    struct wf_local_period local;
    struct wf_chat_period back;
    Wf__ChatValue **values = nullptr;
    struct wf_arena a;
    size_t n = 0;

    wf_arena_init_sure(&a);
    const char *text = size > 0 ? wf_arena_copy(&a, data, size) : "";
    size_t length = wf_period_read(text, now, &local);
    WF_ASSERT(length <= strlen(text));
    WF_ASSERT(length == 0 || !text[length] || strchr(", \t\r\n", text[length - 1]));
    wf_chat_period_add(&a, &values, &n, text, length,
                       (struct wf_chat_period){local.from, local.until, local.has_end});
    if (wf_chat_period_at(values, n, text, &back) > 0)
        WF_ASSERT(back.from == local.from && back.until == local.until);
    values[0]->value = text; // a form can send any value
    WF_ASSERT(wf_chat_period_at(values, n, text, &back) <= strlen(text));
    wf_arena_free(&a);
    return 0;
}
