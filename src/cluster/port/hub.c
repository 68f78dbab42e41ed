// SPDX-License-Identifier: Apache-2.0
#include "cluster/port/hub.h"

#include "base/assert.h"
#include "base/limits.h"

enum { TAKE = 64 };

int wf_hub_init(struct wf_hub *h, unsigned ports, void (*wake)(void *ctx), void *wake_ctx)
{
    *h = (struct wf_hub){.ports = LIST_HEAD_INITIALIZER(h->ports), .room = ports};
    wf_board_init(&h->board);
    // Each port has at most this many asks under way, and some that release something.
    h->inbox = wf_mailbox_new((size_t)(ports + 1) * WF_PROPOSALS_MAX, wake, wake_ctx);
    h->grapevine = wf_grapevine_new();
    return h->inbox && h->grapevine ? WF_OK : WF_RESOURCE_EXHAUSTED;
}

void wf_hub_destroy(struct wf_hub *h)
{
    WF_ASSERT(LIST_EMPTY(&h->ports));
    wf_mailbox_free(h->inbox);
    wf_grapevine_free(h->grapevine);
    wf_board_destroy(&h->board);
}

void wf_hub_receive(struct wf_hub *h)
{
    void *lists[TAKE];
    size_t n = wf_mailbox_receive(h->inbox, lists, TAKE);
    for (size_t i = 0; i < n; i++)
        for (struct wf_ask *a = lists[i], *next; a; a = next) {
            next = STAILQ_NEXT(a, others);
            h->take(h->ctx, a);
        }
}

void wf_hub_answer(struct wf_ask *ask)
{
    STAILQ_INSERT_TAIL(&ask->port->done, ask, others);
}

void wf_hub_send(struct wf_hub *h)
{
    struct wf_port *p;
    LIST_FOREACH(p, &h->ports, others)
    {
        if (STAILQ_EMPTY(&p->done))
            continue;
        int rc = wf_mailbox_send(p->answers, STAILQ_FIRST(&p->done));
        WF_ASSERT(rc == WF_OK);
        STAILQ_INIT(&p->done);
    }
}

void wf_hub_applied(struct wf_hub *h, uint64_t index)
{
    struct wf_port *p;
    atomic_store(&h->board.applied, index);
    LIST_FOREACH(p, &h->ports, others)
    {
        if (atomic_load(&p->watched))
            p->wake(p->ctx);
    }
}

void wf_hub_pages(struct wf_hub *h, uint64_t count)
{
    if (h->board.pages == count)
        return;
    h->board.pages = count;
    for (struct wf_port *p = LIST_FIRST(&h->ports); p; p = LIST_NEXT(p, others))
        if (p->sends_pages)
            p->wake(p->ctx);
}
