// SPDX-License-Identifier: Apache-2.0
#include "cluster/replication/transport/scout.h"

#include <stdio.h>
#include <string.h>

#include "base/assert.h"

enum { LOOK_MS = 1000, REFUSED_MAX_MS = 16000 };

static wf_mono_ns now(const struct wf_scout *s)
{
    return s->env->mono_ns(s->env->ctx);
}

// Returns the slot of an address that refused us before, or -1.
static int find_refused(const struct wf_scout *s, const char *address)
{
    for (int i = 0; i < WF_SCOUT_REFUSED; i++)
        if (s->refused[i].wait_ms > 0 && strcmp(s->refused[i].address, address) == 0)
            return i;
    return -1;
}

static void note_refused(struct wf_scout *s, const char *address)
{
    int i = find_refused(s, address);
    if (i < 0) {
        i = (int)(s->next_refused++ % WF_SCOUT_REFUSED);
        snprintf(s->refused[i].address, sizeof s->refused[i].address, "%s", address);
        s->refused[i].wait_ms = LOOK_MS;
    }
    if (s->refused[i].wait_ms < REFUSED_MAX_MS)
        s->refused[i].wait_ms *= 2;
    s->refused[i].until = now(s) + s->refused[i].wait_ms * 1000000ull;
}

static void close_link(struct wf_scout *s)
{
    struct wf_link *link = s->link;
    s->link = NULL;
    s->open = false;
    if (link)
        link->ops->close(link);
}

static void on_open(void *ctx, struct wf_link *link, const char *peer)
{
    struct wf_scout *s = ctx;
    WF_ASSERT(s->link == link);
    s->open = true;
    int before = find_refused(s, s->address);
    if (before >= 0)
        s->refused[before].wait_ms = 0;
    s->found(s->ctx, link, peer, s->address);
}

static void on_data(void *ctx, struct wf_link *link, const uint8_t *data, size_t len)
{
    struct wf_scout *s = ctx;
    (void)link;
    if (s->heard)
        s->heard(s->ctx, data, len);
}

static void on_writable(void *ctx, struct wf_link *link)
{
    (void)ctx;
    (void)link;
}

static void on_close(void *ctx, struct wf_link *link, const struct wf_err *why)
{
    struct wf_scout *s = ctx;
    (void)link;
    // After any other error nobody is there, which is normal while a node is missing.
    if (why->code == WF_UNAUTHENTICATED)
        note_refused(s, s->address);
    s->link = NULL;
    s->open = false;
}

static void look(void *arg)
{
    static const struct wf_link_events events = {on_open, on_data, on_writable, on_close};
    struct wf_scout *s = arg;
    const char *name = "";
    if (s->open)
        close_link(s);
    if (s->link) // still dialling
        return;
    s->address = s->next(s->ctx, &name);
    int before = s->address ? find_refused(s, s->address) : -1;
    if (s->address && (before < 0 || now(s) >= s->refused[before].until))
        s->link = s->dialer->dial(s->dialer->ctx, s->address, name, &events, s);
}

void wf_scout_start(struct wf_scout *s, struct wf_env *env, const struct wf_dialer *dialer,
                    wf_scout_next next, wf_scout_found found, wf_scout_heard heard, void *ctx)
{
    *s = (struct wf_scout){
        .env = env, .dialer = dialer, .next = next, .found = found, .heard = heard, .ctx = ctx};
    s->timer = (struct wf_timer){.fire = look, .arg = s};
    env->timer_start(env->ctx, &s->timer, LOOK_MS, LOOK_MS);
}

void wf_scout_stop(struct wf_scout *s)
{
    if (!s->timer.fire)
        return;
    s->env->timer_stop(s->env->ctx, &s->timer);
    close_link(s);
}
