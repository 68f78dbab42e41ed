// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/socket/slack.h"

#include <string.h>

#include "base/text/words.h"
#include "delivery/notify/provider_internal.h"

enum { ENVELOPE_ID_MAX = 128 };

static bool starts_with(const char *s, const char *prefix)
{
    return strncmp(s, prefix, strlen(prefix)) == 0;
}

const char *wf_slack_app_token(const char *secret, size_t *len)
{
    static const char space[] = " \t\r\n";
    for (const char *word = secret; *word; word += strspn(word, space)) {
        size_t n = strcspn(word, space);
        if (starts_with(word, "xapp-")) {
            if (len)
                *len = n;
            return word;
        }
        word += n;
    }
    return NULL;
}

bool wf_slack_url_request(const struct wf_letter *l, struct wf_dispatch *e)
{
    size_t len;
    const char *token = wf_slack_app_token(l->secret, &len);
    if (!token)
        return false;
    e->url = wf_letter_url(l, "https://slack.com", "/api/apps.connections.open");
    e->body = "";
    wf_dispatch_header(l, e, "Authorization: Bearer", wf_arena_copy(l->arena, token, len));
    return true;
}

const char *wf_slack_url_of(struct wf_arena *a, const struct wf_dispatch_end *end, bool allow_plain,
                            struct wf_fate *f)
{
    wf_carrier_judge(wf_carrier_of(WF__CHANNEL__SLACK), end, f);
    if (f->outcome != WF__OUTCOME__SENT)
        return NULL;
    json_t *j = wf_dispatch_end_json(end);
    const char *given = wf_provider_text(j, "url"), *url = NULL;
    if (starts_with(given, "wss://") || (allow_plain && starts_with(given, "ws://")))
        url = wf_arena_printf(a, "http%s", given + strlen("ws"));
    else
        wf_fate_set(f, WF__OUTCOME__UNKNOWN, "Slack's response has no secure WebSocket URL");
    json_decref(j);
    return url;
}

static const char *problem_of(const char *cause)
{
    if (strcmp(cause, "link_disabled") == 0)
        return "Socket Mode is turned off in the Slack app's settings";
    if (strcmp(cause, "too_many_websockets") == 0)
        return "the Slack app has reached its limit of 10 connections";
    return NULL;
}

// Returns NULL if j is no object, or memory has run out.
static const char *dump_object(struct wf_arena *a, const json_t *j)
{
    size_t len = json_is_object(j) ? json_dumpb(j, NULL, 0, JSON_COMPACT) : 0;
    char *text = len > 0 ? wf_arena_calloc(a, len + 1, 1) : NULL;
    return text && json_dumpb(j, text, len, JSON_COMPACT) == len ? text : NULL;
}

static json_t *parse(struct wf_bytes text)
{
    return text.len > 0 ? json_loadb((const char *)text.data, text.len, 0, NULL) : NULL;
}

struct wf_slack_message wf_slack_message_read(struct wf_arena *a, struct wf_bytes text)
{
    struct wf_slack_message m = {.response_url = ""};
    json_t *j = parse(text);
    const json_t *payload = json_object_get(j, "payload");
    const char *type = wf_provider_text(j, "type"), *id = wf_provider_text(j, "envelope_id");

    if (strcmp(type, "hello") == 0) {
        m.type = WF_SLACK_HELLO;
    } else if (strcmp(type, "disconnect") == 0) {
        m.type = WF_SLACK_DISCONNECT;
        m.problem = problem_of(wf_provider_text(j, "reason"));
    } else if (*id && strlen(id) <= ENVELOPE_ID_MAX && !id[strspn(id, WF_ID_CHARACTERS ".")]) {
        m.type = WF_SLACK_ENVELOPE;
        m.envelope = wf_arena_text(a, id);
        m.accepts_response = json_is_true(json_object_get(j, "accepts_response_payload"));
        m.response_url = wf_arena_text(a, wf_provider_text(payload, "response_url"));
        if (wf_word_among(type, "slash_commands interactive events_api"))
            m.payload = dump_object(a, payload);
    }
    json_decref(j);
    return m;
}

const char *wf_slack_acknowledgement(struct wf_arena *a, const char *envelope,
                                     struct wf_bytes response)
{
    json_t *j = parse(response);
    const char *payload = dump_object(a, j);
    json_decref(j);
    return wf_arena_printf(a, "{\"envelope_id\":\"%s\"%s%s}", envelope,
                           payload ? ",\"payload\":" : "", payload ? payload : "");
}
