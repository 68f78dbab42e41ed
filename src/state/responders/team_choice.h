// SPDX-License-Identifier: Apache-2.0
// Chooses who is paged first for a team. Requests, reassignments and their preview all ask here.
//
// - A team's rotations are the schedules that it owns, except commander rotations, and the schedules in its escalation
//   policies while a member is on call in them. Its policies are those that it owns, and those of its services.
// - The rotations in the earliest policy step come first, so a secondary is paged only if the primary has nobody.
// - Somebody on call counts only if they have a contact method for the urgency.
// - Without such a person, every member is paged.
// - The caller is left out, unless the team has nobody else.
#ifndef WF_STATE_PAGING_ALERTS_TEAM_CHOICE_H
#define WF_STATE_PAGING_ALERTS_TEAM_CHOICE_H

#include "state/core/actors.h"
#include "state/core/machine.h"

struct wf_team_question {
    struct wf_db *db;
    struct wf_arena *arena;
    const Wf__Team *team;
    const char *caller;
    wf_unix_ms at;
    Wf__Urgency urgency;
    bool everybody;
    bool (*may_page)(void *ctx, const char *user); // NULL: anybody may be paged
    void *ctx;
};

// Adds the people to an empty `people`, and returns the record of the choice. Before schema 9, that is every member.
Wf__TeamPage *wf_team_choose(const struct wf_team_question *q, struct wf_chosen *people);
// Adds the members other than the caller to an empty `people`.
void wf_team_choose_members(const struct wf_team_question *q, struct wf_chosen *people);

// Lists the schedules that the team owns or that its policies page, the earliest step first.
size_t wf_team_rotations(const struct wf_team_question *q, const char ***out);

// True if the user is a member. Owning the team is not enough, because whoever creates a team owns it. team may be NULL.
bool wf_is_team_member(const Wf__Team *team, const char *user);
// True if the user is paged for the team.
bool wf_team_page_has(const Wf__TeamPage *page, const char *user);

int wf_query_team_pages(struct wf_state_reader *r, const Wf__PreviewTeamPagesRequest *q,
                        ProtobufCMessage **out, struct wf_err *err);

#endif
