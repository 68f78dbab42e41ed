// SPDX-License-Identifier: Apache-2.0
#include "daemon/runtime/liaison.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/telemetry/log.h"
#include "cluster/replication/log/log_store_sqlite.h"

// A leader that has flapped is still called down when it is back. One that we hear stays.
enum { LEADER_SILENT_MS = 1000 };

void wf_liaison_init(struct wf_liaison *l, struct wf_thread *consensus, struct wf_metrics *metrics)
{
    l->consensus = consensus;
    l->outgoing = wf_need(wf_mailbox_new(WF_THREAD_MAIL_MAX, wf_thread_wake, consensus), "gossip");
    pthread_mutex_init(&l->lock, NULL);
    wf_gossip_metrics_init(&l->metric, metrics, NULL);
}

void wf_liaison_destroy(struct wf_liaison *l)
{
    wf_liaison_forward(l, NULL);
    wf_mailbox_free(l->outgoing);
    pthread_mutex_destroy(&l->lock);
}

static void post(struct wf_mailbox *box, uint64_t member, struct wf_bytes packet)
{
    struct wf_link_packet *p = malloc(sizeof *p + packet.len);
    if (!p)
        return;
    p->member = member;
    p->len = packet.len;
    memcpy(p->data, packet.data, packet.len);
    if (wf_mailbox_send(box, p) != WF_OK)
        free(p);
}

static int by_id(const void *a, const void *b)
{
    uint64_t x = ((const struct wf_member *)a)->id, y = ((const struct wf_member *)b)->id;
    return (x > y) - (x < y);
}

static void gather(struct wf_tidings *t, struct wf_node *node, const struct wf_node_status *s,
                   struct wf_log_store *store)
{
    struct wf_circle *c = &t->circle;
    wf_mono_ns now = wf_clock_mono_ns();
    memset(t, 0, sizeof *t);
    store->identity(store->ctx, &c->self);
    c->n = wf_node_roll(node, c->members);
    qsort(c->members, c->n, sizeof c->members[0], by_id);
    for (unsigned i = 0; i < c->n; i++) {
        int64_t ago = wf_node_heard_ms_ago(node, c->members[i].id);
        t->linked[i] = ago < 0 ? 0 : now - (uint64_t)ago * 1000000;
        (void)wf_log_store_sqlite_met(store, c->members[i].id, &c->met[i]);
    }
    t->applied = s->applied;
    memcpy(t->digest, s->digest, sizeof t->digest);
    t->mark = wf_node_mark(node, t->mark_digest);
    t->fenced = !s->serving;
}

void wf_liaison_look(struct wf_liaison *l, struct wf_node *node, const struct wf_node_status *s,
                     struct wf_log_store *store)
{
    l->changed = false;
    pthread_mutex_lock(&l->lock);
    gather(&l->tidings, node, s, store);
    l->view = l->shown;
    pthread_mutex_unlock(&l->lock);
    if (l->gossip && l->gossip->stuck)
        l->view.n = 0;
    const struct wf_gossip_seen *leader = wf_gossip_find(&l->view, s->leader_id);
    if (!leader || leader->health != WF_HEALTH_DOWN ||
        wf_node_heard_ms_ago(node, s->leader_id) < LEADER_SILENT_MS)
        return;
    wf_log(WF_LOG_INFO, "the leader is down: the pre-vote starts early", "leader",
           leader->member.name, NULL);
    wf_metric_add(l->metric.hastened, 1);
    wf_node_suspect(node, s->leader_id);
}

void wf_liaison_heard(struct wf_liaison *l, uint64_t from, struct wf_bytes packet)
{
    const struct wf_gossip_seen *m = wf_gossip_find(&l->view, from);
    if (!m || packet.len == 0)
        return;
    struct wf_ratelimit *r = &l->packets[m - l->view.members];
    wf_ratelimit_refill(r, uv_now(&l->consensus->loop), WF_MESH_PACKETS_PER_S);
    if (wf_ratelimit_take(r, 1, WF_MESH_PACKETS_PER_S))
        post(l->gossip->mail, from, packet);
}

void wf_liaison_forward(struct wf_liaison *l, struct wf_node *node)
{
    void *items[WF_THREAD_MAIL_MAX];
    size_t n = wf_mailbox_receive(l->outgoing, items, WF_THREAD_MAIL_MAX);
    for (size_t i = 0; i < n; i++) {
        struct wf_link_packet *p = items[i];
        if (node && wf_node_gossip(node, p->member, (struct wf_bytes){p->data, p->len}))
            wf_metric_add(l->metric.by_link, p->len);
        free(p);
    }
}

void wf_liaison_tidings(struct wf_liaison *l, struct wf_tidings *out)
{
    pthread_mutex_lock(&l->lock);
    memcpy(out, &l->tidings, sizeof *out);
    pthread_mutex_unlock(&l->lock);
}

struct wf_minority wf_liaison_minority(const struct wf_liaison *l)
{
    enum { FRESH_NS = 1000000000 };
    if (wf_clock_mono_ns() > l->shown_at + FRESH_NS)
        return (struct wf_minority){0};
    return l->minority;
}

void wf_liaison_show(struct wf_liaison *l, const struct wf_gossip_view *view, bool changed)
{
    l->minority = wf_gossip_minority(view);
    l->shown_at = wf_clock_mono_ns();
    pthread_mutex_lock(&l->lock);
    l->shown = *view;
    pthread_mutex_unlock(&l->lock);
    if (!changed)
        return;
    l->changed = true;
    wf_thread_wake(l->consensus);
}

void wf_liaison_send(struct wf_liaison *l, uint64_t to, struct wf_bytes packet)
{
    post(l->outgoing, to, packet);
}
