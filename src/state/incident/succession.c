// SPDX-License-Identifier: Apache-2.0
#include "state/incident/succession.h"

#include <string.h>

#include "base/limits/state.h"
#include "proto/time.h"
#include "state/auth/access.h"
#include "state/incident/incident.h"
#include "state/incident/roles.h"

static bool leaves(const struct wf_succession *s, const char *user)
{
    return strcmp(user, s->leaver) == 0;
}

// NULL if no successor may hold the role.
static const char *successor_for(struct wf_op *op, const struct wf_succession *s,
                                 const Wf__RoleAssignment *r)
{
    for (size_t i = 0; i < sizeof s->successors / sizeof *s->successors; i++)
        if (wf_may_hold(op, s->successors[i], (int)r->role))
            return s->successors[i];
    return NULL;
}

bool wf_succession_applies(struct wf_op *op, const struct wf_succession *s, const Wf__Incident *inc)
{
    for (size_t i = 0; i < inc->n_roles; i++) {
        const Wf__RoleAssignment *r = inc->roles[i];
        if ((leaves(s, r->holder) && successor_for(op, s, r)) ||
            (r->offer && (leaves(s, r->offer->to) || leaves(s, r->offer->by))) ||
            (r->claim && leaves(s, r->claim->by)))
            return true;
    }
    return false;
}

static void pass_role(struct wf_op *op, const struct wf_succession *s, Wf__Incident *inc,
                      Wf__RoleAssignment *r, const char *why)
{
    bool claimed = r->claim && wf_may_hold(op, r->claim->by, (int)r->role);
    const char *to = claimed ? r->claim->by : successor_for(op, s, r);
    Wf__RoleOffer *offer = r->offer;

    if (!to)
        return;
    wf_role_give(op, inc, r, to);
    r->awaited = !claimed && r->role == WF__INCIDENT_ROLE__COMMANDER && !wf_is(op, to);
    if (!claimed && offer && strcmp(offer->to, to) != 0)
        r->offer = offer;
    wf_role_event(op, inc, r, WF__ROLE_ACTION__TAKEN, s->leaver, to, why);
}

static void pass_offer(struct wf_op *op, const struct wf_succession *s, const Wf__Incident *inc,
                       Wf__RoleAssignment *r, const char *why)
{
    Wf__RoleOffer *offer = r->offer;
    const char *to = successor_for(op, s, r);

    if (leaves(s, offer->by))
        offer->by = *r->holder && !leaves(s, r->holder) ? r->holder : s->successors[0];
    if (!leaves(s, offer->to))
        return;
    r->offer = NULL;
    wf_role_event(op, inc, r, WF__ROLE_ACTION__WITHDRAWN, "", s->leaver, why);
    if (!to || strcmp(to, r->holder) == 0)
        return;
    offer->to = to;
    offer->expires_at = wf_arena_time(op->arena, op->time + (int64_t)WF_OFFER_S_DEFAULT * 1000);
    r->offer = offer;
    wf_role_event(op, inc, r, WF__ROLE_ACTION__OFFERED, r->holder, to, why);
}

void wf_succession_apply(struct wf_op *op, const struct wf_succession *s, Wf__Incident *inc)
{
    const char *why = wf_arena_printf(op->arena, "%s was offboarded", s->leaver);

    for (size_t i = 0; i < inc->n_roles; i++) {
        Wf__RoleAssignment *r = inc->roles[i];
        if (r->claim && leaves(s, r->claim->by)) {
            r->claim = NULL;
            wf_role_event(op, inc, r, WF__ROLE_ACTION__REFUSED, "", s->leaver, why);
        }
        if (leaves(s, r->holder))
            pass_role(op, s, inc, r, why);
        if (r->offer)
            pass_offer(op, s, inc, r, why);
    }
    wf_role_tidy(inc);
    wf_incident_store(op, inc);
}
