// SPDX-License-Identifier: Apache-2.0
// The activities that Microsoft Teams posts to a bot. This header reads where one comes from;
// inbound/replies/chat_input.h reads its command. Pure functions, any thread; the arena must be one that does not fail.
#ifndef WF_REPLIES_TEAMS_INPUT_H
#define WF_REPLIES_TEAMS_INPUT_H

#include <jansson.h>

#include "base/arena.h"
#include "base/buf.h"
#include "base/result.h"
#include "watchfire/internal/v1/chat_member.pb-c.h"

enum wf_teams_kind {
    WF_TEAMS_EVENT,
    WF_TEAMS_MESSAGE,
    WF_TEAMS_PRESS,        // Teams waits five seconds for the response
    WF_TEAMS_OTHER_INVOKE, // of a feature that the app does not have
};

// No string is NULL.
struct wf_teams_envelope {
    enum wf_teams_kind kind;
    const char *tenant; // "": the activity names none, or two different ones
    Wf__ChatPlacesCommand
        places; // the serviceUrl, and where the bot is installed; without provider
};

// INVALID_ARGUMENT if the body is no activity of Teams.
int wf_teams_envelope_read(struct wf_teams_envelope *out, struct wf_arena *a, const char *body,
                           struct wf_err *err);

// Append the response to a press. A text is shown only to whoever pressed. A card replaces the pressed card for
// everybody who sees it; the function takes it over.
void wf_teams_respond_with_text(struct wf_buf *out, const char *text);
void wf_teams_respond_with_card(struct wf_buf *out, json_t *card);

#endif
