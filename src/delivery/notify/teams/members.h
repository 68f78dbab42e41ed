// SPDX-License-Identifier: Apache-2.0
// The members of a team or chat in Microsoft Teams: who belongs to the provider's tenant and is no guest, and which email
// address the directory has for them. delivery/notify/roster.h lists all of them. No I/O.
// Results are in the arena, which must not fail.
#ifndef WF_NOTIFY_TEAMS_MEMBERS_H
#define WF_NOTIFY_TEAMS_MEMBERS_H

#include "delivery/notify/teams/connector.h"
#include "watchfire/internal/v1/chat_member.pb-c.h"

// Describes the request for in.member of in.conversation. False if it cannot be sent.
bool wf_teams_member_request(const struct wf_letter *l, struct wf_teams_target in,
                             struct wf_dispatch *e);
// Returns NULL if the response has no member.
Wf__ChatMember *wf_teams_member_read(struct wf_arena *a, struct wf_bytes body, const char *tenant);

#endif
