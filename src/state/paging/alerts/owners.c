// SPDX-License-Identifier: Apache-2.0
#include "state/paging/alerts/owners.h"

#include <stdlib.h>
#include <string.h>

#include "pager/match/signal.h"
#include "proto/time.h"
#include "state/core/rows.h"
#include "state/core/things.h"
#include "state/paging/alerts/alert_text.h"
#include "state/paging/alerts/decoys.h"
#include "state/paging/alerts/ledger.h"
#include "state/paging/delivery/contacts.h"
#include "state/paging/rules/policy.h"
#include "wording/self_alerts.h"

// Whose the calls are. No user can have this name.
#define CALLER "@the cluster"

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
        wf_choose(a, admins, &name, 1, "admin of the cluster");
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
    const struct wf_self_alert *row = wf_self_alert_find(key);

    if (!row || !(m->worded_from = wf_facts_to_store(op, facts)))
        return false;
    m->kind = row->kind;
    m->worded_from->id = key + strlen(row->prefix);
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

void wf_owners_raise(struct wf_op *op, const char *key, bool urgent, const char *summary,
                     const Wf__MessageFacts *facts)
{
    struct wf_db *db = &op->s->db;
    struct wf_chosen admins = {0};
    Wf__Signal s = WF__SIGNAL__INIT;
    struct wf_alert a;

    if (wf_alert_open(db, CALLER, key) != 0)
        return;
    claim(op, key);
    const Wf__Service *service = wf_owners(db, op->arena, &admins);
    if (strcmp(key, WF_OWNERS_DESERTED WF_OWNERS_SERVICE) == 0 && service) {
        service = NULL;
        wf_owners_admins(db, op->arena, &admins);
    }
    s.key = key;
    s.summary = summary;
    if (wf_has_schema(op, WF_SCHEMA_3)) {
        s.summary = wf_self_alert_summary(op->arena, key, summary);
        s.runbook_text = wf_self_alert_runbook(key);
    }
    s.source = "Watchfire";
    s.severity = urgent ? WF__ALERT_SEVERITY__CRITICAL : WF__ALERT_SEVERITY__WARNING;
    s.ticket = !urgent;
    op->work++;
    if (service && (!urgent || wf_alert_open(db, WF_OWNERS_SERVICE, key) != 0 ||
                    !admins_step_in(op, service, &admins))) {
        wf_owners_signal(op, &wf_the_pager, service, &s, facts);
        return;
    }
    wf_alert_new(op, CALLER, NULL, wf_alert_fit(op, &s), &a);
    a.m->urgency = urgent ? WF__URGENCY__HIGH : WF__URGENCY__LOW;
    set_facts(op, a.m, key, facts);
    wf_alert_call(op, &a, &wf_the_pager, &admins);
}

// Returns the open alert with that key, or NULL.
static const Wf__Alert *open_alert(struct wf_op *op, const char *key)
{
    struct wf_db *db = &op->s->db;
    int64_t call = wf_alert_open(db, CALLER, key);

    return wf_alert_read(db, op->arena, call ? call : wf_alert_open(db, WF_OWNERS_SERVICE, key));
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
    if (m && !m->acknowledged_at && llabs(op->time - wf_timestamp_ms(m->triggered_at)) < FRESH_MS)
        return;
    wf_owners_resolve(op, key, "a newer one takes its place");
    wf_owners_raise(op, key, true, summary, facts);
}

void wf_owners_resolve(struct wf_op *op, const char *key, const char *why)
{
    static const char *const whose[] = {CALLER, WF_OWNERS_SERVICE};
    struct wf_alert a;

    for (size_t i = 0; i < sizeof whose / sizeof whose[0]; i++)
        if (wf_alert_load(op, wf_alert_open(&op->s->db, whose[i], key), &a))
            wf_alert_end(op, &a, &wf_the_pager, why);
}
