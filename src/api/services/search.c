// SPDX-License-Identifier: Apache-2.0
#include "api/services/search.h"

#include <stdio.h>
#include <stdlib.h>

#include "api/core/context.h"
#include "api/core/pool_call.h"
#include "api/core/write.h"
#include "api/core/zones.h"
#include "api/services/rules.h"
#include "proto/fields.h"
#include "query/preview/change_plan.h"
#include "query/wording/descriptions.h"
#include "query/reports/report.h"
#include "query/search/search.h"
#include "watchfire/v1/log.pb-c.h"

// A search, a report or a plan.
struct search {
    struct wf_pool_call c; // must be first
    struct wf_principal who;
    wf_unix_ms asked_at;
    bool index_behind; // the search has left events that are not indexed
    struct wf_change_plan plan;
    size_t command_len;
    uint8_t command[]; // of PlanChanges: the command to simulate
};

struct wf_indexer {
    struct wf_pool_job job; // must be first
    struct wf_api *api;
    bool behind; // result of the job
    bool wanted; // the last search or job has left events that are not indexed
};

// --- on the pool ---------------------------------------------------------------------------------

struct deadline {
    const struct wf_pool_job *job;
    wf_mono_ns at;
};

static bool over(void *ctx)
{
    const struct deadline *d = ctx;
    wf_work_progress(); // a plan may run for longer than WF_HANG_SLOW
    return atomic_load_explicit(&d->job->stop, memory_order_relaxed) || wf_clock_mono_ns() >= d->at;
}

// The limit is valid until the end of the enclosing block.
#define LIMIT(job, ms)                                                                             \
    ((struct wf_state_limit){over, &(struct deadline){job, wf_clock_mono_ns() + (ms)*1000000ull}})

static void encode(struct search *q, ProtobufCMessage *response)
{
    *(Wf__ReadInfo **)wf_field_at(response, "read") = &q->c.info.m;
    wf_call_encode(q->c.call, response, &q->c.response);
}

static int fill_index(struct wf_pool_job *job, struct wf_state_reader *reader, bool *behind)
{
    bool complete = true;
    int rc = wf_state_give_way(reader, &job->err);
    if (rc == WF_OK)
        rc = wf_state_index(reader, &LIMIT(job, WF_SEARCH_MS), &complete, &job->err);
    *behind = !complete;
    return rc;
}

static int run_indexer(struct wf_pool_job *job, struct wf_state_reader *reader,
                       struct wf_arena *arena)
{
    (void)arena;
    return fill_index(job, reader, &((struct wf_indexer *)job)->behind);
}

static int run_search(struct wf_pool_job *job, struct wf_state_reader *reader,
                      struct wf_arena *arena)
{
    struct search *q = (struct search *)job;
    const Wf__SearchEventsRequest *request = (const void *)wf_call_request(q->c.call);
    ProtobufCMessage *response;
    (void)arena;
    int rc = fill_index(job, reader, &q->index_behind);
    if (rc == WF_OK)
        rc = wf_state_search_for(reader, &q->who, &request->base, &LIMIT(job, WF_SEARCH_MS),
                                 &response, &job->err);
    if (rc != WF_OK)
        return rc;
    wf_state_describe(reader, NULL, response,
                      wf_zone_named(request->read ? request->read->time_zone : ""));
    encode(q, response);
    return WF_OK;
}

static int run_report(struct wf_pool_job *job, struct wf_state_reader *reader,
                      struct wf_arena *arena)
{
    struct search *q = (struct search *)job;
    ProtobufCMessage *response;
    (void)arena;
    int rc = wf_state_give_way(reader, &job->err);
    const struct wf_report_ask ask = {q->who.name, q->asked_at, LIMIT(job, WF_REPORT_MS),
                                      wf_zone_read};
    if (rc == WF_OK)
        rc = wf_state_report(reader, &ask, wf_call_request(q->c.call), &response, &job->err);
    if (rc == WF_OK)
        encode(q, response);
    return rc;
}

static int run_plan(struct wf_pool_job *job, struct wf_state_reader *reader, struct wf_arena *arena)
{
    struct search *q = (struct search *)job;
    (void)arena;
    int rc = wf_state_give_way(reader, &job->err);
    if (rc == WF_OK)
        rc = wf_state_plan_changes(reader, (struct wf_bytes){q->command, q->command_len},
                                   q->asked_at, &LIMIT(job, WF_DEADLINE_MAX_MS), &q->plan,
                                   &job->err);
    if (rc != WF_OK || q->plan.refusal)
        return rc;
    wf_state_describe(reader, NULL, &q->plan.response->base, (struct wf_time_zone){0});
    encode(q, &q->plan.response->base);
    return WF_OK;
}

// --- on the front --------------------------------------------------------------------------------

// Fills the index while no search waits. If filling fails, the next search tries again.
static void go_on(struct wf_indexer *x, int rc, bool behind)
{
    struct wf_pool *pool = x->api->pools[WF_POOL_SEARCHES];
    if (rc != WF_CANCELLED)
        x->wanted = rc == WF_OK && behind;
    if (x->wanted && !x->api->draining && !wf_pool_has_waiting(pool))
        (void)wf_pool_submit(pool, &x->job, 0, 1);
}

static void indexer_done(struct wf_pool_job *job)
{
    struct wf_indexer *x = (struct wf_indexer *)job;
    go_on(x, job->rc, x->behind);
}

struct wf_indexer *wf_indexer_new(struct wf_api *api)
{
    struct wf_indexer *x = calloc(1, sizeof *x);
    if (!x)
        return NULL;
    x->api = api;
    x->job.run = run_indexer;
    x->job.done = indexer_done;
    return x;
}

void wf_indexer_interrupt(struct wf_indexer *x)
{
    (void)wf_pool_cancel(&x->job);
}

static void search_done(struct wf_pool_job *job)
{
    struct search *q = (struct search *)job;
    go_on(q->c.api->indexer, job->rc, q->index_behind);
    wf_pool_call_done(job);
}

static void plan_done(struct wf_pool_job *job)
{
    struct search *q = (struct search *)job;
    if (wf_pool_call_check(&q->c) && q->plan.refusal)
        wf_write_refuse(q->c.api, q->c.call, q->plan.refusal);
    wf_pool_call_done(job);
}

// Returns NULL if memory runs out. command may be NULL.
static struct wf_pool_call *
new_search(struct wf_api *api, const struct wf_principal *who, const Wf__Command *command,
           int (*run)(struct wf_pool_job *, struct wf_state_reader *, struct wf_arena *),
           void (*done)(struct wf_pool_job *))
{
    struct search *q = calloc(1, sizeof *q + (command ? wf__command__get_packed_size(command) : 0));
    if (!q)
        return NULL;
    q->c.job.run = run;
    q->c.job.done = done;
    q->command_len = command ? wf__command__pack(command, q->command) : 0;
    q->asked_at = wf_api_time(api);
    q->who = *who;
    return &q->c;
}

void wf_search_log(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                   const Wf__ReadInfo *info)
{
    if (wf_pool_call_submit(api, WF_POOL_SEARCHES,
                            new_search(api, who, NULL, run_search, search_done), call, who, info))
        wf_indexer_interrupt(api->indexer);
}

void wf_get_report(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                   const Wf__ReadInfo *info)
{
    wf_pool_call_submit(api, WF_POOL_REPORTS,
                        new_search(api, who, NULL, run_report, wf_pool_call_done), call, who, info);
}

void wf_plan_changes(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                     const Wf__ReadInfo *info)
{
    const Wf__PlanChangesRequest *r = (const void *)wf_call_request(call);
    Wf__ApplyChangesRequest apply = WF__APPLY_CHANGES_REQUEST__INIT;
    struct wf_command c;
    apply.name = r->name;
    apply.staged = r->staged;
    wf_command_init(&c, WF__COMMAND__REQUEST_APPLY_CHANGES, &apply.base);
    wf_write_caller(api, who, wf_call_peer(call), &c.caller);
    c.caller.client_schema = (uint32_t)wf_call_client_schema(call);
    wf_pool_call_submit(api, WF_POOL_REPORTS, new_search(api, who, &c.m, run_plan, plan_done), call,
                        who, info);
}
