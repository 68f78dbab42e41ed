// SPDX-License-Identifier: Apache-2.0
// The buttons and the menu below an alert in Slack or Mattermost. Pure function, any thread.
#ifndef WF_NOTIFY_CHAT_BUTTONS_H
#define WF_NOTIFY_CHAT_BUTTONS_H

#include <jansson.h>

#include "delivery/notify/provider.h"

// Returns an array for an alert's card or a page in a direct message, which the caller frees. heard is false if
// Watchfire could not verify a press.
json_t *wf_alert_buttons(const struct wf_letter *l, bool heard);

#endif
