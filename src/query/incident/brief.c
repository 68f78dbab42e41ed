// SPDX-License-Identifier: Apache-2.0
#include "query/incident/brief.h"

#include <string.h>

#include "base/limits/state.h"
#include "query/outages/outage_summary.h"
#include "query/outages/shared_place.h"
#include "state/core/events/events.h"
#include "state/core/queries/reader.h"
#include "state/customers/summary.h"
#include "state/customers/unreached.h"
#include "state/incident/duplicates.h"
#include "state/incident/membership.h"
#include "state/incident/notes.h"
#include "state/postmortems/actions.h"
#include "state/responders/muster.h"
#include "query/outages/outage.h"
#include "state/responders/participants.h"
#include "state/services/service_changes.h"
#include "state/outages/symptoms.h"
#include "query/incident/alert_timeline.h"

enum {
    TIMELINE_LINES = 20,
    TIMELINE_EVENTS =
        200, // read for those lines, because repeated edits of the post-mortem have one line
};

static void tickets(struct wf_db *db, struct wf_arena *a, int64_t incident, Wf__GetBriefResponse *b)
{
    b->vendor_tickets = wf_arena_alloc(a, WF_VENDOR_TICKETS_MAX * sizeof(void *));
    sqlite3_stmt *q =
        wf_db_query(db, "SELECT " WF_TICKET_COLUMNS " WHERE incident = ? ORDER BY vendor, ticket",
                    "i", incident);
    while (b->n_vendor_tickets < WF_VENDOR_TICKETS_MAX && wf_db_next(db, q))
        b->vendor_tickets[b->n_vendor_tickets++] = wf_ticket_row(a, q);
    wf_db_done(q);
}

static void links(struct wf_db *db, struct wf_arena *a, int64_t incident, Wf__GetBriefResponse *b)
{
    b->links = wf_arena_alloc(a, WF_LINKS_MAX * sizeof(void *));
    sqlite3_stmt *q =
        wf_db_query(db, "SELECT url, title, added_by FROM links WHERE incident = ? ORDER BY seq",
                    "i", incident);
    while (b->n_links < WF_LINKS_MAX && wf_db_next(db, q)) {
        Wf__Link *l = WF_NEW(a, Wf__Link, wf__link__init);
        l->url = wf_arena_text(a, wf_db_text(q, 0));
        l->title = wf_arena_text(a, wf_db_text(q, 1));
        l->added_by = wf_arena_text(a, wf_db_text(q, 2));
        b->links[b->n_links++] = l;
    }
    wf_db_done(q);
}

// The console saves a post-mortem while it is typed.
static bool is_repeated_edit(const Wf__Event *e, const Wf__Event *next)
{
    return e->what_case == WF__EVENT__WHAT_POSTMORTEM && strcmp(e->text, next->text) == 0;
}

static void timeline(struct wf_db *db, struct wf_arena *a, int64_t incident,
                     Wf__GetBriefResponse *b)
{
    Wf__Event *events[TIMELINE_LINES + 1]; // one more, to find out whether there are more
    size_t n = 0, read = 0;
    sqlite3_stmt *q =
        wf_db_query(db, "SELECT seq FROM events WHERE incident = ? ORDER BY seq DESC LIMIT ?", "ii",
                    incident, (int64_t)TIMELINE_EVENTS);

    for (; n <= TIMELINE_LINES && wf_db_next(db, q); read++) {
        struct wf_arena_mark mark = wf_arena_here(a);
        Wf__Event *e = wf_event_read(db, a, (uint64_t)sqlite3_column_int64(q, 0));
        if (e && !(n > 0 && is_repeated_edit(e, events[n - 1])))
            events[n++] = e;
        else
            wf_arena_back(a, mark);
    }
    wf_db_done(q);
    b->timeline_cut = n > TIMELINE_LINES || read == TIMELINE_EVENTS;
    n = n > TIMELINE_LINES ? TIMELINE_LINES : n;
    b->timeline = wf_arena_alloc(a, n * sizeof(void *));
    while (n-- > 0) // oldest first
        b->timeline[b->n_timeline++] = wf_event_timeline_line(a, events[n]);
}

static void outage(struct wf_state_reader *r, uint64_t incident, Wf__GetBriefResponse *b)
{
    WF_SCOPED_SAMPLER(sampler, r->db, &r->arena);

    b->outage_summary = wf_outage_summary_sampled(r, &sampler, incident);
    b->shared_place = wf_shared_place_offer(&sampler, incident);
    b->n_outages = wf_outages_of_incident(r->db, &r->arena, incident, &b->outages);
    wf_outages_count_unknown(&sampler, b->outages, b->n_outages);
}

void wf_brief_fill(struct wf_state_reader *r, uint64_t incident, Wf__GetBriefResponse *b)
{
    struct wf_db *db = r->db;
    struct wf_arena *a = &r->arena;
    struct wf_unreached unreached = wf_unreached_of(db, a, b->incident);

    b->unreached = unreached.all;
    b->n_unreached = unreached.n;
    b->unreached_cut = unreached.cut;
    b->n_members = wf_incident_members(db, a, b->incident, &b->members);
    b->customers = wf_customer_summary(db, a, b->incident);
    b->n_tasks = wf_tasks_described(db, a, incident, &b->tasks);
    b->n_merged_responders = wf_merged_responders(db, a, b->incident, &b->merged_responders);
    tickets(db, a, (int64_t)incident, b);
    links(db, a, (int64_t)incident, b);
    b->n_changes = wf_changes_of_incident(db, a, incident, &b->changes);
    wf_muster_brief(db, a, incident, b);
    const struct wf_participants people = wf_participants_of(db, a, b->incident);
    b->participants = people.all;
    b->n_participants = people.n;
    outage(r, incident, b);
    b->n_place_holds = wf_place_holds_shown(db, a, incident, &b->place_holds);
    timeline(db, a, (int64_t)incident, b);
    b->n_alert_timeline =
        wf_timeline_of_alerts(db, a, wf_arena_printf(a, "INC-%llu", (unsigned long long)incident),
                              b->outages, b->n_outages, &b->alert_timeline);
}
