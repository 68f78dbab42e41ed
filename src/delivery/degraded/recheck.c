// SPDX-License-Identifier: Apache-2.0
#include "delivery/degraded/recheck.h"

#include <sys/param.h>

#include "base/limits/spool.h"
#include "base/telemetry/log.h"
#include "delivery/degraded/gasp_internal.h"

enum {
    ROUND_MS = WF_LOSS_CONFIRM_MS,
    THOROUGH_MS = 5000,  // for routes and tunnels to come back, and for three passes of a probe
    HANDOVER_MS = 10000, // while a working cluster answers, and takes the spool
    RECENT_MS = 2000,    // a member that answers is polled each second
    OUTAGE_MS = 2000,    // failures for so long are more than one provider that refuses
    REST_MS = 30000,     // from the end of a round until pages can be kept back again
};

static bool is_recent(const struct wf_recheck *r, int64_t at, int64_t ms)
{
    return at != 0 && r->clock - at < ms;
}

static bool holds_own_verdict(const struct wf_gasp *g)
{
    for (const struct wf_backlog_item *i = g->backlog.unmerged; i; i = TAILQ_NEXT(i, others))
        if (i->doubtful && i->own)
            return true;
    return false;
}

static void begin_round(struct wf_gasp *g)
{
    struct wf_recheck *r = &g->recheck;
    bool was_offline = r->failing_since != 0 && !is_recent(r, r->failing_since, OUTAGE_MS);
    int64_t last_turn_ms = g->o.late_ms / 2;

    r->round++;
    r->in_round = true;
    r->all_polled = false;
    r->thorough = was_offline || holds_own_verdict(g);
    r->round_began = r->clock;
    r->round_limit_ms =
        (r->thorough ? THOROUGH_MS : ROUND_MS) * MIN(g->o.late_ms, WF_GASP_MS) / WF_GASP_MS;
    // After a confirmed loss, the documented times have room for a round. Otherwise the last turn uses them up.
    if (!was_offline && !g->loss.confirmed)
        r->round_limit_ms = MIN(r->round_limit_ms, last_turn_ms - g->alone.stagger_ms);
    r->gate.mode = WF_GATE_WAIT;
    wf_log(WF_LOG_INFO, "degraded mode: this node polls the members again before it sends pages",
           "was_offline", was_offline ? "yes" : "no", NULL);
}

static bool round_is_over(const struct wf_recheck *r)
{
    if (is_recent(r, r->cluster_at, RECENT_MS))
        return !is_recent(r, r->round_began, HANDOVER_MS);
    return !is_recent(r, r->round_began, r->round_limit_ms) || (r->all_polled && !r->thorough);
}

// Follows the sender's reports and the members' answers while the node pages by itself.
static void follow(struct wf_gasp *g)
{
    struct wf_recheck *r = &g->recheck;
    bool cluster_works = is_recent(r, r->cluster_at, RECENT_MS);
    bool stopped = r->gate.mode == WF_GATE_WAIT; // by the sender, unless a round is under way

    if (!r->in_round && (stopped || (r->gate.mode == WF_GATE_CONNECT && cluster_works)))
        begin_round(g);
    if (r->gate.contact == WF_CONTACT_MADE)
        r->failing_since = 0;
    else if (r->gate.contact == WF_CONTACT_FAILED && r->failing_since == 0)
        r->failing_since = r->clock;
    if (r->in_round && round_is_over(r)) {
        r->in_round = false;
        r->round_ended = r->clock;
        r->gate.mode = WF_GATE_OPEN;
    }
    if (r->gate.mode == WF_GATE_OPEN && r->failing_since != 0 && !cluster_works &&
        !is_recent(r, r->round_ended, REST_MS))
        r->gate.mode = WF_GATE_CONNECT;
}

static void end_paging(struct wf_gasp *g)
{
    struct wf_recheck *r = &g->recheck;

    if (r->gate.mode == WF_GATE_CONNECT || r->gate.mode == WF_GATE_WAIT)
        g->poison_told = false; // that page may be withdrawn, so the cluster has to send it
    r->gate.mode = WF_GATE_WITHDRAW;
    r->in_round = false;
    r->failing_since = r->round_ended = 0;
}

void wf_recheck_beat(struct wf_gasp *g)
{
    struct wf_recheck *r = &g->recheck;
    bool has_nobody_to_ask = g->pulse.n <= 1 || g->o.spool_only;
    bool was_in_round = r->in_round;

    r->clock += MAX(g->now - r->last_beat, 0);
    r->last_beat = g->now;
    if (g->quorum)
        r->cluster_at = r->clock;
    if (!g->pages) {
        end_paging(g);
    } else if (has_nobody_to_ask) {
        r->gate.mode = WF_GATE_OPEN;
    } else {
        if (r->gate.mode == WF_GATE_WITHDRAW)
            r->gate.mode =
                g->quorum || is_recent(r, r->member_at, RECENT_MS) ? WF_GATE_OPEN : WF_GATE_CONNECT;
        follow(g);
    }
    r->gate.contact = WF_CONTACT_NONE;
    g->alone.held_until = was_in_round || r->in_round ? g->now : MIN(g->alone.held_until, g->now);
}

void wf_recheck_answered(struct wf_gasp *g, enum wf_gasp_answer answer)
{
    struct wf_recheck *r = &g->recheck;

    if (answer != WF_GASP_FAILED)
        r->member_at = r->clock;
    if (answer == WF_GASP_WELL)
        r->cluster_at = r->clock;
}

uint64_t wf_gasp_round(const struct wf_gasp *g)
{
    return g->recheck.round;
}

void wf_gasp_all_polled(struct wf_gasp *g, uint64_t round)
{
    g->recheck.all_polled |= round == g->recheck.round;
}
