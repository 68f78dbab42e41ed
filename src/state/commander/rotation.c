// SPDX-License-Identifier: Apache-2.0
#include "state/commander/rotation.h"

#include <string.h>

#include "base/limits/state.h"
#include "proto/time.h"
#include "state/auth/access.h"
#include "state/core/events/events.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/resources/update.h"
#include "state/incident/incident.h"
#include "state/incident/notes.h"
#include "state/incident/roles.h"
#include "state/responders/commanders.h"
#include "state/drills/drill.h"

enum { TURN_MIN_S = 60, TURN_MAX_S = 86400 };

// Returns the user's place in the list; n: they are not in it.
static size_t place_of(const char *user, const char *const *list, size_t n)
{
    size_t i = 0;

    while (i < n && strcmp(list[i], user) != 0)
        i++;
    return i;
}

// Returns the first one behind the commander who may command and was not asked, or "". A drill
// asks only those who take part.
static const char *next_of(struct wf_op *op, const Wf__Incident *inc)
{
    const Wf__CommandRotation *t = inc->rotation;
    size_t own = place_of(inc->commander, t->users, t->n_users);
    // A commander from outside the list leaves the order as it was.
    size_t first = own < t->n_users ? own : place_of(t->next, t->users, t->n_users);

    for (size_t i = 0; i < t->n_users; i++) {
        size_t k = (first + i) % t->n_users;
        if (k != own && place_of(t->users[k], t->asked, t->n_asked) == t->n_asked &&
            wf_may_hold(op, t->users[k], WF__INCIDENT_ROLE__COMMANDER) &&
            (!wf_has_schema(op, WF_SCHEMA_9) || wf_drill_may_call(op, inc, t->users[k])))
            return t->users[k];
    }
    return "";
}

static void begin_turn(struct wf_op *op, Wf__Incident *inc, wf_unix_ms at)
{
    Wf__CommandRotation *t = inc->rotation;

    t->n_asked = 0;
    t->next = next_of(op, inc);
    t->next_at =
        wf_arena_time(op->arena, (at < op->time ? at : op->time) + wf_duration_ms(t->turn));
}

void wf_rotation_turned(struct wf_op *op, Wf__Incident *inc)
{
    inc->rotation->missed = 0;
    begin_turn(op, inc, op->time);
}

static void ask(struct wf_op *op, Wf__Incident *inc, const char *user)
{
    Wf__RoleOffer *offer = inc->roles[0]->offer =
        WF_NEW(op->arena, Wf__RoleOffer, wf__role_offer__init);
    Wf__CommandRotation *t = inc->rotation;
    const char *caller = op->display;

    offer->to = user;
    offer->by = inc->commander;
    offer->expires_at = wf_arena_time(op->arena, op->time + WF_OFFER_S_DEFAULT * 1000);
    t->asked = wf_arena_grow(op->arena, t->asked, t->n_asked++, wf_arena_text(op->arena, user));
    t->next = next_of(op, inc);
    op->display = "The rotation";
    wf_role_event(op, inc, inc->roles[0], WF__ROLE_ACTION__OFFERED, inc->commander, user, "");
    op->display = caller;
}

wf_unix_ms wf_rotation_go_on(struct wf_op *op, Wf__Incident *inc)
{
    Wf__CommandRotation *t = inc->rotation;

    if (t && !inc->roles[0]->offer && wf_timestamp_ms(t->next_at) <= op->time) {
        const char *user = next_of(op, inc);
        if (user[0] != '\0') {
            ask(op, inc, user);
        } else {
            wf_note_append(op, wf_incident_number(inc->id),
                           "Nobody of the rotation has taken over the command");
            t->missed++;
            begin_turn(op, inc, op->time);
        }
        wf_incident_store(op, inc);
    }
    return t && !inc->roles[0]->offer ? wf_timestamp_ms(t->next_at) : 0;
}

// Gives the incident its rotation. False after refusing.
static bool start(struct wf_op *op, Wf__Incident *inc, const Wf__RotateCommandRequest *r)
{
    Wf__CommandRotation *t = inc->rotation =
        WF_NEW(op->arena, Wf__CommandRotation, wf__command_rotation__init);
    struct wf_chosen c = {0};
    int64_t ms;

    wf_need_duration(op, "turn", r->turn, WF_TURN_S, TURN_MIN_S, TURN_MAX_S, &ms);
    if (wf_need_range(op, "users", r->n_users, 0, WF_LIST_MAX - 1) &&
        wf_need_names(op, "users", r->users, r->n_users))
        for (size_t i = 0; i < r->n_users; i++)
            wf_need_recipient(op, "users", r->users[i], WF__INCIDENT_ROLE__COMMANDER);
    if (!wf_fits(op))
        return false;
    wf_choose(op->arena, &c, r->users, r->n_users, NULL);
    if (c.n == 0)
        wf_commanders_all(op, &c);
    t->users = wf_arena_alloc(op->arena, WF_LIST_MAX * sizeof *t->users);
    if (place_of(inc->commander, c.user, c.n) == c.n)
        t->users[t->n_users++] = inc->commander;
    for (size_t i = 0; i < c.n && t->n_users < WF_LIST_MAX; i++)
        t->users[t->n_users++] = c.user[i];
    t->turn = WF_NEW(op->arena, Google__Protobuf__Duration, google__protobuf__duration__init);
    t->turn->seconds = ms / 1000;
    begin_turn(op, inc, wf_timestamp_ms(inc->roles[0]->taken_at));
    return t->next[0] != '\0' ||
           wf_refuse_field(op, WF_WHY_REQUIRED, "users", 0,
                           "nobody would take over from %s: name the other commanders",
                           wf_display_name(op, inc->commander));
}

void wf_rotation_set(struct wf_op *op, const Wf__RotateCommandRequest *r)
{
    Wf__Incident *inc = wf_incident_load(op, r->incident_id);

    if (!inc || !wf_need_command(op, inc, r->command_epoch) ||
        !wf_need_open(op, inc, "rotate its command") ||
        !(r->stop ? wf_need_change(op, inc->rotation != NULL, inc->id) : start(op, inc, r)))
        return;
    Wf__Event *e =
        r->stop ? wf_event_new(op, WF__EVENT__WHAT_UPDATED, "%s stopped the rotation of commanders",
                               op->display)
                : wf_event_new(op, WF__EVENT__WHAT_UPDATED,
                               "%s started a rotation of %zu commanders: %s is next", op->display,
                               inc->rotation->n_users, wf_display_name(op, inc->rotation->next));
    if (r->stop)
        inc->rotation = NULL;
    e->updated = inc;
    wf_event_append(op, wf_incident_number(inc->id), e);
    wf_incident_store(op, inc);
    WF_ANSWER_INCIDENT(op, inc, Wf__RotateCommandResponse, wf__rotate_command_response__init);
}
