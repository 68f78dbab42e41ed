// SPDX-License-Identifier: Apache-2.0
// Gives domain/wording/describe.h the display names of users and resources. For reads only: worded text
// must never reach the state machine's tables, events or results.
#ifndef WF_STATE_AUDIENCE_H
#define WF_STATE_AUDIENCE_H

#include "state/core/resources/display_names.h"
#include "domain/wording/describe.h"

// Must not be copied.
struct wf_state_audience {
    struct wf_audience to;
    struct wf_db *db;
    int schema; // 0: not read yet
    // Neighbouring events often name the same user.
    char user[WF_USER_NAME_MAX + 1], user_shown[WF_DISPLAY_NAME_SIZE];
    uint64_t removed_seq; // the event that removed an earlier user of that name, or 0
    char resource_shown[WF_DISPLAY_NAME_SIZE];
};

// Returns &s->to, with times in UTC.
struct wf_audience *wf_state_audience_init(struct wf_state_audience *s, struct wf_db *db,
                                           struct wf_arena *arena);

#endif
