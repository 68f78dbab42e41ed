// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/affected.h"

#include <stdlib.h>
#include <sys/param.h>
#include <time.h>

enum {
    DAY_MS = 86400000,
    SHORTEST_MS = 7 * DAY_MS, // a percentage of less time would exaggerate any outage
};

struct span {
    wf_unix_ms from, to;
    enum wf_impact impact;
    const char *title;
};

int wf_site_month(wf_unix_ms t)
{
    struct tm tm = {0};
    gmtime_r(&(time_t){t / 1000}, &tm);
    return (tm.tm_year + 1900) * 12 + tm.tm_mon;
}

wf_unix_ms wf_site_month_start(int month)
{
    struct tm tm = {.tm_year = month / 12 - 1900, .tm_mon = month % 12, .tm_mday = 1};
    return (wf_unix_ms)timegm(&tm) * 1000;
}

// A story's phases are its bulletins, newest first, and then its unposted outage.
static size_t count_phases(const struct wf_story *s)
{
    return s->n + (s->unposted != NULL);
}

static const Wf__Bulletin *phase(const struct wf_story *s, size_t i)
{
    return i < s->n ? s->posts[i] : s->unposted;
}

// Returns what phase i means for the group. Time may have been set back since.
static struct span span_of(const struct wf_story *s, size_t i, const char *group, wf_unix_ms now)
{
    wf_unix_ms to = i > 0 ? MIN(wf_bulletin_effective(s->posts[i - 1]), now) : now;
    return (struct span){.from = MIN(wf_bulletin_effective(phase(s, i)), to),
                         .to = to,
                         .impact = wf_bulletin_impact(phase(s, i), group),
                         .title = s->posts[0]->title};
}

// Maintenance counts with the times and components that its entry shows now. An entry from before 0.7.0 keeps its
// planned end although the work was completed earlier.
static struct span maintenance_span(const struct wf_story *s, const char *group, wf_unix_ms now)
{
    const Wf__Bulletin *b = s->posts[0];
    wf_unix_ms to = MIN(b->ends_ms, b->level == 0 ? MIN(wf_story_ended(s), now) : now);
    bool counts =
        wf_maintenance_has_begun(s) && wf_group_place(b->groups, b->n_groups, group) < b->n_groups;
    return (struct span){.from = MIN(b->starts_ms, to),
                         .to = to,
                         .impact = counts ? WF_IMPACT_MAINTENANCE : WF_IMPACT_NONE,
                         .title = b->title};
}

int64_t wf_affected_by(const struct wf_story *s, const char *group, wf_unix_ms now)
{
    int64_t ms = -1;
    for (size_t i = 0; i < count_phases(s); i++) {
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

// Returns the number of spans in *out in which the group was not operational, in the order of their beginnings.
static size_t find_spans(const struct wf_site_facts *f, const char *group, struct wf_arena *a,
                         struct span **out)
{
    size_t n = 0, room = 1;
    for (size_t i = 0; i < f->n_stories; i++)
        room += count_phases(&f->stories[i]);
    struct span *spans = *out = wf_arena_calloc(a, room, sizeof *spans);
    for (const struct wf_story *s = f->stories; s < f->stories + f->n_stories; s++) {
        bool maintenance = wf_story_is_maintenance(s);
        for (size_t i = 0; i < (maintenance ? 1 : count_phases(s)); i++) {
            spans[n] =
                maintenance ? maintenance_span(s, group, f->now) : span_of(s, i, group, f->now);
            n += spans[n].impact != WF_IMPACT_NONE;
        }
    }
    qsort(spans, n, sizeof *spans, by_beginning);
    return n;
}

static wf_unix_ms start_of_month(wf_unix_ms t)
{
    return wf_site_month_start(wf_site_month(t));
}

// Entries can be older than their component, for example if a team has copied in its old page's history. Measuring
// would then begin with an outage, so that month counts as a whole.
static wf_unix_ms data_since(const struct wf_site_facts *f, const char *group,
                             const struct span *spans, size_t n)
{
    size_t place = wf_group_place(f->site->groups, f->site->n_groups, group);
    if (!f->added || place == f->site->n_groups)
        return f->complete_since;
    wf_unix_ms added = f->added[place], since = MIN(added, f->now);
    for (size_t i = 0; i < n && spans[i].from < added; i++)
        since = MIN(since, spans[i].impact >= WF_IMPACT_DEGRADED ? start_of_month(spans[i].from)
                                                                 : spans[i].from);
    return MAX(since, f->complete_since);
}

void wf_affected_of(const struct wf_site_facts *f, const char *group, struct wf_arena *a,
                    struct wf_affected *out)
{
    struct wf_arena_mark mark = wf_arena_here(a);
    struct counted counted = {0};
    struct span *spans;
    size_t n = find_spans(f, group, a, &spans);
    *out = (struct wf_affected){.since = data_since(f, group, spans, n)};
    for (size_t k = 0; k < f->n_stories; k++) {
        const struct wf_story *s = &f->stories[k];
        out->impact = MAX(out->impact, wf_bulletin_impact(s->posts[0], group));
        for (size_t i = 0; i < s->n; i++) {
            const Wf__Bulletin *b = s->posts[i];
            bool was_affected = i + 1 < count_phases(s) &&
                                wf_bulletin_impact(phase(s, i + 1), group) != WF_IMPACT_NONE;
            if (was_affected || wf_group_place(b->groups, b->n_groups, group) < b->n_groups)
                out->changed = MAX(out->changed, b->at_ms);
        }
    }
    for (size_t i = 0; i < n; i++) {
        spans[i].from = MAX(spans[i].from, out->since);
        if (spans[i].from <= spans[i].to)
            count(&spans[i], f->now, &counted, out);
    }
    bool is_new = f->now - out->since < SHORTEST_MS && out->since != f->complete_since;
    out->uptime_since = is_new ? start_of_month(out->since) : out->since;
    wf_arena_back(a, mark);
}

// Returns for how long during the period the state was `least` or worse.
static int64_t time_at_least(const struct span *spans, size_t n,
                             const struct wf_affected_period *period, enum wf_impact least)
{
    wf_unix_ms counted = period->from;
    int64_t ms = 0;
    for (size_t i = 0; i < n && spans[i].from < period->to; i++) {
        wf_unix_ms to = MIN(spans[i].to, period->to);
        if (spans[i].impact < least || to <= counted)
            continue;
        ms += to - MAX(spans[i].from, counted);
        counted = to;
    }
    return ms;
}

// For a month with downtime, of which only a few days have data.
static void widen(const struct wf_site_facts *f, struct wf_affected_period *p)
{
    if (p->from != f->complete_since)
        p->from = start_of_month(p->from); // the component had no outage before it was added
    else if (p->to < f->now)               // the page no longer has the month's other outages
        *p = (struct wf_affected_period){.from = p->to, .to = p->to};
}

void wf_affected_periods(const struct wf_site_facts *f, const char *group, struct wf_arena *a,
                         struct wf_affected_period *periods, size_t n)
{
    struct wf_arena_mark mark = wf_arena_here(a);
    struct span *spans;
    size_t n_spans = find_spans(f, group, a, &spans), over = 0;
    wf_unix_ms since = data_since(f, group, spans, n_spans);
    for (struct wf_affected_period *p = periods; p < periods + n; p++) {
        wf_unix_ms whole_from = p->from;
        p->to = MIN(p->to, f->now);
        p->from = MIN(MAX(p->from, since), p->to);
        while (over < n_spans && spans[over].to <= p->from)
            over++;
        const struct span *rest = spans + over;
        int64_t affected = time_at_least(rest, n_spans - over, p, WF_IMPACT_DEGRADED);
        p->outage_ms = time_at_least(rest, n_spans - over, p, WF_IMPACT_PARTIAL);
        p->degraded_ms = affected - p->outage_ms;
        p->maintenance_ms =
            time_at_least(rest, n_spans - over, p, WF_IMPACT_MAINTENANCE) - affected;
        if (affected > 0 && p->from > whole_from && p->to - p->from < SHORTEST_MS)
            widen(f, p);
    }
    wf_arena_back(a, mark);
}

unsigned wf_affected_uptime(const struct wf_affected *of, wf_unix_ms now)
{
    int64_t shown = (int64_t)(WF_SITE_DAYS - 1) * DAY_MS + now % DAY_MS;
    int64_t total = MIN(shown, now - of->uptime_since), up = total;
    if (total <= 0)
        return of->impact >= WF_IMPACT_DEGRADED ? 0 : WF_UPTIME_FULL;
    for (int i = 0; i < WF_SITE_DAYS; i++)
        up -= of->days[i].affected_ms;
    return up > 0 ? (unsigned)(up * WF_UPTIME_FULL / total) : 0;
}

// True if the incident is open in phase i, but the components that it had affected have all recovered.
static bool has_recovered(const struct wf_story *s, size_t i)
{
    if (phase(s, i)->level < WF__STORY_LEVEL__INVESTIGATING || phase(s, i)->n_groups > 0)
        return false;
    for (size_t k = i + 1; k < s->n && s->posts[k]->level != 0; k++)
        if (s->posts[k]->n_groups > 0)
            return true;
    return false;
}

bool wf_story_has_recovered(const struct wf_story *s)
{
    return has_recovered(s, 0);
}

struct wf_story_duration wf_story_duration(const struct wf_site_facts *f, const struct wf_story *s)
{
    wf_unix_ms ended = wf_story_ended(s), end = ended != 0 ? ended : f->now;
    int64_t whole = end - wf_story_began(s);
    struct wf_story_duration d = {0};
    for (size_t i = 0; i < count_phases(s); i++) {
        struct span span = span_of(s, i, NULL, end);
        if (span.impact < WF_IMPACT_DEGRADED || has_recovered(s, i))
            continue;
        d.ms += span.to - span.from;
        if (phase(s, i)->n_groups > 0 || f->site->n_groups == 0)
            d.in_state[span.impact] += span.to - span.from;
    }
    d.is_whole = ended != 0 && ended < f->upgraded && !wf_story_has_set_times(s);
    d.ms = d.is_whole ? whole : d.ms;
    d.unaffected_ms = whole - d.ms;
    return d;
}

bool wf_story_names_no_component(const struct wf_site_facts *f, const struct wf_story *s)
{
    for (size_t i = 0; i < count_phases(s); i++)
        if (phase(s, i)->level != 0 && phase(s, i)->n_groups > 0)
            return false;
    return f->site->n_groups > 0;
}

enum wf_impact wf_site_impact(const struct wf_site_facts *f)
{
    enum wf_impact worst = WF_IMPACT_NONE;
    for (size_t i = 0; i < f->n_stories; i++) {
        enum wf_impact one = wf_bulletin_impact(f->stories[i].posts[0], NULL);
        if (!wf_story_has_recovered(&f->stories[i]))
            worst = MAX(worst, one);
    }
    return worst;
}

struct wf_site_banner wf_site_banner(const struct wf_site_facts *f)
{
    enum wf_impact worst = WF_IMPACT_NONE;
    bool bare = false;
    for (size_t i = 0; i < f->n_stories; i++) {
        const Wf__Bulletin *b = f->stories[i].posts[0];
        enum wf_impact one = wf_bulletin_impact(b, NULL);
        if (one >= WF_IMPACT_DEGRADED && b->n_groups == 0 && f->site->n_groups > 0)
            bare = true;
        else
            worst = MAX(worst, one);
    }
    if (bare && worst < WF_IMPACT_DEGRADED)
        return (struct wf_site_banner){worst, true, "Incident in progress"};
    return (struct wf_site_banner){worst, false,
                                   worst == WF_IMPACT_NONE          ? "All systems operational"
                                   : worst == WF_IMPACT_MAINTENANCE ? "Maintenance in progress"
                                                                    : wf_impact_words(worst)};
}

enum wf_impact wf_story_worst(const struct wf_story *s, const char *group)
{
    enum wf_impact worst = WF_IMPACT_NONE;
    for (size_t i = 0; i < count_phases(s); i++) {
        enum wf_impact one = wf_bulletin_impact(phase(s, i), group);
        worst = MAX(worst, one);
    }
    return worst;
}
