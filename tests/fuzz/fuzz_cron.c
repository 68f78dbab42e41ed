// SPDX-License-Identifier: Apache-2.0
// links: wf_pager
// A heartbeat's cron expression. Runs must advance, also across a clock change.
#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "domain/pager/time/cron.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const struct wf_zone zone = {
        3, {{0, 3600000}, {1806195600000, 7200000}, {1824944400000, 3600000}}};
    char *text = strndup(size ? (const char *)data : "", size);
    wf_unix_ms time = zone.parts[1 + size % 2].from - 90000;
    struct wf_cron cron;
    bool valid = text && !wf_cron_parse(text, &cron);

    for (int i = 0; valid && i < 4; i++) {
        wf_unix_ms next = wf_cron_next(&cron, &zone, time);
        WF_ASSERT(next > time && next % 60000 == 0);
        WF_ASSERT(wf_cron_next(&cron, &zone, next - 1) == next);
        time = next;
    }
    free(text);
    return 0;
}
