// SPDX-License-Identifier: Apache-2.0
// Matchers as users type them. What is accepted must be readable, and stable, in its stored form.
// links: wf_pager
#include <stdint.h>
#include <string.h>

#include "base/assert.h"
#include "base/text/utf8.h"
#include "domain/pager/match/matcher.h"
#include "domain/pager/match/matcher_syntax.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct wf_matcher m;
    struct wf_arena a;
    size_t n = 1;

    if (size == 0 || !wf_utf8_valid((const char *)data, size))
        return 0;
    wf_arena_init_sure(&a);
    const char *text = wf_arena_copy(&a, (const char *)data, size), **list = &text;
    (void)wf_matcher_warning(&a, text);
    bool accepted = !wf_matchers_normalize(&a, &list, &n);
    for (size_t i = 0; accepted && i < n && strlen(list[i]) <= WF_MATCHERS_BYTES; i++) {
        const char **again = &list[i];
        WF_ASSERT(!wf_matcher_read(list[i], &m));
        WF_ASSERT(!wf_matchers_normalize(&a, &again, &(size_t){1}) && again[0] == list[i]);
    }
    wf_arena_free(&a);
    return 0;
}
