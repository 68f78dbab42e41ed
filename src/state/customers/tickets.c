// SPDX-License-Identifier: Apache-2.0
#include "state/customers/tickets.h"

#include <sys/param.h>

#include "base/limits/customers.h"
#include "base/text/words.h"
#include "proto/time.h"
#include "state/core/due.h"
#include "state/core/events/events.h"
#include "state/core/hooks.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/incident/incident.h"
#include "state/incident/roles.h"
#include "state/chat/messages/chat.h"
#include "state/notices/notices.h"
#include "state/integrations/routing_keys.h"
#include "state/integrations/key_access.h"

enum {
    MINUTE_MS = 60000,
    TREND_MINUTES = 15,
    EVENT_PAUSE_MS = 5 * MINUTE_MS,
    JUST_RESOLVED_MS = 120 * MINUTE_MS,
    CANDIDATES = 100, // of the newest incidents, for a ticket that names none
    ROW_BYTES = 256,  // are charged to an integration key for a report, besides its size
    TICKETS_PER_WORK = 500
};

// --- counts -------------------------------------------------------------------------------------

static int64_t count_of(struct wf_db *db, const Wf__Incident *inc, const char *part)
{
    return wf_mark(db, WF_MARK_TICKETS, inc->id, part);
}

static void set_count(struct wf_op *op, const Wf__Incident *inc, const char *part, int64_t n)
{
    wf_mark_set(&op->s->db, WF_MARK_TICKETS, inc->id, part, n);
}

static void add_count(struct wf_op *op, const Wf__Incident *inc, const char *part, int64_t n)
{
    set_count(op, inc, part, count_of(&op->s->db, inc, part) + n);
}

static int64_t number_of(const Wf__Incident *inc)
{
    return (int64_t)wf_incident_number(inc->id);
}

static void recount(struct wf_op *op, const Wf__Incident *inc)
{
    static const char *const parts[] = {"all", "unanswered", "recent", "earlier"};
    int64_t counts[4] = {0}, window = (int64_t)TREND_MINUTES * MINUTE_MS;
    sqlite3_stmt *q = wf_db_query(&op->s->db,
                                  "SELECT count(*), sum(answered = 0), sum(at > ?2),"
                                  " sum(at <= ?2 AND at > ?3) FROM support_tickets"
                                  " WHERE incident = ?1",
                                  "iii", number_of(inc), op->time - window, op->time - 2 * window);

    while (wf_db_next(&op->s->db, q))
        for (int i = 0; i < 4; i++)
            counts[i] = sqlite3_column_int64(q, i);
    for (int i = 0; i < 4; i++)
        set_count(op, inc, parts[i], counts[i]);
    op->work += (unsigned)(counts[0] / TICKETS_PER_WORK);
}

void wf_support_summarize(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc,
                          Wf__CustomerSummary *s)
{
    uint32_t reported = (uint32_t)count_of(db, inc, "all");

    s->tickets = MAX(reported, inc->impact ? inc->impact->support_tickets : 0);
    if (reported == 0)
        return;
    uint32_t now = s->recent_tickets = (uint32_t)count_of(db, inc, "recent");
    uint32_t before = s->earlier_tickets = (uint32_t)count_of(db, inc, "earlier");
    s->unanswered_tickets = (uint32_t)count_of(db, inc, "unanswered");
    if (inc->resolved_at)
        return;
    // A change of up to a quarter is no trend.
    const char *trend = now * 4 > before * 5   ? "rising"
                        : now * 4 < before * 3 ? "falling"
                                               : "steady";
    s->ticket_trend =
        now == 0 ? wf_arena_printf(a, "none in the last %d min", TREND_MINUTES)
                 : wf_arena_printf(a, "%u in the last %d min, %s", now, TREND_MINUTES, trend);
}

const char *wf_support_in_words(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc)
{
    Wf__CustomerSummary s = WF__CUSTOMER_SUMMARY__INIT;

    wf_support_summarize(db, a, inc, &s);
    if (s.tickets == 0)
        return "";
    return *s.ticket_trend ? wf_arena_printf(a, "%u (%s)", s.tickets, s.ticket_trend)
                           : wf_arena_printf(a, "%u", s.tickets);
}

// Appends an event with the counts. sentence ends with ": " or is empty.
static void record_counts(struct wf_op *op, const Wf__Incident *inc, const char *sentence)
{
    Wf__TicketsCounted *c = WF_NEW(op->arena, Wf__TicketsCounted, wf__tickets_counted__init);

    c->tickets = (uint32_t)count_of(&op->s->db, inc, "all");
    c->unanswered = (uint32_t)count_of(&op->s->db, inc, "unanswered");
    Wf__Event *e = wf_event_new(op, WF__EVENT__WHAT_TICKETS, "%s%u support tickets, %u unanswered",
                                sentence, c->tickets, c->unanswered);
    e->tickets = c;
    wf_event_append(op, (uint64_t)number_of(inc), e);
    set_count(op, inc, "logged", c->tickets);
    set_count(op, inc, "logged_at", op->time);
}

// --- the timer ----------------------------------------------------------------------------------

static void ask_for_answers(struct wf_op *op, const Wf__Incident *inc)
{
    const Wf__RoleAssignment *comms = wf_role_find(inc, WF__INCIDENT_ROLE__COMMUNICATIONS, "");
    long long unanswered = count_of(&op->s->db, inc, "unanswered");
    wf_unix_ms resolved = wf_timestamp_ms(inc->resolved_at);

    if (unanswered == 0 || inc->drill || count_of(&op->s->db, inc, "told") == resolved)
        return;
    set_count(op, inc, "told", resolved);
    const char *text = wf_arena_printf(op->arena, "%s is resolved. Support tickets to answer: %lld",
                                       inc->id, unanswered);
    const struct wf_notice *message = WF_NOTICE(
        TICKETS_UNANSWERED, wf_arena_printf(op->arena, "%s. Incident: %s", text, inc->title),
        .id = inc->id, .text = inc->title, .number = (int32_t)unanswered);
    if (!comms || !*comms->holder ||
        !wf_notices_tell(op, comms->holder, WF__PAGE_KIND__REMINDER, message))
        wf_notices_tell(op, inc->commander, WF__PAGE_KIND__REMINDER, message);
    wf_chat_say_in(op, (uint64_t)number_of(inc), text);
}

static void pass_on(struct wf_op *op, const Wf__Incident *duplicate)
{
    const Wf__Incident *into = wf_incident_survivor(&op->s->db, op->arena, duplicate);

    wf_db_run(&op->s->db, "UPDATE support_tickets SET incident = ? WHERE incident = ?", "ii",
              number_of(into), number_of(duplicate));
    wf_due_count_rows(op);
    wf_marks_drop(&op->s->db, WF_MARK_TICKETS, duplicate->id);
    wf_due_by(op, WF_DUE_TICKETS, into->id, op->time);
}

void wf_support_fall_due(struct wf_op *op, const char *incident)
{
    struct wf_db *db = &op->s->db;
    const Wf__Incident *inc = wf_incident_read(db, op->arena, wf_incident_number(incident), false);

    if (!inc)
        return;
    if (*inc->duplicate_of) {
        pass_on(op, inc);
        return;
    }
    recount(op, inc);
    bool changed = count_of(db, inc, "all") != count_of(db, inc, "logged");
    int64_t since = op->time - count_of(db, inc, "logged_at"); // negative if time was set back
    if (changed && (since >= EVENT_PAUSE_MS || since < 0)) {
        record_counts(op, inc, "");
        const char *words = wf_support_in_words(db, op->arena, inc);
        if (*words && !inc->resolved_at)
            wf_chat_say_in(op, (uint64_t)number_of(inc),
                           wf_arena_printf(op->arena, "%sSupport tickets for %s: %s",
                                           inc->drill ? WF_DRILL_MARK : "", inc->id, words));
    }
    if (inc->resolved_at)
        ask_for_answers(op, inc);
    if (changed || count_of(db, inc, "recent") + count_of(db, inc, "earlier") > 0)
        wf_due_set(op, WF_DUE_TICKETS, incident, op->time + MINUTE_MS);
}

void wf_support_look(struct wf_op *op, const Wf__Incident *inc)
{
    if (inc->resolved_at && count_of(&op->s->db, inc, "all") > 0)
        wf_due_by(op, WF_DUE_TICKETS, inc->id, op->time);
}

// --- reports ------------------------------------------------------------------------------------

#define TICKET_COLUMNS "doc, answered, at, incident, id FROM support_tickets"
enum { ANSWERED = 1, AT, INCIDENT, ROW };

static Wf__SupportTicket *ticket_row(struct wf_db *db, struct wf_arena *a, sqlite3_stmt *q)
{
    Wf__SupportTicket *t = wf_row_doc(db, a, &wf__support_ticket__descriptor, q);

    if (t) {
        t->answered = sqlite3_column_int(q, ANSWERED);
        t->reported_at = wf_arena_time(a, sqlite3_column_int64(q, AT));
    }
    return t;
}

// Returns the stored ticket and sets *home to its incident, or returns NULL.
static Wf__SupportTicket *find(struct wf_op *op, const char *id, const Wf__Incident **home)
{
    struct wf_db *db = &op->s->db;
    sqlite3_stmt *q = wf_db_query(db, "SELECT " TICKET_COLUMNS " WHERE ticket = ?", "s", id);

    if (!wf_db_next(db, q))
        return NULL;
    Wf__SupportTicket *t = ticket_row(db, op->arena, q);
    uint64_t number = (uint64_t)sqlite3_column_int64(q, INCIDENT);
    wf_db_done(q);
    *home = wf_incident_read(db, op->arena, number, false);
    return *home ? t : NULL;
}

// Returns the incident for a new ticket that names none, or NULL.
static const Wf__Incident *choose_incident(struct wf_op *op)
{
    static const char open[] = "SELECT id FROM (SELECT id, severity, state FROM incidents"
                               " WHERE state <> 4 ORDER BY id DESC LIMIT ?)"
                               " ORDER BY severity, state DESC, id DESC";
    static const char resolved[] = "SELECT id FROM incidents WHERE resolved_at > ?"
                                   " ORDER BY resolved_at DESC, id DESC LIMIT ?";
    struct wf_db *db = &op->s->db;
    int64_t ids[2 * CANDIDATES];
    size_t n =
        wf_rows_numbers(db, wf_db_query(db, open, "i", (int64_t)CANDIDATES), ids, CANDIDATES);

    n += wf_rows_numbers(
        db, wf_db_query(db, resolved, "ii", op->time - JUST_RESOLVED_MS, (int64_t)CANDIDATES),
        ids + n, CANDIDATES);
    for (size_t i = 0; i < n; i++) {
        const Wf__Incident *inc = wf_incident_read(db, op->arena, (uint64_t)ids[i], false);
        if (inc && !inc->drill && !inc->visibility)
            return inc;
    }
    return NULL;
}

static bool need_ticket(struct wf_op *op, const Wf__SupportTicket *t)
{
    if (!wf_need_message(op, "ticket", t))
        return false;
    op->within = "ticket.";
    wf_need_line(op, "id", t->id, 1, WF_NAME_MAX);
    wf_need_line(op, "subject", t->subject, 0, WF_TITLE_MAX);
    wf_need_url(op, "url", t->url, 0);
    op->within = "";
    return wf_fits(op);
}

static bool need_room(struct wf_op *op, const Wf__Incident *inc)
{
    return count_of(&op->s->db, inc, "all") < WF_SUPPORT_TICKETS_MAX ||
           wf_refuse_at(op, WF_RESOURCE_EXHAUSTED, WF_WHY_TOO_MANY, "ticket",
                        WF_SUPPORT_TICKETS_MAX,
                        "%s has reached the limit of %d support tickets: record a higher count as "
                        "its impact",
                        inc->id, WF_SUPPORT_TICKETS_MAX);
}

static void store(struct wf_op *op, const Wf__Incident *inc, const Wf__SupportTicket *t)
{
    Wf__SupportTicket stored = *t;

    stored.answered = false;
    stored.reported_at = NULL;
    struct wf_bytes doc = wf_row_pack(op->arena, &stored.base);
    wf_db_run(
        &op->s->db,
        "INSERT INTO support_tickets(ticket, incident, answered, at, doc)"
        " VALUES(?, ?, ?, ?, ?) ON CONFLICT(ticket) DO UPDATE SET incident = excluded.incident,"
        " answered = excluded.answered, at = excluded.at, doc = excluded.doc",
        "siiib", t->id, number_of(inc), (int64_t)t->answered, wf_timestamp_ms(t->reported_at),
        doc.data, doc.len);
}

// named is the incident that the report names, or NULL.
static void take(struct wf_op *op, const Wf__Incident *named, const Wf__SupportTicket *given)
{
    const Wf__Incident *home = NULL;
    Wf__SupportTicket *t = find(op, given->id, &home);
    const Wf__Incident *inc = named ? named : t ? home : choose_incident(op);
    Wf__ReportSupportTicketResponse *answer =
        WF_ANSWER(op, Wf__ReportSupportTicketResponse, wf__report_support_ticket_response__init);

    if (!inc)
        return;
    inc = wf_incident_survivor(&op->s->db, op->arena, inc);
    answer->duplicate = t && number_of(home) == number_of(inc);
    if (!answer->duplicate && !need_room(op, inc))
        return;
    if (t) {
        add_count(op, home, "all", -1);
        add_count(op, home, "unanswered", -!t->answered);
        wf_due_by(op, WF_DUE_TICKETS, home->id, op->time + MINUTE_MS);
    } else {
        t = WF_NEW(op->arena, Wf__SupportTicket, wf__support_ticket__init);
    }
    if (!answer->duplicate) {
        t->answered = false;
        t->reported_at = wf_arena_time(op->arena, op->time);
        add_count(op, inc, "recent", 1);
    }
    t->id = given->id;
    t->subject = wf_text_or(given->subject, t->subject);
    t->url = wf_text_or(given->url, t->url);
    t->answered = t->answered || given->answered;
    store(op, inc, t);
    add_count(op, inc, "all", 1);
    add_count(op, inc, "unanswered", !t->answered);
    bool first = count_of(&op->s->db, inc, "logged_at") == 0;
    wf_due_by(op, WF_DUE_TICKETS, inc->id, op->time + (first ? 0 : MINUTE_MS));
    answer->ticket = t;
    answer->incident_id = inc->id;
}

void wf_support_report(struct wf_op *op, const Wf__ReportSupportTicketRequest *r)
{
    const Wf__Incident *inc = wf_incident_load(op, r->incident_id);

    if (inc && need_ticket(op, r->ticket))
        take(op, inc, r->ticket);
}

static bool need_key(struct wf_op *op, const Wf__HelpdeskCommand *c)
{
    struct wf_bytes hash = {c->key_hash.data, c->key_hash.len};
    struct wf_routing_key quota;
    const Wf__RoutingKey *key = NULL;
    struct wf_err why;
    int rc = wf_routing_key_find(&op->s->db, op->arena, hash, op->time, &quota, &why);

    if (rc == WF_OK) {
        wf_routing_key_charge(op, &quota,
                              ROW_BYTES + (int64_t)wf__helpdesk_command__get_packed_size(c));
        rc = wf_key_load(&op->s->db, op->arena, hash, &key, &why);
    }
    if (rc == WF_OK)
        rc = wf_key_check_tickets(key, quota.spent, &why);
    return rc == WF_OK || wf_refuse_err(op, &why);
}

void wf_support_helpdesk(struct wf_op *op, const Wf__HelpdeskCommand *c)
{
    const Wf__Incident *named = NULL;

    if (need_key(op, c) && (!*c->incident_id || (named = wf_incident_load(op, c->incident_id))) &&
        need_ticket(op, c->ticket))
        take(op, named, c->ticket);
}

// --- MarkSupportTickets -------------------------------------------------------------------------

static bool need_selection(struct wf_op *op, const Wf__Incident *inc,
                           const Wf__MarkSupportTicketsRequest *r)
{
    if (r->mark == WF__TICKET_MARK__UNSPECIFIED)
        wf_refuse_field(op, WF_WHY_REQUIRED, "mark", 0, "mark is missing");
    wf_need_range(op, "mark", r->mark, 0, WF__TICKET_MARK__REMOVED);
    if (!r->all == (r->n_ids == 0))
        wf_refuse_field(op, WF_WHY_REQUIRED, "ids", 0, "name either some tickets or all of them");
    wf_need_names(op, "ids", r->ids, r->n_ids);
    for (size_t i = 0; wf_fits(op) && i < r->n_ids; i++)
        if (wf_db_int(&op->s->db, 0, "SELECT incident FROM support_tickets WHERE ticket = ?", "s",
                      r->ids[i]) != number_of(inc))
            wf_refuse_at(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_TICKET, "ids", 0,
                         "%s has no support ticket \"%s\"", inc->id, r->ids[i]);
    return wf_fits(op);
}

// Returns the number of changed tickets.
static int apply_mark(struct wf_db *db, const Wf__Incident *inc,
                      const Wf__MarkSupportTicketsRequest *r)
{
    bool removes = r->mark == WF__TICKET_MARK__REMOVED;
    int64_t answered = r->mark == WF__TICKET_MARK__ANSWERED;
    int changed = 0;

    if (r->all && removes)
        wf_db_run(db, "DELETE FROM support_tickets WHERE incident = ?", "i", number_of(inc));
    else if (r->all)
        wf_db_run(
            db,
            "UPDATE support_tickets SET answered = ?1 WHERE incident = ?2 AND answered = 1 - ?1",
            "ii", answered, number_of(inc));
    for (size_t i = 0; i < r->n_ids; i++) {
        if (removes)
            wf_db_run(db, "DELETE FROM support_tickets WHERE ticket = ?", "s", r->ids[i]);
        else
            wf_db_run(
                db, "UPDATE support_tickets SET answered = ?1 WHERE ticket = ?2 AND answered <> ?1",
                "is", answered, r->ids[i]);
        changed += sqlite3_changes(db->conn);
    }
    return r->all ? sqlite3_changes(db->conn) : changed;
}

void wf_support_mark(struct wf_op *op, const Wf__MarkSupportTicketsRequest *r)
{
    const Wf__Incident *inc = wf_incident_load(op, r->incident_id);

    if (!inc || !need_selection(op, inc, r))
        return;
    int changed = apply_mark(&op->s->db, inc, r);
    recount(op, inc);
    // Answering tickets one by one must not flood the timeline.
    if (changed > 0 && (r->mark == WF__TICKET_MARK__REMOVED || r->all ||
                        count_of(&op->s->db, inc, "unanswered") == 0))
        record_counts(op, inc,
                      wf_arena_printf(op->arena, "%s %s %d: ", op->display,
                                      r->mark == WF__TICKET_MARK__REMOVED    ? "removed"
                                      : r->mark == WF__TICKET_MARK__ANSWERED ? "answered"
                                                                             : "reopened",
                                      changed));
    Wf__MarkSupportTicketsResponse *answer =
        WF_ANSWER(op, Wf__MarkSupportTicketsResponse, wf__mark_support_tickets_response__init);
    answer->changed = (uint32_t)changed;
    answer->unanswered = (uint32_t)count_of(&op->s->db, inc, "unanswered");
}

// --- ListSupportTickets -------------------------------------------------------------------------

int wf_query_support_tickets(struct wf_state_reader *r, const Wf__ListSupportTicketsRequest *req,
                             ProtobufCMessage **out, struct wf_err *err)
{
    Wf__ListSupportTicketsResponse *answer =
        WF_NEW(&r->arena, Wf__ListSupportTicketsResponse, wf__list_support_tickets_response__init);
    struct wf_page page;
    uint64_t incident = 0;
    int rc = wf_page_begin(&page, req->page_size, req->page_token, err);

    *out = &answer->base;
    if (rc == WF_OK)
        rc = wf_reader_need_incident(r, req->incident_id, &incident, err);
    if (rc != WF_OK || wf_schema_version(r->db) < WF_SCHEMA_4)
        return rc;
    answer->tickets = wf_reader_rows(r, page.size);
    sqlite3_stmt *q = wf_db_query(r->db,
                                  "SELECT " TICKET_COLUMNS " WHERE incident = ? AND id < ?"
                                  " AND answered <= ? ORDER BY id DESC",
                                  "iii", (int64_t)incident, page.below, (int64_t)!req->unanswered);
    while (wf_db_next(r->db, q)) {
        Wf__SupportTicket *t = ticket_row(r->db, &r->arena, q);
        if (!t || !wf_page_take(&page, &t->base, sqlite3_column_int64(q, ROW)))
            break;
        answer->tickets[answer->n_tickets++] = t;
    }
    wf_db_done(q);
    answer->next_page_token = wf_page_next(&page, &r->arena);
    return WF_OK;
}
