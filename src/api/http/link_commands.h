// SPDX-License-Identifier: Apache-2.0
// The buttons and forms of a personal link that come from the table of chat commands (state/chat/commands/chat_verbs.h).
#ifndef WF_API_LINK_COMMANDS_H
#define WF_API_LINK_COMMANDS_H

#include "api/core/visit.h"
#include "inbound/replies/link_page.h"
#include "query/notifications/briefing.h"

// True if the word of a button is such a command.
bool wf_link_is_command(const char *word);
// True if the page that follows its success says by itself what has happened.
bool wf_link_command_shows_itself(const char *word);

// Adds that command to the visit, with the fields that were posted. d is the page that carried the link.
int wf_link_add_command(struct wf_visit *v, struct wf_page_link link, const Wf__Delivery *d,
                        const char *word, struct wf_err *err);

// Lists the commands for an alert in the view, and the form of the one that is named `opened`, if any.
int wf_link_offer_commands(struct wf_visit *v, const char *opened, struct wf_link_view *view,
                           struct wf_err *err);

#endif
