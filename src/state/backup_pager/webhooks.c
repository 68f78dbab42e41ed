// SPDX-License-Identifier: Apache-2.0
#include "state/backup_pager/webhooks.h"

#include <string.h>

#include "domain/pager/match/signal.h"
#include "proto/time.h"
#include "state/auth/grants.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/streaks.h"
#include "state/escalation/escalation.h"
#include "state/alerts/quiet.h"
#include "state/integrations/episodes.h"
#include "state/backup_pager/matching.h"

struct event {
    const Wf__PrimaryPager *pager;
    int64_t ref;
    bool by_title;
    int64_t incident; // wf_primary_incident_ref(); always 0 before schema 5
    bool by_id;       // the incident is bound to the alert
    Wf__PrimaryAction action;
    wf_unix_ms created_at, at;
    const char *person, *service_id;
};

// False if the event may be about an earlier firing with the same key.
static bool is_about(struct wf_op *op, const struct event *e, const struct wf_primary_link *l)
{
    bool later = e->at >= l->opened_at;

    // An acknowledgement expires, but a resolve of the wrong incident would lose the page.
    if (l->flags & WF_PRIMARY_FORWARDS || (e->by_id && e->by_title) ||
        (later && !e->by_title && e->action != WF__PRIMARY_ACTION__RESOLVED))
        return true;
    return (later || e->created_at >= l->opened_at - WF_PRIMARY_EARLY_MS) &&
           e->created_at >
               wf_db_int(&op->s->db, 0,
                         e->by_title ? "SELECT max(closed_at) FROM primary_links WHERE by_title = ?"
                                     : "SELECT max(closed_at) FROM primary_links WHERE by_key = ?",
                         "i", e->ref);
}

static void respond(struct wf_op *op, const struct event *e, struct wf_alert *a, Wf__Answer answer)
{
    Wf__Actor *by = WF_NEW(op->arena, Wf__Actor, wf__actor__init);

    by->name = wf_primary_vendor(e->pager);
    by->kind = WF__ACTOR_KIND__SERVICE;
    by->role = WF__ROLE__RESPONDER;
    if (*e->person)
        wf_alert_say(
            op, a, &wf_the_pager, WF__PAGER_ACTION__PRIMARY_PAGER,
            wf_arena_printf(op->arena, "%s responded to %s in %s", e->person, a->m->id, by->name));
    if (answer == WF__ANSWER__ACKNOWLEDGE && strcmp(a->m->acknowledged_by, by->name) == 0)
        a->m->state = WF__ALERT_STATE__TRIGGERED; // a newer acknowledgement renews the timeout
    if (wf_alert_answer(op, a, by, answer, 0))
        wf_quiet_put(op, a, by, wf_grant_id(op->arena, WF_GRANT_PRIMARY_PAGER, e->pager->name));
}

// Records what the event says about the alert's incident, and returns what it means for the alert.
static Wf__PrimaryAction follow_incident(struct wf_op *op, const struct event *e,
                                         const Wf__Alert *m, struct wf_primary_link *l)
{
    bool automatic = e->action == WF__PRIMARY_ACTION__AUTO_RESOLVED;

    if (!wf_has_schema(op, WF_SCHEMA_5))
        return e->action;
    if (e->incident != 0 && !e->by_id)
        wf_primary_link_bind(&op->s->db, l->alert, e->incident);
    // Later, the incident may have been moved to another service.
    if (!(l->flags & (WF_PRIMARY_FORWARDS | WF_PRIMARY_HEARD)))
        wf_primary_learn_service(op, e->pager, e->service_id, m->service);
    // Its timeout has ended an acknowledgement that still holds here, so it is sent again.
    if (e->action == WF__PRIMARY_ACTION__UNACKNOWLEDGED && !*e->person &&
        l->flags & WF_PRIMARY_RELEASED)
        l->flags &= ~WF_PRIMARY_ACK_SHARED;
    // After the new incident's first event, remember() drops those of the replaced incident.
    bool replaced = l->flags & WF_PRIMARY_REPLACED;
    if (automatic || (e->action == WF__PRIMARY_ACTION__OPENED && e->at >= l->sent_at))
        l->flags &= ~WF_PRIMARY_REPLACED;
    l->flags &= ~WF_PRIMARY_INCIDENT_OVER;
    if (automatic && replaced)
        return WF__PRIMARY_ACTION__UNACKNOWLEDGED;
    if (!automatic && e->action != WF__PRIMARY_ACTION__RESOLVED)
        return e->action;
    l->flags |= WF_PRIMARY_INCIDENT_OVER;
    // Resolving the wrong alert would lose its page, whereas an acknowledgement expires.
    if (l->flags & WF_PRIMARY_AMBIGUOUS && e->by_title)
        return automatic ? WF__PRIMARY_ACTION__UNACKNOWLEDGED : WF__PRIMARY_ACTION__ACKNOWLEDGED;
    return e->action;
}

// True for a response that could be meant for another alert. It must not keep this alert from paging.
static bool is_contested(struct wf_op *op, const struct event *e, const struct wf_primary_link *l)
{
    return e->by_title && e->action != WF__PRIMARY_ACTION__OPENED &&
           e->action != WF__PRIMARY_ACTION__UNACKNOWLEDGED &&
           wf_primary_is_contested(op, l, e->created_at);
}

// Ends an acknowledgement that came from the primary pager. An incident's commander postpones that.
static void end_acknowledgement(struct wf_op *op, struct wf_alert *a)
{
    Wf__Alert *m = a->m;

    if (m->ack_hold && m->ack_hold->kind == WF__HOLD_KIND__INCIDENT &&
        wf_has_schema(op, WF_SCHEMA_5)) {
        if (m->ack_ends_at)
            m->ack_ends_at = wf_arena_time(op->arena, op->time);
        wf_alert_go_on(op, a);
        return;
    }
    wf_alert_begin_again(
        op, a, wf_arena_printf(op->arena, "it is no longer acknowledged in %s", m->acknowledged_by),
        false);
}

// A late webhook must not resolve an alert that joined the group after the person's click.
static bool group_grew_since(struct wf_op *op, int64_t leader, wf_unix_ms at)
{
    struct wf_db *db = &op->s->db;
    const Wf__Alert *newest = wf_alert_read(
        db, op->arena,
        wf_db_int(db, 0, "SELECT max(alert) FROM followers WHERE leader = ?", "i", leader));

    return newest && wf_timestamp_ms(newest->triggered_at) > at;
}

static void apply_to_alert(struct wf_op *op, const struct event *e, int64_t number)
{
    const char *vendor = wf_primary_vendor(e->pager);
    struct wf_primary_link l;
    struct wf_alert a;

    if (!wf_alert_load(op, number, &a) || a.m->state == WF__ALERT_STATE__RESOLVED ||
        !wf_primary_link_read(&op->s->db, op->arena, number, &l))
        return;
    bool acknowledged =
        a.m->state == WF__ALERT_STATE__ACKNOWLEDGED && strcmp(a.m->acknowledged_by, vendor) == 0;
    if (!is_about(op, e, &l) && (!acknowledged || e->action == WF__PRIMARY_ACTION__ACKNOWLEDGED))
        return;
    bool contested = is_contested(op, e, &l);
    l.flags |= contested ? WF_PRIMARY_AMBIGUOUS : 0; // so it resolves nothing
    Wf__PrimaryAction action = follow_incident(op, e, a.m, &l);
    // If nobody has seen the incident there, a timer's resolve must not keep the backup from paging.
    bool resolves = action == WF__PRIMARY_ACTION__RESOLVED ||
                    (action == WF__PRIMARY_ACTION__AUTO_RESOLVED && acknowledged);
    bool fired_since = wf_timestamp_ms(a.m->repeated_at) > e->at &&
                       (a.m->count > 1 || !(l.flags & WF_PRIMARY_FORWARDS));

    l.flags |= WF_PRIMARY_HEARD | WF_PRIMARY_ACCEPTED;
    if (resolves && fired_since)
        l.severity = 0;
    else if (action == WF__PRIMARY_ACTION__RESOLVED && wf_has_schema(op, WF_SCHEMA_5) &&
             !group_grew_since(op, number, e->at))
        l.flags |= WF_PRIMARY_BY_PERSON;
    wf_primary_link_store(&op->s->db, &l);
    if (action == WF__PRIMARY_ACTION__ACKNOWLEDGED && contested) {
        wf_alert_say(op, &a, &wf_the_pager, WF__PAGER_ACTION__PRIMARY_PAGER,
                     wf_arena_printf(op->arena,
                                     "A response in %s does not count for %s, because it could "
                                     "belong to another alert with the same summary",
                                     vendor, a.m->id));
        wf_alert_go_on(op, &a);
    } else if (action == WF__PRIMARY_ACTION__ACKNOWLEDGED) {
        if (e->at >= wf_episode_wanted_at(op, a.m))
            respond(op, e, &a, WF__ANSWER__ACKNOWLEDGE);
    } else if (resolves && !fired_since) {
        respond(op, e, &a, WF__ANSWER__RESOLVE);
    } else if (acknowledged) {
        end_acknowledgement(op, &a);
    } else {
        wf_alert_go_on(op, &a);
    }
}

// only: the alert that the event may change; 0: all that it matches.
static void apply(struct wf_op *op, const struct event *e, int64_t only)
{
    struct wf_db *db = &op->s->db;
    int64_t alerts[WF_PRIMARY_MATCHES_MAX];
    const char *sql =
        e->by_title
            ? "SELECT alert FROM primary_links WHERE by_title = ? AND closed_at = 0 ORDER BY alert"
            : "SELECT alert FROM primary_links WHERE by_key = ? AND closed_at = 0 ORDER BY alert";
    size_t n =
        wf_rows_numbers(db, wf_db_query(db, sql, "i", e->ref), alerts, WF_PRIMARY_MATCHES_MAX);

    if (e->by_title && n > 1 && e->action != WF__PRIMARY_ACTION__UNACKNOWLEDGED)
        return; // nobody knows which alert is meant
    for (size_t i = 0; i < n; i++)
        if (only == 0 || alerts[i] == only)
            apply_to_alert(op, e, alerts[i]);
}

// False if the same or a newer event is known.
static bool remember(struct wf_op *op, const struct event *e)
{
    struct wf_db *db = &op->s->db;

    wf_db_run(db,
              "DELETE FROM primary_events WHERE ref IN (SELECT ref FROM primary_events"
              " WHERE seen_at < ? ORDER BY seen_at, ref LIMIT 8)",
              "i", op->time - WF_PRIMARY_EVENT_MS - WF_PRIMARY_EARLY_MS);
    if (wf_db_int(db, 0,
                  "SELECT (created_at, at, action) >= (?, ?, ?) FROM primary_events WHERE ref = ?",
                  "iiii", e->created_at, e->at, (int64_t)e->action, e->ref))
        return false;
    wf_db_run(db,
              "REPLACE INTO primary_events(ref, created_at, at, action, seen_at)"
              " VALUES(?, ?, ?, ?, ?)",
              "iiiii", e->ref, e->created_at, e->at, (int64_t)e->action, op->time);
    return true;
}

static void bind_and_apply(struct wf_op *op, struct event e, int64_t title)
{
    const struct wf_keyless_incident incident = {e.ref, title, e.created_at, e.at};

    e.by_id = e.by_title = true;
    apply_to_alert(op, &e, wf_primary_bind_by_title(op, &incident));
}

// A key that an alert has counts first, then the incident's ID, and then its title.
static void match(struct wf_op *op, struct event e)
{
    struct wf_primary_link l;
    int64_t ref = e.ref;
    bool needs_id =
        e.incident != 0 &&
        (e.by_title ||
         !wf_db_int(&op->s->db, 0, "SELECT 1 FROM primary_links WHERE by_key = ?", "i", ref));

    e.by_id = needs_id && wf_primary_bound_link(op, e.incident, &l);
    // The events for one key are ordered together, and those of a keyless incident by themselves.
    if (e.by_id && (l.flags & WF_PRIMARY_FORWARDS || !e.by_title))
        e.ref = l.by_key;
    else if (needs_id && e.by_title)
        e.ref = e.incident;
    if (!remember(op, &e))
        return;
    if (e.by_id)
        apply_to_alert(op, &e, l.alert);
    else if (needs_id && e.by_title)
        bind_and_apply(op, e, ref);
    else
        apply(op, &e, 0);
}

// The node that checked the signature may have been behind.
static bool need_current_secret(struct wf_op *op, const Wf__PrimaryEventCommand *c)
{
    struct wf_bytes sealed =
        wf_primary_secret(&op->s->db, op->arena, c->name, WF_PRIMARY_SLOT_WEBHOOK);
    uint8_t hash[WF_HASH_SIZE];

    wf_hash_pair(sealed.data, sealed.len, "", 0, hash);
    return (sealed.len > 0 && c->secret_hash.len == sizeof hash &&
            memcmp(c->secret_hash.data, hash, sizeof hash) == 0) ||
           wf_refuse(op, WF_UNAVAILABLE, WF_WHY_TOO_LATE,
                     "the webhook secret has just changed: send the webhook again");
}

void wf_primary_event(struct wf_op *op, const Wf__PrimaryEventCommand *c)
{
    const Wf__PrimaryPager *p = wf_primary_find(op, c->name);

    if (!p || wf_primary_is_suspended(op, p) || !need_current_secret(op, c))
        return;
    wf_mark_set(&op->s->db, WF_MARK_PRIMARY, p->name, "webhook", op->time);
    wf_streak_reset(op, WF_STREAK_WEBHOOK, p->name);
    wf_streak_forget(op, WF_STREAK_TAKEOVER, p->name);
    if (!c->action || c->at_ms < op->time - WF_PRIMARY_EVENT_MS ||
        c->at_ms > op->time + WF_PRIMARY_EARLY_MS)
        return;
    const struct event e = {.pager = p,
                            .ref = wf_primary_webhook_ref(op, p, c),
                            .incident = wf_has_schema(op, WF_SCHEMA_5)
                                            ? wf_primary_incident_ref(op, p, c->incident_id)
                                            : 0,
                            .service_id = c->service_id,
                            .by_title = !*c->key,
                            .action = c->action,
                            .created_at = c->created_ms,
                            .at = c->at_ms,
                            .person = wf_signal_line(op->arena, c->person, WF_NAME_MAX)};
    match(op, e);
}

void wf_primary_fall_due(struct wf_op *op, const char *alert)
{
    struct wf_db *db = &op->s->db;
    struct wf_primary_link l;

    if (!wf_primary_link_read(db, op->arena, wf_alert_number(alert), &l))
        return;
    struct event e = {.pager = wf_primary_find(op, l.pager), .person = "", .service_id = ""};
    if (!e.pager || wf_primary_is_suspended(op, e.pager))
        return;
    int64_t early = wf_primary_early_incident(op, &l);
    sqlite3_stmt *q = wf_db_query(
        db,
        "SELECT ref, created_at, at, action FROM primary_events WHERE ref IN (?, ?) ORDER BY ref",
        "ii", l.by_key, early != 0 ? early : l.by_title);
    while (wf_db_next(db, q)) {
        if (sqlite3_column_int64(q, 2) < e.at)
            continue;
        e.ref = sqlite3_column_int64(q, 0);
        e.created_at = sqlite3_column_int64(q, 1);
        e.at = sqlite3_column_int64(q, 2);
        e.action = (Wf__PrimaryAction)sqlite3_column_int(q, 3);
    }
    e.by_title = e.ref == l.by_title;
    if (early != 0 && e.ref == early)
        bind_and_apply(op, e, l.by_title);
    else if (e.action)
        apply(op, &e, l.alert);
}
