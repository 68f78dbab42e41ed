// SPDX-License-Identifier: Apache-2.0
#include "state/responders/participants.h"

#include <glib.h>
#include <string.h>

#include "base/limits/alerts.h"
#include "domain/pager/alert_kind.h"
#include "state/alerts/alerts.h"
#include "state/core/db/marks.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/events/events.h"
#include "state/incident/incident.h"
#include "state/responders/muster.h"

// These bound the work. The current holders of roles count whatever the number of events is.
enum { ROLE_EVENTS_MAX = 2000, DUPLICATES_MAX = 64 };

// What is known about a person. The highest counts.
enum evidence { NONE, HAS_LEFT, WAS_ASKED, HAS_WORKED, IS_AWAITED };

struct search {
    struct wf_db *db;
    struct wf_arena *arena;
    GTree *people; // enum evidence by user name
    bool has_schema_10;
    unsigned alerts_read;
};

static void add(struct search *s, const char *user, enum evidence what)
{
    if (*user && (int)what > GPOINTER_TO_INT(g_tree_lookup(s->people, user)))
        g_tree_insert(s->people, g_strdup(user), GINT_TO_POINTER(what));
}

// An offer that is open when the incident ends is withdrawn at that moment.
static enum evidence evidence_of_role_event(const struct search *s, Wf__RoleAction action)
{
    switch (action) {
    case WF__ROLE_ACTION__ACCEPTED:
    case WF__ROLE_ACTION__TAKEN:
        return HAS_WORKED;
    case WF__ROLE_ACTION__CLAIMED:
        return s->has_schema_10 ? HAS_WORKED : NONE;
    case WF__ROLE_ACTION__EXPIRED:
    case WF__ROLE_ACTION__WITHDRAWN:
        return WAS_ASKED;
    default:
        return NONE;
    }
}

static void add_roles(struct search *s, const Wf__Incident *inc)
{
    int64_t *seqs = wf_arena_calloc(s->arena, ROLE_EVENTS_MAX, sizeof *seqs);
    size_t n = wf_rows_numbers(
        s->db,
        wf_db_query(s->db,
                    "SELECT seq FROM events WHERE incident = ? AND kind = ? ORDER BY seq DESC",
                    "ii", (int64_t)wf_incident_number(inc->id), (int64_t)WF__EVENT__WHAT_ROLE),
        seqs, ROLE_EVENTS_MAX);

    for (size_t i = 0; i < inc->n_roles; i++) {
        const Wf__RoleAssignment *r = inc->roles[i];
        add(s, r->holder, r->awaited && !inc->resolved_at ? IS_AWAITED : HAS_WORKED);
        add(s, r->offer ? r->offer->to : "", WAS_ASKED);
    }
    for (size_t i = 0; i < n; i++) {
        struct wf_arena_mark mark = wf_arena_here(s->arena);
        const Wf__Event *e = wf_event_read(s->db, s->arena, (uint64_t)seqs[i]);
        if (e && e->what_case == WF__EVENT__WHAT_ROLE)
            add(s, e->role->to, evidence_of_role_event(s, e->role->action));
        wf_arena_back(s->arena, mark);
    }
}

// A request names its people. An alert's policy may page many who never look at the incident.
static enum evidence evidence_of_page(const Wf__Alert *m, const Wf__PagedPerson *p)
{
    if (*m->service)
        return p->answer && p->answer != WF__ANSWER__ESCALATE ? HAS_WORKED : NONE;
    if (p->answer == WF__ANSWER__ESCALATE || p->relieved)
        return HAS_LEFT;
    if (!p->answer && !p->paged_at)
        return NONE;
    if (wf_alert_is_incident_duty(m)) // acknowledging it only stops the paging
        return WAS_ASKED;
    if (p->answer == WF__ANSWER__ACKNOWLEDGE)
        return HAS_WORKED;
    return m->resolved_at || m->for_commander ? WAS_ASKED : IS_AWAITED;
}

// list: the incident's requests, or its alerts.
static void add_paged(struct search *s, const Wf__Incident *inc, enum wf_pager_mark list)
{
    int64_t alerts[WF_LINKED_MAX];
    size_t n = wf_rows_numbers(s->db,
                               wf_db_query(s->db, "SELECT n FROM marks WHERE kind = ? AND name = ?",
                                           "is", (int64_t)list, inc->id),
                               alerts, WF_LINKED_MAX);

    for (size_t i = 0; i < n; i++) {
        struct wf_arena_mark mark = wf_arena_here(s->arena);
        const Wf__Alert *m = wf_alert_read(s->db, s->arena, alerts[i]);
        for (size_t k = 0; m && k < m->n_people; k++)
            add(s, m->people[k]->user, evidence_of_page(m, m->people[k]));
        wf_arena_back(s->arena, mark);
    }
    s->alerts_read += (unsigned)n;
}

// The owner of an action item that was added afterwards has taken no part.
static void add_task_owners(struct search *s, const Wf__Incident *inc)
{
    sqlite3_stmt *q = wf_db_query(s->db,
                                  "SELECT owner, closed AND moved_to = 0 FROM tasks WHERE incident "
                                  "= ? AND (added_by <> '' OR action_number = 0)",
                                  "i", (int64_t)wf_incident_number(inc->id));

    while (wf_db_next(s->db, q))
        add(s, wf_db_text(q, 0), sqlite3_column_int(q, 1) ? HAS_WORKED : WAS_ASKED);
}

static void add_incident(struct search *s, const Wf__Incident *inc)
{
    add_roles(s, inc);
    add_paged(s, inc, WF_MARK_CALLS);
    add_paged(s, inc, WF_MARK_ALERTS);
    if (s->has_schema_10 && !inc->drill) // a drill's task may go to somebody who takes no part
        add_task_owners(s, inc);
}

static void add_duplicates(struct search *s, const Wf__Incident *inc)
{
    const char *survivor = wf_incident_survivor(s->db, s->arena, inc)->id;
    int64_t duplicates[DUPLICATES_MAX];
    size_t n = wf_rows_numbers(s->db,
                               wf_db_query(s->db, "SELECT n FROM marks WHERE kind = ? AND name = ?",
                                           "is", (int64_t)WF_MARK_DUPLICATES, inc->id),
                               duplicates, DUPLICATES_MAX);

    for (size_t i = 0; i < n; i++) {
        struct wf_arena_mark mark = wf_arena_here(s->arena);
        const Wf__Incident *other =
            wf_incident_read(s->db, s->arena, (uint64_t)duplicates[i], false);
        // A duplicate that was reopened since has its own people again.
        if (other && strcmp(wf_incident_survivor(s->db, s->arena, other)->id, survivor) == 0)
            add_incident(s, other);
        wf_arena_back(s->arena, mark);
    }
}

static int by_name(const void *a, const void *b, void *unused)
{
    (void)unused;
    return strcmp(a, b);
}

struct wf_participants wf_participants_of(struct wf_db *db, struct wf_arena *a,
                                          const Wf__Incident *inc)
{
    static const Wf__ParticipantState states[] = {[HAS_LEFT] = WF__PARTICIPANT_STATE__GONE,
                                                  [WAS_ASKED] = WF__PARTICIPANT_STATE__ASKED,
                                                  [HAS_WORKED] = WF__PARTICIPANT_STATE__WORKING,
                                                  [IS_AWAITED] = WF__PARTICIPANT_STATE__ASKED};
    g_autoptr(GTree) people = g_tree_new_full(by_name, nullptr, g_free, nullptr);
    struct search s = {db, a, people, wf_schema_version(db) >= WF_SCHEMA_10, 0};
    struct wf_participants out = {};

    add_incident(&s, inc);
    add_duplicates(&s, inc);
    out.alerts_read = s.alerts_read;
    for (GTreeNode *node = g_tree_node_first(people); node; node = g_tree_node_next(node)) {
        Wf__Participant *p = WF_NEW(a, Wf__Participant, wf__participant__init);
        p->user = wf_arena_text(a, g_tree_node_key(node));
        p->state = states[GPOINTER_TO_INT(g_tree_node_value(node))];
        out.all = wf_arena_grow(a, out.all, out.n++, p);
    }
    return out;
}
