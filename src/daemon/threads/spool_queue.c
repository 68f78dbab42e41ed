// SPDX-License-Identifier: Apache-2.0
#include "daemon/threads/spool_queue.h"

#include "base/limits/alerts.h"
#include "watchfire/internal/v1/command.pb-c.h"

enum {
    EXPRESS_ITEMS = 4,
    PASSED_MAX = WF_INTAKE_MAX, // then a batch gets its turn
};

void wf_spool_queue_init(struct wf_spool_queue *q)
{
    *q = (struct wf_spool_queue){.express = STAILQ_HEAD_INITIALIZER(q->express),
                                 .bulk = STAILQ_HEAD_INITIALIZER(q->bulk)};
    wf_arena_init_sure(&q->arena);
}

void wf_spool_queue_free(struct wf_spool_queue *q)
{
    wf_arena_free(&q->arena);
}

static unsigned class_of(ProtobufCBinaryData key_hash)
{
    unsigned sum = 0;

    for (size_t i = 0; i < key_hash.len; i++)
        sum = (sum * 256 + key_hash.data[i]) % WF_SPOOL_QUEUE_CLASSES;
    return sum;
}

// An API worker of this process has packed the command. Other nodes' spools are all in class 0.
void wf_spool_queue_add(struct wf_spool_queue *q, struct wf_ask *ask)
{
    const Wf__Command *c =
        wf_arena_unpack(&q->arena, &wf__command__descriptor, ask->command.len, ask->command.data);
    bool intake = c && c->request_case == WF__COMMAND__REQUEST_INTAKE;
    bool spool = c && c->request_case == WF__COMMAND__REQUEST_SPOOL;

    ask->index = intake ? class_of(c->intake->key_hash) : 0;
    if ((intake || spool) && (q->in_bulk[ask->index] > 0 ||
                              (intake ? c->intake->n_items : c->spool->n_items) > EXPRESS_ITEMS)) {
        q->in_bulk[ask->index]++;
        STAILQ_INSERT_TAIL(&q->bulk, ask, others);
    } else {
        STAILQ_INSERT_TAIL(&q->express, ask, others);
    }
    wf_arena_reset(&q->arena);
}

// A sender's express request is always older than its batches.
static bool batch_may_go(const struct wf_spool_queue *q)
{
    const struct wf_ask *batch = STAILQ_FIRST(&q->bulk);

    if (!batch || (!STAILQ_EMPTY(&q->express) && q->passed < PASSED_MAX))
        return false;
    for (const struct wf_ask *a = STAILQ_FIRST(&q->express); a; a = STAILQ_NEXT(a, others))
        if (a->index == batch->index)
            return false;
    return true;
}

struct wf_ask *wf_spool_queue_next(struct wf_spool_queue *q)
{
    bool batch = batch_may_go(q);
    struct wf_asks *list = batch ? &q->bulk : &q->express;
    struct wf_ask *ask = STAILQ_FIRST(list);

    if (!ask)
        return NULL;
    STAILQ_REMOVE_HEAD(list, others);
    q->in_bulk[ask->index] -= batch;
    q->passed = batch || STAILQ_EMPTY(&q->bulk) ? 0 : q->passed + 1;
    ask->index = 0;
    return ask;
}

bool wf_spool_queue_is_empty(const struct wf_spool_queue *q)
{
    return STAILQ_EMPTY(&q->express) && STAILQ_EMPTY(&q->bulk);
}
