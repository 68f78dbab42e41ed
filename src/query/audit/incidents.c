// SPDX-License-Identifier: Apache-2.0
// The tables of incidents, of their roles and of their follow-ups. They show today's state, since a review and its
// actions often end after the period.
#include <string.h>

#include "domain/wording/value_text.h"
#include "proto/names.h"
#include "proto/time.h"
#include "query/audit/tables.h"
#include "state/core/db/rows.h"
#include "state/core/events/events.h"
#include "state/core/private_texts.h"
#include "state/core/queries/read_time.h"
#include "state/incident/incident.h"
#include "state/postmortems/postmortem.h"

enum { EVENT_WORK = 4096 };

// Adds the rows of each incident that was open at some time in the period, until the sheet is full.
static void fill_by_incident(struct wf_sheet *s,
                             void (*add_rows)(struct wf_sheet *s, Wf__Incident *inc))
{
    struct wf_audit_history *h = s->history;
    struct wf_arena_mark mark = wf_arena_here(&h->scratch);

    for (int64_t number = wf_sheet_position(s);
         (number = wf_db_int(h->db, 0,
                             "SELECT id FROM incidents WHERE id > ? AND declared_at < ?"
                             " AND (state <> 4 OR resolved_at >= ?) ORDER BY id LIMIT 1",
                             "iii", number, s->ends, s->starts));) {
        Wf__Incident *inc = wf_incident_read(h->db, &h->scratch, (uint64_t)number, false);
        if (inc)
            add_rows(s, inc);
        wf_audit_history_discard(h, mark);
        if (wf_sheet_is_full(s)) {
            wf_sheet_continue_after(s, number);
            return;
        }
    }
}

static const Wf__Event *read_event(struct wf_audit_history *h, int64_t seq)
{
    h->work += EVENT_WORK;
    return seq != 0 ? wf_event_read(h->db, &h->scratch, (uint64_t)seq) : NULL;
}

// Returns the incident's next event after e that declares it, or changes its state, facts or roles. e may be NULL.
static const Wf__Event *next_event(struct wf_audit_history *h, const Wf__Incident *inc,
                                   const Wf__Event *e)
{
    return read_event(
        h, wf_db_int(h->db, 0,
                     "SELECT seq FROM events WHERE incident = ? AND seq > ?"
                     " AND kind IN (?, ?, ?, ?) ORDER BY seq LIMIT 1",
                     "iiiiii", (int64_t)wf_incident_number(inc->id), (int64_t)(e ? e->seq : 0),
                     (int64_t)WF__EVENT__WHAT_DECLARED, (int64_t)WF__EVENT__WHAT_STATE_CHANGED,
                     (int64_t)WF__EVENT__WHAT_UPDATED, (int64_t)WF__EVENT__WHAT_ROLE));
}

static wf_unix_ms time_of(const Wf__Event *e)
{
    return wf_timestamp_ms(e->no_quorum ? e->no_quorum->accepted_at : e->at);
}

static const char *actor_of(const Wf__Event *e)
{
    return !e || !e->actor                          ? ""
           : e->actor->kind == WF__ACTOR_KIND__NODE ? "Watchfire"
                                                    : e->actor->name;
}

// --- incidents ---

struct course {
    const char *lines, *resolved_by;
    Wf__Severity severity, highest;
};

static const char *severity_name(Wf__Severity severity)
{
    return severity ? wf_enum_name(&wf__severity__descriptor, (int)severity) : "";
}

// Returns what the event has decided about the incident's state or severity, or NULL.
static const char *decision_in(struct wf_arena *a, const Wf__Event *e, struct course *c)
{
    if (e->what_case == WF__EVENT__WHAT_STATE_CHANGED) {
        const Wf__StateChanged *change = e->state_changed;
        bool resolved = change->to == WF__INCIDENT_STATE__RESOLVED;
        c->resolved_by = resolved ? actor_of(e) : "";
        if (*change->duplicate_of)
            return wf_arena_printf(a, "merged into %s", change->duplicate_of);
        if (resolved || change->from == WF__INCIDENT_STATE__RESOLVED)
            return resolved ? "resolved" : "reopened";
        return wf_arena_printf(a, "set to %s",
                               wf_enum_words(a, &wf__incident_state__descriptor, (int)change->to));
    }
    if (e->what_case == WF__EVENT__WHAT_ROLE)
        return NULL;
    bool declared = e->what_case == WF__EVENT__WHAT_DECLARED;
    Wf__Severity severity = declared ? e->declared->severity : e->updated->severity;
    if (!declared && severity == c->severity)
        return NULL;
    c->severity = severity;
    if (severity && (!c->highest || severity < c->highest))
        c->highest = severity;
    return wf_arena_printf(a, "%s %s", declared ? "declared as" : "changed to",
                           severity_name(severity));
}

static struct course course_of(struct wf_audit_history *h, const Wf__Incident *inc)
{
    struct wf_arena *a = &h->scratch;
    struct course c = {.lines = "", .resolved_by = "", .highest = inc->severity};

    for (const Wf__Event *e = NULL; (e = next_event(h, inc, e));) {
        const char *decision = decision_in(a, e, &c);
        if (decision)
            c.lines = wf_list_append(a, c.lines, "\n",
                                     wf_arena_printf(a, "%s %s by %s", wf_audit_time(a, time_of(e)),
                                                     decision, actor_of(e)));
    }
    return c;
}

struct review {
    const char *state, *owner;
    const Wf__Event *decision; // its publication or waiver, or NULL
    const char *waived_because;
};

// Returns the post-mortem's latest waiver. NULL for a duplicate or a drill, which needs none.
static const Wf__Event *waiver_of(struct wf_audit_history *h, const Wf__Incident *inc)
{
    struct wf_arena_mark mark = wf_arena_here(&h->scratch);

    for (int64_t seq = INT64_MAX;
         (seq = wf_db_int(h->db, 0,
                          "SELECT seq FROM events WHERE incident = ? AND seq < ? AND kind = ?"
                          " ORDER BY seq DESC LIMIT 1",
                          "iii", (int64_t)wf_incident_number(inc->id), seq,
                          (int64_t)WF__EVENT__WHAT_POSTMORTEM));
         wf_audit_history_discard(h, mark)) {
        const Wf__Event *e = read_event(h, seq);
        if (e && e->postmortem->change == WF__POSTMORTEM_CHANGE__WAIVED)
            return e;
    }
    return NULL;
}

static struct review review_of(struct wf_audit_history *h, const Wf__Incident *inc)
{
    const Wf__Postmortem *p = wf_postmortem_read(h->db, &h->scratch, inc);

    if (!p)
        return (struct review){wf_is_private(inc) ? "none while it is private"
                                                  : "due after its resolution",
                               "", NULL, ""};
    if (p->state == WF__POSTMORTEM_STATE__WAIVED)
        return (struct review){"waived", p->owner, waiver_of(h, inc),
                               wf_text_without_private(&h->scratch, p->waived_because)};
    const Wf__Event *published = read_event(h, (int64_t)p->published_seq);
    const char *state = p->state == WF__POSTMORTEM_STATE__PUBLISHED
                            ? (p->edited ? "published, and edited since" : "published")
                        : published ? "published, and due again after a reopening"
                                    : "not published";
    return (struct review){state, p->owner, published, ""};
}

static uint64_t count_of(struct wf_audit_history *h, const Wf__Incident *inc, const char *sql)
{
    return (uint64_t)wf_db_int(h->db, 0, sql, "i", (int64_t)wf_incident_number(inc->id));
}

static const char *count_cell(struct wf_sheet *s, uint64_t n)
{
    return n != 0 ? wf_sheet_number(s, n) : "0";
}

static void add_incident(struct wf_sheet *s, Wf__Incident *inc)
{
#define ACTIONS "SELECT count(*) FROM actions WHERE id BETWEEN ?1 * 1000 AND ?1 * 1000 + 999"
    struct wf_audit_history *h = s->history;
    struct wf_arena *a = &h->scratch;
    struct course course = course_of(h, inc);
    struct review review = review_of(h, inc);
    wf_unix_ms declared = wf_timestamp_ms(inc->declared_at);
    wf_unix_ms resolved = wf_timestamp_ms(inc->resolved_at);
    const char *services = "", *kind = inc->drill ? "drill" : wf_is_private(inc) ? "private" : "";

    wf_private_reveal(h->db, a, "", wf_incident_number(inc->id), &inc->base); // as for no member
    for (size_t i = 0; i < inc->n_services && !wf_is_private(inc); i++)
        services = wf_list_append(a, services, ", ", inc->services[i]);
    WF_SHEET_ADD(
        s, inc->id, wf_text_without_private(a, inc->title), kind, severity_name(inc->severity),
        severity_name(course.highest),
        wf_enum_words(a, &wf__incident_state__descriptor, (int)inc->state), inc->duplicate_of,
        services, wf_sheet_time(s, declared), inc->declared_by ? inc->declared_by->name : "",
        wf_sheet_time(s, resolved), course.resolved_by,
        resolved >= declared ? count_cell(s, (uint64_t)(resolved - declared + 30000) / 60000) : "",
        course.lines, inc->commander, count_cell(s, inc->last_sitrep),
        count_cell(s, count_of(h, inc, "SELECT count(*) FROM status_posts WHERE incident = ?")),
        review.state, wf_sheet_time(s, review.decision ? time_of(review.decision) : 0),
        actor_of(review.decision), wf_sheet_number(s, review.decision ? review.decision->seq : 0),
        review.waived_because, review.owner, count_cell(s, count_of(h, inc, ACTIONS)),
        count_cell(s, count_of(h, inc, ACTIONS " AND state <= 1")));
}

static void fill_incidents(struct wf_sheet *s)
{
    fill_by_incident(s, add_incident);
}

static const struct wf_sheet_column incident_columns[] = {
    {"incident", .before = "\n"},
    {"title", .before = "  "},
    {"kind", .before = " (", .after = ")"},
    {"severity", .before = "\n    Severity:    "},
    {"highest_severity", .before = "; highest: "},
    {"state", .before = "\n    State:       "},
    {"duplicate_of", .before = ", duplicate of "},
    {"services", .before = "\n    Services:    "},
    {"declared", .before = NULL},
    {"declared_by", .before = NULL},
    {"resolved", .before = NULL},
    {"resolved_by", .before = NULL},
    {"minutes", .before = "\n    Duration:    ", .after = " min", .is_number = true},
    {"decisions", .before = "\n    Decisions:   "},
    {"last_commander", .before = "\n    Commander:   "},
    {"sitreps", .before = "\n    Sitreps:     ", .is_number = true},
    {"status_updates", .before = "; status updates: ", .is_number = true},
    {"post_mortem", .before = "\n    Post-mortem: "},
    {"reviewed", .before = ", "},
    {"reviewed_by", .before = ", by "},
    {"review_event", .before = ", event ", .is_number = true},
    {"waived_because", .before = ": "},
    {"review_owner", .before = "; owner: "},
    {"follow_ups", .before = "\n    Follow-ups:  ", .is_number = true},
    {"open_follow_ups", .before = "; open: ", .is_number = true},
    {0}};

const struct wf_evidence_source wf_evidence_incidents = {
    "incidents", "Incidents",
    "Every incident and drill that was open at any time in the period, with its post-mortem as of "
    "the export.",
    incident_columns, fill_incidents};

// --- roles ---

struct holding {
    const Wf__RoleAssignment *role;
    const Wf__Event *began, *ended; // ended is NULL for the last holder
};

struct holdings {
    struct holding **all;
    size_t n;
};

// Records who has the role after the event.
static void follow_role(struct wf_arena *a, struct holdings *list, const Wf__RoleAssignment *role,
                        const Wf__Event *e)
{
    for (size_t i = list->n; i-- > 0;) {
        struct holding *last = list->all[i];
        if (last->role->role != role->role || strcmp(last->role->group, role->group) != 0)
            continue;
        if (!last->ended && strcmp(last->role->holder, role->holder) == 0)
            return;
        last->ended = last->ended ? last->ended : e;
        break;
    }
    if (!*role->holder)
        return;
    struct holding *next = wf_arena_alloc(a, sizeof *next);
    *next = (struct holding){role, e, NULL};
    list->all = wf_arena_grow(a, list->all, list->n++, next);
}

static void add_roles(struct wf_sheet *s, Wf__Incident *inc)
{
    struct wf_audit_history *h = s->history;
    struct wf_arena *a = &h->scratch;
    struct holdings list = {0};

    for (const Wf__Event *e = NULL; (e = next_event(h, inc, e));) {
        for (size_t i = 0; e->what_case == WF__EVENT__WHAT_DECLARED && i < e->declared->n_roles;
             i++)
            follow_role(a, &list, e->declared->roles[i], e);
        if (e->what_case == WF__EVENT__WHAT_ROLE && e->role->role)
            follow_role(a, &list, e->role->role, e);
    }
    for (size_t i = 0; i < list.n; i++) {
        const struct holding *held = list.all[i];
        Wf__RoleAssignment role = *held->role;
        wf_unix_ms from = time_of(held->began), resolved = wf_timestamp_ms(inc->resolved_at);
        wf_unix_ms until = held->ended ? time_of(held->ended) : resolved >= from ? resolved : 0;
        wf_private_reveal(h->db, a, "", wf_incident_number(inc->id), &role.base);
        WF_SHEET_ADD(s, inc->id, wf_enum_words(a, &wf__incident_role__descriptor, (int)role.role),
                     wf_is_private(inc) ? "" : role.group, role.holder,
                     wf_audit_history_display_name(h, role.holder, held->began->seq),
                     wf_sheet_time(s, from), wf_sheet_time(s, until),
                     wf_sheet_number(s, held->began->seq));
    }
}

static void fill_roles(struct wf_sheet *s)
{
    fill_by_incident(s, add_roles);
}

static const struct wf_sheet_column role_columns[] = {{"incident", .before = ""},
                                                      {"role", .before = " "},
                                                      {"group", .before = " (", .after = ")"},
                                                      {"user", .before = ": "},
                                                      {"name", .before = " (", .after = ")"},
                                                      {"from", .before = ", from "},
                                                      {"until", .before = " until "},
                                                      {"event", .before = NULL, .is_number = true},
                                                      {0}};

const struct wf_evidence_source wf_evidence_incident_roles = {
    "incident-roles", "Incident roles",
    "Who held each role in those incidents, until a handoff or the resolution.", role_columns,
    fill_roles};

// --- follow-ups ---

// Returns the event that closed the action, or NULL.
static const Wf__Event *closing_of(struct wf_audit_history *h, const Wf__Action *action)
{
    const Wf__Event *e = NULL;

    while (action->closed_at &&
           (e = read_event(h, wf_db_int(h->db, 0,
                                        "SELECT seq FROM events WHERE incident = ? AND seq > ?"
                                        " AND kind = ? AND at >= ? ORDER BY seq LIMIT 1",
                                        "iiii", (int64_t)wf_incident_number(action->incident_id),
                                        (int64_t)(e ? e->seq : 0), (int64_t)WF__EVENT__WHAT_ACTION,
                                        wf_timestamp_ms(action->closed_at)))))
        if (e->action->number == action->number && e->action->state == action->state)
            return e;
    return NULL;
}

static const char *state_of(struct wf_audit_history *h, const Wf__Action *action)
{
    wf_unix_ms due = wf_timestamp_ms(action->due_at);

    switch (action->state) {
    case WF__ACTION_STATE__DONE:
        return wf_timestamp_ms(action->closed_at) > due ? "done late" : "done";
    case WF__ACTION_STATE__DROPPED:
        return "won't do";
    default:
        return wf_reader_now(h->reader) > due ? "overdue" : "open";
    }
}

static void add_follow_up(struct wf_sheet *s, const Wf__Action *action)
{
    static const Wf__ActionTicket none = WF__ACTION_TICKET__INIT;
    struct wf_audit_history *h = s->history;
    const Wf__ActionTicket *ticket = action->ticket ? action->ticket : &none;
    const Wf__Event *closing = closing_of(h, action);
    bool by_tracker =
        closing && action->ticket && closing->actor && closing->actor->kind == WF__ACTOR_KIND__NODE;

    WF_SHEET_ADD(s, action->incident_id, wf_sheet_number(s, action->number),
                 wf_text_without_private(&h->scratch, action->title), state_of(h, action),
                 wf_sheet_time(s, wf_timestamp_ms(action->closed_at)),
                 by_tracker ? wf_arena_printf(&h->scratch, "the tracker %s", ticket->tracker)
                            : actor_of(closing),
                 action->owner, action->team, wf_sheet_time(s, wf_timestamp_ms(action->created_at)),
                 wf_sheet_time(s, wf_timestamp_ms(action->due_at)), ticket->key, ticket->url);
}

static void fill_follow_ups(struct wf_sheet *s)
{
    struct wf_audit_history *h = s->history;
    struct wf_arena_mark mark = wf_arena_here(&h->scratch);
    sqlite3_stmt *q = wf_db_query(
        h->db,
        "SELECT a.doc, a.id FROM actions a CROSS JOIN incidents i ON i.id = a.id / 1000"
        " WHERE a.id > ?1 AND i.declared_at < ?3 AND (i.state <> 4 OR i.resolved_at >= ?2"
        " OR a.state <= 1 OR a.closed_at >= ?2) ORDER BY a.id",
        "iii", wf_sheet_position(s), s->starts, s->ends);

    while (!*s->next && wf_db_next(h->db, q)) {
        const Wf__Action *action = wf_row_doc(h->db, &h->scratch, &wf__action__descriptor, q);
        if (action)
            add_follow_up(s, action);
        wf_audit_history_discard(h, mark);
        if (wf_sheet_is_full(s))
            wf_sheet_continue_after(s, sqlite3_column_int64(q, 1));
    }
    wf_db_done(q);
}

static const struct wf_sheet_column follow_up_columns[] = {
    {"incident", .before = ""},
    {"action", .before = " action ", .is_number = true},
    {"title", .before = ": "},
    {"state", .before = "\n    State:   "},
    {"closed", .before = ", "},
    {"closed_by", .before = ", by "},
    {"owner", .before = "\n    Owner:   "},
    {"team", .before = "\n    Team:    "},
    {"created", .before = NULL},
    {"due", .before = "\n    Due:     "},
    {"ticket", .before = "\n    Ticket:  "},
    {"ticket_url", .before = " "},
    {0}};

const struct wf_evidence_source wf_evidence_follow_ups = {
    "follow-ups", "Follow-ups",
    "The action items of those incidents, and those of earlier incidents that were still open in "
    "the period, as of the export.",
    follow_up_columns, fill_follow_ups};
