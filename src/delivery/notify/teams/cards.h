// SPDX-License-Identifier: Apache-2.0
// Messages of the Teams bot, as Adaptive Cards 1.5. Users' text is only ever plain text, without Markdown or
// mentions. These functions use the letter's arena, provider and URLs. The caller frees each JSON value, which is NULL
// if memory runs out. Pure functions, any thread.
#ifndef WF_NOTIFY_TEAMS_CARDS_H
#define WF_NOTIFY_TEAMS_CARDS_H

#include <jansson.h>

#include "delivery/notify/provider.h"
#include "domain/wording/describe.h"

// Returns the card of a command's reply. card may be NULL.
json_t *wf_teams_reply_card(const struct wf_letter *l, const char *text, const Wf__ChatCard *card,
                            struct wf_time_zone zone);
// Appends a text to the body of a card, as one element for each line. A long text is cut.
void wf_teams_add_text(struct wf_arena *a, json_t *body, const char *text);
// Returns a message activity, and takes over the card. Notifications and the list of chats show the summary's first line.
json_t *wf_teams_activity(const struct wf_letter *l, const char *summary, json_t *card);

#endif
