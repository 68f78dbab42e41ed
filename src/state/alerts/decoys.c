// SPDX-License-Identifier: Apache-2.0
#include "state/alerts/decoys.h"

#include <string.h>

#include "base/limits/alerts.h"
#include "domain/pager/match/labels.h"
#include "state/auth/grants.h"
#include "state/core/hooks.h"
#include "state/escalation/escalation.h"
#include "state/self_monitoring/owners.h"
#include "state/alerts/quiet.h"
#include "state/integrations/episodes.h"
#include "state/integrations/late.h"
#include "state/integrations/lease.h"
#include "state/integrations/routing_keys.h"
#include "state/alert_rules/merging.h"

void wf_decoy_shaped(struct wf_op *op, struct wf_alert *a, const Wf__Actor *by)
{
    Wf__Alert *m = a->m;

    if (by->kind == WF__ACTOR_KIND__NODE)
        return;
    if (by == op->actor) {
        wf_quiet_shaped(op, a);
        return;
    }
    for (size_t i = 0; i < m->n_routing_key_ids; i++)
        if (strcmp(m->routing_key_ids[i], by->name) == 0)
            return;
    m->routing_key_ids = wf_arena_grow(op->arena, m->routing_key_ids, m->n_routing_key_ids,
                                       wf_arena_text(op->arena, by->name));
    m->n_routing_key_ids++;
}

static const char *deleted_key(struct wf_op *op, const Wf__Alert *m)
{
    for (size_t i = 0; i < m->n_routing_key_ids; i++)
        if (!wf_routing_key_service(&op->s->db, op->arena, m->routing_key_ids[i]))
            return m->routing_key_ids[i];
    return NULL;
}

// Ticks doubt the alerts of a revoked access, and a thief can give them much to do. This does not wait for them.
static const char *revoked_shaper(struct wf_op *op, const Wf__Alert *m)
{
    const char *key = deleted_key(op, m);

    return key ? key : wf_quiet_revoked_shaper(op, wf_alert_number(m->id));
}

bool wf_may_be_decoy(struct wf_op *op, const Wf__Alert *m)
{
    for (size_t i = 0; i < m->n_routing_key_ids; i++)
        if (wf_orphaned(&op->s->db, m->routing_key_ids[i]))
            return true;
    return m->doubted || wf_orphaned(&op->s->db, m->signal->key) || revoked_shaper(op, m);
}

bool wf_decoy_is_shaped(struct wf_op *op, const struct wf_alert *a)
{
    return a->m->doubted || a->m->n_routing_key_ids > 0 || wf_quiet_is_shaped(op, a);
}

static bool says_the_same(const Wf__Signal *a, const Wf__Signal *b)
{
    return a->severity == b->severity && strcmp(a->summary, b->summary) == 0 &&
           strcmp(a->source, b->source) == 0 && wf_labels_equal(a, b);
}

static void end_doubt(struct wf_op *op, Wf__Alert *m)
{
    m->doubted = false;
    m->n_routing_key_ids = 0;
    wf_episode_wants(op, m, wf_taken(op));
    if (m->step == 0) // it can be held back, and must not join a group of the decoy's time
        m->triggered_at = wf_arena_time(op->arena, wf_taken(op));
}

void wf_decoy_fired(struct wf_op *op, struct wf_alert *a, const Wf__Actor *by, const Wf__Signal *s,
                    bool replaces)
{
    Wf__Alert *m = a->m;

    if (m->doubted && wf_has_schema(op, WF_SCHEMA_5)) // it begins again as this firing's alert
        wf_quiet_forget(op, a);
    if (m->doubted && op->s->hooks->primary_has_begun(op, a)) // it would only count a repeat
        op->s->hooks->primary_release(op, a);
    if (m->doubted)
        end_doubt(op, m);
    if (s != m->signal && !says_the_same(s, m->signal))
        m->other_summary = (replaces ? m->signal : s)->summary;
    if (replaces)
        wf_decoy_shaped(op, a, by);
}

void wf_decoy_took_over(struct wf_op *op, int64_t alert, const Wf__Alert *old)
{
    struct wf_alert a;

    if (!wf_alert_load(op, alert, &a))
        return;
    a.m->other_summary = old->signal->summary;
    wf_alert_go_on(op, &a);
}

// A true firing may have been only counted. The alert's labels stay, and silences, routes and
// groups go by them. So a person must look.
static void page_in_other_words(struct wf_op *op, struct wf_alert *a)
{
    enum { HALF = WF_SUMMARY_MAX / 2 - 2 };
    Wf__Alert *m = a->m;

    wf_owners_wake(op, "access/doubted",
                   wf_arena_printf(op->arena,
                                   wf_has_schema(op, WF_SCHEMA_3)
                                       ? "%s came from a revoked credential, and may hide a real "
                                         "alert. Review the open alerts"
                                       : "%s came from an access that is revoked, and may hide a "
                                         "true alert. So may others: see watchfire alert list",
                                   m->id),
                   NULL);
    if (strcmp(m->other_summary, m->signal->summary) != 0) // nobody knows which is true
        m->signal->summary =
            wf_arena_printf(op->arena, "%s / %s", wf_arena_cut(op->arena, m->other_summary, HALF),
                            wf_arena_cut(op->arena, m->signal->summary, HALF));
    m->other_summary = "";
    wf_alert_rewind(op, a, "it was sent in other words, too");
}

void wf_decoy_mover_revoked(struct wf_op *op, const struct wf_alert *a)
{
    const Wf__Alert *m = a->m;

    if (!m->moved || (m->state != WF__ALERT_STATE__SILENCED && m->urgency != WF__URGENCY__LOW))
        return;
    wf_owners_wake(op, "access/doubted",
                   wf_arena_printf(op->arena,
                                   "%s may have been moved by a revoked credential, and wakes "
                                   "nobody in %s. Review the open alerts",
                                   m->id, m->service),
                   NULL);
}

static void set_doubted(struct wf_op *op, struct wf_alert *a)
{
    Wf__Alert *m = a->m;

    m->doubted = true;
    if (m->leased) {
        wf_lease_drop(op, a->number);
        m->leased = false;
        m->held_at = wf_arena_time(op->arena, op->time); // it has not been idle
    }
}

static void doubt(struct wf_op *op, struct wf_alert *a, const char *why)
{
    wf_alert_note(op, a, WF__PAGER_ACTION__DOUBTED,
                  wf_arena_printf(op->arena, "%s: its next firing pages", why));
    a->m->latest = NULL;
    set_doubted(op, a);
}

// True if that user, or anybody for NULL, has shaped the alert by hand.
static bool shaped_by(struct wf_op *op, int64_t alert, const char *user)
{
    sqlite3_stmt *q = wf_quiet_shapers(&op->s->db, alert);
    bool shaped = false;

    while (wf_db_next(&op->s->db, q))
        shaped |= !user || strcmp(wf_db_text(q, 0), user) == 0;
    return shaped;
}

bool wf_decoy_before_outsider(struct wf_op *op, int64_t alert)
{
    struct wf_alert a;

    if (!shaped_by(op, alert, NULL) || !wf_alert_load(op, alert, &a) || !a.m->doubted ||
        revoked_shaper(op, a.m))
        return false;
    a.m->doubted = false;
    wf_alert_store(op, &a, op->time);
    return true;
}

void wf_decoy_after_outsider(struct wf_op *op, int64_t alert, bool lifted)
{
    struct wf_alert a;

    if (!(lifted || shaped_by(op, alert, op->actor->name)) || !wf_alert_load(op, alert, &a) ||
        revoked_shaper(op, a.m))
        return;
    set_doubted(op, &a);
    wf_alert_store(op, &a, op->time);
}

void wf_decoy_revoked(struct wf_op *op, struct wf_alert *a, const char *by)
{
    doubt(op, a, wf_arena_printf(op->arena, "was sent by %s with an access that is revoked", by));
    if (*a->m->other_summary)
        page_in_other_words(op, a);
}

void wf_decoy_source_changed(struct wf_op *op, int64_t alert)
{
    struct wf_alert a;

    if (!wf_alert_load(op, alert, &a) || a.m->doubted)
        return;
    doubt(op, &a, "came from settings that have changed");
    wf_alert_store(op, &a, op->time);
}

static void settle(struct wf_op *op, struct wf_alert *a, const char *revoked)
{
    if (revoked && (!a->m->doubted || *a->m->other_summary))
        wf_decoy_revoked(op, a, revoked);
}

void wf_decoy_look(struct wf_op *op, struct wf_alert *a)
{
    settle(op, a, deleted_key(op, a->m));
    if (a->m->n_merged > 0 && wf_may_be_decoy(op, a->m))
        wf_merging_end(op, a->m);
}

void wf_decoy_resolving(struct wf_op *op, struct wf_alert *a)
{
    settle(op, a, revoked_shaper(op, a->m));
}
