// SPDX-License-Identifier: Apache-2.0
#include "state/paging/alerts/summons.h"

#include <string.h>

#include "base/limits/state.h"
#include "proto/time.h"
#include "state/auth/access.h"
#include "state/core/due.h"
#include "state/core/hooks.h"
#include "state/core/db/rows.h"
#include "state/core/private_texts.h"
#include "state/incident/incident.h"
#include "state/incident/roles.h"
#include "state/paging/alerts/ledger.h"
#include "state/paging/alerts/muster.h"
#include "state/paging/delivery/contacts.h"

// The causes that an incident has now, each by a key that no other cause has had.
struct causes {
    struct wf_op *op;
    const Wf__Incident *inc;
    const char **keys;
    size_t n;
};

void wf_summons_look(struct wf_op *op, const Wf__Incident *inc)
{
    // A cluster that pages nobody is spared the tick.
    if (inc->rotation || wf_db_int(&op->s->db, 0, "SELECT 1 FROM providers", ""))
        wf_due_set(op, WF_DUE_SUMMONS, inc->id, op->time);
}

// Calls the user, unless that was done for this cause. which tells it from others with the same why.
static void summon(struct causes *c, const char *user, const Wf__PageReason *why, int64_t which,
                   Wf__AlertKind kind, Wf__MessageFacts facts, const char *summary)
{
    struct wf_op *op = c->op;
    struct wf_db *db = &op->s->db;
    char *key = wf_arena_printf(op->arena, "%s %lld %s", user, (long long)which,
                                wf_page_reason_sentence(op->arena, why));

    c->keys = wf_arena_grow(op->arena, c->keys, c->n++, key);
    if (wf_mark(db, WF_MARK_SUMMONS, c->inc->id, key) != 0 ||
        !op->s->hooks->drill_may_call(op, c->inc, user) ||
        !wf_contacts_reach(db, op->arena, user, WF__URGENCY__HIGH))
        return;
    facts.id = c->inc->id;
    facts.to_users = wf_arena_grow(op->arena, NULL, 0, wf_arena_text(op->arena, user));
    facts.n_to_users = 1;
    const struct wf_muster_call call = {.by = &wf_the_pager,
                                        .whose = c->inc->id,
                                        .summary = summary,
                                        .kind = kind,
                                        .facts = &facts,
                                        .incident = c->inc};
    const Wf__Alert *m = wf_muster_call(op, &call, &WF_ONE_CHOSEN(user, why));
    wf_mark_set(db, WF_MARK_SUMMONS, c->inc->id, key, wf_alert_number(m->id));
}

// Returns the command line that does something with a role.
static const char *line_for(const struct causes *c, const Wf__RoleAssignment *r, const char *verb)
{
    struct wf_arena *a = c->op->arena;
    const char *role = r->group[0] != '\0'                      ? "ops/GROUP"
                       : r->role == WF__INCIDENT_ROLE__OPS_LEAD ? "ops"
                       : r->role == WF__INCIDENT_ROLE__SCRIBE   ? "scribe"
                       : r->role == WF__INCIDENT_ROLE__LIAISON  ? "liaison"
                                                                : "comms";

    if (r->role == WF__INCIDENT_ROLE__COMMANDER)
        return wf_arena_printf(a, "watchfire ic %s %s", verb, c->inc->id);
    if (r->group[0] != '\0' && !wf_is_private(c->inc) &&
        !strchr(r->group, '\'')) // people paste it into a shell
        role = wf_arena_printf(a, "'ops/%s'", r->group);
    return wf_arena_printf(a, "watchfire role %s %s %s", verb, c->inc->id, role);
}

static void for_role(struct causes *c, const Wf__RoleAssignment *r)
{
    struct wf_arena *a = c->op->arena;
    const char *label = wf_role_label(a, (int)r->role, wf_is_private(c->inc) ? "" : r->group);
    const char *role = r->role == WF__INCIDENT_ROLE__COMMANDER ? "" : label;

    if (r->offer)
        summon(c, r->offer->to, WF_PAGE_REASON(a, ROLE_OFFERED, .role = label),
               wf_timestamp_ms(r->offer->expires_at), WF__ALERT_KIND__HANDOFF,
               *WF_FACTS(.user = r->offer->by, .detail = role),
               wf_arena_printf(a, "%s offers you %s. To take it: %s",
                               wf_display_name(c->op, r->offer->by), label,
                               line_for(c, r, "accept")));
    if (r->claim)
        summon(c, r->holder, WF_PAGE_REASON(a, ROLE_HOLDER, .role = label),
               wf_timestamp_ms(r->claim->valid_at), WF__ALERT_KIND__TAKEOVER,
               *WF_FACTS(.user = r->claim->by, .detail = role),
               wf_arena_printf(a, "%s claims %s. To keep it: %s",
                               wf_display_name(c->op, r->claim->by), label,
                               line_for(c, r, "refuse")));
    if (r->awaited && !c->inc->drill)
        summon(c, r->holder, WF_PAGE_REASON(a, FIRST_RESPONDER), 0,
               WF__ALERT_KIND__COMMANDER_ASSIGNED, *WF_FACTS(.text = c->inc->title),
               wf_arena_printf(a, "You are its commander. %s", c->inc->title));
}

void wf_summons_offer(struct wf_op *op, const Wf__Incident *inc, const Wf__RoleAssignment *role)
{
    for_role(&(struct causes){.op = op, .inc = inc}, role);
    wf_summons_look(op, inc);
}

// Ends the calls whose causes are gone.
static void dismiss_others(const struct causes *c)
{
    struct wf_db *db = &c->op->s->db;
    const char *key = "";

    while ((key = wf_rows_text(db, c->op->arena,
                               wf_db_query(db,
                                           "SELECT part FROM marks WHERE kind = ? AND name = ?"
                                           " AND part > ? ORDER BY part",
                                           "iss", (int64_t)WF_MARK_SUMMONS, c->inc->id, key)))) {
        size_t i = 0;
        while (i < c->n && strcmp(c->keys[i], key) != 0)
            i++;
        if (i < c->n)
            continue;
        int64_t call = wf_mark(db, WF_MARK_SUMMONS, c->inc->id, key);
        wf_muster_dismiss(c->op, call, &wf_the_pager, "its cause is settled");
        wf_mark_set(db, WF_MARK_SUMMONS, c->inc->id, key, 0);
        wf_mark_set(db, WF_MARK_CALLS, c->inc->id, wf_alert_id(c->op->arena, call), 0);
    }
}

void wf_summons_fall_due(struct wf_op *op, const char *id)
{
    Wf__Incident *inc = wf_incident_read(&op->s->db, op->arena, wf_incident_number(id), false);
    struct causes c = {.op = op, .inc = inc};

    if (!inc)
        return;
    wf_unix_ms due = op->s->hooks->rotation_go_on(op, inc),
               sitrep = wf_timestamp_ms(inc->next_sitrep_due_at);
    for (size_t i = 0; i < inc->n_roles; i++)
        for_role(&c, inc->roles[i]);
    if (inc->rotation && inc->rotation->missed > 0)
        summon(&c, inc->commander, WF_PAGE_REASON(op->arena, STILL_COMMANDER),
               inc->rotation->missed, WF__ALERT_KIND__HANDOFF, *WF_FACTS(.id = id),
               wf_arena_printf(op->arena,
                               "Nobody of the rotation takes over. Find somebody: %s NAME",
                               line_for(&c, inc->roles[0], "offer")));
    if (sitrep > op->time)
        due = due != 0 && due < sitrep ? due : sitrep;
    else if (sitrep != 0)
        summon(&c, inc->commander, WF_PAGE_REASON(op->arena, COMMANDER), sitrep,
               WF__ALERT_KIND__SITREP_DUE, *WF_FACTS(.id = id),
               wf_arena_printf(op->arena, "A sitrep is due: watchfire sitrep post %s", id));
    dismiss_others(&c);
    // Who is called to a duplicate is still needed, unless it was merged into a resolved incident.
    bool needed =
        *inc->duplicate_of && !(wf_has_schema(op, WF_SCHEMA_7) &&
                                wf_incident_survivor(&op->s->db, op->arena, inc)->resolved_at);
    if (inc->resolved_at && !needed && !wf_muster_dismiss_all(op, inc)) {
        op->work = WF_DUE_STEP;
        due = op->time;
    }
    wf_due_set(op, WF_DUE_SUMMONS, id, due);
}
