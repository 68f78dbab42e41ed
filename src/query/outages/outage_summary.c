// SPDX-License-Identifier: Apache-2.0
#include "query/outages/outage_summary.h"

#include <stdlib.h>
#include <string.h>

#include "proto/time.h"
#include "query/outages/silent_sources.h"
#include "state/core/queries/read_time.h"
#include "state/core/queries/reader.h"
#include "state/core/resources/things.h"
#include "state/incident/incident.h"
#include "state/outages/cause_ids.h"
#include "state/outages/symptoms.h"

enum {
    SERVICES_MAX = 500, // of a group
    EXAMPLES_MAX = 3,
    BEHIND_MAX = 10,
    SOURCES_NAMED = 3,
    CLOSING_MS = 10000, // clients resolve an incident's alerts just after the incident
};

// A service, with the alerts that stand for it.
struct row {
    Wf__OutageService *out;
    int64_t examples[EXAMPLES_MAX], first_waiting;
    size_t n_examples;
};

struct summary {
    struct wf_db *db;
    struct wf_arena *a;
    struct wf_outage_states states;
    struct row *rows; // one for each of the states' services
    Wf__OutageSummary *out;
    wf_unix_ms at;
    unsigned stale, expired, unmonitored;
};

static const char *plural(size_t n)
{
    return n == 1 ? "" : "s";
}

// --- services -----------------------------------------------------------------------------------

static Wf__OutageService *new_service(const struct summary *s, const char *name, wf_unix_ms since)
{
    Wf__OutageService *out = WF_NEW(s->a, Wf__OutageService, wf__outage_service__init);
    const Wf__Service *service = (void *)wf_thing_find(s->db, s->a, &wf_kind_service, name);

    out->service = name;
    out->team = service ? service->team : "";
    out->since = wf_arena_time(s->a, since);
    return out;
}

static void add_waiting(const struct summary *s, struct row *row, const struct wf_alert_sample *m)
{
    Wf__OutageService *out = row->out;

    if (out->waiting++ == 0)
        row->first_waiting = m->source.number;
    for (size_t i = 0; i < out->n_behind; i++)
        if (wf_cause_number(out->behind[i]) == m->cause)
            return;
    if (out->n_behind < BEHIND_MAX)
        out->behind =
            wf_arena_grow(s->a, out->behind, out->n_behind++, (void *)wf_cause_id(s->a, m->cause));
}

// The row of a broken service also counts its unknown alerts.
static void count_alert(struct summary *s, const struct wf_outage_alert *m)
{
    const struct wf_sourced_alert *source = &m->sample->source;
    enum wf_outage_state state = s->states.services[m->service].state;
    struct row *row = &s->rows[m->service];

    if (m->state != state && m->state != WF_OUTAGE_UNKNOWN)
        return;
    row->out->alert_count++;
    if (m->state == state && row->n_examples < EXAMPLES_MAX)
        row->examples[row->n_examples++] = source->number;
    if (m->sample->cause != 0 && !s->out->ended_at)
        add_waiting(s, row, m->sample);
    if (m->state != WF_OUTAGE_UNKNOWN)
        return;
    bool expired = source->expired && source->resolved_at <= s->at;
    ++*(expired ? &row->out->expired : &row->out->stale);
    ++*(expired ? &s->expired : &s->stale);
}

static void add_examples(const struct summary *s, const struct row *row)
{
    Wf__OutageService *out = row->out;
    const Wf__Symptom *symptom = nullptr;

    for (size_t i = 0; i < row->n_examples; i++) {
        Wf__Alert *m = wf_alert_read(s->db, s->a, row->examples[i]);
        if (!m)
            continue;
        wf_alert_fill_unknown(s->db, s->a, m);
        if (row->examples[i] == row->first_waiting)
            symptom = m->symptom = wf_symptom_of(s->db, s->a, m);
        m->n_people = m->signal->n_labels = 0;
        m->signal->details = "";
        if (m->latest)
            m->latest->details = "";
        out->alerts = wf_arena_grow(s->a, out->alerts, out->n_alerts++, m);
    }
    const Wf__Alert *waiting = !symptom && row->first_waiting != 0
                                   ? wf_alert_read(s->db, s->a, row->first_waiting)
                                   : nullptr;
    if (waiting)
        symptom = wf_symptom_of(s->db, s->a, waiting);
    out->pages_at = symptom ? symptom->pages_at : nullptr;
}

// --- groups -------------------------------------------------------------------------------------

// Services without a team come last.
static int by_team(const void *x, const void *y)
{
    const Wf__OutageService *a = *(Wf__OutageService *const *)x,
                            *b = *(Wf__OutageService *const *)y;
    int order = !*a->team != !*b->team ? !*a->team - !*b->team : strcmp(a->team, b->team);

    return order != 0 ? order : strcmp(a->service, b->service);
}

// Two sources may watch one service.
static void add_unmonitored(struct summary *s, Wf__OutageGroup *g)
{
    g_autoptr(GHashTable) listed = g_hash_table_new(g_str_hash, g_str_equal);

    for (size_t i = 0; i < s->out->n_sources; i++) {
        const Wf__SilentSource *source = s->out->sources[i];
        for (size_t k = 0; k < source->n_unmonitored_services; k++) {
            if (!g_hash_table_add(listed, (void *)source->unmonitored_services[k]))
                continue;
            Wf__OutageService *service = new_service(s, source->unmonitored_services[k],
                                                     wf_timestamp_ms(source->silent_since));
            service->unmonitored = true;
            g->services[g->n_services++] = service;
            s->unmonitored++;
        }
    }
}

static Wf__OutageGroup *group_of(struct summary *s, enum wf_outage_state state)
{
    Wf__OutageGroup *g = WF_NEW(s->a, Wf__OutageGroup, wf__outage_group__init);
    size_t room = s->states.n_services + 1;

    for (size_t i = 0; i < s->out->n_sources; i++)
        room += s->out->sources[i]->n_unmonitored_services;
    g->services = wf_arena_calloc(s->a, room, sizeof(void *));
    for (size_t i = 0; i < s->states.n_services; i++) {
        g->alerts += state == WF_OUTAGE_UNKNOWN || s->states.services[i].state == state
                         ? s->states.services[i].alerts[state]
                         : 0;
        if (s->states.services[i].state == state)
            g->services[g->n_services++] = s->rows[i].out;
    }
    if (state == WF_OUTAGE_UNKNOWN)
        add_unmonitored(s, g);
    qsort(g->services, g->n_services, sizeof(void *), by_team);
    for (size_t i = 0; i < g->n_services; i++) {
        const char *team = g->services[i]->team;
        g->teams += *team && (i == 0 || strcmp(team, g->services[i - 1]->team) != 0);
        g->waiting += g->services[i]->waiting;
    }
    return g;
}

// --- text ---------------------------------------------------------------------------------------

static const char *describe_services(struct wf_arena *a, const Wf__OutageGroup *g, bool with_teams)
{
    if (g->n_services == 0)
        return "";
    const char *text = wf_arena_printf(a, "%zu service%s", g->n_services, plural(g->n_services));
    if (with_teams && g->teams > 1)
        text = wf_arena_printf(a, "%s of %u teams", text, g->teams);
    if (g->waiting > 0)
        text = wf_arena_printf(a, "%s (%u alert%s)", text, g->waiting,
                               g->waiting == 1 ? " waits" : "s wait");
    return text;
}

// Returns "6 alerts are stale, and 4 services are unmonitored", or "".
static const char *describe_unknown_parts(const struct summary *s)
{
    bool ended = s->out->ended_at != nullptr;
    const struct {
        unsigned n;
        const char *one, *several, *one_then, *several_then, *word;
    } parts[] = {{s->stale, "alert is", "alerts are", "alert was", "alerts were", "stale"},
                 {s->expired, "alert has", "alerts have", "alert had", "alerts had",
                  "expired without a recovery"},
                 {s->unmonitored, "service is", "services are", "service was", "services were",
                  "unmonitored"}};
    unsigned left = (s->stale > 0) + (s->expired > 0) + (s->unmonitored > 0);
    const char *text = "";

    for (size_t i = 0; i < G_N_ELEMENTS(parts); i++) {
        if (parts[i].n == 0)
            continue;
        const char *one = ended ? parts[i].one_then : parts[i].one;
        const char *several = ended ? parts[i].several_then : parts[i].several;
        const char *separator = --left == 0 ? ", and " : ", ";
        text = wf_arena_printf(s->a, "%s%s%u %s %s", text, *text ? separator : "", parts[i].n,
                               parts[i].n == 1 ? one : several, parts[i].word);
    }
    return text;
}

static const char *describe_unknown(const struct summary *s)
{
    const Wf__OutageSummary *out = s->out;
    const char *text = "";

    for (size_t i = 0; i < out->n_sources && i < SOURCES_NAMED; i++)
        text = wf_arena_printf(s->a, "%s%s ", text, out->sources[i]->description);
    if (out->n_sources > SOURCES_NAMED)
        text =
            wf_arena_printf(s->a, "%sThat concerns %zu more source%s too. ", text,
                            out->n_sources - SOURCES_NAMED, plural(out->n_sources - SOURCES_NAMED));
    const char *parts = describe_unknown_parts(s);
    if (*parts)
        return wf_arena_printf(s->a, "%s%s", text, parts);
    return *text ? wf_arena_copy(s->a, text, strlen(text) - strlen(". ")) : "";
}

// --- the summary --------------------------------------------------------------------------------

static void cut(struct summary *s, Wf__OutageGroup *g)
{
    s->out->incomplete |= g->n_services > SERVICES_MAX;
    g->n_services = MIN(g->n_services, (size_t)SERVICES_MAX);
}

static void fill(struct summary *s, enum wf_summary_detail detail)
{
    Wf__OutageSummary *out = s->out;

    s->rows = wf_arena_calloc(s->a, s->states.n_services + 1, sizeof *s->rows);
    for (size_t i = 0; i < s->states.n_services; i++)
        s->rows[i].out = new_service(s, s->states.services[i].name, s->states.services[i].since);
    for (size_t i = 0; i < s->states.n_alerts; i++)
        count_alert(s, &s->states.alerts[i]);
    for (size_t i = 0; detail == WF_SUMMARY_FULL && i < s->states.n_services && i < SERVICES_MAX;
         i++)
        add_examples(s, &s->rows[i]);
    out->history = s->states.history;
    out->n_history = s->states.n_history;
    out->broken = group_of(s, WF_OUTAGE_BROKEN);
    out->recovered = group_of(s, WF_OUTAGE_RECOVERED);
    out->unknown = group_of(s, WF_OUTAGE_UNKNOWN);
    out->broken->description = describe_services(s->a, out->broken, true);
    out->recovered->description = describe_services(s->a, out->recovered, false);
    out->unknown->description = describe_unknown(s);
    cut(s, out->broken);
    cut(s, out->recovered);
    cut(s, out->unknown);
}

// r is NULL for a lasting text.
static Wf__OutageSummary *summarize(struct wf_sampler *sampler, struct wf_state_reader *r,
                                    uint64_t incident, enum wf_summary_detail detail)
{
    struct wf_db *db = sampler->db;
    struct wf_arena *a = sampler->arena;
    const Wf__Incident *inc = wf_incident_read(db, a, incident, false);

    if (!inc || *inc->duplicate_of)
        return nullptr;
    wf_unix_ms ended = wf_timestamp_ms(inc->resolved_at), began = wf_timestamp_ms(inc->declared_at);
    const struct wf_outage_members members =
        wf_outage_members_of(sampler, inc, inc->resolved_at ? ended : INT64_MAX);
    wf_unix_ms now = wf_db_int(db, 0, "SELECT time FROM meta", ""), closed = ended;
    for (size_t i = 0; i < members.n; i++) {
        const struct wf_sourced_alert *m = &members.alerts[i]->source;
        closed = m->resolved_at <= ended + CLOSING_MS ? MAX(closed, m->resolved_at) : closed;
        began = MIN(began, m->triggered_at);
        now = MAX(now, MAX(m->triggered_at, m->resolved_at)); // the time may have been set back
    }
    const struct wf_source_gaps gaps = wf_source_gaps_since(db, a, began);
    if (r && gaps.n > 0) // otherwise the answer does not depend on the time, and can be cached
        now = MAX(now, wf_reader_now(r));
    struct summary s = {.db = db,
                        .a = a,
                        .at = inc->resolved_at ? closed : now,
                        .out = WF_NEW(a, Wf__OutageSummary, wf__outage_summary__init)};
    s.states = wf_outage_states_at(sampler, &members, &gaps, s.at);
    s.out->ended_at = inc->resolved_at;
    if (!inc->drill)
        s.out->n_sources = wf_silent_sources_of(
            sampler, &(struct wf_source_view){inc, &members, &s.states, &gaps, s.at, now, !r},
            &s.out->sources);
    if (members.n == 0 && s.out->n_sources == 0)
        return nullptr;
    s.out->incomplete = members.incomplete || sampler->exhausted;
    fill(&s, detail);
    return s.out;
}

Wf__OutageSummary *wf_outage_summary_sampled(struct wf_state_reader *r, struct wf_sampler *sampler,
                                             uint64_t incident)
{
    return summarize(sampler, r, incident, WF_SUMMARY_FULL);
}

Wf__OutageSummary *wf_outage_summary(struct wf_state_reader *r, uint64_t incident,
                                     enum wf_summary_detail detail)
{
    WF_SCOPED_SAMPLER(sampler, r->db, &r->arena);

    return summarize(&sampler, r, incident, detail);
}

Wf__OutageSummary *wf_outage_summary_lasting(struct wf_db *db, struct wf_arena *a,
                                             uint64_t incident)
{
    WF_SCOPED_SAMPLER(sampler, db, a);

    return summarize(&sampler, nullptr, incident, WF_SUMMARY_COUNTS);
}
