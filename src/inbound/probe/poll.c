// SPDX-License-Identifier: Apache-2.0
#include "inbound/probe/poll.h"

#include <string.h>

#include "base/limits/probes.h"

enum {
    PASSES = 3,
    PAUSE_MS = 1000, // from a check to one that confirms a pass, or that others ask for
    TELLINGS = 3,    // of a change, in case of loss
    RETELL_MS = 600,
    BLAMED_MIN = 3, // one target that blocks a region says nothing of the region
};

static bool fails(const struct wf_ballot *b)
{
    return b->vote == WF__VOTE__FAILS;
}

static bool passes(const struct wf_ballot *b)
{
    return b->vote == WF__VOTE__PASSES || b->vote == WF__VOTE__EXPIRING;
}

static unsigned place_of(const struct wf_roster *r, uint64_t member)
{
    unsigned i = 0;
    while (i < r->n && r->members[i].id != member)
        i++;
    return i;
}

static void check_soon(struct wf_poll_target *t)
{
    if (t->check_at == 0)
        t->check_at = t->checked_at + PAUSE_MS;
}

// --- members -------------------------------------------------------------------------------------

void wf_poll_roster(struct wf_poll *p, const struct wf_roster *roster)
{
    unsigned was[WF_MEMBERS_MAX]; // where its votes are; p->roster.n: it has none
    bool moved = false;
    p->self = roster->n;
    for (unsigned i = 0; i < roster->n; i++) {
        const struct wf_roster_member *m = &roster->members[i];
        was[i] = place_of(&p->roster, m->id);
        bool reached = was[i] < p->roster.n && p->roster.members[was[i]].reachable;
        if (reached && !m->reachable)
            was[i] = p->roster.n;
        if (!reached && m->reachable)
            p->summary_at = 0;
        moved |= was[i] != i || was[i] == p->roster.n;
        p->self = m->self ? i : p->self;
        for (p->region[i] = 0; strcmp(roster->members[p->region[i]].region, m->region) != 0;)
            p->region[i]++;
    }
    for (size_t k = 0; moved && k < p->n; k++) {
        struct wf_heard_ballot heard[WF_MEMBERS_MAX] = {0};
        for (unsigned i = 0; i < roster->n; i++)
            if (was[i] < p->roster.n)
                heard[i] = p->targets[k]->heard[was[i]];
        memcpy(p->targets[k]->heard, heard, sizeof heard);
    }
    p->roster = *roster;
}

uint32_t wf_poll_excluded(const struct wf_poll *p, const char *const *regions, size_t n)
{
    uint32_t chosen = 0;
    for (size_t k = 0; k < n; k++)
        for (unsigned i = 0; i < p->roster.n; i++)
            chosen |= (uint32_t)(strcmp(p->roster.members[i].region, regions[k]) == 0) << i;
    return chosen ? ~chosen : 0;
}

static bool takes_part(const struct wf_poll_target *t, unsigned place)
{
    return !(t->excluded >> place & 1);
}

// What one node's votes say about the node.
struct standing {
    unsigned voted, blamed;
    bool canary_passed, canary_failed;
};

// A failure counts against a node only if others do better. Else an outage of everything would
// make all regions abstain.
static void weigh(const struct wf_poll *p, const struct wf_poll_target *t, struct standing *of)
{
    uint32_t all = 0, passing = 0, voting = 0;
    for (unsigned i = 0; i < p->roster.n; i++) {
        const struct wf_ballot *b = &t->heard[i].ballot;
        all |= (uint32_t)takes_part(t, i) << p->region[i];
        passing |= (uint32_t)passes(b) << p->region[i];
        voting |= (uint32_t)(passes(b) || fails(b)) << p->region[i];
    }
    bool reached = 2 * __builtin_popcount(passing) > __builtin_popcount(all);
    bool alone = __builtin_popcount(voting) == 1 && voting != all;
    for (unsigned i = 0; i < p->roster.n; i++) {
        const struct wf_ballot *b = &t->heard[i].ballot;
        of[i].voted += passes(b) || fails(b);
        of[i].blamed += fails(b) && reached;
        of[i].canary_passed |= t->canary && passes(b);
        of[i].canary_failed |= t->canary && fails(b) && (passing != 0 || alone);
    }
}

static void find_impaired(struct wf_poll *p)
{
    struct standing of[WF_POLL_MAKERS][WF_MEMBERS_MAX];
    bool was = p->impaired[p->self];
    unsigned makers = 0;
    for (size_t k = 0; k < p->n; k++) {
        while (makers <= p->targets[k]->maker)
            memset(of[makers++], 0, sizeof *of);
        weigh(p, p->targets[k], of[p->targets[k]->maker]);
    }
    for (unsigned i = 0; i < p->roster.n; i++) {
        struct standing all = {0};
        int against = 0; // a maker has one voice: their targets may fail a region on purpose
        for (unsigned m = 0; m < makers; m++) {
            const struct standing *s = &of[m][i];
            all.voted += s->voted;
            all.blamed += s->blamed;
            all.canary_passed |= s->canary_passed;
            all.canary_failed |= s->canary_failed;
            against += s->voted == 0 ? 0 : 2 * s->blamed > s->voted ? 1 : -1;
        }
        p->impaired[i] = (all.canary_failed && !all.canary_passed) ||
                         (all.blamed >= BLAMED_MIN && 2 * all.blamed > all.voted && against > 0);
    }
    for (size_t k = 0; was && !p->impaired[p->self] && k < p->n; k++)
        if (fails(&p->targets[k]->heard[p->self].ballot))
            check_soon(p->targets[k]); // its vote counts again, and is of the bad times
}

bool wf_poll_is_impaired(const struct wf_poll *p, const char *region)
{
    bool any = false;
    for (unsigned i = 0; i < p->roster.n; i++) {
        if (!p->roster.members[i].reachable || strcmp(p->roster.members[i].region, region) != 0)
            continue;
        if (!p->impaired[i])
            return false;
        any = true;
    }
    return any;
}

// --- votes ---------------------------------------------------------------------------------------

enum weight { OUT_OF_REACH, AWAITED, CANNOT_TRY, IMPAIRED, COUNTS };

static enum weight weight_of(const struct wf_poll *p, const struct wf_poll_target *t, unsigned i)
{
    if (!t->heard[i].ballot.vote)
        return p->roster.members[i].reachable ? AWAITED : OUT_OF_REACH;
    if (t->heard[i].ballot.vote == WF__VOTE__SILENT)
        return CANNOT_TRY;
    return p->impaired[i] ? IMPAIRED : COUNTS;
}

struct wf_vote_count wf_poll_votes(const struct wf_poll *p, const struct wf_poll_target *t,
                                   struct wf_region_vote out[WF_MEMBERS_MAX])
{
    struct wf_vote_count c = {0};
    unsigned at[WF_MEMBERS_MAX];
    for (unsigned i = 0; i < p->roster.n; i++)
        if (!takes_part(t, i))
            continue;
        else if (p->region[i] == i)
            out[at[i] = c.regions++].place = i;
        else if (weight_of(p, t, i) > weight_of(p, t, out[at[p->region[i]]].place))
            out[at[p->region[i]]].place = i;
    for (struct wf_region_vote *v = out; v < out + c.regions; v++) {
        enum weight w = weight_of(p, t, v->place);
        v->ballot = t->heard[v->place].ballot;
        v->vote = w == COUNTS     ? v->ballot.vote
                  : w == IMPAIRED ? WF__VOTE__VANTAGE_IMPAIRED
                                  : WF__VOTE__SILENT;
        c.passing += w == COUNTS && passes(&v->ballot);
        c.failing += w == COUNTS && fails(&v->ballot);
        c.awaited += w == AWAITED;
    }
    return c;
}

// A changed vote may be this node's own fault. The links are stale if the targets have just changed.
// A canary then confirms its failure at once, or the changed vote would count meanwhile.
static void recheck_canaries(struct wf_poll *p, const struct wf_poll_target *changed, int64_t now)
{
    for (size_t k = p->first_canary; k < p->n;) {
        struct wf_poll_target *t = p->targets[k];
        if (t->canary && t != changed) {
            t->reported_at = now;
            t->confirm_at = t->check_at = 0;
            check_soon(t);
        }
        k = t->next_canary > k ? t->next_canary : k + 1;
    }
}

static void cast(struct wf_poll *p, struct wf_poll_target *t, struct wf_ballot b, int64_t now)
{
    struct wf_ballot *own = &t->heard[p->self].ballot;
    if (own->vote != b.vote) {
        t->tell_at = now;
        t->tellings = TELLINGS;
    }
    if (fails(&b) != fails(own))
        recheck_canaries(p, t, now);
    *own = b;
    t->streak = 0;
    t->unconfirmed = (struct wf_ballot){0};
}

static void confirm_failure(struct wf_poll *p, struct wf_poll_target *t, struct wf_ballot result,
                            int64_t now)
{
    // Another node or probe has just waited, so this is no blip.
    bool reported = t->reported_at != 0 && t->checked_at < t->reported_at + WF_CONFIRM_MS;

    if (t->streak++ == 0) {
        t->confirm_at = t->checked_at + (reported ? 0 : WF_CONFIRM_MS);
    } else if (t->checked_at >= t->confirm_at) {
        cast(p, t, result, now);
        return;
    }
    t->unconfirmed = result;
    t->check_at = t->confirm_at;
}

void wf_poll_result(struct wf_poll *p, struct wf_poll_target *t, struct wf_ballot result,
                    int64_t now)
{
    t->checking = false;
    if (!t->on_duty || p->self == p->roster.n)
        return;
    bool failed = fails(&t->heard[p->self].ballot);
    if (fails(&result) && !failed)
        confirm_failure(p, t, result, now);
    else if (passes(&result) && failed && ++t->streak < PASSES)
        check_soon(t);
    else
        cast(p, t, result, now);
}

size_t wf_poll_seek(const struct wf_poll *p, uint64_t revision)
{
    size_t low = 0, high = p->n;
    while (low < high) {
        size_t middle = low + (high - low) / 2;
        if (p->targets[middle]->revision < revision)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

void wf_poll_hear(struct wf_poll *p, uint64_t member, uint64_t revision,
                  const struct wf_heard_ballot *h)
{
    unsigned i = place_of(&p->roster, member);
    if (p->n == 0 || i == p->roster.n || i == p->self || p->self == p->roster.n)
        return;
    struct wf_poll_target **t = p->targets + wf_poll_seek(p, revision);
    if (t == p->targets + p->n || (*t)->revision != revision)
        return;
    struct wf_heard_ballot *last = &(*t)->heard[i];
    if (h->boot < last->boot || (h->boot == last->boot && h->number <= last->number))
        return;
    if (h->ballot.vote != last->ballot.vote && (*t)->heard[p->self].ballot.vote &&
        h->ballot.vote != (*t)->heard[p->self].ballot.vote)
        check_soon(*t);
    if (fails(&h->ballot) && passes(&last->ballot))
        (*t)->reported_at = h->at;
    *last = *h;
}

bool wf_poll_tell(struct wf_poll_target *t, int64_t now)
{
    if (t->tell_at == 0 || t->tell_at > now)
        return false;
    t->tellings -= t->tellings > 0;
    t->tell_at = t->tellings > 0 ? now + RETELL_MS : 0;
    return true;
}

// --- turns ---------------------------------------------------------------------------------------

bool wf_poll_is_due(const struct wf_poll_target *t, int64_t now)
{
    return t->on_duty && !t->checking && (t->turn || (t->check_at != 0 && t->check_at <= now));
}

void wf_poll_begun(struct wf_poll_target *t, int64_t now)
{
    t->checking = true;
    t->scheduled = t->turn;
    t->turn = false;
    t->check_at = 0;
    t->checked_at = now;
}

// With a long interval, a failing vote may be outdated when down_after ends.
static void recheck_before_verdict(struct wf_poll *p, struct wf_poll_target *t, int64_t now)
{
    int64_t ends = wf_ruling_wait_ends(&t->ruling);
    bool due = ends != 0 && now >= ends && fails(&t->heard[p->self].ballot);

    if (due && t->checked_at < ends)
        check_soon(t);
    t->ruling.recovering = due && t->streak > 0;
}

static void step_target(struct wf_poll *p, struct wf_poll_target *t, int64_t now, wf_unix_ms time)
{
    struct wf_region_vote votes[WF_MEMBERS_MAX];
    struct wf_vote_count c = wf_poll_votes(p, t, votes);
    unsigned others = 0, before = 0;
    bool was = t->on_duty;
    t->on_duty = false;
    for (const struct wf_region_vote *v = votes; v < votes + c.regions; v++) {
        if (p->region[v->place] != p->region[p->self]) {
            others += v->vote != WF__VOTE__SILENT;
            continue;
        }
        before = others;
        t->on_duty = v->place >= p->self || weight_of(p, t, v->place) != COUNTS;
    }
    // Each target has a phase of its own, so that they are not all checked in the same moment.
    int64_t slot = (time + (uint32_t)(t->made * 2654435761u)) / t->every_ms;
    t->turn |= t->on_duty && (!was || (slot != t->slot && slot % (others + 1) == before));
    t->slot = slot;
    if (was && !t->on_duty)
        cast(p, t, (struct wf_ballot){0}, now);
    recheck_before_verdict(p, t, now);
    // Thousands of new probes queue for their first check. Waiting there does not make them unknown.
    bool queued = t->on_duty && t->checked_at == 0 && c.passing + c.failing == 0;
    if (t->ruling.seen || !queued)
        wf_ruling_step(&t->ruling, c, now);
}

static void link_canaries(struct wf_poll *p)
{
    p->first_canary = p->n;
    for (size_t k = p->n; k-- > 0;) {
        p->targets[k]->next_canary = p->first_canary;
        if (p->targets[k]->canary)
            p->first_canary = k;
    }
}

// A large summary goes out in slices, so that it overflows no queue and leaves room for changes.
static void schedule_summary(struct wf_poll *p, int64_t now)
{
    enum { SLICE_VOTES = 100, SLICE_MS = 50 };
    for (size_t k = 0; k < p->n; k++) {
        struct wf_poll_target *t = p->targets[k];
        int64_t at = now + (int64_t)(k / SLICE_VOTES) * SLICE_MS;
        if (t->heard[p->self].ballot.vote && (t->tell_at == 0 || at < t->tell_at))
            t->tell_at = at;
    }
    p->summary_at = now + WF_VOTE_SUMMARY_MS;
}

void wf_poll_step(struct wf_poll *p, int64_t now, wf_unix_ms time)
{
    if (p->self == p->roster.n)
        return;
    for (size_t k = 0; k < p->n; k++)
        for (unsigned i = 0; i < p->roster.n; i++)
            if (i != p->self && now - p->targets[k]->heard[i].at > WF_VOTE_LIFE_MS)
                p->targets[k]->heard[i] = (struct wf_heard_ballot){0};
    link_canaries(p);
    find_impaired(p);
    for (size_t k = 0; k < p->n; k++)
        step_target(p, p->targets[k], now, time);
    if (now >= p->summary_at)
        schedule_summary(p, now);
}
