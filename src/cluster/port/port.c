// SPDX-License-Identifier: Apache-2.0
#include "cluster/port/port.h"

#include "base/assert.h"
#include "base/limits.h"
#include "cluster/port/hub.h"
#include "proto/downgrade.h"

enum { TAKE = 64 };

int wf_port_open(struct wf_port *p, struct wf_hub *hub, void (*wake)(void *ctx), void *ctx)
{
    WF_ASSERT(hub->room > 0);
    hub->room--;
    *p = (struct wf_port){.board = &hub->board, .hub = hub, .wake = wake, .ctx = ctx};
    STAILQ_INIT(&p->asks);
    STAILQ_INIT(&p->done);
    LIST_INIT(&p->subscribers);
    LIST_INSERT_HEAD(&hub->ports, p, others);
    // There are never more lists than asks, so this mailbox is never full.
    p->answers = wf_mailbox_new(WF_PROPOSALS_MAX + TAKE, wake, ctx);
    return p->answers ? WF_OK : WF_RESOURCE_EXHAUSTED;
}

void wf_port_close(struct wf_port *p)
{
    WF_ASSERT(STAILQ_EMPTY(&p->asks) && STAILQ_EMPTY(&p->done) && p->under_way == 0);
    LIST_REMOVE(p, others);
    p->hub->room++;
    wf_mailbox_free(p->answers);
}

// Removes from a command what members that still run an older release do not know.
static bool fit_to_schema(const struct wf_port *p, struct wf_ask *ask)
{
    int schema = p->board->schema;

    if (ask->kind != WF_ASK_COMMAND || schema >= WF_SCHEMA_VERSION)
        return true;
    struct wf_downgrade d = wf_proto_downgrade(&wf__command__descriptor, (uint8_t *)(ask + 1),
                                               ask->command.len, schema);
    ask->command.len = d.len;
    return !d.meaning_lost;
}

int wf_port_ask(struct wf_port *p, struct wf_ask *ask)
{
    if (!ask || (p->under_way >= WF_PROPOSALS_MAX && !ask->release)) {
        wf_ask_free(ask);
        return WF_RESOURCE_EXHAUSTED;
    }
    if (!fit_to_schema(p, ask)) {
        wf_ask_free(ask);
        return WF_FAILED_PRECONDITION;
    }
    p->under_way++;
    ask->port = p;
    ask->work = wf_work_current();
    STAILQ_INSERT_TAIL(&p->asks, ask, others);
    return WF_OK;
}

// The flag and the applied state are read and written in opposite order by the two threads. So
// either the subscriber sees an entry when it looks, or the consensus thread sees the flag.
void wf_port_subscribe(struct wf_port *p, struct wf_subscriber *s)
{
    LIST_INSERT_HEAD(&p->subscribers, s, others);
    atomic_store(&p->watched, true);
}

void wf_port_unsubscribe(struct wf_port *p, struct wf_subscriber *s)
{
    LIST_REMOVE(s, others);
    atomic_store(&p->watched, !LIST_EMPTY(&p->subscribers));
}

void wf_port_send(struct wf_port *p)
{
    if (STAILQ_EMPTY(&p->asks))
        return;
    int rc = wf_mailbox_send(p->hub->inbox, STAILQ_FIRST(&p->asks));
    WF_ASSERT(rc == WF_OK);
    STAILQ_INIT(&p->asks);
}

void wf_port_receive(struct wf_port *p)
{
    void *lists[TAKE];
    size_t n = wf_mailbox_receive(p->answers, lists, TAKE);
    for (size_t i = 0; i < n; i++)
        for (struct wf_ask *a = lists[i], *next; a; a = next) {
            next = STAILQ_NEXT(a, others);
            WF_ASSERT(p->under_way > 0);
            p->under_way--;
            WF_WORKING_ON(&a->work);
            a->done(a);
        }
    for (struct wf_subscriber *s = LIST_FIRST(&p->subscribers), *next; s; s = next) {
        next = LIST_NEXT(s, others);
        s->moved(s->ctx);
    }
}
