// SPDX-License-Identifier: Apache-2.0
#include "daemon/standing.h"

#include <stdio.h>
#include <string.h>

#include "base/log.h"
#include "replication/log_store_sqlite.h"
#include "replication/met.h"

void wf_standing_judge(const struct wf_standing *st, int64_t age, bool begun, struct wf_view *v)
{
    const struct wf_node_status *s = &st->status;
    v->leading = s->state == WF_STATE_LEADER;
    v->fenced = !s->serving;
    v->current = age >= 0;
    for (unsigned i = 0; i < s->n; i++)
        if (s->members[i].is_leader) {
            snprintf(v->leader, sizeof v->leader, "%s", s->members[i].member.name);
            snprintf(v->leader_address, sizeof v->leader_address, "%s",
                     s->members[i].member.address);
        }
    v->begun = begun;
    if (st->stepping_down)
        snprintf(v->reason, sizeof v->reason, "the node is stopping");
    else if (!s->serving)
        snprintf(v->reason, sizeof v->reason, "fenced: %s", s->fence_reason);
    else if (st->disk->hung)
        snprintf(v->reason, sizeof v->reason, "the disk of its log hangs");
    else if (*s->missing)
        snprintf(v->reason, sizeof v->reason,
                 "the cluster begins when its first members have all met: %s is missing",
                 s->missing);
    else if (!*v->leader)
        snprintf(v->reason, sizeof v->reason, "no leader is known");
    else if (!v->begun)
        snprintf(v->reason, sizeof v->reason, "the cluster has not begun yet");
    else if (age < 0)
        snprintf(v->reason, sizeof v->reason, "it is catching up with the leader");
    else if (age > 10000)
        snprintf(v->reason, sizeof v->reason, "its state is %lld s old", (long long)age / 1000);
    v->ready = !*v->reason;
}

static uint64_t beginning_of(const uint8_t disk_id[WF_UUID_SIZE])
{
    struct wf_reader r = wf_reader_of(disk_id, WF_UUID_SIZE);
    return wf_get_u64(&r);
}

static void show_doubted(struct wf_standing *st)
{
    struct wf_doubted doubted = {.n = st->status.n};
    struct wf_node_identity self;
    st->store->identity(st->store->ctx, &self);
    for (unsigned i = 0; i < st->status.n; i++) {
        const struct wf_member_status *m = &st->status.members[i];
        struct wf_met met = {0};
        if (m->member.id == self.node_id) // a public address may lead back here
            memcpy(met.disk_id, self.disk_id, WF_UUID_SIZE);
        else
            (void)wf_log_store_sqlite_met(st->store, m->member.id, &met);
        strcpy(doubted.all[i].name, m->member.name);
        doubted.all[i].known = (struct wf_shown){m->cleared, beginning_of(met.disk_id)};
        doubted.all[i].trust = m->misled ? WF_MISLED : m->doubted ? WF_DOUBTED : WF_TRUSTED;
    }
    wf_board_set_doubted(st->board, &doubted);
    atomic_store(&st->board->disk, beginning_of(self.disk_id));
    atomic_store(&st->board->list, st->status.list);
}

void wf_standing_look(struct wf_standing *st)
{
    struct wf_view v = {0};
    int64_t age = wf_node_age_ms(st->node);
    if (age >= 0)
        atomic_store(&st->board->current_at, wf_clock_mono_ns() - (uint64_t)age * 1000000);
    wf_unix_ms time = wf_node_time(st->node);
    atomic_store(&st->board->time_base, time - (int64_t)(wf_clock_mono_ns() / 1000000));
    wf_revoked_set_doubt(st->revoked, wf_node_other_time(st->node) - time);
    wf_revoked_set_time(st->revoked, wf_node_knows_time(st->node) ? time : 0);
    wf_node_status(st->node, &st->status);
    wf_standing_judge(st, age, wf_state_last_seq(st->state) > 0, &v);
    show_doubted(st);
    wf_board_set_view(st->board, &v);
    char now[128];
    snprintf(now, sizeof now, "%s of %s", wf_node_state_name(&st->status), v.leader);
    if (strcmp(now, st->was) != 0)
        wf_log(WF_LOG_INFO, "raft", "state", wf_node_state_name(&st->status), "leader", v.leader,
               "term", wf_log_u(st->status.term), NULL);
    strcpy(st->was, now);
    if (!st->status.serving && !st->was_fenced)
        wf_log(WF_LOG_ERROR, "this node has fenced itself and serves nothing", "why",
               st->status.fence_reason, NULL);
    st->was_fenced = !st->status.serving;
}
