// SPDX-License-Identifier: Apache-2.0
#include "state/backup_pager/takeover.h"

#include <string.h>
#include <sys/param.h>

#include "base/limits/delivery.h"
#include "domain/pager/forward_key.h"
#include "domain/pager/match/signal.h"
#include "proto/time.h"
#include "state/core/due.h"
#include "state/core/db/rows.h"
#include "state/core/streaks.h"
#include "state/escalation/escalation.h"
#include "state/escalation/primary_step.h"
#include "state/services/service_aliases.h"
#include "state/backup_pager/matching.h"

// An alert with its link.
struct backup {
    struct wf_op *op;
    const struct wf_alert *a;
    const Wf__PrimaryPager *pager; // NULL: disabled or deleted
    struct wf_primary_link link;
};

static void count(struct backup *b, const char *what)
{
    struct wf_db *db = &b->op->s->db;

    wf_mark_set(db, WF_MARK_PRIMARY, b->link.pager, what,
                wf_mark(db, WF_MARK_PRIMARY, b->link.pager, what) + 1);
}

// False if the alert is none for a primary pager.
static bool create_link(struct backup *b)
{
    struct wf_op *op = b->op;
    struct wf_db *db = &op->s->db;
    const Wf__Alert *m = b->a->m;
    struct wf_primary_link *l = &b->link;

    // An alert that a Watchfire has forwarded is not forwarded again.
    if (m->resolved_at || m->acknowledged_at || m->n_people > 0 || m->step > 0 || m->shadow ||
        m->signal->test || wf_is_forward_key(m->signal->key))
        return false;
    const Wf__PrimaryPager *p = b->pager = wf_primary_of(op, m->service);
    // Only a monitoring system sends to both pagers. Probes, heartbeats and people do not.
    if (!p || (!p->forward && m->n_routing_key_ids == 0))
        return false;
    *l = (struct wf_primary_link){
        .alert = b->a->number, .pager = p->name, .opened_at = wf_timestamp_ms(m->triggered_at)};
    count(b, "alerts");
    if (p->forward) {
        l->flags = WF_PRIMARY_FORWARDS;
        l->by_key = wf_primary_ref(p, "", wf_forward_key(op->arena, l->alert, l->opened_at), "");
        return true;
    }
    const char *service = wf_service_title(b->a->service);
    l->by_key = wf_primary_ref(p, service, m->signal->key, m->signal->summary);
    l->by_title = wf_primary_ref(p, service, "", m->signal->summary);
    // A late resolve for the previous alert would close the new incident.
    int64_t previous = wf_db_int(db, 0,
                                 "SELECT alert FROM primary_links WHERE by_key = ? AND closed_at > "
                                 "0 ORDER BY closed_at DESC",
                                 "i", l->by_key);
    wf_outbound_cancel(op, wf_primary_subscription(p->name), wf_alert_id(op->arena, previous));
    if (wf_db_int(db, 0, "SELECT 1 FROM primary_events WHERE ref IN (?, ?)", "ii", l->by_key,
                  l->by_title) ||
        wf_primary_early_incident(op, l) != 0)
        wf_due_set(op, WF_DUE_PRIMARY, m->id, op->time);
    return true;
}

static bool may_have_link(struct wf_op *op, const struct wf_alert *a)
{
    return a->service && !op->s->alone && wf_primary_any(op);
}

// False if the alert has no link.
static bool read_link(struct backup *b, struct wf_op *op, const struct wf_alert *a)
{
    struct wf_primary_link *l = &b->link;

    *b = (struct backup){.op = op, .a = a};
    if (!may_have_link(op, a) || !wf_primary_link_read(&op->s->db, op->arena, a->number, l))
        return false;
    b->pager = wf_primary_find(op, l->pager);
    // Deriving the flag here also covers the links from before schema 5.
    if (wf_has_schema(op, WF_SCHEMA_5) &&
        (l->waits_from != 0 || l->sent_at != 0 ||
         (l->flags & (WF_PRIMARY_ACK_SHARED | WF_PRIMARY_RELEASED)) == WF_PRIMARY_ACK_SHARED))
        l->flags |= WF_PRIMARY_BEGUN;
    return true;
}

static bool load(struct backup *b, struct wf_op *op, const struct wf_alert *a)
{
    return read_link(b, op, a) || (may_have_link(op, a) && create_link(b));
}

// --- requests ------------------------------------------------------------------------------------

static const char *request_noun(Wf__PagerAction action)
{
    return action == WF__PAGER_ACTION__FORWARD_ACKNOWLEDGE ? "the acknowledgement of "
           : action == WF__PAGER_ACTION__FORWARD_RESOLVE   ? "the resolution of "
                                                           : "";
}

// False if nothing can be sent.
static bool enqueue(struct backup *b, Wf__PagerAction action)
{
    struct wf_op *op = b->op;
    const Wf__Alert *m = b->a->m;
    struct wf_subscription s = wf_primary_subscription(b->link.pager);

    if (wf_primary_is_suspended(op, b->pager) ||
        wf_primary_key(&op->s->db, op->arena, s.name, m->service).len == 0)
        return false;
    wf_alert_say(op, b->a, &wf_the_pager, (int)action,
                 wf_arena_printf(op->arena, "Forwarding %s%s to %s", request_noun(action), m->id,
                                 wf_primary_vendor(b->pager)));
    const char *lane = wf_arena_printf(op->arena, "%s/%d", wf_subscription_id(op->arena, s),
                                       (int)(b->link.alert % WF_PRIMARY_LANES));
    wf_outbound_add(op, s, lane, m->id, op->s->meta.last_seq);
    return true;
}

static bool cancel(struct backup *b)
{
    return wf_outbound_cancel(b->op, wf_primary_subscription(b->link.pager), b->a->m->id);
}

// A new incident may be needed, because a trigger for an open incident notifies nobody.
static void forward(struct backup *b, bool new_incident)
{
    cancel(b); // the new request replaces those that are being retried
    if (new_incident && enqueue(b, WF__PAGER_ACTION__FORWARD_RESOLVE))
        b->link.flags = (b->link.flags & ~WF_PRIMARY_HEARD) | WF_PRIMARY_REPLACED;
    b->link.sent_at = b->op->time;
    b->link.severity = b->a->m->signal->severity;
    b->link.flags &= ~(WF_PRIMARY_ACCEPTED | WF_PRIMARY_FAILED);
    if (!enqueue(b, WF__PAGER_ACTION__FORWARD_TRIGGER))
        b->link.flags |= WF_PRIMARY_FAILED;
}

// Sends an acknowledgement or a resolve, unless it came from the primary pager.
static void share(struct backup *b, Wf__PagerAction action, const char *by)
{
    const struct wf_primary_link *l = &b->link;
    struct wf_user_row user;
    // It was resolved together with another alert, so its own incident is still open.
    bool along = action == WF__PAGER_ACTION__FORWARD_RESOLVE && wf_has_schema(b->op, WF_SCHEMA_5) &&
                 !(l->flags & WF_PRIMARY_INCIDENT_OVER);

    if (strcmp(by, wf_primary_vendor(b->pager)) == 0 && !along) {
        // A repeat that is in flight may open another incident.
        if (action == WF__PAGER_ACTION__FORWARD_RESOLVE && cancel(b) && l->sent_at != 0)
            enqueue(b, action);
    } else if (l->sent_at != 0) {
        // After its outage, the primary pager need not wake anybody for an alert that was handled.
        if (l->reason != 0 && !(l->flags & WF_PRIMARY_ACCEPTED))
            cancel(b);
        enqueue(b, action);
    } else if (!(l->flags & WF_PRIMARY_FORWARDS) && *b->a->m->signal->key &&
               wf_user_find(&b->op->s->db, by, &user)) {
        enqueue(b, action); // a monitoring system tells both pagers itself
    }
}

void wf_primary_result(struct wf_op *op, const Wf__PagerRecord *sent,
                       const Wf__OutboundResultCommand *c)
{
    struct wf_alert a;
    struct backup b;

    if (!wf_alert_load(op, wf_alert_number(sent->alert_id), &a) || !load(&b, op, &a) || !b.pager)
        return;
    if (c->ok || c->permanent || c->attempts == 0)
        wf_alert_say(op, &a, &wf_the_pager, WF__PAGER_ACTION__PRIMARY_PAGER,
                     wf_arena_printf(op->arena, "%s %s %s%s (%s)", wf_primary_vendor(b.pager),
                                     c->ok ? "accepted" : "did not accept",
                                     request_noun(sent->action), a.m->id,
                                     wf_signal_line(op->arena, c->detail, WF_ACCOUNT_MAX)));
    if (sent->action != WF__PAGER_ACTION__FORWARD_TRIGGER ||
        !(c->ok || c->permanent || c->attempts > 0))
        return;
    b.link.flags |= c->ok ? WF_PRIMARY_ACCEPTED : WF_PRIMARY_FAILED;
    wf_primary_link_store(&op->s->db, &b.link);
    if (a.m->hold)
        wf_alert_go_on(op, &a);
}

// --- waiting -------------------------------------------------------------------------------------

static wf_unix_ms wait_end(const struct backup *b)
{
    return b->link.waits_from +
           (b->pager->wait ? wf_duration_ms(b->pager->wait) : WF_PRIMARY_WAIT_S * INT64_C(1000));
}

static bool is_forwarding(const struct backup *b)
{
    return (b->link.flags & (WF_PRIMARY_FORWARDS | WF_PRIMARY_ACCEPTED)) == WF_PRIMARY_FORWARDS;
}

// INT64_MAX: a low-urgency alert has arrived there, and does not escalate.
static wf_unix_ms deadline(const struct backup *b)
{
    bool stays = b->link.flags & WF_PRIMARY_LOW && b->link.flags & WF_PRIMARY_HEARD;
    wf_unix_ms end = stays ? INT64_MAX : wait_end(b);

    return is_forwarding(b) ? MIN(end, b->link.sent_at + WF_PRIMARY_ACCEPT_MS) : end;
}

// UNSPECIFIED: the alert still waits.
static Wf__TakeoverReason reason_to_page(const struct backup *b)
{
    const struct wf_primary_link *l = &b->link;
    // A wait that begins in the future means that the cluster's time was set back.
    bool over = b->op->time >= deadline(b) || b->op->time < l->waits_from;

    // A node also spools during an election. See wf_primary_paged_alone().
    if ((b->op->spooled && (over || !wf_has_schema(b->op, WF_SCHEMA_5))) ||
        l->flags & WF_PRIMARY_SPOOLED)
        return WF__TAKEOVER_REASON__NO_QUORUM;
    if (wf_primary_is_suspended(b->op, b->pager))
        return WF__TAKEOVER_REASON__SUSPENDED;
    if (l->flags & WF_PRIMARY_WORSENED)
        return WF__TAKEOVER_REASON__SEVERITY_INCREASED;
    if (is_forwarding(b) && (over || l->flags & WF_PRIMARY_FAILED))
        return WF__TAKEOVER_REASON__FORWARDING_FAILED;
    if (!over)
        return WF__TAKEOVER_REASON__UNSPECIFIED;
    if (b->a->m->acknowledged_at)
        return WF__TAKEOVER_REASON__ACKNOWLEDGEMENT_ENDED;
    return l->flags & WF_PRIMARY_HEARD ? WF__TAKEOVER_REASON__NOT_ACKNOWLEDGED
                                       : WF__TAKEOVER_REASON__NO_WEBHOOK;
}

static void take_over(struct backup *b, Wf__TakeoverReason reason)
{
    b->link.flags |= WF_PRIMARY_RELEASED;
    b->link.reason = reason;
    b->link.taken_at = wf_when(b->op);
    count(b, "takeovers");
    if (reason == WF__TAKEOVER_REASON__NO_WEBHOOK)
        wf_streak_add(b->op, WF_STREAK_TAKEOVER, b->pager->name, 1);
    wf_alert_note(b->op, b->a, WF__PAGER_ACTION__TAKEOVER,
                  wf_arena_printf(b->op->arena, "needs the backup for %s: %s",
                                  wf_primary_vendor(b->pager), wf_takeover_words(reason)));
}

// Notes the alert's urgency. True if it has become urgent without getting worse, as support hours make it.
static bool follow_urgency(struct backup *b)
{
    int64_t before = b->link.flags;

    if (b->a->m->urgency == WF__URGENCY__LOW && wf_has_schema(b->op, WF_SCHEMA_5)) {
        b->link.flags |= WF_PRIMARY_LOW;
        return false;
    }
    b->link.flags &= ~WF_PRIMARY_LOW;
    return before & WF_PRIMARY_LOW && !(before & WF_PRIMARY_WORSENED);
}

Wf__Hold *wf_primary_hold(struct wf_op *op, const struct wf_alert *a)
{
    const Wf__Alert *m = a->m;
    char end[WF_RFC3339_SIZE];
    struct backup b;

    if (!load(&b, op, a) || !b.pager || b.link.flags & WF_PRIMARY_RELEASED)
        return NULL;
    // It has just taken over the people who had its group. wf_primary_follow() releases it.
    if (m->n_people > 0 && wf_has_schema(op, WF_SCHEMA_9))
        return NULL;
    const Wf__PrimaryPager *current = wf_primary_of(op, m->service);
    if (!current || strcmp(current->name, b.link.pager) != 0)
        return NULL;
    bool became_urgent = follow_urgency(&b);
    bool begins = b.link.waits_from == 0 || became_urgent;
    if (begins)
        b.link.waits_from = wf_has_schema(op, WF_SCHEMA_5) ? wf_when(op) : op->time;
    if (b.link.flags & WF_PRIMARY_FORWARDS && (begins || b.link.severity != m->signal->severity))
        forward(&b, became_urgent);
    Wf__TakeoverReason reason = reason_to_page(&b);
    if (reason)
        take_over(&b, reason);
    wf_primary_link_store(&op->s->db, &b.link);
    if (reason)
        return NULL;
    if (begins)
        wf_alert_note(op, a, WF__PAGER_ACTION__SUPPRESSED,
                      wf_arena_printf(op->arena, "waits for an acknowledgement in %s until %s",
                                      wf_primary_vendor(b.pager),
                                      wf_rfc3339(wait_end(&b) / 1000 * 1000, end)));
    Wf__Hold *h = WF_NEW(op->arena, Wf__Hold, wf__hold__init);
    h->kind = WF__HOLD_KIND__PRIMARY_PAGER;
    h->name = m->service;
    h->ends_at = deadline(&b) != INT64_MAX ? wf_arena_time(op->arena, deadline(&b)) : NULL;
    h->cause = wf_arena_printf(op->arena, "the wait for the primary pager of %s", m->service);
    return h;
}

// --- the step ------------------------------------------------------------------------------------

static bool read_step(struct backup *b, struct wf_op *op, const struct wf_alert *a)
{
    return wf_has_schema(op, WF_SCHEMA_5) && read_link(b, op, a);
}

bool wf_primary_has_begun(struct wf_op *op, const struct wf_alert *a)
{
    struct backup b;

    return wf_at_primary_step(op, a->m) ||
           (read_step(&b, op, a) && b.link.flags & WF_PRIMARY_BEGUN);
}

bool wf_primary_resolves_others(struct wf_op *op, const Wf__Alert *m)
{
    struct wf_primary_link l;

    // In follow mode, the other alerts have their own incidents, which the person has left open.
    return m->resolved_at && wf_has_schema(op, WF_SCHEMA_5) &&
           wf_primary_link_read(&op->s->db, op->arena, wf_alert_number(m->id), &l) &&
           l.flags & WF_PRIMARY_FORWARDS && l.flags & WF_PRIMARY_BY_PERSON;
}

void wf_primary_worsened(struct wf_op *op, const struct wf_alert *a)
{
    struct backup b;

    if (!read_step(&b, op, a) || !(b.link.flags & (WF_PRIMARY_BEGUN | WF_PRIMARY_HEARD)))
        return;
    b.link.flags |= WF_PRIMARY_WORSENED;
    wf_primary_link_store(&op->s->db, &b.link);
}

void wf_primary_release(struct wf_op *op, const struct wf_alert *a)
{
    struct backup b;

    if (!read_step(&b, op, a))
        return;
    b.link.flags |= WF_PRIMARY_RELEASED;
    wf_primary_link_store(&op->s->db, &b.link);
}

void wf_primary_paged_alone(struct wf_op *op, struct wf_alert *a, wf_unix_ms at)
{
    Wf__Alert *m = a->m;
    bool waits = wf_at_primary_step(op, m);
    struct backup b;

    // In a busy entry, the alert is still triggered and its wait has not begun.
    if ((!waits && m->state != WF__ALERT_STATE__TRIGGERED) || !read_step(&b, op, a) || !b.pager ||
        b.link.flags & WF_PRIMARY_RELEASED || at < wf_timestamp_ms(m->acknowledged_at))
        return;
    if (b.link.flags & WF_PRIMARY_FORWARDS && b.link.sent_at == 0)
        forward(&b, false);
    take_over(&b, WF__TAKEOVER_REASON__NO_QUORUM);
    wf_primary_link_store(&op->s->db, &b.link);
    if (!waits)
        return;
    // The steps count from when the node began, so that its pages are not sent again.
    wf_unix_ms fired = MAX(b.link.waits_from, wf_timestamp_ms(m->repeated_at));
    m->hold = NULL;
    m->held_at = wf_arena_time(op->arena, op->time);
    wf_alert_restart(op, a, at >= deadline(&b) ? deadline(&b) : MIN(fired, at),
                     "a server has paged for it in degraded mode");
    wf_alert_go_on(op, a);
}

// --- following the alert -------------------------------------------------------------------------

static void follow_open(struct backup *b)
{
    const Wf__Alert *m = b->a->m;
    struct wf_primary_link *l = &b->link;
    bool acknowledged = m->state == WF__ALERT_STATE__ACKNOWLEDGED;
    bool there = acknowledged && strcmp(m->acknowledged_by, wf_primary_vendor(b->pager)) == 0;

    if (acknowledged && !(l->flags & WF_PRIMARY_ACK_SHARED))
        share(b, WF__PAGER_ACTION__FORWARD_ACKNOWLEDGE, m->acknowledged_by);
    l->flags = acknowledged ? l->flags | WF_PRIMARY_ACK_SHARED : l->flags & ~WF_PRIMARY_ACK_SHARED;
    if (acknowledged) {
        l->waits_from = 0;
        l->flags &= ~WF_PRIMARY_WORSENED;
    }
    if ((acknowledged && !there) || m->n_people > 0)
        l->flags |= WF_PRIMARY_RELEASED;
    // If the webhook of a resolve was lost, the repeat opens a new incident there.
    if (there && l->sent_at != 0 &&
        wf_timestamp_ms(m->repeated_at) >= l->sent_at + WF_PRIMARY_REPEAT_MS)
        forward(b, false);
    // A busy entry leaves the holds to a tick, which does not know where the alert came from.
    if (m->state != WF__ALERT_STATE__TRIGGERED)
        l->flags &= ~WF_PRIMARY_SPOOLED;
    else if (b->op->spooled && !wf_has_schema(b->op, WF_SCHEMA_5))
        l->flags |= WF_PRIMARY_SPOOLED;
}

void wf_primary_follow(struct wf_op *op, const struct wf_alert *a)
{
    struct backup b;

    if (!load(&b, op, a) || b.link.closed_at != 0)
        return;
    // The wait has ended in a private copy, and the response to its page is merged before any tick.
    if (b.pager && op->spooled && !a->m->hold && b.link.waits_from != 0 &&
        !(b.link.flags & WF_PRIMARY_RELEASED) && wf_when(op) >= deadline(&b))
        take_over(&b, WF__TAKEOVER_REASON__NO_QUORUM);
    if (a->m->state == WF__ALERT_STATE__RESOLVED)
        b.link.closed_at = op->time;
    if (b.pager && b.link.closed_at != 0)
        share(&b, WF__PAGER_ACTION__FORWARD_RESOLVE, a->m->resolved_by);
    else if (b.pager)
        follow_open(&b);
    wf_primary_link_store(&op->s->db, &b.link);
}
