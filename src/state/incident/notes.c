// SPDX-License-Identifier: Apache-2.0
#include "state/incident/notes.h"

#include <inttypes.h>
#include <string.h>
#include <strings.h>
#include <sys/param.h>

#include "base/limits.h"
#include "base/limits/state.h"
#include "proto/time.h"
#include "state/core/events/events.h"
#include "state/core/hooks.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/resources/update.h"
#include "state/incident/incident.h"
#include "state/incident/spooled_post.h"

static uint64_t append_note(struct wf_op *op, uint64_t incident, const char *text,
                            Google__Protobuf__Timestamp *written_at,
                            Google__Protobuf__Timestamp *happened_at)
{
    Wf__NoteAdded *note = WF_NEW(op->arena, Wf__NoteAdded, wf__note_added__init);
    Wf__Event *e = WF_NEW(op->arena, Wf__Event, wf__event__init);

    note->text = text;
    note->written_at = written_at;
    note->happened_at = happened_at;
    e->what_case = WF__EVENT__WHAT_NOTE;
    e->note = note;
    return wf_event_append(op, incident, e);
}

uint64_t wf_note_append(struct wf_op *op, uint64_t incident, const char *text)
{
    return append_note(op, incident, text, NULL, NULL);
}

// Returns the time of a note that its client has queued, or NULL. A wrong clock loses no note.
static Google__Protobuf__Timestamp *time_written(struct wf_op *op, uint64_t incident,
                                                 const Google__Protobuf__Timestamp *stated)
{
    enum { USUAL_DELAY_MS = 5000 };
    const Wf__Incident *inc =
        stated ? wf_incident_read(&op->s->db, op->arena, incident, false) : NULL;
    wf_unix_ms at =
        inc ? MAX(wf_timestamp_ms(stated), wf_timestamp_ms(inc->declared_at)) : op->time;

    at = MIN(at, wf_when(op));
    return at < op->time - USUAL_DELAY_MS ? wf_arena_time(op->arena, at) : NULL;
}

// A client's clock may be somewhat ahead.
static bool need_past(struct wf_op *op, const Google__Protobuf__Timestamp *happened_at)
{
    enum { CLOCK_AHEAD_MS = 5 * 60 * 1000 };

    if (!happened_at)
        return true;
    wf_unix_ms at = wf_timestamp_ms(happened_at);
    return (at > 0 && at <= op->time + CLOCK_AHEAD_MS) ||
           wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "happened_at", 0,
                           "the time of the note is %s: check its date and time zone",
                           at > 0 ? "in the future" : "before 1970");
}

void wf_note_add(struct wf_op *op, const Wf__AddNoteRequest *r)
{
    uint64_t incident = wf_need_incident(op, r->incident_id);

    if (incident == 0 || !wf_need_text(op, "text", r->text, 1, WF_BODY_MAX) ||
        !need_past(op, r->happened_at))
        return;
    Wf__AddNoteResponse *answer = WF_ANSWER(op, Wf__AddNoteResponse, wf__add_note_response__init);
    if (op->spooled)
        wf_post_begin(op, wf_incident_read(&op->s->db, op->arena, incident, false));
    uint64_t seq = append_note(
        op, incident, r->text, time_written(op, incident, r->written_at),
        r->happened_at ? wf_arena_time(op->arena, MIN(wf_timestamp_ms(r->happened_at), wf_when(op)))
                       : NULL);
    wf_post_record(op, incident, seq);
    const Wf__Incident *inc =
        r->happened_at ? wf_incident_read(&op->s->db, op->arena, incident, false) : NULL;
    if (inc)
        op->s->hooks->postmortem_add_note(op, inc, seq);
    answer->seq = op->s->alone ? 0 : seq;
    answer->no_quorum = op->no_quorum;
    answer->recorded_at = wf_arena_time(op->arena, op->time);
}

static bool link_has_room(struct wf_op *op, uint64_t incident, const char *url)
{
    struct wf_db *db = &op->s->db;

    return wf_need_room(op, "url",
                        wf_db_int(db, 0,
                                  "SELECT count(*) FROM links WHERE incident = ? AND url <> ?",
                                  "is", (int64_t)incident, url),
                        wf_db_int(db, 0,
                                  "SELECT count(*) FROM links WHERE incident = ? AND url <> ?"
                                  " AND added_by = ?",
                                  "iss", (int64_t)incident, url, op->actor->name),
                        WF_LINKS_MAX);
}

void wf_link_add(struct wf_op *op, const Wf__AddLinkRequest *r)
{
    uint64_t incident = wf_need_incident(op, r->incident_id);

    if (incident == 0)
        return;
    wf_need_url(op, "url", r->url, 1);
    wf_need_line(op, "title", r->title, 0, WF_TITLE_MAX);
    if (!wf_fits(op) || !link_has_room(op, incident, r->url))
        return;
    Wf__Link *link = WF_NEW(op->arena, Wf__Link, wf__link__init);
    Wf__Event *e =
        wf_event_new(op, WF__EVENT__WHAT_LINK, "%s added a link: %s", op->display,
                     r->title[0] != '\0' ? r->title : wf_arena_cut(op->arena, r->url, 300));
    Wf__AddLinkResponse *answer = WF_ANSWER(op, Wf__AddLinkResponse, wf__add_link_response__init);
    link->url = r->url;
    link->title = r->title;
    link->added_by = op->actor->name;
    e->link = link;
    answer->seq = wf_event_append(op, incident, e);
    wf_db_run(&op->s->db, "INSERT OR REPLACE INTO links VALUES(?, ?, ?, ?, ?)", "isssi",
              (int64_t)incident, r->url, r->title, op->actor->name, (int64_t)answer->seq);
}

// --- vendors' tickets ---------------------------------------------------------------------------

static void check_ticket(struct wf_op *op, const Wf__VendorTicket *t)
{
    wf_need_line(op, "vendor", t->vendor, 1, WF_NAME_MAX);
    wf_need_line(op, "ticket", t->ticket, 1, WF_TICKET_MAX);
    wf_need_line(op, "state", t->state, 1, WF_NAME_MAX);
    wf_need_url(op, "url", t->url, 0);
}

static Wf__VendorTicket *find_ticket(struct wf_op *op, uint64_t incident,
                                     const Wf__VendorTicket *named)
{
    Wf__VendorTicket *t = NULL;
    sqlite3_stmt *q = wf_db_query(
        &op->s->db, "SELECT " WF_TICKET_COLUMNS " WHERE incident = ? AND vendor = ? AND ticket = ?",
        "iss", (int64_t)incident, named->vendor, named->ticket);

    if (wf_db_next(&op->s->db, q))
        t = wf_ticket_row(op->arena, q);
    wf_db_done(q);
    return t;
}

Wf__VendorTicket *wf_ticket_row(struct wf_arena *a, sqlite3_stmt *q)
{
    Wf__VendorTicket *t = WF_NEW(a, Wf__VendorTicket, wf__vendor_ticket__init);

    t->vendor = wf_arena_text(a, wf_db_text(q, 0));
    t->ticket = wf_arena_text(a, wf_db_text(q, 1));
    t->state = wf_arena_text(a, wf_db_text(q, 2));
    t->url = wf_arena_text(a, wf_db_text(q, 3));
    t->opened_by = wf_arena_text(a, wf_db_text(q, 4));
    t->updated_at = wf_arena_time(a, sqlite3_column_int64(q, 5));
    return t;
}

static void put_ticket(struct wf_op *op, uint64_t incident, Wf__VendorTicket *t)
{
    Wf__Event *e = wf_event_new(op, WF__EVENT__WHAT_VENDOR_TICKET, "%s: ticket %s with %s is %s",
                                op->display, t->ticket, t->vendor, t->state);

    t->updated_at = wf_arena_time(op->arena, op->time);
    e->vendor_ticket = t;
    wf_event_append(op, incident, e);
    wf_db_run(&op->s->db, "INSERT OR REPLACE INTO vendor_tickets VALUES(?, ?, ?, ?, ?, ?, ?)",
              "isssssi", (int64_t)incident, t->vendor, t->ticket, t->state, t->url, t->opened_by,
              op->time);
}

static bool ticket_has_room(struct wf_op *op, uint64_t incident)
{
    struct wf_db *db = &op->s->db;

    return wf_need_room(op, "ticket",
                        wf_db_int(db, 0, "SELECT count(*) FROM vendor_tickets WHERE incident = ?",
                                  "i", (int64_t)incident),
                        wf_db_int(db, 0,
                                  "SELECT count(*) FROM vendor_tickets WHERE incident = ?"
                                  " AND opened_by = ?",
                                  "is", (int64_t)incident, op->actor->name),
                        WF_VENDOR_TICKETS_MAX);
}

void wf_ticket_add(struct wf_op *op, const Wf__AddVendorTicketRequest *r)
{
    uint64_t incident = wf_need_incident(op, r->incident_id);

    if (incident == 0 || !wf_need_message(op, "ticket", r->ticket))
        return;
    op->within = "ticket.";
    check_ticket(op, r->ticket);
    if (!wf_fits(op))
        return;
    if (find_ticket(op, incident, r->ticket)) {
        wf_refuse_at(op, WF_ALREADY_EXISTS, WF_WHY_TICKET_EXISTS, "ticket", 0,
                     "%s has ticket %s with %s already: update it", r->incident_id,
                     r->ticket->ticket, r->ticket->vendor);
        return;
    }
    if (!ticket_has_room(op, incident))
        return;
    Wf__VendorTicket *t = WF_NEW(op->arena, Wf__VendorTicket, wf__vendor_ticket__init);
    Wf__AddVendorTicketResponse *answer =
        WF_ANSWER(op, Wf__AddVendorTicketResponse, wf__add_vendor_ticket_response__init);
    t->vendor = r->ticket->vendor;
    t->ticket = r->ticket->ticket;
    t->state = r->ticket->state;
    t->url = r->ticket->url;
    t->opened_by = op->actor->name;
    put_ticket(op, incident, t);
    answer->ticket = t;
}

void wf_ticket_update(struct wf_op *op, const Wf__UpdateVendorTicketRequest *r)
{
    static const char *const fields[] = {"state", "url", NULL};
    uint64_t incident = wf_need_incident(op, r->incident_id);

    if (incident == 0 || !wf_need_message(op, "ticket", r->ticket))
        return;
    Wf__VendorTicket *t = find_ticket(op, incident, r->ticket);
    if (!t) {
        wf_refuse_at(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_TICKET, "ticket.ticket", 0,
                     "%s has no ticket \"%s\" with \"%s\": add it", r->incident_id,
                     wf_arena_cut(op->arena, r->ticket->ticket, WF_TICKET_MAX),
                     wf_arena_cut(op->arena, r->ticket->vendor, WF_NAME_MAX));
        return;
    }
    uint32_t changed = wf_update(op, &t->base, &r->ticket->base, r->update_mask, fields);
    op->within = "ticket.";
    check_ticket(op, t);
    if (!wf_fits(op) || !wf_need_change(op, changed != 0, t->ticket))
        return;
    Wf__UpdateVendorTicketResponse *answer =
        WF_ANSWER(op, Wf__UpdateVendorTicketResponse, wf__update_vendor_ticket_response__init);
    put_ticket(op, incident, t);
    answer->ticket = t;
}

// --- impact, corrections ------------------------------------------------------------------------

void wf_impact_update(struct wf_op *op, const Wf__UpdateImpactRequest *r)
{
    static const char *const fields[] = {"support_tickets", "customers_affected", NULL};
    Wf__Incident *inc = wf_incident_load(op, r->incident_id);

    if (!inc || !wf_need_message(op, "impact", r->impact))
        return;
    bool first = inc->impact == NULL;
    if (first)
        inc->impact = WF_NEW(op->arena, Wf__Impact, wf__impact__init);
    Wf__Impact *impact = inc->impact;
    uint32_t changed = wf_update(op, &impact->base, &r->impact->base, r->update_mask, fields);
    if (!wf_fits(op) || !wf_need_change(op, first || changed != 0, "the impact"))
        return;
    Wf__Event *e =
        wf_event_new(op, WF__EVENT__WHAT_IMPACT, "%s: %u support tickets, %u customers affected",
                     op->display, impact->support_tickets, impact->customers_affected);
    e->impact = impact;
    wf_event_append(op, wf_incident_number(inc->id), e);
    wf_incident_store(op, inc);
    WF_ANSWER_INCIDENT(op, inc, Wf__UpdateImpactResponse, wf__update_impact_response__init);
}

void wf_event_correct(struct wf_op *op, const Wf__CorrectEventRequest *r)
{
    uint64_t incident = wf_need_incident(op, r->incident_id);

    if (incident == 0 || !wf_need_text(op, "text", r->text, 1, WF_BODY_MAX))
        return;
    if (r->seq > INT64_MAX || wf_db_int(&op->s->db, -1, "SELECT incident FROM events WHERE seq = ?",
                                        "i", (int64_t)r->seq) != (int64_t)incident) {
        wf_refuse_at(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_EVENT, "seq", 0, "%s has no event %" PRIu64,
                     r->incident_id, r->seq);
        return;
    }
    Wf__Correction *c = WF_NEW(op->arena, Wf__Correction, wf__correction__init);
    Wf__Event *e =
        wf_event_new(op, WF__EVENT__WHAT_CORRECTION, "%s corrected event %" PRIu64 ": %s",
                     op->display, r->seq, wf_arena_cut(op->arena, r->text, 300));
    Wf__CorrectEventResponse *answer =
        WF_ANSWER(op, Wf__CorrectEventResponse, wf__correct_event_response__init);
    c->seq = r->seq;
    c->text = r->text;
    e->correction = c;
    answer->seq = wf_event_append(op, incident, e);
    wf_db_run(&op->s->db, "INSERT OR REPLACE INTO corrections VALUES(?, ?)", "ii", (int64_t)r->seq,
              (int64_t)answer->seq);
}
