// SPDX-License-Identifier: Apache-2.0
#include "state/postmortems/ticket_reports.h"

#include <string.h>
#include <sys/param.h>

#include "base/limits.h"
#include "base/limits/trackers.h"
#include "domain/pager/match/signal.h"
#include "domain/pager/tracker.h"
#include "state/core/refuse.h"
#include "state/core/resources/things.h"
#include "state/postmortems/actions.h"
#include "state/trackers/tickets.h"
#include "state/trackers/tracker.h"

enum { DOUBLINGS_MAX = 16, LOOKUP_PAUSE_MS = 10000 };

struct report {
    struct wf_op *op;
    const Wf__TrackerReportCommand *c;
    struct wf_ticket_row row;
    Wf__Action *x;
};

static bool refuse_outdated(struct wf_op *op)
{
    return wf_refuse(op, WF_ABORTED, WF_WHY_STALE_REVISION,
                     "the issue tracker or the action item has changed since it was read");
}

static void record(const struct report *r, const char *what)
{
    wf_action_record(r->op, r->x, WF__ACTION_CHANGE__TICKET,
                     wf_arena_printf(r->op->arena, "The ticket of action item %u %s: %s",
                                     r->x->number, what, r->x->title));
}

static bool is_settling(const struct report *r)
{
    return r->row.attempted_at != 0 && r->op->time < r->row.attempted_at + WF_TICKET_SETTLE_MS;
}

static void announce_creation(struct report *r)
{
    if (r->row.stage != WF_TICKET_TO_CREATE || r->x->state != WF__ACTION_STATE__OPEN ||
        is_settling(r)) {
        refuse_outdated(r->op);
        return;
    }
    r->row.attempted_at = r->op->time;
    r->row.next_at = r->op->time + WF_TICKET_CLAIM_MS; // when the next leader begins to look
    r->row.push = 0;
    wf_ticket_store(r->op, &r->row);
}

static void follow_state(const struct report *r)
{
    static const char *const sentences[] = {
        [WF__ACTION_STATE__OPEN] = "is open, which reopens",
        [WF__ACTION_STATE__DONE] = "is done, which finishes",
        [WF__ACTION_STATE__DROPPED] = "will not be done, which drops",
    };
    Wf__Action *x = r->x;

    x->state = r->c->state;
    wf_action_record_state(r->op, x,
                           wf_arena_printf(r->op->arena, "%s %s action item %u: %s", x->ticket->key,
                                           sentences[x->state], x->number, x->title));
}

// An action item that was closed while another one kept the ticket open no longer depends on that ticket.
static bool follows_ticket(const struct report *r, struct wf_ticket_sharing others)
{
    const struct wf_ticket_row *row = &r->row;
    Wf__ActionState own = r->x->state;
    bool detached = others.any && row->stage >= WF_TICKET_LINKED && own != WF__ACTION_STATE__OPEN &&
                    own != row->seen;

    return !(row->push & WF_PUSH_STATE) && r->c->state != row->seen && r->c->state != own &&
           !detached;
}

// A new ticket gets its assignee and due date afterwards, so that their refusal cannot stop it.
static unsigned first_pushes(const struct report *r)
{
    if (!wf_has_schema(r->op, WF_SCHEMA_10) || !r->row.ours)
        return r->row.push;
    return r->row.push | WF_PUSH_DUE_DATE | (*r->x->owner ? WF_PUSH_OWNER : 0);
}

static void take_ticket(struct report *r)
{
    const Wf__TrackerReportCommand *c = r->c;
    struct wf_arena *a = r->op->arena;
    struct wf_ticket_row *row = &r->row;
    Wf__ActionTicket *t = r->x->ticket, was = *t;
    bool first = row->stage < WF_TICKET_LINKED; // the node has changed nothing yet
    struct wf_ticket_sharing others = wf_has_schema(r->op, WF_SCHEMA_10)
                                          ? wf_ticket_sharing(&r->op->s->db, a, row, c->key)
                                          : (struct wf_ticket_sharing){};

    t->state = WF__ACTION_TICKET_STATE__LINKED;
    t->key = c->key;
    t->url = c->url;
    t->status = wf_signal_line(a, c->status, WF_NAME_MAX);
    t->problem = wf_signal_line(a, c->detail, WF_TRACKER_DETAIL_MAX);
    t->refused = false;
    if (!first && (row->push & WF_PUSH_OWNER))
        t->assignee_problem = wf_signal_line(a, c->assignee_problem, WF_TRACKER_DETAIL_MAX);
    if (was.state != t->state || strcmp(was.key, t->key) != 0)
        record(r, wf_arena_printf(a, "is %s%s", first ? "" : "now ", t->key));
    else if (*t->problem && !*was.problem)
        record(r, "could not be changed");
    else if (others.any_open && (row->push & WF_PUSH_STATE) && c->state == WF__ACTION_STATE__OPEN &&
             r->x->state != WF__ACTION_STATE__OPEN)
        record(r, wf_arena_printf(a, "(%s) stays open for another action item", t->key));
    else
        wf_action_store(r->op, r->x);
    if (follows_ticket(r, others))
        follow_state(r);
    row->stage = WF_TICKET_LINKED;
    row->remote = c->ticket_id;
    row->snapshot = wf_ticket_snapshot(a, c->state, c->key, c->status);
    row->seen = c->state;
    row->push = first ? first_pushes(r) : 0;
    row->urgent = r->x->state == WF__ACTION_STATE__OPEN;
    row->next_at = row->push ? r->op->time : 0;
    row->push |= *t->assignee_problem ? WF_PUSH_OWNER_LATER : 0;
    row->attempted_at = 0;
    row->failures = 0;
    wf_ticket_store(r->op, row);
}

// The lookup before a creation has found nothing, and the node may not create the ticket.
static void postpone_or_cancel(struct report *r)
{
    if (is_settling(r) || r->x->state == WF__ACTION_STATE__OPEN) {
        r->row.next_at = r->op->time + LOOKUP_PAUSE_MS;
        wf_ticket_store(r->op, &r->row);
        return;
    }
    r->x->ticket = NULL;
    wf_ticket_delete(r->op, r->row.action);
    record(r, "is no longer needed");
}

// The changes that users have made wait for the ticket's return.
static void take_absence(struct report *r)
{
    Wf__ActionTicket *t = r->x->ticket;

    if (t->state != WF__ACTION_TICKET_STATE__MISSING) {
        t->state = WF__ACTION_TICKET_STATE__MISSING;
        t->status = "";
        t->problem = "the ticket does not exist, or the tracker's token cannot see it";
        record(r, wf_arena_printf(r->op->arena, "(%s) cannot be found", t->key));
    }
    if (r->row.stage == WF_TICKET_TO_FIND) // a mistyped number would one day be somebody's ticket
        r->row.remote = "";
    r->row.stage = WF_TICKET_MISSING;
    r->row.snapshot = "";
    r->row.urgent = false;
    r->row.next_at = 0;
    r->row.failures = 0;
    wf_ticket_store(r->op, &r->row);
}

static void take_failure(struct report *r)
{
    struct wf_ticket_row *row = &r->row;
    Wf__ActionTicket *t = r->x->ticket;
    bool first = !*t->problem;

    t->problem = wf_signal_line(r->op->arena, r->c->detail, WF_TRACKER_DETAIL_MAX);
    if (wf_has_schema(r->op, WF_SCHEMA_10) && r->c->refused && !t->refused &&
        row->stage == WF_TICKET_TO_CREATE) {
        t->refused = true;
        wf_action_tell_refusal(r->op, r->x);
    }
    if (first)
        record(r, "is delayed by its tracker");
    else
        wf_action_store(r->op, r->x);
    if (r->c->not_created)
        row->attempted_at = 0;
    row->next_at =
        r->op->time + MIN((int64_t)WF_TRACKER_PAUSE_MS << MIN(row->failures, DOUBLINGS_MAX),
                          WF_TRACKER_PAUSE_MAX_MS);
    row->failures++;
    wf_ticket_store(r->op, row);
}

static bool need_ticket_fields(struct wf_op *op, const Wf__TrackerReportCommand *c)
{
    wf_need_line(op, "ticket_id", c->ticket_id, 1, WF_TICKET_KEY_MAX);
    wf_need_line(op, "key", c->key, 1, WF_TICKET_KEY_MAX);
    wf_need_line(op, "url", c->url, 1, WF_URL_MAX + 2 * WF_TICKET_KEY_MAX);
    wf_need_range(op, "state", (uint64_t)c->state, WF__ACTION_STATE__OPEN,
                  WF__ACTION_STATE__DROPPED);
    return wf_fits(op);
}

void wf_tracker_report(struct wf_op *op, const Wf__TrackerReportCommand *c)
{
    struct wf_db *db = &op->s->db;
    struct report r = {.op = op, .c = c};

    if (c->revision == 0 || wf_thing_revision(db, &wf_kind_tracker, c->tracker) != c->revision) {
        refuse_outdated(op);
        return;
    }
    if (c->action == 0) {
        wf_tracker_note_result(op, c, "");
        return;
    }
    if (!wf_ticket_read(db, op->arena, c->action, &r.row) || r.row.version != c->version ||
        !(r.x = wf_action_read(db, op->arena, c->action)) || !r.x->ticket) {
        refuse_outdated(op);
        return;
    }
    if (c->outcome == WF__TRACKER_OUTCOME__CREATING) {
        announce_creation(&r);
        return;
    }
    if (c->outcome == WF__TRACKER_OUTCOME__TICKET && !need_ticket_fields(op, c))
        return;
    if (c->outcome == WF__TRACKER_OUTCOME__TICKET)
        take_ticket(&r);
    else if (c->outcome != WF__TRACKER_OUTCOME__NO_TICKET)
        take_failure(&r);
    else if (r.row.stage == WF_TICKET_TO_CREATE)
        postpone_or_cancel(&r);
    else
        take_absence(&r);
    wf_tracker_note_result(op, c, r.x->incident_id);
}
