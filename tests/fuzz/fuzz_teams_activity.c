// SPDX-License-Identifier: Apache-2.0
// links: wf_replies
// The bytes as an activity of Microsoft Teams, as Microsoft's metadata and keys, and as an Authorization header in the
// first line with the keys after it. Whatever is read from an activity is valid text, so it can enter the log.
#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "base/text/utf8.h"
#include "domain/pager/delivery/chat_command.h"
#include "inbound/replies/chat_options.h"
#include "inbound/replies/teams_form.h"
#include "inbound/replies/teams_input.h"
#include "inbound/replies/teams_token.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void check_text(const char *s)
{
    WF_ASSERT(s && wf_utf8_valid(s, strlen(s)));
}

static void show_as_form(struct wf_arena *a, const Wf__ChatCommand *c)
{
    static const struct wf_chat_form layout = {
        "Title",
        "Submit",
        "body",
        false,
        {{"body", "Body", WF_CHAT_TEXT, .optional = false},
         {"person", "Person", WF_CHAT_PERSON, .optional = true},
         {"from", "From", WF_CHAT_TIME, .optional = true}}};
    Wf__ChatForm form = WF__CHAT_FORM__INIT;
    form.name = "update";
    form.values = c->values;
    form.n_values = c->n_values;
    json_t *card = wf_teams_form(a, &layout, &form, c->id, (struct wf_time_zone){0}, json_array());
    WF_ASSERT(json_array_size(json_object_get(card, "body")) == 5);
    json_decref(card);
}

static void read_command(struct wf_arena *a, const char *body)
{
    struct wf_chat_input in;
    struct wf_err err;
    if (wf_chat_input_read(&in, a, WF__CHANNEL__TEAMS_BOT, body, NULL) != WF_OK)
        return;
    const Wf__ChatCommand *c = &in.command;
    const char *const texts[] = {c->member, c->id,           c->channel_id, c->text,
                                 in.token,  in.response_url, in.time_zone};
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++)
        check_text(texts[i]);
    check_text(wf_mentions_replace(a, c->text, NULL, NULL));
    for (size_t i = 0; i < c->n_values; i++) {
        check_text(c->values[i]->name);
        check_text(c->values[i]->value);
    }
    WF_ASSERT(in.source == WF_CHAT_EVENT || (*c->id && strncmp(c->member, "29:", 3) == 0));
    WF_ASSERT(in.n_local_times <= c->n_values);
    if (wf_chat_check_options(&in, a, &err) != WF_OK)
        check_text(err.msg);
    show_as_form(a, c);
}

static void read_envelope(struct wf_arena *a, const char *body)
{
    struct wf_teams_envelope e;
    if (wf_teams_envelope_read(&e, a, body, NULL) != WF_OK)
        return;
    check_text(e.tenant);
    check_text(e.places.service_url);
    for (size_t i = 0; i < e.places.n_places; i++) {
        WF_ASSERT(*e.places.places[i]->id);
        check_text(e.places.places[i]->id);
        check_text(e.places.places[i]->name);
    }
}

static void read_token(struct wf_arena *a, const char *text)
{
    const wf_unix_ms now[] = {1500000, 1500000};
    const char *rest = text + strcspn(text, "\n"), *service_url = NULL;
    char *keys = wf_teams_keys_read((struct wf_bytes){(const uint8_t *)rest, strlen(rest)});
    struct wf_teams_token token;
    struct wf_err err;
    if (keys &&
        wf_teams_token_read(&token, a, wf_arena_copy(a, text, (size_t)(rest - text)), &err) ==
            WF_OK &&
        wf_teams_token_check(&token, keys, "bot", now, a, &service_url, &err) == WF_OK)
        check_text(service_url);
    free(keys);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct wf_arena a;
    wf_arena_init_sure(&a);
    const char *body = size > 0 ? wf_arena_copy(&a, data, size) : "";
    read_envelope(&a, body);
    read_command(&a, body);
    read_token(&a, body);
    (void)wf_teams_keys_url(&a, (struct wf_bytes){data, size}, "https://login.example/metadata");
    wf_arena_free(&a);
    return 0;
}
