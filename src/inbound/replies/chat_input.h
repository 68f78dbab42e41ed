// SPDX-License-Identifier: Apache-2.0
// What a chat service sends when somebody types a command, presses a button, uses a shortcut or
// submits a form. All but an alert's buttons become a ChatCommand. Pure functions, any thread; the
// arena must be one that does not fail.
#ifndef WF_REPLIES_CHAT_INPUT_H
#define WF_REPLIES_CHAT_INPUT_H

#include "base/arena.h"
#include "base/buf.h"
#include "base/result.h"
#include "watchfire/internal/v1/pager.pb-c.h"

enum wf_chat_source {
    WF_CHAT_TYPED,
    WF_CHAT_BUTTON, // or a menu
    WF_CHAT_SHORTCUT,
    WF_CHAT_FORM,
    WF_CHAT_ALERT_BUTTON,
    WF_CHAT_HOME,  // the Home tab is to be published
    WF_CHAT_EVENT, // any other event, which is no command
};

// No string is NULL.
struct wf_chat_input {
    enum wf_chat_source source;
    Wf__ChatCommand command;  // without provider and findings. Of an alert's button: member and id
    const char *trigger;      // opens a form in Slack
    const char *response_url; // where replies go: Slack's response_url, or Teams' serviceUrl
    bool ignores_response;    // Slack shows only what is posted to response_url
    Wf__Answer answer;        // of an alert's button
    const char *token;        // the same: its page's token. Of a Mattermost button: its proof
    const char *command_in_proof; // the command without a menu's choice
    bool from_home;               // a button of the Home tab, or a form that one has opened
    const char *notice;           // for HOME: the reply to such a button
    const char *challenge;        // for EVENT: what Slack wants back when it checks the request URL
    bool in_direct_chat;          // nobody but the sender sees what the bot posts there
    const char *time_zone;        // of a form's times, or else of the sender's device; or ""
    // Those of the command's values that are still local times, such as "2027-01-10T14:30".
    Wf__ChatValue **local_times;
    size_t n_local_times;
};

// The type of the payload with which an API worker asks itself to publish the Home tab again. It has the members
// "member" and "notice".
#define WF_CHAT_REFRESH "watchfire_refresh"

// Reads a form or a JSON text. INVALID_ARGUMENT if it is nothing that Watchfire asks for.
int wf_chat_input_read(struct wf_chat_input *in, struct wf_arena *a, Wf__Channel chat,
                       const char *body, struct wf_err *err);

// Returns the post's ID if the command is "note" with only a link to a Mattermost post, or NULL.
// *link is then that link.
const char *wf_linked_post(struct wf_arena *a, const Wf__ChatCommand *c, const char **link);
// Returns the ID of the author of that post, which is JSON. NULL if the post is not in the command's
// channel: the bot may read channels that the user may not.
const char *wf_post_author(struct wf_arena *a, const Wf__ChatCommand *c, struct wf_bytes post);
// Makes the post the text of the note. user is its author as JSON, and may be empty.
void wf_quote_post(struct wf_arena *a, Wf__ChatCommand *c, const char *link, struct wf_bytes post,
                   struct wf_bytes user);

#endif
