// SPDX-License-Identifier: Apache-2.0
#include "query/reports/reliability/measures.h"

#include "domain/pager/affected.h"
#include "state/core/db/rows.h"
#include "state/incident/incident.h"
#include "state/status_page/site_facts.h"
#include "state/status_page/stories.h"

enum { NO_PART = -1 };
static const Wf__Severity MILDEST_OUTAGE = WF__SEVERITY__SEV2;

struct interval {
    wf_unix_ms from, until;
};

// --- reading ------------------------------------------------------------------------------------

static bool has_lowered_uptime(const struct wf_site_facts *f, const struct wf_story *s)
{
    for (size_t i = 0; i < f->site->n_groups; i++)
        if (wf_story_worst(s, f->site->groups[i]) >= WF_IMPACT_DEGRADED)
            return true;
    return false;
}

static const struct wf_past_incident *incident_of(struct wf_measures *m, const struct wf_story *s)
{
    struct wf_db *db = m->past.t->r->db;
    struct wf_arena *a = &m->past.scratch;

    wf_arena_reset(a);
    uint64_t number = wf_incident_number(wf_story_owner(db, a, s->posts[0]->story));
    const Wf__Incident *inc = number != 0 ? wf_incident_read(db, a, number, false) : NULL;
    return inc ? wf_past_incident(&m->past,
                                  wf_incident_number(wf_incident_survivor(db, a, inc)->id))
               : NULL;
}

static void read_site(struct wf_measures *m, struct interval time)
{
    struct wf_tally *t = m->past.t;

    wf_site_facts_read(t->r, &m->site);
    m->site.now = t->until;
    m->told_of = (const struct wf_past_incident **)wf_arena_calloc(
        &t->r->arena, m->site.n_stories + 1, sizeof(void *));
    for (size_t i = 0; i < m->site.n_stories; i++) {
        const struct wf_story *s = &m->site.stories[i];
        bool is_older =
            wf_story_ended(s) != 0 && MAX(s->posts[0]->at_ms, wf_story_ended(s)) < time.from;
        if (is_older || !has_lowered_uptime(&m->site, s))
            continue;
        m->told_of[i] = incident_of(m, s);
        g_hash_table_add(m->posted, (void *)m->told_of[i]);
    }
}

int wf_measures_init(struct wf_measures *m, struct wf_tally *t,
                     const struct wf_calendar_periods *periods, struct wf_err *err)
{
    wf_unix_ms from = periods->previous.from, until = periods->current.until;

    *m = (struct wf_measures){.founded = periods->history_begins,
                              .posted = g_hash_table_new(NULL, NULL)};
    wf_past_incidents_init(&m->past, t);
    if (t->all)
        read_site(m, (struct interval){from, until});
    return wf_past_incidents_read(&m->past, from, until, err);
}

void wf_measures_clear(struct wf_measures *m)
{
    wf_past_incidents_clear(&m->past);
    g_hash_table_unref(m->posted);
}

// --- an incident's part -------------------------------------------------------------------------

static bool is_in(struct interval time, wf_unix_ms at)
{
    return at >= time.from && at < time.until;
}

static struct interval overlap(struct interval time, const struct wf_open_span *span)
{
    wf_unix_ms from = MAX(time.from, span->from);

    return (struct interval){from, MAX(from, MIN(time.until, span->until))};
}

// Returns for how long the incident was open with a severity from `worst` to `mildest`.
static int64_t open_ms(const struct wf_past_incident *inc, struct interval time, Wf__Severity worst,
                       Wf__Severity mildest)
{
    int64_t ms = 0;

    for (size_t i = 0; i < inc->n_spans; i++) {
        struct interval part = overlap(time, inc->spans[i]);
        if (inc->spans[i]->severity >= worst && inc->spans[i]->severity <= mildest)
            ms += part.until - part.from;
    }
    return ms;
}

static int64_t part_if_any(int64_t amount)
{
    return amount > 0 ? amount : NO_PART;
}

static int64_t count_actions(const struct wf_past_incident *inc, Wf__ActionState state,
                             struct interval time)
{
    int64_t n = 0;

    for (size_t i = 0; i < inc->n_actions; i++)
        n += inc->actions[i]->state == state &&
             is_in(time,
                   state == WF__ACTION_STATE__OPEN ? inc->ended_at : inc->actions[i]->closed_at);
    return part_if_any(n);
}

static int64_t part_of_incident(const struct wf_measures *m, const struct wf_past_incident *inc,
                                const Wf__ReliabilityRow *row, struct interval time)
{
    Wf__Severity only = row->severity, mildest = only ? only : WF__SEVERITY__SEV4;
    bool declared = is_in(time, inc->started_at), resolved = is_in(time, inc->ended_at);

    if (*row->subject && !wf_past_incident_affects(inc, row->subject))
        return NO_PART;
    switch (row->figure) {
    case WF__RELIABILITY_FIGURE__INCIDENT_TIME:
    case WF__RELIABILITY_FIGURE__SERVICE_TIME:
        return part_if_any(open_ms(inc, time, only, mildest));
    case WF__RELIABILITY_FIGURE__TIME_TO_DECLARE:
        return declared && inc->ms_to_declare >= 0 ? inc->ms_to_declare : NO_PART;
    case WF__RELIABILITY_FIGURE__TIME_TO_RESOLVE:
        return resolved ? open_ms(inc, (struct interval){0, INT64_MAX}, only, mildest) : NO_PART;
    case WF__RELIABILITY_FIGURE__UPTIME:
        return part_if_any(open_ms(inc, time, WF__SEVERITY__SEV1, MILDEST_OUTAGE));
    case WF__RELIABILITY_FIGURE__UNPOSTED_INCIDENTS:
        return part_if_any(open_ms(inc, time, WF__SEVERITY__SEV1, MILDEST_OUTAGE) > 0 &&
                           !g_hash_table_contains(m->posted, inc));
    case WF__RELIABILITY_FIGURE__POSTMORTEMS_PUBLISHED:
        return part_if_any(is_in(time, inc->published_at));
    case WF__RELIABILITY_FIGURE__POSTMORTEMS_DUE:
        return part_if_any(resolved && inc->postmortem_is_due);
    default:
        return part_if_any(declared && (!only || inc->worst == only));
    }
}

// An action may pass the filter although its incident does not.
static int64_t part_of(const struct wf_measures *m, const struct wf_past_incident *inc,
                       const Wf__ReliabilityRow *row, struct interval time)
{
    switch (row->figure) {
    case WF__RELIABILITY_FIGURE__ACTIONS_DONE:
        return count_actions(inc, WF__ACTION_STATE__DONE, time);
    case WF__RELIABILITY_FIGURE__ACTIONS_DROPPED:
        return count_actions(inc, WF__ACTION_STATE__DROPPED, time);
    case WF__RELIABILITY_FIGURE__ACTIONS_OPEN:
        return count_actions(inc, WF__ACTION_STATE__OPEN, time);
    default:
        return inc->passes ? part_of_incident(m, inc, row, time) : NO_PART;
    }
}

// --- figures ------------------------------------------------------------------------------------

static struct wf_incident_share *share_at(const GArray *shares, unsigned i)
{
    return &g_array_index(shares, struct wf_incident_share, i);
}

static int by_amount(const void *a, const void *b)
{
    const struct wf_incident_share *x = a, *y = b;

    return (x->amount > y->amount) - (x->amount < y->amount);
}

static int by_start(const void *a, const void *b)
{
    const struct interval *x = a, *y = b;

    return (x->from > y->from) - (x->from < y->from);
}

static double whole_seconds(int64_t ms)
{
    int64_t seconds = (ms + 500) / 1000;

    return (double)seconds;
}

static double median_seconds(GArray *shares)
{
    g_array_sort(shares, by_amount);
    int64_t low = share_at(shares, (shares->len - 1) / 2)->amount;
    return whole_seconds((low + share_at(shares, shares->len / 2)->amount) / 2);
}

// Rounds down, so that any outage shows.
static double uptime_percent(int64_t down_ms, int64_t total_ms)
{
    int64_t hundredths = (total_ms - down_ms) * WF_UPTIME_FULL / total_ms;

    return (double)hundredths / 100;
}

// Time in which several incidents were open counts once.
static int64_t outage_ms(const GArray *shares, struct interval time)
{
    g_autoptr(GArray) parts = g_array_new(false, false, sizeof(struct interval));
    wf_unix_ms counted = time.from;
    int64_t ms = 0;

    for (unsigned i = 0; i < shares->len; i++) {
        const struct wf_past_incident *inc = share_at(shares, i)->incident;
        for (size_t k = 0; k < inc->n_spans; k++) {
            struct interval part = overlap(time, inc->spans[k]);
            if (inc->spans[k]->severity <= MILDEST_OUTAGE && part.from < part.until)
                g_array_append_val(parts, part);
        }
    }
    g_array_sort(parts, by_start);
    for (unsigned i = 0; i < parts->len; i++) {
        struct interval part = g_array_index(parts, struct interval, i);
        ms += MAX(part.until - MAX(part.from, counted), 0);
        counted = MAX(counted, part.until);
    }
    return ms;
}

static struct wf_affected_period affected(struct wf_arena *a, const struct wf_site_facts *f,
                                          const char *component, struct interval time)
{
    struct wf_affected_period period = {.from = time.from, .to = time.until};

    wf_affected_periods(f, component, a, &period, 1);
    return period;
}

// An incident may have several stories.
static void add_share(GArray *shares, struct wf_incident_share share)
{
    for (unsigned i = 0; i < shares->len; i++)
        if (share_at(shares, i)->incident == share.incident) {
            share_at(shares, i)->amount += share.amount;
            return;
        }
    g_array_append_val(shares, share);
}

static bool measure_component(const struct wf_measures *m, const char *component,
                              struct interval time, GArray *shares, double *value)
{
    struct wf_arena *a = &m->past.t->r->arena;
    struct wf_affected_period whole = affected(a, &m->site, component, time);
    struct wf_site_facts one = m->site;

    if (whole.from >= whole.to)
        return false;
    *value = uptime_percent(whole.outage_ms + whole.degraded_ms, whole.to - whole.from);
    one.n_stories = 1;
    for (size_t i = 0; i < m->site.n_stories; i++) {
        if (!m->told_of[i])
            continue;
        one.stories = &m->site.stories[i];
        struct wf_affected_period part = affected(a, &one, component, time);
        if (part.outage_ms + part.degraded_ms > 0)
            add_share(shares,
                      (struct wf_incident_share){m->told_of[i], part.outage_ms + part.degraded_ms});
    }
    return true;
}

bool wf_measure(const struct wf_measures *m, const Wf__ReliabilityRow *row, wf_unix_ms from,
                wf_unix_ms until, GArray *shares, double *value)
{
    const struct interval time = {MAX(from, m->founded), until};
    int64_t sum = 0;

    g_array_set_size(shares, 0);
    if (row->figure == WF__RELIABILITY_FIGURE__COMPONENT_UPTIME)
        return m->site.site &&
               measure_component(m, row->subject, (struct interval){from, until}, shares, value);
    if (time.from >= time.until || (row->figure == WF__RELIABILITY_FIGURE__UNPOSTED_INCIDENTS &&
                                    (!m->site.site || time.from < m->site.complete_since)))
        return false;
    for (unsigned i = 0; i < m->past.all->len; i++) {
        struct wf_incident_share share = {m->past.all->pdata[i], 0};
        if ((share.amount = part_of(m, share.incident, row, time)) == NO_PART)
            continue;
        g_array_append_val(shares, share);
        sum += share.amount;
    }
    bool is_median = row->figure == WF__RELIABILITY_FIGURE__TIME_TO_DECLARE ||
                     row->figure == WF__RELIABILITY_FIGURE__TIME_TO_RESOLVE;
    if (is_median && shares->len == 0)
        return false;
    if (is_median)
        *value = median_seconds(shares);
    else if (row->figure == WF__RELIABILITY_FIGURE__UPTIME)
        *value = uptime_percent(outage_ms(shares, time), time.until - time.from);
    else
        *value = row->unit == WF__RELIABILITY_UNIT__SECONDS ? whole_seconds(sum) : (double)sum;
    return true;
}
