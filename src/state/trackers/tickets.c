// SPDX-License-Identifier: Apache-2.0
#include "state/trackers/tickets.h"

#include <string.h>

#include "base/limits.h"
#include "domain/pager/origin.h"
#include "domain/pager/tracker.h"
#include "state/core/refuse.h"
#include "state/core/resources/things.h"
#include "state/trackers/tracker.h"

enum { VERSIONS_PER_EVENT = 1 << 20 };

bool wf_ticket_read(struct wf_db *db, struct wf_arena *a, int64_t action, struct wf_ticket_row *out)
{
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT tracker, version, stage, remote, snapshot, seen, push,"
                                  " ours, urgent, next_at, attempted_at, failures"
                                  " FROM tickets WHERE action = ?",
                                  "i", action);

    if (!wf_db_next(db, q))
        return false;
    *out = (struct wf_ticket_row){
        .action = action,
        .tracker = wf_arena_text(a, wf_db_text(q, 0)),
        .version = sqlite3_column_int64(q, 1),
        .stage = (enum wf_ticket_stage)sqlite3_column_int(q, 2),
        .remote = wf_arena_text(a, wf_db_text(q, 3)),
        .snapshot = wf_arena_text(a, wf_db_text(q, 4)),
        .seen = (Wf__ActionState)sqlite3_column_int(q, 5),
        .push = (unsigned)sqlite3_column_int(q, 6),
        .ours = sqlite3_column_int(q, 7) != 0,
        .urgent = sqlite3_column_int(q, 8) != 0,
        .next_at = sqlite3_column_int64(q, 9),
        .attempted_at = sqlite3_column_int64(q, 10),
        .failures = (uint32_t)sqlite3_column_int64(q, 11),
    };
    wf_db_done(q);
    return true;
}

void wf_ticket_store(struct wf_op *op, struct wf_ticket_row *row)
{
    row->version++;
    wf_db_run(&op->s->db, "REPLACE INTO tickets VALUES(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
              "isiissiiiiiii", row->action, row->tracker, row->version, (int64_t)row->stage,
              row->remote, row->snapshot, (int64_t)row->seen, (int64_t)row->push,
              (int64_t)row->ours, (int64_t)row->urgent, row->next_at, row->attempted_at,
              (int64_t)row->failures);
}

void wf_ticket_delete(struct wf_op *op, int64_t action)
{
    wf_db_run(&op->s->db, "DELETE FROM tickets WHERE action = ?", "i", action);
}

// --- requests ------------------------------------------------------------------------------------

// Returns the tracker with the present name of its repository.
static Wf__Tracker renamed(struct wf_db *db, struct wf_arena *a, const Wf__Tracker *t)
{
    Wf__Tracker now = *t;
    const char *name = wf_outbound_status(db, a, wf_tracker_subscription(t->name))->renamed_to;

    now.project = *name ? name : t->project;
    return now;
}

// Returns the key of the ticket that a user has named, or NULL unless it is in the tracker's project.
static const char *key_of(struct wf_op *op, const Wf__Tracker *t, const char *text)
{
    if (!wf_has_schema(op, WF_SCHEMA_10))
        return wf_ticket_key_of(op->arena, t, text);
    const Wf__Tracker now = renamed(&op->s->db, op->arena, t);
    text = wf_ticket_selected_in(op->arena, t, text);
    const char *key = wf_ticket_key_of(op->arena, &now, text);
    if (key || !(key = wf_ticket_key_of(op->arena, t, text)))
        return key;
    return wf_ticket_key_of(op->arena, &now, key + strlen(t->project));
}

// Returns the tracker whose project has the ticket. A bare number means the usual tracker, which may be NULL.
static const Wf__Tracker *tracker_of_ticket(struct wf_op *op, const Wf__Tracker *usual,
                                            const char *ticket)
{
    const Wf__Tracker *t;

    if (strspn(ticket, "#0123456789") == strlen(ticket) || (usual && key_of(op, usual, ticket)))
        return usual;
    for (const char *name = ""; (t = wf_tracker_after(&op->s->db, op->arena, name)); name = t->name)
        if (key_of(op, t, ticket))
            return t;
    return NULL;
}

// Returns a tracker on whose server the URL is, or NULL.
static const Wf__Tracker *tracker_at(struct wf_op *op, const char *url)
{
    const Wf__Tracker *t;

    for (const char *name = ""; (t = wf_tracker_after(&op->s->db, op->arena, name)); name = t->name)
        if (wf_same_origin(t->url, url))
            break;
    return t;
}

static void refuse_unknown_ticket(struct wf_op *op, const char *ticket)
{
    const Wf__Tracker *t = wf_has_schema(op, WF_SCHEMA_10) ? tracker_at(op, ticket) : NULL;

    if (t)
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "ticket", 0,
                        "%s names no ticket of a connected project: give the ticket's key, such as "
                        "%s%c12, or ask an admin to add a tracker for its project",
                        ticket, t->project, wf_tracker_is_github(t) ? '#' : '-');
    else
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "ticket", 0,
                        "no issue tracker has the project of %s: check the ticket, or ask an "
                        "admin to add a tracker for its project",
                        ticket);
}

static const Wf__Tracker *need_tracker(struct wf_op *op, const Wf__Incident *inc,
                                       const Wf__Action *x, struct wf_ticket_wish wish)
{
    const Wf__Tracker *t =
        *wish.tracker ? (void *)wf_need_thing(op, &wf_kind_tracker, "tracker", wish.tracker)
                      : wf_tracker_for(op, inc, x);

    if (!*wish.tracker && *wish.ticket && !(t = tracker_of_ticket(op, t, wish.ticket)))
        refuse_unknown_ticket(op, wish.ticket);
    else if (!*wish.tracker && !t)
        wf_refuse_field(op, WF_WHY_REQUIRED, "tracker", 0,
                        "the action item has no default issue tracker: choose one");
    else if (t && t->disabled)
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "tracker", 0,
                        "the issue tracker %s is disabled: ask an admin to enable it", t->name);
    return wf_fits(op) ? t : NULL;
}

Wf__ActionTicket *wf_ticket_plan(struct wf_op *op, const Wf__Incident *inc, const Wf__Action *x,
                                 struct wf_ticket_wish wish)
{
    Wf__ActionTicket *ticket = WF_NEW(op->arena, Wf__ActionTicket, wf__action_ticket__init);
    bool asked = wish.asked || *wish.tracker || *wish.ticket;

    op->within = "";
    if (!wf_need_line(op, "ticket", wish.ticket, 0, WF_URL_MAX) ||
        (!asked && (inc->drill || inc->visibility)))
        return NULL;
    const Wf__Tracker *t = asked ? need_tracker(op, inc, x, wish) : wf_tracker_for(op, inc, x);
    if (!t || t->disabled)
        return NULL;
    ticket->tracker = t->name;
    ticket->state = WF__ACTION_TICKET_STATE__PENDING;
    // Only its own project: otherwise every responder could close any ticket that the token can reach.
    if (*wish.ticket && !(ticket->key = key_of(op, t, wish.ticket))) {
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "ticket", 0,
                        "%s is not a ticket of %s: give a key such as %s%c12, or the ticket's URL",
                        wish.ticket, t->project, t->project, wf_tracker_is_github(t) ? '#' : '-');
        return NULL;
    }
    return ticket;
}

void wf_ticket_begin(struct wf_op *op, int64_t action, const Wf__ActionTicket *ticket)
{
    bool ours = !*ticket->key;
    struct wf_ticket_row row = {
        .action = action,
        .tracker = ticket->tracker,
        // Differs from all versions of an earlier row.
        .version = (int64_t)op->s->meta.last_seq * VERSIONS_PER_EVENT,
        .stage = ours ? WF_TICKET_TO_CREATE : WF_TICKET_TO_FIND,
        .remote = ticket->key,
        .snapshot = "",
        .ours = ours,
        .next_at = op->time,
    };

    wf_ticket_store(op, &row);
}

void wf_ticket_push(struct wf_op *op, int64_t action, const Wf__Action *x, unsigned push)
{
    struct wf_ticket_row row;

    if (!x->ticket || !wf_ticket_read(&op->s->db, op->arena, action, &row))
        return;
    if (!wf_has_schema(op, WF_SCHEMA_10))
        push &= WF_PUSH_STATE | WF_PUSH_TITLE;
    if (!row.ours)
        push &= ~(unsigned)WF_PUSH_CONTENT;
    if (push == 0 || (row.stage == WF_TICKET_MISSING && !*row.remote))
        return;
    row.push |= push;
    row.next_at = op->time;
    wf_ticket_store(op, &row);
}

void wf_ticket_complete(struct wf_db *db, int64_t action, Wf__Action *x)
{
    if (!x->ticket || wf_db_int(db, 0, "SELECT 1 FROM tickets WHERE action = ?", "i", action))
        return;
    x->ticket->state = WF__ACTION_TICKET_STATE__DISCONNECTED;
    x->ticket->status = x->ticket->problem = "";
}

// A row has the ticket's key until it is found, and its repository's former name until it is read again.
struct wf_ticket_sharing wf_ticket_sharing(struct wf_db *db, struct wf_arena *a,
                                           const struct wf_ticket_row *row, const char *key)
{
    const Wf__Tracker *t = (void *)wf_thing_find(db, a, &wf_kind_tracker, row->tracker);
    struct wf_ticket_sharing others = {};

    if (!t)
        return others;
    const Wf__Tracker now = renamed(db, a, t);
    const char *number = strchr(key, '#'), *alias = key;
    if (number && wf_ticket_key_of(a, t, key))
        alias = wf_ticket_key_of(a, &now, number);
    else if (number && wf_ticket_key_of(a, &now, key))
        alias = wf_ticket_key_of(a, t, number);
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT tracker, state, action FROM tickets CROSS JOIN actions"
                                  " ON id = action WHERE remote IN (?, ?, ?) AND remote <> ''"
                                  " AND action <> ?",
                                  "sssi", row->remote, key, alias, row->action);
    while (wf_db_next(db, q)) {
        const Wf__Tracker *of = (void *)wf_thing_find(db, a, &wf_kind_tracker, wf_db_text(q, 0));
        if (!of || strcmp(wf_tracker_site(a, of), wf_tracker_site(a, t)) != 0)
            continue;
        int64_t action = sqlite3_column_int64(q, 2);
        others.first = others.count++ == 0 || action < others.first ? action : others.first;
        others.any = true;
        others.any_open |= sqlite3_column_int(q, 1) <= WF__ACTION_STATE__OPEN; // 0: overdue
        others.any_done |= sqlite3_column_int(q, 1) == WF__ACTION_STATE__DONE;
    }
    wf_db_done(q);
    return others;
}

// --- a tracker's tickets -------------------------------------------------------------------------

void wf_tickets_disconnect(struct wf_op *op, const char *tracker, bool all)
{
    wf_db_run(&op->s->db, "DELETE FROM tickets WHERE tracker = ? AND (? OR stage >= ?)", "sii",
              tracker, (int64_t)all, (int64_t)WF_TICKET_LINKED);
}

void wf_tickets_retry_now(struct wf_op *op, const char *tracker)
{
    wf_db_run(&op->s->db,
              "UPDATE tickets SET next_at = ?2 WHERE tracker = ?1 AND next_at > ?2 AND next_at > 0",
              "si", tracker, op->time);
}

void wf_tickets_assign_again(struct wf_op *op, const char *tracker)
{
    wf_db_run(&op->s->db,
              "UPDATE tickets SET push = push | ?, next_at = ?, version = version + 1"
              " WHERE tracker = ? AND urgent = 1 AND push & ?",
              "iisi", (int64_t)WF_PUSH_OWNER, op->time, tracker, (int64_t)WF_PUSH_OWNER_LATER);
}

bool wf_tickets_are_failing(struct wf_db *db, const char *tracker)
{
    return wf_db_int(db, 0,
                     "SELECT 1 FROM tickets WHERE tracker = ? AND next_at > 0 AND failures > 0",
                     "s", tracker) != 0;
}
