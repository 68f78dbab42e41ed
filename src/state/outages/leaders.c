// SPDX-License-Identifier: Apache-2.0
#include "state/outages/leaders.h"

#include <string.h>

#include "domain/pager/match/labels.h"
#include "domain/pager/match/matcher.h"
#include "proto/time.h"
#include "state/core/due.h"
#include "state/core/hooks.h"
#include "state/core/refuse.h"
#include "state/core/db/schema.h"
#include "state/core/resources/things.h"
#include "state/alerts/decoys.h"
#include "state/escalation/escalation.h"
#include "state/alerts/group_answer.h"
#include "state/escalation/primary_step.h"
#include "state/outbox/waking.h"
#include "state/hotlines/calls.h"
#include "state/integrations/mailbox.h"
#include "state/integrations/episodes.h"
#include "state/outages/causes.h"
#include "state/outages/dependencies.h"
#include "state/services/restriction.h"

enum { INHIBIT_S = 1800, WINDOW_S = 600, LONGEST_S = 86400 };

// A leader in shadow mode has another urgency in the table: it must hold back no alert that pages.
static int64_t urgency_key(Wf__Urgency urgency, bool shadow)
{
    return shadow ? -(int64_t)urgency : (int64_t)urgency;
}

// Returns the query's first alert that may suppress this one, or 0. The alert pages if too many come before.
static int64_t first_leader(struct wf_case *c, sqlite3_stmt *q)
{
    enum { TRIED_MAX = 10, STEPS = 8 * WF_ROW_STEPS };
    int64_t leader = 0;

    for (int i = 0; leader == 0 && i < TRIED_MAX && wf_db_next(c->db, q); i++) {
        int64_t alert = sqlite3_column_int64(q, 0);
        if (wf_may_suppress(c->db, c->arena, alert, c->service, c->alert))
            leader = alert;
        else
            c->steps -= STEPS;
    }
    wf_db_done(q);
    return leader;
}

// --- dependencies before schema 9 ---------------------------------------------------------------

static int64_t urgent_leader(struct wf_case *c, const char *service, bool shadow)
{
    return first_leader(c, wf_db_query(c->db,
                                       "SELECT alert FROM leaders WHERE service = ? AND urgency = ?"
                                       " ORDER BY likeness, at, alert",
                                       "si", service, urgency_key(WF__URGENCY__HIGH, shadow)));
}

// Any urgent leader of a dependency held a new alert. state/outages/causes.h has today's rules.
static Wf__Hold *dependency_hold_before_schema_9(struct wf_case *c, wf_unix_ms since)
{
    const Wf__Service *s = c->service;
    wf_unix_ms ends = since + (s->inhibit_for ? wf_duration_ms(s->inhibit_for) : INHIBIT_S * 1000);
    struct wf_dependencies w;

    if (s->n_depends_on == 0 || c->at >= ends || c->at < since) // the last: time was set back
        return NULL;
    wf_dependencies_of(c->db, c->arena, s, &w);
    c->steps -= (int64_t)(w.n * (4 * WF_ROW_STEPS + w.n * WF_DEPENDS_MAX / 2));
    for (size_t i = 1; i < w.n; i++) {
        int64_t leader = urgent_leader(c, w.name[i], false);
        if (leader == 0 && s->shadow)
            leader = urgent_leader(c, w.name[i], true);
        if (leader != 0)
            return wf_hold_new(c, WF__HOLD_KIND__DEPENDENCY, w.name[i], leader, ends);
    }
    return NULL;
}

static bool leads_dependents_before_schema_9(struct wf_op *op, const Wf__Service *s)
{
    return !wf_has_schema(op, WF_SCHEMA_9) &&
           wf_thing_named_by(op, &wf_kind_service, s->name, &wf_kind_service, "");
}

// --- groups -------------------------------------------------------------------------------------

// A job fails once and may run again in a day, so its alert must not end with another job's.
static bool is_labelled_heartbeat(struct wf_db *db, const Wf__Signal *s)
{
    return s->n_labels > 1 && strcmp(s->labels[0]->name, "heartbeat") == 0 &&
           strncmp(s->key, "heartbeat/", strlen("heartbeat/")) == 0 &&
           wf_schema_version(db) >= WF_SCHEMA_4;
}

void wf_leaders_check(struct wf_op *op, const Wf__Service *s)
{
    int64_t ms;

    wf_need_duration(op, "inhibit_for", s->inhibit_for, INHIBIT_S, 1, LONGEST_S, &ms);
    wf_need_duration(op, "group_window", s->group_window, WINDOW_S, 1, LONGEST_S, &ms);
    wf_need_name_list(op, "group_by", s->group_by, s->n_group_by, WF_MATCHERS_MAX);
    wf_need_name_list(op, "inhibit_equal", s->inhibit_equal, s->n_inhibit_equal, WF_MATCHERS_MAX);
    wf_dependencies_check(op, s);
}

void wf_hash_labels(struct wf_hash *h, const char *service, const Wf__Signal *signal,
                    const char *const *names, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        const char *value = wf_label_of(service, signal, names[i]);
        wf_hash_update(h, names[i], strlen(names[i]) + 1);
        wf_hash_update(h, value, strlen(value) + 1);
        const Wf__Label *l = wf_label_find(signal, names[i]);
        for (size_t k = 0; l && k < l->n_more_values; k++)
            wf_hash_update(h, l->more_values[k], strlen(l->more_values[k]) + 1);
    }
}

// Writes what is the same for the alerts of a group.
static void likeness(struct wf_db *db, const Wf__Service *s, const Wf__Signal *signal,
                     const char *policy, uint8_t out[WF_HASH_SIZE])
{
    struct wf_hash h;

    wf_hash_init(&h);
    if (policy && *policy) // other people are paged
        wf_hash_update(&h, policy, strlen(policy) + 1);
    wf_hash_u64(&h, (uint64_t)signal->severity);
    if (is_labelled_heartbeat(db, signal))
        wf_hash_update(&h, signal->key, strlen(signal->key) + 1);
    wf_hash_labels(&h, s->name, signal, s->group_by, s->n_group_by);
    wf_hash_final(&h, out);
}

// Alerts that have none of the labels have nothing in common. Alerts may also differ in what was cut.
static bool has_group(const Wf__Service *s, const Wf__Signal *signal)
{
    for (size_t i = 0; i < s->n_group_by; i++)
        if (wf_label_is_cut(signal, s->group_by[i]))
            return false;
    for (size_t i = 0; i < s->n_group_by; i++)
        if (wf_label_of(s->name, signal, s->group_by[i])[0] != '\0')
            return true;
    return false;
}

// Alerts that were moved as a group stay together, whatever their labels and times. False for other alerts.
static bool moved_likeness(const Wf__Alert *m, uint8_t out[WF_HASH_SIZE])
{
    if (!m || !*m->moved_group)
        return false;
    uint8_t severity = (uint8_t)m->signal->severity;
    wf_hash_pair(m->moved_group, strlen(m->moved_group), &severity, sizeof severity, out);
    return true;
}

bool wf_group_key(const struct wf_case *c, uint8_t key[WF_HASH_SIZE])
{
    if (moved_likeness(c->alert, key))
        return true;
    if (!has_group(c->service, c->signal) || wf_is_hotline_alert(c->db, c->signal))
        return false;
    likeness(c->db, c->service, c->signal, c->policy, key);
    return true;
}

int64_t wf_group_window_ms(const Wf__Service *s)
{
    return s->group_window ? wf_duration_ms(s->group_window) : WINDOW_S * 1000;
}

Wf__Hold *wf_leaders_hold(struct wf_case *c, int64_t alert, wf_unix_ms since, Wf__Urgency urgency)
{
    const Wf__Service *s = c->service;
    int64_t window = c->alert && *c->alert->moved_group ? INT64_MAX / 2 : wf_group_window_ms(s);
    uint8_t like[WF_HASH_SIZE];
    int64_t leader = 0;

    if (wf_is_hotline_alert(c->db, c->signal)) // each caller needs a reply
        return NULL;
    if (wf_group_key(c, like)) {
        leader = first_leader(
            c, wf_db_query(
                   c->db,
                   "SELECT alert FROM leaders WHERE service = ? AND urgency = ? AND likeness = ?"
                   " AND at BETWEEN ? AND ? AND alert <> ? ORDER BY at, alert",
                   "sibiii", s->name, urgency_key(urgency, s->shadow), like, sizeof like,
                   since - window, since + window, alert));
    }
    if (leader != 0)
        return wf_hold_new(c, WF__HOLD_KIND__GROUP, s->name, leader, 0);
    if (c->without_causes)
        return NULL;
    return wf_schema_version(c->db) >= WF_SCHEMA_9 ? wf_cause_hold(c, since, urgency)
                                                   : dependency_hold_before_schema_9(c, since);
}

// --- leaders and followers ----------------------------------------------------------------------

// A routing key can acknowledge an alert before anybody has heard of it, so only a person counts.
static bool is_attended(struct wf_op *op, const Wf__Alert *m)
{
    bool reached = wf_alert_reaches_somebody(&op->s->db, op->arena, m);

    for (size_t i = 0; i < m->n_people; i++)
        reached = reached || (m->shadow && !m->people[i]->unreachable);
    return (m->state == WF__ALERT_STATE__ACKNOWLEDGED && m->merged_into[0] == '\0' &&
            wf_alert_person(m, m->acknowledged_by)) ||
           (m->state == WF__ALERT_STATE__TRIGGERED && reached &&
            (m->escalates_at || m->urgency == WF__URGENCY__LOW));
}

// True if the alert may have been over since its acknowledgement. Then nobody may be at work on it.
static bool is_stale(struct wf_op *op, const Wf__Alert *m)
{
    const Wf__PagedPerson *p = wf_alert_person(m, m->acknowledged_by);

    if (wf_acknowledged_in_primary(op, m))
        return wf_timestamp_ms(m->acknowledged_at) < wf_episode_doubted_until(&op->s->db, m);
    return m->state == WF__ALERT_STATE__ACKNOWLEDGED && p &&
           wf_timestamp_ms(p->answered_at) < wf_episode_doubted_until(&op->s->db, m);
}

bool wf_may_stand_in(struct wf_op *op, const Wf__Alert *m)
{
    return !m->signal->test && !is_stale(op, m) && !wf_may_be_decoy(op, m) &&
           !wf_is_hotline_alert(&op->s->db, m->signal) && !wf_is_unfiltered_email(op, m->signal);
}

static bool leads(struct wf_op *op, const struct wf_alert *a)
{
    return (is_attended(op, a->m) || wf_at_primary_step(op, a->m) ||
            wf_acknowledged_in_primary(op, a->m)) &&
           (has_group(a->service, a->m->signal) || *a->m->moved_group ||
            leads_dependents_before_schema_9(op, a->service)) &&
           wf_may_stand_in(op, a->m);
}

void wf_leaders_store(struct wf_op *op, const struct wf_alert *a)
{
    struct wf_db *db = &op->s->db;
    const Wf__Alert *m = a->m;
    bool follows =
        m->hold && (m->hold->kind == WF__HOLD_KIND__GROUP || !wf_has_schema(op, WF_SCHEMA_9));
    int64_t leader = follows ? wf_alert_number(m->hold->alert_id) : 0;
    uint8_t like[WF_HASH_SIZE];

    if (!a->service || (!op->s->may_have.leaders && a->service->n_group_by == 0 &&
                        !*m->moved_group && leader == 0))
        return;
    op->s->may_have.leaders = true;
    if (leader != 0)
        wf_db_run(db, "REPLACE INTO followers VALUES(?, ?)", "ii", a->number, leader);
    else
        wf_db_run(db, "DELETE FROM followers WHERE alert = ?", "i", a->number);
    if (leads(op, a)) {
        if (!moved_likeness(m, like))
            likeness(db, a->service, m->signal, m->policy, like);
        // Its time moves when the cluster's is set back, and triggered_at does not.
        wf_db_run(db,
                  "INSERT INTO leaders VALUES(?, ?, ?, ?, min(?, ?)) ON CONFLICT DO UPDATE SET"
                  " service = excluded.service, urgency = excluded.urgency,"
                  " likeness = excluded.likeness",
                  "isibii", a->number, m->service, urgency_key(m->urgency, m->shadow), like,
                  sizeof like, wf_timestamp_ms(m->triggered_at), op->time);
        return;
    }
    wf_db_run(db, "DELETE FROM leaders WHERE alert = ?", "i", a->number);
    wf_leaders_release(op, a->number);
}

bool wf_leaders_has_followers(struct wf_op *op, int64_t leader)
{
    return wf_db_int(&op->s->db, 0, "SELECT 1 FROM followers WHERE leader = ?", "i", leader);
}

void wf_leaders_release(struct wf_op *op, int64_t leader)
{
    if (wf_leaders_has_followers(op, leader))
        wf_due_by(op, WF_DUE_FOLLOWERS, wf_due_id(op, leader), op->time);
}

void wf_leaders_fall_due(struct wf_op *op, const char *number)
{
    enum { AT_ONCE = 1000 };
    struct wf_db *db = &op->s->db;
    int64_t leader = wf_due_number(number);
    int64_t last =
        wf_db_int(db, INT64_MAX,
                  "SELECT alert FROM followers WHERE leader = ? ORDER BY alert LIMIT 1 OFFSET ?",
                  "ii", leader, (int64_t)AT_ONCE);

    wf_group_answer_clean_up(op, leader, wf_leaders_has_followers(op, leader));
    wf_db_run(db,
              WF_DUE_INSERT "SELECT ?, alert, ? FROM followers"
                            " WHERE leader = ? AND alert < ?" WF_DUE_SOONER,
              "iiii", (int64_t)WF_DUE_ALERT, op->time, leader, last);
    wf_db_run(db, "DELETE FROM followers WHERE leader = ? AND alert < ?", "ii", leader, last);
    wf_due_count_rows(op);
    if (last != INT64_MAX)
        wf_due_by(op, WF_DUE_FOLLOWERS, number, op->time);
}

bool wf_leaders_resolve_along(struct wf_op *op, struct wf_alert *a)
{
    Wf__Actor by = WF__ACTOR__INIT;
    Wf__Alert *m = a->m;

    if (!m->hold || m->hold->kind != WF__HOLD_KIND__GROUP)
        return false;
    const Wf__Alert *leader =
        wf_alert_read(&op->s->db, op->arena, wf_alert_number(m->hold->alert_id));
    const Wf__PagedPerson *p = leader ? wf_alert_person(leader, leader->resolved_by) : NULL;
    bool by_person = p ? p->answer == WF__ANSWER__RESOLVE
                       : leader && op->s->hooks->primary_resolves_others(op, leader);
    if (!by_person || wf_may_be_decoy(op, leader) || wf_may_be_decoy(op, m))
        return false;
    by.name = leader->resolved_by;
    by.kind = p ? WF__ACTOR_KIND__USER : WF__ACTOR_KIND__SERVICE;
    m->no_action = leader->no_action;
    wf_alert_end(op, a, &by, wf_arena_printf(op->arena, "%s of its group is resolved", leader->id));
    return true;
}
