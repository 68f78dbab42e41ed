// SPDX-License-Identifier: Apache-2.0
#include "query/outages/outage_members.h"

#include <stdlib.h>

#include "base/limits/alerts.h"
#include "proto/time.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/resources/things.h"
#include "state/incident/duplicates.h"
#include "state/outages/cause_ids.h"
#include "state/outages/place_holds.h"

enum {
    MEMBERS_MAX = 30000,
    CAUSES_MAX = 1000,
    DUPLICATES_MAX = 20,
    NEIGHBOURS_MAX = 15000, // other alerts of the same time or services that are looked at
    OPENED_EARLIER_MS =
        3600 * 1000, // a resolved alert of a held place opened at most so long before `from`
};

struct search {
    struct wf_sampler *sampler;
    struct wf_db *db;
    struct wf_arena *a;
    wf_unix_ms from, until;
    GHashTable *seen; // the numbers of the members
    struct wf_outage_members found;
    int64_t causes[CAUSES_MAX];
    size_t n_causes;
    struct wf_place_hold holds[WF_PLACE_HOLDS_SHOWN];
    int64_t neighbours; // that may still be read
};

static bool is_member(const struct search *s, int64_t number)
{
    return g_hash_table_contains(s->seen, &number);
}

static void add(struct search *s, const struct wf_alert_sample *m)
{
    if (!m || !*m->service || m->source.triggered_at > s->until || is_member(s, m->source.number))
        return;
    if (s->found.n == MEMBERS_MAX) {
        s->found.incomplete = true;
        return;
    }
    g_hash_table_add(s->seen, (void *)&m->source.number);
    s->found.alerts = wf_arena_grow(s->a, s->found.alerts, s->found.n++, (void *)m);
}

// Returns an alert that is no member yet, while the budget lasts.
static const struct wf_alert_sample *neighbour(struct search *s, int64_t number)
{
    if (is_member(s, number))
        return nullptr;
    s->found.incomplete |= s->neighbours-- <= 0;
    return s->neighbours >= 0 ? wf_sample(s->sampler, number) : nullptr;
}

// Returns the number of the last alert that had opened by then, or 0. Numbers rise with time.
static int64_t last_alert_at(struct search *s, wf_unix_ms at)
{
    int64_t low = 0, high = wf_db_int(s->db, 0, "SELECT max(id) FROM alerts", "");
    const struct wf_alert_sample *m = wf_sample(s->sampler, high);

    if (!m || m->source.triggered_at <= at)
        return high;
    while (high - low > 1) {
        int64_t middle = low + (high - low) / 2;
        m = wf_sample(s->sampler,
                      wf_db_int(s->db, 0, "SELECT max(id) FROM alerts WHERE id <= ?", "i", middle));
        *(!m || m->source.triggered_at <= at ? &low : &high) = middle;
    }
    return low;
}

// --- attached alerts, causes and symptoms -------------------------------------------------------

static void add_cause(struct search *s, int64_t cause)
{
    for (size_t i = 0; i < s->n_causes; i++)
        if (s->causes[i] == cause)
            return;
    s->found.incomplete |= s->n_causes == CAUSES_MAX;
    if (s->n_causes < CAUSES_MAX)
        s->causes[s->n_causes++] = cause;
}

// Each of these alerts may be a cause: the attached ones, the causes that they have waited for, and what was merged
// into any of them.
static void find_causes(struct search *s, const Wf__Incident *inc, bool has_symptoms)
{
    s->n_causes =
        wf_rows_numbers(s->db,
                        wf_db_query(s->db, "SELECT n FROM marks WHERE kind = ? AND name = ?", "is",
                                    (int64_t)WF_MARK_ALERTS, inc->id),
                        s->causes, CAUSES_MAX);
    for (size_t i = 0, attached = s->n_causes; has_symptoms && i < attached; i++) {
        sqlite3_stmt *q =
            wf_db_query(s->db, "SELECT cause FROM symptoms WHERE alert = ? AND +cause < ?", "ii",
                        s->causes[i], WF_PLACE_CAUSE);
        while (wf_db_next(s->db, q))
            add_cause(s, sqlite3_column_int64(q, 0));
    }
    for (size_t i = 0; i < s->n_causes; i++) {
        struct wf_arena_mark mark = wf_arena_here(s->a);
        const Wf__Alert *m = wf_alert_read(s->db, s->a, s->causes[i]);
        for (size_t k = 0; m && k < m->n_merged; k++)
            add_cause(s, wf_alert_number(m->merged[k]));
        wf_arena_back(s->a, mark);
        add(s, wf_sample(s->sampler, s->causes[i]));
    }
}

static void add_holds_of(struct search *s, uint64_t incident)
{
    int64_t causes[WF_PLACE_HOLDS_SHOWN];
    size_t n =
        wf_place_holds_of(s->db, incident, false, causes, WF_PLACE_HOLDS_SHOWN - s->found.n_places);

    for (size_t i = 0; i < n; i++) {
        struct wf_place_hold *hold = &s->holds[s->found.n_places];
        if (!wf_place_hold_read(s->db, s->a, causes[i], hold))
            continue;
        struct wf_held_place *place = wf_arena_alloc(s->a, sizeof *place);
        *place = wf_held_place_of(hold->m);
        s->found.places = wf_arena_grow(s->a, s->found.places, s->found.n_places++, place);
        add_cause(s, causes[i]);
    }
}

// A hold that had ended before a merge stays with the duplicate.
static void find_holds(struct search *s, const Wf__Incident *inc)
{
    uint64_t incident = wf_incident_number(inc->id);
    int64_t duplicates[DUPLICATES_MAX];
    size_t n = wf_rows_numbers(s->db,
                               wf_db_query(s->db, "SELECT n FROM marks WHERE kind = ? AND name = ?",
                                           "is", (int64_t)WF_MARK_DUPLICATES, inc->id),
                               duplicates, DUPLICATES_MAX);

    add_holds_of(s, incident);
    for (size_t i = 0; i < n; i++)
        if (wf_incident_leads_to(s->db, s->a, (uint64_t)duplicates[i], incident))
            add_holds_of(s, (uint64_t)duplicates[i]);
}

static int ascending(const void *x, const void *y)
{
    int64_t a = *(const int64_t *)x, b = *(const int64_t *)y;

    return (a > b) - (a < b);
}

static void add_symptoms(struct search *s)
{
    g_autoptr(GArray) numbers = g_array_new(false, false, sizeof(int64_t));

    for (size_t i = 0; i < s->n_causes; i++) {
        sqlite3_stmt *q = wf_db_query(s->db, "SELECT alert FROM symptoms WHERE cause = ? LIMIT ?",
                                      "ii", s->causes[i], (int64_t)MEMBERS_MAX + 1 - numbers->len);
        while (wf_db_next(s->db, q))
            g_array_append_val(numbers, (int64_t){sqlite3_column_int64(q, 0)});
    }
    s->found.incomplete |= numbers->len > MEMBERS_MAX;
    g_array_sort(numbers, ascending);
    wf_sample_ahead(s->sampler, (const int64_t *)(void *)numbers->data, numbers->len);
    for (unsigned i = 0; i < numbers->len; i++) {
        const struct wf_alert_sample *m = wf_sample(s->sampler, g_array_index(numbers, int64_t, i));
        if (m && !m->shadow)
            add(s, m);
    }
}

// --- alerts from a held place that have not waited ----------------------------------------------

static bool matches_fully(struct search *s, const Wf__PlaceHold *hold, int64_t number)
{
    struct wf_arena_mark mark = wf_arena_here(s->a);
    const Wf__Alert *m = wf_alert_read(s->db, s->a, number);
    struct wf_case c = {.db = s->db, .arena = s->a, .steps = WF_SILENCE_STEPS, .alert = m};

    if (m) {
        c.service = (void *)wf_thing_find(s->db, s->a, &wf_kind_service, m->service);
        c.signal = m->signal;
    }
    bool matches = c.service && wf_place_hold_matches(&c, hold);
    wf_arena_back(s->a, mark);
    return matches;
}

static wf_unix_ms end_of(const struct search *s, const Wf__PlaceHold *hold)
{
    return hold->ended_at ? MIN(wf_timestamp_ms(hold->ended_at), s->until) : s->until;
}

// A hold comes minutes into the outage, so what has ended before the hold counts too.
static void add_if_held(struct search *s, const struct wf_alert_sample *m)
{
    for (size_t i = 0; m && m->pages && i < s->found.n_places; i++) {
        const Wf__PlaceHold *hold = s->holds[i].m;
        const struct wf_held_place *place = s->found.places[i];
        if (m->source.triggered_at <= end_of(s, hold) &&
            (m->source.resolved_at == 0 || m->source.resolved_at > s->from) &&
            wf_held_place_has(place, m->source.place) &&
            (place->exact || matches_fully(s, hold, m->source.number))) {
            add(s, m);
            return;
        }
    }
}

static void add_from_held_places(struct search *s)
{
    wf_unix_ms to = 0;
    int64_t *open;

    for (size_t i = 0; i < s->found.n_places; i++) {
        s->from = MIN(s->from, wf_timestamp_ms(s->holds[i].m->held_at));
        to = MAX(to, end_of(s, s->holds[i].m));
    }
    int64_t first = last_alert_at(s, s->from - OPENED_EARLIER_MS), last = last_alert_at(s, to);
    size_t n = wf_open_alert_numbers(s->sampler, first, WF_OUTAGE_OPEN_ALERTS_READ, &open);
    for (size_t i = 0; i < n; i++)
        add_if_held(s, neighbour(s, open[i]));
    // Most of these are members already, and the index is much smaller than the table.
    sqlite3_stmt *q =
        wf_db_query(s->db,
                    "SELECT id FROM alerts INDEXED BY alerts_of WHERE id >> 12 BETWEEN"
                    " ?1 >> 12 AND ?2 >> 12 AND +id > ?1 AND +id <= ?2 ORDER BY id >> 12 DESC",
                    "ii", first, last);
    while (s->neighbours >= 0 && wf_db_next(s->db, q))
        add_if_held(s, neighbour(s, sqlite3_column_int64(q, 0)));
    wf_db_done(q);
}

// --- alerts that have fired again ---------------------------------------------------------------

struct resolved {
    int64_t first;    // the number of the service's first resolved member
    GHashTable *keys; // of all of them
};

static void free_resolved(void *data)
{
    g_hash_table_unref(((struct resolved *)data)->keys);
    g_free(data);
}

// A service has not recovered if its problem is back in a new alert, which nobody has attached.
static void add_refired(struct search *s)
{
    g_autoptr(GHashTable) services =
        g_hash_table_new_full(nullptr, nullptr, nullptr, free_resolved);
    const char **names = nullptr;
    size_t n = 0;

    for (size_t i = 0; i < s->found.n; i++) {
        const struct wf_alert_sample *m = s->found.alerts[i];
        if (m->source.resolved_at == 0 || m->key == 0)
            continue;
        struct resolved *r = g_hash_table_lookup(services, m->service);
        if (!r) {
            g_hash_table_insert(services, (void *)m->service, r = g_new(struct resolved, 1));
            *r = (struct resolved){INT64_MAX, g_hash_table_new(g_int64_hash, g_int64_equal)};
            names = wf_arena_grow(s->a, names, n++, (void *)m->service);
        }
        r->first = MIN(r->first, m->source.number);
        g_hash_table_add(r->keys, (void *)&m->key);
    }
    int64_t last = n > 0 ? last_alert_at(s, s->until) : 0;
    for (size_t i = 0; i < n && s->neighbours >= 0; i++) {
        const struct resolved *r = g_hash_table_lookup(services, names[i]);
        for (int64_t era = last >> 12; era >= r->first >> 12 && s->neighbours-- >= 0; era--) {
            sqlite3_stmt *q =
                wf_db_query(s->db,
                            "SELECT id FROM alerts INDEXED BY alerts_of"
                            " WHERE id >> 12 = ? AND owner = ? AND id > ? AND id <= ?",
                            "isii", era, names[i], r->first, last);
            while (wf_db_next(s->db, q)) {
                const struct wf_alert_sample *m = neighbour(s, sqlite3_column_int64(q, 0));
                if (m && !m->shadow && g_hash_table_contains(r->keys, &m->key))
                    add(s, m);
            }
            // Retention and provisional numbers leave eras without alerts.
            era = MIN(era, 1 + (wf_db_int(s->db, 0, "SELECT max(id) FROM alerts WHERE id < ?", "i",
                                          era << 12) >>
                                12));
        }
    }
    s->found.incomplete |= s->neighbours < 0;
}

// --- the result ---------------------------------------------------------------------------------

static int oldest_first(const void *x, const void *y)
{
    return ascending(&(*(const struct wf_alert_sample *const *)x)->source.number,
                     &(*(const struct wf_alert_sample *const *)y)->source.number);
}

wf_unix_ms wf_outage_begins_at(struct wf_sampler *s, const Wf__Incident *inc)
{
    const struct wf_alert_sample *first =
        wf_sample(s, wf_db_int(s->db, 0, "SELECT min(n) FROM marks WHERE kind = ? AND name = ?",
                               "is", (int64_t)WF_MARK_ALERTS, inc->id));
    wf_unix_ms declared = wf_timestamp_ms(inc->declared_at);

    return (first ? MIN(first->source.triggered_at, declared) : declared) - WF_CAUSE_WINDOW_MS;
}

struct wf_outage_members wf_outage_members_of(struct wf_sampler *sampler, const Wf__Incident *inc,
                                              wf_unix_ms until)
{
    g_autoptr(GHashTable) seen = g_hash_table_new(g_int64_hash, g_int64_equal);
    struct search s = {.sampler = sampler,
                       .db = sampler->db,
                       .a = sampler->arena,
                       .from = wf_outage_begins_at(sampler, inc),
                       .until = until,
                       .seen = seen,
                       .neighbours = NEIGHBOURS_MAX};
    bool has_symptoms = wf_schema_version(s.db) >= WF_SCHEMA_9;

    find_causes(&s, inc, has_symptoms);
    find_holds(&s, inc);
    if (has_symptoms)
        add_symptoms(&s);
    if (s.found.n_places > 0)
        add_from_held_places(&s);
    add_refired(&s);
    if (s.found.n > 0)
        qsort((void *)s.found.alerts, s.found.n, sizeof(void *), oldest_first);
    s.found.incomplete |= sampler->exhausted;
    return s.found;
}
