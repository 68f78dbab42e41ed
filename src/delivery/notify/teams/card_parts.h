// SPDX-License-Identifier: Apache-2.0
// The parts of an Adaptive Card, for the files that render whole cards. Each text is escaped here. body, buttons and
// links are JSON arrays. Pure functions, any thread.
#ifndef WF_NOTIFY_TEAMS_CARD_PARTS_H
#define WF_NOTIFY_TEAMS_CARD_PARTS_H

#include <jansson.h>

#include "delivery/notify/provider.h"
#include "domain/wording/describe.h"

#define WF_TEAMS_CARD_TYPE  "application/vnd.microsoft.card.adaptive"
#define WF_TEAMS_BOT_CARDS  "1.5" // Action.Execute needs it
#define WF_TEAMS_OPEN_LABEL "Open in Watchfire"

// A bot's message may have 100 KB in UTF-16, and each line takes about 100 characters of JSON.
enum { WF_TEAMS_TEXT_MAX = 14000, WF_TEAMS_LINES_MAX = 120 };

const char *wf_teams_escape(const struct wf_letter *l, const char *s);

// Appends the text's first line on the tone's colour, with the status below it unless that is NULL. Returns the other
// lines.
const char *wf_teams_add_headline(const struct wf_letter *l, json_t *body, const char *text,
                                  const char *status, Wf__ChatTone tone);
// Appends that many lines at most, and says so if there are more.
void wf_teams_add_lines(const struct wf_letter *l, json_t *body, const char *text,
                        size_t lines_max);
void wf_teams_add_facts(const struct wf_letter *l, json_t *body, const Wf__ChatCard *card,
                        struct wf_time_zone zone);

// Returns an Action.Execute, and takes over the data.
json_t *wf_teams_button(const char *label, const char *verb, json_t *data, bool primary);
// Appends the card's buttons and menus, unless their presses could not reach Watchfire. card may be NULL.
void wf_teams_add_commands(const struct wf_letter *l, json_t *buttons, const Wf__ChatCard *card);
// Appends the buttons in rows, and takes them over.
void wf_teams_add_buttons(json_t *body, json_t *buttons);

// Append a button that opens a URL, unless the links have that URL.
void wf_teams_add_link(json_t *links, const char *label, const char *url);
void wf_teams_add_card_link(const struct wf_letter *l, json_t *links, const Wf__ChatCard *card);

// Returns a card, and takes over the body and the links.
json_t *wf_teams_card(const char *version, json_t *body, json_t *links);

#endif
