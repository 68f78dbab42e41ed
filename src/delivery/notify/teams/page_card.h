// SPDX-License-Identifier: Apache-2.0
// The Adaptive Card of a page or a post, for the bot and for a workflow's webhook. The caller frees each JSON value,
// which is NULL if memory runs out. Pure functions, any thread.
#ifndef WF_NOTIFY_TEAMS_PAGE_CARD_H
#define WF_NOTIFY_TEAMS_PAGE_CARD_H

#include <jansson.h>

#include "delivery/notify/provider.h"

// Returns the bot's message activity.
json_t *wf_teams_bot_message(const struct wf_letter *l);
// Returns a card whose only buttons are links.
json_t *wf_teams_one_way_card(const struct wf_letter *l);

#endif
