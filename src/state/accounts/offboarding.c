// SPDX-License-Identifier: Apache-2.0
#include "state/accounts/offboarding.h"

#include <string.h>

#include "base/limits/state.h"
#include "proto/names.h"
#include "proto/fields.h"
#include "state/accounts/unsubscribing.h"
#include "state/auth/access.h"
#include "state/auth/grants.h"
#include "state/auth/leaving.h"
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
#include "state/oncall/impossible_requests.h"
#include "state/oncall/overrides.h"
#include "state/oncall/shifts.h"
#include "state/oncall/time_off.h"
#include "state/paging/delivery/notices.h"
#include "state/paging/rules/restriction.h"
#include "state/practice/actions.h"
#include "state/practice/postmortem.h"

#define REMOVED "removed " // begins the kinds in a report that go to no successor

enum { SCHEDULE_COST = 20 };    // in resources: its shifts are computed again
enum { INCIDENT_COST = 10 };    // several events and notices
enum { BYTES_PER_COST = 256 };  // a large team costs more: each name is a row
enum { REPORTED_AHEAD = 2000 }; // resources left to later commands; only a dry run counts them all

struct handover {
    struct wf_op *op;
    const char *leaver;
    const char *owner;     // takes over what the leaver manages
    const char *responder; // is paged in the leaver's place
    int budget;            // resources that this command may still transfer
    Wf__RevokeRoleResponse report;
};

// Reports a resource. False if it has to wait for the next command.
static bool take(struct handover *h, const char *kind, const char *name, int cost)
{
    wf_leaving_report_transfer(h->op, &h->report, kind, name);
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
};

// A team's owner gets the pages that the manager of its resource would have got.
static bool team_has_owner(struct wf_op *op, const ProtobufCMessage *resource)
{
    const char *name = wf_field_text(resource, "owner_team");
    const ProtobufCMessage *team =
        *name ? wf_thing_find(&op->s->db, op->arena, &wf_kind_team, name) : NULL;

    return team && *wf_field_text(team, "manager");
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
        if (strcmp(f->name, "synced_members") == 0) // only the identity provider adds these
            e->paged |= remove_from_list(h->leaver, names, n);
        else if (replace_in_list(h, names, n, m->descriptor == &wf__layer__descriptor))
            e->paged = e->transferred = true;
        return;
    }
    bool team_keeps = strcmp(f->name, "manager") == 0 && team_has_owner(h->op, m);
    for (struct wf_field_iter it = wf_field_values(f, m); wf_field_next(&it);) {
        if (it.nested) {
            replace_at(h, it.nested, path + len + 1, e);
        } else if (strcmp(*it.text, h->leaver) == 0) {
            *it.text = team_keeps ? "" : h->owner;
            e->transferred |= !team_keeps;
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

// Returns the kind under which a resource is reported: its noun, unless no successor gets it.
static const char *reported_kind(const struct handover *h, const struct wf_kind *k,
                                 const char *noun, const char *name)
{
    struct wf_op *op = h->op;
    bool team = k == &wf_kind_team;

    if (!wf_has_schema(op, WF_SCHEMA_4) ||
        !(team || protobuf_c_message_descriptor_get_field_by_name(k->type, "owner_team")))
        return noun;
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    ProtobufCMessage *resource = wf_thing_find(&op->s->db, op->arena, k, name);
    bool removed = resource &&
                   (team || strcmp(wf_field_text(resource, "manager"), h->leaver) == 0) &&
                   !replace_leaver(h, k, resource).transferred;
    wf_arena_back(op->arena, mark);
    if (!removed)
        return noun;
    return team ? REMOVED "membership" : REMOVED "ownership";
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
            if (take(h, reported_kind(h, k, f->name, name), name, 1))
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
    struct wf_bytes doc = wf_row_pack(op->arena, &o->base);
    wf_db_run(&op->s->db, "UPDATE overrides SET user = ?, doc = ? WHERE id = ?", "sbi", o->user,
              doc.data, doc.len, id);
    wf_leaving_report_transfer(op, &h->report, "override", o->id);
}

static void transfer_shifts(struct handover *h)
{
    struct wf_op *op = h->op;
    const char **schedules;
    Wf__Override **overrides;

    for (size_t i = 0, n = wf_shifts_schedules_of(op, h->leaver, &schedules); i < n; i++) {
        const char *kind = reported_kind(h, &wf_kind_schedule, "schedule", schedules[i]);
        if (!take(h, kind, schedules[i], SCHEDULE_COST))
            continue;
        size_t count = wf_overrides_between(&op->s->db, op->arena, schedules[i], op->time,
                                            INT64_MAX, &overrides);
        for (size_t k = 0; k < count; k++)
            transfer_override(h, overrides[k]);
        transfer_resource(h, &wf_kind_schedule, "schedule", schedules[i]);
        wf_requests_close_to(op, schedules[i], h->leaver);
        wf_shifts_refresh(op, schedules[i]);
    }
}

// --- incidents ----------------------------------------------------------------------------------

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
    if (*list)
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
    struct wf_succession s = {h->leaver, {h->owner, h->responder}};
    int64_t id = wf_db_int(
        db, 0, "SELECT id FROM incidents WHERE state <> 4 ORDER BY id DESC LIMIT 1 OFFSET ?", "i",
        (int64_t)WF_SCAN_DOCS);

    while ((id = wf_db_int(db, 0,
                           "SELECT id FROM incidents WHERE state <> 4 AND id > ?"
                           " AND instr(doc, ?) ORDER BY id",
                           "ib", id, h->leaver, strlen(h->leaver))) != 0) {
        struct wf_arena_mark mark = wf_arena_here(op->arena);
        Wf__Incident *inc = wf_incident_read(db, op->arena, (uint64_t)id, false);
        if (!inc || !wf_succession_applies(op, &s, inc)) {
            wf_arena_back(op->arena, mark);
        } else if (take(h, "incident role", inc->id, INCIDENT_COST)) {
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
    bool inherits = !is_private || wf_incident_has_member(&op->s->db, incident, h->owner);

    request.incident_id = wf_arena_printf(op->arena, "INC-%lld", (long long)incident);
    request.task = &task;
    request.update_mask = &mask;
    mask.paths = (const char *[]){"owner"};
    mask.n_paths = 1;
    task.number = number;
    task.owner = inherits ? h->owner : "";
    if (!take(h, inherits ? "incident task" : REMOVED "task assignment", request.incident_id, 1))
        return;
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
        action.owner = h->owner;
        if (take(h, "action item", request.incident_id, 1))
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
        change.owner = h->owner;
        if (strcmp(due->owner, h->leaver) == 0 && take(h, "post-mortem", due->incident_id, 1))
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
    Wf__RevokeRoleResponse *answer = wf_role_revoke(h->op, r);

    wf_time_off_drop_user(h->op, r->name);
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

static void offboard(struct handover *h, const Wf__RevokeRoleRequest *r)
{
    struct wf_op *op = h->op;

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
    if (op->dry || h->budget > -REPORTED_AHEAD)
        wf_grants_report_transfer(op, h->leaver, &h->report);
    if (h->report.more) {
        *WF_ANSWER(op, Wf__RevokeRoleResponse, wf__revoke_role_response__init) = h->report;
        return;
    }
    remove_user(h, r);
    if (!has_transferred(&h->report))
        return;
    bool split = strcmp(h->owner, h->responder) != 0;
    notify_successor(h, h->owner, !split, true);
    if (split)
        notify_successor(h, h->responder, true, false);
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
    struct wf_meta before = wf_apply_try(op);
    if (wf_has_schema(op, WF_SCHEMA_4))
        wf_unsubscribe_user(op, h.leaver, &h.report);
    if (wf_fits(op) && *h.responder)
        offboard(&h, r);
    else if (wf_fits(op))
        remove_user(&h, r);
    if (wf_fits(op))
        wf_apply_keep(op);
    else
        wf_apply_take_back(op, &before);
}
