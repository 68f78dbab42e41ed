// SPDX-License-Identifier: Apache-2.0
#include "state/responders/team_pages.h"

#include <string.h>
#include <sys/param.h>

#include "base/assert.h"
#include "base/limits/delivery.h"
#include "domain/pager/delivery/channel.h"
#include "domain/wording/page_facts.h"
#include "domain/wording/team_pages.h"
#include "proto/time.h"
#include "state/core/db/rows.h"
#include "state/core/due.h"
#include "state/core/hooks.h"
#include "state/core/resources/things.h"
#include "state/incident/incident.h"
#include "state/incident/membership.h"
#include "state/escalation/escalation_parts.h"
#include "state/responders/muster.h"
#include "state/escalation/person_state.h"
#include "state/responders/team_choice.h"
#include "state/contact_methods/contacts.h"
#include "state/outbox/outbox.h"
#include "state/outbox/stood_down.h"
#include "state/contact_methods/quiet_contact.h"

enum { WAIT_MS = WF_TEAM_WAIT_MINUTES * 60 * 1000, STAND_DOWNS_PER_TICK = 50, MESSAGE_SHOWN = 120 };

// --- choosing -----------------------------------------------------------------------------------

struct drill_filter {
    struct wf_op *op;
    const Wf__Incident *inc;
};

static bool takes_part(void *ctx, const char *user)
{
    const struct drill_filter *f = ctx;

    return f->op->s->hooks->drill_may_call(f->op, f->inc, user);
}

// The question's team is NULL if it has been deleted.
static struct wf_team_question question_about(struct drill_filter *f, const char *team,
                                              const char *caller, Wf__Urgency urgency)
{
    struct wf_op *op = f->op;

    op->work++;
    return (struct wf_team_question){
        .db = &op->s->db,
        .arena = op->arena,
        .team = (Wf__Team *)wf_thing_find(&op->s->db, op->arena, &wf_kind_team, team),
        .caller = caller,
        .at = op->time,
        .urgency = urgency,
        .may_page = f->inc && f->inc->drill ? takes_part : NULL,
        .ctx = f};
}

void wf_team_targets_add(struct wf_team_targets *teams, const char *name, bool everybody)
{
    size_t i = 0;

    while (i < teams->n && strcmp(teams->name[i], name) != 0)
        i++;
    WF_ASSERT(i < WF_TARGETS_MAX);
    teams->n += i == teams->n;
    teams->name[i] = name;
    teams->everybody[i] |= everybody;
}

static void add_people(struct wf_op *op, struct wf_chosen *c, const struct wf_chosen *more)
{
    for (size_t from = 0, to = 0; from < more->n; from = to) {
        while (to < more->n && more->why[to] == more->why[from])
            to++;
        wf_choose_targets(&op->s->db, op->arena, c, more->user + from, to - from, more->why[from]);
    }
    if (!c->lacks)
        c->lacks = more->lacks;
}

void wf_team_targets_choose(struct wf_op *op, struct wf_team_targets *teams,
                            const Wf__Incident *inc, Wf__Urgency urgency, struct wf_chosen *c)
{
    struct drill_filter filter = {op, inc};

    for (size_t i = 0; i < teams->n; i++) {
        struct wf_team_question q =
            question_about(&filter, teams->name[i], op->actor->name, urgency);
        struct wf_chosen people = {0};
        WF_ASSERT(q.team);
        q.everybody = teams->everybody[i];
        Wf__TeamPage *page = wf_team_choose(&q, &people);
        if (urgency == WF__URGENCY__LOW)
            page->other_members = 0;
        teams->pages = wf_arena_grow(op->arena, teams->pages, i, page);
        add_people(op, c, &people);
    }
}

static void set_timer(struct wf_op *op, const Wf__Alert *m, wf_unix_ms at)
{
    wf_due_set(op, WF_DUE_TEAM_PAGES, wf_due_id(op, wf_alert_number(m->id)), at);
}

void wf_team_pages_begin(struct wf_op *op, Wf__Alert *m, const struct wf_team_targets *teams)
{
    m->team_pages = teams->pages;
    m->n_team_pages = teams->n;
    if (teams->n > 0)
        set_timer(op, m, wf_when(op) + WAIT_MS);
}

void wf_team_pages_look(struct wf_op *op, const Wf__Alert *m)
{
    if (m->n_team_pages > 0)
        set_timer(op, m, op->time);
}

void wf_team_pages_unreached(struct wf_op *op, const char *number)
{
    if (wf_due_at(&op->s->db, WF_DUE_TEAM_PAGES, number) != 0)
        wf_due_set(op, WF_DUE_TEAM_PAGES, number, op->time);
}

// --- the rest of the team -----------------------------------------------------------------------

// Returns when the team stops waiting for a person on call. That may be in the past.
static wf_unix_ms end_of_turn(struct wf_op *op, const Wf__Alert *m, const Wf__PagedPerson *p)
{
    if (!p || !p->paged_at || p->unreachable)
        return op->time;
    if (p->reason && p->reason->step > 0) // the escalation policy has gone on, and paged them again
        return MIN(wf_timestamp_ms(p->paged_at), op->time);
    if (p->answer == WF__ANSWER__ESCALATE)
        return MIN(wf_timestamp_ms(p->answered_at), op->time);
    wf_unix_ms deadline = wf_timestamp_ms(p->paged_at) + WAIT_MS;
    enum wf_pages_fate fate =
        p->answer ? WF_FATE_ARRIVED : wf_alert_fate(&op->s->db, op->arena, m, p, op->time);
    return fate == WF_FATE_FAILED || fate == WF_FATE_FAILING ? MIN(deadline, op->time) : deadline;
}

static wf_unix_ms end_of_wait(struct wf_op *op, const Wf__Alert *m, const Wf__TeamPage *page)
{
    wf_unix_ms end = 0;

    for (size_t i = 0; i < page->n_users; i++) {
        wf_unix_ms own = end_of_turn(op, m, wf_alert_person(m, page->users[i]));
        end = MAX(end, own);
    }
    return end;
}

// Returns the reason of the team's first people, which says who has asked for them.
static const Wf__PageReason *first_reason(const Wf__Alert *m, const Wf__TeamPage *page)
{
    for (size_t i = 0; i < page->n_users; i++) {
        const Wf__PagedPerson *p = wf_alert_person(m, page->users[i]);
        if (p && p->reason && (*p->reason->requested_by || *p->reason->reassigned_by))
            return p->reason;
    }
    return NULL;
}

static void page_people(struct wf_op *op, struct wf_alert *a, const Wf__Incident *inc,
                        const struct wf_chosen *people, wf_unix_ms meant)
{
    const char *caller = op->display;

    op->display = "Watchfire";
    wf_incident_admit(op, inc, people->user, people->n);
    op->display = caller;
    wf_alert_come_to(op, a, people, !a->service, meant);
}

// Pages the members who have not responded, and are not being paged. False if the team has nobody to add.
static bool page_rest(struct wf_op *op, struct wf_alert *a, Wf__TeamPage *page, wf_unix_ms meant)
{
    const Wf__Alert *m = a->m;
    const Wf__PageReason *first = first_reason(m, page);
    const char *requested_by = first ? first->requested_by : "";
    const char *reassigned_by = first ? first->reassigned_by : "";
    struct drill_filter filter = {
        op, a->service ? NULL
                       : wf_incident_read(&op->s->db, op->arena, wf_incident_number(m->incident_id),
                                          false)};
    struct wf_team_question q =
        question_about(&filter, page->team, a->service ? reassigned_by : requested_by, m->urgency);
    struct wf_chosen members = {0}, rest = {0};
    const Wf__TeamPage before = *page;

    if (q.team)
        wf_team_choose_members(&q, &members);
    const char **users = wf_arena_calloc(op->arena, before.n_users + members.n + 1, sizeof *users);
    const char **idle = wf_arena_calloc(op->arena, members.n + 1, sizeof *idle);
    size_t n_idle = 0;
    for (size_t i = 0; i < before.n_users; i++)
        users[i] = before.users[i];
    page->users = users;
    for (size_t i = 0; i < members.n; i++) {
        const Wf__PagedPerson *p = wf_alert_person(m, members.user[i]);
        if (p && p->answer && !p->relieved)
            continue;
        if (!wf_team_page_has(&before, members.user[i]))
            users[page->n_users++] = members.user[i];
        if (!p || p->relieved)
            idle[n_idle++] = members.user[i];
    }
    if (n_idle > 0) {
        wf_choose_targets(&op->s->db, op->arena, &rest, idle, n_idle,
                          WF_PAGE_REASON(op->arena, TEAM_MEMBER, .name = page->team,
                                         .team = page->team, .requested_by = requested_by,
                                         .reassigned_by = reassigned_by));
        page_people(op, a, filter.inc, &rest, meant);
    }
    if (page->scope == WF__TEAM_PAGE_SCOPE__ON_CALL && page->n_users > before.n_users) {
        page->scope = WF__TEAM_PAGE_SCOPE__ESCALATED;
        page->other_members = 0;
    }
    return n_idle > 0 || page->n_users > before.n_users;
}

// --- acceptances --------------------------------------------------------------------------------

// Returns who has accepted for the team, or "".
static const char *who_accepts(struct wf_op *op, const Wf__Alert *m, const Wf__TeamPage *page)
{
    const Wf__PagedPerson *known = wf_alert_person(m, page->accepted_by);

    if (known && known->answer == WF__ANSWER__ACKNOWLEDGE)
        return known->user;
    const Wf__Team *team =
        (Wf__Team *)wf_thing_find(&op->s->db, op->arena, &wf_kind_team, page->team);
    for (size_t i = 0; i < m->n_people; i++) {
        const Wf__PagedPerson *p = m->people[i];
        if (p->answer == WF__ANSWER__ACKNOWLEDGE &&
            (wf_team_page_has(page, p->user) ||
             (!p->paged_at && strcmp(p->user, m->requested_by) != 0 &&
              wf_is_team_member(team, p->user))))
            return p->user;
    }
    return "";
}

// True if somebody has accepted the other request for the team since that time, or its on-call in person.
static bool accepted_since(const Wf__Alert *other, const Wf__TeamPage *page, wf_unix_ms since)
{
    for (size_t i = 0; i < other->n_people; i++) {
        const Wf__PagedPerson *p = other->people[i];
        if (p->answer != WF__ANSWER__ACKNOWLEDGE || wf_timestamp_ms(p->answered_at) < since)
            continue;
        if (wf_team_page_has(page, p->user))
            return true;
        for (size_t k = 0; k < other->n_team_pages; k++)
            if (strcmp(other->team_pages[k]->team, page->team) == 0 &&
                strcmp(other->team_pages[k]->accepted_by, p->user) == 0)
                return true;
    }
    return false;
}

// An impatient commander asks twice, and the team answers only one of the requests.
static bool has_joined_meanwhile(struct wf_op *op, const struct wf_alert *a,
                                 const Wf__TeamPage *page)
{
    int64_t calls[WF_LINKED_MAX];
    size_t n = a->service || !*a->m->incident_id
                   ? 0
                   : wf_muster_calls(&op->s->db, a->m->incident_id, calls);
    bool joined = false;

    for (size_t i = 0; i < n && !joined; i++) {
        struct wf_arena_mark mark = wf_arena_here(op->arena);
        const Wf__Alert *other = wf_alert_read(&op->s->db, op->arena, calls[i]);
        joined = other && accepted_since(other, page, wf_timestamp_ms(a->m->triggered_at));
        wf_arena_back(op->arena, mark);
    }
    op->work++;
    return joined;
}

// Returns a team of the person that has accepted, if the request needs the person for nothing else; or NULL.
static const Wf__TeamPage *covering_team(const Wf__Alert *m, const Wf__PagedPerson *p)
{
    const Wf__TeamPage *found = NULL;

    if (p->answer || p->relieved || !p->reason || !*p->reason->team)
        return NULL;
    for (size_t i = 0; i < m->n_team_pages; i++) {
        const Wf__TeamPage *page = m->team_pages[i];
        if (!wf_team_page_has(page, p->user))
            continue;
        if (!*page->accepted_by)
            return NULL;
        found = page;
    }
    return found;
}

// Tells the person where the request has reached them. After only a phone call, that is their quietest method.
static void tell_to_stand_down(struct wf_op *op, const struct wf_alert *a, const char *user,
                               const Wf__TeamPage *page)
{
    const Wf__Alert *m = a->m;
    const struct wf_notice notice = {
        .kind = WF__NOTICE_KIND__TEAM_REQUEST_ACCEPTED,
        .text = wf_arena_printf(op->arena, "%s no longer needs you", m->id),
        .facts = {.user = page->accepted_by,
                  .id = m->id,
                  .other_id = m->incident_id,
                  .text = wf_shorten(op->arena, m->signal->summary, MESSAGE_SHOWN),
                  .detail = page->team,
                  .drill = m->drill}};
    Wf__Contact *all[WF_CONTACTS_MAX];
    const Wf__Contact *to = NULL;
    bool was_paged = false;

    for (size_t i = 0, n = wf_contacts_of(&op->s->db, op->arena, user, all); i < n; i++) {
        const struct wf_channel_info *channel = wf_channel_of(all[i]->channel);
        if (!wf_db_int(&op->s->db, 0, "SELECT 1 FROM told WHERE alert = ? AND contact = ?", "ii",
                       a->number, wf_contact_number(all[i]->id)))
            continue;
        was_paged = true;
        if (!channel->spoken && !all[i]->no_updates && (!to || wf_channel_of(to->channel)->quiet))
            to = all[i];
    }
    if (was_paged && !to)
        to = wf_quiet_contact(op, user);
    if (!to)
        return;
    wf_outbox_notice(op, to, WF__PAGE_KIND__REMINDER, "", &notice);
    wf_stood_down_from_alert(op, a->number, user);
}

// Returns how many people it has stood down, at most STAND_DOWNS_PER_TICK.
static size_t stand_down(struct wf_op *op, struct wf_alert *a)
{
    size_t done = 0;

    for (size_t i = 0; i < a->m->n_people && done < STAND_DOWNS_PER_TICK; i++) {
        Wf__PagedPerson *p = a->m->people[i];
        const Wf__TeamPage *page = covering_team(a->m, p);
        if (!page)
            continue;
        wf_person_apply(p, WF_PERSON_ON_NOT_NEEDED);
        wf_person_apply(p, WF_PERSON_ON_RELIEVED);
        wf_alert_stop_person(op, a, p);
        if (!op->s->alone) // a private copy sends no notices
            tell_to_stand_down(op, a, p->user, page);
        done++;
    }
    op->work += (unsigned)done;
    return done;
}

// True if a team's acceptance is new, or withdrawn.
static bool follow_acceptances(struct wf_op *op, struct wf_alert *a)
{
    bool changed = false;

    for (size_t i = 0; i < a->m->n_team_pages; i++) {
        Wf__TeamPage *page = a->m->team_pages[i];
        const char *user = who_accepts(op, a->m, page);
        if (strcmp(user, page->accepted_by) == 0)
            continue;
        changed = true;
        page->accepted_by = user;
        if (!*user)
            page_rest(op, a, page, op->time);
    }
    return changed;
}

// --- the timer ----------------------------------------------------------------------------------

// True if a reassigned alert still waits for one of its teams.
static bool is_with_teams(const Wf__Alert *m)
{
    for (size_t i = 0; m->state == WF__ALERT_STATE__TRIGGERED && i < m->n_team_pages; i++)
        for (size_t k = 0; k < m->team_pages[i]->n_users; k++) {
            const Wf__PagedPerson *p = wf_alert_person(m, m->team_pages[i]->users[k]);
            if (p && !p->earlier && !p->relieved && p->answer != WF__ANSWER__ACKNOWLEDGE &&
                p->answer != WF__ANSWER__SNOOZE)
                return true;
        }
    return false;
}

void wf_team_pages_fall_due(struct wf_op *op, const char *number)
{
    struct wf_alert a;
    wf_unix_ms next = INT64_MAX;

    if (!wf_alert_load(op, wf_due_number(number), &a) || a.m->n_team_pages == 0 ||
        a.m->state == WF__ALERT_STATE__RESOLVED)
        return;
    Wf__Alert *m = a.m;
    bool changed = a.service ? !is_with_teams(m) : follow_acceptances(op, &a);
    if (a.service && changed)
        m->n_team_pages = 0;
    for (size_t i = 0; i < m->n_team_pages && m->urgency == WF__URGENCY__HIGH; i++) {
        Wf__TeamPage *page = m->team_pages[i];
        if (page->scope != WF__TEAM_PAGE_SCOPE__ON_CALL || *page->accepted_by)
            continue;
        wf_unix_ms end = end_of_wait(op, m, page);
        if (end > op->time) {
            next = MIN(next, end);
        } else if (has_joined_meanwhile(op, &a, page)) {
            changed |= page->other_members > 0;
            page->other_members = 0;
        } else {
            changed |= page_rest(op, &a, page, end);
        }
    }
    size_t stood_down = a.service ? 0 : stand_down(op, &a);
    if (stood_down == STAND_DOWNS_PER_TICK)
        next = op->time;
    set_timer(op, m, next == INT64_MAX ? 0 : next);
    if (changed || stood_down > 0)
        wf_alert_go_on(op, &a);
}
