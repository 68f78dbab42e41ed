// SPDX-License-Identifier: Apache-2.0
// Fills struct wf_node_status.
#include <stdio.h>
#include <string.h>

#include "cluster/replication/node/cluster_clock.h"
#include "cluster/replication/node/membership.h"
#include "cluster/replication/node/node_internal.h"
#include "cluster/replication/node/peers.h"
#include "cluster/replication/node/propose.h"
#include "cluster/replication/node/read_index.h"
#include "cluster/replication/node/snapshot/images.h"

// Our enums use libraft's numbers.
_Static_assert((int)WF_STATE_LEADER == (int)RAFT_LEADER, "raft states");
_Static_assert((int)WF_SPARE == RAFT_SPARE && (int)WF_VOTER == RAFT_VOTER, "raft roles");

enum { LAG_COUNTED_MAX = 4096 };

static int64_t lag_bytes(const struct wf_node *n, uint64_t match)
{
    struct raft *r = node_raft(n);
    uint64_t last = wf_raft_last(r), from = match + 1;
    struct wf_record record;
    int64_t bytes = 0;
    unsigned counted = 0;

    // For a long lag a sample is enough: only people read this number.
    for (uint64_t i = from; i <= last && counted < LAG_COUNTED_MAX; i++, counted++) {
        if (wf_raft_entry(r, i, &record))
            bytes += (int64_t)record.data.len;
    }
    if (counted == LAG_COUNTED_MAX)
        bytes = bytes / LAG_COUNTED_MAX * (int64_t)(last - match);
    return bytes;
}

static void member_status(const struct wf_node *n, const struct raft_server *s,
                          struct wf_member_status *out)
{
    const struct peer *p = peer_get(n, s->id);
    struct wf_raft_progress progress;

    if (wf_member_parse(s, &out->member) != WF_OK)
        snprintf(out->member.name, sizeof out->member.name, "%llu", (unsigned long long)s->id);
    // Use the address that the peer gives, if our link leads there; else the one from the record.
    const char *at =
        n->net->address && s->id != n->opts.id ? n->net->address(n->net->ctx, s->id) : NULL;
    if (!at)
        at = peers_place(n, out->member.name);
    if (at)
        strcpy(out->member.address, at);
    out->is_leader = s->id == node_leader(n);
    out->heard_ms_ago = wf_node_heard_ms_ago(n, s->id);
    out->image_percent = p ? ship_percent(&p->images) : -1;
    out->disk_low = peer_disk_low(n, s->id);
    out->backup_age_s = WF_NO_BACKUP;
    out->clock_off = clock_off(n, s->id, &out->clock_ahead_ms);
    out->clock_known = clock_known(n, s->id);
    if (s->id == n->opts.id) {
        out->connected = true;
        out->heard_ms_ago = 0;
        out->applied = apply_index(n);
        out->backup_age_s = n->backup_age_s;
        out->pager_key = n->pager_key;
        out->certificate_end = n->certificate_end;
        strcpy(out->version, WF_VERSION);
        return;
    }
    if (p) {
        out->connected = p->up;
        out->one_way = peer_is_one_way(n, p);
        out->rolled_back_at = p->set_back_at;
        out->stands_still = s->role != RAFT_SPARE && p->moved_ms != 0 &&
                            n->peers->status_ms - p->moved_ms >= WF_STANDS_STILL_MS;
        out->issued = sources_issued(n, out->member.name);
        out->misled = p->sources.misled;
        out->spurns = n->net->spurns && n->net->spurns(n->net->ctx, s->id);
        out->proven = p->sources.proven;
        if (p->has_status) {
            out->accuses = p->status.sources.misled;
            out->applied = p->status.applied;
            out->backup_age_s = p->status.backup_age_s;
            out->pager_key = p->status.pager_key;
            out->certificate_end = p->status.certificate_end;
            strcpy(out->version, p->status.version);
        }
    }
    if (wf_raft_progress_of(node_raft(n), s->id, &progress))
        out->lag_bytes = lag_bytes(n, progress.match);
}

const char *wf_node_state_name(const struct wf_node_status *s)
{
    if (!s->serving)
        return "fenced";
    switch (s->state) {
    case WF_STATE_LEADER:
        return "leader";
    case WF_STATE_FOLLOWER:
        return "follower";
    case WF_STATE_CANDIDATE:
        return "candidate";
    case WF_STATE_UNAVAILABLE:
        break;
    }
    return "starting";
}

void wf_node_status(const struct wf_node *n, struct wf_node_status *out)
{
    struct raft *r = node_raft(n);
    const struct raft_configuration *c = wf_raft_configuration(r);

    memset(out, 0, sizeof *out);
    out->self.id = n->opts.id;
    out->self.role = WF_SPARE;
    snprintf(out->self.name, sizeof out->self.name, "%s", n->opts.name);
    out->state = (enum wf_raft_state)wf_raft_state(r);
    out->term = wf_raft_term(r);
    out->commit = wf_raft_commit(r);
    out->applied = apply_index(n);
    out->last_index = wf_raft_last(r);
    out->last_term = wf_raft_term_of(r, out->last_index);
    out->first_index = wf_raft_first(r);
    out->image_index = wf_guard_manifest(n->guard)->index;
    out->leader_id = node_leader(n);
    if (wf_raft_configuration_uncommitted(r) == 0)
        out->configuration = wf_raft_configuration_index(r);
    out->change_pending = wf_node_changing(n) || wf_raft_configuration_uncommitted(r) != 0;
    out->disk_low = node_leads(n) ? n->refusing : disk_low_too_few(n);
    out->stalled = propose_stalled(n);
    out->serving = !n->fenced && !n->dead;
    snprintf(out->fence_reason, sizeof out->fence_reason, "%s", n->fence.why);
    strcpy(out->rival, n->peers->rival);
    strcpy(out->foreign, n->peers->foreign);
    (void)meeting_waits(n, out->missing);
    n->fsm.digest(n->fsm.ctx, out->digest);
    out->proposals_waiting = propose_waiting(n);
    out->entries_in_flight = n->proposals->n_entries;
    out->catch_up_percent = receive_percent(n);
    for (unsigned i = 0; i < c->n && out->n < WF_MEMBERS_MAX; i++) {
        member_status(n, &c->servers[i], &out->members[out->n]);
        if (c->servers[i].id == n->opts.id)
            out->self = out->members[out->n].member;
        out->n++;
    }
}

void wf_node_set_backup_age(struct wf_node *n, uint32_t seconds)
{
    n->backup_age_s = seconds;
}

void wf_node_set_certificate_end(struct wf_node *n, struct wf_certificate_end end)
{
    n->certificate_end = end;
}

void wf_node_set_pager_key(struct wf_node *n, uint32_t fingerprint)
{
    n->pager_key = fingerprint;
}
