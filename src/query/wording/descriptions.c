// SPDX-License-Identifier: Apache-2.0
#include "query/wording/descriptions.h"

#include <string.h>
#include <sys/param.h>

#include "base/limits/delivery.h"
#include "domain/pager/secret_header.h"
#include "domain/wording/filter.h"
#include "domain/wording/team_pages.h"
#include "proto/fields.h"
#include "proto/time.h"
#include "state/core/queries/audience.h"
#include "state/core/events/events.h"
#include "state/core/queries/reader.h"
#include "query/wording/request_title.h"
#include "query/wording/shared_ticket.h"
#include "state/outbox/not_notified.h"
#include "domain/wording/alerts.h"
#include "domain/wording/consequences.h"
#include "domain/wording/times.h"
#include "state/auth/users.h"

struct walk {
    struct wf_audience *to;
    struct wf_archive_cursor archive;
};

static const Wf__Event *described_event(struct walk *w, uint64_t seq)
{
    Wf__Event *e = seq != 0 ? wf_event_read_with(&w->archive, w->to->arena, seq) : NULL;

    if (e)
        wf_describe_event(w->to, e);
    return e;
}

static void describe_proof_line(struct walk *w, Wf__ProofLine *line)
{
    const Wf__Event *e = described_event(w, line->seq);

    line->description = e ? e->description : line->text;
}

static void describe_timeline_line(struct walk *w, Wf__TimelineLine *line)
{
    const Wf__Event *e = described_event(w, line->seq);

    wf_describe_timeline_line(w->to, line, e);
    if (!e || !e->actor || e->actor->role == WF__ROLE__INGEST || *line->actor_name)
        return;
    w->to->seq = e->seq;
    const char *name = e->actor->kind == WF__ACTOR_KIND__NODE
                           ? "Watchfire"
                           : w->to->display_name(w->to->ctx, e->actor->name);
    w->to->seq = 0;
    if (!name || !(line->actor_name = wf_arena_copy(w->to->arena, name, strlen(name))))
        line->actor_name = line->actor;
}

// The audit log has described the entry in UTC. Describing it again would bring a hidden secret back.
static void describe_audit_entry(struct walk *w, Wf__AuditEntry *entry)
{
    if (!strstr(entry->description, WF_HIDDEN) && !strstr(entry->message, WF_HIDDEN))
        wf_describe_audit_entry(w->to, entry, described_event(w, entry->seq));
}

static void describe_event(struct walk *w, Wf__Event *e)
{
    if (wf_event_probe(e))
        wf_probe_hide_headers(w->to->arena, wf_event_probe(e));
    wf_describe_event(w->to, e);
}

// Only incidents have long texts, in which the reader needs to be shown the passage.
static void describe_hit(struct walk *w, Wf__SearchHit *hit)
{
    describe_event(w, hit->event);
    hit->description = *hit->event->incident_id ? hit->snippet : hit->event->description;
}

static void describe_person(struct walk *w, Wf__PagedPerson *person)
{
    person->why_description = person->reason ? wf_describe_page_reason(w->to, person->reason)
                                             : wf_describe_reason(w->to, person->why);
    if (person->expected)
        wf_describe_expected_page(w->to, person->expected);
    if (person->not_notified)
        person->not_notified->description = wf_describe_not_notified(w->to, person->not_notified);
}

// False for a type without text of its own.
static bool describe_own(struct walk *w, ProtobufCMessage *m)
{
    const ProtobufCMessageDescriptor *type = m->descriptor;
    Wf__Contact *contact = (void *)m;

    if (type == &wf__event__descriptor)
        describe_event(w, (Wf__Event *)m);
    else if (type == &wf__search_hit__descriptor)
        describe_hit(w, (Wf__SearchHit *)m);
    else if (type == &wf__proof_line__descriptor)
        describe_proof_line(w, (Wf__ProofLine *)m);
    else if (type == &wf__audit_entry__descriptor)
        describe_audit_entry(w, (Wf__AuditEntry *)m);
    else if (type == &wf__timeline_line__descriptor)
        describe_timeline_line(w, (Wf__TimelineLine *)m);
    else if (type == &wf__paged_person__descriptor)
        describe_person(w, (Wf__PagedPerson *)m);
    else if (type == &wf__team_page__descriptor)
        ((Wf__TeamPage *)m)->description = wf_describe_team_page(w->to, (Wf__TeamPage *)m);
    else if (type == &wf__contact__descriptor)
        contact->last_result_description = wf_describe_delivery(w->to, contact->last_result);
    else if (type == &wf__risk__descriptor)
        wf_describe_risk(w->to, (Wf__Risk *)m);
    else if (type == &wf__consequence__descriptor)
        wf_describe_consequence(w->to, (Wf__Consequence *)m);
    else if (type == &wf__conflict__descriptor)
        wf_describe_conflict(w->to, (Wf__Conflict *)m);
    else if (type == &wf__grant__descriptor)
        wf_describe_grant(w->to, (Wf__Grant *)m);
    else
        return type == &wf__signal__descriptor; // has no such text, and may have many labels
    return true;
}

void wf_timeline_sort(Wf__TimelineLine **lines, size_t n)
{
    for (size_t i = 1; i < n; i++) {
        Wf__TimelineLine *line = lines[i];
        size_t k = i;
        for (; k > 0 && wf_timestamp_ms(lines[k - 1]->at) > wf_timestamp_ms(line->at); k--)
            lines[k] = lines[k - 1];
        lines[k] = line;
    }
}

// True if most of the first shift, or of the first days of irregular shifts, is at night in that zone.
static bool is_night(const struct wf_time_zone *zone, const Wf__ShiftSeries *s)
{
    enum { MINUTE = 60000, HOUR = 60 * MINUTE, DAY = 24 * HOUR, EVENING = 22, MORNING = 7 };
    wf_unix_ms from = wf_timestamp_ms(s->starts_at);
    int64_t length = s->daily_minutes ? (int64_t)s->daily_minutes * MINUTE
                                      : MIN(wf_timestamp_ms(s->ends_at) - from, 2 * (int64_t)DAY);
    wf_unix_ms local = wf_time_in_zone(zone, from).shifted;
    int balance = 0;

    for (wf_unix_ms t = local; zone->name && t < local + length; t += HOUR / 2)
        balance += t % DAY / HOUR >= EVENING || t % DAY / HOUR < MORNING ? 1 : -1;
    return balance > 0;
}

// Only this step can look up time zones. It moves those for whom it is night to the end of their group.
static void rank_by_night(struct walk *w, Wf__ListCoverCandidatesResponse *r)
{
    Wf__CoverCandidate **list = r->candidates;

    for (size_t i = 0; r->shifts && i < r->n_candidates; i++) {
        Wf__CoverCandidate *c = list[i];
        const char *zone = wf_user_zone(w->archive.db, w->to->arena, c->user);
        size_t k = i;
        c->night = is_night(&(struct wf_time_zone){zone, w->to->zone.lookup}, r->shifts);
        for (; k > 0 && !c->night && list[k - 1]->night && list[k - 1]->free == c->free &&
               !list[k - 1]->n_conflicts == !c->n_conflicts;
             k--)
            list[k] = list[k - 1];
        list[k] = c;
    }
}

// NOLINTNEXTLINE(misc-no-recursion): the API's messages do not contain themselves
static void describe(struct walk *w, ProtobufCMessage *m)
{
    if (m->descriptor == &wf__alert__descriptor) {
        wf_describe_alert(w->to, (Wf__Alert *)m);
        wf_request_name_incident(w->archive.db, w->to->arena, (Wf__Alert *)m, true);
    }
    if (m->descriptor == &wf__action__descriptor)
        wf_warn_of_shared_ticket(w->archive.db, w->to->arena, (Wf__Action *)m);
    if (m->descriptor == &wf__postmortem__descriptor)
        wf_timeline_sort(((Wf__Postmortem *)m)->timeline, ((Wf__Postmortem *)m)->n_timeline);
    if (m->descriptor == &wf__get_brief_response__descriptor)
        wf_timeline_sort(((Wf__GetBriefResponse *)m)->timeline,
                         ((Wf__GetBriefResponse *)m)->n_timeline);
    if (m->descriptor == &wf__list_cover_candidates_response__descriptor)
        rank_by_night(w, (Wf__ListCoverCandidatesResponse *)m);
    if (describe_own(w, m))
        return;
    for (struct wf_field_iter it = wf_fields_of(m); wf_field_next(&it);)
        if (it.nested)
            describe(w, it.nested);
}

bool wf_state_describe(struct wf_state_reader *r, struct wf_arena *arena, ProtobufCMessage *m,
                       struct wf_time_zone zone)
{
    struct wf_state_audience audience;
    struct walk w = {wf_state_audience_init(&audience, r->db, arena ? arena : &r->arena),
                     {.db = r->db}};

    w.to->zone = zone;
    describe(&w, m);
    wf_archive_close(&w.archive);
    return w.to->has_time;
}

void wf_state_describe_finding(struct wf_state_reader *r, struct wf_arena *arena,
                               enum wf_problem_code code, const Wf__MessageFacts *values,
                               Wf__DoctorFinding *finding)
{
    struct wf_state_audience audience;

    wf_describe_finding(wf_state_audience_init(&audience, r->db, arena), code, values, finding);
}

const char *wf_state_provider_title(struct wf_state_reader *r, struct wf_arena *arena,
                                    const char *name)
{
    return *name ? wf_arena_text(arena, wf_display_name_of(r->db, arena, "provider", name)) : "";
}

void wf_state_explain_waits(struct wf_state_reader *r, struct wf_arena *arena, Wf__Alert *alert)
{
    wf_not_notified_fill(r->db, arena, alert, &(int){WF_NOT_NOTIFIED_ROWS});
    // This node may not have applied the latest pages, so it cannot say that somebody never got one.
    for (size_t i = 0; i < alert->n_people; i++)
        if (!alert->people[i]->rules_done_at)
            alert->people[i]->not_notified = NULL;
}
