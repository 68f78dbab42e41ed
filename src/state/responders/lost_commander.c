// SPDX-License-Identifier: Apache-2.0
#include "state/responders/lost_commander.h"

#include <string.h>

#include "base/limits/state.h"
#include "proto/time.h"
#include "state/auth/access.h"
#include "state/contact_methods/contacts.h"
#include "state/core/actors.h"
#include "state/core/db/rows.h"
#include "state/core/events/events.h"
#include "state/core/private_texts.h"
#include "state/incident/incident.h"
#include "state/incident/roles.h"
#include "state/responders/commanders.h"
#include "state/responders/participants.h"

// An incident that was only forgotten must not wake the whole company.
enum { OFFERS_MAX = 5, EVENTS_SEARCHED = 100 };

#define REASON "its commander can no longer act"

// Lists those to whom such an offer has gone under the present commander.
static struct wf_chosen already_asked(struct wf_op *op, const Wf__Incident *inc)
{
    struct wf_db *db = &op->s->db;
    struct wf_chosen asked = {};
    int64_t seqs[EVENTS_SEARCHED];
    size_t n = wf_rows_numbers(
        db,
        wf_db_query(db, "SELECT seq FROM events WHERE incident = ? AND kind = ? ORDER BY seq DESC",
                    "ii", (int64_t)wf_incident_number(inc->id), (int64_t)WF__EVENT__WHAT_ROLE),
        seqs, EVENTS_SEARCHED);

    for (size_t i = 0; i < n; i++) {
        const Wf__Event *e = wf_event_read(db, op->arena, (uint64_t)seqs[i]);
        if (e && e->what_case == WF__EVENT__WHAT_ROLE &&
            e->role->action == WF__ROLE_ACTION__OFFERED && strcmp(e->role->reason, REASON) == 0 &&
            strcmp(e->role->from, inc->commander) == 0)
            wf_choose(op->arena, &asked, &e->role->to, 1, nullptr);
    }
    return asked;
}

static void choose_admins(struct wf_op *op, struct wf_chosen *c)
{
    struct wf_db *db = &op->s->db;
    sqlite3_stmt *q = wf_db_query(db, "SELECT name FROM users WHERE role = ? ORDER BY name", "i",
                                  (int64_t)WF__ROLE__ADMIN);

    while (wf_db_next(db, q))
        wf_choose(op->arena, c, (const char *[]){wf_arena_text(op->arena, wf_db_text(q, 0))}, 1,
                  nullptr);
}

// The last offer goes to an admin, so that one of them knows if nobody takes over.
static struct wf_chosen candidates(struct wf_op *op, const Wf__Incident *inc, bool is_last)
{
    struct wf_db *db = &op->s->db;
    const struct wf_participants people = wf_participants_of(db, op->arena, inc);
    struct wf_chosen c = {};

    if (is_last)
        choose_admins(op, &c);
    wf_commanders_at(db, op->arena, op->time, &c);
    for (size_t i = 0; i < people.n; i++)
        if (people.all[i]->state == WF__PARTICIPANT_STATE__WORKING)
            wf_choose(op->arena, &c, &people.all[i]->user, 1, nullptr);
    wf_commanders_all(op, &c);
    choose_admins(op, &c);
    return c;
}

static bool can_command(struct wf_op *op, const char *user)
{
    return wf_may_hold(op, user, WF__INCIDENT_ROLE__COMMANDER) &&
           !wf_user_is_deactivated(&op->s->db, user);
}

static bool may_be_asked(struct wf_op *op, const Wf__Incident *inc, const struct wf_chosen *asked,
                         const char *user)
{
    struct wf_db *db = &op->s->db;

    for (size_t i = 0; i < asked->n; i++)
        if (strcmp(asked->user[i], user) == 0)
            return false;
    return can_command(op, user) && wf_contacts_reach(db, op->arena, user, WF__URGENCY__HIGH) &&
           (!wf_is_private(inc) || wf_incident_has_member(db, wf_incident_number(inc->id), user));
}

bool wf_commander_is_lost(struct wf_op *op, const Wf__Incident *inc)
{
    return wf_has_schema(op, WF_SCHEMA_10) && !can_command(op, inc->commander);
}

void wf_lost_commander_replace(struct wf_op *op, Wf__Incident *inc)
{
    Wf__RoleAssignment *role = inc->roles[0];

    if (op->s->alone || inc->resolved_at || inc->drill || role->offer || role->claim ||
        !wf_commander_is_lost(op, inc))
        return;
    const struct wf_chosen asked = already_asked(op, inc);
    const struct wf_chosen all = asked.n < OFFERS_MAX
                                     ? candidates(op, inc, asked.n + 1 == OFFERS_MAX)
                                     : (struct wf_chosen){};
    for (size_t i = 0; i < all.n; i++) {
        if (!may_be_asked(op, inc, &asked, all.user[i]))
            continue;
        const char *caller = op->display;
        role->offer = WF_NEW(op->arena, Wf__RoleOffer, wf__role_offer__init);
        role->offer->to = all.user[i];
        role->offer->by = inc->commander;
        role->offer->expires_at = wf_arena_time(op->arena, op->time + WF_OFFER_S_DEFAULT * 1000LL);
        op->display = "Watchfire";
        wf_role_event(op, inc, role, WF__ROLE_ACTION__OFFERED, inc->commander, all.user[i], REASON);
        op->display = caller;
        wf_incident_store(op, inc);
        return;
    }
}
