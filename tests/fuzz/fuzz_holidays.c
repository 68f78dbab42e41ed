// SPDX-License-Identifier: Apache-2.0
// links: wf_holidays
// A file of holidays, and a monthly rule. The state machine must accept whatever is read.
#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "base/limits.h"
#include "base/text/utf8.h"
#include "documents/holidays/file.h"
#include "domain/pager/time/dates.h"
#include "domain/pager/time/monthly.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static bool over(void *deadline)
{
    return wf_clock_mono_ns() > *(wf_mono_ns *)deadline;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    Wf__ParseHolidaysRequest q = WF__PARSE_HOLIDAYS_REQUEST__INIT;
    wf_mono_ns deadline = wf_clock_mono_ns() + 1000000000;
    char *text = strndup(size ? (const char *)data : "", size), stored[WF_VALUE_SIZE];
    Wf__ParseHolidaysResponse r;
    struct wf_holiday_days days;
    struct wf_monthly rule;
    struct wf_arena arena;
    struct wf_err err;

    WF_ASSERT(!wf_monthly_normalize(text, stored) || wf_monthly_parse(stored, &rule));
    free(text);
    q.content = (ProtobufCBinaryData){size, (uint8_t *)(uintptr_t)data};
    wf_arena_init_sure(&arena);
    if (wf_holidays_read(&q, 21000, (struct wf_holidays_limit){over, &deadline}, &arena, &r,
                         &err) == WF_OK) {
        WF_ASSERT(r.n_holidays <= WF_CALENDAR_HOLIDAYS_MAX);
        for (size_t i = 0; i < r.n_holidays; i++) {
            const char *name = r.holidays[i]->name;
            WF_ASSERT(!wf_holiday_days(r.holidays[i], &days));
            WF_ASSERT(strlen(name) <= WF_NAME_MAX && wf_utf8_valid(name, strlen(name)));
        }
    }
    wf_arena_free(&arena);
    return 0;
}
