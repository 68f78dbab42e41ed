// SPDX-License-Identifier: Apache-2.0
#include "query/notifications/briefing.h"

#include <string.h>

#include "base/text/words.h"
#include "domain/pager/alert_kind.h"
#include "domain/pager/suggested_severity.h"
#include "proto/names.h"
#include "state/auth/grants.h"
#include "state/core/db/rows.h"
#include "state/core/events/events.h"
#include "state/core/private_texts.h"
#include "state/core/queries/reader.h"
#include "state/core/resources/display_names.h"
#include "query/incident/assigned_tasks.h"
#include "state/incident/incident.h"
#include "state/incident/sitrep.h"
#include "state/alerts/alerts.h"
#include "state/responders/command_handover.h"
#include "state/contact_methods/contacts.h"
#include "state/outbox/outbox.h"
#include "state/alerts/alert_notes.h"
#include "query/outages/link_outage.h"
#include "state/responders/summons.h"

static bool is_suspended(struct wf_state_reader *r, uint64_t link)
{
    struct wf_arena *a = &r->arena;
    const Wf__Page *p = wf_outbox_read(r->db, a, (int64_t)link);
    bool suspended = !p || wf_orphaned(r->db, wf_contact_id(a, (int64_t)p->contact));

    for (size_t i = 0; !suspended && i < p->n_attempts; i++)
        suspended = wf_orphaned(r->db, wf_grant_id(a, WF_GRANT_PROVIDER, p->attempts[i]->provider));
    return suspended;
}

static const char *user_name(struct wf_state_reader *r, const char *user)
{
    return *user ? wf_display_name_of(r->db, &r->arena, "user", user) : "";
}

// True if the incident has had that call link at some time.
static bool has_had_call(struct wf_state_reader *r, const char *incident_id, const char *url)
{
    enum { CHANGES_SEARCHED = 50 };
    int64_t seqs[CHANGES_SEARCHED];
    size_t n = wf_rows_numbers(
        r->db,
        wf_db_query(
            r->db, "SELECT seq FROM events WHERE incident = ? AND kind IN (?, ?) ORDER BY seq DESC",
            "iii", (int64_t)wf_incident_number(incident_id), (int64_t)WF__EVENT__WHAT_DECLARED,
            (int64_t)WF__EVENT__WHAT_UPDATED),
        seqs, CHANGES_SEARCHED);

    for (size_t i = 0; i < n; i++) {
        const Wf__Event *e = wf_event_read(r->db, &r->arena, (uint64_t)seqs[i]);
        const Wf__Incident *then = !e                                         ? NULL
                                   : e->what_case == WF__EVENT__WHAT_DECLARED ? e->declared
                                   : e->what_case == WF__EVENT__WHAT_UPDATED  ? e->updated
                                                                              : NULL;
        if (then && strcmp(then->call_url, url) == 0)
            return true;
    }
    return false;
}

// A request copies its incident's call link, which may have moved since. A link of its own stays.
static const char *call_of(struct wf_state_reader *r, const Wf__Alert *request,
                           const Wf__Incident *inc)
{
    const char *own = request->signal->url;

    if (!*inc->call_url || strcmp(own, inc->call_url) == 0)
        return own;
    return !*own || has_had_call(r, request->incident_id, own) ? inc->call_url : own;
}

static void add_incident(struct wf_state_reader *r, const Wf__Alert *m, const Wf__Incident *inc,
                         struct wf_briefing *out)
{
    uint64_t number = wf_incident_number(inc->id);
    Wf__Event *e = wf_sitrep_current(r->db, &r->arena, number);

    out->incident = inc;
    out->holders = wf_arena_calloc(&r->arena, inc->n_roles, sizeof *out->holders);
    for (size_t i = 0; i < inc->n_roles; i++)
        out->holders[i] = user_name(r, inc->roles[i]->holder);
    if (!*m->service)
        out->call_url = call_of(r, m, inc);
    if (!e)
        return;
    // An incident that has just been opened to everyone still has placeholders in some events.
    wf_private_reveal(r->db, &r->arena, "", number, &e->base);
    out->sitrep = e->sitrep;
}

// An integration's note has the ID of its key as the author.
static const char *actor_name(struct wf_state_reader *r, const char *actor)
{
    return wf_id_number("key-", actor) != 0 ? "An integration" : user_name(r, actor);
}

static void name_authors(struct wf_state_reader *r, struct wf_earlier_note *notes, size_t n)
{
    for (size_t i = 0; i < n; i++)
        notes[i].author =
            wf_text_or(notes[i].note->on_behalf_of, actor_name(r, notes[i].note->author));
}

// Somebody who may not read the notes still learns that there are some.
static void add_notes(struct wf_state_reader *r, const Wf__Alert *m, bool may_read,
                      struct wf_briefing *out)
{
    out->noted_alert = m->id;
    out->n_own_notes = wf_own_notes(r, m, out->own_notes, may_read ? WF_BRIEFING_OWN_NOTES : 0,
                                    &out->all_own_notes);
    out->n_notes = may_read ? wf_earlier_notes(r, m, out->notes, WF_BRIEFING_NOTES) : 0;
    name_authors(r, out->own_notes, out->n_own_notes);
    name_authors(r, out->notes, out->n_notes);
}

// A move also leaves the alert's key in that table.
static const char *routed_from(struct wf_state_reader *r, const Wf__Alert *m)
{
    const char *service =
        m->moved
            ? NULL
            : wf_rows_text(r->db, &r->arena,
                           wf_db_query(r->db,
                                       "SELECT substr(service, 1, instr(service || '/', '/') - 1)"
                                       " FROM routed WHERE alert = ?",
                                       "i", wf_alert_number(m->id)));

    return service && strcmp(service, m->service) != 0
               ? wf_display_name_of(r->db, &r->arena, "service", service)
               : NULL;
}

// A move or reassignment relieves everybody, so the others have got the alert since the last one.
static void add_handover(struct wf_state_reader *r, const Wf__Alert *m, struct wf_briefing *out)
{
    out->routed_from = routed_from(r, m);
    if (*m->moved_by)
        out->mover = (struct wf_handover_actor){m->moved_by, actor_name(r, m->moved_by)};
    for (size_t i = 0; i < m->n_people && !out->reassigner.user; i++) {
        const Wf__PageReason *why = m->people[i]->relieved ? NULL : m->people[i]->reason;
        if (why && *why->reassigned_by)
            out->reassigner =
                (struct wf_handover_actor){why->reassigned_by, actor_name(r, why->reassigned_by)};
    }
}

static void add_outage(struct wf_state_reader *r, struct wf_page_link link, const Wf__Delivery *d,
                       const Wf__Alert *subject, struct wf_briefing *out)
{
    const Wf__Alert *m = d->alert;

    out->outage = wf_link_outage_of_page(
        r, &(struct wf_link_subject){
               .user = d->page->user,
               .alert = *m->service && !wf_alert_question(m) ? subject : nullptr,
               .incident = out->incident,
               .offers_command = m->for_commander || m->kind == WF__ALERT_KIND__HANDOFF,
               .cause_id = link.cause_id ? link.cause_id : "",
               .asked_about = wf_alert_question(m) && m->worded_from ? m->worded_from->id : ""});
}

static int brief_notice(struct wf_state_reader *r, struct wf_page_link link, const Wf__Page *notice,
                        struct wf_briefing *out, struct wf_err *err)
{
    *out = (struct wf_briefing){.personal = link.personal,
                                .needs_login = !link.personal || is_suspended(r, link.page)};
    if (!out->needs_login)
        out->outage = wf_link_outage_of_notice(r, notice);
    return wf_reader_finish(r, WF_OK, err);
}

static int brief(struct wf_state_reader *r, struct wf_page_link link, const Wf__Delivery *d,
                 struct wf_briefing *out, struct wf_err *err)
{
    if (!d->alert)
        return brief_notice(r, link, d->page, out, err);
    struct wf_arena *a = &r->arena;
    // The delivery's alert has the source's latest text, but occurrences are compared by their first.
    const Wf__Alert *subject = d->alert->for_commander
                                   ? wf_commander_subject(r->db, a, d->alert)
                                   : wf_alert_read(r->db, a, (int64_t)d->page->alert);
    const Wf__Incident *inc =
        wf_incident_read(r->db, a, wf_incident_number(d->alert->incident_id), false);
    bool trusted = link.personal && !is_suspended(r, link.page);

    inc = inc ? wf_incident_survivor(r->db, a, inc) : NULL;
    *out = (struct wf_briefing){.personal = link.personal,
                                .needs_login = inc && (!trusted || wf_is_private(inc)),
                                .call_url = *d->alert->service ? "" : d->alert->signal->url,
                                .severity = wf_suggested_severity(subject)};
    if (inc && !out->needs_login)
        add_incident(r, d->alert, inc, out);
    out->offer = wf_offered_role(a, d->alert, out->incident, d->page->user);
    if (out->incident)
        out->n_tasks = wf_assigned_tasks_in(r->db, a, inc, d->page->user, &out->tasks);
    if (subject && d->service)
        add_notes(r, subject, trusted && !d->service->runbooks_need_login, out);
    add_handover(r, d->alert, out);
    if (trusted)
        add_outage(r, link, d, subject, out);
    return wf_reader_finish(r, WF_OK, err);
}

// Without a pin, each of an outage's thousands of lookups would lock and unlock the file.
int wf_state_briefing(struct wf_state_reader *r, struct wf_page_link link, const Wf__Delivery *d,
                      struct wf_briefing *out, struct wf_err *err)
{
    struct wf_state_view view;

    if (wf_state_reader_pinned(r))
        return brief(r, link, d, out, err);
    int rc = wf_state_reader_pin(r, &view, err);
    if (rc == WF_OK)
        rc = brief(r, link, d, out, err);
    wf_state_reader_unpin(r);
    return rc;
}
