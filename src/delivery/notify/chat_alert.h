// SPDX-License-Identifier: Apache-2.0
// What a chat message shows and offers, whichever service renders it. Nothing here is escaped. Pure functions, any
// thread.
#ifndef WF_NOTIFY_CHAT_ALERT_H
#define WF_NOTIFY_CHAT_ALERT_H

#include "delivery/notify/provider.h"

// The buttons of an alert's card, or of a page in a direct message.
struct wf_alert_actions {
    const char *acknowledge,
        *resolve;                 // the labels of those that send the page's token; NULL: absent
    const Wf__ChatCard *commands; // those that follow them; may be NULL
};

// heard is false if Watchfire could not verify a press.
struct wf_alert_actions wf_alert_actions(const struct wf_letter *l, bool heard);
// Returns the colour of a message about the delivery's alert. Only what is urgent is red or amber.
Wf__ChatTone wf_alert_tone(const Wf__Delivery *d);
// Returns what stands between the text of a person's page and its buttons, or NULL.
const char *wf_page_status_line(const struct wf_letter *l);

// Returns the action of a post, or UNSPECIFIED.
Wf__ChatAction wf_chat_action(const struct wf_letter *l);
// Returns the text of a post that has an action, without the link to an incident's channel.
const char *wf_chat_action_text(const struct wf_letter *l);
// True if the message shows the delivery's ChatCard, and not an alert.
bool wf_chat_shows_card(const struct wf_letter *l);
// Returns the ID of the message that the page edits or replies to, or NULL.
const char *wf_chat_earlier(const struct wf_letter *l);
bool wf_chat_is_edit(const struct wf_letter *l);
// True if the page whose message was to be edited is gone, which f then says.
bool wf_chat_edit_is_lost(const struct wf_letter *l, struct wf_fate *f);

#endif
