// SPDX-License-Identifier: Apache-2.0
#include "query/outages/dependency_proposals.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits/alerts.h"
#include "proto/time.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/resources/display_names.h"
#include "state/core/resources/things.h"
#include "state/incident/incident.h"
#include "state/alerts/alerts.h"
#include "state/outages/causes.h"
#include "state/outages/dependencies.h"
#include "state/services/service_names.h"

enum {
    PROPOSALS_MAX = 100,
    RECENT_MAX = 100,   // a service's newest rows in outage_alerts
    EXAMINED_MAX = 20,  // the first named alerts of one service, and the causes named for one alert
    MERGED_MAX = 10,    // incidents that were merged into one
    ATTACHED_MAX = 200, // the alerts of an incident and of those
    MINUTE = 60000,
};

struct search {
    struct wf_db *db;
    struct wf_arena *a;
    const char *only; // the service that a proposal must concern, or NULL
    GHashTable *seen; // the IDs of the causes and incidents that have been examined
    Wf__DependencyProposal **found;
    size_t n;
};

// Alerts that may be symptoms of one cause.
struct suspects {
    Wf__Alert **all;
    size_t n;
};

// The alert's service gets its current name.
static Wf__Alert *read_alert(struct search *s, int64_t number)
{
    Wf__Alert *m = wf_alert_read(s->db, s->a, number);

    if (m)
        m->service = wf_service_current_name(s->db, s->a, m->service);
    return m;
}

static const Wf__Service *find_service(struct search *s, const char *name)
{
    return (void *)wf_thing_find(s->db, s->a, &wf_kind_service, name);
}

static bool is_new(struct search *s, const char *id)
{
    return g_hash_table_add(s->seen, g_strdup(id));
}

static const Wf__Incident *read_incident(struct search *s, const char *id)
{
    return *id ? wf_incident_read(s->db, s->a, wf_incident_number(id), false) : NULL;
}

// Returns the alert's incident, or the incident into which that was merged; or NULL.
static const Wf__Incident *incident_of(struct search *s, const Wf__Alert *m)
{
    const Wf__Incident *inc = read_incident(s, m->incident_id);

    return inc ? wf_incident_survivor(s->db, s->a, inc) : NULL;
}

// True for a resolved alert of a real problem that belongs to no private or quiet incident.
static bool is_evidence(struct search *s, const Wf__Alert *m)
{
    if (!m || !m->resolved_at || !wf_is_ordinary_alert(s->db, m->signal, m))
        return false;
    const Wf__Incident *own = read_incident(s, m->incident_id);
    return !own ||
           (!own->drill && !own->visibility && !wf_incident_survivor(s->db, s->a, own)->visibility);
}

static int64_t opened_before(const Wf__Alert *m, const Wf__Alert *cause)
{
    return wf_timestamp_ms(cause->triggered_at) - wf_timestamp_ms(m->triggered_at);
}

static int64_t recovered_after(const Wf__Alert *m, const Wf__Alert *cause)
{
    return wf_timestamp_ms(m->resolved_at) - wf_timestamp_ms(cause->resolved_at);
}

// --- one proposal -------------------------------------------------------------------------------

// Returns the service as it would be with that dependency. NULL: it has it already, or could not have it.
static const Wf__Service *with_dependency(struct search *s, const char *name, const char *needed)
{
    const Wf__Service *service = find_service(s, name);
    struct wf_dependencies d;

    if (!service || !find_service(s, needed) || service->n_depends_on >= WF_DEPENDS_MAX)
        return NULL;
    wf_dependencies_of(s->db, s->a, service, &d);
    if (wf_dependency_index(&d, needed) > 0)
        return NULL;
    Wf__Service *changed = wf_arena_alloc(s->a, sizeof *changed);
    *changed = *service;
    changed->depends_on = wf_arena_grow(s->a, service->depends_on, changed->n_depends_on++,
                                        wf_arena_text(s->a, needed));
    wf_dependencies_of(s->db, s->a, changed, &d);
    return d.cycle || d.more ? NULL : changed;
}

// Sets people_paged, and returns how many of those people the cause did not page too.
static unsigned count_people(const Wf__Alert *cause, struct suspects symptoms,
                             Wf__DependencyProposal *p)
{
    g_autoptr(GHashTable) paged = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    unsigned spared = 0;

    for (size_t i = 0; i < symptoms.n; i++) {
        const Wf__Alert *m = symptoms.all[i];
        for (size_t k = 0; !m->shadow && m->urgency == WF__URGENCY__HIGH && k < m->n_people; k++) {
            const Wf__PagedPerson *person = m->people[k];
            if (person->paged_at && !person->unreachable &&
                wf_timestamp_ms(person->paged_at) < wf_timestamp_ms(cause->triggered_at) &&
                g_hash_table_add(paged, g_strdup(person->user)))
                spared += !wf_alert_person(cause, person->user);
        }
    }
    p->people_paged = g_hash_table_size(paged);
    return spared;
}

static const char *describe(struct search *s, const Wf__DependencyProposal *p, unsigned spared)
{
    const char *service = wf_display_name_of(s->db, s->a, "service", p->service);
    const char *needed = wf_display_name_of(s->db, s->a, "service", p->depends_on);
    long long minutes = p->cause_later_by ? wf_duration_ms(p->cause_later_by) / MINUTE : 0;
    const char *text = wf_arena_printf(
        s->a, "%s failed and recovered with %s %s. Add the dependency?", service, needed,
        *p->incident_id ? wf_arena_printf(s->a, "in %s", p->incident_id)
                        : wf_arena_printf(s->a, "(%s)", p->cause_id));

    if (minutes == 0)
        return text;
    text = wf_arena_printf(s->a, "%s %s alerted %lld minute%s later than %s", text, needed, minutes,
                           minutes == 1 ? "" : "s", service);
    return spared == 0 ? wf_arena_printf(s->a, "%s.", text)
                       : wf_arena_printf(s->a, "%s: a faster check would have let %u %s sleep.",
                                         text, spared, spared == 1 ? "person" : "people");
}

// Of two outages that reveal the same dependency, the later one is shown.
static void keep(struct search *s, Wf__DependencyProposal *p)
{
    for (size_t i = 0; i < s->n; i++) {
        const Wf__DependencyProposal *other = s->found[i];
        if (strcmp(other->service, p->service) != 0 ||
            strcmp(other->depends_on, p->depends_on) != 0)
            continue;
        if (wf_timestamp_ms(other->resolved_at) < wf_timestamp_ms(p->resolved_at))
            s->found[i] = p;
        return;
    }
    s->found = wf_arena_grow(s->a, s->found, s->n++, p);
}

// The symptoms belong to one service, and the earliest comes first.
static void propose(struct search *s, const Wf__Alert *cause, struct suspects symptoms)
{
    const Wf__Alert *first = symptoms.all[0];
    const Wf__Service *changed = with_dependency(s, first->service, cause->service);

    if (!changed)
        return;
    Wf__DependencyProposal *p = wf_arena_message(s->a, &wf__dependency_proposal__descriptor);
    const Wf__Incident *inc = incident_of(s, *cause->incident_id ? cause : first);
    int64_t later = opened_before(first, cause);
    p->service = first->service;
    p->depends_on = cause->service;
    p->incident_id = inc ? inc->id : "";
    p->cause_id = cause->id;
    p->alert_id = first->id;
    p->resolved_at = cause->resolved_at;
    p->new_depends_on = changed->depends_on;
    p->n_new_depends_on = changed->n_depends_on;
    if (later > 0) {
        p->cause_later_by = wf_arena_message(s->a, &google__protobuf__duration__descriptor);
        wf_duration_init(p->cause_later_by, later);
    }
    p->description = describe(s, p, count_people(cause, symptoms, p));
    keep(s, p);
}

// --- one cause ----------------------------------------------------------------------------------

static bool is_wanted(const struct search *s, const Wf__Alert *cause, const char *service)
{
    return strcmp(service, cause->service) != 0 &&
           (!s->only || strcmp(s->only, service) == 0 || strcmp(s->only, cause->service) == 0);
}

static void suspect(struct search *s, const Wf__Alert *cause, Wf__Alert *m, struct suspects *list)
{
    if (is_evidence(s, m) && is_wanted(s, cause, m->service) &&
        opened_before(m, cause) <= WF_CAUSE_WINDOW_MS &&
        llabs(recovered_after(m, cause)) <= WF_CAUSE_GRACE_MS)
        list->all = wf_arena_grow(s->a, list->all, list->n++, m);
}

// True for the row `s` of `symptoms`, unless somebody has corrected it afterwards: by naming another cause for the alert
// or for its cause, or by naming the alert itself as the cause.
#define STANDS                                                                                     \
    "NOT EXISTS(SELECT 1 FROM symptoms o WHERE o.alert IN (s.alert, s.cause) AND +o.named"         \
    " AND o.held_at > s.held_at) AND ifnull((SELECT o.held_at FROM symptoms o"                     \
    " WHERE o.cause = s.alert AND o.named = 1 LIMIT 1), 0) <= s.held_at"

static const char *named_service_after(struct search *s, int64_t cause, const char *after)
{
    return wf_rows_text(s->db, s->a,
                        wf_db_query(s->db,
                                    "SELECT service FROM symptoms WHERE cause = ? AND named = 1"
                                    " AND service > ? ORDER BY service",
                                    "is", cause, after));
}

static size_t named_alerts(struct search *s, int64_t cause, const char *service,
                           int64_t out[EXAMINED_MAX])
{
    return wf_rows_numbers(s->db,
                           wf_db_query(s->db,
                                       "SELECT alert FROM symptoms s WHERE cause = ? AND named = 1"
                                       " AND service = ? AND " STANDS " ORDER BY alert",
                                       "is", cause, service),
                           out, EXAMINED_MAX);
}

static bool is_named_cause(struct search *s, int64_t alert)
{
    return wf_db_int(s->db, 0, "SELECT 1 FROM symptoms s WHERE cause = ? AND named = 1 AND " STANDS,
                     "i", alert);
}

static int by_service(const void *x, const void *y)
{
    const Wf__Alert *a = *(Wf__Alert *const *)x, *b = *(Wf__Alert *const *)y;
    int order = strcmp(a->service, b->service);
    int64_t gap = opened_before(b, a);

    gap = gap != 0 ? gap : wf_alert_number(a->id) - wf_alert_number(b->id);
    return order != 0 ? order : (gap > 0) - (gap < 0);
}

// Makes one proposal for each service among the alerts that were named for the cause, and those in `attached`.
static void examine_cause(struct search *s, const Wf__Alert *cause, struct suspects attached)
{
    struct suspects list = {0};
    int64_t numbers[EXAMINED_MAX];

    if (!is_evidence(s, cause) || !is_new(s, cause->id))
        return;
    int64_t number = wf_alert_number(cause->id);
    for (const char *name = ""; (name = named_service_after(s, number, name));) {
        size_t n = is_wanted(s, cause, wf_service_current_name(s->db, s->a, name))
                       ? named_alerts(s, number, name, numbers)
                       : 0;
        for (size_t i = 0; i < n; i++)
            suspect(s, cause, read_alert(s, numbers[i]), &list);
    }
    for (size_t i = 0; i < attached.n; i++)
        suspect(s, cause, attached.all[i], &list);
    if (list.n > 0)
        qsort(list.all, list.n, sizeof(void *), by_service);
    for (size_t from = 0, to = 0; from < list.n; from = to) {
        while (to < list.n && strcmp(list.all[to]->service, list.all[from]->service) == 0)
            to++;
        propose(s, cause, (struct suspects){list.all + from, to - from});
    }
}

// --- one incident -------------------------------------------------------------------------------

static void add_attached(struct search *s, const char *incident_id, struct suspects *list)
{
    int64_t numbers[WF_LINKED_MAX];
    size_t n = wf_rows_numbers(
        s->db,
        wf_db_query(s->db, "SELECT n FROM marks WHERE kind = ? AND name = ? ORDER BY n", "is",
                    (int64_t)WF_MARK_ALERTS, incident_id),
        numbers, WF_LINKED_MAX);

    for (size_t i = 0; i < n && list->n < ATTACHED_MAX; i++) {
        Wf__Alert *m = read_alert(s, numbers[i]);
        if (m)
            list->all = wf_arena_grow(s->a, list->all, list->n++, m);
    }
}

static struct suspects attached_to(struct search *s, const Wf__Incident *inc)
{
    struct suspects list = {0};
    int64_t merged[MERGED_MAX];
    size_t n = wf_rows_numbers(s->db,
                               wf_db_query(s->db, "SELECT n FROM marks WHERE kind = ? AND name = ?",
                                           "is", (int64_t)WF_MARK_DUPLICATES, inc->id),
                               merged, MERGED_MAX);

    add_attached(s, inc->id, &list);
    for (size_t i = 0; i < n; i++) {
        const Wf__Incident *other = wf_incident_read(s->db, s->a, (uint64_t)merged[i], false);
        if (other && *other->duplicate_of) // otherwise it was reopened
            add_attached(s, other->id, &list);
    }
    return list;
}

// True if the alert has held others through declared dependencies, and has never waited itself.
static bool is_root_cause(struct search *s, int64_t alert)
{
    return wf_db_int(s->db, 0,
                     "SELECT 1 FROM symptoms WHERE cause = ?1"
                     " AND NOT EXISTS(SELECT 1 FROM symptoms WHERE alert = ?1)"
                     " AND NOT EXISTS(SELECT 1 FROM symptoms WHERE cause = ?1 AND named = 1)",
                     "i", alert);
}

// Returns the first alert that passes the test, or NULL. Sets *several if alerts of other services pass it too.
static const Wf__Alert *find_cause(struct search *s, struct suspects attached,
                                   bool (*test)(struct search *s, int64_t alert), bool *several)
{
    const Wf__Alert *cause = NULL;

    for (size_t i = 0; i < attached.n; i++) {
        const Wf__Alert *m = attached.all[i];
        if (!test(s, wf_alert_number(m->id)))
            continue;
        cause = cause ? cause : m;
        *several |= strcmp(cause->service, m->service) != 0;
    }
    return cause;
}

// Returns the attached alerts that follow from the cause, as far as one can tell. An alert that has waited for another
// cause is explained already. If nobody has named the cause, an alert that recovered before it may be the real cause.
static struct suspects following(struct search *s, struct suspects attached, const Wf__Alert *cause,
                                 bool named)
{
    struct suspects list = {0};

    for (size_t i = 0; i < attached.n; i++) {
        Wf__Alert *m = attached.all[i];
        if (m->resolved_at && cause->resolved_at && (named || recovered_after(m, cause) >= 0) &&
            !wf_db_int(s->db, 0, "SELECT 1 FROM symptoms WHERE alert = ?", "i",
                       wf_alert_number(m->id)))
            list.all = wf_arena_grow(s->a, list.all, list.n++, m);
    }
    return list;
}

// The first alert of an outage is usually a symptom, so neither the order of the alerts nor the declaration tells the cause.
static struct suspects examine_incident(struct search *s, const Wf__Incident *inc)
{
    if (!inc || inc->drill || inc->visibility || !is_new(s, inc->id))
        return (struct suspects){0};
    struct suspects attached = attached_to(s, inc);
    bool several = false;
    const Wf__Alert *named = find_cause(s, attached, is_named_cause, &several);
    const Wf__Alert *cause = named ? named : find_cause(s, attached, is_root_cause, &several);

    if (cause && !several)
        examine_cause(s, cause, following(s, attached, cause, named != NULL));
    return attached;
}

// Examines the alert's incident first, because a cause is examined only once.
static void examine_alert(struct search *s, const Wf__Alert *m)
{
    if (!m)
        return;
    examine_incident(s, incident_of(s, m));
    examine_cause(s, m, (struct suspects){0});
}

// --- the answers --------------------------------------------------------------------------------

static int newest_first(const void *x, const void *y)
{
    const Wf__DependencyProposal *a = *(Wf__DependencyProposal *const *)x,
                                 *b = *(Wf__DependencyProposal *const *)y;
    int64_t gap = wf_timestamp_ms(b->resolved_at) - wf_timestamp_ms(a->resolved_at);
    int order = strcmp(a->service, b->service);

    if (gap != 0)
        return gap > 0 ? 1 : -1;
    return order != 0 ? order : strcmp(a->depends_on, b->depends_on);
}

static size_t finish(struct search *s, Wf__DependencyProposal ***out)
{
    if (s->n > 0)
        qsort(s->found, s->n, sizeof(void *), newest_first);
    *out = s->found;
    return MIN(s->n, PROPOSALS_MAX);
}

size_t wf_proposals_of_service(struct wf_db *db, struct wf_arena *a, const Wf__Service *service,
                               Wf__DependencyProposal ***out)
{
    g_autoptr(GHashTable) seen = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    struct search s = {db, a, service->name, .seen = seen};
    int64_t alerts[RECENT_MAX];
    size_t n = 0;

    if (wf_schema_version(db) < WF_SCHEMA_9)
        return 0;
    for (size_t i = 0; i <= service->n_former_names; i++) {
        const char *name =
            i == 0 ? service->name : service->former_names[service->n_former_names - i];
        n += wf_rows_numbers(
            db,
            wf_db_query(db, "SELECT alert FROM outage_alerts WHERE service = ? ORDER BY alert DESC",
                        "s", name),
            alerts + n, RECENT_MAX - n);
    }
    for (size_t i = 0; i < n && s.n < PROPOSALS_MAX; i++)
        examine_alert(&s, read_alert(&s, alerts[i]));
    return finish(&s, out);
}

size_t wf_proposals_of_incident(struct wf_db *db, struct wf_arena *a, uint64_t incident,
                                Wf__DependencyProposal ***out)
{
    g_autoptr(GHashTable) seen = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    struct search s = {db, a, NULL, .seen = seen};
    const Wf__Incident *inc = wf_incident_read(db, a, incident, false);
    int64_t causes[EXAMINED_MAX];

    if (wf_schema_version(db) < WF_SCHEMA_9 || !inc)
        return 0;
    struct suspects attached = examine_incident(&s, wf_incident_survivor(db, a, inc));
    for (size_t i = 0; i < attached.n; i++) {
        examine_cause(&s, attached.all[i], (struct suspects){0});
        size_t n =
            wf_rows_numbers(db,
                            wf_db_query(db, "SELECT cause FROM symptoms WHERE alert = ? AND +named",
                                        "i", wf_alert_number(attached.all[i]->id)),
                            causes, EXAMINED_MAX);
        for (size_t k = 0; k < n; k++)
            examine_alert(&s, read_alert(&s, causes[k]));
    }
    return finish(&s, out);
}
