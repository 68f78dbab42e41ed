// SPDX-License-Identifier: Apache-2.0
#include "query/outages/shared_place.h"

#include <string.h>

#include "domain/pager/match/signal.h"
#include "query/outages/outage_members.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/resources/things.h"
#include "state/incident/incident.h"
#include "state/outages/cause_ids.h"
#include "state/outages/place_holds.h"
#include "state/outages/places_seen.h"

enum { SERVICES_MIN = 3, PAGE_SAMPLE = 200, VALUE_SHOWN = 60 };

struct survey {
    struct wf_sampler *sampler;
    const struct wf_alert_sample **alerts;
    size_t n;
    bool sampled; // there may be more
};

struct shared {
    enum wf_place_part part;
    int64_t value;
    const Wf__Label *label; // NULL: no place is shared
    unsigned alerts;
    const char **services;
    size_t n_services;
};

// Takes the newest open alerts that page or wait, and have opened since then.
static struct survey survey_of(struct wf_sampler *sampler, wf_unix_ms since, size_t max)
{
    int64_t *open;
    size_t n = wf_open_alert_numbers(sampler, INT64_MAX, max, &open), i;
    struct survey s = {sampler, wf_arena_calloc(sampler->arena, n + 1, sizeof(void *)), 0, false};

    for (i = 0; i < n; i++) {
        const struct wf_alert_sample *m = wf_sample(sampler, open[i]);
        if (!m || m->source.triggered_at < since)
            break;
        if (m->pages)
            s.alerts[s.n++] = m;
    }
    s.sampled = i == max;
    return s;
}

static struct shared shared_in(const struct survey *s, enum wf_place_part part)
{
    g_autoptr(GHashTable) services = g_hash_table_new(nullptr, nullptr);
    struct shared found = {.part = part};
    unsigned lead = 0;

    // A value that most alerts have survives this vote.
    for (size_t i = 0; i < s->n; i++) {
        int64_t value = s->alerts[i]->source.place->part[part];
        found.value = lead == 0 ? value : found.value;
        lead = value == found.value ? lead + 1 : lead - 1;
    }
    for (size_t i = 0; found.value > 0 && i < s->n; i++) {
        const struct wf_alert_sample *m = s->alerts[i];
        if (m->source.place->part[part] != found.value)
            continue;
        if (found.alerts++ == 0)
            found.label = wf_place_label(&m->where->signal, part);
        if (g_hash_table_add(services, (void *)m->service))
            found.services = wf_arena_grow(s->sampler->arena, found.services, found.n_services++,
                                           (void *)m->service);
    }
    if (found.n_services < SERVICES_MIN || 5 * (size_t)found.alerts < 4 * s->n ||
        found.label->n_more_values > 0)
        found.label = nullptr;
    return found;
}

// The widest place counts, because regions often repeat the names of their clusters. A zone that is named after that
// place, as eu-west-1a is, says more. With `holdable`, a place counts only if there is another.
static struct shared shared_place(const struct survey *s, bool holdable)
{
    struct shared best = {};

    for (enum wf_place_part part = WF_PLACE_REGION; part < WF_PLACE_PARTS; part++) {
        if (best.label && part < WF_PLACE_ZONE)
            continue;
        const struct shared found = shared_in(s, part);
        if (found.label && (!best.label || strstr(found.label->value, best.label->value)) &&
            (!holdable ||
             wf_place_has_alternative(s->sampler->db, s->sampler->arena, part, found.label->value)))
            best = found;
    }
    return best;
}

// --- for a commander ----------------------------------------------------------------------------

// So that a second place can be offered while the first is held.
static void drop_held(struct survey *s, uint64_t incident)
{
    struct wf_db *db = s->sampler->db;
    struct wf_held_place held[WF_PLACE_HOLDS_SHOWN];
    int64_t causes[WF_PLACE_HOLDS_SHOWN];
    size_t n_causes = wf_place_holds_of(db, incident, true, causes, WF_PLACE_HOLDS_SHOWN);
    size_t n_held = 0, kept = 0;
    struct wf_place_hold hold;

    for (size_t i = 0; i < n_causes; i++)
        if (wf_place_hold_read(db, s->sampler->arena, causes[i], &hold))
            held[n_held++] = wf_held_place_of(hold.m);
    for (size_t i = 0; i < s->n; i++) {
        bool is_held = wf_cause_is_place(s->alerts[i]->cause);
        for (size_t k = 0; k < n_held && !is_held; k++)
            is_held = wf_held_place_has(&held[k], s->alerts[i]->source.place);
        if (!is_held)
            s->alerts[kept++] = s->alerts[i];
    }
    s->n = kept;
}

static uint32_t count_teams(struct wf_db *db, struct wf_arena *a, const struct shared *place)
{
    g_autoptr(GHashTable) teams = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, nullptr);
    struct wf_arena_mark mark = wf_arena_here(a);

    for (size_t i = 0; i < place->n_services; i++, wf_arena_back(a, mark)) {
        const Wf__Service *s = (void *)wf_thing_find(db, a, &wf_kind_service, place->services[i]);
        if (s && *s->team)
            g_hash_table_add(teams, g_strdup(s->team));
    }
    return g_hash_table_size(teams);
}

// Such a value needs no quotes, in a matcher or a chat command.
static bool is_plain(const char *value)
{
    size_t n = 0;

    while (g_ascii_isalnum(value[n]) || (value[n] && strchr("-_.:/", value[n])))
        n++;
    return !value[n] && n <= VALUE_SHOWN;
}

Wf__SharedPlace *wf_shared_place_offer(struct wf_sampler *sampler, uint64_t incident)
{
    enum { SAMPLE = 2000 };
    struct wf_db *db = sampler->db;
    struct wf_arena *a = sampler->arena;
    const Wf__Incident *inc = wf_incident_read(db, a, incident, false);

    if (!inc || inc->resolved_at || inc->drill || wf_schema_version(db) < WF_SCHEMA_10)
        return nullptr;
    wf_unix_ms since = wf_outage_begins_at(sampler, inc);
    struct survey s = survey_of(sampler, since, SAMPLE);
    drop_held(&s, incident);
    struct shared place = shared_place(&s, true);
    if (place.label && s.sampled) { // the button says how many alerts it stops
        s = survey_of(sampler, since, WF_OUTAGE_OPEN_ALERTS_READ);
        drop_held(&s, incident);
        place = shared_place(&s, true);
    }
    if (!place.label || !is_plain(place.label->value))
        return nullptr;
    Wf__SharedPlace *out = WF_NEW(a, Wf__SharedPlace, wf__shared_place__init);
    out->matcher = wf_arena_printf(a, "%s=%s", place.label->name, place.label->value);
    out->place = place.label->value;
    out->alerts = place.alerts;
    out->services = (uint32_t)place.n_services;
    out->teams = count_teams(db, a, &place);
    return out;
}

// --- for a page ---------------------------------------------------------------------------------

const char *wf_shared_place_sentence(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m,
                                     wf_unix_ms now)
{
    if (wf_db_int(db, 0, "SELECT count(*) FROM alerting_services WHERE began_at > ?", "i",
                  now - WF_CAUSE_WINDOW_MS) < SERVICES_MIN)
        return "";
    WF_SCOPED_SAMPLER(sampler, db, a);
    const struct survey s = survey_of(&sampler, now - WF_CAUSE_WINDOW_MS, PAGE_SAMPLE);
    const struct shared place = shared_place(&s, false);
    if (!place.label)
        return "";
    const char *share = s.sampled            ? "Most"
                        : place.alerts < s.n ? wf_arena_printf(a, "%u of %zu", place.alerts, s.n)
                                             : wf_arena_printf(a, "All %zu", s.n);
    const Wf__Label *own = wf_place_label(m->signal, place.part);
    bool elsewhere = own && wf_place_of(m->signal).part[place.part] != place.value;
    return wf_arena_printf(a, "%s recent alerts come from %s%s%s.", share,
                           wf_signal_line(a, place.label->value, VALUE_SHOWN),
                           elsewhere ? ", but this one from " : "",
                           elsewhere ? wf_signal_line(a, own->value, VALUE_SHOWN) : "");
}
