// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/teams/members.h"

#include <jansson.h>
#include <stddef.h>
#include <string.h>
#include <strings.h>

#include "base/arena.h"
#include "base/buf.h"
#include "base/limits/delivery.h"
#include "base/text/words.h"
#include "delivery/notify/dispatch.h"
#include "delivery/notify/provider.h"
#include "delivery/notify/provider_internal.h"
#include "delivery/notify/roster.h"
#include "delivery/notify/teams/connector.h"
#include "domain/pager/delivery/channel.h"
#include "domain/pager/match/signal.h"
#include "proto/arena.h"
#include "state/chat/messages/chat_places.h"

enum {
    NAME_BYTES = 80,
    PLACE_NAME_BYTES = 150,
    PAGE_BYTES = 1 << 20, // 500 members or 1,000 channels
};

// The requests for each team.
enum { TEAM_NAME, CHANNELS, MEMBERS };

// A guest's account is in our tenant too, and its principal name has the mark of an external account.
static bool is_full_member(const json_t *account, const char *tenant)
{
    return strcasecmp(wf_provider_text(account, "userRole"), "user") == 0 && *tenant &&
           strcasecmp(wf_provider_text(account, "tenantId"), tenant) == 0 &&
           !strcasestr(wf_provider_text(account, "userPrincipalName"), "#EXT#");
}

// Only the tenant's admins can set either address. Somebody without a mailbox has only the principal name.
static Wf__ChatMember *member_of(struct wf_arena *a, const json_t *account, const char *tenant)
{
    const char *id = wf_provider_text(account, "id");
    const char *email = wf_text_or(wf_provider_text(account, "email"),
                                   wf_provider_text(account, "userPrincipalName"));

    if (strlen(id) > WF_CONTACT_ADDRESS_MAX ||
        !wf_channel_of(WF__CHANNEL__TEAMS_BOT)->is_member(id))
        return NULL;
    Wf__ChatMember *m = wf_arena_message(a, &wf__chat_member__descriptor);
    m->id = wf_arena_text(a, id);
    m->full = is_full_member(account, tenant);
    m->name = wf_signal_line(a, wf_provider_text(account, "name"), NAME_BYTES);
    if (m->full && strlen(email) <= WF_CONTACT_ADDRESS_MAX)
        m->email = wf_arena_text(a, email);
    return m;
}

bool wf_teams_member_request(const struct wf_letter *l, struct wf_teams_target in,
                             struct wf_dispatch *e)
{
    struct wf_fate f = {0};

    *e = (struct wf_dispatch){0};
    wf_teams_get(l, in,
                 wf_arena_printf(l->arena, "/members/%s", wf_teams_encode(l->arena, in.member)), e,
                 &f);
    return !f.outcome;
}

Wf__ChatMember *wf_teams_member_read(struct wf_arena *a, struct wf_bytes body, const char *tenant)
{
    json_auto_t *j = wf_dispatch_end_json(&(struct wf_dispatch_end){.body = body});

    return member_of(a, j, tenant);
}

// --- the roster: each team's name, channels and members ---

static bool can_list(const struct wf_letter *l)
{
    return *wf_secret_first(l) != '\0';
}

static bool is_complete(const struct wf_chat_roster *r)
{
    return r->team >= r->n_teams;
}

static bool request(const struct wf_letter *l, const struct wf_chat_roster *r,
                    struct wf_dispatch *e)
{
    struct wf_arena *a = l->arena;
    const char *team = wf_teams_encode(a, r->teams[r->team]->id);
    const char *path =
        r->step == MEMBERS
            ? wf_arena_printf(a, "/v3/conversations/%s/pagedmembers?pageSize=500%s%s", team,
                              r->cursor ? "&continuationToken=" : "",
                              r->cursor ? wf_teams_encode(a, r->cursor) : "")
            : wf_arena_printf(a, "/v3/teams/%s%s", team,
                              r->step == CHANNELS ? "/conversations" : "");
    struct wf_fate f = {0};

    *e = (struct wf_dispatch){.answer_max = PAGE_BYTES};
    wf_teams_call(l, wf_teams_usable_url(l->provider, r->service_url), path, e, &f);
    return !f.outcome;
}

static Wf__ChatPlacesCommand *add_command(struct wf_arena *a, struct wf_chat_roster *r)
{
    Wf__ChatPlacesCommand *c = wf_arena_message(a, &wf__chat_places_command__descriptor);

    c->provider = r->provider->name;
    r->places = wf_arena_grow(a, r->places, r->n_places++, c);
    return c;
}

static Wf__ChatPlace *add_place(struct wf_arena *a, Wf__ChatPlacesCommand *c,
                                Wf__ChatPlaceKind kind, const char *id, const char *name)
{
    Wf__ChatPlace *p = wf_arena_message(a, &wf__chat_place__descriptor);

    p->kind = kind;
    p->id = wf_arena_text(a, id);
    p->name = wf_signal_line(a, name, PLACE_NAME_BYTES);
    c->places = wf_arena_grow(a, c->places, c->n_places++, p);
    return p;
}

static void next_team(struct wf_chat_roster *r)
{
    r->team++;
    r->step = TEAM_NAME;
    r->cursor = NULL;
}

static bool read_name(struct wf_arena *a, struct wf_chat_roster *r, const json_t *j)
{
    if (!*wf_provider_text(j, "id"))
        return false;
    add_place(a, add_command(a, r), WF__CHAT_PLACE_KIND__TEAM, r->teams[r->team]->id,
              wf_provider_text(j, "name"));
    r->step = CHANNELS;
    return true;
}

// Only a list that fits into one command can say which channels are gone.
static bool read_channels(struct wf_arena *a, struct wf_chat_roster *r, const json_t *j)
{
    const json_t *channels = json_object_get(j, "conversations");
    const char *team = r->teams[r->team]->id;
    Wf__ChatPlacesCommand *c = NULL;

    for (size_t i = 0; i < json_array_size(channels); i++) {
        const json_t *channel = json_array_get(channels, i);
        const char *id = wf_provider_text(channel, "id");
        if (!*id || strlen(id) > WF_ACCOUNT_MAX)
            continue;
        if (!c || c->n_places == WF_CHAT_PLACES_AT_ONCE)
            c = add_command(a, r);
        add_place(a, c, WF__CHAT_PLACE_KIND__CHANNEL, id, wf_provider_text(channel, "name"))->team =
            team;
    }
    if (c && json_array_size(channels) <= WF_CHAT_PLACES_AT_ONCE)
        c->listed_team = team;
    r->step = MEMBERS;
    return json_is_array(channels);
}

static bool read_members(struct wf_arena *a, struct wf_chat_roster *r, const json_t *j)
{
    const json_t *accounts = json_object_get(j, "members");
    const char *cursor = wf_provider_text(j, "continuationToken");

    for (size_t i = 0; i < json_array_size(accounts); i++) {
        Wf__ChatMember *m = member_of(a, json_array_get(accounts, i), r->provider->tenant_id);
        if (m)
            r->members = wf_arena_grow(a, r->members, r->n_members++, m);
    }
    if (*cursor)
        r->cursor = wf_arena_text(a, cursor);
    else
        next_team(r);
    return json_is_array(accounts);
}

// A proxy's refusal, or an app that an admin has blocked, says nothing about the team.
static bool is_team_gone(struct wf_arena *a, const struct wf_dispatch_end *end)
{
    const char *code = wf_teams_error_code(a, end);

    return end->status == 404
               ? *code != '\0'
               : end->status == 403 && strcmp(code, "BotNotInConversationRoster") == 0;
}

// A team is given up only at the second try, because the first may come a second after the app was added.
static const char *read_response(struct wf_arena *a, struct wf_chat_roster *r,
                                 const struct wf_dispatch_end *end)
{
    if (r->is_retry && is_team_gone(a, end)) {
        add_place(a, add_command(a, r), WF__CHAT_PLACE_KIND__TEAM, r->teams[r->team]->id, "")
            ->removed = true;
        next_team(r);
        return NULL;
    }
    if (end->status != 200) {
        struct wf_fate f = {0};
        wf_carrier_judge(&wf_carrier_teams_bot, end, &f);
        return wf_arena_text(a, f.detail);
    }
    json_auto_t *j = wf_dispatch_end_json(end);
    bool understood = r->step == TEAM_NAME  ? read_name(a, r, j)
                      : r->step == CHANNELS ? read_channels(a, r, j)
                                            : read_members(a, r, j);
    return understood ? NULL : "the response is not in the format of Teams";
}

const struct wf_roster_service wf_teams_roster = {.chat = WF__CHANNEL__TEAMS_BOT,
                                                  .can_list = can_list,
                                                  .is_complete = is_complete,
                                                  .request = request,
                                                  .read = read_response};
