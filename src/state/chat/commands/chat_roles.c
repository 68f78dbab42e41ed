// SPDX-License-Identifier: Apache-2.0
// The chat commands that hand an incident's roles over.
#include <string.h>
#include <strings.h>

#include "base/limits/state.h"
#include "base/text/words.h"
#include "proto/post_label.h"
#include "state/auth/access.h"
#include "state/chat/commands/chat_brief.h"
#include "state/chat/commands/chat_incident.h"
#include "state/chat/commands/chat_names.h"
#include "state/core/refuse.h"
#include "state/incident/incident.h"

#define ROLES "ic, ops, ops/GROUP, comms, scribe or liaison"

struct role {
    Wf__IncidentRole role; // UNSPECIFIED: none was named
    const char *group;
};

static const struct role no_role = {WF__INCIDENT_ROLE__UNSPECIFIED, ""};

static const char *title_of(struct wf_typed *t, struct role r)
{
    return wf_chat_role_title(t->op->arena, r.role, r.group);
}

// Takes the role from the text, if it begins with one. A group that the incident has may contain spaces.
static struct role take_role(struct wf_typed *t, const Wf__Incident *inc)
{
    struct role found = no_role;
    size_t longest = 0;

    for (size_t i = 0; i < inc->n_roles; i++) {
        const Wf__RoleAssignment *r = inc->roles[i];
        const char *word = wf_chat_role_word(t->op->arena, r->role, r->group);
        size_t n = strlen(word);
        if (n > longest && strncmp(t->rest, word, n) == 0 && strchr(WF_BLANKS, t->rest[n])) {
            found = (struct role){r->role, r->group};
            longest = n;
        }
    }
    if (found.role) {
        t->rest += longest + strspn(t->rest + longest, WF_BLANKS);
        return found;
    }
    const char *word = wf_typed_peek(t);
    int place = wf_word_among(word, "ic ops comms scribe liaison");
    if (strncasecmp(word, "ops/", 4) == 0)
        found = (struct role){WF__INCIDENT_ROLE__OPS_LEAD, word + 4};
    else
        found.role =
            (Wf__IncidentRole)(place ? place
                                     : wf_word_among(word, "commander operations communications"));
    if (found.role)
        wf_typed_word(t);
    return found;
}

// Takes the role, or else finds the only one that is offered to the user. None after refusing.
static struct role offered_role(struct wf_typed *t, const Wf__Incident *inc)
{
    struct role found = take_role(t, inc);
    size_t n = 0;

    if (found.role)
        return found;
    for (size_t i = 0; i < inc->n_roles; i++)
        if (inc->roles[i]->offer && wf_is(t->op, inc->roles[i]->offer->to)) {
            found = (struct role){inc->roles[i]->role, inc->roles[i]->group};
            n++;
        }
    if (n == 0)
        wf_refuse(t->op, WF_FAILED_PRECONDITION, WF_WHY_NO_OFFER, "no role of %s is offered to you",
                  inc->id);
    else if (n > 1)
        wf_typed_refuse(t, "several roles are offered to you. Name the role: " ROLES);
    return n == 1 ? found : no_role;
}

// Answers with a menu of people for that role, or for each role.
static void show_menus(struct wf_typed *t, const Wf__Incident *inc, struct role only)
{
    enum { GROUP_MAX = 50 }; // the value of an option in Slack has at most 150 characters
    struct wf_op *op = t->op;
    Wf__ChatCard *card = wf_typed_card(t);
    sqlite3_stmt *q = wf_db_query(
        &op->s->db,
        "SELECT DISTINCT user FROM contacts WHERE channel = ? AND code <= 0 ORDER BY user", "i",
        (int64_t)t->chat);

    for (bool room = true; room && wf_db_next(&op->s->db, q);) {
        const char *user = wf_arena_text(op->arena, wf_db_text(q, 0));
        if (wf_may_hold(op, user, WF__INCIDENT_ROLE__SCRIBE))
            room = wf_typed_choice(t, &card->choices, &card->n_choices, user,
                                   wf_display_name(op, user));
    }
    wf_db_done(q);
    for (Wf__IncidentRole r = WF__INCIDENT_ROLE__COMMANDER; r <= WF__INCIDENT_ROLE__LIAISON; r++)
        if (card->n_choices > 0 && strlen(only.group) <= GROUP_MAX &&
            (!only.role || only.role == r))
            wf_chat_button(op->arena, card, title_of(t, (struct role){r, only.group}),
                           "offer %s %s", inc->id, wf_chat_role_word(op->arena, r, only.group))
                ->menu = true;
    wf_typed_say(t, "Choose to whom you offer a role of %s, or type: offer ROLE @NAME", inc->id);
}

void wf_verb_offer(struct wf_typed *t)
{
    Wf__OfferRoleRequest r = WF__OFFER_ROLE_REQUEST__INIT;
    const Wf__Incident *inc = wf_typed_incident(t);

    if (!inc || !wf_need_role(t->op, WF__ROLE__RESPONDER) ||
        !wf_need_open(t->op, inc, "change its roles"))
        return;
    struct role role = take_role(t, inc);
    if (strcasecmp(wf_typed_peek(t), "to") == 0)
        wf_typed_word(t);
    if (!*t->rest) {
        show_menus(t, inc, role);
        return;
    }
    if (!role.role) {
        wf_typed_refuse(t, "name the role first: " ROLES);
        return;
    }
    r.incident_id = inc->id;
    r.role = role.role;
    r.group = role.group;
    r.to = wf_typed_take_user(t);
    if (r.to && wf_typed_ask(t, WF__COMMAND__REQUEST_OFFER_ROLE, &r))
        wf_typed_say(t, "You have offered %s the role %s of %s. They have %d minutes to accept.",
                     wf_display_name(t->op, r.to), title_of(t, role), inc->id,
                     WF_OFFER_S_DEFAULT / 60);
}

void wf_verb_accept(struct wf_typed *t)
{
    Wf__AcceptRoleRequest r = WF__ACCEPT_ROLE_REQUEST__INIT;
    const Wf__Incident *inc = wf_typed_incident(t);
    struct role role = inc ? offered_role(t, inc) : no_role;

    if (!role.role)
        return;
    r.incident_id = inc->id;
    r.role = role.role;
    r.group = role.group;
    const Wf__AcceptRoleResponse *done = wf_typed_ask(t, WF__COMMAND__REQUEST_ACCEPT_ROLE, &r);
    if (done)
        wf_typed_say(t, "You now have the role %s of %s%s.", title_of(t, role), inc->id,
                     wf_acting_label(done->role));
}

void wf_verb_decline(struct wf_typed *t)
{
    Wf__DeclineRoleRequest r = WF__DECLINE_ROLE_REQUEST__INIT;
    const Wf__Incident *inc = wf_typed_incident(t);
    struct role role = inc ? offered_role(t, inc) : no_role;

    if (!role.role)
        return;
    r.incident_id = inc->id;
    r.role = role.role;
    r.group = role.group;
    r.reason = wf_typed_prose(t, t->rest);
    if (wf_typed_ask(t, WF__COMMAND__REQUEST_DECLINE_ROLE, &r))
        wf_typed_say(t, "You have declined the role %s of %s.", title_of(t, role), inc->id);
}

void wf_verb_take(struct wf_typed *t)
{
    Wf__ClaimRoleRequest r = WF__CLAIM_ROLE_REQUEST__INIT;
    const Wf__Incident *inc = wf_typed_incident(t);

    if (!inc)
        return;
    struct role role = take_role(t, inc);
    if (!role.role) {
        wf_typed_refuse(t, "name the role: " ROLES);
        return;
    }
    r.incident_id = inc->id;
    r.role = role.role;
    r.group = role.group;
    r.reason = wf_typed_prose(t, t->rest);
    const Wf__ClaimRoleResponse *done = wf_typed_ask(t, WF__COMMAND__REQUEST_CLAIM_ROLE, &r);
    if (done && done->role->claim)
        wf_typed_say(t, "You take over the role %s of %s in %d minutes, unless %s acts before.",
                     title_of(t, role), inc->id, WF_CLAIM_S_DEFAULT / 60,
                     wf_display_name(t->op, done->role->holder));
    else if (done)
        wf_typed_say(t, "You now have the role %s of %s%s.", title_of(t, role), inc->id,
                     wf_acting_label(done->role));
}

// "ic offer INC-4 ada", as in the CLI, is "offer INC-4 ic ada".
void wf_verb_ic(struct wf_typed *t)
{
    static void (*const verbs[])(struct wf_typed *) = {wf_verb_offer, wf_verb_accept,
                                                       wf_verb_decline, wf_verb_take};
    int place = wf_word_among(wf_typed_word(t), "offer accept decline claim");

    if (place == 0) {
        wf_typed_refuse(t, "continue with offer, accept, decline or claim, as in: ic offer @NAME");
        return;
    }
    const char *id = wf_typed_names_incident(t) ? wf_typed_word(t) : "";
    t->rest = wf_arena_printf(t->op->arena, "%s%sic %s", id, *id ? " " : "", t->rest);
    verbs[place - 1](t);
}
