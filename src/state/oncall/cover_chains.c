// SPDX-License-Identifier: Apache-2.0
#include "state/oncall/cover_chains.h"

#include <string.h>
#include <sys/param.h>

#include "proto/arena.h"
#include "proto/time.h"
#include "state/oncall/override_rules.h"

// The time from now on that lies in both overrides. Not positive if there is none.
static int64_t overlap(const Wf__Override *a, const Wf__Override *b, wf_unix_ms now)
{
    wf_unix_ms from = MAX(wf_timestamp_ms(a->starts_at), wf_timestamp_ms(b->starts_at));

    return MIN(wf_timestamp_ms(a->ends_at), wf_timestamp_ms(b->ends_at)) - MAX(from, now);
}

static void add_receiver(struct wf_arena *a, struct wf_override_effect *e, const char *user)
{
    for (size_t i = 0; i < e->n_passed_on_to; i++)
        if (strcmp(e->passed_on_to[i], user) == 0)
            return;
    if (*user)
        e->passed_on_to = wf_arena_grow(a, e->passed_on_to, e->n_passed_on_to++, (void *)user);
}

void wf_cover_chains_trace(const struct wf_op *op, struct wf_arena *a, struct wf_coverage *c)
{
    if (!wf_has_schema(op, WF_SCHEMA_10))
        return;
    for (size_t i = c->n_overrides; i-- > 0;) { // backwards, so that the later links are complete
        struct wf_override_effect *e = &c->overrides[i];
        const Wf__Override *o = e->m;
        int64_t most = *o->instead_of && !o->taken ? e->replaced : overlap(o, o, op->time);
        for (size_t k = i + 1; k < c->n_overrides && !o->offered && *o->user && e->ms < most; k++) {
            const struct wf_override_effect *next = &c->overrides[k];
            if (next->ms == 0 || next->m->offered || next->m->taken ||
                strcmp(next->m->instead_of, o->user) != 0)
                continue;
            int64_t shared = overlap(o, next->m, op->time);
            if (shared <= 0)
                continue;
            e->ms = MIN(most, e->ms + MIN(shared, next->ms));
            add_receiver(a, e, next->m->user);
        }
    }
}

size_t wf_cover_chain_cancel(struct wf_op *op, const Wf__Override *cancelled,
                             Wf__Override *const *before, size_t n, Wf__Override ***out)
{
    size_t dropped = 0;

    *out = NULL;
    for (size_t i = 0; i < n && !cancelled->offered && wf_has_schema(op, WF_SCHEMA_10); i++) {
        if (before[i]->no_effect || before[i]->revision < cancelled->revision)
            continue;
        Wf__Override *link = wf_override_find(op, before[i]->id);
        if (!link || link->no_effect != WF__NO_EFFECT__NO_SHIFT)
            continue;
        op->work++;
        wf_override_drop(op, link,
                         wf_arena_printf(op->arena,
                                         "The override %s in %s was cancelled with %s, whose hours "
                                         "it had passed on",
                                         link->id, link->schedule, cancelled->id));
        *out = wf_arena_grow(op->arena, *out, dropped++, link);
    }
    return dropped;
}
