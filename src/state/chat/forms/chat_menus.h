// SPDX-License-Identifier: Apache-2.0
// The menu below an alert, and the buttons below messages about shifts. They are built when a message is sent.
#ifndef WF_STATE_CHAT_MENUS_H
#define WF_STATE_CHAT_MENUS_H

#include "state/core/machine.h"

// Appends the menu of an open alert of a service, from the rows of state/chat/commands/chat_verbs.c.
void wf_chat_alert_menu(struct wf_db *db, struct wf_arena *a, Wf__ChatCard *card,
                        const Wf__Alert *m);
// Appends Accept and Decline. request is what follows the verb: "ovr-17", or "off-4 SCHEDULE".
void wf_chat_cover_buttons(struct wf_arena *a, Wf__ChatCard *card, const char *request);
void wf_chat_note_button(struct wf_arena *a, Wf__ChatCard *card, const char *schedule);

// Returns the override or cover request if it ends after that time, or NULL.
const Wf__Override *wf_chat_override(struct wf_db *db, struct wf_arena *a, const char *id,
                                     wf_unix_ms at);

// Adds whichever of these a delivery needs to its card. The page must still have its stored text.
void wf_chat_complete_menus(struct wf_db *db, struct wf_arena *a, Wf__Delivery *d);

#endif
