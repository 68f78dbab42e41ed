// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/slack_members.h"

#include <string.h>

#include "base/limits/delivery.h"
#include "base/text/words.h"
#include "delivery/notify/provider_internal.h"
#include "delivery/notify/roster.h"
#include "domain/pager/match/signal.h"
#include "proto/arena.h"

enum { NAME_BYTES = 80, PAGE_BYTES = 4 << 20 }; // a member has about 2 kB

static bool has_bot_token(const struct wf_letter *l)
{
    const char *token = wf_secret_first(l);

    return *token && !wf_is_web_url(token);
}

static bool call(const struct wf_letter *l, const char *path, struct wf_dispatch *e)
{
    if (!has_bot_token(l))
        return false;
    *e = (struct wf_dispatch){.url = wf_letter_url(l, "https://slack.com", path)};
    wf_dispatch_header(l, e, "Authorization: Bearer", wf_secret_first(l));
    return true;
}

bool wf_slack_workspace_request(const struct wf_letter *l, struct wf_dispatch *e)
{
    if (!call(l, "/api/auth.test", e))
        return false;
    e->body = "";
    return true;
}

bool wf_slack_member_request(const struct wf_letter *l, const char *member, struct wf_dispatch *e)
{
    if (!call(l, "/api/users.info", e))
        return false;
    wf_dispatch_field(l, e, "user", member);
    return true;
}

static json_t *parse(struct wf_bytes body)
{
    return body.len > 0 ? json_loadb((const char *)body.data, body.len, 0, NULL) : NULL;
}

static bool is_set(const json_t *object, const char *key)
{
    return json_is_true(json_object_get(object, key));
}

const char *wf_slack_workspace_read(struct wf_arena *a, struct wf_bytes body)
{
    json_auto_t *j = parse(body);
    const char *id = wf_provider_text(j, "team_id");

    return is_set(j, "ok") && *id ? wf_arena_text(a, id) : NULL;
}

// On Enterprise Grid, team_id may be another of the person's workspaces.
static bool belongs_to(const json_t *user, const char *workspace)
{
    const json_t *teams = json_object_get(json_object_get(user, "enterprise_user"), "teams");

    for (size_t i = 0; i < json_array_size(teams); i++) {
        const char *team = json_string_value(json_array_get(teams, i));
        if (team && strcmp(team, workspace) == 0)
            return true;
    }
    return strcmp(wf_provider_text(user, "team_id"), workspace) == 0;
}

static bool is_full_member(const json_t *user, const char *workspace)
{
    static const char *const excluded[] = {"deleted",        "is_bot",        "is_app_user",
                                           "is_stranger",    "is_restricted", "is_ultra_restricted",
                                           "is_invited_user"};

    for (size_t i = 0; i < sizeof excluded / sizeof *excluded; i++)
        if (is_set(user, excluded[i]))
            return false;
    return belongs_to(user, workspace);
}

static Wf__ChatMember *member_of(struct wf_arena *a, const json_t *user, const char *workspace)
{
    const json_t *profile = json_object_get(user, "profile");
    const char *id = wf_provider_text(user, "id"), *email = wf_provider_text(profile, "email");

    if (!*id || strlen(id) > WF_CONTACT_ADDRESS_MAX)
        return NULL;
    Wf__ChatMember *m = wf_arena_message(a, &wf__chat_member__descriptor);
    m->id = wf_arena_text(a, id);
    m->full = is_full_member(user, workspace);
    m->name = wf_signal_line(
        a, wf_text_or(wf_provider_text(profile, "real_name"), wf_provider_text(user, "name")),
        NAME_BYTES);
    if (m->full && !json_is_false(json_object_get(user, "is_email_confirmed")) &&
        strlen(email) <= WF_CONTACT_ADDRESS_MAX)
        m->email = wf_arena_text(a, email);
    return m;
}

Wf__ChatMember *wf_slack_member_read(struct wf_arena *a, struct wf_bytes body,
                                     const char *workspace)
{
    json_auto_t *j = parse(body);

    return is_set(j, "ok") ? member_of(a, json_object_get(j, "user"), workspace) : NULL;
}

// --- the roster: the workspace's ID, and then those of its members who have a confirmed email address ---

enum { WORKSPACE, MEMBERS, COMPLETE };

static bool is_complete(const struct wf_chat_roster *r)
{
    return r->step == COMPLETE;
}

static bool request(const struct wf_letter *l, const struct wf_chat_roster *r,
                    struct wf_dispatch *e)
{
    if (r->step == WORKSPACE)
        return wf_slack_workspace_request(l, e);
    if (!call(l, "/api/users.list", e))
        return false;
    e->answer_max = PAGE_BYTES;
    wf_dispatch_field(l, e, "limit", "200");
    if (r->cursor)
        wf_dispatch_field(l, e, "cursor", r->cursor);
    return true;
}

static const char *read_members(struct wf_arena *a, struct wf_chat_roster *r, struct wf_bytes body)
{
    json_auto_t *j = parse(body);
    const json_t *members = json_object_get(j, "members");
    const char *error = wf_provider_text(j, "error");
    bool lacks_scope = strcmp(error, "missing_scope") == 0, has_people = false,
         has_addresses = false;

    if (!lacks_scope && (!is_set(j, "ok") || !json_is_array(members)))
        return wf_signal_line(a, error, NAME_BYTES);
    for (size_t i = 0; i < json_array_size(members); i++) {
        const json_t *user = json_array_get(members, i);
        Wf__ChatMember *m = member_of(a, user, r->workspace);
        has_people |= m && m->full && strcmp(m->id, "USLACKBOT") != 0;
        has_addresses |= *wf_provider_text(json_object_get(user, "profile"), "email") != '\0';
        if (m && *m->email)
            r->members = wf_arena_grow(a, r->members, r->n_members++, m);
    }
    // With users:read alone, Slack answers, but leaves the addresses out.
    r->missing_scope = lacks_scope || (has_people && !has_addresses && r->n_members == 0);
    if (r->missing_scope)
        r->n_members = 0;
    r->cursor =
        wf_arena_text(a, wf_provider_text(json_object_get(j, "response_metadata"), "next_cursor"));
    r->step = *r->cursor && !r->missing_scope ? MEMBERS : COMPLETE;
    return NULL;
}

static const char *read_response(struct wf_arena *a, struct wf_chat_roster *r,
                                 const struct wf_dispatch_end *end)
{
    enum { PAGE_PAUSE_MS = 3500 }; // Slack allows 20 pages a minute

    r->pause_ms = r->step == MEMBERS ? PAGE_PAUSE_MS : 0;
    if (end->status != 200)
        return "Slack has answered with an HTTP error";
    if (r->step == MEMBERS)
        return read_members(a, r, end->body);
    r->workspace = wf_slack_workspace_read(a, end->body);
    r->step = MEMBERS;
    return r->workspace ? NULL : "Slack has not accepted the bot token";
}

const struct wf_roster_service wf_slack_roster = {.chat = WF__CHANNEL__SLACK,
                                                  .can_list = has_bot_token,
                                                  .is_complete = is_complete,
                                                  .request = request,
                                                  .read = read_response};
