// SPDX-License-Identifier: Apache-2.0
// Decides whether a login leads to the screen Welcome, where a responder adds a contact method. A reader's thread.
#ifndef WF_QUERY_ACCOUNTS_WELCOME_H
#define WF_QUERY_ACCOUNTS_WELCOME_H

#include "state/state.h"
#include "watchfire/v1/session.pb-c.h"

// True if no urgent page can reach the new session's user, who is a responder. has_target: the login was to open
// another screen than the dashboard, so it is diverted only if it is the user's first.
bool wf_state_needs_welcome(struct wf_state_reader *r, const Wf__Session *s, bool has_target);

#endif
