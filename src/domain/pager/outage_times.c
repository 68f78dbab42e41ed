// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/outage_times.h"

#include <sys/param.h>

static bool is_ongoing(const Wf__Bulletin *b)
{
    return b->level >= WF__STORY_LEVEL__MAINTENANCE;
}

// Gives each closing bulletin its period's end, and moves earlier bulletins back to that end.
static void apply_ends(Wf__Bulletin *const *posts, size_t n)
{
    wf_unix_ms end = 0, inherited = 0, latest = INT64_MAX;

    for (size_t i = 0; i < n; i++) {
        Wf__Bulletin *b = posts[i];
        bool closes = b->level == 0 && (i + 1 == n || posts[i + 1]->level != 0);
        if (b->level != 0)
            end = inherited = 0;
        if (b->level == 0 && end == 0)
            end = b->outage_end_ms;
        if (b->level == 0 && inherited == 0)
            inherited = b->incident_end_ms;
        if (closes && end == 0)
            end = inherited;
        if (closes && end != 0)
            b->effective_ms = latest = MIN(end, latest);
        else if (b->at_ms > latest)
            b->effective_ms = latest;
    }
}

// Gives the first ongoing bulletin the start, and moves later bulletins forward to that start. If the story names its
// first components only later, they count from the start too.
static void apply_start(Wf__Bulletin *const *posts, size_t n, wf_unix_ms start)
{
    while (n > 0 && !is_ongoing(posts[n - 1]))
        n--;
    size_t named = n;
    while (named > 0 && is_ongoing(posts[named - 1]) && posts[named - 1]->n_groups == 0)
        named--;
    size_t first = named > 0 && is_ongoing(posts[named - 1]) ? named : n;
    for (size_t i = 0; i < n; i++)
        if (i + 1 >= first || wf_bulletin_effective(posts[i]) < start)
            posts[i]->effective_ms = start;
}

static unsigned badness(const Wf__Bulletin *b)
{
    unsigned sum = 0;

    for (size_t i = 0; i < b->n_groups; i++)
        sum += wf_bulletin_impact(b, b->groups[i]);
    return sum;
}

// If the incident had ended before the first post, no post says how bad it was when. The worst then counts throughout.
static void apply_worst_post(Wf__Bulletin *const *posts, size_t n, wf_unix_ms start)
{
    size_t worst = n;

    while (n > 0 && !is_ongoing(posts[n - 1]))
        worst = --n;
    for (size_t i = n; i-- > 0 && is_ongoing(posts[i]);) {
        if (worst == n || badness(posts[i]) > badness(posts[worst]))
            worst = i;
        if (i > 0 && !is_ongoing(posts[i - 1]) && posts[i - 1]->incident_end_ms != 0 &&
            wf_bulletin_effective(posts[i - 1]) <= posts[n - 1]->at_ms)
            for (size_t k = worst; k < n; k++)
                posts[k]->effective_ms = start;
    }
}

// The components are those of the newest post that has set states, or else of the first post.
static const Wf__Bulletin *unposted_outage(struct wf_arena *a, Wf__Bulletin *const *posts, size_t n,
                                           wf_unix_ms start)
{
    const Wf__Bulletin *source = NULL;

    for (size_t i = n; i-- > 0 && posts[i]->level == 0;)
        if (!source || posts[i]->states || source->kind == WF__BULLETIN_KIND__POST_MORTEM)
            source = posts[i];
    if (!source)
        return NULL;
    Wf__Bulletin *outage = wf_arena_alloc(a, sizeof *outage);
    *outage = *source;
    outage->number = posts[n - 1]->number;
    outage->level = WF__STORY_LEVEL__CONFIRMED;
    outage->effective_ms = start;
    return outage;
}

const Wf__Bulletin *wf_outage_apply_times(struct wf_arena *a, Wf__Bulletin *const *posts, size_t n)
{
    wf_unix_ms start = 0;

    for (size_t i = 0; i < n && start == 0; i++)
        start = posts[i]->outage_start_ms;
    for (size_t i = 0; i < n && start == 0; i++)
        start = posts[i]->incident_start_ms;
    apply_ends(posts, n);
    if (start == 0)
        return NULL;
    if (posts[n - 1]->level == 0 && start < wf_bulletin_effective(posts[n - 1]))
        return unposted_outage(a, posts, n, start);
    apply_start(posts, n, start);
    apply_worst_post(posts, n, start);
    return NULL;
}

bool wf_story_is_maintenance(const struct wf_story *s)
{
    return s->posts[0]->ends_ms != 0;
}

bool wf_maintenance_has_begun(const struct wf_story *s)
{
    const Wf__Bulletin *b = s->posts[0];

    return b->level == WF__STORY_LEVEL__MAINTENANCE || b->kind == WF__BULLETIN_KIND__COMPLETED;
}

wf_unix_ms wf_story_began(const struct wf_story *s)
{
    if (wf_story_is_maintenance(s))
        return wf_maintenance_has_begun(s) ? s->posts[0]->starts_ms : s->posts[s->n - 1]->at_ms;
    if (s->unposted)
        return wf_bulletin_effective(s->unposted);
    for (size_t i = s->n; i-- > 0;)
        if (is_ongoing(s->posts[i]))
            return wf_bulletin_effective(s->posts[i]);
    return wf_bulletin_effective(s->posts[s->n - 1]);
}

wf_unix_ms wf_story_ended(const struct wf_story *s)
{
    size_t i = 0;

    while (i < s->n && s->posts[i]->level == WF__STORY_LEVEL__UNSPECIFIED)
        i++;
    return i > 0 ? wf_bulletin_effective(s->posts[i - 1]) : 0;
}

wf_unix_ms wf_story_corrected(const struct wf_story *s)
{
    wf_unix_ms at = 0;

    for (size_t i = 0; i < s->n; i++)
        at = MAX(at, s->posts[i]->corrected_ms);
    return at;
}

bool wf_story_has_set_times(const struct wf_story *s)
{
    for (size_t i = 0; i < s->n; i++)
        if (s->posts[i]->outage_start_ms != 0 || s->posts[i]->outage_end_ms != 0 ||
            s->posts[i]->incident_start_ms != 0 || s->posts[i]->incident_end_ms != 0)
            return true;
    return false;
}

size_t wf_story_periods(struct wf_arena *a, const struct wf_story *s, struct wf_outage_period **out)
{
    struct wf_outage_period *periods = wf_arena_calloc(a, s->n + 1, sizeof *periods);
    size_t n = 0;

    if (s->unposted)
        periods[n++] = (struct wf_outage_period){.from = wf_bulletin_effective(s->unposted),
                                                 .opened_by = s->unposted->number};
    for (size_t i = s->n; i-- > 0;) {
        const Wf__Bulletin *b = s->posts[i];
        bool open = n > 0 && !periods[n - 1].closing;
        if (!open && is_ongoing(b)) {
            periods[n++] =
                (struct wf_outage_period){.from = wf_bulletin_effective(b), .opened_by = b->number};
        } else if (open && b->level == 0) {
            periods[n - 1].to = wf_bulletin_effective(b);
            periods[n - 1].closing = b;
        }
    }
    *out = periods;
    return n;
}
