// SPDX-License-Identifier: Apache-2.0
#include "state/degraded/acting_pages.h"

#include <string.h>

#include "base/limits/alerts.h"
#include "base/limits/posts.h"
#include "domain/pager/match/signal.h"
#include "proto/time.h"
#include "state/core/db/rows.h"
#include "state/core/events/events.h"
#include "state/core/hooks.h"
#include "state/incident/acting.h"
#include "state/incident/incident.h"
#include "state/incident/notes.h"
#include "state/incident/roles.h"
#include "state/incident/spooled_post.h"
#include "state/alerts/alerts.h"
#include "state/responders/muster.h"
#include "state/responders/summons.h"
#include "state/contact_methods/contacts.h"
#include "state/notices/notices.h"

struct merged {
    struct wf_op *op;
    const Wf__Incident *inc;
    const Wf__CommandChange *change;
    const Wf__NoQuorumPost *mark;
    const char *author;
    bool rejected;
};

static bool may_call(const struct merged *m, const char *user)
{
    struct wf_op *op = m->op;

    return op->s->hooks->drill_may_call(op, m->inc, user) &&
           wf_contacts_reach(&op->s->db, op->arena, user, WF__URGENCY__HIGH);
}

// True if the change is superseded and its incident is over, so that nobody has to act.
static bool is_moot(const struct merged *m)
{
    struct wf_op *op = m->op;

    return wf_has_schema(op, WF_SCHEMA_8) && m->mark->superseded &&
           wf_incident_survivor(&op->s->db, op->arena, m->inc)->resolved_at;
}

// named is the other person in the title. Returns the number of the call.
static int64_t call(const struct merged *m, const struct wf_chosen *people, const char *named,
                    Wf__MessageFacts facts, const char *summary)
{
    struct wf_op *op = m->op;

    facts.id = m->inc->id;
    facts.user = m->author;
    facts.to_users = wf_arena_grow(op->arena, NULL, 0, wf_arena_text(op->arena, named));
    facts.n_to_users = 1;
    // A resolved incident would end its calls at once.
    const struct wf_muster_call request = {
        .by = &wf_the_pager,
        .whose = m->inc->id,
        .summary = summary,
        .kind = WF__ALERT_KIND__COMMAND_CHANGE,
        .facts = &facts,
        .low = is_moot(m),
        .incident = m->inc->resolved_at && !m->inc->drill ? NULL : m->inc};
    return wf_alert_number(wf_muster_call(op, &request, people)->id);
}

static void call_recipient(const struct merged *m)
{
    Wf__RoleAssignment role = WF__ROLE_ASSIGNMENT__INIT;
    Wf__RoleOffer offer = WF__ROLE_OFFER__INIT;

    role.role = m->change->role;
    role.group = m->change->group;
    role.offer = &offer;
    offer.to = m->change->to;
    offer.by = m->author;
    offer.expires_at = wf_arena_time(m->op->arena, m->change->expires_ms);
    wf_summons_offer(m->op, m->inc, &role);
}

// The former holder may still be working on another side of a partition.
static void call_former_holder(const struct merged *m)
{
    struct wf_op *op = m->op;
    const char *holder = m->change->holder;
    const char *label = wf_role_label(op->arena, (int)m->change->role, m->change->group);
    bool command = m->change->role == WF__INCIDENT_ROLE__COMMANDER;

    if (!*holder || !may_call(m, holder))
        return;
    int64_t number =
        call(m, &WF_ONE_CHOSEN(holder, WF_PAGE_REASON(op->arena, ROLE_HOLDER, .role = label)),
             holder, *WF_FACTS(.other_id = m->mark->node, .detail = command ? "" : label),
             wf_arena_printf(op->arena, "%s is acting as %s in your place, without a quorum",
                             wf_display_name(op, m->author), label));
    if (m->mark->superseded)
        wf_muster_dismiss(op, number, &wf_the_pager, "the takeover is superseded");
}

static bool has_open_offer(const struct merged *m, const char *user)
{
    for (size_t i = 0; i < m->inc->n_roles; i++) {
        const Wf__RoleOffer *offer = m->inc->roles[i]->offer;
        if (offer && strcmp(offer->to, user) == 0 &&
            wf_timestamp_ms(offer->expires_at) > m->op->time)
            return true;
    }
    return false;
}

// The timer that ends these calls does not run in a private copy, and runs in the cluster only after they have paged.
static void end_settled_offers(const struct merged *m)
{
    struct wf_op *op = m->op;
    struct wf_db *db = &op->s->db;
    int64_t calls[WF_LINKED_MAX];
    size_t n = wf_rows_numbers(
        db,
        wf_db_query(db, "SELECT n FROM marks WHERE kind = ? AND name = ? ORDER BY part", "is",
                    (int64_t)WF_MARK_SUMMONS, m->inc->id),
        calls, WF_LINKED_MAX);

    for (size_t i = 0; i < n; i++) {
        const Wf__Alert *a = wf_alert_read(db, op->arena, calls[i]);
        if (a && a->kind == WF__ALERT_KIND__HANDOFF && a->worded_from && *a->worded_from->user &&
            a->n_people > 0 && !has_open_offer(m, a->people[0]->user))
            wf_muster_dismiss(op, calls[i], &wf_the_pager, "its cause is settled");
    }
}

static const char *conflict_key(const struct merged *m, const char *user)
{
    return wf_arena_printf(m->op->arena, "%s %s", user, m->mark->node);
}

// One superseded takeover supersedes the changes that followed it on its node, and one call is enough for all.
static void choose_for_conflict(const struct merged *m, struct wf_chosen *people, const char *user,
                                const Wf__PageReason *why)
{
    struct wf_op *op = m->op;
    struct wf_db *db = &op->s->db;
    const Wf__Alert *earlier = wf_alert_read(
        db, op->arena, wf_mark(db, WF_MARK_COMMAND_CONFLICT, m->inc->id, conflict_key(m, user)));
    const Wf__PagedPerson *paged = earlier ? wf_alert_person(earlier, user) : NULL;

    if (!*user || (paged && !paged->answer && earlier->state != WF__ALERT_STATE__RESOLVED &&
                   wf_timestamp_ms(earlier->triggered_at) >= wf_timestamp_ms(m->mark->accepted_at)))
        return;
    if (may_call(m, user))
        wf_choose(op->arena, people, &user, 1, why);
    else if (!m->rejected) // they get a notice instead
        wf_post_report_superseded(op, m->inc, user);
}

static void call_both_sides(const struct merged *m)
{
    struct wf_op *op = m->op;
    struct wf_arena *a = op->arena;
    const Wf__Incident *inc = m->inc;
    const Wf__RoleAssignment *role = wf_role_find(inc, (int)m->change->role, m->change->group);
    const Wf__PageReason *why = WF_PAGE_REASON(a, NAMED);
    const char *did = wf_signal_line(a, wf_acting_describe(a, m->change), WF_POST_LINE_MAX);
    // Selects the title in domain/wording/alerts.c.
    int outcome = (m->rejected ? 2 : 0) + (inc->resolved_at != NULL);
    struct wf_chosen people = {0};

    choose_for_conflict(m, &people, inc->commander, WF_PAGE_REASON(a, COMMANDER));
    choose_for_conflict(m, &people, m->author, why);
    if (role)
        choose_for_conflict(m, &people, role->holder, why);
    if (m->rejected && m->change->kind == WF__COMMAND_CHANGE_KIND__OFFER)
        choose_for_conflict(m, &people, m->change->to, why);
    if (people.n == 0)
        return;
    int64_t number = call(m, &people, inc->commander,
                          *WF_FACTS(.text = did, .number = outcome, .other_id = inc->duplicate_of),
                          wf_arena_printf(a, "%s: %s %s without a quorum. %s %s %s",
                                          m->rejected ? "Rejected" : "Superseded",
                                          wf_display_name(op, m->author), did,
                                          wf_display_name(op, inc->commander),
                                          *inc->duplicate_of ? "has merged"
                                          : inc->resolved_at ? "has resolved"
                                                             : "commands",
                                          inc->id));
    for (size_t i = 0; i < people.n; i++)
        wf_mark_set(&op->s->db, WF_MARK_COMMAND_CONFLICT, inc->id, conflict_key(m, people.user[i]),
                    number);
}

void wf_acting_page(struct wf_op *op, const Wf__CommandChange *change)
{
    struct wf_db *db = &op->s->db;
    const Wf__SpoolItem *item = op->spooled;
    int64_t seq =
        wf_db_int(db, 0, "SELECT seq FROM spooled_posts WHERE id = ?", "i", (int64_t)item->id);
    const Wf__Event *e = wf_event_read(db, op->arena, (uint64_t)seq);

    if (!e || !e->no_quorum || e->no_quorum->id != item->id || !e->actor)
        return;
    const struct merged m = {
        op,
        wf_incident_read(db, op->arena, wf_incident_number(e->incident_id), false),
        change,
        e->no_quorum,
        e->actor->name,
        false};
    if (!m.inc)
        return;
    if (change->kind == WF__COMMAND_CHANGE_KIND__OFFER)
        call_recipient(&m);
    else if (change->kind == WF__COMMAND_CHANGE_KIND__TAKE)
        call_former_holder(&m);
    end_settled_offers(&m);
    if (op->s->alone || !m.mark->superseded || wf_acting_is_fulfilled(m.inc, change))
        return;
    op->spooled = NULL; // this call is the cluster's own
    call_both_sides(&m);
    op->spooled = item;
}

void wf_acting_reject(struct wf_op *op, const Wf__Incident *inc, const Wf__SpoolItem *item,
                      const char *reason)
{
    struct wf_arena *a = op->arena;
    const Wf__CommandChange *change = item->post->change;
    Wf__NoQuorumPost mark = WF__NO_QUORUM_POST__INIT;
    const struct merged m = {op, inc, change, &mark, item->person, true};

    mark.node = wf_arena_cut(a, item->post->node, WF_NODE_NAME_MAX);
    mark.accepted_at = wf_arena_time(a, item->at_ms < op->time ? item->at_ms : op->time);
    wf_note_append(op, wf_incident_number(inc->id),
                   wf_arena_printf(
                       a, "Without a quorum, %s %s. That was rejected (%s), and does not apply.",
                       wf_display_name(op, item->person),
                       wf_signal_line(a, wf_acting_describe(a, change), WF_POST_LINE_MAX), reason));
    wf_acting_keep_audience(op, inc, change);
    if (!wf_acting_is_fulfilled(inc, change))
        call_both_sides(&m);
}
