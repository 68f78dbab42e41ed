// SPDX-License-Identifier: Apache-2.0
// The part of guarantee H that is about places: which alerts are apart, and what an incident's hold of a place may and must
// keep from paging.
#include "../facts.h"
#include "causes.h"
#include "watchfire/v1/incident.pb-c.h"

#define SILENT    (30 * MINUTE)
#define WARNED    (10 * MINUTE)
#define GRACE     (10 * MINUTE)
#define RECOVERED (10 * MINUTE)

// --- environments and places ---

static const char *value_of(const Wf__Alert *a, const char *name)
{
    EACH (label, a->signal, labels)
        if (g_ascii_strcasecmp(label->name, name) == 0)
            return label->value;
    return "";
}

const char *environment_of(const Wf__Alert *a)
{
    const char *value = *value_of(a, "env") ? value_of(a, "env") : value_of(a, "environment");

    return g_str_equal(value, "production") ? "prod" : value;
}

static bool differ(const char *x, const char *y)
{
    return *x && *y && !g_str_equal(x, y);
}

bool are_apart(const Wf__Alert *a, const Wf__Alert *cause)
{
    const Wf__Service *s = service_named(cause->service);
    const char *environment = environment_of(cause);

    if (differ(environment, environment_of(a)) ||
        (differ(environment, "prod") && !*environment_of(a)))
        return true;
    return s && s->n_inhibit_equal == 0 &&
           (differ(value_of(a, "region"), value_of(cause, "region")) ||
            differ(value_of(a, "cluster"), value_of(cause, "cluster")));
}

const char *service_and_place(const Wf__Alert *a)
{
    g_autofree char *text = g_strjoin("/", a->service, environment_of(a), value_of(a, "region"),
                                      value_of(a, "cluster"), value_of(a, "zone"), NULL);

    return g_intern_string(text);
}

// --- held places ---

struct hold {
    const char *incident, *region; // interned
    int64_t began, released_at, resolved_at;
    GHashTable *waiting;    // the names of the open alerts that it has held
    int64_t first_recovery; // of one of those
};

static GHashTable *holds; // by ID

static void free_hold(void *hold)
{
    g_hash_table_unref(((struct hold *)hold)->waiting);
    g_free(hold);
}

void places_open(void)
{
    holds = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, free_hold);
}

void places_close(void)
{
    g_hash_table_unref(holds);
}

static void note_hold(const Wf__PlaceHold *m)
{
    if (g_hash_table_contains(holds, m->id))
        return;
    struct hold *h = g_new(struct hold, 1);
    *h = (struct hold){.incident = g_intern_string(m->incident_id),
                       .region = g_intern_string(m->place),
                       .began = seen.now,
                       .released_at = NEVER,
                       .resolved_at = NEVER,
                       .waiting = g_hash_table_new(NULL, NULL),
                       .first_recovery = NEVER};
    g_hash_table_insert(holds, g_strdup(m->id), h);
}

void places_note_call(const ProtobufCMessage *request, const ProtobufCMessage *response)
{
    const Wf__HoldPlaceResponse *held = AS(hold_place_response, Wf__HoldPlaceResponse, response);
    const Wf__ReleasePlaceRequest *release =
        AS(release_place_request, Wf__ReleasePlaceRequest, request);
    const Wf__ChangeIncidentStateResponse *changed =
        AS(change_incident_state_response, Wf__ChangeIncidentStateResponse, response);
    g_autoptr(GList) all = g_hash_table_get_values(holds);

    if (held)
        note_hold(held->hold);
    for (const GList *at = all; at; at = at->next) {
        struct hold *h = at->data;
        if (release && g_str_equal(release->incident_id, h->incident) &&
            (release->n_matchers == 0 || g_str_has_suffix(release->matchers[0], h->region)))
            h->released_at = MIN(h->released_at, seen.now);
        if (changed && changed->incident->resolved_at &&
            g_str_equal(changed->incident->id, h->incident))
            h->resolved_at = MIN(h->resolved_at, seen.now);
    }
}

bool is_hold_of(const char *hold_id, const char *incident)
{
    const struct hold *h = g_hash_table_lookup(holds, hold_id);

    return h && g_str_equal(h->incident, incident);
}

void places_note_resolved(const Wf__Alert *a)
{
    g_autoptr(GList) all = g_hash_table_get_values(holds);

    for (const GList *at = all; at; at = at->next) {
        struct hold *h = at->data;
        if (g_hash_table_remove(h->waiting, alert_name(a)))
            h->first_recovery = MIN(h->first_recovery, seen.since);
    }
}

static bool is_commander_paged(const struct hold *h)
{
    EACH (a, seen.alerts, alerts)
        if (a->kind == WF__ALERT_KIND__HOLD_ENDING && g_str_equal(a->incident_id, h->incident))
            return true;
    return false;
}

void check_place_wait(const Wf__Alert *a, const char *hold_id)
{
    struct hold *h = g_hash_table_lookup(holds, hold_id);
    const char *name = alert_name(a);

    if (!h) {
        violate("H/no-cause", "%s waits for %s, which nobody has begun", name, hold_id);
        return;
    }
    bool is_new = g_hash_table_add(h->waiting, (void *)name);
    if (near_outage(seen.since))
        return;
    const struct activity commander = commander_activity(h->incident);
    int64_t silent_at = MAX(commander.maybe_at, h->began) + SILENT;
    int64_t until =
        MIN(h->released_at, h->resolved_at != NEVER ? h->resolved_at + GRACE : silent_at + WARNED);
    REQUIRE(seen.now <= until + tolerance(), "H/waits-for-nobody",
            "%s waits for %s, which ended at %s", name, hold_id, clock_of(until));
    REQUIRE(g_str_equal(value_of(a, "region"), h->region) && a->urgency == WF__URGENCY__HIGH &&
                time_of(a->triggered_at) <= h->resolved_at,
            "H/no-symptom", "%s waits for the hold of %s", name, h->region);
    REQUIRE(is_new || h->resolved_at != NEVER || seen.since < silent_at + MINUTE + tolerance() ||
                is_commander_paged(h) || !can_be_woken(commander.user, false) ||
                seen.ways_changed_at > silent_at || had_outage_since(silent_at),
            "H/commander-not-asked", "%s waits for %s, whose commander has been silent since %s",
            name, hold_id, clock_of(silent_at - SILENT));
}

void check_place_pages(const Wf__Alert *a)
{
    g_autoptr(GList) all = g_hash_table_get_values(holds);
    int64_t opened = time_of(a->triggered_at);

    for (const GList *at = all; at; at = at->next) {
        const struct hold *h = at->data;
        int64_t until = MAX(commander_activity(h->incident).surely_at, h->began) + SILENT + WARNED;
        until = MIN(MIN(until, h->released_at), h->resolved_at);
        until = MIN(until, MAX(opened, h->began) +
                               length_of(service_named(a->service)->inhibit_for, 24 * HOUR));
        REQUIRE(!g_str_equal(value_of(a, "region"), h->region) ||
                    until <= seen.since + tolerance() ||
                    opened >= h->first_recovery + RECOVERED - MINUTE,
                "H/held-place-pages", "%s pages, although %s holds %s until %s", alert_name(a),
                h->incident, h->region, clock_of(until));
    }
}
