// SPDX-License-Identifier: Apache-2.0
#include "inbound/replies/chat_input.h"

#include <string.h>
#include <strings.h>

#include "base/text/words.h"
#include "domain/pager/delivery/chat_command.h"
#include "inbound/replies/chat_payload.h"

#define BLANKS " \t\r\n"

static void split_confirmation(Wf__ChatCommand *c)
{
    const char *text = c->text + strspn(c->text, BLANKS "-"); // also as in the CLI
    c->without_quorum = wf_input_arguments(text, WF_CHAT_CONFIRM) != NULL;
    if (!c->without_quorum)
        return;
    text += strlen(WF_CHAT_CONFIRM);
    c->text = text + strspn(text, BLANKS);
}

// Splits "update KIND [next 30m] [anyway]: TEXT" into values, so that the wording check sees exactly
// the text that is posted. With any other word before the colon, everything is a draft without a kind.
static void split_update(struct wf_arena *a, Wf__ChatCommand *c)
{
    const char *body = wf_input_arguments(c->text, "update"), *kind = "", *next = "", *anyway = "";
    if (!body)
        return;
    size_t n = strcspn(body, ":");
    char *options = wf_arena_copy(a, body, n), *rest = NULL;
    bool valid = body[n] == ':';
    for (char *w = strtok_r(options, BLANKS, &rest); w && valid;
         w = strtok_r(NULL, BLANKS, &rest)) {
        if (!*kind && wf_word_among(w, "investigating identified issue progress update resolved"))
            kind = w;
        else if (strcasecmp(w, "anyway") == 0)
            anyway = "yes";
        else
            valid = strcasecmp(w, "next") == 0 && (next = strtok_r(NULL, BLANKS, &rest));
    }
    if (valid && *kind) {
        body += n + 1 + strspn(body + n + 1, BLANKS);
        wf_input_add_value(a, c, "kind", kind);
        wf_input_add_value(a, c, "next", next);
        wf_input_add_value(a, c, "anyway", anyway);
    }
    wf_input_add_value(a, c, "body", wf_mentions_replace(a, body, NULL, NULL));
}

static bool read_body(struct wf_chat_input *in, struct wf_arena *a, Wf__Channel chat,
                      const char *body)
{
    switch (chat) {
    case WF__CHANNEL__SLACK:
        return wf_slack_input_read(in, a, body);
    case WF__CHANNEL__MATTERMOST:
        return wf_mattermost_input_read(in, a, body);
    case WF__CHANNEL__TEAMS_BOT:
        return wf_teams_input_read(in, a, body);
    default:
        return false;
    }
}

int wf_chat_input_read(struct wf_chat_input *in, struct wf_arena *a, Wf__Channel chat,
                       const char *body, struct wf_err *err)
{
    *in = (struct wf_chat_input){.command = WF__CHAT_COMMAND__INIT,
                                 .trigger = "",
                                 .response_url = "",
                                 .token = "",
                                 .command_in_proof = "",
                                 .notice = "",
                                 .challenge = "",
                                 .time_zone = ""};
    if (!read_body(in, a, chat, body))
        return wf_fail(err, WF_INVALID_ARGUMENT, "this is no command, button or form of Watchfire");
    if (in->source != WF_CHAT_FORM) {
        split_confirmation(&in->command);
        split_update(a, &in->command);
    }
    return WF_OK;
}
