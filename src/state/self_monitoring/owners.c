// SPDX-License-Identifier: Apache-2.0
#include "state/self_monitoring/owners.h"

#include <stdlib.h>
#include <string.h>

#include "base/limits/alerts.h"
#include "domain/pager/match/signal.h"
#include "proto/time.h"
#include "state/core/db/schema.h"
#include "state/core/due.h"
#include "state/core/resources/ownership.h"
#include "state/core/db/rows.h"
#include "state/core/resources/things.h"
#include "state/alerts/alert_text.h"
#include "state/alerts/decoys.h"
#include "state/alerts/ledger.h"
#include "state/self_monitoring/operators.h"
#include "state/alerts/quiet.h"
#include "state/contact_methods/contacts.h"
#include "state/notices/notices.h"
#include "state/policies/policy.h"
#include "domain/wording/problems.h"

#define CALLER WF_OWNERS_CALLER

bool wf_owners_call(const struct wf_alert *a)
{
    return !a->service && strcmp(a->owner, CALLER) == 0;
}

void wf_owners_admins(struct wf_db *db, struct wf_arena *a, struct wf_chosen *admins)
{
    sqlite3_stmt *q = wf_db_query(
        db, "SELECT name FROM users WHERE kind = ? AND role = ? ORDER BY name LIMIT ?", "iii",
        (int64_t)WF__ACTOR_KIND__USER, (int64_t)WF__ROLE__ADMIN, (int64_t)WF_PAGED_MAX);
    while (wf_db_next(db, q)) {
        const char *name = wf_arena_text(a, wf_db_text(q, 0));
        wf_choose(a, admins, &name, 1, WF_PAGE_REASON(a, ADMIN));
    }
}

const Wf__Service *wf_owners(struct wf_db *db, struct wf_arena *a, struct wf_chosen *admins)
{
    const Wf__Service *s = (void *)wf_thing_find(db, a, &wf_kind_service, WF_OWNERS_SERVICE);

    if (s && !s->shadow && wf_policy_of(db, a, s)->n_steps > 0)
        return s;
    wf_owners_admins(db, a, admins);
    return NULL;
}

static bool rings(struct wf_op *op, const struct wf_chosen *c)
{
    for (size_t i = 0; i < c->n; i++)
        if (wf_contacts_reach(&op->s->db, op->arena, c->user[i], WF__URGENCY__HIGH))
            return true;
    return false;
}

// True if no step of the service's policy can wake anybody, and an admin can be woken.
static bool admins_step_in(struct wf_op *op, const Wf__Service *s, struct wf_chosen *admins)
{
    const Wf__Policy *policy = wf_policy_of(&op->s->db, op->arena, s);

    for (size_t i = 0; i < policy->n_steps; i++) {
        struct wf_chosen c = {0};

        wf_step_people(&op->s->db, op->arena, policy->steps[i], op->time, &c);
        if (rings(op, &c))
            return false;
    }
    wf_owners_admins(&op->s->db, op->arena, admins);
    return rings(op, admins);
}

// Callers can use our keys in the owners' service. Their alert then loses its key, so that it hides none of ours.
static void claim(struct wf_op *op, const char *key)
{
    struct wf_alert a;

    if (wf_alert_load(op, wf_alert_open(&op->s->db, WF_OWNERS_SERVICE, key), &a) &&
        wf_decoy_is_shaped(op, &a))
        wf_db_run(&op->s->db, "UPDATE open_alerts SET key = '' WHERE id = ?", "i", a.number);
}

// False before schema 5.
static bool set_facts(struct wf_op *op, Wf__Alert *m, const char *key,
                      const Wf__MessageFacts *facts)
{
    const struct wf_problem *row = wf_problem_by_key(key);

    if (!(m->worded_from = wf_facts_to_store(op, facts)))
        return false;
    m->kind = row ? row->alert.kind : WF__ALERT_KIND__SELF_MONITORING;
    m->worded_from->id = row ? key + strlen(row->alert.prefix) : "";
    return true;
}

void wf_owners_signal(struct wf_op *op, const Wf__Actor *by, const Wf__Service *service,
                      const Wf__Signal *s, const Wf__MessageFacts *facts)
{
    struct wf_db *db = &op->s->db;

    wf_alert_signal(op, by, service, s);
    if (!wf_has_schema(op, WF_SCHEMA_5))
        return;
    int64_t number = wf_alert_open(db, service->name, s->key);
    Wf__Alert *m = wf_alert_read(db, op->arena, number);
    if (!m || m->redacted || !set_facts(op, m, s->key, facts))
        return;
    struct wf_bytes doc = wf_row_pack(op->arena, &m->base);
    wf_db_run(db, "UPDATE alerts SET doc = ? WHERE id = ?", "bi", doc.data, doc.len, number);
}

int64_t wf_owners_find(struct wf_db *db, const char *key)
{
    int64_t call = wf_alert_open(db, CALLER, key);

    return call ? call : wf_alert_open(db, WF_OWNERS_SERVICE, key);
}

bool wf_is_self_alert(const Wf__Alert *m)
{
    if (!m || !*m->signal->key || m->n_routing_key_ids > 0 || m->doubted ||
        (*m->service && strcmp(m->service, WF_OWNERS_SERVICE) != 0))
        return false;
    if (m->worded_from)
        return m->kind == WF__ALERT_KIND__SELF_MONITORING || m->kind == WF__ALERT_KIND__REGION_LOST;
    // From before schema 5. In a service, any responder could have chosen that key and source.
    return !*m->service && wf_problem_by_key(m->signal->key) &&
           strcmp(m->signal->source, "Watchfire") == 0;
}

bool wf_owners_must_hear(struct wf_db *db, const Wf__Service *service, const Wf__Signal *s)
{
    static const char restored[] = WF_PROBLEM_KEY WF_RESTORED_SUPPRESSIONS_CAUSE;

    if (strcmp(service->name, WF_OWNERS_SERVICE) != 0)
        return false;
    if (strncmp(s->key, restored, strlen(restored)) == 0)
        return wf_schema_version(db) >= WF_SCHEMA_10;
    return !s->ticket && strncmp(s->key, WF_OWNERS_DESERTED, strlen(WF_OWNERS_DESERTED)) == 0 &&
           wf_schema_version(db) >= WF_SCHEMA_8;
}

// Returns the open alert with that key, or NULL.
static const Wf__Alert *open_alert(struct wf_op *op, const char *key)
{
    return wf_alert_read(&op->s->db, op->arena, wf_owners_find(&op->s->db, key));
}

bool wf_owners_have_problem(struct wf_op *op, const char *cause)
{
    const char *key = wf_arena_printf(op->arena, WF_PROBLEM_KEY "%s", cause);

    return wf_is_self_alert(open_alert(op, key)) ||
           wf_mark(&op->s->db, WF_MARK_ACCEPTED, key, "alert") != 0;
}

void wf_owners_end_acceptance(struct wf_op *op, const char *key)
{
    const struct wf_alert accepted = {.number =
                                          wf_mark(&op->s->db, WF_MARK_ACCEPTED, key, "alert")};

    if (accepted.number == 0 && !wf_mark(&op->s->db, WF_MARK_ACCEPTED, key, "resolved"))
        return;
    wf_quiet_forget(op, &accepted);
    wf_marks_drop(&op->s->db, WF_MARK_ACCEPTED, key);
    wf_due_set(op, WF_DUE_ACCEPTED, key, 0);
}

void wf_owners_note_resolved(struct wf_op *op, const struct wf_alert *a)
{
    enum { REOPEN_MS = 30000 };
    const char *key = a->m->signal->key;
    const struct wf_problem *row = wf_is_self_alert(a->m) ? wf_problem_by_key(key) : NULL;

    if (!row || row->is_event || wf_alert_follows_findings(key) ||
        !wf_has_schema(op, WF_SCHEMA_6) || wf_mark(&op->s->db, WF_MARK_ACCEPTED, key, "alert"))
        return;
    wf_mark_set(&op->s->db, WF_MARK_ACCEPTED, key, "resolved", a->number);
    wf_due_set(op, WF_DUE_ACCEPTED, key, op->time + REOPEN_MS);
}

static bool stays_accepted(struct wf_op *op, const Wf__Signal *s)
{
    struct wf_db *db = &op->s->db;

    if (wf_mark(db, WF_MARK_ACCEPTED, s->key, "resolved") ||
        (!s->ticket && !wf_mark(db, WF_MARK_ACCEPTED, s->key, "urgent")))
        wf_owners_end_acceptance(op, s->key);
    return wf_mark(db, WF_MARK_ACCEPTED, s->key, "alert") != 0;
}

static void tell_resource_owners(struct wf_op *op, const Wf__Alert *m, const char *const *subjects,
                                 size_t n)
{
    struct wf_chosen owners = {0};

    for (size_t i = 0; i < n; i++) {
        const ProtobufCMessage *resource = wf_thing_of_subject(op, subjects[i]);
        const char *owner = resource ? wf_owner_person(&op->s->db, op->arena, resource) : "";
        if (strncmp(subjects[i], "user ", strlen("user ")) == 0)
            owner = subjects[i] + strlen("user ");
        if (*owner && !wf_alert_person(m, owner))
            wf_choose(op->arena, &owners, &owner, 1, NULL);
    }
    const struct wf_notice *notice =
        WF_NOTICE(PROBLEM, m->signal->summary, .id = m->id, .text = m->signal->summary);
    for (size_t i = 0; i < owners.n; i++, op->work++)
        if (!wf_notices_assigned(op, owners.user[i], notice) && !m->signal->ticket)
            wf_notices_tell(op, owners.user[i], WF__PAGE_KIND__REMINDER, notice);
}

void wf_owners_open(struct wf_op *op, const Wf__Signal *s, const Wf__MessageFacts *facts,
                    const char *const *subjects, size_t n_subjects)
{
    struct wf_db *db = &op->s->db;
    struct wf_chosen admins = {0};
    struct wf_alert a;

    if (wf_alert_open(db, CALLER, s->key) != 0 || stays_accepted(op, s))
        return;
    claim(op, s->key);
    const Wf__Service *service = wf_owners(db, op->arena, &admins);
    if (strcmp(s->key, WF_OWNERS_DESERTED WF_OWNERS_SERVICE) == 0 && service) {
        service = NULL;
        wf_owners_admins(db, op->arena, &admins);
    }
    op->work++;
    bool repeat = wf_alert_open(db, WF_OWNERS_SERVICE, s->key) != 0;
    if (service && (s->ticket || repeat || !admins_step_in(op, service, &admins))) {
        wf_owners_signal(op, &wf_the_pager, service, s, facts);
    } else {
        wf_alert_new(op, CALLER, NULL, wf_alert_fit(op, s), &a);
        a.m->urgency = s->ticket ? WF__URGENCY__LOW : WF__URGENCY__HIGH;
        set_facts(op, a.m, s->key, facts);
        wf_alert_call(op, &a, &wf_the_pager, &admins);
    }
    const Wf__Alert *m = !repeat && wf_has_schema(op, WF_SCHEMA_5) ? open_alert(op, s->key) : NULL;
    if (m && !m->hold)
        tell_resource_owners(op, m, subjects, n_subjects);
    else if (m) // it got its hold before it was marked as a self-monitoring alert
        wf_operators_note_hold(op, m, m->hold);
}

Wf__Signal wf_owners_new_signal(const char *key, bool urgent, const char *summary)
{
    Wf__Signal s = WF__SIGNAL__INIT;

    s.key = key;
    s.summary = summary;
    s.source = "Watchfire";
    s.severity = urgent ? WF__ALERT_SEVERITY__CRITICAL : WF__ALERT_SEVERITY__WARNING;
    s.ticket = !urgent;
    return s;
}

bool wf_owners_have_alert_like(struct wf_op *op, const char *prefix)
{
    struct wf_db *db = &op->s->db;
    int64_t open = wf_db_int(db, 0,
                             "SELECT id FROM open_alerts WHERE owner IN (?1, ?2) AND key >= ?3"
                             " AND key < ?3 || '~' ORDER BY owner, key, id",
                             "sss", CALLER, WF_OWNERS_SERVICE, prefix);

    return wf_is_self_alert(wf_alert_read(db, op->arena, open)) ||
           wf_db_int(db, 0,
                     "SELECT 1 FROM marks WHERE kind = ?1 AND name >= ?2"
                     " AND name < ?2 || '~'",
                     "is", (int64_t)WF_MARK_ACCEPTED, prefix);
}

bool wf_service_is_live(const Wf__Service *s)
{
    return !s->shadow &&
           (s->stage == WF__STAGE__UNSPECIFIED || s->stage == WF__STAGE__PRODUCTION ||
            s->stage == WF__STAGE__DEPRECATED || strcmp(s->name, WF_OWNERS_SERVICE) == 0);
}

bool wf_service_is_trial(struct wf_db *db, struct wf_arena *a, const char *name)
{
    struct wf_arena_mark mark = wf_arena_here(a);
    const Wf__Service *s = (void *)wf_thing_find(db, a, &wf_kind_service, name);
    sqlite3_stmt *q = wf_db_query(db, "SELECT name FROM routes WHERE service = ?", "s", name);

    while (s && !wf_service_is_live(s) && wf_db_next(db, q)) {
        const Wf__Route *r = (void *)wf_thing_find(db, a, &wf_kind_route, wf_db_text(q, 0));
        if (r && (*r->to_service || *r->to_label))
            s = (void *)wf_thing_find(db, a, &wf_kind_service, r->to_service);
    }
    wf_db_done(q);
    bool trial = s && !wf_service_is_live(s);
    wf_arena_back(a, mark);
    return trial;
}

static bool is_about_trial(struct wf_op *op, const char *key, const Wf__MessageFacts *facts)
{
    const struct wf_problem *row = wf_problem_by_key(key);
    const char *service = NULL;

    if (row && row->about && strcmp(row->about, "service") == 0)
        service = key + strlen(row->alert.prefix);
    else if (row == &wf_problems[WF_PROBLEM_KEY_QUOTA_EXCEEDED] && facts)
        service = facts->other_id;
    return service && wf_has_schema(op, WF_SCHEMA_6) &&
           wf_service_is_trial(&op->s->db, op->arena, service);
}

void wf_owners_raise(struct wf_op *op, const char *key, bool urgent, const char *summary,
                     const Wf__MessageFacts *facts)
{
    const struct wf_problem *row = wf_problem_by_key(key);
    const char *subject = wf_self_alert_subject(op->arena, key);
    Wf__Signal s = wf_owners_new_signal(key, urgent && !is_about_trial(op, key, facts), summary);

    if (row && row->one_alert && wf_has_schema(op, WF_SCHEMA_5) &&
        wf_owners_have_alert_like(op, row->alert.prefix))
        return;
    if (wf_has_schema(op, WF_SCHEMA_3)) {
        s.summary = wf_self_alert_summary(op->arena, key, summary);
        s.runbook_text = wf_self_alert_runbook(key);
    }
    wf_owners_open(op, &s, facts, &subject, 1);
}

bool wf_owners_are_quiet(struct wf_op *op, const char *key)
{
    const Wf__Alert *m = open_alert(op, key);

    return m && !m->hold && (m->state == WF__ALERT_STATE__ACKNOWLEDGED || !m->escalates_at);
}

void wf_owners_wake(struct wf_op *op, const char *key, const char *summary,
                    const Wf__MessageFacts *facts)
{
    enum { FRESH_MS = 60000 };

    claim(op, key);
    const Wf__Alert *m = open_alert(op, key);
    if (m && is_about_trial(op, key, facts))
        return;
    if (m && !m->acknowledged_at && llabs(op->time - wf_timestamp_ms(m->triggered_at)) < FRESH_MS)
        return;
    wf_owners_resolve(op, key, "a newer one takes its place");
    wf_owners_raise(op, key, true, summary, facts);
}

void wf_owners_resolve(struct wf_op *op, const char *key, const char *why)
{
    static const char *const whose[] = {CALLER, WF_OWNERS_SERVICE};
    struct wf_alert a;

    wf_owners_end_acceptance(op, key);
    for (size_t i = 0; i < sizeof whose / sizeof whose[0]; i++)
        if (wf_alert_load(op, wf_alert_open(&op->s->db, whose[i], key), &a)) {
            wf_alert_end(op, &a, &wf_the_pager, why);
            wf_owners_end_acceptance(op, key); // or the alert would return
        }
}
