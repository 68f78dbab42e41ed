// SPDX-License-Identifier: Apache-2.0
#include "state/outbox/bulk.h"

#include <string.h>
#include <sys/param.h>

#include "state/core/db/rows.h"

const Wf__Provider wf_outbound_webhook = {.base =
                                              PROTOBUF_C_MESSAGE_INIT(&wf__provider__descriptor),
                                          .name = "@webhooks",
                                          .channel = WF__CHANNEL__WEBHOOK};

enum { AVOID_MS = 60000 };

// Returns the part of a WF_MARK_FAILED that pages do not read. node "": the provider itself.
static const char *mark_part(struct wf_op *op, const char *node)
{
    return wf_arena_printf(op->arena, "bulk %s", node);
}

static bool has_just_failed(struct wf_op *op, const char *provider, const char *node)
{
    wf_unix_ms at = wf_mark(&op->s->db, WF_MARK_FAILED, provider, mark_part(op, node));

    return at <= op->time && at > op->time - AVOID_MS;
}

void wf_bulk_rank_providers(struct wf_op *op, const Wf__Page *p, struct wf_way_provider *all,
                            size_t n)
{
    for (size_t i = 0; i < n; i++) {
        Wf__Provider *ranked = wf_arena_alloc(op->arena, sizeof *ranked);
        *ranked = *all[i].m;
        if (strcmp(ranked->name, p->first_provider) == 0)
            ranked->rank = 0;
        else if (ranked->rank < UINT32_MAX)
            ranked->rank++;
        all[i].m = ranked;
        all[i].failed |= has_just_failed(op, ranked->name, "");
    }
}

const char *wf_bulk_rank_nodes(struct wf_op *op, const Wf__Page *p, const char *provider,
                               struct wf_way_node *nodes, size_t n, const char *leader)
{
    for (size_t i = 0; i < n; i++)
        nodes[i].failed |= has_just_failed(op, provider, nodes[i].name);
    return p->round > 0 && n > 0 ? nodes[p->round % n].name : leader;
}

void wf_bulk_forget_failures(struct wf_op *op, const char *provider, const char *node)
{
    wf_mark_set(&op->s->db, WF_MARK_FAILED, provider, mark_part(op, ""), 0);
    wf_mark_set(&op->s->db, WF_MARK_FAILED, provider, mark_part(op, node), 0);
}

// A provider that fails quickly delays nobody, so it keeps its place.
void wf_bulk_note(struct wf_op *op, const Wf__Page *p, const Wf__Attempt *t, bool timed_out)
{
    if (t->outcome <= WF__OUTCOME__DELIVERED)
        wf_bulk_forget_failures(op, t->provider, t->node);
    if (t->outcome == WF__OUTCOME__UNREACHABLE || t->outcome == WF__OUTCOME__UNKNOWN)
        wf_mark_set(&op->s->db, WF_MARK_FAILED, t->provider, mark_part(op, t->node), op->time);
    if (timed_out && wf_way_spent(p, t->provider))
        wf_mark_set(&op->s->db, WF_MARK_FAILED, t->provider, mark_part(op, ""), op->time);
}

// True if the provider's latest attempt was refused.
static bool has_refused(const Wf__Page *p, const char *provider)
{
    for (size_t i = p->n_attempts; i-- > 0;)
        if (strcmp(p->attempts[i]->provider, provider) == 0)
            return p->attempts[i]->outcome == WF__OUTCOME__REFUSED;
    return false;
}

static bool has_no_mailbox(const Wf__Page *p)
{
    return p->channel == WF__CHANNEL__EMAIL && p->n_attempts > 0 &&
           p->attempts[p->n_attempts - 1]->recipient_specific &&
           p->attempts[p->n_attempts - 1]->outcome != WF__OUTCOME__BUSY;
}

bool wf_bulk_continues(struct wf_op *op, const Wf__Page *p, const Wf__Provider *next,
                       int64_t pause_ms)
{
    if (!next || has_no_mailbox(p))
        return false;
    if (p->outbound &&
        ((p->outbound->test && p->n_attempts > 0) ||
         !wf_db_int(&op->s->db, 0, "SELECT 1 FROM outbound WHERE id = ? AND attempts = ?", "ii",
                    p->outbound->id, (int64_t)p->round)))
        return false;
    // A relay that has refused two nodes may allow the third.
    return pause_ms == 0 || has_refused(p, next->name);
}

bool wf_bulk_is_refused(struct wf_op *op, const Wf__Page *p)
{
    // Any other refusal may concern the sender's account, such as its daily quota.
    if (p->channel == WF__CHANNEL__EMAIL && wf_has_schema(op, WF_SCHEMA_6))
        return has_no_mailbox(p);
    for (size_t i = 0; i < p->n_attempts; i++)
        if (!has_refused(p, p->attempts[i]->provider))
            return has_no_mailbox(p);
    return p->n_attempts > 0;
}

int64_t wf_bulk_wait_ms(const Wf__Page *p, wf_unix_ms now)
{
    int64_t least = INT64_MAX;

    for (size_t i = 0; i < p->n_attempts; i++)
        if (!has_refused(p, p->attempts[i]->provider))
            least = MIN(least, wf_way_wait(p, p->attempts[i]->provider, now));
    return least == INT64_MAX ? 0 : least;
}

int64_t wf_bulk_pause_ms(int64_t age_ms)
{
    enum { SHORTEST_MS = 10000, LONGEST_MS = 300000, PART_OF_AGE = 10 };

    return MIN(MAX(age_ms / PART_OF_AGE, SHORTEST_MS), LONGEST_MS);
}
