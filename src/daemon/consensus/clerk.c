// SPDX-License-Identifier: Apache-2.0
#include "daemon/consensus/clerk.h"

#include <stdio.h>
#include <string.h>
#include <uv.h>

#include "api/core/node_ask.h"
#include "base/assert.h"

// ask->index contains the time of arrival until it is set to the real index.
static void on_proposed(void *ctx, const struct wf_err *err, uint64_t index, struct wf_bytes result)
{
    struct wf_ask *ask = ctx;
    struct wf_clerk *c = ask->port->hub->ctx;
    if (err) {
        wf_ask_set_err(ask, err);
    } else {
        wf_metric_observe(c->metric.commit_seconds, (double)(uv_hrtime() - ask->index) / 1e9);
        ask->index = index;
        wf_ask_set_result(ask, result);
    }
    wf_hub_answer(ask);
}

static void on_read(void *ctx, const struct wf_err *err, uint64_t index)
{
    struct wf_ask *ask = ctx;
    ask->index = index;
    if (err)
        wf_ask_set_err(ask, err);
    wf_hub_answer(ask);
}

static void on_changed(void *ctx, const struct wf_err *err)
{
    struct wf_node_ask *n = ctx;
    struct wf_clerk *c = n->ask.port->hub->ctx;
    if (err)
        wf_ask_set_err(&n->ask, err);
    if (!c->stopping) { // a stopping node takes no more requests
        wf_standing_look(c->standing);
        wf_reporter_look(c->reporter, c->standing->node, &c->standing->status);
    }
    if (n->kind == WF_ASK_IMAGE)
        n->ask.index = c->standing->status.image_index;
    wf_hub_answer(&n->ask);
}

static void refuse(struct wf_ask *ask, enum wf_code code, enum wf_reason reason, const char *why)
{
    struct wf_err err;
    wf_fail_reason(&err, code, reason, "%s", why);
    wf_ask_set_err(ask, &err);
    wf_hub_answer(ask);
}

static void pin(struct wf_clerk *c, struct wf_node_ask *n)
{
    struct wf_err err;
    if (wf_state_image_begin(c->state, &n->pin, &err) != WF_OK)
        wf_ask_set_err(&n->ask, &err);
    else
        n->ask.index = wf_state_image_index(n->pin);
}

// Start a change of the members. The record names the person whose change was started, and not a
// person who was refused.
static int change_members(struct wf_clerk *c, struct wf_node_ask *n)
{
    struct wf_node *node = c->standing->node;
    const struct wf_member *m = &n->member;
    bool busy = wf_node_changing(node);
    int rc = n->kind == WF_ASK_ADD      ? wf_node_add(node, m, on_changed, n)
             : n->kind == WF_ASK_ASSIGN ? wf_node_assign(node, m->name, m->role, on_changed, n)
             : n->allow_fewer_voters    ? wf_node_shrink(node, m->name, on_changed, n)
                                        : wf_node_remove(node, m->name, on_changed, n);
    if (!busy && wf_node_changing(node))
        snprintf(c->reporter->asked_by, sizeof c->reporter->asked_by, "%s", n->by);
    return rc;
}

// Returns the target of a transfer if it would hand leadership on at once: it has a wrong clock or
// is short of disk, and another voter is better off. to: a name, or "" for any other voter.
static const struct wf_member_status *would_bounce(const struct wf_node_status *s, const char *to)
{
    const struct wf_member_status *unfit = NULL;
    bool better = false;
    for (const struct wf_member_status *m = s->members; m < s->members + s->n; m++) {
        bool self = m->member.id == s->self.id, fit = !m->clock_off && !m->disk_low;
        if (m->member.role != WF_VOTER || !(self || m->connected))
            continue;
        if (self || (*to && strcmp(to, m->member.name) != 0))
            better |= fit;
        else if (fit)
            return NULL;
        else
            unfit = m;
    }
    return better && s->state == WF_STATE_LEADER ? unfit : NULL;
}

static int transfer(struct wf_clerk *c, struct wf_node_ask *n)
{
    struct wf_err err;
    wf_node_status(c->standing->node, &n->status);
    const struct wf_member_status *m = would_bounce(&n->status, n->member.name);
    if (!m)
        return wf_node_transfer(c->standing->node, n->member.name, on_changed, n);
    wf_fail(
        &err, WF_FAILED_PRECONDITION, "%s would give up leadership immediately: %s", m->member.name,
        m->clock_off ? "its clock is wrong; check NTP" : "it is low on disk space; free up space");
    wf_ask_set_err(&n->ask, &err);
    wf_hub_answer(&n->ask);
    return WF_OK;
}

static int take_node_ask(struct wf_clerk *c, struct wf_node_ask *n)
{
    switch (n->kind) {
    case WF_ASK_ADD:
    case WF_ASK_ASSIGN:
    case WF_ASK_REMOVE:
        return change_members(c, n);
    case WF_ASK_TRANSFER:
        return transfer(c, n);
    case WF_ASK_IMAGE:
        return wf_node_image(c->standing->node, on_changed, n);
    case WF_ASK_STATUS:
        wf_node_status(c->standing->node, &n->status);
        n->gossip = *c->gossip;
        n->revoked = c->dialer->tls && wf_tls_is_revoked(c->dialer->tls);
        strcpy(n->refused_by, wf_raft_dialer_refused_by(c->dialer));
        n->last_seq = wf_state_last_seq(c->state);
        break;
    case WF_ASK_PIN:
        pin(c, n);
        break;
    case WF_ASK_UNPIN:
        wf_state_image_end(n->pin);
    }
    wf_hub_answer(&n->ask);
    return WF_OK;
}

// Answer an ask, or let the node answer it later. Returns WF_OK, or an error if the node has no
// memory for it.
static int take(struct wf_clerk *c, struct wf_ask *ask)
{
    switch (ask->kind) {
    case WF_ASK_COMMAND:
        ask->index = uv_hrtime();
        if (ask->may_be_long)
            return wf_node_propose_long(c->standing->node, ask->command, on_proposed, ask);
        return ask->own ? wf_node_propose_own(c->standing->node, ask->command, on_proposed, ask)
                        : wf_node_propose(c->standing->node, ask->command, on_proposed, ask);
    case WF_ASK_READ:
        return wf_node_read(c->standing->node, on_read, ask);
    case WF_ASK_NODE:
        return take_node_ask(c, wf_node_ask_of(ask));
    }
    WF_UNREACHABLE();
}

void wf_clerk_take(void *clerk, struct wf_ask *ask)
{
    struct wf_clerk *c = clerk;
    if (c->stopping && !ask->release)
        refuse(ask, WF_UNAVAILABLE, WF_WHY_STOPPING, "the server is stopping: ask another");
    else if (!c->standing->node && !ask->release) // parked
        refuse(ask, WF_UNAVAILABLE, WF_WHY_NO_LEADER, c->standing->board->view.reason);
    else if (take(c, ask) != WF_OK)
        refuse(ask, WF_RESOURCE_EXHAUSTED, WF_WHY_NO_MEMORY,
               "the server is out of memory: nothing was done; try again, or ask another");
}
