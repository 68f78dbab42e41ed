// SPDX-License-Identifier: Apache-2.0
#include "state/incident/stale_writes.h"

#include <inttypes.h>
#include <string.h>

#include "proto/fields.h"
#include "state/core/actors.h"
#include "state/core/db/marks.h"
#include "state/core/db/rows.h"
#include "state/core/events/events.h"
#include "state/core/incident_ids.h"
#include "state/core/methods.h"
#include "state/core/refuse.h"
#include "state/incident/incident.h"

// Each of these is true if the event has changed what the request changes. `request` has the type of its rule's row.

static bool is_same_task(const void *request, const Wf__Event *e)
{
    const Wf__UpdateTaskRequest *r = request;

    if (e->what_case == WF__EVENT__WHAT_ACTION)
        return r->task && r->task->number == e->action->task_number &&
               e->action->change != WF__ACTION_CHANGE__TICKET &&
               e->action->change != WF__ACTION_CHANGE__OVERDUE;
    return r->task && r->task->number == e->task->number;
}

static bool is_same_ticket(const void *request, const Wf__Event *e)
{
    const Wf__VendorTicket *ticket = ((const Wf__UpdateVendorTicketRequest *)request)->ticket;

    return ticket && strcmp(ticket->vendor, e->vendor_ticket->vendor) == 0 &&
           strcmp(ticket->ticket, e->vendor_ticket->ticket) == 0;
}

static bool is_same_link(const void *request, const Wf__Event *e)
{
    return strcmp(((const Wf__AddLinkRequest *)request)->url, e->link->url) == 0;
}

static bool is_same_sitrep(const void *request, const Wf__Event *e)
{
    const Wf__AmendSitrepRequest *r = request;

    return r->sitrep && r->sitrep->number == e->sitrep->number;
}

// The heading and the outage's times belong to all posts of the incident.
static bool is_edited_post(const void *request, const Wf__Event *e)
{
    const Wf__EditStatusPostRequest *r = request;
    const Wf__StatusPost *post =
        e->what_case == WF__EVENT__WHAT_STATUS ? e->status : e->status_changed;

    return *r->title || r->outage || r->number == post->number;
}

static bool is_withdrawn_post(const void *request, const Wf__Event *e)
{
    return ((const Wf__WithdrawStatusPostRequest *)request)->number == e->status_changed->number;
}

static bool is_same_action(const void *request, const Wf__Event *e)
{
    const Wf__UpdateActionRequest *r = request;

    return r->action && r->action->number == e->action->number &&
           e->action->change != WF__ACTION_CHANGE__TICKET;
}

static bool is_same_action_ticket(const void *request, const Wf__Event *e)
{
    return ((const Wf__SetActionTicketRequest *)request)->number == e->action->number &&
           e->action->change == WF__ACTION_CHANGE__TICKET;
}

static bool is_same_customer(const void *request, const Wf__Event *e)
{
    return strcmp(((const Wf__RecordOutreachRequest *)request)->customer, e->outreach->name) == 0;
}

#define EVENT(name) WF__EVENT__WHAT_##name

static const struct write_rule {
    const ProtobufCMessageDescriptor *request;
    const char *what;
    int events[2]; // the kinds of events that can change it
    bool (*matches)(const void *request, const Wf__Event *e); // NULL: all of them do
    bool changed_by_merge;                                    // a duplicate brings its components
    bool follows_merge;   // the write goes to the incident that was kept
    bool second_since_10; // older logs ignore events[1]
} rules[] = {
    {.request = &wf__update_incident_request__descriptor,
     .what = "the details",
     .events = {EVENT(UPDATED)},
     .changed_by_merge = true},
    {.request = &wf__update_impact_request__descriptor,
     .what = "the impact",
     .events = {EVENT(IMPACT)}},
    {.request = &wf__update_task_request__descriptor,
     .what = "this task",
     .events = {EVENT(TASK), EVENT(ACTION)},
     .second_since_10 = true,
     .matches = is_same_task},
    {.request = &wf__update_vendor_ticket_request__descriptor,
     .what = "this vendor ticket",
     .events = {EVENT(VENDOR_TICKET)},
     .matches = is_same_ticket},
    {.request = &wf__add_link_request__descriptor,
     .what = "this link",
     .events = {EVENT(LINK)},
     .matches = is_same_link},
    {.request = &wf__post_sitrep_request__descriptor,
     .what = "the sitreps",
     .events = {EVENT(SITREP)}},
    {.request = &wf__amend_sitrep_request__descriptor,
     .what = "this sitrep",
     .events = {EVENT(SITREP)},
     .matches = is_same_sitrep},
    {.request = &wf__post_status_request__descriptor,
     .what = "the status posts",
     .events = {EVENT(STATUS), EVENT(STATUS_CHANGED)},
     .changed_by_merge = true},
    {.request = &wf__edit_status_post_request__descriptor,
     .what = "the status posts",
     .events = {EVENT(STATUS), EVENT(STATUS_CHANGED)},
     .matches = is_edited_post},
    {.request = &wf__withdraw_status_post_request__descriptor,
     .what = "this status post",
     .events = {EVENT(STATUS_CHANGED)},
     .matches = is_withdrawn_post},
    {.request = &wf__update_action_request__descriptor,
     .what = "this action item",
     .events = {EVENT(ACTION)},
     .matches = is_same_action},
    {.request = &wf__set_action_ticket_request__descriptor,
     .what = "this action item's ticket",
     .events = {EVENT(ACTION)},
     .matches = is_same_action_ticket},
    {.request = &wf__record_outreach_request__descriptor,
     .what = "the contact with this customer",
     .events = {EVENT(OUTREACH)},
     .matches = is_same_customer,
     .follows_merge = true},
};

static const struct write_rule *find_rule(const ProtobufCMessage *request)
{
    for (size_t i = 0; i < sizeof rules / sizeof *rules; i++)
        if (rules[i].request == request->descriptor)
            return &rules[i];
    return NULL;
}

// Returns the newest event after read_seq that has changed what the request changes, or NULL.
static const Wf__Event *find_change(struct wf_op *op, const struct write_rule *rule,
                                    const ProtobufCMessage *request, const Wf__Incident *inc,
                                    int64_t read_seq)
{
    struct wf_db *db = &op->s->db;
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    bool has_second =
        rule->events[1] && (!rule->second_since_10 || wf_has_schema(op, WF_SCHEMA_10));
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT seq FROM events WHERE incident = ? AND seq > ? AND kind "
                                  "IN (?, ?) ORDER BY seq DESC",
                                  "iiii", (int64_t)wf_incident_number(inc->id), read_seq,
                                  (int64_t)rule->events[0], (int64_t)rule->events[has_second]);

    while (wf_db_next(db, q)) {
        const Wf__Event *e = wf_event_read(db, op->arena, (uint64_t)sqlite3_column_int64(q, 0));
        bool is_whole =
            e && e->what_case != 0 &&
            ((int)e->what_case == rule->events[0] || (int)e->what_case == rule->events[1]);
        if (is_whole && (!rule->matches || rule->matches(request, e))) {
            wf_db_done(q);
            return e;
        }
        wf_arena_back(op->arena, mark);
    }
    return NULL;
}

// Returns the event of a merge into the incident after read_seq, or NULL.
static const Wf__Event *find_merge(struct wf_op *op, const Wf__Incident *inc, int64_t read_seq)
{
    int64_t seq = wf_db_int(&op->s->db, 0,
                            "SELECT e.seq FROM marks m CROSS JOIN events e ON e.incident = m.n"
                            " WHERE m.kind = ? AND m.name = ? AND e.seq > ? AND e.kind = ?",
                            "isii", (int64_t)WF_MARK_DUPLICATES, inc->id, read_seq,
                            (int64_t)EVENT(STATE_CHANGED));

    return seq != 0 ? wf_event_read(&op->s->db, op->arena, (uint64_t)seq) : NULL;
}

// Returns NULL if there is no such incident, which the command's own rule then reports.
static const Wf__Incident *find_incident(struct wf_op *op, const struct write_rule *rule,
                                         const ProtobufCMessage *request)
{
    struct wf_db *db = &op->s->db;
    uint64_t number = wf_incident_resolve(db, wf_incident_number(wf_target_of(request)));
    const Wf__Incident *inc = wf_incident_read(db, op->arena, number, false);

    return inc && rule->follows_merge ? wf_incident_survivor(db, op->arena, inc) : inc;
}

const Wf__Event *wf_change_since(struct wf_op *op, const ProtobufCMessage *request,
                                 const Wf__Incident *inc, int64_t read_seq)
{
    const struct write_rule *rule = find_rule(request);
    const Wf__Event *e = rule ? find_change(op, rule, request, inc, read_seq) : NULL;

    return !e && rule && rule->changed_by_merge ? find_merge(op, inc, read_seq) : e;
}

bool wf_need_current_read(struct wf_op *op)
{
    const ProtobufCMessage *command = &op->cmd->add_note->base; // any member of the oneof
    const ProtobufCMessage *wrapped = wf_field_message(command, "request");
    const ProtobufCMessage *request = wrapped ? wrapped : command;
    const struct write_rule *rule = find_rule(request);
    uint64_t read_seq =
        rule ? *(uint64_t *)wf_field_at((ProtobufCMessage *)request, "read_seq") : 0;
    const Wf__Incident *inc = read_seq != 0 ? find_incident(op, rule, request) : NULL;

    if (!inc)
        return true;
    if (read_seq > op->s->meta.last_seq)
        return wf_refuse_at(op, WF_ABORTED, WF_WHY_STALE_REVISION, "read_seq", 0,
                            "the event log has no event %" PRIu64
                            ", as after a restore: read %s again, and repeat your change",
                            read_seq, inc->id);
    const Wf__Event *e = wf_change_since(op, request, inc, (int64_t)read_seq);
    if (!e)
        return true;
    const char *author =
        e->actor && *e->actor->name ? wf_display_name(op, e->actor->name) : "Watchfire";
    return wf_refuse_at(op, WF_ABORTED, WF_WHY_STALE_REVISION, "read_seq", 0,
                        "%s has changed %s of %s meanwhile: check that change, and try again",
                        author, rule->what, inc->id);
}
