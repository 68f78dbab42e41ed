// SPDX-License-Identifier: Apache-2.0
#include "html/site/affected.h"

#include <stdlib.h>
#include <sys/param.h>

enum { DAY_MS = 86400000 };

struct span {
    wf_unix_ms from, to;
    enum wf_impact impact;
    const char *title;
};

// Returns what bulletin i means for the group. Time may have been set back since.
static struct span span_of(const struct wf_story *s, size_t i, const char *group, wf_unix_ms now)
{
    wf_unix_ms to = i > 0 ? MIN(s->posts[i - 1]->at_ms, now) : now;
    return (struct span){.from = MIN(s->posts[i]->at_ms, to),
                         .to = to,
                         .impact = wf_bulletin_impact(s->posts[i], group),
                         .title = s->posts[0]->title};
}

int64_t wf_affected_by(const struct wf_story *s, const char *group, wf_unix_ms now)
{
    int64_t ms = -1;
    for (size_t i = 0; i < s->n; i++) {
        struct span span = span_of(s, i, group, now);
        if (span.impact >= WF_IMPACT_DEGRADED)
            ms = MAX(ms, 0) + span.to - span.from;
    }
    return ms;
}

static int by_beginning(const void *a, const void *b)
{
    wf_unix_ms x = ((const struct span *)a)->from, y = ((const struct span *)b)->from;
    return (x > y) - (x < y);
}

// Until when earlier spans have been counted.
struct counted {
    wf_unix_ms affected, in_state[WF_IMPACTS];
};

// Spans must come in the order of their beginnings. One that has just begun marks its day too.
static void count(const struct span *s, wf_unix_ms now, struct counted *counted,
                  struct wf_affected *out)
{
    int64_t first = now / DAY_MS - WF_SITE_DAYS + 1, last = MAX(s->from, s->to - 1) / DAY_MS;
    bool affects = s->impact >= WF_IMPACT_DEGRADED;
    for (int64_t number = MAX(s->from / DAY_MS, first); number <= last; number++) {
        struct wf_affected_day *day = &out->days[number - first];
        wf_unix_ms from = MAX(s->from, number * DAY_MS), to = MIN(s->to, (number + 1) * DAY_MS);
        if (affects)
            day->affected_ms += to - MIN(MAX(from, counted->affected), to);
        if (s->impact > day->worst) {
            day->worst = s->impact;
            day->worst_ms = 0;
            day->title = s->title;
        }
        if (s->impact == day->worst)
            day->worst_ms += to - MIN(MAX(from, counted->in_state[s->impact]), to);
    }
    if (affects)
        counted->affected = MAX(counted->affected, s->to);
    counted->in_state[s->impact] = MAX(counted->in_state[s->impact], s->to);
}

void wf_affected_of(const struct wf_site_facts *f, const char *group, struct wf_arena *a,
                    struct wf_affected *out)
{
    struct wf_arena_mark mark = wf_arena_here(a);
    struct counted counted = {0};
    size_t n = 0, room = 1;
    for (size_t i = 0; i < f->n_stories; i++)
        room += f->stories[i].n;
    struct span *spans = wf_arena_calloc(a, room, sizeof *spans);
    *out = (struct wf_affected){0};
    for (size_t k = 0; k < f->n_stories; k++) {
        const struct wf_story *s = &f->stories[k];
        for (size_t i = 0; i < s->n; i++) {
            const Wf__Bulletin *b = s->posts[i];
            spans[n] = span_of(s, i, group, f->now);
            if (i == 0)
                out->impact = MAX(out->impact, spans[n].impact);
            n += spans[n].impact != WF_IMPACT_NONE;
            if (b->at_ms > out->changed &&
                wf_group_place(b->groups, b->n_groups, group) < b->n_groups)
                out->changed = b->at_ms;
        }
    }
    qsort(spans, n, sizeof *spans, by_beginning);
    size_t place = wf_group_place(f->site->groups, f->site->n_groups, group);
    // Posts can be older than their component, for example if it was removed and added again.
    if (f->added && place < f->site->n_groups)
        out->since = MIN(f->added[place], n > 0 ? spans[0].from : f->now);
    for (size_t i = 0; i < n; i++)
        count(&spans[i], f->now, &counted, out);
    wf_arena_back(a, mark);
}

unsigned wf_affected_uptime(const struct wf_affected *of, wf_unix_ms now)
{
    int64_t shown = (int64_t)(WF_SITE_DAYS - 1) * DAY_MS + now % DAY_MS;
    int64_t total = MIN(shown, now - of->since), up = total;
    if (total <= 0)
        return of->impact >= WF_IMPACT_DEGRADED ? 0 : WF_UPTIME_FULL;
    for (int i = 0; i < WF_SITE_DAYS; i++)
        up -= of->days[i].affected_ms;
    return up > 0 ? (unsigned)(up * WF_UPTIME_FULL / total) : 0;
}

enum wf_impact wf_site_impact(const struct wf_site_facts *f)
{
    enum wf_impact worst = WF_IMPACT_NONE;
    for (size_t i = 0; i < f->n_stories; i++) {
        enum wf_impact one = wf_bulletin_impact(f->stories[i].posts[0], NULL);
        worst = MAX(worst, one);
    }
    return worst;
}

const char *wf_site_impact_words(enum wf_impact impact)
{
    return impact == WF_IMPACT_NONE          ? "All systems operational"
           : impact == WF_IMPACT_MAINTENANCE ? "Maintenance in progress"
                                             : wf_impact_words(impact);
}

enum wf_impact wf_story_worst(const struct wf_story *s, const char *group)
{
    enum wf_impact worst = WF_IMPACT_NONE;
    for (size_t i = 0; i < s->n; i++) {
        enum wf_impact one = wf_bulletin_impact(s->posts[i], group);
        worst = MAX(worst, one);
    }
    return worst;
}

bool wf_story_is_maintenance(const struct wf_story *s)
{
    return s->posts[0]->ends_ms != 0;
}

wf_unix_ms wf_story_began(const struct wf_story *s)
{
    for (size_t i = s->n; i-- > 0;)
        if (s->posts[i]->level >= WF__STORY_LEVEL__MAINTENANCE)
            return s->posts[i]->at_ms;
    return s->posts[s->n - 1]->at_ms;
}

wf_unix_ms wf_story_ended(const struct wf_story *s)
{
    size_t i = 0;
    while (i < s->n && s->posts[i]->level == WF__STORY_LEVEL__UNSPECIFIED)
        i++;
    return i > 0 ? s->posts[i - 1]->at_ms : 0;
}
