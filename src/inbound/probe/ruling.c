// SPDX-License-Identifier: Apache-2.0
#include "inbound/probe/ruling.h"

#include <string.h>
#include <sys/param.h>

#include "base/limits/probes.h"

enum {
    FOLLOW_MS = 4000,                    // regions that were asked have voted, beside two time-outs
    HEAR_MS = WF_VOTE_SUMMARY_MS + 2000, // a node that has started has heard everybody
    RESTLESS_MS = 60000,                 // counts that keep changing hold up no verdict for longer
};

static bool is_down(struct wf_vote_count c, bool all)
{
    return c.failing > c.passing && (!all || c.passing == 0);
}

Wf__ProbeVerdict wf_ruling_of(struct wf_vote_count c, bool all)
{
    if (2 * (c.passing + c.failing) <= c.regions)
        return WF__PROBE_VERDICT__UNKNOWN;
    if (is_down(c, all))
        return WF__PROBE_VERDICT__DOWN;
    return c.failing > 0 ? WF__PROBE_VERDICT__PARTIAL : WF__PROBE_VERDICT__UP;
}

// True if the awaited votes can still turn the verdict.
static bool is_open(struct wf_vote_count c, bool all)
{
    struct wf_vote_count best = c, worst = c;
    best.passing += c.awaited;
    worst.failing += c.awaited;
    return wf_ruling_of(best, all) != wf_ruling_of(worst, all);
}

int64_t wf_ruling_wait_ends(const struct wf_ruling *r)
{
    bool fails =
        r->seen == WF__PROBE_VERDICT__PARTIAL || r->seen == WF__PROBE_VERDICT__DOWN || r->feared;
    bool is_new = r->seen != r->settled && r->settled != WF__PROBE_VERDICT__DOWN;
    return r->down_after_ms > 0 && fails && is_new ? r->seen_at + r->down_after_ms : 0;
}

// Each outage begins and ends as a partial one, and each start of a node as an unknown one.
static int64_t usual_hold_ms(const struct wf_ruling *r)
{
    if (r->seen == WF__PROBE_VERDICT__PARTIAL)
        return 2 * r->timeout_ms + FOLLOW_MS;
    if (r->seen == WF__PROBE_VERDICT__UNKNOWN)
        return r->feared ? HEAR_MS : 2 * (r->timeout_ms + HEAR_MS);
    return 0;
}

// When down_after ends, the failing regions check again, and need time to change their votes.
static int64_t hold_ms(const struct wf_ruling *r)
{
    if (wf_ruling_wait_ends(r) == 0)
        return usual_hold_ms(r);
    int64_t recheck_ms = FOLLOW_MS + (r->recovering ? 3 * r->timeout_ms : 0);
    return MAX(usual_hold_ms(r), r->down_after_ms + recheck_ms);
}

static void add_fall(struct wf_ruling_fall falls[WF_FLAP_FALLS], struct wf_ruling_fall fall)
{
    memmove(falls + 1, falls, (WF_FLAP_FALLS - 1) * sizeof *falls);
    falls[0] = fall;
}

// Outages below a long down_after may not fit in the window. They count if they take a quarter of
// the time.
static bool falls_often(const struct wf_ruling_fall falls[WF_FLAP_FALLS], int64_t now)
{
    int64_t oldest = falls[WF_FLAP_FALLS - 1].at, hidden_ms = 0;
    for (size_t i = 0; i < WF_FLAP_FALLS; i++)
        hidden_ms += falls[i].hidden_ms;
    return oldest != 0 && now - oldest < MAX(WF_FLAP_WINDOW_MS, 4 * hidden_ms);
}

static bool is_worse(const struct wf_ruling *r)
{
    return r->seen > r->settled && r->seen != WF__PROBE_VERDICT__UNKNOWN;
}

// One region's bad network also makes a probe flap, so the outages of the target itself are counted apart.
static void end_crash(struct wf_ruling *r, bool hidden, int64_t now)
{
    int64_t hidden_ms = hidden ? MAX(now - r->down_at, r->every_ms) : 0;
    add_fall(r->crashes, (struct wf_ruling_fall){r->down_at, hidden_ms});
    r->crashing |= falls_often(r->crashes, now);
    r->crash_ended_at = now;
    r->down_at = 0;
}

// Flapping begins when the target is back, so that it keeps an alert open and holds none back.
static void settle(struct wf_ruling *r, int64_t now)
{
    bool falls = r->settled && is_worse(r);
    bool hidden = r->pending_at != 0 && r->seen == MAX(r->settled, WF__PROBE_VERDICT__UP);
    if (hidden) // a failed check stands for its whole interval
        add_fall(r->falls,
                 (struct wf_ruling_fall){r->pending_at, MAX(now - r->pending_at, r->every_ms)});
    else if (falls && !r->fallen)
        add_fall(r->falls, (struct wf_ruling_fall){.at = now});
    if ((hidden || r->seen < r->settled) && falls_often(r->falls, now))
        r->flapping = true;
    if (r->down_at != 0 && r->seen < WF__PROBE_VERDICT__DOWN)
        end_crash(r, hidden, now);
    r->pending_at = 0;
    if (r->seen != r->settled)
        r->fallen = falls;
    r->settled = r->seen;
    r->agreed_at = now;
}

static bool is_damped(const struct wf_ruling *r, int64_t lasted)
{
    if (r->seen == WF__PROBE_VERDICT__UP)
        return true;
    if (r->seen == WF__PROBE_VERDICT__UNKNOWN || !r->down_is_told)
        return false;
    return r->seen == WF__PROBE_VERDICT__PARTIAL || lasted < WF_FLAP_LASTING_MS;
}

void wf_ruling_step(struct wf_ruling *r, struct wf_vote_count c, int64_t now)
{
    Wf__ProbeVerdict seen = wf_ruling_of(c, r->all);
    if (!r->seen)
        r->agreed_at = now;
    if (!r->seen || c.awaited == 0)
        r->complete_at = now;
    if (seen != r->seen)
        r->seen_at = now;
    r->seen = seen;
    r->feared = seen == WF__PROBE_VERDICT__UNKNOWN && is_down(c, r->all);
    r->verdict = WF__PROBE_VERDICT__UNSPECIFIED;
    if (is_open(c, r->all) && now - r->complete_at < 2 * r->timeout_ms + HEAR_MS)
        return;
    int64_t lasted = now - r->seen_at;
    if (seen == WF__PROBE_VERDICT__DOWN && r->down_at == 0)
        r->down_at = r->seen_at;
    if (r->pending_at == 0 && is_worse(r) && wf_ruling_wait_ends(r) != 0 &&
        lasted >= usual_hold_ms(r))
        r->pending_at = r->seen_at;
    if (seen != r->settled && lasted < hold_ms(r) && now - r->agreed_at < hold_ms(r) + RESTLESS_MS)
        return;
    settle(r, now);
    r->flapping &= lasted < WF_FLAP_CALM_MS;
    r->crashing &= r->flapping && now - r->crash_ended_at < WF_FLAP_CALM_MS;
    r->verdict = r->flapping && is_damped(r, lasted) ? WF__PROBE_VERDICT__FLAPPING : seen;
}
