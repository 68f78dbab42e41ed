// SPDX-License-Identifier: Apache-2.0
// The text of a message in Microsoft Teams, as a command. Pure function, any thread; the arena must be one that does
// not fail.
#ifndef WF_REPLIES_TEAMS_TEXT_H
#define WF_REPLIES_TEAMS_TEXT_H

#include <jansson.h>

#include "base/arena.h"

// Returns the activity's text without markup, and without the bot's own mention. People stay mentions
// (domain/pager/delivery/chat_command.h); a tag or a channel becomes "@name".
const char *wf_teams_command_text(struct wf_arena *a, const json_t *activity, bool *mentions_bot);

#endif
