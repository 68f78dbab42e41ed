// SPDX-License-Identifier: Apache-2.0
#include "state/incident/incident.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "base/limits.h"
#include "base/limits/state.h"
#include "domain/pager/bulletin.h"
#include "proto/names.h"
#include "proto/time.h"
#include "state/auth/access.h"
#include "state/core/alert_row.h"
#include "state/core/due.h"
#include "state/core/events/events.h"
#include "state/core/hooks.h"
#include "state/core/incident_ids.h"
#include "state/core/private_texts.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/incident/activity.h"
#include "state/incident/duplicates.h"
#include "state/incident/notes.h"
#include "state/incident/private_writes.h"
#include "state/incident/roles.h"
#include "state/incident/spooled_post.h"
#include "state/incident/times.h"

uint64_t wf_need_incident_at(struct wf_op *op, const char *field, const char *id)
{
    uint64_t n = wf_incident_resolve(&op->s->db, wf_incident_number(id));

    if (n != 0 && (op->s->alone ? wf_incident_read(&op->s->db, op->arena, n, false) != NULL
                                : n <= op->s->meta.incidents))
        return wf_need_not_private(op, field, n) ? n : 0;
    wf_refuse_at(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_INCIDENT, field, 0, "there is no incident \"%s\"",
                 wf_arena_cut(op->arena, id, 40));
    return 0;
}

uint64_t wf_need_incident(struct wf_op *op, const char *id)
{
    return wf_need_incident_at(op, "incident_id", id);
}

static Wf__Incident *from_doc(struct wf_db *db, struct wf_arena *a, sqlite3_stmt *q)
{
    size_t len = (size_t)sqlite3_column_bytes(q, 0);
    Wf__Incident *inc =
        wf_arena_unpack(a, &wf__incident__descriptor, len, sqlite3_column_blob(q, 0));

    if ((!inc || inc->n_roles == 0) && !db->broken) {
        db->broken = true;
        wf_fail(&db->fault, WF_DATA_LOSS, "an incident's row in the state file is damaged");
        return NULL;
    }
    return inc;
}

Wf__Incident *wf_incident_read(struct wf_db *db, struct wf_arena *a, uint64_t number, bool derived)
{
    Wf__Incident *inc = NULL;
    sqlite3_stmt *q =
        wf_db_query(db, "SELECT doc FROM incidents WHERE id = ?", "i", (int64_t)number);

    if (wf_db_next(db, q))
        inc = from_doc(db, a, q);
    wf_db_done(q);
    if (inc && derived)
        wf_incident_derive(db, a, inc);
    return inc;
}

Wf__Incident *wf_incident_load(struct wf_op *op, const char *id)
{
    uint64_t n = wf_need_incident(op, id);

    if (n == 0)
        return NULL;
    Wf__Incident *inc = wf_incident_read(&op->s->db, op->arena, n, false);
    if (!inc) // the batch then fails: see machine.h
        wf_refuse(op, WF_DATA_LOSS, WF_WHY_NONE, "%s cannot be read", id);
    op->incident = inc;
    return inc;
}

void wf_incident_derive(struct wf_db *db, struct wf_arena *a, Wf__Incident *inc)
{
    uint64_t number = wf_incident_number(inc->id), seq;
    wf_unix_ms at;

    wf_event_newest(db, number, &seq, &at);
    inc->last_seq = seq;
    wf_activity_fill(db, a, inc);
    inc->updated_at = wf_arena_time(a, at);
    inc->open_tasks = (uint32_t)wf_db_int(
        db, 0, "SELECT count(*) FROM tasks INDEXED BY tasks_open WHERE incident = ? AND closed = 0",
        "i", (int64_t)number);
}

static bool contested(const Wf__Incident *inc)
{
    for (size_t i = 0; i < inc->n_roles; i++)
        if (inc->roles[i]->claim || inc->roles[i]->awaited)
            return true;
    return false;
}

// A hold of a place depends on its incident and that incident's commander. incident 0: of any incident.
static void look_at_place_holds(struct wf_op *op, int64_t incident)
{
    if (!op->s->may_have.causes || !wf_has_schema(op, WF_SCHEMA_10))
        return;
    wf_db_run(&op->s->db,
              WF_DUE_INSERT "SELECT ?1, alert, ?2 FROM causes WHERE service = ''"
                            " AND ?3 IN (0, incident)" WF_DUE_SOONER,
              "iii", (int64_t)WF_DUE_CAUSE, op->time, incident);
    if (sqlite3_changes(op->s->db.conn) > 0)
        wf_due_count_rows(op);
}

void wf_incident_store(struct wf_op *op, const Wf__Incident *inc)
{
    Wf__Incident doc = *inc;
    int64_t number = (int64_t)wf_incident_number(inc->id);

    op->s->hooks->requests_follow_offers(op, inc);
    doc.last_seq = 0;
    doc.updated_at = NULL;
    doc.open_tasks = 0;
    wf_activity_fill(&op->s->db, op->arena, &doc);
    if (inc->resolved_at)
        wf_activity_forget(op, inc);
    size_t len = wf__incident__get_packed_size(&doc);
    uint8_t *bytes = wf_arena_alloc(op->arena, len);
    wf__incident__pack(&doc, bytes);
    wf_db_run(&op->s->db,
              "INSERT OR REPLACE INTO incidents VALUES(?, ?, ?, ?, ?, ?, ?, nullif(?, 0),"
              " ?, ?)",
              "isiisiiiib", number, inc->title, (int64_t)inc->severity, (int64_t)inc->state,
              inc->commander, (int64_t)inc->command_epoch,
              (int64_t)wf_timestamp_ms(inc->declared_at),
              (int64_t)wf_timestamp_ms(inc->resolved_at), (int64_t)contested(inc), bytes, len);
    wf_due_set(op, WF_DUE_ROLES, inc->id, wf_roles_due(inc));
    look_at_place_holds(op, number);
    op->s->hooks->summons_look(op, inc);
    op->s->hooks->loop_look(op, inc);
    op->s->hooks->customers_look(op, inc);
}

bool wf_incident_is_commanded(struct wf_op *op, const Wf__Incident *inc)
{
    return !inc->roles[0]->awaited && wf_may_hold(op, inc->commander, WF__INCIDENT_ROLE__COMMANDER);
}

void wf_incident_command_changed(struct wf_op *op, const char *id)
{
    look_at_place_holds(op, (int64_t)wf_incident_number(id));
    if (wf_db_int(&op->s->db, 0, "SELECT 1 FROM marks WHERE kind = ? AND name BETWEEN ? AND ?",
                  "iss", (int64_t)WF_MARK_COMMANDED, id, *id ? id : "~"))
        op->s->hooks->alerts_look(op, wf_arena_printf(op->arena, "#%s", id));
}

bool wf_need_open(struct wf_op *op, const Wf__Incident *inc, const char *doing)
{
    if (inc->state != WF__INCIDENT_STATE__RESOLVED)
        return true;
    return wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_INCIDENT_RESOLVED,
                     "%s is resolved: reopen it to %s", inc->id, doing);
}

bool wf_need_epoch(struct wf_op *op, const Wf__Incident *inc, uint64_t epoch)
{
    if (epoch == 0 || epoch == inc->command_epoch)
        return true;
    return wf_refuse_holder(
        op, WF_ABORTED, WF_WHY_STALE_EPOCH, inc->commander, inc->command_epoch,
        "command epoch %" PRIu64 " of %s is out of date: %s commands it, epoch %" PRIu64
        "; check the incident and try again",
        epoch, inc->id, wf_display_name(op, inc->commander), inc->command_epoch);
}

bool wf_commands(const struct wf_op *op, const Wf__Incident *inc)
{
    return wf_holds(op, wf_role_find(inc, WF__INCIDENT_ROLE__COMMANDER, ""));
}

bool wf_need_command_access(struct wf_op *op, const Wf__Incident *inc)
{
    return !wf_is(op, inc->commander) ||
           wf_need_role(op, wf_role_to_hold(op, WF__INCIDENT_ROLE__COMMANDER));
}

bool wf_need_command(struct wf_op *op, const Wf__Incident *inc, uint64_t epoch)
{
    if (!wf_need_epoch(op, inc, epoch))
        return false;
    if (wf_commands(op, inc) || wf_as_admin(op))
        return true;
    return wf_need_command_access(op, inc) &&
           wf_refuse_holder(op, WF_PERMISSION_DENIED, WF_WHY_NOT_COMMANDER, inc->commander,
                            inc->command_epoch,
                            "%s commands %s: ask them, or take over if they are unreachable",
                            wf_display_name(op, inc->commander), inc->id);
}

// --- declare ------------------------------------------------------------------------------------

void wf_incident_check_facts(struct wf_op *op, const Wf__Incident *inc)
{
    wf_need_line(op, "title", inc->title, 1, WF_TITLE_MAX);
    if (inc->severity == 0)
        wf_refuse_field(op, WF_WHY_REQUIRED, "severity", 0, "severity is missing");
    wf_need_names(op, "services", inc->services, inc->n_services);
    wf_need_names(op, "component_groups", inc->component_groups, inc->n_component_groups);
    wf_need_url(op, "call_url", inc->call_url, 0);
}

static Wf__Incident *facts_of(struct wf_op *op, const Wf__DeclareIncidentRequest *r)
{
    Wf__Incident *inc = WF_NEW(op->arena, Wf__Incident, wf__incident__init);

    inc->title = r->title;
    inc->call_url = r->call_url;
    inc->severity = r->severity;
    inc->services = r->services;
    inc->n_services = r->n_services;
    inc->component_groups = r->component_groups;
    inc->n_component_groups = r->n_component_groups;
    return inc;
}

static const char *add_provisional_id(struct wf_op *op, Wf__Incident *inc)
{
    char *id = wf_arena_printf(op->arena, "INC-%" PRIu64, op->spooled->id);

    if (inc->n_provisional_ids < WF_LIST_MAX)
        inc->provisional_ids =
            wf_arena_grow(op->arena, inc->provisional_ids, inc->n_provisional_ids++, id);
    return id;
}

void wf_incident_set_title_aside(Wf__Incident *inc)
{
    if (!wf_is_private(inc))
        return;
    inc->title_placeholder = inc->title;
    inc->title = WF_PRIVATE_TEXT;
}

void wf_incident_open(struct wf_op *op, Wf__Incident *inc, const char *commander)
{
    uint64_t number = op->s->alone ? op->spooled->id : ++op->s->meta.incidents;

    inc->id = wf_arena_printf(op->arena, "INC-%" PRIu64, number);
    if (op->spooled)
        add_provisional_id(op, inc);
    inc->visibility = wf_incident_visibility(&op->s->db, number);
    if (wf_is_private(inc)) // the title may be an alert's summary
        inc->title = wf_private_hide(op, wf_private_original(op, inc->title));
    else if (!*inc->call_url)
        inc->call_url = op->s->hooks->settings_call_url(op);
    inc->state = WF__INCIDENT_STATE__INVESTIGATING;
    inc->declared_at = wf_arena_time(op->arena, wf_when(op));
    inc->declared_by = (Wf__Actor *)op->actor;
    inc->next_sitrep_due_at =
        wf_arena_time(op->arena, wf_when(op) + op->s->hooks->drill_sitrep_s(op, inc) * 1000);
    wf_role_give(op, inc, wf_role_add(op, inc, WF__INCIDENT_ROLE__COMMANDER, ""), commander);
    inc->roles[0]->awaited = inc->drill || !wf_is(op, commander);
    inc->roles[0]->taken_at = inc->declared_at;
    wf_post_begin(op, inc);
    Wf__Event *e =
        wf_event_new(op, WF__EVENT__WHAT_DECLARED, "%s declared %s: %s (%s)", op->display, inc->id,
                     inc->title, wf_enum_name(&wf__severity__descriptor, (int)inc->severity));
    wf_incident_set_title_aside(inc);
    e->declared = inc;
    wf_post_record(op, number, wf_event_append(op, number, e));
    wf_role_event(op, inc, inc->roles[0], WF__ROLE_ACTION__TAKEN, "", commander, "declared");
    wf_incident_store(op, inc);
}

// The alert has got an incident on another server meanwhile. That incident keeps its commander.
static void join_declaration(struct wf_op *op, Wf__Incident *inc, const char *title)
{
    uint64_t number = wf_incident_number(inc->id);
    const char *text = wf_arena_printf(op->arena, "Also declared this incident, as %s: %s",
                                       add_provisional_id(op, inc), title);

    wf_post_begin(op, inc);
    wf_post_supersede(op, inc);
    wf_post_record(op, number, wf_note_append(op, number, text));
    wf_incident_store(op, inc);
}

// Merges a declaration that was accepted without a quorum. Its alert and its first responder may be gone.
// Returns NULL after refusing.
static Wf__Incident *merge_declaration(struct wf_op *op, const Wf__DeclareIncidentRequest *r,
                                       const char *commander)
{
    const Wf__SpooledPost *post = op->spooled->post;
    Wf__Incident *inc = facts_of(op, r);
    struct wf_op trial = *op; // takes the refusals that do not count
    struct wf_alert from = {0};
    uint64_t number = 0;

    inc->title = post->title;
    inc->severity = post->severity <= WF__SEVERITY__SEV4 ? (Wf__Severity)post->severity : 0;
    inc->services = post->services;
    inc->n_services = post->n_services;
    wf_incident_check_facts(op, inc);
    if (!wf_need_recipient(&trial, "first_responder", commander, WF__INCIDENT_ROLE__COMMANDER))
        commander = op->actor->name;
    if (!wf_fits(op) ||
        !wf_need_recipient(op, "first_responder", commander, WF__INCIDENT_ROLE__COMMANDER))
        return NULL;
    int64_t alert = op->s->hooks->declared_alert(op, r->alert_id, &number);
    Wf__Incident *other = wf_incident_read(&op->s->db, op->arena, number, false);
    if (other && !other->visibility && (!other->resolved_at || number > post->known_incidents)) {
        op->s->hooks->audience_pass_on(op, inc, other);
        join_declaration(op, other, inc->title);
        return other;
    }
    trial = *op;
    bool attaches = alert != 0 && op->s->hooks->muster_declaring(&trial, r->alert_id, inc, &from);
    wf_incident_open(op, inc, commander);
    wf_db_run(&op->s->db, "UPDATE spooled_posts SET alert = ? WHERE id = ?", "ii", alert,
              (int64_t)op->spooled->id);
    if (attaches)
        op->s->hooks->muster_declared(op, inc, &from);
    return inc;
}

void wf_incident_declare(struct wf_op *op, const Wf__DeclareIncidentRequest *r)
{
    const char *commander = r->first_responder[0] != '\0' ? r->first_responder : op->actor->name;

    if (!wf_need_role(op, wf_role_to_hold(op, WF__INCIDENT_ROLE__COMMANDER)))
        return;
    if (wf_accepted_post(op)) {
        Wf__Incident *merged = merge_declaration(op, r, commander);
        if (merged)
            WF_ANSWER_INCIDENT(op, merged, Wf__DeclareIncidentResponse,
                               wf__declare_incident_response__init);
        return;
    }
    Wf__Incident *inc = facts_of(op, r);
    struct wf_alert from = {0};
    if (r->alert_id[0] != '\0' && !op->s->hooks->muster_declaring(op, r->alert_id, inc, &from))
        return;
    if (inc->severity == 0)
        inc->severity = WF__SEVERITY__SEV3;
    wf_incident_check_facts(op, inc);
    if (r->first_responder[0] == '\0' && op->actor->kind != WF__ACTOR_KIND__USER)
        wf_refuse_field(op, WF_WHY_NOT_A_PERSON, "first_responder", 0,
                        "a service account cannot command an incident: name the first responder");
    else
        wf_need_recipient(op, "first_responder", commander, WF__INCIDENT_ROLE__COMMANDER);
    if (!wf_fits(op))
        return;
    wf_incident_open(op, inc, commander);
    if (from.m)
        op->s->hooks->muster_declared(op, inc, &from);
    WF_ANSWER_INCIDENT(op, inc, Wf__DeclareIncidentResponse, wf__declare_incident_response__init);
}

// --- states -------------------------------------------------------------------------------------

static const struct {
    int from, to;
    const char *announcement;
    const char *done; // "Ricardo <done> INC-1"
} edges[] = {
    {WF__INCIDENT_STATE__INVESTIGATING, WF__INCIDENT_STATE__CONFIRMED, "@all: Incident Confirmed",
     "confirmed"},
    {WF__INCIDENT_STATE__INVESTIGATING, WF__INCIDENT_STATE__MAJOR, "@all: Major Incident",
     "escalated"},
    {WF__INCIDENT_STATE__INVESTIGATING, WF__INCIDENT_STATE__RESOLVED, "@all: Incident Resolved",
     "resolved"},
    {WF__INCIDENT_STATE__CONFIRMED, WF__INCIDENT_STATE__INVESTIGATING,
     "@all: Incident Not Confirmed", "unconfirmed"},
    {WF__INCIDENT_STATE__CONFIRMED, WF__INCIDENT_STATE__MAJOR, "@all: Major Incident", "escalated"},
    {WF__INCIDENT_STATE__CONFIRMED, WF__INCIDENT_STATE__RESOLVED, "@all: Incident Resolved",
     "resolved"},
    {WF__INCIDENT_STATE__MAJOR, WF__INCIDENT_STATE__CONFIRMED, "@all: Incident Downgraded",
     "downgraded"},
    {WF__INCIDENT_STATE__MAJOR, WF__INCIDENT_STATE__RESOLVED, "@all: Incident Resolved",
     "resolved"},
    {WF__INCIDENT_STATE__RESOLVED, WF__INCIDENT_STATE__INVESTIGATING, "@all: Incident Reopened",
     "reopened"},
};
enum { N_EDGES = sizeof edges / sizeof edges[0] };

static const char *state_name(int state)
{
    return wf_enum_name(&wf__incident_state__descriptor, state);
}

// Returns the index of the change of state, or -1 after refusing with a list of the allowed ones.
static int find_edge(struct wf_op *op, const Wf__Incident *inc, int from, int to)
{
    char ways[128] = "";

    if (from != 0 && from != (int)inc->state) {
        wf_refuse_at(op, WF_FAILED_PRECONDITION, WF_WHY_ILLEGAL_EDGE, "from", 0, "%s is %s, not %s",
                     inc->id, state_name((int)inc->state), state_name(from));
        return -1;
    }
    for (int i = 0; i < N_EDGES; i++) {
        if (edges[i].from != (int)inc->state)
            continue;
        if (edges[i].to == to)
            return i;
        strcat(ways, ways[0] != '\0' ? " or " : "");
        strcat(ways, state_name(edges[i].to));
    }
    WF_ASSERT(strlen(ways) < sizeof ways);
    wf_refuse_at(op, WF_FAILED_PRECONDITION, WF_WHY_ILLEGAL_EDGE, "to", 0,
                 "%s is %s: it can change to %s, not %s", inc->id, state_name((int)inc->state),
                 ways, state_name(to));
    return -1;
}

static void enter(struct wf_op *op, Wf__Incident *inc, int to)
{
    bool was_over = inc->state == WF__INCIDENT_STATE__RESOLVED;

    // The alerts of a reopened duplicate have followed another incident until now.
    if (was_over || to == WF__INCIDENT_STATE__RESOLVED)
        wf_incident_command_changed(op, was_over ? "" : inc->id);
    inc->state = (Wf__IncidentState)to;
    if (to == WF__INCIDENT_STATE__RESOLVED) {
        inc->resolved_at = wf_arena_time(op->arena, op->time);
        inc->next_sitrep_due_at = NULL;
        inc->rotation = NULL;
        op->s->hooks->symptom_services_keep(op, inc);
        if (!wf_is_private(inc))
            op->s->hooks->postmortem_begin(op, inc);
        wf_roles_settle(op, inc, "the incident was resolved");
        wf_duplicates_end(op, inc);
        if (wf_has_schema(op, WF_SCHEMA_8) &&
            wf_db_int(&op->s->db, 0, "SELECT 1 FROM providers", ""))
            wf_due_set(op, WF_DUE_STAND_DOWN, inc->id, op->time);
    } else if (was_over) {
        wf_incident_drop_end(inc);
        inc->resolved_at = NULL;
        inc->duplicate_of = "";
        inc->reopened_at = wf_arena_time(op->arena, op->time);
        inc->next_sitrep_due_at =
            wf_arena_time(op->arena, op->time + op->s->hooks->drill_sitrep_s(op, inc) * 1000);
    }
    if (was_over || inc->resolved_at)
        op->s->hooks->times_share(op, inc);
}

// Changes the state of the incident and appends the event, which is announced to everybody.
static void go(struct wf_op *op, Wf__Incident *inc, int to, const char *announcement,
               const char *done, const char *reason)
{
    Wf__StateChanged *change = WF_NEW(op->arena, Wf__StateChanged, wf__state_changed__init);
    Wf__Event *e =
        wf_event_new(op, WF__EVENT__WHAT_STATE_CHANGED, "%s %s%s%s", op->display, done,
                     reason[0] != '\0' ? ": " : "", wf_arena_cut(op->arena, reason, 300));

    change->from = inc->state;
    change->to = (Wf__IncidentState)to;
    change->reason = reason;
    change->by_admin = op->by_admin;
    change->ended_at = inc->resolved_at ? inc->ended_at : NULL;
    change->duplicate_of =
        to == WF__INCIDENT_STATE__RESOLVED ? inc->duplicate_of : change->duplicate_of;
    change->into_resolved =
        *change->duplicate_of && wf_incident_survivor(&op->s->db, op->arena, inc)->resolved_at;
    e->state_changed = change;
    e->announcement = wf_arena_printf(op->arena, "%s%s%s", announcement,
                                      op->by_admin ? ", by " : "", op->by_admin ? op->display : "");
    wf_event_append(op, wf_incident_number(inc->id), e);
    enter(op, inc, to);
}

void wf_incident_end(struct wf_op *op, Wf__Incident *inc, const char *done)
{
    go(op, inc, WF__INCIDENT_STATE__RESOLVED, "@all: Incident Resolved", done, "");
    wf_incident_store(op, inc);
}

// True if the caller takes command by reopening.
static bool takes_command(const struct wf_op *op, const Wf__Incident *inc,
                          const Wf__ChangeIncidentStateRequest *r)
{
    bool reopens =
        inc->state == WF__INCIDENT_STATE__RESOLVED && r->to == WF__INCIDENT_STATE__INVESTIGATING;
    bool program = op->actor->kind != WF__ACTOR_KIND__USER && op->actor->role == WF__ROLE__ADMIN;

    return reopens && !program && !wf_commands(op, inc);
}

bool wf_check_state_change(struct wf_op *op, const Wf__Incident *inc,
                           const Wf__ChangeIncidentStateRequest *r)
{
    bool allowed = takes_command(op, inc, r) ? wf_need_epoch(op, inc, r->command_epoch) &&
                                                   wf_need_taker(op, WF__INCIDENT_ROLE__COMMANDER)
                                             : wf_need_command(op, inc, r->command_epoch);

    return allowed && find_edge(op, inc, (int)r->from, (int)r->to) >= 0;
}

void wf_incident_change_state(struct wf_op *op, const Wf__ChangeIncidentStateRequest *r)
{
    Wf__Incident *inc = wf_incident_load(op, r->incident_id);

    if (!inc || !wf_need_text(op, "reason", r->reason, 0, WF_BODY_MAX) ||
        !wf_check_state_change(op, inc, r))
        return;
    int edge = find_edge(op, inc, (int)r->from, (int)r->to);
    bool takes = takes_command(op, inc, r);
    WF_ASSERT(edge >= 0);
    go(op, inc, (int)r->to, edges[edge].announcement,
       wf_arena_printf(op->arena, "%s %s", edges[edge].done, inc->id), r->reason);
    if (takes) {
        const char *from = inc->commander;
        wf_role_give(op, inc, inc->roles[0], op->actor->name);
        wf_role_event(op, inc, inc->roles[0], WF__ROLE_ACTION__TAKEN, from, op->actor->name,
                      "reopened");
    }
    wf_incident_store(op, inc);
    WF_ANSWER_INCIDENT(op, inc, Wf__ChangeIncidentStateResponse,
                       wf__change_incident_state_response__init);
}

// --- duplicates ---------------------------------------------------------------------------------

const Wf__Incident *wf_incident_survivor(struct wf_db *db, struct wf_arena *a,
                                         const Wf__Incident *inc)
{
    enum { MERGES_MAX = 64 };
    const Wf__Incident *next;

    for (int i = 0; i < MERGES_MAX && *inc->duplicate_of &&
                    (next = wf_incident_read(db, a, wf_incident_number(inc->duplicate_of), false));
         i++)
        inc = next;
    return inc;
}

const Wf__Incident *wf_incident_twin(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc)
{
    int64_t number = wf_mark(db, WF_MARK_LATE_POSTS, inc->id, "twin");

    return number != 0 ? wf_incident_read(db, a, (uint64_t)number, false) : NULL;
}

static bool may_merge(struct wf_op *op, const Wf__Incident *inc, const char *into, uint64_t epoch)
{
    const Wf__Incident *twin = wf_incident_twin(&op->s->db, op->arena, inc);
    uint64_t kept = twin ? wf_incident_resolve(&op->s->db, wf_incident_number(into)) : 0;
    bool commands_twin = twin && kept == wf_incident_number(twin->id) && wf_commands(op, twin);

    return (commands_twin ? wf_need_epoch(op, inc, epoch) : wf_need_command(op, inc, epoch)) &&
           wf_need_open(op, inc, "merge it");
}

// Returns the incident into which the duplicate is merged, or NULL after refusing.
static Wf__Incident *merge_into(struct wf_op *op, const Wf__Incident *inc, const char *into)
{
    uint64_t number = wf_need_incident_at(op, "into", into);

    if (number == 0)
        return NULL;
    if (number == wf_incident_number(inc->id)) {
        wf_refuse_field(op, WF_WHY_SAME_INCIDENT, "into", 0, "%s cannot be a duplicate of itself",
                        into);
        return NULL;
    }
    Wf__Incident *other = wf_incident_read(&op->s->db, op->arena, number, false);
    if (!other || !wf_need_real(op, inc, "be merged") || !wf_need_real(op, other, "be merged"))
        return NULL;
    if (other->visibility && !inc->visibility) { // the duplicate's recipients would hear no more
        wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_ILLEGAL_EDGE,
                  "%s is quiet, and %s is not: announce %s first", other->id, inc->id, other->id);
        return NULL;
    }
    if (!wf_has_schema(op, WF_SCHEMA_7))
        return wf_need_open(op, other, "merge another into it") ? other : NULL;
    if (*other->duplicate_of) {
        wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_INCIDENT_RESOLVED,
                  "%s is resolved as a duplicate of %s: choose the incident that was kept",
                  other->id, other->duplicate_of);
        return NULL;
    }
    return other;
}

bool wf_check_incident_merge_source(struct wf_op *op, const Wf__Incident *inc)
{
    const Wf__Incident *twin = wf_incident_twin(&op->s->db, op->arena, inc);

    return may_merge(op, inc, twin ? twin->id : "", 0) && wf_need_real(op, inc, "be merged");
}

Wf__Incident *wf_check_incident_merge(struct wf_op *op, const Wf__Incident *inc, const char *into,
                                      uint64_t epoch)
{
    return may_merge(op, inc, into, epoch) ? merge_into(op, inc, into) : NULL;
}

// True if that adds any.
static bool add_services(struct wf_op *op, const Wf__Incident *inc, Wf__Incident *other)
{
    size_t had = other->n_services, *n = &other->n_services;

    for (size_t i = 0; wf_has_schema(op, WF_SCHEMA_10) && i < inc->n_services; i++)
        if (*n < WF_LIST_MAX && wf_group_place(other->services, *n, inc->services[i]) == *n)
            other->services =
                wf_arena_grow(op->arena, other->services, (*n)++, (void *)inc->services[i]);
    return *n > had;
}

// Gives the other incident the duplicate's services, components, recipients and earlier duplicates.
static void pass_on(struct wf_op *op, const Wf__Incident *inc, Wf__Incident *other)
{
    struct wf_db *db = &op->s->db;
    size_t had = other->n_component_groups, *n = &other->n_component_groups;

    op->s->hooks->audience_pass_on(op, inc, other);
    wf_db_run(db,
              "INSERT OR IGNORE INTO marks SELECT kind, ?, part, n FROM marks"
              " WHERE kind = ? AND name = ?",
              "sis", other->id, (int64_t)WF_MARK_DUPLICATES, inc->id);
    wf_mark_set(db, WF_MARK_DUPLICATES, other->id, inc->id, (int64_t)wf_incident_number(inc->id));
    for (size_t i = 0; !other->resolved_at && i < inc->n_component_groups && *n < WF_LIST_MAX; i++)
        if (wf_group_place(other->component_groups, *n, inc->component_groups[i]) == *n)
            other->component_groups = wf_arena_grow(op->arena, other->component_groups, (*n)++,
                                                    (void *)inc->component_groups[i]);
    wf_unix_ms start = wf_incident_start(other);
    op->s->hooks->times_share(op, other);
    if (add_services(op, inc, other) || *n > had || wf_incident_start(other) != start)
        wf_incident_store(op, other);
}

Wf__Incident *wf_need_merge(struct wf_op *op, const Wf__MergeIncidentRequest *r,
                            Wf__Incident **kept)
{
    Wf__Incident *inc = wf_incident_load(op, r->incident_id);

    if (!inc || !wf_need_text(op, "reason", r->reason, 0, WF_BODY_MAX))
        return NULL;
    *kept = wf_check_incident_merge(op, inc, r->into, r->command_epoch);
    return *kept ? inc : NULL;
}

void wf_incident_close_as_duplicate(struct wf_op *op, Wf__Incident *inc, Wf__Incident *other,
                                    const char *reason)
{
    inc->duplicate_of = other->id;
    go(op, inc, WF__INCIDENT_STATE__RESOLVED,
       wf_arena_printf(op->arena, "@all: %s Is a Duplicate of %s%s", inc->id, other->id,
                       other->resolved_at ? ", Which Is Resolved" : ""),
       wf_arena_printf(op->arena, "merged %s into %s", inc->id, other->id), reason);
    wf_incident_store(op, inc);
    if (wf_has_schema(op, WF_SCHEMA_7))
        pass_on(op, inc, other);
    op->s->hooks->story_merge(op, inc->id, other->id);
    op->s->hooks->customers_look(op, other);
    wf_note_append(op, wf_incident_number(other->id),
                   wf_arena_printf(op->arena, "%s was the same as this: %s", inc->id, inc->title));
}

const char *wf_drill_marked(struct wf_arena *a, const char *text)
{
    return strncmp(text, WF_DRILL_MARK, strlen(WF_DRILL_MARK)) == 0
               ? text
               : wf_arena_printf(a, WF_DRILL_MARK "%s", text);
}

bool wf_need_real(struct wf_op *op, const Wf__Incident *inc, const char *cannot)
{
    return !inc->drill || wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_IS_A_DRILL,
                                    "%s is a drill, and cannot %s", inc->id, cannot);
}
