// SPDX-License-Identifier: Apache-2.0
#include "inbound/replies/teams_input.h"

#include <glib.h>
#include <string.h>
#include <strings.h>

#include "base/limits.h"
#include "base/text/words.h"
#include "domain/pager/delivery/channel.h"
#include "domain/pager/delivery/chat_command.h"
#include "inbound/replies/chat_payload.h"
#include "inbound/replies/slash.h"
#include "inbound/replies/teams_form.h"
#include "inbound/replies/teams_text.h"
#include "proto/arena.h"

static bool has(const json_t *object, const char *name, const char *wanted)
{
    const char *text = json_string_value(json_object_get(object, name));
    return text && strcasecmp(text, wanted) == 0;
}

static const char *id_of(struct wf_arena *a, const json_t *object, const char *name)
{
    return wf_payload_name(a, json_object_get(object, name), "id");
}

static bool is_person(const char *member)
{
    return wf_channel_of(WF__CHANNEL__TEAMS_BOT)->is_member(member);
}

static bool is_personal(const json_t *activity)
{
    return has(json_object_get(activity, "conversation"), "conversationType", "personal");
}

static enum wf_teams_kind kind_of(const json_t *activity)
{
    if (has(activity, "type", "invoke"))
        return has(activity, "name", "adaptiveCard/action") ? WF_TEAMS_PRESS
                                                            : WF_TEAMS_OTHER_INVOKE;
    return has(activity, "type", "message") ? WF_TEAMS_MESSAGE : WF_TEAMS_EVENT;
}

// --- the envelope ---

static const char *tenant_of(struct wf_arena *a, const json_t *activity)
{
    const char *first = wf_payload_name(a, json_object_get(activity, "conversation"), "tenantId");
    const char *second = id_of(a, json_object_get(activity, "channelData"), "tenant");

    return *first && *second && strcasecmp(first, second) != 0 ? "" : wf_text_or(first, second);
}

static bool is_uninstallation(struct wf_arena *a, const json_t *activity)
{
    const json_t *removed = json_object_get(activity, "membersRemoved");
    const char *bot = id_of(a, activity, "recipient");

    for (size_t i = 0; i < json_array_size(removed); i++)
        if (has(json_array_get(removed, i), "id", bot))
            return true;
    return has(activity, "type", "installationUpdate") &&
           (has(activity, "action", "remove") || has(activity, "action", "remove-upgrade"));
}

static Wf__ChatPlace *add_place(struct wf_arena *a, Wf__ChatPlacesCommand *c,
                                Wf__ChatPlaceKind kind, const char *id, bool removed)
{
    Wf__ChatPlace *place = wf_arena_message(a, &wf__chat_place__descriptor);

    place->kind = kind;
    place->id = id;
    place->removed = removed;
    c->places = wf_arena_grow(a, c->places, c->n_places++, place);
    return place;
}

// Every activity tells of its place, so an installation that no server has heard of is learned from the next message.
static void read_places(Wf__ChatPlacesCommand *c, struct wf_arena *a, const json_t *activity)
{
    const json_t *data = json_object_get(activity, "channelData");
    const char *team = id_of(a, data, "team"), *channel = id_of(a, data, "channel");
    const char *channel_name = wf_payload_name(a, json_object_get(data, "channel"), "name");
    const char *event = wf_payload_name(a, data, "eventType"), *from = id_of(a, activity, "from");
    bool removed =
        is_uninstallation(a, activity) || wf_word_among(event, "teamDeleted teamHardDeleted");
    bool channel_deleted = strcasecmp(event, "channelDeleted") == 0;

    if (is_personal(activity) && is_person(from))
        add_place(a, c, WF__CHAT_PLACE_KIND__PERSON, from, removed);
    if (is_personal(activity) || !*team)
        return;
    add_place(a, c, WF__CHAT_PLACE_KIND__TEAM, team, removed)->name =
        wf_payload_name(a, json_object_get(data, "team"), "name");
    if (removed || !*channel || !(*channel_name || channel_deleted || strcmp(channel, team) == 0))
        return;
    Wf__ChatPlace *place = add_place(a, c, WF__CHAT_PLACE_KIND__CHANNEL, channel, channel_deleted);
    place->name = channel_name;
    place->team = team;
}

int wf_teams_envelope_read(struct wf_teams_envelope *out, struct wf_arena *a, const char *body,
                           struct wf_err *err)
{
    struct wf_arena tree;
    const json_t *activity = wf_payload_parse(&tree, body, strlen(body));
    bool known = has(activity, "channelId", "msteams") && *wf_payload_name(a, activity, "type");

    *out = (struct wf_teams_envelope){kind_of(activity), tenant_of(a, activity),
                                      WF__CHAT_PLACES_COMMAND__INIT};
    out->places.service_url = wf_payload_text(a, activity, "serviceUrl");
    read_places(&out->places, a, activity);
    wf_arena_free(&tree);
    return known ? WF_OK
                 : wf_fail(err, WF_INVALID_ARGUMENT, "the body is no activity of Microsoft Teams");
}

// --- commands ---

// A time without its date stays incomplete, so that it is refused.
static void read_time(struct wf_chat_input *in, struct wf_arena *a, const json_t *data,
                      const char *name)
{
    Wf__ChatCommand *c = &in->command;
    const char *date = wf_payload_name(a, data, wf_arena_printf(a, WF_TEAMS_DATE "%s", name));
    const char *time = wf_payload_name(a, data, wf_arena_printf(a, WF_TEAMS_TIME "%s", name));
    size_t n = c->n_values;

    if ((*date || *time) && !*wf_chat_value(c->values, n, name))
        wf_input_add_value(a, c, name,
                           wf_arena_printf(a, "%sT%s", date, wf_text_or(time, "00:00")));
    if (c->n_values > n)
        in->local_times = wf_arena_grow(a, in->local_times, in->n_local_times++, c->values[n]);
}

static void read_input(struct wf_chat_input *in, struct wf_arena *a, const json_t *data,
                       const char *id)
{
    const char *dot = strchr(id, '.');
    const char *name = wf_arena_cut(a, dot ? dot + 1 : "", WF_NAME_MAX);
    char *value = wf_arena_text(a, wf_payload_text(a, data, id));

    if (g_str_has_prefix(id, WF_TEAMS_FIELD)) {
        wf_input_add_value(a, &in->command, name, g_strstrip(value));
    } else if (g_str_has_prefix(id, WF_TEAMS_LIST)) {
        while (value)
            wf_input_add_value(a, &in->command, name, strsep(&value, ","));
    } else if (g_str_has_prefix(id, WF_TEAMS_DATE) || g_str_has_prefix(id, WF_TEAMS_TIME)) {
        read_time(in, a, data, name);
    }
}

static bool read_form(struct wf_chat_input *in, struct wf_arena *a, json_t *data)
{
    bool known = wf_input_begin_form(in, a, wf_payload_name(a, data, "form"),
                                     wf_payload_name(a, data, "subject"),
                                     wf_payload_name(a, data, "read_seq"));

    in->time_zone = wf_text_or(wf_payload_name(a, data, "zone"), "UTC");
    for (void *it = json_object_iter(data); it; it = json_object_iter_next(data, it))
        read_input(in, a, data, json_object_iter_key(it));
    // The card has the ID of the command that opened it. A form without entries must not pass for a repeat of that.
    const char *card = wf_payload_name(a, data, "card");
    return wf_input_end_form(in, a, wf_slash_id(a, wf_arena_printf(a, "form %s", card))) && *card &&
           known;
}

// Teams adds the values of a card's inputs to the data of the pressed action.
static bool read_press(struct wf_chat_input *in, struct wf_arena *a, const json_t *action)
{
    json_t *data = json_object_get(action, "data");
    const char *verb = wf_payload_name(a, action, "verb"), *menu = wf_payload_name(a, data, "menu");
    Wf__ChatCommand *c = &in->command;

    if (wf_input_alert_button(in, verb, wf_payload_name(a, data, "token")))
        return true;
    if (strcmp(verb, "form") == 0)
        return read_form(in, a, data);
    c->pressed = true;
    c->text = wf_payload_text(a, data, "command");
    if (*menu)
        c->text = wf_chat_menu_command(a, c->text, wf_payload_name(a, data, menu));
    return strcmp(verb, "command") == 0 && *c->text;
}

// The manual's examples begin with these words, and the chat with the bot turns neither into a mention.
static const char *without_bot_name(struct wf_arena *a, const char *text)
{
    size_t n = strcspn(text, " \n");

    return wf_word_among(wf_arena_copy(a, text, n), "/watchfire @watchfire")
               ? text + n + strspn(text + n, " \n")
               : text;
}

static bool read_activity(struct wf_chat_input *in, struct wf_arena *a, const json_t *activity)
{
    const char *id = wf_payload_text(a, activity, "id");
    enum wf_teams_kind kind = kind_of(activity);
    Wf__ChatCommand *c = &in->command;
    bool mentions_bot = false;

    in->response_url = wf_payload_text(a, activity, "serviceUrl");
    in->in_direct_chat = is_personal(activity);
    in->time_zone = wf_payload_name(a, activity, "localTimezone");
    c->member = id_of(a, activity, "from");
    c->channel_id = id_of(a, activity, "conversation");
    c->id = wf_slash_id(a, wf_arena_printf(a, "%s %s", c->channel_id, id));
    bool complete = *id && *c->channel_id && is_person(c->member);
    if (kind == WF_TEAMS_PRESS)
        return read_press(in, a, json_object_get(json_object_get(activity, "value"), "action")) &&
               complete;
    const char *text = wf_teams_command_text(a, activity, &mentions_bot);
    if (kind == WF_TEAMS_MESSAGE && complete && (in->in_direct_chat || mentions_bot))
        c->text = without_bot_name(a, text);
    else
        in->source = WF_CHAT_EVENT;
    return true;
}

bool wf_teams_input_read(struct wf_chat_input *in, struct wf_arena *a, const char *body)
{
    struct wf_arena tree;
    const json_t *activity = wf_payload_parse(&tree, body, strlen(body));
    bool known = json_is_object(activity) && read_activity(in, a, activity);

    wf_arena_free(&tree);
    return known;
}

// --- responses ---

static void respond(struct wf_buf *out, const char *type, json_t *value)
{
    json_auto_t *response =
        json_pack("{si ss so}", "statusCode", 200, "type", type, "value", value);

    if (response)
        wf_chat_put_json(out, response);
}

void wf_teams_respond_with_text(struct wf_buf *out, const char *text)
{
    respond(out, "application/vnd.microsoft.activity.message", json_string(text));
}

void wf_teams_respond_with_card(struct wf_buf *out, json_t *card)
{
    respond(out, "application/vnd.microsoft.card.adaptive", card);
}
