// SPDX-License-Identifier: Apache-2.0
// ParseHolidays. It runs on the pool, in the queue of reports, so that it cannot delay alerts.
#include <stdlib.h>

#include "api/core/context.h"
#include "api/core/pool_call.h"
#include "api/services/rules.h"
#include "holidays/file.h"
#include "pager/time/dates.h"

enum { PARSE_MS = 3000 }; // a real calendar takes a few milliseconds

struct parsing {
    struct wf_pool_call c; // must be first
    int64_t today;
    wf_mono_ns deadline;
};

static bool is_over(void *ctx)
{
    struct parsing *p = ctx;
    return atomic_load_explicit(&p->c.job.stop, memory_order_relaxed) ||
           wf_clock_mono_ns() >= p->deadline;
}

static int parse(struct wf_pool_job *job, struct wf_state_reader *reader, struct wf_arena *arena)
{
    struct parsing *p = (struct parsing *)job;
    Wf__ParseHolidaysResponse response;
    struct wf_arena own;
    (void)reader, (void)arena;

    wf_arena_init_sure(&own);
    p->deadline = wf_clock_mono_ns() + PARSE_MS * 1000000ULL;
    int rc = wf_holidays_read((const void *)wf_call_request(p->c.call), p->today,
                              (struct wf_holidays_limit){is_over, p}, &own, &response, &job->err);
    response.read = &p->c.info.m;
    if (rc == WF_OK)
        wf_call_encode(p->c.call, &response.base, &p->c.response);
    wf_arena_free(&own);
    return rc;
}

void wf_parse_holidays(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                       const Wf__ReadInfo *info)
{
    struct parsing *p = calloc(1, sizeof *p);
    if (p) {
        p->c.job.run = parse;
        p->c.job.done = wf_pool_call_done;
        p->today = wf_api_time(api) / WF_DAY_MS;
    }
    wf_pool_call_submit(api, WF_POOL_REPORTS, p ? &p->c : NULL, call, who, info);
}
