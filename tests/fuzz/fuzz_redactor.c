// SPDX-License-Identifier: Apache-2.0
// links: wf_pager
// The first line is a text to redact from the rest. Valid UTF-8 stays valid, and long strings do not grow.
#include <string.h>

#include "base/assert.h"
#include "base/text/utf8.h"
#include "domain/pager/redactor.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const uint8_t *newline = size > 0 ? memchr(data, '\n', size) : NULL;
    Wf__SweepText text = WF__SWEEP_TEXT__INIT, *texts[] = {&text};
    uint64_t name = wf_name_fingerprint("Ada", 3);
    Wf__Sweep sweep = WF__SWEEP__INIT;
    struct wf_redactor redactor;
    struct wf_arena arena;

    if (!newline)
        return 0;
    wf_arena_init_sure(&arena);
    size_t len = size - (size_t)(newline - data) - 1;
    char *rest = wf_arena_copy(&arena, newline + 1, len);
    text.text = wf_arena_copy(&arena, data, (size_t)(newline - data));
    text.word = size % 2 == 1;
    sweep.texts = texts;
    sweep.names = &name;
    sweep.n_texts = sweep.n_names = 1;
    wf_redactor_init(&redactor, &sweep);
    const char *result = wf_redactor_replace(&redactor, &arena, rest);
    WF_ASSERT(!result || strlen(result) <= (len > 100 ? len : 100));
    WF_ASSERT(!result || !wf_utf8_valid((const char *)data, size) ||
              wf_utf8_valid(result, strlen(result)));
    wf_redactor_mask_message(&redactor, &arena, (uint8_t *)rest, len);
    wf_arena_free(&arena);
    return 0;
}
