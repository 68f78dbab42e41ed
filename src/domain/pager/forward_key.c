// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/forward_key.h"

#include <stdio.h>

const char *wf_forward_key(struct wf_arena *a, int64_t alert, wf_unix_ms opened_at)
{
    return wf_arena_printf(a, "wf-%lld-%06x", (long long)alert, (unsigned)(opened_at & 0xffffff));
}

bool wf_is_forward_key(const char *key)
{
    int time = 0, end = 0;

    (void)sscanf(key, "wf-%*19[0-9]-%n%*6[0-9a-f]%n", &time, &end);
    return end == time + 6 && key[end] == '\0';
}
