// SPDX-License-Identifier: Apache-2.0
#include "cluster/port/grapevine.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>

#include "base/assert.h"

struct item {
    STAILQ_ENTRY(item) others;
    struct wf_rumor rumor;
};

struct lane {
    STAILQ_HEAD(, item) items;
    unsigned n;
};

// Lanes that take turns, and the thread that empties them.
struct road {
    struct lane lanes[WF_MEMBERS_MAX];
    unsigned turn;
    void (*wake)(void *ctx);
    void *ctx;
};

struct wf_grapevine {
    pthread_mutex_t lock;
    struct road in[WF_TOPICS]; // a lane for each place of the roster
    struct road out;           // a lane for each topic
    struct wf_roster roster;
};

static bool put(struct road *r, unsigned lane, unsigned max, const struct wf_rumor *rumor)
{
    struct lane *l = &r->lanes[lane];
    struct item *item = l->n < max ? malloc(sizeof *item) : NULL;
    if (!item)
        return false;
    item->rumor = *rumor;
    if (l->n++ == 0)
        STAILQ_INIT(&l->items);
    STAILQ_INSERT_TAIL(&l->items, item, others);
    if (r->wake)
        r->wake(r->ctx);
    return true;
}

static bool take(struct wf_grapevine *g, struct road *r, struct wf_rumor *out)
{
    bool found = false;
    pthread_mutex_lock(&g->lock);
    for (unsigned i = 0; i < WF_MEMBERS_MAX && !found; i++) {
        struct lane *l = &r->lanes[r->turn++ % WF_MEMBERS_MAX];
        if (l->n == 0)
            continue;
        struct item *item = STAILQ_FIRST(&l->items);
        STAILQ_REMOVE_HEAD(&l->items, others);
        l->n--;
        *out = item->rumor;
        free(item);
        found = true;
    }
    pthread_mutex_unlock(&g->lock);
    return found;
}

static void attend(struct wf_grapevine *g, struct road *r, void (*wake)(void *ctx), void *ctx)
{
    pthread_mutex_lock(&g->lock);
    r->wake = wake;
    r->ctx = ctx;
    pthread_mutex_unlock(&g->lock);
}

struct wf_grapevine *wf_grapevine_new(void)
{
    struct wf_grapevine *g = calloc(1, sizeof *g);
    if (g)
        pthread_mutex_init(&g->lock, NULL);
    return g;
}

void wf_grapevine_free(struct wf_grapevine *g)
{
    struct wf_rumor rumor;
    if (!g)
        return;
    for (unsigned i = 0; i <= WF_TOPICS; i++)
        while (take(g, i < WF_TOPICS ? &g->in[i] : &g->out, &rumor))
            ;
    pthread_mutex_destroy(&g->lock);
    free(g);
}

void wf_grapevine_listen(struct wf_grapevine *g, enum wf_topic topic, void (*wake)(void *ctx),
                         void *ctx)
{
    attend(g, &g->in[topic], wake, ctx);
}

void wf_grapevine_carry(struct wf_grapevine *g, void (*wake)(void *ctx), void *ctx)
{
    attend(g, &g->out, wake, ctx);
}

bool wf_grapevine_say(struct wf_grapevine *g, enum wf_topic topic, uint64_t to, bool urgent,
                      const void *data, size_t len)
{
    struct wf_rumor rumor = {.topic = topic, .member = to, .urgent = urgent, .len = len};
    WF_ASSERT(topic < WF_TOPICS && len <= WF_RUMOR_MAX);
    if (len > 0)
        memcpy(rumor.data, data, len);
    pthread_mutex_lock(&g->lock);
    bool kept = put(&g->out, topic, WF_RUMORS_OUT_MAX, &rumor);
    pthread_mutex_unlock(&g->lock);
    return kept;
}

bool wf_grapevine_hear(struct wf_grapevine *g, enum wf_topic topic, struct wf_rumor *out)
{
    return take(g, &g->in[topic], out);
}

bool wf_grapevine_collect(struct wf_grapevine *g, struct wf_rumor *out)
{
    return take(g, &g->out, out);
}

bool wf_grapevine_deliver(struct wf_grapevine *g, const struct wf_rumor *rumor)
{
    WF_ASSERT(rumor->topic < WF_TOPICS && rumor->len <= WF_RUMOR_MAX);
    struct road *r = &g->in[rumor->topic];
    struct wf_rumor named = *rumor;
    bool kept = false;
    pthread_mutex_lock(&g->lock);
    for (unsigned i = 0; r->wake && i < g->roster.n; i++) {
        const struct wf_roster_member *m = &g->roster.members[i];
        if (m->id != rumor->member)
            continue;
        strcpy(named.name, m->name);
        strcpy(named.region, m->region);
        kept = put(r, i, WF_RUMORS_IN_MAX, &named);
    }
    pthread_mutex_unlock(&g->lock);
    return kept;
}

void wf_grapevine_roster(struct wf_grapevine *g, struct wf_roster *out)
{
    pthread_mutex_lock(&g->lock);
    *out = g->roster;
    pthread_mutex_unlock(&g->lock);
}

void wf_grapevine_set_roster(struct wf_grapevine *g, const struct wf_roster *roster)
{
    pthread_mutex_lock(&g->lock);
    g->roster = *roster;
    pthread_mutex_unlock(&g->lock);
}
