// SPDX-License-Identifier: Apache-2.0
#include "api/services/search.h"

#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>

#include "api/core/context.h"
#include "api/core/read.h"
#include "api/core/write.h"
#include "api/core/zones.h"
#include "api/services/rules.h"
#include "base/assert.h"
#include "base/budget.h"
#include "proto/fields.h"
#include "state/change_plan.h"
#include "state/descriptions.h"
#include "state/reports/report.h"
#include "watchfire/v1/log.pb-c.h"

// One search. It belongs to its call, which is held until the search has ended.
struct search {
    TAILQ_ENTRY(search) others;
    struct wf_searches *all;
    struct wf_call *call;
    char who[WF_USER_NAME_MAX + 1], share[WF_USER_NAME_MAX + 1];
    uint64_t access; // the board's access value before the caller was checked
    struct wf_read_info info;
    wf_unix_ms asked_at;
    size_t ahead; // places that its caller's earlier searches took
    bool waiting; // in the queue
    size_t command_len;
    uint8_t command[]; // of PlanChanges: the command to simulate
};

struct wf_searches {
    struct wf_api *api;
    TAILQ_HEAD(, search) queue;
    // The work on the pool: a search, or only the index if now is NULL.
    struct search *now;
    bool busy;
    atomic_bool stop;
    uv_work_t work;
    // Used by the pool while it works.
    struct wf_state_reader *reader; // opened by the first search
    wf_mono_ns until;
    bool complete; // the index was complete at the last search
    int rc;
    struct wf_err err;
    ProtobufCMessage *response;
    struct wf_change_plan plan;
};

struct wf_searches *wf_searches_new(struct wf_api *api)
{
    struct wf_searches *s = calloc(1, sizeof *s);
    if (!s)
        return NULL;
    s->api = api;
    s->work.data = s;
    s->complete = true;
    TAILQ_INIT(&s->queue);
    return s;
}

void wf_searches_free(struct wf_searches *s)
{
    if (!s)
        return;
    WF_ASSERT(!s->busy && TAILQ_EMPTY(&s->queue));
    wf_state_reader_close(s->reader);
    free(s);
}

// --- on the pool ---------------------------------------------------------------------------------

static bool over(void *ctx)
{
    const struct wf_searches *s = ctx;
    return atomic_load_explicit(&s->stop, memory_order_relaxed) || wf_clock_mono_ns() >= s->until;
}

static void run(uv_work_t *work)
{
    struct wf_searches *s = work->data;
    const struct wf_state_limit limit = {over, s};
    s->rc = s->reader ? WF_OK : wf_state_reader_open(&s->reader, s->api->o.state, &s->err);
    if (s->rc == WF_OK)
        s->rc = wf_state_give_way(s->reader, &s->err);
    if (s->rc == WF_OK && s->now && s->now->command_len > 0) {
        s->until = wf_clock_mono_ns() + WF_DEADLINE_MAX_MS * 1000000ull;
        s->rc = wf_state_plan_changes(s->reader,
                                      (struct wf_bytes){s->now->command, s->now->command_len},
                                      s->now->asked_at, &limit, &s->plan, &s->err);
        s->response = (ProtobufCMessage *)s->plan.response;
        return;
    }
    if (s->rc == WF_OK && s == s->api->reports) {
        const struct wf_report_ask ask = {s->now->who, s->now->asked_at, limit, wf_zone_read};
        s->until = wf_clock_mono_ns() + WF_REPORT_MS * 1000000ull;
        s->rc =
            wf_state_report(s->reader, &ask, wf_call_request(s->now->call), &s->response, &s->err);
        return;
    }
    s->until = wf_clock_mono_ns() + WF_SEARCH_MS * 1000000ull;
    if (s->rc == WF_OK)
        s->rc = wf_state_index(s->reader, &limit, &s->complete, &s->err);
    s->until = wf_clock_mono_ns() + WF_SEARCH_MS * 1000000ull;
    if (s->rc != WF_OK || !s->now)
        return;
    const Wf__SearchEventsRequest *request = (const void *)wf_call_request(s->now->call);
    s->rc = wf_state_search(s->reader, &request->base, &limit, &s->response, &s->err);
    if (s->rc == WF_OK)
        wf_state_describe(s->reader, NULL, s->response,
                          wf_zone_named(request->read ? request->read->time_zone : ""));
}

// --- on the front --------------------------------------------------------------------------------

static void reply(struct search *q, ProtobufCMessage *r)
{
    *(Wf__ReadInfo **)wf_field_at(r, "read") = &q->info.m;
    wf_call_reply(q->call, r);
}

static void answer(struct wf_searches *s, struct search *q)
{
    struct wf_api *api = s->api;
    struct wf_err err;
    if (wf_call_over(q->call))
        return;
    if (wf_api_fenced(api, &err) ||
        (q->access != api->o.port->board->access && !wf_api_may_still(api, q->call, &err)))
        wf_api_fail(api, q->call, &err);
    else if (s->rc != WF_OK)
        wf_api_fail(api, q->call, &s->err);
    else if (q->command_len > 0 && s->plan.refusal)
        wf_write_refuse(api, q->call, s->plan.refusal);
    else
        reply(q, s->response);
}

static void go_on(struct wf_searches *s);

static void done(uv_work_t *work, int status)
{
    struct wf_searches *s = work->data;
    struct search *q = s->now;
    (void)status; // the work is never cancelled
    s->api->jobs--;
    s->busy = false;
    s->now = NULL;
    if (q) {
        answer(s, q);
        wf_call_unref(q->call);
    }
    go_on(s);
}

static void leave_queue(struct search *q)
{
    TAILQ_REMOVE(&q->all->queue, q, others);
    q->waiting = false;
}

// Starts the next search, or fills the index if no search waits. If filling fails, the next search
// tries again.
static void go_on(struct wf_searches *s)
{
    struct search *q = TAILQ_FIRST(&s->queue);
    if (s->busy || (!q && (s->complete || s->rc != WF_OK || s->api->draining)))
        return;
    if (q)
        leave_queue(q);
    s->now = q;
    s->busy = true;
    atomic_store(&s->stop, false);
    s->api->jobs++;
    int rc = uv_queue_work(s->api->o.loop, &s->work, run, done);
    WF_ASSERT(rc == 0);
}

// Interrupts work on the index, so that a search can start.
void wf_searches_interrupt_index(struct wf_searches *s)
{
    if (s->busy && !s->now)
        atomic_store(&s->stop, true);
}

static void on_over(struct wf_call *call, void *user)
{
    struct search *q = user;
    if (q == q->all->now)
        atomic_store(&q->all->stop, true);
    if (!q->waiting)
        return;
    leave_queue(q);
    wf_call_unref(call);
}

// Returns how many places of the queue a call takes. Its request stays in memory while it waits.
static size_t places_of(const struct wf_call *call)
{
    return 1 + wf_call_memory(call) / (2 * WF_MESSAGE_MAX);
}

// True if the caller may add a search: nobody may have more waiting than are left for others.
// *ahead is the number of places that the caller already has.
static bool has_room(const struct wf_searches *s, const struct wf_call *call, const char *who,
                     size_t *ahead)
{
    struct wf_budget all = {.max = WF_SEARCHES_MAX};
    const struct search *q;
    *ahead = 0;
    TAILQ_FOREACH(q, &s->queue, others)
    {
        all.used += places_of(q->call);
        *ahead += strcmp(q->share, who) == 0 ? places_of(q->call) : 0;
    }
    return wf_budget_room(&all, *ahead, places_of(call));
}

// Inserts a search by the number of searches that its caller has before it.
static void enter_queue(struct search *q)
{
    struct search *next;
    TAILQ_FOREACH(next, &q->all->queue, others)
    {
        if (next->ahead > q->ahead)
            break;
    }
    if (next)
        TAILQ_INSERT_BEFORE(next, q, others);
    else
        TAILQ_INSERT_TAIL(&q->all->queue, q, others);
    q->waiting = true;
}

static void take(struct wf_searches *s, struct wf_call *call, const struct wf_principal *who,
                 const Wf__ReadInfo *info, const Wf__Command *command)
{
    struct wf_api *api = s->api;
    size_t ahead;
    bool room = has_room(s, call, who->share, &ahead);
    struct search *q =
        room ? calloc(1, sizeof *q + (command ? wf__command__get_packed_size(command) : 0)) : NULL;
    if (!q) {
        wf_metric_add(api->m.queue_full, 1);
        wf_call_refuse(
            call, WF_RESOURCE_EXHAUSTED, WF_WHY_QUEUE_FULL,
            "%s has reached its share of waiting %s on this node: try again when they finish",
            who->name, s == api->reports ? "reports" : "searches");
        return;
    }
    q->all = s;
    q->command_len = command ? wf__command__pack(command, q->command) : 0;
    q->asked_at = wf_api_time(api);
    q->call = wf_call_ref(call);
    q->access = api->judged;
    wf_read_info_keep(&q->info, info);
    snprintf(q->who, sizeof q->who, "%s", who->name);
    snprintf(q->share, sizeof q->share, "%s", who->share);
    q->ahead = ahead;
    enter_queue(q);
    wf_call_set_user(call, q, on_over, free);
    wf_searches_interrupt_index(s);
    go_on(s);
}

void wf_search_log(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                   const Wf__ReadInfo *info)
{
    take(api->searches, call, who, info, NULL);
}

void wf_get_report(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                   const Wf__ReadInfo *info)
{
    take(api->reports, call, who, info, NULL);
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
    take(api->reports, call, who, info, &c.m);
}
