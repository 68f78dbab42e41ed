// SPDX-License-Identifier: Apache-2.0
#include "state/accounts/offboarding.h"

#include <glib.h>
#include <string.h>

#include "base/limits/state.h"
#include "base/text/words.h"
#include "proto/names.h"
#include "proto/fields.h"
#include "state/accounts/deactivation.h"
#include "state/accounts/held_alerts.h"
#include "state/accounts/offboarding_record.h"
#include "state/accounts/successors.h"
#include "state/accounts/unanswered_alerts.h"
#include "state/accounts/unsubscribing.h"
#include "state/auth/access.h"
#include "state/auth/former_users.h"
#include "state/auth/grants.h"
#include "state/auth/leaving.h"
#include "state/auth/principal.h"
#include "state/core/private_texts.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/db/savepoint.h"
#include "state/core/resources/things.h"
#include "state/customers/affected.h"
#include "state/incident/incident.h"
#include "state/incident/roles.h"
#include "state/incident/succession.h"
#include "state/incident/tasks.h"
#include "state/oncall/kept_shifts.h"
#include "state/oncall/leaver_cover.h"
#include "state/oncall/impossible_requests.h"
#include "state/oncall/overrides.h"
#include "state/oncall/shift_report.h"
#include "state/oncall/shifts.h"
#include "state/oncall/swaps.h"
#include "state/oncall/time_off.h"
#include "state/self_monitoring/owners.h"
#include "state/notices/notices.h"
#include "state/services/restriction.h"
#include "state/postmortems/actions.h"
#include "state/postmortems/postmortem.h"

#define REMOVED "removed " // begins the kinds in a report that go to no successor

enum { INCIDENT_COST = 10 };    // in resources: several events and notices
enum { BYTES_PER_COST = 256 };  // a large team costs more: each name is a row
enum { REPORTED_AHEAD = 2000 }; // resources left to later commands; only a dry run counts them all

struct handover {
    struct wf_op *op;
    const char *leaver;
    const char *owner;     // takes over what the leaver manages
    const char *responder; // is paged in the leaver's place
    // The owners of teams succeed. The two names above then change with each resource, and are "" where nobody does.
    bool automatic;
    const char *own_team_owner; // succeeds where no team owns the duty
    bool urgent;                // a duty that nobody takes cannot wait for the morning
    int budget;                 // resources that this command may still transfer
    Wf__RevokeRoleResponse report;
};

// Reports a resource. False if it has to wait for the next command.
static bool take(struct handover *h, const char *kind, const char *name, const char *to, int cost)
{
    bool removed = strncmp(kind, REMOVED, strlen(REMOVED)) == 0;

    wf_leaving_report_transfer(h->op, &h->report, kind, name, removed ? "" : to);
    h->report.more |= h->budget <= 0;
    h->budget -= cost;
    return !h->report.more;
}

// --- configured resources -----------------------------------------------------------------------

// A rotation keeps its length, so that nobody else's shifts move. Other lists name a user once.
static bool replace_in_list(const struct handover *h, const char **names, size_t *n, bool rotation)
{
    bool present = false, found = false;
    size_t kept = 0;

    for (size_t i = 0; i < *n; i++)
        present |= !rotation && strcmp(names[i], h->responder) == 0;
    for (size_t i = 0; i < *n; i++) {
        bool leaves = strcmp(names[i], h->leaver) == 0;
        found |= leaves;
        if (!leaves || !present)
            names[kept++] = leaves ? h->responder : names[i];
    }
    *n = kept;
    return found;
}

static bool remove_from_list(const char *user, const char **names, size_t *n)
{
    size_t kept = 0, before = *n;

    for (size_t i = 0; i < before; i++)
        if (strcmp(names[i], user) != 0)
            names[kept++] = names[i];
    *n = kept;
    return kept < before;
}

// What replacing the leaver has done to a resource.
struct effect {
    bool paged;       // other people are paged
    bool transferred; // a successor is named
    bool owned;       // the successor becomes its owner
    bool changed;
};

// A team's owner gets the pages that the manager of its resource would have got.
static bool team_has_owner(struct wf_op *op, const ProtobufCMessage *resource)
{
    const char *name = wf_field_text(resource, "owner_team");
    const ProtobufCMessage *team =
        *name ? wf_thing_find(&op->s->db, op->arena, &wf_kind_team, name) : NULL;

    return team && *wf_field_text(team, "manager");
}

// An automatic offboarding adds a team's owner to its members only if the team would be empty.
static bool only_leaves(const struct handover *h, const ProtobufCMessage *m)
{
    const Wf__Team *team = m->descriptor == &wf__team__descriptor ? (const void *)m : NULL;

    return h->automatic && team && (!*h->responder || team->n_members + team->n_synced_members > 1);
}

// Replaces the leaver in a field such as "steps.users".
// NOLINTNEXTLINE(misc-no-recursion): the paths are constants
static void replace_at(const struct handover *h, ProtobufCMessage *m, const char *path,
                       struct effect *e)
{
    size_t len = strcspn(path, ".");
    const ProtobufCFieldDescriptor *f = protobuf_c_message_descriptor_get_field_by_name(
        m->descriptor, wf_arena_copy(h->op->arena, path, len));

    if (!path[len] && f->label == PROTOBUF_C_LABEL_REPEATED) {
        const char **names = *(const char ***)((char *)m + f->offset);
        size_t *n = (size_t *)((char *)m + f->quantifier_offset);
        // Only the identity provider adds synced members.
        if (strcmp(f->name, "synced_members") == 0 || only_leaves(h, m))
            e->paged |= remove_from_list(h->leaver, names, n);
        else if (*h->responder &&
                 replace_in_list(h, names, n, m->descriptor == &wf__layer__descriptor))
            e->paged = e->transferred = true;
        e->changed |= e->paged;
        return;
    }
    bool team_keeps = strcmp(f->name, "manager") == 0 && team_has_owner(h->op, m);
    for (struct wf_field_iter it = wf_field_values(f, m); wf_field_next(&it);) {
        if (it.nested) {
            replace_at(h, it.nested, path + len + 1, e);
        } else if (strcmp(*it.text, h->leaver) == 0 && (team_keeps || *h->owner)) {
            *it.text = team_keeps ? "" : h->owner;
            e->transferred |= !team_keeps;
            e->owned |= !team_keeps;
            e->changed = true;
        }
    }
}

static struct effect replace_leaver(const struct handover *h, const struct wf_kind *k,
                                    ProtobufCMessage *resource)
{
    struct effect e = {0};

    for (int i = 0; k->names[i].field; i++)
        if (!k->names[i].kind)
            replace_at(h, resource, k->names[i].field, &e);
    return e;
}

// Chooses the successors for a resource and reports it. False if it is not to be changed in this command.
static bool take_resource(struct handover *h, const struct wf_kind *k, const char *noun,
                          const char *name, int cost)
{
    struct wf_op *op = h->op;
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    ProtobufCMessage *resource = wf_thing_find(&op->s->db, op->arena, k, name);
    bool team = k == &wf_kind_team, removed = false;
    struct effect e = {0};

    if (h->automatic)
        h->owner = h->responder =
            resource ? wf_successor_in(op, h->leaver, resource, h->own_team_owner) : "";
    if (resource) {
        bool manages = strcmp(wf_field_text(resource, "manager"), h->leaver) == 0 &&
                       protobuf_c_message_descriptor_get_field_by_name(k->type, "owner_team");
        e = replace_leaver(h, k, resource);
        removed = (team || manages) && !e.transferred && wf_has_schema(op, WF_SCHEMA_4);
    }
    if (!h->automatic) // otherwise the successor's name is in this memory
        wf_arena_back(op->arena, mark);
    else if (!*h->owner && !e.changed)
        return false;
    if (removed)
        return take(h, team ? REMOVED "membership" : REMOVED "ownership", name, "", cost);
    if (e.owned && e.paged && strcmp(h->owner, h->responder) != 0 && wf_has_schema(op, WF_SCHEMA_9))
        wf_leaving_report_transfer(op, &h->report, "ownership", name, h->owner);
    return take(h, noun, name, e.owned && !e.paged ? h->owner : h->responder, cost);
}

static void transfer_resource(struct handover *h, const struct wf_kind *k, const char *noun,
                              const char *name)
{
    struct wf_op *op = h->op;
    ProtobufCMessage *resource = wf_thing_find(&op->s->db, op->arena, k, name);
    struct wf_kind kind = *k;

    if (!resource)
        return;
    h->budget -= (int)(protobuf_c_message_get_packed_size(resource) / BYTES_PER_COST);
    struct effect e = replace_leaver(h, k, resource);
    bool removed = !e.transferred && wf_has_schema(op, WF_SCHEMA_4);
    if (!e.paged) // an ordinary edit would reactivate a suspended silence or probe
        kind.changed = NULL;
    wf_offboarding_record_resource(op, h->leaver, k, resource);
    wf_thing_replace(op, &kind, resource,
                     wf_arena_printf(op->arena, "%s %s %s %s the %s %s", op->display,
                                     removed ? "removed" : "replaced", h->leaver,
                                     removed ? "from" : "in", noun, name));
}

static void transfer_resources(struct handover *h)
{
    const ProtobufCMessageDescriptor *kinds = &wf__config_changed__descriptor;
    struct wf_op *op = h->op;

    for (const ProtobufCFieldDescriptor *f = kinds->fields; f < kinds->fields + kinds->n_fields;
         f++) {
        const struct wf_kind *k = wf_kind_of_type(op->s, f->descriptor);
        const char *name = "";
        while (k && k != &wf_kind_schedule && (op->dry || h->budget > -REPORTED_AHEAD) &&
               (name = wf_thing_named_by(op, NULL, h->leaver, k, name)))
            if (take_resource(h, k, f->name, name, 1))
                transfer_resource(h, k, f->name, name);
    }
    wf_restrictions_look(op); // the leaver's silences lose the rights of an owner
    wf_affected_look_all(op);
}

// --- shifts -------------------------------------------------------------------------------------

// Cover for the leaver's shifts stays. The leaver's open requests and uncovered time off are deleted.
static void transfer_override(struct handover *h, Wf__Override *o)
{
    struct wf_op *op = h->op;
    bool covers = strcmp(o->user, h->leaver) == 0, covered = strcmp(o->instead_of, h->leaver) == 0;
    int64_t id = (int64_t)wf_id_number("ovr-", o->id);
    uint64_t revision = o->revision;

    if (!covers && !covered)
        return;
    if (covers && o->offered && wf_has_schema(op, WF_SCHEMA_5)) {
        h->budget--; // for wf_requests_close_to()
        return;
    }
    *(covers ? &o->user : &o->instead_of) = h->responder;
    bool obsolete = o->offered || !*o->user || strcmp(o->user, o->instead_of) == 0;
    wf_thing_event(op, obsolete ? WF__CONFIG_ACTION__DELETED : WF__CONFIG_ACTION__UPDATED, &o->base,
                   wf_arena_printf(op->arena, "%s %s the override %s in %s, because %s leaves",
                                   op->display, obsolete ? "deleted" : "transferred", o->id,
                                   o->schedule, h->leaver));
    h->budget--;
    if (obsolete) {
        wf_db_run(&op->s->db, "DELETE FROM overrides WHERE id = ?", "i", id);
        return;
    }
    if (wf_has_schema(op, WF_SCHEMA_9))
        o->revision = revision; // overrides apply in the order of their revisions
    struct wf_bytes doc = wf_row_pack(op->arena, &o->base);
    wf_db_run(&op->s->db, "UPDATE overrides SET user = ?, doc = ? WHERE id = ?", "sbi", o->user,
              doc.data, doc.len, id);
    wf_leaving_report_transfer(op, &h->report, "override", o->id, h->responder);
}

static void transfer_schedule(struct handover *h, const char *name)
{
    struct wf_op *op = h->op;
    Wf__Override **before, **overrides;
    bool taken = take_resource(h, &wf_kind_schedule, "schedule", name, WF_SCHEDULE_TRANSFER_COST);

    // The leaver's swaps end also if nobody takes their shifts.
    if (!taken && (h->report.more || !wf_has_schema(op, WF_SCHEMA_10)))
        return;
    size_t n = wf_overrides_between(&op->s->db, op->arena, name, op->time, INT64_MAX, &before);
    wf_swaps_user_leaves(op, name, h->leaver, h->responder);
    wf_leaver_cover_limit(op, name, h->leaver, h->responder);
    size_t left =
        wf_overrides_between(&op->s->db, op->arena, name, op->time, INT64_MAX, &overrides);
    for (size_t i = 0; i < left && *h->responder; i++)
        transfer_override(h, overrides[i]);
    if (taken)
        transfer_resource(h, &wf_kind_schedule, "schedule", name);
    wf_requests_close_to(op, name, h->leaver);
    wf_kept_shifts_avoid_own_backup(op, name);
    wf_shifts_refresh(op, name);
    wf_offboarding_record_overrides(op, h->leaver, name, before, n);
}

static void transfer_shifts(struct handover *h)
{
    const char **schedules;

    for (size_t i = 0, n = wf_shifts_schedules_of(h->op, h->leaver, &schedules); i < n; i++)
        transfer_schedule(h, schedules[i]);
}

// --- incidents ----------------------------------------------------------------------------------

// Chooses the successor in an incident. An automatic offboarding adds nobody to a private incident.
static void choose_for_incident(struct handover *h, uint64_t incident)
{
    struct wf_db *db = &h->op->s->db;

    if (!h->automatic)
        return;
    bool may_see = !wf_incident_is_private(db, incident) ||
                   wf_incident_has_member(db, incident, h->own_team_owner);
    h->owner = h->responder = may_see ? h->own_team_owner : "";
}

// Returns who gets the first of the leaver's roles that a successor may hold, or "".
static const char *heir_of_roles(const struct handover *h, const Wf__Incident *inc)
{
    for (size_t i = 0; i < inc->n_roles; i++) {
        const Wf__RoleAssignment *r = inc->roles[i];
        const char *heirs[] = {r->claim ? r->claim->by : "", h->owner, h->responder};
        bool holds = strcmp(r->holder, h->leaver) == 0;
        if (!holds && !(r->offer && strcmp(r->offer->to, h->leaver) == 0))
            continue;
        for (size_t k = holds ? 0 : 1; k < G_N_ELEMENTS(heirs); k++)
            if (wf_may_hold(h->op, heirs[k], (int)r->role))
                return heirs[k];
    }
    return "";
}

static void notify_of_roles(const struct handover *h, const char *user, const Wf__Incident *inc)
{
    struct wf_arena *a = h->op->arena;
    const char *list = "";

    for (size_t i = 0; i < inc->n_roles; i++) {
        const Wf__RoleAssignment *r = inc->roles[i];
        bool offered = r->offer && strcmp(r->offer->to, user) == 0;
        if (offered || strcmp(r->holder, user) == 0)
            list =
                wf_arena_printf(a, "%s%s%s%s", list, *list ? ", " : "",
                                wf_role_label(a, (int)r->role, wf_is_private(inc) ? "" : r->group),
                                offered ? " (offered)" : "");
    }
    if (*list && *user)
        wf_notices_warn(h->op, user,
                        WF_NOTICE(ROLES_INHERITED,
                                  wf_arena_printf(a, "%s has left. Your roles in %s are now: %s.",
                                                  h->leaver, inc->id, list),
                                  .user = h->leaver, .id = inc->id, .text = list,
                                  .drill = inc->drill));
}

static void transfer_roles(struct handover *h)
{
    struct wf_op *op = h->op;
    struct wf_db *db = &op->s->db;
    int64_t id = wf_db_int(
        db, 0, "SELECT id FROM incidents WHERE state <> 4 ORDER BY id DESC LIMIT 1 OFFSET ?", "i",
        (int64_t)WF_SCAN_DOCS);

    while ((id = wf_db_int(db, 0,
                           "SELECT id FROM incidents WHERE state <> 4 AND id > ?"
                           " AND instr(doc, ?) ORDER BY id",
                           "ib", id, h->leaver, strlen(h->leaver))) != 0) {
        struct wf_arena_mark mark = wf_arena_here(op->arena);
        Wf__Incident *inc = wf_incident_read(db, op->arena, (uint64_t)id, false);
        choose_for_incident(h, (uint64_t)id);
        struct wf_succession s = {h->leaver, {h->owner, h->responder}};
        if (!inc || !wf_succession_applies(op, &s, inc)) {
            wf_arena_back(op->arena, mark);
        } else if (take(h, "incident role", inc->id, heir_of_roles(h, inc), INCIDENT_COST)) {
            wf_succession_apply(op, &s, inc);
            notify_of_roles(h, h->owner, inc);
            if (strcmp(h->owner, h->responder) != 0)
                notify_of_roles(h, h->responder, inc);
        }
    }
}

// A private incident's task becomes unassigned, unless the successor is a member.
static void transfer_task(struct handover *h, uint64_t incident, uint32_t number)
{
    struct wf_op *op = h->op;
    Wf__UpdateTaskRequest request = WF__UPDATE_TASK_REQUEST__INIT;
    Google__Protobuf__FieldMask mask = GOOGLE__PROTOBUF__FIELD_MASK__INIT;
    Wf__Task task = WF__TASK__INIT;
    bool is_private = wf_incident_is_private(&op->s->db, incident);

    choose_for_incident(h, incident);
    if (!*h->owner || wf_task_action(&op->s->db, incident, number)) // see transfer_actions()
        return;
    bool inherits = !is_private || wf_incident_has_member(&op->s->db, incident, h->owner);
    request.incident_id = wf_arena_printf(op->arena, "INC-%lld", (long long)incident);
    request.task = &task;
    request.update_mask = &mask;
    mask.paths = (const char *[]){"owner"};
    mask.n_paths = 1;
    task.number = number;
    task.owner = inherits ? h->owner : "";
    if (!take(h, inherits ? WF_DUTY_TASK : REMOVED "task assignment", request.incident_id, h->owner,
              1))
        return;
    wf_offboarding_record_work(op, h->leaver, WF_DUTY_TASK, request.incident_id, number, h->owner);
    op->private_incident = is_private ? incident : 0; // the request has no text
    wf_task_transfer(op, &request);
    op->private_incident = 0;
}

static void transfer_tasks(struct handover *h)
{
    struct wf_op *op = h->op;
    struct wf_db *db = &op->s->db;
    int64_t number = 0,
            incident = wf_db_int(db, 0,
                                 "SELECT incident FROM tasks INDEXED BY tasks_open WHERE closed = 0"
                                 " ORDER BY 1 DESC LIMIT 1 OFFSET ?",
                                 "i", (int64_t)WF_SCAN_ROWS);

    while (wf_fits(op)) {
        sqlite3_stmt *q = wf_db_query(db,
                                      "SELECT incident, number FROM tasks INDEXED BY tasks_open"
                                      " WHERE closed = 0 AND (incident, number) > (?, ?)"
                                      " AND owner = ? ORDER BY incident, number",
                                      "iis", incident, number, h->leaver);
        if (!wf_db_next(db, q))
            return;
        incident = sqlite3_column_int64(q, 0);
        number = sqlite3_column_int64(q, 1);
        wf_db_done(q);
        transfer_task(h, (uint64_t)incident, (uint32_t)number);
    }
}

// --- follow-up work -----------------------------------------------------------------------------

static void transfer_actions(struct handover *h)
{
    struct wf_op *op = h->op;
    struct wf_db *db = &op->s->db;
    int64_t id = wf_db_int(db, 0, "SELECT id FROM actions ORDER BY id DESC LIMIT 1 OFFSET ?", "i",
                           (int64_t)WF_SCAN_ROWS);

    while (wf_fits(op) &&
           (id = wf_db_int(db, 0,
                           "SELECT id FROM actions WHERE id > ? AND state <= 1 AND owner = ?"
                           " ORDER BY id",
                           "is", id, h->leaver)) != 0) {
        Wf__UpdateActionRequest request = WF__UPDATE_ACTION_REQUEST__INIT;
        Wf__Action action = WF__ACTION__INIT;
        request.incident_id = wf_arena_printf(op->arena, "INC-%lld", (long long)id / 1000);
        request.action = &action;
        action.number = (uint32_t)(id % 1000);
        choose_for_incident(h, (uint64_t)id / 1000);
        action.owner = h->owner;
        if (!*h->owner || !take(h, WF_DUTY_ACTION, request.incident_id, h->owner, 1))
            continue;
        wf_offboarding_record_work(op, h->leaver, WF_DUTY_ACTION, request.incident_id,
                                   action.number, h->owner);
        wf_action_update(op, &request);
    }
}

static void transfer_postmortems(struct handover *h)
{
    struct wf_op *op = h->op;
    struct wf_db *db = &op->s->db;
    const char *display = op->display;
    const Wf__Postmortem *due;
    int64_t after = 0;

    while (wf_fits(op) &&
           (due = wf_rows_doc(db, op->arena, &wf__postmortem__descriptor,
                              wf_db_query(db,
                                          "SELECT doc FROM postmortems WHERE state = 1"
                                          " AND incident > ? AND instr(doc, ?) ORDER BY incident",
                                          "ib", after, h->leaver, strlen(h->leaver))))) {
        Wf__UpdatePostmortemRequest request = WF__UPDATE_POSTMORTEM_REQUEST__INIT;
        Wf__Postmortem change = WF__POSTMORTEM__INIT;
        after = (int64_t)wf_incident_number(due->incident_id);
        request.postmortem = &change;
        change.incident_id = due->incident_id;
        choose_for_incident(h, (uint64_t)after);
        change.owner = h->owner;
        if (!*h->owner || strcmp(due->owner, h->leaver) != 0 ||
            !take(h, WF_DUTY_POSTMORTEM, due->incident_id, h->owner, 1))
            continue;
        wf_offboarding_record_work(op, h->leaver, WF_DUTY_POSTMORTEM, due->incident_id, 0,
                                   h->owner);
        wf_postmortem_update(op, &request);
        op->display = display; // each update appends "(admin)"
    }
}

// --- the command --------------------------------------------------------------------------------

static void notify_successor(const struct handover *h, const char *user, bool duties,
                             bool resources)
{
    const char *text =
        wf_arena_printf(h->op->arena, "%s has left. You take over their %s%s%s.", h->leaver,
                        duties ? "on-call duties" : "", duties && resources ? " and " : "",
                        resources ? "resources" : "");

    wf_notices_tell(
        h->op, user, WF__PAGE_KIND__ON_CALL,
        WF_NOTICE(SUCCESSOR, text, .user = h->leaver, .number = duties, .other_number = resources));
}

// Removes the user, and adds the report to the answer.
static void remove_user(struct handover *h, const Wf__RevokeRoleRequest *r)
{
    if (*r->successor)
        wf_offboarding_record_account(h->op, r->name);
    else
        wf_former_user_drop_record(h->op, r->name);
    wf_former_user_note_successor(h->op, r->name, h->automatic ? h->own_team_owner : h->responder,
                                  WF_INHERITS_SHIFTS);
    wf_former_user_note_successor(h->op, r->name, h->automatic ? h->own_team_owner : h->owner,
                                  WF_INHERITS_RESOURCES);
    Wf__RevokeRoleResponse *answer = wf_role_revoke(h->op, r);

    answer->alerts = h->report.alerts;
    answer->n_alerts = h->report.n_alerts;
    answer->alert_count = h->report.alert_count;
    wf_time_off_drop_user(h->op, r->name);
    wf_deactivation_forget(h->op, r->name);
    if (!h->automatic)
        wf_held_alerts_report(h->op, r->name, answer);
    answer->transfers = h->report.transfers;
    answer->n_transfers = h->report.n_transfers;
    for (size_t i = 0; i < answer->n_left; i++)
        h->report.left = wf_arena_grow(h->op->arena, h->report.left, h->report.n_left++,
                                       wf_arena_text(h->op->arena, answer->left[i]));
    answer->left = h->report.left;
    answer->n_left = h->report.n_left;
}

static bool has_transferred(const Wf__RevokeRoleResponse *report)
{
    for (size_t i = 0; i < report->n_transfers; i++)
        if (strncmp(report->transfers[i]->kind, REMOVED, strlen(REMOVED)) != 0)
            return true;
    return false;
}

static void notify_successors(const struct handover *h)
{
    bool split = strcmp(h->owner, h->responder) != 0;

    if (!has_transferred(&h->report))
        return;
    notify_successor(h, h->owner, !split, true);
    if (split)
        notify_successor(h, h->responder, true, false);
}

static bool is_on_call_duty(const Wf__Transfer *t)
{
    return wf_word_among(t->kind, "schedule override policy team");
}

static void notify_team_owners(const struct handover *h)
{
    Wf__Transfer *const *all = h->report.transfers;

    for (size_t i = 0; i < h->report.n_transfers; i++) {
        bool told = !*all[i]->to, duties = false, resources = false;
        for (size_t k = 0; k < h->report.n_transfers; k++) {
            if (strcmp(all[k]->to, all[i]->to) != 0)
                continue;
            told |= k < i;
            *(is_on_call_duty(all[k]) ? &duties : &resources) = true;
        }
        if (!told)
            notify_successor(h, all[i]->to, duties, resources);
    }
}

// What the successor's role does not suffice for belongs to Watchfire itself from now on, and so goes on working.
static void keep_grants_working(const struct handover *h, const char *successor)
{
    struct wf_op *op = h->op;
    struct wf_user_row u;

    if (wf_user_find(&op->s->db, successor, &u) &&
        wf_db_int(&op->s->db, 0, "SELECT 1 FROM grants WHERE maker = ? AND role > ? AND NOT orphan",
                  "si", h->leaver, (int64_t)u.role))
        wf_grants_transfer(op, h->leaver, wf_the_pager.name, u.role);
}

// True if the user still commands an open incident.
static bool commands_incident(struct wf_op *op, const char *user)
{
    struct wf_db *db = &op->s->db;
    sqlite3_stmt *q = wf_db_query(
        db,
        "SELECT id FROM (SELECT id, doc FROM incidents WHERE state <> 4 ORDER BY id DESC LIMIT ?)"
        " WHERE instr(doc, ?)",
        "ib", (int64_t)WF_SCAN_DOCS, user, strlen(user));
    bool commands = false;

    while (!commands && wf_db_next(db, q)) {
        const Wf__Incident *inc =
            wf_incident_read(db, op->arena, (uint64_t)sqlite3_column_int64(q, 0), false);
        commands = inc && !inc->drill && strcmp(inc->commander, user) == 0;
    }
    wf_db_done(q);
    return commands;
}

// True if the user is on call alone in the next day.
static bool has_shift_soon(struct wf_op *op, const char *user)
{
    enum { DAY_MS = 24 * 3600 * 1000 };
    const struct wf_shifts_asked next_day = {op->time, op->time + DAY_MS, 1, WF_SHIFTS_ALONE, user};
    const char **schedules;
    Wf__Shift **shifts;

    for (size_t i = 0, n = wf_shifts_schedules_of(op, user, &schedules); i < n; i++)
        if (wf_shifts_find(&op->s->db, op->arena, schedules[i], &next_day, &shifts) > 0)
            return true;
    return false;
}

static void offboard(struct handover *h, const Wf__RevokeRoleRequest *r)
{
    struct wf_op *op = h->op;
    const struct wf_alert_succession alerts = {
        h->leaver, h->automatic ? h->own_team_owner : h->responder, h->automatic};

    wf_offboarding_record_begin(op, h->leaver);
    wf_unanswered_alerts_pass_on(op, &alerts, &h->budget, &h->report);
    if (wf_has_schema(op, WF_SCHEMA_4)) {
        transfer_roles(h);
        transfer_tasks(h);
    }
    transfer_shifts(h);
    transfer_resources(h);
    transfer_actions(h);
    transfer_postmortems(h);
    if (!wf_fits(op))
        return;
    if (h->automatic)
        keep_grants_working(h, r->successor);
    if ((op->dry || h->budget > -REPORTED_AHEAD) && (!h->automatic || *h->own_team_owner))
        wf_grants_report_transfer(op, h->leaver, r->successor, &h->report);
    if (h->report.more) {
        if (!h->automatic)
            wf_held_alerts_report(op, h->leaver, &h->report);
        *WF_ANSWER(op, Wf__RevokeRoleResponse, wf__revoke_role_response__init) = h->report;
        return;
    }
    h->urgent = h->automatic && (has_shift_soon(op, h->leaver) || commands_incident(op, h->leaver));
    remove_user(h, r);
    (h->automatic ? notify_team_owners : notify_successors)(h);
}

// Without `transfers`, it only removes the user.
static void carry_out(struct handover *h, const Wf__RevokeRoleRequest *r, bool transfers)
{
    struct wf_op *op = h->op;

    if (wf_has_schema(op, WF_SCHEMA_4))
        wf_unsubscribe_user(op, h->leaver, &h->report);
    if (wf_fits(op) && transfers)
        offboard(h, r);
    else if (wf_fits(op))
        remove_user(h, r);
}

void wf_user_remove(struct wf_op *op, const Wf__RevokeRoleRequest *r)
{
    struct handover h = {.op = op,
                         .leaver = r->name,
                         .owner = r->successor,
                         .responder = *r->shifts_successor ? r->shifts_successor : r->successor,
                         .budget = WF_TRANSFERS_MAX,
                         .report = WF__REVOKE_ROLE_RESPONSE__INIT};

    if (!wf_need_removable(op, r->name))
        return;
    if (*h.responder && (!wf_need_new_owner(op, h.leaver, h.owner) ||
                         !wf_need_successor(op, "shifts_successor", h.leaver, h.responder)))
        return;
    carry_out(&h, r, *h.responder);
}

// --- automatic offboarding ----------------------------------------------------------------------

static void alert_operators(struct wf_op *op, const char *user,
                            const Wf__RevokeRoleResponse *report, bool urgent)
{
    const char *text = wf_arena_printf(
        op->arena, "%s was offboarded, and no team owner could take over. Reassign: %s", user,
        user);

    for (size_t i = 0; i < report->n_left; i++)
        text = wf_arena_printf(op->arena, "%s%s %s", text, i > 0 ? ";" : "", report->left[i]);
    const char *key = wf_arena_printf(op->arena, "offboarded/%s", user);
    wf_owners_alert(op, key, urgent, text);
}

Wf__RevokeRoleResponse *wf_offboard_to_team_owners(struct wf_op *op, const char *user)
{
    static const struct wf_principal watchfire = {.name = "watchfire",
                                                  .display_name = "Watchfire",
                                                  .kind = WF__ACTOR_KIND__SERVICE,
                                                  .role = WF__ROLE__ADMIN};
    static const Wf__Caller nobody = WF__CALLER__INIT;
    Wf__RevokeRoleRequest r = WF__REVOKE_ROLE_REQUEST__INIT;
    Wf__Command cmd = *op->cmd;
    struct wf_op part = *op;
    struct handover h = {.op = &part,
                         .leaver = user,
                         .owner = "",
                         .responder = "",
                         .automatic = true,
                         .own_team_owner = wf_successor_of(op, user),
                         .budget = WF_TRANSFERS_MAX,
                         .report = WF__REVOKE_ROLE_RESPONSE__INIT};

    r.name = user;
    r.successor = *h.own_team_owner ? h.own_team_owner : wf_the_pager.name;
    cmd.request_case = WF__COMMAND__REQUEST_REVOKE_ROLE; // for the audit log
    cmd.revoke_role = &r;
    part.cmd = &cmd;
    part.actor = &part.self;
    if (op->actor->kind == WF__ACTOR_KIND__NODE) {
        cmd.caller = (Wf__Caller *)&nobody;
        wf_act_as(&part, &watchfire);
    }
    if (part.impacts)
        wf_shift_report_prepare(&part);
    struct wf_meta before = wf_apply_try(&part);
    carry_out(&h, &r, true);
    if (wf_fits(&part)) {
        wf_apply_keep(&part);
    } else { // the leaver goes all the same, and the operators get every duty
        wf_apply_take_back(&part, &before);
        wf__result__init(&part.result);
        wf__error_detail__init(&part.detail);
        wf__revoke_role_response__init(&h.report);
        remove_user(&h, &r);
    }
    op->result.seq = MAX(op->result.seq, part.result.seq);
    op->work = part.work;
    op->shifts = part.shifts;
    op->pages |= part.pages;
    Wf__RevokeRoleResponse *report = (Wf__RevokeRoleResponse *)part.response;
    if (report->n_left > 0 && !report->more)
        alert_operators(op, user, report, h.urgent);
    return report;
}
