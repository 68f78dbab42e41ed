// SPDX-License-Identifier: Apache-2.0
// Slack's methods auth.test, users.info and users.list: who is a full member of the app's workspace, and which email
// address they have confirmed. delivery/notify/roster.h lists all of them. No I/O.
// Results are in the arena, which must not fail.
#ifndef WF_NOTIFY_SLACK_MEMBERS_H
#define WF_NOTIFY_SLACK_MEMBERS_H

#include "delivery/notify/provider.h"
#include "watchfire/internal/v1/chat_member.pb-c.h"

// Describe a request. False if the letter's provider has no bot token.
bool wf_slack_workspace_request(const struct wf_letter *l, struct wf_dispatch *e);
bool wf_slack_member_request(const struct wf_letter *l, const char *member, struct wf_dispatch *e);

// Returns the ID of the token's workspace, or NULL.
const char *wf_slack_workspace_read(struct wf_arena *a, struct wf_bytes body);
// Returns NULL if the response has no member.
Wf__ChatMember *wf_slack_member_read(struct wf_arena *a, struct wf_bytes body,
                                     const char *workspace);

#endif
